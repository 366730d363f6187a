/**
 * Evaluates a jq filter. Unlike jq, the evaluator of the jq-ts package ("the library") sorts keys,
 * iterates over null and drops the results that precede an error. It also has no memory limit. It
 * is therefore used only for operators and simple functions.
 */

import type { Value } from '@gabrielbryk/jq-ts';
import { type Charge, LimitError, UnsimulatedError } from '../limits';
import {
  createCall,
  createVariable,
  DEFINITIONS,
  getLibraryCall,
  runLibrary,
  SPAN,
} from './builtins';
import { CompileError, type FilterNode, parseFilter } from './parseFilter';
import {
  checkSize,
  describeValue,
  FilterError,
  getIndex,
  getType,
  isTruthy,
  listKeys,
  measure,
} from './values';

type NodeOf<Kind> = Extract<FilterNode, { kind: Kind }>;
type AccessNode = Extract<FilterNode, { target: unknown }>;

/** An input or result of a filter. */
interface Item {
  readonly value: Value;
  /**
   * The value's path in the input. It is tracked only inside `path(...)`, and is undefined for a
   * value that was computed instead of selected from the input.
   */
  readonly path?: Value[] | undefined;
}

interface Scope {
  readonly variables: ReadonlyMap<string, Value>;
  /** By name and arity, such as `map/1`. */
  readonly functions: ReadonlyMap<string, Closure>;
}

/** A function, or a filter that was passed as an argument, with the scope where it was written. */
interface Closure {
  /** The names of the parameters. */
  readonly args: readonly string[];
  readonly body: FilterNode;
  readonly scope?: Scope;
}

/** What a filter can read besides its input. */
export interface Environment {
  readonly variables: ReadonlyMap<string, Value>;
  /** The current time, in seconds. */
  readonly now: number;
  /** The inputs that have not been read. */
  readonly inputs: Iterable<Value>;
  readonly charge: Charge;
}

/**
 * The recursion limit. It is far below every JavaScript engine's stack limit, so that a filter has
 * the same result in all browsers.
 */
const MAX_DEPTH = 300;
/**
 * The cost of a syntax node, an accessed key and a value of `range`, in units of the shell's limit
 * on work.
 */
const UNITS = { node: 4, key: 2, rangeValue: 16 };
/** Deep nesting and large scopes slow each step down. This many levels or names cost one unit. */
const LEVELS_PER_UNIT = 4;
/** Copying this much of a value costs one unit. */
const SIZE_PER_UNIT = 16;
const IDENTITY: FilterNode = { kind: 'Identity', span: SPAN };
const CHILDREN = parseFilter('.[]?');
const DEFINED_IN_JQ = new Map<string, Closure>(
  DEFINITIONS.map((text) => {
    const definition = parseFilter(`${text} .`) as NodeOf<'Def'>;
    return [`${definition.name}/${definition.args.length}`, definition];
  }),
);

/** The functions that `callBuiltin` implements and that the library lacks. */
const NATIVE_FUNCTIONS = ['error/0', 'inputs/0'];

/**
 * Throws a `CompileError` if the filter uses a variable or function that is not defined anywhere.
 * Like jq, this checks before the filter runs.
 */
export function checkNames(filter: FilterNode, variables: ReadonlyMap<string, Value>): void {
  // The list grows while it is walked, until it holds the whole tree.
  const nodes: (FilterNode | NodeOf<'As'>['pattern'])[] = [filter];
  const known = new Set([...variables.keys(), ...DEFINED_IN_JQ.keys(), ...NATIVE_FUNCTIONS]);
  for (const node of nodes) {
    nodes.push(...Object.values(node).filter((child) => child && typeof child === 'object'));
    if (node.kind === 'VariablePattern') known.add(node.name);
    if (node.kind !== 'Def') continue;
    known.add(`${node.name}/${node.args.length}`);
    for (const name of node.args) known.add(`${name}/0`);
  }
  for (const node of nodes) {
    if (node.kind === 'Var' && !known.has(node.name))
      throw new CompileError(`$${node.name} is not defined`);
    // `getLibraryCall` throws for a function that the library lacks too.
    if (node.kind === 'Call' && !known.has(`${node.name}/${node.args.length}`))
      getLibraryCall(node.name, node.args.length);
  }
}

