import { canonicalJson } from '../../../src/kernel/json';
import type { CaseFailure } from './types';

/** Compares by canonical JSON, so the order of fields does not matter; null = equal. */
export function differExactly(
  message: string,
  expected: unknown,
  actual: unknown,
): CaseFailure | null {
  return canonicalJson(expected) === canonicalJson(actual) ? null : { message, expected, actual };
}

/** The same, but a field that is empty is as good as one that is absent: Go writes either. */
export function differ(message: string, expected: unknown, actual: unknown): CaseFailure | null {
  return differExactly(message, without(expected, isEmpty), without(actual, isEmpty));
}

const isEmpty = (value: unknown) =>
  value === '' || value === undefined || (Array.isArray(value) && value.length === 0);

/** What protobuf would send of it: there zero and false are absent too. */
export function asSent(value: unknown): unknown {
  return without(value, (field) => !field || isEmpty(field));
}

function without(value: unknown, isAbsent: (field: unknown) => boolean): unknown {
  if (Array.isArray(value)) return value.map((one) => without(one, isAbsent));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, field]) => !isAbsent(field));
  return Object.fromEntries(fields.map(([name, field]) => [name, without(field, isAbsent)]));
}
