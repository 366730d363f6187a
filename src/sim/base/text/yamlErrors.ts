/** Translates js-yaml's syntax errors to those of go-yaml v2 (scannerc.go, parserc.go). */

import { findCurlyQuotes, findHtmlEntity, formatCurlyQuotes } from './cleanup';
import { continuesScalar, createScanState, scanLine } from './lineScanner';

export interface YamlError {
  /** In go-yaml's words and without a line, such as `yaml: did not find expected key`. */
  readonly message: string;
  /** Where the parser stopped. */
  readonly offset: number;
  /** What go-yaml adds to the one-based line of `offset`, or null if it names no line. */
  readonly goLineShift: number | null;
  /** The likely cause and its fix, or '' if the message says it all. */
  readonly hint: string;
}

/** go-yaml's scanner counts lines from one, and its parser from zero. */
const [SCANNER, PARSER] = [0, -1];

type GoError = readonly [message: string, lineShift: number | null, offset?: number];

const DIRECT_TRANSLATIONS: readonly (readonly [RegExp, ...GoError])[] = [
  [/non-printable|null byte|valid JSON character/, 'control characters are not allowed', null],
  [/^unidentified alias "(.*)"$/, "unknown anchor '$1' referenced", null],
  [/^nesting exceeded maxDepth \((\d+)\)$/, 'exceeded max depth of $1', SCANNER],
  [/^unknown escape/, 'found unknown escape character', SCANNER],
  [/^expected hexadecimal/, 'did not find expected hexdecimal number', SCANNER],
  [/^unexpected end .* quoted scalar/, 'found unexpected end of stream', SCANNER],
  [/^name of an a/, 'did not find expected alphabetic or numeric character', SCANNER],
  [/^expected the node content/, 'did not find expected node content', PARSER],
];

export function toGoSyntaxError(text: string, reason: string, position: number): YamlError {
  const [message, goLineShift, offset = position] = translate(text, reason, position);
  const hint = findHint(text, Math.min(offset, text.trimEnd().length));
  return { message: `yaml: ${message}`, offset: Math.min(offset, text.length), goLineShift, hint };
}

/** js-yaml reads `&quot;1&quot;` as an anchor without a value. go-yaml rejects it. */
export function findEntityError(text: string): YamlError | null {
  const found = findHtmlEntity(text);
  return (
    found && {
      message: 'yaml: did not find expected alphabetic or numeric character',
      offset: found.offset,
      goLineShift: SCANNER,
      hint: `${found.entity} is an HTML entity; replace each entity with its character, or copy the raw text`,
    }
  );
}

/**
 * go-yaml rejects a key that is a map, as in a template's `{{ name }}`. js-yaml turns that key into
 * text. `source` is the document, which begins at `start`.
 */
