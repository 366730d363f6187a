/**
 * Produces the hunks of `diff -u`. The `diff` library reads the clock regardless of its options, so
 * it cannot run in the simulation.
 */

const CONTEXT_LINES = 3;
/**
 * Above this many line pairs, everything between the common prefix and suffix counts as changed.
 */
const MAX_LINE_PAIRS = 4_000_000;

/**
 * Returns all lines of both texts, prefixed with ` `, `-` or `+`. A longest common subsequence
 * stays unchanged.
 */
function diffLines(from: readonly string[], to: readonly string[]): string[] {
  const shorter = Math.min(from.length, to.length);
  let [head, tail] = [0, 0];
  while (head < shorter && from[head] === to[head]) head += 1;
  while (head + tail < shorter && from.at(-1 - tail) === to.at(-1 - tail)) tail += 1;
  const [a, b] = [from.slice(head, from.length - tail), to.slice(head, to.length - tail)];
  const isSmall = a.length * b.length <= MAX_LINE_PAIRS;
  const table = new Uint16Array(isSmall ? a.length * b.length : 0);
  const getLcsLength = (i: number, j: number) => (j < b.length && table[i * b.length + j]) || 0;
  for (let index = table.length - 1; index >= 0; index -= 1) {
    const [i, j] = [Math.floor(index / b.length), index % b.length];
    table[index] =
      a[i] === b[j]
        ? getLcsLength(i + 1, j + 1) + 1
        : Math.max(getLcsLength(i + 1, j), getLcsLength(i, j + 1));
  }
  const markUnchanged = (line: string) => ` ${line}`;
  const lines = from.slice(0, head).map(markUnchanged);
  for (let [i, j] = [0, 0]; i < a.length || j < b.length; ) {
    const mark =
      a[i] === b[j]
        ? ' '
        : i < a.length && getLcsLength(i + 1, j) >= getLcsLength(i, j + 1)
          ? '-'
          : '+';
    lines.push(`${mark}${mark === '+' ? b[j] : a[i]}`);
    if (mark !== '+') i += 1;
    if (mark !== '-') j += 1;
  }
  return lines.concat(from.slice(from.length - tail).map(markUnchanged));
}

/** Each text must be empty or end with a newline. Returns '' if they are equal. */
export function formatDiffHunks(from: string, to: string): string {
  const lines = diffLines(from.split('\n').slice(0, -1), to.split('\n').slice(0, -1));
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
      return `@@ -${formatRange('+')} +${formatRange('-')} @@\n${lines.slice(start, end).join('\n')}\n`;
    })
    .join('');
}
