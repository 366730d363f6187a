/** The terminal's tools, and what it says about any other command. */

import { getOwn } from '../../../base/kernel/json';
import { findClosestMatch } from '../../../base/text/suggest';
import type { Program } from '../../../clients/kubectl/cli/program';
import { runKubectl } from '../../../clients/kubectl/cli/runKubectl';
import { getFirstNode } from '../../../kube/config/topology';
import { getImageComponent } from '../../../nodes/host/componentImages';
import { getImageTag } from '../../../nodes/host/images/catalog';
import { SIMULATED_TOOLS } from '../../../nodes/shell/execute';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { SHELL_DAEMONS } from '../../os/programFiles';
import { listContainers, readOwnNode } from '../../tool/nodeState';
import { getNodeHint, RULES_HINT, runAtOnce, type Tool, type ToolIo } from '../../tool/tool';
import { CRICTL } from './crictl';
import { EDITORS } from './editors';
import { WORKSTATION_ETCD_TOOLS } from './etcdctl';
import { GIT } from './git';
import { JOURNALCTL } from './journalctl';
import { KILL_TOOLS } from './kill';
import { runMinikube } from './minikube';
import { KUBEADM_TOOLS } from './nodeTools';
import { ORRERY } from './orrery';
import { SCP } from './scp';
import { SOCKET_TOOLS } from './sockets';
import { SSH } from './ssh';
import { SSH_KEY_TOOLS } from './sshKeys';
import { SYSTEMD_TOOLS } from './systemctl';
import { UTILITIES } from './utilities';

/** Of two tools with one name, the first that the machine has runs. */
export const TOOLS: readonly Tool[] = [
  { name: 'kubectl', description: 'Talk to the API server; see kubectl help', run: runKubectl },
  { name: 'k', description: '', run: runKubectl },
  CRICTL,
  ...SYSTEMD_TOOLS,
  JOURNALCTL,
  ...SOCKET_TOOLS,
  ...KUBEADM_TOOLS,
  ...WORKSTATION_ETCD_TOOLS,
  SSH,
  SCP,
  ...SSH_KEY_TOOLS,
  GIT,
  ...EDITORS,
  ...UTILITIES,
  ...KILL_TOOLS,
  {
    name: 'minikube',
    description: 'Follow a tutorial that was written for minikube',
    subcommands: ['ip', 'kubectl', 'service', 'ssh', 'status'],
    run: runMinikube,
  },
  ORRERY,
  { name: 'help', description: '', run: runAtOnce(printHelp) },
];

const HINTS: Readonly<Record<string, string>> = {
  yq: 'use kubectl -o json with jq',
  complete: 'Tab completes kubectl and its aliases already',
  docker: 'the nodes run containerd, so use crictl',
  whereis: 'use which',
  ll: 'write ls -l',
  lsof: 'list the open ports with ss -tlnp',
  ctr: 'use crictl',
  runc: 'containerd needs its file, but to see containers, use crictl',
  helm: 'render the chart with helm template, and drop the result on the page',
  top: 'try kubectl top or ps aux',
  iptables: RULES_HINT,
  ipvsadm: RULES_HINT,
  nft: RULES_HINT,
  conntrack: RULES_HINT,
};

export function* runTool(name: string, args: readonly string[], io: ToolIo): Program<number> {
  if (io.isInContainer && name === 'etcd' && /^--?version$/.test(args.join(' '))) {
    const { image = '' } =
      listContainers(yield* readOwnNode(io)).find(
        (container) => getImageComponent(container.image) === 'etcd',
      ) ?? {};
    io.out(`etcd Version: ${getImageTag(image).replace(/^v|-.*/g, '')}\nGo OS/Arch: linux/amd64\n`);
    return 0;
  }
  if (io.isInContainer && !/^etcd[cu]tl$/.test(name))
    throw new UnsimulatedError(`${name} in etcd's container`, 'it has etcdctl and etcdutl');
  const isOnNode = io.node !== null && Boolean(io.kube.controlPlane);
  const named = TOOLS.filter((tool) => tool.name === name);
  const tool = named.find(({ needsNode }) => isOnNode || !needsNode);
  if (tool !== undefined) return yield* tool.run(args, io);
  if (named.length > 0 || SHELL_DAEMONS.some((other) => other === name))
    throw new UnsimulatedError(`${name} on this machine`, getNodeHint(io.kube));
  const names = TOOLS.map((other) => other.name);
  const closest = name.length > 4 && name.length < 20 ? findClosestMatch(name, names, 2) : null;
  throw new UnsimulatedError(
    name || "''",
    getOwn(HINTS, name) ?? (closest ? `did you mean ${closest}?` : 'help lists the commands'),
  );
}

function printHelp(_: readonly string[], { out, kube }: ToolIo): number {
  const list = (isForNodes: boolean) =>
    TOOLS.filter(({ description, needsNode = false }) => description && needsNode === isForNodes)
      .map(({ name, description }) => `  ${name.padEnd(12)}${description}\n`)
      .join('');
  const others = `${SIMULATED_TOOLS.join(' ')} `.replace(/(.{1,72}) /g, '  $1\n');
  out(`Commands:\n${list(false)}`);
  if (kube.controlPlane)
    out(`\nOn a node, after ssh ${getFirstNode(kube.controlPlane)}:\n${list(true)}`);
  if (kube.controlPlane) out(`  ${SHELL_DAEMONS.join(', ')}: see --help\n`);
  out(`\nFiles, text and processes:\n${others}`);
  out('\nThe shell has pipes, redirection, variables, aliases, loops and here-documents.\n');
  return 0;
}
