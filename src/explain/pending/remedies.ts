import { reviewOf } from '../../components/scheduler/review';
import { filterFor, type Profile, preFilter } from '../../components/scheduler/sim/algorithm';
import { textOf } from '../../components/scheduler/sim/fitError';
import {
  dropPod,
  NO_NODES,
  placePod,
  putNode,
  snapshotOf,
  withoutPod,
} from '../../components/scheduler/sim/nodeCache';
import type {
  NodeCache,
  NodeInfo,
  PluginRefusal,
  Review,
  Snapshot,
} from '../../components/scheduler/types';
import { keyOf } from '../../kube/api';
import type { Release } from '../../kube/release';
import type { Pod } from '../../kube/types';
import type { Work } from './dump';
import { type Edit, edited } from './edits';
import { type Change, MENDERS, ownNodeOf } from './menders';

/** What if: the pod or the cluster were a little different, or there were more such pods. The filters answer both. */

export interface Search {
  readonly profile: Profile;
  readonly release: Release;
  readonly pod: Pod;
  readonly snapshot: Snapshot;
}

export interface Remedy {
  readonly node: string;
  /** All of them, in this order, make the node feasible. */
  readonly changes: readonly Change[];
  /** As few others that do it too: a label on the node for a change to the selector, or the reverse. */
  readonly instead: readonly Change[];
  /** What no change answers; null = nothing is left. */
  readonly stuck: PluginRefusal | null;
}

/** So many of the nearest nodes get a second way, which cannot be shared between nodes. */
const WITH_SECOND_WAY = 24;
/** Two selectors that want different values of one label would take turns for ever. */
const CHANGES_MOST = 40;

/** One for each node that refuses the pod, the smallest first. */
export function* remediesFor(search: Search, { nodes }: Review): Work<readonly Remedy[]> {
  const own = ownNodeOf(search.pod);
  const refusing = nodes.filter(
    ({ name, refusals }) => refusals.length > 0 && (own === '' || name === own),
  );
  if (refusing.length === 0) return [];
  const root = new Trial(search, cacheOf(search.snapshot));
  const atVolume = nodes.filter(
    ({ refusals }) => !refusals.some(({ plugin }) => /^Volume(Binding|Zone)$/.test(plugin)),
  );
  // Where its data lies on one node, that node was meant to have the label.
  const home = atVolume.length === 1 && nodes.length > 1 ? atVolume[0]?.name : undefined;
  const remedies: Remedy[] = [];
  for (const { name } of refusing)
    yield remedies.push(remedyOn(root, name, name === home)) / refusing.length;
  for (const [rank, remedy] of remedies.sort(bySize).slice(0, WITH_SECOND_WAY).entries()) {
    const { node, changes } = remedy;
    if (!changes.some(({ type }) => /label|unselect|accept/.test(type))) continue;
    const other = remedyOn(root, node, node !== home);
    const isAsSmall = other.stuck === null && other.changes.length <= changes.length;
    if (isAsSmall && likenessOf(other) !== likenessOf(remedy))
      remedies[rank] = { ...remedy, instead: other.changes };
    yield 1;
  }
  return remedies;
}

/** Fewest changes, then those to the pod before those to the cluster, then the smaller amount; last resorts last. */
const SIZES: readonly ((remedy: Remedy) => number)[] = [
  ({ stuck }) => Number(stuck !== null),
  ({ changes }) => changes.filter(({ isLastResort }) => isLastResort).length,
  ({ changes }) => changes.length,
  ({ changes }) => changes.filter(({ of }) => of === 'cluster').length,
  ({ changes }) => changes.reduce((sum, { amount }) => sum + amount, 0),
];

function bySize(a: Remedy, b: Remedy): number {
  for (const size of SIZES) if (size(a) !== size(b)) return size(a) - size(b);
  return a.node < b.node ? -1 : 1;
}

