/** `test`, `[` and `expr`. */

import { getOwn } from '../../../base/kernel/json';
import { findGroups } from '../../../base/text/re2';
import { ACCESS, findEntry, hasAccess, isReadOnly, resolvePath } from '../files';
import { CommandError, LIMITS, LimitError, UnsimulatedError } from '../limits';
import { compilePattern, translateRegexp } from '../patterns';
import type { Context, Run, Task } from '../state';

type Comparable = bigint | string;

const COMPARISONS: Readonly<Record<string, (a: Comparable, b: Comparable) => boolean>> = {
  '=': (a, b) => a === b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
};
const NUMERIC: Readonly<Record<string, string>> = {
  '-eq': '=',
  '-ne': '!=',
  '-lt': '<',
  '-gt': '>',
  '-le': '<=',
  '-ge': '>=',
};
const INTEGER = /^\s*[-+]?\d{1,19}\s*$/;

const isBinary = (text = '') => /^(==?|!=|<|>|-(eq|ne|[lg][te]|[no]t))$/.test(text);
const isUnary = (text = '') => /^-[nzefdsrwxLhtbcpS]$/.test(text);

function testUnary(run: Run, task: Task, operator: string, operand: string): boolean {
  if (operator === '-n' || operator === '-z') return (operand === '') === (operator === '-z');
  if (operator === '-t') return run.state.hasTty;
  const isLinkTest = operator === '-L' || operator === '-h';
  const entry = findEntry(run, task.cwd, operand, !isLinkTest);
  if (entry === undefined) return false;
  const results: Readonly<Record<string, boolean>> = {
    '-e': true,
    '-f': entry.kind === 'file',
    '-d': entry.kind === 'directory',
    '-s': entry.kind === 'directory' || Boolean(entry.text),
    '-r': hasAccess(run.machine, entry, ACCESS.read),
    '-x': hasAccess(run.machine, entry, ACCESS.execute),
  };
  if (operator !== '-w') return results[operator] ?? (isLinkTest && entry.kind === 'link');
  return (
    hasAccess(run.machine, entry, ACCESS.write) &&
    !isReadOnly(run.machine, resolvePath(run, task.cwd, operand))
  );
}

function testBinary(run: Run, task: Task, left: string, operator: string, right: string): boolean {
  const { dialect } = task;
  if (operator === '==' && dialect === 'dash')
    throw new CommandError(`${left}: unexpected operator`, 2);
  if (operator === '-nt' || operator === '-ot') {
    const [a = 0, b = 0] = [left, right].map((name) => {
      const entry = findEntry(run, task.cwd, name);
      return entry && (entry.modifiedAt ?? run.machine.startedAt);
    });
    return operator === '-nt' ? a > b : a < b;
  }
  const numeric = NUMERIC[operator];
  const read = (text: string) => {
    if (numeric === undefined) return text;
    if (INTEGER.test(text)) return BigInt(text);
    const messages = {
      ash: text === '' ? 'out of range' : `${text}: bad number`,
      dash: `Illegal number: ${text}`,
      bash: `${text}: integer expression expected`,
    };
    throw new CommandError(messages[dialect], 2);
  };
  return COMPARISONS[numeric ?? operator]?.(read(left), read(right)) ?? false;
}

