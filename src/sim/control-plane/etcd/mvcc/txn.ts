/** Applies transactions, puts and deletes to the multi-version store. */

import { AppendList } from '../../../base/kernel/appendList';
import { SortedMap } from '../../../base/kernel/sortedMap';
import { KEY_NOT_FOUND, LEASE_NOT_FOUND, type RpcError } from '../../../kube/etcd-api/errors';
import type { Mvcc } from '../../../kube/etcd-api/keys';
import {
  checkReadRevision,
  createTombstone,
  getKeysAt,
  getLatestVersion,
  isTombstone,
  KeyHistory,
  rangeKeys,
} from '../../../kube/etcd-api/keys';
import type {
  Compare,
  DeleteRequest,
  DeleteResponse,
  KeyChange,
  KeyInterval,
  KeyValue,
  PutRequest,
  PutResponse,
  TxnOp,
  TxnOpResponse,
  TxnRequest,
  TxnResponse,
} from '../../../kube/etcd-api/types';

/**
 * The branch that a transaction and each nested one takes, in traversal order (etcdserver apply.go,
 * compareToPath).
 */
type TxnPath = boolean[];

/** Receives the lease changes of the keys that are written. */
export interface LeaseAttachments {
  readonly exists: (lease: number) => boolean;
  readonly attach: (lease: number, key: string) => void;
  readonly detach: (lease: number, key: string) => void;
}

/**
 * Applies a transaction: evaluates all comparisons, including nested ones, then checks the
 * requests, then executes them in order.
 */
export function applyTxn(
  writeTxn: WriteTxn,
  request: TxnRequest,
  leases: LeaseAttachments,
): TxnResponse | RpcError {
  const path = compareToPath(writeTxn.store, request);
  const error = checkRequests(writeTxn.store, request, path.slice(), leases);
  // etcd checks all puts before any range.
  if (error !== null)
    return checkRequests(writeTxn.store, request, [...path], leases, false) ?? error;
  return executeTxn(writeTxn, request, path, leases);
}

function compareToPath(store: Mvcc, request: TxnRequest): TxnPath {
  const succeeded = request.compare.every((compare) => comparisonHolds(store, compare));
  const path: TxnPath = [succeeded];
  for (const op of getBranch(request, succeeded))
    if (op.op === 'txn') path.push(...compareToPath(store, op));
  return path;
}

function getBranch({ success, failure }: TxnRequest, succeeded: boolean): readonly TxnOp[] {
  return succeeded ? success : failure;
}

const ZERO_KEY_VALUE: KeyValue = { key: '', value: '', create: 0, mod: 0, version: 0, lease: 0 };

/**
 * A comparison over a range must hold for every key. For a missing key, all numeric fields are 0.
 */
export function comparisonHolds(store: Mvcc, compare: Compare): boolean {
  const kvs = getKeysAt(store, compare, store.revision);
  if (kvs.length === 0)
    return compare.target !== 'VALUE' && compareKeyValue(compare, ZERO_KEY_VALUE);
  return kvs.every((kv) => compareKeyValue(compare, kv));
}

const COMPARE_FIELDS = {
  VALUE: 'value',
  VERSION: 'version',
  CREATE: 'create',
  MOD: 'mod',
  LEASE: 'lease',
} as const;

function compareKeyValue({ target, result, value }: Compare, kv: KeyValue): boolean {
  const actual = kv[COMPARE_FIELDS[target]];
  switch (result) {
    case 'EQUAL':
      return actual === value;
    case 'NOT_EQUAL':
      return actual !== value;
    case 'GREATER':
      return actual > value;
    case 'LESS':
      return actual < value;
  }
}

/**
 * Returns the error that fails the whole transaction before it has any effect (etcdserver apply.go,
 * checkRequests).
 */
function checkRequests(
  store: Mvcc,
  request: TxnRequest,
  path: TxnPath,
  leases: LeaseAttachments,
  checksRanges = true,
): RpcError | null {
  for (const op of getBranch(request, path.shift() === true)) {
    const error =
      op.op === 'range' && checksRanges
        ? checkReadRevision(store, op.rev)
        : op.op === 'put'
          ? checkPut(store, op, leases)
          : op.op === 'txn'
            ? checkRequests(store, op, path, leases, checksRanges)
            : null;
    if (error !== null) return error;
  }
  return null;
}

/** Returns the error that prevents a put, or null. */
export function checkPut(
  store: Mvcc,
  request: PutRequest,
  leases: LeaseAttachments,
): RpcError | null {
  if ((request.ignoreValue || request.ignoreLease) && getLatestVersion(store, request.key) === null)
    return KEY_NOT_FOUND;
  return request.lease !== 0 && !leases.exists(request.lease) ? LEASE_NOT_FOUND : null;
}

