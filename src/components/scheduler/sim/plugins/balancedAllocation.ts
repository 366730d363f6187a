import * as v from 'valibot';
import type { Pod } from '../../../../kube/types';
import type { NodeInfo, Snapshot } from '../../types';
import { BEST, type PluginFactory } from '../framework';
import { usageOf } from '../nodeCache';
import { argsFor, isDistinct, resources } from '../pluginArgs';
import { type PluginDefinition, SCORES } from '../pluginDefinition';
import { isScalar, requestsOf } from '../podRequests';

interface BalancedArgs {
  readonly resources?: readonly { readonly name: string }[];
}

/** Nodes are better whose resources would be used up evenly (plugins/noderesources/balanced_allocation.go). */
export const balancedAllocation: PluginFactory<BalancedArgs> = (
  _release,
  { resources = [] } = {},
) => {
  const names = resources.length > 0 ? resources.map(({ name }) => name) : ['cpu', 'memory'];
  const scorerOf = (pod: Pod, snapshot: Snapshot) => {
    const wanted = names
      .map((resource) => ({
        resource,
        usage: usageOf(snapshot, resource),
        request: requestsOf(pod).requests[resource] ?? 0,
      }))
      .filter(({ resource, request }) => request > 0 || !isScalar(resource));
    const parts = wanted.map(() => 0);
    return {
      score: (_pod: Pod, _node: NodeInfo, _snapshot: Snapshot, place: number) => {
        let count = 0;
        for (const { usage, request } of wanted) {
          const there = usage.allocatable[place] ?? 0;
          if (there === 0) continue;
          parts[count] = Math.min(1, ((usage.requested[place] ?? 0) + request) / there);
          count += 1;
        }
        return Math.trunc(
          (1 - deviation(count === parts.length ? parts : parts.slice(0, count))) * BEST,
        );
      },
      operands: (_pod: Pod, _node: NodeInfo, place: number) =>
        wanted
          .map(({ resource, request, usage }) => ({
            resource,
            requested: (usage.requested[place] ?? 0) + request,
            allocatable: usage.allocatable[place] ?? 0,
          }))
          .filter(({ allocatable }) => allocatable > 0),
    };
  };
  return {
    name: 'NodeResourcesBalancedAllocation',
    // A pod that requests nothing would only make the nodes look as they are.
    preScore: (pod, _feasible, snapshot) =>
      names.some((name) => requestsOf(pod).requests[name]) ? scorerOf(pod, snapshot) : 'skip',
    // For a profile that has switched its PreScore off.
    score: (pod, node, snapshot, place) =>
      scorerOf(pod, snapshot).score(pod, node, snapshot, place),
  };
};

function deviation(parts: readonly number[]): number {
  if (parts.length < 2) return 0;
  if (parts.length === 2) return Math.abs(((parts[0] ?? 0) - (parts[1] ?? 0)) / 2);
  const mean = parts.reduce((sum, one) => sum + one, 0) / parts.length;
  const squares = parts.reduce((sum, one) => sum + (one - mean) * (one - mean), 0);
  return Math.sqrt(squares / parts.length);
}

export const balancedAllocationDefinition = {
  name: 'NodeResourcesBalancedAllocation',
  isDefault: true,
  points: SCORES,
  optionalPoints: ['preScore'],
  create: balancedAllocation,
  args: argsFor('NodeResourcesBalancedAllocation', {
    resources: v.optional(
      v.pipe(
        resources(1),
        v.check((all) => isDistinct(all.map((one) => one.name)), 'name each resource once'),
      ),
    ),
  }),
} as const satisfies PluginDefinition;
