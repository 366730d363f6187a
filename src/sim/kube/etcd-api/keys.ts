import type { AppendList } from '../../base/kernel/appendList';
import type { SortedMap } from '../../base/kernel/sortedMap';
import { COMPACTED, FUTURE_REVISION, type RpcError } from './errors';
import type { KeyChange, KeyInterval, KeyValue, RangeRequest, RangeResponse } from './types';

/**
 * The key space at one member. The first write has revision 2; all effects of one transaction share a revision
 * (server/mvcc/kvstore.go).
 */
export interface Mvcc {
  readonly revision: number;
  /** Compaction revision, before which nothing can be read; 0 if nothing was compacted. */
  readonly compacted: number;
  readonly keys: SortedMap<KeyHistory>;
  /** All retained changes in revision order. */
  readonly changes: AppendList<KeyChange>;
}

/** Sorts after every key, because keys are byte strings. */
const MAX_KEY_SENTINEL = '\uffff';

/**
 * Returns the range end for all keys with a prefix (clientv3 op.go, getPrefix). NUL means no upper
 * bound.
 */
export function getPrefixEnd(prefix: string): string {
  // The byte 0xff, in either spelling, and the last code unit have no successor.
  const stem = prefix.replace(/[\xff\udcff\uffff]+$/u, '');
  if (stem === '') return '\0';
  return stem.slice(0, -1) + String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
}

/** An empty prefix means every key: from NUL to the end. */
export function toPrefixInterval(prefix: string): KeyInterval {
  return prefix === '' ? { key: '\0', end: '\0' } : { key: prefix, end: getPrefixEnd(prefix) };
}

export function intervalContains({ key, end }: KeyInterval, candidate: string): boolean {
  if (end === '') return candidate === key;
  return candidate >= key && (end === '\0' || candidate < end);
}

/** Histories of the keys in an interval, in byte order. */
export function getKeyHistories(store: Mvcc, { key, end }: KeyInterval): readonly KeyHistory[] {
  if (end === '') {
    const single = store.keys.get(key);
    return single === undefined ? [] : [single];
  }
  return store.keys.range(key, end === '\0' ? MAX_KEY_SENTINEL : end).map(([, history]) => history);
}

/** Keys in an interval as they were at a revision, in byte order. */
export function getKeysAt(store: Mvcc, interval: KeyInterval, revision: number): KeyValue[] {
  if (interval.end === '') {
    const kv = store.keys.get(interval.key)?.at(revision) ?? null;
    return kv === null ? [] : [kv];
  }
  const kvs: KeyValue[] = [];
  for (const history of getKeyHistories(store, interval)) {
    const kv = history.at(revision);
    if (kv !== null) kvs.push(kv);
  }
  return kvs;
}

/** The newest version of a key; null = it does not exist. */
export function getLatestVersion(store: Mvcc, key: string): KeyValue | null {
  return store.keys.get(key)?.at(store.revision) ?? null;
}

/**
 * The versions of one key as a linked list, newest first, so that a write takes constant time. A
 * deletion is a tombstone (`version` 0).
 */
export class KeyHistory implements Iterable<KeyValue> {
  constructor(
    readonly newest: KeyValue,
    readonly older: KeyHistory | null,
  ) {}

  static of(versions: readonly KeyValue[]): KeyHistory | null {
    let history: KeyHistory | null = null;
    for (let i = versions.length - 1; i >= 0; i -= 1)
      history = new KeyHistory(versions[i] as KeyValue, history); // the index is in bounds
    return history;
  }

  /** The version that a read at a revision sees; null = the key did not exist then. */
  at(revision: number): KeyValue | null {
    for (let node: KeyHistory | null = this; node !== null; node = node.older)
      if (node.newest.mod <= revision) return isTombstone(node.newest) ? null : node.newest;
    return null;
  }