export class Evaluator {
  private readonly root: Scope;

  constructor(private readonly environment: Environment) {
    this.root = { variables: environment.variables, functions: new Map() };
  }

  *run(filter: FilterNode, input: Value): Generator<Value> {
    for (const { value } of this.evaluate(filter, { value: input }, this.root, 0)) yield value;
  }

  private *evaluate(node: FilterNode, input: Item, scope: Scope, depth: number): Generator<Item> {
    const { charge } = this.environment;
    if (depth > MAX_DEPTH) throw new LimitError('calls that are nested too deeply');
    charge(UNITS.node + (depth + scope.variables.size + scope.functions.size) / LEVELS_PER_UNIT);
    const run = (child: FilterNode, item = input, inner = scope) =>
      this.evaluate(child, item, inner, depth + 1);
    const combine = (children: FilterNode[]) => this.combine(children, input, scope, depth);
    switch (node.kind) {
      case 'Identity':
        return yield input;
      case 'Literal':
        return yield { value: node.value };
      case 'Var':
        if (!scope.variables.has(node.name)) throw new CompileError(`$${node.name} is not defined`);
        return yield { value: scope.variables.get(node.name) ?? null };
      case 'FieldAccess':
      case 'IndexAccess':
      case 'Iterate':
      case 'Slice':
        return yield* this.access(node, input, scope, depth, { isOptional: false });
      case 'Recurse':
        return yield* run(createCall('recurse', CHILDREN));
      case 'Pipe':
        for (const item of run(node.left)) yield* run(node.right, item);
        return;
      case 'Comma':
        yield* run(node.left);
        return yield* run(node.right);
      case 'Array':
        return yield toItem(
          node.items.flatMap((child) => Array.from(run(child), ({ value }) => value)),
        );
      case 'Object': {
        const keysAndValues = node.entries.flatMap(({ key, value }) => [toKeyNode(key), value]);
        for (const results of combine(keysAndValues)) yield toItem(toObject(results));
        return;
      }
      case 'Alt': {
        const found = [...run(node.left)].filter(({ value }) => isTruthy(value));
        return yield* found.length > 0 ? found : run(node.right);
      }
      case 'Bool':
        for (const left of run(node.left)) {
          const shortCircuits = node.op === 'Or' ? isTruthy(left.value) : !isTruthy(left.value);
          const deciding = shortCircuits ? [left] : run(node.right);
          for (const { value } of deciding) yield { value: isTruthy(value) };
        }
        return;
      case 'Unary':
        for (const values of combine([node.expr]))
          yield* runLibrary({ ...node, expr: createVariable(0) }, null, values, charge).map(toItem);
        return;
      case 'Binary': {
        // If both sides have several results, jq loops over the right side's in the outer loop.
        const operation = { ...node, right: createVariable(0), left: createVariable(1) };
        for (const values of combine([node.right, node.left]))
          yield* runLibrary(operation, null, values, charge).map(toItem);
        return;
      }
      case 'Format': {
        if (node.name === 'json') return yield* run(createCall('tojson'));
        const takesArray = ['csv', 'tsv', 'sh'].includes(node.name);
        for (const { value } of takesArray ? [input] : run(createCall('tostring')))
          yield* runLibrary(node, value, [], charge).map(toItem);
        return;
      }
      case 'If': {
        const [first, ...branches] = node.branches;
        if (first === undefined) return yield* run(node.else);
        for (const { value } of run(first.cond))
          yield* run(isTruthy(value) ? first.then : { ...node, branches });
        return;
      }
      case 'Try':
        // In `.a?` and `.[]?`, only the last access has its error suppressed, not its target.
        if (!node.handler && 'target' in node.body)
          return yield* this.access(node.body, input, scope, depth, { isOptional: true });
        try {
          yield* run(node.body);
        } catch (error) {
          if (!(error instanceof FilterError)) throw error;
          if (node.handler) yield* run(node.handler, { value: error.value });
        }
        return;
      case 'As':
        for (const { value } of run(node.bind))
          yield* run(node.body, input, bind(scope, node.pattern, value));
        return;
      case 'Reduce':
      case 'Foreach':
        for (let state of run(node.init)) {
          for (const { value } of run(node.source)) {
            const inner = bind(scope, node.pattern, value);
            const states = [...run(node.update, state, inner)];
            if (node.kind === 'Foreach')
              for (const item of states) yield* run(node.extract ?? IDENTITY, item, inner);
            state = states.at(-1) ?? { value: null };
          }
          if (node.kind === 'Reduce') yield state;
        }
        return;
      case 'Assignment':
        return yield* run(expandAssignment(node));
      case 'Def': {
        const inner = { ...scope, functions: new Map(scope.functions) };
        inner.functions.set(`${node.name}/${node.args.length}`, { ...node, scope: inner });
        return yield* run(node.next, input, inner);
      }
      case 'Call': {
        const key = `${node.name}/${node.args.length}`;
        const closure = scope.functions.get(key) ?? DEFINED_IN_JQ.get(key);
        if (closure === undefined) return yield* this.callBuiltin(node, input, scope, depth);
        const { variables, functions: outer } = closure.scope ?? this.root;
        const functions = new Map(outer);
        // An argument is a filter, which runs in the caller's scope each time that it is named.
        for (const [i, body] of node.args.entries())
          functions.set(`${closure.args[i]}/0`, { args: [], body, scope });
        return yield* run(closure.body, input, { variables, functions });
      }
      default:
        throw new UnsimulatedError(`${node.kind.toLowerCase()} in jq`);
    }
  }

