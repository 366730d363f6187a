/**
 * Field validation errors in the API server's wording (apimachinery
 * util/validation/field/errors.go).
 */

import { isSameJson } from '../../kernel/json';
import type { StatusCause } from '../../kube/types';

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

export function tooLongError(field: string, max: number): StatusCause {
  return createCause(
    'FieldValueTooLong',
    field,
    `Too long: may not be more than ${max} byte${max === 1 ? '' : 's'}`,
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
      `Too many: ${length}: must have at most ${max} item${max === 1 ? '' : 's'}`,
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

export function duplicate(field: string, value: unknown): StatusCause {
  return createCause('FieldValueDuplicate', field, `Duplicate value: ${formatValue(value)}`);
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

/** Matches ValidateNonnegativeField (apimachinery api/validation). */
export function validateNonNegative(field: string, value: number | undefined): FieldErrors {
  return value !== undefined && value < 0
    ? [invalidValue(field, value, 'must be greater than or equal to 0')]
    : NO_ERRORS;
}

/** Matches ValidateImmutableField. */
export function validateImmutable(field: string, value: unknown, before: unknown): FieldErrors {
  return isSameJson(value, before) ? NO_ERRORS : [invalidValue(field, value, 'field is immutable')];
}

function createCause(reason: string, field: string, message: string): StatusCause {
  return { reason, message, field };
}

function appendDetail(message: string, detail: string): string {
  return detail === '' ? message : `${message}: ${detail}`;
}

/** Since 1.34, values other than strings are also printed as JSON. */
function formatValue(value: unknown): string {
  return value === undefined ? 'null' : JSON.stringify(value);
}
