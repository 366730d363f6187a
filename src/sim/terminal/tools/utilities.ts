/** Small tools that only the terminal has. */

import type { Program } from '../../kubectl/cli/program';
import { readListeners, writeListeners } from '../../kubectl/cli/tunnelCommands';
import { isRunning } from '../../kubelet/containerd';
import { getMainProcess } from '../../node/processTable';
import { parseDuration, parseOptions } from '../../shell/commands/options';
import { getBaseName } from '../../shell/files';
import { CommandError, UnsimulatedError } from '../../shell/limits';
import { sendFromNode } from '../network';
import { changeOwnNode, listContainers, readOwnNode } from '../nodeState';
import { CLEAR_SCREEN, getNodeHint, getRunTime, runAtOnce, type Tool, type ToolIo } from '../tool';

export const RULES_HINT = 'try ssh NODE iptables-save, or kubectl get endpointslices';

const WATCH_SCRIPT =
  'while :; do screen=$(sh -c "$1" 2>&1); clear; printf "%s%s\\n" "$2" "$screen"; sleep "$3"; done';

function watch(args: readonly string[], io: ToolIo): number {
  const options = parseOptions(
    { name: 'watch', args },
    'n,interval= d,differences t,no-title',
    true,
  );
  const command = options.operands.join(' ');
  if (command === '') throw new CommandError('usage: watch [-n SECONDS] COMMAND');
  const seconds = Math.max(0.1, parseDuration(options.get('n') ?? '2', true) / 1e6).toFixed(1);
  const title = options.has('t') ? '' : `Every ${seconds}s: ${command}\n\n`;
  io.markEndless?.();
  io.continueWith({ argv: ['bash', '-c', WATCH_SCRIPT, 'watch', command, title, seconds] });
  return 0;
}

/** `pkill` and `killall` end the processes of containers, `kubectl proxy` and `port-forward`. */
function* killByName(name: string, args: readonly string[], io: ToolIo): Program<number> {
  if (args.some((arg) => /kubectl|port-forward|^proxy/.test(arg))) {
    if (readListeners(io).length === 0) return 1;
    writeListeners(io, []);
    return 0;
  }
  if (io.node === null || !io.kube.controlPlane)
    throw new UnsimulatedError(`${name} of anything but kubectl here`, getNodeHint(io.kube));
  const words = args.filter((arg) => !/^(-s|--signal|-?((SIG)?(TERM|KILL)|9|15))$/.test(arg));
  const { operands, has } = parseOptions({ name, args: words }, 'f');
  if (operands.some((operand) => /^(kubelet|containerd|sshd)$|[^\w-]/.test(operand)))
    throw new UnsimulatedError(`${name} of a service or by a pattern`, 'use systemctl or crictl');
  const targets = listContainers(yield* readOwnNode(io)).filter((container) => {
    const { argv } = getMainProcess(container);
    const text = has('f') ? argv.join(' ') : getBaseName(argv[0] ?? '');
    const isNamed = (word: string) => (name === 'pkill' ? text.includes(word) : text === word);
    return isRunning(container, getRunTime(io)) && operands.some(isNamed);
  });
  if (targets.length === 0 && name === 'pkill' && !io.isLegacy) return 1;
  if (targets.length === 0) throw new CommandError(`${operands.join(' ')}: no process found`);
  yield* changeOwnNode(
    io,
    targets.map(({ id }) => ({ kind: 'stopContainer', id })),
  );
  return 0;
}

export const UTILITIES: readonly Tool[] = [
  { name: 'watch', description: 'Repeat a command until Ctrl+C', run: runAtOnce(watch) },
  { name: 'pkill', description: '', run: (args, io) => killByName('pkill', args, io) },
  { name: 'killall', description: '', run: (args, io) => killByName('killall', args, io) },
  {
    name: 'clear',
    description: '',
    run: runAtOnce((_, io) => {
      io.out(CLEAR_SCREEN);
      return 0;
    }),
  },
  {
    name: 'kubelet',
    description: '',
    needsNode: true,
    *run(args, io) {
      if (args.join(' ') !== '--version')
        throw new UnsimulatedError('a kubelet outside its unit', 'use systemctl');
      const { os } = yield* readOwnNode(io);
      io.out(`Kubernetes v${os?.packages.kubelet?.version.split('-')[0]}\n`);
      return 0;
    },
  },
  {
    name: 'su',
    description: '',
    run: runAtOnce((args, io) => {
      if (args.some((arg) => !/^(-l?|root)$/.test(arg)))
        throw new UnsimulatedError(`su ${args.join(' ')}`, 'you are root');
      io.continueWith({ argv: [] });
      return 0;
    }),
  },
  {
    name: 'iptables-save',
    description: '',
    *run(args, { node, out }) {
      if (node === null || args.length > 0)
        throw new UnsimulatedError(
          `iptables-save ${node === null ? 'on the workstation' : 'with arguments'}`,
          RULES_HINT,
        );
      const reply = yield* sendFromNode(node, { kind: 'rules' });
      if (reply.kind === 'response') out(reply.body);
      return Number(reply.kind !== 'response');
    },
  },
];
