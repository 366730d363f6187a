import { AppendList } from '../../../kernel/appendList';
import { SortedMap } from '../../../kernel/sortedMap';
import type { KubeObject } from '../../../kube/types';
import type { WatchResponseBody } from '../../etcd/kv/types';
import { plainRange, prefixInterval } from '../../etcd/mvcc/keys';
import type { RangeResponse } from '../../etcd/mvcc/types';
import type { CacheChange, WatchCache } from '../types';
import { relationsOf, withRelations } from './access/relations';
import { askEtcd, decode, openStream, REGISTRY, type ServerTurn } from './etcd';

/**
 * The watch cache: one read of everything, then one watch at etcd; whoever watches an API server is told from here
 * (apiserver storage/cacher). The real one has a cache and a watch for each resource.
 */

export const NO_CACHE: WatchCache = {
  isReady: false,
  revision: 0,
  objects: SortedMap.of(),
  relations: SortedMap.of(),
  window: AppendList.of(),
  oldest: 0,
  stream: '',
};

/** Changes that can be watched from; the real window grows from 100 to 102,400 with what it sees. */
const WINDOW = 10_000;

/**
 * Watches at the member that it is connected to now: from what was heard last, so that nothing is missed on the way
 * from one member to the next. That the watch is open shows that somebody is there.
 */
export function watchEtcd(turn: ServerTurn): void {
  const { isReady, revision } = turn.state.cache;
  const stream = openStream(turn, {
    op: 'watch',
    ...prefixInterval(REGISTRY),
    startRev: isReady ? revision + 1 : 0,
    filters: [],
    prevKv: false,
  });
  setCache(turn, { stream });
}

/** What it was told last is compacted, so that nobody can say what has happened since: it begins anew. */
export function forgetCache(turn: ServerTurn): void {
  setCache(turn, NO_CACHE);
  watchEtcd(turn);
}

/** Reads everything, as soon as it watches: what happens meanwhile is part of it. */
export function fillCache(turn: ServerTurn): void {
  askEtcd(turn, plainRange(prefixInterval(REGISTRY)), 'fill');
}

export function filled(turn: ServerTurn, { kvs, rev }: RangeResponse): void {
  setCache(turn, {
    isReady: true,
    revision: rev,
    objects: SortedMap.of(kvs.map((kv) => [kv.key, decode(kv)] as const)),
    relations: SortedMap.of(kvs.flatMap((kv) => relationsOf(kv.key, decode(kv)))),
    window: AppendList.of(),
    oldest: rev,
  });
}

/** The watch says something. Returns what has changed. */
export function hearCache(
  turn: ServerTurn,
  { events, revision }: WatchResponseBody,
): readonly CacheChange[] {
  const { cache } = turn.state;
  if (!cache.isReady) return [];
  const changes: CacheChange[] = [];
  let { relations, objects } = cache;
  for (const { type, kv } of events) {
    // It is part of what was read.
    if (kv.mod <= cache.revision) continue;
    const before = objects.get(kv.key) ?? null;
    const object = type === 'PUT' ? decode(kv) : null;
    objects = object === null ? objects.without(kv.key) : objects.with(kv.key, object);
    relations = withRelations(relations, kv.key, object, before);
    changes.push({ key: kv.key, revision: kv.mod, object, before });
  }
  const grown = cache.window.append(...changes);
  const over = grown.length - WINDOW;
  // Dropping copies: a tenth at a time.
  const isFull = over > WINDOW / 10;
  setCache(turn, {
    objects,
    relations,
    revision: Math.max(cache.revision, revision),
    window: isFull ? grown.drop(over) : grown,
    oldest: isFull ? (grown.at(over - 1)?.revision ?? cache.oldest) : cache.oldest,
  });
  return changes;
}

/** Asks etcd how far it is, so that a reader who wants the newest can be served from here. */
export function askProgress(turn: ServerTurn): void {
  const { stream } = turn.state.cache;
  if (turn.state.etcd.isOpen) openStream(turn, { op: 'watchProgress', id: stream });
}

export function objectsUnder({ state }: ServerTurn, prefix: string): KubeObject[] {
  return state.cache.objects.range(prefix, prefixInterval(prefix).end).map(([, object]) => object);
}

export function unseenBy({ state }: ServerTurn): KubeObject[] {
  return state.unseen.filter(
    ({ metadata }) => Number(metadata.resourceVersion) > state.cache.revision,
  );
}

function setCache(turn: ServerTurn, change: Partial<WatchCache>): void {
  turn.state = { ...turn.state, cache: { ...turn.state.cache, ...change } };
}
