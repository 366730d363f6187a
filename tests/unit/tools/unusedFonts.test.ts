import { expect, test } from 'vitest';
import { listUnusedFonts } from '../../../tools/build/unusedFonts';

const CSS = Object.entries({ latin: 'U+??', hangul: 'U+AC00-AC01,U+D168', greek: 'U+370-3FF' })
  .map(([name, range]) => `@font-face{src:url(./${name})format("woff2");unicode-range:${range}}`)
  .join('');

test.each([
  ['pod', ['hangul', 'greek']],
  ['버텨야', ['greek']],
  ['각 Δ', []],
])('one character is enough to keep a subset of any font: %s', (text, unused) => {
  expect(listUnusedFonts(CSS, text)).toEqual(unused);
});
