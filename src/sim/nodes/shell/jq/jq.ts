/**
 * The `jq` command: parses its options and input, and prints the results. Input may arrive in
 * chunks. Between chunks, `memory` holds the unfinished JSON text (`rest`), the number of `lines`
 * read and the exit `status`.
 */

import type { Value } from '@gabrielbryk/jq-ts';
import { compareStrings } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import {
  addCount,
  chomp,
  type Filter,
  type FilterIo,
  getCount,
  parseCount,
  splitLines,
} from '../commands/filter';
import { type Options, parseOptions } from '../commands/options';
import { CHARS_PER_UNIT, CommandError } from '../limits';
import { checkNames, Evaluator } from './evaluate';
import { CompileError, parseFilter } from './parseFilter';
import { checkSize, FilterError, isObject, isTruthy, measure } from './values';

const OPTION_SPEC =
  'r,raw-output j,join-output c,compact-output n,null-input s,slurp R,raw-input e,exit-status S,sort-keys M,monochrome-output f,from-file tab indent= unbuffered';

/** jq's exit codes. `falsyResult` and `noResult` apply only with `--exit-status`. */
const EXIT = { ok: 0, falsyResult: 1, usage: 2, compileError: 3, noResult: 4, error: 5 } as const;

/** A call of `input` or `inputs`, as opposed to a field or variable of that name. */
const INPUT_CALL = /(?<![.$\w])inputs?\b/;

interface ParsedInput {
  readonly values: Value[];
  /** The text after the last value, which is unfinished or invalid. */
  readonly rest: string;
  readonly isInvalid: boolean;
}

export function createJq(io: FilterIo): Filter {
  const { memory, charge } = io;
  const { args, named } = takeNamedArguments(io);
  const options = parseOptions({ name: 'jq', args }, OPTION_SPEC);
  const [filterOperand = '.', ...files] = options.operands;
  const hasNullInput = options.has('n');
  const usesExitStatus = options.has('e');
  const statusWithoutResult = usesExitStatus ? EXIT.noResult : EXIT.ok;

  const source = options.has('f') ? io.readFile(filterOperand) : filterOperand;
  charge(source.length);
  const filter = reportCompileError(() => parseFilter(source));
  const variables = new Map<string, Value>([
    ...named,
    ['ENV', { ...io.getEnv() }],
    ['ARGS', { positional: [], named: Object.fromEntries(named) }],
  ]);
  reportCompileError(() => checkNames(filter, variables));

  /** Prints the filter's results for one input. An error is printed too, and jq goes on. */
  function runFilter(
    results: Iterable<Value>,
    format: (value: Value) => string,
    place: string,
  ): void {
    // With `--exit-status`, an input without results keeps the status of the previous result.
    memory.status = usesExitStatus ? (memory.status ?? EXIT.noResult) : EXIT.ok;
    try {
      reportCompileError(() => {
        for (const value of results) {
          io.out(format(value));
          memory.status = usesExitStatus && !isTruthy(value) ? EXIT.falsyResult : EXIT.ok;
        }
      });
    } catch (error) {
      if (!(error instanceof FilterError)) throw error;
      io.err(formatFilterError(error, place));
      memory.status = EXIT.error;
    }
  }

  const callsInput = INPUT_CALL.test(source);
  const needsWholeInput = options.has('s') || hasNullInput || callsInput;
  return {
    files: hasNullInput && !callsInput ? ['/dev/null'] : files,
    needsWholeInput,
    joinsFiles: needsWholeInput,
    push(newText, file) {
      const text = `${memory.rest ?? ''}${newText}`;
      charge(text.length / CHARS_PER_UNIT);
      // A file arrives whole, and its lines are counted from its start.
      if (file !== null) memory.lines = 0;
      const lineCount = addCount(memory, 'lines', newText.split('\n').length - 1);
      const parsed = parseInput(io, options, text);
      memory.rest = parsed.rest;
      // The loop below and the filter's calls of `input` take from the same iterator.
      const inputs = parsed.values.values();
      const evaluator = new Evaluator({ variables, inputs, charge, now: io.now / SECOND });
      const format = createFormatter(options, text);
      if (hasNullInput) runFilter(evaluator.run(filter, null), format, '<unknown>');
      else
        for (const input of inputs)
          runFilter(evaluator.run(filter, input), format, `${file ?? '<stdin>'}:${lineCount}`);
      if (parsed.isInvalid) throw createParseError(parsed.rest, lineCount);
      // False requests more input: jq always reads its input to the end.
      return false;
    },
    finish() {
      if (memory.rest)
        throw new CommandError(
          `parse error: Unfinished JSON term at EOF at line ${getCount(memory, 'lines') + 1}`,
          EXIT.error,
        );
      return Number(memory.status ?? statusWithoutResult);
    },
  };
}

/**
 * Parses the filter's inputs: JSON values, or lines with `--raw-input`. `--slurp` combines them
 * into a single input.
 */
function parseInput({ charge }: FilterIo, { has }: Options, text: string): ParsedInput {
  if (has('R')) {
    const lines = splitLines(text, charge).map(chomp);
    return { values: has('s') ? [text] : lines, rest: '', isInvalid: false };
  }
  const parsed = parseJsonValues(text);
  if (!has('s')) return parsed;
  return { ...parsed, values: parsed.rest === '' ? [parsed.values] : [] };
}