function executeTxn(
  writeTxn: WriteTxn,
  request: TxnRequest,
  path: TxnPath,
  leases: LeaseAttachments,
): TxnResponse {
  const succeeded = path.shift() === true;
  const responses = getBranch(request, succeeded).map((op) =>
    executeOp(writeTxn, op, path, leases),
  );
  return { op: 'txn', rev: writeTxn.store.revision, succeeded, responses };
}

function executeOp(
  writeTxn: WriteTxn,
  op: TxnOp,
  path: TxnPath,
  leases: LeaseAttachments,
): TxnOpResponse {
  switch (op.op) {
    case 'range':
      return rangeKeys(writeTxn.store, op);
    case 'put':
      return applyPut(writeTxn, op, leases);
    case 'delete':
      return applyDeleteRange(writeTxn, op, leases);
    case 'txn':
      return executeTxn(writeTxn, op, path, leases);
  }
}

/** Applies a put that has already passed `checkPut`. */
export function applyPut(
  writeTxn: WriteTxn,
  request: PutRequest,
  leases: LeaseAttachments,
): PutResponse {
  const { key } = request;
  const before = getLatestVersion(writeTxn.store, key);
  const lease = request.ignoreLease ? (before?.lease ?? 0) : request.lease;
  const value = request.ignoreValue ? (before?.value ?? '') : request.value;
  writeTxn.put(key, value, lease);
  if (before !== null && before.lease !== 0 && before.lease !== lease)
    leases.detach(before.lease, key);
  if (lease !== 0) leases.attach(lease, key);
  return { op: 'put', rev: writeTxn.store.revision, prevKv: request.prevKv ? before : null };
}

export function applyDeleteRange(
  writeTxn: WriteTxn,
  request: DeleteRequest,
  leases: LeaseAttachments,
): DeleteResponse {
  const deletedKvs = writeTxn.delete(request);
  for (const { key, lease } of deletedKvs) if (lease !== 0) leases.detach(lease, key);
  return {
    op: 'delete',
    rev: writeTxn.store.revision,
    deleted: deletedKvs.length,
    prevKvs: request.prevKv ? deletedKvs : [],
  };
}

/** etcd's revision counter starts at 1; the first write is revision 2 (mvcc kvstore.go). */
export const EMPTY_MVCC: Mvcc = {
  revision: 1,
  compacted: 0,
  keys: SortedMap.of(),
  changes: AppendList.of(),
};

/**
 * A write transaction on the store (mvcc kvstore_txn.go). All its changes share one revision, and
 * its reads see them. Without a change the revision stays the same.
 */
export class WriteTxn {
  private keys: SortedMap<KeyHistory>;
  private readonly changes: KeyChange[] = [];

  constructor(private readonly before: Mvcc) {
    this.keys = before.keys;
  }

  /** The store with the changes so far. */
  get store(): Mvcc {
    if (this.changes.length === 0) return this.before;
    return this.withChanges(this.before.changes);
  }

  /** The revision of this transaction's changes. */
  private get revision(): number {
    return this.before.revision + 1;
  }

  put(key: string, value: string, lease: number): void {
    const history = this.keys.get(key) ?? null;
    const last = history?.newest ?? null;
    const exists = last !== null && !isTombstone(last);
    const kv: KeyValue = {
      key,
      value,
      create: exists ? last.create : this.revision,
      mod: this.revision,
      version: exists ? last.version + 1 : 1,
      lease,
    };
    this.keys = this.keys.with(key, new KeyHistory(kv, history));
    this.changes.push({ type: 'PUT', kv, sub: this.changes.length });
  }

  /** Deletes what exists in the interval; returns the last versions of what it deleted. */
  delete(interval: KeyInterval | DeleteRequest): readonly KeyValue[] {
    const kvs = getKeysAt(this.store, interval, this.revision);
    for (const { key } of kvs) {
      const kv = createTombstone(key, this.revision);
      this.keys = this.keys.with(key, new KeyHistory(kv, this.keys.get(key) ?? null));
      this.changes.push({ type: 'DELETE', kv, sub: this.changes.length });
    }
    return kvs;
  }

  /** Returns the store after the transaction. */
  commit(): Mvcc {
    if (this.changes.length === 0) return this.before;
    return this.withChanges(this.before.changes.appendAll(this.changes));
  }

  private withChanges(changes: Mvcc['changes']): Mvcc {
    return { revision: this.revision, compacted: this.before.compacted, keys: this.keys, changes };
  }
}
