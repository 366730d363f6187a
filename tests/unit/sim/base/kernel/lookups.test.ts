import { expect, test } from 'vitest';
import { hasCorrection } from '../../../../../src/sim/base/kernel/corrections';
import { createLookup } from '../../../../../src/sim/base/kernel/lookup';

test('a lookup computes each field once, and lacks those without a value', () => {
  const computedKeys: string[] = [];
  const lookup = createLookup((key) => {
    computedKeys.push(key);
    return key === 'zero' ? 0 : undefined;
  });
  expect(['zero', 'zero', 'other'].map((key) => Object.hasOwn(lookup, key))).toEqual([
    true,
    true,
    false,
  ]);
  expect(computedKeys).toEqual(['zero', 'other']);
});

test.each([
  [{}, 'sortKeys', true],
  [{ engine: 15 }, 'sortKeys', false],
  [{ engine: 16 }, 'sortKeys', true],
  [{ engine: 15, role: 'workstation' }, 'base64Wraps', false],
  [{ engine: 15, role: 'worker' }, 'base64Wraps', true],
] as const)('a command of %j has the correction %s: %s', (origin, name, expected) => {
  expect(hasCorrection(origin, name)).toBe(expected);
});
