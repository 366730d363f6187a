/**
 * Follows YAML or JSON line by line, just far enough to know where quoted strings and block scalars
 * are. It works on text that no parser accepts yet, and repairs the spaces outside those.
 */

/** No-break, typographic and ideographic spaces. */
const ODD_SPACES = '\u00a0\u2000-\u200a\u202f\u205f\u3000';
/** Zero-width spaces and direction marks. Joiners are left alone, since emoji and scripts need them. */
const INVISIBLES = '\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff';
export const ODD_CHARACTER = new RegExp(`[${ODD_SPACES}${INVISIBLES}]`);
const ODD_SPACE = new RegExp(`[${ODD_SPACES}]`, 'g');
const INVISIBLE = new RegExp(`[${INVISIBLES}]`, 'g');
const GAP = new RegExp(`[ \\t${ODD_SPACES}${INVISIBLES}]*`, 'y');

/** Replaces odd spaces with plain ones and removes invisible characters. */
export function toPlainSpaces(text: string): string {
  return text.replace(ODD_SPACE, ' ').replace(INVISIBLE, '');
}

export interface ScanState {
  /** The mark that opened the current quoted string, or ''. */
  quote: string;
  flowDepth: number;
  /** The column of the latest key or dash. A scalar's further lines are indented more. */
  parentColumn: number;
  scalar: 'none' | 'plain' | 'block';
  /** The indentation of the current block scalar, or 0 before its first line. */
  blockIndent: number;
  /** Whether odd spaces occurred as syntax. Those between unquoted words are then not data either. */
  hasOddSyntax: boolean;
  /** The unquoted keys and values that begin on the latest line. */
  plainScalars: string[];
  /** The anchors on the latest line, with their `&`. */
  anchors: string[];
}

export function createScanState(): ScanState {
  return {
    quote: '',
    flowDepth: 0,
    parentColumn: -1,
    scalar: 'none',
    blockIndent: 0,
    hasOddSyntax: false,
    plainScalars: [],
    anchors: [],
  };
}

/** Whether the next line continues a scalar, so that it is data whatever it looks like. */
export function continuesScalar(state: ScanState, line: string): boolean {
  if (state.quote !== '') return true;
  if (state.scalar === 'none') return false;
  const gap = matchAt(GAP, line, 0);
  return gap === line || toPlainSpaces(gap).length > state.parentColumn;
}

/** Word processors and blogs turn `---` and the `-` of a list into these. */
const TYPOGRAPHIC_SEPARATOR = /^(?:[–—]-?|-[–—]|[–—]{2,3}) *$/m;
const TYPOGRAPHIC_BULLET = /^([ \u00a0]*)[–—−•](?=[ \u00a0])/m;

export function hasTypographicDashes(text: string): boolean {
  return /[–—−•]/.test(text) && (TYPOGRAPHIC_SEPARATOR.test(text) || TYPOGRAPHIC_BULLET.test(text));
}

/** Advances the state over one line, and returns the line with its spaces and dashes repaired. */
export function scanLine(state: ScanState, raw: string): string {
  const line =
    state.flowDepth > 0 || continuesScalar(state, raw)
      ? raw
      : raw.replace(TYPOGRAPHIC_SEPARATOR, '---').replace(TYPOGRAPHIC_BULLET, '$1-');
  state.plainScalars = [];
  state.anchors = [];
  if (/^---(?:\s|$)/.test(line))
    Object.assign(state, createScanState(), { hasOddSyntax: state.hasOddSyntax });
  if (!continuesScalar(state, line)) state.scalar = 'none';
  if (state.scalar === 'block') return scanBlockLine(state, line);
  if (state.scalar === 'plain') return state.hasOddSyntax ? toPlainSpaces(line) : line;
  return scanTokens(state, line);
}

