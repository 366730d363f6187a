/**
 * The scheduling algorithm as pure functions that also report everything they evaluated (scheduler
 * schedule_one.go).
 */

import { getObjectKey } from '../../../kube/api/api';
import type { Pod } from '../../../kube/api/types';
import type {
  FilterResult,
  MessageParts,
  NodeInfo,
  NodeRefusal,
  NodeScore,
  PluginRefusal,
  Refusal,
  SchedulingAttempt,
  ScoreColumn,
  Snapshot,
} from '../types';
import { buildFitError, formatNoNodesPrefix } from './fitError';
import {
  MAX_NODE_SCORE,
  type Plugin,
  type PostFilterInput,
  type Scorer,
  unresolvable,
} from './framework';
import { getOrderedNodes, getPodPriority, withPod } from './nodeCache';
import { getInstanceId, memoizeByNode } from './nodeMemo';
import type { Profile } from './profile';
import { rankNodes, sumScores } from './ranking';

export type { Profile };

/** In a smaller cluster, all nodes are evaluated. */
const MIN_FEASIBLE_NODES_TO_FIND = 100;
const MIN_FEASIBLE_NODES_PERCENTAGE = 5;

/**
 * Returns how many feasible nodes are enough. A `percentage` of 0 is adaptive: the more nodes, the
 * smaller the share.
 */
export function numFeasibleNodesToFind(nodes: number, percentage = 0): number {
  if (nodes < MIN_FEASIBLE_NODES_TO_FIND) return nodes;
  const effectivePercentage =
    percentage === 0
      ? Math.max(MIN_FEASIBLE_NODES_PERCENTAGE, 50 - Math.trunc(nodes / 125))
      : percentage;
  return Math.max(MIN_FEASIBLE_NODES_TO_FIND, Math.trunc((nodes * effectivePercentage) / 100));
}

/** Returns why a pod is gated, or null. */
export function runPreEnqueuePlugins(profile: Profile, pod: Pod): PluginRefusal | null {
  for (const { plugin } of profile) {
    const refusal = plugin.preEnqueue?.(pod) ?? null;
    if (refusal !== null) return { ...refusal, plugin: plugin.name };
  }
  return null;
}

export function findFeasibleNodes(profile: Profile, pod: Pod, snapshot: Snapshot): FilterResult {
  const { order, start, nodes } = snapshot;
  const { refused, names, narrowedBy, filters } = runPreFilterPlugins(profile, pod, snapshot);
  const emptyResult = { refusals: [], feasible: [], narrowedBy, next: start };
  if (refused !== null) return { ...emptyResult, refused };
  // Pods were preempted on the nominated node, so it probably fits. If it does, no other node is
  // evaluated.
  const nominated = nodes.get(pod.status?.nominatedNodeName ?? '');
  if (
    nominated?.node != null &&
    runFiltersWithNominatedPods(filters, pod, nominated, snapshot) === null
  )
    return { ...emptyResult, refused, feasible: [nominated.name] };
  const candidates = names === null ? order : order.filter((name) => names.has(name));
  // Without score plugins, the first feasible node is as good as any.
  const nodesToFind = profile.some(({ weight }) => weight > 0)
    ? numFeasibleNodesToFind(candidates.length, profile.percentageOfNodesToScore)
    : 1;
  const { getNodeAt, getIndex } = getOrderedNodes(snapshot);
  const filterAt = createSearchFilter(filters, pod, snapshot);
  const nominatedNodes = new Set(snapshot.nominated.map(({ node }) => node));
  const refusals: NodeRefusal[] = [];
  const indexes: number[] = [];
  for (let i = 0; i < candidates.length && indexes.length < nodesToFind; i += 1) {
    const position = (start + i) % candidates.length;
    const name = candidates[position] as string; // the index is in range
    const index = candidates === order ? position : getIndex(name);
    const refusal =
      nominatedNodes.size > 0 && nominatedNodes.has(name)
        ? runFiltersWithNominatedPods(filters, pod, getNodeAt(index), snapshot)
        : filterAt(index);
    if (refusal === null) indexes.push(index);
    else refusals.push(refusal);
  }
  const feasible = indexes.map((index) => order[index] as string); // the index is in range
  const next = order.length === 0 ? 0 : (start + feasible.length + refusals.length) % order.length;
  return { refused: null, refusals, feasible, feasibleIndexes: indexes, narrowedBy, next };
}

