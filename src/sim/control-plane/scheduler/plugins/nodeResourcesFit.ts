/** The NodeResourcesFit plugin. */

import * as v from 'valibot';
import { collect, NONE } from '../../../base/kernel/lists';
import { memoizeByText } from '../../../base/kernel/memoize';
import type { ResourceAmounts } from '../../../kube/api/helpers/podRequests';
import {
  getNodeAllocatable,
  getPodRequests,
  getScoringRequests,
  isExtendedResource,
  isScalarResource,
  type PodRequests,
} from '../../../kube/api/helpers/podRequests';
import { hasChange } from '../../../kube/api/release';
import type { Node, Pod } from '../../../kube/api/types';
import { integer } from '../../../kube/config/valueSchemas';
import type { ExplanationValues } from '../../../kube/contract/explanation';
import { MAX_NODE_SCORE, type PluginFactory } from '../framework/framework';
import { getResourceColumns } from '../framework/nodeCache';
import {
  createArgsSchema,
  createResourcesSchema,
  nonEmptyName,
  optionalNames,
  percentage,
} from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';
import { getScoringStrategy, SCORING_STRATEGIES } from '../schedulerConfig';
import type { NodeInfo, Refusal, Snapshot } from '../types';

interface FitArgs {
  /** Extended resources that are managed elsewhere, by name or by the prefix before the slash. */
  readonly ignoredResources?: readonly string[];
  readonly ignoredResourceGroups?: readonly string[];
  readonly scoringStrategy?: ScoringStrategy;
}
interface ScoringStrategy {
  readonly type: 'LeastAllocated' | 'MostAllocated' | 'RequestedToCapacityRatio';
  readonly resources?: readonly { readonly name: string; readonly weight?: number }[];
  readonly requestedToCapacityRatio?: { readonly shape: readonly ShapePoint[] };
}
interface ShapePoint {
  readonly utilization: number;
  readonly score: number;
}

const CPU_AND_MEMORY = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
];

/**
 * Requires a node to have enough free resources for a pod's requests, and by default prefers
 * emptier nodes (plugins/noderesources).
 */
export const nodeResourcesFit: PluginFactory<FitArgs> = (
  release,
  {
    ignoredResources = [],
    ignoredResourceGroups = [],
    scoringStrategy = { type: 'LeastAllocated' as const },
  } = {},
) => {
  const isIgnored = (resource: string) =>
    isExtendedResource(resource) &&
    (ignoredResources.includes(resource) ||
      ignoredResourceGroups.includes(resource.slice(0, resource.indexOf('/'))));
  // Up to 1.33, preemption was attempted even if the pod was larger than the node.
  const detectsOversize = hasChange(release, 'noPreemptionOnSmallNodes');
  const getNeeds = (pod: Pod) => listNeeds(pod).filter(({ resource }) => !isIgnored(resource));
  const refuse = (insufficient: readonly Shortage[]): Refusal | null => {
    if (insufficient.length === 0) return null;
    const isUnresolvable = detectsOversize && insufficient.some(exceedsAllocatable);
    return {
      code: isUnresolvable ? 'UnschedulableAndUnresolvable' : 'Unschedulable',
      reasons: insufficient.map(formatShortage),
      operands: insufficient,
    };
  };
  return {
    name: 'NodeResourcesFit',
    eventsToRegister: [
      { resource: 'AssignedPod', actions: ['Delete'] },
      {
        resource: 'AssignedPod',
        actions: ['UpdatePodScaleDown'],
        hint: (pod, { before, after }) => freesRequestedResource(pod, before as Pod, after as Pod),
      },
      { resource: 'TargetPod', actions: ['UpdatePodScaleDown'] },
      {
        resource: 'Node',
        actions: ['Add', 'UpdateNodeAllocatable'],
        hint: (pod, { before, after }) => {
          const allocatableAfter = getNodeAllocatable(after as Node);
          return (
            findInsufficientResources(listNeeds(pod), {
              pods: [],
              allocatable: allocatableAfter,
              requested: {},
            }).length === 0 &&
            (before === null ||
              hasAllocatableGrown(pod, getNodeAllocatable(before as Node), allocatableAfter))
          );
        },
      },
    ],
    preFilter: (pod, snapshot) => {
      const needs = getNeeds(pod);
      const findShortagesAt = createColumnCheck(needs, snapshot);
      return {
        filter: (node, index) =>
          refuse(
            index === undefined ? findInsufficientResources(needs, node) : findShortagesAt(index),
          ),
      };
    },
    signFilter: (pod) => getPodRequests(pod).needs,
    // The kubelet's admission also calls this filter.
    filter: (pod, node) => refuse(findInsufficientResources(getNeeds(pod), node)),
    preScore: (pod, _feasible, snapshot) => createScorer(pod, snapshot, scoringStrategy),
    // Used by a profile that disables this plugin's PreScore.
    score: (pod, node, snapshot, index) =>
      createScorer(pod, snapshot, scoringStrategy).score(pod, node, snapshot, index),
  };
};

