import type { SortedMap } from '../../../kernel/sortedMap';
import type { ApiWatch, Resource, WatchedChange } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import { isMet, parseSelector } from '../../../kube/labelSelectors';
import type { KubeObject, Requirement } from '../../../kube/types';
import type { Kind } from '../kinds/kind';
import type { ApiServerState, CacheChange, RequestInfo, Watcher } from '../types';
import { record } from './audit';
import { objectsUnder } from './cache';
import { REGISTRY, type ServerTurn, withVersion } from './etcd';
import { expired } from './status';
import { changeInForm } from './table';

/** Who watches what, and what each is told (apiserver storage/cacher/cache_watcher.go). */

/** Which objects a list or a watch wants, by its namespace and selectors. */
export type Filter = (object: KubeObject) => boolean;

const filters = new WeakMap<RequestInfo, Filter>();

/** An unreadable selector is refused before. */
export function filterOf(kind: Kind, info: RequestInfo): Filter {
  const known = filters.get(info);
  if (known !== undefined) return known;
  const filter = newFilter(kind, info);
  filters.set(info, filter);
  return filter;
}

function newFilter(kind: Kind, { namespace, name, query }: RequestInfo): Filter {
  const labels = parseSelector(query.labelSelector ?? '') ?? [];
  const fields = parseSelector(query.fieldSelector ?? '') ?? [];
  return (object) => {
    const { metadata } = object;
    if (kind.isNamespaced && namespace !== '' && metadata.namespace !== namespace) return false;
    if (name !== '' && metadata.name !== name) return false;
    return (
      labels.every((one) => isMet(one, metadata.labels?.[one.key])) &&
      (fields.length === 0 || hasFields(kind, object, fields))
    );
  };
}

function hasFields(kind: Kind, object: KubeObject, wanted: readonly Requirement[]): boolean {
  const own = fieldsOf(kind, object);
  return wanted.every((one) => isMet(one, own[one.key]));
}

export function fieldsOf(kind: Kind, object: KubeObject): Readonly<Record<string, string>> {
  const { name, namespace = '' } = object.metadata;
  return { 'metadata.name': name, 'metadata.namespace': namespace, ...kind.fields(object) };
}

const NAME = 'metadata.name';

/** Under what a watcher is kept: its kind, and the one name or node that it wants, if it says so (cacher.go, triggers). */
function topicOf({ kind, info }: Pick<Watcher, 'kind' | 'info'>): string {
  const name = info.name === '' ? wantedBy(info, NAME) : info.name;
  if (name !== undefined) return topic(kind, NAME, name);
  const value = kind.trigger === '' ? undefined : wantedBy(info, kind.trigger);
  return value === undefined ? kind.prefix : topic(kind, kind.trigger, value);
}

function wantedBy({ query }: RequestInfo, field: string): string | undefined {
  const fields = parseSelector(query.fieldSelector ?? '') ?? [];
  return fields.find((one) => one.key === field && one.operator === 'In')?.values?.[0];
}

function topic({ prefix }: Kind, field: string, value: string): string {
  return `${prefix}?${field}=${value}`;
}

/** Under what a change may have watchers. */
function topicsOf(kind: Kind, { object, before }: CacheChange): readonly string[] {
  const either = object ?? before;
  if (either === null) return [];
  const topics = [kind.prefix, topic(kind, NAME, either.metadata.name)];
  if (kind.trigger === '') return topics;
  const values = [object, before].map((one) =>
    one === null ? undefined : kind.fields(one)[kind.trigger],
  );
  const own = [...new Set(values)].filter((value) => value !== undefined);
  return [...topics, ...own.map((value) => topic(kind, kind.trigger, value))];
}