/** Only a block scalar's indentation is syntax. */
function scanBlockLine(state: ScanState, line: string): string {
  const gap = matchAt(GAP, line, 0);
  const spaces = matchAt(/ */y, line, 0).length;
  const isBlank = gap === line && (spaces <= state.parentColumn || spaces === line.length);
  if (isBlank && state.blockIndent === 0) return toPlainSpaces(line);
  if (gap !== line && spaces <= state.parentColumn && ODD_CHARACTER.test(gap))
    state.hasOddSyntax = true;
  state.blockIndent ||= state.hasOddSyntax ? toPlainSpaces(gap).length : spaces;
  const end = Math.min(gap.length, state.blockIndent);
  return toPlainSpaces(line.slice(0, end)) + line.slice(end);
}

const END = `(?=[\\s${INVISIBLES}]|$)`;
const INDICATOR = new RegExp(`[-?:]${END}|---${END}|[&!][^\\s,[\\]{}]*`, 'y');
const BLOCK_HEADER = new RegExp(`[|>][-+\\d]{0,2}${END}`, 'y');
const PLAIN_END = new RegExp(`:${END}|\\s#|$`, 'g');
const FLOW_PLAIN_END = new RegExp(`:${END}|\\s#|[,[\\]{}]|$`, 'g');

function scanTokens(state: ScanState, line: string): string {
  let [result, at, tokenColumn] = ['', 0, 0];
  const take = (length: number, repair = (text: string) => text) => {
    result += repair(line.slice(at, at + length));
    at += length;
  };
  if (state.quote !== '') {
    if (state.hasOddSyntax) take(matchAt(GAP, line, 0).length, toPlainSpaces);
    take(findQuoteEnd(state, line, at) - at);
  }
  while (at < line.length) {
    const gap = matchAt(GAP, line, at);
    const char = line.charAt(at);
    const isFlow = state.flowDepth > 0;
    const indicator = matchAt(INDICATOR, line, at);
    const header = isFlow ? '' : matchAt(BLOCK_HEADER, line, at);
    if (gap !== '') {
      state.hasOddSyntax ||= gap.search(ODD_SPACE) >= 0;
      take(gap.length, toPlainSpaces);
    } else if (char === '#') take(line.length - at);
    else if (char === '"' || char === "'") {
      [state.quote, tokenColumn] = [char, result.length];
      take(findQuoteEnd(state, line, at + 1) - at);
    } else if ('[{'.includes(char) || (isFlow && ']},:'.includes(char))) {
      state.flowDepth += Number('[{'.includes(char)) - Number(']}'.includes(char));
      take(1);
    } else if (indicator !== '') {
      if (!isFlow && indicator === ':') state.parentColumn = tokenColumn;
      if (!isFlow && indicator === '-') state.parentColumn = result.length;
      if (char === '&') state.anchors.push(indicator);
      state.scalar = 'none';
      take(indicator.length);
    } else if (header !== '') {
      const step = Number(/\d/.exec(header)?.[0] ?? 0);
      state.scalar = 'block';
      state.blockIndent = step === 0 ? 0 : state.parentColumn + step;
      take(header.length);
    } else {
      const pattern = isFlow ? FLOW_PLAIN_END : PLAIN_END;
      pattern.lastIndex = at + 1;
      const text = line.slice(at, pattern.exec(line)?.index).trimEnd();
      tokenColumn = result.length;
      if (!isFlow && state.parentColumn >= 0 && tokenColumn > state.parentColumn)
        state.scalar = 'plain';
      state.plainScalars.push(text);
      take(text.length || 1, (plain) =>
        state.hasOddSyntax ? toPlainSpaces(plain) : plain.replace(INVISIBLE, ''),
      );
    }
  }
  return result;
}

/** Returns the offset after the closing mark, or the line's length if the string goes on. */
function findQuoteEnd(state: ScanState, line: string, from: number): number {
  const isDouble = state.quote === '"';
  for (let at = from; at < line.length; at += 1) {
    if (isDouble ? line[at] === '\\' : line.startsWith("''", at)) at += 1;
    else if (line[at] === state.quote) {
      state.quote = '';
      return at + 1;
    }
  }
  return line.length;
}

function matchAt(stickyPattern: RegExp, text: string, at: number): string {
  stickyPattern.lastIndex = at;
  return stickyPattern.exec(text)?.[0] ?? '';
}
