/** Gives a simple command its turn: a builtin, a tool, a script or a program of the image. */

import { getOwn } from '../../base/kernel/json';
import { BUILT_IN_TOOLS, BUILTINS, LONG_OPTIONS } from './commands/builtins';
import { createContext } from './commands/context';
import { FILE_COMMANDS } from './commands/fileCommands';
import { startDaemon } from './commands/jobs';
import { kubectl } from './commands/kubectl';
import { NETWORK_COMMANDS } from './commands/network';
import { PROCESS_COMMANDS } from './commands/processCommands';
import { STREAM_COMMANDS } from './commands/streams';
import { SYSTEM_COMMANDS } from './commands/systemCommands';
import { xargs } from './commands/xargs';
import { FileError, getBaseName, getEntry, NOT_FOUND, readFile, resolvePath } from './files';
import { CommandError, UnsimulatedError } from './limits';
import { isProgramGone, lookUp } from './lookup';
import { finishProgram, startProgram } from './programs';
import { logIn, readsKeyboard } from './sessions';
import type { Command, CommandFrame, Context, Outcome, Run, Task, Wait } from './state';
import {
  findInputEnd,
  getEnv,
  haveEnded,
  isOutputFull,
  pushFrame,
  pushScript,
  reap,
  reportUnsimulated,
  writeShellError,
} from './tasks';

const TOOLS: Readonly<Record<string, Command>> = {
  ...FILE_COMMANDS,
  ...NETWORK_COMMANDS,
  ...PROCESS_COMMANDS,
  ...STREAM_COMMANDS,
  ...SYSTEM_COMMANDS,
  kubectl,
  xargs,
  sh: runShell,
  ash: runShell,
  bash: runShell,
  dash: runShell,
};

export const SIMULATED_TOOLS = Object.keys(TOOLS)
  .filter((name) => name !== 'kubectl')
  .sort();

const MISSING_BUILTINS: Readonly<Record<Task['dialect'], readonly string[]>> = {
  ash: ['declare', 'disown', 'mapfile', 'readarray', 'shopt'],
  dash: ['declare', 'disown', 'history', 'let', 'mapfile', 'readarray', 'shopt', 'source'],
  bash: [],
};

function isOver(run: Run, task: Task, wait: Wait): boolean {
  const { now } = run.machine;
  switch (wait.kind) {
    case 'turn':
      return true;
    case 'sleep':
      return now >= wait.until;
    case 'children':
      return haveEnded(run, wait.pids) || now >= (wait.until ?? Infinity);
    case 'input':
      return task.fds[0]?.kind !== 'reader' || findInputEnd(run, task.fds[0].pipe, 'line') !== null;
    case 'files':
      return Object.entries(wait.lengths).some(
        ([path, length]) => (getEntry(run, path)?.text?.length ?? 0) !== length,
      );
    default:
      return false;
  }
}

/** Returns false if the task has to wait. */
export function stepCommand(run: Run, task: Task, frame: CommandFrame): boolean {
  if ((frame.wait !== null && !isOver(run, task, frame.wait)) || isOutputFull(run, task))
    return false;
  if (run.hosts && frame.wait === null)
    run.started.push({ host: task.host, cwd: task.cwd, argv: frame.argv });
  const context = createContext(run, task, frame);
  const outcome = catchErrors(context);
  if (typeof outcome === 'number') {
    task.frames.pop();
    task.status = outcome & 255;
  } else if (outcome !== null) {
    frame.wait = outcome;
    frame.memory = context.memory;
  }
  return true;
}

function catchErrors(context: Context): Outcome {
  const { run, task, name } = context;
  const isBuiltin = Object.hasOwn(BUILTINS, name) || BUILT_IN_TOOLS.includes(name);
  try {
    return dispatch(context);
  } catch (error) {
    if (error instanceof UnsimulatedError) return reportUnsimulated(run, error.message, error.text);
    if (!(error instanceof CommandError || error instanceof FileError)) throw error;
    const isBare = task.dialect === 'ash' && (name === '[' || name === 'test');
    if (isBuiltin) writeShellError(run, task, isBare ? error.message : `${name}: ${error.message}`);
    else context.err(`${name}: ${error.message}\n`);
    return error instanceof CommandError ? error.status : 1;
  }
}

