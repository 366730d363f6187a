import * as yaml from 'js-yaml';

/**
 * Cuts what a terminal has printed into documents and items of lists before any of it is parsed. A dump is one
 * document of many megabytes: parsed as one, a single broken line would cost all of it, and nobody could say how far
 * the reading has come.
 */

/** `at`: where in the text it begins, or where it breaks. */
export type Piece =
  | { readonly at: number; readonly value: unknown; readonly listed: string }
  | { readonly at: number; readonly error: string };

/** PowerShell's `>` writes UTF-16, and not every tool leaves the mark of its byte order. */
export function textOfBytes(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const isLittle = first === 0xff || (first !== 0 && second === 0);
  const isBig = first === 0xfe || first === 0;
  return new TextDecoder(isLittle ? 'utf-16le' : isBig ? 'utf-16be' : 'utf-8').decode(bytes);
}

/** Without what editors, terminals and chats add; each line stays the line that it was. */
export function plainText(given: string): string {
  const text = given
    // biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's colours begin with one
    .replace(/\ufeff|\u001b\[[\d;]*m/g, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00a0', ' ');
  const indent = /^\n*( +)\S/.exec(text)?.[1];
  return indent === undefined || /^[\w}]/m.test(text)
    ? text
    : text.replace(new RegExp(`^${indent}`, 'gm'), '');
}

export function* piecesOf(text: string): Generator<Piece> {
  let at = find(text, /\S/g, 0);
  while (at < text.length) {
    const line = lineAt(text, at);
    let end = at + line.length;
    if (line.startsWith('---')) end = find(text, /[^-]/g, at);
    else if (COMPLAINT.test(line)) yield { at, error: 'kubectl has complained here' };
    else if (FLOW.test(line)) end = yield* jsonPieces(text, at);
    else if (!line.startsWith('#') && !isAround(line)) {
      end = documentEnd(text, at);
      const start = text.lastIndexOf('\n', at) + 1;
      const from = text.slice(start, at).trim() === '' ? start : at;
      yield* yamlPieces(text.slice(from, end), from);
    }
    at = find(text, /\S/g, Math.max(end, at + 1));
  }
}

const FLOW = /^(?:\{|\[\s*(?:[{\]]|$))/;
const KEY = /^([\w-]+):(?: |$)/;
const COMPLAINT = /^(?:Error from server|error: |Unable to connect|The connection to )/;

/** Prompts, the commands behind them, warnings, the fences of a chat. */
function isAround(line: string): boolean {
  if (/^(?:---|\.\.\.\s*$|```|Warning: |No resources found|[EWI]\d{4} )/.test(line)) return true;
  if (KEY.test(line) || /^[-#]/.test(line)) return false;
  return /\bkubectl\b|^(?:k|oc) get |[$%#>❯➜λ](?: |$)/.test(line);
}

/** Outputs that were appended to one file have nothing between them: a key that comes again begins the next. */
function documentEnd(text: string, start: number): number {
  const keys = new Set<string>();
  for (let at = start; at < text.length; at = find(text, /\n\S/g, at) + 1) {
    const line = lineAt(text, at);
    const key = KEY.exec(line)?.[1];
    const isAfterWords = keys.size === 0 && (key === 'apiVersion' || key === 'kind');
    const isNext = keys.has(key ?? '') || isAfterWords || FLOW.test(line);
    if (at > start && (isNext || isAround(line) || COMPLAINT.test(line))) return at;
    if (key !== undefined) keys.add(key);
  }
  return text.length;
}

function* yamlPieces(text: string, offset: number): Generator<Piece> {
  const head = /^()(?=-\s)|(?:^|\n)items: *\n(?: *(?:#.*)?\n)*(?=( *)-\s)/.exec(text);
  // Items that name each other's anchors can only be read together.
  const whole = head === null || ANCHOR.test(text) ? parsed(text, offset, '') : null;
  if (whole !== null && (head === null || 'value' in whole)) return yield whole;
  if (head === null) return;
  const first = head.index + head[0].length;
  const last = find(text, /\n(?:kind|metadata|apiVersion):/g, first);
  const listed = /^kind: *(\w*)List/m.exec(text)?.[1];
  const dash = new RegExp(`\\n${head[2] ?? ''}-\\s`, 'g');
  for (let at = first; at < last; ) {
    const end = Math.min(last, find(text, dash, at));
    yield parsed(text.slice(at, end), offset + at, listed ?? '');
    at = end + 1;
  }
  // kubectl writes the kind of a list behind its items.
  if (listed === undefined && text.startsWith('apiVersion:'))
    yield { at: offset + text.trimEnd().length - 1, error: CUT };
}

const CUT = 'the list is cut off here';
const ANCHOR = /[:-] +&\w[\w-]*\s/;

/** Returns where the value ends. */
function* jsonPieces(text: string, start: number): Generator<Piece, number> {
  const [head] =
    /^\[|^\{(?:[^{}[\]]|\{[^{}]*\})*?"items"\s*:\s*\[/.exec(text.slice(start, start + 2_000)) ?? [];
  if (head === undefined) {
    const end = closing(text, start);
    yield parsed(text.slice(start, end), start, '');
    return end;
  }
  const listed = /"kind"\s*:\s*"(\w*)List"/.exec(head)?.[1] ?? '';
  let at = find(text, /\S/g, start + head.length);
  const indent = indentAt(text, at);
  // Brackets cannot be trusted in a broken item; how the next one begins can.
  const next =
    indent === null
      ? /\{"apiVersion":"[^"]*","kind":"\w+","metadata"|\],"kind":"List"/g
      : new RegExp(`\\n${indent}\\{|\\n[ \\t]{0,${Math.max(0, indent.length - 1)}}\\]`, 'g');
  let isBroken = false;
  while (at < text.length && text[at] !== ']') {
    const end = closing(text, at);
    const piece: Piece =
      text[at] === '{'
        ? parsed(text.slice(at, end), at, listed)
        : { at, error: 'an item of the list should begin here' };
    yield piece;
    isBroken = 'error' in piece;
    at = find(text, /[^\s,]/g, isBroken ? find(text, next, at + 1) : end);
  }
  if (at < text.length) return head === '[' ? at + 1 : closing(text, at + 1, 1);
  if (!isBroken) yield { at: text.trimEnd().length - 1, error: CUT };
  return at;
}

/** Behind the bracket that closes; where one is missing, before the next value that is indented as this one. */
function closing(text: string, start: number, open = 0): number {
  const indent = indentAt(text, start);
  const isFlat = text.startsWith('{\n"', start);
  const marks = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[{}[\]]|\n---/g;
  marks.lastIndex = start;
  let depth = open;
  while (marks.test(text)) {
    const at = marks.lastIndex - 1;
    const mark = text[at];
    if (mark === '"') continue;
    if (mark === '-') return at - 3;
    if (mark === '{' && at > start && indent !== null && !isFlat && indentAt(text, at) === indent)
      return at;
    depth += mark === '{' || mark === '[' ? 1 : -1;
    if (depth <= 0) return at + 1;
  }
  return text.length;
}

/** null = something else stands before it in its line. */
function indentAt(text: string, at: number): string | null {
  let start = at;
  while (text[start - 1] === ' ' || text[start - 1] === '\t') start -= 1;
  return start === 0 || text[start - 1] === '\n' ? text.slice(start, at) : null;
}

/** Times stay texts, as the API has them; `<<` merges. */
const SCHEMA = yaml.CORE_SCHEMA.extend({
  implicit: [
    new yaml.Type('tag:yaml.org,2002:merge', { kind: 'scalar', resolve: (word) => word === '<<' }),
  ],
});

function parsed(text: string, at: number, listed: string): Piece {
  try {
    if (text.startsWith('{')) return { at, value: JSON.parse(text), listed };
  } catch {
    // It may be YAML in brackets; if not, that reader says where it breaks, alike in every browser.
  }
  try {
    const value = yaml.load(text, { schema: SCHEMA });
    return text.includes('&') && isEndless(value, 100 * text.length)
      ? { at, error: 'its aliases unfold without end' }
      : { at, value, listed };
  } catch (error) {
    if (!(error instanceof yaml.YAMLException)) return { at, error: String(error) };
    const within = Math.min(error.mark?.position ?? 0, text.trimEnd().length - 1);
    return { at: at + within, error: error.reason };
  }
}

function isEndless(value: unknown, most: number): boolean {
  const open = [value];
  for (let seen = 0; open.length > 0; seen += 1) {
    if (seen + open.length > most) return true;
    const one = open.pop();
    if (typeof one === 'object' && one !== null)
      for (const inner of Object.values(one)) open.push(inner);
  }
  return false;
}

/** The end of the text where there is none. */
function find(text: string, pattern: RegExp, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(text)?.index ?? text.length;
}

/** From here to the end of the line, which may be all of a compact dump: then its beginning. */
function lineAt(text: string, at: number): string {
  return text.slice(at, at + 4_000).split('\n', 1)[0] ?? '';
}

/** Lines of YAML, for diffs. */
export function yamlLines(value: unknown): readonly string[] {
  const options = { noArrayIndent: true, noRefs: true, lineWidth: -1, quotingType: '"' } as const;
  return yaml.dump(value, options).trimEnd().split('\n');
}