/** Returns all filters for the node at an index. The answers of the leading signed ones are reused. */
function createSearchFilter(filters: readonly ActiveFilter[], pod: Pod, snapshot: Snapshot) {
  const { order } = snapshot;
  const { getNodeAt, isOpen } = getOrderedNodes(snapshot);
  const firstUnsigned = filters.findIndex(({ plugin }) => plugin.signFilter === undefined);
  const signed = firstUnsigned < 0 ? filters : filters.slice(0, firstUnsigned);
  const others = filters.slice(signed.length);
  const forOpenNodes = signed.filter(({ plugin }) => !plugin.passesOpenNodes);
  const runSigned = memoizeByNode(snapshot, signFilters(signed, pod), (node, index) =>
    runFilterPlugins(isOpen(index) ? forOpenNodes : signed, node, index),
  );
  // The name comes from the order, because reading thousands of nodes is slow.
  return (index: number) =>
    runSigned(index) ?? runFilterPlugins(others, getNodeAt(index), index, order[index]);
}

function signFilters(filters: readonly ActiveFilter[], pod: Pod): string {
  return JSON.stringify(
    filters.map(({ plugin }) => [getInstanceId(plugin), plugin.signFilter?.(pod)]),
  );
}

/**
 * Returns a function that runs all of a profile's filters on one node, as in the snapshot or with
 * different pods.
 */
export function createNodeFilter(
  profile: Profile,
  pod: Pod,
  snapshot: Snapshot,
): PostFilterInput['filter'] {
  const { filters } = runPreFilterPlugins(profile, pod, snapshot);
  return (node) => runFiltersWithNominatedPods(filters, pod, node, snapshot);
}

interface ActiveFilter {
  readonly name: string;
  readonly filter: (node: NodeInfo, index?: number) => Refusal | null;
  readonly plugin: Plugin;
}

interface PreFilterResult {
  readonly refused: PluginRefusal | null;
  /** The only nodes worth evaluating, or null for all. */
  readonly names: ReadonlySet<string> | null;
  readonly narrowedBy: readonly string[];
  /** The filters that apply to this pod. */
  readonly filters: readonly ActiveFilter[];
}

export function runPreFilterPlugins(
  profile: Profile,
  pod: Pod,
  snapshot: Snapshot,
): PreFilterResult {
  const filters: ActiveFilter[] = [];
  const narrowedBy: string[] = [];
  const lists: (readonly string[])[] = [];
  const intersectNames = () => {
    const [first, ...others] = lists;
    return first?.filter((name) => others.every((list) => list.includes(name))) ?? null;
  };
  for (const { plugin } of profile) {
    const result = plugin.preFilter?.(pod, snapshot) ?? 'pass';
    if (result === 'skip') continue;
    if (result !== 'pass' && 'filter' in result) {
      filters.push({
        name: plugin.name,
        filter: result.filter,
        plugin,
      });
      continue;
    }
    const { filter } = plugin;
    if (filter !== undefined)
      filters.push({
        name: plugin.name,
        filter: (node, index) => filter(pod, node, index),
        plugin,
      });
    if (result === 'pass') continue;
    if ('refusal' in result)
      return {
        refused: { ...result.refusal, plugin: plugin.name },
        names: null,
        narrowedBy,
        filters,
      };
    lists.push(result.nodes);
    narrowedBy.push(plugin.name);
    if (intersectNames()?.length !== 0) continue;
    const refusal = unresolvable(`${formatUnsatisfiedReason(narrowedBy)} simultaneously`);
    return { refused: { ...refusal, plugin: plugin.name }, names: null, narrowedBy, filters };
  }
  const names = intersectNames();
  return { refused: null, names: names === null ? null : new Set(names), narrowedBy, filters };
}

