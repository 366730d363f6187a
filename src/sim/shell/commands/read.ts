/** Reads standard input in one piece, or into variables. */

import { setElements } from '../arrays';
import { checkLength, getLimits } from '../limits';
import { getVariables, readInput, setVariable } from '../tasks';
import type { Context, Outcome } from './context';
import { chomp, parseCount, splitLines } from './filter';
import { parseOptions } from './options';

/** Returns null until standard input has ended. The command then waits for `input`. */
export function readWholeInput({ run, task, memory }: Context): string | null {
  const text = readInput(run, task, 'lines');
  memory.input = `${memory.input ?? ''}${text ?? ''}`;
  checkLength(memory.input.length, getLimits(run.machine).input);
  return text === '' ? memory.input : null;
}

function unreadInput({ run: { state }, task: { fds } }: Context, text: string): void {
  if (fds[0]?.kind === 'reader') state.pipes[fds[0].pipe] = text + (state.pipes[fds[0].pipe] ?? '');
}

export function read(context: Context): Outcome {
  const { run, task, frame, memory } = context;
  const options = parseOptions(context, task.dialect === 'bash' ? 'r s p= a= d= n=' : 'r s p=');
  if (frame.wait === null && run.state.hasTty) context.err(options.get('p') ?? '');
  const input = readInput(run, task, 'line');
  if (input === null) return { kind: 'input' };
  const delimiter = (options.get('d') ?? '\n').charAt(0) || '\0';
  const limit = options.has('n') ? parseCount(options.get('n') ?? '') : Infinity;
  let line = `${memory.line ?? ''}${input}`;
  checkLength(line.length);
  if (!options.has('r') && /(?<!\\)\\\n$/.test(line) && input !== '' && limit === Infinity) {
    memory.line = line.slice(0, -2);
    return { kind: 'input' };
  }
  const found = line.slice(0, limit).indexOf(delimiter);
  const isComplete = found >= 0 || line.length >= limit;
  if (!isComplete && input !== '' && options.has('d')) {
    memory.line = line;
    return { kind: 'input' };
  }
  // A loop over lines ends with its input.
  if (input !== '') run.state.iterations -= 1;
  unreadInput(context, line.slice(found < 0 ? limit : found + 1));
  line = line.slice(0, found < 0 ? limit : found);
  if (!options.has('r')) line = line.replace(/\\(.)/g, '$1');
  const isWhole = options.operands.length === 0 && !options.has('a');
  const separators = isWhole ? '' : (frame.env.IFS ?? task.variables.IFS ?? ' \t\n');
  run.charge((line.length * separators.length) / 64);
  const isSeparator = (at: number) => at < line.length && separators.includes(line.charAt(at));
  const isSpace = (at: number) => isSeparator(at) && /\s/.test(line.charAt(at));
  const names = options.operands.length === 0 ? ['REPLY'] : options.operands;
  let at = 0;
  while (isSpace(at)) at += 1;
  const array = options.get('a');
  const fields: string[] = [];
  while (array ? at < line.length : fields.length < names.length) {
    let end = !array && fields.length === names.length - 1 ? line.length : at;
    while (end < line.length && !isSeparator(end)) end += 1;
    while (end > at && isSpace(end - 1)) end -= 1;
    fields.push(line.slice(at, end));
    for (at = end; isSpace(at); ) at += 1;
    if (isSeparator(at)) at += 1;
    while (isSpace(at)) at += 1;
  }
  if (array) setElements(getVariables(run, task), array, fields);
  else for (const [i, name] of names.entries()) setVariable(run, task, name, fields[i] ?? '');
  return Number(!isComplete);
}

export function mapfile(context: Context): Outcome {
  const { run, task } = context;
  const { has, operands } = parseOptions(context, 't');
  const input = readWholeInput(context);
  if (input === null) return { kind: 'input' };
  const lines = splitLines(input, run.charge);
  setElements(
    getVariables(run, task),
    operands[0] ?? 'MAPFILE',
    has('t') ? lines.map(chomp) : lines,
  );
  return 0;
}