type Needs = PodRequests['needs'];

/** Returns what a pod takes: a pod slot, CPU, memory, ephemeral storage, then the others by name. */
function listNeeds(pod: Pod): Needs {
  return [{ resource: 'pods', request: 1 }, ...getPodRequests(pod).needs];
}

type Shortage = ExplanationValues & {
  readonly resource: string;
  readonly request: number;
  readonly used: number;
  readonly allocatable: number;
};

function findInsufficientResources(
  needs: Needs,
  node: Pick<NodeInfo, 'pods' | 'allocatable' | 'requested'>,
): readonly Shortage[] {
  let insufficient: readonly Shortage[] = NONE;
  for (const { resource, request } of needs) {
    const allocatable = node.allocatable[resource] ?? 0;
    const used = resource === 'pods' ? node.pods.length : (node.requested[resource] ?? 0);
    if (request > allocatable - used)
      insufficient = collect(insufficient, { resource, request, used, allocatable });
  }
  return insufficient;
}

/** Like `findInsufficientResources`, but reads the snapshot's resource columns, which is faster. */
function createColumnCheck(needs: Needs, snapshot: Snapshot) {
  const columns = needs.map(({ resource, request }) => ({
    resource,
    request,
    usage: getResourceColumns(snapshot, resource),
  }));
  return (index: number): readonly Shortage[] => {
    let insufficient: readonly Shortage[] = NONE;
    for (const { resource, request, usage } of columns) {
      const allocatable = usage.allocatable[index] ?? 0;
      const used = usage.requested[index] ?? 0;
      if (request > allocatable - used)
        insufficient = collect(insufficient, { resource, request, used, allocatable });
    }
    return insufficient;
  };
}

/**
 * Thousands of nodes share one string, which makes counting the reasons faster. That saves 0.7 % of
 * a preemption on 5,000 nodes.
 */
const formatInsufficient = memoizeByText((resource) => `Insufficient ${resource}`);

function formatShortage({ resource }: Shortage): string {
  return resource === 'pods' ? 'Too many pods' : formatInsufficient(resource);
}

/** The request exceeds the whole node, so preemption cannot help. */
function exceedsAllocatable({ resource, request, allocatable }: Shortage): boolean {
  return resource !== 'pods' && request > allocatable;
}

function freesRequestedResource(pod: Pod, before: Pod, after: Pod): boolean {
  const [requestsBefore, requestsAfter] = [
    getPodRequests(before).requests,
    getPodRequests(after).requests,
  ];
  return Object.entries(getPodRequests(pod).requests).some(
    ([resource, amount]) =>
      amount > 0 && (requestsBefore[resource] ?? 0) > (requestsAfter[resource] ?? 0),
  );
}

function hasAllocatableGrown(pod: Pod, before: ResourceAmounts, after: ResourceAmounts): boolean {
  const requested = Object.entries(getPodRequests(pod).requests).filter(([, amount]) => amount > 0);
  return ['pods', ...requested.map(([resource]) => resource)].some(
    (resource) => (after[resource] ?? 0) > (before[resource] ?? 0),
  );
}

/**
 * Computes the weighted score of the strategy's resources (resource_allocation.go and its three
 * scorers).
 */
