/** Lists the entities, processes, hosts, event types and lanes of a cluster without running it. */

import { clientMetadata } from '../../clients/etcdctl/metadata';
import { kubectlMetadata } from '../../clients/kubectl/metadata';
import { apiserverMetadata } from '../../control-plane/apiserver/metadata';
import { cloudMetadata } from '../../control-plane/cloud-controller-manager/metadata';
import { controllersMetadata } from '../../control-plane/controller-manager/metadata';
import { etcdMetadata } from '../../control-plane/etcd/metadata';
import { schedulerMetadata } from '../../control-plane/scheduler/metadata';
import { consistencyMetadata } from '../../databases/metadata';
import { listExtraSlots } from '../../kube/config/etcdSlots';
import { listAllExtraSchedulers } from '../../kube/config/extraSchedulers';
import type { ClusterSpec } from '../../kube/config/spec';
import {
  COMPONENT_NAMES,
  getComponentId,
  getProcessHost,
  listSpareIds,
} from '../../kube/config/topology';
import type { ComponentMetadata } from '../../kube/contract/contract';
import type { AnyAction } from '../../kube/contract/dispatch';
import { machineMetadata } from '../../machines/os/metadata';
import { proxyMetadata } from '../../nodes/kube-proxy/metadata';
import { kubeletMetadata } from '../../nodes/kubelet/metadata';
import { storageMetadata } from '../../nodes/storage/metadata';
import { networkMetadata } from './network/metadata';

/**
 * The metadata of all components. It is separate from `registry.ts` so that the page does not
 * bundle the observers, which only a run needs.
 */
const COMPONENT_METADATA: readonly ComponentMetadata[] = [
  etcdMetadata,
  clientMetadata,
  apiserverMetadata,
  schedulerMetadata,
  controllersMetadata,
  kubeletMetadata,
  machineMetadata,
  proxyMetadata,
  kubectlMetadata,
  storageMetadata,
  cloudMetadata,
  consistencyMetadata,
  networkMetadata,
];

/** Entity kinds whose entities are known before the run starts. */
export function getStaticEntityKinds(): string[] {
  return COMPONENT_METADATA.flatMap(({ entities = {} }) => Object.keys(entities));
}

/** Ids of all entities that are known before the run starts. `actions` are the run's actions. */
export function listEntityIds(cluster: ClusterSpec, actions: readonly AnyAction[]): string[] {
  return COMPONENT_METADATA.flatMap(({ entities = {} }) =>
    Object.entries(entities).flatMap(([kind, getNames]) =>
      getNames(cluster, actions).map((name) => `${kind}/${name}`),
    ),
  );
}

/** Entities that wait for a program which a user may start. A link can select one; a document cannot. */
export function listIdleEntityIds({ kube }: ClusterSpec): string[] {
  const spec = kube?.controlPlane;
  const components = COMPONENT_NAMES.filter(
    (name) => name !== 'cloud-controller-manager' && !(name === 'etcd' && spec?.externalEtcd[0]),
  );
  return [
    ...listAllExtraSchedulers(spec),
    ...listExtraSlots(spec).map((slot) => getComponentId('etcd', slot)),
    ...components.flatMap((component) => listSpareIds(spec, component)),
  ];
}

/** Short names of everything that can be stopped and started. */
export function listProcessNames(cluster: ClusterSpec, actions: readonly AnyAction[]): string[] {
  const nameGetters = COMPONENT_METADATA.flatMap(({ processes = {} }) => Object.values(processes));
  return [...new Set(nameGetters.flatMap((getNames) => getNames(cluster, actions)))];
}

/** Short names of the hosts that processes run on. */
export function listHostNames(cluster: ClusterSpec, actions: readonly AnyAction[]): string[] {
  const names = COMPONENT_METADATA.flatMap(({ hosts }) => hosts?.(cluster, actions) ?? []);
  const isOnNode = (name: string) => getProcessHost(name) !== name;
  return [...new Set(names)].filter((name) => !(cluster.kube?.controlPlane && isOnNode(name)));
}

/** Entity kinds that are processes. */
export function getProcessKinds(): string[] {
  return COMPONENT_METADATA.flatMap(({ processes = {} }) => Object.keys(processes));
}

/** Short names that a condition may refer to: entities and other message senders or receivers. */
export function listParticipantNames(
  cluster: ClusterSpec,
  actions: readonly AnyAction[],
): string[] {
  return [
    ...listEntityIds(cluster, actions).map((id) => id.slice(id.indexOf('/') + 1)),
    ...COMPONENT_METADATA.flatMap(({ parties }) => parties?.(cluster) ?? []),
  ];
}

/** Types of messages and kinds of notes that a condition may wait for. */
export function listEventTypes(): string[] {
  return COMPONENT_METADATA.flatMap(({ eventTypes = [] }) => eventTypes);
}

/**
 * Whether the event type occurs only in a Kubernetes cluster, not in plain etcd or a consistency
 * cluster.
 */
export function needsKubernetes(eventType: string): boolean {
  const owners = COMPONENT_METADATA.filter(({ eventTypes = [] }) => eventTypes.includes(eventType));
  const others = [etcdMetadata, clientMetadata, networkMetadata, consistencyMetadata];
  return owners.length > 0 && !owners.some((owner) => others.includes(owner));
}

/** Ids of the timeline's lanes, from top to bottom. */
export function getLaneIds(): string[] {
  return COMPONENT_METADATA.flatMap(({ laneIds = [] }) => laneIds);
}

/** The lanes that this cluster uses, if it uses only some of them. */
export function getClusterLanes(cluster: ClusterSpec): string[] {
  return COMPONENT_METADATA.flatMap(({ getActiveLanes }) => getActiveLanes?.(cluster) ?? []);
}
