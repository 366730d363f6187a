/**
 * Bash's arrays, stored among the other variables: element 0 of `a` is `a` itself, as in Bash,
 * element 1 is `a[1]`, and `a[` marks an associative array.
 */

import { ShellError } from './limits';
import type { Dialect } from './syntax';

export interface Variables {
  readonly dialect: Dialect;
  get(name: string): string | undefined;
  set(name: string, value: string | null): void;
  /** The stored names that belong to a variable. */
  listNames(name: string): string[];
}

export const getElementName = (name: string, key: string | number | bigint): string =>
  `${key}` === '0' ? name : `${name}[${key}]`;
export const getMarkerName = (name: string): string => `${name}[`;
export const isAssociative = (variables: Variables, name: string): boolean =>
  variables.get(getMarkerName(name)) !== undefined;

export function listStoredNames(stored: object, name: string): string[] {
  return Object.keys(stored).filter((other) => other === name || other.startsWith(`${name}[`));
}

/** In Bash's order. */
export function listKeys(variables: Variables, name: string): string[] {
  const keys = variables
    .listNames(name)
    .filter((other) => other !== getMarkerName(name))
    .map((other) => (other === name ? '0' : other.slice(name.length + 1, -1)));
  const getRank = isAssociative(variables, name) ? getBucket : Number;
  return keys.reverse().sort((a, b) => getRank(a) - getRank(b));
}

/** Bash's hashlib.c: FNV-1, with 1,024 buckets for an associative array. */
function getBucket(key: string): number {
  return (
    [...key].reduce(
      (hash, char) => Math.imul(hash, 16_777_619) ^ char.charCodeAt(0),
      2_166_136_261,
    ) & 1_023
  );
}

export function getNextIndex(variables: Variables, name: string): number {
  return Number(listKeys(variables, name).at(-1) ?? -1) + 1;
}

/** A negative index counts from the end. */
export function resolveIndex(variables: Variables, name: string, index: bigint): string {
  const position = Number(index) + (index < 0n ? getNextIndex(variables, name) : 0);
  if (position < 0) throw new ShellError(`${name}: bad array subscript`);
  return `${position}`;
}

export function setElements(variables: Variables, name: string, values: readonly string[]): void {
  for (const key of listKeys(variables, name)) variables.set(getElementName(name, key), null);
  for (const [i, value] of values.entries()) variables.set(getElementName(name, i), value);
}