function formatFilterError({ value }: FilterError, place: string): string {
  return typeof value === 'string'
    ? `jq: error (at ${place}): ${value}\n`
    : `jq: error (at ${place}) (not a string): ${JSON.stringify(value)}\n`;
}

function reportCompileError<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    const message = `error: ${error.message} at <top-level>\njq: 1 compile error`;
    throw new CommandError(message, EXIT.compileError);
  }
}

/**
 * Builds jq's error for input that is not JSON. Such input is usually a table or YAML, so the case
 * of a leading bare word gets jq's exact message.
 */
function createParseError(invalidText: string, lineCount: number): CommandError {
  const linesAfterError = invalidText.split('\n').length - 1;
  const line = lineCount - linesAfterError + 1;
  const [word] = /^[^\s:,[\]{}"]+/.exec(invalidText) ?? [];
  if (word === undefined)
    return new CommandError(`parse error: Invalid JSON text from line ${line}`, EXIT.error);
  // jq takes a word for a number unless it begins like `true`, `false` or `null`.
  const kind = /^([tf]|nu)/.test(word) ? 'literal' : 'numeric literal';
  const place = `line ${line}, column ${word.length + 1}`;
  return new CommandError(`parse error: Invalid ${kind} at ${place}`, EXIT.error);
}

const NAMED_ARGUMENT_OPTIONS = ['--arg', '--argjson', '--rawfile', '--slurpfile'];

/** Takes out the options that define a variable. They have two values, which `parseOptions` cannot read. */
function takeNamedArguments(io: FilterIo): { args: string[]; named: Map<string, Value> } {
  const args: string[] = [];
  const named = new Map<string, Value>();
  const unread = [...io.args];
  for (let arg = unread.shift(); arg !== undefined; arg = unread.shift()) {
    if (!NAMED_ARGUMENT_OPTIONS.includes(arg)) {
      args.push(arg);
      continue;
    }
    const [name = '', operand] = unread.splice(0, 2);
    if (operand === undefined)
      throw new CommandError(`${arg} takes two parameters (e.g. ${arg} varname value)`, EXIT.usage);
    named.set(name, readNamedValue(io, arg, operand));
  }
  return { args, named };
}

function readNamedValue(io: FilterIo, option: string, operand: string): Value {
  if (option === '--arg') return operand;
  if (option === '--rawfile') return io.readFile(operand);
  const isSlurp = option === '--slurpfile';
  const { values, rest } = parseJsonValues(isSlurp ? io.readFile(operand) : operand);
  const value = isSlurp ? values : values[0];
  if (rest !== '' || value === undefined)
    throw new CommandError(`invalid JSON text passed to ${option}`, EXIT.usage);
  return value;
}

/** A string (perhaps unfinished), a bracket, or a run of other characters. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|[[\]{}]|[^\s"[\]{}]+/g;

/** Parses a series of JSON values. Each ends at the first token after which no bracket is open. */
function parseJsonValues(text: string): ParsedInput {
  const values: Value[] = [];
  let valueStart = 0;
  let depth = 0;
  let isInvalid = false;
  for (const match of text.matchAll(JSON_TOKEN)) {
    const [token] = match;
    if (token === '[' || token === '{') depth += 1;
    if (token === ']' || token === '}') depth -= 1;
    checkSize(0, depth);
    if (depth > 0) continue;
    const valueEnd = match.index + token.length;
    try {
      values.push(JSON.parse(text.slice(valueStart, valueEnd)));
    } catch {
      isInvalid = true;
      break;
    }
    valueStart = valueEnd;
  }
  return { values, rest: text.slice(valueStart).trimStart(), isInvalid };
}

/** An integer, outside a string, with more digits than a JavaScript number may keep. */
const LONG_INTEGER = /(?<![\w".])\d{16,21}(?![\w".])/g;

/** `size * depth` overestimates the length of a value's indented JSON, so it is divided by this. */
const INDENT_DISCOUNT = 32;

function getIndent({ has, get }: Options): string | number {
  if (has('c')) return 0;
  return has('tab') ? '\t' : parseCount(get('indent') ?? '2');
}

/** A replacer for `JSON.stringify`. */
function sortKeys(_key: string, value: Value): Value {
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => compareStrings(a, b)));
}

function createFormatter(options: Options, inputText: string): (value: Value) => string {
  const { has } = options;
  // jq prints an unmodified number with its original digits, but JavaScript rounds long integers
  // such as etcd member IDs. `exactByRounded` maps each rounded integer back to the input's digits.
  const longIntegers = inputText.match(LONG_INTEGER) ?? [];
  const exactByRounded = new Map(longIntegers.map((exact) => [`${Number(exact)}`, exact]));
  const indent = getIndent(options);
  const terminator = has('j') ? '' : '\n';
  return (value) => {
    // Indentation multiplies the size of a deep value.
    const { size, depth } = measure(value);
    checkSize((size * depth) / INDENT_DISCOUNT);
    const isRaw = typeof value === 'string' && (has('r') || has('j'));
    const text = isRaw ? value : JSON.stringify(value, has('S') ? sortKeys : undefined, indent);
    return text.replace(/\d{16,}/g, (digits) => exactByRounded.get(digits) ?? digits) + terminator;
  };
}
