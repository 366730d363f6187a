import { canonicalJson, isSameJson } from '../../../kernel/json';
import {
  type Causes,
  duplicate,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  overfull,
  overlong,
  required,
  unsupported,
  when,
} from './causes';

/** What the schema of a definition does to custom objects (apiextensions-apiserver pkg/apiserver/schema, kube-openapi validate). */
export interface Schema extends Readonly<Partial<Record<Bound, number>>> {
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly uniqueItems?: boolean;
  readonly exclusiveMinimum?: boolean;
  readonly exclusiveMaximum?: boolean;
  readonly $ref?: string;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
}
type Bound = `${'min' | 'max'}${'imum' | 'Length' | 'Items' | 'Properties'}`;
type Fields = Readonly<Record<string, unknown>>;

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

function isMap(value: unknown): value is Fields {
  return typeOf(value) === 'object';
}

export function schemaOf(
  { properties = {}, additionalProperties: others }: Schema,
  name: string,
): Schema | undefined {
  if (Object.hasOwn(properties, name)) return properties[name];
  return others === true ? {} : others || undefined;
}

function below(field: string, name: string): string {
  return field === '' ? name : `${field}.${name}`;
}

const OF_EVERY_OBJECT = ['apiVersion', 'kind', 'metadata'];

/** Without what the schema does not know, whose paths are added to `unknown`, and without nulls that it does not allow. */
export function pruned(schema: Schema, value: unknown, unknown: string[], field = ''): unknown {
  const { items, 'x-kubernetes-preserve-unknown-fields': keeps } = schema;
  if (Array.isArray(value))
    return items ? value.map((one, i) => pruned(items, one, unknown, `${field}[${i}]`)) : value;
  if (!isMap(value)) return value;
  const isObject = field === '' || schema['x-kubernetes-embedded-resource'];
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, one]) => {
      const own = schemaOf(schema, name);
      if ((isObject && OF_EVERY_OBJECT.includes(name)) || (keeps && !own)) return [[name, one]];
      if (!own) unknown.push(below(field, name));
      return !own || (one === null && !own.nullable)
        ? []
        : [[name, pruned(own, one, unknown, below(field, name))]];
    }),
  );
}

/** A default holds only where the object around it is there. */
export function withDefaults(schema: Schema | undefined, value: unknown): unknown {
  if (schema === undefined) return value;
  if (value === null && !schema.nullable && schema.default != null)
    return withDefaults(schema, schema.default);
  if (Array.isArray(value)) return value.map((one) => withDefaults(schema.items, one));
  if (!isMap(value)) return value;
  const missing = Object.entries(schema.properties ?? {})
    .filter(([name, own]) => own.default !== undefined && !Object.hasOwn(value, name))
    .map(([name, own]) => [name, own.default] as const);
  return Object.fromEntries(
    [...Object.entries(value), ...missing].map(([name, one]) => [
      name,
      withDefaults(schemaOf(schema, name), one),
    ]),
  );
}

/** What has not changed since `before` may stay as wrong as it is (CRDValidationRatcheting). */
export function valueCauses(
  schema: Schema | undefined,
  value: unknown,
  field = '',
  before?: unknown,
): Causes {
  if (schema === undefined || (value === null && schema.nullable) || isSameJson(value, before))
    return FINE;
  const found = typeOf(value);
  const wanted = schema['x-kubernetes-int-or-string'] ? 'integer,string' : schema.type || found;
  const isOfType = wanted.includes(found) || (wanted === 'number' && found === 'integer');
  const choices = schema.enum?.some((one) => isSameJson(one, value)) ? undefined : schema.enum;
  return [
    ...when(!isOfType, {
      ...inBody(field, found, `must be of type ${wanted}: "${found}"`),
      reason: 'FieldValueTypeInvalid',
    }),
    ...(typeof value === 'string' ? textCauses(schema, value, field) : FINE),
    ...(typeof value === 'number' ? numberCauses(schema, value, field) : FINE),
    ...(Array.isArray(value) ? listCauses(schema, value, field) : FINE),
    ...(choices
      ? [
          unsupported(
            field,
            value,
            choices.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))),
          ),
        ]
      : FINE),
    ...(isMap(value) ? mapCauses(schema, value, field, isMap(before) ? before : {}) : FINE),
  ];
}

function inBody(field: string, value: unknown, why: string) {
  return invalidValue(field, value, `${field} in body ${why}`);
}

function textCauses(
  { minLength = 0, maxLength = Infinity, pattern = '' }: Schema,
  text: string,
  field: string,
): Causes {
  const { length } = [...text];
  if (length > maxLength) return [overlong(field, maxLength)];
  if (length < minLength)
    return [inBody(field, text, `should be at least ${minLength} chars long`)];
  return when(!fits(pattern, text), inBody(field, text, `should match '${pattern}'`));
}

