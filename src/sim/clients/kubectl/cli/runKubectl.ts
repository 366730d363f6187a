/** Runs a kubectl command line: finds the command, and determines the exit code. */

import { findClosestMatch } from '../../../base/text/suggest';
import { INVALID_OBJECT_NOTE } from '../../../kube/api/api';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { createClientError, formatErrors, type KubectlError } from '../errors';
import { withIdentity } from '../identity';
import { TOKEN_NOTICE } from '../tokenNotice';
import { readClientChanges } from './clientVersion';
import { GLOBAL_FLAGS, mergeFlags, parseCommandLine } from './commandLine';
import { getAccess, readClientConfig } from './kubeconfig';
import { KUBECTL_COMMANDS, UNMODELED_COMMANDS } from './kubectlCommands';
import { buildKustomization } from './kustomize/command';
import { withLaterFlags } from './laterFlags';
import { createPrinter } from './objectPrinters';
import {
  FatalError,
  failNotModeled,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
} from './program';
import { createTransport } from './transport';
import { orderLikeGo } from './typedObjects';
import { splitOnce } from './writeHelpers';

/** The clock, output streams and files that a console program can use. */
export type ConsoleIo = Pick<
  Shell,
  | 'release'
  | 'now'
  | 'out'
  | 'err'
  | 'read'
  | 'write'
  | 'files'
  | 'kube'
  | 'node'
  | 'env'
  | 'resolve'
  | 'continueWith'
  | 'markEndless'
  | 'setConfig'
  | 'answerInquiry'
>;

/** All commands of the real kubectl, in the order in which it suggests them. */
const UPSTREAM_COMMAND_NAMES =
  'create expose run set explain get edit delete rollout scale autoscale certificate cluster-info top cordon uncordon drain taint describe logs attach exec port-forward proxy cp auth debug events diff apply patch replace wait kustomize label annotate completion config plugin version api-versions api-resources';
/** The words of other tools for which a command is suggested (cobra's `SuggestFor`). */
type Synonyms = Readonly<Partial<Record<string, readonly string[]>>>;
const SYNONYMS_UNTIL_1_35: Synonyms = { get: ['list', 'ps'], wait: ['list', 'ps'], delete: ['rm'] };
const SYNONYMS: Synonyms = {
  get: ['list', 'ls'],
  delete: ['rm', 'remove'],
  top: ['stats'],
  describe: ['inspect'],
};

/** Runs one command; returns its exit code. */
export function* runKubectl(words: readonly string[], io: ConsoleIo): Program<number> {
  const errors: KubectlError[] = [];
  let code = 0;
  try {
    const hasChange = yield* readClientChanges(io);
    const match = findCommand(words);
    if (match === null) return handleUnknownCommand(words, io, hasChange);
    const command = withLaterFlags(match.command, hasChange);
    const parsed = parseCommandLine(command, match.words);
    // For `create rolebinding`, --user names a subject.
    const getGlobal = (flag: string, fallback = '') =>
      flag === 'user' && flag in command.flags ? fallback : parsed.getString(flag, fallback);
    const config = readClientConfig({ ...io, getString: getGlobal });
    const shell: Shell = {
      ...io,
      ...parsed,
      hasChange,
      namespace:
        parsed.getString('namespace') || ('namespace' in config && config.namespace) || 'default',
      formats: { createPrinter, buildKustomization, orderLikeGo },
      fail: (failure) =>
        errors.push(typeof failure === 'string' ? createClientError(failure) : failure),
      exit(exitCode) {
        code = exitCode;
      },
    };
    if (isEndless(shell)) io.markEndless?.();
    if (shell.getBool('help')) io.out(formatHelp(command));
    else yield* runWithClient(command.run(shell), shell, config);
  } catch (error) {
    if (!(error instanceof FatalError)) throw error;
    errors.push(error.error);
  }
  for (const line of formatErrors(errors)) io.err(`${line}\n`);
  return code || Math.min(1, errors.length);
}

