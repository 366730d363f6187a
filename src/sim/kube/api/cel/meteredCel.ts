import { type ASTNode, Environment, type ParseResult } from '@marcbachmann/cel-js';

export { type ASTNode, Optional, type ParseResult } from '@marcbachmann/cel-js';

/**
 * Wraps the CEL library with a cost limit for the scheduler and the API server. No other file
 * imports the library.
 */

/** Steps that the API server allows one expression (apiserver apis/cel, PerCallLimit). */
export const PER_CALL_COST_LIMIT = 1_000_000;
/** The message is cel-go's. */
export const COST_LIMIT_ERROR = new Error('operation cancelled: actual cost limit exceeded');
/**
 * Steps charged for creating an error. `exists` and `||` swallow errors, so they must count toward
 * the limit.
 */
const ERROR_COST = 50;
let stepsLeft = 0;
/** The node whose operand is being evaluated. */
let parentNode: ASTNode;

/** With `allowMixedLists`, a list literal may hold values of different types. */
export function createMeteredEnvironment(allowMixedLists = false): Environment {
  const environment = new Environment({
    enableOptionalTypes: true,
    homogeneousAggregateLiterals: !allowMixedLists,
    limits: { maxDepth: 64 },
  }).registerFunction('meter(ast): int', () => ({
    typeCheck: (checker: Checker) => checker.getType('int'),
    evaluate: meter,
  }));
  environment.evaluate('meter(0)');
  return environment;
}

/**
 * Returns the expression's value or error, and the steps spent. Reentrant: one expression may
 * evaluate another.
 */
export function evaluateWithBudget(run: ParseResult, variables: object, budget: number) {
  const outer = [stepsLeft, parentNode] as const;
  [stepsLeft, parentNode] = [budget, run.ast];
  let value: unknown;
  let error: unknown;
  try {
    value = run(variables);
  } catch (thrown) {
    error = thrown;
  }
  const spent = budget - stepsLeft;
  [stepsLeft, parentNode] = outer;
  return { value, error: spent > budget ? COST_LIMIT_ERROR : error, spent };
}

/** Creates an error shaped like the library's own. */
export function createCelError(
  summary: string,
  { start, end }: Pick<ASTNode, 'start' | 'end'>,
): Error {
  return Object.assign(new Error(summary), { summary, range: { start, end } });
}

/** Macros only pass their operands on, so they are not charged for reading them. */
export const MACROS = 'has all exists exists_one map filter bind orValue hasValue'.split(' ');
const DEEP_READ_OPERATORS = new Set(['==', '!=', '<', '<=', '>', '>=', '+', 'in']);

export function getCalledFunctionName(node: ASTNode): string {
  return node.op === 'call' || node.op === 'rcall' ? node.args[0] : '';
}

/** Yields each node before its operands (preorder). */
export function* walkNodes(node: ASTNode): Generator<ASTNode> {
  yield node;
  if (node.op === 'value') return;
  for (const child of [node.args].flat(3)) if (typeof child !== 'string') yield* walkNodes(child);
}

export function chargeCost(steps: number): void {
  stepsLeft -= steps;
  if (stepsLeft < 0) throw COST_LIMIT_ERROR;
}

/** Charges for reading a value recursively or, if `isDeep` is false, only for a string's length. */
function chargeForValue(value: unknown, isDeep: boolean): void {
  if (typeof value === 'string') chargeCost(value.length >> 3);
  if (typeof value !== 'object' || value === null || !isDeep) return;
  for (const element of value instanceof Map ? value.values() : Object.values(value)) {
    chargeCost(1);
    chargeForValue(element, true);
  }
}

/** The library converts any map key to a string, which reads the whole value. */
function isUsedAsKey(parent: ASTNode, node: ASTNode): boolean {
  if (parent.op === 'map') return parent.args.some(([key]) => key === node);
  return (parent.op === '[]' || parent.op === '[?]') && parent.args[1] === node;
}

/** The object that the library passes to a macro. The library declares no type for it. */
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

export interface NodeOverride {
  /** `original` runs the library's own implementation. */
  check?(checker: Checker, scope: Scope, original: () => CelType): CelType;
  evaluate?(
    evaluator: Evaluator,
    scope: Scope,
    original: (...operands: unknown[]) => unknown,
  ): unknown;
}

/**
 * Overrides a node's behavior before type checking, because the library's built-ins cannot be
 * re-registered.
 */
export function overrideNode(node: ASTNode, { check, evaluate }: NodeOverride): void {
  const inner = node as unknown as {
    readonly meta: Record<string, unknown> & { check(...args: unknown[]): CelType };
    handle(...operands: unknown[]): unknown;
  };
  const { meta } = inner;
  const original = meta.check;
  meta.macro = undefined;
  if (check !== undefined)
    meta.check = (checker: Checker, _, scope: Scope) =>
      check(checker, scope, () => original(checker, node, scope));
  if (evaluate !== undefined)
    meta.evaluate = (evaluator: Evaluator, _: unknown, scope: Scope) =>
      evaluate(evaluator, scope, (...operands) => inner.handle(...operands, node, evaluator));
}

/**
 * The library has no cost limit, but it passes macros its evaluator, and every step goes through
 * that evaluator's `run`.
 */
function meter(evaluator: Evaluator): void {
  const run = evaluator.run.bind(evaluator);
  evaluator.run = (node, scope) => {
    chargeCost(1);
    const parent = parentNode;
    parentNode = node;
    try {
      const value = run(node, scope);
      const functionName = getCalledFunctionName(parent);
      if (
        DEEP_READ_OPERATORS.has(parent.op) ||
        (typeof value === 'object' && isUsedAsKey(parent, node))
      )
        chargeForValue(value, true);
      else if (functionName !== '' && !MACROS.includes(functionName)) chargeForValue(value, false);
      return value;
    } catch (error) {
      stepsLeft -= ERROR_COST;
      throw error;
    } finally {
      parentNode = parent;
    }
  };
}
