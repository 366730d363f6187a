import { keyOf } from '../../../kube/api';
import type { Pod } from '../../../kube/types';
import type {
  Attempt,
  Filtered,
  NodeInfo,
  NodeRefusal,
  NodeScore,
  PluginRefusal,
  PluginScore,
  Snapshot,
  Wording,
} from '../types';
import { fitError, noneOf } from './fitError';
import { BEST, type Failure, type Plugin, type Scorer, unresolvable } from './framework';
import { nodesOf, priorityOf, withPod } from './nodeCache';
import type { Profile } from './profile';

/** How a node is found for a pod: pure, step by step, with everything that was looked at (scheduler schedule_one.go). */

export type { Profile };

/** Fewer nodes than this are all asked. */
const FEASIBLE_LEAST = 100;
const PERCENTAGE_LEAST = 5;

/** How many feasible nodes are enough; `percentage` 0 = the more nodes, the smaller a part of them. */
export function feasibleNodesToFind(nodes: number, percentage = 0): number {
  if (nodes < FEASIBLE_LEAST) return nodes;
  const part =
    percentage === 0 ? Math.max(PERCENTAGE_LEAST, 50 - Math.trunc(nodes / 125)) : percentage;
  return Math.max(FEASIBLE_LEAST, Math.trunc((nodes * part) / 100));
}

/** Why a pod may not come into the queue; null = it may. */
export function gateOf(profile: Profile, pod: Pod): PluginRefusal | null {
  for (const { plugin } of profile) {
    const refusal = plugin.preEnqueue?.(pod) ?? null;
    if (refusal !== null) return { ...refusal, plugin: plugin.name };
  }
  return null;
}

export function findFeasibleNodes(profile: Profile, pod: Pod, snapshot: Snapshot): Filtered {
  const { order, start, nodes } = snapshot;
  const { refused, names, narrowedBy, asked } = preFilter(profile, pod, snapshot);
  const none = { refusals: [], feasible: [], narrowedBy, next: start };
  if (refused !== null) return { ...none, refused };
  // Others have left it for this pod, so it is likely to fit there: nobody else is asked then.
  const nominated = nodes.get(pod.status?.nominatedNodeName ?? '');
  if (nominated?.node != null && filterBeside(asked, pod, nominated, snapshot) === null)
    return { ...none, refused, feasible: [nominated.name] };
  const worth = names === null ? order : order.filter((name) => names.has(name));
  // Where nobody scores, the first node is as good as any.
  const enough = profile.some(({ weight }) => weight > 0)
    ? feasibleNodesToFind(worth.length, profile.percentageOfNodesToScore)
    : 1;
  const { at, placeOf, isOpen } = nodesOf(snapshot);
  const askedOfOpen = asked.filter(({ passesOpenNodes }) => !passesOpenNodes);
  const promised = new Set(snapshot.nominated.map(({ node }) => node));
  const refusals: NodeRefusal[] = [];
  const places: number[] = [];
  for (let i = 0; i < worth.length && places.length < enough; i += 1) {
    const name = worth[(start + i) % worth.length] as string; // within the list
    const place = worth === order ? (start + i) % order.length : placeOf(name);
    const refusal =
      promised.size > 0 && promised.has(name)
        ? filterBeside(asked, pod, at(place), snapshot)
        : filter(isOpen(place) ? askedOfOpen : asked, pod, at(place), place);
    if (refusal === null) places.push(place);
    else refusals.push(refusal);
  }
  const feasible = places.map((place) => order[place] as string); // within the order
  const next = order.length === 0 ? 0 : (start + feasible.length + refusals.length) % order.length;
  return { refused: null, refusals, feasible, places, narrowedBy, next };
}

/** Asks all filters of a profile about one node, as it is in the snapshot or with other pods on it. */
export function filterFor(profile: Profile, pod: Pod, snapshot: Snapshot): Failure['filter'] {
  const { asked } = preFilter(profile, pod, snapshot);
  return (node) => filterBeside(asked, pod, node, snapshot);
}

type Asked = Required<Pick<Plugin, 'name' | 'filter'>> & { readonly passesOpenNodes: boolean };

interface PreFilteredPod {
  readonly refused: PluginRefusal | null;
  /** null = all nodes are worth asking. */
  readonly names: ReadonlySet<string> | null;
  readonly narrowedBy: readonly string[];
  /** Those plugins whose filters have something to say. */
  readonly asked: readonly Asked[];
}

