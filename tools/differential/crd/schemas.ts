/** Generates structural schemas, mistakes in them, and values that nearly fit them. */

import { parse } from 'yaml';
import type { CrdSchema } from '../../../src/sim/control-plane/apiserver/kinds/schemaRules';
import type { Random } from '../random';
import { FORMAT_SAMPLES, generateText } from './formats';
import { generateRule, ODD_RULES } from './rules';

/** Reads YAML mappings that are separated by semicolons or lines. `x-` is short for `x-kubernetes-`. */
function parseKeywords(text: string): CrdSchema[] {
  return text.split(/[;\n]\s*/).map((part) => parse(`{${part.replaceAll('x-', 'x-kubernetes-')}}`));
}

const NUMBERS = `minimum: 1; maximum: 5; minimum: 0, exclusiveMinimum: true; maximum: 10, exclusiveMaximum: true
  multipleOf: 2; multipleOf: 0.5; maximum: 2.5; maximum: 1000000; enum: [1, 2]; format: int32; format: int64; format: float
  oneOf: [{minimum: 2}, {maximum: 5}]; not: {enum: [3]}; allOf: [{minimum: 1}, {maximum: 3}]`;
const KEYWORDS = {
  string:
    parseKeywords(String.raw`minLength: 2; maxLength: 3; maxLength: 64; maxLength: 5000; enum: [a, web]
    pattern: '^[a-z]+$'; pattern: '^[[:alpha:]]+\z'; pattern: '(?i)^\pL{3}'; not: {pattern: b}
    anyOf: [{format: ipv4}, {maxLength: 1}]; allOf: [{minLength: 2}, {pattern: a}]`),
  integer: parseKeywords(NUMBERS),
  number: parseKeywords(`${NUMBERS}; multipleOf: 0.1`),
  boolean: parseKeywords('enum: [true]; description: text'),
  array: parseKeywords(
    'minItems: 1; maxItems: 2; maxItems: 100; maxItems: 3000; x-list-type: atomic',
  ),
  map: parseKeywords('minProperties: 1; maxProperties: 1; maxProperties: 500; x-map-type: atomic'),
  object:
    parseKeywords(`required: [a]; required: [a, b]; minProperties: 2; x-preserve-unknown-fields: true
    oneOf: [{required: [a]}, {required: [b]}]; anyOf: [{required: [a]}, {required: [b]}]; not: {required: [a, b]}`),
};
const SPECIAL =
  parseKeywords(`x-int-or-string: true; x-int-or-string: true, anyOf: [{type: integer}, {type: string}]
  x-preserve-unknown-fields: true; type: object, x-embedded-resource: true, x-preserve-unknown-fields: true
  type: array, x-list-type: set, items: {type: string}; type: string, default: web
  type: array, x-list-type: map, x-list-map-keys: [a], items: {type: object, required: [a], properties: {a: {type: integer}, b: {type: string, maxLength: 2}}}`);
const MISTAKES =
  parseKeywords(String.raw`type: ''; type: 'null'; type: text; type: array; type: object; uniqueItems: true
  pattern: '('; pattern: '[a'; pattern: '(?=a)'; pattern: 'a**'; pattern: '(a)\1'; pattern: 'a{2000}'; pattern: '[z-a]'; pattern: '*a'; pattern: '\e'
  x-list-type: set; x-list-type: map; x-list-type: bag; x-list-map-keys: [a]; x-map-type: granular
  x-embedded-resource: true; x-int-or-string: true; x-preserve-unknown-fields: false; nullable: true
  additionalProperties: false; additionalProperties: true; $ref: a; id: a; items: [{type: string}]
  anyOf: [{type: string}]; allOf: [{properties: {c: {minimum: 1}}}]; not: {default: 1}; oneOf: [{nullable: false}]
  anyOf: [{x-validations: [{rule: 'true'}]}]; multipleOf: 0; maxLength: -1; format: ipv4; format: other; default: {c: 1}`);
const LIST_TYPES = parseKeywords(`x-list-type: set; x-list-type: map, x-list-map-keys: [a]
  x-list-type: map, x-list-map-keys: [a, a]; x-list-type: map, x-list-map-keys: [b, c]`);
