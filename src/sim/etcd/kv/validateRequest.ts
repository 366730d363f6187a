/** Validates a request before it is proposed. */

import { intervalContains } from '../mvcc/keys';
import type { DeleteRequest, PutRequest, TxnOp, TxnRequest } from '../mvcc/types';
import {
  DUPLICATE_KEY,
  EMPTY_KEY,
  LEASE_PROVIDED,
  REQUEST_TOO_LARGE,
  type RpcError,
  TOO_MANY_OPS,
  VALUE_PROVIDED,
} from '../server/errors';
import { estimateRequestSize, type KvRequest } from './types';

/** --max-txn-ops and --max-request-bytes (embed/config.go). */
const MAX_TXN_OPS = 128;
const MAX_REQUEST_BYTES = 1.5 * 1024 * 1024;

/**
 * Returns the error with which the server rejects a request before proposing it, or null
 * (api/v3rpc/key.go).
 */
export function validateRequest(request: KvRequest): RpcError | null {
  const error = checkRequestFields(request);
  if (error !== null) return error;
  return estimateRequestSize(request) > MAX_REQUEST_BYTES ? REQUEST_TOO_LARGE : null;
}

function checkRequestFields(request: KvRequest): RpcError | null {
  switch (request.op) {
    case 'range':
    case 'delete':
      return request.key === '' ? EMPTY_KEY : null;
    case 'put':
      return checkPutRequest(request);
    case 'txn':
      return checkTxnRequest(request) ?? checkIntervals(request);
    default:
      return null;
  }
}

function checkPutRequest({
  key,
  value,
  lease,
  ignoreValue,
  ignoreLease,
}: PutRequest): RpcError | null {
  if (key === '') return EMPTY_KEY;
  if (ignoreValue && value !== '') return VALUE_PROVIDED;
  return ignoreLease && lease !== 0 ? LEASE_PROVIDED : null;
}

function checkTxnRequest({ compare, success, failure }: TxnRequest): RpcError | null {
  if (Math.max(compare.length, success.length, failure.length) > MAX_TXN_OPS) return TOO_MANY_OPS;
  if (compare.some(({ key }) => key === '')) return EMPTY_KEY;
  for (const op of [...success, ...failure]) {
    const error = op.op === 'txn' ? checkTxnRequest(op) : checkRequestFields(op);
    if (error !== null) return error;
  }
  return null;
}

/** The keys that one branch of a transaction puts and deletes. */
interface BranchWrites {
  readonly puts: ReadonlySet<string>;
  readonly deletes: readonly DeleteRequest[];
}

/**
 * No key may be put twice, or both put and deleted, on any path through a transaction (key.go,
 * checkIntervals).
 */
function checkIntervals(request: TxnRequest): RpcError | null {
  const successWrites = collectWrites(request.success);
  const failureWrites = successWrites === null ? null : collectWrites(request.failure);
  return successWrites === null || failureWrites === null ? DUPLICATE_KEY : null;
}

/** Returns null if a key is written twice. */
function collectWrites(ops: readonly TxnOp[]): BranchWrites | null {
  const puts = new Set<string>();
  const deletes = ops.filter((op) => op.op === 'delete');
  const nested: BranchWrites[] = [];
  for (const op of ops) {
    if (op.op !== 'txn') continue;
    const branches = [collectWrites(op.success), collectWrites(op.failure)];
    const branchWrites: BranchWrites[] = [];
    for (const branch of branches) {
      // The two branches of a transaction are mutually exclusive, but both can conflict with
      // sibling operations.
      if (branch === null || nested.some((writes) => writesOverlap(writes, branch))) return null;
      branchWrites.push(branch);
    }
    nested.push(...branchWrites);
  }
  for (const op of ops) {
    if (op.op !== 'put') continue;
    if (puts.has(op.key)) return null;
    puts.add(op.key);
  }
  const ownWrites = { puts, deletes };
  if (writesOverlap(ownWrites, { puts, deletes: [] }, true)) return null;
  if (nested.some((writes) => writesOverlap(ownWrites, writes))) return null;
  return {
    puts: new Set([...puts, ...nested.flatMap((writes) => [...writes.puts])]),
    deletes: [...deletes, ...nested.flatMap((writes) => writes.deletes)],
  };
}

function writesOverlap(a: BranchWrites, b: BranchWrites, isSelf = false): boolean {
  const putsHitDeletes = (puts: ReadonlySet<string>, deletes: readonly DeleteRequest[]) =>
    [...puts].some((key) => deletes.some((interval) => intervalContains(interval, key)));
  if (putsHitDeletes(b.puts, a.deletes) || putsHitDeletes(a.puts, b.deletes)) return true;
  return !isSelf && [...b.puts].some((key) => a.puts.has(key));
}
