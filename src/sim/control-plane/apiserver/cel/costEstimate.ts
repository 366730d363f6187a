/**
 * The cost of a rule in the worst case, in the real server's units (cel-go checker/cost.go, apiserver
 * pkg/cel/library/cost.go).
 */

import { type ASTNode, getCalledFunctionName } from '../../../kube/api/cel/meteredCel';
import type { StaticType } from './schemaTypes';
import { listOperands, type NodeTypes, parseMacro } from './typeChecker';

interface Estimate {
  readonly cost: number;
  /** The largest size of the value, in items or bytes. */
  readonly size?: number | undefined;
  /** The largest sizes inside a collection that the rule builds. */
  readonly itemSize?: number | undefined;
  readonly keySize?: number | undefined;
  /** Where the value is in the schema, after a first segment for the variable. */
  readonly path?: readonly string[] | undefined;
  readonly fallbackSize?: number | undefined;
}

interface Operand extends Estimate {
  readonly size: number;
  readonly type?: StaticType | undefined;
  readonly literal?: unknown;
}

interface Context {
  readonly self: StaticType;
  readonly types: NodeTypes;
  readonly variables: ReadonlyMap<string, Estimate>;
}

const UNKNOWN_SIZE = 2 ** 64;
const ABSENT: Operand = { cost: 0, size: 0 };
const LIST_COST = 10;
const MAP_COST = 30;

/** The cost of reading a string. */
const scan = (size: number, passes = 1) => Math.ceil(size * (0.1 * passes));
const sumCosts = (parts: readonly Estimate[]) => parts.reduce((sum, { cost }) => sum + cost, 0);
const getMaxSize = (parts: readonly Operand[]) => Math.max(0, ...parts.map(({ size }) => size));
const extendPath = ({ path = [] }: Estimate, segment: string) => [...path, segment];
const mayBeText = (type?: StaticType) => /^(string|bytes|dyn)$/.test(type?.kind ?? '');

export function estimateCost(root: ASTNode, self: StaticType, types: NodeTypes): number {
  return estimate(root, { self, types, variables: new Map() }).cost;
}

/** As upstream, this gives the items of a computed list, whose path has one segment, the size of `self`. */
function findSchemaSize({ self }: Context, path: Estimate['path']): number | undefined {
  const type = path
    ?.slice(1)
    .reduce<StaticType | undefined>(
      (holder, name) =>
        name === '@items'
          ? holder?.element
          : name === '@keys'
            ? holder?.key
            : holder?.fields?.get(name),
      self,
    );
  return type && (type.maxSize ?? 0);
}

function estimate(node: ASTNode, ctx: Context): Operand {
  const macro = parseMacro(node);
  const result = macro ? estimateMacro(macro, ctx) : estimateNode(node, ctx);
  const type = ctx.types.get(node);
  const content = type?.kind === 'optional' ? type.element : type;
  const isScalar = /^(bool|u?int|double|timestamp|duration)$/.test(content?.kind ?? '');
  const size =
    result.size ??
    findSchemaSize(ctx, result.path) ??
    (isScalar ? 1 : (result.fallbackSize ?? UNKNOWN_SIZE));
  return {
    ...result,
    type,
    literal: node.op === 'value' ? node.args : undefined,
    cost: Math.min(result.cost, UNKNOWN_SIZE),
    size: Math.min(size, UNKNOWN_SIZE),
  };
}

