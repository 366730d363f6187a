import { SortedMap } from '../../../kernel/sortedMap';
import { type ApiClientHears, keyOf, type Needed, pathOf, type Resource } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import { type Change, follow, unfollow } from '../../../kube/client/informer';
import type { Turn } from '../../../kube/daemon';
import type { KubeObject, OwnerReference } from '../../../kube/types';
import type { ControllersState } from '../types';
import { allKnown, type Cache, known, RESOURCES } from './machinery/caches';
import { STRATEGIC, servedAs } from './machinery/owning';
import {
  ask,
  controller,
  type Desk,
  fail,
  must,
  type Sync,
  type SyncContext,
} from './machinery/syncing';

/**
 * Deletes what has lost its owners (pkg/controller/garbagecollector). How far the owner itself has to wait for that, its
 * finalizers say: `foregroundDeletion` = until its dependants have gone, `orphan` = until they have let go of it.
 */
export const garbageCollector = controller<Graph>({
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  workers: 'concurrent-gc-syncs',
  retries: Number.POSITIVE_INFINITY,
  // Each deletion takes two requests (startGarbageCollectorController).
  haste: { qps: 2, burst: 1 },
  memory: { dependents: SortedMap.of(), absent: [], waiting: SortedMap.of(), mapped: {} },
  hears: Object.fromEntries(
    Object.keys(RESOURCES).map((cache) => [cache, hear] as const),
  ) as Record<Cache, typeof hear>,
  hearsOwn: (change, desk) => {
    if (isMonitor(change.informer)) hear(change, desk);
  },
  // With half a graph it would let an owner go whose dependants were to be orphaned.
  awaitsOwn: ({ caches, now }) =>
    Object.entries(caches.informers).some(
      ([name, { hasSynced, heardAt }]) => !hasSynced && isMonitor(name) && now < heardAt + PATIENCE,
    ),
  sync,
});

/** Who depends on whom, by all references: the caches' index knows only controllers. */
interface Graph {
  /** `UID|CACHE/NAMESPACE/NAME`. */
  readonly dependents: SortedMap<true>;
  /** Owners that do not exist (`identityOf`), newest last: nobody has to ask again. */
  readonly absent: readonly string[];
  /** By their uids: keys of owners that wait for their dependants. */
  readonly waiting: SortedMap<string>;
  /** What discovery has said of owners' kinds, by `batch/v1/Job`. */
  readonly mapped: Readonly<Record<string, Mapping>>;
}
interface Mapping extends Resource {
  readonly isNamespaced: boolean;
}
const SECOND = 1_000_000;
/** So long it waits for a cache (startGarbageCollectorController, syncPeriod). */
const PATIENCE = 30 * SECOND;
/** So many are remembered (garbagecollector.go, NewReferenceCache). */
const REMEMBERED = 500;

const FOREGROUND = 'foregroundDeletion';
const ORPHAN = 'orphan';

/** Owners that the cluster's own programs name; for all others it asks discovery. */
const USUAL: Graph['mapped'] = {
  'batch/v1/Job': { ...RESOURCES.jobs, isNamespaced: true },
  'v1/Node': { ...RESOURCES.nodes, isNamespaced: false },
  'v1/Pod': { ...RESOURCES.pods, isNamespaced: true },
  'v1/Service': { ...RESOURCES.services, isNamespaced: true },
  'v1/ReplicationController': { ...RESOURCES.replicationcontrollers, isNamespaced: true },
  'apps/v1/StatefulSet': { ...RESOURCES.statefulsets, isNamespaced: true },
  'apps/v1/ReplicaSet': { ...RESOURCES.replicasets, isNamespaced: true },
  'apps/v1/Deployment': { ...RESOURCES.deployments, isNamespaced: true },
  'apps/v1/DaemonSet': { ...RESOURCES.daemonsets, isNamespaced: true },
};

