import { celEquals, getMapEntries, isMemberOf, throwCelError } from './celLibraries';
import {
  type ASTNode,
  type CelType,
  chargeCost,
  createCelError,
  type NodeOverride,
  Optional,
  type Scope,
} from './meteredCel';
import { OPTIONAL_ITEMS, overrideLiteral } from './optionalItems';

/**
 * Overrides for syntax that cel-go, which Kubernetes uses, accepts more widely or evaluates
 * differently than our CEL library.
 */
export function getSemanticsOverride(node: ASTNode): NodeOverride | null {
  switch (node.op) {
    case '==':
    case '!=':
      return overrideEquality(node.args, node.op === '==');
    // The library infers a list's type from its first field, and would then treat containers as
    // different types.
    case '+':
    case 'in':
      return {
        evaluate: (evaluator, scope, fallback) => {
          const [a, b] = node.args.map((operand) => evaluator.run(operand, scope));
          if (Array.isArray(b) && node.op === 'in') return isMemberOf(b)(a);
          return Array.isArray(a) && Array.isArray(b) ? [...a, ...b] : fallback(a, b);
        },
      };
    // The type of `{a: a}` is twice as long as that of `a`, and is computed before any cost is
    // counted. The library would also turn every key into a string.
    case 'map':
      if (node.args.some(([key, value]) => key.op !== 'value' || OPTIONAL_ITEMS.has(value)))
        return overrideLiteral(node);
      return node.args.some(([key]) => ['bigint', 'boolean'].includes(typeof key.args))
        ? { ...overrideLiteral(node), check: (_checker, _scope, fallback) => fallback() }
        : null;
    case 'list':
      return node.args.some((item) => OPTIONAL_ITEMS.has(item)) ? overrideLiteral(node) : null;
    case 'call': {
      const [name, [field, secondOperand]] = node.args;
      if (field === undefined || secondOperand !== undefined) return null;
      return name === 'has'
        ? overrideHas(field)
        : name === 'duration'
          ? overrideDuration(field)
          : null;
    }
    case 'rcall': {
      const [name, receiver, operands] = node.args;
      if (operands.length === 2 && /^opt(Flat)?Map$/.test(name))
        return overrideOptionalMap(name, receiver, operands);
      // The library would use the host's time zone, which would make runs nondeterministic.
      if (name === 'getDayOfYear' || (/^get[DFHMS]/.test(name) && operands.length > 0))
        throw createCelError('Orrery: time zones and getDayOfYear are not modeled', node);
      const fold = FOLDS.get(name);
      const maxOperands = name.startsWith('transform') ? 4 : 3;
      return fold && operands.length >= 3 && operands.length <= maxOperands
        ? overrideComprehension(fold, receiver, operands)
        : null;
    }
    default:
      return null;
  }
}

function overrideEquality(sides: readonly ASTNode[], expectEqual: boolean): NodeOverride {
  return {
    check: (checker, scope, fallback) => {
      const [a, b] = sides.map((side) => checker.check(side, scope)) as [CelType, CelType];
      return a.matches(b) ? checker.getType('bool') : fallback();
    },
    evaluate: (evaluator, scope) => {
      const [a, b] = sides.map((side) => evaluator.run(side, scope));
      return celEquals(a, b) === expectEqual;
    },
  };
}

/** Allows any expression before the last dot, as in `has(containers[0].image)`. */
function overrideHas(field: ASTNode): NodeOverride {
  if (field.op !== '.') throw createCelError('invalid argument to has() macro', field);
  const [holder, name] = field.args;
  return {
    check: (checker, scope) => checker.check(field, scope) && checker.getType('bool'),
    evaluate: (evaluator, scope) => {
      const found = evaluator.run(holder, scope);
      const value = found instanceof Optional ? found.orValue(null) : found;
      return value instanceof Map
        ? value.has(name)
        : value?.constructor === Object && Object.hasOwn(value, name);
    },
  };
}

/** The library's time to parse a duration grows with the cube of its length. */
function overrideDuration(operand: ASTNode): NodeOverride {
  return {
    evaluate: (evaluator, scope, fallback) => {
      const text = evaluator.run(operand, scope);
      if (typeof text === 'string') chargeCost(text.length ** 3 / 64);
      return fallback([text]);
    },
  };
}

