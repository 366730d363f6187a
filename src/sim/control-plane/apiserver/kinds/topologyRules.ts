/** Validates the list and map types in a CRD's schema (apiextensions-apiserver pkg/apis/apiextensions/validation). */

import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
} from './fieldErrors';
import type { CrdSchema } from './schemaRules';

export function validateTypeFor(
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
export function validateTopology(schema: CrdSchema, field: string): FieldErrors {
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
    ...(listType === 'map' ? validateMapItems(items, keys ?? [], field) : NO_ERRORS),
    ...(listType === 'set' && schema.type === 'array' && items
      ? validateSetItems(items, `${field}.items`)
      : NO_ERRORS),
    ...errorsIf(
      items?.nullable && (listType === 'set' || listType === 'map'),
      forbiddenField(
        `${field}.items.nullable`,
        `cannot be nullable when x-kubernetes-list-type is ${listType}`,
      ),
    ),
  ];
}

function validateSetItems(items: CrdSchema, field: string): FieldErrors {
  const { type, 'x-kubernetes-list-type': listType, 'x-kubernetes-map-type': mapType } = items;
  return errorsIf(
    type === 'array'
      ? (listType ?? 'atomic') !== 'atomic'
      : type === 'object' && mapType !== 'atomic',
    invalidValue(
      `${field}.x-kubernetes-${type === 'array' ? 'list' : 'map'}-type`,
      listType,
      'must be atomic as item of a list with x-kubernetes-list-type=set',
    ),
  );
}

function validateMapItems(
  items: CrdSchema | undefined,
  keys: readonly string[],
  field: string,
): FieldErrors {
  const condition = 'x-kubernetes-list-type is map';
  if (!items) return [required(`${field}.items`, `must have a schema if ${condition}`)];
  if (items.type !== 'object')
    return [
      invalidValue(
        `${field}.items.type`,
        items.type ?? '',
        `must be object if parent array's ${condition}`,
      ),
    ];
  const invalidKeys = (detail: string) =>
    invalidValue(`${field}.x-kubernetes-list-map-keys`, keys, detail);
  const reason = 'this property is in x-kubernetes-list-map-keys, so it';
  return keys.flatMap((key, i) => {
    const [property, at] = [items.properties?.[key], `${field}.items.properties[${key}]`];
    return [
      ...errorsIf(!property, invalidKeys('entries must all be names of item properties')),
      ...errorsIf(
        property?.type === 'array' || property?.type === 'object',
        invalidValue(
          `${at}.type`,
          items.type,
          `must be a scalar type if parent array's ${condition}`,
        ),
      ),
      ...errorsIf(keys.indexOf(key) < i, invalidKeys('must not contain duplicate entries')),
      ...errorsIf(
        property && property.default == null && !items.required?.includes(key),
        required(`${at}.default`, `${reason} must have a default or be a required property`),
      ),
      ...errorsIf(
        property?.nullable,
        forbiddenField(`${at}.nullable`, `${reason} cannot be nullable`),
      ),
    ];
  });
}
