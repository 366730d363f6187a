/** Expands an action on a component, such as `crash etcd`, into one action per instance. */

import type { KubeSpec } from '../../kube/config/spec';
import { listControlPlaneNodes } from '../../kube/config/topology';
import type { AnyAction } from '../../kube/contract/dispatch';
import { resolveManagedNames } from '../../machines/os/managedNames';

interface ClusterNames {
  readonly hosts: readonly string[];
  readonly members: readonly string[];
  readonly kube: KubeSpec | null;
}

const GROUP_FIELDS: Readonly<Record<string, readonly string[]>> = {
  crash: ['target'],
  restart: ['target'],
  cut: ['from', 'to'],
  reconnect: ['from', 'to'],
};
const REPLICATED = ['apiserver', 'scheduler', 'controller-manager', 'cloud-controller-manager'];

/** Returns one action for each instance, or the action itself if it names no component. */
export function resolveGroupNames(action: AnyAction, getNames: () => ClusterNames): AnyAction[] {
  let actions = [action];
  for (const field of GROUP_FIELDS[action.do] ?? []) {
    const instances = listInstances(String(action[field]), field !== 'target', getNames());
    if (instances.length === 0) continue;
    actions = actions.flatMap((other) => instances.map((name) => ({ ...other, [field]: name })));
  }
  if (actions.length === 1) return actions;
  // One end of a link may be an instance of the component at its other end.
  const { kube } = getNames();
  return actions.filter((single) => !isLinkToItself(single, kube));
}

function isLinkToItself(action: AnyAction, kube: KubeSpec | null): boolean {
  return resolveManagedNames(action, kube?.controlPlane).some(
    ({ from, to }) => from !== undefined && from === to,
  );
}

function listInstances(
  name: string,
  isLinkEnd: boolean,
  { hosts, members, kube }: ClusterNames,
): readonly string[] {
  if (kube === null || hosts.includes(name)) return [];
  const { controlPlane } = kube;
  const machines = controlPlane ? listControlPlaneNodes(controlPlane) : [];
  if (name === 'etcd') {
    // Use the aliases e1, e2, …, because a stacked member's name would select its whole machine.
    const isStacked = controlPlane?.externalEtcd.length === 0;
    return isStacked ? machines.map((_, i) => `e${i + 1}`) : members;
  }
  // When cutting or reconnecting, `kube-apiserver` means all API servers. On control plane
  // machines, `apiserver` means only the first.
  const isEveryServer = isLinkEnd && name === 'kube-apiserver';
  if (controlPlane) return isEveryServer ? machines.map((machine) => machine.name) : [];
  const component = isEveryServer ? 'apiserver' : name;
  if (!REPLICATED.includes(component)) return [];
  return hosts.filter((host) => host.replace(/-\d+$/, '') === component);
}
