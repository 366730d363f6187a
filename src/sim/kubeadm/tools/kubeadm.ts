/** The `kubeadm` command: finds a subcommand, and prints help and errors. */

import { formatReleaseVersion, parseVersion } from '../../kube/release';
import type { Program } from '../../kubectl/cli/program';
import { formatTable } from '../../kubectl/cli/resources';
import { parseOptions } from '../../shell/commands/options';
import { CommandError, UnsimulatedError } from '../../shell/limits';
import type { Tool, ToolIo } from '../../terminal/tool';
import { formatYaml } from '../../text/yamlWriter';
import { CERTS_COMMANDS } from '../commands/certs';
import { type Command, fail, KubeadmError } from '../commands/command';
import { JOIN_COMMANDS } from '../commands/join';
import { PHASE_COMMANDS } from '../commands/phases';
import { TOKEN_COMMANDS } from '../commands/token';
import { applyCommand, nodeCommand } from '../upgrade/apply';
import { planCommand } from '../upgrade/plan';
import { printLines, readPackages } from './machine';

const versionCommand: Command = {
  name: 'version',
  description: 'Print the release of kubeadm',
  flags: 'output,o=',
  run({ version, options, print }): undefined {
    const [minor, gitVersion] = [`${version.minor}`, formatReleaseVersion(version)];
    const info = { clientVersion: { major: '1', minor, gitVersion, platform: 'linux/amd64' } };
    const format = options.get('output') ?? '';
    const texts = new Map([
      [
        '',
        `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${gitVersion}", Platform:"linux/amd64"}`,
      ],
      ['short', gitVersion],
      ['json', JSON.stringify(info, null, 2)],
      ['yaml', formatYaml(info)],
    ]);
    print(texts.get(format) ?? fail(`invalid output format: ${format}`));
  },
};

const COMMANDS = [
  ...CERTS_COMMANDS,
  ...PHASE_COMMANDS,
  ...TOKEN_COMMANDS,
  ...JOIN_COMMANDS,
  planCommand,
  applyCommand,
  nodeCommand,
  versionCommand,
];
const UNSIMULATED =
  /^(init(?! phase (certs|addon|upload-config|mark-control-plane) )( phase [\w-]+)?|config|kubeconfig|completion|alpha|upgrade diff|certs (certificate-key|generate-csr)|(join|reset|upgrade \w+) phase)\b/;

function formatUsage({ name, description, operand = '', flags }: Command): string {
  const names = flags
    .split(' ')
    .filter(Boolean)
    .map((flag) => `  --${flag.replace(/,[\w-]+/, '')}\n`);
  return `${description}\n\nUsage:\n  kubeadm ${name} ${operand}\n\nFlags:\n${names.join('')}  --help\n`;
}

function listCommands(words: readonly string[]): string {
  const family = COMMANDS.filter(({ name }) => name.startsWith(`${words[0]} `));
  const unknown = words[family.length > 0 ? 1 : 0];
  if (unknown !== undefined)
    fail(`unknown command "${unknown}" for "kubeadm${family.length > 0 ? ` ${words[0]}` : ''}"`);
  const rows = (family.length > 0 ? family : COMMANDS).map(({ name, description }) => [
    `  ${name}`,
    description,
  ]);
  return `Available Commands:\n${formatTable(rows)}`;
}

function* runCommand(args: readonly string[], io: ToolIo): Program {
  const words = args.filter((word) => !word.startsWith('-') && word !== 'help');
  const line = `${words.join(' ')} `;
  const unsimulated = UNSIMULATED.exec(line)?.[0];
  if (unsimulated !== undefined) throw new UnsimulatedError(`kubeadm ${unsimulated}`);
  const command = COMMANDS.find(({ name }) => line.startsWith(`${name} `));
  if (command === undefined || args.some((word) => /^(-h|--help|help)$/.test(word))) {
    io.out(command ? formatUsage(command) : listCommands(words));
    return;
  }
  const name = `kubeadm ${command.name}`;
  // The log level changes nothing here.
  const parsed = parseOptions(
    { name, args: args.map((word) => word.replace(/^--v\b/, '-v').replace(/^(-\w)=/, '$1')) },
    `${command.flags} v=`,
  );
  const options = { ...parsed, operands: parsed.operands.slice(command.name.split(' ').length) };
  const extra = options.operands[command.operand ? 1 : 0];
  if (extra !== undefined) fail(`unknown command "${extra}" for "${name}"`);
  const version = parseVersion((yield* readPackages(io)).kubeadm?.version ?? '');
  const topology = io.controlPlane;
  const machine = topology?.machines.find((candidate) => candidate.name === io.node);
  if (!version || !topology || !machine) throw new CommandError('command not found', 127);
  const print = (...lines: string[]) => printLines(io, ...lines);
  const program = command.run({ io, options, version, machine, topology, print });
  if (program) yield* program;
}

export const kubeadm: Tool = {
  name: 'kubeadm',
  description: 'Renew certificates, join a node, upgrade the cluster',
  needsNode: true,
  subcommands: [...COMMANDS.map(({ name }) => name), 'certs renew all'],
  *run(args, io) {
    try {
      yield* runCommand(args, io);
      return 0;
    } catch (error) {
      if (!(error instanceof KubeadmError)) throw error;
      io.err(`error: ${error.message}\n`);
      return 1;
    }
  },
};
