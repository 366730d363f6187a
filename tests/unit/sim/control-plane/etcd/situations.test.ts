/**
 * Situations that etcd operators have run into. Each scenario describes the real behavior at its
 * top and expects it.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runSimCommand } from '../../../../../src/cli/sim';

const FOLDER = 'tests/unit/sim/control-plane/etcd/situations';

async function runSim(text: string) {
  let output = '';
  const append = (chunk: string) => {
    output += chunk;
  };
  return [
    await runSimCommand(['-'], { out: append, err: append, readStdin: () => text }),
    output,
  ] as const;
}

test.each(readdirSync(FOLDER))('%s', async (file) => {
  const [code, output] = await runSim(readFileSync(`${FOLDER}/${file}`, 'utf8'));
  expect(code, output).toBe(0);
});

/** Runs the commands 100 ms apart and checks the output of the last one. */
async function expectLast(etcd: object, member: string, commands: string[], text: string) {
  const timeline = commands.map((command, i) => ({
    at: `${3000 + 100 * i}ms`,
    do: 'etcdctl',
    client: 'c1',
    member,
    command,
  }));
  const [code, output] = await runSim(
    JSON.stringify({
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'sibling', title: 'Sibling' },
      until: '6s',
      cluster: { etcd, clients: [{ name: 'c1' }] },
      timeline,
      expect: [{ path: 'clients.c1.last.text', equals: text }],
    }),
  );
  expect(code, output).toBe(0);
}

const REFUSED = 'etcdserver: rpc not supported for learner';
test.each([
  ['get a', REFUSED],
  ['lease grant 10', REFUSED],
  ['defrag', REFUSED],
  ['get a --consistency=s', ''],
])('a learner answers %s with "%s"', (command, text) =>
  expectLast({ members: 3, learners: ['l1'] }, 'l1', [command], text),
);

const LOCKED = [
  'user add root:pw',
  'user grant-role root root',
  'user add bob:pw',
  'lease grant 60 --id=1',
  'lease grant 60 --id=2',
  'put k v --lease=2',
  'auth enable',
];
test.each([
  ['lease revoke 1', 'lease 0000000000000001 revoked'],
  ['lease revoke 2', 'etcdserver: user name is empty'],
  ['lease revoke 2 --user bob:pw', 'etcdserver: permission denied'],
  ['lease revoke 2 --user root:pw', 'lease 0000000000000002 revoked'],
  ['compact 1 --user bob:pw', 'compacted revision 1'],
  ['defrag --user bob:pw', 'etcdserver: permission denied'],
])('with authentication enabled, %s prints "%s"', (command, text) =>
  expectLast({ members: 1 }, 'e1', [...LOCKED, command], text),
);

test('etcd 3.4 omits a deletion at the compacted revision from a watch', async () => {
  const text = readFileSync(`${FOLDER}/12-watch-from-compacted-delete.yaml`, 'utf8')
    .replace('members: 1', 'members: 1, preset: etcd-3.4')
    .replace('equals: 2', 'equals: 1');
  expect((await runSim(text))[0]).toBe(0);
});
