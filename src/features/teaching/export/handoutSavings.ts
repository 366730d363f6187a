/** Decides what a lesson's handout gives up to fit on four pages. */

import type { RealBlock } from '../../../worker/protocol/types';

/** Two sheets, printed on both sides. */
const MAX_PAGES = 4;

/** From the least missed to the most. */
const SAVINGS = [
  // A step keeps only its last picture.
  'clausePictures',
  // A command's output keeps the lines that the lesson marks.
  'unmarkedLines',
  // The answers follow the last step, instead of beginning a page.
  'answersPage',
  // Only questions end a page.
  'experimentPages',
  // "In a real cluster" keeps its commands.
  'outputs',
  // "In a real cluster" is left out.
  'commands',
  // The steps after the last question's answer keep only their sentences.
  'closingPictures',
] as const;

type Saving = (typeof SAVINGS)[number];
export type Savings = ReadonlySet<Saving>;

/**
 * Keeps each thing, the most missed first, if the handout still fits. One that is too long anyway
 * keeps each thing that adds no page.
 */
export async function chooseSavings(
  countPages: (savings: Savings) => Promise<number>,
): Promise<Savings> {
  const savings = new Set<Saving>(SAVINGS);
  const limit = Math.max(MAX_PAGES, await countPages(savings));
  for (const saving of SAVINGS.toReversed()) {
    savings.delete(saving);
    if ((await countPages(savings)) > limit) savings.add(saving);
  }
  return savings;
}

/** Of an output without marks, so many lines stay. */
const UNMARKED_LINE_COUNT = 3;

/** Keeps the first line, which heads a table, and the marked lines. `…` stands for the others. */
export function keepMarkedLines(lines: RealBlock['lines']): RealBlock['lines'] {
  const keptCount = lines.some(({ isMarked }) => isMarked) ? 1 : UNMARKED_LINE_COUNT;
  const isKept = (index: number) => index < keptCount || lines[index]?.isMarked === true;
  return lines.flatMap((line, i) => {
    // A single line takes no more room than its `…`.
    const isAlone = isKept(i - 1) && (isKept(i + 1) || i === lines.length - 1);
    if (isKept(i) || isAlone) return line;
    return isKept(i - 1) ? { ...line, text: '…' } : [];
  });
}
