/**
 * Validation of a CRD's schema itself (apiextensions-apiserver pkg/apis/apiextensions/validation,
 * pkg/apiserver/schema/validation.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import type { StatusCause } from '../../../kube/api/types';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
} from './fieldErrors';
import { sortKeys, withEmptyFields } from './goValues';
import type { CrdSchema } from './schemaRules';
import { compilePattern } from './schemaValidation';
import { validateTopology, validateTypeFor } from './topologyRules';

/** A schema and its path. */
type Located = readonly [schema: CrdSchema, field: string];

const SCHEMA_TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const UNSUPPORTED_KEYWORDS = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
];
const PRESERVE_UNKNOWN = 'x-kubernetes-preserve-unknown-fields';
const EMBEDDED = 'x-kubernetes-embedded-resource';
const INT_OR_STRING = 'x-kubernetes-int-or-string';

/** A schema must be structural: every field declares its type, outside `allOf` and its like. */
export function validateStructuralSchema(root: CrdSchema, field: string, hasStatus: boolean) {
  const rootErrors = [
    ...(hasStatus ? validateRootWithStatus(root, field) : NO_ERRORS),
    ...errorsIf(
      root.nullable,
      forbiddenField(`${field}.nullable`, 'nullable cannot be true at the root'),
    ),
  ];
  const keywordErrors = [
    ...validateKeywords([root, field]),
    ...validateRootDefaults([root, field]),
  ];
  const isConvertible = (schema: CrdSchema): boolean =>
    ![...UNSUPPORTED_KEYWORDS, '$schema'].some((name) => Object(schema)[name]) &&
    schema[PRESERVE_UNKNOWN] !== false &&
    !Array.isArray(schema.items) &&
    listSubschemas([schema, '']).every(([child]) => isConvertible(child));
  if (!isConvertible(root)) {
    const errors =
      keywordErrors.length + rootErrors.length > 0
        ? rootErrors
        : [invalidValue(field, '', "OpenAPIV3Schema 'schema' is not supported")];
    return { errors, keywordErrors, isStructural: false };
  }
  const toText = (cause: StatusCause) => `${cause.field}: ${cause.message}`;
  const structuralErrors = validateStructure([root, field], 'at the root').toSorted((a, b) =>
    toText(a) < toText(b) ? -1 : 1,
  );
  return {
    errors: [...rootErrors, ...structuralErrors],
    keywordErrors,
    isStructural: structuralErrors.length === 0,
  };
}

/** A schema and all the schemas inside it. */
export function listSchemas(located: Located): Located[] {
  return [located, ...listSubschemas(located).flatMap(listSchemas)];
}

const RESOURCE_FIELD_TYPES = Object.entries({
  apiVersion: 'string',
  kind: 'string',
  metadata: 'object',
});

function validateRootDefaults([{ properties }, at]: Located): FieldErrors {
  return RESOURCE_FIELD_TYPES.flatMap(([name]) =>
    listSchemas([properties?.[name] ?? {}, `${at}.properties[${name}]`])
      .filter(([schema]) => schema.default != null)
      .map(([, field]) =>
        forbiddenField(`${field}.default`, `must not be set in top-level ${name}`),
      ),
  );
}

function validateResourceFields([{ properties = {} }, at]: Located, isRoot: boolean): FieldErrors {
  const {
    type: _type,
    default: _default,
    properties: fields = {},
    ...others
  } = properties.metadata ?? {};
  const restrictsMetadata =
    Object.keys(others).length > 0 ||
    Object.keys(fields).some((name) => name !== 'name' && name !== 'generateName');
  return [
    ...RESOURCE_FIELD_TYPES.flatMap(([name, type]) =>
      errorsIf(
        properties[name] && properties[name].type !== type,
        invalidValue(
          `${at}.properties[${name}].type`,
          properties[name]?.type ?? '',
          `must be ${type}`,
        ),
      ),
    ),
    ...errorsIf(
      isRoot && restrictsMetadata,
      forbiddenField(
        `${at}.properties[metadata]`,
        'must not specify anything other than name and generateName, but metadata is implicitly specified',
      ),
    ),
  ];
}

function listProperties([{ properties = {} }, field]: Located): Located[] {
  return Object.entries(properties).map(([name, child]) => [child, `${field}.properties[${name}]`]);
}

/** The schemas of a value's fields and items. */
function listChildren([schema, field]: Located): Located[] {
  const { items, additionalProperties: additional } = schema;
  const children = listProperties([schema, field]);
  if (typeof additional === 'object')
    children.unshift([additional, `${field}.additionalProperties`]);
  return items ? [...children, [items, `${field}.items`]] : children;
}

/** The schemas that restrict the same value. */
function listJunctors([schema, field]: Located): Located[] {
  const lists = (['allOf', 'oneOf', 'anyOf'] as const).flatMap((name) =>
    (schema[name] ?? []).map((child, i): Located => [child, `${field}.${name}[${i}]`]),
  );
  return schema.not ? [[schema.not, `${field}.not`], ...lists] : lists;
}

