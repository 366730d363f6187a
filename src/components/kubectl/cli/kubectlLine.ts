import type { Ask } from '../../../kube/client/apiClient';
import { nearest } from '../../suggest';
import { type Fault, ownWords, printComplaints } from '../sim/complaints';
import { spoken } from '../speaker';
import { KUBECTL_COMMANDS, LEFT_OUT } from './kubectlCommands';
import {
  CONTEXT_NAMESPACE,
  Fatal,
  type Flags,
  fatal,
  type KubectlCommand,
  notModelled,
  type Program,
  type Shell,
} from './program';

/** The words behind `kubectl`: which command they mean, its flags (as pflag reads them), and how it ends. */

/** Where a program of the console runs. */
export type Machine = Pick<Shell, 'now' | 'out' | 'err' | 'read' | 'write' | 'files'>;

export const GLOBAL_FLAGS: Flags = {
  'namespace,n': 'text',
  as: 'text',
  'as-group': 'list',
  token: 'text',
  'help,h': 'switch',
};
const GLOBALS_LACKED = [
  'context',
  'kubeconfig',
  'cluster',
  'server',
  'user',
  'request-timeout',
  'v',
  'as-uid',
];

/** All that the real one has, in the order in which it suggests them. */
const REAL_NAMES =
  'create expose run set explain get edit delete rollout scale autoscale certificate cluster-info top cordon uncordon drain taint describe logs attach exec port-forward proxy cp auth debug events diff apply patch replace wait kustomize label annotate completion config plugin version api-versions api-resources';
const MEANT: Readonly<Record<string, string>> = { list: 'get', ps: 'get', rm: 'delete' };

/** Runs one command; returns its exit code. */
export function* kubectl(words: readonly string[], machine: Machine): Program<number> {
  const faults: Fault[] = [];
  let code = 0;
  try {
    const found = commandIn(words);
    if (found === null) return strange(words, machine);
    const [command, given] = [found.command, parsed(found.command, found.words)];
    const text = (flag: string, otherwise = '') => given.values.get(flag)?.at(-1) ?? otherwise;
    const shell: Shell = {
      ...machine,
      args: given.args,
      rest: given.rest,
      has: (flag) => given.values.has(flag),
      isOn: (flag, otherwise = false) => text(flag, String(otherwise)) === 'true',
      text,
      list: (flag) => given.values.get(flag) ?? [],
      namespace: text('namespace') || (machine.read(CONTEXT_NAMESPACE) ?? '').trim() || 'default',
      fail: (fault) => faults.push(typeof fault === 'string' ? ownWords(fault) : fault),
      exit(wanted) {
        code = wanted;
      },
    };
    if (shell.isOn('help')) machine.out(helpOf(command));
    else yield* speaking(command.run(shell), shell);
  } catch (error) {
    if (!(error instanceof Fatal)) throw error;
    faults.push(error.fault);
  }
  for (const line of printComplaints(faults)) machine.err(`${line}\n`);
  return code || Math.min(1, faults.length);
}

/** Every request goes out in the name that the flags give. */
function* speaking(program: Program, { has, text, list }: Shell): Program {
  const by = {
    ...(has('token') && { token: text('token') }),
    ...(has('as') && { as: text('as') }),
    asGroups: [...list('as-group')],
  };
  const signed = (ask: Ask) => spoken(ask, by);
  for (let step = program.next(); !step.done; ) {
    const wish = step.value;
    step = program.next(yield 'ask' in wish ? { ...wish, ask: signed(wish.ask) } : wish);
  }
}

/** Flags of every command may stand before its name, and between its words. */
function positionsOfNames(words: readonly string[]): number[] {
  const positions: number[] = [];
  for (let i = 0; i < words.length && words[i] !== '--'; i += 1) {
    const word = words[i] ?? '';
    if (!word.startsWith('-')) positions.push(i);
    else if (/^(-n|--namespace|--as|--as-group|--token|--context|-f|--filename)$/.test(word))
      i += 1;
  }
  return positions;
}

/** The command with the longest name that fits, and the other words. */
export function commandIn(
  words: readonly string[],
): { command: KubectlCommand; words: string[] } | null {
  const positions = positionsOfNames(words);
  for (let length = Math.min(3, positions.length); length > 0; length -= 1) {
    const own = positions.slice(0, length);
    const name = own.map((i) => words[i]).join(' ');
    const command = KUBECTL_COMMANDS.find(
      (one) => one.name === name || one.aliases?.includes(name),
    );
    if (command !== undefined) return { command, words: words.filter((_, i) => !own.includes(i)) };
    if (Object.hasOwn(LEFT_OUT, name)) return null;
  }
  return null;
}