function mappingOf({ mapped }: Graph, { apiVersion, kind }: OwnerReference): Mapping | undefined {
  const name = `${apiVersion}/${kind}`;
  return USUAL[name] ?? mapped[name];
}

/** The cache that controllers share, or else a monitor, which is one of its own: `roles.v1.rbac.authorization.k8s.io`. */
function cacheFor({ apiVersion, resource }: Resource): string {
  const shared = RESOURCES[resource as Cache];
  if (shared?.apiVersion === apiVersion && shared.namespace === undefined) return resource;
  return [resource, ...apiVersion.split('/').reverse()].join('.');
}

function isMonitor(cache: string): boolean {
  return cache.includes('.') && !cache.includes('/');
}

/** Begins the monitors that are needed now, and ends one whose kind is not served any more; true = that was all. */
export function tendMonitors(turn: Turn<ControllersState>): boolean {
  const heard = turn.event.body as ApiClientHears; // others have none of its types
  if (heard.type !== 'ApiResponse' && heard.type !== 'ApiWatch') return false;
  const { needed } = (heard.type === 'ApiWatch' ? heard : (heard.body ?? {})) as Needed;
  const isGone = heard.type === 'ApiResponse' && heard.code === 404;
  if (needed === undefined && !isGone) return false;
  const { calls, informers } = turn.state.connection;
  const asked = calls.find(({ request }) => request.id === heard.id);
  if (asked?.request.standsIn !== undefined)
    for (const kind of needed ?? [])
      if (!(cacheFor(kind) in informers)) follow(turn, cacheFor(kind), { ...kind, query: '' });
  const { informer = '' } = (asked?.what ?? {}) as { readonly informer?: string };
  if (!isGone || !isMonitor(informer)) return false;
  unfollow(turn, informer);
  return true;
}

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
    const identity = identityOf({ ...gone.metadata, kind: gone.kind }, gone.metadata.namespace);
    if (dependents.length > 0) desk.remember((graph) => withAbsent(graph, identity));
    for (const dependent of dependents) desk.queue(dependent);
  }
  const { uid } = object.metadata;
  const waits = type !== 'deleted' && isGoing(object, FOREGROUND);
  if (waits !== desk.memory.waiting.has(uid))
    desk.remember((graph) => ({
      ...graph,
      waiting: waits ? graph.waiting.with(uid, key) : graph.waiting.without(uid),
    }));
  // It may have been the last that an owner was waiting for.
  for (const owner of old) {
    const place = desk.memory.waiting.get(owner);
    if (place !== undefined && (type === 'deleted' || !blocks(object, owner))) desk.queue(place);
  }
  if (type === 'deleted') return;
  if (isGoing(object, FOREGROUND) || isGoing(object, ORPHAN)) desk.queue(key);
  else if (owners(object).some((owner) => !isThere(desk, object, owner))) desk.queue(key);
}

/** Only those that say so keep their owner from going. */
function blocks(object: KubeObject, uid: string): boolean {
  return owners(object).some((one) => one.uid === uid && one.blockOwnerDeletion === true);
}

/** A uid is not enough: one reference that looks in the wrong place would cost an owner all its dependants (kubernetes#65200). */
function identityOf({ kind, name, uid }: Omit<OwnerReference, 'apiVersion'>, namespace = '') {
  return `${kind}/${namespace}/${name}/${uid}`;
}