export function evaluateTest(run: Run, task: Task, args: readonly string[]): boolean {
  let at = 0;
  const accept = (text: string) => args[at] === text && at + 1 < args.length && ++at > 0;
  const parsePrimary = (depth: number): boolean => {
    if (depth > LIMITS.nesting) throw new LimitError('an expression that is nested too deeply');
    const [first = '', second, third] = args.slice(at, at + 3);
    if (second !== undefined && third !== undefined && isBinary(second)) {
      at += 3;
      return testBinary(run, task, first, second, third);
    }
    if (accept('!')) return !parsePrimary(depth + 1);
    if (accept('(')) {
      const value = parseOr(depth + 1);
      if (args[at++] !== ')') throw new CommandError('closing paren expected', 2);
      return value;
    }
    const hasOperand = second !== undefined && isUnary(first);
    at += hasOperand ? 2 : 1;
    return hasOperand ? testUnary(run, task, first, second) : first !== '';
  };
  const parseAnd = (depth: number) => {
    let value = parsePrimary(depth);
    while (accept('-a')) value = parsePrimary(depth) && value;
    return value;
  };
  const parseOr = (depth: number): boolean => {
    let value = parseAnd(depth);
    while (accept('-o')) value = parseAnd(depth) || value;
    return value;
  };
  const value = parseOr(0);
  if (at >= args.length) return value;
  const inBash =
    args.length === 2
      ? `${args[0]}: unary operator expected`
      : args.length === 3
        ? `${args[1]}: binary operator expected`
        : 'too many arguments';
  const messages = {
    ash: `${args[at]}: unknown operand`,
    dash: `${args[at - 1]}: unexpected operator`,
    bash: inBash,
  };
  throw new CommandError(messages[task.dialect], 2);
}

export function runTest({ run, task, name, args }: Context): number {
  if (name === '[' && args.at(-1) !== ']')
    throw new CommandError(task.dialect === 'bash' ? "missing `]'" : 'missing ]', 2);
  return Number(!evaluateTest(run, task, name === '[' ? args.slice(0, -1) : args));
}

const EXPR_LEVELS = [['|'], ['&'], Object.keys(COMPARISONS), ['+', '-'], ['*', '/', '%'], [':']];
const isNull = (text: string) => /^(-?0+)?$/.test(text);

export function runExpr({ run, args, isGnu, out }: Context): number {
  const rest = args.toReversed();
  const fail = (message = 'syntax error'): never => {
    throw new CommandError(message, 2);
  };
  const apply = (a: string, operator: string, b: string): string => {
    if (operator === '|') return isNull(a) ? b : a;
    if (operator === '&') return isNull(a) || isNull(b) ? '0' : a;
    if (operator === ':') {
      const steps = compilePattern(`^(?:${translateRegexp(b, false)})`, run.charge, true);
      const [, end = 0, from = 0, to = 0] = findGroups(steps, a, 0, run.charge) ?? [];
      return b.includes('\\(') ? a.slice(from, to) : `${end}`;
    }
    const areNumbers = INTEGER.test(a) && INTEGER.test(b);
    const compare = getOwn(COMPARISONS, operator);
    if (compare !== undefined)
      return `${Number(areNumbers ? compare(BigInt(a), BigInt(b)) : compare(a, b))}`;
    if (!areNumbers) fail(isGnu ? 'non-integer argument' : 'non-numeric argument');
    const [x, y] = [BigInt(a), BigInt(b)];
    if (operator === '+' || operator === '-') return `${operator === '+' ? x + y : x - y}`;
    if (operator === '*') return `${x * y}`;
    return y === 0n ? fail('division by zero') : `${operator === '/' ? x / y : x % y}`;
  };
  const parse = (level: number, depth: number): string => {
    if (depth > LIMITS.nesting) throw new LimitError('an expression that is nested too deeply');
    const operators = EXPR_LEVELS[level];
    if (operators === undefined) {
      const token = rest.pop() ?? fail();
      if (rest.length > 0 && /^(substr|index|match)$/.test(token))
        throw new UnsimulatedError(`expr ${token}`);
      if (rest.length > 0 && token === 'length') return `${rest.pop()?.length}`;
      if (token !== '(') return token;
      const value = parse(0, depth + 1);
      return rest.pop() === ')' ? value : fail();
    }
    let left = parse(level + 1, depth);
    while (operators.includes(rest.at(-1) ?? ''))
      left = apply(left, rest.pop() ?? '', parse(level + 1, depth));
    return left;
  };
  const value = parse(0, 0);
  if (rest.length > 0) fail();
  out(`${value}\n`);
  return Number(isNull(value));
}
