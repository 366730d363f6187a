/** The names and addresses of a kubeadm cluster's machines and components. */

import type { EntityId } from '../../base/kernel/types';
import { getSlotMachine } from './etcdSlots';
import { getExtraSchedulerNode } from './extraSchedulers';
import type {
  ComponentName,
  ControlPlaneSpec,
  MachineSpec,
  SystemProgramName,
} from './machineSpec';

export const LOAD_BALANCER_ADDRESS = '10.0.0.10';
export const API_SERVER_PORT = 6443;
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
/** kubeadm sets this label too up to 1.23, and the upgrade to 1.24 removes it. */
export const MASTER_ROLE = 'node-role.kubernetes.io/master';
export const LAST_MASTER_MINOR = 23;
export const MANIFESTS_FOLDER = '/etc/kubernetes/manifests';

/** The names that a scenario can give its first control plane node. */
export const FIRST_NODE_NAMES = ['cp-1', 'controlplane', 'server'] as const;
/** A pattern for the first two and the names of their siblings, such as `cp-2` or `controlplane2`. */
export const CONTROL_PLANE_NAME = '(?:cp-\\d|controlplane\\d?)';
const NAME_AT_END = new RegExp(`(?:^|[-/])(${CONTROL_PLANE_NAME})$`);
/** Many workloads end in `-server`, so this name counts only alone or after a component's. */
const SERVER_AT_END =
  /^(?:\w+\/)?(?:(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-)?(server)$/;

/** Returns the control plane node that ends a name or ID, such as `cp-1` for `etcd-cp-1`. */
export const findControlPlaneName = (text: string) =>
  (NAME_AT_END.exec(text) ?? SERVER_AT_END.exec(text))?.[1];
export const isControlPlaneName = (name: string) => findControlPlaneName(name) === name;

/** Counts from 1. */
export const getControlPlaneNumber = (name: string) => Number(/\d$/.exec(name)?.[0] ?? 1);
export const getControlPlaneAddress = (name: string) => `10.0.0.1${getControlPlaneNumber(name)}`;

/** Names the control plane node with this number in the cluster that has the member `sibling`. */
export function getControlPlaneName(sibling: string, number: number): string {
  if (sibling === 'server' && number === 1) return sibling;
  if (!sibling.startsWith('controlplane')) return `cp-${number}`;
  return number === 1 ? 'controlplane' : `controlplane${number}`;
}

/** The machine on which the cluster was made. */
export const getFirstNode = (spec: ControlPlaneSpec | undefined) =>
  spec?.machines[0]?.name ?? FIRST_NODE_NAMES[0];

export const getParkedPath = (component: ComponentName) => `/etc/kubernetes/${component}.yaml`;

const ENTITY_KINDS: Readonly<Record<ComponentName, string>> = {
  etcd: 'etcd',
  'kube-apiserver': 'apiserver',
  'kube-controller-manager': 'controllers',
  'kube-scheduler': 'scheduler',
  'cloud-controller-manager': 'cloud',
};
export const COMPONENT_NAMES = Object.keys(ENTITY_KINDS) as readonly ComponentName[];

/** An etcd member is named after its node, and any other component after its static pod. */
export function getComponentId(component: ComponentName, node: string): EntityId {
  return component === 'etcd' ? `etcd/${node}` : `${ENTITY_KINDS[component]}/${component}-${node}`;
}

const KUBE_COMPONENT_ID = /^\w+\/kube-(?:apiserver|controller-manager|scheduler)-(.+)$/;

/**
 * The inverse of `getComponentId`. Null for any other entity, and for the member on a spare, whose
 * ID is like that of a managed one.
 */
export function parseComponentId(id: EntityId): { component: ComponentName; node: string } | null {
  const node = KUBE_COMPONENT_ID.exec(id)?.[1] ?? findControlPlaneName(id);
  const component = node && COMPONENT_NAMES.find((name) => getComponentId(name, node) === id);
  return node && component ? { component, node } : null;
}

/** Like `parseComponentId`, but also for the add-ons and extra schedulers, which any node can run. */
export function parseProgramId(
  id: EntityId,
): { component: SystemProgramName; node: string } | null {
  const [kind, node = ''] = id.split('/');
  const host = getExtraSchedulerNode(id);
  if (host !== undefined) return { component: 'kube-scheduler', node: host };
  if (kind === 'etcd') return { component: kind, node: getSlotMachine(node) };
  return kind === 'kube-proxy' || kind === 'coredns'
    ? { component: kind, node }
    : parseComponentId(id);
}

export function listControlPlaneNodes({ machines }: ControlPlaneSpec): MachineSpec[] {
  return machines.filter(({ role }) => role === 'control-plane');
}

export const listSpares = (spec: ControlPlaneSpec | undefined): MachineSpec[] =>
  spec?.machines.filter(({ role }) => role === 'spare') ?? [];

/** A spare can become a control plane node, so it has an idle entity for each component. */
export const listSpareIds = (spec: ControlPlaneSpec | undefined, component: ComponentName) =>
  listSpares(spec).map(({ name }) => getComponentId(component, name));

/**
 * Views and queries leave out such an entity until it first starts, and an extra scheduler while no
 * process uses it. `state` is any entity's.
 */
export function isUnusedOnSpare(state: unknown): boolean {
  const {
    name = '',
    starts,
    status,
  } = state as { name?: string; starts?: number; status?: string };
  if (getExtraSchedulerNode(name) !== undefined) return status === 'stopped';
  return starts === 0 && KUBE_COMPONENT_ID.test(`any/${name}`) && !findControlPlaneName(name);
}

/** Returns `cp-1` for `kube-scheduler-cp-1`. Any other process is a host of its own. */
export function getProcessHost(name: string): string {
  const node = KUBE_COMPONENT_ID.exec(`any/${name}`)?.[1] ?? findControlPlaneName(name);
  return node && COMPONENT_NAMES.some((it) => name === `${it}-${node}`)
    ? node
    : (getExtraSchedulerNode(name) ?? name);
}

/**
 * Returns the host of an API server: the node of its static pod. A managed cluster's API server has
 * no node, so the name in its ID is used as its host.
 */
export const getServerHost = (id: EntityId): string =>
  parseComponentId(id)?.node ?? id.slice(id.indexOf('/') + 1);