/** A stream from a container does not say whether its command ends, so the usual ones are known. */
function isEndless({ getBool, argsAfterDash, commandLine }: Shell): boolean {
  return (
    ['watch', 'watch-only', 'follow'].some((flag) => getBool(flag)) ||
    (commandLine.startsWith('kubectl exec ') &&
      /\btail (.* )?-\w*f\b|^watch /i.test(argsAfterDash.join(' ')))
  );
}

/**
 * Adds the kubeconfig's server and user, `--token` and the `--as` flags to every request, and prints
 * each warning of the server once.
 */
function* runWithClient(
  program: Program,
  shell: Shell,
  config: ReturnType<typeof readClientConfig>,
): Program {
  const { hasFlag, getString, getStrings, err, commandLine } = shell;
  const printed = new Set<string>();
  const identity = {
    ...(hasFlag('token') && { token: getString('token') }),
    ...(hasFlag('as') && { as: getString('as') }),
    asGroups: [...getStrings('as-group')],
    headers: buildUserExtraHeaders(getStrings('as-user-extra')),
  };
  const hidesCertificate = hasFlag('token') && 'certificate' in config && config.certificate !== '';
  if (hidesCertificate) err(`${TOKEN_NOTICE}\n`);
  const addIdentity = (request: RequestOptions) =>
    withIdentity(
      { ...request, ...((shell.kube || shell.setConfig) && getAccess(config, shell)) },
      identity,
    );
  const send = createTransport(shell, 'server' in config ? config.server : '');
  for (let step = program.next(); !step.done; ) {
    const effect = step.value;
    const result =
      'request' in effect && effect.kind !== 'network'
        ? yield* send({ ...effect, request: addIdentity(effect.request) })
        : yield effect;
    if (effect.kind !== 'request') {
      step = program.next(result);
      continue;
    }
    for (const warning of result.warnings) {
      const mayUseInvalid = Object(result.body).items ? /^kubectl get / : /^kubectl (get|delete) /;
      if (warning.endsWith(INVALID_OBJECT_NOTE) && !mayUseInvalid.test(commandLine)) fatal(warning);
      if (!printed.has(warning)) err(`Warning: ${warning}\n`);
      printed.add(warning);
    }
    step = program.next({ ...result, warnings: [] });
  }
}

/** Each `KEY=VALUE` adds to the header of its key. kubectl ignores an argument without `=`. */
function buildUserExtraHeaders(pairs: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [key, value] of pairs.map((pair) => splitOnce(pair))) {
    if (value === undefined) continue;
    const name = `impersonate-extra-${encodeURIComponent(key)}`;
    headers[name] = name in headers ? `${headers[name]}, ${value}` : value;
  }
  return headers;
}

/**
 * Flags may appear before the command name and between its words. After the first word, cobra takes
 * the word after a flag as its value, unless the command so far has that flag as a switch.
 */
function findPositionalIndexes(words: readonly string[]): number[] {
  const positions: number[] = [];
  const takesValue = (word: string) => {
    const [first] = positions;
    if (first === undefined) return LEADING_VALUE_FLAG.test(word);
    const { flags } = KUBECTL_COMMANDS.find(({ name }) => name === words[first]) ?? {};
    const [, name] = /^--?((?<=--)[^=]+|[^-])$/.exec(word) ?? [];
    const isBare = ([names, kind]: [string, string]) =>
      (kind === 'switch' || kind === 'optional') && names.split(',').includes(name ?? '');
    return name !== undefined && !Object.entries({ ...GLOBAL_FLAGS, ...flags }).some(isBare);
  };
  for (let i = 0; i < words.length && words[i] !== '--'; i += 1) {
    const word = words[i] ?? '';
    if (!word.startsWith('-')) positions.push(i);
    else if (takesValue(word)) i += 1;
  }
  return positions;
}

const LEADING_VALUE_FLAG =
  /^(-n|--namespace|--as|--as-group|--as-user-extra|--token|--context|--user|--cluster|--kubeconfig|--request-timeout|--?v|--server|--certificate-authority|--client-certificate|--client-key|-s|-f|--filename|-k|--kustomize)$/;

