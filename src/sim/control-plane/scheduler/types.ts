/** State and view types of the simulated kube-scheduler. */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { ChartState } from '../../base/kernel/statechart';
import type { EventId, Micros } from '../../base/kernel/types';
import type { ResourceAmounts } from '../../kube/api/helpers/podRequests';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { Release } from '../../kube/api/release';
import type { KubeObject, Node, Pod } from '../../kube/api/types';
import type { ApiConnection } from '../../kube/client/apiClient';
import type { Election } from '../../kube/client/leaderElection';
import type { EventRecorder } from '../../kube/client/recorder';
import type { Hosting } from '../../kube/component-base/hosting';
import type { Distribution } from '../../kube/component-base/metrics/distribution';
import type { SeriesList } from '../../kube/component-base/metrics/series';
import type { SchedulerConfiguration } from '../../kube/config/schedulerSpec';
import type { ExplanationValues } from '../../kube/contract/explanation';
import type { getScoringStrategy } from './schedulerConfig';

export interface SchedulerState extends ProcessState {
  readonly name: string;
  readonly release: Release;
  /** `configuration` was read at startup; `file` is the file's current content. */
  readonly configuration: SchedulerConfiguration;
  readonly file: SchedulerConfiguration;
  /**
   * Set while the process releases its lease: after `STOP` it stays stopped, after `EXIT` it
   * restarts. Otherwise null.
   */
  readonly ending: 'STOP' | 'EXIT' | null;
  /** Absent on a managed cluster. */
  readonly hosting?: Hosting | undefined;
  readonly connection: ApiConnection;
  readonly election: Election;
  /** Records the leader election Events. */
  readonly recorder: EventRecorder;
  /** Recently recorded Events about pods. */
  readonly recentEventSeries: SortedMap<RecordedEventSeries>;
  readonly cache: NodeCache;
  readonly queue: SchedulingQueue;
  /** The current scheduling cycle, or null. */
  readonly cycle: SchedulingCycle | null;
  /** Bindings in progress, by pod key. */
  readonly bindings: SortedMap<Binding>;
  /** Index where the next search starts, so that all nodes are considered in rotation. */
  readonly nextStart: number;
  /** Number of random numbers used so far. */
  readonly randomCounter: number;
  /** When it began scheduling as the leader, or null while on standby or waiting for its caches. */
  readonly schedulingSince: Micros | null;
  /** Time of the next timed queue flush, or null if no pod waits for one. */
  readonly flushAt: Micros | null;
  readonly startedAt: Micros;
  /** By profile and result, since the start. */
  readonly attemptDurations: SeriesList<Distribution>;
}

/** An Event that may repeat as a series. */
export interface RecordedEventSeries {
  readonly name: string;
  readonly namespace: string;
  readonly count: number;
  /** Time of the last occurrence. */
  readonly at: Micros;
}

/** Informer data aggregated per node (scheduler backend/cache). */
export interface NodeCache {
  /** Nodes by name. */
  readonly nodes: SortedMap<NodeInfo>;
  /** Volumes and claims as they will be once the reservations are written. */
  readonly assumed: readonly KubeObject[];
  /** Node names grouped by zone, both in order of arrival. */
  readonly zones: readonly Zone[];
  /** Every pod that has a node, by pod key. */
  readonly placed: SortedMap<PlacedPod>;
  /** The placed pods that have pod affinity or anti-affinity. */
  readonly withAffinity: SortedMap<PlacedPod>;
}
export interface Zone {
  readonly name: string;
  readonly nodes: readonly string[];
}
export interface PlacedPod {
  readonly pod: Pod;
  readonly node: string;
  /** Assigned by this scheduler, but not yet confirmed by the API server. */
  readonly isAssumed: boolean;
}
export interface NodeInfo {
  readonly name: string;
  /** Null if pods reference a node that the cache has not seen. */
  readonly node: Node | null;
  /** Pods that are bound or assumed on the node. */
  readonly pods: readonly Pod[];
  readonly allocatable: ResourceAmounts;
  /** Sum of the pods' requests. */
  readonly requested: ResourceAmounts;
  /** The same sum, with a small default for each container that has no request. */
  readonly nonZeroRequested: ResourceAmounts;
}

