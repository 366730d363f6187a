/** Formats JSON values as Go's libraries do: `fmt` and `encoding/json`. */

import { isJsonObject } from '../kernel/json';
import { compareStrings } from '../kernel/lists';

/** Go prints maps in key order. */
export function getSortedEntries(value: object, compare = compareStrings): [string, unknown][] {
  return Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => compare(a, b));
}

/** Go's `%v`: `map[a:1 b:[x y]]`. */
export function formatGoValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatGoValue).join(' ')}]`;
  if (!isJsonObject(value)) return String(value ?? '<nil>');
  const pairs = getSortedEntries(value).map(([key, item]) => `${key}:${formatGoValue(item)}`);
  return `map[${pairs.join(' ')}]`;
}

/** Go's `%#v`. */
export function formatGoSyntax(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(formatGoSyntax).join(', ')}}`;
  if (!isJsonObject(value)) return value == null ? 'interface {}(nil)' : JSON.stringify(value);
  const pairs = getSortedEntries(value).map(
    ([key, item]) => `${JSON.stringify(key)}:${formatGoSyntax(item)}`,
  );
  return `map[string]interface {}{${pairs.join(', ')}}`;
}

/** Go's `%T`. */
export function getGoTypeName(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isJsonObject(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : value == null ? '<nil>' : 'string';
}

const toHex = (char: string, digits: number) =>
  (char.codePointAt(0) ?? 0).toString(16).padStart(digits, '0');

/** `JSON.stringify` alone would put numeric keys first. A `Map` keeps its order. An empty `indentUnit` prints one line. */
export function formatGoJson(value: unknown, indentUnit = '', indent = ''): string {
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(value ?? null).replace(/[<>&\u2028\u2029]/g, (c) => `\\u${toHex(c, 4)}`);
  const inner = indent + indentUnit;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((item) => formatGoJson(item, indentUnit, inner))
    : (value instanceof Map ? [...value] : getSortedEntries(value)).map(
        ([key, item]) =>
          `${formatGoJson(key)}:${indentUnit && ' '}${formatGoJson(item, indentUnit, inner)}`,
      );
  if (indentUnit === '' || parts.length === 0) return `${open}${parts.join(',')}${close}`;
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** Decodes the text between the quotes of a Go string literal; null if it is invalid. */
export function unquoteGoString(inner: string): string | null {
  try {
    return JSON.parse(
      `"${inner.replace(/\\x(..)|\\.|["\t]/g, (match, code?: string) => {
        if (code !== undefined) return `\\u00${code}`;
        return { "\\'": "'", '"': '\\"', '\t': '\\t' }[match] ?? match;
      })}"`,
    );
  } catch {
    return null;
  }
}

/** Formats several errors as one (apimachinery util/errors, NewAggregate). */
export function aggregateErrors(errors: readonly string[]): string {
  const unique = [...new Set(errors)];
  return unique.length > 1 ? `[${unique.join(', ')}]` : unique.join();
}

/** What Go's `unicode.IsPrint` refuses. */
export const UNPRINTABLE = /(?! )[\p{C}\p{Z}]/gu;

/** Go's `%q`. */
export function quoteGoString(text: string): string {
  const escaped = text.replace(/["\\]/g, '\\$&').replace(UNPRINTABLE, (char) => {
    const code = char.charCodeAt(0);
    if (code < 0x80) return `\\${'abtnvfr'[code - 7] ?? `x${toHex(char, 2)}`}`;
    return char.length === 1 ? `\\u${toHex(char, 4)}` : `\\U${toHex(char, 8)}`;
  });
  return `"${escaped}"`;
}

/** Go's `%v` for a float64. */
export function formatGoFloat(value: number): string {
  const isPlain = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  return isPlain ? String(value) : value.toExponential().replace(/(?<=e.)\d$/, '0$&');
}

/** Go's `len` of a string. */
export function countUtf8Bytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