function createScorer(
  pod: Pod,
  snapshot: Snapshot,
  { type, resources = [], requestedToCapacityRatio }: ScoringStrategy,
) {
  const shape = requestedToCapacityRatio?.shape ?? [];
  const isShaped = type === 'RequestedToCapacityRatio';
  const scoreResource = {
    LeastAllocated: leastAllocated,
    MostAllocated: mostAllocated,
    RequestedToCapacityRatio: (used: number, capacity: number) =>
      interpolateShape(mostAllocated(used, capacity), shape),
  }[type];
  const scoredResources = (resources.length > 0 ? resources : CPU_AND_MEMORY)
    .map(({ name, weight }) => ({
      resource: name,
      usage: getResourceColumns(snapshot, name),
      weight: weight || 1,
      podRequest: getScoringRequests(pod)[name] ?? 0,
    }))
    .filter(({ resource, podRequest }) => podRequest > 0 || !isScalarResource(resource));
  const computeScore = (index: number, operands?: ExplanationValues[]) => {
    let sum = 0;
    let weights = 0;
    for (const { resource, weight, podRequest, usage } of scoredResources) {
      const allocatable = usage.allocatable[index] ?? 0;
      if (allocatable === 0) continue;
      const requested = (usage.nonZeroRequested[index] ?? 0) + podRequest;
      const score = scoreResource(requested, allocatable);
      operands?.push({ strategy: type, resource, requested, allocatable, weight, score });
      // With RequestedToCapacityRatio, a resource that scores 0 is left out of the mean.
      if (isShaped && score <= 0) continue;
      sum += score * weight;
      weights += weight;
    }
    if (weights === 0) return 0;
    return isShaped ? Math.round(sum / weights) : Math.trunc(sum / weights);
  };
  return {
    signature: scoredResources.map(({ resource, podRequest }) => [resource, podRequest]),
    score: (_pod: Pod, _node: NodeInfo, _snapshot: Snapshot, index: number) => computeScore(index),
    operands: (_pod: Pod, _node: NodeInfo, index: number) => {
      const operands: ExplanationValues[] = [];
      computeScore(index, operands);
      return operands;
    },
  };
}

function mostAllocated(used: number, allocatable: number): number {
  return Math.trunc((Math.min(used, allocatable) * MAX_NODE_SCORE) / allocatable);
}

function leastAllocated(used: number, allocatable: number): number {
  return used > allocatable ? 0 : Math.trunc(((allocatable - used) * MAX_NODE_SCORE) / allocatable);
}

/** Shape points have scores up to 10. The function is linear between them and flat outside. */
function interpolateShape(utilization: number, shape: readonly ShapePoint[]): number {
  const rightIndex = shape.findIndex((point) => utilization <= point.utilization);
  const [left, right] = [shape[rightIndex - 1], shape[rightIndex] ?? shape.at(-1)];
  if (right === undefined) return 0;
  if (left === undefined) return right.score * 10;
  const rise = (right.score - left.score) * 10 * (utilization - left.utilization);
  return left.score * 10 + Math.trunc(rise / (right.utilization - left.utilization));
}

const shape = v.pipe(
  v.array(v.strictObject({ utilization: percentage, score: integer(0, 10) })),
  v.minLength(1, 'at least one point must be specified'),
  v.check(
    (points) => points.every((point, i) => point.utilization > (points[i - 1]?.utilization ?? -1)),
    'values must be sorted in increasing order',
  ),
);

export const nodeResourcesFitDefinition = {
  name: 'NodeResourcesFit',
  isDefault: true,
  points: [...FILTER_POINTS, ...SCORE_POINTS],
  optionalPoints: ['preScore'],
  create: nodeResourcesFit,
  args: createArgsSchema('NodeResourcesFit', {
    ignoredResources: optionalNames,
    ignoredResourceGroups: v.optional(
      v.array(v.pipe(nonEmptyName, v.regex(/^[^/]*$/, "resource group name can't contain '/'"))),
    ),
    scoringStrategy: v.optional(
      v.strictObject({
        type: v.picklist(SCORING_STRATEGIES),
        resources: v.optional(createResourcesSchema(100)),
        requestedToCapacityRatio: v.optional(v.strictObject({ shape })),
      }),
    ),
  }),
  validate: (profile) => {
    const { type, requestedToCapacityRatio } = getScoringStrategy(profile);
    if (type !== 'RequestedToCapacityRatio' || requestedToCapacityRatio !== undefined) return [];
    return [
      {
        path: ['pluginConfig'],
        message: `${type} has no shape`,
        fix: "add requestedToCapacityRatio: { shape: […] } to the profile's scoringStrategy",
      },
    ];
  },
} as const satisfies PluginDefinition;
