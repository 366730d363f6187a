/** Canonical JSON serialization, structural equality and merge patches. */

import { RecentMap } from './recentMap';

/**
 * Serializes with sorted keys, omitting undefined fields and functions, so that equal values give
 * equal text everywhere.
 */
export function canonicalJson(value: unknown): string {
  return write(value, null);
}

/** Returns a `canonicalJson` for the events of a trace. It writes each large, repeated value only once. */
export function createTraceSerializer(): (event: object) => string {
  const recent = new RecentMap<unknown, string>(500);
  return (event) => write(event, recent);
}

/**
 * Whether a value is large and likely to be in the next events too: a stored value on its way to each
 * etcd member, or an API object on its way to each watcher.
 */
export function isRepeatedInTraces(value: unknown): boolean {
  if (typeof value === 'string') return value.length > 200;
  return (
    typeof value === 'object' && (value as { metadata?: unknown } | null)?.metadata !== undefined
  );
}

/**
 * Reading a concatenated string makes the engine keep it in one piece, so a stored value would stop
 * sharing text with its other versions. Reading this copy leaves it as it is.
 */
export function copyIfText(value: unknown): unknown {
  return typeof value === 'string' ? ` ${value}`.slice(1) : value;
}

type RecentTexts = RecentMap<unknown, string> | null;

function write(value: unknown, recent: RecentTexts): string {
  if (recent !== null && isRepeatedInTraces(value))
    return recent.get(value) ?? recent.set(value, write(copyIfText(value), null));
  if (value === null || typeof value !== 'object') return stringifyScalar(value);
  // Whole worlds and traces pass through here, so intermediate arrays would dominate the cost.
  if (Array.isArray(value)) {
    let items = '[';
    for (let i = 0; i < value.length; i += 1)
      items += i === 0 ? write(value[i], recent) : `,${write(value[i], recent)}`;
    return `${items}]`;
  }
  if ('toJSON' in value && typeof value.toJSON === 'function') return write(value.toJSON(), recent);
  let fields = '';
  const values = Object.values(value);
  for (const { index, firstPrefix, laterPrefix } of getSortedFields(Object.keys(value))) {
    const field = values[index];
    if (field === undefined || typeof field === 'function') continue;
    fields += (fields === '' ? firstPrefix : laterPrefix) + write(field, recent);
  }
  return fields === '' ? '{}' : `${fields}}`;
}

/**
 * A field's index among the object's values, and the text that precedes its value as the first
 * field or a later one.
 */
interface FieldOrder {
  readonly index: number;
  readonly firstPrefix: string;
  readonly laterPrefix: string;
}

/** Many objects have the same keys, so the most recent sort orders are cached per first key. */
const keyOrderCache = new Map<string | undefined, { keys: string[]; fields: FieldOrder[] }[]>();
const CACHE_LIMITS = { firstKeys: 1_000, ordersPerKey: 32, keys: 64 };

function getSortedFields(keys: string[]): readonly FieldOrder[] {
  const cached = keyOrderCache.get(keys[0]) ?? [];
  for (const entry of cached) if (areSameKeys(entry.keys, keys)) return entry.fields;
  const fields = keys
    .map((key, at) => ({ key, at, name: `${JSON.stringify(key)}:` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ at, name }) => ({ index: at, firstPrefix: `{${name}`, laterPrefix: `,${name}` }));
  if (keyOrderCache.size >= CACHE_LIMITS.firstKeys) keyOrderCache.clear();
  if (keys.length <= CACHE_LIMITS.keys)
    keyOrderCache.set(keys[0], [...cached.slice(1 - CACHE_LIMITS.ordersPerKey), { keys, fields }]);
  return fields;
}

function areSameKeys(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = a.length - 1; i > 0; i -= 1) if (a[i] !== b[i]) return false;
  return a[0] === b[0];
}

/** Characters that JSON escapes or might escape, including surrogate halves. */
const NEEDS_ESCAPE_PATTERN = /[^ !#-[\]-\ud7ff]/;

function stringifyScalar(value: unknown): string {
  if (typeof value === 'string' && !NEEDS_ESCAPE_PATTERN.test(value)) return `"${value}"`;
  if (value === null || typeof value === 'boolean') return String(value);
  if (value === undefined) return 'null';
  // JSON has no infinity. A string keeps it distinct from null.
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : `"${value}"`;
  return JSON.stringify(value);
}

/** Compares JSON values structurally, ignoring field order and undefined fields. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return (
      Array.isArray(b) && a.length === b.length && a.every((item, i) => isSameJson(item, b[i]))
    );
  if (Array.isArray(b)) return false;
  const [x, y] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>];
  for (const name in x) if (!isSameJson(x[name], y[name])) return false;
  for (const name in y) if (y[name] !== undefined && x[name] === undefined) return false;
  return true;
}

/** Whether `JSON.stringify` would give two plain values the same text, so field order counts. */
export function isSameJsonText(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return (
      Array.isArray(b) && a.length === b.length && a.every((item, i) => isSameJsonText(item, b[i]))
    );
  if (Array.isArray(b)) return false;
  const x = a as Readonly<Record<string, unknown>>;
  const y = b as Readonly<Record<string, unknown>>;
  const names = Object.keys(y);
  let next = 0;
  for (const name in x) {
    const field = x[name];
    if (field === undefined) continue;
    while (next < names.length && y[names[next] as string] === undefined) next += 1;
    if (names[next] !== name || !isSameJsonText(field, y[name])) return false;
    next += 1;
  }
  return next === names.length || names.slice(next).every((name) => y[name] === undefined);
}

export type Fields = Readonly<Record<string, unknown>>;

export function isJsonObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export const EMPTY_FIELDS: Fields = {};

export function asFields(value: unknown): Fields {
  return isJsonObject(value) ? value : EMPTY_FIELDS;
}

export function omitKeys(value: unknown, keys: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(asFields(value)).filter(([key]) => !keys.includes(key)));
}

/** The fields keep their order in `value`. */
export function pickKeys(value: unknown, keys: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(asFields(value)).filter(([key]) => keys.includes(key)));
}

/** Reads a record whose keys a user chooses, and so may be `constructor`. */
export function getOwn<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

export function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** RFC 7386: null removes a field, maps merge, and everything else is replaced. */
export function applyMergePatch(before: unknown, patch: unknown): unknown {
  if (!isJsonObject(patch)) return patch;
  // A Map, because a key may be `__proto__`.
  const merged = new Map(Object.entries(asFields(before)));
  for (const [key, value] of Object.entries(patch))
    if (value === null) merged.delete(key);
    else merged.set(key, applyMergePatch(merged.get(key), value));
  return Object.fromEntries(merged);
}
