import { isFields } from '../../apiserver/sim/patching';

/** JSON as Go's libraries write it: `fmt`, `encoding/json`, and the YAML of sigs.k8s.io/yaml. */

export const byText = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

/** Go writes a map by its sorted keys. */
export function entriesOf(value: object, order = byText): [string, unknown][] {
  return Object.entries(value)
    .filter(([, one]) => one !== undefined)
    .sort(([a], [b]) => order(a, b));
}

/** `%v`: `map[a:1 b:[x y]]`. */
export function goText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (!isFields(value)) return String(value ?? '<nil>');
  const pairs = entriesOf(value).map(([key, one]) => `${key}:${goText(one)}`);
  return `map[${pairs.join(' ')}]`;
}

/** `%#v`. */
export function goSyntax(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (!isFields(value)) return value == null ? 'interface {}(nil)' : JSON.stringify(value);
  const pairs = entriesOf(value).map(([key, one]) => `${JSON.stringify(key)}:${goSyntax(one)}`);
  return `map[string]interface {}{${pairs.join(', ')}}`;
}

/** `%T`. */
export function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isFields(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : value == null ? '<nil>' : 'string';
}

const hex = (char: string, digits: number) =>
  (char.codePointAt(0) ?? 0).toString(16).padStart(digits, '0');

/** Not by `JSON.stringify` alone, which puts keys that are numbers first. `step` '' = in one line. */
export function goJson(value: unknown, step = '', indent = ''): string {
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(value ?? null).replace(/[<>&\u2028\u2029]/g, (c) => `\\u${hex(c, 4)}`);
  const inner = indent + step;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((one) => goJson(one, step, inner))
    : entriesOf(value).map(
        ([key, one]) => `${goJson(key)}:${step && ' '}${goJson(one, step, inner)}`,
      );
  if (step === '' || parts.length === 0) return `${open}${parts.join(',')}${close}`;
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** The text between the quotes of a Go string; null = it is none. */
export function unquoted(inner: string): string | null {
  try {
    return JSON.parse(
      `"${inner.replace(/\\x(..)|\\.|["\t]/g, (all, code?: string) => {
        if (code !== undefined) return `\\u00${code}`;
        return { "\\'": "'", '"': '\\"', '\t': '\\t' }[all] ?? all;
      })}"`,
    );
  } catch {
    return null;
  }
}

/** The `yaml` package chooses other quotes, folds elsewhere and sorts otherwise; people compare these texts by eye. */
export function goYaml(value: unknown): string {
  return `${isBlock(value) ? block(value, 0) : scalar(value, 0, 2)}\n`;
}

function isBlock(value: unknown): value is object {
  return (
    typeof value === 'object' && value !== null && Object.values(value).some((v) => v !== undefined)
  );
}

/** Its first line has no indentation: it may stand behind a dash. */
function block(value: object, indent: number): string {
  const [here, inner] = [`\n${' '.repeat(indent)}`, indent + 2];
  if (Array.isArray(value))
    return value
      .map((one) => `- ${isBlock(one) ? block(one, inner) : scalar(one, inner, inner)}`)
      .join(here);
  return entriesOf(value, byKey)
    .map(([name, one]) => {
      const key = name.includes('\n') ? JSON.stringify(name) : scalar(name, -Infinity, 0);
      if (!isBlock(one)) return `${key}: ${scalar(one, indent + key.length + 2, inner)}`;
      return Array.isArray(one)
        ? `${key}:${here}${block(one, indent)}`
        : `${key}:${here}  ${block(one, inner)}`;
    })
    .join(here);
}

/** Where two keys first differ, what is no letter comes first, and digits count as numbers. */
function byKey(a: string, b: string): number {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i += 1;
  const [x, y] = [a[i], b[i]];
  if (x === undefined || y === undefined) return a.length - b.length;
  const letters = Number(/\p{L}/u.test(x)) - Number(/\p{L}/u.test(y));
  if (letters !== 0 || /\p{L}/u.test(x)) return letters || byText(x, y);
  const lead = /[1-9]0*$/.test(a.slice(0, i)) ? '1' : '0';
  const [m = '', n = ''] = [a, b].map((key) => /^\d*/.exec(key.slice(i))?.[0]);
  return Number(lead + m) - Number(lead + n) || m.length - n.length || byText(x, y);
}

/** What YAML 1.1 would read as something else than a text. */
const OTHER_TYPES = [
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

/** It begins at `column`, and its further lines at `indent`. */
function scalar(value: unknown, column: number, indent: number): string {
  if (typeof value !== 'string') return JSON.stringify(value ?? null);
  const isLines = value.includes('\n');
  if (
    UNPRINTABLE.test(value) ||
    (isLines ? / (\n|$)/.test(value) : OTHER_TYPES.some((form) => form.test(value)))
  )
    return folded(`"${[...value].map(escaped).join('')}"`, column, indent);
  if (!isLines)
    return folded(
      NOT_PLAIN.test(value) ? `'${value.replaceAll("'", "''")}'` : value,
      column,
      indent,
    );
  const end = /(^|\n)\n$/.test(value) ? '+' : value.endsWith('\n') ? '' : '-';
  const lines = value.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line));
  return [`|${/^[ \n]/.test(value) ? '2' : ''}${end}`, ...body].join('\n');
}

function escaped(char: string): string {
  if (Object.hasOwn(ESCAPES, char)) return `\\${ESCAPES[char]}`;
  if (!UNPRINTABLE.test(char)) return char;
  const [letter, digits] = char.length > 1 ? ['U', 8] : char > '\xff' ? ['u', 4] : ['x', 2];
  return `\\${letter}${hex(char, digits).toUpperCase()}`;
}

/** A line ends at the first space behind column 80. */
function folded(text: string, column: number, indent: number): string {
  if (column + text.length <= 80) return text;
  const edge = /^["']/.test(text) ? 1 : 0;
  let at = column;
  return text.replace(/[^ ]+| /g, (part, i: number) => {
    const isDouble = text[i + 1] === ' ';
    const isInside = i > edge && i < text.length - 1 - edge && text[i - 1] !== ' ';
    if (part !== ' ' || at <= 80 || !isInside || (isDouble && text[0] !== '"')) {
      at += part.length;
      return part;
    }
    at = indent + Number(isDouble);
    return `\n${' '.repeat(indent)}${isDouble ? '\\' : ''}`;
  });
}