function withAbsent(graph: Graph, identity: string): Graph {
  return { ...graph, absent: [...graph.absent, identity].slice(-REMEMBERED) };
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

/** An owner as the cache knows it. It lives in the same namespace, or in none. */
function isThere(desk: Desk<Graph>, { metadata }: KubeObject, owner: OwnerReference): boolean {
  const mapping = mappingOf(desk.memory, owner);
  if (mapping === undefined) return false;
  const key = mapping.isNamespaced ? `${metadata.namespace}/${owner.name}` : owner.name;
  const found = known(desk.caches, cacheFor(mapping) as Cache, key);
  return found?.metadata.uid === owner.uid && !isGoing(found, FOREGROUND);
}

function* sync(job: SyncContext<Graph>): Sync {
  const object = objectOf(job, job.key);
  if (object === null) return;
  if (isGoing(object, ORPHAN)) yield* orphan(job, object);
  else if (isGoing(object, FOREGROUND)) yield* waitForDependents(job, object);
  else if (object.metadata.deletionTimestamp === undefined) yield* collect(job, object);
}

/** Its dependants let go of it, and then it may go. */
function* orphan(job: SyncContext<Graph>, object: KubeObject): Sync {
  for (const key of dependentsOf(job.memory, object)) {
    const dependent = objectOf(job, key);
    if (dependent !== null) yield* release(job, key, dependent, [object.metadata.uid]);
  }
  yield* finish(job, object, ORPHAN);
}

function* release(
  job: SyncContext<Graph>,
  key: string,
  object: KubeObject,
  uids: readonly string[],
): Sync {
  const { uid, resourceVersion } = object.metadata;
  const path = pathTo(job, key, object);
  const ownerReferences = uids.map((one) => ({ $patch: 'delete', uid: one }));
  let answer = yield* ask(patch(path, STRATEGIC, { uid, ownerReferences }));
  // Custom resources know no strategic merge (operations.go, patch).
  if (answer.code === 415) {
    const rest = owners(object).filter((one) => !uids.includes(one.uid));
    answer = yield* ask(
      patch(path, MERGE, { resourceVersion, ownerReferences: rest.length > 0 ? rest : null }),
    );
  }
  if (answer.code !== 404) yield* must(answer);
}

const MERGE = { 'content-type': 'application/merge-patch+json' };

function patch(path: string, headers: typeof MERGE, metadata: object): Ask {
  return { method: 'PATCH', path, headers, body: { metadata } };
}

function pathTo({ caches }: SyncContext<Graph>, key: string, { metadata }: KubeObject): string {
  const cache = caches.informers[key.slice(0, key.indexOf('/'))] as Resource; // the object is from there
  return pathOf(cache, metadata);
}

/** Takes away the finalizer that has kept it. */
function* finish(job: SyncContext<Graph>, object: KubeObject, finalizer: string): Sync {
  const { uid, resourceVersion, finalizers = [] } = object.metadata;
  const rest = finalizers.filter((one) => one !== finalizer);
  const metadata = { uid, resourceVersion, finalizers: rest.length > 0 ? rest : null };
  const answer = yield* ask(patch(pathTo(job, job.key, object), MERGE, metadata));
  if (answer.code !== 404) yield* must(answer);
}

function* waitForDependents(job: SyncContext<Graph>, object: KubeObject): Sync {
  const { uid } = object.metadata;
  const blocking = dependentsOf(job.memory, object).filter((key) => {
    const dependent = objectOf(job, key);
    return dependent !== null && blocks(dependent, uid);
  });
  if (blocking.length === 0) yield* finish(job, object, FOREGROUND);
  else for (const key of dependentsOf(job.memory, object)) job.queue(key);
}

/** Nobody is left who wants it: it goes. Otherwise it forgets those of its owners that have gone. */
function* collect(job: SyncContext<Graph>, object: KubeObject): Sync {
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
    yield* release(job, job.key, object, lost);
    return;
  }
  // An owner that waits for it also waits for what depends on it.
  const below = waiting.length > 0 ? dependentsOf(job.memory, object) : [];
  const propagationPolicy = below.length > 0 ? 'Foreground' : policyOf(object);
  const mayBeCircle = below.some((key) => {
    const dependent = objectOf(job, key);
    return dependent !== null && isGoing(dependent, FOREGROUND);
  });
  const { uid, resourceVersion } = (mayBeCircle ? yield* unblock(job, object) : object).metadata;
  job.note('collected', { object: job.key, owners: owners(object).map((owner) => owner.name) });
  const answer = yield* ask({
    method: 'DELETE',
    path: pathTo(job, job.key, object),
    body: { preconditions: { uid, resourceVersion }, propagationPolicy },
  });
  if (answer.code !== 404) yield* must(answer);
}

