/**
 * The watch cache: one initial list, then one etcd watch, from which all client watches are served
 * (apiserver storage/cacher). The real server has a cache and a watch per resource.
 *
 * Simplified:
 * - A dry-run create checks its name in the cache, not in etcd.
 * - The cache serves later pages by undoing the changes in its window. It learns of another
 *   server's compaction only at its own next attempt.
 */

import { AppendList } from '../../../base/kernel/appendList';
import { SortedMap } from '../../../base/kernel/sortedMap';
import { updateState } from '../../../kube/api/processLifecycle';
import type { KubeObject } from '../../../kube/api/types';
import { createRangeRequest, toPrefixInterval } from '../../../kube/etcd-api/keys';
import type { WatchResponseBody } from '../../../kube/etcd-api/requests';
import type { KeyInterval, RangeResponse } from '../../../kube/etcd-api/types';
import { getRelationEntries, updateRelations } from '../auth/relations';
import { findReadFailure } from '../storage/failures';
import type { CacheChange, WatchCache } from '../types';
import { inheritConfiguration } from './configuration';
import {
  type ApiServerContext,
  callEtcd,
  decodeStoredObject,
  decodeWatchedObject,
  findWatchedVersion,
  openStream,
  REGISTRY_PREFIX,
} from './etcdClient';
import { StoredChange } from './storedChange';

export const EMPTY_WATCH_CACHE: WatchCache = {
  isReady: false,
  revision: 0,
  objects: SortedMap.of(),
  unreadable: [],
  relations: SortedMap.of(),
  window: AppendList.of(),
  oldestWatchableRevision: 0,
  stream: '',
};

/**
 * Number of changes that a watch can resume from. The real window grows with load from 100 to
 * 102,400.
 */
const WINDOW_SIZE = 10_000;

/**
 * Watches the current etcd member from the last revision seen, so that a failover loses nothing. An
 * established watch also shows that the member is reachable.
 */
export function watchEtcd(ctx: ApiServerContext): void {
  const { isReady, revision } = ctx.state.cache;
  const stream = openStream(ctx, {
    op: 'watch',
    ...toPrefixInterval(REGISTRY_PREFIX),
    startRev: isReady ? revision + 1 : 0,
    filters: [],
    prevKv: false,
  });
  setCache(ctx, { stream });
}

/**
 * Starts over after the last seen revision has been compacted, since the changes after it are lost.
 */
export function resetCache(ctx: ApiServerContext): void {
  setCache(ctx, EMPTY_WATCH_CACHE);
  watchEtcd(ctx);
}

/** Lists everything once the watch is open, so that no concurrent change is missed. */
export function fillCache(ctx: ApiServerContext): void {
  callEtcd(ctx, createRangeRequest(toPrefixInterval(REGISTRY_PREFIX)), 'fill');
}

export function onCacheFilled(ctx: ApiServerContext, { kvs: all, rev }: RangeResponse): void {
  const failures = all.map((kv) => findReadFailure(ctx.state, kv.key, decodeStoredObject(kv)));
  const kvs = all.filter((_, i) => failures[i] === null);
  setCache(ctx, {
    unreadable: failures.flatMap((failure) => (failure ? { ...failure, isInitial: true } : [])),
    isReady: true,
    revision: rev,
    objects: SortedMap.of(kvs.map((kv) => [kv.key, decodeStoredObject(kv)] as const)),
    relations: SortedMap.of(
      kvs.flatMap((kv) => getRelationEntries(kv.key, decodeStoredObject(kv))),
    ),
    window: AppendList.of(),
    oldestWatchableRevision: rev,
  });
}

/** Applies an etcd watch response to the cache and returns the changes. */
export function applyWatchResponse(
  ctx: ApiServerContext,
  { events, revision }: WatchResponseBody,
): readonly CacheChange[] {
  const { cache } = ctx.state;
  if (!cache.isReady) return [];
  const changes: CacheChange[] = [];
  const stored: StoredChange[] = [];
  let { relations, objects, unreadable } = cache;
  for (const { type, kv } of events) {
    // Already included in the initial list.
    if (kv.mod <= cache.revision) continue;
    const before = objects.get(kv.key) ?? null;
    const version = type === 'PUT' ? kv : null;
    const previous = findWatchedVersion(kv.key, before) ?? before;
    const object = version && decodeWatchedObject(version);
    const failure = object && findReadFailure(ctx.state, kv.key, object);
    if (unreadable.length > 0) unreadable = unreadable.filter(({ key }) => key !== kv.key);
    if (failure !== null) unreadable = [...unreadable, failure];
    if (failure !== null || (object ?? before) === null) continue;
    stored.push(new StoredChange(kv.key, kv.mod, version, previous));
    objects = object === null ? objects.without(kv.key) : objects.with(kv.key, object);
    relations = updateRelations(relations, kv.key, object, before);
    changes.push({ key: kv.key, revision: kv.mod, object, before });
  }
  inheritConfiguration(objects, cache.objects, changes);
  const grown = cache.window.appendAll(stored);
  const excess = grown.length - WINDOW_SIZE;
  // Dropping entries copies the list, so drop a tenth of the window at a time.
  const isFull = excess > WINDOW_SIZE / 10;
  updateState(ctx, {
    cache: {
      isReady: true,
      revision: Math.max(cache.revision, revision),
      objects,
      unreadable,
      relations,
      window: isFull ? grown.drop(excess) : grown,
      oldestWatchableRevision: isFull
        ? (grown.at(excess - 1)?.revision ?? cache.oldestWatchableRevision)
        : cache.oldestWatchableRevision,
      stream: cache.stream,
    },
  });
  return changes;
}

/** Asks etcd for its current revision, so that a consistent read can be served from the cache. */
export function requestWatchProgress(ctx: ApiServerContext): void {
  const { stream } = ctx.state.cache;
  if (ctx.state.etcd.isOpen) openStream(ctx, { op: 'watchProgress', id: stream });
}

export function listCachedByPrefix(
  { state }: Pick<ApiServerContext, 'state'>,
  prefix: string,
): KubeObject[] {
  return state.cache.objects.valuesInRange(prefix, toPrefixInterval(prefix).end);
}

/**
 * Returns the objects in a range of keys as they were at a revision, or null if the cache cannot
 * tell. The real cache keeps a snapshot for each revision of its window, until that is compacted.
 */
export function listCachedAt(
  { state: { cache, compactor } }: ApiServerContext,
  { key: start, end }: KeyInterval,
  revision: number,
): KubeObject[] | null {
  const oldest = Math.max(cache.oldestWatchableRevision, compactor.compacted);
  const isInRange = ({ key }: { readonly key: string }) => key >= start && key < end;
  if (revision < oldest || revision > cache.revision || cache.unreadable.some(isInRange))
    return null;
  let { objects } = cache;
  for (let i = cache.window.length - 1; i >= 0; i -= 1) {
    const change = cache.window.at(i) as CacheChange; // the index is in range
    if (change.revision <= revision) break;
    if (!isInRange(change)) continue;
    const { key, before } = change;
    objects = before === null ? objects.without(key) : objects.with(key, before);
  }
  return objects.valuesInRange(start, end);
}

export function getUncachedWrites({ state }: ApiServerContext): KubeObject[] {
  return state.uncachedAllocations.filter(
    ({ metadata }) => Number(metadata.resourceVersion) > state.cache.revision,
  );
}

function setCache(ctx: ApiServerContext, change: Partial<WatchCache>): void {
  updateState(ctx, { cache: { ...ctx.state.cache, ...change } });
}
