/** `ssh` and `scp`. Every machine trusts every other, and the user is always root. */

import type { Program } from '../../kubectl/cli/program';
import type { KubeletState } from '../../kubelet/types';
import { parseOptions } from '../../shell/commands/options';
import { getBaseName } from '../../shell/files';
import { CommandError } from '../../shell/limits';
import { inspect, runAtOnce, type Tool, type ToolIo } from '../tool';

const SSH_OPTIONS = 'A q t T n i= l= o=';

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

function* runSsh(args: readonly string[], io: ToolIo): Program<number> {
  const parse = (words: readonly string[]) =>
    parseOptions({ name: 'ssh', args: words }, SSH_OPTIONS, true).operands;
  const [destination, ...rest] = parse(args);
  const command = parse(rest).join(' ');
  const nodes = yield* inspect((entities) =>
    [...entities]
      .filter(([id]) => id.startsWith('kubelet/'))
      .map(([, { state }]) => state as KubeletState)
      .map(({ spec, address, machine }) => ({
        name: spec.name,
        address,
        isOn: machine.offSince === null,
      })),
  );
  const names = nodes.slice(0, 12).map(({ name }) => name);
  const hint = `Orrery: ${names.length === 0 ? 'there are no nodes' : `try ${names.join(', ')}`}`;
  if (destination === undefined) throw new CommandError(`usage: ssh NODE [COMMAND]\n${hint}`, 255);
  const host = destination.replace(/^.*@/, '');
  const node = nodes.find(({ name, address }) => name === host || address === host);
  if (node === undefined) {
    const remark = io.kube.controlPlane ? '' : '. A managed control plane has no node to log in to';
    throw new CommandError(
      `Could not resolve hostname ${host}: Name or service not known\n${hint}${remark}`,
      255,
    );
  }
  if (!node.isOn) throw new CommandError(`connect to host ${host} port 22: No route to host`, 255);
  io.continueWith({ host: node.name, argv: command === '' ? [] : ['bash', '-c', command] });
  return 0;
}

/** Copies through a pipe between two shells. */
function runScp(args: readonly string[], io: ToolIo): number {
  const places = parseOptions({ name: 'scp', args }, 'p q i= o=').operands.map((operand) => {
    const [, host, path = operand] = /^([^/:]+):(?:~\/?)?(.*)$/s.exec(operand) ?? [];
    const start = host === undefined ? 'bash -c' : `ssh ${quote(host)}`;
    return { path: path || '.', run: (script: string) => `${start} ${quote(script)}` };
  });
  const target = places.pop();
  if (target === undefined || places.length === 0)
    throw new CommandError('usage: scp [NODE:]FILE... [NODE:]TARGET');
  const copies = places.map(({ path, run }) => {
    const problem = quote(`scp: ${path}: No such file or directory`);
    const check = run(`[ -f ${quote(path)} ] || { echo ${problem} >&2; exit 1; }`);
    const write = `t=${quote(target.path)}; [ -d "$t" ] && t="$t"/${quote(getBaseName(path))}; cat > "$t"`;
    return `${check} && ${run(`cat ${quote(path)}`)} | ${target.run(write)}`;
  });
  io.continueWith({ argv: ['bash', '-c', copies.join(' && ')] });
  return 0;
}

export const SSH_TOOLS: readonly Tool[] = [
  {
    name: 'ssh',
    description: 'Log in to a node until exit, or run one command there',
    run: runSsh,
  },
  { name: 'scp', description: 'Copy a file to or from a node', run: runAtOnce(runScp) },
];
