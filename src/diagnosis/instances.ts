/**
 * Lists the instances of a cluster's components, meaning its control plane processes and its nodes,
 * with whether each is running and connected. The cluster map's captions are based on this list.
 */

import type { EntityId, Micros } from '../sim/base/kernel/types';
import { isCut } from '../sim/base/network/state';
import { findMostAdvancedMember, listMembers } from '../sim/control-plane/etcd/members';
import { isMember } from '../sim/control-plane/etcd/raft/configuration';
import type { RaftState } from '../sim/control-plane/etcd/raft/types';
import type { ProcessState } from '../sim/kube/api/processLifecycle';
import { isUnusedOnSpare } from '../sim/kube/config/topology';
import type { ClusterWorld } from '../sim/kube/contract/contract';
import { getEntityKind } from '../sim/kube/contract/entities';
import type { KubeletState } from '../sim/nodes/host/kubeletTypes';

const COMPONENTS_BY_KIND = {
  etcd: 'etcd',
  apiserver: 'apiserver',
  controllers: 'controller-manager',
  scheduler: 'scheduler',
  cloud: 'cloud-controller-manager',
  kubelet: 'node',
} as const;

export type Component = (typeof COMPONENTS_BY_KIND)[keyof typeof COMPONENTS_BY_KIND];

/** The components that work only while they hold a Lease. */
export const LEADER_ELECTED_COMPONENTS = [
  'controller-manager',
  'scheduler',
  'cloud-controller-manager',
] as const;

export type LeaderElectedComponent = (typeof LEADER_ELECTED_COMPONENTS)[number];

/** One instance of a component, or one node. */
export interface ComponentInstance {
  readonly id: EntityId;
  readonly name: string;
  readonly component: Component;
  readonly isRunning: boolean;
  /** A process that has exited and is about to be restarted counts as on. */
  readonly isOn: boolean;
  /** Whether the network separates it from every API server. */
  readonly isCut: boolean;
}

export function getComponent(id: EntityId): Component | undefined {
  return COMPONENTS_BY_KIND[getEntityKind(id) as keyof typeof COMPONENTS_BY_KIND];
}

/** Returns `web` for `default/web`. */
export function getName(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}

/** The instance's name in a caption's `subjects`. */
export function getSubject({ component, name }: ComponentInstance): string {
  return component === 'node' ? `node/${name}` : component;
}

export function isProcessRunning({ entities }: ClusterWorld, id: EntityId): boolean {
  return (entities.get(id)?.state as ProcessState | undefined)?.status === 'running';
}

export function isWorking(instance: ComponentInstance): boolean {
  return instance.isOn && !instance.isCut;
}

/** Leaves out a node that is yet to be added, and an etcd that was removed or never let in. */
function isInUse(id: EntityId, state: unknown, config?: RaftState['config']): boolean {
  if (isUnusedOnSpare(state)) return false;
  if (getComponent(id) === 'etcd') return config === undefined || isMember(config, getName(id));
  const { spec, machine } = state as KubeletState;
  return getComponent(id) !== 'node' || !spec.isAddable || machine.boots > 0;
}

/** The node that an action has added, given the instances before and after it. */
export function findAddedNode(
  before: readonly ComponentInstance[],
  after: readonly ComponentInstance[],
): ComponentInstance | undefined {
  return after.find(
    ({ id, component }) => component === 'node' && before.every((instance) => instance.id !== id),
  );
}

export function listInstances(world: ClusterWorld): ComponentInstance[] {
  const { entities, network } = world;
  // On machines, each etcd is a part of its machine, whichever cluster it belongs to.
  const hasMachines = [...entities.keys()].some((id) => getEntityKind(id) === 'machine');
  const config = hasMachines ? undefined : findMostAdvancedMember(listMembers(world))?.raft.config;
  const ids = [...entities.keys()].filter(
    (id) => getComponent(id) !== undefined && isInUse(id, entities.get(id)?.state, config),
  );
  const servers = ids.filter((id) => getComponent(id) === 'apiserver');
  return ids.flatMap((id) => {
    const component = getComponent(id);
    const slot = entities.get(id);
    if (component === undefined || slot === undefined) return [];
    const isRunning = isProcessRunning(world, id);
    const isCutFrom = (server: EntityId) =>
      isCut(network, id, server) || isCut(network, server, id);
    return {
      id,
      name: getName(id),
      component,
      isRunning,
      isOn: isRunning || slot.timers.get('restart') !== undefined,
      isCut: servers.length > 0 && servers.every(isCutFrom),
    };
  });
}

export function getInstanceState<State>(
  { entities }: ClusterWorld,
  { id }: ComponentInstance,
): State {
  return entities.get(id)?.state as State;
}

/** Returns when the last of the instances' timers with a matching key is due. */
export function findTimer(
  { queue, entities }: ClusterWorld,
  instances: readonly ComponentInstance[],
  keys: RegExp,
): Micros | undefined {
  const ids = new Set(instances.map(({ id }) => id));
  const times = [...queue.items()]
    .filter(({ to, key }) => ids.has(to) && keys.test(key))
    .filter(({ to, key, seq }) => entities.get(to)?.timers.get(key) === seq)
    .map(({ at }) => at);
  return times.length > 0 ? Math.max(...times) : undefined;
}
