import type { Refusal } from '../../dispatch';
import { suggestion } from '../../suggest';
import { digestOf } from '../kv/passwordDigest';
import { addedMembers } from '../names';
import { CTL_VERBS, parseTxn } from './commands';
import {
  type CtlArgs,
  type CtlCall,
  type CtlDeed,
  type CtlProblem,
  type CtlUser,
  type CtlVerb,
  FORMATS,
  hostOf,
  isProblem,
  problem,
} from './types';

/**
 * Reads what one types behind `etcdctl` (which may be there, or `etcdutl`). Returns what is to be done, or why the line
 * cannot be carried out and what to write instead.
 */
export function parseCtl(command: string): CtlCall | CtlProblem {
  const [first = '', ...lines] = command.trim().split('\n');
  const split = wordsOfLine(first);
  if (isProblem(split)) return split;
  const taken = takeGlobals(/^etcd[cu]tl$/.test(split[0] ?? '') ? split.slice(1) : split);
  if (isProblem(taken)) return taken;
  const { words, ...globals } = taken;
  const deed = /^txn( (-i|--interactive))?$/.test(words.join(' '))
    ? parseTxn(lines, parseCtl)
    : lines.some((line) => line.trim() !== '')
      ? problem('only txn has more than one line', 'write each command on its own')
      : parseWords(words);
  if (isProblem(deed)) return deed;
  const goesOn = deed.does === 'keepAlive' || (deed.does === 'request' && deed.kv.op === 'watch');
  // Who may watch, and who may renew a lease, is not modelled; what they hear is shown, not printed.
  if (goesOn && globals.user !== null)
    return problem('there is no --user for this command here', 'leave --user out');
  if (goesOn && globals.format !== 'simple')
    return problem('there is no --write-out for this command here', 'leave -w out');
  return { ...deed, ...globals };
}

/** Why a line cannot stand in a run whose members are these; null = it can. */
export function refusalOfCtl(command: string, members: readonly string[]): Refusal | null {
  const call = parseCtl(command);
  if (isProblem(call)) return { message: call.problem, remedy: call.remedy };
  if (call.does === 'request' && call.kv.op === 'memberAdd') {
    const { member } = call.kv;
    const [founded] = addedMembers([{ do: 'etcdctl', command }]);
    if (founded !== member || member.length > 24 || member === 'leader' || member === 'follower')
      return {
        message: `no member can be called ${member}`,
        remedy:
          'write a short name of small letters and digits right behind member add: member add e4',
      };
  }
  const named = [
    ...call.endpoints.map(hostOf),
    ...(call.does === 'restore' ? [call.name, ...call.members].filter(Boolean) : []),
  ];
  const stranger = named.find((name) => !members.includes(name));
  return stranger === undefined
    ? null
    : { message: `there is no member ${stranger}`, remedy: suggestion(stranger, members) };
}

function parseWords(words: readonly string[]): CtlDeed | CtlProblem {
  if (words.length === 0) return problem('nothing to do', 'write for instance get foo');
  if (words[0] === 'etcd')
    return problem(
      'etcd is not started from here',
      'press Esc, then /, and type "start": each stopped member is offered with its flags',
    );
  const [real] = [words.join(' '), ...words.filter((word) => word.startsWith('--'))].flatMap(
    (text) => LEFT_OUT.exec(text)?.[0] ?? [],
  );
  if (real !== undefined)
    return problem(
      `etcdctl has ${real}, the model has not`,
      real.startsWith('--')
        ? 'leave it out'
        : `there is ${CTL_VERBS.map(({ name }) => name).join(', ')}`,
    );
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
    const word = words[i] === '-l' && verb.name === 'elect' ? '--listen' : (words[i] ?? '');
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
  if (['help', '--help', '-h'].includes(first))
    return problem(
      'there are no pages of help',
      `there is ${CTL_VERBS.map(({ name }) => name).join(', ')}`,
    );
  const family = CTL_VERBS.filter(({ name }) => name.split(' ')[0] === first);
  const near = family.length > 0 ? family : CTL_VERBS.filter(({ name }) => name[0] === first[0]);
  const names = (near.length > 0 ? near : CTL_VERBS).map(({ name }) => name).join(', ');
  return problem(
    `unknown command "${words.slice(0, 2).join(' ')}" for "etcdctl"`,
    `there is ${names}`,
  );
}

