import { digestOf } from '../kv/auth';
import { CTL_VERBS, parseTxn } from './commands';
import {
  type CtlArgs,
  type CtlCall,
  type CtlProblem,
  type CtlUser,
  type CtlVerb,
  isProblem,
  problem,
} from './types';

/**
 * Reads what one types behind `etcdctl` (which may be there). Returns what is to be sent, or why the line cannot
 * be carried out and what to write instead.
 */
export function parseCtl(command: string): CtlCall | CtlProblem {
  const [first = '', ...lines] = command.trim().split('\n');
  const split = wordsOfLine(first);
  if ('unfinished' in split)
    return problem('a quote is not closed', `write another ${split.unfinished} at its end`);
  const unsigned = takeUser(split[0] === 'etcdctl' ? split.slice(1) : split);
  if (isProblem(unsigned)) return unsigned;
  const { words, user } = unsigned;
  const call = /^txn( (-i|--interactive))?$/.test(words.join(' '))
    ? parseTxn(lines, parseCtl)
    : lines.some((line) => line.trim() !== '')
      ? problem('only txn has more than one line', 'write each command on its own')
      : parseWords(words);
  return user === null || isProblem(call) ? call : signed(call, user);
}

/** Only requests carry a token here: who may watch, and who may renew a lease, is not modelled. */
function signed(call: CtlCall, user: CtlUser): CtlCall | CtlProblem {
  if (call.to === 'member' && call.kv.op !== 'watch') return { ...call, user };
  return problem(
    'there is no --user for this command here',
    'leave --user out; get, put, del, txn, lease, compact, defrag, alarm, auth, user and role take it',
  );
}

function parseWords(words: readonly string[]): CtlCall | CtlProblem {
  if (words.length === 0) return problem('nothing to do', 'write for instance get foo');
  const verb = verbOf(words);
  if (verb === undefined) return unknown(words);
  const given = argsOf(verb, words.slice(verb.name.split(' ').length));
  if (isProblem(given)) return given;
  const [least, most] = verb.takes;
  const { length } = given.args;
  if (length < least || length > most)
    return problem(
      `${verb.name} command needs ${least === most ? least : `${least} to ${most}`} argument${most === 1 ? '' : 's'}, not ${length}`,
      `write ${verb.usage}`,
    );
  return verb.parse(given);
}

function verbOf(words: readonly string[]): CtlVerb | undefined {
  return CTL_VERBS.find(({ name }) => name.split(' ').every((word, i) => words[i] === word));
}

function argsOf(verb: CtlVerb, words: readonly string[]): CtlArgs | CtlProblem {
  const args: string[] = [];
  const flags: Record<string, string | true> = {};
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? '';
    if (!word.startsWith('--')) {
      args.push(word);
      continue;
    }
    const [name = '', ...rest] = word.slice(2).split('=');
    if (verb.flags.includes(name)) {
      if (rest.join('=') !== 'false') flags[name] = true;
    } else if (verb.flags.includes(`${name}=`)) {
      const value = rest.length > 0 ? rest.join('=') : words[++i];
      if (value === undefined) return problem(`flag needs an argument: --${name}`, verb.usage);
      flags[name] = value;
    } else return problem(`unknown flag: --${name}`, `write ${verb.usage}`);
  }
  return { args, flags };
}

/** Says what is near to what was written. */
function unknown(words: readonly string[]): CtlProblem {
  const [first = ''] = words;
  const family = CTL_VERBS.filter(({ name }) => name.split(' ')[0] === first);
  const near = family.length > 0 ? family : CTL_VERBS.filter(({ name }) => name[0] === first[0]);
  const names = (near.length > 0 ? near : CTL_VERBS).map(({ name }) => name).join(', ');
  return problem(
    `unknown command "${words.slice(0, 2).join(' ')}" for "etcdctl"`,
    `there is ${names}`,
  );
}

/** Flags that every command of etcdctl knows, wherever they stand; both take a value. */
const GLOBAL = ['user', 'password'] as const;

/** A line without them, and as whom it is to be carried out. */
interface Unsigned {
  readonly words: readonly string[];
  /** null = as nobody. */
  readonly user: CtlUser | null;
}

/** Takes `--user name:password`, or `--user name --password password`, out of a line (etcdctl global.go, authCfgFromCmd). */
function takeUser(line: readonly string[]): Unsigned | CtlProblem {
  const words: string[] = [];
  const given: Partial<Record<(typeof GLOBAL)[number], string>> = {};
  for (let i = 0; i < line.length; i += 1) {
    const word = line[i] ?? '';
    const flag = GLOBAL.find((name) => word === `--${name}` || word.startsWith(`--${name}=`));
    if (flag === undefined) {
      words.push(word);
      continue;
    }
    const value = word.includes('=') ? word.slice(word.indexOf('=') + 1) : line[++i];
    if (value === undefined)
      return problem(`flag needs an argument: --${flag}`, 'write --user name:password');
    given[flag] = value;
  }
  const user = userOf(given.user ?? '', given.password ?? '');
  return isProblem(user) ? user : { words, user };
}

function userOf(user: string, password: string): CtlUser | null | CtlProblem {
  if (user === '') return null;
  if (password !== '') return { name: user, digest: digestOf(password) };
  const colon = user.indexOf(':');
  if (colon < 0)
    return problem('there is nobody to type a password', `write --user ${user}:password`);
  return { name: user.slice(0, colon), digest: digestOf(user.slice(colon + 1)) };
}

/** Splits a command line as a shell would: blanks part, quotes hold together, a backslash takes the next as it is. */
function wordsOfLine(line: string): readonly string[] | Unfinished {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  for (let i = 0; i < line.length; i += 1) {
    const char = line.charAt(i);
    if (char === '\\' && quote !== "'" && i + 1 < line.length) {
      i += 1;
      word = (word ?? '') + line.charAt(i);
    } else if (quote !== null) {
      if (char === quote) quote = null;
      else word = (word ?? '') + char;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (/\s/.test(char)) {
      if (word !== null) words.push(word);
      word = null;
    } else word = (word ?? '') + char;
  }
  if (quote !== null) return { unfinished: quote };
  if (word !== null) words.push(word);
  return words;
}

/** A quote that is never closed. */
interface Unfinished {
  readonly unfinished: string;
}
