/**
 * Who may make the calls that name no key, once authentication is on. A member checks this when a
 * call arrives (v3rpc/maintenance.go, v3rpc/key.go, v3_server.go). Releases differ in it.
 */

import { checkPermission } from '../kv/auth';
import { findLease } from '../kv/leases';
import type { KvRequest, KvStore, LocalRequest } from '../kv/types';
import { createRangeRequest } from '../mvcc/keys';
import type { KeyInterval } from '../mvcc/types';
import { type EtcdRelease, hasEtcdChange } from '../release';
import { INVALID_AUTH_MANAGEMENT, type RpcError, USER_EMPTY } from './errors';

type Request = KvRequest | LocalRequest;
/** `login` means any user with a valid token. */
type Access = 'anyone' | 'login' | 'root';

function getRequiredAccess({ op }: Request, release: EtcdRelease): Access {
  const hasMoreAuthChecks = hasEtcdChange(release, 'etcdMoreAuthChecks');
  const maintenanceNeedsRoot = hasMoreAuthChecks || hasEtcdChange(release, 'etcdStatusNeedsRoot');
  switch (op) {
    case 'defrag':
    case 'snapshot':
    case 'memberAdd':
    case 'memberRemove':
    case 'memberPromote':
      return 'root';
    case 'status':
      if (hasEtcdChange(release, 'etcdStatusWithoutRoot')) return 'login';
      return maintenanceNeedsRoot ? 'root' : 'anyone';
    case 'moveLeader':
      return maintenanceNeedsRoot ? 'root' : 'anyone';
    case 'compact':
    case 'alarm':
      return hasMoreAuthChecks ? 'root' : 'anyone';
    case 'members':
    case 'alarms':
      if (hasEtcdChange(release, 'etcdListsWithoutRoot')) return 'login';
      return hasMoreAuthChecks ? 'root' : 'anyone';
    case 'leaseGrant':
    case 'leaseRevoke':
    case 'leaseTTL':
    case 'leases':
      return hasMoreAuthChecks ? 'login' : 'anyone';
    default:
      return 'anyone';
  }
}

/** Returns null if the call may go on. Permissions for keys are checked when it is served. */
export function checkAccess(
  store: KvStore,
  request: Request,
  token: string | null,
  release: EtcdRelease,
): RpcError | null {
  if (request.op === 'authGrantPerm' && isRejectedRange(request, release))
    return checkPermission(store, request, token) ?? INVALID_AUTH_MANAGEMENT;
  const access = store.auth.enabled ? getRequiredAccess(request, release) : 'anyone';
  if (access === 'anyone') return null;
  if (token === null) return USER_EMPTY;
  // Two stand-in requests test the caller: only root may defragment, and every user with a valid
  // token may ask for a lease.
  if (access === 'root') return checkPermission(store, { op: 'defrag' }, token);
  const errors = [
    checkPermission(store, { op: 'leaseGrant', id: 0, ttl: 0 }, token),
    ...listRevealedKeys(store, request).map((key) =>
      checkPermission(store, createRangeRequest({ key, end: '' }), token),
    ),
  ];
  return errors.find((error) => error !== null) ?? null;
}

/** A permission must cover some key (auth/range_perm_cache.go, isValidPermissionRange). */
function isRejectedRange({ key, end }: KeyInterval, release: EtcdRelease): boolean {
  const isOneKeyOrOpenEnded = end === '' || end === '\0';
  const isEmpty = key === '' || (!isOneKeyOrOpenEnded && end <= key);
  return isEmpty && hasEtcdChange(release, 'etcdRejectsEmptyPermission');
}

/** A user sees a lease only with permission to read its keys (checkLeaseLeases, checkLeaseTimeToLive). */
function listRevealedKeys(store: KvStore, request: Request): string[] {
  if (request.op === 'leases')
    return [...store.leases.values()].flatMap(({ keys }) => [...keys.keys()]);
  if (request.op !== 'leaseTTL' || !request.keys) return [];
  return [...(findLease(store, request.id)?.keys.keys() ?? [])];
}
