/** The administrator's own machine, and where the terminal starts. */

import { DEFAULT_KUBECONFIG, MANAGED_KUBECONFIG } from '../../clients/kubectl/cli/kubeconfig';
import { normalizePath } from '../../clients/kubectl/cli/manifestFiles';
import type { TerminalState } from '../../clients/kubectl/terminalTypes';
import type { KubectlState } from '../../clients/kubectl/types';
import type { FileEntry, FileTree } from '../../kube/component-base/files';
import type { ClusterSpec } from '../../kube/config/spec';
import { createLogin } from '../../nodes/shell/sessions';
import type { Session } from '../../nodes/shell/state';
import type { Machine } from '../../nodes/shell/types';
import { toKubeadmCluster } from '../install/init/fromScenario';
import { createNodeFiles } from '../install/init/nodeFiles';

export function createSession(host: string): Session {
  return { ...createLogin(host), outerLogins: [], status: 0 };
}

const getStartHost = (cluster: object) =>
  (cluster as ClusterSpec).kube?.controlPlane?.terminal ?? '';

const initialStates = new WeakMap<object, TerminalState>();

/** A run stores the state only from its first line on. */
export function getTerminalState({ terminal, cluster }: KubectlState): TerminalState {
  if (terminal !== undefined) return terminal;
  const state = initialStates.get(cluster) ?? {
    session: createSession(getStartHost(cluster)),
    files: {
      '': (cluster as ClusterSpec).kube?.controlPlane?.isEmpty
        ? {}
        : { [DEFAULT_KUBECONFIG]: createKubeconfig(cluster as ClusterSpec) },
    },
  };
  initialStates.set(cluster, state);
  return state;
}

function createKubeconfig(cluster: ClusterSpec): FileEntry {
  const { kube } = cluster;
  const [node] = kube?.controlPlane?.machines ?? [];
  const adminConf =
    node &&
    kube?.controlPlane &&
    createNodeFiles(toKubeadmCluster(cluster, kube, kube.controlPlane, node.name), node)[
      DEFAULT_KUBECONFIG
    ];
  return adminConf ?? { kind: 'file', mode: 0o600, text: MANAGED_KUBECONFIG };
}

/** The files of an action are bounded by its schema, and not by the shell's limits. */
export function addFiles(
  { files, now }: Machine,
  cwd: string,
  texts: Readonly<Record<string, string>>,
): FileTree {
  const added = Object.entries(texts).map(([name, text]): [string, FileEntry] => [
    normalizePath(name.startsWith('/') ? name : `${cwd}/${name}`).replace(/^(\/\.\.)+\//, '/'),
    { kind: 'file', text, modifiedAt: now },
  ]);
  return { ...files, ...Object.fromEntries(added) };
}

/** Only the first shell's own variables stay, because a lab's timeline may set them for its trials. */
export function resetSession(state: KubectlState): Session {
  const { session } = getTerminalState(state);
  const fresh = createSession(getStartHost(state.cluster));
  const { variables } = session.outerLogins[0] ?? session;
  return { ...fresh, variables: { ...variables, ...fresh.variables } };
}
