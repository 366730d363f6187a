import type { Pod } from '../../../../kube/types';
import type { NodeInfo } from '../../types';
import { BEST, type PluginFactory } from '../framework';
import { amountOf, isScalar, requestsOf } from '../podRequests';

interface BalancedArgs {
  readonly resources?: readonly { readonly name: string }[];
}

/** Nodes are better whose resources would be used up evenly (plugins/noderesources/balanced_allocation.go). */
export const balancedAllocation: PluginFactory<BalancedArgs> = (
  _release,
  { resources = [] } = {},
) => {
  const names = resources.length > 0 ? resources.map(({ name }) => name) : ['cpu', 'memory'];
  const scorerOf = (pod: Pod) => {
    const wanted = names
      .map((resource) => ({ resource, request: requestsOf(pod).requests[resource] ?? 0 }))
      .filter(({ resource, request }) => request > 0 || !isScalar(resource));
    return {
      score: (_pod: Pod, { allocatable, requested }: NodeInfo) => {
        const parts: number[] = [];
        for (const { resource, request } of wanted) {
          const there = amountOf(allocatable, resource);
          if (there > 0) parts.push(Math.min(1, (amountOf(requested, resource) + request) / there));
        }
        return Math.trunc((1 - deviation(parts)) * BEST);
      },
      operands: (_pod: Pod, node: NodeInfo) =>
        wanted
          .map(({ resource, request }) => ({
            resource,
            requested: amountOf(node.requested, resource) + request,
            allocatable: amountOf(node.allocatable, resource),
          }))
          .filter(({ allocatable }) => allocatable > 0),
    };
  };
  return {
    name: 'NodeResourcesBalancedAllocation',
    // A pod that requests nothing would only make the nodes look as they are.
    preScore: (pod) =>
      names.some((name) => requestsOf(pod).requests[name]) ? scorerOf(pod) : 'skip',
    // For a profile that has switched its PreScore off.
    score: (pod, node) => scorerOf(pod).score(pod, node),
  };
};

function deviation(parts: readonly number[]): number {
  if (parts.length < 2) return 0;
  if (parts.length === 2) return Math.abs(((parts[0] ?? 0) - (parts[1] ?? 0)) / 2);
  const mean = parts.reduce((sum, one) => sum + one, 0) / parts.length;
  const squares = parts.reduce((sum, one) => sum + (one - mean) * (one - mean), 0);
  return Math.sqrt(squares / parts.length);
}
