import { canonicalJson, isSameJson } from '../../kernel/json';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  unsupported,
  validateEach,
  validateEnum,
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
type Fields = Readonly<Record<string, unknown>>;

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

const SCHEMA_TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

/** Validates the schema itself. It must be structural: every field declares its type. */
export function validateStructuralSchema(root: CrdSchema, field: string): FieldErrors {
  const subschemas = [...walkSchema(root, field, 'at the root')];
  const forbiddenErrors = subschemas.flatMap(([subschema, at]) => [
    ...validateEnum(`${at}.type`, subschema.type || undefined, SCHEMA_TYPES),
    ...errorsIf(
      subschema.$ref !== undefined,
      forbiddenField(`${at}.$ref`, '$ref is not supported'),
    ),
    ...errorsIf(
      subschema.uniqueItems === true,
      forbiddenField(
        `${at}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    ),
    ...errorsIf(
      subschema.properties !== undefined && (subschema.additionalProperties ?? true) !== true,
      forbiddenField(
        `${at}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      ),
    ),
    ...Object.keys(subschema)
      .filter((name) => UNSUPPORTED_KEYWORDS.includes(name))
      .map((name) => forbiddenField(`${at}.${name}`, `${name} is not supported`)),
    ...errorsIf(
      at === field && subschema.nullable,
      forbiddenField(`${at}.nullable`, 'nullable cannot be true at the root'),
    ),
    ...errorsIf(
      subschema['x-kubernetes-preserve-unknown-fields'] === false,
      invalidValue(
        `${at}.x-kubernetes-preserve-unknown-fields`,
        false,
        'must be true or undefined',
      ),
    ),
    ...validateTopology(subschema, at),
  ]);
  const structuralErrors = subschemas.flatMap(([subschema, at, location]) => [
    ...errorsIf(
      subschema.type === 'array' && !subschema.items,
      required(`${at}.items`, 'must be specified'),
    ),
    ...errorsIf(
      !subschema.type &&
        !subschema['x-kubernetes-int-or-string'] &&
        !subschema['x-kubernetes-preserve-unknown-fields'],
      required(`${at}.type`, `must not be empty ${location}`),
    ),
    ...errorsIf(
      at === field && (subschema.type || 'object') !== 'object',
      invalidValue(`${at}.type`, subschema.type, 'must be object at the root'),
    ),
    ...errorsIf(
      at === field && subschema.additionalProperties !== undefined,
      forbiddenField(`${at}.additionalProperties`, 'must not be used at the root'),
    ),
    ...errorsIf(
      subschema['x-kubernetes-embedded-resource'],
      ...errorsIf(
        !subschema.properties && !subschema['x-kubernetes-preserve-unknown-fields'],
        required(
          `${at}.properties`,
          'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
        ),
      ),
      ...validateTypeFor(subschema, at, 'object', 'x-kubernetes-embedded-resource is true'),
    ),
  ]);
  const defaultErrors = subschemas.flatMap(([subschema, at]) =>
    validateAgainstSchema(subschema, subschema.default).map((cause) => ({
      ...cause,
      field: [at, 'default', cause.field].filter(Boolean).join('.'),
    })),
  );
  return [...(structuralErrors.length > 0 ? structuralErrors : defaultErrors), ...forbiddenErrors];
}

const UNSUPPORTED_KEYWORDS = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$schema',
];

function validateTypeFor(
  { type }: CrdSchema,
  field: string,
  expected: string,
  condition: string,
): FieldErrors {
  const detail = `must be ${expected} if ${condition}`;
  return errorsIf(
    type !== expected,
    type ? invalidValue(`${field}.type`, type, detail) : required(`${field}.type`, detail),
  );
}

/** Validates the extensions that say how a map or a list merges. */
function validateTopology(schema: CrdSchema, field: string): FieldErrors {
  const {
    'x-kubernetes-map-type': mapType,
    'x-kubernetes-list-type': listType,
    'x-kubernetes-list-map-keys': keys,
    items,
  } = schema;
  const [listField, keysField] = [
    `${field}.x-kubernetes-list-type`,
    `${field}.x-kubernetes-list-map-keys`,
  ];
  const keysDetail = 'must be map if x-kubernetes-list-map-keys is non-empty';
  return [
    ...errorsIf(
      mapType !== undefined,
      ...validateTypeFor(schema, field, 'object', 'x-kubernetes-map-type is specified'),
    ),
    ...validateEnum(`${field}.x-kubernetes-map-type`, mapType, ['atomic', 'granular']),
    ...errorsIf(
      listType !== undefined,
      ...validateTypeFor(schema, field, 'array', 'x-kubernetes-list-type is specified'),
    ),
    ...validateEnum(listField, listType, ['atomic', 'set', 'map']),
    ...errorsIf(
      keys && listType !== 'map',
      listType === undefined
        ? required(listField, keysDetail)
        : invalidValue(listField, listType, keysDetail),
    ),
    ...errorsIf(
      listType === 'map' && !keys,
      required(keysField, 'must not be empty if x-kubernetes-list-type is map'),
    ),
    ...errorsIf(
      listType === 'map' &&
        items?.type === 'object' &&
        keys?.some((key) => !items.properties?.[key]),
      invalidValue(keysField, keys, 'entries must all be names of item properties'),
    ),
  ];
}

function* walkSchema(
  schema: CrdSchema,
  field: string,
  location: string,
): Generator<readonly [CrdSchema, string, string]> {
  const { items, properties = {}, additionalProperties: additional } = schema;
  const fieldsLocation = 'for specified object fields';
  if (typeof additional === 'object')
    yield* walkSchema(additional, `${field}.additionalProperties`, fieldsLocation);
  if (items) yield* walkSchema(items, `${field}.items`, 'for specified array items');
  for (const [name, propertySchema] of Object.entries(properties))
    yield* walkSchema(propertySchema, `${field}.properties[${name}]`, fieldsLocation);
  yield [schema, field, location];
}