export function preFilter(profile: Profile, pod: Pod, snapshot: Snapshot): PreFilteredPod {
  const asked: Asked[] = [];
  const narrowedBy: string[] = [];
  const lists: (readonly string[])[] = [];
  const namesSoFar = () => {
    const [first, ...others] = lists;
    return first?.filter((name) => others.every((one) => one.includes(name))) ?? null;
  };
  for (const { plugin } of profile) {
    const said = plugin.preFilter?.(pod, snapshot) ?? 'pass';
    if (said === 'skip') continue;
    if (said !== 'pass' && 'filter' in said) {
      asked.push({
        name: plugin.name,
        filter: (_, node, place) => said.filter(node, place),
        passesOpenNodes: false,
      });
      continue;
    }
    if (plugin.filter !== undefined)
      asked.push({
        name: plugin.name,
        filter: plugin.filter,
        passesOpenNodes: plugin.passesOpenNodes === true,
      });
    if (said === 'pass') continue;
    if ('refusal' in said)
      return { refused: { ...said.refusal, plugin: plugin.name }, names: null, narrowedBy, asked };
    lists.push(said.nodes);
    narrowedBy.push(plugin.name);
    if (namesSoFar()?.length !== 0) continue;
    const refusal = unresolvable(`${unsatisfied(narrowedBy)} simultaneously`);
    return { refused: { ...refusal, plugin: plugin.name }, names: null, narrowedBy, asked };
  }
  const names = namesSoFar();
  return { refused: null, names: names === null ? null : new Set(names), narrowedBy, asked };
}

/** Said of nodes that were not worth asking. */
function unsatisfied(plugins: readonly string[]): string {
  return `node(s) didn't satisfy plugin(s) [${[...plugins].sort().join(' ')}]`;
}

/**
 * Pods that others have left for count as if they were there already, unless this one is more important. It has to
 * fit without them as well: they may never come.
 */
function filterBeside(
  asked: readonly Asked[],
  pod: Pod,
  node: NodeInfo,
  { nominated }: Snapshot,
): NodeRefusal | null {
  if (nominated.length === 0) return filter(asked, pod, node);
  const others = nominated.filter(
    (one) =>
      one.node === node.name &&
      priorityOf(one.pod) >= priorityOf(pod) &&
      keyOf(one.pod) !== keyOf(pod),
  );
  if (others.length > 0) {
    const full = others.reduce((info, one) => withPod(info, one.pod), node);
    const refusal = filter(asked, pod, full);
    if (refusal !== null) return refusal;
  }
  return filter(asked, pod, node);
}

/** The first plugin that refuses a node speaks for all. */
function filter(
  asked: readonly Asked[],
  pod: Pod,
  node: NodeInfo,
  place?: number,
): NodeRefusal | null {
  for (const plugin of asked) {
    const refusal = plugin.filter(pod, node, place);
    if (refusal === null) continue;
    const { code, reasons, operands } = refusal;
    return { code, reasons, operands, node: node.name, plugin: plugin.name };
  }
  return null;
}

/** One plugin's numbers, in the order of the feasible nodes. */
interface Column extends Pick<PluginScore, 'plugin' | 'weight'> {
  readonly scorer: Scorer;
  readonly raw: readonly number[];
  readonly scores: readonly number[];
}

interface Scored extends Pick<Attempt, 'scores' | 'tied'> {
  /** A plugin has failed, and there are no scores (framework/runtime, RunScorePlugins). */
  readonly error?: string;
}

/** To write down the scores of hundreds of nodes takes longer than to work them out. */
const REMEMBERED = 25;

/** The best first, equal ones in their order. `isWatched`: all of them, and what each is made of. */
export function scoreNodes(
  profile: Profile,
  pod: Pod,
  found: Pick<Filtered, 'feasible' | 'places'>,
  { snapshot, isWatched = false }: { readonly snapshot: Snapshot; readonly isWatched?: boolean },
): Scored {
  const { at, placeOf } = nodesOf(snapshot);
  const { feasible, places = feasible.map(placeOf) } = found;
  const nodes = places.map(at);
  const columns = columnsOf(profile, pod, { nodes, places }, snapshot);
  if (typeof columns === 'string') return { scores: [], tied: [], error: columns };
  const totals = new Array<number>(nodes.length).fill(0);
  for (const { scores, weight } of columns)
    for (let i = 0; i < totals.length; i += 1)
      totals[i] = (totals[i] ?? 0) + (scores[i] ?? 0) * weight;
  const scores = placesOfBest(totals, isWatched ? nodes.length : REMEMBERED).map((i): NodeScore => {
    const node = nodes[i] as NodeInfo; // within the list
    const plugins = columns.map(({ plugin, weight, raw, scores, scorer }) => {
      const one = { plugin, weight, raw: raw[i] ?? 0, score: scores[i] ?? 0 };
      return isWatched
        ? { ...one, operands: scorer.operands?.(pod, node, places[i] ?? 0) ?? [] }
        : one;
    });
    return { node: node.name, plugins, total: totals[i] ?? 0 };
  });
  const best = scores[0]?.total;
  return { scores, tied: feasible.filter((_, i) => totals[i] === best) };
}

