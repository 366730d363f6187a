/** Reads the controllers' informer caches and maintains their owner index. */

import { SortedMap } from '../../base/kernel/sortedMap';
import { getObjectKey } from '../api/api';
import type { Autoscaler } from '../api/autoscalers';
import type { EndpointSlice, Endpoints } from '../api/endpoints';
import type { BatchJob, CronJob } from '../api/jobs';
import type { ResourceQuota } from '../api/quotas';
import { RBAC_GROUP, type Role } from '../api/rbac';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../api/storage';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  Lease,
  Namespace,
  Node,
  OwnerReference,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
} from '../api/types';
import type { InformerOptions } from '../client/apiClient';
import type { InformerChange } from '../client/informer';
import type { Caches, OwnerIndex } from './types';

/** Object types by cache name, for every kind that a controller watches. */
export interface CachedTypes {
  readonly pods: Pod;
  readonly replicasets: ReplicaSet;
  readonly replicationcontrollers: ReplicationController;
  readonly statefulsets: StatefulSet;
  readonly horizontalpodautoscalers: Autoscaler;
  readonly deployments: Deployment;
  readonly daemonsets: DaemonSet;
  readonly controllerrevisions: ControllerRevision;
  readonly cronjobs: CronJob;
  readonly jobs: BatchJob;
  readonly nodes: Node;
  readonly services: Service;
  readonly endpoints: Endpoints;
  readonly endpointslices: EndpointSlice;
  readonly leases: Lease;
  readonly namespaces: Namespace;
  readonly serviceaccounts: KubeObject;
  readonly configmaps: KubeObject & { readonly data?: object };
  readonly clusterroles: Role;
  readonly poddisruptionbudgets: PodDisruptionBudget;
  readonly resourcequotas: ResourceQuota;
  readonly persistentvolumes: PersistentVolume;
  readonly persistentvolumeclaims: PersistentVolumeClaim;
  readonly storageclasses: StorageClass;
  readonly csinodes: KubeObject;
  readonly priorityclasses: KubeObject;
}
export type CacheName = keyof CachedTypes;
export const RESOURCES: Readonly<Record<CacheName, Omit<InformerOptions, 'query'>>> = {
  pods: { apiVersion: 'v1', resource: 'pods' },
  replicasets: { apiVersion: 'apps/v1', resource: 'replicasets' },
  replicationcontrollers: { apiVersion: 'v1', resource: 'replicationcontrollers' },
  statefulsets: { apiVersion: 'apps/v1', resource: 'statefulsets' },
  horizontalpodautoscalers: { apiVersion: 'autoscaling/v2', resource: 'horizontalpodautoscalers' },
  deployments: { apiVersion: 'apps/v1', resource: 'deployments' },
  daemonsets: { apiVersion: 'apps/v1', resource: 'daemonsets' },
  controllerrevisions: { apiVersion: 'apps/v1', resource: 'controllerrevisions' },
  cronjobs: { apiVersion: 'batch/v1', resource: 'cronjobs' },
  jobs: { apiVersion: 'batch/v1', resource: 'jobs' },
  nodes: { apiVersion: 'v1', resource: 'nodes' },
  services: { apiVersion: 'v1', resource: 'services' },
  endpoints: { apiVersion: 'v1', resource: 'endpoints' },
  endpointslices: { apiVersion: 'discovery.k8s.io/v1', resource: 'endpointslices' },
  leases: {
    apiVersion: 'coordination.k8s.io/v1',
    resource: 'leases',
    namespace: 'kube-node-lease',
  },
  namespaces: { apiVersion: 'v1', resource: 'namespaces' },
  serviceaccounts: { apiVersion: 'v1', resource: 'serviceaccounts' },
  configmaps: { apiVersion: 'v1', resource: 'configmaps' },
  clusterroles: { apiVersion: `${RBAC_GROUP}/v1`, resource: 'clusterroles' },
  poddisruptionbudgets: { apiVersion: 'policy/v1', resource: 'poddisruptionbudgets' },
  resourcequotas: { apiVersion: 'v1', resource: 'resourcequotas' },
  persistentvolumes: { apiVersion: 'v1', resource: 'persistentvolumes' },
  persistentvolumeclaims: { apiVersion: 'v1', resource: 'persistentvolumeclaims' },
  storageclasses: { apiVersion: 'storage.k8s.io/v1', resource: 'storageclasses' },
  csinodes: { apiVersion: 'storage.k8s.io/v1', resource: 'csinodes' },
  priorityclasses: { apiVersion: 'scheduling.k8s.io/v1', resource: 'priorityclasses' },
};

/** Returns the object with this key (see `getObjectKey`), or null if the cache does not have it. */
export function getCached<C extends CacheName>({ informers }: Caches, cache: C, key: string) {
  return (informers.get(cache)?.objects.get(key) ?? null) as CachedTypes[C] | null;
}

/** Returns the namespace's objects, sorted by name. */
export function listCachedInNamespace<C extends CacheName>(
  { informers }: Caches,
  cache: C,
  namespace = '',
) {
  const objects = informers.get(cache)?.objects.valuesInRange(`${namespace}/`, `${namespace}0`);
  return (objects ?? []) as CachedTypes[C][];
}

/** Returns all objects, sorted by key. */
export function listCached<C extends CacheName>({ informers }: Caches, cache: C) {
  return [...(informers.get(cache)?.objects.values() ?? [])] as CachedTypes[C][];
}

/** Returns the objects whose controller has this UID. */
export function listControlledBy<C extends CacheName>(caches: Caches, cache: C, uid: string) {
  return listIndexRange<C>(caches, cache, `${uid}|`, `${uid}}`);
}

/** Returns the namespace's objects that have no controller. */
export function listOrphans<C extends CacheName>(caches: Caches, cache: C, namespace = '') {
  return listIndexRange<C>(caches, cache, `|${namespace}/`, `|${namespace}0`);
}

function listIndexRange<C extends CacheName>(
  { controlled }: Caches,
  cache: C,
  from: string,
  to: string,
) {
  return (controlled.get(cache)?.valuesInRange(from, to) ?? []) as CachedTypes[C][];
}

export function updateOwnerIndex(controlled: OwnerIndex, change: InformerChange): OwnerIndex {
  const { informer, type, object, before } = change;
  let objects = controlled.get(informer) ?? SortedMap.of<KubeObject>();
  const key = type === 'deleted' ? null : getOwnerIndexKey(object);
  const keyBefore = before === null ? null : getOwnerIndexKey(before);
  if (keyBefore !== null && keyBefore !== key) objects = objects.without(keyBefore);
  return controlled.with(informer, key === null ? objects : objects.with(key, object));
}

function getOwnerIndexKey(object: KubeObject): string {
  return `${getControllerRef(object)?.uid ?? ''}|${getObjectKey(object)}`;
}

/** Returns the controller reference. At most one owner of an object is its controller. */
export function getControllerRef({ metadata }: KubeObject): OwnerReference | null {
  return metadata.ownerReferences?.find(({ controller }) => controller === true) ?? null;
}

/**
 * Returns the object's controller from the cache, or null if it is gone or was replaced by one with
 * the same name.
 */
export function resolveControllerRef<C extends CacheName>(
  caches: Caches,
  cache: C,
  kind: string,
  object: KubeObject,
): CachedTypes[C] | null {
  const reference = getControllerRef(object);
  if (reference?.kind !== kind) return null;
  const { namespace } = object.metadata;
  const owner = getCached(caches, cache, `${namespace}/${reference.name}`);
  return owner?.metadata.uid === reference.uid ? owner : null;
}