/** Opens a stream; `past` = what comes first: everything that there is, or what has happened since its revision. */
export function openWatcher(turn: ServerTurn, watcher: Watcher, until: number): void {
  const { cache, watchers } = turn.state;
  const { from, kind, info, id } = watcher;
  if (from > 0 && from < cache.oldest) {
    const gone = expired(`too old resource version: ${from} (${cache.oldest})`);
    tell(turn, watcher, [{ type: 'ERROR', object: gone as unknown as KubeObject }], true);
    return;
  }
  const filter = filterOf(kind, info);
  const past = from > 0 ? since(turn, watcher) : existing(turn, watcher, filter);
  if (past.length > 0) tell(turn, watcher, past);
  const place = topicOf(watcher);
  const heard = { ...watcher, from: Math.max(from, cache.revision) };
  setWatchers(turn, watchers.with(place, [...(watchers.get(place) ?? []), heard]));
  const over: WatchOver = { type: 'WATCH_OVER', id };
  wake(turn, `watch/${id}`, until, over);
}

/** The time that a watch was given has passed. */
export interface WatchOver {
  readonly type: 'WATCH_OVER';
  readonly id: string;
}

function since({ state }: ServerTurn, { from, kind, info }: Watcher): readonly WatchedChange[] {
  const { window } = state.cache;
  let first = window.length;
  while (first > 0 && (window.at(first - 1)?.revision ?? 0) > from) first -= 1;
  const filter = filterOf(kind, info);
  // Each kubelet asks for its own node, among the changes of all.
  const name = wantedBy(info, NAME);
  return window
    .slice(first)
    .filter(({ key }) => (name === undefined || key.endsWith(name)) && key.startsWith(kind.prefix))
    .flatMap((change) => seenBy(filter, change) ?? []);
}

/** Without a revision a watch begins with all that there is; who wants to know where that ends gets a bookmark. */
function existing(turn: ServerTurn, watcher: Watcher, filter: Filter): readonly WatchedChange[] {
  const { kind, wantsBookmarks } = watcher;
  const added = objectsUnder(turn, kind.prefix)
    .filter(filter)
    .map((object): WatchedChange => ({ type: 'ADDED', object }));
  const end = bookmark(kind, turn.state.cache.revision, { 'k8s.io/initial-events-end': 'true' });
  return wantsBookmarks ? [...added, end] : added;
}

/** Tells everybody who watches what has changed, each in one message. */
export function tellWatchers(
  turn: ServerTurn,
  changes: readonly CacheChange[],
  kindOf: KindOf,
): void {
  const tied = changes.flatMap(({ key, object, before }) =>
    object !== null && isTied(object) && !(before && isTied(before))
      ? [[key, object] as const]
      : [],
  );
  if (tied.length > 0)
    for (const watcher of turn.state.watchers.get(`${REGISTRY}namespaces/`) ?? [])
      tellNeeded(turn, watcher, tied, kindOf);
  const news = new Map<Watcher, WatchedChange[]>();
  for (const change of changes) {
    const kind = kindOf(change.key);
    if (kind === null) continue;
    for (const place of topicsOf(kind, change))
      for (const watcher of turn.state.watchers.get(place) ?? []) {
        if (change.revision <= watcher.from) continue;
        const seen = seenBy(filterOf(kind, watcher.info), change);
        if (seen === null) continue;
        const own = news.get(watcher);
        if (own === undefined) news.set(watcher, [seen]);
        else own.push(seen);
      }
  }
  for (const [watcher, events] of news) tell(turn, watcher, events);
}

/** Whether the garbage collector may have to do something about it; it ignores events (DefaultIgnoredResources). */
function isTied({ kind, metadata }: KubeObject): boolean {
  const { ownerReferences, deletionTimestamp } = metadata;
  return (ownerReferences !== undefined || deletionTimestamp !== undefined) && kind !== 'Event';
}

type KindOf = (key: string) => Kind | null;
type Stored = Iterable<readonly [key: string, object: KubeObject]>;

/** Kinds among these objects for which a stand-in will not do any more. */
export function neededBy(
  { standsIn }: Pick<Watcher, 'standsIn'>,
  objects: Stored,
  kindOf: KindOf,
): Resource[] {
  if (standsIn === undefined) return [];
  const kinds = new Set<Kind>();
  for (const [key, object] of objects) {
    const kind = isTied(object) ? kindOf(key) : null;
    if (kind === null) continue;
    const { namespace } = object.metadata;
    const isFollowed = standsIn.some(
      (one) =>
        one.resource === kind.resource &&
        one.apiVersion === kind.apiVersion &&
        (one.namespace ?? namespace) === namespace,
    );
    if (!isFollowed) kinds.add(kind);
  }
  return [...kinds].map(({ apiVersion, resource }) => ({ apiVersion, resource }));
}

