import * as v from 'valibot';
import { isSince } from '../../../../kube/release';
import type { Node, Pod } from '../../../../kube/types';
import type { Values } from '../../../explanation';
import { integer } from '../../../values';
import { STRATEGIES, strategyOf } from '../../schedulerConfig';
import type { Amounts, NodeInfo, Refusal, Snapshot } from '../../types';
import { BEST, type PluginFactory } from '../framework';
import { usageOf } from '../nodeCache';
import { argsFor, percentage, resources, word, words } from '../pluginArgs';
import { FILTERS, type PluginDefinition, SCORES } from '../pluginDefinition';
import { allocatableOf, isExtended, isScalar, requestsOf, scoredRequestsOf } from '../podRequests';

interface FitArgs {
  /** Extended resources that somebody else looks after; by name, or by what stands before the slash. */
  readonly ignoredResources?: readonly string[];
  readonly ignoredResourceGroups?: readonly string[];
  readonly scoringStrategy?: ScoringStrategy;
}
interface ScoringStrategy {
  readonly type: 'LeastAllocated' | 'MostAllocated' | 'RequestedToCapacityRatio';
  readonly resources?: readonly { readonly name: string; readonly weight?: number }[];
  readonly requestedToCapacityRatio?: { readonly shape: readonly Point[] };
}
interface Point {
  readonly utilization: number;
  readonly score: number;
}

const CPU_AND_MEMORY = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
];

