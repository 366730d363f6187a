import { expect, test } from 'vitest';

test('the wall clock and unseeded randomness throw while a simulation test runs', () => {
  expect(() => Date.now()).toThrow('time is virtual');
  expect(() => new Date()).toThrow('time is virtual');
  expect(() => Math.random()).toThrow('draw from the kernel');
  expect(new Date(0).getTime()).toBe(0);
});

test('CEL recognizes timestamps when a simulation test is the first to load it', async () => {
  const { createMeteredEnvironment, evaluateWithBudget } = await import(
    '../../../../../src/sim/kube/api/cel/meteredCel'
  );
  const run = createMeteredEnvironment().registerVariable('at', 'dyn').parse('at > timestamp(0)');
  expect(evaluateWithBudget(run, { at: new Date(1_000) }, 100)).toMatchObject({ value: true });
});
