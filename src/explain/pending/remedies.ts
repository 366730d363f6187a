/**
 * What-if analysis with the real filters: small changes to the pod or the cluster, and more
 * replicas of the pod.
 */

import { reviewScheduling } from '../../sim/cluster/inspection/scheduler/review';
import {
  createNodeFilter,
  type Profile,
  runPreFilterPlugins,
} from '../../sim/control-plane/scheduler/framework/algorithm';
import { joinMessageParts } from '../../sim/control-plane/scheduler/framework/fitError';
import {
  createSnapshot,
  dropPod,
  EMPTY_NODE_CACHE,
  placePod,
  putNode,
  withoutPod,
} from '../../sim/control-plane/scheduler/framework/nodeCache';
import type {
  NodeCache,
  NodeInfo,
  PluginRefusal,
  SchedulingReview,
  Snapshot,
} from '../../sim/control-plane/scheduler/types';
import { getObjectKey } from '../../sim/kube/api/api';
import type { Release } from '../../sim/kube/api/release';
import type { Pod } from '../../sim/kube/api/types';
import { getDaemonPodNode } from './capacityFixes';
import type { ProgressTask } from './dump';
import { applyEditsToObject, type FieldEdit } from './edits';
import { FIX_SUGGESTERS } from './fixSuggesters';
import type { SuggestedFix } from './suggestedFix';

/** The inputs of one scheduling search. */
export interface SchedulingSearch {
  readonly profile: Profile;
  readonly release: Release;
  readonly pod: Pod;
  readonly snapshot: Snapshot;
}

export interface Remedy {
  readonly node: string;
  /** Changes that, applied in this order, make the node feasible. */
  readonly changes: readonly SuggestedFix[];
  /**
   * An alternative that is no longer: a node label instead of a selector change, or the reverse.
   */
  readonly instead: readonly SuggestedFix[];
  /** The rejection that no change resolves, or null. */
  readonly stuck: PluginRefusal | null;
}

/**
 * Only this many of the closest nodes get an alternative, because that work cannot be shared
 * between nodes.
 */
const MAX_NODES_WITH_ALTERNATIVE = 24;
/**
 * Without a limit, two selectors that need different values of one label would alternate forever.
 */
const MAX_CHANGES_PER_REMEDY = 40;

/** Returns one remedy per rejecting node, smallest first. */
export function* findRemedies(
  search: SchedulingSearch,
  { nodes }: SchedulingReview,
): ProgressTask<readonly Remedy[]> {
  const pinnedNode = getDaemonPodNode(search.pod);
  const rejectingNodes = nodes.filter(
    ({ name, refusals }) => refusals.length > 0 && (pinnedNode === '' || name === pinnedNode),
  );
  if (rejectingNodes.length === 0) return [];
  const root = new WhatIfSearch(search, getNodeCache(search.snapshot));
  const nodesWithVolumes = nodes.filter(
    ({ refusals }) => !refusals.some(({ plugin }) => /^Volume(Binding|Zone)$/.test(plugin)),
  );
  // If the pod's data is on exactly one node, that node was meant to have the label.
  const volumeNode =
    nodesWithVolumes.length === 1 && nodes.length > 1 ? nodesWithVolumes[0]?.name : undefined;
  const remedies: Remedy[] = [];
  for (const { name } of rejectingNodes)
    yield remedies.push(findRemedyForNode(root, name, name === volumeNode)) / rejectingNodes.length;
  for (const [rank, remedy] of remedies
    .sort(compareBySize)
    .slice(0, MAX_NODES_WITH_ALTERNATIVE)
    .entries()) {
    const { node, changes } = remedy;
    if (!changes.some(({ type }) => /label|unselect|accept/.test(type))) continue;
    const alternative = findRemedyForNode(root, node, node !== volumeNode);
    const isAsSmall = alternative.stuck === null && alternative.changes.length <= changes.length;
    if (isAsSmall && getRemedySignature(alternative) !== getRemedySignature(remedy))
      remedies[rank] = { ...remedy, instead: alternative.changes };
    yield 1;
  }
  return remedies;
}

/**
 * Sorts by fewest changes, then pod changes before cluster changes, then the smaller amount. Last
 * resorts go last.
 */
const SIZE_CRITERIA: readonly ((remedy: Remedy) => number)[] = [
  ({ stuck }) => Number(stuck !== null),
  ({ changes }) => changes.filter(({ isLastResort }) => isLastResort).length,
  ({ changes }) => changes.length,
  ({ changes }) => changes.filter(({ of }) => of === 'cluster').length,
  ({ changes }) => changes.reduce((sum, { amount }) => sum + amount, 0),
];

