/** etcd's users, roles and permission checks. */

import { sha256Hex } from '../../../base/kernel/sha256';
import { SortedMap } from '../../../base/kernel/sortedMap';
import {
  AUTH_FAILED,
  AUTH_NOT_ENABLED,
  INVALID_AUTH_MANAGEMENT,
  INVALID_TOKEN,
  PERMISSION_DENIED,
  PERMISSION_NOT_GRANTED,
  ROLE_EMPTY,
  ROLE_EXISTS,
  ROLE_NOT_FOUND,
  ROLE_NOT_GRANTED,
  ROOT_ROLE_MISSING,
  ROOT_USER_MISSING,
  type RpcError,
  USER_EMPTY,
  USER_EXISTS,
  USER_NOT_FOUND,
} from '../../../kube/etcd-api/errors';
import type {
  AuthInfo,
  AuthRequest,
  AuthState,
  AuthUser,
  KvRequest,
  KvStore,
  LocalRequest,
  Permission,
} from '../../../kube/etcd-api/requests';
import type { KeyInterval, TxnOp } from '../../../kube/etcd-api/types';
import { findLease } from './leases';

const ROOT = 'root';

type AuthResult =
  | { readonly auth: AuthState; readonly token?: string; readonly facts?: AuthInfo }
  | RpcError;

function withChange(auth: AuthState, change: Partial<AuthState>): AuthResult {
  return { auth: { ...auth, revision: auth.revision + 1, ...change } };
}

/**
 * Applies a change to users and roles, a query about them, or a login. All of them go through the
 * log (auth/store.go).
 */
export function applyAuth(auth: AuthState, request: AuthRequest): AuthResult {
  const commit = (change: Partial<AuthState>) => withChange(auth, change);
  switch (request.op) {
    case 'authEnable': {
      const root = auth.users.get(ROOT);
      if (root === undefined) return ROOT_USER_MISSING;
      if (!root.roles.includes(ROOT)) return ROOT_ROLE_MISSING;
      return auth.enabled ? { auth } : { auth: { ...auth, enabled: true } };
    }
    case 'authDisable':
      return auth.enabled ? commit({ enabled: false, tokens: SortedMap.of() }) : { auth };
    case 'authUserAdd': {
      const { name, digest } = request;
      if (name === '') return USER_EMPTY;
      if (auth.users.has(name)) return USER_EXISTS;
      return commit({ users: auth.users.with(name, { digest, roles: [] }) });
    }
    case 'authRoleAdd':
      if (request.name === '') return ROLE_EMPTY;
      if (auth.roles.has(request.name)) return ROLE_EXISTS;
      return commit({ roles: auth.roles.with(request.name, []) });
    case 'authGrantRole': {
      const user = auth.users.get(request.user);
      if (user === undefined) return USER_NOT_FOUND;
      if (request.role !== ROOT && !auth.roles.has(request.role)) return ROLE_NOT_FOUND;
      const roles = [...new Set([...user.roles, request.role])].sort();
      return commit({ users: auth.users.with(request.user, { ...user, roles }) });
    }
    case 'authGrantPerm': {
      const { role, op: _op, ...permission } = request;
      const permissions = auth.roles.get(role);
      if (permissions === undefined) return ROLE_NOT_FOUND;
      const others = permissions.filter(
        ({ key, end }) => key !== request.key || end !== request.end,
      );
      return commit({ roles: auth.roles.with(role, [...others, permission]) });
    }
    case 'authLogin':
      return login(auth, request);
    default:
      return applyAuthQuery(auth, request) ?? applyAuthRemoval(auth, request);
  }
}

/** Returns null if the request is not a query. */
function applyAuthQuery(auth: AuthState, request: AuthRequest): AuthResult | null {
  switch (request.op) {
    case 'authStatus':
      return { auth, facts: { enabled: auth.enabled, authRevision: auth.revision } };
    case 'authUsers':
      return { auth, facts: { users: [...auth.users.keys()] } };
    case 'authRoles':
      return { auth, facts: { roles: [...auth.roles.keys()] } };
    case 'authUserGet': {
      const user = auth.users.get(request.name);
      return user === undefined ? USER_NOT_FOUND : { auth, facts: { roles: user.roles } };
    }
    case 'authRoleGet': {
      const permissions = auth.roles.get(request.name);
      if (permissions === undefined) return ROLE_NOT_FOUND;
      return { auth, facts: { perm: permissions.toSorted((a, b) => (a.key < b.key ? -1 : 1)) } };
    }
    default:
      return null;
  }
}

/**
 * While authentication is enabled, the root user and role are protected, because only root can
 * disable it.
 */
function applyAuthRemoval(auth: AuthState, request: AuthRequest): AuthResult {
  const { users, roles, tokens, enabled } = auth;
  if (request.op === 'authRevokePerm') {
    const permissions = roles.get(request.role);
    if (permissions === undefined) return ROLE_NOT_FOUND;
    const remaining = permissions.filter(
      ({ key, end }) => key !== request.key || end !== request.end,
    );
    if (remaining.length === permissions.length) return PERMISSION_NOT_GRANTED;
    return withChange(auth, { roles: roles.with(request.role, remaining) });
  }
  if (request.op === 'authRevokeRole') {
    if (enabled && request.user === ROOT && request.role === ROOT) return INVALID_AUTH_MANAGEMENT;
    const user = users.get(request.user);
    if (user === undefined) return USER_NOT_FOUND;
    if (!user.roles.includes(request.role)) return ROLE_NOT_GRANTED;
    return withChange(auth, { users: users.with(request.user, withoutRole(user, request.role)) });
  }
  // Only the two deletions are left.
  const { op, name } = request as AuthRequest & { readonly name: string };
  if (enabled && name === ROOT) return INVALID_AUTH_MANAGEMENT;
  if (op === 'authUserDelete') {
    const updatedTokens = SortedMap.of(
      [...tokens].map(([token, owner]) => [token, owner === name ? '' : owner]),
    );
    return users.has(name)
      ? withChange(auth, { users: users.without(name), tokens: updatedTokens })
      : USER_NOT_FOUND;
  }
  if (!roles.has(name)) return ROLE_NOT_FOUND;
  const updatedUsers = SortedMap.of(
    [...users].map(([userName, user]) => [userName, withoutRole(user, name)]),
  );
  return withChange(auth, { roles: roles.without(name), users: updatedUsers });
}

