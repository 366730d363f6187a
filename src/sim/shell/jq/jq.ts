/** The `jq` command: its options, its stream of inputs and its printing. */

import type { Value } from '@gabrielbryk/jq-ts';
import { compareStrings } from '../../kernel/lists';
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
import { CommandError } from '../limits';
import { checkNames, Evaluator } from './evaluate';
import { CompileError, parseFilter } from './parseFilter';
import { checkSize, FilterError, isObject, isTruthy, measure } from './values';

const SPEC =
  'r,raw-output j,join-output c,compact-output n,null-input s,slurp R,raw-input e,exit-status S,sort-keys M,monochrome-output f,from-file tab indent= unbuffered';

export function createJq(io: FilterIo): Filter {
  const { memory, charge } = io;
  const { args, named } = takeNamedArguments(io);
  const options = parseOptions({ name: 'jq', args }, SPEC);
  const {
    has,
    operands: [first = '.', ...files],
  } = options;
  const source = has('f') ? io.readFile(first) : first;
  charge(source.length);
  const filter = reportCompileError(() => parseFilter(source));
  const readsInputs = /(?<![.$\w])inputs?\b/.test(source);
  const variables = new Map<string, Value>([
    ...named,
    ['ENV', { ...io.getEnv() }],
    ['ARGS', { positional: [], named: Object.fromEntries(named) }],
  ]);
  reportCompileError(() => checkNames(filter, variables));
  const needsWholeInput = has('s') || has('n') || readsInputs;
  return {
    files: has('n') && !readsInputs ? ['/dev/null'] : files,
    needsWholeInput,
    joinsFiles: needsWholeInput,
    push(added, file) {
      const text = `${memory.rest ?? ''}${added}`;
      charge(text.length / 4);
      if (file !== null) memory.lines = 0;
      const place = `${file ?? '<stdin>'}:${addCount(memory, 'lines', added.split('\n').length - 1)}`;
      const { values, rest, isInvalid } = has('R')
        ? { values: splitLines(text, charge).map(chomp), rest: '', isInvalid: false }
        : readValues(text);
      memory.rest = rest;
      const inputs = (has('s') ? (rest ? [] : [has('R') ? text : values]) : values).values();
      const evaluator = new Evaluator({ variables, inputs, charge, now: io.now / 1e6 });
      const print = createPrinter(options, text);
      for (const input of has('n') ? [null] : inputs)
        try {
          memory.status = has('e') ? (memory.status ?? 4) : 0;
          reportCompileError(() => {
            for (const value of evaluator.run(filter, input)) {
              io.out(print(value));
              memory.status = Number(has('e') && !isTruthy(value));
            }
          });
        } catch (error) {
          if (!(error instanceof FilterError)) throw error;
          const { value } = error;
          const message =
            typeof value === 'string' ? `: ${value}` : ` (not a string): ${JSON.stringify(value)}`;
          io.err(`jq: error (at ${has('n') ? '<unknown>' : place})${message}\n`);
          memory.status = 5;
        }
      if (isInvalid) throw createParseError(rest, getCount(memory, 'lines'));
      return false;
    },
    finish() {
      if (memory.rest)
        throw new CommandError(
          `parse error: Unfinished JSON term at EOF at line ${getCount(memory, 'lines') + 1}`,
          5,
        );
      return Number(memory.status ?? (has('e') ? 4 : 0));
    },
  };
}

function reportCompileError<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    throw new CommandError(`error: ${error.message} at <top-level>\njq: 1 compile error`, 3);
  }
}

/** A table or YAML in place of JSON gets jq's own message. */
function createParseError(rest: string, lines: number): CommandError {
  const line = lines - rest.split('\n').length + 2;
  const [word] = /^[^\s:,[\]{}"]+/.exec(rest) ?? [];
  const problem = word
    ? `Invalid ${/^([tf]|nu)/.test(word) ? '' : 'numeric '}literal at line ${line}, column ${word.length + 1}`
    : `Invalid JSON text from line ${line}`;
  return new CommandError(`parse error: ${problem}`, 5);
}

function takeNamedArguments(io: FilterIo): { args: string[]; named: Map<string, Value> } {
  const [args, rest, named] = [[] as string[], [...io.args], new Map<string, Value>()];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (!/^--(arg|argjson|rawfile|slurpfile)$/.test(arg)) {
      args.push(arg);
      continue;
    }
    const [name = '', operand] = rest.splice(0, 2);
    if (operand === undefined)
      throw new CommandError(`${arg} takes two parameters (e.g. ${arg} varname value)`, 2);
    const text = arg.endsWith('file') ? io.readFile(operand) : operand;
    const read = /json|slurp/.test(arg) ? readValues(text) : { values: [text], rest: '' };
    const value = arg === '--slurpfile' ? read.values : read.values[0];
    if (read.rest !== '' || value === undefined)
      throw new CommandError(`invalid JSON text passed to ${arg}`, 2);
    named.set(name, value);
  }
  return { args, named };
}

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|[[\]{}]|[^\s"[\]{}]+/g;

/** Reads JSON texts up to `rest`, which is unfinished or invalid. */
function readValues(text: string): { values: Value[]; rest: string; isInvalid: boolean } {
  const values: Value[] = [];
  let [start, depth, isInvalid] = [0, 0, false];
  for (const { 0: token, index } of text.matchAll(JSON_TOKEN)) {
    depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}');
    checkSize(0, depth);
    if (depth > 0) continue;
    try {
      values.push(JSON.parse(text.slice(start, index + token.length)));
    } catch {
      isInvalid = true;
      break;
    }
    start = index + token.length;
  }
  return { values, rest: text.slice(start).trimStart(), isInvalid };
}

function createPrinter({ has, get }: Options, input: string): (value: Value) => string {
  // jq prints a number that it has not changed as it was written, such as an etcd member's ID.
  const literals = new Map(
    (input.match(/(?<![\w".])\d{16,21}(?![\w".])/g) ?? []).map((text) => [`${Number(text)}`, text]),
  );
  const indent = has('c') ? 0 : has('tab') ? '\t' : parseCount(get('indent') ?? '2');
  const sortKeys = (_: string, value: Value) =>
    isObject(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => compareStrings(a, b)))
      : value;
  return (value) => {
    const { size, depth } = measure(value);
    checkSize((size * depth) / 32);
    const isRaw = typeof value === 'string' && (has('r') || has('j'));
    const text = isRaw ? value : JSON.stringify(value, has('S') ? sortKeys : undefined, indent);
    return (
      text.replace(/\d{16,}/g, (digits) => literals.get(digits) ?? digits) + (has('j') ? '' : '\n')
    );
  };
}
