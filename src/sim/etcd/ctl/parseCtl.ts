import type { ActionValidationError } from '../../dispatch';
import { formatSuggestion } from '../../suggest';
import { hashPassword } from '../kv/passwordDigest';
import { getAddedMembers } from '../metadata';
import { CTL_COMMANDS, parseTxn } from './commands';
import {
  type CtlAction,
  type CtlArgs,
  type CtlCall,
  type CtlCommand,
  type CtlProblem,
  type CtlUser,
  isCtlProblem,
  OUTPUT_FORMATS,
  parseEndpointHost,
  problem,
} from './types';

/**
 * Parses an etcdctl command line, with or without the leading `etcdctl` or `etcdutl`. Returns the
 * call, or an error with its remedy.
 */
export function parseCtl(command: string): CtlCall | CtlProblem {
  const [first = '', ...lines] = command.trim().split('\n');
  const tokens = splitShellWords(first);
  if (isCtlProblem(tokens)) return tokens;
  const parsed = extractGlobalFlags(
    /^etcd[cu]tl$/.test(tokens[0] ?? '') ? tokens.slice(1) : tokens,
  );
  if (isCtlProblem(parsed)) return parsed;
  const { words, ...globals } = parsed;
  const action = /^txn( (-i|--interactive))?$/.test(words.join(' '))
    ? parseTxn(lines, parseCtl)
    : lines.some((line) => line.trim() !== '')
      ? problem('only txn has more than one line', 'write each command on its own')
      : parseWords(words);
  if (isCtlProblem(action)) return action;
  const isStreaming =
    action.does === 'keepAlive' || (action.does === 'request' && action.kv.op === 'watch');
  // Authorization of watches and keep-alives is not modeled, and their responses are displayed
  // instead of printed.
  if (isStreaming && globals.user !== null)
    return problem('there is no --user for this command here', 'leave --user out');
  if (isStreaming && globals.format !== 'simple')
    return problem('there is no --write-out for this command here', 'leave -w out');
  return { ...action, ...globals };
}

/** Checks a command line against a run's members. Returns null if it is valid. */
export function validateCtlCommand(
  command: string,
  members: readonly string[],
): ActionValidationError | null {
  const call = parseCtl(command);
  if (isCtlProblem(call)) return { message: call.problem, remedy: call.remedy };
  if (call.does === 'request' && call.kv.op === 'memberAdd') {
    const { member } = call.kv;
    const [addedMember] = getAddedMembers([{ do: 'etcdctl', command }]);
    if (
      addedMember !== member ||
      member.length > 24 ||
      member === 'leader' ||
      member === 'follower'
    )
      return {
        message: `no member can be called ${member}`,
        remedy:
          'write a short name of small letters and digits right behind member add: member add e4',
      };
  }
  const namedMembers = [
    ...call.endpoints.map(parseEndpointHost),
    ...(call.does === 'restore' ? [call.name, ...call.members].filter(Boolean) : []),
  ];
  const unknownMember = namedMembers.find((name) => !members.includes(name));
  return unknownMember === undefined
    ? null
    : {
        message: `there is no member ${unknownMember}`,
        remedy: formatSuggestion(unknownMember, members),
      };
}

function parseWords(words: readonly string[]): CtlAction | CtlProblem {
  if (words.length === 0) return problem('nothing to do', 'write for instance get foo');
  if (words[0] === 'etcd')
    return problem(
      'etcd is not started from here',
      'press Esc, then /, and type "start": each stopped member is offered with its flags',
    );
  const [unsupported] = [words.join(' '), ...words.filter((word) => word.startsWith('--'))].flatMap(
    (text) => UNSUPPORTED_PATTERN.exec(text)?.[0] ?? [],
  );
  if (unsupported !== undefined)
    return problem(
      `etcdctl has ${unsupported}, the model has not`,
      unsupported.startsWith('--')
        ? 'leave it out'
        : `there is ${CTL_COMMANDS.map(({ name }) => name).join(', ')}`,
    );
  const definition = findCommand(words);
  if (definition === undefined) return reportUnknownCommand(words);
  const input = parseArgs(definition, words.slice(definition.name.split(' ').length));
  if (isCtlProblem(input)) return input;
  const [minArgs, maxArgs] = definition.arity;
  const { length } = input.args;
  if (length < minArgs || length > maxArgs)
    return problem(
      `${definition.name} command needs ${minArgs === maxArgs ? minArgs : `${minArgs} to ${maxArgs}`} argument${maxArgs === 1 ? '' : 's'}, not ${length}`,
      `write ${definition.usage}`,
    );
  return definition.parse(input);
}

function findCommand(words: readonly string[]): CtlCommand | undefined {
  return CTL_COMMANDS.find(({ name }) => name.split(' ').every((word, i) => words[i] === word));
}

function parseArgs(definition: CtlCommand, words: readonly string[]): CtlArgs | CtlProblem {
  const args: string[] = [];
  const flags: Record<string, string | true> = {};
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] === '-l' && definition.name === 'elect' ? '--listen' : (words[i] ?? '');
    if (!word.startsWith('--')) {
      args.push(word);
      continue;
    }
    const [name = '', ...rest] = word.slice(2).split('=');
    if (definition.flags.includes(name)) {
      if (rest.join('=') !== 'false') flags[name] = true;
    } else if (definition.flags.includes(`${name}=`)) {
      const value = rest.length > 0 ? rest.join('=') : words[++i];
      if (value === undefined)
        return problem(`flag needs an argument: --${name}`, definition.usage);
      flags[name] = value;
    } else return problem(`unknown flag: --${name}`, `write ${definition.usage}`);
  }
  return { args, flags };
}

