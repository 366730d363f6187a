/**
 * Splits the first command off a text of several lines. Used for the terminal's input and for the
 * code blocks of guides.
 */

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

/** In a here-document with an unquoted delimiter, what the shell would expand or unescape. */
const EXPANDABLE = /[$`]|\\[\\\n]/;

/**
 * Reads the command that begins with the line `first`, and removes its continuation lines from
 * `rows`. Returns null if `rows` ends before the command is complete.
 */
export function takeCommand(first: string, rows: string[]): TakenCommand | null {
  let text = first;
  for (let script = tryParse(text); script?.isIncomplete; script = tryParse(text)) {
    const [document] = script.openDocuments;
    if (document === undefined || script.isContinued) {
      const next = rows.shift();
      if (next === undefined) return null;
      // A backslash at the end joins two lines. In an open quote or block, the line break stays.
      text = script.isContinued ? text.slice(0, -1) + trimAfterBackslash(next) : `${text}\n${next}`;
      continue;
    }
    const { delimiter, operator, pos } = document;
    // `<<` without a word is a syntax error, which the shell reports when the command runs.
    if (delimiter === undefined) break;
    // Whitespace is ignored, because a web page may have indented the whole here-document.
    const delimiterRow = rows.findIndex((row) => row.trim() === delimiter.value);
    if (delimiterRow < 0) return null;
    const bodyRows = rows.splice(0, delimiterRow + 1).slice(0, -1);
    const stdin = bodyRows.map((row) => `${row}\n`).join('');
    const source = `${text}\n${stdin}${delimiter.value}`;
    const isLiteral = operator === '<<' && (delimiter.quoted || !EXPANDABLE.test(stdin));
    // A here-document without expansions is returned separately as `stdin`, because a saved `stdin`
    // may be far longer than a saved command.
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

/**
 * Parses `text` as Bash. Returns null if it exceeds the shell's limits; the shell reports that
 * error later, when the text is run.
 */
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

/** Removes the spaces after a trailing backslash, which lines copied from web pages often have. */
export function trimAfterBackslash(row: string): string {
  return row.replace(/ \\[ \t]+$/, ' \\');
}
