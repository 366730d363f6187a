import type { ChartState } from '../../kernel/machine';
import type { SortedMap } from '../../kernel/sortedMap';
import type { EventId, Micros } from '../../kernel/types';
import type { Connection } from '../../kube/client/apiClient';
import type { Election } from '../../kube/client/leaderElection';
import type { Recorder } from '../../kube/client/recorder';
import type { ProcessState } from '../../kube/daemon';
import type { Release } from '../../kube/release';
import type { KubeObject, Node, Pod } from '../../kube/types';
import type { Values } from '../explanation';
import type { Configuration, strategyOf } from './schedulerConfig';

/** kube-scheduler: it finds a node for each pod that has none. */

export interface SchedulerSpec {
  /** Short names of all processes; of those that share a lease one works, the others stand by. */
  readonly names: readonly string[];
  /** By those names. */
  readonly configurations: Readonly<Record<string, Configuration>>;
  /** With their places under `scheduler`: only a run has the library that can judge them. */
  readonly expressions: readonly {
    readonly path: readonly (string | number)[];
    readonly source: string;
  }[];
}

export interface SchedulerState extends ProcessState {
  readonly name: string;
  readonly release: Release;
  /** What it has read at its start, and what its file says now. */
  readonly configuration: Configuration;
  readonly file: Configuration;
  /** It releases its lease; then it stays stopped, or is started again. null = it was not told to end. */
  readonly ending: 'STOP' | 'EXIT' | null;
  readonly connection: Connection;
  readonly election: Election;
  /** Of what it says about its lease. */
  readonly recorder: Recorder;
  /** What it has said about pods lately. */
  readonly told: SortedMap<ToldEvent>;
  readonly cache: NodeCache;
  readonly queue: SchedulingQueue;
  /** The one pod that it looks for a node for; null = none. */
  readonly cycle: SchedulingCycle | null;
  /** Pods on their way to their nodes, by their keys. */
  readonly bindings: SortedMap<Binding>;
  /** Where the next search begins: each node gets its turn. */
  readonly nextStart: number;
  /** Choices that were left to chance: the counter of those draws. */
  readonly draws: number;
  /** When it began to work, as the leader; null = it stands by, or its caches are not filled yet. */
  readonly worksSince: Micros | null;
  /** When the queue is looked at next, be it that nothing happens; null = nobody waits for a time. */
  readonly flushAt: Micros | null;
}

/** An Event that may come again. */
export interface ToldEvent {
  readonly name: string;
  readonly namespace: string;
  readonly count: number;
  /** The last time. */
  readonly at: Micros;
}

/** Quantities by the names of resources: `cpu` in thousandths, everything else in whole units. */
export type Amounts = Readonly<Record<string, number>>;

/** What its informers have told it, counted up for each node (scheduler backend/cache). */
export interface NodeCache {
  /** By name. */
  readonly nodes: SortedMap<NodeInfo>;
  /** Volumes and claims as they will be when what is reserved has been written. */
  readonly assumed: readonly KubeObject[];
  /** Names of nodes by their zones, both in the order in which they came. */
  readonly zones: readonly Zone[];
  /** Where each pod that has a node counts, by its key. */
  readonly placed: SortedMap<PlacedPod>;
  /** Those of them that seek or shun other pods. */
  readonly withAffinity: SortedMap<PlacedPod>;
}
export interface Zone {
  readonly name: string;
  readonly nodes: readonly string[];
}
export interface PlacedPod {
  readonly pod: Pod;
  readonly node: string;
  /** Decided here, and not heard of from the API server yet. */
  readonly isAssumed: boolean;
}
export interface NodeInfo {
  readonly name: string;
  /** null = pods say that they are there, and nobody has heard of it. */
  readonly node: Node | null;
  /** Running there, or about to. */
  readonly pods: readonly Pod[];
  readonly allocatable: Amounts;
  /** Sum of what its pods request. */
  readonly requested: Amounts;
  /** The same, where a container that says nothing counts as a small one. */
  readonly nonZeroRequested: Amounts;
}

/** Pods without a node (scheduler backend/queue). */
export interface SchedulingQueue {
  readonly pods: SortedMap<QueuedPod>;
  /** Keys of pods in the order in which each part gives them back. */
  readonly order: Readonly<Record<QueuePart, SortedMap<string>>>;
  /** Entries so far: what comes at one instant keeps its order. */
  readonly entries: number;
  readonly nominated: readonly NominatedPod[];
}
/** A pod for which others leave a node; it does not have to take it. */
export interface NominatedPod {
  readonly pod: Pod;
  readonly node: string;
}
/** `errorBackoffQ`: something has gone wrong, and nobody takes them before their time. */
export type QueuePart = 'activeQ' | 'backoffQ' | 'errorBackoffQ' | 'unschedulablePods';

