/** The scheduling framework's plugin interface and scoring helpers. */

import type { Micros } from '../../../base/kernel/types';
import type { Release } from '../../../kube/api/release';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import type { ExplanationValues } from '../../../kube/contract/explanation';
import type {
  ActionType,
  ClusterEvent,
  MessageParts,
  NodeInfo,
  NodeRefusal,
  Preemption,
  QueuedPod,
  Refusal,
  Snapshot,
} from '../types';

/**
 * The extension points, in the order in which a pod passes them (kube-scheduler
 * framework/interface.go). A plugin implements those that it needs. All are pure, so the scheduler,
 * test vectors and explanations call the same functions.
 */
export interface Plugin {
  readonly name: string;
  /**
   * Events that may help a pod that this plugin rejected. Other events do not requeue it. Defaults
   * to `ALL_EVENTS`.
   */
  readonly eventsToRegister?: readonly RegisteredEvent[];
  /** A pod rejected here is gated and not attempted. */
  preEnqueue?(pod: Pod): Refusal | null;
  /** Returns non-negative integers that sort waiting pods, lowest first. */
  queueSort?(queued: Pick<QueuedPod, 'pod' | 'since'>): readonly number[];
  /** Runs once per attempt, before any node is filtered. */
  preFilter?(pod: Pod, snapshot: Snapshot): PluginPreFilterResult;
  /**
   * `index` is the node's position in the snapshot's order during the real search. If absent, the
   * node may differ from the snapshot's.
   */
  filter?(pod: Pod, node: NodeInfo, index?: number): Refusal | null;
  /**
   * The filter passes any node without a cordon or taints, so the search can skip it for such
   * nodes.
   */
  readonly passesOpenNodes?: true;
  /**
   * For a filter that reads only the node and the pod: returns, as JSON, the parts of the pod that it
   * reads. Its answer for a node is then reused for other pods (see `memoizeByNode`).
   */
  signFilter?(pod: Pod): unknown;
  /** Runs when no node is feasible. */
  postFilter?(failure: PostFilterInput): PostFilterResult;
  /**
   * Returns `skip` if the plugin does not score this pod. A plugin that precomputes counts returns
   * a scorer that uses them. `indexes` has the feasible nodes' positions in the snapshot's order.
   */
  preScore?(
    pod: Pod,
    feasible: readonly NodeInfo[],
    snapshot: Snapshot,
    indexes: readonly number[],
  ): 'skip' | Scorer | null;
  /** Returns a score, or an error message that fails the attempt. */
  score?(pod: Pod, node: NodeInfo, snapshot: Snapshot, index: number): number | string;
  /** Returns the inputs of the score. Called only for display. */
  operands?(pod: Pod, node: NodeInfo, index: number): readonly ExplanationValues[];
  /** Scales the scores of all feasible nodes to the range 0 to 100. */
  normalize?(scores: readonly number[]): readonly number[];
  /**
   * Returns objects as they must be for the pod to use this node. Later searches see them that way
   * unless the binding fails (Unreserve).
   */
  reserve?(pod: Pod, node: Node, snapshot: Snapshot): readonly KubeObject[];
  /** Polled every second after the reserved objects are written, until the pod can be bound. */
  preBind?(binding: PreBindInput): PreBindResult;
  /** Not an extension point: exposes what the plugin counts to spread a pod, for display. */
  getSpreadConstraints?(pod: Pod, snapshot: Snapshot): readonly SpreadConstraintInfo[];
}

export interface SpreadConstraintInfo {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains?: number;
  readonly isHard: boolean;
  /** The constraint is a default, because the pod has none of its own. */
  readonly isDefault: boolean;
  readonly countsItself: boolean;
  /** Returns null if the node is not considered. */
  countOnNode(node: NodeInfo): number | null;
}

export interface PreBindInput {
  readonly pod: Pod;
  /** The pod was deleted in the meantime. */
  readonly isGone: boolean;
  readonly node: string;
  /** The reserved objects as the API server stored them. */
  readonly written: readonly KubeObject[];
  readonly waited: Micros;
  /** The current snapshot. */
  readonly snapshot: Snapshot;
}
export type PreBindResult = 'done' | 'waits' | { readonly error: string };

export interface Scorer extends Pick<Plugin, 'score' | 'operands' | 'normalize'> {
  /** Everything that `score` reads besides the node, as JSON. If set, raw scores are reused. */
  readonly signature?: unknown;
}

