/**
 * Compiles the expressions of a CRD's validation rules, with `self` typed by the schema, and converts
 * values for them (apiextensions-apiserver pkg/apiserver/schema/cel).
 */

import { createKubernetesEnvironment, UNORDERED_LISTS } from '../../../kube/api/cel/celLibraries';
import {
  type ASTNode,
  evaluateWithBudget,
  overrideNode,
  type ParseResult,
  PER_CALL_COST_LIMIT,
} from '../../../kube/api/cel/meteredCel';
import { OPTIONAL_ITEMS } from '../../../kube/api/cel/optionalItems';
import {
  adaptSyntax,
  compileIn,
  formatCompileErrors,
  formatRuntimeError,
  getOperatorRange,
  type Program,
  toCelValue,
} from '../../../kube/api/cel/programs';
import { parseSchemaDurationNanos } from '../../../kube/api/schemaFormats';
import type { CrdSchema } from '../kinds/schemaRules';
import { estimateCost } from './costEstimate';
import { checkLiterals, findPatternError } from './literalChecks';
import { getCelNames, getProperties, type StaticType } from './schemaTypes';
import { checkTypes, type NodeTypes } from './typeChecker';

const environment = createKubernetesEnvironment();
for (const name of ['self', 'oldSelf']) environment.registerVariable(name, 'dyn');

function getMapValueSchema({ additionalProperties }: CrdSchema): CrdSchema | undefined {
  return additionalProperties === true ? {} : additionalProperties || undefined;
}

/** The program's type is `dyn` only if it could not be inferred. */
export function compileSchemaExpression(
  source: string,
  self: StaticType,
  isOldSelfOptional = false,
): { readonly program: Program; readonly cost: number } {
  const scope = new Map([
    ['self', self],
    ['oldSelf', isOldSelfOptional ? { kind: 'optional', element: self } : self],
  ]);
  const types: NodeTypes = new Map();
  const program = compileIn(environment, source, (nodes) => {
    for (const node of nodes) adaptSyntax(node);
    if (nodes[0]) checkTypes(nodes[0], scope, types);
    for (const [node, { kind }] of types)
      if (
        ['id', '.', '[]'].includes(node.op) &&
        /^(int|double|bool|string)$/.test(kind) &&
        !OPTIONAL_ITEMS.has(node) &&
        !types.get(node)?.isNullable
      )
        overrideNode(node, {
          check: (checker, _, original) => original() && checker.getType(kind),
        });
  });
  const errors = [...types.values()].flatMap(({ error }) => error ?? []);
  if (errors.length === 0 && typeof program !== 'string')
    errors.push(...checkLiterals(program.run.ast, types));
  const located = errors.map(
    ({ node, message }) => [getOperatorRange(node).start, message] as const,
  );
  if (errors.length > 0)
    return {
      program: formatCompileErrors(
        source,
        located.sort(([a], [b]) => a - b),
      ),
      cost: 0,
    };
  if (typeof program === 'string') return { program, cost: 0 };
  const constantError = findPatternError(types.keys()) ?? findConversionError(types.keys());
  if (constantError) return { program: `program instantiation failed: ${constantError}`, cost: 0 };
  const { kind = 'dyn', isDeclaredDyn } = types.get(program.run.ast) ?? {};
  const type = kind !== 'dyn' ? kind : isDeclaredDyn ? 'any' : program.type;
  return { program: { ...program, type }, cost: estimateCost(program.run.ast, self, types) };
}

/** Constants are converted when the program is built. */
function findConversionError(nodes: Iterable<ASTNode>): string | undefined {
  for (const node of nodes) {
    if (node.op !== 'call') continue;
    const [name, [operand]] = node.args;
    if (operand?.op !== 'value' || !/^(u?int|double|bool)$/.test(name)) continue;
    const { error } = evaluateWithBudget(
      environment.parse(`${name}(self)`),
      { self: operand.args },
      PER_CALL_COST_LIMIT,
    );
    if (error !== undefined) return formatRuntimeError(error as Error);
  }
  return undefined;
}

const parseTimestamp = environment.parse('timestamp(self)');
const parseDuration = environment.parse('duration(self)');

/** A text that does not fit its format stays a string, which a rule then fails to use. */
function convertString(text: string, format: string | undefined): unknown {
  const convert = (parser: ParseResult, self: string) =>
    evaluateWithBudget(parser, { self }, PER_CALL_COST_LIMIT).value ?? text;
  const nanos = format === 'duration' ? parseSchemaDurationNanos(text) : null;
  if (nanos !== null) return convert(parseDuration, `${nanos}ns`);
  if (format === 'date') return convert(parseTimestamp, `${text}T00:00:00Z`);
  // Without an offset, a time would be read in the host's zone.
  if (format === 'date-time' && /(Z|[+-]\d\d:\d\d)$/.test(text))
    return convert(parseTimestamp, text);
  return format === 'byte' && /^([\da-z+/]{4})*([\da-z+/]{2}==|[\da-z+/]{3}=)?$/i.test(text)
    ? Uint8Array.from(atob(text), (char) => char.charCodeAt(0))
    : text;
}

export function toSchemaValue(schema: CrdSchema | undefined, value: unknown): unknown {
  if (!schema?.type || value === null) return toCelValue(value);
  if (typeof value === 'string') return convertString(value, schema.format);
  if (typeof value !== 'object') return schema.type === 'number' ? value : toCelValue(value);
  if (Array.isArray(value)) {
    const list = value.map((item) => toSchemaValue(schema.items, item));
    if ((schema['x-kubernetes-list-type'] ?? 'atomic') !== 'atomic') UNORDERED_LISTS.add(list);
    return list;
  }
  const fields = new Map(Object.entries(value));
  const valueSchema = getMapValueSchema(schema);
  if (valueSchema && !schema.properties)
    return new Map([...fields].map(([key, item]) => [key, toSchemaValue(valueSchema, item)]));
  return new Map(
    getProperties(schema).flatMap(([name, property]) => {
      const item = fields.get(name);
      if (item == null) return [];
      const converted = toSchemaValue(property, item);
      return getCelNames(name).map((celName) => [celName, converted] as const);
    }),
  );
}
