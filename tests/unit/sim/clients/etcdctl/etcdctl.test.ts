import { describe, expect, test } from 'vitest';
import { parseCtl } from '../../../../../src/sim/clients/etcdctl/ctl/parseCtl';
import { runEtcdScenario } from '../../../../support/etcdScenario';

/**
 * Runs etcdctl commands given as [time, client, command]. `more` holds other timeline entries in
 * scenario syntax.
 */
function runCommands(lines: readonly (readonly [string, string, string])[], more: object[] = []) {
  const typed = lines.map(([at, client, command]) => ({
    at,
    do: 'etcdctl',
    client,
    member: 'e2',
    command,
  }));
  const timeline = [{ when: { leader: 'any' }, do: 'transfer', to: 'e1' }, ...typed, ...more];
  const run = runEtcdScenario({ until: '24s', timeline });
  return { ...run, outputs: run.outputs.map(({ text }) => text), labels: run.labels() };
}

const AUTH = [
  ['3s', 'c1', 'user add root:secret'],
  ['3500ms', 'c1', 'user grant-role root root'],
  ['4s', 'c1', 'role add reader'],
  ['4200ms', 'c1', 'role grant-permission reader read /app --prefix'],
  ['4400ms', 'c1', 'user add ann:pass:word'],
  ['4600ms', 'c1', 'user grant-role ann reader'],
  ['5s', 'c1', 'auth enable'],
] as const;

test.each([
  ['3.4.16', 'etcdserver: permission denied'],
  ['3.4.22', 'etcdserver: user name is empty'],
  ['3.5.5', 'etcdserver: permission denied'],
  [undefined, 'etcdserver: user name is empty'],
])('etcd %s cancels a watch without a login with "%s"', (etcdVersion, reason) => {
  const timeline = [...AUTH, ['6s', 'c2', 'watch a']].map(([at, client, command]) => ({
    at,
    do: 'etcdctl',
    client,
    member: 'e2',
    command,
  }));
  const { findNotes } = runEtcdScenario({ until: '7s', timeline, etcdVersion });
  expect(findNotes('watched').at(-1)?.data.error).toContain(reason);
});

describe('--user', () => {
  test.each([
    ['its right password', '--user root:secret put /app/x 1', 'OK'],
    ['the password in a flag of its own', 'put /app/x 1 --user=root --password secret', 'OK'],
    ['a password with a colon in it', 'get /app --prefix --user ann:pass:word', ''],
    [
      'a wrong password',
      '--user root:guess put /app/x 1',
      'etcdserver: authentication failed, invalid user ID or password',
    ],
    [
      'nobody of that name',
      '--user eve:secret put /app/x 1',
      'etcdserver: authentication failed, invalid user ID or password',
    ],
    ['too few rights', '--user ann:pass:word put /app/x 1', 'etcdserver: permission denied'],
    ['no name at all', 'put /app/x 1', 'etcdserver: user name is empty'],
  ])('with %s', (_what, line, text) => {
    const { outputs, outcome } = runCommands([...AUTH, ['6s', 'c2', line]]);
    expect(outputs.at(-1)).toBe(text);
    expect(outcome.clients.c2).toMatchObject(
      text === 'OK' || text === '' ? { ok: 1, failed: 0 } : { ok: 0, failed: 1 },
    );
    expect(outcome.etcd.members.e3?.keys).toEqual(text === 'OK' ? { '/app/x': '1' } : {});
  });

  test('is ignored when authentication is not enabled', () => {
    expect(runCommands([['3s', 'c1', '--user ann:pw put x 1']]).outputs).toEqual(['OK']);
  });

  test('applies to a whole transaction, and the password never enters the Raft log', () => {
    const line = 'txn --user root:secret\nmod("x") = "0"\n\nput x 1\n\nget x';
    const { outputs, findNotes } = runCommands([...AUTH, ['6s', 'c2', line]]);
    expect(outputs.at(-1)).toBe('SUCCESS\n\nOK');
    expect(JSON.stringify(findNotes('append'))).not.toContain('secret');
  });

  test.each([
    ['get x --user', 'flag needs an argument: --user'],
    ['get x --user ann', 'there is nobody to type a password'],
    ['lease keep-alive 7b --user ann:pw', 'there is no --user for this command here'],
    ['member list --usr ann:pw', 'unknown flag: --usr'],
    ['txn\n\nput x 1 --user ann:pw', 'invalid txn request: put x 1 --user ann:pw'],
  ])('refuses %j', (line, message) => {
    expect(parseCtl(line)).toMatchObject({ problem: message });
  });
});

const LEASE = [
  ['3s', 'c1', 'lease grant 6 --id=7b'],
  ['3200ms', 'c1', 'put /app/x 1 --lease=7b'],
  ['3400ms', 'c1', 'lease keep-alive 7b'],
] as const;

