/** `column`, `comm`, `nl` and `paste`, the filters that put text into columns. */

import { CHARS_PER_UNIT, CommandError, UnsimulatedError } from '../limits';
import {
  addCount,
  chomp,
  type Filter,
  type FilterFactory,
  type FilterIo,
  joinLines,
  mapLines,
  splitLines,
} from './filter';
import { decodeEscapes } from './format';
import { parseOptions } from './options';

/** A filter that reads all of its files, and then prints what `combine` makes of their lines. */
function combineFiles(
  io: FilterIo,
  files: readonly string[],
  combine: (inputs: string[][]) => string[],
): Filter {
  const inputs: string[][] = [];
  return {
    files,
    needsWholeInput: true,
    push(text) {
      inputs.push(splitLines(text, io.charge).map(chomp));
      return false;
    },
    finish() {
      if (io.memory.failure === undefined) io.out(joinLines(combine(inputs)));
      return 0;
    },
  };
}

const isSorted = (lines: readonly string[]) =>
  lines.every((line, i) => line >= (lines[i - 1] ?? ''));

/** Merges sorted lists into comm's columns: 1 is only in `left`, 2 only in `right`, 3 in both. */
function* mergeSorted(
  left: readonly string[],
  right: readonly string[],
): Generator<{ column: string; line: string }> {
  let leftIndex = 0;
  for (const rightLine of right) {
    for (
      let line = left[leftIndex];
      line !== undefined && line < rightLine;
      line = left[++leftIndex]
    )
      yield { column: '1', line };
    const isInBoth = left[leftIndex] === rightLine;
    if (isInBoth) leftIndex += 1;
    yield { column: isInBoth ? '3' : '2', line: rightLine };
  }
  for (const line of left.slice(leftIndex)) yield { column: '1', line };
}

/** The width of nl's number and the tab after it. */
const NL_PREFIX_WIDTH = 7;

export const TABLE_FILTERS: Readonly<Record<string, FilterFactory>> = {
  column(io) {
    const { has, get, operands } = parseOptions(io, 't,table s,separator= o,output-separator=');
    if (!has('t')) throw new UnsimulatedError('column without -t');
    // Each character of `-s` is a separator.
    const separators = new Set(get('s'));
    const gap = get('o') ?? '  ';
    const split = (line: string) =>
      has('s')
        ? line.replace(/./g, (char) => (separators.has(char) ? '\n' : char)).split('\n')
        : line.trim().split(/\s+/);
    return combineFiles(io, operands, (inputs) => {
      const rows = inputs
        .flat()
        .filter((line) => line.trim() !== '')
        .map(split);
      const widths: number[] = [];
      for (const row of rows)
        for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
      // Padding can make the output far larger than the input, so it counts toward the limit on work.
      io.charge(
        rows.length *
          widths.reduce((sum, width) => sum + 1 + (width + gap.length) / CHARS_PER_UNIT, 0),
      );
      return rows.map((row) =>
        widths
          .map((width, i) => (row[i] ?? '').padEnd(i === widths.length - 1 ? 0 : width))
          .join(gap),
      );
    });
  },
  comm(io) {
    const { has, operands } = parseOptions(io, '1 2 3');
    if (operands.length !== 2)
      throw new CommandError(
        operands.length < 2 ? 'missing operand' : `extra operand '${operands[2]}'`,
      );
    // The options `-1`, `-2` and `-3` each hide their column.
    const shownColumns = ['1', '2', '3'].filter((column) => !has(column));
    return combineFiles(io, operands, ([left = [], right = []]) => {
      if (!isSorted(left) || !isSorted(right))
        throw new UnsimulatedError('comm of unsorted lines', 'sort them first');
      return [...mergeSorted(left, right)]
        .filter(({ column }) => shownColumns.includes(column))
        .map(({ column, line }) => '\t'.repeat(shownColumns.indexOf(column)) + line);
    });
  },
  nl(io) {
    const { get, operands } = parseOptions(io, 'b=');
    // `-b a` numbers all lines, and `-b t` those with text.
    const style = get('b') ?? 't';
    if (style !== 'a' && style !== 't') throw new UnsimulatedError(`nl -b ${style}`);
    return mapLines(io, operands, (line) => {
      const isNumbered = style === 'a' || line !== '';
      const prefix = isNumbered ? `${addCount(io.memory, 'line')}\t` : '';
      return prefix.padStart(NL_PREFIX_WIDTH) + line;
    });
  },
  paste(io) {
    const { has, get, operands } = parseOptions(io, 's,serial d,delimiters=');
    const delimiters = decodeEscapes(get('d') ?? '\t');
    // The delimiters are used in rotation, and `\0` means an empty delimiter.
    const getDelimiter = (i: number) => delimiters.charAt(i % delimiters.length).replace('\0', '');
    const join = (cells: readonly string[]) =>
      cells.map((cell, i) => (i === 0 ? cell : getDelimiter(i - 1) + cell)).join('');
    return combineFiles(io, operands, (inputs) => {
      if (has('s')) return inputs.map(join);
      // Reversed, so that `pop` takes the next line.
      for (const lines of inputs) lines.reverse();
      // All `-` operands share standard input, so `paste - -` joins consecutive lines.
      const stdinLines = inputs[operands.indexOf('-')] ?? [];
      const sources = inputs.map((lines, i) => (operands[i] === '-' ? stdinLines : lines));
      const rows: string[] = [];
      while (sources.some(({ length }) => length > 0)) {
        io.charge(sources.length);
        rows.push(join(sources.map((lines) => lines.pop() ?? '')));
      }
      return rows;
    });
  },
};