export const RESOURCE_FIELDS =
  parseKeywords(`metadata: {type: object}; metadata: {type: string}; kind: {type: integer}
  apiVersion: {type: string, default: v1}; metadata: {type: object, description: text}; metadata: {type: object, default: {}}
  metadata: {type: object, properties: {name: {type: string, maxLength: 5}}}; metadata: {type: object, required: [name]}
  metadata: {type: object, properties: {name: {type: string, default: a}}}; metadata: {type: object, properties: {labels: {type: object}}}`);

interface SchemaOptions {
  /** The chances for each subschema. */
  readonly mistakes: number;
  readonly rules: number;
  /** Limits every size, so that rules stay within the budget. */
  readonly isBounded?: boolean;
}

export function generateSchema(random: Random, options: SchemaOptions, depth: number): CrdSchema {
  const schema = generateShape(random, options, depth);
  const hasTypes = !JSON.stringify(schema).includes('preserve');
  const rule = hasTypes && random.chance(options.rules) && generateRule(random, schema);
  const ruled =
    rule && !(options.isBounded && rule.includes('+ string'))
      ? { ...schema, 'x-kubernetes-validations': [{ rule }] }
      : schema;
  if (!random.chance(options.mistakes)) return ruled;
  return {
    ...ruled,
    ...random.weighted<CrdSchema>([
      [5, random.pick(MISTAKES)],
      [schema.items ? 5 : 0, random.pick(LIST_TYPES)],
      [2, { default: generateValue(random, schema) }],
      [3, { 'x-kubernetes-validations': [random.pick(ODD_RULES)] }],
    ]),
  };
}

function generateShape(random: Random, options: SchemaOptions, depth: number): CrdSchema {
  if (random.chance(0.12) && !options.isBounded) return random.pick(SPECIAL);
  const kind = random.word(
    depth > 0 ? 'array array map object' : 'string string string integer number boolean',
  ) as keyof typeof KEYWORDS;
  const child = () => generateSchema(random, options, random.integer(0, depth - 1));
  const bound = (name: string) => options.isBounded && { [name]: 12 };
  return Object.assign(
    { type: kind === 'map' ? 'object' : kind },
    ...random.list(0, 2, () => random.pick(KEYWORDS[kind])),
    random.chance(0.07) && { nullable: true },
    kind === 'string' && bound('maxLength'),
    kind === 'string' &&
      random.chance(0.15) && { format: random.pick(Object.keys(FORMAT_SAMPLES)) },
    kind === 'string' &&
      random.chance(0.1) && { format: random.word('date date-time duration byte') },
    kind === 'array' && { items: child(), ...bound('maxItems') },
    kind === 'map' && { additionalProperties: child(), ...bound('maxProperties') },
    kind === 'object' && { properties: { a: child(), b: child() } },
  );
}

const ANY_VALUES = [null, 1, 1.5, 'a', '50%', true, [], {}, ['a'], { c: 1 }];
const RESOURCES =
  parseKeywords(`apiVersion: v1; kind: Pod, apiVersion: a/b/c; kind: '', apiVersion: ''; kind: a b, apiVersion: v1; kind: 1
  ${['{name: a}', '{name: a/b}', '{labels: {a: b c}}', '{other: 1}', '{namespace: A}', '{name: 1}'].map((metadata) => `apiVersion: v1, kind: Pod, metadata: ${metadata}`).join(';')}`);

export function generateValue(random: Random, schema: CrdSchema): unknown {
  const { type, items, properties, additionalProperties: values } = schema;
  if (!type || random.chance(0.06)) return random.pick(ANY_VALUES);
  if (schema['x-kubernetes-embedded-resource']) return random.pick(RESOURCES);
  if (type === 'string') return generateText(random, schema.format);
  if (type === 'boolean') return random.chance(0.5);
  if (type === 'integer') return random.pick([-1, 0, 1, 1, 2, 3, 10, 2 ** 31]);
  if (type === 'number') return random.pick([-1.5, 0, 0.3, 1, 2, 2.75, 10, 2_000_000.5]);
  if (items) return random.list(0, 3, () => generateValue(random, items));
  return Object.fromEntries(
    ['a', 'b']
      .filter(() => random.chance(0.7))
      .map((name) => [name, generateValue(random, properties?.[name] ?? Object(values))]),
  );
}