/** Returns the command with the longest matching name, and the remaining words. */
export function findCommand(
  words: readonly string[],
): { command: KubectlCommand; words: string[] } | null {
  const positions = findPositionalIndexes(words);
  for (let length = Math.min(3, positions.length); length > 0; length -= 1) {
    const nameIndexes = positions.slice(0, length);
    const name = nameIndexes.map((i) => words[i]).join(' ');
    const command = KUBECTL_COMMANDS.find(
      (candidate) => candidate.name === name || candidate.aliases?.includes(name),
    );
    if (command !== undefined)
      return { command, words: words.filter((_, i) => !nameIndexes.includes(i)) };
    if (Object.hasOwn(UNMODELED_COMMANDS, name) || listSubcommands(name).length > 0) return null;
  }
  return null;
}

function listSubcommands(group: string): readonly KubectlCommand[] {
  return KUBECTL_COMMANDS.filter(({ name, aliases = [] }) =>
    [name, ...aliases].some((candidate) => candidate.startsWith(`${group} `)),
  );
}

/** Handles `help`, a command group without a subcommand, an unmodeled command, or a typo. */
function handleUnknownCommand(
  words: readonly string[],
  { out, err }: ConsoleIo,
  hasChange: Shell['hasChange'],
): number {
  const positionals = findPositionalIndexes(words).map((i) => words[i]);
  const [first = 'help', second, third] = positionals;
  const isNested = listSubcommands(`${first} ${second}`).length > 0;
  const [typedGroup, subcommand] = isNested ? [`${first} ${second}`, third] : [first, second];
  const subcommands = first === 'help' ? KUBECTL_COMMANDS : listSubcommands(typedGroup);
  // Messages use the group's name, also if an alias was typed.
  const group = subcommands[0]?.name.replace(/ \S+$/, '') ?? '';
  const unmodeledName = [`${first} ${second} ${third}`, `${first} ${second}`, first].find((name) =>
    Object.hasOwn(UNMODELED_COMMANDS, name),
  );
  if (unmodeledName !== undefined)
    failNotModeled(`kubectl ${unmodeledName}`, UNMODELED_COMMANDS[unmodeledName]);
  if (first === 'kuberc' && hasChange('kubectlKubercAndDetachKeys'))
    failNotModeled('kubectl kuberc');
  // A group takes only the global flags, and cobra parses them before it looks at the arguments.
  if (subcommands.length > 0 && first !== 'help')
    parseCommandLine({ name: group, flags: {} }, words);
  if (subcommands.length > 0 && (first === 'help' || subcommand === undefined)) {
    const width = Math.max(...subcommands.map(({ name }) => name.length));
    out(
      subcommands
        .map(({ name, description }) => `  ${name.padEnd(width)}   ${description}\n`)
        .join(''),
    );
    return 0;
  }
  if (subcommands.length > 0)
    fatal(
      `unknown command "${positionals.slice(isNested ? 2 : 1).join(' ')}"\nSee 'kubectl ${group} -h' for help and examples`,
    );
  const synonyms = hasChange('kubectlSuggestions') ? SYNONYMS : SYNONYMS_UNTIL_1_35;
  const suggestions = UPSTREAM_COMMAND_NAMES.split(' ').filter(
    (name) =>
      name.startsWith(first) ||
      synonyms[name]?.includes(first) ||
      findClosestMatch(first, [name], 2) !== null,
  );
  const hint =
    suggestions.length === 0 ? '' : `\n\nDid you mean this?\n\t${suggestions.join('\n\t')}`;
  err(`error: unknown command "${first}" for "kubectl"${hint}\n`);
  return 1;
}

function formatHelp({ name, description, usage, flags }: KubectlCommand): string {
  // The command's own flags come first, and also replace a global one of the same name.
  const options = Object.entries(mergeFlags(flags, GLOBAL_FLAGS, flags)).map(([names, kind]) => {
    const [long, short] = names.split(',');
    return `  ${short === undefined ? '    ' : `-${short}, `}--${long}${kind === 'switch' ? '' : '=…'}\n`;
  });
  return `${description}\n\nUsage:\n  kubectl ${name} ${usage}\n\nOptions:\n${options.join('')}`;
}