/** Creates a plugin for a release, with the `args` from its configuration. */
export type PluginFactory<A = unknown> = (release: Release, args?: A) => Plugin;

export interface RegisteredEvent {
  readonly resource: ClusterEvent['resource'];
  readonly actions: readonly ActionType[];
  /** Whether this particular event may help the pod (QueueingHint). If absent, every event may. */
  readonly hint?: (pod: Pod, event: ClusterEvent) => boolean;
}

const ALL_ACTIONS = ['Add', 'Update', 'Delete'] as const;
const POD_UPDATE_ACTIONS = [
  'UpdatePodLabel',
  'UpdatePodScaleDown',
  'UpdatePodSchedulingGatesEliminated',
  'UpdatePodToleration',
] as const;

/** Events for a plugin that registers none (framework/runtime, defaultEnqueueExtension). */
export const ALL_EVENTS: readonly RegisteredEvent[] = [
  {
    resource: 'Node',
    actions: [
      ...ALL_ACTIONS,
      'UpdateNodeAllocatable',
      'UpdateNodeLabel',
      'UpdateNodeTaint',
      'UpdateNodeAnnotation',
      'UpdateNodeCondition',
    ],
  },
  { resource: 'AssignedPod', actions: [...ALL_ACTIONS, ...POD_UPDATE_ACTIONS] },
  { resource: 'TargetPod', actions: ['Update', ...POD_UPDATE_ACTIONS] },
  { resource: 'PersistentVolume', actions: ALL_ACTIONS },
  { resource: 'PersistentVolumeClaim', actions: ALL_ACTIONS },
  { resource: 'StorageClass', actions: ALL_ACTIONS },
  { resource: 'CSINode', actions: ALL_ACTIONS },
];

/**
 * `skip`: the plugin's filter is skipped too. `nodes`: only these nodes need filtering. `filter`:
 * the filter for this search, closed over precomputed state (the CycleState). It may be called with
 * a node whose pods differ from the snapshot's, and must adjust for that itself (AddPod,
 * RemovePod).
 */
export type PluginPreFilterResult =
  | 'pass'
  | 'skip'
  | { readonly filter: (node: NodeInfo, index?: number) => Refusal | null }
  | { readonly refusal: Refusal }
  | { readonly nodes: readonly string[] };

/** A pod that fits on no node. */
export interface PostFilterInput {
  readonly pod: Pod;
  readonly snapshot: Snapshot;
  /** Rejections by the evaluated nodes. Preemption cannot help on the others. */
  readonly refusals: readonly NodeRefusal[];
  /** The pod was rejected before any node was filtered. */
  readonly isBeforeFilter: boolean;
  /** Runs all filters on a node with hypothetical pods. No filter keeps a reference to it. */
  filter(node: NodeInfo): NodeRefusal | null;
  /** Set if all filters are signed: what they read besides the node and its nominated pods. */
  readonly signature?: string | undefined;
}
/**
 * `isFinal`: no further plugin runs. `keepsNomination`: the pod is waiting for victims that are
 * already terminating.
 */
export type PostFilterResult =
  | { readonly preemption: Preemption; readonly reason: MessageParts }
  | { readonly reason: MessageParts; readonly isFinal?: true; readonly keepsNomination?: true };

export function unresolvable(reason: string, ...operands: ExplanationValues[]): Refusal {
  return { code: 'UnschedulableAndUnresolvable', reasons: [reason], operands };
}

export function unschedulable(reason: string, ...operands: ExplanationValues[]): Refusal {
  return { code: 'Unschedulable', reasons: [reason], operands };
}

export const MAX_NODE_SCORE = 100;

export function getScoreExtent(scores: readonly number[]) {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const score of scores) {
    if (score < min) min = score;
    if (score > max) max = score;
  }
  return { min, max };
}

/** Scales scores relative to the highest one (plugins/helper/normalize_score.go). */
export function normalizeScores(scores: readonly number[]): readonly number[] {
  const max = Math.max(0, getScoreExtent(scores).max);
  return max === 0 ? scores : scores.map((score) => Math.trunc((MAX_NODE_SCORE * score) / max));
}

/** Normalizes so that a higher raw score is worse. */
export function normalizeScoresReversed(scores: readonly number[]): readonly number[] {
  return normalizeScores(scores).map((score) => MAX_NODE_SCORE - score);
}
