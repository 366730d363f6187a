import { AppendList } from '../../../kernel/appendList';
import { SortedMap } from '../../../kernel/sortedMap';
import { COMPACTED, FUTURE_REVISION, type RpcError } from '../sim/errors';
import type { Mvcc } from './keys';
import { contains, isTombstone, KeyHistory, keysAt } from './keys';
import type { Change, Interval, KeyValue } from './types';

/** Why a compaction is refused; null = it is not (mvcc kvstore.go, updateCompactRev). */
export function compactionError(store: Mvcc, revision: number): RpcError | null {
  if (revision <= store.compacted) return COMPACTED;
  return revision > store.revision ? FUTURE_REVISION : null;
}

/**
 * Forgets what no read at `revision` or later can see: of each key its versions before the newest one at or
 * before that revision, and that one too when it is a deletion (mvcc key_index.go, compact). A watch from that very
 * revision still hears of a deletion in it, unless this is a release that `losesDeletion` (etcd#18089).
 */
export function compact(store: Mvcc, revision: number, losesDeletion: boolean): Mvcc {
  const kept: [string, KeyHistory][] = [];
  for (const [key, history] of store.keys) {
    const rest = compactHistory(history, revision);
    if (rest !== null) kept.push([key, rest]);
  }
  const keys = SortedMap.of(kept);
  const isKept = ({ kv }: Change) =>
    kv.mod >= revision + Number(losesDeletion) || holds(keys.get(kv.key), kv);
  return {
    ...store,
    compacted: revision,
    keys,
    changes: AppendList.of([...store.changes].filter(isKept)),
  };
}

function compactHistory(history: KeyHistory, revision: number): KeyHistory | null {
  if (history.older === null && !isTombstone(history.newest)) return history;
  const kept: KeyValue[] = [];
  for (const kv of history) {
    if (kv.mod > revision) {
      kept.push(kv);
      continue;
    }
    if (!isTombstone(kv)) kept.push(kv);
    break;
  }
  return KeyHistory.of(kept);
}

function holds(history: KeyHistory | undefined, kv: KeyValue): boolean {
  if (history === undefined) return false;
  for (const one of history) if (one === kv) return true;
  return false;
}

/** Which changes a watch wants to hear of. */
export interface WatchFilter extends Interval {
  readonly filters: readonly ('NOPUT' | 'NODELETE')[];
  readonly prevKv: boolean;
}

/** A change as a watch hears it. */
export interface WatchEvent {
  readonly type: Change['type'];
  readonly kv: KeyValue;
  /** What the key held before; absent when that is compacted or was not asked for. */
  readonly prevKv: KeyValue | null;
}

/** Every kept change from a revision on, in order. */
export function changesFrom(store: Mvcc, revision: number): readonly Change[] {
  const { changes } = store;
  let [low, high] = [0, changes.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((changes.at(middle)?.kv.mod ?? 0) < revision) low = middle + 1;
    else high = middle;
  }
  return changes.slice(low);
}

/** What of some changes a watch hears (server/mvcc watcher.go, filters). */
export function heardOf(
  store: Mvcc,
  changes: readonly Change[],
  watch: WatchFilter,
): readonly WatchEvent[] {
  return changes
    .filter(({ type, kv }) => {
      if (!contains(watch, kv.key)) return false;
      return !watch.filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE');
    })
    .map(({ type, kv }) => ({
      type,
      kv,
      prevKv: watch.prevKv ? valueBefore(store, kv) : null,
    }));
}

/** The key as it was before the change; null when it did not exist or that revision is compacted. */
function valueBefore(store: Mvcc, { key, mod }: KeyValue): KeyValue | null {
  if (mod - 1 < store.compacted) return null;
  return keysAt(store, { key, end: '' }, mod - 1)[0] ?? null;
}