function listSubschemas(located: Located): Located[] {
  const [{ definitions = {} }, field] = located;
  return [
    ...listChildren(located),
    ...listJunctors(located),
    ...Object.entries(definitions).map(
      ([name, child]): Located => [child, `${field}.definitions[${name}]`],
    ),
  ];
}

function validateKeywords([schema, at]: Located): FieldErrors {
  return [
    ...UNSUPPORTED_KEYWORDS.filter((name) => name in schema).map((name) =>
      forbiddenField(`${at}.${name}`, `${name} is not supported`),
    ),
    ...validateEnum(`${at}.type`, schema.type || undefined, SCHEMA_TYPES),
    ...errorsIf(
      schema.type === 'null',
      forbiddenField(`${at}.type`, 'type cannot be set to null, use nullable as an alternative'),
    ),
    ...errorsIf(
      Array.isArray(schema.items),
      forbiddenField(`${at}.items`, 'items must be a schema object and not an array'),
    ),
    ...errorsIf(
      schema.uniqueItems,
      forbiddenField(
        `${at}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    ),
    ...errorsIf(
      schema.properties !== undefined && (schema.additionalProperties ?? true) !== true,
      forbiddenField(
        `${at}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      ),
    ),
    ...listSubschemas([schema, at]).flatMap(validateKeywords),
    ...errorsIf(
      schema[PRESERVE_UNKNOWN] === false,
      invalidValue(`${at}.${PRESERVE_UNKNOWN}`, false, 'must be true or undefined'),
    ),
    ...validateTopology(schema, at),
  ];
}

function validateStructure(located: Located, location: string): FieldErrors {
  const [schema, at] = located;
  const { type, items, properties } = schema;
  const isRoot = location === 'at the root';
  return [
    ...errorsIf(type === 'array' && !items, required(`${at}.items`, 'must be specified')),
    ...listChildren(located).flatMap((child) =>
      validateStructure(
        child,
        `for specified ${child[0] === items ? 'array items' : 'object fields'}`,
      ),
    ),
    ...errorsIf(
      schema.additionalProperties !== undefined && (isRoot || schema[EMBEDDED]),
      forbiddenField(
        `${at}.additionalProperties`,
        isRoot ? 'must not be used at the root' : `must not be used if ${EMBEDDED} is set`,
      ),
    ),
    ...([PRESERVE_UNKNOWN, EMBEDDED] as const)
      .filter((name) => schema[INT_OR_STRING] && schema[name])
      .map((name) =>
        invalidValue(`${at}.${name}`, true, `must be false if ${INT_OR_STRING} is true`),
      ),
    ...validatePattern(located),
    ...listJunctors([withoutIntOrString(schema), at]).flatMap((junctor) => [
      ...validateNested(junctor),
      ...(isRoot ? validateCompleteness(junctor, located) : NO_ERRORS),
    ]),
    ...(isRoot || schema[EMBEDDED] ? validateResourceFields(located, isRoot) : NO_ERRORS),
    ...(schema[EMBEDDED]
      ? validateTypeFor(schema, at, 'object', `${EMBEDDED} is true`)
      : errorsIf(
          !type && !schema[INT_OR_STRING] && !schema[PRESERVE_UNKNOWN],
          required(`${at}.type`, `must not be empty ${location}`),
        )),
    ...errorsIf(
      isRoot && type && type !== 'object',
      invalidValue(`${at}.type`, type, 'must be object at the root'),
    ),
    ...errorsIf(
      schema[EMBEDDED] && !properties && !schema[PRESERVE_UNKNOWN],
      required(
        `${at}.properties`,
        `must not be empty if ${EMBEDDED} is true without ${PRESERVE_UNKNOWN}`,
      ),
    ),
  ];
}

/** These two ways to spell out an int-or-string may name types. */
function withoutIntOrString(schema: CrdSchema): CrdSchema {
  const omit = (holder: CrdSchema): CrdSchema =>
    isSameJson(holder.anyOf, [{ type: 'integer' }, { type: 'string' }])
      ? { ...holder, anyOf: [] }
      : holder;
  const allOf = (schema.allOf ?? []).map((item, i) => (i === 0 ? omit(item) : item));
  return { ...omit(schema), allOf };
}

function validatePattern([schema, at]: Located): FieldErrors {
  const error = compilePattern(schema);
  return typeof error === 'string'
    ? [
        invalidValue(
          `${at}.pattern`,
          schema.pattern,
          `must be a valid regular expression, but isn't: ${error}`,
        ),
      ]
    : NO_ERRORS;
}

/** What the keywords that describe a value must be inside `allOf` and its like. */
const NESTED_KEYWORDS = {
  empty: 'type title description x-kubernetes-list-map-keys x-kubernetes-validations',
  undefined: 'additionalProperties default x-kubernetes-list-type x-kubernetes-map-type',
  false: `nullable ${PRESERVE_UNKNOWN} ${EMBEDDED} ${INT_OR_STRING}`,
};

