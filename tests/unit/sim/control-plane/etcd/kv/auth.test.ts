/** Expected values follow etcd's guide to role-based access control, and auth/store.go. */

import { expect, test } from 'vitest';
import { applyCommand, applyRequest } from '../../../../../../src/sim/control-plane/etcd/kv/apply';
import { checkPermission } from '../../../../../../src/sim/control-plane/etcd/kv/auth';
import {
  AUTH_FAILED,
  AUTH_NOT_ENABLED,
  INVALID_AUTH_MANAGEMENT,
  INVALID_TOKEN,
  PERMISSION_DENIED,
  PERMISSION_NOT_GRANTED,
  ROLE_EXISTS,
  ROLE_NOT_FOUND,
  ROLE_NOT_GRANTED,
  ROOT_ROLE_MISSING,
  ROOT_USER_MISSING,
  type RpcError,
  USER_EMPTY,
  USER_EXISTS,
} from '../../../../../../src/sim/kube/etcd-api/errors';
import type { KvRequest, Permission } from '../../../../../../src/sim/kube/etcd-api/requests';
import { applyAll, del, grant, LIMITS, put, range, txn } from '../stores';

const permit = (perm: Permission['perm'], key: string, end = ''): KvRequest => ({
  op: 'authGrantPerm',
  role: 'dev',
  perm,
  key,
  end,
});
const login = (name: string, digest = 'pw'): KvRequest => ({ op: 'authLogin', name, digest });
const ROOT_USER: KvRequest = { op: 'authUserAdd', name: 'root', digest: 'pw' };
const DISABLE: KvRequest = { op: 'authDisable' };
const ENABLE: KvRequest = { op: 'authEnable' };
const store = applyAll([
  ROOT_USER,
  { op: 'authGrantRole', user: 'root', role: 'root' },
  { op: 'authUserAdd', name: 'ana', digest: 'pw' },
  { op: 'authRoleAdd', name: 'dev' },
  { op: 'authGrantRole', user: 'ana', role: 'dev' },
  permit('READ', 'a', 'c'),
  permit('READWRITE', 'c', 'e'),
  permit('WRITE', 'w'),
  grant(7),
  put('w', 'v', { lease: 7 }),
  ENABLE,
  login('ana'),
]);
const [token = ''] = store.auth.tokens.keys();
const REVOKE: KvRequest = { op: 'leaseRevoke', id: 7 };

test.each<[title: string, changes: KvRequest[], request: KvRequest, error: RpcError | null]>([
  ['read a range that two permissions cover together', [], range('a', 'e'), null],
  ['not read the end of a permitted range', [], range('e'), PERMISSION_DENIED],
  ['not read a range that is partly permitted', [], range('a', 'f'), PERMISSION_DENIED],
  ['not read across a gap', [permit('READ', 'f', 'h')], range('a', 'h'), PERMISSION_DENIED],
  ['read to the end with an open permission', [permit('READ', 'x', '\0')], range('y', '\0'), null],
  ['not write with a read permission', [], put('a'), PERMISSION_DENIED],
  ['not delete with a read permission', [], del('b', 'd'), PERMISSION_DENIED],
  ['not read with a write permission', [], range('w'), PERMISSION_DENIED],
  ['write the one permitted key', [], put('w'), null],
  ['not write a longer key', [], put('w1'), PERMISSION_DENIED],
  [
    'not see the previous value of a put without reading',
    [],
    put('w', 'v', { prevKv: true }),
    PERMISSION_DENIED,
  ],
  [
    'not see the previous value of a deletion without reading',
    [],
    del('w', '', true),
    PERMISSION_DENIED,
  ],
  [
    'not compare without reading',
    [],
    txn([], [], [{ key: 'w', end: '', target: 'MOD', result: 'EQUAL', value: 0 }]),
    PERMISSION_DENIED,
  ],
  ['not have a forbidden failure branch', [], txn([put('w')], [put('a')]), PERMISSION_DENIED],
  ['revoke a lease of writable keys', [], REVOKE, null],
  [
    'not revoke a lease that has another key too',
    [put('a', 'v', { lease: 7 })],
    REVOKE,
    PERMISSION_DENIED,
  ],
  ['get the own account', [], { op: 'authUserGet', name: 'ana' }, null],
  ["not get another's account", [], { op: 'authUserGet', name: 'root' }, PERMISSION_DENIED],
  ['get a role that is granted', [], { op: 'authRoleGet', name: 'dev' }, null],
  ['not get another role', [], { op: 'authRoleGet', name: 'root' }, PERMISSION_DENIED],
  ['not disable authentication', [], DISABLE, PERMISSION_DENIED],
  [
    'do anything with the root role',
    [{ op: 'authGrantRole', user: 'ana', role: 'root' }],
    DISABLE,
    null,
  ],
  ['not use a permission that was replaced', [permit('READ', 'w')], put('w'), PERMISSION_DENIED],
  [
    'still use a permission with the same start as a new one',
    [permit('READ', 'w', 'x')],
    put('w'),
    null,
  ],
  [
    'not use a revoked permission',
    [{ op: 'authRevokePerm', role: 'dev', key: 'w', end: '' }],
    put('w'),
    PERMISSION_DENIED,
  ],
  [
    'not use a revoked role',
    [{ op: 'authRevokeRole', user: 'ana', role: 'dev' }],
    put('w'),
    PERMISSION_DENIED,
  ],
  [
    'not use a new role with the name of a deleted one',
    [
      { op: 'authRoleDelete', name: 'dev' },
      { op: 'authRoleAdd', name: 'dev' },
      permit('WRITE', 'w'),
    ],
    put('w'),
    PERMISSION_DENIED,
  ],
  [
    'not use a token after being deleted',
    [{ op: 'authUserDelete', name: 'ana' }],
    put('w'),
    INVALID_TOKEN,
  ],
  [
    'not use a token from before authentication was disabled',
    [DISABLE, ENABLE],
    put('w'),
    INVALID_TOKEN,
  ],
])('a user may %s', (_, changes, request, error) => {
  expect(checkPermission(applyAll(changes, store), request, token)).toBe(error);
});

