/** Commands that wait, or that start and signal other tasks. */

import { CommandError, UnsimulatedError } from '../limits';
import type { Command, Context, Outcome } from '../state';
import { haveEnded, parseSignal, reap, signalGroup } from '../tasks';
import { JOB_TOOLS } from './jobs';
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
  signalGroup(run, pid, parseSignal(options.get('s') ?? '') ?? 'TERM');
  memory.isLate = 1;
  return { kind: 'children', pids: [pid] };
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
  ...JOB_TOOLS,
  ...LIST_COMMANDS,
  sleep,
  sudo,
  timeout,
  usleep: sleep,
};