export interface QueuedPod {
  readonly pod: Pod;
  readonly part: QueuePart;
  /** Its place in the order of that part. */
  readonly rank: string;
  /** When it came into the queue, or came back. */
  readonly since: Micros;
  readonly entry: number;
  readonly attempts: number;
  /** Of those, how many found no node. */
  readonly refusals: number;
  /** Errors in a row. */
  readonly errors: number;
  /** Plugins that have refused it: only what they wait for wakes it. */
  readonly refusedBy: readonly string[];
  /** Why it is not tried at all; null = it may be. */
  readonly gate: PluginRefusal | null;
  /** End of its back-off, if it has one. */
  readonly backoffEnd: Micros;
  /** What came of the last attempt; null = there was none. */
  readonly last: Attempt | null;
  /** The event that has given it its chance: it may have to wait for its turn. */
  readonly because: EventId;
}

/** Something has happened that may help a pod (scheduler framework, ClusterEvent). */
export interface ClusterEvent {
  /** `TargetPod`: the waiting pod itself. */
  readonly resource:
    | 'Node'
    | 'AssignedPod'
    | 'TargetPod'
    | 'PersistentVolume'
    | 'PersistentVolumeClaim'
    | 'StorageClass'
    | 'CSINode';
  readonly action: ActionType;
  readonly before: KubeObject | null;
  readonly after: KubeObject | null;
}
export type ActionType =
  | 'Add'
  | 'Delete'
  | 'UpdateNodeAllocatable'
  | 'UpdateNodeAnnotation'
  | 'UpdateNodeCondition'
  | 'UpdateNodeLabel'
  | 'UpdateNodeTaint'
  | 'UpdatePodLabel'
  | 'UpdatePodScaleDown'
  | 'UpdatePodSchedulingGatesEliminated'
  | 'UpdatePodToleration'
  | 'Update';

/** The search for one pod's node. It works on what was known when it began. */
export interface SchedulingCycle {
  readonly queued: QueuedPod;
  readonly chart: ChartState<unknown>;
  readonly startedAt: Micros;
  readonly snapshot: Snapshot;
  /** Worked out at once, and told when the time of Filter is over. */
  readonly found: Filtered;
  /** What has happened meanwhile: it counts when the pod goes back to the queue. */
  readonly events: readonly ClusterEvent[];
}
/** What came of asking the nodes. */
export interface Filtered
  extends Pick<Attempt, 'refused' | 'refusals' | 'narrowedBy' | 'feasible'> {
  /** Of the feasible nodes in the snapshot's order, where the search has come by them. */
  readonly places?: readonly number[];
  /** Where the next search begins. */
  readonly next: number;
}
export interface Snapshot extends Pick<NodeCache, 'nodes' | 'withAffinity'> {
  /** What plugins look up beside nodes and pods, by resource and key. */
  readonly objects: Readonly<
    Record<
      | 'namespaces'
      | 'poddisruptionbudgets'
      | 'persistentvolumes'
      | 'persistentvolumeclaims'
      | 'storageclasses'
      | 'csinodes'
      | 'services'
      | 'statefulsets'
      | 'replicationcontrollers'
      | 'replicasets',
      SortedMap<KubeObject>
    >
  >;
  /** Names in the order in which they are asked; one of each zone in turn. */
  readonly order: readonly string[];
  /** Position of the first one. */
  readonly start: number;
  /** A draw from 0 to 1: where preemption begins among the nodes that it may try. Absent = with the first. */
  readonly chance?: number;
  readonly nominated: readonly NominatedPod[];
}

/** A node is found: the API server writes it on the pod, and the pod counts there until that is heard of. */
export interface Binding {
  readonly queued: QueuedPod;
  readonly node: string;
  /** State of `bindingChart`. */
  readonly phase: 'PreBind' | 'Bind' | 'PostBind';
  readonly since: Micros;
  /** What PreBind writes, how many of them it has, and how long it has waited after that. */
  readonly reserved: readonly Reserved[];
  readonly written: number;
  readonly waited: Micros;
}
export interface Reserved {
  readonly plugin: string;
  readonly object: KubeObject;
}

/** `Unschedulable`: fewer pods there would help. `UnschedulableAndUnresolvable`: nothing that leaves would. */
export type RefusalCode = 'Unschedulable' | 'UnschedulableAndUnresolvable';

/** Why a plugin refuses a pod, or a node for it, with what it looked at. */
export interface Refusal {
  readonly code: RefusalCode;
  /** Verbatim, as the event of the pod counts them. */
  readonly reasons: readonly string[];
  /** What was compared: `{resource: 'cpu', request: 500, free: 200, allocatable: 4000}`. */
  readonly operands: readonly Values[];
}
export interface PluginRefusal extends Refusal {
  readonly plugin: string;
}
export interface NodeRefusal extends PluginRefusal {
  readonly node: string;
}

/** What a plugin thinks of a node: 0 to 100. */
export interface PluginScore {
  readonly plugin: string;
  readonly weight: number;
  /** Before it is brought into the range. */
  readonly raw: number;
  readonly score: number;
  /** What the raw score was made of: `{resource: 'cpu', requested: 1500, allocatable: 4000}`. In a `Review` only. */
  readonly operands?: readonly Values[];
}
export interface NodeScore {
  readonly node: string;
  readonly plugins: readonly PluginScore[];
  /** Sum of scores by their weights. */
  readonly total: number;
}