  /**
   * Yields each combination of the results of the given filters. The last filter is the innermost
   * loop.
   */
  private *combine(
    [first, ...rest]: readonly FilterNode[],
    input: Item,
    scope: Scope,
    depth: number,
  ): Generator<Value[]> {
    if (first === undefined) return yield [];
    for (const { value } of this.evaluate(first, input, scope, depth + 1))
      for (const others of this.combine(rest, input, scope, depth + 1)) yield [value, ...others];
  }

  /** Evaluates `.name`, `.[index]`, `.[start:end]` and `.[]`. */
  private *access(
    node: AccessNode,
    input: Item,
    scope: Scope,
    depth: number,
    { isOptional }: { readonly isOptional: boolean },
  ): Generator<Item> {
    for (const operands of this.combine(listAccessOperands(node), input, scope, depth))
      for (const item of this.evaluate(node.target, input, scope, depth + 1))
        try {
          const key = getAccessKey(node, operands);
          // An object as the key means a slice, which copies the value and so costs work by its
          // size.
          if (getType(key) === 'object')
            this.environment.charge(measure(item.value).size / SIZE_PER_UNIT);
          const keys = node.kind === 'Iterate' ? listKeys(item.value) : [key];
          this.environment.charge(keys.length * (UNITS.key + depth / LEVELS_PER_UNIT));
          for (const each of keys) yield descend(item, each);
        } catch (error) {
          if (!isOptional || !(error instanceof FilterError)) throw error;
        }
  }

