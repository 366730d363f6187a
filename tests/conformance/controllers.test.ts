import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { controllersDriver } from './drivers/controllers';

/**
 * Checks that the controllers driver can fail: it must reject a case whose expectation is altered.
 */
const readVectorFile = (name: string) =>
  JSON.parse(readFileSync(`tests/conformance/vectors/controllers/${name}.json`, 'utf8'));

test('a reconcile case fails when a controller does something else', () => {
  const document = readVectorFile('replicaset');
  const play = controllersDriver(document);
  const surplus = document.cases.find(({ name }: { name: string }) => /surplus/.test(name));
  const { then } = surplus;
  const others = [
    { ...then, deletes: ['Pod default/web-a'] },
    { ...then, creates: [{ kind: 'Pod', count: 1 }] },
    { ...then, events: [{ ...then.events[0], reason: 'SuccessfulCreate' }] },
    { ...then, objects: [{ ref: 'Pod default/web-a', has: { status: { phase: 'Pending' } } }] },
    { ...then, order: ['remove Pod web-a'] },
    { ...then, syncError: true },
    { ...then, absent: ['ReplicaSet default/web'] },
  ];
  const expected = Object.keys(surplus).find((name) => surplus[name] === then) ?? '';
  for (const other of others)
    expect(
      play?.({ ...surplus, [expected]: other }, document),
      JSON.stringify(other),
    ).not.toBeNull();
});

test('an invariant of the recorded runs fails when another order is expected', () => {
  const document = readVectorFile('recorded-traces-134');
  const rollout = document.invariants.find(({ id }: { id: string }) => id === 'rollout-4-25-25');
  const sequence = [...rollout.sequence].reverse();
  expect(controllersDriver(document)?.({ ...rollout, sequence }, document)).not.toBeNull();
});

const pod = (name: string, restartCount: number) => ({
  metadata: { name },
  spec: { initContainers: [{ name: 'side', restartPolicy: 'Always' }] },
  status: { phase: 'Running', initContainerStatuses: [{ name: 'side', restartCount }] },
});
const pods = [pod('a', 0), pod('b', 1), pod('c', 2)];
const names = (...all: string[]) => ({ names: all, ordered: false });
const hot = {
  ...readVectorFile('hpa').cases[0].in,
  inCpuInitializationPeriod: [true, false, false],
};

test.each([
  ['sortActivePods', { pods }, ['c', 'b', 'a'], ['a', 'b', 'c']],
  ['podsToDelete', { pods, count: 2 }, names('b', 'c'), names('a', 'c')],
  [
    'tokenBucketDelays',
    { qps: 10, burst: 100, count: 110 },
    { 100: '0s', 101: '100ms', 110: '1s' },
    { 101: '0s' },
  ],
  ['claimName', { template: 'data', set: 'db', ordinal: 2 }, 'data-db-2', 'db-data-2'],
  ['desiredReplicas', hot, { desired: 4 }, { desired: 5 }],
])("%s follows the vectors' README where no vector covers it", (fn, input, right, wrong) => {
  const play = (out: unknown) =>
    controllersDriver({})?.({ kind: 'function', fn, in: input, out }, {});
  expect(play(right)).toBeNull();
  expect(play(wrong)).not.toBeNull();
});
