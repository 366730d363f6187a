/**
 * Writes YAML as kubectl does (sigs.k8s.io/yaml), so that kubectl and `readYaml` read the same value
 * back. Written by hand because the libraries quote, fold and sort differently, and people compare
 * this output with real kubectl's.
 */

import { compareStrings } from '../kernel/lists';
import { ODD_CHARACTER } from './lineScanner';
import { resolveScalar } from './yamlScalars';

export interface YamlStyle {
  readonly sortKeys: boolean;
  readonly foldLines: boolean;
}

const KUBECTL_STYLE: YamlStyle = { sortKeys: true, foldLines: true };
/** For excerpts and views: keys stay in their order, and a long value stays on one line. */
export const UNFOLDED_STYLE: YamlStyle = { sortKeys: false, foldLines: false };

export function formatYaml(value: unknown, style = KUBECTL_STYLE): string {
  return `${formatNode(value, 0, 0, style)}\n`;
}

/** A scalar starts at `column`; a block, and a scalar's further lines, at `indent`. */
function formatNode(value: unknown, column: number, indent: number, style: YamlStyle): string {
  return isBlock(value)
    ? formatYamlBlock(value, indent, style)
    : formatYamlScalar(value, style.foldLines ? column : -Infinity, indent || 2);
}

function isBlock(value: unknown): value is object {
  return (
    typeof value === 'object' && value !== null && Object.values(value).some((v) => v !== undefined)
  );
}

/** The first line is not indented, because it may follow a dash. */
function formatYamlBlock(value: object, indent: number, style: YamlStyle): string {
  const [newline, inner] = [`\n${' '.repeat(indent)}`, indent + 2];
  if (Array.isArray(value))
    return value.map((item) => `- ${formatNode(item, inner, inner, style)}`).join(newline);
  const entries = Object.entries(value).filter(([, item]) => item !== undefined);
  if (style.sortKeys) entries.sort(([a], [b]) => compareYamlKeys(a, b));
  return entries
    .map(([name, item]) => {
      // kubectl itself leaves `<<` bare, and then reads it back as a merge.
      const key = /\n|^<<$/.test(name) ? quote(name) : formatYamlScalar(name, -Infinity, 0);
      if (name.length > 128) return `? ${key}${newline}: ${formatNode(item, inner, inner, style)}`;
      if (!isBlock(item))
        return `${key}: ${formatNode(item, indent + key.length + 2, inner, style)}`;
      return Array.isArray(item)
        ? `${key}:${newline}${formatYamlBlock(item, indent, style)}`
        : `${key}:${newline}  ${formatYamlBlock(item, inner, style)}`;
    })
    .join(newline);
}

/** At the first difference, non-letters sort first and digit runs compare as numbers. */
export function compareYamlKeys(a: string, b: string): number {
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

/** go-yaml reads times and timestamps as strings, but quotes them for other parsers. */
const TIME_PATTERNS = [
  /^[-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?$/,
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
      : typeof resolveScalar(value) !== 'string' || TIME_PATTERNS.some((time) => time.test(value)))
  )
    return foldLines(quote(value), column, indent);
  if (!isMultiline)
    return foldLines(
      // kubectl leaves odd spaces bare, where they would look like the damage of a paste.
      NOT_PLAIN.test(value) || ODD_CHARACTER.test(value)
        ? `'${value.replaceAll("'", "''")}'`
        : value,
      column,
      indent,
    );
  const chomping = /(^|\n)\n$/.test(value) ? '+' : value.endsWith('\n') ? '' : '-';
  const lines = value.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line));
  return [`|${/^[ \n]/.test(value) ? '2' : ''}${chomping}`, ...body].join('\n');
}

function quote(text: string): string {
  return `"${[...text].map(escapeChar).join('')}"`;
}

function escapeChar(char: string): string {
  if (Object.hasOwn(ESCAPES, char)) return `\\${ESCAPES[char]}`;
  if (!UNPRINTABLE.test(char)) return char;
  const [letter, digits] = char.length > 1 ? ['U', 8] : char > '\xff' ? ['u', 4] : ['x', 2];
  return `\\${letter}${(char.codePointAt(0) ?? 0).toString(16).padStart(digits, '0').toUpperCase()}`;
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
