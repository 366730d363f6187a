import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import type { KubeObject, OwnerReference } from '../../../kube/types';
import { type Cache, getting, known, patching, RESOURCES } from './owning';
import { ask, controller, type Desk, type Job, must, type Sync } from './syncing';

/**
 * Deletes what has lost its owners (pkg/controller/garbagecollector). How far the owner itself has to wait for that, its
 * finalizers say: `foregroundDeletion` = until its dependants have gone, `orphan` = until they have let go of it.
 */
export const garbageCollector = controller<Graph>({
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  workers: 20,
  retries: Number.POSITIVE_INFINITY,
  // Each deletion takes two requests (startGarbageCollectorController).
  rate: { burst: 30, every: 25_000 },
  memory: { dependents: SortedMap.of(), absent: [] },
  hears: Object.fromEntries(
    Object.keys(RESOURCES).map((cache) => [cache, hear] as const),
  ) as Record<Cache, typeof hear>,
  sync,
});

/** Who depends on whom, by all references: the caches' index knows only controllers. */
interface Graph {
  /** `UID|CACHE/NAMESPACE/NAME`. */
  readonly dependents: SortedMap<true>;
  /** Uids of owners that do not exist, newest last: nobody has to ask again. */
  readonly absent: readonly string[];
}
/** So many are remembered (garbagecollector.go, NewReferenceCache). */
const REMEMBERED = 500;

const FOREGROUND = 'foregroundDeletion';
const ORPHAN = 'orphan';

/** Owners that lie in no namespace. */
const OF_CLUSTER: Readonly<Record<string, Cache>> = {
  Node: 'nodes',
  ClusterRole: 'clusterroles',
  PersistentVolume: 'persistentvolumes',
  StorageClass: 'storageclasses',
  CSINode: 'csinodes',
  PriorityClass: 'priorityclasses',
};
/** Owners that can be asked for, by their kinds. */
const OWNERS: Readonly<Record<string, Cache>> = {
  Pod: 'pods',
  Service: 'services',
  ConfigMap: 'configmaps',
  ServiceAccount: 'serviceaccounts',
  ReplicaSet: 'replicasets',
  Deployment: 'deployments',
  DaemonSet: 'daemonsets',
  ControllerRevision: 'controllerrevisions',
  PodDisruptionBudget: 'poddisruptionbudgets',
  PersistentVolumeClaim: 'persistentvolumeclaims',
  ...OF_CLUSTER,
};

function owners({ metadata }: KubeObject): readonly OwnerReference[] {
  return metadata.ownerReferences ?? [];
}

function isGoing({ metadata }: KubeObject, finalizer: string): boolean {
  const { deletionTimestamp, finalizers = [] } = metadata;
  return deletionTimestamp !== undefined && finalizers.includes(finalizer);
}

function hear({ informer, type, object, before }: Change, desk: Desk<Graph>): void {
  const key = `${informer}/${keyOf(object)}`;
  const [old, now] = [before, type === 'deleted' ? null : object].map((one) =>
    one === null ? [] : owners(one).map(({ uid }) => uid),
  ) as [string[], string[]];
  if (old.join() !== now.join())
    desk.remember((graph) => ({
      ...graph,
      dependents: graph.dependents.withAll([
        ...old.map((uid) => [`${uid}|${key}`, null] as const),
        ...now.map((uid) => [`${uid}|${key}`, true] as const),
      ]),
    }));
  // Another one of that name has taken its place.
  const isReplaced = before !== null && before.metadata.uid !== object.metadata.uid;
  if (type === 'deleted' || isReplaced) {
    const gone = before ?? object;
    const dependents = dependentsOf(desk.memory, gone);
    if (dependents.length > 0) desk.remember((graph) => withAbsent(graph, gone.metadata.uid));
    for (const dependent of dependents) desk.queue(dependent);
    // It may have been the last that an owner was waiting for.
    for (const owner of owners(gone)) {
      const place = `${OWNERS[owner.kind]}/${ownerKey(gone, owner)}`;
      const found = objectOf(desk, place);
      if (found !== null && isGoing(found, FOREGROUND)) desk.queue(place);
    }
  }
  if (type === 'deleted') return;
  if (isGoing(object, FOREGROUND) || isGoing(object, ORPHAN)) desk.queue(key);
  else if (owners(object).some((owner) => !isThere(desk, object, owner))) desk.queue(key);
}

function withAbsent(graph: Graph, uid: string): Graph {
  return { ...graph, absent: [...graph.absent, uid].slice(-REMEMBERED) };
}

/** Keys in this controller's queue. */
function dependentsOf({ dependents }: Graph, { metadata }: KubeObject): string[] {
  const { uid } = metadata;
  return dependents.range(`${uid}|`, `${uid}}`).map(([key]) => key.slice(uid.length + 1));
}

/** By its key in the queue; null = it has gone. */
function objectOf({ caches }: Pick<Desk, 'caches'>, key: string): KubeObject | null {
  const end = key.indexOf('/');
  return known(caches, key.slice(0, end) as Cache, key.slice(end + 1));
}