function likenessOf({ changes, stuck }: Remedy): string {
  const alike = changes.map(
    ({
      type,
      diff,
      commands,
      values: { used: _used, allocatable: _all, holder: _holder, ...rest },
    }) => [type, rest, type === 'move' ? commands : diff],
  );
  return JSON.stringify([alike, stuck?.reasons]);
}

/** Nodes that need the same diff, or the same done to each of them, stand together; the order stays. */
export function rowsOf(remedies: readonly Remedy[]): Remedy[][] {
  const rows = new Map<string, Remedy[]>();
  for (const remedy of remedies) kept(rows, likenessOf(remedy), () => []).push(remedy);
  return [...rows.values()];
}

function remedyOn(root: Trial, name: string, prefersLabel: boolean): Remedy {
  const { profile, release } = root.search;
  // Room comes last. What it changes differs from node to node, and no other filter looks at requests: all before it
  // is counted once for all nodes that need the same.
  const isRoom = ({ plugin }: Profile[number]) => Number(plugin.name === 'NodeResourcesFit');
  const filters = profile.toSorted((a, b) => isRoom(a) - isRoom(b));
  const changes: Change[] = [];
  const gone = new Set<string>();
  const infoIn = ({ search }: Trial) => {
    const info = search.snapshot.nodes.get(name) as NodeInfo; // no edit deletes a node
    return gone.size === 0
      ? info
      : info.pods.filter((one) => gone.has(keyOf(one))).reduce(withoutPod, info);
  };
  let trial = root;
  let open = filters;
  for (;;) {
    const [now, info] = [trial, infoIn(trial)];
    const filter = open.find((one) => now.ask(one, info) !== null);
    const refusal = filter && now.ask(filter, info);
    if (!filter || !refusal || info.node === null)
      return { node: name, changes, instead: [], stuck: null };
    const change = MENDERS[refusal.plugin as keyof typeof MENDERS]?.({
      ...now.search,
      release,
      node: info.node,
      info,
      refusal,
      prefersLabel,
      ask: (edits, other) => now.after(edits).ask(filter, other ?? infoIn(now.after(edits))),
      once: (key, make) => kept(now.changes, key, make),
    });
    if (!change || changes.length === CHANGES_MOST)
      return { node: name, changes: [], instead: [], stuck: refusal };
    changes.push(change);
    // Filters can be asked about a node with fewer pods, as preemption does, without counting anew.
    const isHere = ({ key }: Edit) => info.pods.some((one) => keyOf(one) === key);
    if (change.type === 'move' && change.edits.every(isHere))
      for (const { key } of change.edits) gone.add(key);
    else trial = now.after(change.edits);
    open = change.type === 'less' || change.type === 'without' ? [filter] : filters;
  }
}

/** The search after some edits. It remembers what its filters have counted, and what further edits lead to. */
class Trial {
  readonly search: Search;
  readonly changes = new Map<string, Change>();
  private readonly cache: NodeCache;
  private readonly filters = new Map<Profile[number], (node: NodeInfo) => PluginRefusal | null>();
  private readonly next = new Map<string | readonly Edit[], Trial>();

  constructor(search: Search, cache: NodeCache) {
    this.search = search;
    this.cache = cache;
  }

  ask(filter: Profile[number], node: NodeInfo): PluginRefusal | null {
    return kept(this.filters, filter, () => askerOf({ ...this.search, profile: [filter] }))(node);
  }

  after(edits: readonly Edit[]): Trial {
    if (edits.length === 0) return this;
    return kept(this.next, edits, () =>
      kept(this.next, JSON.stringify(edits), () => this.edit(edits)),
    );
  }

  private edit(edits: readonly Edit[]): Trial {
    let { cache } = this;
    for (const edit of edits) {
      const node = edit.kind === 'Node' ? cache.nodes.get(edit.key)?.node : null;
      if (node) cache = putNode(cache, edited(node, [edit]) ?? node);
      const placed = edit.kind === 'Pod' ? cache.placed.get(edit.key) : undefined;
      if (placed === undefined) continue;
      const pod = edited(placed.pod, [edit]);
      cache = pod === undefined ? dropPod(cache, edit.key) : placePod(cache, pod, placed.node);
    }
    const { pod, snapshot } = this.search;
    const search = {
      ...this.search,
      pod: edited(pod, edits) ?? pod,
      snapshot: cache === this.cache ? snapshot : withCache(snapshot, cache),
    };
    return new Trial(search, cache);
  }
}