describe('a client that is killed', () => {
  test('stops renewing its lease, so its keys are deleted', () => {
    const quit = { at: '9s', do: 'quit', client: 'c1' };
    const { findNotes, outcome } = runCommands(LEASE, [quit]);
    const last = findNotes('renewed').at(-1)?.at ?? 0;
    expect(last).toBeGreaterThan(6_900_000);
    expect(last).toBeLessThan(9_100_000);
    const gone = findNotes('leaseEnded').find(({ about }) => about === 'e1');
    expect(gone?.data).toEqual({ lease: '7b', because: 'expired', revision: 3, keys: 1 });
    expect(gone?.at).toBeGreaterThan(last + 6_000_000);
    expect(gone?.at).toBeLessThan(last + 6_700_000);
    expect(outcome.etcd.members.e3?.keys).toEqual({});
    expect(runCommands(LEASE).outcome.etcd.members.e3?.keys).toEqual({ '/app/x': '1' });
  });

  test('receives no responses, and its watch is closed at the member', () => {
    const cut = { at: '4s', do: 'partition', groups: [['e2'], ['e1', 'e3']] };
    const { outcome, labels } = runCommands(
      [
        ['3s', 'c1', 'watch /app --prefix'],
        ['4100ms', 'c1', 'put /app/x 1'],
        ['4100ms', 'c1', 'get /app/x'],
      ],
      [cut, { at: '5s', do: 'quit', client: 'c1' }],
    );
    expect(outcome.clients.c1).toMatchObject({ unknown: 1, failed: 1, waiting: 0 });
    expect(outcome.clients.c1?.watches?.['1']?.state).toBe('canceled');
    expect(labels).toContain('kill c1');
    expect(labels).toContain('c1→e2 connection closed');
  });
});

test('store operations get readable labels on the timeline', () => {
  const { labels, findNotes } = runCommands(
    [
      ...LEASE,
      ['4s', 'c2', 'watch /app --prefix --rev=2'],
      [
        '5s',
        'c2',
        'txn\nmod("/app/x") = "2"\n\nput /app/x 2 --lease=7b\nput /app/y 1\n\nget /app/x',
      ],
      ['6s', 'c2', 'compact 3'],
      ['7s', 'c2', 'watch /app --prefix --rev=2'],
      ['8s', 'c2', 'defrag'],
      ['9s', 'c2', 'alarm disarm'],
    ],
    [
      { at: '10s', do: 'quit', client: 'c1' },
      { at: '11s', do: 'crash', target: 'e1' },
    ],
  );
  for (const expectedLabel of [
    'etcdctl lease grant 6 --id=7b',
    /^e1 commit \d+, lease 7b for 6 s$/,
    /^e1 commit \d+, revision 2$/,
    'e2→c2 watch created at revision 2',
    'c2 hears PUT /app/x at 2',
    /^e1 commit \d+, txn then, revision 3$/,
    'c2 hears 2 changes, 3',
    /^e1 commit \d+, compacted at 3$/,
    'c2 watch canceled: etcdserver: mvcc: required revision has been compacted',
    'e2 defragments for 20 ms',
    'e2 defragmented',
    /^e1 commit \d+, alarm NOSPACE off$/,
    /^e[23] leader, term \d, 1 lease renewed and 1 s longer$/,
    /^e[23]: lease 7b is over$/,
    /^e[23] commit \d+, lease 7b expired, 1 key deleted, revision 4$/,
    'c2 hears DELETE /app/x at 4',
  ])
    expect(labels).toContainEqual(
      typeof expectedLabel === 'string' ? expectedLabel : expect.stringMatching(expectedLabel),
    );
  expect(labels.join('\n')).not.toMatch(/Msg(Watch|Lease)|undefined|\[object/);
  expect(findNotes('stored').filter(({ about }) => about === 'e3')).toHaveLength(4);
});

test('etcdctl rejects unquoted shell syntax in an argument', () => {
  for (const line of ['del /foo >/dev/null', 'watch a &', 'get a | wc -l', 'put a $(date)'])
    expect(parseCtl(line)).toMatchObject({ problem: expect.stringContaining('shell syntax') });
  expect(parseCtl("put a '>b'")).toMatchObject({ kv: { value: '>b' } });
});

test('etcdctl rejects an endpoint with another port', () => {
  for (const endpoint of ['e1:2380', 'http://e1:23790', 'https://e1:2380'])
    expect(parseCtl(`get a --endpoints=e2:2379,${endpoint}`)).toMatchObject({
      problem: `no member listens at ${endpoint}`,
    });
});

test('a watch with -w table ends at its first change', () => {
  const { findNotes } = runCommands([
    ['3s', 'c1', '-w table watch a'],
    ['4s', 'c2', 'put a 1'],
    ['5s', 'c2', 'put a 2'],
  ]);
  expect(findNotes('watched').map(({ data }) => data.error)).toEqual([
    'table not supported as output format',
  ]);
});

test('only an empty transaction needs no login', () => {
  const { outputs } = runCommands([
    ...AUTH,
    ['6s', 'c2', 'txn\n\n\n'],
    ['7s', 'c2', 'txn\n\nget a\n\n'],
  ]);
  expect(outputs.slice(-2)).toEqual(['SUCCESS', 'etcdserver: user name is empty']);
});

test.each([
  ["'' z", ''],
  ["'' --prefix", '\0'],
])('a permission for %s starts at the lowest key', (range, end) => {
  expect(parseCtl(`role grant-permission r read ${range}`)).toMatchObject({
    kv: { key: '\0', end },
  });
});
