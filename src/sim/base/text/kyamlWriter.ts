/**
 * Writes KYAML, the subset of YAML with braces, brackets and quoted strings that `-o kyaml` prints
 * (sigs.k8s.io/yaml/kyaml).
 */

import { getSortedEntries } from './goFormat';

const INDENT = '  ';

const NAMED_ESCAPES: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '\x85': '\\N',
  '\xa0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
};

/** A quote, a backslash, or a character that Go's `unicode.IsPrint` rejects. */
const ESCAPED_CHARACTER = /["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu;
/** Letters, digits and `_`, with `-`, `.` and `/` allowed between them. */
const PLAIN_KEY = /^(?![-./])[\p{L}\p{N}_./-]*[\p{L}\p{N}_]$/u;
/** A YAML parser might read these as null, a boolean, a number or a date. */
const AMBIGUOUS_KEYS = [
  /^(null|true|false|t|f|y|n|yes|no|on|off|inf|infinity|nan)$/i,
  /^_*\d[\d_]*(\.[\d_]*)?(e-?\d+)?$/i,
  /^0(x[\da-f_]+|o[0-7_]+|b[01_]+)$/i,
  /^\d{4}-\d\d?-\d\d?$/,
];

/** Formats one document. The keys of a `Map` keep their order, and those of an object are sorted. */
export function formatKyaml(value: unknown): string {
  return `---\n${formatValue(value, '')}\n`;
}

function formatValue(value: unknown, indent: string): string {
  if (typeof value === 'string') return formatString(value, indent + INDENT);
  if (Array.isArray(value)) return formatList(value, indent);
  if (!isCollection(value)) return JSON.stringify(value ?? null);
  const inner = indent + INDENT;
  const entries: [string, unknown][] = value instanceof Map ? [...value] : getSortedEntries(value);
  const lines = entries.map(
    ([key, item]) => `${inner}${formatKey(key)}: ${formatValue(item, inner)},\n`,
  );
  return lines.length === 0 ? '{}' : `{\n${lines.join('')}${indent}}`;
}

function isCollection(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/**
 * Formats a list. If all items are maps or lists, their brackets are joined, as in `[{` and `}, {`.
 */
function formatList(items: readonly unknown[], indent: string): string {
  if (items.every(isCollection))
    return `[${items.map((item) => formatValue(item, indent)).join(', ')}]`;
  const inner = indent + INDENT;
  return `[\n${items.map((item) => `${inner}${formatValue(item, inner)},\n`).join('')}${indent}]`;
}

function formatKey(key: string): string {
  const isPlain = PLAIN_KEY.test(key) && !AMBIGUOUS_KEYS.some((pattern) => pattern.test(key));
  return isPlain ? key : `"${key.replace(ESCAPED_CHARACTER, escapeCharacter)}"`;
}

/** A text of several lines is folded, with a backslash at the end of each printed line. */
function formatString(text: string, indent: string): string {
  if (!text.includes('\n')) return `"${escapeValue(text)}"`;
  const lines = text.split(/(?<=\n)/).map((line) => {
    // YAML drops the leading spaces of a folded line, unless a backslash protects them.
    const guard = /^[^\S\n]/.test(line) ? '\\' : ' ';
    return `${indent}${guard}${escapeValue(line)}\\\n`;
  });
  return `"\\\n${lines.join('')}${indent}"`;
}

/** Escapes a string value. Tabs are left as they are, whereas in keys they are escaped. */
function escapeValue(text: string): string {
  return text.replace(ESCAPED_CHARACTER, (char) => (char === '\t' ? char : escapeCharacter(char)));
}

/** Without a named escape, uses `\x` for ASCII, `\u` up to U+FFFF, and `\U` beyond. */
function escapeCharacter(char: string): string {
  const named = NAMED_ESCAPES[char];
  if (named !== undefined) return named;
  const code = char.codePointAt(0) ?? 0;
  const hex = code.toString(16);
  if (code < 0x80) return `\\x${hex.padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`;
}
