/** Validates a request before it is proposed. */

import {
  DUPLICATE_KEY,
  EMPTY_KEY,
  LEASE_PROVIDED,
  REQUEST_TOO_LARGE,
  type RpcError,
  TOO_MANY_OPS,
  VALUE_PROVIDED,
} from '../../../kube/etcd-api/errors';
import { estimateRequestSize, type KvRequest, MAX_TXN_OPS } from '../../../kube/etcd-api/requests';
import type { DeleteRequest, PutRequest, TxnOp, TxnRequest } from '../../../kube/etcd-api/types';

/** --max-request-bytes (embed/config.go). */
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

/** A nested transaction may have only the operations that its parent leaves of the limit. */
function checkTxnRequest(
  { compare, success, failure }: TxnRequest,
  maxOps = MAX_TXN_OPS,
): RpcError | null {
  const count = Math.max(compare.length, success.length, failure.length);
  if (count > maxOps) return TOO_MANY_OPS;
  if (compare.some(({ key }) => key === '')) return EMPTY_KEY;
  for (const op of [...success, ...failure]) {
    const error = op.op === 'txn' ? checkTxnRequest(op, maxOps - count) : checkRequestFields(op);
    if (error !== null) return error;
  }
  return null;
}

/** The keys that one branch of a transaction puts and deletes. */
interface BranchWrites {
  readonly puts: ReadonlySet<string>;
  readonly deletes: readonly DeleteRequest[];
}

/** A branch may not put a key twice, or both put and delete it (key.go, checkIntervals). */
function checkIntervals({ success, failure }: TxnRequest): RpcError | null {
  return collectWrites(success) === null || collectWrites(failure) === null ? DUPLICATE_KEY : null;
}

/**
 * Returns null if a key is written twice. As in etcd, the puts of a nested transaction are not
 * checked against the deletes of a later one.
 */
function collectWrites(ops: readonly TxnOp[]): BranchWrites | null {
  const puts = new Set<string>();
  const deletes = ops.filter((op) => op.op === 'delete');
  const addPut = (key: string) => {
    const isFree = !puts.has(key) && !deletes.some((request) => overlapsDelete(request, key));
    puts.add(key);
    return isFree;
  };
  for (const op of ops) {
    if (op.op !== 'txn') continue;
    const [success, failure] = [collectWrites(op.success), collectWrites(op.failure)];
    if (success === null || failure === null) return null;
    // Only one of the two branches runs, so both may put the same key.
    if (![...new Set([...success.puts, ...failure.puts])].every(addPut)) return null;
    deletes.push(...success.deletes, ...failure.deletes);
  }
  return ops.every((op) => op.op !== 'put' || addPut(op.key)) ? { puts, deletes } : null;
}

/** etcd takes the end of an open range, NUL, literally here, so such a range overlaps no put. */
function overlapsDelete({ key, end }: DeleteRequest, putKey: string): boolean {
  return end === '' ? putKey === key : key <= putKey && putKey < end;
}
