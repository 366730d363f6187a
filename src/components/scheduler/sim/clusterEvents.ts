import { isSameJson } from '../../../kernel/json';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { ActionType, ClusterEvent } from '../types';
import { requestsOf } from './podRequests';

/** What has changed about an object, as far as it can help a pod that waits (scheduler framework/events.go). */

type Changes<O> = readonly (readonly [ActionType, (before: O, after: O) => boolean])[];

const OF_NODES: Changes<Node> = [
  // To lift a cordon counts as removing its taint.
  [
    'UpdateNodeTaint',
    (before, after) => before.spec?.unschedulable === true && after.spec?.unschedulable !== true,
  ],
  [
    'UpdateNodeAllocatable',
    (before, after) => differs(before.status?.allocatable, after.status?.allocatable),
  ],
  ['UpdateNodeLabel', (before, after) => differs(before.metadata.labels, after.metadata.labels)],
  ['UpdateNodeTaint', (before, after) => differs(before.spec?.taints, after.spec?.taints)],
  ['UpdateNodeCondition', (before, after) => differs(statesOf(before), statesOf(after))],
  [
    'UpdateNodeAnnotation',
    (before, after) => differs(before.metadata.annotations, after.metadata.annotations),
  ],
];

const OF_POD_LABELS: Changes<Pod> = [
  ['UpdatePodLabel', (before, after) => differs(before.metadata.labels, after.metadata.labels)],
];

const OF_PODS: Changes<Pod> = [
  ...OF_POD_LABELS,
  [
    'UpdatePodScaleDown',
    (before, after) => {
      const now = requestsOf(after).requests;
      return Object.entries(requestsOf(before).requests).some(
        ([resource, amount]) => amount > (now[resource] ?? 0),
      );
    },
  ],
  [
    'UpdatePodSchedulingGatesEliminated',
    (before, after) =>
      countOf(before.spec.schedulingGates) > 0 && countOf(after.spec.schedulingGates) === 0,
  ],
  [
    'UpdatePodToleration',
    (before, after) => countOf(before.spec.tolerations) !== countOf(after.spec.tolerations),
  ],
];

export function nodeEvents(before: Node, after: Node): readonly ClusterEvent[] {
  return changed(OF_NODES, 'Node', before, after);
}

/** `AssignedPod`: it runs somewhere; `TargetPod`: it waits itself. */
export function podEvents(
  resource: 'AssignedPod' | 'TargetPod',
  before: Pod,
  after: Pod,
): readonly ClusterEvent[] {
  // Only a new generation has a new spec.
  const isSameSpec = before.metadata.generation === after.metadata.generation;
  return changed(isSameSpec ? OF_POD_LABELS : OF_PODS, resource, before, after);
}

function changed<O extends KubeObject>(
  changes: Changes<O>,
  resource: ClusterEvent['resource'],
  before: O,
  after: O,
): readonly ClusterEvent[] {
  return changes.flatMap(([action, has]) =>
    has(before, after) ? [{ resource, action, before, after }] : [],
  );
}

/** A heartbeat is no change. */
function statesOf({ status }: Node): object {
  return Object.fromEntries((status?.conditions ?? []).map((one) => [one.type, one.status]));
}

function countOf(list: readonly unknown[] | undefined): number {
  return list?.length ?? 0;
}

function differs(a: unknown, b: unknown): boolean {
  return !isSameJson(a, b);
}
