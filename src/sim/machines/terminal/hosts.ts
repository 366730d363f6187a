/**
 * The machines that the terminal reaches. A host is '' for the workstation, a node's name, or
 * `NODE/POD` for the container of an etcd pod.
 */

import type { Entities, Micros } from '../../base/kernel/types';
import type { TerminalState } from '../../clients/kubectl/terminalTypes';
import type { ShellLocation } from '../../clients/kubectl/types';
import type { FileChanges, FileTree } from '../../kube/component-base/files';
import type { KubeSpec } from '../../kube/config/spec';
import { diffFiles, getHostFiles, readKubelet, readMachine } from '../../nodes/host/access';
import { listHostProcesses } from '../../nodes/host/processTable';
import { SIMULATED_TOOLS } from '../../nodes/shell/execute';
import { HOME } from '../../nodes/shell/sessions';
import type { Login } from '../../nodes/shell/state';
import type { Hosts, Machine } from '../../nodes/shell/types';
import { INSTALLED_PROGRAMS, SHELL_DAEMONS } from '../os/programFiles';
import { COMMON_FILES } from '../os/systemFiles';
import { listDatabaseFiles, listHostMounts } from '../tool/nodeState';
import { getNodeHint, getNodeName } from '../tool/tool';
import { LOG_MOUNTS, listLogFiles } from './podLogFiles';
import { TOOLS } from './tools';

const NODE_PATHS =
  /^\/(etc\/(kubernetes|systemd|cni|containerd)|var\/log\/(pods|containers|syslog|kube[^/]*)|var\/lib\/(kubelet|etcd|containerd))(\/|$)/;
const RUNTIME_PATHS = {
  pattern: /^\/(var\/log\/syslog|etc\/cni|(opt|run|var\/lib)\/(cni|containerd))(\/|$)/,
  hint: "the network plugin, containerd's data and the journal have no files here; use crictl and journalctl",
};
const RUNTIME_PATHS_WITHOUT_CNI = {
  pattern: /^\/(var\/log\/syslog|(run|var\/lib)\/(cni|containerd))(\/|$)/,
  hint: RUNTIME_PATHS.hint.replace('plugin', "plugin's state"),
};
const NO_FILES: FileTree = {};

export function getLocation({ host, cwd }: Login): ShellLocation | undefined {
  const folder = `${cwd}/`.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd;
  if (host === '') return cwd === HOME ? undefined : { node: null, prompt: `${folder} $` };
  return { node: getNodeName(host), prompt: `root@${host.split('/').at(-1)}:${folder}#` };
}

const isUnder = (path: string, folder: string) => `${path}/`.startsWith(`${folder}/`);

/** Replaces what `target` has under `to` by what `source` has under `from`. */
function graft(target: FileTree, to: string, source: FileTree, from = to): FileTree {
  return Object.fromEntries([
    ...Object.entries(target).filter(([path]) => !isUnder(path, to)),
    ...Object.entries(source)
      .filter(([path]) => isUnder(path, from))
      .map(([path, entry]) => [to + path.slice(from.length), entry]),
  ]);
}

/** The hosts during one event. A node sees what is written only after `flush`. */
export class TerminalHosts implements Hosts {
  private readonly written = new Map<string, { flushed: FileTree; current: FileTree }>();

  constructor(
    public ownFiles: TerminalState['files'],
    private readonly kube: KubeSpec,
    private readonly entities: Entities,
    private readonly now: Micros,
  ) {}

  getFiles(host: string): FileTree {
    const [node = '', pod] = host.split('/');
    if (pod !== undefined)
      return listHostMounts(readKubelet(this.entities, node), pod).reduce(
        (files, { path, hostPath }) => graft(files, path, this.getFiles(node), hostPath),
        this.ownFiles[host] ?? NO_FILES,
      );
    const kubelet = readKubelet(this.entities, node);
    if (kubelet !== null && !this.written.has(node)) {
      const files = {
        ...getHostFiles(kubelet),
        ...listDatabaseFiles(kubelet, this.entities),
        ...listLogFiles(kubelet, this.now),
      };
      this.written.set(node, { flushed: files, current: files });
    }
    return this.written.get(node)?.current ?? this.ownFiles[node] ?? COMMON_FILES;
  }

  setFiles(host: string, files: FileTree): void {
    const [node = '', pod] = host.split('/');
    const before = this.getFiles(host);
    if (files === before) return;
    const kubelet = readKubelet(this.entities, node);
    if (kubelet !== null && pod === undefined) {
      this.written.set(node, { flushed: before, ...this.written.get(node), current: files });
      return;
    }
    this.ownFiles = { ...this.ownFiles, [host]: files };
    for (const { path, hostPath } of listHostMounts(kubelet, pod ?? ''))
      this.setFiles(node, graft(this.getFiles(node), hostPath, files, path));
  }

  /** Returns what has been written on each node since the last call. */
  flush(): { node: string; before: FileTree; files: FileChanges }[] {
    return [...this.written].flatMap(([node, { flushed, current }]) => {
      this.written.set(node, { flushed: current, current });
      const files = diffFiles(flushed, current);
      return Object.keys(files).length === 0 ? [] : { node, before: flushed, files };
    });
  }

  isOff(host: string): boolean {
    return readMachine(this.entities, getNodeName(host) ?? '')?.isOn === false;
  }

  getMachine(host: string): Machine {
    const { kube, now } = this;
    const node = getNodeName(host);
    const kubelet = readKubelet(this.entities, node ?? '');
    const names = TOOLS.filter(({ needsNode }) => kubelet || !needsNode).map(({ name }) => name);
    const isContainer = host.includes('/');
    const daemons = kubelet === null || isContainer ? [] : SHELL_DAEMONS;
    names.push(...daemons);
    const programFiles = kubelet === null || isContainer ? [] : INSTALLED_PROGRAMS;
    const builtIn = names.filter((name) => !programFiles.includes(name));
    return {
      files: this.getFiles(host),
      mounts: kubelet === null || isContainer ? {} : LOG_MOUNTS,
      now: kube.epoch + now,
      startedAt: kube.epoch,
      hostname: node ?? 'workstation',
      user: { uid: 0, gid: 0, name: 'root' },
      flavor: 'gnu',
      role: node === null ? 'workstation' : 'node',
      tools: isContainer ? ['sh'] : [...SIMULATED_TOOLS, ...builtIn],
      daemons,
      programFiles,
      programs: names.map((name) => `/usr/bin/${name}`),
      ...(kubelet === null
        ? { unsimulatedPaths: { pattern: NODE_PATHS, hint: getNodeHint(kube) } }
        : {
            unsimulatedPaths: kubelet.os?.wasEmpty ? RUNTIME_PATHS_WITHOUT_CNI : RUNTIME_PATHS,
            address: kubelet.address,
            processes: listHostProcesses(kubelet, this.entities, now),
          }),
    };
  }
}
