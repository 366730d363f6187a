import type { Tool } from '../../player/types';

/** What stands in the console's field, taken apart into commands. The words of each are read by the run's own shell. */

export interface Line {
  readonly tool: Tool;
  readonly command: string;
  /** The text of its here-document. */
  readonly stdin?: string;
  /** As it was written, for ↑. */
  readonly written: string;
}

const HERE = /<<-?\s*(['"]?)(\w+)\1/;

/** null = the last one is not finished: a quote is open, a line ends in `\` or `|`, a here-document has no end. */
export function linesIn(text: string, tab: Tool): Line[] | null {
  const rows = text.replaceAll('\r', '').split('\n');
  const lines: Line[] = [];
  for (let row = rows.shift(); row !== undefined; row = rows.shift()) {
    // Documents show their commands behind a prompt.
    let command = row.replace(/^\s*(\$ +)?/, '');
    if (command === '' || command.startsWith('#')) continue;
    while (goesOn(command)) {
      const next = rows.shift();
      if (next === undefined) return null;
      command = command.endsWith('\\') ? command.slice(0, -1) + next : `${command}\n${next}`;
    }
    command = command.trim();
    const tool = /^(ETCDCTL_API=3 +)?etcd[cu]tl\b/.test(command)
      ? 'etcdctl'
      : /^k(ubectl)?\b/.test(command)
        ? 'kubectl'
        : tab;
    const [mark, , end] = HERE.exec(command) ?? [];
    if (mark === undefined) {
      if (tool === 'etcdctl' && /^(etcdctl +)?(-\S+ +)*txn\b/.test(command)) {
        // It reads all that follows: comparisons, what to do if they hold and what if not, each ended by an empty line.
        if (rows.length === 0 || (rows.length < 3 && rows.at(-1) !== '')) return null;
        if (rows.filter((one) => one.trim() === '').length < 2) return null;
        command = [command, ...rows.splice(0)].join('\n');
      }
      lines.push({ tool, command, written: command });
      continue;
    }
    const length = rows.findIndex((one) => one.trim() === end);
    if (length < 0) return null;
    const body = rows.splice(0, length + 1);
    const stdin = body.slice(0, -1).map((one) => `${one}\n`);
    const [bare, written] = [
      command.replace(` ${mark}`, '').replace(mark, '').trim(),
      [command, ...body].join('\n'),
    ];
    lines.push(
      tool === 'etcdctl'
        ? { tool, command: `${bare}\n${stdin.join('')}`, written }
        : { tool, command: bare, stdin: stdin.join(''), written },
    );
  }
  return lines;
}

function goesOn(command: string): boolean {
  const bare = command.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"|\s#.*/gs, 'x');
  return /['"]|\\$|(\||&&)\s*$/.test(bare);
}

/** What Tab makes of a word: as much as all its completions share, and a space behind the only one. */
export function completed(word: string, found: readonly string[]): string {
  const [first = word] = found;
  if (found.length === 1) return /[=/]$/.test(first) ? first : `${first} `;
  let length = word.length;
  while (length < first.length && found.every((one) => one[length] === first[length])) length += 1;
  return first.slice(0, length);
}
