import type { Micros } from '../../../kernel/types';
import type { Release } from '../../../kube/release';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { Values } from '../../explanation';
import type {
  ActionType,
  ClusterEvent,
  NodeInfo,
  NodeRefusal,
  Preemption,
  QueuedPod,
  Refusal,
  Snapshot,
  Wording,
} from '../types';

/**
 * The extension points of the scheduling framework, in the order in which a pod passes them (kube-scheduler
 * framework/interface.go). A plugin has those that it needs. All of them are pure: the scheduler, test vectors and
 * whoever asks why call the same functions.
 */
export interface Plugin {
  readonly name: string;
  /** What may help a pod that it has refused; anything else leaves the pod where it waits. Absent = `ALL_EVENTS`. */
  readonly wokenBy?: readonly Waking[];
  /** A pod that is refused here is not tried at all. */
  preEnqueue?(pod: Pod): Refusal | null;
  /** Whole numbers from 0 on by which waiting pods are sorted, the least first. */
  queueSort?(queued: Pick<QueuedPod, 'pod' | 'since'>): readonly number[];
  /** Once for each pod, before any node is asked. */
  preFilter?(pod: Pod, snapshot: Snapshot): PreFiltered;
  /** `place`: in the snapshot's order, during the search itself; absent = the node may differ from the snapshot's. */
  filter?(pod: Pod, node: NodeInfo, place?: number): Refusal | null;
  /** Its filter passes a node without cordon and taints, so a search need not fetch such a node for it. */
  readonly passesOpenNodes?: true;
  /** When no node is left. */
  postFilter?(failure: Failure): PostFiltered;
  /** `skip`: it has no opinion on this pod. Who has to count first returns what scores by those counts. */
  preScore?(pod: Pod, feasible: readonly NodeInfo[], snapshot: Snapshot): 'skip' | Scorer | null;
  /** A text = why it has failed; that ends the attempt. */
  score?(pod: Pod, node: NodeInfo, snapshot: Snapshot, place: number): number | string;
  /** What that score is made of; only asked for somebody who watches. */
  operands?(pod: Pod, node: NodeInfo, place: number): readonly Values[];
  /** Brings the scores of all feasible nodes into 0 to 100. */
  normalize?(scores: readonly number[]): readonly number[];
  /** Objects as they must be for the pod to have this node. Later searches see them so, unless its binding fails (Unreserve). */
  reserve?(pod: Pod, node: Node, snapshot: Snapshot): readonly KubeObject[];
  /** What it has reserved is written; then it is asked each second whether the pod can be bound. */
  preBind?(binding: PreBinding): PreBound;
  /** No extension point: what it counts to spread a pod, for whoever watches. */
  spreads?(pod: Pod, snapshot: Snapshot): readonly Spread[];
}

export interface Spread {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains?: number;
  readonly isHard: boolean;
  /** The pod has no constraints of its own. */
  readonly isDefault: boolean;
  readonly countsItself: boolean;
  /** null = the node takes no part. */
  countOn(node: NodeInfo): number | null;
}

export interface PreBinding {
  readonly pod: Pod;
  /** The pod was deleted meanwhile. */
  readonly isGone: boolean;
  readonly node: string;
  /** As the API server has stored it. */
  readonly written: readonly KubeObject[];
  readonly waited: Micros;
  /** What is known now. */
  readonly snapshot: Snapshot;
}
export type PreBound = 'done' | 'waits' | { readonly error: string };

export type Scorer = Pick<Plugin, 'score' | 'operands' | 'normalize'>;

/** Plugins are made for a release, with the `args` of their configuration. */
export type PluginFactory<A = unknown> = (release: Release, args?: A) => Plugin;

export interface Waking {
  readonly resource: ClusterEvent['resource'];
  readonly actions: readonly ActionType[];
  /** Whether this very event may help the pod (QueueingHint); absent = each may. */
  readonly hint?: (pod: Pod, event: ClusterEvent) => boolean;
}

const ANY = ['Add', 'Update', 'Delete'] as const;
const OF_PODS = [
  'UpdatePodLabel',
  'UpdatePodScaleDown',
  'UpdatePodSchedulingGatesEliminated',
  'UpdatePodToleration',
] as const;

/** For a plugin that does not say what it waits for (framework/runtime, defaultEnqueueExtension). */
export const ALL_EVENTS: readonly Waking[] = [
  {
    resource: 'Node',
    actions: [
      ...ANY,
      'UpdateNodeAllocatable',
      'UpdateNodeLabel',
      'UpdateNodeTaint',
      'UpdateNodeAnnotation',
      'UpdateNodeCondition',
    ],
  },
  { resource: 'AssignedPod', actions: [...ANY, ...OF_PODS] },
  { resource: 'TargetPod', actions: ['Update', ...OF_PODS] },
  { resource: 'PersistentVolume', actions: ANY },
  { resource: 'PersistentVolumeClaim', actions: ANY },
  { resource: 'StorageClass', actions: ANY },
  { resource: 'CSINode', actions: ANY },
];

/**
 * `skip`: its filter has nothing to say either. `nodes`: no other nodes need to be asked. `filter`: its filter for this
 * search, with what it has counted (the CycleState). That is also asked about a node with other pods than the snapshot
 * has there, and makes up for the difference itself (AddPod, RemovePod).
 */
export type PreFiltered =
  | 'pass'
  | 'skip'
  | { readonly filter: (node: NodeInfo, place?: number) => Refusal | null }
  | { readonly refusal: Refusal }
  | { readonly nodes: readonly string[] };

/** A pod that fits nowhere. */
export interface Failure {
  readonly pod: Pod;
  readonly snapshot: Snapshot;
  /** Of nodes that were asked; the others cannot be helped. */
  readonly refusals: readonly NodeRefusal[];
  /** The pod was refused before any node was asked. */
  readonly isBeforeFilter: boolean;
  /** Asks all filters about a node as it might be. */
  filter(node: NodeInfo): NodeRefusal | null;
}
/** `ends`: no other plugin is asked. `waits`: for those who leave already; the pod keeps its nomination. */
export type PostFiltered =
  | { readonly preemption: Preemption }
  | { readonly reason: Wording; readonly ends?: true; readonly waits?: true };

export function unresolvable(reason: string, ...operands: Values[]): Refusal {
  return { code: 'UnschedulableAndUnresolvable', reasons: [reason], operands };
}

export function unschedulable(reason: string, ...operands: Values[]): Refusal {
  return { code: 'Unschedulable', reasons: [reason], operands };
}

/** The highest score that a plugin gives. */
export const BEST = 100;

export function extentOf(scores: readonly number[]) {
  let least = Number.POSITIVE_INFINITY;
  let most = Number.NEGATIVE_INFINITY;
  for (const score of scores) {
    if (score < least) least = score;
    if (score > most) most = score;
  }
  return { least, most };
}

/** Scores as parts of the highest one (plugins/helper/normalize_score.go). */
export function normalized(scores: readonly number[]): readonly number[] {
  const most = Math.max(0, extentOf(scores).most);
  return most === 0 ? scores : scores.map((score) => Math.trunc((BEST * score) / most));
}

/** The other way round: the more, the worse. */
export function normalizedReverse(scores: readonly number[]): readonly number[] {
  return normalized(scores).map((score) => BEST - score);
}
