import type { Release } from '../../../kube/release';
import type { Node, Pod } from '../../../kube/types';
import { withPod } from '../../scheduler/sim/nodeCache';
import { nodeAffinity } from '../../scheduler/sim/plugins/nodeAffinity';
import { nodePorts } from '../../scheduler/sim/plugins/nodePorts';
import { nodeResourcesFit } from '../../scheduler/sim/plugins/nodeResourcesFit';
import { allocatableOf, isExtended } from '../../scheduler/sim/podRequests';
import { tolerates } from '../../scheduler/sim/taints';
import type { NodeInfo } from '../../scheduler/types';

/**
 * Whether a node takes a pod that was bound to it (pkg/kubelet/lifecycle/predicate.go). The rules are the scheduler's;
 * but the scheduler asks what it has heard, and the kubelet what it has.
 */
export interface Refusal {
  /** `OutOfcpu`, `NodeAffinity`. */
  readonly reason: string;
  readonly message: string;
}

/** `others` = pods that the node has taken and that have not ended. null = it takes the pod. */
export function refusalOf(
  pod: Pod,
  others: readonly Pod[],
  node: Node,
  release: Release,
): Refusal | null {
  const allocatable = allocatableOf(node);
  const { name } = node.metadata;
  const empty: NodeInfo = {
    name,
    node,
    pods: [],
    allocatable,
    requested: {},
    nonZeroRequested: {},
  };
  const info = others.reduce(withPod, empty);
  const fit = nodeResourcesFit(release);
  // Of resources that the node does not know somebody else keeps account.
  const short = fit
    .filter?.(pod, info)
    ?.operands.find(({ resource }) => !isExtended(`${resource}`) || `${resource}` in allocatable);
  if (short !== undefined) {
    const { resource, request, used, allocatable: capacity } = short;
    const message = `Node didn't have enough resource: ${resource}, requested: ${request}, used: ${used}, capacity: ${capacity}`;
    return { reason: `OutOf${resource}`, message };
  }
  for (const plugin of [nodeAffinity(release), nodePorts(release)]) {
    const [why] = plugin.filter?.(pod, info)?.reasons ?? [];
    if (why !== undefined) return failed(plugin.name, why);
  }
  // Of taints a kubelet minds those alone that send running pods away.
  const isTolerated = (node.spec.taints ?? []).every(
    (taint) => taint.effect !== 'NoExecute' || tolerates(pod, taint),
  );
  return isTolerated
    ? null
    : failed('TaintToleration', "node(s) had taints that the pod didn't tolerate");
}

function failed(predicate: string, why: string): Refusal {
  return { reason: predicate, message: `Predicate ${predicate} failed: ${why}` };
}
