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