/** Help, a family without its member, what is left out, or a slip. */
function strange(words: readonly string[], { out, err }: Machine): number {
  const [first = 'help', second, third] = positionsOfNames(words).map((i) => words[i]);
  const family = KUBECTL_COMMANDS.filter(
    ({ name }) => first === 'help' || name.startsWith(`${first} `),
  );
  const lacked = [`${first} ${second} ${third}`, `${first} ${second}`, first].find((name) =>
    Object.hasOwn(LEFT_OUT, name),
  );
  if (lacked !== undefined) notModelled(`kubectl ${lacked}`, LEFT_OUT[lacked]);
  if (family.length > 0 && (first === 'help' || second === undefined)) {
    const width = Math.max(...family.map(({ name }) => name.length));
    out(family.map(({ name, about }) => `  ${name.padEnd(width)}   ${about}\n`).join(''));
    return 0;
  }
  if (family.length > 0)
    fatal(
      `unknown command "${second}" for "kubectl ${first}"; there is ${family.map(({ name }) => name).join(', ')}`,
    );
  const near = REAL_NAMES.split(' ').filter(
    (name) => name.startsWith(first) || MEANT[first] === name || nearest(first, [name], 2) !== null,
  );
  const hint = near.length === 0 ? '' : `\n\nDid you mean this?\n\t${near.join('\n\t')}`;
  err(`error: unknown command "${first}" for "kubectl"${hint}\n`);
  return 1;
}

function helpOf({ name, about, usage, flags }: KubectlCommand): string {
  const options = Object.entries({ ...flags, ...GLOBAL_FLAGS }).map(([names, kind]) => {
    const [long, short] = names.split(',');
    return `  ${short === undefined ? '    ' : `-${short}, `}--${long}${kind === 'switch' ? '' : '=…'}\n`;
  });
  return `${about}\n\nUsage:\n  kubectl ${name} ${usage}\n\nOptions:\n${options.join('')}`;
}

function parsed({ name: command, flags, lacks = [] }: KubectlCommand, words: readonly string[]) {
  const known = Object.entries({ ...GLOBAL_FLAGS, ...flags }).map(([names, kind]) => [
    ...names.split(','),
    kind,
  ]);
  const usageError = (text: string) => fatal(`${text}\nSee 'kubectl ${command} --help' for usage.`);
  const args: string[] = [];
  const values = new Map<string, string[]>();
  const queue = [...words];
  for (let word = queue.shift(); word !== undefined && word !== '--'; word = queue.shift()) {
    if (!/^-./.test(word)) {
      args.push(word);
      continue;
    }
    const isLong = word.startsWith('--');
    const [, name = '', equals, tail] =
      (isLong ? /^--([^=]*)(=)?(.*)$/s : /^-(.)(=)?(.*)$/s).exec(word) ?? [];
    const flag = known.find((one) =>
      isLong ? one[0] === name : one.length === 3 && one[1] === name,
    );
    if (flag === undefined && [...lacks, ...GLOBALS_LACKED].includes(name))
      notModelled(`${isLong ? '--' : '-'}${name} of kubectl ${command}`, remedyFor(command, name));
    if (flag === undefined)
      return usageError(
        isLong ? `unknown flag: --${name}` : `unknown shorthand flag: '${name}' in ${word}`,
      );
    const [long = '', kind] = [flag[0], flag.at(-1)];
    const isBare = kind === 'switch' || kind === 'optional';
    // `-Aw` is two switches.
    if (isBare && !equals && tail) queue.unshift(`-${tail}`);
    const value =
      equals || (tail && !isBare)
        ? tail
        : isBare
          ? kind === 'switch'
            ? 'true'
            : ''
          : queue.shift();
    if (value === undefined)
      return usageError(`flag needs an argument: ${isLong ? `--${name}` : `'${name}' in ${word}`}`);
    if (kind === 'switch' && value !== 'true' && value !== 'false')
      usageError(
        `invalid argument "${value}" for "--${long}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`,
      );
    values.set(long, [...(values.get(long) ?? []), value]);
  }
  return { args, rest: queue, values };
}

function remedyFor(command: string, flag: string): string {
  if (['k', 'kustomize'].includes(flag))
    return 'render it with kustomize, and drop the result on the page';
  return command === 'run' && /^(rm|i|t|stdin|tty|attach)$/.test(flag)
    ? 'containers run no shell here, so there is nothing to attach to'
    : 'leave it out';
}
