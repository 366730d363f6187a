/**
 * Reads EDN (github.com/edn-format/edn) as Clojure prints it. The `edn-data` package is not used,
 * because it reports no positions and silently drops a form that is cut off.
 */

/**
 * Lists, vectors and sets are arrays, and a tagged element is its element. Keywords (with their
 * colon), symbols and numbers that a double cannot hold are their source text.
 */
export type EdnValue = null | boolean | number | string | EdnValue[] | Map<EdnValue, EdnValue>;

/** An error at an offset in the text. */
export class EdnError extends Error {
  constructor(
    readonly offset: number,
    message: string,
    readonly fix: string,
  ) {
    super(message);
  }
}

/** Stack traces in a Jepsen history nest about ten levels deep. */
export const MAX_EDN_DEPTH = 200;

const SPACE = /[\s,]*/y;
const COMMENT = /;[^\n]*/y;
const ATOM = /\\?.[^\s,;"()[\]{}]*/sy;
const STRING_DELIMITER = /["\\]/g;
const NUMBER = /^[-+]?\d+(?:N|(?:\.\d*)?(?:[eE][-+]?\d+)?M?)$/;
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const ESCAPES: Readonly<Record<string, string>> = { t: '\t', r: '\r', n: '\n', b: '\b', f: '\f' };
const SYNTAX_FIX = 'correct the EDN, or copy the whole file again';

/** A form and the offset at which it starts. */
export interface EdnForm {
  readonly value: EdnValue;
  readonly offset: number;
}

/**
 * Yields the top-level forms one by one, and of a top-level list or vector its items, so that a
 * long history is never in memory as a whole. Throws an `EdnError`.
 */
export function* readEdnItems(text: string): Generator<EdnForm> {
  const reader = new EdnReader(text, 0);
  for (let next = reader.peek(0); next !== ''; next = reader.peek(0)) {
    if (next === '[' || next === '(') yield* reader.readItems(1);
    else yield { offset: reader.offset, value: reader.readForm(0) };
  }
}

/** Reads the form that starts at or after `offset`. Throws an `EdnError`. */
export function readEdnForm(text: string, offset: number): EdnValue {
  return new EdnReader(text, offset).readForm(0);
}

class EdnReader {
  constructor(
    private readonly text: string,
    public offset: number,
  ) {}

  /** Skips white space, comments and discarded forms. Returns the next character, or ''. */
  peek(depth: number): string {
    for (;;) {
      this.take(SPACE);
      if (this.text.startsWith('#_', this.offset)) {
        this.offset += 2;
        this.readForm(depth + 1);
      } else if (this.text[this.offset] === ';') this.take(COMMENT);
      else return this.text[this.offset] ?? '';
    }
  }

  readForm(depth: number): EdnValue {
    if (depth > MAX_EDN_DEPTH)
      throw new EdnError(
        this.offset,
        `nested more than ${MAX_EDN_DEPTH} levels deep`,
        'reduce the nesting',
      );
    const first = this.peek(depth);
    const start = this.offset;
    if (first === '') throw new EdnError(start, 'the text ends before a value', SYNTAX_FIX);
    if (')]}'.includes(first)) throw new EdnError(start, `unexpected ${first}`, SYNTAX_FIX);
    if (first === '"') return this.readString();
    if (first === '{') return this.readMap(depth + 1);
    if (first === '[' || first === '(') return this.readList(depth + 1);
    const atom = this.take(ATOM);
    if (first !== '#' || /^#[#']/.test(atom)) return parseAtom(atom);
    const isSet = atom === '#' && this.text[this.offset] === '{';
    return isSet ? this.readList(depth + 1) : this.readForm(depth + 1);
  }

  /** Reads from an opening bracket to its closing one. */
  *readItems(depth: number): Generator<EdnForm> {
    const start = this.offset;
    const opener = this.text[start] ?? '';
    this.offset += 1;
    for (let next = this.peek(depth); next !== CLOSERS[opener]; next = this.peek(depth)) {
      if (next === '') throw new EdnError(start, `this ${opener} is never closed`, SYNTAX_FIX);
      yield { offset: this.offset, value: this.readForm(depth) };
    }
    this.offset += 1;
  }

  private readList(depth: number): EdnValue[] {
    const items: EdnValue[] = [];
    for (const { value } of this.readItems(depth)) items.push(value);
    return items;
  }

  private readMap(depth: number): Map<EdnValue, EdnValue> {
    const start = this.offset;
    const items = this.readList(depth);
    if (items.length % 2 === 1)
      throw new EdnError(start, 'this map has a key without a value', SYNTAX_FIX);
    const map = new Map<EdnValue, EdnValue>();
    for (let i = 0; i < items.length; i += 2) map.set(items[i] ?? null, items[i + 1] ?? null);
    return map;
  }

  private readString(): string {
    const start = this.offset;
    STRING_DELIMITER.lastIndex = start + 1;
    while (STRING_DELIMITER.test(this.text)) {
      this.offset = STRING_DELIMITER.lastIndex;
      if (this.text[this.offset - 1] === '"')
        return this.text
          .slice(start + 1, this.offset - 1)
          .replace(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, code: string | undefined, char: string) =>
            code === undefined
              ? (ESCAPES[char] ?? char)
              : String.fromCharCode(Number.parseInt(code, 16)),
          );
      STRING_DELIMITER.lastIndex += 1;
    }
    throw new EdnError(start, 'this " is never closed', SYNTAX_FIX);
  }

  private take(pattern: RegExp): string {
    const start = this.offset;
    pattern.lastIndex = start;
    if (pattern.test(this.text)) this.offset = pattern.lastIndex;
    return this.text.slice(start, this.offset);
  }
}

function parseAtom(atom: string): EdnValue {
  if (atom === 'nil') return null;
  if (atom === 'true' || atom === 'false') return atom === 'true';
  if (!NUMBER.test(atom)) return atom;
  const digits = atom.replace(/[NM]$/, '');
  return Math.abs(Number(digits)) <= Number.MAX_SAFE_INTEGER ? Number(digits) : digits;
}