export function findMapKeyError(value: unknown, source: string, start: number): YamlError | null {
  if (!JSON.stringify(value).includes('"[object Object]":')) return null;
  const placeholder = /(?<=[-:,[] )\{\{([^{}\n]{1,200})\}\}/.exec(source);
  const entry = placeholder ? `${JSON.stringify(placeholder[1]?.trim())}:interface {}(nil)` : '';
  return {
    message: `yaml: invalid map key: map[interface {}]interface {}{${entry}}`,
    offset: start + (placeholder?.index ?? 0),
    goLineShift: null,
    hint: placeholder
      ? `${placeholder[0]} is a template's placeholder; render the template first, or write the value`
      : 'a key is itself a map; look for a missing colon or a stray character',
  };
}

function translate(text: string, reason: string, at: number): GoError {
  for (const [pattern, message, lineShift] of DIRECT_TRANSLATIONS) {
    const match = pattern.exec(reason);
    if (match !== null) return [message.replace('$1', () => match[1] ?? ''), lineShift];
  }
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const before = text.slice(lineStart, at);
  if (reason.includes('flow collection')) {
    const closing = findOpenBracket(text.slice(0, at)) === '[' ? ']' : '}';
    return /[,[{]\s*$/.test(text.slice(Math.max(0, at - 200), at)) && at >= text.length
      ? ['did not find expected node content', PARSER]
      : [`did not find expected ',' or '${closing}'`, PARSER];
  }
  if (/^ *\t/.test(text.slice(lineStart, at + 1))) {
    const scalar = getScalarBefore(text, lineStart);
    if (scalar === 'none') return ['found character that cannot start any token', SCANNER];
    return scalar === 'plain'
      ? ['found a tab character that violates indentation', SCANNER]
      : ['found a tab character where an indentation space is expected', SCANNER];
  }
  if (/colon is missed|multiline key/.test(reason)) return locateMissingColon(text, at);
  if (/[@`%]/.test(text.charAt(at)))
    return ['found character that cannot start any token', SCANNER];
  if (text[at] === ':' && before.trim() !== '')
    return ['mapping values are not allowed in this context', SCANNER];
  if (/^-\s/.test(text.slice(at, at + 2)) && /:\s+$/.test(before))
    return ['block sequence entries are not allowed in this context', SCANNER];
  if (!/^(?:bad indentation|end of the stream|incomplete explicit)/.test(reason))
    return [reason, SCANNER];
  return before.trim() === '' && isInIndentedList(text, lineStart)
    ? ["did not find expected '-' indicator", PARSER]
    : ['did not find expected key', PARSER];
}

const getIndent = (line: string) => line.length - line.trimStart().length;
const KEY_COLON = /:(?:\s|$)/;

/** Points at the line that lacks the colon. go-yaml names the line at which it gives up looking. */
function locateMissingColon(text: string, at: number): GoError {
  const lines = text.replace(/\n$/, '').split('\n');
  const state = createScanState();
  let [index, offset, lineStart] = [0, at, 0];
  for (const [i, line] of lines.entries()) {
    if (lineStart > at) break;
    const isEntry = state.flowDepth === 0 && !continuesScalar(state, line);
    if (isEntry && !KEY_COLON.test(line) && !/^\s*(?:-\s|#|$)/.test(line))
      [index, offset] = [i, lineStart + getIndent(line)];
    scanLine(state, line);
    lineStart += line.length + 1;
  }
  const column = getIndent(lines[index] ?? '');
  const rest = lines.slice(index + 1);
  const next = rest.findIndex(
    (line) => line.trim() !== '' && (getIndent(line) <= column || KEY_COLON.test(line)),
  );
  return ["could not find expected ':'", 1 + (next < 0 ? rest.length : next), offset];
}

/** A list whose dashes are in the column of its key is, for go-yaml, still part of the map. */
function isInIndentedList(text: string, lineStart: number): boolean {
  const column = getIndent(text.slice(lineStart).split('\n', 1)[0] ?? '');
  const lines = text
    .slice(0, lineStart)
    .split('\n')
    .filter((line) => !/^\s*(?:#|$)/.test(line));
  const isItem = (line: string) => /^\s*-(?:\s|$)/.test(line);
  const getKeyColumn = (line: string) => /^[\s-]*/.exec(line)?.[0].length ?? 0;
  const enclosing = lines.findLast((line) => getIndent(line) <= column) ?? '';
  if (!isItem(enclosing) || getKeyColumn(enclosing) <= column) return false;
  const dashColumn = getIndent(enclosing);
  const parent = lines.findLast(
    (line) => getIndent(line) < dashColumn || (getIndent(line) === dashColumn && !isItem(line)),
  );
  return parent === undefined || getKeyColumn(parent) < dashColumn;
}

function getScalarBefore(text: string, lineStart: number) {
  const state = createScanState();
  for (const line of text.slice(0, lineStart).split('\n')) scanLine(state, line);
  return state.scalar;
}

function findOpenBracket(text: string): string | undefined {
  const open: string[] = [];
  for (const [token] of text.matchAll(/"[^"\n]*"|[[\]{}]/g))
    if ('[{'.includes(token)) open.push(token);
    else if (']}'.includes(token)) open.pop();
  return open.at(-1);
}

/** Names causes that are invisible, or that go-yaml's message does not suggest. */
function findHint(text: string, at: number): string {
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const line = text.slice(lineStart, at + 200).split('\n', 1)[0] ?? '';
  const [curly] = findCurlyQuotes(line);
  if (curly !== undefined) return formatCurlyQuotes(curly.text);
  if (/^ *\t/.test(line)) return 'this line is indented with a tab; indent with spaces';
  return '';
}
