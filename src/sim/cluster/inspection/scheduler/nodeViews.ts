/**
 * Views of the nodes for one pod: by topology domain and under two profiles.
 * The real plugins do the evaluation.
 */

import { sumBy } from '../../../base/kernel/lists';
import type { SpreadConstraintInfo } from '../../../control-plane/scheduler/framework/framework';
import { getNodeLabel } from '../../../control-plane/scheduler/framework/nodeCache';
import {
  buildProfile,
  type ConfiguredScheduler,
  getProfileForPod,
} from '../../../control-plane/scheduler/framework/profile';
import { applyProfileChanges } from '../../../control-plane/scheduler/profileConfig';
import {
  getSchedulerName,
  getScoringStrategy,
} from '../../../control-plane/scheduler/schedulerConfig';
import type {
  NodeInfo,
  NodeReview,
  PluginRefusal,
  Snapshot,
} from '../../../control-plane/scheduler/types';
import type { Pod } from '../../../kube/api/types';
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../kube/api/wellKnownNames';
import type { ProfileConfig } from '../../../kube/config/schedulerSpec';
import { withoutCordonTaint } from './distinctRefusals';
import {
  findUniformScorePlugins,
  getMaxNameLength,
  type PackedList,
  packList,
  sortReviewedNodes,
} from './matrixView';
import { reviewScheduling } from './review';

/** A pod and the scheduler and snapshot to evaluate it with. */
export interface SchedulingInput {
  readonly scheduler: ConfiguredScheduler;
  readonly pod: Pod;
  /** The snapshot without the pod. */
  readonly snapshot: Snapshot;
  /** The node that the pod is bound to, or ''. */
  readonly currentNode: string;
}

type FilteredNode = NodeInfo & Pick<NodeReview, 'refusals'>;

/** Returns the nodes with their rejections, sorted by name. */
function filterNodes({ scheduler, pod, snapshot }: SchedulingInput): readonly FilteredNode[] {
  const { nodes } = reviewScheduling(getProfileForPod(scheduler, pod), pod, snapshot);
  const refusalsByNode = new Map(
    nodes.map(({ name, refusals }) => [name, withoutCordonTaint(refusals)]),
  );
  return [...snapshot.nodes.values()].flatMap((info) => {
    const refusals = refusalsByNode.get(info.name);
    return refusals === undefined ? [] : { ...info, refusals };
  });
}

function isFeasible({ refusals }: Pick<NodeReview, 'refusals'>): boolean {
  return refusals.length === 0;
}

/**
 * Zones, racks and nodes, with the pods that one spread constraint counts in each, or all pods if
 * there is no constraint.
 */
export interface TopologyView {
  readonly constraints: readonly Pick<
    SpreadConstraintInfo,
    'topologyKey' | 'maxSkew' | 'isHard' | 'isDefault'
  >[];
  /** Index of the constraint that is counted. */
  readonly shown: number;
  /** Count of the emptiest domain, or 0 if there are fewer than `minDomains` domains. */
  readonly minCount: number;
  /** Difference between the fullest and the emptiest domain, with the pod on its current node. */
  readonly skew: number;
  readonly branches: PackedList<TopologyBranch>;
  readonly maxCount: number;
  readonly maxNameLength: number;
}
export interface TopologyBranch {
  readonly path: string;
  readonly depth: number;
  /** The label that its nodes share, and its value ('' if they lack it). A node has no key. */
  readonly key: string;
  readonly name: string;
  /** Null for a node. */
  readonly isOpen: boolean | null;
  /** Excludes the pod itself. */
  readonly count: number;
  readonly hasPod: boolean;
  /** The skew if the pod were placed here, or null if this is not a domain of the constraint. */
  readonly skew: number | null;
  readonly nodes: number;
  readonly feasible: number;
  /** Set only for a node. */
  readonly refusals: readonly PluginRefusal[];
}

/** With more nodes than this, domains start collapsed. */
const MAX_EXPANDED_NODES = 24;

