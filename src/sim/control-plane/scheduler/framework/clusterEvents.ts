/**
 * Derives the cluster events that may make a waiting pod schedulable from an object's change
 * (scheduler framework/events.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import { getPodRequests } from '../../../kube/api/helpers/podRequests';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import type { ActionType, ClusterEvent } from '../types';

type ChangeDetectors<O> = readonly (readonly [ActionType, (before: O, after: O) => boolean])[];

const NODE_CHANGES: ChangeDetectors<Node> = [
  // Uncordoning counts as removing a taint.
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
  [
    'UpdateNodeCondition',
    (before, after) => differs(getConditionStatuses(before), getConditionStatuses(after)),
  ],
  [
    'UpdateNodeAnnotation',
    (before, after) => differs(before.metadata.annotations, after.metadata.annotations),
  ],
  [
    'UpdateNodeDeclaredFeature',
    (before, after) => differs(before.status?.declaredFeatures, after.status?.declaredFeatures),
  ],
];

const POD_LABEL_CHANGES: ChangeDetectors<Pod> = [
  ['UpdatePodLabel', (before, after) => differs(before.metadata.labels, after.metadata.labels)],
];

const POD_CHANGES: ChangeDetectors<Pod> = [
  ...POD_LABEL_CHANGES,
  [
    'UpdatePodScaleDown',
    (before, after) => {
      const current = getPodRequests(after).requests;
      return Object.entries(getPodRequests(before).requests).some(
        ([resource, amount]) => amount > (current[resource] ?? 0),
      );
    },
  ],
  [
    'UpdatePodSchedulingGatesEliminated',
    (before, after) =>
      getLength(before.spec.schedulingGates) > 0 && getLength(after.spec.schedulingGates) === 0,
  ],
  [
    'UpdatePodToleration',
    (before, after) => getLength(before.spec.tolerations) !== getLength(after.spec.tolerations),
  ],
];

export function getNodeClusterEvents(before: Node, after: Node): readonly ClusterEvent[] {
  return detectChanges(NODE_CHANGES, 'Node', before, after);
}

/** `AssignedPod` is a pod that has a node; `TargetPod` is the waiting pod itself. */
export function getPodClusterEvents(
  resource: 'AssignedPod' | 'TargetPod',
  before: Pod,
  after: Pod,
): readonly ClusterEvent[] {
  // The spec changes only with a new generation. After that, a status may complete a resize.
  const isFirstSpec = (after.metadata.generation ?? 1) === 1;
  return detectChanges(isFirstSpec ? POD_LABEL_CHANGES : POD_CHANGES, resource, before, after);
}

function detectChanges<O extends KubeObject>(
  detectors: ChangeDetectors<O>,
  resource: ClusterEvent['resource'],
  before: O,
  after: O,
): readonly ClusterEvent[] {
  return detectors
    .filter(([, hasChanged]) => hasChanged(before, after))
    .map(([action]) => ({ resource, action, before, after }));
}

/** Ignores heartbeat times. */
function getConditionStatuses({ status }: Node): object {
  return Object.fromEntries(
    (status?.conditions ?? []).map((condition) => [condition.type, condition.status]),
  );
}

function getLength(list: readonly unknown[] | undefined): number {
  return list?.length ?? 0;
}

function differs(a: unknown, b: unknown): boolean {
  return !isSameJson(a, b);
}
