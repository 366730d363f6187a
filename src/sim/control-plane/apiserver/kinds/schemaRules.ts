import { isJsonObject } from '../../../base/kernel/json';

/**
 * Pruning and defaulting of custom resources by their CRD's schema
 * (apiextensions-apiserver pkg/apiserver/schema).
 */
export interface CrdSchema extends Readonly<Partial<Record<Bound, number>>> {
  readonly type?: string;
  readonly properties?: Readonly<Record<string, CrdSchema>>;
  readonly additionalProperties?: CrdSchema | boolean;
  readonly items?: CrdSchema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly format?: string;
  readonly multipleOf?: number;
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly uniqueItems?: boolean;
  readonly exclusiveMinimum?: boolean;
  readonly exclusiveMaximum?: boolean;
  readonly $ref?: string;
  readonly allOf?: readonly CrdSchema[];
  readonly anyOf?: readonly CrdSchema[];
  readonly oneOf?: readonly CrdSchema[];
  readonly not?: CrdSchema;
  readonly definitions?: Readonly<Record<string, CrdSchema>>;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
}
export interface ValidationRule {
  readonly rule?: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}
type Bound = `${'min' | 'max'}${'imum' | 'Length' | 'Items' | 'Properties'}`;

export function getPropertySchema(
  { properties = {}, additionalProperties: additional }: CrdSchema,
  name: string,
): CrdSchema | undefined {
  if (Object.hasOwn(properties, name)) return properties[name];
  return typeof additional === 'boolean' ? { nullable: true } : additional;
}

export function joinPath(field: string, name: string): string {
  return field === '' ? name : `${field}.${name}`;
}

const META_FIELDS = ['apiVersion', 'kind', 'metadata'];

/**
 * Removes the fields that the schema does not declare, adding their paths to `unknownPaths`, and
 * the nulls that it does not allow.
 */
export function pruneUnknownFields(
  schema: CrdSchema,
  value: unknown,
  unknownPaths: string[],
  field = '',
): unknown {
  const { items = {}, 'x-kubernetes-preserve-unknown-fields': preservesUnknown } = schema;
  if (Array.isArray(value)) {
    const itemSchema = preservesUnknown
      ? { ...items, 'x-kubernetes-preserve-unknown-fields': true }
      : items;
    return value.map((item, i) =>
      pruneUnknownFields(itemSchema, item, unknownPaths, `${field}[${i}]`),
    );
  }
  if (!isJsonObject(value)) return value;
  const isObject = field === '' || schema['x-kubernetes-embedded-resource'];
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]) => {
      const propertySchema = getPropertySchema(schema, name);
      if ((isObject && META_FIELDS.includes(name)) || (preservesUnknown && !propertySchema))
        return [[name, item]];
      if (!propertySchema) unknownPaths.push(joinPath(field, name));
      return !propertySchema ||
        (item === null && !propertySchema.nullable && propertySchema.default == null)
        ? []
        : [[name, pruneUnknownFields(propertySchema, item, unknownPaths, joinPath(field, name))]];
    }),
  );
}

/** A default applies only if its parent object exists. */
export function applySchemaDefaults(schema: CrdSchema | undefined, value: unknown): unknown {
  if (schema === undefined) return value;
  if (value === null && !schema.nullable && schema.default != null)
    return applySchemaDefaults(schema, schema.default);
  if (Array.isArray(value)) return value.map((item) => applySchemaDefaults(schema.items, item));
  if (!isJsonObject(value)) return value;
  const missing = Object.entries(schema.properties ?? {})
    .filter(
      ([name, propertySchema]) =>
        propertySchema.default !== undefined && !Object.hasOwn(value, name),
    )
    .map(([name, propertySchema]) => [name, propertySchema.default] as const);
  return Object.fromEntries(
    [...Object.entries(value), ...missing].map(([name, item]) => [
      name,
      applySchemaDefaults(getPropertySchema(schema, name), item),
    ]),
  );
}

/** Yields a value and all its parts that the schema describes. */
export function* walkValues(
  schema: CrdSchema | undefined,
  value: unknown,
  field: string,
): Generator<{ schema: CrdSchema; value: unknown; field: string }> {
  if (schema === undefined) return;
  yield { schema, value, field };
  if (Array.isArray(value))
    for (const [i, item] of value.entries())
      yield* walkValues(schema.items, item, `${field}[${i}]`);
  else if (isJsonObject(value))
    for (const [name, item] of Object.entries(value))
      yield* walkValues(
        getPropertySchema(schema, name),
        item,
        schema.properties ? joinPath(field, name) : `${field}[${name}]`,
      );
}

/** Only the items of a map list can be matched with their earlier versions. */
export function findOldItem(schema: CrdSchema, item: unknown, before: unknown): unknown {
  const keys = schema['x-kubernetes-list-map-keys'];
  if (keys === undefined || !Array.isArray(before)) return undefined;
  return before.find((old) => keys.every((key) => Object(old)[key] === Object(item)[key]));
}