/** Reports an unknown command and suggests similar ones. */
function reportUnknownCommand(words: readonly string[]): CtlProblem {
  const [first = ''] = words;
  if (['help', '--help', '-h'].includes(first))
    return problem(
      'there are no pages of help',
      `there is ${CTL_COMMANDS.map(({ name }) => name).join(', ')}`,
    );
  const family = CTL_COMMANDS.filter(({ name }) => name.split(' ')[0] === first);
  const similar =
    family.length > 0 ? family : CTL_COMMANDS.filter(({ name }) => name[0] === first[0]);
  const names = (similar.length > 0 ? similar : CTL_COMMANDS).map(({ name }) => name).join(', ');
  return problem(
    `unknown command "${words.slice(0, 2).join(' ')}" for "etcdctl"`,
    `there is ${names}`,
  );
}

/** Flags that every etcdctl command accepts in any position. All take a value. */
const GLOBAL_FLAGS = [
  '--user',
  '--password',
  '--endpoints',
  '--write-out',
  '-w',
  '--command-timeout',
  '--dial-timeout',
];

/** Commands and flags that real etcdctl has but the simulation does not model. */
const UNSUPPORTED_PATTERN =
  /^(version|check|make-mirror|migrate|endpoint hashkv|member update|user passwd|--(cacert|cert|key|insecure-[a-z-]+|hex|debug|keepalive-[a-z]+|discovery-srv|no-password|new-user-password|detail|progress-notify|m(?:in|ax)-(?:mod|create)-rev|skip-hash-check))(?![\w-])/;

/** Removes the global flags from a line and parses them (etcdctl global.go). */
function extractGlobalFlags(line: readonly string[]) {
  const words: string[] = [];
  const flagValues: Record<string, string> = {};
  const endpoints: string[] = [];
  for (let i = 0; i < line.length; i += 1) {
    const word = line[i] ?? '';
    const flag = GLOBAL_FLAGS.find((name) => word === name || word.startsWith(`${name}=`));
    if (flag === undefined) {
      words.push(word);
      continue;
    }
    const value = word === flag ? line[++i] : word.slice(flag.length + 1);
    if (value === undefined) return problem(`flag needs an argument: ${flag}`, `write ${flag}=…`);
    if (flag === '--endpoints') endpoints.push(...value.split(','));
    else flagValues[flag === '-w' ? '--write-out' : flag] = value;
  }
  const badEndpoint = endpoints.find((endpoint) => /^https:|:(?!2379\b)\d+\/?$/.test(endpoint));
  if (badEndpoint !== undefined)
    return problem(
      `no member listens at ${badEndpoint}`,
      `${badEndpoint.startsWith('https:') ? 'a real cluster wants TLS, which Orrery does not model: ' : ''}write http://${parseEndpointHost(badEndpoint)}:2379`,
    );
  const user = parseUser(flagValues['--user'] ?? '', flagValues['--password'] ?? '');
  if (isCtlProblem(user)) return user;
  const format = OUTPUT_FORMATS.find((name) => name === (flagValues['--write-out'] ?? 'simple'));
  if (format === undefined)
    return problem('unsupported output format', `write one of ${OUTPUT_FORMATS.join(', ')}`);
  const timeout = parseTimeout(flagValues, '--command-timeout');
  if (isCtlProblem(timeout)) return timeout;
  const dialTimeout = parseTimeout(flagValues, '--dial-timeout') ?? DIAL_TIMEOUT_MICROS;
  return isCtlProblem(dialTimeout)
    ? dialTimeout
    : { words, user, endpoints, format, timeout, dialTimeout };
}

const DIAL_TIMEOUT_MICROS = 2_000_000;

function parseTimeout(
  flagValues: Readonly<Record<string, string>>,
  flag: string,
): number | null | CtlProblem {
  const text = flagValues[flag];
  if (text === undefined) return null;
  const [, count, unit] = /^([1-9]\d{0,5})(ms|s|m)$/.exec(text) ?? [];
  if (count === undefined)
    return problem(
      `invalid argument "${text}" for "${flag}" flag`,
      'write for instance 500ms, 30s or 2m',
    );
  return Number(count) * (unit === 'ms' ? 1_000 : unit === 's' ? 1_000_000 : 60_000_000);
}

function parseUser(user: string, password: string): CtlUser | null | CtlProblem {
  if (user === '') return null;
  if (password !== '') return { name: user, digest: hashPassword(password) };
  const colon = user.indexOf(':');
  if (colon < 0)
    return problem('there is nobody to type a password', `write --user ${user}:password`);
  return { name: user.slice(0, colon), digest: hashPassword(user.slice(colon + 1)) };
}

/**
 * Splits a line as a shell would: whitespace separates, quotes group, and a backslash escapes the
 * next character.
 */
function splitShellWords(line: string): readonly string[] | CtlProblem {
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
      // Rejects shell syntax: taken as an argument, `>/dev/null` would be the end of a range to
      // delete.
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