/** The queue of unscheduled pods (scheduler backend/queue). */
export interface SchedulingQueue {
  readonly pods: SortedMap<QueuedPod>;
  /** Pod keys in the pop order of each sub-queue. */
  readonly order: Readonly<Record<QueuePart, SortedMap<string>>>;
  /** Number of entries so far. It keeps pods that arrive at the same instant in order. */
  readonly entries: number;
  readonly nominated: readonly NominatedPod[];
}
/** A pod that has preempted others on a node. It may still be scheduled elsewhere. */
export interface NominatedPod {
  readonly pod: Pod;
  readonly node: string;
}
/**
 * `errorBackoffQ` holds pods whose attempt ended in an error. They are never popped before their
 * backoff ends.
 */
export type QueuePart = 'activeQ' | 'backoffQ' | 'errorBackoffQ' | 'unschedulablePods';

export interface QueuedPod {
  readonly pod: Pod;
  readonly subQueue: QueuePart;
  /** Sort key within its sub-queue. */
  readonly queueSortKey: string;
  /** When the pod entered or re-entered the queue. */
  readonly since: Micros;
  /** The value of the queue's `entries` counter when the pod entered. */
  readonly entry: number;
  readonly attempts: number;
  /** Number of attempts that found no node. */
  readonly unschedulableCount: number;
  /** Number of consecutive errors. */
  readonly errors: number;
  /** Plugins that rejected the pod. Only their registered events requeue it. */
  readonly refusedBy: readonly string[];
  /** Why the pod is gated, or null if it may be scheduled. */
  readonly gate: PluginRefusal | null;
  /** End of the pod's backoff, if it has one. */
  readonly backoffEnd: Micros;
  /** Result of the last attempt, or null. */
  readonly last: SchedulingAttempt | null;
  /** The event that made the pod eligible. It may still have to wait behind other pods. */
  readonly because: EventId;
}

