/** Compacts the multi-version store and reads its change history for watches. */

import { AppendList } from '../../base/kernel/appendList';
import { SortedMap } from '../../base/kernel/sortedMap';
import { COMPACTED, FUTURE_REVISION, type RpcError } from './errors';
import type { Mvcc } from './keys';
import { getKeysAt, intervalContains, isTombstone, KeyHistory } from './keys';
import type { KeyChange, KeyInterval, KeyValue } from './types';

/**
 * Returns the error for a compaction at this revision, or null (mvcc kvstore.go, updateCompactRev).
 */
export function checkCompactRevision(store: Mvcc, revision: number): RpcError | null {
  if (revision <= store.compacted) return COMPACTED;
  return revision > store.revision ? FUTURE_REVISION : null;
}

/**
 * Drops what no read at `revision` or later can see: for each key, all versions older than the
 * latest one at or before that revision, and that one too if it is a tombstone (mvcc key_index.go,
 * compact). A watch from exactly that revision still receives its deletions, unless `losesDeletion`
 * (etcd#18089).
 */
export function compactMvcc(store: Mvcc, revision: number, losesDeletion: boolean): Mvcc {
  const retained: [string, KeyHistory][] = [];
  for (const [key, history] of store.keys) {
    const rest = compactHistory(history, revision);
    if (rest !== null) retained.push([key, rest]);
  }
  const keys = SortedMap.of(retained);
  const isRetained = ({ kv }: KeyChange) =>
    kv.mod >= revision + Number(losesDeletion) || hasVersion(keys.get(kv.key), kv);
  return {
    ...store,
    compacted: revision,
    keys,
    changes: AppendList.of([...store.changes].filter(isRetained)),
  };
}

function compactHistory(history: KeyHistory, revision: number): KeyHistory | null {
  if (history.older === null && !isTombstone(history.newest)) return history;
  const retained: KeyValue[] = [];
  for (const kv of history) {
    if (kv.mod > revision) {
      retained.push(kv);
      continue;
    }
    if (!isTombstone(kv)) retained.push(kv);
    break;
  }
  return KeyHistory.of(retained);
}

function hasVersion(history: KeyHistory | undefined, kv: KeyValue): boolean {
  if (history === undefined) return false;
  for (const version of history) if (version === kv) return true;
  return false;
}

/** Selects the changes that a watch receives. */
export interface WatchFilter extends KeyInterval {
  readonly filters: readonly ('NOPUT' | 'NODELETE')[];
  readonly prevKv: boolean;
}

/** A change as delivered to a watch. */
export interface WatchEvent {
  readonly type: KeyChange['type'];
  readonly kv: KeyValue;
  /**
   * The key's previous version; null if there is none, it is compacted, or it was not requested.
   */
  readonly prevKv: KeyValue | null;
}

/** Returns all retained changes at or after a revision, in order. */
export function getChangesSince(store: Mvcc, revision: number): readonly KeyChange[] {
  const { changes } = store;
  // Searched from the end, where nearly all readers are. Copying the result takes as many steps.
  let from = changes.length;
  while ((changes.at(from - 1)?.kv.mod ?? Number.NEGATIVE_INFINITY) >= revision) from -= 1;
  return changes.slice(from);
}

/** Filters changes for a watch and converts them to events (server/mvcc watcher.go, filters). */
export function toWatchEvents(
  store: Mvcc,
  changes: readonly KeyChange[],
  watch: WatchFilter,
): readonly WatchEvent[] {
  return changes
    .filter(({ type, kv }) => {
      if (!intervalContains(watch, kv.key)) return false;
      return !watch.filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE');
    })
    .map(({ type, kv }) => ({
      type,
      kv,
      prevKv: watch.prevKv ? findPrevKv(store, kv) : null,
    }));
}

/** The key as it was before the change; null when it did not exist or that revision is compacted. */
function findPrevKv(store: Mvcc, { key, mod }: KeyValue): KeyValue | null {
  if (mod - 1 < store.compacted) return null;
  return getKeysAt(store, { key, end: '' }, mod - 1)[0] ?? null;
}
