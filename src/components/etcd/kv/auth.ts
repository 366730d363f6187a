import { sha256Hex } from '../../../kernel/sha256';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Interval, TxnOp } from '../mvcc/types';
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
} from '../sim/errors';
import { leaseOf } from './leases';
import type {
  Auth,
  AuthFacts,
  AuthRequest,
  AuthUser,
  KvRequest,
  LocalRequest,
  Permission,
  Store,
} from './types';

const ROOT = 'root';

type Outcome =
  | { readonly auth: Auth; readonly token?: string; readonly facts?: AuthFacts }
  | RpcError;

function withChange(auth: Auth, change: Partial<Auth>): Outcome {
  return { auth: { ...auth, revision: auth.revision + 1, ...change } };
}

/** Applies a change of users and roles, a question about them, or a login: all go through the log (auth/store.go). */
export function applyAuth(auth: Auth, request: AuthRequest): Outcome {
  const changed = (change: Partial<Auth>) => withChange(auth, change);
  switch (request.op) {
    case 'authEnable': {
      const root = auth.users.get(ROOT);
      if (root === undefined) return ROOT_USER_MISSING;
      if (!root.roles.includes(ROOT)) return ROOT_ROLE_MISSING;
      return auth.enabled ? { auth } : { auth: { ...auth, enabled: true } };
    }
    case 'authDisable':
      return auth.enabled ? changed({ enabled: false, tokens: SortedMap.of() }) : { auth };
    case 'authUserAdd': {
      const { name, digest } = request;
      if (name === '') return USER_EMPTY;
      if (auth.users.has(name)) return USER_EXISTS;
      return changed({ users: auth.users.with(name, { digest, roles: [] }) });
    }
    case 'authRoleAdd':
      if (request.name === '') return ROLE_EMPTY;
      if (auth.roles.has(request.name)) return ROLE_EXISTS;
      return changed({ roles: auth.roles.with(request.name, []) });
    case 'authGrantRole': {
      const user = auth.users.get(request.user);
      if (user === undefined) return USER_NOT_FOUND;
      if (request.role !== ROOT && !auth.roles.has(request.role)) return ROLE_NOT_FOUND;
      const roles = [...new Set([...user.roles, request.role])].sort();
      return changed({ users: auth.users.with(request.user, { ...user, roles }) });
    }
    case 'authGrantPerm': {
      const { role, op: _op, ...permission } = request;
      const held = auth.roles.get(role);
      if (held === undefined) return ROLE_NOT_FOUND;
      const others = held.filter(({ key, end }) => key !== request.key || end !== request.end);
      return changed({ roles: auth.roles.with(role, [...others, permission]) });
    }
    case 'authLogin':
      return login(auth, request);
    default:
      return asked(auth, request) ?? takenAway(auth, request);
  }
}

/** null = it is no question. */
function asked(auth: Auth, request: AuthRequest): Outcome | null {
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
      const held = auth.roles.get(request.name);
      if (held === undefined) return ROLE_NOT_FOUND;
      return { auth, facts: { perm: held.toSorted((a, b) => (a.key < b.key ? -1 : 1)) } };
    }
    default:
      return null;
  }
}

/** While authentication is on, nothing may be taken from root: nobody could switch it off again. */
function takenAway(auth: Auth, request: AuthRequest): Outcome {
  const { users, roles, tokens, enabled } = auth;
  if (request.op === 'authRevokePerm') {
    const held = roles.get(request.role);
    if (held === undefined) return ROLE_NOT_FOUND;
    const left = held.filter(({ key, end }) => key !== request.key || end !== request.end);
    if (left.length === held.length) return PERMISSION_NOT_GRANTED;
    return withChange(auth, { roles: roles.with(request.role, left) });
  }
  if (request.op === 'authRevokeRole') {
    if (enabled && request.user === ROOT && request.role === ROOT) return INVALID_AUTH_MANAGEMENT;
    const user = users.get(request.user);
    if (user === undefined) return USER_NOT_FOUND;
    if (!user.roles.includes(request.role)) return ROLE_NOT_GRANTED;
    return withChange(auth, { users: users.with(request.user, without(user, request.role)) });
  }
  // Only the two deletions are left.
  const { op, name } = request as AuthRequest & { readonly name: string };
  if (enabled && name === ROOT) return INVALID_AUTH_MANAGEMENT;
  if (op === 'authUserDelete') {
    const others = SortedMap.of([...tokens].map(([token, of]) => [token, of === name ? '' : of]));
    return users.has(name)
      ? withChange(auth, { users: users.without(name), tokens: others })
      : USER_NOT_FOUND;
  }
  if (!roles.has(name)) return ROLE_NOT_FOUND;
  const bereft = SortedMap.of([...users].map(([each, user]) => [each, without(user, name)]));
  return withChange(auth, { roles: roles.without(name), users: bereft });
}