/** The reason reported for nodes that PreFilter excluded. */
function formatUnsatisfiedReason(plugins: readonly string[]): string {
  return `node(s) didn't satisfy plugin(s) [${[...plugins].sort().join(' ')}]`;
}

/**
 * Pods nominated for the node count as present, unless this pod has higher priority. The pod must
 * also fit without them, because they may never arrive.
 */
function runFiltersWithNominatedPods(
  filters: readonly ActiveFilter[],
  pod: Pod,
  node: NodeInfo,
  { nominated }: Snapshot,
): NodeRefusal | null {
  if (nominated.length === 0) return runFilterPlugins(filters, node);
  const others = nominated.filter(
    (nomination) =>
      nomination.node === node.name &&
      getPodPriority(nomination.pod) >= getPodPriority(pod) &&
      getObjectKey(nomination.pod) !== getObjectKey(pod),
  );
  if (others.length > 0) {
    const withNominated = others.reduce((info, nomination) => withPod(info, nomination.pod), node);
    const refusal = runFilterPlugins(filters, withNominated);
    if (refusal !== null) return refusal;
  }
  return runFilterPlugins(filters, node);
}

/** Stops at the first plugin that rejects the node. */
function runFilterPlugins(
  filters: readonly ActiveFilter[],
  node: NodeInfo,
  index?: number,
  name = node.name,
): NodeRefusal | null {
  for (const plugin of filters) {
    const refusal = plugin.filter(node, index);
    if (refusal === null) continue;
    const { code, reasons, operands } = refusal;
    return { code, reasons, operands, node: name, plugin: plugin.name };
  }
  return null;
}

interface PluginScoreColumn extends ScoreColumn {
  readonly scorer: Scorer;
}

interface ScoringOptions {
  readonly snapshot: Snapshot;
  readonly isDetailed?: boolean;
}

interface ScoringResult extends Pick<SchedulingAttempt, 'columns' | 'tied'> {
  /**
   * Set if a plugin failed, in which case there are no scores (framework/runtime, RunScorePlugins).
   */
  readonly error?: string;
}

/** Scores and ranks the nodes. With `isDetailed`, returns all scores and their operands. */
export function scoreNodes(
  profile: Profile,
  pod: Pod,
  filtered: Pick<FilterResult, 'feasible' | 'feasibleIndexes'>,
  options: ScoringOptions,
): Omit<ScoringResult, 'columns'> & { readonly scores: readonly NodeScore[] } {
  const { feasible } = filtered;
  const { columns, ...result } = prioritizeNodes(profile, pod, filtered, options);
  const limit = options.isDetailed ? feasible.length : undefined;
  return { scores: rankNodes(feasible, columns, limit), ...result };
}

/** Finds the best nodes without ranking the others, which is all that a scheduling cycle needs. */
export function prioritizeNodes(
  profile: Profile,
  pod: Pod,
  filtered: Pick<FilterResult, 'feasible' | 'feasibleIndexes'>,
  { snapshot, isDetailed = false }: ScoringOptions,
): ScoringResult {
  const { getNodeAt, getIndex } = getOrderedNodes(snapshot);
  const { feasible, feasibleIndexes: indexes = feasible.map(getIndex) } = filtered;
  const nodes = indexes.map(getNodeAt);
  const columns = runScorePlugins(profile, pod, { nodes, places: indexes }, snapshot);
  if (typeof columns === 'string') return { columns: null, tied: [], error: columns };
  const totals = sumScores(columns, nodes.length);
  const best = totals.reduce((max, total) => Math.max(max, total), 0);
  return {
    columns: columns.map(({ plugin, weight, raw, scores, scorer }) => {
      if (!isDetailed) return { plugin, weight, raw, scores };
      const operands = nodes.map((node, i) => scorer.operands?.(pod, node, indexes[i] ?? 0) ?? []);
      return { plugin, weight, raw, scores, operands };
    }),
    tied: feasible.filter((_, i) => totals[i] === best),
  };
}