function columnsOf(
  profile: Profile,
  pod: Pod,
  { nodes, places }: { readonly nodes: readonly NodeInfo[]; readonly places: readonly number[] },
  snapshot: Snapshot,
): readonly Column[] | string {
  const columns: Column[] = [];
  for (const { plugin, weight } of profile) {
    const scorer = plugin.preScore?.(pod, nodes, snapshot) ?? plugin;
    if (scorer === 'skip' || scorer.score === undefined) continue;
    const { score } = scorer;
    const raw = new Array<number>(nodes.length);
    for (let i = 0; i < nodes.length; i += 1) {
      const one = score(pod, nodes[i] as NodeInfo, snapshot, places[i] ?? 0); // within the lists
      if (typeof one === 'string')
        return `running Score plugins: plugin "${plugin.name}" failed with: ${one}`;
      raw[i] = one;
    }
    const scores = scorer.normalize?.(raw) ?? raw;
    const invalid = scores.find((one) => !(one >= 0 && one <= BEST));
    if (invalid !== undefined)
      return `applying score defaultWeights on Score plugins: plugin "${plugin.name}" returns an invalid score ${invalid}, it should in the range of [0, ${BEST}] after normalizing`;
    columns.push({ plugin: plugin.name, weight, scorer, raw, scores });
  }
  return columns;
}

/** Positions of the highest totals, highest first. */
function placesOfBest(totals: readonly number[], count: number): readonly number[] {
  const totalAt = (i = 0) => totals[i] ?? 0;
  if (count >= totals.length) return [...totals.keys()].sort((a, b) => totalAt(b) - totalAt(a));
  const best: number[] = [];
  let least = -1;
  for (let i = 0; i < totals.length; i += 1) {
    const total = totalAt(i);
    if (total <= least) continue;
    let at = Math.min(best.length, count - 1);
    for (; at > 0 && totalAt(best[at - 1]) < total; at -= 1) best[at] = best[at - 1] ?? 0;
    best[at] = i;
    if (best.length === count) least = totalAt(best[count - 1]);
  }
  return best;
}

/** What becomes of a pod that fits nowhere: whether others leave for it, and what its event says. */
export function runPostFilter(
  profile: Profile,
  pod: Pod,
  snapshot: Snapshot,
  { refused, refusals, narrowedBy }: Filtered,
): Pick<Attempt, 'preemption' | 'nominated'> & { readonly wording: Wording } {
  const { order } = snapshot;
  const none = { preemption: null, nominated: '' };
  if (order.length === 0) return { ...none, wording: ['no nodes available to schedule pods'] };
  const reason = refused?.reasons.join(', ');
  const head: Wording =
    reason === undefined
      ? fitError('filter', order, refusals, unsatisfied(narrowedBy))
      : [noneOf(order), { of: 'filter', text: reason, reason, nodes: order }, '.'];
  const failure: Failure = {
    pod,
    snapshot,
    refusals,
    isBeforeFilter: refused !== null,
    filter: filterFor(profile, pod, snapshot),
  };
  let tail: Wording = [];
  let nominated = '';
  for (const { plugin } of profile) {
    const said = plugin.postFilter?.(failure);
    if (said === undefined) continue;
    if ('preemption' in said) {
      const { preemption } = said;
      return { preemption, nominated: preemption.node, wording: head };
    }
    if (said.ends === true) return { ...none, wording: [...head, ' ', ...said.reason] };
    if (said.waits === true) nominated = pod.status?.nominatedNodeName ?? '';
    tail = [...tail, tail.length === 0 ? ' ' : ', ', ...said.reason];
  }
  return { preemption: null, nominated, wording: [...head, ...tail] };
}
