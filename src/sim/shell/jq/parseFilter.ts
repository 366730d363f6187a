/**
 * Parses a filter with jq-ts. Its grammar lacks some forms and groups others differently from jq
 * 1.8, so the text first gets the parentheses and quotes that make both read it alike.
 */

import { LexError, ParseError, parse } from '@gabrielbryk/jq-ts';
import { LIMITS, LimitError, UnsimulatedError } from '../limits';

export type FilterNode = ReturnType<typeof parse>;

export class CompileError extends Error {}

const TOKEN = /\s+|#.*|\.\.|\d+\.?\d*(?:e[-+]?\d+)?|[.$@]?\w+|\?\/\/|\/\/=?|[-+*/%|<>=!]=|./iy;
const CLOSERS = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
  ['if', 'end'],
]);
const SEPARATOR = /^([|,;:]|then|elif|else)$/;
const OPERATOR = /^([-+*/%|<>=!,;:]+|then|elif|else|and|or|as|try|catch|reduce|foreach)$/;
/** The library's parser recurses on each operator. */
const MAX_TOKENS = 3_000;

export function parseFilter(source: string): FilterNode {
  try {
    return parse(normalize(source) || '.');
  } catch (error) {
    if (!(error instanceof LexError || error instanceof ParseError)) throw error;
    throw new CompileError(`syntax error, ${error.message.toLowerCase()}`);
  }
}

function normalize(source: string): string {
  let [at, tokens] = [0, 0];
  const take = (pattern: RegExp): string => {
    if (tokens++ > MAX_TOKENS) throw new LimitError('a jq filter of this length');
    pattern.lastIndex = at;
    const text = pattern.exec(source)?.[0] ?? '';
    at += text.length;
    return text;
  };
  /** A string with `\(...)` becomes a sum. */
  const readString = (format: string, depth: number): string => {
    const readText = () => `"${take(/(?:[^"\\]|\\[^(])*/y).replaceAll('\n', '\\n')}"`;
    const terms = [readText()];
    while (take(/\\\(/y))
      terms.push(`((${regroup(readAtoms(')', depth + 1))})|${format})`, readText());
    if (!take(/"/y)) throw new CompileError('syntax error, unexpected end of file');
    return terms.length === 1 ? terms.join('') : `(${terms.join('+')})`;
  };
  /** An atom is a token, a string, or a group that is already normalized. */
  const readAtoms = (closer: string, depth: number): string[] => {
    if (depth > LIMITS.nesting) throw new LimitError('a jq filter that is nested too deeply');
    const atoms: string[] = [];
    for (let token = take(TOKEN); token !== closer; token = take(TOKEN)) {
      if (/^[)\]}]?$/.test(token))
        throw new CompileError(`syntax error, unexpected ${token ? `'${token}'` : 'end of file'}`);
      if (/^[\s#]/.test(token)) continue;
      const previous = atoms.at(-1) ?? ',';
      const isKey = closer === '}' && previous === ',';
      const end = CLOSERS.get(token);
      if (isKey && /^\w/.test(token)) atoms.push(`"${token}"`);
      else if (isKey && token.startsWith('$'))
        atoms.push(
          take(/\s*:/y) ? `(${token})` : `"${token.slice(1)}"`,
          ':',
          ...(source[at - 1] === ':' ? [] : [token]),
        );
      else if (/^(\?\/\/|\$__\w+|import|include|label)$/.test(token))
        throw new UnsimulatedError(`${token} in jq`);
      else if (token === '"') {
        const format = previous.startsWith('@') ? atoms.pop() : undefined;
        const text = readString(format ?? 'tostring', depth);
        if (previous === '.') addGroup(atoms, `[${text}]`);
        else atoms.push(text);
      } else if (end !== undefined) {
        addGroup(atoms, closeGroup(token, readAtoms(end, depth + 1), end));
      } else atoms.push(token.replace(/^\.([a-z_]\w*)$/i, '."$1"'));
    }
    return atoms;
  };
  return regroup(readAtoms('', 0));
}

/** `.a.[0]` is `.a[0]`. */
function addGroup(atoms: string[], group: string): void {
  if (group.startsWith('[') && atoms.at(-1) === '.' && !OPERATOR.test(atoms.at(-2) ?? ','))
    atoms.pop();
  atoms.push(group);
}

function closeGroup(opener: string, atoms: string[], closer: string): string {
  if (opener === 'if')
    return `(if ${regroup(atoms)}${atoms.includes('else') ? '' : ' else .'} end)`;
  const isPipe = opener === '[' && atoms.includes('|') && !atoms.includes(':');
  return isPipe ? `[(${regroup(atoms)})]` : opener + regroup(atoms) + closer;
}

/** Works from the right, so that what a construct governs is already one atom. */
function regroup(given: readonly string[]): string {
  const atoms = [...given];
  const findStart = (at: number) =>
    atoms.slice(0, at).findLastIndex((atom) => SEPARATOR.test(atom)) + 1;
  const findEnd = (at: number, pattern = /^(;|then|elif|else)$/) => {
    const end = atoms.findIndex((atom, i) => i > at && pattern.test(atom));
    return end < 0 ? atoms.length : end;
  };
  const merge = (from: number, to: number, format: (inner: string[]) => string) =>
    atoms.splice(from, to - from, format(atoms.slice(from, to)));
  const wrap = (from: number, to: number, suffix = '') =>
    merge(from, to, (inner) => `(${inner.join(' ')}${suffix})`);
  for (let i = atoms.length - 1; i >= 0; i -= 1) {
    const atom = atoms[i];
    // A bare `?` is left only after an index, whose own error is all that it hides.
    if (atom === '?' && atoms[i - 1]?.startsWith('(') && OPERATOR.test(atoms[i - 2] ?? ','))
      wrap(i - 1, i, '|.');
    else if (atom === 'try') {
      const end = findEnd(i + 1, OPERATOR);
      if (atoms[end] === 'catch') wrap(i, findEnd(end + 1, OPERATOR));
      else wrap(i, end, ' catch empty');
    } else if (atom === '=' || atom === '|=') {
      const end = findEnd(i, /^([|,;]|\/\/|then|elif|else)$/);
      if (atoms[end] === '//') wrap(findStart(i), end);
    } else if (atom === 'as' && atoms[i + 2] === '|') {
      const start = findStart(i);
      merge(
        start,
        findEnd(i),
        (inner) => `((${regroup(inner.slice(0, i - start))}) ${inner.slice(i - start).join(' ')})`,
      );
      i = start;
    } else if (atom === 'def') {
      const values = atoms[i + 2]?.match(/(?<=\$)\w+/g) ?? [];
      if (values.length > 0)
        atoms.splice(
          i + 2,
          2,
          `${atoms[i + 2]?.replaceAll('$', '')}:${values.map((name) => `${name} as $${name}|`).join('')}`,
        );
      wrap(i, findEnd(findEnd(i)));
    }
  }
  return atoms.join(' ');
}