test.each<[title: string, changes: KvRequest[], request: KvRequest, error: RpcError | null]>([
  [
    'root cannot be deleted while authentication is on',
    [],
    { op: 'authUserDelete', name: 'root' },
    INVALID_AUTH_MANAGEMENT,
  ],
  [
    'root cannot lose its role then',
    [],
    { op: 'authRevokeRole', user: 'root', role: 'root' },
    INVALID_AUTH_MANAGEMENT,
  ],
  [
    'root can lose another role',
    [{ op: 'authGrantRole', user: 'root', role: 'dev' }],
    { op: 'authRevokeRole', user: 'root', role: 'dev' },
    null,
  ],
  [
    'enabling needs the root user',
    [DISABLE, { op: 'authUserDelete', name: 'root' }],
    ENABLE,
    ROOT_USER_MISSING,
  ],
  [
    'enabling needs the root role',
    [DISABLE, { op: 'authRevokeRole', user: 'root', role: 'root' }],
    ENABLE,
    ROOT_ROLE_MISSING,
  ],
  ['a user exists once', [], ROOT_USER, USER_EXISTS],
  ['a role exists once', [], { op: 'authRoleAdd', name: 'dev' }, ROLE_EXISTS],
  [
    'only an existing role is granted',
    [],
    { op: 'authGrantRole', user: 'ana', role: 'ops' },
    ROLE_NOT_FOUND,
  ],
  [
    'only a granted role is revoked',
    [],
    { op: 'authRevokeRole', user: 'ana', role: 'root' },
    ROLE_NOT_GRANTED,
  ],
  [
    'a permission is revoked by its exact range',
    [],
    { op: 'authRevokePerm', role: 'dev', key: 'a', end: '' },
    PERMISSION_NOT_GRANTED,
  ],
  ['a login needs the password', [], login('ana', 'other'), AUTH_FAILED],
  ['a login needs authentication to be on', [DISABLE], login('ana'), AUTH_NOT_ENABLED],
])('%s', (_, changes, request, error) => {
  expect(applyRequest(applyAll(changes, store), request, LIMITS).error).toBe(error);
});

test("a lease expires without a token, which a client's revocation needs", () => {
  const revokeFrom = (origin: string) =>
    applyCommand(store, { op: 'kv', kv: REVOKE, token: null, origin, request: '' }, LIMITS).error;
  expect([revokeFrom(''), revokeFrom('e1')]).toEqual([null, USER_EMPTY]);
});