/** A node must have room for what a pod requests, and the emptier ones are better (plugins/noderesources). */
export const nodeResourcesFit: PluginFactory<FitArgs> = (
  release,
  {
    ignoredResources = [],
    ignoredResourceGroups = [],
    scoringStrategy = { type: 'LeastAllocated' as const },
  } = {},
) => {
  const isIgnored = (resource: string) =>
    isExtended(resource) &&
    (ignoredResources.includes(resource) ||
      ignoredResourceGroups.includes(resource.slice(0, resource.indexOf('/'))));
  const filter = (pod: Pod, node: NodeInfo): Refusal | null => {
    const short = shortages(pod, node).filter(({ resource }) => !isIgnored(resource));
    if (short.length === 0) return null;
    // Up to 1.33 it was tried in vain whether it helps to evict others.
    const isHopeless = isSince(release, 34) && short.some(isTooMuch);
    return {
      code: isHopeless ? 'UnschedulableAndUnresolvable' : 'Unschedulable',
      reasons: short.map(({ resource }) =>
        resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`,
      ),
      operands: short,
    };
  };
  return {
    name: 'NodeResourcesFit',
    wokenBy: [
      { resource: 'AssignedPod', actions: ['Delete'] },
      {
        resource: 'AssignedPod',
        actions: ['UpdatePodScaleDown'],
        hint: (pod, { before, after }) => frees(pod, before as Pod, after as Pod),
      },
      { resource: 'TargetPod', actions: ['UpdatePodScaleDown'] },
      {
        resource: 'Node',
        actions: ['Add', 'UpdateNodeAllocatable'],
        hint: (pod, { before, after }) => {
          const now = allocatableOf(after as Node);
          return (
            shortages(pod, { pods: [], allocatable: now, requested: {} }).length === 0 &&
            (before === null || hasGrown(pod, allocatableOf(before as Node), now))
          );
        },
      },
    ],
    preFilter: (pod, snapshot) => {
      const hasRoom = roomFor(pod, snapshot);
      return {
        filter: (node, place) => (place !== undefined && hasRoom(place) ? null : filter(pod, node)),
      };
    },
    // The kubelet asks it, too.
    filter,
    preScore: (pod, _feasible, snapshot) => scorerOf(pod, snapshot, scoringStrategy),
    // For a profile that has switched its PreScore off.
    score: (pod, node, snapshot, place) =>
      scorerOf(pod, snapshot, scoringStrategy).score(pod, node, snapshot, place),
  };
};

/** Most nodes have room, which is seen without looking at the nodes themselves. */
function roomFor(pod: Pod, snapshot: Snapshot): (place: number) => boolean {
  const needs = [{ resource: 'pods', request: 1 }, ...requestsOf(pod).needs].map(
    ({ resource, request }) => ({ request, usage: usageOf(snapshot, resource) }),
  );
  return (place) =>
    needs.every(
      ({ request, usage }) =>
        request <= (usage.allocatable[place] ?? 0) - (usage.requested[place] ?? 0),
    );
}

type Shortage = Values & {
  readonly resource: string;
  readonly request: number;
  readonly used: number;
  readonly allocatable: number;
};

/** Everything that there is too little of: pods, cpu, memory, ephemeral storage, then the others by name. */
function shortages(
  pod: Pod,
  { pods, allocatable, requested }: Pick<NodeInfo, 'pods' | 'allocatable' | 'requested'>,
): readonly Shortage[] {
  const short: Shortage[] = [];
  if (pods.length >= (allocatable.pods ?? 0))
    short.push(shortage('pods', 1, pods.length, allocatable));
  for (const { resource, request } of requestsOf(pod).needs) {
    const used = requested[resource] ?? 0;
    if (request > (allocatable[resource] ?? 0) - used)
      short.push(shortage(resource, request, used, allocatable));
  }
  return short;
}

function shortage(resource: string, request: number, used: number, allocatable: Amounts): Shortage {
  return { resource, request, used, allocatable: allocatable[resource] ?? 0 };
}

/** More than the whole node has: nobody who leaves would help. */
function isTooMuch({ resource, request, allocatable }: Shortage): boolean {
  return resource !== 'pods' && request > allocatable;
}

function frees(pod: Pod, before: Pod, after: Pod): boolean {
  const [was, is] = [requestsOf(before).requests, requestsOf(after).requests];
  return Object.entries(requestsOf(pod).requests).some(
    ([resource, wanted]) => wanted > 0 && (was[resource] ?? 0) > (is[resource] ?? 0),
  );
}

function hasGrown(pod: Pod, before: Amounts, after: Amounts): boolean {
  const wanted = Object.entries(requestsOf(pod).requests).filter(([, amount]) => amount > 0);
  return ['pods', ...wanted.map(([resource]) => resource)].some(
    (resource) => (after[resource] ?? 0) > (before[resource] ?? 0),
  );
}

/** Scores of the strategy's resources, by their weights (resource_allocation.go and its three scorers). */
function scorerOf(
  pod: Pod,
  snapshot: Snapshot,
  { type, resources = [], requestedToCapacityRatio }: ScoringStrategy,
) {
  const shape = requestedToCapacityRatio?.shape ?? [];
  const isShaped = type === 'RequestedToCapacityRatio';
  const rate = {
    LeastAllocated: leastAllocated,
    MostAllocated: mostAllocated,
    RequestedToCapacityRatio: (used: number, all: number) =>
      onShape(mostAllocated(used, all), shape),
  }[type];
  const wanted = (resources.length > 0 ? resources : CPU_AND_MEMORY)
    .map(({ name, weight }) => ({
      resource: name,
      usage: usageOf(snapshot, name),
      weight: weight || 1,
      own: scoredRequestsOf(pod)[name] ?? 0,
    }))
    .filter(({ resource, own }) => own > 0 || !isScalar(resource));
  const scored = (place: number, operands?: Values[]) => {
    let sum = 0;
    let weights = 0;
    for (const { resource, weight, own, usage } of wanted) {
      const allocatable = usage.allocatable[place] ?? 0;
      if (allocatable === 0) continue;
      const requested = (usage.nonZeroRequested[place] ?? 0) + own;
      const score = rate(requested, allocatable);
      operands?.push({ strategy: type, resource, requested, allocatable, weight, score });
      // Along a shape, a resource without a score does not count at all.
      if (isShaped && score <= 0) continue;
      sum += score * weight;
      weights += weight;
    }
    if (weights === 0) return 0;
    return isShaped ? Math.round(sum / weights) : Math.trunc(sum / weights);
  };
  return {
    score: (_pod: Pod, _node: NodeInfo, _snapshot: Snapshot, place: number) => scored(place),
    operands: (_pod: Pod, _node: NodeInfo, place: number) => {
      const operands: Values[] = [];
      scored(place, operands);
      return operands;
    },
  };
}

function mostAllocated(used: number, allocatable: number): number {
  return Math.trunc((Math.min(used, allocatable) * BEST) / allocatable);
}

function leastAllocated(used: number, allocatable: number): number {
  return used > allocatable ? 0 : Math.trunc(((allocatable - used) * BEST) / allocatable);
}

/** Points have scores up to 10; between them the line is straight, outside of them flat. */
function onShape(utilization: number, shape: readonly Point[]): number {
  const at = shape.findIndex((point) => utilization <= point.utilization);
  const [left, right] = [shape[at - 1], shape[at] ?? shape.at(-1)];
  if (right === undefined) return 0;
  if (left === undefined) return right.score * 10;
  const rise = (right.score - left.score) * 10 * (utilization - left.utilization);
  return left.score * 10 + Math.trunc(rise / (right.utilization - left.utilization));
}

const shape = v.pipe(
  v.array(v.strictObject({ utilization: percentage, score: integer(0, 10) })),
  v.minLength(1, 'at least one point must be specified'),
  v.check(
    (points) => points.every((one, i) => one.utilization > (points[i - 1]?.utilization ?? -1)),
    'values must be sorted in increasing order',
  ),
);

export const nodeResourcesFitDefinition = {
  name: 'NodeResourcesFit',
  isDefault: true,
  points: [...FILTERS, ...SCORES],
  optionalPoints: ['preScore'],
  create: nodeResourcesFit,
  args: argsFor('NodeResourcesFit', {
    ignoredResources: words,
    ignoredResourceGroups: v.optional(
      v.array(v.pipe(word, v.regex(/^[^/]*$/, "resource group name can't contain '/'"))),
    ),
    scoringStrategy: v.optional(
      v.strictObject({
        type: v.picklist(STRATEGIES),
        resources: v.optional(resources(100)),
        requestedToCapacityRatio: v.optional(v.strictObject({ shape })),
      }),
    ),
  }),
  validate: (profile) => {
    const { type, requestedToCapacityRatio } = strategyOf(profile);
    if (type !== 'RequestedToCapacityRatio' || requestedToCapacityRatio !== undefined) return [];
    return [
      {
        path: ['pluginConfig'],
        message: `${type} has no shape`,
        remedy: "add requestedToCapacityRatio: { shape: […] } to the profile's scoringStrategy",
      },
    ];
  },
} as const satisfies PluginDefinition;
