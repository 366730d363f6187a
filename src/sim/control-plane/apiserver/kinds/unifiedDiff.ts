/**
 * A unified diff with the hunks that go-difflib finds. It matches the longest common block first,
 * so its result is not always the shortest one, which the `diff` package would give.
 */

const CONTEXT_LINES = 3;
/** In a text of this many lines, a line that makes up more than 1 % cannot start a match. */
const MIN_LINES_FOR_POPULAR = 200;

/** Lines `a` to `aEnd` of the old text and `b` to `bEnd` of the new one, ends excluded. */
type Span = readonly [a: number, aEnd: number, b: number, bEnd: number];

export function formatUnifiedDiff(before: readonly string[], after: readonly string[]): string {
  const changes = findChanges(before, after, indexLines(after), [
    0,
    before.length,
    0,
    after.length,
  ]);
  const hunks: Span[][] = [];
  for (const change of changes) {
    const last = hunks.at(-1);
    if (last && change[0] - (last.at(-1) as Span)[1] <= 2 * CONTEXT_LINES) last.push(change);
    else hunks.push([change]);
  }
  return hunks.map((hunk) => formatHunk(before, after, hunk)).join('');
}

function indexLines(lines: readonly string[]): Map<string, number[]> {
  const positions = new Map<string, number[]>();
  for (const [i, line] of lines.entries()) positions.get(line)?.push(i) ?? positions.set(line, [i]);
  if (lines.length >= MIN_LINES_FOR_POPULAR)
    for (const [line, { length }] of positions)
      if (length > Math.floor(lines.length / 100) + 1) positions.delete(line);
  return positions;
}

function findChanges(
  before: readonly string[],
  after: readonly string[],
  positions: ReadonlyMap<string, readonly number[]>,
  span: Span,
): Span[] {
  const [aStart, aEnd, bStart, bEnd] = span;
  if (aStart === aEnd && bStart === bEnd) return [];
  let [a, b, size] = [aStart, bStart, 0];
  let lengths = new Map<number, number>();
  for (let i = aStart; i < aEnd; i += 1) {
    const next = new Map<number, number>();
    for (const j of positions.get(before[i] as string) ?? []) {
      if (j < bStart || j >= bEnd) continue;
      const length = (lengths.get(j - 1) ?? 0) + 1;
      next.set(j, length);
      if (length > size) [a, b, size] = [i - length + 1, j - length + 1, length];
    }
    lengths = next;
  }
  while (a > aStart && b > bStart && before[a - 1] === after[b - 1])
    [a, b, size] = [a - 1, b - 1, size + 1];
  while (a + size < aEnd && b + size < bEnd && before[a + size] === after[b + size]) size += 1;
  if (size === 0) return [span];
  return [
    ...findChanges(before, after, positions, [aStart, a, bStart, b]),
    ...findChanges(before, after, positions, [a + size, aEnd, b + size, bEnd]),
  ];
}

function formatHunk(before: readonly string[], after: readonly string[], hunk: readonly Span[]) {
  const [first, last] = [hunk[0] as Span, hunk.at(-1) as Span];
  const leading = Math.min(CONTEXT_LINES, first[0]);
  const trailing = Math.min(CONTEXT_LINES, before.length - last[1]);
  const formatRange = (start: number, end: number) =>
    `${start - leading + 1},${end - start + leading + trailing}`;
  const mark = (sign: string, lines: readonly string[]) =>
    lines.map((line) => `${sign}${line}\n`).join('');
  const body = hunk.map(
    ([a, aEnd, b, bEnd], i) =>
      mark('-', before.slice(a, aEnd)) +
      mark('+', after.slice(b, bEnd)) +
      mark(' ', before.slice(aEnd, hunk[i + 1]?.[0] ?? aEnd + trailing)),
  );
  const header = `@@ -${formatRange(first[0], last[1])} +${formatRange(first[2], last[3])} @@\n`;
  return header + mark(' ', before.slice(first[0] - leading, first[0])) + body.join('');
}
