/** Converts the operations of the etcd-kv vectors to simulated etcd requests. */

import { hashPassword } from '../../../../src/sim/control-plane/etcd/kv/passwordDigest';
import { toPrefixInterval } from '../../../../src/sim/kube/etcd-api/keys';
import type {
  KvRequest,
  LocalRequest,
  Permission,
} from '../../../../src/sim/kube/etcd-api/requests';
import type { Compare, KeyInterval, TxnOp } from '../../../../src/sim/kube/etcd-api/types';

/** An operation as the vectors write it; see their README. */
export interface VectorOp {
  readonly op: string;
  readonly [field: string]: unknown;
}

export function toKvRequest(op: VectorOp): KvRequest | LocalRequest {
  switch (op.op) {
    case 'put':
    case 'range':
    case 'delete':
    case 'txn':
      return toTxnOp(op);
    case 'compact':
      return { op: 'compact', rev: asNumber(op.rev) };
    case 'leaseGrant':
      return { op: 'leaseGrant', id: asNumber(op.id), ttl: asNumber(op.ttl) };
    case 'leaseRevoke':
    case 'leaseKeepAlive':
      return { op: op.op, id: asNumber(op.id) };
    case 'leaseTTL':
      return { op: 'leaseTTL', id: asNumber(op.id), keys: op.keys === true };
    case 'leases':
    case 'alarms':
    case 'defrag':
    case 'authEnable':
      return { op: op.op };
    case 'disarmAll':
      return { op: 'alarm', action: 'DEACTIVATE', member: '' };
    case 'watch':
    case 'watchOpen':
      return {
        op: 'watch',
        ...toInterval(op),
        startRev: asNumber(op.startRev),
        prevKv: op.prevKv === true,
        filters: (op.filters ?? []) as ('NOPUT' | 'NODELETE')[],
      };
    case 'authUserAdd':
      return { op: op.op, name: asString(op.name), digest: hashPassword(asString(op.password)) };
    case 'authLogin':
      return { op: op.op, name: asString(op.name), digest: hashPassword(asString(op.password)) };
    case 'authRoleAdd':
      return { op: op.op, name: asString(op.name) };
    case 'authGrantRole':
      return { op: op.op, user: asString(op.user), role: asString(op.role) };
    case 'authGrantPerm':
      return {
        op: op.op,
        role: asString(op.role),
        perm: (op.perm ?? 'READ') as Permission['perm'],
        ...toInterval(op),
      };
    default:
      throw new Error(`an operation that the README does not list: ${op.op}`);
  }
}

function toTxnOp(op: VectorOp): TxnOp {
  switch (op.op) {
    case 'put':
      return {
        op: 'put',
        key: asString(op.key),
        value: op.bigValue === undefined ? asString(op.value) : 'x'.repeat(asNumber(op.bigValue)),
        lease: asNumber(op.lease),
        prevKv: op.prevKv === true,
        ignoreValue: op.ignoreValue === true,
        ignoreLease: op.ignoreLease === true,
      };
    case 'range':
      return {
        op: 'range',
        ...toInterval(op),
        limit: asNumber(op.limit),
        rev: asNumber(op.rev),
        serializable: op.serializable === true,
        keysOnly: op.keysOnly === true,
        countOnly: op.countOnly === true,
        sortTarget: (op.sortTarget ?? 'KEY') as 'KEY',
        sortOrder: (op.sortOrder ?? 'NONE') as 'NONE',
        minMod: asNumber(op.minMod),
        maxMod: asNumber(op.maxMod),
        minCreate: asNumber(op.minCreate),
        maxCreate: asNumber(op.maxCreate),
      };
    case 'delete':
      return { op: 'delete', ...toInterval(op), prevKv: op.prevKv === true };
    case 'txn':
      return {
        op: 'txn',
        compare: ((op.compare ?? []) as VectorOp[]).map(toCompare),
        success: ((op.success ?? []) as VectorOp[]).map(toTxnOp),
        failure: ((op.failure ?? []) as VectorOp[]).map(toTxnOp),
      };
    default:
      throw new Error(`no operation of a transaction: ${op.op}`);
  }
}

/** An omitted field has protobuf's default. */
function toCompare(compare: VectorOp): Compare {
  const target = (compare.target ?? 'VERSION') as Compare['target'];
  return {
    ...toInterval(compare),
    target,
    result: (compare.result ?? 'EQUAL') as Compare['result'],
    value: target === 'VALUE' ? asString(compare.value) : asNumber(compare.value),
  };
}

function toInterval(op: Readonly<Record<string, unknown>>): KeyInterval {
  const key = asString(op.key);
  if (op.prefix === true) return toPrefixInterval(key);
  if (op.fromKey === true) return { key, end: '\0' };
  return { key, end: asString(op.rangeEnd) };
}

function asString(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

/** The JSON gateway writes 64-bit numbers as strings. */
function asNumber(value: unknown): number {
  return Number(value ?? 0);
}
