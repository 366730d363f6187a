/** `diff` and `cmp`. BusyBox's diff has only the unified format. */

import { toByteString } from '../../../base/text/bytes';
import { findHunks } from '../../../base/text/textEdits';
import { formatDiffHunks, markDiffLine } from '../../../base/text/unifiedDiff';
import { findEntry, getBaseName, joinPath, listDirectory, readFile } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import type { Context, Outcome } from '../state';
import { tryFile } from './context';
import { splitLines } from './filter';
import { type Options, parseOptions } from './options';
import { readWholeInput } from './read';

const DIFF_OPTIONS =
  'u,unified q,brief s,report-identical-files r,recursive i,ignore-case w,ignore-all-space b,ignore-space-change Z,ignore-trailing-space B,ignore-blank-lines color';

/** Returns false while an operand `-` waits for its input. */
function prepareOperands(context: Context, { operands }: Options): boolean {
  if (operands.length > 2) throw new CommandError(`extra operand '${operands[2]}'`, 2);
  if (operands.length < 2)
    throw new CommandError(`missing operand after '${operands[0] ?? context.name}'`, 2);
  return !operands.includes('-') || readWholeInput(context) !== null;
}

/** Leaves out a file that cannot be read, and says why. */
function readTexts(context: Context, names: readonly string[]): string[] {
  const texts: string[] = [];
  for (const name of names)
    tryFile(context, name, ["can't stat '%'", '%'], () =>
      texts.push(
        name === '-' ? `${context.memory.input}` : readFile(context.run, context.resolve(name)),
      ),
    );
  return texts;
}

const isDirectory = ({ run, task }: Context, name: string) =>
  findEntry(run, task.cwd, name)?.kind === 'directory';

export function diff(context: Context): Outcome {
  const options = parseOptions(context, DIFF_OPTIONS);
  const { operands } = options;
  if (!prepareOperands(context, options)) return { kind: 'input' };
  if (operands.every((name) => isDirectory(context, name)))
    return compareDirectories(context, options, operands);
  const names = operands.map((name, i) =>
    isDirectory(context, name) ? joinPath(name, getBaseName(operands[1 - i] ?? '')) : name,
  );
  return compareFiles(context, options, names, '');
}

function compareDirectories(
  context: Context,
  options: Options,
  folders: readonly string[],
): number {
  const { run, out, args } = context;
  const lists = folders.map((folder) => listDirectory(run, context.resolve(folder)));
  const command = ['diff', ...args.filter((arg) => arg.startsWith('-'))].join(' ');
  const compare = (name: string): number => {
    const owners = folders.filter((_, i) => lists[i]?.includes(name));
    if (owners.length === 1) {
      out(`Only in ${owners[0]}: ${name}\n`);
      return 1;
    }
    const names = folders.map((folder) => joinPath(folder, name));
    const count = names.filter((path) => isDirectory(context, path)).length;
    if (count === 0)
      return compareFiles(context, options, names, `${command} ${names.join(' ')}\n`);
    if (count === 1) throw new UnsimulatedError('diff of a file with a folder of the same name');
    if (options.has('r')) return compareDirectories(context, options, names);
    out(`Common subdirectories: ${names.join(' and ')}\n`);
    return 0;
  };
  return Math.max(0, ...[...new Set(lists.flat())].sort().map(compare));
}

/** What is left of a line without the differences that the options ignore. */
function normalizeLine(line: string, { has }: Options): string {
  const text = has('i') ? line.toLowerCase() : line;
  if (has('w')) return text.replace(/\s+/g, '');
  if (has('b')) return text.trimEnd().replace(/\s+/g, ' ');
  return has('Z') ? text.trimEnd() : text;
}

/** `heading` is printed before any differences. */
function compareFiles(
  context: Context,
  options: Options,
  names: readonly string[],
  heading: string,
): number {
  const { run, out } = context;
  const { has } = options;
  const [first, second] = readTexts(context, names);
  if (first === undefined || second === undefined) return 2;
  const [before, after] = [splitLines(first, run.charge), splitLines(second, run.charge)];
  if (first !== second) run.charge(Math.min(before.length * after.length, 4e6) / 8);
  const normalize = (lines: readonly string[]) => lines.map((line) => normalizeLine(line, options));
  const [left, right] = [normalize(before), normalize(after)];
  const hunks = findHunks(left, right).filter(
    ({ from, to, newFrom, newTo }) =>
      !has('B') ||
      /[^\n]/.test([left.slice(from, to), right.slice(newFrom, newTo)].flat().join('')),
  );
  if (hunks.length === 0) {
    if (has('s')) out(`Files ${names.join(' and ')} are identical\n`);
    return 0;
  }
  if (has('q')) out(`Files ${names.join(' and ')} differ\n`);
  else if (has('u') || !context.isGnu) {
    if ([...'iwbZB'].some(has)) throw new UnsimulatedError('a unified diff that ignores changes');
    out(`${heading}--- ${names[0]}\n+++ ${names[1]}\n${formatDiffHunks(first, second)}`);
  } else out(heading + formatNormalDiff(before, after, hunks));
  return 1;
}

function formatNormalDiff(
  before: readonly string[],
  after: readonly string[],
  hunks: ReturnType<typeof findHunks>,
): string {
  const formatRange = (from: number, to: number) => (to - from > 1 ? `${from + 1},${to}` : to);
  const mark = (sign: string, lines: readonly string[]) =>
    lines.map((line) => markDiffLine(sign, line)).join('');
  return hunks
    .map(({ from, to, newFrom, newTo }) => {
      const letter = from === to ? 'a' : newFrom === newTo ? 'd' : 'c';
      const sides = [mark('< ', before.slice(from, to)), mark('> ', after.slice(newFrom, newTo))];
      return `${formatRange(from, to)}${letter}${formatRange(newFrom, newTo)}\n${sides.filter(Boolean).join('---\n')}`;
    })
    .join('');
}

export function cmp(context: Context): Outcome {
  const options = parseOptions(context, 's,silent,quiet');
  if (!prepareOperands(context, options)) return { kind: 'input' };
  const names = options.operands;
  const isSilent = options.has('s');
  const texts = readTexts(isSilent ? { ...context, err() {} } : context, names);
  const [first, second] = texts.map(toByteString);
  if (first === undefined || second === undefined) return 2;
  context.run.charge(first.length / 4);
  if (first === second || isSilent) return Number(first !== second);
  let at = 0;
  while (first[at] === second[at]) at += 1;
  const line = first.slice(0, at).split('\n').length;
  const ended = [first, second].findIndex(({ length }) => length === at);
  const place = first[at - 1] === '\n' ? `line ${line - 1}` : `in line ${line}`;
  if (ended < 0) context.out(`${names.join(' ')} differ: char ${at + 1}, line ${line}\n`);
  else
    context.err(
      `cmp: EOF on ${names[ended]} ${at === 0 ? 'which is empty' : `after byte ${at}, ${place}`}\n`,
    );
  return 1;
}
