/**
 * Decides whether a node admits a pod bound to it (pkg/kubelet/lifecycle/predicate.go). The rules
 * are the scheduler's, but applied to the kubelet's own state rather than to a cache.
 */

import { getCached } from '../kube/client/informer';
import type { Release } from '../kube/release';
import type { Node, Pod } from '../kube/types';
import { createNodeInfo } from '../scheduler/framework/nodeCache';
import { isExtendedResource } from '../scheduler/framework/podRequests';
import { podToleratesTaint } from '../scheduler/framework/taints';
import { nodeAffinity } from '../scheduler/plugins/nodeAffinity';
import { nodePorts } from '../scheduler/plugins/nodePorts';
import { nodeResourcesFit } from '../scheduler/plugins/nodeResourcesFit';
import type { KubeletContext } from './kubeletContext';
import { getOwnNodeName } from './kubeletContext';

/** Why the kubelet rejects a pod. */
export interface AdmissionRejection {
  /** `OutOfcpu`, `NodeAffinity`. */
  readonly reason: string;
  readonly message: string;
}

/**
 * `others` are the node's admitted pods that have not terminated. Returns null if the pod is
 * admitted.
 */
export function checkPodAdmission(
  pod: Pod,
  others: readonly Pod[],
  node: Node,
  release: Release,
): AdmissionRejection | null {
  const info = createNodeInfo(node.metadata.name, node, others);
  const { allocatable } = info;
  // Extended resources that the node does not advertise are accounted for elsewhere.
  const insufficient = nodeResourcesFit(release)
    .filter?.(pod, info)
    ?.operands.find(
      ({ resource }) => !isExtendedResource(`${resource}`) || `${resource}` in allocatable,
    );
  if (insufficient !== undefined) {
    const { resource, request, used, allocatable: capacity } = insufficient;
    const message = `Node didn't have enough resource: ${resource}, requested: ${request}, used: ${used}, capacity: ${capacity}`;
    return { reason: `OutOf${resource}`, message };
  }
  for (const plugin of [nodeAffinity(release), nodePorts(release)]) {
    const [reason] = plugin.filter?.(pod, info)?.reasons ?? [];
    if (reason !== undefined) return createPredicateRejection(plugin.name, reason);
  }
  // The kubelet checks only NoExecute taints.
  const isTolerated = (node.spec.taints ?? []).every(
    (taint) => taint.effect !== 'NoExecute' || podToleratesTaint(pod, taint),
  );
  return isTolerated
    ? null
    : createPredicateRejection(
        'TaintToleration',
        "node(s) had taints that the pod didn't tolerate",
      );
}

/** A static pod is critical, so other pods do not count against it. */
export function checkStaticPodAdmission(ctx: KubeletContext, pod: Pod): AdmissionRejection | null {
  const rejection = checkPodAdmission(pod, [], getNodeForAdmission(ctx), ctx.state.release);
  return rejection?.reason.startsWith('OutOf') ? rejection : null;
}

function createPredicateRejection(predicate: string, detail: string): AdmissionRejection {
  return { reason: predicate, message: `Predicate ${predicate} failed: ${detail}` };
}

/** Returns the cached Node, or else the Node that the kubelet would register. */
export function getNodeForAdmission({ state }: KubeletContext): Node {
  const name = getOwnNodeName(state);
  const { labels, capacity } = state.spec;
  const fallback = { metadata: { name, labels }, spec: {}, status: { allocatable: capacity } };
  return getCached<Node>(state, 'nodes', name) ?? (fallback as Node); // has all fields that admission reads
}