function askerOf({ profile, pod, snapshot }: Search): (node: NodeInfo) => PluginRefusal | null {
  const { refused } = preFilter(profile, pod, snapshot);
  return refused === null ? filterFor(profile, pod, snapshot) : () => refused;
}

function kept<K, V>(map: Map<K, V>, key: K, make: () => NoInfer<V>): V {
  const value = map.get(key) ?? make();
  map.set(key, value);
  return value;
}

const caches = new WeakMap<Snapshot, NodeCache>();

function cacheOf(snapshot: Snapshot): NodeCache {
  const known = caches.get(snapshot);
  if (known !== undefined) return known;
  const { order, nodes } = snapshot;
  let cache = order.flatMap((name) => nodes.get(name)?.node ?? []).reduce(putNode, NO_NODES);
  for (const { name, pods } of nodes.values())
    for (const pod of pods) cache = placePod(cache, pod, name);
  caches.set(snapshot, cache);
  return cache;
}

function withCache({ nominated, objects }: Snapshot, cache: NodeCache): Snapshot {
  return { ...snapshotOf(cache, 0, nominated), objects };
}

export interface Replicas {
  /** Such pods that find a node without evicting any, this one included. */
  readonly count: number;
  /** Where none does: how many would after the smallest change. */
  readonly mended?: Replicas;
  /** What the scheduler would say of the next; null = the counting has ended before. */
  readonly next: { readonly message: string; readonly remedy: Remedy | null } | null;
}

const REPLICAS_MOST = 1_000;

export function* replicasOf(
  search: Search,
  {
    review,
    remedies,
  }: { readonly review: Review; readonly remedies: readonly (readonly Remedy[])[] },
): Work<Replicas> {
  const replicas = yield* copies(search, review.tied[0]);
  const best = remedies[0]?.[0];
  if (replicas.count > 0 || best === undefined || best.stuck !== null) return replicas;
  // Replicas without their data or their GPU, or on the control plane, are not what was asked for.
  if (best.changes.some(({ isLastResort }) => isLastResort)) return replicas;
  const trial = new Trial(search, cacheOf(search.snapshot)).after(
    best.changes.flatMap(({ edits }) => edits),
  );
  return { ...replicas, mended: yield* copies(trial.search, best.node, false) };
}

/** Copies take the nodes in turn, from the pod's own best on; each is judged with all before it in their places. */
function* copies(search: Search, first = '', seeksRemedy = true): Work<Replicas> {
  const { profile, snapshot } = search;
  const { order } = snapshot;
  const pod = { ...search.pod, status: {} };
  let cache = cacheOf(snapshot);
  let at = Math.max(0, order.indexOf(first));
  for (let count = 0; count < REPLICAS_MOST; count += 1) {
    const now = { ...search, pod, snapshot: withCache(snapshot, cache) };
    const ask = askerOf(now);
    // The order names no others.
    const node = [...order.slice(at), ...order.slice(0, at)].find(
      (name) => ask(cache.nodes.get(name) as NodeInfo) === null,
    );
    if (node === undefined) {
      const review = reviewOf(profile, pod, now.snapshot);
      const [remedy = null] = count === 0 || !seeksRemedy ? [] : yield* remediesFor(now, review);
      return { count, next: { message: textOf(review.wording), remedy } };
    }
    const metadata = { ...pod.metadata, name: `${pod.metadata.name}#${count + 1}` };
    cache = placePod(cache, { ...pod, metadata, spec: { ...pod.spec, nodeName: node } }, node);
    at = order.indexOf(node) + 1;
    yield count / REPLICAS_MOST;
  }
  return { count: REPLICAS_MOST, next: null };
}
