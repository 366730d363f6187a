import {
  type ASTNode,
  type CelType,
  type Meaning,
  Optional,
  type Scope,
  spend,
  wrong,
} from '../../meteredCel';
import { entriesOf, isIn, isSame, raise } from './celLibraries';

/** Where cel-go, which Kubernetes uses, takes more than our library does, or means something else by it. */
export function meaningOf(node: ASTNode): Meaning | null {
  switch (node.op) {
    case '==':
    case '!=':
      return equality(node.args, node.op === '==');
    // The library takes a list to be of the type of its first field, and then finds containers unlike each other.
    case '+':
    case 'in':
      return {
        evaluate: (evaluator, scope, usual) => {
          const [a, b] = node.args.map((one) => evaluator.run(one, scope));
          if (Array.isArray(b) && node.op === 'in') return isIn(b)(a);
          return Array.isArray(a) && Array.isArray(b) ? [...a, ...b] : usual(a, b);
        },
      };
    // The type of `{a: a}` is twice as long as that of `a`, and is worked out before any step is counted.
    case 'map':
      return node.args.every(([key]) => key.op === 'value')
        ? null
        : { check: (checker, _, usual) => usual() && checker.getType('map') };
    case 'call': {
      const [name, [field, more]] = node.args;
      if (field === undefined || more !== undefined) return null;
      return name === 'has' ? presence(field) : name === 'duration' ? duration(field) : null;
    }
    case 'rcall': {
      const [name, receiver, operands] = node.args;
      if (operands.length === 2 && /^opt(Flat)?Map$/.test(name))
        return optionalMap(name, receiver, operands);
      // The library would ask the machine for its own zone, and runs would differ.
      if (name === 'getDayOfYear' || (/^get[DFHMS]/.test(name) && operands.length > 0))
        throw wrong('Orrery: time zones and getDayOfYear are not modelled', node);
      const fold = FOLDS.get(name);
      const most = name.startsWith('transform') ? 4 : 3;
      return fold && operands.length >= 3 && operands.length <= most
        ? comprehension(fold, receiver, operands)
        : null;
    }
    default:
      return null;
  }
}

function equality(sides: readonly ASTNode[], isWanted: boolean): Meaning {
  return {
    check: (checker, scope, usual) => {
      const [a, b] = sides.map((one) => checker.check(one, scope)) as [CelType, CelType];
      return a.matches(b) ? checker.getType('bool') : usual();
    },
    evaluate: (evaluator, scope) => {
      const [a, b] = sides.map((one) => evaluator.run(one, scope));
      return isSame(a, b) === isWanted;
    },
  };
}

/** Anything may stand before the last dot: `has(containers[0].image)`. */
function presence(field: ASTNode): Meaning {
  if (field.op !== '.') throw wrong('invalid argument to has() macro', field);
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

/** The library's time for reading one grows with the cube of its length. */
function duration(operand: ASTNode): Meaning {
  return {
    evaluate: (evaluator, scope, usual) => {
      const text = evaluator.run(operand, scope);
      if (typeof text === 'string') spend(text.length ** 3 / 64);
      return usual([text]);
    },
  };
}

function bound(scope: Scope, variable: ASTNode, type: CelType, value?: unknown): Scope {
  if (variable.op !== 'id') throw wrong('argument must be a simple name', variable);
  return Object.assign(scope.forkWithVariable(variable.args, type), { iterValue: value });
}

function optionalMap(name: string, receiver: ASTNode, operands: readonly ASTNode[]): Meaning {
  const [variable, body] = operands as [ASTNode, ASTNode];
  let held: CelType;
  return {
    check: (checker, scope) => {
      held = checker.check(receiver, scope).valueType ?? checker.getType('dyn');
      const type = checker.check(body, bound(scope, variable, held));
      return name === 'optMap' ? checker.getType(`optional<${type.name}>`) : type;
    },
    evaluate: (evaluator, scope) => {
      const given = evaluator.run(receiver, scope) as Optional;
      if (!given.hasValue()) return given;
      const value = evaluator.run(body, bound(scope, variable, held, given.value()));
      return name === 'optMap' ? Optional.of(value) : value;
    },
  };
}

/** The type of the result, and how it comes of each key with its value, which is worked out when it is asked for. */
type Fold = readonly [string, (items: readonly (readonly [unknown, () => unknown])[]) => unknown];

/** An error counts only if no other item decides. */
const decidedBy = (decisive: boolean): Fold => [
  'bool',
  (items) => {
    let failed: unknown;
    for (const [, value] of items)
      try {
        if (value() === decisive) return decisive;
      } catch (error) {
        failed ??= error;
      }
    if (failed !== undefined) throw failed;
    return !decisive;
  },
];
const ONE: Fold = ['bool', (items) => items.filter(([, value]) => value() === true).length === 1];

const FOLDS = new Map<string, Fold>([
  ['all', decidedBy(false)],
  ['exists', decidedBy(true)],
  ['existsOne', ONE],
  ['exists_one', ONE],
  ['transformList', ['list', (items) => items.map(([, value]) => value())]],
  ['transformMap', ['map', (items) => new Map(items.map(([key, value]) => [key, value()]))]],
]);

/** With two variables: `labels.all(key, value, …)`; a transformation may have a filter before it. */
function comprehension(
  [result, fold]: Fold,
  range: ASTNode,
  operands: readonly ASTNode[],
): Meaning {
  const [first, second, ...bodies] = operands as [ASTNode, ASTNode, ...ASTNode[]];
  const [body, filter] = bodies.toReversed() as [ASTNode, ASTNode?];
  let any: CelType;
  const inner = (scope: Scope, key?: unknown, value?: unknown) =>
    bound(bound(scope, first, any, key), second, any, value);
  return {
    check: (checker, scope) => {
      any = checker.getType('dyn');
      checker.check(range, scope);
      for (const one of bodies) checker.check(one, inner(scope));
      return checker.getType(result);
    },
    evaluate: (evaluator, scope) => {
      const all = evaluator.run(range, scope);
      const entries = Array.isArray(all)
        ? all.map((one, i) => [BigInt(i), one])
        : (entriesOf(all) ?? raise('no such overload'));
      spend(entries.length);
      return fold(
        entries
          .filter(([key, value]) => !filter || evaluator.run(filter, inner(scope, key, value)))
          .map(([key, value]) => [key, () => evaluator.run(body, inner(scope, key, value))]),
      );
    },
  };
}