function compareBySize(a: Remedy, b: Remedy): number {
  for (const criterion of SIZE_CRITERIA)
    if (criterion(a) !== criterion(b)) return criterion(a) - criterion(b);
  return a.node < b.node ? -1 : 1;
}

function getRemedySignature({ changes, stuck }: Remedy): string {
  const comparable = changes.map(
    ({
      type,
      diff,
      commands,
      values: { used: _used, allocatable: _all, holder: _holder, ...rest },
    }) => [type, rest, type === 'move' ? commands : diff],
  );
  return JSON.stringify([comparable, stuck?.reasons]);
}

/** Groups nodes that need the same diff or the same per-node action, preserving the order. */
export function groupIdenticalRemedies(remedies: readonly Remedy[]): Remedy[][] {
  const rows = new Map<string, Remedy[]>();
  for (const remedy of remedies)
    getOrCreate(rows, getRemedySignature(remedy), () => []).push(remedy);
  return [...rows.values()];
}

function findRemedyForNode(root: WhatIfSearch, name: string, prefersLabel: boolean): Remedy {
  const { profile, release } = root.search;
  // Resources are checked last. That fix differs per node and no other filter reads requests, so
  // all earlier work is shared by nodes that need the same changes.
  const isResourcesFit = ({ plugin }: Profile[number]) =>
    Number(plugin.name === 'NodeResourcesFit');
  const filters = profile.toSorted((a, b) => isResourcesFit(a) - isResourcesFit(b));
  const changes: SuggestedFix[] = [];
  const removedPods = new Set<string>();
  const getNodeInfo = ({ search }: WhatIfSearch) => {
    const info = search.snapshot.nodes.get(name) as NodeInfo; // no edit deletes a node
    return removedPods.size === 0
      ? info
      : info.pods.filter((pod) => removedPods.has(getObjectKey(pod))).reduce(withoutPod, info);
  };
  let whatIf = root;
  let filtersToCheck = filters;
  for (;;) {
    const [current, info] = [whatIf, getNodeInfo(whatIf)];
    const filter = filtersToCheck.find((candidate) => current.runFilter(candidate, info) !== null);
    const refusal = filter && current.runFilter(filter, info);
    if (!filter || !refusal || info.node === null)
      return { node: name, changes, instead: [], stuck: null };
    const change = FIX_SUGGESTERS[refusal.plugin as keyof typeof FIX_SUGGESTERS]?.({
      ...current.search,
      release,
      node: info.node,
      nodeInfo: info,
      refusal,
      prefersLabel,
      recheck: (edits, other) =>
        current.withEdits(edits).runFilter(filter, other ?? getNodeInfo(current.withEdits(edits))),
      memoize: (key, create) => getOrCreate(current.fixCache, key, create),
    });
    if (!change || changes.length === MAX_CHANGES_PER_REMEDY)
      return { node: name, changes: [], instead: [], stuck: refusal };
    changes.push(change);
    // Filters can evaluate a node with fewer pods without rerunning PreFilter, as in preemption.
    const isOnThisNode = ({ key }: FieldEdit) => info.pods.some((pod) => getObjectKey(pod) === key);
    if (change.type === 'move' && change.edits.every(isOnThisNode))
      for (const { key } of change.edits) removedPods.add(key);
    else whatIf = current.withEdits(change.edits);
    filtersToCheck = change.type === 'less' || change.type === 'without' ? [filter] : filters;
  }
}

/**
 * The search after some edits. It caches its PreFilter results and the searches that further edits
 * lead to.
 */
class WhatIfSearch {
  readonly search: SchedulingSearch;
  readonly fixCache = new Map<string, SuggestedFix>();
  private readonly cache: NodeCache;
  private readonly filters = new Map<Profile[number], (node: NodeInfo) => PluginRefusal | null>();
  private readonly childCache = new Map<string | readonly FieldEdit[], WhatIfSearch>();

  constructor(search: SchedulingSearch, cache: NodeCache) {
    this.search = search;
    this.cache = cache;
  }

  runFilter(filter: Profile[number], node: NodeInfo): PluginRefusal | null {
    return getOrCreate(this.filters, filter, () =>
      createSearchFilter({ ...this.search, profile: [filter] }),
    )(node);
  }

  withEdits(edits: readonly FieldEdit[]): WhatIfSearch {
    if (edits.length === 0) return this;
    return getOrCreate(this.childCache, edits, () =>
      getOrCreate(this.childCache, JSON.stringify(edits), () => this.applyEdits(edits)),
    );
  }

