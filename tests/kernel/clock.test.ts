import { expect, test } from 'vitest';

test('in tests of the simulation the wall clock and chance throw', () => {
  expect(() => Date.now()).toThrow('time is virtual');
  expect(() => Math.random()).toThrow('draw from the kernel');
});