function validateNested(located: Located): FieldErrors {
  const [schema, at] = located;
  const { additionalProperties: _, ...rest } = schema;
  return [
    ...validatePattern(located),
    ...[...listChildren([rest, at]), ...listJunctors(located)].flatMap(validateNested),
    ...errorsIf(
      schema.properties?.metadata,
      forbiddenField(`${at}.properties[metadata]`, 'must not be specified in a nested context'),
    ),
    ...Object.entries(NESTED_KEYWORDS).flatMap(([zero, names]) =>
      names
        .split(' ')
        .filter((name) => name in schema)
        .map((name) => forbiddenField(`${at}.${name}`, `must be ${zero} to be structural`)),
    ),
  ];
}

/** Every field and item that a junctor names must be declared outside it too. */
function validateCompleteness(
  located: Located,
  [outer, outerField]: readonly [CrdSchema | undefined, string],
): FieldErrors {
  const [{ items, properties = {} }, at] = located;
  if (outer === undefined) return [required(outerField, `because it is defined in ${at}`)];
  const { additionalProperties: additional } = outer;
  return [
    ...listJunctors(located).flatMap((child) => validateCompleteness(child, [outer, outerField])),
    ...(items
      ? validateCompleteness([items, `${at}.items`], [outer.items, `${outerField}.items`])
      : NO_ERRORS),
    ...Object.entries(properties).flatMap(([name, child]) =>
      validateCompleteness(
        [child, `${at}.properties[${name}]`],
        typeof additional === 'object'
          ? [additional, `${outerField}.additionalProperties`]
          : [outer.properties?.[name], `${outerField}.properties[${name}]`],
      ),
    ),
  ];
}

export function hasDefaults(schema: CrdSchema): boolean {
  return 'default' in schema || listSubschemas([schema, '']).some(([child]) => hasDefaults(child));
}

/** The fields of Go's internal JSONSchemaProps. `=s` marks a string, and `=b` a boolean. */
const GO_FIELDS =
  `ID=s Schema=s Ref Description=s Type=s Nullable=b Format=s Title=s Default Maximum
  ExclusiveMaximum=b Minimum ExclusiveMinimum=b MaxLength MinLength Pattern=s MaxItems MinItems
  UniqueItems=b MultipleOf Enum MaxProperties MinProperties Required Items AllOf OneOf AnyOf Not
  Properties AdditionalProperties PatternProperties Dependencies AdditionalItems Definitions
  ExternalDocs Example XPreserveUnknownFields XEmbeddedResource=b XIntOrString=b XListMapKeys
  XListType XMapType XValidations`
    .split(/\s+/)
    .map((text) => text.split('=') as [string, string?]);
const ALLOWED_AT_ROOT =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';

/** With a status subresource, the root may not restrict spec and status together. */
function validateRootWithStatus(schema: CrdSchema, field: string): FieldErrors {
  const condition = 'at the root of the schema if the status subresource is enabled';
  const shown = toGoSchema(schema);
  const [first] =
    GO_FIELDS.find(([name, zero]) =>
      name === 'Type'
        ? (schema.type ?? 'object') !== 'object'
        : (zero ? shown[name] : shown[name] !== null) && !ALLOWED_AT_ROOT.split(' ').includes(name),
    ) ?? [];
  if (first === undefined) return NO_ERRORS;
  return first === 'Type'
    ? [
        invalidValue(
          `${field}.type`,
          schema.type,
          `only "object" is allowed as the type ${condition}`,
        ),
      ]
    : [invalidValue(field, shown, `only [${ALLOWED_AT_ROOT}] fields are allowed ${condition}`)];
}

function toGoSchema(schema: CrdSchema): Readonly<Record<string, unknown>> {
  const byName = new Map(
    Object.entries(withEmptyFields(schema)).map(([name, value]) => [
      name.replace(/kubernetes|[-$]/g, '').toLowerCase(),
      value,
    ]),
  );
  return Object.fromEntries(
    GO_FIELDS.map(([name, zero]) => {
      const value = byName.get(name.toLowerCase());
      if (value === undefined) return [name, zero === 's' ? '' : zero === 'b' ? false : null];
      return [name, toGoField(name, value)];
    }),
  );
}

function toGoField(name: string, value: unknown): unknown {
  const schema = value as CrdSchema;
  if (name === 'ExternalDocs') {
    const { description = '', url = '' } = Object(value);
    return { Description: description, URL: url };
  }
  if (name === 'Not') return toGoSchema(schema);
  if (name === 'Items') return { Schema: toGoSchema(schema), JSONSchemas: null };
  if (/^(All|One|Any)Of$/.test(name)) return (value as CrdSchema[]).map(toGoSchema);
  if (name.startsWith('Additional'))
    return { Allows: value !== false, Schema: value instanceof Object ? toGoSchema(schema) : null };
  if (!/^(Properties|PatternProperties|Definitions)$/.test(name)) return value;
  const entries = Object.entries(sortKeys(value as Record<string, CrdSchema>));
  return Object.fromEntries(entries.map(([key, child]) => [key, toGoSchema(child)]));
}
