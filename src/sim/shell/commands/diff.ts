import { findHunks } from '../../text/textEdits';
import { formatDiffHunks, markDiffLine } from '../../text/unifiedDiff';
import { findEntry, getBaseName, joinPath, readFile } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import { type Context, type Outcome, tryFile } from './context';
import { splitLines } from './filter';
import { parseOptions } from './options';
import { readWholeInput } from './read';

/** Compares two files. BusyBox has only the unified format. */
export function diff(context: Context): Outcome {
  const { run, task, memory, out } = context;
  const { operands, has } = parseOptions(context, 'u,unified q,brief color');
  if (operands.length > 2) throw new CommandError(`extra operand '${operands[2]}'`, 2);
  if (operands.length < 2)
    throw new CommandError(`missing operand after '${operands[0] ?? 'diff'}'`, 2);
  if (operands.includes('-') && readWholeInput(context) === null) return { kind: 'input' };
  const isDirectory = (name: string) => findEntry(run, task.cwd, name)?.kind === 'directory';
  if (operands.every(isDirectory)) throw new UnsimulatedError('diff of two directories');
  const names = operands.map((name, i) =>
    isDirectory(name) ? joinPath(name, getBaseName(operands[1 - i] ?? '')) : name,
  );
  const texts: string[] = [];
  for (const name of names)
    tryFile(context, name, ["can't stat '%'", '%'], () =>
      texts.push(name === '-' ? `${memory.input}` : readFile(run, context.resolve(name))),
    );
  const [first, second] = texts;
  if (first === undefined || second === undefined) return 2;
  if (first === second) return 0;
  const [before, after] = [splitLines(first, run.charge), splitLines(second, run.charge)];
  run.charge(Math.min(before.length * after.length, 4e6) / 8);
  if (has('q')) out(`Files ${names.join(' and ')} differ\n`);
  else if (has('u') || !context.isGnu)
    out(`--- ${names[0]}\n+++ ${names[1]}\n${formatDiffHunks(first, second)}`);
  else out(formatNormalDiff(before, after));
  return 1;
}

function formatNormalDiff(before: readonly string[], after: readonly string[]): string {
  const formatRange = (from: number, to: number) => (to - from > 1 ? `${from + 1},${to}` : to);
  const mark = (sign: string, lines: readonly string[]) =>
    lines.map((line) => markDiffLine(sign, line)).join('');
  return findHunks(before, after)
    .map(({ from, to, newFrom, newTo }) => {
      const letter = from === to ? 'a' : newFrom === newTo ? 'd' : 'c';
      const sides = [mark('< ', before.slice(from, to)), mark('> ', after.slice(newFrom, newTo))];
      return `${formatRange(from, to)}${letter}${formatRange(newFrom, newTo)}\n${sides.filter(Boolean).join('---\n')}`;
    })
    .join('');
}
