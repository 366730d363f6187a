/** The NodeResourcesBalancedAllocation plugin. */

import * as v from 'valibot';
import { getPodRequests, isScalarResource } from '../../../kube/api/helpers/podRequests';
import { hasChange } from '../../../kube/api/release';
import type { Pod } from '../../../kube/api/types';
import { MAX_NODE_SCORE, type PluginFactory } from '../framework/framework';
import { getResourceColumns } from '../framework/nodeCache';
import { createArgsSchema, createResourcesSchema, isDistinct } from '../framework/pluginArgs';
import { type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';
import type { NodeInfo, Snapshot } from '../types';

interface BalancedArgs {
  readonly resources?: readonly { readonly name: string }[];
}

/**
 * Prefers nodes whose resources would be used evenly or, in later releases, more evenly than before
 * (plugins/noderesources/balanced_allocation.go).
 */
export const balancedAllocation: PluginFactory<BalancedArgs> = (
  release,
  { resources = [] } = {},
) => {
  const names = resources.length > 0 ? resources.map(({ name }) => name) : ['cpu', 'memory'];
  const scoresChange = hasChange(release, 'balanceChangeScore');
  const createScorer = (pod: Pod, snapshot: Snapshot) => {
    const scoredResources = names
      .map((resource) => ({
        resource,
        usage: getResourceColumns(snapshot, resource),
        request: getPodRequests(pod).requests[resource] ?? 0,
      }))
      .filter(({ resource, request }) => request > 0 || !isScalarResource(resource));
    const fractions = scoredResources.map(() => 0);
    /** `share` is 1 for the node with the pod, and 0 for the node as it is. */
    const computeBalance = (index: number, share: 0 | 1) => {
      let count = 0;
      for (const { usage, request } of scoredResources) {
        const allocatable = usage.allocatable[index] ?? 0;
        if (allocatable === 0) continue;
        const requested = (usage.requested[index] ?? 0) + share * request;
        fractions[count] = Math.min(1, requested / allocatable);
        count += 1;
      }
      const used = count === fractions.length ? fractions : fractions.slice(0, count);
      return Math.trunc((1 - standardDeviation(used)) * MAX_NODE_SCORE);
    };
    return {
      signature: scoredResources.map(({ resource, request }) => [resource, request]),
      score: (_pod: Pod, _node: NodeInfo, _snapshot: Snapshot, index: number) => {
        const balance = computeBalance(index, 1);
        if (!scoresChange) return balance;
        const half = MAX_NODE_SCORE / 2;
        return half + Math.trunc((half + balance - computeBalance(index, 0)) / 2);
      },
      operands: (_pod: Pod, _node: NodeInfo, index: number) =>
        scoredResources
          .map(({ resource, request, usage }) => ({
            resource,
            requested: (usage.requested[index] ?? 0) + request,
            allocatable: usage.allocatable[index] ?? 0,
            ...(scoresChange && {
              balanceAfter: computeBalance(index, 1),
              balanceBefore: computeBalance(index, 0),
            }),
          }))
          .filter(({ allocatable }) => allocatable > 0),
    };
  };
  const hasRequests = (pod: Pod) => names.some((name) => getPodRequests(pod).requests[name]);
  return {
    name: 'NodeResourcesBalancedAllocation',
    // A pod without requests would only score the nodes' existing balance.
    preScore: (pod, _feasible, snapshot) =>
      hasRequests(pod) ? createScorer(pod, snapshot) : 'skip',
    // Used by a profile that disables this plugin's PreScore.
    score: (pod, node, snapshot, index) =>
      hasRequests(pod) ? createScorer(pod, snapshot).score(pod, node, snapshot, index) : 0,
  };
};

function standardDeviation(fractions: readonly number[]): number {
  if (fractions.length < 2) return 0;
  if (fractions.length === 2) return Math.abs(((fractions[0] ?? 0) - (fractions[1] ?? 0)) / 2);
  const mean = fractions.reduce((sum, fraction) => sum + fraction, 0) / fractions.length;
  const squares = fractions.reduce(
    (sum, fraction) => sum + (fraction - mean) * (fraction - mean),
    0,
  );
  return Math.sqrt(squares / fractions.length);
}

export const balancedAllocationDefinition = {
  name: 'NodeResourcesBalancedAllocation',
  isDefault: true,
  points: SCORE_POINTS,
  optionalPoints: ['preScore'],
  create: balancedAllocation,
  args: createArgsSchema('NodeResourcesBalancedAllocation', {
    resources: v.optional(
      v.pipe(
        createResourcesSchema(1),
        v.check(
          (all) => isDistinct(all.map((resource) => resource.name)),
          'list each resource only once',
        ),
      ),
    ),
  }),
} as const satisfies PluginDefinition;
