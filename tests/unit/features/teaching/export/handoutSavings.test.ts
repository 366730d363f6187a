import { expect, test } from 'vitest';
import {
  chooseSavings,
  keepMarkedLines,
} from '../../../../../src/features/teaching/export/handoutSavings';

test.each([
  { pages: 4, saved: [] },
  { pages: 5, saved: ['clausePictures'] },
  { pages: 6, saved: ['clausePictures', 'outputs'] },
  { pages: 9, saved: ['clausePictures', 'commands', 'outputs'] },
])('a handout of $pages pages gives up $saved', async ({ pages, saved }) => {
  const useful = ['clausePictures', 'outputs', 'commands'] as const;
  const savings = await chooseSavings(
    async (tried) => pages - useful.filter((saving) => tried.has(saving)).length,
  );
  expect([...savings].sort()).toEqual(saved);
});

test.each([
  ['a b c D e f', 'a … D …'],
  ['a b C d', 'a b C d'],
  ['a b c d e', 'a b c …'],
])('of the output %s, with capitals marked, %s stays', (output, kept) => {
  const lines = output.split(' ').map((text) => ({ text, isMarked: /[A-Z]/.test(text) }));
  expect(keepMarkedLines(lines).map(({ text }) => text)).toEqual(kept.split(' '));
});
