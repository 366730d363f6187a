/** Syntax errors in the words of Go's JSON scanner (encoding/json/scanner.go). */

/** The valid start of a string, without its closing quote. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in strings
const STRING_START = /"(?:[^"\\\x00-\x1f]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*/y;
const LITERALS: Readonly<Record<string, string>> = { t: 'true', f: 'false', n: 'null' };

/** Returns the first syntax error, or '' for valid JSON. */
export function findJsonSyntaxError(text: string): string {
  const scanner = { text, at: 0 };
  const open: string[] = [];
  for (let needsValue = true; ; ) {
    skip(scanner, /[ \t\r\n]*/y);
    const inObject = open.at(-1) === '}';
    let error = '';
    if (needsValue) {
      const opener = skip(scanner, /[{[][ \t\r\n]*/y)[0];
      const closer = opener === '{' ? '}' : ']';
      needsValue = opener !== undefined && text[scanner.at] !== closer;
      if (opener !== undefined) open.push(closer);
      if (opener === undefined) error = scanScalar(scanner);
      else if (needsValue && opener === '{') error = scanKey(scanner);
    } else if (open.length === 0)
      return scanner.at === text.length ? '' : fail(scanner, 'after top-level value');
    else if (text[scanner.at] === open.at(-1)) {
      open.pop();
      scanner.at += 1;
    } else if (skip(scanner, /,[ \t\r\n]*/y)) {
      needsValue = true;
      error = inObject ? scanKey(scanner) : '';
    } else error = fail(scanner, inObject ? 'after object key:value pair' : 'after array element');
    if (error !== '') return error;
  }
}

interface Scanner {
  readonly text: string;
  at: number;
}

/** Consumes and returns the match of a sticky pattern. */
function skip(scanner: Scanner, pattern: RegExp): string {
  pattern.lastIndex = scanner.at;
  const [match = ''] = pattern.exec(scanner.text) ?? [];
  scanner.at += match.length;
  return match;
}

function fail({ text, at }: Scanner, context: string): string {
  const char = text[at];
  if (char === undefined) return 'unexpected end of JSON input';
  const quoted =
    char === '"'
      ? char
      : char === "'"
        ? "\\'"
        : JSON.stringify(char).slice(1, -1).replace('u00', 'x');
  return `invalid character '${quoted}' ${context}`;
}

function scanKey(scanner: Scanner): string {
  if (scanner.text[scanner.at] !== '"')
    return fail(scanner, 'looking for beginning of object key string');
  const error = scanString(scanner);
  skip(scanner, /[ \t\r\n]*/y);
  return error || (skip(scanner, /:/y) ? '' : fail(scanner, 'after object key'));
}

function scanString(scanner: Scanner): string {
  skip(scanner, STRING_START);
  if (skip(scanner, /"/y)) return '';
  if (skip(scanner, /\\u[\da-fA-F]*/y)) return fail(scanner, 'in \\u hexadecimal character escape');
  return fail(scanner, skip(scanner, /\\/y) ? 'in string escape code' : 'in string literal');
}

function scanScalar(scanner: Scanner): string {
  const first = scanner.text[scanner.at] ?? '';
  if (first === '"') return scanString(scanner);
  const literal = LITERALS[first];
  if (literal !== undefined) {
    for (const char of literal) {
      if (scanner.text[scanner.at] !== char)
        return fail(scanner, `in literal ${literal} (expecting '${char}')`);
      scanner.at += 1;
    }
    return '';
  }
  const isNegative = skip(scanner, /-/y) !== '';
  if (!skip(scanner, /0|[1-9]\d*/y))
    return fail(scanner, isNegative ? 'in numeric literal' : 'looking for beginning of value');
  if (skip(scanner, /\./y) && !skip(scanner, /\d+/y))
    return fail(scanner, 'after decimal point in numeric literal');
  if (skip(scanner, /[eE][-+]?/y) && !skip(scanner, /\d+/y))
    return fail(scanner, 'in exponent of numeric literal');
  return '';
}
