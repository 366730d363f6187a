/** `pkill` and `killall`. They let `pgrep` or `pidof` find the processes, and `kill` signal them. */

import { hasCorrection } from '../../kernel/corrections';
import { readListeners, writeListeners } from '../../kubectl/cli/tunnelCommands';
import { CommandError, UnsimulatedError } from '../../shell/limits';
import { parseSignal } from '../../shell/tasks';
import { getNodeHint, runAtOnce, type Tool, type ToolIo } from '../tool';

const SCRIPTS = {
  pkill: 'pids=$(pgrep "$@") && kill -$0 $pids',
  killall:
    'for name; do if pids=$(pidof "$name"); then kill -$0 $pids; else echo "$name: no process found" >&2; failed=1; fi; done; exit $failed',
};

function killByName(name: keyof typeof SCRIPTS, args: readonly string[], io: ToolIo): number {
  // `kubectl proxy` and `port-forward` are no processes here.
  if (args.some((arg) => /kubectl|port-forward|^proxy/.test(arg))) {
    if (readListeners(io).length === 0) return 1;
    writeListeners(io, []);
    return 0;
  }
  if (io.node === null || !io.kube.controlPlane)
    throw new UnsimulatedError(`${name} of anything but kubectl here`, getNodeHint(io.kube));
  const words = args
    .join('\0')
    .replace(/(?<=^|\0)(-s\0|--signal[=\0])/, '-')
    .split('\0');
  const given = words.find((word) => word.startsWith('-') && parseSignal(word.slice(1)));
  const rest = words.filter((word) => word !== given && word !== '');
  const other = rest.find((word) => (name === 'pkill' ? /^-([A-Z\d]|[acdl]$)/ : /^-/).test(word));
  if (other !== undefined) throw new UnsimulatedError(`${name} ${other}`);
  if (rest.length === 0) throw new CommandError('no matching criteria specified', 2);
  const cutsNames = name === 'pkill' && !hasCorrection(io, 'pkillNames');
  const patterns = cutsNames ? rest.map((word) => word.slice(0, 15)) : rest;
  io.continueWith({ argv: ['bash', '-c', SCRIPTS[name], given?.slice(1) ?? 'TERM', ...patterns] });
  return 0;
}

export const KILL_TOOLS: readonly Tool[] = (['pkill', 'killall'] as const).map((name) => ({
  name,
  description: '',
  run: runAtOnce((args, io) => killByName(name, args, io)),
}));
