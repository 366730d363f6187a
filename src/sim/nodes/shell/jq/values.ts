/**
 * Helpers for jq's values: indexing with jq's error messages, and measuring sizes in order to limit
 * a filter's memory.
 */

import type { Value } from '@gabrielbryk/jq-ts';
import { LimitError } from '../limits';

/** A runtime error of a filter, which jq's `try` can catch. */
export class FilterError {
  constructor(readonly value: Value) {}
}

export const isObject = (value: Value): value is Record<string, Value> =>
  getType(value) === 'object';
export const isTruthy = (value: Value): boolean => value !== null && value !== false;

export function getType(value: Value): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

const MAX_DESCRIBED_CHARS = 29;

/** A value as jq's errors show it: its type, and its JSON with the middle cut out if it is long. */
export function describeValue(value: Value): string {
  const json = JSON.stringify(value);
  const ending = `...${json.at(-1)}`;
  const isLong = json.length > MAX_DESCRIBED_CHARS;
  const shown = isLong ? json.slice(0, MAX_DESCRIBED_CHARS - ending.length) + ending : json;
  return `${getType(value)} (${shown})`;
}

/** Returns `value[key]`. For a slice, `key` is `{start, end}`, as in jq's paths. */
export function getIndex(value: Value, key: Value): Value {
  if (value === null) return null;
  if (isObject(value) && typeof key === 'string')
    return Object.hasOwn(value, key) ? (value[key] ?? null) : null;
  if (Array.isArray(value) && typeof key === 'number') return value.at(key) ?? null;
  if (isObject(key) && (Array.isArray(value) || typeof value === 'string')) {
    const part = [...value].slice(Number(key.start), Math.ceil(Number(key.end ?? Infinity)));
    return typeof value === 'string' ? part.join('') : part;
  }
  throw new FilterError(`Cannot index ${getType(value)} with ${describeValue(key)}`);
}

export function listKeys(value: Value): Value[] {
  if (Array.isArray(value)) return [...value.keys()];
  if (isObject(value)) return Object.keys(value);
  throw new FilterError(`Cannot iterate over ${describeValue(value)}`);
}

const MAX_SIZE = 4_194_304;
const MAX_DEPTH = 200;

export function checkSize(size: number, depth = 0): void {
  if (size > MAX_SIZE || depth > MAX_DEPTH) throw new LimitError('a value of this size in jq');
}

interface Extent {
  /** About the length of the value as JSON. */
  readonly size: number;
  readonly depth: number;
}

/** Caches the results of `measure`, which is safe because values are immutable. */
const extents = new WeakMap<object, Extent>();

/** The size that is assumed for a number, a boolean or null. */
const SCALAR_SIZE = 8;
/** Two quotes or two brackets. */
const DELIMITERS_SIZE = 2;

/**
 * Returns a value's approximate size and its depth, and throws if either exceeds its limit. `level`
 * is the current depth of the recursion.
 */
export function measure(value: Value, level = 0): Extent {
  checkSize(typeof value === 'string' ? value.length : 0, level);
  if (typeof value === 'string') return { size: value.length + DELIMITERS_SIZE, depth: 0 };
  if (typeof value !== 'object' || value === null) return { size: SCALAR_SIZE, depth: 0 };
  const known = extents.get(value);
  if (known !== undefined) return known;
  const keysSize = Array.isArray(value) ? 0 : Object.keys(value).join('":,').length;
  let size = DELIMITERS_SIZE + keysSize;
  let depth = 0;
  for (const item of Object.values(value)) {
    const inner = measure(item, level + 1);
    size += inner.size;
    depth = Math.max(depth, inner.depth + 1);
  }
  checkSize(size, depth);
  extents.set(value, { size, depth });
  return { size, depth };
}
