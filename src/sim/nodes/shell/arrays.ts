/**
 * Implements Bash's arrays on top of the shell's flat map of variables. Element 0 of array `a` is
 * stored under the name `a`, as in Bash, and element 1 under `a[1]`. An entry named `a[` marks the
 * array as associative.
 */

import { ShellError } from './limits';
import type { Dialect } from './syntax';

/** Access to a shell's variables by their stored names. */
export interface Variables {
  readonly dialect: Dialect;
  get(name: string): string | undefined;
  /** A value of null unsets the variable. */
  set(name: string, value: string | null): void;
  /**
   * Returns the stored names of a variable's elements and of its marker, such as `a` and `a[1]`.
   */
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

/** An array's keys in Bash's order: by index, or by hash bucket if it is associative. */
export function listKeys(variables: Variables, name: string): string[] {
  const keys = variables
    .listNames(name)
    .filter((stored) => stored !== getMarkerName(name))
    .map((stored) => (stored === name ? '0' : stored.slice(`${name}[`.length, -1)));
  const getRank = isAssociative(variables, name) ? getBucket : Number;
  // Within one bucket, the newest key comes first.
  return keys.reverse().sort((a, b) => getRank(a) - getRank(b));
}

const FNV_OFFSET_BASIS = 2_166_136_261;
const FNV_PRIME = 16_777_619;
const BUCKET_COUNT = 1_024;

/** The bucket of a key in Bash's hash table, which uses FNV-1 (hashlib.c). */
function getBucket(key: string): number {
  let hash = FNV_OFFSET_BASIS;
  for (const char of key) hash = Math.imul(hash, FNV_PRIME) ^ char.charCodeAt(0);
  return hash & (BUCKET_COUNT - 1);
}

export function getNextIndex(variables: Variables, name: string): number {
  return Number(listKeys(variables, name).at(-1) ?? -1) + 1;
}

/** Returns the key of the element at `index`. A negative index counts from the array's end. */
export function resolveIndex(variables: Variables, name: string, index: bigint): string {
  const position = Number(index) + (index < 0n ? getNextIndex(variables, name) : 0);
  if (position < 0) throw new ShellError(`${name}: bad array subscript`);
  return `${position}`;
}

export function setElements(variables: Variables, name: string, values: readonly string[]): void {
  for (const key of listKeys(variables, name)) variables.set(getElementName(name, key), null);
  for (const [i, value] of values.entries()) variables.set(getElementName(name, i), value);
}
