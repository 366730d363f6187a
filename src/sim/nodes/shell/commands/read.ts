/** The builtins `read` and `mapfile`, and reading all of standard input for other commands. */

import { setElements } from '../arrays';
import { checkLength, getLimits } from '../limits';
import type { Context, Outcome } from '../state';
import { getVariables, readInput, setVariable } from '../tasks';
import { chomp, parseCount, splitLines } from './filter';
import { type Options, parseOptions } from './options';

/** Comparing this many characters with a separator is one unit toward the shell's limit on work. */
const COMPARISONS_PER_UNIT = 64;

/**
 * Returns all of standard input, collected in `memory.input`. Returns null if the input has not
 * ended yet, in which case the caller must return `{ kind: 'input' }` to wait for more.
 */
export function readWholeInput({ run, task, memory }: Context): string | null {
  const text = readInput(run, task, 'lines');
  memory.input = `${memory.input ?? ''}${text ?? ''}`;
  checkLength(memory.input.length, getLimits(run.machine).input);
  return text === '' ? memory.input : null;
}

/** Puts text back at the start of the pipe on standard input, for the next reader. */
function unreadInput({ run: { state }, task }: Context, text: string): void {
  const stdin = task.fds[0];
  if (stdin?.kind === 'reader') state.pipes[stdin.pipe] = text + (state.pipes[stdin.pipe] ?? '');
}

/** A line that ends with a backslash that is not itself escaped. */
const CONTINUED_LINE = /(?<!\\)\\\n$/;

/**
 * Reads up to the delimiter, the character limit of `-n` or the end of the input. `isComplete` is
 * false in the last case. Returns null if more input is needed, and saves the partial line in
 * `memory.line`.
 */
function readLine(
  context: Context,
  options: Options,
): { text: string; isComplete: boolean } | null {
  const { run, task, memory } = context;
  const input = readInput(run, task, 'line');
  if (input === null) return null;
  const hasInputEnded = input === '';
  // `-d ''` means the NUL character.
  const delimiter = (options.get('d') ?? '\n').charAt(0) || '\0';
  const maxChars = options.has('n') ? parseCount(options.get('n') ?? '') : Infinity;
  const buffered = `${memory.line ?? ''}${input}`;
  checkLength(buffered.length);
  if (
    !options.has('r') &&
    CONTINUED_LINE.test(buffered) &&
    !hasInputEnded &&
    maxChars === Infinity
  ) {
    memory.line = buffered.slice(0, -'\\\n'.length);
    return null;
  }
  const delimiterIndex = buffered.slice(0, maxChars).indexOf(delimiter);
  const hasDelimiter = delimiterIndex >= 0;
  const isComplete = hasDelimiter || buffered.length >= maxChars;
  if (!isComplete && !hasInputEnded && options.has('d')) {
    memory.line = buffered;
    return null;
  }
  // A `while read` loop ends with its input, so each line that is read is subtracted from the count
  // of iterations that guards against endless loops.
  if (!hasInputEnded) run.state.iterations -= 1;
  const end = hasDelimiter ? delimiterIndex : maxChars;
  unreadInput(context, buffered.slice(hasDelimiter ? end + 1 : end));
  return { text: buffered.slice(0, end), isComplete };
}

/**
 * Splits a line at `separators`, the characters of IFS. Consecutive whitespace separators count as
 * one, and are trimmed from each field. Field number `maxFields` holds the rest of the line.
 */
function splitFields(line: string, separators: string, maxFields: number): string[] {
  const isSeparator = (i: number) => i < line.length && separators.includes(line.charAt(i));
  const isBlank = (i: number) => isSeparator(i) && /\s/.test(line.charAt(i));
  const skipBlanks = (from: number) => {
    let i = from;
    while (isBlank(i)) i += 1;
    return i;
  };
  const fields: string[] = [];
  let start = skipBlanks(0);
  while (start < line.length && fields.length < maxFields) {
    const isLastField = fields.length === maxFields - 1;
    let end = isLastField ? line.length : start;
    while (end < line.length && !isSeparator(end)) end += 1;
    while (end > start && isBlank(end - 1)) end -= 1;
    fields.push(line.slice(start, end));
    start = skipBlanks(end);
    if (isSeparator(start)) start = skipBlanks(start + 1);
  }
  return fields;
}

export function read(context: Context): Outcome {
  const { run, task, frame } = context;
  const options = parseOptions(context, task.dialect === 'bash' ? 'r s p= a= d= n=' : 'r s p=');
  const isFirstAttempt = frame.wait === null;
  if (isFirstAttempt && run.state.hasTty) context.err(options.get('p') ?? '');
  const line = readLine(context, options);
  if (line === null) return { kind: 'input' };
  const text = options.has('r') ? line.text : line.text.replace(/\\(.)/g, '$1');
  // Without a name, REPLY gets the line as it is.
  const isUnsplit = options.operands.length === 0 && !options.has('a');
  const separators = isUnsplit ? '' : (frame.env.IFS ?? task.variables.IFS ?? ' \t\n');
  run.charge((text.length * separators.length) / COMPARISONS_PER_UNIT);
  const arrayName = options.get('a');
  if (arrayName) {
    setElements(getVariables(run, task), arrayName, splitFields(text, separators, Infinity));
  } else {
    const names = options.operands.length === 0 ? ['REPLY'] : options.operands;
    const fields = splitFields(text, separators, names.length);
    for (const [i, name] of names.entries()) setVariable(run, task, name, fields[i] ?? '');
  }
  return line.isComplete ? 0 : 1;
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