  *[Symbol.iterator](): Iterator<KeyValue> {
    for (let node: KeyHistory | null = this; node !== null; node = node.older) yield node.newest;
  }

  /** Serializes as an array, because recursing through a long chain would overflow the stack. */
  toJSON(): KeyValue[] {
    return [...this];
  }
}

/** Whether a version marks the key as deleted. */
export function isTombstone(kv: KeyValue): boolean {
  return kv.version === 0;
}

export function createTombstone(key: string, revision: number): KeyValue {
  return { key, value: '', create: 0, mod: revision, version: 0, lease: 0 };
}

/** Returns the error for a read at this revision, or null (mvcc kvstore_txn.go, rangeKeys). */
export function checkReadRevision(store: Mvcc, revision: number): RpcError | null {
  if (revision > store.revision) return FUTURE_REVISION;
  return revision > 0 && revision < store.compacted ? COMPACTED : null;
}

/**
 * Serves a range request whose revision has already been checked. `rev` goes in the response
 * header.
 */
export function rangeKeys(store: Mvcc, request: RangeRequest, rev = store.revision): RangeResponse {
  const at = request.rev > 0 ? request.rev : store.revision;
  const all = getKeysAt(store, request, at);
  const count = all.length;
  if (request.countOnly) return { op: 'range', rev, count, kvs: [], more: false };
  // Without a sort order or a filter, etcd reads one key more than the limit and sorts only those.
  const { limit, sortOrder, minMod, maxMod, minCreate, maxCreate } = request;
  const isLimited =
    limit > 0 && sortOrder === 'NONE' && !(minMod || maxMod || minCreate || maxCreate);
  const fetched = isLimited ? all.slice(0, limit + 1) : all;
  const matching = sortKeyValues(
    fetched.filter((kv) => matchesRevisionFilters(kv, request)),
    request,
  );
  const more = request.limit > 0 && matching.length > request.limit;
  const kvs = more ? matching.slice(0, request.limit) : matching;
  return {
    op: 'range',
    rev,
    count,
    more,
    kvs: request.keysOnly ? kvs.map((kv) => ({ ...kv, value: '' })) : kvs,
  };
}

function matchesRevisionFilters({ mod, create }: KeyValue, request: RangeRequest): boolean {
  const { minMod, maxMod, minCreate, maxCreate } = request;
  return (
    mod >= minMod &&
    create >= minCreate &&
    (maxMod === 0 || mod <= maxMod) &&
    (maxCreate === 0 || create <= maxCreate)
  );
}

const SORT_FIELDS = {
  KEY: 'key',
  VERSION: 'version',
  CREATE: 'create',
  MOD: 'mod',
  VALUE: 'value',
} as const;

/** With no sort order, a target other than the key sorts ascending (etcdserver apply.go, Range). */
function sortKeyValues(kvs: readonly KeyValue[], request: RangeRequest): readonly KeyValue[] {
  const { sortTarget, sortOrder } = request;
  if (sortOrder === 'DESCEND') return [...kvs].sort((a, b) => compareKeyValues(b, a, sortTarget));
  if (sortTarget === 'KEY') return kvs;
  return [...kvs].sort((a, b) => compareKeyValues(a, b, sortTarget));
}

function compareKeyValues(a: KeyValue, b: KeyValue, target: RangeRequest['sortTarget']): number {
  const [x, y] = [a[SORT_FIELDS[target]], b[SORT_FIELDS[target]]];
  return x < y ? -1 : x > y ? 1 : 0;
}

/** Creates a range request with default options. */
export function createRangeRequest({ key, end }: KeyInterval): RangeRequest {
  return {
    op: 'range',
    key,
    end,
    limit: 0,
    rev: 0,
    serializable: false,
    keysOnly: false,
    countOnly: false,
    sortTarget: 'KEY',
    sortOrder: 'NONE',
    minMod: 0,
    maxMod: 0,
    minCreate: 0,
    maxCreate: 0,
  };
}
