/**
 * Checks a rule against the types of its schema, which the CEL library does not know. What cannot be
 * inferred here is `dyn`, and is left to the library.
 */

import type { ASTNode } from '../../../kube/api/cel/meteredCel';
import { formatNotOptional, OPTIONAL_ITEMS } from '../../../kube/api/cel/optionalItems';
import { FUNCTIONS } from '../../../kube/api/cel/programs';
import { formatType, type StaticType } from './schemaTypes';

type TypeScope = ReadonlyMap<string, StaticType>;
export type NodeTypes = Map<ASTNode, StaticType & { readonly error?: TypeCheckError }>;

export class TypeCheckError extends Error {
  constructor(
    message: string,
    readonly node: ASTNode,
  ) {
    super(message);
  }
}

const DYN: StaticType = { kind: 'dyn' };
const BOOL: StaticType = { kind: 'bool' };
const INT: StaticType = { kind: 'int' };

/** A method's receiver comes first, and a map's keys alternate with its values. */
export function listOperands(node: ASTNode): ASTNode[] {
  return node.op === 'value' ? [] : [node.args].flat(3).filter((arg) => typeof arg !== 'string');
}

/** Splits a call such as `range.all(x, body)`; null for any other node. */
export function parseMacro(node: ASTNode) {
  if (node.op !== 'rcall') return null;
  const [name, range, operands] = node.args;
  if (operands.length < 2 || !/^(all$|exists|filter|map|opt\w*Map|transform)/.test(name))
    return null;
  const count = operands.length > 2 && name !== 'map' ? 2 : 1;
  return {
    name,
    range,
    variables: operands.slice(0, count).map(({ args }) => String(args)),
    bodies: operands.slice(count),
  };
}

/** Records the type of a node and its operands in `types`. A node with an error counts as `dyn`. */
export function checkTypes(
  node: ASTNode,
  scope: TypeScope,
  types: NodeTypes,
  blamed = node,
): StaticType {
  try {
    const inferred = inferType(node, scope, types, blamed);
    const type = OPTIONAL_ITEMS.has(node) ? getContentType(inferred, node) : inferred;
    types.set(node, type);
    return type;
  } catch (error) {
    if (!(error instanceof TypeCheckError)) throw error;
    types.set(node, { ...DYN, error });
    return DYN;
  }
}

function getContentType(type: StaticType, node: ASTNode): StaticType {
  if (/^(optional|dyn)$/.test(type.kind)) return type.element ?? DYN;
  throw new TypeCheckError(formatNotOptional(formatType(type)), node);
}

function inferType(node: ASTNode, scope: TypeScope, types: NodeTypes, blamed: ASTNode): StaticType {
  const macro = parseMacro(node);
  const isHas = node.op === 'call' && node.args[0] === 'has';
  const check = (operand: ASTNode) => checkTypes(operand, scope, types, isHas ? node : operand);
  if (macro) return checkMacro(macro, scope, types);
  if (node.op === 'id') return scope.get(node.args) ?? DYN;
  if (node.op === '.' || node.op === '.?')
    return access(node, check(node.args[0]), (holder) => selectField(holder, node.args[1], blamed));
  const operands = listOperands(node).map(check);
  return isHas ? BOOL : (inferResult(node, operands) ?? throwNoOverload(node, operands));
}

function checkMacro(
  { name, range, variables, bodies }: NonNullable<ReturnType<typeof parseMacro>>,
  scope: TypeScope,
  types: NodeTypes,
): StaticType {
  const holder = checkTypes(range, scope, types);
  const { kind, element = DYN, key = kind === 'list' ? INT : DYN } = holder;
  if (!/^(list|map|dyn)$/.test(kind) && !name.startsWith('opt'))
    throw new TypeCheckError(
      `expression of type '${formatType(holder)}' cannot be range of a comprehension (must be list, map, or dynamic)`,
      range,
    );
  const first = variables.length === 2 || kind === 'map' ? key : element;
  const inner = new Map([
    ...scope,
    ...variables.map((variable, i) => [variable, i ? element : first] as const),
  ]);
  const body = bodies.map((item) => checkTypes(item, inner, types)).at(-1) ?? DYN;
  if (/^(all|exists|filter)/.test(name) && !isAssignable(body, BOOL))
    throw new TypeCheckError(
      `expected type 'bool' but found '${formatType(body)}'`,
      bodies[0] ?? range,
    );
  if (name === 'transformMapEntry' && !/^(map|dyn)$/.test(body.kind))
    throw new TypeCheckError(
      `expected type 'map' but found '${formatType(body)}'`,
      bodies.at(-1) ?? range,
    );
  if (name === 'optFlatMap' || name === 'transformMapEntry') return body;
  if (name === 'optMap') return { kind: 'optional', element: body };
  if (name === 'transformMap') return { kind: 'map', key, element: body };
  return /^(all|exists)/.test(name)
    ? BOOL
    : { kind: 'list', element: name === 'filter' ? first : body };
}

