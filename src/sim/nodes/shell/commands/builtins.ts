/** The commands that change the shell itself. */

import { getOwn } from '../../../base/kernel/json';
import { omitKey } from '../../../base/kernel/update';
import { evaluateArithmetic, resolveName } from '../arithmetic';
import { getMarkerName, listStoredNames } from '../arrays';
import { FileError, readFile, requireEntry } from '../files';
import { CommandError, ShellError, UnsimulatedError } from '../limits';
import { lookUpForUser } from '../lookup';
import { logOut } from '../sessions';
import type { Command, Context, Outcome } from '../state';
import {
  exitTask,
  exportVariable,
  getEnv,
  getVariables,
  parseSignal,
  pushFrame,
  pushScript,
  setVariable,
  unsetVariable,
  unwind,
} from '../tasks';
import { getopts } from './getopts';
import { JOB_BUILTINS } from './jobs';
import { parseOptions } from './options';
import { mapfile, read } from './read';

/** Tools that are also part of every shell. */
export const BUILT_IN_TOOLS = ['echo', 'printf', 'test', '[', 'true', 'false', 'pwd', 'kill'];
export const LONG_OPTIONS: Readonly<Record<string, string>> = {
  errexit: 'e',
  nounset: 'u',
  xtrace: 'x',
  noglob: 'f',
  allexport: 'a',
  pipefail: 'P',
};

const quote = (text: string) => `'${text.replaceAll("'", `'"'"'`)}'`;

function readCount({ args: [text], name, task }: Context, fallback: number): number {
  if (text === undefined) return fallback;
  if (/^-?\d{1,15}$/.test(text)) return Number(text);
  throw new ShellError(
    `${name}: ${task.dialect === 'bash' ? `${text}: numeric argument required` : `Illegal number: ${text}`}`,
  );
}

function leaveLoop(context: Context): Outcome {
  const { run, task, name } = context;
  const start = task.frames.findLastIndex(({ kind }) => kind === 'call');
  const loops = task.frames.flatMap((frame, depth) =>
    depth > start &&
    frame.kind === 'node' &&
    (frame.node.kind === 'for' || frame.node.kind === 'while')
      ? [{ frame, depth }]
      : [],
  );
  const loop = loops.at(-readCount(context, 1)) ?? loops[0];
  if (loop === undefined) return 0;
  unwind(run, task, loop.depth + Number(name === 'continue'));
  if (loop.frame.node.kind === 'while') loop.frame.phase = 2;
  task.status = 0;
  return null;
}

/** `export`, `local` and their relatives. */
function declare({ run, task, name, args, out, frame }: Context): Outcome {
  const option = args.find(
    (arg) => /^-/.test(arg) && !(name === 'export' ? /^-p$/ : /^-[aAgrx]+$/).test(arg),
  );
  const has = (letter: string) => args.some((arg) => arg.startsWith('-') && arg.includes(letter));
  if (option !== undefined) throw new UnsimulatedError(`${name} ${option}`);
  const operands = args.filter((arg) => !arg.startsWith('-'));
  if (name === 'export' && operands.length === 0)
    for (const [key, value] of Object.entries(getEnv(task, frame)).sort())
      out(
        task.dialect === 'bash'
          ? `declare -x ${key}="${value}"\n`
          : `export ${key}=${quote(value)}\n`,
      );
  const call = task.frames.findLast((other) => other.kind === 'call');
  if (name === 'local' && call === undefined) throw new ShellError('local: not in a function');
  for (const operand of operands) {
    const [, key, value] = /^([a-z_]\w*)(?:=(.*))?$/is.exec(operand) ?? [];
    if (key === undefined && task.dialect === 'bash')
      throw new CommandError(`\`${operand}': not a valid identifier`);
    if (key === undefined)
      throw new ShellError(`${name}: ${operand.split('=')[0]}: bad variable name`);
    if (
      call !== undefined &&
      (name === 'local' || name === 'declare') &&
      !has('g') &&
      !Object.hasOwn(call.locals, key)
    ) {
      const saved = listStoredNames(task.variables, key).map((stored) => [
        stored,
        task.variables[stored],
      ]);
      call.locals = { [key]: null, ...Object.fromEntries(saved), ...call.locals };
      if (task.dialect !== 'dash') unsetVariable(run, task, key);
    }
    if (has('A')) setVariable(run, task, getMarkerName(key), '');
    if (value !== undefined) setVariable(run, task, key, value);
    if (name === 'export' || has('x')) exportVariable(task, key);
  }
  return 0;
}

