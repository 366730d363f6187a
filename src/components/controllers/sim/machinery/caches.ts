import { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf } from '../../../../kube/api';
import type { Autoscaler } from '../../../../kube/autoscalers';
import type { Wanted } from '../../../../kube/client/apiClient';
import type { Change } from '../../../../kube/client/informer';
import type { EndpointSlice, Endpoints } from '../../../../kube/endpoints';
import type { BatchJob, CronJob } from '../../../../kube/jobs';
import type { ResourceQuota } from '../../../../kube/quotas';
import { RBAC, type Role } from '../../../../kube/rbac';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/storage';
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
} from '../../../../kube/types';
import type { Caches, Controlled } from '../../types';

/** What controllers know of the cluster. */

/** Kinds that some controller follows, by the names of their caches. */
export interface Kinds {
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
export type Cache = keyof Kinds;
export const RESOURCES: Readonly<Record<Cache, Omit<Wanted, 'query'>>> = {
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
  clusterroles: { apiVersion: `${RBAC}/v1`, resource: 'clusterroles' },
  poddisruptionbudgets: { apiVersion: 'policy/v1', resource: 'poddisruptionbudgets' },
  resourcequotas: { apiVersion: 'v1', resource: 'resourcequotas' },
  persistentvolumes: { apiVersion: 'v1', resource: 'persistentvolumes' },
  persistentvolumeclaims: { apiVersion: 'v1', resource: 'persistentvolumeclaims' },
  storageclasses: { apiVersion: 'storage.k8s.io/v1', resource: 'storageclasses' },
  csinodes: { apiVersion: 'storage.k8s.io/v1', resource: 'csinodes' },
  priorityclasses: { apiVersion: 'scheduling.k8s.io/v1', resource: 'priorityclasses' },
};

/** By `keyOf`; null = the cache does not know it. */
export function known<C extends Cache>({ informers }: Caches, cache: C, key: string) {
  return (informers[cache]?.objects.get(key) ?? null) as Kinds[C] | null;
}

/** In the order of their names. */
export function knownIn<C extends Cache>({ informers }: Caches, cache: C, namespace = '') {
  const found = informers[cache]?.objects.range(`${namespace}/`, `${namespace}0`) ?? [];
  return found.map(([, object]) => object as Kinds[C]);
}

/** In the order of their keys. */
export function allKnown<C extends Cache>({ informers }: Caches, cache: C) {
  return [...(informers[cache]?.objects.values() ?? [])] as Kinds[C][];
}

/** What somebody controls. */
export function controlledBy<C extends Cache>(caches: Caches, cache: C, uid: string) {
  return inRange<C>(caches, cache, `${uid}|`, `${uid}}`);
}

/** What nobody controls in a namespace. */
export function orphansIn<C extends Cache>(caches: Caches, cache: C, namespace = '') {
  return inRange<C>(caches, cache, `|${namespace}/`, `|${namespace}0`);
}

function inRange<C extends Cache>({ controlled }: Caches, cache: C, from: string, to: string) {
  return (controlled[cache]?.range(from, to) ?? []).map(([, object]) => object as Kinds[C]);
}

/** Keeps the index of controllers up to date. */
export function withChange(controlled: Controlled, change: Change): Controlled {
  const { informer, type, object, before } = change;
  let objects = controlled[informer] ?? SortedMap.of<KubeObject>();
  if (before !== null) objects = objects.without(placeOf(before));
  if (type !== 'deleted') objects = objects.with(placeOf(object), object);
  return { ...controlled, [informer]: objects };
}

function placeOf(object: KubeObject): string {
  return `${controllerOf(object)?.uid ?? ''}|${keyOf(object)}`;
}

/** Of all owners at most one controls an object. */
export function controllerOf({ metadata }: KubeObject): OwnerReference | null {
  return metadata.ownerReferences?.find(({ controller }) => controller === true) ?? null;
}

/** Who is meant by a reference; null = it is gone, or another one of that name has taken its place. */
export function resolved<C extends Cache>(
  caches: Caches,
  cache: C,
  kind: string,
  object: KubeObject,
): Kinds[C] | null {
  const reference = controllerOf(object);
  if (reference?.kind !== kind) return null;
  const { namespace } = object.metadata;
  const found = known(caches, cache, `${namespace}/${reference.name}`);
  return found?.metadata.uid === reference.uid ? found : null;
}