function runScorePlugins(
  profile: Profile,
  pod: Pod,
  {
    nodes,
    places: indexes,
  }: { readonly nodes: readonly NodeInfo[]; readonly places: readonly number[] },
  snapshot: Snapshot,
): readonly PluginScoreColumn[] | string {
  const columns: PluginScoreColumn[] = [];
  for (const { plugin, weight } of profile) {
    const scorer: Scorer | 'skip' = plugin.preScore?.(pod, nodes, snapshot, indexes) ?? plugin;
    if (scorer === 'skip' || scorer.score === undefined) continue;
    const { score, signature } = scorer;
    const scoreNode = (node: NodeInfo, index: number) => score(pod, node, snapshot, index);
    const scoreAt =
      signature === undefined
        ? null
        : memoizeByNode(
            snapshot,
            `score ${getInstanceId(plugin)} ${JSON.stringify(signature)}`,
            scoreNode,
          );
    const raw = new Array<number>(nodes.length);
    for (let i = 0; i < nodes.length; i += 1) {
      const index = indexes[i] ?? 0;
      const result = scoreAt === null ? scoreNode(nodes[i] as NodeInfo, index) : scoreAt(index); // the index is in range
      if (typeof result === 'string')
        return `running Score plugins: plugin "${plugin.name}" failed with: ${result}`;
      raw[i] = result;
    }
    const scores = scorer.normalize?.(raw) ?? raw;
    const invalid = scores.find((result) => !(result >= 0 && result <= MAX_NODE_SCORE));
    if (invalid !== undefined)
      return `applying score defaultWeights on Score plugins: plugin "${plugin.name}" returns an invalid score ${invalid}, it should in the range of [0, ${MAX_NODE_SCORE}] after normalizing`;
    columns.push({ plugin: plugin.name, weight, scorer, raw, scores });
  }
  return columns;
}

/** Handles a pod that fits nowhere: decides on preemption and builds the Event's message. */
export function runPostFilter(
  profile: Profile,
  pod: Pod,
  snapshot: Snapshot,
  { refused, refusals, narrowedBy }: FilterResult,
): Pick<SchedulingAttempt, 'preemption' | 'nominated'> & { readonly messageParts: MessageParts } {
  const { order } = snapshot;
  const emptyResult = { preemption: null, nominated: '' };
  if (order.length === 0)
    return { ...emptyResult, messageParts: ['no nodes available to schedule pods'] };
  const reason = refused?.reasons.join(', ');
  const head: MessageParts =
    reason === undefined
      ? buildFitError('filter', order, refusals, formatUnsatisfiedReason(narrowedBy))
      : [formatNoNodesPrefix(order), { of: 'filter', text: reason, reason, nodes: order }, '.'];
  const { filters } = runPreFilterPlugins(profile, pod, snapshot);
  const failure: PostFilterInput = {
    pod,
    snapshot,
    refusals,
    isBeforeFilter: refused !== null,
    filter: (node) => runFiltersWithNominatedPods(filters, pod, node, snapshot),
    signature: filters.every(({ plugin }) => plugin.signFilter)
      ? signFilters(filters, pod)
      : undefined,
  };
  let tail: MessageParts = [];
  let nominated = '';
  for (const { plugin } of profile) {
    const result = plugin.postFilter?.(failure);
    if (result === undefined) continue;
    if ('preemption' in result) {
      const { preemption } = result;
      const messageParts = result.reason.length > 0 ? [...head, ' ', ...result.reason] : head;
      return { preemption, nominated: preemption.node, messageParts };
    }
    if (result.isFinal === true)
      return { ...emptyResult, messageParts: [...head, ' ', ...result.reason] };
    if (result.keepsNomination === true) nominated = pod.status?.nominatedNodeName ?? '';
    if (result.reason.length > 0)
      tail = [...tail, tail.length === 0 ? ' ' : ', ', ...result.reason];
  }
  return { preemption: null, nominated, messageParts: [...head, ...tail] };
}