function set({ task, args, out }: Context): Outcome {
  if (args.length === 0)
    for (const [key, value] of Object.entries(task.variables).sort())
      if (!key.endsWith('[')) out(`${key}=${quote(value)}\n`);
  const rest = [...args];
  while (/^[-+]./.test(rest[0] ?? '') && rest[0] !== '--') {
    const [sign, ...letters] = rest.shift() ?? '';
    for (const letter of letters) {
      const long = letter === 'o' ? (rest.shift() ?? '') : null;
      const option = long === null ? letter : getOwn(LONG_OPTIONS, long);
      // dash has had `pipefail` since Debian 13.
      if (option === undefined || !(long !== null || 'euxfaEmh'.includes(option)))
        throw new UnsimulatedError(`set ${sign}${letter}${long ? ` ${long}` : ''}`);
      task.options =
        task.options.replace(option === 'u' ? /u/i : option, '') + (sign === '-' ? option : '');
    }
  }
  if (rest.length > 0) task.args = rest[0] === '--' ? rest.slice(1) : rest;
  return 0;
}

function trap({ task, args, out }: Context): Outcome {
  const [action, ...conditions] = args[0] === '--' ? args.slice(1) : args;
  if (action === undefined)
    for (const [name, text] of Object.entries(task.traps)) out(`trap -- ${quote(text)} ${name}\n`);
  for (const condition of conditions.length === 0 && action !== undefined ? [action] : conditions) {
    const name = /^(0|EXIT)$/i.test(condition) ? 'EXIT' : parseSignal(condition);
    // dash takes no SIG prefix.
    if (task.dialect === 'dash' && /^SIG/i.test(condition))
      throw new CommandError(`${condition}: bad trap`);
    // Nothing in the simulation sends these.
    if (
      /^(SIG)?(PIPE|ALRM|ABRT|CHLD|CONT|TSTP|WINCH|\d\d?)$/i.test(condition) &&
      name === undefined
    )
      continue;
    if (name === undefined) throw new UnsimulatedError(`trap on ${condition}`);
    task.traps =
      action === '-' || conditions.length === 0
        ? omitKey(task.traps, name)
        : { ...task.traps, [name]: action ?? '' };
  }
  return 0;
}

function source(context: Context): Outcome {
  const {
    run,
    task,
    args: [file = '', ...args],
    frame,
    name,
  } = context;
  let text: string;
  try {
    text = readFile(run, context.resolve(file));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (task.dialect === 'bash') throw new CommandError(`${file}: ${error.message}`);
    throw new ShellError(
      `${name}: ${task.dialect === 'dash' ? `cannot open ${file}` : `can't open '${file}'`}: ${error.message}`,
    );
  }
  task.frames.pop();
  pushFrame(task, {
    kind: 'call',
    args: args.length === 0 ? null : task.args,
    locals: {},
    exported: [],
  });
  if (args.length > 0) task.args = args;
  pushScript(run, task, text, frame.isTested);
  return null;
}

function changeDirectory(context: Context): Outcome {
  const {
    run,
    task,
    args: [operand],
  } = context;
  const name =
    operand === '-' ? (task.variables.OLDPWD ?? '.') : (operand ?? task.variables.HOME ?? '/');
  try {
    const path = context.resolve(name);
    if (requireEntry(run, path).kind !== 'directory') throw new FileError('Not a directory');
    setVariable(run, task, 'OLDPWD', task.cwd);
    setVariable(run, task, 'PWD', path);
    task.cwd = path;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (task.dialect === 'bash') throw new CommandError(`${name}: ${error.message}`);
    throw new CommandError(
      `can't cd to ${name}${task.dialect === 'ash' ? `: ${error.message}` : ''}`,
      2,
    );
  }
  if (operand === '-') context.out(`${task.cwd}\n`);
  return 0;
}

/** `type` and `command -v`. */
function describeNames(
  { run, task, out }: Context,
  names: readonly string[],
  isShort: boolean,
): number {
  let status = 0;
  for (const name of names) {
    const isBuiltin = Object.hasOwn(BUILTINS, name) || BUILT_IN_TOOLS.includes(name);
    const kind = Object.hasOwn(task.functions, name)
      ? 'a function'
      : isBuiltin
        ? 'a shell builtin'
        : null;
    if (Object.hasOwn(task.aliases, name) && !isShort)
      out(`${name} is aliased to \`${task.aliases[name]}'\n`);
    else if (kind !== null) out(isShort ? `${name}\n` : `${name} is ${kind}\n`);
    else {
      const found = lookUpForUser(run, task.cwd, name, task.variables.PATH);
      if ('path' in found) out(isShort ? `${found.path}\n` : `${name} is ${found.path}\n`);
      else {
        if (!isShort) out(`${name}: not found\n`);
        status = task.dialect === 'bash' ? 1 : 127;
      }
    }
  }
  return status;
}