/** `toggled` lists the paths whose expansion differs from the default. */
export function buildTopologyView(
  input: SchedulingInput,
  query: { readonly constraint: number; readonly toggled: readonly string[] },
): TopologyView {
  const { scheduler, pod, snapshot, currentNode } = input;
  const nodes = filterNodes(input);
  const spreads = getProfileForPod(scheduler, pod).flatMap(
    ({ plugin }) => plugin.getSpreadConstraints?.(pod, snapshot) ?? [],
  );
  const shown = query.constraint < spreads.length ? query.constraint : 0;
  const spread = spreads[shown];
  const countOnNode = (node: NodeInfo) =>
    spread === undefined ? node.pods.length : spread.countOnNode(node);
  const selfCount = Number(spread?.countsItself ?? true);
  const countedNodes = nodes.filter((node) => countOnNode(node) !== null);
  const domains = [...groupByLabel(countedNodes, spread?.topologyKey ?? '')].filter(
    ([name]) => name !== '',
  );
  const countInGroup = (group: readonly NodeInfo[]) =>
    sumBy(group, (node) => countOnNode(node) ?? 0);
  const containsPod = (group: readonly NodeInfo[]) =>
    group.some(({ name }) => name === currentNode);
  const counts = new Map(domains.map(([name, group]) => [name, countInGroup(group)]));
  const getMinCount = (domainCounts: readonly number[]) =>
    domainCounts.length < (spread?.minDomains ?? 1) ? 0 : Math.min(...domainCounts);
  const minCount = getMinCount([...counts.values()]);
  const levels = getTopologyLevels(nodes, spreads);

  function buildBranches(
    group: readonly FilteredNode[],
    depth: number,
    parentPath: string,
  ): TopologyBranch[] {
    const key = levels[depth] ?? '';
    const groups =
      key === ''
        ? group.map((node) => [node.name, [node]] as const)
        : [...groupByLabel(group, key)];
    return groups.flatMap(([name, members]) => {
      const path = `${parentPath}/${name}`;
      const [first] = members;
      const isLevel = first !== undefined && (key || HOSTNAME_LABEL) === spread?.topologyKey;
      const domainCount = isLevel
        ? counts.get(getNodeLabel(first, spread.topologyKey) ?? '')
        : undefined;
      const isOpen =
        key === '' ? null : nodes.length <= MAX_EXPANDED_NODES !== query.toggled.includes(path);
      const branch: TopologyBranch = {
        path,
        depth,
        key,
        name,
        isOpen,
        count: domainCount ?? countInGroup(members),
        hasPod: selfCount === 1 && containsPod(members),
        skew: domainCount === undefined ? null : domainCount + selfCount - minCount,
        nodes: members.length,
        feasible: members.filter(isFeasible).length,
        refusals: key === '' ? (first?.refusals ?? []) : [],
      };
      return [branch, ...(isOpen ? buildBranches(members, depth + 1, path) : [])];
    });
  }

  const branches = buildBranches(nodes, 0, '');
  const currentCounts = domains.map(
    ([, group]) => countInGroup(group) + (containsPod(group) ? selfCount : 0),
  );
  return {
    constraints: spreads.map(({ topologyKey, maxSkew, isHard, isDefault }) => ({
      topologyKey,
      maxSkew,
      isHard,
      isDefault,
    })),
    shown,
    minCount,
    skew: Math.max(0, ...currentCounts) - getMinCount(currentCounts),
    branches: packList(branches),
    maxCount: Math.max(0, ...branches.map(({ count }) => count)),
    maxNameLength: getMaxNameLength(branches),
  };
}

/**
 * Returns the labels that group the nodes, coarsest first. Kubernetes has no standard rack label,
 * so any label named `rack` is used.
 */