/** An owner as the cache knows it; one of a kind that nobody follows here counts as there. */
function isThere(desk: Desk<Graph>, object: KubeObject, owner: OwnerReference): boolean {
  const cache = OWNERS[owner.kind];
  if (cache === undefined) return true;
  // What lies in no namespace cannot say where its owner would be, and is never collected.
  if (object.metadata.namespace === undefined && !(owner.kind in OF_CLUSTER)) return true;
  const found = known(desk.caches, cache, ownerKey(object, owner));
  return found?.metadata.uid === owner.uid && !isGoing(found, FOREGROUND);
}

/** Owners live in the same namespace, or in none. */
function ownerKey({ metadata }: KubeObject, { kind, name }: OwnerReference): string {
  return kind in OF_CLUSTER ? name : `${metadata.namespace}/${name}`;
}

function* sync(job: Job<Graph>): Sync {
  const object = objectOf(job, job.key);
  if (object === null) return;
  if (isGoing(object, ORPHAN)) yield* orphan(job, object);
  else if (isGoing(object, FOREGROUND)) yield* waitForDependents(job, object);
  else if (object.metadata.deletionTimestamp === undefined) yield* collect(job, object);
}

/** Its dependants let go of it, and then it may go. */
function* orphan(job: Job<Graph>, object: KubeObject): Sync {
  for (const key of dependentsOf(job.memory, object)) {
    const dependent = objectOf(job, key);
    if (dependent !== null) yield* release(key, dependent, [object.metadata.uid]);
  }
  yield* finish(job, object, ORPHAN);
}

function* release(key: string, { metadata }: KubeObject, uids: readonly string[]): Sync {
  const ownerReferences = uids.map((uid) => ({ $patch: 'delete', uid }));
  const body = { metadata: { uid: metadata.uid, ownerReferences } };
  const answer = yield* ask(patching(cacheOf(key), { metadata } as KubeObject, body));
  if (answer.code !== 404) yield* must(answer);
}

function cacheOf(key: string): Cache {
  return key.slice(0, key.indexOf('/')) as Cache;
}

/** Takes away the finalizer that has kept it. */
function* finish(job: Job<Graph>, object: KubeObject, finalizer: string): Sync {
  const { uid, resourceVersion, finalizers = [] } = object.metadata;
  const rest = finalizers.filter((one) => one !== finalizer);
  const body = { metadata: { uid, resourceVersion, finalizers: rest.length > 0 ? rest : null } };
  const request = patching(cacheOf(job.key), object, body);
  const headers = { 'content-type': 'application/merge-patch+json' };
  const answer = yield* ask({ ...request, headers });
  if (answer.code !== 404) yield* must(answer);
}

/** Only those that say so keep their owner from going. */
function* waitForDependents(job: Job<Graph>, object: KubeObject): Sync {
  const { uid } = object.metadata;
  const blocking = dependentsOf(job.memory, object).filter((key) => {
    const dependent = objectOf(job, key);
    if (dependent === null) return false;
    return owners(dependent).some((one) => one.uid === uid && one.blockOwnerDeletion === true);
  });
  if (blocking.length === 0) yield* finish(job, object, FOREGROUND);
  else for (const key of dependentsOf(job.memory, object)) job.queue(key);
}

/** Nobody is left who wants it: it goes. Otherwise it forgets those of its owners that have gone. */
function* collect(job: Job<Graph>, object: KubeObject): Sync {
  const gone: string[] = [];
  const waiting: string[] = [];
  for (const owner of owners(object)) {
    const state = yield* stateOf(job, object, owner);
    if (state === 'absent') gone.push(owner.uid);
    if (state === 'waiting') waiting.push(owner.uid);
  }
  const lost = [...gone, ...waiting];
  if (lost.length === 0) return;
  if (lost.length < owners(object).length) {
    yield* release(job.key, object, lost);
    return;
  }
  // An owner that waits for it also waits for what depends on it.
  const hasDependents = dependentsOf(job.memory, object).length > 0;
  const propagationPolicy = waiting.length > 0 && hasDependents ? 'Foreground' : policyOf(object);
  const { namespace, name, uid, resourceVersion } = object.metadata;
  job.note('collected', { object: job.key, owners: owners(object).map((owner) => owner.name) });
  const answer = yield* ask({
    method: 'DELETE',
    path: pathOf(RESOURCES[cacheOf(job.key)], { namespace, name }),
    body: { preconditions: { uid, resourceVersion }, propagationPolicy },
  });
  if (answer.code !== 404) yield* must(answer);
}

function policyOf({ metadata }: KubeObject): string {
  const { finalizers = [] } = metadata;
  if (finalizers.includes(ORPHAN)) return 'Orphan';
  return finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background';
}

/** The cache may not know an owner yet: only the server can tell that it does not exist. */
function* stateOf(
  job: Job<Graph>,
  object: KubeObject,
  owner: OwnerReference,
): Sync<'solid' | 'waiting' | 'absent'> {
  if (job.memory.absent.includes(owner.uid)) return 'absent';
  if (isThere(job, object, owner)) return 'solid';
  const cache = OWNERS[owner.kind] as Cache; // others are there
  const answer = yield* ask(getting(cache, ownerKey(object, owner)));
  const found = answer.code === 404 ? null : yield* must<KubeObject>(answer);
  if (found?.metadata.uid === owner.uid) return isGoing(found, FOREGROUND) ? 'waiting' : 'solid';
  job.remember((graph) => withAbsent(graph, owner.uid));
  return 'absent';
}