  /** Runs a function that is not written in jq: one of the cases here, or else the library's. */
  private *callBuiltin(
    { name, args }: NodeOf<'Call'>,
    input: Item,
    scope: Scope,
    depth: number,
  ): Generator<Item> {
    const { charge, now, inputs } = this.environment;
    const [first = IDENTITY, second = IDENTITY] = args;
    const run = (child: FilterNode, item = input) => this.evaluate(child, item, scope, depth + 1);
    const combinations = this.combine(args, input, scope, depth);
    switch (`${name}/${args.length}`) {
      case 'empty/0':
        return;
      case 'error/0':
        throw new FilterError(input.value);
      case 'now/0':
        return yield { value: now };
      case 'inputs/0':
        for (const value of inputs) yield { value };
        return;
      case 'tostring/0':
      case 'tojson/0':
        charge(measure(input.value).size / SIZE_PER_UNIT);
        return yield name === 'tostring' && typeof input.value === 'string'
          ? input
          : toItem(JSON.stringify(input.value));
      case 'path/1':
        for (const { path, value } of run(first, { ...input, path: [] })) {
          if (path === undefined)
            throw new FilterError(`Invalid path expression with result ${JSON.stringify(value)}`);
          yield toItem(path);
        }
        return;
      case 'getpath/1':
        for (const [path] of combinations) {
          if (!Array.isArray(path)) throw new FilterError('Path must be specified as an array');
          checkSize(0, path.length);
          yield path.reduce<Item>(descend, input);
        }
        return;
      case 'limit/2':
        for (const { value } of run(first)) {
          let remaining = Number(value);
          for (const item of remaining > 0 ? run(second) : []) {
            yield item;
            if (--remaining <= 0) break;
          }
        }
        return;
      case 'range/3':
        for (const values of combinations) {
          if (values.some((value) => typeof value !== 'number'))
            throw new FilterError('Range bounds must be numeric');
          const [from = 0, to = 0, step = 1] = values.map(Number);
          // The product is positive until `value` reaches `to`, in either direction.
          for (let value = from; (to - value) * step > 0; value += step) {
            charge(UNITS.rangeValue + depth);
            yield { value };
          }
        }
        return;
      case 'recurse/1': {
        const pending = [input];
        for (let item = pending.pop(); item !== undefined; item = pending.pop()) {
          yield item;
          for (const child of [...run(first, item)].reverse()) pending.push(child);
        }
        return;
      }
    }
    const call = getLibraryCall(name, args.length);
    // In jq, these functions also accept an object, so its values are passed as an array.
    const subject = ['add', 'join', 'flatten'].includes(name)
      ? listKeys(input.value).map((key) => getIndex(input.value, key))
      : input.value;
    // A function that returns its input, such as `arrays`, yields the same item to preserve its
    // path.
    for (const values of combinations)
      for (const value of runLibrary(call, subject, values, charge))
        yield value === input.value ? input : { value };
  }
}

const toLiteral = (value: string | null): FilterNode => ({ kind: 'Literal', value, span: SPAN });

/** The expressions in an access's brackets. */
function listAccessOperands(node: AccessNode): FilterNode[] {
  if (node.kind === 'Slice') return [node.start ?? toLiteral(null), node.end ?? toLiteral(null)];
  return node.kind === 'IndexAccess' ? [node.index] : [];
}

function getAccessKey(node: AccessNode, [first = null, second = null]: readonly Value[]): Value {
  if (node.kind === 'FieldAccess') return node.field;
  return node.kind === 'Slice' ? { start: first, end: second } : first;
}

/** Wraps a newly built value. `measure` throws if it is too large. */
function toItem(value: Value): Item {
  measure(value);
  return { value };
}

function descend({ value, path }: Item, key: Value): Item {
  checkSize(0, path?.length);
  return { value: getIndex(value, key), path: path && [...path, key] };
}

function toKeyNode(key: NodeOf<'Object'>['entries'][number]['key']): FilterNode {
  return key.kind === 'KeyExpr' ? key.expr : toLiteral('name' in key ? key.name : key.value);
}

/** Builds an object from a list in which keys and values alternate. */
function toObject(keysAndValues: readonly Value[]): Value {
  return Object.fromEntries(
    keysAndValues.flatMap((key, i) => {
      if (i % 2 === 1) return [];
      if (typeof key !== 'string')
        throw new FilterError(`Cannot use ${describeValue(key)} as object key`);
      return [[key, keysAndValues[i + 1] ?? null]];
    }),
  );
}

/** Adds the variables of a pattern, such as `[$a, {b: $b}]`, to a scope. */
function bind(scope: Scope, pattern: NodeOf<'As'>['pattern'], value: Value): Scope {
  if (pattern.kind === 'VariablePattern')
    return { ...scope, variables: new Map(scope.variables).set(pattern.name, value) };
  if (pattern.kind === 'ArrayPattern')
    return pattern.items.reduce((inner, item, i) => bind(inner, item, getIndex(value, i)), scope);
  return pattern.entries.reduce(
    (inner, entry) => bind(inner, entry.pattern, getIndex(value, entry.key)),
    scope,
  );
}

/**
 * Rewrites an assignment as a call of `_assign` or `_update`. `a += b` becomes
 * `b as $x | a |= . + $x`.
 */
function expandAssignment({ op, left, right }: NodeOf<'Assignment'>): FilterNode {
  if (op === '=' || op === '|=') return createCall(op === '=' ? '_assign' : '_update', left, right);
  const binding = parseFilter(`. as $_operand | . ${op.slice(0, -1)} $_operand`) as NodeOf<'As'>;
  return { ...binding, bind: right, body: createCall('_update', left, binding.body) };
}
