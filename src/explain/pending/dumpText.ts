/**
 * Splits terminal output into documents and list items before parsing. A dump is one document of
 * many megabytes: parsed whole, a single broken line would lose all of it, and progress could not
 * be reported.
 */

import { isPromptOrFence } from '../../sim/base/text/cleanup';
import { findFieldOffset } from '../../sim/base/text/yamlPositions';
import { readYaml, readYamlDocuments } from '../../sim/base/text/yamlReader';
import { formatYaml, UNFOLDED_STYLE } from '../../sim/base/text/yamlWriter';

/** `at` is the offset where the chunk starts, or where it fails to parse. */
export type DumpChunk =
  | {
      readonly at: number;
      readonly value: unknown;
      readonly listKind: string;
      readonly text: string;
    }
  | { readonly at: number; readonly error: string };

export function* splitDump(text: string): Generator<DumpChunk> {
  let at = findOrEnd(text, /\S/g, 0);
  while (at < text.length) {
    const line = getLineAt(text, at);
    let end = at + line.length;
    if (line.startsWith('---')) end = findOrEnd(text, /[^-]/g, at);
    else if (KUBECTL_ERROR.test(line)) yield { at, error: 'kubectl has complained here' };
    else if (JSON_START.test(line)) end = yield* splitJson(text, at);
    else if (!/^(?:#|\/\/)/.test(line) && !isTerminalNoise(line)) {
      end = findDocumentEnd(text, at);
      const start = text.lastIndexOf('\n', at) + 1;
      const from = text.slice(start, at).trim() === '' ? start : at;
      yield* splitYaml(text.slice(from, end), from);
    }
    at = findOrEnd(text, /\S/g, Math.max(end, at + 1));
  }
}

const JSON_START = /^(?:\{|\[\s*(?:[{\]]|$))/;
const YAML_KEY = /^([\w-]+):(?: |$)/;
const KUBECTL_ERROR = /^(?:Error from server|error: |Unable to connect|The connection to )/;

/** Matches prompts, their commands, warnings and chat code fences. */
function isTerminalNoise(line: string): boolean {
  if (/^(?:---|\.\.\.\s*$|Warning: |No resources found|[EWI]\d{4} )/.test(line)) return true;
  if (YAML_KEY.test(line) || /^[-#]/.test(line)) return false;
  // kubectl indents everything but keys and dashes, so any line with a prompt's sign is a prompt.
  return isPromptOrFence(line) || /\bkubectl\b|[$%#>❯➜λ](?: |$)/.test(line);
}

/** Outputs appended to one file have no separator, so a repeated key starts the next document. */
function findDocumentEnd(text: string, start: number): number {
  const keys = new Set<string>();
  for (let at = start; at < text.length; at = findOrEnd(text, /\n\S/g, at) + 1) {
    const line = getLineAt(text, at);
    const key = YAML_KEY.exec(line)?.[1];
    const followsProse = keys.size === 0 && (key === 'apiVersion' || key === 'kind');
    const isNext = keys.has(key ?? '') || followsProse || JSON_START.test(line);
    if (at > start && (isNext || isTerminalNoise(line) || KUBECTL_ERROR.test(line))) return at;
    if (key !== undefined) keys.add(key);
  }
  return text.length;
}

function* splitYaml(text: string, offset: number): Generator<DumpChunk> {
  const head = /^()(?=-\s)|(?:^|\n)items: *\n(?: *(?:#.*)?\n)*(?=( *)-\s)/.exec(text);
  // Items that reference each other's anchors must be parsed together.
  const wholeChunk = head === null || YAML_ANCHOR.test(text) ? parseChunk(text, offset, '') : null;
  if (wholeChunk !== null && (head === null || 'value' in wholeChunk)) return yield wholeChunk;
  if (head === null) return;
  const first = head.index + head[0].length;
  const last = findOrEnd(text, /\n(?:kind|metadata|apiVersion):/g, first);
  const listKind = /^kind: *(\w*)List/m.exec(text)?.[1];
  const dash = new RegExp(`\\n${head[2] ?? ''}-\\s`, 'g');
  for (let at = first; at < last; ) {
    const end = Math.min(last, findOrEnd(text, dash, at));
    yield parseChunk(text.slice(at, end), offset + at, listKind ?? '');
    at = end + 1;
  }
  // kubectl prints a list's kind after its items, so a missing kind means truncation.
  if (listKind === undefined && text.startsWith('apiVersion:'))
    yield { at: offset + text.trimEnd().length - 1, error: TRUNCATED_LIST_ERROR };
}

const TRUNCATED_LIST_ERROR = 'the list is cut off here';
const YAML_ANCHOR = /[:-] +&\w[\w-]*\s/;

/** Returns the offset where the value ends. */
function* splitJson(text: string, start: number): Generator<DumpChunk, number> {
  const [head] =
    /^\[|^\{(?:[^{}[\]]|\{[^{}]*\})*?"items"\s*:\s*\[/.exec(text.slice(start, start + 2_000)) ?? [];
  if (head === undefined) {
    const end = findClosingBracket(text, start);
    yield parseChunk(text.slice(start, end), start, '');
    return end;
  }
  const listKind = /"kind"\s*:\s*"(\w*)List"/.exec(head)?.[1] ?? '';
  let at = findOrEnd(text, /\S/g, start + head.length);
  const indent = getIndentAt(text, at);
  // Brackets are unreliable in a broken item, so resynchronize on how the next item starts.
  const next =
    indent === null
      ? /\{"apiVersion":"[^"]*","kind":"\w+","metadata"|\],"kind":"List"/g
      : new RegExp(`\\n${indent}\\{|\\n[ \\t]{0,${Math.max(0, indent.length - 1)}}\\]`, 'g');
  let isBroken = false;
  while (at < text.length && text[at] !== ']') {
    const end = findClosingBracket(text, at);
    const chunk: DumpChunk =
      text[at] === '{'
        ? parseChunk(text.slice(at, end), at, listKind)
        : { at, error: 'an item of the list should begin here' };
    yield chunk;
    isBroken = 'error' in chunk;
    at = findOrEnd(text, /[^\s,]/g, isBroken ? findOrEnd(text, next, at + 1) : end);
  }
  if (at < text.length) return head === '[' ? at + 1 : findClosingBracket(text, at + 1, 1);
  if (!isBroken) yield { at: text.trimEnd().length - 1, error: TRUNCATED_LIST_ERROR };
  return at;
}

/**
 * Returns the offset after the closing bracket, or, if that is missing, before the next value with
 * the same indentation.
 */
function findClosingBracket(text: string, start: number, initialDepth = 0): number {
  const indent = getIndentAt(text, start);
  const isFlat = text.startsWith('{\n"', start);
  const tokens = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[{}[\]]|\n---/g;
  tokens.lastIndex = start;
  let depth = initialDepth;
  while (tokens.test(text)) {
    const at = tokens.lastIndex - 1;
    const token = text[at];
    if (token === '"') continue;
    if (token === '-') return at - 3;
    if (
      token === '{' &&
      at > start &&
      indent !== null &&
      !isFlat &&
      getIndentAt(text, at) === indent
    )
      return at;
    depth += token === '{' || token === '[' ? 1 : -1;
    if (depth <= 0) return at + 1;
  }
  return text.length;
}

/** Returns null if other text precedes the position on its line. */
function getIndentAt(text: string, at: number): string | null {
  let start = at;
  while (text[start - 1] === ' ' || text[start - 1] === '\t') start -= 1;
  return start === 0 || text[start - 1] === '\n' ? text.slice(start, at) : null;
}

function parseChunk(text: string, at: number, listKind: string): DumpChunk {
  try {
    if (text.startsWith('{')) return { at, value: JSON.parse(text), listKind, text };
  } catch {
    // It may be flow-style YAML. If not, the YAML parser reports the error position identically in
    // every browser.
  }
  const result = readYaml(text);
  if ('value' in result) return { at, value: result.value, listKind, text };
  const { offset, hint, message } = result.error;
  return { at: at + Math.min(offset, text.trimEnd().length - 1), error: hint || message };
}

/** Returns a function from a field to its offset. The chunk is parsed again, with positions. */
export function createFieldLocator(chunk: DumpChunk): (field: string) => number {
  const [document] = 'text' in chunk ? readYamlDocuments(chunk.text) : [];
  return (field) =>
    chunk.at +
    (field && document && 'position' in document ? findFieldOffset(document.position, field) : 0);
}

/** Returns the end of the text if there is no match. */
function findOrEnd(text: string, pattern: RegExp, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(text)?.index ?? text.length;
}

/** Returns the rest of the line, truncated because a compact dump may be a single line. */
function getLineAt(text: string, at: number): string {
  return text.slice(at, at + 4_000).split('\n', 1)[0] ?? '';
}

/** Serializes a value as lines of YAML, for diffs. */
export function toYamlLines(value: unknown): readonly string[] {
  return formatYaml(value, UNFOLDED_STYLE).trimEnd().split('\n');
}
