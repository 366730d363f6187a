import type { AppendList } from '../../../kernel/appendList';
import type { SortedMap } from '../../../kernel/sortedMap';
import { COMPACTED, FUTURE_REVISION, type RpcError } from '../sim/errors';
import type { Change, Interval, KeyValue, RangeRequest, RangeResponse } from './types';

/**
 * The key space at one member. The first write has revision 2; all effects of one transaction share a revision
 * (server/mvcc/kvstore.go).
 */
export interface Mvcc {
  readonly revision: number;
  /** What lies before this revision cannot be read any more; 0 = nothing was compacted. */
  readonly compacted: number;
  readonly keys: SortedMap<KeyHistory>;
  /** Every change that is still kept, by revision. */
  readonly changes: AppendList<Change>;
}

/** Behind every key: keys are byte strings, and no byte is higher. */
const BEHIND_ALL = '\uffff';

/** The end of the interval of all keys with a prefix (clientv3 op.go, getPrefix); NUL = to the end. */
export function prefixEnd(prefix: string): string {
  for (let i = prefix.length - 1; i >= 0; i -= 1) {
    const code = prefix.charCodeAt(i);
    if (code < 0xff) return prefix.slice(0, i) + String.fromCharCode(code + 1);
  }
  return '\0';
}

/** An empty prefix means every key: from NUL to the end. */
export function prefixInterval(prefix: string): Interval {
  return prefix === '' ? { key: '\0', end: '\0' } : { key: prefix, end: prefixEnd(prefix) };
}

export function contains({ key, end }: Interval, candidate: string): boolean {
  if (end === '') return candidate === key;
  return candidate >= key && (end === '\0' || candidate < end);
}

/** Histories of the keys in an interval, in byte order. */
export function historiesIn(store: Mvcc, { key, end }: Interval): readonly KeyHistory[] {
  if (end === '') {
    const one = store.keys.get(key);
    return one === undefined ? [] : [one];
  }
  return store.keys.range(key, end === '\0' ? BEHIND_ALL : end).map(([, history]) => history);
}

/** Keys in an interval as they were at a revision, in byte order. */
export function keysAt(store: Mvcc, interval: Interval, revision: number): KeyValue[] {
  const found: KeyValue[] = [];
  for (const history of historiesIn(store, interval)) {
    const kv = history.at(revision);
    if (kv !== null) found.push(kv);
  }
  return found;
}

/** The newest version of a key; null = it does not exist. */
export function newest(store: Mvcc, key: string): KeyValue | null {
  return store.keys.get(key)?.at(store.revision) ?? null;
}

/**
 * The versions of one key, newest first: each knows the one before it, so that a write costs the same however
 * often the key was written. A deletion is a version without a value (`version` 0).
 */
export class KeyHistory implements Iterable<KeyValue> {
  constructor(
    readonly newest: KeyValue,
    readonly older: KeyHistory | null,
  ) {}

  static of(versions: readonly KeyValue[]): KeyHistory | null {
    let history: KeyHistory | null = null;
    for (let i = versions.length - 1; i >= 0; i -= 1)
      history = new KeyHistory(versions[i] as KeyValue, history); // within the list
    return history;
  }

  /** The version that a read at a revision sees; null = the key did not exist then. */
  at(revision: number): KeyValue | null {
    for (const kv of this) if (kv.mod <= revision) return isTombstone(kv) ? null : kv;
    return null;
  }

  *[Symbol.iterator](): Iterator<KeyValue> {
    for (let one: KeyHistory | null = this; one !== null; one = one.older) yield one.newest;
  }

  /** As a list: so long a chain could not be walked by recursion. */
  toJSON(): KeyValue[] {
    return [...this];
  }
}

/** Whether a version says that the key was deleted. */
export function isTombstone(kv: KeyValue): boolean {
  return kv.version === 0;
}

export function tombstone(key: string, revision: number): KeyValue {
  return { key, value: '', create: 0, mod: revision, version: 0, lease: 0 };
}

/** Why a revision cannot be read; null = it can (mvcc kvstore_txn.go, rangeKeys). */
export function revisionError(store: Mvcc, revision: number): RpcError | null {
  if (revision > store.revision) return FUTURE_REVISION;
  return revision > 0 && revision < store.compacted ? COMPACTED : null;
}

/** Answers a range; the revision has been judged before. `rev` = what the answer's header says. */
export function range(store: Mvcc, request: RangeRequest, rev = store.revision): RangeResponse {
  const at = request.rev > 0 ? request.rev : store.revision;
  const all = keysAt(store, request, at);
  const base = { op: 'range', rev, count: all.length } as const;
  if (request.countOnly) return { ...base, kvs: [], more: false };
  const kept = sorted(
    all.filter((kv) => isWithin(kv, request)),
    request,
  );
  const more = request.limit > 0 && kept.length > request.limit;
  const kvs = more ? kept.slice(0, request.limit) : kept;
  return { ...base, more, kvs: request.keysOnly ? kvs.map((kv) => ({ ...kv, value: '' })) : kvs };
}

function isWithin({ mod, create }: KeyValue, request: RangeRequest): boolean {
  const { minMod, maxMod, minCreate, maxCreate } = request;
  return (
    mod >= minMod &&
    create >= minCreate &&
    (maxMod === 0 || mod <= maxMod) &&
    (maxCreate === 0 || create <= maxCreate)
  );
}

const FIELD = {
  KEY: 'key',
  VERSION: 'version',
  CREATE: 'create',
  MOD: 'mod',
  VALUE: 'value',
} as const;

/** Without an order a target other than the key means ascending (etcdserver apply.go, Range). */
function sorted(kvs: readonly KeyValue[], request: RangeRequest): readonly KeyValue[] {
  const { sortTarget, sortOrder } = request;
  if (sortOrder === 'DESCEND') return [...kvs].sort((a, b) => order(b, a, sortTarget));
  if (sortTarget === 'KEY') return kvs;
  return [...kvs].sort((a, b) => order(a, b, sortTarget));
}

function order(a: KeyValue, b: KeyValue, target: RangeRequest['sortTarget']): number {
  const [x, y] = [a[FIELD[target]], b[FIELD[target]]];
  return x < y ? -1 : x > y ? 1 : 0;
}

/** A range of everything in an interval, without further wishes. */
export function plainRange({ key, end }: Interval): RangeRequest {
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