/** Everything that one search has found out: whoever asks why reads it here. */
export interface Attempt {
  readonly at: Micros;
  /** Nodes that there were. */
  readonly nodes: number;
  /** null = the pod itself is not refused before any node is asked. */
  readonly refused: PluginRefusal | null;
  /** Nodes that were asked and refused, in their order. */
  readonly refusals: readonly NodeRefusal[];
  /** Plugins that named the only nodes worth asking. */
  readonly narrowedBy: readonly string[];
  readonly feasible: readonly string[];
  /** The best 25, best first (a `Review` has all); empty where one node or none is feasible. */
  readonly scores: readonly NodeScore[];
  /** All that share the highest total; chance decides among them. */
  readonly tied: readonly string[];
  /** '' = there is none. */
  readonly node: string;
  /** Pods that leave for this one, and from where; null = it would not help, or was not needed. */
  readonly preemption: Preemption | null;
  /** The node that others leave for it, now or since an earlier attempt; '' = none. */
  readonly nominated: string;
  /** Verbatim text of `FailedScheduling`; '' = it has found one. */
  readonly message: string;
}
export interface Preemption extends Candidate {
  /** All nodes where it would help, as far as they were tried; the chosen one is among them. */
  readonly candidates: readonly (Candidate & { readonly lostBy: TieRule | null })[];
  /** The rule that has left one of them; null = there was only one. */
  readonly decidedBy: TieRule | null;
}
/** In their order. `first`: they are equal by all others. */
export type TieRule =
  | 'violations'
  | 'highestPriority'
  | 'prioritySum'
  | 'victims'
  | 'startTime'
  | 'first';
export interface Candidate {
  /** How many of the victims a PodDisruptionBudget does not allow to go. */
  readonly violations: number;
  readonly node: string;
  /** The most important first. */
  readonly victims: readonly Pod[];
}

/** A message, cut where it counts nodes. Its pieces, one after the other, are its text. */
export type Wording = readonly (string | Fragment)[];
export interface Fragment {
  /** Which half of the message it stands in. */
  readonly of: 'filter' | 'preemption';
  /** `2 Insufficient cpu`; without a number where the pod is refused before any node is asked. */
  readonly text: string;
  /** `Insufficient cpu`. */
  readonly reason: string;
  /** Those that it counts. */
  readonly nodes: readonly string[];
}

/** A search with all that boards, figures and remedies need; plain data. */
export interface Review
  extends Pick<Attempt, 'refused' | 'narrowedBy' | 'tied' | 'node' | 'preemption'> {
  readonly pod: Pod;
  /** Of the profile that has judged it. */
  readonly schedulerName: string;
  readonly requests: Amounts;
  /** Why it is not tried at all; the rest says what would happen without that. */
  readonly gate: PluginRefusal | null;
  /** In the order in which they are asked. `isSkipped`: it has nothing to say about this pod. */
  readonly filters: readonly { readonly plugin: string; readonly isSkipped: boolean }[];
  readonly nodes: readonly NodeReview[];
  /** Of `FailedScheduling`; empty = a node is feasible. */
  readonly wording: Wording;
  /** A score plugin has failed, and no node is chosen: the text of `FailedScheduling`. */
  readonly error?: string;
}
export interface NodeReview extends Pick<NodeInfo, 'name' | 'allocatable' | 'requested'> {
  readonly labels: Readonly<Record<string, string>>;
  /** false = the search had enough nodes before, or knew which ones are worth asking. */
  readonly wasAsked: boolean;
  /** Of all filters, in their order; the scheduler hears only the first. Empty = feasible. */
  readonly refusals: readonly PluginRefusal[];
  /** null = it was not scored. */
  readonly score: NodeScore | null;
}

/** As a bystander sees it. Pods have the ids of their own views: `pod/default/web`. */
export interface SchedulerView {
  readonly kind: 'scheduler';
  /** `scheduler/scheduler`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  readonly isLeading: boolean;
  /** As its file says. */
  readonly configuration: Configuration;
  /** How NodeResourcesFit scores, by the names of its profiles. */
  readonly strategies: Readonly<Record<string, NonNullable<ReturnType<typeof strategyOf>['type']>>>;
  /** The pod that it looks for a node for; null = none. */
  readonly cycle: {
    readonly pod: string;
    /** `Filter`, `Score` or `PostFilter`: the others take no time. */
    readonly phase: string;
    readonly since: number;
  } | null;
  /** Next first; then those that wait for their time, and those that wait for something to happen. */
  readonly queue: readonly QueuedPodView[];
  /** Pods that are written on their nodes. */
  readonly bindings: readonly { readonly pod: string; readonly node: string }[];
}
export interface QueuedPodView {
  readonly pod: string;
  readonly part: QueuePart;
  readonly attempts: number;
  /** End of its back-off; null = it does not wait for a time. */
  readonly until: number | null;
  /** Verbatim, of its last attempt, or why it is not tried; '' = nothing is said yet. */
  readonly message: string;
}
