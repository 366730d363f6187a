/** The commands of the console's shell: kubectl, and the text filters that containers also have. */

import { FILTERS } from '../../shell/commands/filters';
import { formatEcho, formatPrintf } from '../../shell/commands/format';
import { CHARS_PER_UNIT, type Charge, getOwn, UnsimulatedError } from '../../shell/limits';
import { FILE_COMMANDS } from './consoleFiles';
import { isNetworkTool, runNetworkTool } from './networkTools';
import type { Program } from './program';
import { type ConsoleIo, runKubectl } from './runKubectl';

export interface ShellIo extends ConsoleIo {
  /** Throws when the line has used up its steps. */
  readonly charge: Charge;
}

const MAIN_TOOLS =
  'kubectl, xargs kubectl, sleep, cat, echo, ls, grep, awk, head, tail, sort, wc, base64';

/** Files that the documentation reads on a node. */
const NODE_PATH = /^\/(sys|proc|etc|var|run)\//;

export const isKubectl = (name: string | undefined) => name === 'kubectl' || name === 'k';

export const isToolName = (name: string) =>
  isKubectl(name) ||
  name === 'xargs' ||
  name === 'sleep' ||
  isNetworkTool(name) ||
  Object.hasOwn(FILTERS, name) ||
  Object.hasOwn(PRINTERS, name);

export function* runTool(name: string, args: readonly string[], io: ShellIo): Program<number> {
  if (isKubectl(name)) return yield* runKubectl(args, io);
  if (isNetworkTool(name)) return yield* runNetworkTool(name, args, io);
  if (name === 'xargs' && isKubectl(args[0])) {
    const inputWords = io.read('-')?.match(/\S+/g) ?? [];
    return (yield* runKubectl([...args.slice(1), ...inputWords], io)) === 0 ? 0 : 123;
  }
  if (name === 'sleep' && /^\d{1,5}(\.\d+)?$/.test(args.join(' '))) {
    yield { kind: 'pause', after: Math.round(Number(args[0]) * 1e6) };
    return 0;
  }
  try {
    let printed = '';
    const out = (text: string) => {
      io.charge(text.length / CHARS_PER_UNIT);
      printed += text;
    };
    const code = (getOwn(PRINTERS, name) ?? runFilter)(name, args, { ...io, out });
    io.out(printed);
    return code;
  } catch (error) {
    // A missing file, an invalid pattern, or invalid input.
    const { message } = error as Error;
    io.err(
      `${name}: ${error instanceof UnsimulatedError ? `${message.replace(`${name} `, '')} is not modeled` : message}\n`,
    );
    return 2;
  }
}

type Tool = (name: string, args: readonly string[], io: ShellIo) => number;

const PRINTERS: Readonly<Record<string, Tool>> = {
  true: () => 0,
  false: () => 1,
  echo(_, args, { out }) {
    out(formatEcho(args, 'bash'));
    return 0;
  },
  printf(_, [format = '', ...args], { out }) {
    const rejectNumber = (text: string) => {
      throw new Error(`${text}: invalid number`);
    };
    out(formatPrintf(format, args, rejectNumber));
    return 0;
  },
  seq(_, args, { out }) {
    if (!/^-?\d{1,9}( -?\d{1,9}){0,2}$/.test(args.join(' ')))
      throw new UnsimulatedError('anything but one to three whole numbers');
    const [first = 1, step = 1] = args.slice(0, -1).map(Number);
    if (step === 0) throw new Error("invalid Zero increment value: '0'");
    for (let n = first; (Number(args.at(-1)) - n) * step >= 0; n += step) out(`${n}\n`);
    return 0;
  },
  cd() {
    throw new Error('Orrery does not model a working directory; write the folder into each path');
  },
  ...FILE_COMMANDS,
};

function runFilter(
  name: string,
  args: readonly string[],
  { read, out, err, charge }: ShellIo,
): number {
  const create = getOwn(FILTERS, name);
  if (create === undefined) {
    const hint = name === 'jq' ? '; kubectl itself picks fields with -o jsonpath' : '';
    err(`sh: ${name}: command not found; there is ${MAIN_TOOLS}${hint}\n`);
    return 127;
  }
  const filter = create({ name, args, flavor: 'console', memory: {}, charge, out });
  const missing = filter.files.find((file) => read(file) === undefined);
  if (missing !== undefined && NODE_PATH.test(missing))
    throw new Error(
      `Orrery: ${missing} is not simulated, because the console cannot read a node's files`,
    );
  if (missing !== undefined) throw new Error(`${missing}: No such file or directory`);
  const texts = (filter.files.length === 0 ? ['-'] : filter.files).map((file) => read(file) ?? '');
  for (const { length } of texts) charge(length / CHARS_PER_UNIT);
  filter.push(texts.join(''), null);
  return filter.finish?.() ?? 0;
}