  private applyEdits(edits: readonly FieldEdit[]): WhatIfSearch {
    let { cache } = this;
    for (const edit of edits) {
      const node = edit.kind === 'Node' ? cache.nodes.get(edit.key)?.node : null;
      if (node) cache = putNode(cache, applyEditsToObject(node, [edit]) ?? node);
      const placed = edit.kind === 'Pod' ? cache.placed.get(edit.key) : undefined;
      if (placed === undefined) continue;
      const pod = applyEditsToObject(placed.pod, [edit]);
      cache = pod === undefined ? dropPod(cache, edit.key) : placePod(cache, pod, placed.node);
    }
    const { pod, snapshot } = this.search;
    const search = {
      ...this.search,
      pod: applyEditsToObject(pod, edits) ?? pod,
      snapshot: cache === this.cache ? snapshot : withCache(snapshot, cache),
    };
    return new WhatIfSearch(search, cache);
  }
}

function createSearchFilter({
  profile,
  pod,
  snapshot,
}: SchedulingSearch): (node: NodeInfo) => PluginRefusal | null {
  const { refused } = runPreFilterPlugins(profile, pod, snapshot);
  return refused === null ? createNodeFilter(profile, pod, snapshot) : () => refused;
}

function getOrCreate<K, V>(map: Map<K, V>, key: K, create: () => NoInfer<V>): V {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

const nodeCaches = new WeakMap<Snapshot, NodeCache>();

function getNodeCache(snapshot: Snapshot): NodeCache {
  const cached = nodeCaches.get(snapshot);
  if (cached !== undefined) return cached;
  const { order, nodes } = snapshot;
  let cache = order
    .flatMap((name) => nodes.get(name)?.node ?? [])
    .reduce(putNode, EMPTY_NODE_CACHE);
  for (const { name, pods } of nodes.values())
    for (const pod of pods) cache = placePod(cache, pod, name);
  nodeCaches.set(snapshot, cache);
  return cache;
}

function withCache({ nominated, objects }: Snapshot, cache: NodeCache): Snapshot {
  return { ...createSnapshot(cache, 0, nominated), objects };
}

export interface ReplicaFit {
  /** Number of such pods that fit without preemption, including this one. */
  readonly count: number;
  /** If none fits: the result after the smallest fix is applied. */
  readonly mended?: ReplicaFit;
  /** The scheduler's message for the next replica, or null if counting stopped at the limit. */
  readonly next: { readonly message: string; readonly remedy: Remedy | null } | null;
}

const MAX_COUNTED_REPLICAS = 1_000;

export function* computeReplicaFit(
  search: SchedulingSearch,
  {
    review,
    remedies,
  }: { readonly review: SchedulingReview; readonly remedies: readonly (readonly Remedy[])[] },
): ProgressTask<ReplicaFit> {
  const replicas = yield* placeReplicas(search, review.tied[0]);
  const best = remedies[0]?.[0];
  if (replicas.count > 0 || best === undefined || best.stuck !== null) return replicas;
  // Replicas without their data or GPU, or on the control plane, are not what the user asked for.
  if (best.changes.some(({ isLastResort }) => isLastResort)) return replicas;
  const whatIf = new WhatIfSearch(search, getNodeCache(search.snapshot)).withEdits(
    best.changes.flatMap(({ edits }) => edits),
  );
  return { ...replicas, mended: yield* placeReplicas(whatIf.search, best.node, false) };
}

/**
 * Places replicas round robin, starting at the pod's best node. Each is filtered with all earlier
 * ones in place.
 */
function* placeReplicas(
  search: SchedulingSearch,
  first = '',
  seeksRemedy = true,
): ProgressTask<ReplicaFit> {
  const { profile, snapshot } = search;
  const { order } = snapshot;
  const pod = { ...search.pod, status: {} };
  let cache = getNodeCache(snapshot);
  let startIndex = Math.max(0, order.indexOf(first));
  for (let count = 0; count < MAX_COUNTED_REPLICAS; count += 1) {
    const current = { ...search, pod, snapshot: withCache(snapshot, cache) };
    const filterNode = createSearchFilter(current);
    // The order contains only known nodes.
    const node = [...order.slice(startIndex), ...order.slice(0, startIndex)].find(
      (name) => filterNode(cache.nodes.get(name) as NodeInfo) === null,
    );
    if (node === undefined) {
      const review = reviewScheduling(profile, pod, current.snapshot);
      const [remedy = null] =
        count === 0 || !seeksRemedy ? [] : yield* findRemedies(current, review);
      return { count, next: { message: joinMessageParts(review.messageParts), remedy } };
    }
    const metadata = { ...pod.metadata, name: `${pod.metadata.name}#${count + 1}` };
    cache = placePod(cache, { ...pod, metadata, spec: { ...pod.spec, nodeName: node } }, node);
    startIndex = order.indexOf(node) + 1;
    yield count / MAX_COUNTED_REPLICAS;
  }
  return { count: MAX_COUNTED_REPLICAS, next: null };
}
