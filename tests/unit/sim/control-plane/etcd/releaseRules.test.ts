/** Rules of etcd and etcdctl that differ by release, and the configuration file. */

import { expect, test } from 'vitest';
import {
  asksForHelp,
  formatHelp,
  listProgramCommands,
} from '../../../../../src/sim/clients/etcdctl/ctl/help';
import { formatRangeDeleteWarning } from '../../../../../src/sim/clients/etcdctl/ctl/rangeDelete';
import type { CtlCall } from '../../../../../src/sim/clients/etcdctl/ctl/types';
import { checkAccess } from '../../../../../src/sim/control-plane/etcd/server/accessChecks';
import { EMPTY_STORE } from '../../../../../src/sim/control-plane/etcd/server/database';
import type { ProgramLaunch } from '../../../../../src/sim/kube/component-base/program';
import {
  INVALID_AUTH_MANAGEMENT,
  PERMISSION_DENIED,
  USER_EMPTY,
} from '../../../../../src/sim/kube/etcd-api/errors';
import type { KvRequest } from '../../../../../src/sim/kube/etcd-api/requests';
import { readConfigFile } from '../../../../../src/sim/machines/programs/etcd/configFile';
import { applyAll, grant, put } from './stores';

/** Authentication is on, and the user ana, who has no role, has logged in. */
const STORE = applyAll([
  { op: 'authUserAdd', name: 'root', digest: 'pw' },
  { op: 'authGrantRole', user: 'root', role: 'root' },
  { op: 'authUserAdd', name: 'ana', digest: 'pw' },
  grant(7),
  put('secret', 'v', { lease: 7 }),
  { op: 'authEnable' },
  { op: 'authLogin', name: 'ana', digest: 'pw' },
]);
const [TOKEN = ''] = STORE.auth.tokens.keys();

/** The errors for a caller without a token, and for ana. */
const ERRORS = {
  anyone: [null, null],
  'any user': [USER_EMPTY, null],
  'a privileged user': [USER_EMPTY, PERMISSION_DENIED],
};

test.each([
  ['3.5.16', { op: 'snapshot' }, 'a privileged user'],
  ['3.5.16', { op: 'memberRemove' }, 'a privileged user'],
  ['3.5.16', { op: 'status' }, 'anyone'],
  ['3.6.0', { op: 'status' }, 'a privileged user'],
  ['3.6.12', { op: 'status' }, 'any user'],
  ['3.5.28', { op: 'moveLeader' }, 'a privileged user'],
  ['3.6.8', { op: 'compact' }, 'anyone'],
  ['3.6.9', { op: 'compact' }, 'a privileged user'],
  ['3.6.9', { op: 'members' }, 'a privileged user'],
  ['3.6.10', { op: 'members' }, 'any user'],
  ['3.6.8', { op: 'leases' }, 'anyone'],
  ['3.6.9', { op: 'leases' }, 'a privileged user'],
  ['3.6.9', { op: 'leaseTTL', id: 7, keys: false }, 'any user'],
  ['3.6.9', { op: 'leaseTTL', id: 7, keys: true }, 'a privileged user'],
] as const)('etcd %s allows %j to %s', (release, request, caller) => {
  const errors = [null, TOKEN].map((token) =>
    checkAccess(STORE, request as unknown as KvRequest, token, { release }),
  );
  expect(errors).toEqual(ERRORS[caller]);
});

test.each([
  ['3.5.8', 'b', 'b', INVALID_AUTH_MANAGEMENT],
  ['3.5.8', '', '', INVALID_AUTH_MANAGEMENT],
  ['3.5.8', 'b', 'c', null],
  ['3.5.8', 'b', '\0', null],
  ['3.5.7', 'b', 'a', null],
] as const)(
  'etcd %s checks that a permission from %j to %j covers a key',
  (release, key, end, error) => {
    const request: KvRequest = { op: 'authGrantPerm', role: 'dev', perm: 'READ', key, end };
    expect(checkAccess(EMPTY_STORE, request, null, { release })).toEqual(error);
  },
);

test.each([
  ['3.5', /^$/],
  ['3.5.5', /^$/],
  ['3.5.6', /^In etcd v3.6, the operation will be suspended/],
  ['3.6.0', /^Warning: Keys between "a" and "c" will be deleted/],
] as const)("etcdctl %s warns of a range's deletion with %s", (release, warning) => {
  const call = { does: 'request', implicitRanges: [{ key: 'a', end: 'c' }] } as unknown as CtlCall;
  expect(formatRangeDeleteWarning(call, release)).toMatch(warning);
});

test.each([
  ['etcdctl', '3.5.16', 'snapshot restore', true],
  ['etcdctl', '3.6.0', 'snapshot restore', false],
  ['etcdctl', '3.6.0', 'snapshot save', true],
  ['etcdutl', '3.6.0', 'snapshot status', true],
  ['etcdutl', '3.6.0', 'snapshot save', false],
] as const)('%s %s has the command %s: %s', (program, release, command, exists) => {
  expect(listProgramCommands(program, release).some(({ name }) => name.startsWith(command))).toBe(
    exists,
  );
});

test('help is printed without arguments, and only for a command that is named', () => {
  expect(
    [[], ['help'], ['get', '-h'], ['get', '--help'], ['get', 'help']].map(asksForHelp),
  ).toEqual([true, true, true, true, false]);
  expect(formatHelp('etcdctl', ['get'], '3.5')).toContain('--prefix');
  expect(formatHelp('etcdctl', ['get'], '3.5')).not.toContain('member add');
});

test('the configuration file takes certificates only from their sections, and skips unknown keys', () => {
  const text = `
name: a
data-dir: ''
colour: red
key-file: /ignored.key
client-transport-security: { cert-file: /client.crt }
peer-transport-security: { cert-file: /peer.crt, client-cert-auth: true }`;
  const launch = {
    cwd: '/',
    files: { '/etcd.yaml': { kind: 'file', text } },
  } as unknown as ProgramLaunch<unknown>;
  expect(readConfigFile('etcd.yaml', launch)).toEqual({
    name: 'a',
    'cert-file': '/client.crt',
    'peer-cert-file': '/peer.crt',
    'peer-client-cert-auth': 'true',
  });
});