function dispatch(context: Context): Outcome {
  const { run, task, frame, memory } = context;
  const [command = ''] = frame.argv;
  if (typeof memory.shell === 'number') return reap(run, memory.shell);
  const [reply] = frame.replies;
  if (reply?.kind === 'exited') return finishProgram(context, reply);
  if (memory.isDaemon) return 0;
  if (reply?.kind === 'unsimulated' && memory.isProgram)
    return reportUnsimulated(run, reply.reason, reply.reason, 127);
  if (memory.stdin !== undefined) return startProgram(context, isLastCommand(task));
  const isAbsent = MISSING_BUILTINS[task.dialect].includes(command);
  const builtin = isAbsent
    ? undefined
    : (getOwn(BUILTINS, command) ??
      (BUILT_IN_TOOLS.includes(command) ? TOOLS[command] : undefined));
  if (builtin !== undefined) return builtin(context);
  // A command that has started keeps running if its file or PATH changes.
  if (frame.wait !== null) return getOwn(TOOLS, context.name)?.(context) ?? 127;
  const found = lookUp(run, task.cwd, command, frame.env.PATH ?? task.variables.PATH);
  switch (found.kind) {
    case 'missing':
      // The terminal says what to use instead.
      if (run.hosts && !command.includes('/') && !isProgramGone(run, command))
        return startProgram(context, false);
      reportMissing(context, command);
      return 127;
    case 'denied':
      writeShellError(run, task, `${command}: Permission denied`);
      return 126;
    case 'program':
      if (found.name !== getBaseName(command)) frame.argv = [found.name, ...context.args];
      if (!run.machine.daemons?.includes(found.name))
        return startProgram(context, isLastCommand(task));
      memory.isDaemon = 1;
      return startDaemon(context, isLastCommand(task));
    case 'script':
      return runScript(context, found.path, found.text);
    default: {
      const tool = getOwn(TOOLS, found.name);
      if (tool === undefined) throw new UnsimulatedError(found.name);
      if (isLastCommand(task)) task.argv = frame.argv;
      return tool(context);
    }
  }
}

function reportMissing(
  { run, task, frame: { launcher = '' }, isGnu, err }: Context,
  command: string,
): void {
  if (/^(env|timeout|nohup|xargs)$/.test(launcher)) {
    const action = !isGnu
      ? "can't execute "
      : /timeout|nohup/.test(launcher)
        ? 'failed to run command '
        : '';
    err(`${launcher}: ${action}'${command}': ${NOT_FOUND}\n`);
  } else if (launcher === 'exec') writeShellError(run, task, `exec: ${command}: not found`);
  else {
    const inBash = command.includes('/') ? NOT_FOUND : 'command not found';
    writeShellError(run, task, `${command}: ${task.dialect === 'bash' ? inBash : 'not found'}`);
  }
}

/** A shell replaces itself with the last command of `-c`, unless it has a trap to run. */
function isLastCommand({ frames, traps, source, shellPid, pid }: Task): boolean {
  if (frames.length === 1) return true;
  return (
    (source === 'argument' || pid !== shellPid) &&
    Object.values(traps).every((action) => action === '') &&
    frames.every(
      (frame) =>
        frame.kind === 'command' ||
        frame.kind === 'redirects' ||
        (frame.kind === 'node' && frame.node.kind === 'simple'),
    )
  );
}

