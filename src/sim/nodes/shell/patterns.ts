/** Glob patterns and the regular expressions of `grep` and `sed`. All matching is charged. */

import { CelError, compileRegexp, findGroups } from '../../base/text/re2';
import { type Charge, CommandError, UnsimulatedError } from './limits';

const BRACKET = String.raw`\[[!^]?\]?(?:\[:\w+:\]|[^\]]){0,200}?\]`;
const GLOB_TOKEN =
  /\\.|\[[!^]?(?:\]|\[:\w+:\]|\\.|[^\]\\])(?:\[:\w+:\]|\\.|[^\]\\[]|\[(?!:\w+:\])){0,200}\]|./gsu;

export const escapeGlob = (text: string) => text.replace(/[\\*?[\]!^-]/g, '\\$&');
export const unescapeGlob = (pattern: string) => pattern.replace(/\\(.)/gs, '$1');
export const escapeRegexp = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

export const isGlob = (pattern: string) =>
  (pattern.match(GLOB_TOKEN) ?? []).some((token) => /^([*?]$|\[.)/s.test(token));

function compileGlobToken(token: string): (char: string) => boolean {
  if (token === '?') return () => true;
  if (!/^\[./s.test(token)) {
    const literal = unescapeGlob(token);
    return (char) => char === literal;
  }
  try {
    const [test] = compileRegexp(token.replace(/^\[!/, '[^'));
    return (char) => test instanceof RegExp && char.search(test) === 0;
  } catch {
    // A range in the wrong order matches nothing.
    return () => false;
  }
}

/** Returns a function that lists, in rising order, where the matches that start at `from` end. */
export function compileGlob(pattern: string, charge: Charge) {
  charge(pattern.length);
  const tests = (pattern.match(GLOB_TOKEN) ?? []).map((token) =>
    token === '*' ? null : compileGlobToken(token),
  );
  return (text: string, from = 0): number[] => {
    let ends = [from];
    for (const test of tests) {
      const [first] = ends;
      if (first === undefined) break;
      ends =
        test === null
          ? Array.from({ length: text.length - first + 1 }, (_, i) => first + i)
          : ends.filter((at) => at < text.length && test(text.charAt(at))).map((at) => at + 1);
      charge(1 + ends.length);
    }
    return ends;
  };
}

export function matchesGlob(pattern: string, text: string, charge: Charge): boolean {
  return compileGlob(pattern, charge)(text).at(-1) === text.length;
}

const REGEXP_TOKEN = new RegExp(String.raw`${BRACKET}|\\.|.`, 'gs');

/** Translates a POSIX basic or extended expression to Go's syntax. Only awk has escapes in brackets. */
export function translateRegexp(pattern: string, isExtended: boolean, isAwk = false): string {
  return pattern.replace(REGEXP_TOKEN, (token: string, at: number) => {
    if (/^\\[1-9]$/.test(token)) throw new UnsimulatedError('a back-reference in a pattern');
    if (token === '\\<' || token === '\\>') return '\\b';
    if (token.startsWith('[') && !isAwk) return token.replaceAll('\\', '\\\\');
    if (isExtended) return token === '*' && at === 0 ? '' : token;
    // These are anchors only at the edge of the pattern, a group or an alternative.
    if (token === '^' && at > 0 && !/^\\[(|]$/.test(pattern.slice(Math.max(0, at - 2), at)))
      return '\\^';
    if (token === '$' && !/^(\\[)|]|$)/.test(pattern.slice(at + 1, at + 3))) return '\\$';
    if (token === '*' && at === 0) return '\\*';
    if (!/^\\?[|+?(){}]$/.test(token)) return token;
    return token.length === 2 ? token.slice(1) : `\\${token}`;
  });
}

/** `\d` is a digit only in Perl's syntax. GNU's tools read it as `d`. */
export const withoutDigitClass = (pattern: string): string =>
  pattern.replace(/\\./g, (pair) => (pair === '\\d' ? 'd' : pair));

/** Two noncharacters stand in a pattern for the tests of `grep -w`, which Go's syntax lacks. */
export const WORD_EDGES = { start: '\ufdd0', end: '\ufdd1' };
const EDGE_TESTS = new Map([
  [WORD_EDGES.start, /(?<!\w)/y],
  [WORD_EDGES.end, /(?!\w)/y],
]);

/** A script may come from a shared link, so its patterns must not run on a backtracking engine. */
export function compilePattern(source: string, charge: Charge, hasGroups = false) {
  try {
    charge(source.length);
    const steps = compileRegexp(source, hasGroups);
    charge(steps.length);
    return steps.map((step) => (step instanceof RegExp && EDGE_TESTS.get(step.source)) || step);
  } catch (error) {
    throw error instanceof CelError ? new CommandError(error.message, 2) : error;
  }
}

/** Yields the bounds of each match, and then those of its groups. */
export function* listMatches(
  steps: ReturnType<typeof compilePattern>,
  text: string,
  charge: Charge,
  isLongest = true,
): Generator<[number, number, ...(number | undefined)[]]> {
  for (let [at, lastEnd] = [0, -1]; at <= text.length; ) {
    const [from, to = 0, ...groups] = findGroups(steps, text, at, charge, isLongest) ?? [];
    if (from === undefined) return;
    // An empty match directly after another one does not count.
    if (to !== lastEnd) yield [from, to, ...groups];
    [at, lastEnd] = [Math.max(to, from + 1), to];
  }
}
