/** Reduces a node's filter results to its verdict: the first rejection with its cause, or a score. */

import type {
  NodeReview,
  NodeScore,
  PluginRefusal,
  SchedulingReview,
  Snapshot,
} from '../../../control-plane/scheduler/types';
import { isReady } from '../../../kube/api/conditions';
import { ZONE_LABEL } from '../../../kube/api/wellKnownNames';

type Requests = SchedulingReview['requests'];

/** The resources that the picture draws. */
export const RESOURCES = ['cpu', 'memory'] as const;

/** The cloud's `shutdown` too is only on a node that is not Ready. */
export const NOT_READY_TAINT = /\/(not-ready|unreachable|shutdown)/;

/**
 * `reserved`: there is room, but it is kept for a pod that has preempted others there.
 * `cordonTaint` and `notReadyTaint`: the node is uncordoned or Ready, and a controller has yet to
 * remove the taint.
 */
export type RefusalCause =
  | 'cpu'
  | 'memory'
  | 'reserved'
  | 'taint'
  | 'cordon'
  | 'cordonTaint'
  | 'notReady'
  | 'notReadyTaint'
  | 'label'
  | 'antiAffinity'
  | 'zoneSkew'
  | 'other';

export interface NodeVerdict {
  readonly node: string;
  /** The first filter's rejection, at which the scheduler stops. Null if the pod fits. */
  readonly refusal: (PluginRefusal & { readonly cause: RefusalCause }) | null;
  /** Null if the node was not scored, as when no other fits. */
  readonly score: NodeScore | null;
}

/** Without `snapshot`, a leftover taint of a Ready node counts as `notReady`. */
export function toVerdict(node: NodeReview, requests: Requests, snapshot?: Snapshot): NodeVerdict {
  const [first] = node.refusals;
  const refusal = first ? { ...first, cause: getCause(first, node, requests, snapshot) } : null;
  return { node: node.name, refusal, score: node.score };
}

export function getCause(
  { plugin, reasons, operands: [operand] }: PluginRefusal,
  { name: nodeName, requested, allocatable, labels }: NodeReview,
  requests: Requests,
  snapshot: Snapshot | undefined,
): RefusalCause {
  const isLacking = (name: string): boolean =>
    Boolean(requests[name]) &&
    (requested[name] ?? 0) + (requests[name] ?? 0) > (allocatable[name] ?? 0);
  if (plugin === 'NodeResourcesFit' && RESOURCES.some((name) => name === operand?.resource))
    return RESOURCES.find(isLacking) ?? 'reserved';
  const zone = labels[ZONE_LABEL];
  if (plugin === 'PodTopologySpread' && zone !== undefined && operand?.domain === zone)
    return 'zoneSkew';
  if (plugin === 'NodeUnschedulable') return 'cordon';
  if (plugin === 'TaintToleration') {
    const node = snapshot?.nodes.get(nodeName)?.node;
    const taint = String(operand?.taint);
    if (taint.includes('/unschedulable'))
      return node?.spec.unschedulable ? 'cordon' : 'cordonTaint';
    if (!NOT_READY_TAINT.test(taint)) return 'taint';
    return node && isReady(node) ? 'notReadyTaint' : 'notReady';
  }
  if (plugin === 'NodeAffinity') return 'label';
  return reasons[0]?.includes('anti-affinity') ? 'antiAffinity' : 'other';
}
