/** `ssh` and `scp`. Every machine trusts every other, and the user is always root. */

import { getSymptom } from '../../dial/errors';
import { hasCorrection } from '../../kernel/corrections';
import { SECOND } from '../../kernel/time';
import type { Micros } from '../../kernel/types';
import { listHosts } from '../../kube-proxy/hostLookup';
import type { Program } from '../../kubectl/cli/program';
import { parseOptions } from '../../shell/commands/options';
import { CONNECT_TIMEOUT, formatResolverError } from '../../shell/commands/requests';
import { getBaseName } from '../../shell/files';
import { CommandError, UnsimulatedError } from '../../shell/limits';
import { openConnection } from '../dialing';
import { inspect, runAtOnce, type Tool, type ToolIo } from '../tool';

const SSH_OPTIONS = 'A q t T n i= l= o=';

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

const SSH_PORT = 22;

function* runSsh(args: readonly string[], io: ToolIo): Program<number> {
  const parse = (words: readonly string[]) =>
    parseOptions({ name: 'ssh', args: words }, SSH_OPTIONS, true);
  const before = parse(args);
  const [destination, ...rest] = before.operands;
  const after = parse(rest);
  const command = after.operands.join(' ');
  if (destination === undefined)
    throw new CommandError(`usage: ssh NODE [COMMAND]\n${yield* suggestNodes()}`, 255);
  const host = destination.replace(/^.*@/, '');
  // Saved commands did not wait for a machine that is off.
  const timeout = hasCorrection(io, 'nodeNetwork')
    ? readTimeout([...before.getAll('o'), ...after.getAll('o')])
    : 0;
  const connection = yield* openConnection(host, SSH_PORT, timeout);
  const symptom = getSymptom(connection);
  if (connection.address === '') {
    const reason = formatResolverError({ kind: symptom === 'dnsTimeout' ? 'timeout' : 'nxdomain' });
    const remark = io.kube.controlPlane ? '' : '. A managed control plane has no node to log in to';
    throw new CommandError(
      `Could not resolve hostname ${host}: ${reason}\n${yield* suggestNodes()}${remark}`,
      255,
    );
  }
  if (symptom === 'refused' || symptom === 'timeout') {
    const reason = symptom === 'refused' ? 'Connection refused' : 'Connection timed out';
    throw new CommandError(`connect to host ${host} port ${SSH_PORT}: ${reason}`, 255);
  }
  if (connection.destination?.pod !== '' || connection.service !== '')
    throw new UnsimulatedError('ssh to anything but a node');
  io.continueWith({
    host: connection.destination.node,
    argv: command === '' ? [] : ['bash', '-c', command],
  });
  return 0;
}

/** The first `ConnectTimeout` wins (ssh_config(5)). */
function readTimeout(settings: readonly string[]): Micros {
  const [seconds] = settings.flatMap(
    (text) => /^ConnectTimeout[= ](\d+)s?$/i.exec(text)?.[1] ?? [],
  );
  return Math.min(Number(seconds) * SECOND || Infinity, CONNECT_TIMEOUT);
}

function* suggestNodes(): Program<string> {
  const names = yield* inspect((entities) =>
    listHosts(entities)
      .slice(0, 12)
      .map(({ spec }) => spec.name),
  );
  return `Orrery: ${names.length === 0 ? 'there are no nodes' : `try ${names.join(', ')}`}`;
}

/** Copies through a pipe between two shells. */
function runScp(args: readonly string[], io: ToolIo): number {
  const options = parseOptions({ name: 'scp', args }, 'p q i= o=');
  const settings = options
    .getAll('o')
    .map((setting) => `-o ${quote(setting)} `)
    .join('');
  const places = options.operands.map((operand) => {
    const [, host, path = operand] = /^([^/:]+):(?:~\/?)?(.*)$/s.exec(operand) ?? [];
    const start = host === undefined ? 'bash -c' : `ssh ${settings}${quote(host)}`;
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
