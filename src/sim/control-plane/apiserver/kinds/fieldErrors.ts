/**
 * Field validation errors in the API server's wording (apimachinery
 * util/validation/field/errors.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import { formatGoFloat, quoteGoString } from '../../../base/text/goFormat';
import { formatCount } from '../../../base/text/plural';
import type { StatusCause } from '../../../kube/api/types';
import { formatGoStructJson, toInternal } from './goValues';

export type FieldErrors = readonly StatusCause[];
export const NO_ERRORS: FieldErrors = [];

/** Returns the errors only if the condition is truthy. */
export function errorsIf(condition: unknown, ...causes: FieldErrors): FieldErrors {
  return condition ? causes : NO_ERRORS;
}

/** Validates each item of a list, with paths such as `field[0]`. */
export function validateEach<T>(
  list: readonly T[] | undefined,
  field: string,
  rule: (item: T, field: string, position: number) => FieldErrors,
): FieldErrors {
  return list?.flatMap((item, i) => rule(item, `${field}[${i}]`, i)) ?? NO_ERRORS;
}

/** Validates each entry of a map, with paths such as `field[key]`. */
export function validateEntries<T>(
  map: Readonly<Record<string, T>> | undefined,
  field: string,
  rule: (key: string, value: T, field: string) => FieldErrors,
): FieldErrors {
  if (map === undefined) return NO_ERRORS;
  return Object.entries(map).flatMap(([key, value]) => rule(key, value, `${field}[${key}]`));
}

/** Reports those of the space-separated fields that are missing or empty. */
export function requireFields(owner: object, field: string, names: string): FieldErrors {
  return names
    .split(' ')
    .filter((name) => !Object(owner)[name]?.length)
    .map((name) => required(`${field}.${name}`));
}

/** Reports those of the space-separated fields that are set. */
export function forbidFields(
  owner: object,
  field: string,
  names: string,
  detail: string,
): FieldErrors {
  return names
    .split(' ')
    .filter((name) => Object(owner)[name] !== undefined)
    .map((name) => forbiddenField(`${field}.${name}`, detail));
}

export function notFound(field: string, value: unknown, detail = ''): StatusCause {
  return createCause(
    'FieldValueNotFound',
    field,
    appendDetail(`Not found: ${formatValue(value)}`, detail),
  );
}

/** An "Invalid value" error that leaves the value out (field.OmitValueType). */
export function invalidField(field: string, detail: string): StatusCause {
  return createCause('FieldValueInvalid', field, `Invalid value: ${detail}`);
}

export function tooLongError(field: string, max: number): StatusCause {
  return createCause(
    'FieldValueTooLong',
    field,
    `Too long: may not be more than ${formatCount(max, 'byte')}`,
  );
}

export function validateMaxItems(
  field: string,
  { length }: readonly unknown[],
  max: number,
): FieldErrors {
  return errorsIf(
    length > max,
    createCause(
      'FieldValueTooMany',
      field,
      `Too many: ${length}: must have at most ${formatCount(max, 'item')}`,
    ),
  );
}

export function required(field: string, detail = ''): StatusCause {
  return createCause('FieldValueRequired', field, appendDetail('Required value', detail));
}

export function invalidValue(field: string, value: unknown, detail: string): StatusCause {
  return createCause(
    'FieldValueInvalid',
    field,
    appendDetail(`Invalid value: ${formatValue(value)}`, detail),
  );
}

export function duplicate(field: string, value: unknown, detail = ''): StatusCause {
  return createCause(
    'FieldValueDuplicate',
    field,
    appendDetail(`Duplicate value: ${formatValue(value)}`, detail),
  );
}

export function forbiddenField(field: string, detail: string): StatusCause {
  return createCause('FieldValueForbidden', field, appendDetail('Forbidden', detail));
}

/** `supported` must be in the order in which the real server lists the values. */
export function unsupported(
  field: string,
  value: unknown,
  supported: readonly string[],
): StatusCause {
  const supportedList = supported.map((option) => JSON.stringify(option)).join(', ');
  return createCause(
    'FieldValueNotSupported',
    field,
    `Unsupported value: ${formatValue(value)}: supported values: ${supportedList}`,
  );
}

/** Requires one of the supported values, unless the value is undefined. */
export function validateEnum(
  field: string,
  value: unknown,
  supported: readonly string[],
): FieldErrors {
  return value === undefined || supported.includes(value as string)
    ? NO_ERRORS
    : [unsupported(field, value, supported)];
}

/** Like `validateEnum`, but reports an empty value as missing. */
export function validateRequiredEnum(
  field: string,
  value: string | undefined,
  supported: readonly string[],
): FieldErrors {
  return value === '' ? [required(field)] : validateEnum(field, value, supported);
}

export function validateRange(
  field: string,
  value: number | undefined,
  min: number,
  max: number,
): FieldErrors {
  return value !== undefined && (value < min || value > max)
    ? [invalidValue(field, value, `must be between ${min} and ${max}, inclusive`)]
    : NO_ERRORS;
}

/** Matches ValidateNonnegativeField (apimachinery api/validation). */
export function validateNonNegative(field: string, value: number | undefined): FieldErrors {
  return value !== undefined && value < 0
    ? [invalidValue(field, value, 'must be greater than or equal to 0')]
    : NO_ERRORS;
}

/** Matches ValidateImmutableField. `type` is the name of a struct in internalTypes.json. */
export function validateImmutable(
  field: string,
  value: unknown,
  before: unknown,
  type?: string,
): FieldErrors {
  if (isSameJson(value, before)) return NO_ERRORS;
  return [invalidValue(field, type ? toInternal(type, value) : value, 'field is immutable')];
}

function createCause(reason: string, field: string, message: string): StatusCause {
  return { reason, message, field };
}

function appendDetail(message: string, detail: string): string {
  return detail === '' ? message : `${message}: ${detail}`;
}

/** Since 1.34, values other than strings are also printed as JSON. */
function formatValue(value: unknown): string {
  if (typeof value === 'number' && !Number.isInteger(value)) return formatGoFloat(value);
  return typeof value === 'string' ? quoteGoString(value) : formatGoStructJson(value ?? null);
}
