import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf, pathOf } from '../../../kube/api';
import type { Autoscaler } from '../../../kube/autoscalers';
import type { Answer, Ask, Wanted } from '../../../kube/client/apiClient';
import type { Change } from '../../../kube/client/informer';
import type { EndpointSlice, Endpoints } from '../../../kube/endpoints';
import type { BatchJob, CronJob } from '../../../kube/jobs';
import { selects } from '../../../kube/labelSelectors';
import type { ResourceQuota } from '../../../kube/quotas';
import { RBAC, type Role } from '../../../kube/rbac';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../kube/storage';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  LabelSelector,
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
} from '../../../kube/types';
import type { Caches, Controlled } from '../types';
import { ask, fail, type Job, type Sync } from './syncing';

/** What controllers know of the cluster, and who of them controls what (controller_ref_manager.go). */

/** Kinds that some controller follows, by the names of their caches. */
interface Kinds {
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

export function referenceOf({ apiVersion, kind, metadata }: KubeObject): OwnerReference {
  const { name, uid } = metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

export const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };

/** Asks the server itself, by `keyOf`. */
export function getting(cache: Cache, key: string): Ask {
  const [name = '', namespace] = key.split('/').reverse();
  return { method: 'GET', path: pathOf(RESOURCES[cache], { namespace, name }) };
}

export function patching(cache: Cache, { metadata }: KubeObject, body: object): Ask {
  const { namespace, name } = metadata;
  const path = pathOf(RESOURCES[cache], { namespace, name });
  return { method: 'PATCH', path, headers: STRATEGIC, body };
}

/** Writes an object as it is now, or its status, if nobody was quicker. */
export function updating(cache: Cache, object: KubeObject, sub?: 'status' | 'finalize'): Ask {
  const { namespace, name } = object.metadata;
  const to = { namespace, name, ...(sub !== undefined && { sub }) };
  return { method: 'PUT', path: pathOf(RESOURCES[cache], to), body: object };
}

type Selecting = KubeObject & { readonly spec: { readonly selector: LabelSelector } };

/**
 * Which of these objects an owner controls, after it has taken those that nobody has and that its selector chooses,
 * and has let go of those that it does not choose any more. `finalizers` come and go with its control.
 */
export function* claim<O extends KubeObject>(
  job: Pick<Job, 'note'>,
  cache: Cache,
  owner: Selecting,
  ownerCache: Cache,
  candidates: readonly O[],
  finalizers?: readonly string[],
  isMember: (object: O) => boolean = () => true,
): Sync<O[]> {
  const claimed: O[] = [];
  const errors: string[] = [];
  const isEnding = owner.metadata.deletionTimestamp !== undefined;
  let mayAdopt: string | null = null;
  for (const object of candidates) {
    const controller = controllerOf(object);
    const isChosen = selects(owner.spec.selector, object.metadata.labels) && isMember(object);
    if (controller !== null && controller.uid !== owner.metadata.uid) continue;
    if (controller !== null && isChosen) {
      claimed.push(object);
      continue;
    }
    if (isEnding) continue;
    if (controller !== null) {
      const { code, error } = yield* ask(
        patching(cache, object, releaseOf(object, owner, finalizers)),
      );
      // It has gone, or it has no owner any more: that is what was wanted.
      if (error !== '' && code !== 404 && code !== 422) errors.push(error);
      continue;
    }
    if (!isChosen || object.metadata.deletionTimestamp !== undefined) continue;
    mayAdopt ??= yield* recheck(owner, ownerCache);
    const { uid } = object.metadata;
    if (mayAdopt !== '') {
      errors.push(`can't adopt ${object.kind} ${keyOf(object)} (${uid}): ${mayAdopt}`);
      continue;
    }
    const metadata = {
      uid,
      ownerReferences: [referenceOf(owner)],
      ...(finalizers && { finalizers }),
    };
    const adopted = yield* ask(patching(cache, object, { metadata }));
    if (adopted.error === '') {
      job.note('adopted', { object: keyOf(object), owner: keyOf(owner) });
      claimed.push(object);
    } else if (adopted.code !== 404) errors.push(adopted.error);
  }
  if (errors.length > 0) yield* fail(aggregated(errors));
  return claimed;
}

function releaseOf(
  { metadata }: KubeObject,
  owner: KubeObject,
  finalizers?: readonly string[],
): object {
  const gone = { $patch: 'delete', uid: owner.metadata.uid };
  const off = finalizers && { '$deleteFromPrimitiveList/finalizers': finalizers };
  return { metadata: { uid: metadata.uid, ownerReferences: [gone], ...off } };
}

/** The cache may not know yet that an owner goes, and it would take things with it: only the server can tell. */
function* recheck(owner: KubeObject, cache: Cache): Sync<string> {
  const { uid } = owner.metadata;
  const { error, body }: Answer = yield* ask(getting(cache, keyOf(owner)));
  if (error !== '') return `can't recheck DeletionTimestamp: ${error}`;
  const { metadata } = body as KubeObject;
  const who = keyOf(owner);
  if (metadata.uid !== uid)
    return `can't recheck DeletionTimestamp: original ${owner.kind} ${who} is gone: got uid ${metadata.uid}, wanted ${uid}`;
  if (metadata.deletionTimestamp === undefined) return '';
  const at = metadata.deletionTimestamp.replace('T', ' ').replace('Z', ' +0000 UTC');
  return `${who} has just been deleted at ${at}`;
}

/** Several errors as one (apimachinery util/errors, NewAggregate). */
export function aggregated(errors: readonly string[]): string {
  const [first = '', ...more] = new Set(errors);
  return more.length === 0 ? first : `[${[first, ...more].join(', ')}]`;
}
