/** Formats JSON values as Go's libraries do: `fmt`, `encoding/json`, and sigs.k8s.io/yaml. */

import { isJsonObject } from '../../apiserver/server/patching';

export const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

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

/** `JSON.stringify` alone would put numeric keys first. An empty `indentUnit` prints one line. */
export function formatGoJson(value: unknown, indentUnit = '', indent = ''): string {
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(value ?? null).replace(/[<>&\u2028\u2029]/g, (c) => `\\u${toHex(c, 4)}`);
  const inner = indent + indentUnit;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((item) => formatGoJson(item, indentUnit, inner))
    : getSortedEntries(value).map(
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

/**
 * Written by hand because the `yaml` package quotes, folds and sorts differently, and people
 * compare this output with real kubectl's.
 */
export function formatGoYaml(value: unknown): string {
  return `${isBlock(value) ? formatYamlBlock(value, 0) : formatYamlScalar(value, 0, 2)}\n`;
}

function isBlock(value: unknown): value is object {
  return (
    typeof value === 'object' && value !== null && Object.values(value).some((v) => v !== undefined)
  );
}

/** The first line is not indented, because it may follow a dash. */
function formatYamlBlock(value: object, indent: number): string {
  const [newline, inner] = [`\n${' '.repeat(indent)}`, indent + 2];
  if (Array.isArray(value))
    return value
      .map(
        (item) =>
          `- ${isBlock(item) ? formatYamlBlock(item, inner) : formatYamlScalar(item, inner, inner)}`,
      )
      .join(newline);
  return getSortedEntries(value, compareYamlKeys)
    .map(([name, item]) => {
      const key = name.includes('\n') ? JSON.stringify(name) : formatYamlScalar(name, -Infinity, 0);
      if (name.length > 128)
        return `? ${key}${newline}: ${isBlock(item) ? formatYamlBlock(item, inner) : formatYamlScalar(item, inner, inner)}`;
      if (!isBlock(item))
        return `${key}: ${formatYamlScalar(item, indent + key.length + 2, inner)}`;
      return Array.isArray(item)
        ? `${key}:${newline}${formatYamlBlock(item, indent)}`
        : `${key}:${newline}  ${formatYamlBlock(item, inner)}`;
    })
    .join(newline);
}

/** At the first difference, non-letters sort first and digit runs compare as numbers. */
function compareYamlKeys(a: string, b: string): number {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i += 1;
  const [x, y] = [a[i], b[i]];
  if (x === undefined || y === undefined) return a.length - b.length;
  const letters = Number(/\p{L}/u.test(x)) - Number(/\p{L}/u.test(y));
  if (letters !== 0 || /\p{L}/u.test(x)) return letters || compareStrings(x, y);
  const lead = /[1-9]0*$/.test(a.slice(0, i)) ? '1' : '0';
  const [m = '', n = ''] = [a, b].map((key) => /^\d*/.exec(key.slice(i))?.[0]);
  return Number(lead + m) - Number(lead + n) || m.length - n.length || compareStrings(x, y);
}

/** Strings that YAML 1.1 would parse as another type. */
const NON_STRING_PATTERNS = [
  /^(|~|null|Null|NULL|[yYnN]|yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF|true|True|TRUE|false|False|FALSE)$/,
  /^[-+]?((\.\d+|\d[\d_]*(\.[\d_]*)?)([eE][-+]?\d+)?|0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+)$/,
  /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)|[-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?)$/,
  /^\d{4}-\d\d?-\d\d?([Tt]\d\d?:\d\d?:\d\d?(\.\d+)?(Z|[-+]\d\d:\d\d)| \d\d?:\d\d?:\d\d?(\.\d+)?)?$/,
];
const UNPRINTABLE = /[^\n -~\u00a0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u;
const NOT_PLAIN = /^([ #,[\]{}&*!|>'"%@`]|[-?]( |$)|---|\.\.\.)|:( |$)| #| $/;
const ESCAPES: Readonly<Record<string, string>> = {
  ...{ '\0': '0', '\x07': 'a', '\b': 'b', '\t': 't', '\n': 'n', '\v': 'v', '\f': 'f' },
  ...{ '\r': 'r', '\x1b': 'e', '"': '"', '\\': '\\' },
};

/** The scalar starts at `column`, and continuation lines at `indent`. */
function formatYamlScalar(value: unknown, column: number, indent: number): string {
  if (typeof value !== 'string') return JSON.stringify(value ?? null);
  const isMultiline = value.includes('\n');
  if (
    UNPRINTABLE.test(value) ||
    (isMultiline
      ? / (\n|$)/.test(value)
      : NON_STRING_PATTERNS.some((pattern) => pattern.test(value)))
  )
    return foldLines(`"${[...value].map(escapeChar).join('')}"`, column, indent);
  if (!isMultiline)
    return foldLines(
      NOT_PLAIN.test(value) ? `'${value.replaceAll("'", "''")}'` : value,
      column,
      indent,
    );
  const chomping = /(^|\n)\n$/.test(value) ? '+' : value.endsWith('\n') ? '' : '-';
  const lines = value.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line));
  return [`|${/^[ \n]/.test(value) ? '2' : ''}${chomping}`, ...body].join('\n');
}

function escapeChar(char: string): string {
  if (Object.hasOwn(ESCAPES, char)) return `\\${ESCAPES[char]}`;
  if (!UNPRINTABLE.test(char)) return char;
  const [letter, digits] = char.length > 1 ? ['U', 8] : char > '\xff' ? ['u', 4] : ['x', 2];
  return `\\${letter}${toHex(char, digits).toUpperCase()}`;
}

/** Breaks lines at the first space after column 80. */
function foldLines(text: string, column: number, indent: number): string {
  if (column + text.length <= 80) return text;
  const quoteWidth = /^["']/.test(text) ? 1 : 0;
  let currentColumn = column;
  return text.replace(/[^ ]+| /g, (part, i: number) => {
    const isDouble = text[i + 1] === ' ';
    const isInside = i > quoteWidth && i < text.length - 1 - quoteWidth && text[i - 1] !== ' ';
    if (part !== ' ' || currentColumn <= 80 || !isInside || (isDouble && text[0] !== '"')) {
      currentColumn += part.length;
      return part;
    }
    currentColumn = indent + Number(isDouble);
    return `\n${' '.repeat(indent)}${isDouble ? '\\' : ''}`;
  });
}
