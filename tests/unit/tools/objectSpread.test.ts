import { expect, test } from 'vitest';
// @ts-expect-error The loader's modules are plain JavaScript.
import { avoidLeadingSpreads } from '../../../tools/test/objectSpread.mjs';

test.each([
  ['x = { ...a, b: { ...c, d } };', 'x = { ...null, ...a, b: { ...null, ...c, d } };'],
  ["x = ['한글 😀', { ...a, b } as T];", "x = ['한글 😀', { ...null, ...a, b } as T];"],
])('a literal that begins with a spread gets an empty one before it: %s', (text, compiled) => {
  expect(avoidLeadingSpreads(text, 'a.ts')).toBe(compiled);
});

test.each(['x = { b, ...a };', 'const { ...copy } = a;', 'x = [...a, b];', "x = '{ ...a, b }';"])(
  '%s stays as it is',
  (text) => {
    expect(avoidLeadingSpreads(text, 'a.ts')).toBe(text);
  },
);
