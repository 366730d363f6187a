/** Filters that put text into columns. */

import { CommandError, UnsimulatedError } from '../limits';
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

/** A filter that gets the lines of each of its files. */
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

export const TABLE_FILTERS: Readonly<Record<string, FilterFactory>> = {
  column(io) {
    const { has, get, operands } = parseOptions(io, 't,table s,separator= o,output-separator=');
    if (!has('t')) throw new UnsimulatedError('column without -t');
    const [separators, gap] = [new Set(get('s')), get('o') ?? '  '];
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
      io.charge(rows.length * widths.reduce((sum, width) => sum + 1 + (width + gap.length) / 4, 0));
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
    const shown = ['1', '2', '3'].filter((column) => !has(column));
    return combineFiles(io, operands, ([left = [], right = []]) => {
      if ([left, right].some((lines) => lines.some((line, i) => line < (lines[i - 1] ?? ''))))
        throw new UnsimulatedError('comm of unsorted lines', 'sort them first');
      const lines: string[] = [];
      for (let [i, j] = [0, 0]; i < left.length || j < right.length; ) {
        const [a, b] = [left[i], right[j]];
        const column = a === b ? '3' : b === undefined || (a !== undefined && a < b) ? '1' : '2';
        if (shown.includes(column))
          lines.push('\t'.repeat(shown.indexOf(column)) + (column === '2' ? b : a));
        [i, j] = [i + Number(column !== '2'), j + Number(column !== '1')];
      }
      return lines;
    });
  },
  nl(io) {
    const { get, operands } = parseOptions(io, 'b=');
    if (!/^[at]$/.test(get('b') ?? 't')) throw new UnsimulatedError(`nl -b ${get('b')}`);
    return mapLines(io, operands, (line) =>
      line === '' && get('b') !== 'a'
        ? ' '.repeat(7)
        : `${addCount(io.memory, 'line')}\t`.padStart(7) + line,
    );
  },
  paste(io) {
    const { has, get, operands } = parseOptions(io, 's,serial d,delimiters=');
    const delimiters = decodeEscapes(get('d') ?? '\t');
    const join = (cells: readonly string[]) =>
      cells
        .map(
          (cell, i) =>
            (i === 0 ? '' : delimiters.charAt((i - 1) % delimiters.length).replace('\0', '')) +
            cell,
        )
        .join('');
    return combineFiles(io, operands, (inputs) => {
      if (has('s')) return inputs.map(join);
      for (const lines of inputs) lines.reverse();
      // Each `-` takes the next line of the same input.
      const sources = inputs.map(
        (lines, i) => (operands[i] === '-' && inputs[operands.indexOf('-')]) || lines,
      );
      const rows: string[] = [];
      while (sources.some(({ length }) => length > 0)) {
        io.charge(sources.length);
        rows.push(join(sources.map((lines) => lines.pop() ?? '')));
      }
      return rows;
    });
  },
};