/** Flags that every command of etcdctl knows, wherever they stand; all take a value. */
const GLOBAL = [
  '--user',
  '--password',
  '--endpoints',
  '--write-out',
  '-w',
  '--command-timeout',
  '--dial-timeout',
];

/** Real, and not modelled. */
const LEFT_OUT =
  /^(version|check|make-mirror|migrate|endpoint hashkv|member update|user passwd|--(cacert|cert|key|insecure-[a-z-]+|hex|debug|keepalive-[a-z]+|discovery-srv|no-password|new-user-password|detail|progress-notify|m(?:in|ax)-(?:mod|create)-rev|skip-hash-check))(?![\w-])/;

/** Takes them out of a line (etcdctl global.go). */
function takeGlobals(line: readonly string[]) {
  const words: string[] = [];
  const given: Record<string, string> = {};
  const endpoints: string[] = [];
  for (let i = 0; i < line.length; i += 1) {
    const word = line[i] ?? '';
    const flag = GLOBAL.find((name) => word === name || word.startsWith(`${name}=`));
    if (flag === undefined) {
      words.push(word);
      continue;
    }
    const value = word === flag ? line[++i] : word.slice(flag.length + 1);
    if (value === undefined) return problem(`flag needs an argument: ${flag}`, `write ${flag}=…`);
    if (flag === '--endpoints') endpoints.push(...value.split(','));
    else given[flag === '-w' ? '--write-out' : flag] = value;
  }
  const astray = endpoints.find((one) => /^https:|:(?!2379\b)\d+\/?$/.test(one));
  if (astray !== undefined)
    return problem(
      `no member listens at ${astray}`,
      `${astray.startsWith('https:') ? 'a real cluster wants TLS, which Orrery does not model: ' : ''}write http://${hostOf(astray)}:2379`,
    );
  const user = userOf(given['--user'] ?? '', given['--password'] ?? '');
  if (isProblem(user)) return user;
  const format = FORMATS.find((name) => name === (given['--write-out'] ?? 'simple'));
  if (format === undefined)
    return problem('unsupported output format', `write one of ${FORMATS.join(', ')}`);
  const timeout = timeoutOf(given, '--command-timeout');
  if (isProblem(timeout)) return timeout;
  const dialTimeout = timeoutOf(given, '--dial-timeout') ?? DIAL_TIMEOUT;
  return isProblem(dialTimeout)
    ? dialTimeout
    : { words, user, endpoints, format, timeout, dialTimeout };
}

const DIAL_TIMEOUT = 2_000_000;

function timeoutOf(
  given: Readonly<Record<string, string>>,
  flag: string,
): number | null | CtlProblem {
  const text = given[flag];
  if (text === undefined) return null;
  const [, count, unit] = /^([1-9]\d{0,5})(ms|s|m)$/.exec(text) ?? [];
  if (count === undefined)
    return problem(
      `invalid argument "${text}" for "${flag}" flag`,
      'write for instance 500ms, 30s or 2m',
    );
  return Number(count) * (unit === 'ms' ? 1_000 : unit === 's' ? 1_000_000 : 60_000_000);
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
function wordsOfLine(line: string): readonly string[] | CtlProblem {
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
    } else if (/[<>|&;`]/.test(char) || line.startsWith('$(', i)) {
      // As an argument `>/dev/null` would be the end of a range to delete.
      return problem(
        `${char} is a shell's, and etcdctl has none here`,
        'write one command, without pipes and redirections; put a value with that sign in quotes',
      );
    } else if (/\s/.test(char)) {
      if (word !== null) words.push(word);
      word = null;
    } else word = (word ?? '') + char;
  }
  if (quote !== null) return problem('a quote is not closed', `write another ${quote} at its end`);
  if (word !== null) words.push(word);
  return words;
}