function estimateMacro(
  { name, range, variables, bodies }: NonNullable<ReturnType<typeof parseMacro>>,
  ctx: Context,
): Estimate {
  const holder = estimate(range, ctx);
  const item = { cost: 1, path: extendPath(holder, '@items'), fallbackSize: holder.itemSize };
  const key = { cost: 1, path: extendPath(holder, '@keys'), fallbackSize: holder.keySize };
  const isOptional = name.startsWith('opt');
  const first: Estimate = isOptional
    ? { cost: 1 }
    : variables.length === 1 && holder.type?.kind === 'list'
      ? item
      : key;
  const bound = variables.map((variable, i) => [variable, i ? item : first] as const);
  const parts = bodies.map((body) =>
    estimate(body, { ...ctx, variables: new Map([...ctx.variables, ...bound]) }),
  );
  if (isOptional)
    return { cost: 2 * holder.cost + LIST_COST + sumCosts(parts) + (name === 'optMap' ? 3 : 2) };
  const { size } = holder;
  // A macro expands to a loop, which has a cost of its own, once and for each item.
  const loop = (once: number, each: number) => holder.cost + once + size * (each + sumCosts(parts));
  switch (name) {
    case 'all':
      return { cost: loop(1, 3) };
    case 'exists':
      return { cost: loop(1, 4) };
    case 'exists_one':
    case 'existsOne':
      return { cost: loop(2, 2) };
    case 'transformMap':
      return { cost: loop(MAP_COST + 1, 3), size };
    case 'transformMapEntry':
      return { cost: loop(MAP_COST + 1, 2), size };
    case 'filter':
      return {
        cost: loop(LIST_COST + 1, LIST_COST + 3),
        size,
        itemSize: findSchemaSize(ctx, first.path) ?? first.fallbackSize,
      };
    default:
      return { cost: loop(LIST_COST + 1, LIST_COST + 2), size, itemSize: parts.at(-1)?.size };
  }
}

function mergeItemSizes({ itemSize: a }: Estimate, { itemSize: b }: Estimate) {
  return a === undefined || b === undefined ? undefined : Math.max(a, b);
}

function estimateNode(node: ASTNode, ctx: Context): Estimate {
  const name = getCalledFunctionName(node).replace(/_$/, '');
  const nodes = listOperands(node);
  const [first] = nodes;
  if (name === 'has' && first?.op === '.') return { cost: estimate(first.args[0], ctx).cost };
  const namespace =
    node.op === 'rcall' &&
    first?.op === 'id' &&
    !ctx.variables.has(first.args) &&
    !/^(self|oldSelf)$/.test(first.args)
      ? `${first.args}.`
      : '';
  const operands = nodes.slice(namespace ? 1 : 0).map((operand) => estimate(operand, ctx));
  const [a = ABSENT, b = ABSENT, c = ABSENT] = operands;
  if (node.op === '?:')
    return {
      cost: a.cost + Math.max(b.cost, c.cost),
      size: getMaxSize([b, c]),
      itemSize: mergeItemSizes(b, c),
    };
  // Only the method `matches` has a price.
  const own =
    name && !(name === 'matches' && node.op === 'call')
      ? estimateCall(namespace + name, operands, ctx)
      : estimateOperator(node, operands, ctx);
  return { ...own, cost: own.cost + sumCosts(operands) };
}

/** The cost excludes that of the operands. */
function estimateOperator(node: ASTNode, operands: readonly Operand[], ctx: Context): Estimate {
  const [a = ABSENT, b = ABSENT] = operands;
  const kind = a.type?.kind ?? '';
  const areTexts = mayBeText(a.type) && mayBeText(b.type);
  const comparison = scan(Math.min(a.size, b.size));
  switch (node.op) {
    case 'value':
      return {
        cost: 0,
        size:
          typeof node.args === 'string' || node.args instanceof Uint8Array
            ? [...node.args].length
            : 1,
      };
    case 'id':
      return ctx.variables.get(node.args) ?? { cost: 1, path: [node.args] };
    case '.':
      return {
        cost: Number(kind === 'map' || kind === 'object'),
        path: extendPath(a, node.args[1]),
      };
    case '[]':
      return { cost: 1, size: a.itemSize, path: extendPath(a, '@items') };
    case 'list':
      return { cost: LIST_COST, size: operands.length, itemSize: getMaxSize(operands) };
    case 'map': {
      const [keySize, itemSize] = [0, 1].map((side) =>
        getMaxSize(operands.filter((_, i) => i % 2 === side)),
      );
      return { cost: MAP_COST, size: operands.length / 2, keySize, itemSize };
    }
    case '&&':
    case '||':
      return { cost: 0 };
    case '-_':
      return { cost: Number(a.literal === undefined) };
    case '==':
    case '!=':
      return {
        cost: node.op === '==' && /^(ip|cidr|quantity|semver)$/.test(kind) ? 1 : comparison,
      };
    case '<':
    case '<=':
    case '>':
    case '>=':
      return { cost: areTexts ? comparison : 1 };
    case 'in':
      return { cost: b.type?.kind === 'map' ? 1 : b.size };
    case '+':
      if (kind === 'list')
        return { cost: 1, size: a.size + b.size, itemSize: mergeItemSizes(a, b) };
      return areTexts ? { cost: scan(a.size + b.size), size: a.size + b.size } : { cost: 1 };
    default:
      return { cost: 1 };
  }
}