/** A change that may make a pod schedulable (scheduler framework, ClusterEvent). */
export interface ClusterEvent {
  /** `TargetPod` is the waiting pod itself. */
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
  | 'UpdateNodeDeclaredFeature'
  | 'UpdateNodeCondition'
  | 'UpdateNodeLabel'
  | 'UpdateNodeTaint'
  | 'UpdatePodLabel'
  | 'UpdatePodScaleDown'
  | 'UpdatePodSchedulingGatesEliminated'
  | 'UpdatePodToleration'
  | 'Update';

/** The search for one pod's node. It uses a snapshot from its start. */
export interface SchedulingCycle {
  readonly queued: QueuedPod;
  readonly chart: ChartState<unknown>;
  readonly startedAt: Micros;
  readonly snapshot: Snapshot;
  /** Computed at the start, and reported when the Filter phase's time has passed. */
  readonly found: FilterResult;
  /** Cluster events during the cycle. They apply if the pod returns to the queue. */
  readonly events: readonly ClusterEvent[];
}
/** Result of filtering the nodes. */
export interface FilterResult
  extends Pick<SchedulingAttempt, 'refused' | 'refusals' | 'narrowedBy' | 'feasible'> {
  /** Indexes of the feasible nodes in the snapshot's order. */
  readonly feasibleIndexes?: readonly number[];
  /** Index where the next search starts. */
  readonly next: number;
}
export interface Snapshot extends Pick<NodeCache, 'nodes' | 'withAffinity'> {
  /** Objects other than nodes and pods that plugins look up, by resource and key. */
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
  /** Node names in filtering order, round robin across zones. */
  readonly order: readonly string[];
  /** Index of the first node to filter. */
  readonly start: number;
  /**
   * Random number from 0 to 1 that picks where preemption starts among the eligible nodes. If
   * absent, it starts with the first.
   */
  readonly preemptionOffsetFraction?: number;
  readonly nominated: readonly NominatedPod[];
}

/**
 * The binding of a pod to its chosen node. The pod is assumed on the node until the API server
 * confirms it.
 */
export interface Binding {
  readonly queued: QueuedPod;
  readonly node: string;
  /** State of `attemptChart`. */
  readonly phase: 'PreBind' | 'Bind' | 'PostBind';
  readonly since: Micros;
  /**
   * The objects that PreBind writes, how many of them are written, and how long it has waited
   * since.
   */
  readonly reserved: readonly ReservedObject[];
  readonly written: number;
  readonly waited: Micros;
}
export interface ReservedObject {
  readonly plugin: string;
  readonly object: KubeObject;
}

/**
 * `Unschedulable`: removing pods from the node could help. `UnschedulableAndUnresolvable`: it could
 * not.
 */
export type RefusalCode = 'Unschedulable' | 'UnschedulableAndUnresolvable';

/** Why a plugin rejects a pod or a node, with the values that it compared. */
export interface Refusal {
  readonly code: RefusalCode;
  /** The reasons verbatim, as the pod's Event counts them. */
  readonly reasons: readonly string[];
  /**
   * The compared values, such as `{resource: 'cpu', request: 500, free: 200, allocatable: 4000}`.
   */
  readonly operands: readonly ExplanationValues[];
}
export interface PluginRefusal extends Refusal {
  readonly plugin: string;
}
export interface NodeRefusal extends PluginRefusal {
  readonly node: string;
}

/** One plugin's score for a node, from 0 to 100. */
export interface PluginScore {
  readonly plugin: string;
  readonly weight: number;
  /** The score before normalization. */
  readonly raw: number;
  readonly score: number;
  /**
   * Inputs of the raw score, such as `{resource: 'cpu', requested: 1500, allocatable: 4000}`. Set
   * only in a `SchedulingReview`.
   */
  readonly operands?: readonly ExplanationValues[];
}
/** One plugin's scores, in the order of the feasible nodes. */
export interface ScoreColumn extends Pick<PluginScore, 'plugin' | 'weight'> {
  readonly raw: readonly number[];
  readonly scores: readonly number[];
  readonly operands?: readonly (readonly ExplanationValues[])[];
}
export interface NodeScore {
  readonly node: string;
  readonly plugins: readonly PluginScore[];
  /** Weighted sum of the scores. */
  readonly total: number;
}

/** The full result of one search, from which explanations are built. */
export interface SchedulingAttempt {
  readonly at: Micros;
  /** Number of nodes in the snapshot. */
  readonly nodes: number;
  /** A rejection of the pod itself before any node was filtered, or null. */
  readonly refused: PluginRefusal | null;
  /** The nodes that were filtered out, in order. */
  readonly refusals: readonly NodeRefusal[];
  /** Plugins that restricted the search to named nodes. */
  readonly narrowedBy: readonly string[];
  readonly feasible: readonly string[];
  /** Null if no node was scored, as when at most one is feasible. */
  readonly columns: readonly ScoreColumn[] | null;
  /** All nodes with the highest total. One is chosen at random. */
  readonly tied: readonly string[];
  /** The chosen node, or ''. */
  readonly node: string;
  /** The victims and their node, or null if preemption would not help or was not needed. */
  readonly preemption: Preemption | null;
  /** The node nominated in this or an earlier attempt, or ''. */
  readonly nominated: string;
  /** The `FailedScheduling` message verbatim, or '' if a node was found. */
  readonly message: string;
}
export interface Preemption extends PreemptionCandidate {
  /** All evaluated nodes where preemption would help, including the chosen one. */
  readonly candidates: readonly (PreemptionCandidate & {
    readonly lostBy: PreemptionTieBreaker | null;
  })[];
  /** The rule that picked the winner, or null if there was only one candidate. */
  readonly decidedBy: PreemptionTieBreaker | null;
}
/** Tie-breaking rules in order. `first` means that the candidates are equal by all other rules. */
export type PreemptionTieBreaker =
  | 'violations'
  | 'highestPriority'
  | 'prioritySum'
  | 'victims'
  | 'startTime'
  | 'first';
export interface PreemptionCandidate {
  /** Number of victims whose eviction violates a PodDisruptionBudget. */
  readonly violations: number;
  readonly node: string;
  /** Most important pod first. */
  readonly victims: readonly Pod[];
}

/** A message split at the parts that count nodes. Joining the parts gives its text. */
export type MessageParts = readonly (string | MessageFragment)[];
export interface MessageFragment {
  /**
   * Whether the fragment gives a filter reason or belongs to the `preemption:` text after those.
   */
  readonly of: 'filter' | 'preemption';
  /**
   * For example `2 Insufficient cpu`. It has no number if the pod was rejected before any node was
   * filtered.
   */
  readonly text: string;
  /** For example `Insufficient cpu`. */
  readonly reason: string;
  /** The nodes that the fragment counts. */
  readonly nodes: readonly string[];
}

/** A search with all details that the board, figures and remedies need, as plain data. */
export interface SchedulingReview
  extends Pick<SchedulingAttempt, 'refused' | 'narrowedBy' | 'tied' | 'node' | 'preemption'> {
  readonly pod: Pod;
  /** Name of the profile that evaluated the pod. */
  readonly schedulerName: string;
  readonly requests: ResourceAmounts;
  /** Why the pod is gated. The other fields describe what would happen without the gate. */
  readonly gate: PluginRefusal | null;
  /** Filters in execution order. `isSkipped` means that the filter does not apply to this pod. */
  readonly filters: readonly { readonly plugin: string; readonly isSkipped: boolean }[];
  readonly nodes: readonly NodeReview[];
  /** Parts of the `FailedScheduling` message. Empty if a node is feasible. */
  readonly messageParts: MessageParts;
  /** The `FailedScheduling` message if a score plugin failed, in which case no node is chosen. */
  readonly error?: string;
}
export interface NodeReview extends Pick<NodeInfo, 'name' | 'allocatable' | 'requested'> {
  readonly labels: Readonly<Record<string, string>>;
  /**
   * Whether the scheduler evaluated the node: not if it had found enough others, or was restricted
   * to them. `orrery explain --json` prints this name.
   */
  readonly wasAsked: boolean;
  /**
   * Rejections by all filters, in order. The real scheduler stops at the first. Empty if the node
   * is feasible.
   */
  readonly refusals: readonly PluginRefusal[];
  /** Null if the node was not scored. */
  readonly score: NodeScore | null;
}

/** View model of a scheduler. Pods are identified by their view IDs, such as `pod/default/web`. */
export interface SchedulerView {
  readonly kind: 'scheduler';
  /** Entity ID, such as `scheduler/scheduler`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  readonly isLeading: boolean;
  /** The current content of its configuration file. */
  readonly configuration: SchedulerConfiguration;
  /** NodeResourcesFit's scoring strategy, by profile name. */
  readonly strategies: Readonly<
    Record<string, NonNullable<ReturnType<typeof getScoringStrategy>['type']>>
  >;
  /** The current scheduling cycle, or null. */
  readonly cycle: {
    readonly pod: string;
    /** `Filter`, `Score` or `PostFilter`. The other phases take no time. */
    readonly phase: string;
    readonly since: number;
    /** The numbers of nodes that pass and fail the filters. */
    readonly feasibleCount: number;
    readonly rejectedCount: number;
  } | null;
  /** Active pods in pop order, then pods in backoff, then unschedulable pods. */
  readonly queue: readonly QueuedPodView[];
  /** Bindings in progress. */
  readonly bindings: readonly {
    readonly pod: string;
    readonly node: string;
    readonly phase: Binding['phase'];
  }[];
  /** When each binding of the last half second succeeded, by pod. Absent if there was none. */
  readonly boundAt?: Readonly<Record<string, number>>;
}
export interface QueuedPodView {
  readonly pod: string;
  readonly part: QueuePart;
  readonly attempts: number;
  /** End of the pod's backoff, or null if it is not in backoff. */
  readonly until: number | null;
  /** The message of the last attempt or of the gate, verbatim, or '' if there is none yet. */
  readonly message: string;
}
