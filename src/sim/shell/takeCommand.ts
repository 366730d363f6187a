/** Finds where a command ends in a text of several, for the console and for a guide's blocks. */

import { LimitError } from './limits';
import { type ParsedScript, parseScript } from './parse';
import type { Node } from './syntax';

interface TakenCommand {
  readonly command: string;
  /** The body of the command's here-document. */
  readonly stdin?: string;
  /** The original text. */
  readonly source: string;
}

/** Removes from `rows` those that continue `first`. Returns null if they do not complete it. */
export function takeCommand(first: string, rows: string[]): TakenCommand | null {
  let text = first;
  for (let script = tryParse(text); script?.isIncomplete; script = tryParse(text)) {
    const [document] = script.openDocuments;
    if (document === undefined || script.isContinued) {
      const next = rows.shift();
      if (next === undefined) return null;
      text = script.isContinued ? text.slice(0, -1) + trimAfterBackslash(next) : `${text}\n${next}`;
      continue;
    }
    const { delimiter, operator, pos } = document;
    if (delimiter === undefined) break;
    // A page may have indented the delimiter along with the rest.
    const length = rows.findIndex((row) => row.trim() === delimiter.value);
    if (length < 0) return null;
    const stdin = [...rows.splice(0, length + 1).slice(0, -1), ''].join('\n');
    const source = `${text}\n${stdin}${delimiter.value}`;
    const isLiteral = operator === '<<' && (delimiter.quoted || !/[$`]|\\[\\\n]/.test(stdin));
    // An action's input may be much longer than its command.
    if (
      isLiteral &&
      script.openDocuments.length === 1 &&
      !text.includes('\n') &&
      startsWithDocument(script.node)
    )
      return {
        command: (text.slice(0, pos).trimEnd() + text.slice(delimiter.end)).trim(),
        stdin,
        source,
      };
    text = source;
  }
  return { command: text.trim(), source: text.trim() };
}

/** Null for a text beyond the shell's limits, which is refused when it runs. */
export function tryParse(text: string): ParsedScript | null {
  try {
    return parseScript(text, 'bash');
  } catch (error) {
    if (error instanceof LimitError) return null;
    throw error;
  }
}

export const getOnlyItem = (node: Node | undefined): Node | undefined =>
  node?.kind === 'list' && node.items.length === 1 ? node.items[0] : undefined;

/** Whether the script is one command or pipeline, whose input is a here-document. */
function startsWithDocument(script: Node): boolean {
  const only = getOnlyItem(script);
  const first = only?.kind === 'pipeline' ? only.items[0] : only;
  return (
    first?.kind === 'simple' &&
    first.redirects.some(({ fd, operator }) => fd === 0 && operator === '<<')
  );
}

/** A line copied from a web page often has spaces after the backslash that continues it. */
export function trimAfterBackslash(row: string): string {
  return row.replace(/ \\[ \t]+$/, ' \\');
}
