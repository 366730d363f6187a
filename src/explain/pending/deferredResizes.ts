/** Finds the deferred resizes that take up what a pod lacks on a node. */

import type { SchedulingReview, Snapshot } from '../../sim/control-plane/scheduler/types';
import { getObjectKey } from '../../sim/kube/api/api';
import { getPodRequests } from '../../sim/kube/api/helpers/podRequests';
import type { Pod } from '../../sim/kube/api/types';

/** Amounts are in millicores or bytes. */
export interface DeferredResize {
  /** Key of the pod that waits to grow. */
  readonly pod: string;
  readonly node: string;
  readonly resource: string;
  /** What the kubelet has allocated to it. */
  readonly held: number;
  /** What the scheduler counts for it. */
  readonly counted: number;
  /** Whether undoing this resize alone ends the node's shortage of the resource. */
  readonly isEnough: boolean;
}

const MAX_LISTED_RESIZES = 3;

/** Those that free enough come first. */
export function findDeferredResizes(
  { nodes }: SchedulingReview,
  snapshot: Snapshot,
): DeferredResize[] {
  const resizes = nodes.flatMap(({ name: node, refusals }) => {
    const shortages = refusals.find(({ plugin }) => plugin === 'NodeResourcesFit')?.operands ?? [];
    const pods = shortages.length === 0 ? [] : (snapshot.nodes.get(node)?.pods ?? []);
    return pods.filter(isResizeDeferred).flatMap((pod) =>
      shortages.flatMap((shortage) => {
        const resource = String(shortage.resource);
        const counted = getPodRequests(pod).requests[resource] ?? 0;
        const held = getPodRequests(withoutDesiredRequests(pod)).requests[resource] ?? 0;
        if (counted <= held) return [];
        const free = Number(shortage.allocatable) - Number(shortage.used);
        const isEnough = free + counted - held >= Number(shortage.request);
        return { pod: getObjectKey(pod), node, resource, held, counted, isEnough };
      }),
    );
  });
  return resizes
    .sort((a, b) => Number(b.isEnough) - Number(a.isEnough))
    .slice(0, MAX_LISTED_RESIZES);
}

function isResizeDeferred({ status }: Pod): boolean {
  return (status?.conditions ?? []).some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Deferred',
  );
}

/** The scheduler counts only what a pod holds if its resize is infeasible. */
function withoutDesiredRequests(pod: Pod): Pod {
  const conditions = (pod.status.conditions ?? []).map((condition) =>
    condition.type === 'PodResizePending' ? { ...condition, reason: 'Infeasible' } : condition,
  );
  return { ...pod, status: { ...pod.status, conditions } };
}
