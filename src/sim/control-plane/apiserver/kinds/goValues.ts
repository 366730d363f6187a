/**
 * Values as validation errors print them: as the JSON of the server's internal structs, which have
 * Go's field names and omit nothing.
 *
 * Simplified: Errors print rare parts of Go values as they were sent, and some empty lists as
 * `null`. YAML errors are not in Go's wording.
 */

import type { Fields } from '../../../base/kernel/json';
import table from '../internalTypes.json' with { type: 'json' };
import { formatUnifiedDiff } from './unifiedDiff';

/**
 * A struct is a list of fields. `?` marks one that is omitted when empty, `:T` a struct, `*T` a
 * pointer to structs or a list of them, and `=x` the zero value of a scalar.
 */
const INTERNAL_TYPES: Readonly<Record<string, string>> = table;
const FIELD_PATTERN = /^(\w+)(\??)([:*=]?)(.*)$/;
/** The JSON names that are not just the Go name in another case. */
const JSON_NAMES: Readonly<Record<string, string>> = {
  CephMonitors: 'monitors',
  DataDiskURI: 'diskURI',
  DiscoveryCHAPAuth: 'chapAuthDiscovery',
  EndpointsName: 'endpoints',
  RadosUser: 'user',
  RBDImage: 'image',
  RBDPool: 'pool',
  SessionCHAPAuth: 'chapAuthSession',
};
const ZERO_VALUES: Fields = { s: '', i: 0, b: false, q: '0' };

/**
 * The key under which a struct holds the lists and maps that were sent empty. Decoding drops them,
 * but Go prints them as `[]` and `{}` rather than `null`.
 */
const SENT_EMPTY = Symbol('sent empty');

/** Feature gates that are off build these lists again, so they are nil whenever they are empty. */
const REBUILT_LISTS = ['volumes', 'volumeMounts', 'restartPolicyRules'];

/** Returns a decoded value that knows what was empty in `sent`; the same value if nothing was. */
export function markEmptyFields<T>(value: T, sent: unknown): T {
  if (!(value instanceof Object && sent instanceof Object)) return value;
  const fields = value as Fields;
  const marked = Object.entries(fields).map(
    ([name, item]) => [name, markEmptyFields(item, Object(sent)[name])] as const,
  );
  const isSame = marked.every(([name, item]) => item === fields[name]);
  if (Array.isArray(value)) return isSame ? value : (marked.map(([, item]) => item) as T);
  const empty = Object.entries(sent).filter(
    ([name, item]) =>
      item !== null &&
      isNil(item) &&
      (Array.isArray(item) || !(name in fields)) &&
      !REBUILT_LISTS.includes(name),
  );
  if (isSame && empty.length === 0) return value;
  return { ...Object.fromEntries(marked), [SENT_EMPTY]: Object.fromEntries(empty) } as T;
}

/** Returns a struct with the lists and maps that were sent empty, for rules that test for nil. */
export function withEmptyFields<T extends object>(struct: T): T {
  return { ...Object(struct)[SENT_EMPTY], ...struct };
}

function isNil(value: unknown): boolean {
  return value == null || (typeof value === 'object' && Object.keys(value).length === 0);
}

/** Returns a list or map of a struct as Go prints it: null if it is nil. */
export function getCollection(struct: object | undefined, name: string): unknown {
  const { [name]: value, [SENT_EMPTY]: empty = {} } = Object(struct);
  return isNil(value) ? (empty[name] ?? null) : sortKeys(value);
}

/** Converts a value, or a list of values, to a type of internalTypes.json. */
export function toInternal(type: string, value: unknown): unknown {
  if (value == null) return null;
  if (Array.isArray(value))
    return value.length === 0 ? null : value.map((item) => toInternal(type, item));
  const { metadata, securityContext } = value as Fields;
  const fields = {
    ...(value as Fields),
    // Metadata is embedded, and a pod's host namespaces belong to its security context.
    ...(metadata as Fields),
    ...(type === 'PodSpec' && { securityContext: { ...value, ...(securityContext as Fields) } }),
  };
  const byName = new Map(Object.entries(fields).map(([key, item]) => [key.toLowerCase(), item]));
  const sentEmpty = new Map(
    Object.entries(Object(fields)[SENT_EMPTY] ?? {}).map(([key, item]) => [
      key.toLowerCase(),
      item,
    ]),
  );
  const result: Record<string, unknown> = {};
  for (const text of INTERNAL_TYPES[type]?.split(' ') ?? []) {
    const [, name = '', isOptional, mark, inner = ''] = FIELD_PATTERN.exec(text) ?? [];
    const key = (JSON_NAMES[name] ?? name).toLowerCase();
    const item = byName.get(key);
    if (isOptional && item == null) continue;
    if (mark === ':' || mark === '*')
      result[name] = toInternal(inner, mark === ':' ? (item ?? {}) : item);
    else if (mark === '=') result[name] = item ?? ZERO_VALUES[inner];
    else result[name] = Array.isArray(item) && item.length === 0 ? null : sortKeys(item ?? null);
    // An empty struct that is missing now was dropped by its feature gate.
    const empty = sentEmpty.get(key);
    if (mark === '' || Array.isArray(empty)) result[name] ??= empty ?? null;
  }
  return result;
}

/** Go prints a map in the order of its keys. */
export function sortKeys<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries) as T;
}

/** Go's encoder keeps the order of a struct's fields, and escapes what is special in HTML. */
export function formatGoStructJson(value: unknown, indent?: number): string {
  return JSON.stringify(value, null, indent).replace(
    /[<>&\u2028\u2029]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** The difference that follows an "immutable" error (apimachinery util/diff). */
export function formatInternalDiff(type: string, before: object, after: object): string {
  const toLines = (value: object) => formatGoStructJson(toInternal(type, value), 1).split('\n');
  return formatUnifiedDiff(toLines(before), toLines(after));
}