/** Owners that own each other would wait for each other for ever: this one holds nobody up any more. */
function* unblock(job: SyncContext<Graph>, object: KubeObject): Sync<KubeObject> {
  const { resourceVersion } = object.metadata;
  const ownerReferences = owners(object).map((one) =>
    one.blockOwnerDeletion ? { ...one, blockOwnerDeletion: false } : one,
  );
  const path = pathTo(job, job.key, object);
  return yield* must(yield* ask(patch(path, MERGE, { resourceVersion, ownerReferences })));
}

function policyOf({ metadata }: KubeObject): string {
  const { finalizers = [] } = metadata;
  if (finalizers.includes(ORPHAN)) return 'Orphan';
  return finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background';
}

/** The cache may not know an owner yet: only the server can tell that it does not exist. */
function* stateOf(
  job: SyncContext<Graph>,
  object: KubeObject,
  owner: OwnerReference,
): Sync<'solid' | 'waiting' | 'absent'> {
  const places = ['', object.metadata.namespace];
  if (places.some((one) => job.memory.absent.includes(identityOf(owner, one)))) return 'absent';
  if (isThere(job, object, owner)) return 'solid';
  const mapping = mappingOf(job.memory, owner) ?? (yield* discovered(job, owner));
  const { apiVersion, resource, isNamespaced } = mapping;
  const namespace = isNamespaced ? object.metadata.namespace : undefined;
  // What lies in no namespace cannot say where its owner would be, and is never collected.
  if (isNamespaced && namespace === undefined) {
    warnOfStray(job, object, owner, mapping);
    return 'solid';
  }
  const answer = yield* ask({
    method: 'GET',
    path: pathOf(mapping, { namespace, name: owner.name }),
  });
  const found = answer.code === 404 ? null : yield* must<KubeObject>(answer);
  if (found?.metadata.uid !== owner.uid) {
    job.remember((graph) => withAbsent(graph, identityOf(owner, namespace)));
    warnOfStray(job, object, owner, mapping);
    return 'absent';
  }
  if (!job.caches.informers[cacheFor(mapping)]?.hasSynced) {
    job.follow(cacheFor(mapping), { apiVersion, resource, query: '' });
    // Nobody would tell of an owner that goes before the first list.
    job.queue(job.key, SECOND);
  }
  return isGoing(found, FOREGROUND) ? 'waiting' : 'solid';
}

/** Its owner lives, but in another namespace (graph_builder.go, reportInvalidNamespaceOwnerRef). */
function warnOfStray(
  job: SyncContext<Graph>,
  object: KubeObject,
  { apiVersion, kind, name, uid }: OwnerReference,
  mapping: Mapping,
): void {
  const { namespace = '' } = object.metadata;
  const all: readonly KubeObject[] = allKnown(job.caches, cacheFor(mapping) as Cache);
  const home = all.find(({ metadata }) => metadata.uid === uid)?.metadata.namespace;
  if (home === undefined || home === namespace) return;
  const message = `ownerRef [${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}] does not exist in namespace "${namespace}"`;
  job.report(object, 'Warning', 'OwnerRefInvalidNamespace', message);
}

/** A kind that is not served may be so later: the sync is tried again (errors.go, restMappingError). */
function* discovered(job: SyncContext<Graph>, owner: OwnerReference): Sync<Mapping> {
  const name = `${owner.apiVersion}/${owner.kind}`;
  const mapping =
    (yield* servedAs(owner)) ?? (yield* fail(`unable to get REST mapping for ${name}.`));
  job.remember((graph) => ({ ...graph, mapped: { ...graph.mapped, [name]: mapping } }));
  return mapping;
}
