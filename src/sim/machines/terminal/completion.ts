/** What Tab completion needs to know of the shell at the prompt. */

import type { Entities, Micros } from '../../base/kernel/types';
import { readClientConfig } from '../../clients/kubectl/cli/kubeconfig';
import type { KubectlState } from '../../clients/kubectl/types';
import { readKubelet } from '../../nodes/host/access';
import { type Disk, findEntry, listDirectory, resolvePath } from '../../nodes/shell/files';
import { HOME } from '../../nodes/shell/sessions';
import { listContainers } from '../tool/nodeState';
import { TerminalHosts } from './hosts';
import { listCommandNames } from './parseLine';
import { TOOLS } from './tools';
import { getTerminalState } from './workstation';

export type PromptState = NonNullable<ReturnType<typeof readPromptState>>;

/** Null in a cluster without Kubernetes, until its first shell line. */
export function readPromptState(entities: Entities, now: Micros) {
  const state = entities.get('kubectl/kubectl')?.state as KubectlState | undefined;
  if (state === undefined) return null;
  const kube = state.spec;
  const { session, files } = getTerminalState(state);
  const { host, cwd, aliases, functions, variables } = session;
  const { unsimulatedPaths: _, ...machine } = new TerminalHosts(
    files,
    kube,
    entities,
    now,
  ).getMachine(host);
  const disk: Disk = { machine, files: machine.files, charge() {} };
  const kubelet = readKubelet(entities, host);
  const config = readClientConfig({
    getString: (_flag, fallback = '') => fallback,
    read: (name) => findEntry(disk, cwd, name)?.text,
    env: { KUBECONFIG: variables.KUBECONFIG?.split(':')[0] ?? '' },
  });
  const isAbsent = (name: string) =>
    TOOLS.some((tool) => tool.name === name) && !machine.programs.includes(`/usr/bin/${name}`);
  return {
    aliases,
    release: kube.release,
    namespace: ('namespace' in config && config.namespace) || 'default',
    commands: [...listCommandNames(), ...Object.keys({ ...aliases, ...functions })].filter(
      (name) => /^\w./.test(name) && !isAbsent(name),
    ),
    nodes: kube.kubelets.map(({ name }) => name),
    containers: kubelet ? listContainers(kubelet).map(({ id }) => id.slice(0, 13)) : [],
    getSubcommands: (name: string) => TOOLS.find((tool) => tool.name === name)?.subcommands ?? [],
    /** The entries of the folder that a word has named so far. A folder ends with a slash. */
    listPaths(word: string): string[] {
      const [, flag = '', folder = '', start = ''] = /^(.*[=<>])?(.*\/)?(.*)$/s.exec(word) ?? [];
      const name = folder.replace(/^~\//, `${HOME}/`) || './';
      const isFolder = (child: string) => findEntry(disk, cwd, name + child)?.kind === 'directory';
      return (isFolder('') ? listDirectory(disk, resolvePath(disk, cwd, name)) : [])
        .filter((child) => child.startsWith(start) && (start !== '' || !child.startsWith('.')))
        .map((child) => `${flag}${folder}${child}${isFolder(child) ? '/' : ''}`);
    },
  };
}