function without(user: AuthUser, role: string): AuthUser {
  return { ...user, roles: user.roles.filter((held) => held !== role) };
}

function login(
  auth: Auth,
  { name, digest }: Extract<AuthRequest, { op: 'authLogin' }>,
): { readonly auth: Auth; readonly token: string } | RpcError {
  if (!auth.enabled) return AUTH_NOT_ENABLED;
  if (auth.users.get(name)?.digest !== digest) return AUTH_FAILED;
  // etcd's simple tokens are 16 random letters and the index of the entry.
  const token = `${sha256Hex(`${name} ${auth.tokens.size}`).slice(0, 16)}.${auth.tokens.size + 1}`;
  return { auth: { ...auth, tokens: auth.tokens.with(token, name) }, token };
}

/** Why whoever holds a token may not do this; null = he may (etcdserver apply_auth.go). */
export function permissionError(
  store: Store,
  request: Judged,
  token: string | null,
): RpcError | null {
  const { auth } = store;
  if (!auth.enabled || UNJUDGED.includes(request.op)) return null;
  // Revoking a lease deletes its keys (checkLeasePuts).
  const leased =
    request.op === 'leaseRevoke' ? [...(leaseOf(store, request.id)?.keys.keys() ?? [])] : [];
  const isOpen = OPEN.includes(request.op) && leased.length === 0;
  if (token === null) return isOpen ? null : USER_EMPTY;
  const name = auth.tokens.get(token);
  if (!name) return INVALID_TOKEN;
  const user = auth.users.get(name);
  if (user === undefined) return PERMISSION_DENIED;
  if (isOpen || user.roles.includes(ROOT)) return null;
  if (request.op === 'authUserGet' && request.name === name) return null;
  if (request.op === 'authRoleGet' && user.roles.includes(request.name)) return null;
  const held = user.roles.flatMap((role) => auth.roles.get(role) ?? []);
  const may =
    request.op === 'leaseRevoke'
      ? leased.every((key) => holds(held, 'WRITE', { key, end: '' }))
      : mayDo(held, request);
  return may ? null : PERMISSION_DENIED;
}

type Judged = KvRequest | LocalRequest;
const UNJUDGED: readonly Judged['op'][] = ['authLogin', 'alarm', 'publish'];
/** Nobody has to log in for these, unless they touch keys. */
const OPEN: readonly Judged['op'][] = ['compact', 'leaseGrant', 'leaseRevoke'];

function mayDo(held: readonly Permission[], request: Judged): boolean {
  switch (request.op) {
    case 'range':
      return holds(held, 'READ', request);
    case 'put':
      return (
        holds(held, 'WRITE', { key: request.key, end: '' }) &&
        (!request.prevKv || holds(held, 'READ', { key: request.key, end: '' }))
      );
    case 'delete':
      return holds(held, 'WRITE', request) && (!request.prevKv || holds(held, 'READ', request));
    case 'txn':
      return (
        request.compare.every((compare) => holds(held, 'READ', compare)) &&
        [...request.success, ...request.failure].every((op: TxnOp) => mayDo(held, op))
      );
    default:
      // Users, roles, members, snapshots and defragmentation are for root (v3rpc, isAdmin).
      return false;
  }
}

/** Whether permissions cover an interval; several may cover it together (auth/range_perm_cache.go). */
function holds(held: readonly Permission[], needed: 'READ' | 'WRITE', interval: Interval): boolean {
  const able = held.filter(({ perm }) => perm === 'READWRITE' || perm === needed);
  const wanted = bounds(interval);
  let reached = wanted.from;
  for (;;) {
    const next = able
      .map(bounds)
      .filter(({ from, to }) => from <= reached && to > reached)
      .reduce((furthest, { to }) => later(furthest, to), reached);
    if (next >= wanted.to) return true;
    if (next === reached) return false;
    reached = next;
  }
}

function later(one: string, other: string): string {
  return other > one ? other : one;
}

/** Half-open; nothing is above the end of everything. */
function bounds({ key, end }: Interval): { readonly from: string; readonly to: string } {
  return { from: key, to: end === '' ? `${key}\0` : end === '\0' ? '\uffff' : end };
}
