/** `sort` in the C locale. */

import { hasCorrection } from '../../kernel/corrections';
import { CommandError, UnsimulatedError } from '../limits';
import { chomp, type Filter, type FilterIo, joinLines, mapText, splitLines } from './filter';
import { parseOptions } from './options';

const SPEC =
  'r,reverse n,numeric-sort g h,human-numeric-sort V,version-sort u,unique f,ignore-case b s,stable k,key= t,field-separator= o,output=';

/** Compared item by item. */
type Rank = readonly (string | number)[];

export function createSort(io: FilterIo): Filter {
  const { has, get, getAll, operands } = parseOptions(io, SPEC);
  const separator = get('t');
  const keys = (has('k') ? getAll('k') : ['1']).map((key) => {
    const [, from, to] = /^([1-9]\d*)[bfghnrV]*(?:,(\d+)[bfghnrV]*)?$/.exec(key) ?? [];
    if (from === undefined) throw new UnsimulatedError(`sort -k ${key}`);
    // A key with letters of its own takes none of the options.
    const own = key.replace(/[\d,]/g, '');
    const letters =
      own && hasCorrection(io, 'sortKeys') ? own : own + [...'bfghnrV'].filter(has).join('');
    const orders = [...'ghnV'].filter((letter) => letters.includes(letter)).join('');
    if (orders.length > 1) throw new CommandError(`options '-${orders}' are incompatible`, 2);
    return { from: Number(from) - 1, to: to === undefined ? undefined : Number(to), letters };
  });
  const toRow = (line: string) => {
    io.charge(keys.length * (1 + line.length / 16));
    const fields = line.split(separator ?? /(?<=\S)(?=\s)/);
    return {
      line,
      ranks: keys.map(({ from, to, letters }) =>
        getRank(fields.slice(from, to).join(separator ?? ''), letters),
      ),
    };
  };
  type Row = ReturnType<typeof toRow>;
  const compareKeys = (a: Row, b: Row) =>
    keys.reduce(
      (order, { letters }, i) =>
        order || compareRanks(a.ranks[i], b.ranks[i]) * (letters.includes('r') ? -1 : 1),
      0,
    );
  const isReversed = hasCorrection(io, 'sortKeys') ? has('r') : keys[0]?.letters.includes('r');
  const tieBreak =
    has('s') || (has('u') && hasCorrection(io, 'sortKeys')) ? 0 : isReversed ? -1 : 1;
  const file = get('o');
  const out = file === undefined ? io.out : (text: string) => io.writeFile(file, text, false);
  return mapText({ ...io, out }, operands, (text) => {
    const rows = splitLines(text, io.charge).map(chomp).map(toRow);
    rows.sort((a, b) => compareKeys(a, b) || compareRanks([a.line], [b.line]) * tieBreak);
    const kept = rows.filter(
      (row, i) => !has('u') || i === 0 || compareKeys(row, rows[i - 1] ?? row) !== 0,
    );
    return joinLines(kept.map(({ line }) => line));
  });
}

function getRank(key: string, letters: string): Rank {
  const [, digits = '0', unit = ' '] = /^\s*(-?(?:\d+\.?\d*|\.\d+))([kKMGTPE])?/.exec(key) ?? [];
  const number = Number(digits);
  if (letters.includes('n')) return [number];
  if (letters.includes('h'))
    return [Math.sign(number) * ' KMGTPE'.indexOf(unit.toUpperCase()), number];
  if (letters.includes('g'))
    return [Number.parseFloat(key)].filter((value) => !Number.isNaN(value));
  const text = letters.includes('b') ? key.trimStart() : key;
  if (!letters.includes('V')) return [letters.includes('f') ? text.toUpperCase() : text];
  // In a version, `~` comes before the end of the text, and letters before other characters.
  const weigh = (char: string) => (char === '~' ? '\0' : `~${char}`);
  return text
    .split(/(\d+)/)
    .map((part, i) => (i % 2 === 1 ? Number(part) : `${part.replace(/[^a-z]/gi, weigh)}\x01`));
}

function compareRanks(a: Rank = [], b: Rank = []): number {
  const at = a.findIndex((item, i) => item !== b[i]);
  const [left, right] = [a[at], b[at]];
  if (left === undefined || right === undefined) return a.length - b.length;
  return left < right ? -1 : 1;
}