function bindVariable(scope: Scope, variable: ASTNode, type: CelType, value?: unknown): Scope {
  if (variable.op !== 'id') throw createCelError('argument must be a simple name', variable);
  return Object.assign(scope.forkWithVariable(variable.args, type), { iterValue: value });
}

function overrideOptionalMap(
  name: string,
  receiver: ASTNode,
  operands: readonly ASTNode[],
): NodeOverride {
  const [variable, body] = operands as [ASTNode, ASTNode];
  let valueType: CelType;
  return {
    check: (checker, scope) => {
      valueType = checker.check(receiver, scope).valueType ?? checker.getType('dyn');
      const type = checker.check(body, bindVariable(scope, variable, valueType));
      return name === 'optMap' ? checker.getType(`optional<${type.name}>`) : type;
    },
    evaluate: (evaluator, scope) => {
      const optional = evaluator.run(receiver, scope) as Optional;
      if (!optional.hasValue()) return optional;
      const value = evaluator.run(body, bindVariable(scope, variable, valueType, optional.value()));
      return name === 'optMap' ? Optional.of(value) : value;
    },
  };
}

/** A comprehension's result type, and its reducer over keys and lazily evaluated values. */
type Fold = readonly [string, (items: readonly (readonly [unknown, () => unknown])[]) => unknown];

/** An error is thrown only if no other item decides the result. */
const shortCircuitOn = (decisive: boolean): Fold => [
  'bool',
  (items) => {
    let firstError: unknown;
    for (const [, value] of items)
      try {
        if (value() === decisive) return decisive;
      } catch (error) {
        firstError ??= error;
      }
    if (firstError !== undefined) throw firstError;
    return !decisive;
  },
];
const EXISTS_ONE: Fold = [
  'bool',
  (items) => items.filter(([, value]) => value() === true).length === 1,
];

const FOLDS = new Map<string, Fold>([
  ['all', shortCircuitOn(false)],
  ['exists', shortCircuitOn(true)],
  ['existsOne', EXISTS_ONE],
  ['exists_one', EXISTS_ONE],
  ['transformList', ['list', (items) => items.map(([, value]) => value())]],
  ['transformMap', ['map', (items) => new Map(items.map(([key, value]) => [key, value()]))]],
  ['transformMapEntry', ['map', (items) => mergeMaps(items.map(([, value]) => value()))]],
]);

function mergeMaps(maps: readonly unknown[]): Map<unknown, unknown> {
  const merged = new Map<unknown, unknown>();
  for (const map of maps)
    for (const [key, value] of getMapEntries(map) ?? throwCelError('no such overload')) {
      chargeCost(1);
      if (merged.has(key)) throwCelError(`insert failed: key ${key} already exists`);
      merged.set(key, value);
    }
  return merged;
}

/**
 * Two-variable comprehensions, such as `labels.all(key, value, …)`. A transform may be preceded by
 * a filter.
 */
function overrideComprehension(
  [result, fold]: Fold,
  range: ASTNode,
  operands: readonly ASTNode[],
): NodeOverride {
  const [first, second, ...bodies] = operands as [ASTNode, ASTNode, ...ASTNode[]];
  const [body, filter] = bodies.toReversed() as [ASTNode, ASTNode?];
  let dynType: CelType;
  const bindVariables = (scope: Scope, key?: unknown, value?: unknown) =>
    bindVariable(bindVariable(scope, first, dynType, key), second, dynType, value);
  return {
    check: (checker, scope) => {
      dynType = checker.getType('dyn');
      checker.check(range, scope);
      for (const expression of bodies) checker.check(expression, bindVariables(scope));
      return checker.getType(result);
    },
    evaluate: (evaluator, scope) => {
      const collection = evaluator.run(range, scope);
      const entries = Array.isArray(collection)
        ? collection.map((expression, i) => [BigInt(i), expression])
        : (getMapEntries(collection) ?? throwCelError('no such overload'));
      chargeCost(entries.length);
      return fold(
        entries
          .filter(
            ([key, value]) => !filter || evaluator.run(filter, bindVariables(scope, key, value)),
          )
          .map(([key, value]) => [
            key,
            () => evaluator.run(body, bindVariables(scope, key, value)),
          ]),
      );
    },
  };
}
