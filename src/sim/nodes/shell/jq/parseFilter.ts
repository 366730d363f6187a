/**
 * Parses a jq filter with the jq-ts package ("the library"). The library's grammar lacks some of jq
 * 1.8's syntax and differs in precedence, so the source is first rewritten with explicit
 * parentheses and quotes.
 */

import { LexError, ParseError, parse } from '@gabrielbryk/jq-ts';
import { LIMITS, LimitError, UnsimulatedError } from '../limits';

export type FilterNode = ReturnType<typeof parse>;

export class CompileError extends Error {}

const TOKEN_FORMS = [
  /\s+|#.*/, // blanks or a comment
  /\.\./,
  /\d+\.?\d*(?:e[-+]?\d+)?/, // number
  /[.$@]?\w+/, // name, field, variable or format
  /\?\/\/|\/\/=?|[-+*/%|<>=!]=/, // operator of several characters
  /./,
];
const TOKEN = new RegExp(TOKEN_FORMS.map((form) => form.source).join('|'), 'iy');
const UNSIMULATED_TOKEN = /^(\?\/\/|\$__\w+|import|include|label)$/;
/** The text of a string, up to its closing quote or the next `\(`. */
const STRING_TEXT = /(?:[^"\\]|\\[^(])*/y;
const CLOSERS = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
  ['if', 'end'],
]);
/** A token that precedes the left operand of `as` or of an assignment. */
const SEPARATOR = /^([|,;:]|then|elif|else)$/;
/** A token that ends the body of `as` or `def`. */
const BODY_END = /^(;|then|elif|else)$/;
/** A token that ends the right side of `=` or `|=`. */
const ASSIGNMENT_END = /^([|,;]|\/\/|then|elif|else)$/;
/** An operator or keyword after which a new term starts. */
const OPERATOR = /^([-+*/%|<>=!,;:]+|then|elif|else|and|or|as|try|catch|reduce|foreach)$/;
/** Limits a filter's length, because the library's parser recurses on each operator. */
const MAX_TOKENS = 3_000;

export function parseFilter(source: string): FilterNode {
  try {
    return parse(normalize(source) || '.');
  } catch (error) {
    if (!(error instanceof LexError || error instanceof ParseError)) throw error;
    throw new CompileError(`syntax error, ${error.message.toLowerCase()}`);
  }
}

/**
 * Rewrites a filter for the library. The text is read into atoms: an atom is a token, a string, or a
 * group in brackets that is already rewritten.
 */
