import { expect, test } from 'vitest';

test('Date.now() and Math.random() throw in simulation tests', () => {
  expect(() => Date.now()).toThrow('time is virtual');
  expect(() => Math.random()).toThrow('draw from the kernel');
});