/** A field or an item of an optional is optional too. */
function access(
  { op }: ASTNode,
  holder: StaticType,
  read: (holder: StaticType) => StaticType,
): StaticType {
  const isOptional = holder.kind === 'optional';
  const element = read(isOptional ? (holder.element ?? DYN) : holder);
  return isOptional || op.includes('?') ? { kind: 'optional', element } : element;
}

function selectField(holder: StaticType, name: string, blamed: ASTNode): StaticType {
  if (holder.kind === 'dyn' || holder.kind === 'map') return holder.element ?? DYN;
  const field = holder.fields?.get(name);
  if (field) return field;
  throw new TypeCheckError(
    holder.fields
      ? `undefined field '${name}'`
      : `type '${formatType(holder)}' does not support field selection`,
    blamed,
  );
}

export function isAssignable(a = DYN, b = DYN): boolean {
  if (a.kind === 'dyn' || b.kind === 'dyn') return true;
  if (a.kind === 'null' || b.kind === 'null')
    return [a, b].every(({ kind }) => /^(null|object|optional|timestamp|duration)$/.test(kind));
  return a.kind === b.kind && a.name === b.name && isAssignable(a.element, b.element);
}

const LITERAL_KINDS: Readonly<Record<string, string>> = {
  bigint: 'int',
  number: 'double',
  boolean: 'bool',
  string: 'string',
};
const isNumeric = ({ kind }: StaticType) => /^(u?int|double)$/.test(kind);
const isTime = ({ kind }: StaticType) => kind === 'timestamp' || kind === 'duration';

/** Returns undefined if no overload takes the operands. */
function inferResult(node: ASTNode, operands: readonly StaticType[]): StaticType | undefined {
  const [a = DYN, b = DYN, c = DYN] = operands;
  const when = (isValid: boolean, type: StaticType) => (isValid ? type : undefined);
  switch (node.op) {
    case 'value':
      return {
        kind:
          node.args === null
            ? 'null'
            : (LITERAL_KINDS[typeof node.args] ??
              (node.args instanceof Uint8Array ? 'bytes' : 'uint')),
      };
    case 'list':
      return { kind: 'list', element: operands.every((item) => isAssignable(a, item)) ? a : DYN };
    case 'map':
      return { kind: 'map', key: a, element: b };
    case 'call':
    case 'rcall':
      return inferCall(node.args[0], node.op === 'rcall', operands);
    case '[]':
    case '[?]':
      return access(node, a, ({ kind, key = INT, element }) =>
        kind === 'dyn'
          ? DYN
          : element && isAssignable(key, b)
            ? element
            : throwNoOverload(node, operands),
      );
    case '==':
    case '!=':
      return when(isAssignable(a, b), BOOL);
    case '<':
    case '<=':
    case '>':
    case '>=':
      return when(
        operands.every(isNumeric) || (isAssignable(a, b) && !a.element && !a.fields),
        BOOL,
      );
    case 'in':
      return when(/^(dyn|list|map)$/.test(b.kind) && isAssignable(a, b.key ?? b.element), BOOL);
    case '?:':
      return when(isAssignable(a, BOOL) && isAssignable(b, c), b.kind === c.kind ? b : DYN);
    case '!_':
      return when(isAssignable(a, BOOL), BOOL);
    case '&&':
    case '||':
      for (const [i, type] of operands.entries())
        if (!isAssignable(type, BOOL))
          throw new TypeCheckError(
            `expected type 'bool' but found '${formatType(type)}'`,
            node.args[i] ?? node,
          );
      return BOOL;
    default:
      return inferArithmetic(node.op, a, b);
  }
}

