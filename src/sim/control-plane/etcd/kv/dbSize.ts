/** Models the size of the database file and its quota. */

import type { DbSize, KvRequest, KvStore } from '../../../kube/etcd-api/requests';
import type { KeyValue, TxnOp } from '../../../kube/etcd-api/types';

/**
 * Fixed cost in bytes of a key-value record and of a lease (quota.go, kvOverhead and
 * leaseOverhead).
 */
const KV_OVERHEAD = 256;
const LEASE_OVERHEAD = 64;

/** Estimated size of a request (quota.go, Cost). A request with cost 0 is always admitted. */
export function getQuotaCost(request: KvRequest): number {
  switch (request.op) {
    case 'put':
      return KV_OVERHEAD + request.key.length + request.value.length;
    case 'txn':
      return Math.max(sumPutCosts(request.success), sumPutCosts(request.failure));
    case 'leaseGrant':
      return LEASE_OVERHEAD;
    default:
      return 0;
  }
}

function sumPutCosts(ops: readonly TxnOp[]): number {
  return ops.reduce((sum, op) => sum + (op.op === 'put' ? getQuotaCost(op) : 0), 0);
}

/** Whether a request fits in the quota. The file's allocated size counts, not the part in use. */
export function fitsQuota(store: KvStore, request: KvRequest, quota: number): boolean {
  const cost = getQuotaCost(request);
  return cost === 0 || store.bytes.allocated + cost < quota;
}

/** Used when --quota-backend-bytes is 0 (server/etcdserver/quota.go, DefaultQuotaBytes). */
export const DEFAULT_QUOTA_BYTES = 2 * 1024 * 1024 * 1024;

/** Size of a bbolt page. A record larger than a page takes whole pages. */
const PAGE_BYTES = 4096;
/** Size of a new database file: the initial pages and empty buckets. */
export const EMPTY_DB_SIZE: DbSize = { used: 5 * PAGE_BYTES, allocated: 5 * PAGE_BYTES };
/** Bytes of the revision, bucket element header and field tags stored with each key and value. */
const RECORD_OVERHEAD = 48;

/** Bytes that one version takes in the file. */
export function getRecordSize({ key, value }: KeyValue): number {
  const bytes = RECORD_OVERHEAD + key.length + value.length;
  return bytes < PAGE_BYTES ? bytes : Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
}

/** Accounts for a write, which uses free pages before it grows the file. */
export function allocateBytes({ used, allocated }: DbSize, amount: number): DbSize {
  return { used: used + amount, allocated: Math.max(allocated, used + amount) };
}

/** Accounts for a compaction, which frees pages but does not shrink the file. */
export function freeBytes({ used, allocated }: DbSize, amount: number): DbSize {
  return { used: Math.max(EMPTY_DB_SIZE.used, used - amount), allocated };
}

/** Shrinks the file to the part in use (backend.go, Defrag). */
export function defragmentSize({ used }: DbSize): DbSize {
  return { used, allocated: used };
}
