import { canonicalJson, type Fields, isSameJson } from '../../kernel/json';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  unsupported,
  validateEach,
  validateMaxItems,
} from './fieldErrors';

/**
 * Pruning, defaulting and validation of custom resources by their CRD's schema
 * (apiextensions-apiserver pkg/apiserver/schema, kube-openapi validate).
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

function getJsonType(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

function isMap(value: unknown): value is Fields {
  return getJsonType(value) === 'object';
}

export function getPropertySchema(
  { properties = {}, additionalProperties: additional }: CrdSchema,
  name: string,
): CrdSchema | undefined {
  if (Object.hasOwn(properties, name)) return properties[name];
  return additional === true ? {} : additional || undefined;
}

function joinPath(field: string, name: string): string {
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
  const { items, 'x-kubernetes-preserve-unknown-fields': preservesUnknown } = schema;
  if (Array.isArray(value))
    return items
      ? value.map((item, i) => pruneUnknownFields(items, item, unknownPaths, `${field}[${i}]`))
      : value;
  if (!isMap(value)) return value;
  const isObject = field === '' || schema['x-kubernetes-embedded-resource'];
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]) => {
      const propertySchema = getPropertySchema(schema, name);
      if ((isObject && META_FIELDS.includes(name)) || (preservesUnknown && !propertySchema))
        return [[name, item]];
      if (!propertySchema) unknownPaths.push(joinPath(field, name));
      return !propertySchema || (item === null && !propertySchema.nullable)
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
  if (!isMap(value)) return value;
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

/** Values that are unchanged since `before` may stay invalid (CRDValidationRatcheting). */
export function validateAgainstSchema(
  schema: CrdSchema | undefined,
  value: unknown,
  field = '',
  before?: unknown,
): FieldErrors {
  if (schema === undefined || (value === null && schema.nullable) || isSameJson(value, before))
    return NO_ERRORS;
  const actualType = getJsonType(value);
  const expectedType = schema['x-kubernetes-int-or-string']
    ? 'integer,string'
    : schema.type || actualType;
  const isOfType =
    expectedType.includes(actualType) || (expectedType === 'number' && actualType === 'integer');
  const choices = schema.enum?.some((item) => isSameJson(item, value)) ? undefined : schema.enum;
  return [
    ...errorsIf(!isOfType, {
      ...invalidInBody(field, actualType, `must be of type ${expectedType}: "${actualType}"`),
      reason: 'FieldValueTypeInvalid',
    }),
    ...(typeof value === 'string' ? validateString(schema, value, field) : NO_ERRORS),
    ...(typeof value === 'number' ? validateNumber(schema, value, field) : NO_ERRORS),
    ...(Array.isArray(value) ? validateArray(schema, value, field) : NO_ERRORS),
    ...(choices
      ? [
          unsupported(
            field,
            value,
            choices.map((item) => (typeof item === 'string' ? item : JSON.stringify(item))),
          ),
        ]
      : NO_ERRORS),
    ...(isMap(value)
      ? validateObject(schema, value, field, isMap(before) ? before : {})
      : NO_ERRORS),
  ];
}

function invalidInBody(field: string, value: unknown, detail: string) {
  return invalidValue(field, value, `${field} in body ${detail}`);
}

function validateString(
  { minLength = 0, maxLength = Infinity, pattern = '' }: CrdSchema,
  text: string,
  field: string,
): FieldErrors {
  const { length } = [...text];
  if (length > maxLength) return [tooLongError(field, maxLength)];
  if (length < minLength)
    return [invalidInBody(field, text, `should be at least ${minLength} chars long`)];
  return errorsIf(
    !matchesPattern(pattern, text),
    invalidInBody(field, text, `should match '${pattern}'`),
  );
}

/** A pattern that only Go can parse matches everything. */
function matchesPattern(pattern: string, text: string): boolean {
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

function validateNumber(schema: CrdSchema, value: number, field: string): FieldErrors {
  const {
    minimum = -Infinity,
    maximum = Infinity,
    exclusiveMinimum: isMinExclusive,
    exclusiveMaximum: isMaxExclusive,
  } = schema;
  return [
    ...errorsIf(
      isMinExclusive ? value <= minimum : value < minimum,
      invalidInBody(
        field,
        value,
        `should be greater than ${isMinExclusive ? '' : 'or equal to '}${minimum}`,
      ),
    ),
    ...errorsIf(
      isMaxExclusive ? value >= maximum : value > maximum,
      invalidInBody(
        field,
        value,
        `should be less than ${isMaxExclusive ? '' : 'or equal to '}${maximum}`,
      ),
    ),
  ];
}

function validateArray(schema: CrdSchema, list: readonly unknown[], field: string): FieldErrors {
  const {
    minItems = 0,
    maxItems = Infinity,
    'x-kubernetes-list-type': type = 'atomic',
    'x-kubernetes-list-map-keys': names,
  } = schema;
  const keys =
    type === 'atomic'
      ? []
      : list.map((item) =>
          names && isMap(item) ? Object.fromEntries(names.map((name) => [name, item[name]])) : item,
        );
  const texts = keys.map((key) => canonicalJson(key));
  return [
    ...validateEach(list, field, (item, at) => validateAgainstSchema(schema.items, item, at)),
    ...errorsIf(
      list.length < minItems,
      invalidInBody(field, list.length, `should have at least ${minItems} items`),
    ),
    ...validateMaxItems(field, list, maxItems),
    ...validateEach(texts, field, (text, at, i) =>
      errorsIf(texts.indexOf(text) < i, duplicate(at, keys[i])),
    ),
  ];
}

function validateObject(
  schema: CrdSchema,
  map: Fields,
  field: string,
  before: Fields,
): FieldErrors {
  const { minProperties = 0, maxProperties = Infinity } = schema;
  const names = Object.keys(map);
  return [
    ...errorsIf(
      names.length < minProperties,
      invalidInBody(field, names.length, `should have at least ${minProperties} properties`),
    ),
    ...validateMaxItems(field, names, maxProperties),
    ...names.flatMap((name) =>
      validateAgainstSchema(
        getPropertySchema(schema, name),
        map[name],
        joinPath(field, name),
        before[name],
      ),
    ),
    ...(schema.required ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => required(joinPath(field, name))),
  ];
}
