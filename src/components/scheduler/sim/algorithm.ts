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
import { type Failure, unresolvable } from './framework';
import { priorityOf, withPod } from './nodeCache';
import type { Enabled, Profile } from './plugins';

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
  if (nominated !== undefined && filterBeside(asked, pod, nominated, snapshot) === null)
    return { ...none, refused, feasible: [nominated.name] };
  const worth = names === null ? order : order.filter((name) => names.has(name));
  const enough = feasibleNodesToFind(worth.length, profile.percentageOfNodesToScore);
  const refusals: NodeRefusal[] = [];
  const feasible: string[] = [];
  for (let i = 0; i < worth.length && feasible.length < enough; i += 1) {
    const name = worth[(start + i) % worth.length] as string; // within the list
    const refusal = filterBeside(asked, pod, nodes.get(name) as NodeInfo, snapshot);
    if (refusal === null) feasible.push(name);
    else refusals.push(refusal);
  }
  const next = order.length === 0 ? 0 : (start + feasible.length + refusals.length) % order.length;
  return { refused: null, refusals, feasible, narrowedBy, next };
}

/** Asks all filters of a profile about one node, as it is in the snapshot or with other pods on it. */
export function filterFor(profile: Profile, pod: Pod, snapshot: Snapshot): Failure['filter'] {
  const { asked } = preFilter(profile, pod, snapshot);
  return (node) => filterBeside(asked, pod, node, snapshot);
}

interface PreFilteredPod {
  readonly refused: PluginRefusal | null;
  /** null = all nodes are worth asking. */
  readonly names: ReadonlySet<string> | null;
  readonly narrowedBy: readonly string[];
  /** Those plugins whose filters have something to say. */
  readonly asked: Profile;
}

export function preFilter(profile: Profile, pod: Pod, snapshot: Snapshot): PreFilteredPod {
  const asked: Enabled[] = [];
  const narrowedBy: string[] = [];
  const lists: (readonly string[])[] = [];
  const namesSoFar = () => {
    const [first, ...others] = lists;
    return first?.filter((name) => others.every((one) => one.includes(name))) ?? null;
  };
  for (const one of profile) {
    const { plugin } = one;
    const said = plugin.preFilter?.(pod, snapshot) ?? 'pass';
    if (said === 'skip') continue;
    if (said !== 'pass' && 'filter' in said) {
      asked.push({ ...one, plugin: { name: plugin.name, filter: (_, node) => said.filter(node) } });
      continue;
    }
    asked.push(one);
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
  profile: Profile,
  pod: Pod,
  node: NodeInfo,
  { nominated }: Snapshot,
): NodeRefusal | null {
  if (nominated.length === 0) return filter(profile, pod, node);
  const others = nominated.filter(
    (one) =>
      one.node === node.name &&
      priorityOf(one.pod) >= priorityOf(pod) &&
      keyOf(one.pod) !== keyOf(pod),
  );
  if (others.length > 0) {
    const full = others.reduce((info, one) => withPod(info, one.pod), node);
    const refusal = filter(profile, pod, full);
    if (refusal !== null) return refusal;
  }
  return filter(profile, pod, node);
}

/** The first plugin that refuses a node speaks for all. */
function filter(profile: Profile, pod: Pod, node: NodeInfo): NodeRefusal | null {
  for (const { plugin } of profile) {
    const refusal = plugin.filter?.(pod, node) ?? null;
    if (refusal !== null) return { ...refusal, node: node.name, plugin: plugin.name };
  }
  return null;
}

/** Scores of all feasible nodes, the best first; equal ones in their order. */
export function prioritize(
  profile: Profile,
  pod: Pod,
  feasible: readonly string[],
  snapshot: Snapshot,
): readonly NodeScore[] {
  const scored = feasible.map((node) => ({ node, plugins: [] as PluginScore[], total: 0 }));
  // Feasible nodes are in the snapshot.
  const nodes = feasible.map((name) => snapshot.nodes.get(name) as NodeInfo);
  for (const { plugin, weight } of profile) {
    const scorer = plugin.preScore?.(pod, nodes, snapshot) ?? plugin;
    if (scorer === 'skip' || scorer.score === undefined) continue;
    const { score, normalize = (raw) => raw } = scorer;
    const raw = nodes.map((node) => score(pod, node, snapshot));
    const scores = normalize(raw);
    scored.forEach((one, i) => {
      const own = scores[i] ?? 0;
      one.plugins.push({ plugin: plugin.name, weight, raw: raw[i] ?? 0, score: own });
      one.total += own * weight;
    });
  }
  return scored.sort((a, b) => b.total - a.total);
}

/** Nodes that share the highest total. */
export function tiedIn(scores: readonly NodeScore[]): readonly string[] {
  return scores.filter(({ total }) => total === scores[0]?.total).map(({ node }) => node);
}

/** What becomes of a pod that fits nowhere: whether others leave for it, and what its event says. */
export function giveUp(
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
