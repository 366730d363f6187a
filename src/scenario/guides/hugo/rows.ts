/** Builds Markdown from pieces, in rows that remember which line of the page they came from. */

export interface Row {
  readonly text: string;
  /** The line number in the source page, starting at 1. */
  readonly line: number;
}

/** What precedes the content of a row: indentation, and the marks of quotations and list items. */
const ROW_PREFIX = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)]) ){0,200}/;

const isBlank = ({ text }: Row): boolean => text.trim() === '';

export function toRows(text: string, line: number): Row[] {
  return text.split('\n').map((row) => ({ text: row, line }));
}

export class RowWriter {
  private readonly finished: Row[] = [];
  private current: Row;
  /** After a block, the indentation with which the rest of its line continues. */
  private indentAfterBlock: string | null = null;

  constructor(line: number) {
    this.current = { text: '', line };
  }

  get rows(): Row[] {
    return [...this.finished, this.current];
  }

  /** Continues the current row. `line` is where `text` starts. */
  writeText(text: string, line: number): void {
    const [first = '', ...rest] = text.split('\n');
    if (this.indentAfterBlock === null) this.append(first);
    else if (first.trim() !== '') this.startRow(this.indentAfterBlock + first.trimStart(), line);
    for (const [i, row] of rest.entries()) this.startRow(row, line + i + 1);
  }

  /** Writes rows of their own, indented so that they stay in the list item or quotation around them. */
  writeBlock(block: readonly Row[]): void {
    const written = this.current.text;
    // A Markdown table cell cannot span lines, so the rows are joined.
    if (written.trimStart().startsWith('|') && this.indentAfterBlock === null) {
      this.append(block.map(({ text }) => text).join(' '));
      return;
    }
    const prefix = ROW_PREFIX.exec(written)?.[0] ?? '';
    const indent = this.indentAfterBlock ?? prefix.replace(/[^\s>]/g, ' ');
    const isAtRowStart = this.indentAfterBlock === null && prefix === written;
    for (const [i, { text, line }] of block.entries()) {
      if (i === 0 && isAtRowStart) this.append(text);
      else this.startRow(indent + text, line);
    }
    this.indentAfterBlock = indent;
  }

  private append(text: string): void {
    this.current = { ...this.current, text: this.current.text + text };
  }

  private startRow(text: string, line: number): void {
    this.finished.push(this.current);
    this.current = { text, line };
    this.indentAfterBlock = null;
  }
}

/** Removes the blank rows around a shortcode's body, and the indentation that its rows share. */
export function dedent(body: readonly Row[]): Row[] {
  // The first row is what follows the opening tag on its line.
  const [opening, ...rest] = body;
  const indent = rest
    .filter((row) => !isBlank(row))
    .reduce((least, { text }) => Math.min(least, text.search(/\S/)), Infinity);
  const rows = [
    ...(opening ? [{ ...opening, text: opening.text.trimStart() }] : []),
    ...rest.map((row) => ({ ...row, text: row.text.slice(indent) })),
  ];
  const hasText = (row: Row) => !isBlank(row);
  return rows.slice(rows.findIndex(hasText), rows.findLastIndex(hasText) + 1);
}

const MIN_FENCE_CHARS = 3;

/**
 * Wraps `code` in a fence that is longer than any run of backticks in the code. `info` is the text
 * after the opening fence, such as the language.
 */
export function toFencedBlock(code: readonly Row[], info: string, line: number): Row[] {
  const runs = code.flatMap(({ text }) => text.match(/`+/g) ?? []);
  const fence = '`'.repeat(
    runs.reduce((most, run) => Math.max(most, run.length + 1), MIN_FENCE_CHARS),
  );
  const opening = { text: fence + info.replaceAll('`', ''), line };
  return [opening, ...code, { text: fence, line: code.at(-1)?.line ?? line }];
}