/** The cost excludes that of the operands, of which a method's receiver is the first. */
function estimateCall(
  name: string,
  [a = ABSENT, b = ABSENT, c = ABSENT]: readonly Operand[],
  ctx: Context,
): Estimate {
  const { size, type } = a;
  const itemSize = findSchemaSize(ctx, a.path && extendPath(a, '@items')) ?? UNKNOWN_SIZE;
  const search = scan(size + 1) * Math.ceil(b.size / 4);
  switch (name) {
    case 'dyn':
      return { cost: 1, size, itemSize: a.itemSize };
    case 'matches':
      return { cost: search };
    case 'find':
    case 'findAll':
      return { cost: search, size };
    case 'contains':
      return { cost: scan(size) * scan(b.size) };
    case 'startsWith':
    case 'endsWith':
      return { cost: scan(b.size) };
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
    case 'url':
      return { cost: scan(size), size };
    case 'bytes':
      return type?.kind === 'bytes' ? { cost: 1 } : { cost: scan(size), size: 4 * size };
    case 'string':
      return type?.kind === 'bytes' || type?.kind === 'dyn'
        ? { cost: scan(size), size }
        : { cost: 1 };
    case 'strings.quote':
      return { cost: scan(size), size: 2 * size + 2 };
    case 'split':
      return {
        cost: scan(size, 2),
        size: typeof c.literal === 'bigint' ? Number(BigInt.asUintN(64, c.literal)) : size,
      };
    case 'replace':
      return {
        cost: scan(size, 2),
        size: !b.literal
          ? size + (size + 1) * c.size
          : c.size <= b.size
            ? size
            : Math.ceil(size / b.size) * c.size,
      };
    case 'join': {
      const joined = (type?.element ? size * itemSize : 0) + Math.max(0, size - 1) * b.size;
      return { cost: scan(joined), size: joined };
    }
    case 'isSorted':
    case 'sum':
    case 'min':
    case 'max':
    case 'indexOf':
    case 'lastIndexOf':
      return {
        cost: type?.element
          ? size * (1 + (/string|bytes/.test(type.element.kind) ? scan(itemSize) : 0))
          : scan(size),
      };
    case 'sets.contains':
    case 'sets.intersects':
      return { cost: 1 + size * b.size };
    case 'sets.equivalent':
      return { cost: 1 + 2 * size * b.size };
    case 'format':
    case 'ip':
    case 'cidr':
    case 'isIP':
    case 'isCIDR':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
      return { cost: mayBeText(type) ? scan(size) : 1 };
    case 'ip.isCanonical':
      return { cost: scan(size, 2) };
    case 'containsIP':
    case 'containsCIDR':
      return { cost: (name === 'containsIP' ? 4 : 7) + (mayBeText(b.type) ? scan(b.size) : 0) };
    // The pattern of a named format counts as 128 characters.
    case 'validate':
      return { cost: scan(b.size) * 32 };
    default:
      return { cost: 1 };
  }
}