function getTopologyLevels(
  nodes: readonly FilteredNode[],
  spreads: readonly SpreadConstraintInfo[],
): readonly string[] {
  const keys = new Set(nodes.flatMap(({ node }) => Object.keys(node?.metadata.labels ?? {})));
  const isLevel = (key: string) =>
    key === ZONE_LABEL ||
    /(^|\/)rack$/.test(key) ||
    spreads.some((spread) => spread.topologyKey === key);
  return [...keys]
    .filter((key) => key !== HOSTNAME_LABEL && isLevel(key))
    .sort((a, b) => groupByLabel(nodes, a).size - groupByLabel(nodes, b).size);
}

function groupByLabel(
  nodes: readonly FilteredNode[],
  key: string,
): ReadonlyMap<string, readonly FilteredNode[]> {
  const getValue = (node: FilteredNode) => getNodeLabel(node, key) ?? '';
  const groups = new Map(
    [...new Set(nodes.map(getValue))].sort().map((value) => [value, [] as FilteredNode[]]),
  );
  for (const node of nodes) groups.get(getValue(node))?.push(node);
  return groups;
}

/** One pod and one snapshot under two profiles. */
export interface ProfilesView {
  /**
   * The pod's profile, the run's other profiles, and the pod's profile with another
   * NodeResourcesFit strategy.
   */
  readonly choices: readonly string[];
  readonly sides: readonly {
    readonly name: string;
    readonly tied: readonly string[];
    readonly uniformPlugins: readonly string[];
    readonly error: string | undefined;
  }[];
  readonly rows: PackedList<{
    readonly name: string;
    readonly sides: readonly Pick<NodeReview, 'wasAsked' | 'refusals' | 'score'>[];
  }>;
  readonly maxNameLength: number;
}

/**
 * `selectedNames` picks two of the choices. An unknown name falls back to the first or second
 * choice.
 */
export function buildProfilesView(
  { scheduler, pod, snapshot }: SchedulingInput,
  profiles: readonly ProfileConfig[],
  selectedNames: readonly string[],
): ProfilesView {
  const podProfile =
    scheduler.configuration.profiles.find(
      (item) => getSchedulerName(item) === getSchedulerName(pod.spec),
    ) ??
    profiles[0] ??
    {};
  // RequestedToCapacityRatio is omitted because it needs a shape.
  const variants = (['LeastAllocated', 'MostAllocated'] as const).map((strategy) =>
    applyProfileChanges(podProfile, { strategy }),
  );
  const profilesByName = new Map<string, ProfileConfig>();
  for (const item of [podProfile, ...profiles, ...variants]) {
    const name = `${getSchedulerName(item)}, ${getScoringStrategy(item).type ?? 'LeastAllocated'}`;
    if (!profilesByName.has(name)) profilesByName.set(name, item);
  }
  const choices = [...profilesByName.keys()];
  const sides = choices.slice(0, 2).map((fallback, i) => {
    const name = choices.find((item) => item === selectedNames[i]) ?? fallback;
    const review = reviewScheduling(
      buildProfile(scheduler.release, profilesByName.get(name)),
      pod,
      snapshot,
    );
    const nodes = sortReviewedNodes(review);
    return {
      name,
      tied: review.tied,
      error: review.error,
      nodes,
      byName: new Map(nodes.map((item) => [item.name, item])),
    };
  });
  // Both winners come first, so they are visible however many nodes there are.
  const order = [...sides.flatMap(({ nodes }) => nodes.slice(0, 1)), ...(sides[0]?.nodes ?? [])];
  const rows = [...new Set(order.map(({ name }) => name))].map((name) => ({
    name,
    sides: sides
      .flatMap(({ byName }) => byName.get(name) ?? [])
      .map(({ wasAsked, refusals, score }) => ({
        wasAsked,
        refusals: refusals.slice(0, 1),
        score,
      })),
  }));
  return {
    choices,
    sides: sides.map(({ name, tied, error, nodes }) => ({
      name,
      tied,
      error,
      uniformPlugins: findUniformScorePlugins(nodes),
    })),
    rows: packList(rows),
    maxNameLength: getMaxNameLength(rows),
  };
}