function withoutRole(user: AuthUser, role: string): AuthUser {
  return { ...user, roles: user.roles.filter((name) => name !== role) };
}

function login(
  auth: AuthState,
  { name, digest }: Extract<AuthRequest, { op: 'authLogin' }>,
): { readonly auth: AuthState; readonly token: string } | RpcError {
  if (!auth.enabled) return AUTH_NOT_ENABLED;
  if (auth.users.get(name)?.digest !== digest) return AUTH_FAILED;
  // etcd's simple tokens are 16 random letters and the index of the entry.
  const token = `${sha256Hex(`${name} ${auth.tokens.size}`).slice(0, 16)}.${auth.tokens.size + 1}`;
  return { auth: { ...auth, tokens: auth.tokens.with(token, name) }, token };
}

/**
 * Returns the error for a request that the token's user may not make, or null (etcdserver
 * apply_auth.go).
 */
export function checkPermission(
  store: KvStore,
  request: AuthorizedRequest,
  token: string | null,
): RpcError | null {
  const { auth } = store;
  if (!auth.enabled || UNCHECKED_OPS.includes(request.op)) return null;
  // Revoking a lease deletes its keys (checkLeasePuts).
  const leasedKeys =
    request.op === 'leaseRevoke' ? [...(findLease(store, request.id)?.keys.keys() ?? [])] : [];
  // A transaction is checked key by key, so an empty one passes (checkTxnAuth).
  const allowsAnonymous =
    request.op === 'txn'
      ? [request.compare, request.success, request.failure].every(({ length }) => length === 0)
      : ANONYMOUS_OPS.includes(request.op) && leasedKeys.length === 0;
  if (token === null) return allowsAnonymous ? null : USER_EMPTY;
  const name = auth.tokens.get(token);
  if (!name) return INVALID_TOKEN;
  const user = auth.users.get(name);
  if (user === undefined) return PERMISSION_DENIED;
  if (allowsAnonymous || user.roles.includes(ROOT)) return null;
  if (request.op === 'authUserGet' && request.name === name) return null;
  if (request.op === 'authRoleGet' && user.roles.includes(request.name)) return null;
  const permissions = user.roles.flatMap((role) => auth.roles.get(role) ?? []);
  const isAllowed =
    request.op === 'leaseRevoke'
      ? leasedKeys.every((key) => coversInterval(permissions, 'WRITE', { key, end: '' }))
      : isPermitted(permissions, request);
  return isAllowed ? null : PERMISSION_DENIED;
}

type AuthorizedRequest = KvRequest | LocalRequest;
const UNCHECKED_OPS: readonly AuthorizedRequest['op'][] = ['authLogin', 'alarm', 'publish'];
/** These operations need no login unless they affect keys. */
const ANONYMOUS_OPS: readonly AuthorizedRequest['op'][] = ['compact', 'leaseGrant', 'leaseRevoke'];

function isPermitted(permissions: readonly Permission[], request: AuthorizedRequest): boolean {
  switch (request.op) {
    case 'range':
      return coversInterval(permissions, 'READ', request);
    case 'put':
      return (
        coversInterval(permissions, 'WRITE', { key: request.key, end: '' }) &&
        (!request.prevKv || coversInterval(permissions, 'READ', { key: request.key, end: '' }))
      );
    case 'delete':
      return (
        coversInterval(permissions, 'WRITE', request) &&
        (!request.prevKv || coversInterval(permissions, 'READ', request))
      );
    case 'txn':
      return (
        request.compare.every((compare) => coversInterval(permissions, 'READ', compare)) &&
        [...request.success, ...request.failure].every((op: TxnOp) => isPermitted(permissions, op))
      );
    default:
      // Users, roles, members, snapshots and defragmentation require root (v3rpc, isAdmin).
      return false;
  }
}

/** Whether permissions cover an interval; several may cover it together (auth/range_perm_cache.go). */
function coversInterval(
  permissions: readonly Permission[],
  needed: 'READ' | 'WRITE',
  interval: KeyInterval,
): boolean {
  const applicable = permissions.filter(({ perm }) => perm === 'READWRITE' || perm === needed);
  // An empty range needs a permission for its start.
  const bounds = toBounds(interval);
  const target = bounds.to > bounds.from ? bounds : toBounds({ key: interval.key, end: '' });
  let reached = target.from;
  for (;;) {
    const next = applicable
      .map(toBounds)
      .filter(({ from, to }) => from <= reached && to > reached)
      .reduce((furthest, { to }) => maxKey(furthest, to), reached);
    if (next >= target.to) return true;
    if (next === reached) return false;
    reached = next;
  }
}

function maxKey(a: string, b: string): string {
  return b > a ? b : a;
}

/** Converts to half-open bounds. An open end becomes a string above every key. */
function toBounds({ key, end }: KeyInterval): { readonly from: string; readonly to: string } {
  return { from: key, to: end === '' ? `${key}\0` : end === '\0' ? '\uffff' : end };
}