function alias({ run, task, args, out }: Context): Outcome {
  for (const arg of args.length === 0 ? Object.keys(task.aliases).sort() : args) {
    run.charge(Object.keys(task.aliases).length);
    const [, name, text = ''] = /^([^=]+)=(.*)$/s.exec(arg) ?? [];
    const known = getOwn(task.aliases, arg);
    if (name !== undefined) task.aliases = { ...task.aliases, [name]: text };
    else if (known === undefined) throw new CommandError(`${arg}: not found`);
    else out(`${task.dialect === 'bash' ? 'alias ' : ''}${arg}=${quote(known)}\n`);
  }
  return 0;
}

/** `exit` at the terminal's prompt. */
function leaveLogin(context: Context): Outcome {
  const { task } = context;
  const { host, outerLogins } = task;
  const status = readCount(context, 0);
  if (outerLogins.length === 0) {
    context.err('Orrery: this is the outermost shell, so it stays open\n');
    exitTask(context.run, task, status);
    return null;
  }
  Object.assign(task, logOut(task));
  const wasRemote = task.host !== host && !host.includes('/');
  context.out(wasRemote ? `logout\nConnection to ${host} closed.\n` : 'exit\n');
  return status;
}

const unsimulated: Command = ({ name }) => {
  throw new UnsimulatedError(name);
};

export const BUILTINS: Readonly<Record<string, Command>> = {
  ...Object.fromEntries(
    'bg fg history shopt times ulimit umask'.split(' ').map((name) => [name, unsimulated]),
  ),
  ':': () => 0,
  alias,
  unalias(context) {
    const { task } = context;
    const options = parseOptions(context, 'a');
    for (const name of options.has('a') ? Object.keys(task.aliases) : options.operands) {
      if (!Object.hasOwn(task.aliases, name)) throw new CommandError(`${name}: not found`);
      task.aliases = omitKey(task.aliases, name);
    }
    return 0;
  },
  '.': source,
  source,
  break: leaveLoop,
  continue: leaveLoop,
  cd: changeDirectory,
  declare,
  export: declare,
  local: declare,
  readonly: declare,
  getopts,
  // Paths are never remembered, so this only tests whether the commands exist.
  hash(context) {
    const { operands } = parseOptions(context, 'r');
    const missing = operands.find((name) => describeNames({ ...context, out() {} }, [name], true));
    if (missing !== undefined) throw new CommandError(`${missing}: not found`);
    return 0;
  },
  read,
  mapfile,
  readarray: mapfile,
  set,
  trap,
  ...JOB_BUILTINS,
  type: (context) => describeNames(context, parseOptions(context, '').operands, false),
  command(context) {
    const options = parseOptions(context, 'v V p', true);
    if (options.has('v') || options.has('V'))
      return describeNames(context, options.operands, options.has('v'));
    return options.operands.length === 0 ? 0 : context.replace(options.operands);
  },
  let({ run, task, args }) {
    const variables = getVariables(run, task);
    return Number(!args.map((arg) => evaluateArithmetic(arg, variables)).at(-1));
  },
  eval({ run, task, args, frame }) {
    task.frames.pop();
    pushScript(run, task, args.join(' '), frame.isTested);
    return null;
  },
  exec(context) {
    const { task, frame, args } = context;
    if (args.length === 0) return 0;
    task.frames = [frame];
    task.traps = Object.fromEntries(
      Object.entries(task.traps).filter(([, action]) => action === ''),
    );
    return context.replace(args);
  },
  exit(context) {
    const { run, task } = context;
    if (run.hosts && task.parent === 0) return leaveLogin(context);
    const exiting = task.frames.find((frame) => frame.kind === 'trap');
    exitTask(run, task, readCount(context, exiting?.status ?? task.status));
    return null;
  },
  return(context) {
    const { run, task } = context;
    const depth = task.frames.findLastIndex(({ kind }) => kind === 'call');
    task.status = readCount(context, task.status) & 255;
    unwind(run, task, Math.max(0, depth));
    return null;
  },
  shift(context) {
    const { task } = context;
    const count = readCount(context, 1);
    if (count > task.args.length && task.dialect === 'dash')
      throw new ShellError("shift: can't shift that many");
    if (count > task.args.length) return 1;
    task.args = task.args.slice(count);
    return 0;
  },
  unset(context) {
    const { run, task } = context;
    const options = parseOptions(context, 'f v');
    for (const name of options.operands) {
      run.charge((task.exported.length + Object.keys(task.functions).length) / 4);
      if (options.has('f')) task.functions = omitKey(task.functions, name);
      else {
        if (/\[[^@*]/.test(name))
          setVariable(run, task, resolveName(name, getVariables(run, task)), null);
        else unsetVariable(run, task, name.replace(/\[.*/, ''));
        task.exported = task.exported.filter((other) => other !== name);
      }
    }
    return 0;
  },
};