export function tellNeeded(
  turn: ServerTurn,
  watcher: Watcher,
  objects: Stored,
  kindOf: KindOf,
): void {
  const needed = neededBy(watcher, objects, kindOf);
  const body: ApiWatch = { type: 'ApiWatch', id: watcher.id, events: [], needed };
  if (needed.length > 0) turn.effects.push({ kind: 'send', to: watcher.client, body });
}

/** An object that comes into what is watched is new there, and one that leaves it is gone. */
function seenBy(filter: Filter, { object, before, revision }: CacheChange): WatchedChange | null {
  const isIn = object !== null && filter(object);
  const wasIn = before !== null && filter(before);
  if (isIn) return { type: wasIn ? 'MODIFIED' : 'ADDED', object };
  // As it was, with the revision of its end.
  return wasIn ? { type: 'DELETED', object: withVersion(before, revision) } : null;
}

function tell(
  turn: ServerTurn,
  watcher: Watcher,
  changes: readonly WatchedChange[],
  ends = false,
): void {
  const { id, client, form, kind } = watcher;
  const events =
    form === '' ? inVersion(kind, changes) : changes.map((one) => changeInForm(turn, watcher, one));
  const body: ApiWatch = { type: 'ApiWatch', id, events, ...(ends && { ends }) };
  turn.effects.push({ kind: 'send', to: client, body });
}

function inVersion({ shown }: Kind, changes: readonly WatchedChange[]): readonly WatchedChange[] {
  if (shown === null) return changes;
  return changes.map(({ type, object }) => ({
    type,
    object: type === 'ERROR' || type === 'BOOKMARK' ? object : shown(object),
  }));
}

/** Says how far the server is to whoever wants to know: so they can go on from there later. */
export function sendBookmarks(turn: ServerTurn): void {
  const { revision } = turn.state.cache;
  for (const watcher of allWatchers(turn.state))
    if (watcher.wantsBookmarks) tell(turn, watcher, [bookmark(watcher.kind, revision)]);
}

function bookmark(
  { apiVersion, kind }: Kind,
  revision: number,
  annotations?: Readonly<Record<string, string>>,
): WatchedChange {
  const metadata = {
    resourceVersion: String(revision),
    ...(annotations !== undefined && { annotations }),
  };
  return { type: 'BOOKMARK', object: { apiVersion, kind, metadata } as KubeObject };
}

export function* allWatchers({
  watchers,
}: Pick<ApiServerState, 'watchers'>): IterableIterator<Watcher> {
  for (const some of watchers.values()) yield* some;
}

/** Ends streams: the server says so, with its last bookmark; `isHeard` false = nobody listens any more. */
export function closeWatchers(
  turn: ServerTurn,
  isOne: (watcher: Watcher) => boolean,
  isHeard: boolean,
): void {
  let { watchers } = turn.state;
  for (const [place, some] of watchers) {
    const left = some.filter((one) => !isOne(one));
    if (left.length === some.length) continue;
    watchers = left.length === 0 ? watchers.without(place) : watchers.with(place, left);
    for (const watcher of some) {
      if (left.includes(watcher)) continue;
      turn.effects.push({ kind: 'cancel', key: `watch/${watcher.id}` });
      if (watcher.audited)
        record(turn, watcher.audited, 'ResponseComplete', { code: 200, body: '' });
      const last = watcher.wantsBookmarks
        ? [bookmark(watcher.kind, turn.state.cache.revision)]
        : [];
      if (isHeard) tell(turn, watcher, last, true);
    }
  }
  setWatchers(turn, watchers);
}

function setWatchers(turn: ServerTurn, watchers: SortedMap<readonly Watcher[]>): void {
  turn.state = { ...turn.state, watchers };
}