function runScript(context: Context, path: string, text: string): Outcome {
  const { run, task, frame, args } = context;
  // A carriage return is part of the interpreter's name, as it is for Linux.
  const [, interpreter, argument] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*)/.exec(text) ?? [];
  if (interpreter !== undefined && lookUp(run, task.cwd, interpreter).kind === 'missing') {
    const reason =
      task.dialect === 'bash' ? 'cannot execute: required file not found' : 'not found';
    writeShellError(run, task, `${frame.argv[0]}: ${reason}`);
    return 127;
  }
  const start =
    interpreter === undefined
      ? ['/bin/sh']
      : argument
        ? [interpreter, argument.trim()]
        : [interpreter];
  return context.replace([...start, path, ...args]);
}

function runShell(context: Context): Outcome {
  const { run, task, frame, name } = context;
  if (context.args.every((arg) => /^-[il]+$/.test(arg)) && readsKeyboard(run, task)) {
    logIn(task);
    return 0;
  }
  // The terminal's own shell is never replaced.
  if (!isLastCommand(task) || (run.hosts && task.parent === 0)) {
    context.memory.shell = context.spawn(frame.argv);
    return { kind: 'children', pids: [context.memory.shell] };
  }
  const args = [...context.args];
  let options = '';
  while (/^[-+]/.test(args[0] ?? '')) {
    const option = args.shift() ?? '';
    if (option === '--' || option === '-') break;
    if (/^--(login|norc|noprofile|posix)$/.test(option)) continue;
    if (!/^[-+][aceflisuvxo]+$/.test(option)) throw new UnsimulatedError(`${name} ${option}`);
    const long = option.includes('o') ? args.shift() : undefined;
    if (option[0] === '-') options += option.slice(1) + (getOwn(LONG_OPTIONS, long ?? '') ?? '');
  }
  const env = getEnv(task, frame);
  const dialect = name === 'bash' ? 'bash' : run.machine.flavor === 'gnu' ? 'dash' : 'ash';
  const operand = options.includes('s') ? undefined : args.shift();
  const isTerminal =
    options.includes('i') ||
    (run.state.hasTty && task.fds[0]?.kind === 'reader' && task.fds[0].pipe === 0);
  const source = options.includes('c')
    ? 'argument'
    : operand !== undefined
      ? 'file'
      : isTerminal
        ? 'terminal'
        : 'input';
  const invokedAs = frame.argv[0] ?? name;
  if (source === 'argument' && operand === undefined)
    throw new CommandError(
      {
        ash: '-c requires an argument',
        dash: '0: -c requires an argument',
        bash: '-c: option requires an argument',
      }[dialect],
      2,
    );
  const text = source === 'file' ? readScript(context, operand ?? '', dialect) : operand;
  const changes: Partial<Task> = {
    dialect,
    source,
    shellPid: task.pid,
    argv: frame.argv,
    name:
      source === 'file'
        ? (operand ?? '')
        : source === 'argument'
          ? (args.shift() ?? invokedAs)
          : dialect === 'bash'
            ? getBaseName(invokedAs)
            : invokedAs,
    args,
    line: source === 'terminal' ? 0 : 1,
    frames: [],
    variables: { ...env, PWD: task.cwd },
    exported: [...new Set([...Object.keys(env), 'PWD'])],
    functions: {},
    aliases: {},
    jobs: [],
    traps: {},
    options: options.replace(/[^aefuxP]/g, ''),
    status: 0,
  };
  Object.assign(task, changes);
  if (text === undefined) pushFrame(task, { kind: 'prompt', text: '', hasPrompted: false });
  else pushScript(run, task, text);
  return null;
}

function readScript({ run, task }: Context, name: string, dialect: Task['dialect']): string {
  try {
    return readFile(run, resolvePath(run, task.cwd, name));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (dialect === 'bash') throw new CommandError(`${name}: ${error.message}`, 127);
    const inDash = `0: cannot open ${name}: ${error.message.replace(' or directory', '')}`;
    throw new CommandError(
      dialect === 'dash' ? inDash : `can't open '${name}': ${error.message}`,
      2,
    );
  }
}