const TIME_RESULTS: Readonly<Record<string, string>> = {
  'timestamp-timestamp': 'duration',
  'timestamp-duration': 'timestamp',
  'timestamp+duration': 'timestamp',
  'duration+timestamp': 'timestamp',
  'duration+duration': 'duration',
  'duration-duration': 'duration',
};

function inferArithmetic(operator: string, a: StaticType, b: StaticType): StaticType | undefined {
  const kind = TIME_RESULTS[a.kind + operator + b.kind];
  if (kind) return { kind };
  const [known, other] = a.kind === 'dyn' ? [b, a] : [a, b];
  if (known.kind === 'dyn' || (isTime(known) && other.kind === 'dyn')) return DYN;
  const isDefined =
    isNumeric(known) || (operator === '+' && /^(string|bytes|list)$/.test(known.kind));
  return isDefined && isAssignable(a, b) ? known : undefined;
}

/** The library's signatures for lists take any items. */
function acceptsItems(name: string, [first, second, third]: readonly StaticType[]): boolean {
  if (/^(contains|intersects|equivalent)$/.test(name)) return isAssignable(second, third);
  if (name === 'unwrap') return acceptsItems('unwrapOpt', [second ?? DYN]);
  const item = first?.element ?? DYN;
  if (item.kind === 'dyn') return true;
  if (name === 'unwrapOpt') return item.kind === 'optional';
  if (name === 'sum') return isNumeric(item) || item.kind === 'duration';
  if (name === 'join_') return item.kind === 'string';
  if (/indexOf$/i.test(name)) return isAssignable(item, second);
  return !/^(isSorted|min|max)$/.test(name) || !(item.fields ?? item.element);
}

/** Reads a type of the library's signatures. `parameter` stands for a type variable. */
function parseType(text: string, parameter = DYN): StaticType {
  const [, kind = '', inner] = /^(?:google\.protobuf\.)?(\w+)(?:<(.*)>)?$/.exec(text) ?? [];
  if (/^[A-Z]$/.test(kind)) return parameter;
  if (kind === 'map') return { kind, key: DYN, element: DYN };
  if (kind === 'list' || kind === 'optional')
    return { kind, element: parseType(inner ?? 'dyn', parameter) };
  return kind === '' || kind === 'ast' ? DYN : { kind: kind.toLowerCase() };
}

function inferCall(
  name: string,
  isMethod: boolean,
  operands: readonly StaticType[],
): StaticType | undefined {
  const [first = DYN, second] = operands;
  if (name === 'dyn' && !isMethod) return { ...DYN, isDeclaredDyn: true };
  if (first.kind === 'optional' && /^(value|orValue)$/.test(name))
    return isAssignable(first.element, second) ? first.element : undefined;
  if (!acceptsItems(name, operands)) return undefined;
  const results = FUNCTIONS.filter((overload) => {
    if (overload.name !== name || Boolean(overload.receiverType) !== isMethod) return false;
    const expected = [overload.receiverType ?? [], overload.params.map(({ type }) => type)].flat();
    return (
      expected.length === operands.length &&
      expected.every((type, i) => isAssignable(parseType(type), operands[i]))
    );
  }).map(({ returnType }) => parseType(returnType, first.element));
  return new Set(results.map(formatType)).size > 1 ? DYN : results[0];
}

const OPERATOR_NAMES: Readonly<Record<string, string>> = {
  in: '@in',
  '[]': '_[_]',
  '[?]': '_[?_]',
  '?:': '_?_:_',
  '!_': '!_',
  '-_': '-_',
};

function throwNoOverload(node: ASTNode, operands: readonly StaticType[]): never {
  const name =
    node.op === 'call' || node.op === 'rcall'
      ? node.args[0].replace(/_$/, '')
      : (OPERATOR_NAMES[node.op] ?? `_${node.op}_`);
  const names = operands.map(formatType);
  const signature = `${node.op === 'rcall' ? `${names.shift()}.` : ''}(${names.join(', ')})`;
  throw new TypeCheckError(
    `found no matching overload for '${name}' applied to '${signature}'`,
    node,
  );
}
