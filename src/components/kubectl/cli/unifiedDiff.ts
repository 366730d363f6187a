/** The hunks of `diff -u`. The library `diff` asks the clock whatever its options say, so it cannot run in the simulation. */

const CONTEXT = 3;
/** Beyond so many pairs of lines everything between the equal ends counts as changed. */
const PAIRS_MOST = 4_000_000;

/** Every line of both, behind ` `, `-` or `+`; a longest common subsequence stays. */
function marked(from: readonly string[], to: readonly string[]): string[] {
  const shorter = Math.min(from.length, to.length);
  let [head, tail] = [0, 0];
  while (head < shorter && from[head] === to[head]) head += 1;
  while (head + tail < shorter && from.at(-1 - tail) === to.at(-1 - tail)) tail += 1;
  const [a, b] = [from.slice(head, from.length - tail), to.slice(head, to.length - tail)];
  const isSmall = a.length * b.length <= PAIRS_MOST;
  const table = new Uint16Array(isSmall ? a.length * b.length : 0);
  const common = (i: number, j: number) => (j < b.length && table[i * b.length + j]) || 0;
  for (let at = table.length - 1; at >= 0; at -= 1) {
    const [i, j] = [Math.floor(at / b.length), at % b.length];
    table[at] =
      a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
  }
  const same = (line: string) => ` ${line}`;
  const lines = from.slice(0, head).map(same);
  for (let [i, j] = [0, 0]; i < a.length || j < b.length; ) {
    const mark =
      a[i] === b[j] ? ' ' : i < a.length && common(i + 1, j) >= common(i, j + 1) ? '-' : '+';
    lines.push(`${mark}${mark === '+' ? b[j] : a[i]}`);
    if (mark !== '+') i += 1;
    if (mark !== '-') j += 1;
  }
  return lines.concat(from.slice(from.length - tail).map(same));
}

/** Both texts are empty or end with a newline; '' = they are the same. */
export function hunksOf(from: string, to: string): string {
  const lines = marked(from.split('\n').slice(0, -1), to.split('\n').slice(0, -1));
  const spans: [number, number][] = [];
  lines.forEach((line, i) => {
    if (line.startsWith(' ')) return;
    const last = spans.at(-1);
    if (last !== undefined && i - CONTEXT <= last[1]) last[1] = i + CONTEXT + 1;
    else spans.push([Math.max(0, i - CONTEXT), i + CONTEXT + 1]);
  });
  return spans
    .map(([start, end]) => {
      const range = (other: string) => {
        const [before = 0, count] = [lines.slice(0, start), lines.slice(start, end)].map(
          (some) => some.filter((line) => !line.startsWith(other)).length,
        );
        return count === 1 ? before + 1 : `${count === 0 ? before : before + 1},${count}`;
      };
      return `@@ -${range('+')} +${range('-')} @@\n${lines.slice(start, end).join('\n')}\n`;
    })
    .join('');
}
