/** Commands that wait, or that start and signal other tasks. */

import { CommandError, UnsimulatedError } from '../limits';
import { findTask, haveEnded, parseSignal, reap, sendSignal } from '../tasks';
import type { Command, Context, Outcome } from './context';
import { parseDuration, parseOptions } from './options';
import { LIST_COMMANDS } from './processList';

function sleep({ run, args, frame, name, isGnu }: Context): Outcome {
  if (frame.wait !== null) return 0;
  if (args.length === 0) throw new CommandError('missing operand');
  const duration =
    args.reduce((sum, arg) => sum + parseDuration(arg, isGnu), 0) / (name === 'usleep' ? 1e6 : 1);
  return duration === Infinity
    ? { kind: 'forever' }
    : { kind: 'sleep', until: run.machine.now + Math.round(duration) };
}

function timeout(context: Context): Outcome {
  const { run, memory, isGnu } = context;
  const options = parseOptions(context, 's,signal= t foreground', true);
  const [duration = '', ...argv] = options.operands;
  if (argv.length === 0) throw new CommandError('missing operand', 125);
  if (memory.pid === undefined) {
    const until = run.machine.now + (parseDuration(duration, isGnu) || Infinity);
    memory.pid = context.spawn(argv);
    return { kind: 'children', pids: [memory.pid], ...(until < Infinity && { until }) };
  }
  const pid = Number(memory.pid);
  if (haveEnded(run, [pid])) {
    const code = reap(run, pid);
    return isGnu && memory.isLate === 1 && code !== 137 ? 124 : code;
  }
  // The signal goes to the whole process group.
  const group = new Set([pid]);
  for (const task of run.state.tasks) if (group.has(task.parent)) group.add(task.pid);
  for (const task of run.state.tasks.filter((other) => group.has(other.pid)))
    sendSignal(run, task, parseSignal(options.get('s') ?? '') ?? 'TERM');
  memory.isLate = 1;
  return { kind: 'children', pids: [pid] };
}

function kill({ run, args }: Context): Outcome {
  const count = args[0] === '-s' ? 2 : Number(args[0]?.startsWith('-') ?? false);
  const name = count === 0 ? 'TERM' : (args[count - 1] ?? '').replace(/^-/, '');
  const signal = parseSignal(name);
  if (signal === undefined && name !== '0') throw new UnsimulatedError(`kill -${name}`);
  if (args.length <= count)
    throw new CommandError('usage: kill [-s sigspec | -signum | -sigspec] pid ...', 2);
  for (const operand of args.slice(count)) {
    if (!/^[1-9]\d*$/.test(operand)) throw new UnsimulatedError(`kill ${operand}`);
    const target = findTask(run, Number(operand));
    if (
      run.hosts &&
      (operand === '1' || run.machine.processes?.some(({ pid }) => `${pid}` === operand))
    )
      throw new UnsimulatedError(
        `kill ${operand}`,
        'use killall NAME, crictl stop or systemctl stop',
      );
    if (operand !== '1' && target?.exitCode !== null)
      throw new CommandError(`(${operand}) - No such process`);
    // pid_namespaces(7): not even KILL reaches init from inside its namespace.
    if (signal === undefined || (operand === '1' && signal === 'KILL')) continue;
    if (target === undefined) run.signalsToMain.push(signal);
    else sendSignal(run, target, signal);
  }
  return 0;
}

/** The terminal's user is root already, so the command runs as it is. */
function sudo(context: Context): Outcome {
  const options = parseOptions(context, 'i,login s E,preserve-env H n u,user=', true);
  if ((options.get('u') ?? 'root') !== 'root') throw new UnsimulatedError('a user other than root');
  if (options.operands.length > 0) return context.replace(['env', ...options.operands]);
  if (options.has('i') || options.has('s')) return context.replace(['bash']);
  throw new CommandError('a command, -i or -s is required');
}

export const PROCESS_COMMANDS: Readonly<Record<string, Command>> = {
  kill,
  nohup: (context) => context.replace(context.args),
  ...LIST_COMMANDS,
  sleep,
  sudo,
  timeout,
  usleep: sleep,
};
