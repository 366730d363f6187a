/** Comparisons of expected and actual values, shared by the conformance drivers. */

import { canonicalJson } from '../../../src/sim/base/kernel/json';
import type { CaseFailure } from './types';

/**
 * Compares by canonical JSON, so field order does not matter. Returns null if the values are equal.
 */
export function compareExactly(
  message: string,
  expected: unknown,
  actual: unknown,
): CaseFailure | null {
  return canonicalJson(expected) === canonicalJson(actual) ? null : { message, expected, actual };
}

/** Like `compareExactly`, but treats an empty field as absent, because Go may write either. */
export function compareLoosely(
  message: string,
  expected: unknown,
  actual: unknown,
): CaseFailure | null {
  return compareExactly(message, omitFields(expected, isEmpty), omitFields(actual, isEmpty));
}

const isEmpty = (value: unknown) =>
  value === '' || value === undefined || (Array.isArray(value) && value.length === 0);

/** Omits the fields that protobuf would not send: empty values, zero and false. */
export function omitZeroValues(value: unknown): unknown {
  return omitFields(value, (field) => !field || isEmpty(field));
}

function omitFields(value: unknown, isAbsent: (field: unknown) => boolean): unknown {
  if (Array.isArray(value)) return value.map((item) => omitFields(item, isAbsent));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, field]) => !isAbsent(field));
  return Object.fromEntries(fields.map(([name, field]) => [name, omitFields(field, isAbsent)]));
}

/** Follows a dotted path. A key may itself contain dots, as an annotation's does. */
export function getPath(value: unknown, path: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  const fields = value as Readonly<Record<string, unknown>>;
  if (path in fields) return fields[path];
  const key = Object.keys(value).find((name) => path.startsWith(`${name}.`));
  return key === undefined ? undefined : getPath(fields[key], path.slice(key.length + 1));
}
