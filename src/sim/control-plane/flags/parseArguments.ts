/** Parses a program's arguments as pflag does, or for etcd as Go's `flag` package does. */

import { FLAG_TABLES, type ProgramName } from './flagTables';
import { FLAG_CHECKS, type FlagType, LIST_TYPES } from './flagTypes';

export interface Arguments {
  /** The flags that were given, each with a value that is valid for its type. */
  readonly flags: Readonly<Record<string, string>>;
  /** The arguments that are not flags. */
  readonly operands: readonly string[];
}

const quote = JSON.stringify;

/**
 * `args` follow the program's name. An Error has the parser's message, without the program's prefix.
 * `isExtraFlag` accepts the flags of another release, with any value.
 */
export function parseArguments(
  program: ProgramName,
  args: readonly string[],
  isExtraFlag: (name: string) => boolean = () => false,
): Arguments | Error {
  const syntax = program === 'etcd' ? GO_FLAG : PFLAG;
  const flags: Record<string, string> = {};
  const operands: string[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') break;
    if (!/^-./s.test(word)) {
      operands.push(word);
      if (syntax === GO_FLAG) break;
      continue;
    }
    if (/^--[-=]/.test(word)) return new Error(`bad flag syntax: ${word}`);
    const [name = '', attached] = syntax.split(word);
    const type = FLAG_TABLES[program].get(name) ?? (isExtraFlag(name) ? 'string' : undefined);
    if (type === undefined) return new Error(syntax.unknown(word, name));
    const value = attached ?? (type === 'bool' || type === 'version' ? 'true' : rest.shift());
    if (value === undefined)
      return new Error(`flag needs an argument: ${syntax.mention(word, name)}`);
    const error = FLAG_CHECKS[type](value);
    if (error !== '') return new Error(syntax.invalid(name, type, value, error));
    const earlier = LIST_TYPES.includes(type) ? flags[name] : '';
    flags[name] = [earlier, value].filter(Boolean).join(',');
  }
  return { flags, operands: [...operands, ...rest] };
}

interface Syntax {
  /** Returns the name and, if the word has one, the value. */
  split(word: string): readonly (string | undefined)[];
  unknown(word: string, name: string): string;
  mention(word: string, name: string): string;
  invalid(name: string, type: FlagType, value: string, error: string): string;
}

const splitAtEquals = (word: string) => word.replace(/^--?/, '').split(/=(.*)/s);

const PFLAG: Syntax = {
  split(word) {
    if (word === '-h') return ['help'];
    if (!word.startsWith('--')) return [word[1], word.slice(2).replace(/^=/, '') || undefined];
    const [name, value] = splitAtEquals(word);
    return [name?.replaceAll('_', '-'), value];
  },
  unknown: (word, name) =>
    word.startsWith('--')
      ? `unknown flag: --${splitAtEquals(word)[0]}`
      : `unknown shorthand flag: '${name}' in ${word}`,
  mention: (word, name) => (word.startsWith('--') ? word : `'${name}' in ${word}`),
  invalid: (name, _, value, error) =>
    `invalid argument ${quote(value)} for "${name === 'v' ? '-v, ' : ''}--${name}" flag: ${error}`,
};

const GO_FLAG: Syntax = {
  split: splitAtEquals,
  unknown: (_, name) => `flag provided but not defined: -${name}`,
  mention: (_, name) => `-${name}`,
  invalid: (name, type, value, error) =>
    type === 'bool'
      ? `invalid boolean value ${quote(value)} for -${name}: parse error`
      : `invalid value ${quote(value)} for flag -${name}: ${type === 'urls' ? error : 'parse error'}`,
};
