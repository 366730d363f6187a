import { isSameJson } from '../../../kernel/json';
import type { StatusCause } from '../../../kube/types';

/** What is wrong with a field, in the API server's own words (apimachinery util/validation/field/errors.go). */

export type Causes = readonly StatusCause[];
export const FINE: Causes = [];

/** Causes where something is the case. */
export function when(isSo: unknown, ...causes: Causes): Causes {
  return isSo ? causes : FINE;
}

/** What a rule says of each item of a list, at `field[0]` and so on. */
export function each<T>(
  list: readonly T[] | undefined,
  field: string,
  rule: (item: T, field: string, position: number) => Causes,
): Causes {
  return list?.flatMap((item, i) => rule(item, `${field}[${i}]`, i)) ?? FINE;
}

export function overlong(field: string, most: number): StatusCause {
  return cause(
    'FieldValueTooLong',
    field,
    `Too long: may not be more than ${most} byte${most === 1 ? '' : 's'}`,
  );
}

export function overfull(field: string, { length }: readonly unknown[], most: number): Causes {
  return when(
    length > most,
    cause(
      'FieldValueTooMany',
      field,
      `Too many: ${length}: must have at most ${most} item${most === 1 ? '' : 's'}`,
    ),
  );
}

export function required(field: string, detail = ''): StatusCause {
  return cause('FieldValueRequired', field, detailed('Required value', detail));
}

export function invalidValue(field: string, value: unknown, detail: string): StatusCause {
  return cause('FieldValueInvalid', field, detailed(`Invalid value: ${shown(value)}`, detail));
}

export function duplicate(field: string, value: unknown): StatusCause {
  return cause('FieldValueDuplicate', field, `Duplicate value: ${shown(value)}`);
}

export function forbiddenField(field: string, detail: string): StatusCause {
  return cause('FieldValueForbidden', field, detailed('Forbidden', detail));
}

/** `supported` in the order in which the server names them. */
export function unsupported(
  field: string,
  value: unknown,
  supported: readonly string[],
): StatusCause {
  const known = supported.map((one) => JSON.stringify(one)).join(', ');
  return cause(
    'FieldValueNotSupported',
    field,
    `Unsupported value: ${shown(value)}: supported values: ${known}`,
  );
}

/** One of a few values, where there is one at all. */
export function oneOf(field: string, value: unknown, supported: readonly string[]): Causes {
  return value === undefined || supported.includes(value as string)
    ? FINE
    : [unsupported(field, value, supported)];
}

/** Zero or more (apimachinery api/validation, ValidateNonnegativeField). */
export function atLeastZero(field: string, value: number | undefined): Causes {
  return value !== undefined && value < 0
    ? [invalidValue(field, value, 'must be greater than or equal to 0')]
    : FINE;
}

/** ValidateImmutableField. */
export function unchanged(field: string, value: unknown, before: unknown): Causes {
  return isSameJson(value, before) ? FINE : [invalidValue(field, value, 'field is immutable')];
}

function cause(reason: string, field: string, message: string): StatusCause {
  return { reason, message, field };
}

function detailed(what: string, detail: string): string {
  return detail === '' ? what : `${what}: ${detail}`;
}

/** Since 1.34 whatever is no text is shown as JSON. */
function shown(value: unknown): string {
  return value === undefined ? 'null' : JSON.stringify(value);
}
