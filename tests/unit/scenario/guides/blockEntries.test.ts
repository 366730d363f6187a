import { expect, test } from 'vitest';
import { findBlockEntries } from '../../../../src/scenario/guides/progress';
import type { CodeBlock } from '../../../../src/scenario/guides/types';
import { partial } from '../../../support/partial';

const BLOCKS = [['ls'], ['touch  a', 'ls']].map((commands) =>
  partial<CodeBlock>({ guideLines: commands.map((command) => ({ command })) }),
);

test.each([
  { lines: ['ls'], found: [[0], []] },
  { lines: ['ls', 'pwd', 'touch a', 'ls'], found: [[0], [2, 3]] },
  { lines: ['ls', 'touch a', 'ls', 'touch a', 'ls'], found: [[0], [3, 4]] },
])('after $lines, the blocks have the entries $found', ({ lines, found }) => {
  const transcript = lines.map((line, index) => ({ line, stdin: '', index }));
  const byBlock = [...findBlockEntries(BLOCKS, transcript).values()];
  expect(byBlock.map((entries) => entries.map(({ index }) => index))).toEqual(found);
});
