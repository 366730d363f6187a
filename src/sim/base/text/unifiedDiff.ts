/**
 * Produces the hunks of `diff -u`. The `diff` library reads the clock regardless of its options, so
 * it cannot run in the simulation.
 */

import { findHunks, splitLines } from './textEdits';

const CONTEXT_LINES = 3;

export function markDiffLine(sign: string, line: string): string {
  return `${sign}${line}${line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'}`;
}

/** Returns all lines of both texts, prefixed with ` `, `-` or `+`. */
function diffLines(before: readonly string[], after: readonly string[]): string[] {
  const mark = (sign: string, lines: readonly string[]) =>
    lines.map((line) => markDiffLine(sign, line));
  const hunks = findHunks(before, after);
  return hunks
    .flatMap(({ from, to, newFrom, newTo }, i) => [
      ...mark(' ', before.slice(hunks[i - 1]?.to, from)),
      ...mark('-', before.slice(from, to)),
      ...mark('+', after.slice(newFrom, newTo)),
    ])
    .concat(mark(' ', before.slice(hunks.at(-1)?.to)));
}

/** Returns '' if the texts are equal. */
export function formatDiffHunks(from: string, to: string): string {
  const lines = diffLines(splitLines(from), splitLines(to));
  const spans: [number, number][] = [];
  lines.forEach((line, i) => {
    if (line.startsWith(' ')) return;
    const last = spans.at(-1);
    if (last !== undefined && i - CONTEXT_LINES <= last[1]) last[1] = i + CONTEXT_LINES + 1;
    else spans.push([Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1]);
  });
  return spans
    .map(([start, end]) => {
      const formatRange = (skippedMark: string) => {
        const [before = 0, count] = [lines.slice(0, start), lines.slice(start, end)].map(
          (section) => section.filter((line) => !line.startsWith(skippedMark)).length,
        );
        return count === 1 ? before + 1 : `${count === 0 ? before : before + 1},${count}`;
      };
      return `@@ -${formatRange('+')} +${formatRange('-')} @@\n${lines.slice(start, end).join('')}`;
    })
    .join('');
}
