import { type ASTNode, Environment, type ParseResult } from '@marcbachmann/cel-js';

export { type ASTNode, Optional, type ParseResult } from '@marcbachmann/cel-js';

/** The only file that imports the CEL library, for the scheduler and the API server: no expression runs for long. */

/** Steps that the API server allows one expression (apiserver apis/cel, PerCallLimit). */
export const PER_CALL = 1_000_000;
/** cel-go's words. */
export const EXCEEDED = new Error('operation cancelled: actual cost limit exceeded');
/** `exists` and `||` pass over errors, and making one takes as long as so many steps. */
const ERROR_COST = 50;
let stepsLeft = 0;
/** Whose operand is being worked out. */
let above: ASTNode;

/** `isMixed` = a list may be written with values of several types. */
export function meteredEnvironment(isMixed = false): Environment {
  const environment = new Environment({
    enableOptionalTypes: true,
    homogeneousAggregateLiterals: !isMixed,
    limits: { maxDepth: 64 },
  }).registerFunction('meter(ast): int', () => ({
    typeCheck: (checker: Checker) => checker.getType('int'),
    evaluate: meter,
  }));
  environment.evaluate('meter(0)');
  return environment;
}

/** Its value or what it has thrown. One expression may ask for another on its way. */
export function evaluated(run: ParseResult, variables: object, granted: number) {
  const outer = [stepsLeft, above] as const;
  [stepsLeft, above] = [granted, run.ast];
  let value: unknown;
  let error: unknown;
  try {
    value = run(variables);
  } catch (thrown) {
    error = thrown;
  }
  const spent = granted - stepsLeft;
  [stepsLeft, above] = outer;
  return { value, error: spent > granted ? EXCEEDED : error, spent };
}

/** In the form of the library's own errors. */
export function wrong(summary: string, { start, end }: Pick<ASTNode, 'start' | 'end'>): Error {
  return Object.assign(new Error(summary), { summary, range: { start, end } });
}

/** They only hand their operands on. */
export const MACROS = 'has all exists exists_one map filter bind orValue hasValue'.split(' ');
const READING = new Set(['==', '!=', '<', '<=', '>', '>=', '+', 'in']);

export function calledBy(node: ASTNode): string {
  return node.op === 'call' || node.op === 'rcall' ? node.args[0] : '';
}

/** Each one before its operands. */
export function* nodesOf(node: ASTNode): Generator<ASTNode> {
  yield node;
  if (node.op === 'value') return;
  for (const below of [node.args].flat(3)) if (typeof below !== 'string') yield* nodesOf(below);
}

export function spend(steps: number): void {
  stepsLeft -= steps;
  if (stepsLeft < 0) throw EXCEEDED;
}

/** For reading a value to its ends; with `isDeep` false, for no more than counting what it holds. */
function spendOn(value: unknown, isDeep: boolean): void {
  if (typeof value === 'string') spend(value.length >> 3);
  if (typeof value !== 'object' || value === null || !isDeep) return;
  for (const part of value instanceof Map ? value.values() : Object.values(value)) {
    spend(1);
    spendOn(part, true);
  }
}

/** The library makes a text of a key, whatever it is. */
function isKeyIn(user: ASTNode, node: ASTNode): boolean {
  if (user.op === 'map') return user.args.some(([key]) => key === node);
  return (user.op === '[]' || user.op === '[?]') && user.args[1] === node;
}

/** What the library hands to a macro; it declares no types for them. */
interface Evaluator {
  run(node: ASTNode, scope: Scope): unknown;
}
interface Checker {
  check(node: ASTNode, scope: Scope): CelType;
  getType(name: string): CelType;
}
export interface Scope {
  forkWithVariable(name: string, type: CelType): Scope & { iterValue: unknown };
}
export interface CelType {
  readonly name: string;
  readonly valueType?: CelType;
  matches(other: CelType): boolean;
}

export interface Meaning {
  /** `usual` = as the library would. */
  check?(checker: Checker, scope: Scope, usual: () => CelType): CelType;
  evaluate?(
    evaluator: Evaluator,
    scope: Scope,
    usual: (...operands: unknown[]) => unknown,
  ): unknown;
}

/** Gives a node another meaning before it is checked: what the library has built in cannot be registered anew. */
export function redefine(node: ASTNode, { check, evaluate }: Meaning): void {
  const inner = node as unknown as {
    readonly meta: Record<string, unknown> & { check(...given: unknown[]): CelType };
    handle(...operands: unknown[]): unknown;
  };
  const { meta } = inner;
  const usual = meta.check;
  meta.macro = undefined;
  if (check !== undefined)
    meta.check = (checker: Checker, _, scope: Scope) =>
      check(checker, scope, () => usual(checker, node, scope));
  if (evaluate !== undefined)
    meta.evaluate = (evaluator: Evaluator, _: unknown, scope: Scope) =>
      evaluate(evaluator, scope, (...operands) => inner.handle(...operands, node, evaluator));
}

/** The library has no cost limit. But it hands a macro its evaluator, whose `run` each step passes. */
function meter(evaluator: Evaluator): void {
  const run = evaluator.run.bind(evaluator);
  evaluator.run = (node, scope) => {
    spend(1);
    const user = above;
    above = node;
    try {
      const value = run(node, scope);
      const called = calledBy(user);
      if (READING.has(user.op) || (typeof value === 'object' && isKeyIn(user, node)))
        spendOn(value, true);
      else if (called !== '' && !MACROS.includes(called)) spendOn(value, false);
      return value;
    } catch (error) {
      stepsLeft -= ERROR_COST;
      throw error;
    } finally {
      above = user;
    }
  };
}