function normalize(source: string): string {
  let position = 0;
  let tokenCount = 0;
  /** Consumes a match of a sticky pattern. Returns '' if there is none. */
  const take = (pattern: RegExp): string => {
    if (tokenCount++ > MAX_TOKENS) throw new LimitError('a jq filter of this length');
    pattern.lastIndex = position;
    const text = pattern.exec(source)?.[0] ?? '';
    position += text.length;
    return text;
  };
  /** Reads a string after its opening quote. `"a\(.b)"` becomes `("a"+((.b)|tostring)+"")`. */
  const readString = (format: string, depth: number): string => {
    const readText = () => `"${take(STRING_TEXT).replaceAll('\n', '\\n')}"`;
    const terms = [readText()];
    while (take(/\\\(/y))
      terms.push(`((${regroup(readAtoms(')', depth + 1))})|${format})`, readText());
    if (!take(/"/y)) throw new CompileError('syntax error, unexpected end of file');
    return terms.length === 1 ? terms.join('') : `(${terms.join('+')})`;
  };
  /** In an object, `$a: f` becomes `($a): f`, and `$a` alone becomes `"a": $a`. */
  const readVariableKey = (variable: string): string[] => {
    const hasValue = take(/\s*:/y) !== '';
    return hasValue ? [`(${variable})`, ':'] : [`"${variable.slice(1)}"`, ':', variable];
  };
  /** Reads up to `closer`, which is '' for the end of the filter. */
  const readAtoms = (closer: string, depth: number): string[] => {
    if (depth > LIMITS.nesting) throw new LimitError('a jq filter that is nested too deeply');
    const atoms: string[] = [];
    for (let token = take(TOKEN); token !== closer; token = take(TOKEN)) {
      if (['', ')', ']', '}'].includes(token))
        throw new CompileError(`syntax error, unexpected ${token ? `'${token}'` : 'end of file'}`);
      const isBlankOrComment = /^[\s#]/.test(token);
      if (isBlankOrComment) continue;
      const previous = atoms.at(-1) ?? ',';
      const isKey = closer === '}' && previous === ',';
      const groupCloser = CLOSERS.get(token);
      // Keys and fields get quotes, so that one such as `end` is not taken for a keyword.
      if (isKey && /^\w/.test(token)) atoms.push(`"${token}"`);
      else if (isKey && token.startsWith('$')) atoms.push(...readVariableKey(token));
      else if (UNSIMULATED_TOKEN.test(token)) throw new UnsimulatedError(`${token} in jq`);
      else if (token === '"') {
        const format = previous.startsWith('@') ? atoms.pop() : undefined;
        const text = readString(format ?? 'tostring', depth);
        // `."a"` becomes `.["a"]`.
        if (previous === '.') addGroup(atoms, `[${text}]`);
        else atoms.push(text);
      } else if (groupCloser !== undefined) {
        addGroup(atoms, closeGroup(token, readAtoms(groupCloser, depth + 1), groupCloser));
      } else atoms.push(token.replace(/^\.([a-z_]\w*)$/i, '."$1"'));
    }
    return atoms;
  };
  return regroup(readAtoms('', 0));
}

/** Whether the atom at `index` begins a term, instead of continuing one as `[0]` does in `.a[0]`. */
const beginsTerm = (atoms: readonly string[], index: number): boolean =>
  OPERATOR.test(atoms[index - 1] ?? ',');

/** Appends a group. `.a.[0]` becomes `.a[0]`. */
function addGroup(atoms: string[], group: string): void {
  if (group.startsWith('[') && atoms.at(-1) === '.' && !beginsTerm(atoms, atoms.length - 1))
    atoms.pop();
  atoms.push(group);
}

/**
 * Joins a group's atoms into one. Adds the `else .` that jq implies to an `if` without `else`, and
 * rewrites `[a | b]` as `[(a | b)]`.
 */
function closeGroup(opener: string, atoms: string[], closer: string): string {
  if (opener === 'if')
    return `(if ${regroup(atoms)}${atoms.includes('else') ? '' : ' else .'} end)`;
  const isPipe = opener === '[' && atoms.includes('|') && !atoms.includes(':');
  return isPipe ? `[(${regroup(atoms)})]` : opener + regroup(atoms) + closer;
}

/**
 * Joins atoms, adding parentheses that make jq's precedence explicit. Works from right to left, so
 * that a nested construct is already a single atom when the enclosing one is reached.
 */
function regroup(original: readonly string[]): string {
  const atoms = [...original];
  for (let i = atoms.length - 1; i >= 0; i -= 1) {
    const atom = atoms[i];
    if (atom === '?') groupOptional(atoms, i);
    else if (atom === 'try') groupTry(atoms, i);
    else if (atom === '=' || atom === '|=') groupAssignment(atoms, i);
    // `as PATTERN |` is a binding. In `reduce` and `foreach`, no pipe follows the pattern.
    else if (atom === 'as' && atoms[i + 2] === '|') i = groupBinding(atoms, i);
    else if (atom === 'def') groupDefinition(atoms, i);
  }
  return atoms.join(' ');
}

/** Where the operand that precedes `index` begins. */
const findStart = (atoms: readonly string[], index: number): number =>
  atoms.slice(0, index).findLastIndex((atom) => SEPARATOR.test(atom)) + 1;

/** Returns the index of the first atom after `index` that matches, or `atoms.length`. */
function findEnd(atoms: readonly string[], index: number, pattern: RegExp): number {
  const end = atoms.findIndex((atom, i) => i > index && pattern.test(atom));
  return end < 0 ? atoms.length : end;
}

/** Replaces the atoms from `start` up to `end` by one in parentheses. */
function parenthesize(atoms: string[], start: number, end: number, suffix = ''): void {
  atoms.splice(start, end - start, `(${atoms.slice(start, end).join(' ')}${suffix})`);
}

/**
 * Rewrites `(.a.b)?` as `((.a.b)|.)?`. In jq, `(.a.b)?` suppresses every error, while `.a.b?`
 * suppresses only that of `.b`. Without the added pipe, both would parse to the same tree.
 */
function groupOptional(atoms: string[], index: number): void {
  if (atoms[index - 1]?.startsWith('(') && beginsTerm(atoms, index - 1))
    parenthesize(atoms, index - 1, index, '|.');
}

/** `try` and `catch` each take one term: `try a | b` becomes `(try a catch empty) | b`. */
function groupTry(atoms: string[], index: number): void {
  const bodyEnd = findEnd(atoms, index + 1, OPERATOR);
  if (atoms[bodyEnd] === 'catch') parenthesize(atoms, index, findEnd(atoms, bodyEnd + 1, OPERATOR));
  else parenthesize(atoms, index, bodyEnd, ' catch empty');
}

/** `a = b // c` becomes `(a = b) // c`. */
function groupAssignment(atoms: string[], index: number): void {
  const end = findEnd(atoms, index, ASSIGNMENT_END);
  if (atoms[end] === '//') parenthesize(atoms, findStart(atoms, index), end);
}

/** `a + b as $x | c` becomes `((a + b) as $x | c)`. Returns the index of the new atom. */
function groupBinding(atoms: string[], index: number): number {
  const start = findStart(atoms, index);
  const end = findEnd(atoms, index, BODY_END);
  const bound = regroup(atoms.slice(start, index));
  atoms.splice(start, end - start, `((${bound}) ${atoms.slice(index, end).join(' ')})`);
  return start;
}

/** `def f($a): b; c` becomes `(def f(a): a as $a | b; c)`. */
function groupDefinition(atoms: string[], index: number): void {
  const parametersIndex = index + 2;
  const parameters = atoms[parametersIndex] ?? '';
  const valueNames = parameters.match(/(?<=\$)\w+/g) ?? [];
  if (valueNames.length > 0) {
    const bindings = valueNames.map((name) => `${name} as $${name}|`).join('');
    // Replaces the parameters and the colon after them.
    atoms.splice(parametersIndex, 2, `${parameters.replaceAll('$', '')}:${bindings}`);
  }
  const bodyEnd = findEnd(atoms, index, BODY_END);
  parenthesize(atoms, index, findEnd(atoms, bodyEnd, BODY_END));
}
