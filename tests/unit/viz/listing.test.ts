import { expect, test } from 'vitest';
import { area } from '../../../src/viz/geometry';
import { createListingMarks } from '../../../src/viz/kit/listing';

/** A row that starts with `?` is optional. */
function listShown(texts: readonly string[], height: number) {
  const rows = texts.map((text) => ({ text, isCode: true, isOptional: text.startsWith('?') }));
  const [sheet, ...marks] = createListingMarks(
    { id: 'a', title: 'A', rows },
    area(0, 0, 200, height),
    (count) => `${count} more`,
  );
  expect(sheet?.height).toBeLessThanOrEqual(height);
  return marks.map(({ target }) => target?.label);
}

test('a listing that is too long drops its optional rows first, and counts them', () => {
  const texts = ['a', '?b', '?c', 'd', 'e'];
  expect(listShown(texts, 200)).toEqual(texts);
  expect(listShown(texts, 110)).toEqual(['a', 'd', 'e', '2 more']);
  expect(listShown(texts, 95)).toEqual(['a', 'd', '3 more']);
});

test('a heading goes with the last of its rows', () => {
  expect(listShown(['a', 'b', 'spec:', 'c', 'd'], 110)).toEqual(['a', 'b', '3 more']);
});