/** A pattern that only Go can read refuses nothing. */
function fits(pattern: string, text: string): boolean {
  const flags = `${pattern.includes('(?i)') ? 'i' : ''}${pattern.includes('\\p{') ? 'u' : ''}`;
  try {
    return (
      /\[:\w+:\]|\\[AzQ]/.test(pattern) ||
      new RegExp(pattern.replaceAll('(?i)', ''), flags).test(text)
    );
  } catch {
    return true;
  }
}

function numberCauses(schema: Schema, value: number, field: string): Causes {
  const {
    minimum = -Infinity,
    maximum = Infinity,
    exclusiveMinimum: above,
    exclusiveMaximum: under,
  } = schema;
  return [
    ...when(
      above ? value <= minimum : value < minimum,
      inBody(field, value, `should be greater than ${above ? '' : 'or equal to '}${minimum}`),
    ),
    ...when(
      under ? value >= maximum : value > maximum,
      inBody(field, value, `should be less than ${under ? '' : 'or equal to '}${maximum}`),
    ),
  ];
}

function listCauses(schema: Schema, list: readonly unknown[], field: string): Causes {
  const {
    minItems = 0,
    maxItems = Infinity,
    'x-kubernetes-list-type': type = 'atomic',
    'x-kubernetes-list-map-keys': names,
  } = schema;
  const keys =
    type === 'atomic'
      ? []
      : list.map((one) =>
          names && isMap(one) ? Object.fromEntries(names.map((name) => [name, one[name]])) : one,
        );
  const texts = keys.map((key) => canonicalJson(key));
  return [
    ...each(list, field, (one, at) => valueCauses(schema.items, one, at)),
    ...when(
      list.length < minItems,
      inBody(field, list.length, `should have at least ${minItems} items`),
    ),
    ...overfull(field, list, maxItems),
    ...each(texts, field, (text, at, i) => when(texts.indexOf(text) < i, duplicate(at, keys[i]))),
  ];
}

function mapCauses(schema: Schema, map: Fields, field: string, before: Fields): Causes {
  const { minProperties = 0, maxProperties = Infinity } = schema;
  const names = Object.keys(map);
  return [
    ...when(
      names.length < minProperties,
      inBody(field, names.length, `should have at least ${minProperties} properties`),
    ),
    ...overfull(field, names, maxProperties),
    ...names.flatMap((name) =>
      valueCauses(schemaOf(schema, name), map[name], below(field, name), before[name]),
    ),
    ...(schema.required ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => required(below(field, name))),
  ];
}

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

/** What is wrong with a schema itself. It has to be structural: every field says its type. */
export function schemaCauses(root: Schema, field: string): Causes {
  const parts = [...partsOf(root, field, 'at the root')];
  const forbidden = parts.flatMap(([one, at]) => [
    ...oneOf(`${at}.type`, one.type || undefined, TYPES),
    ...when(one.$ref !== undefined, forbiddenField(`${at}.$ref`, '$ref is not supported')),
    ...when(
      one.uniqueItems === true,
      forbiddenField(
        `${at}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    ),
    ...when(
      one.properties !== undefined && (one.additionalProperties ?? true) !== true,
      forbiddenField(
        `${at}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      ),
    ),
  ]);
  const shapeless = parts.flatMap(([one, at, where]) => [
    ...when(one.type === 'array' && !one.items, required(`${at}.items`, 'must be specified')),
    ...when(
      !one.type &&
        !one['x-kubernetes-int-or-string'] &&
        !one['x-kubernetes-preserve-unknown-fields'],
      required(`${at}.type`, `must not be empty ${where}`),
    ),
    ...when(
      at === field && (one.type || 'object') !== 'object',
      invalidValue(`${at}.type`, one.type, 'must be object at the root'),
    ),
  ]);
  const defaults = parts.flatMap(([one, at]) =>
    valueCauses(one, one.default).map((cause) => ({
      ...cause,
      field: [at, 'default', cause.field].filter(Boolean).join('.'),
    })),
  );
  return [...(shapeless.length > 0 ? shapeless : defaults), ...forbidden];
}

function* partsOf(
  schema: Schema,
  field: string,
  where: string,
): Generator<readonly [Schema, string, string]> {
  const { items, properties = {}, additionalProperties: others } = schema;
  const inside = 'for specified object fields';
  if (typeof others === 'object') yield* partsOf(others, `${field}.additionalProperties`, inside);
  if (items) yield* partsOf(items, `${field}.items`, 'for specified array items');
  for (const [name, one] of Object.entries(properties))
    yield* partsOf(one, `${field}.properties[${name}]`, inside);
  yield [schema, field, where];
}
