import { isSameJson } from '../../../base/kernel/json';
import { SortedMap } from '../../../base/kernel/sortedMap';
import { SECOND } from '../../../base/kernel/time';
import { extend } from '../../../base/kernel/update';
import {
  type ApiClientMessage,
  buildApiPath,
  getObjectKey,
  type Resource,
  type UnwatchedResources,
} from '../../../kube/api/api';
import type { EventContext } from '../../../kube/api/processLifecycle';
import type { KubeObject, OwnerReference } from '../../../kube/api/types';
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER } from '../../../kube/api/wellKnownNames';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { type InformerChange, startInformer, stopInformer } from '../../../kube/client/informer';
import {
  type CacheName,
  getCached,
  listCached,
  RESOURCES,
} from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import {
  discoverOwnerResource,
  STRATEGIC_PATCH_HEADERS,
} from '../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../kube/controller-runtime/reconcileChart';
import type { ControllersState } from '../../../kube/controller-runtime/types';

/**
 * Deletes objects whose owners are gone (pkg/controller/garbagecollector). An owner's finalizers
 * decide how long it waits: `foregroundDeletion` until its dependents are deleted, `orphan` until
 * their references to it are removed.
 */
export const garbageCollector = defineController<OwnerGraph>({
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  workers: 'concurrent-gc-syncs',
  retries: Number.POSITIVE_INFINITY,
  // The rate limit is doubled because each deletion takes two requests
  // (startGarbageCollectorController).
  rateLimitMultiplier: { qps: 2, burst: 1 },
  memory: {
    dependents: SortedMap.of(),
    absentOwners: [],
    waiting: SortedMap.of(),
    restMappings: {},
  },
  eventHandlers: Object.fromEntries(
    Object.keys(RESOURCES).map((cache) => [cache, onObjectChange] as const),
  ) as Record<CacheName, typeof onObjectChange>,
  onPrivateChange: (change, ctx) => {
    if (isMonitor(change.informer)) onObjectChange(change, ctx);
  },
  // With an incomplete graph the collector could delete an owner before orphaning its dependents.
  isWaitingForPrivateInformers: ({ caches, now }) =>
    [...caches.informers].some(
      ([name, { hasSynced, lastReceivedAt }]) =>
        !hasSynced && isMonitor(name) && now < lastReceivedAt + CACHE_SYNC_TIMEOUT_MICROS,
    ),
  sync(ctx) {
    const object = findCachedObject(ctx, ctx.key);
    return garbageCollectorChart.run(
      ctx,
      object && { ctx, object, absentOwners: [], waitingOwners: [] },
    );
  },
});

/**
 * Dependency graph over all owner references. The caches' index covers only controller references.
 */
interface OwnerGraph {
  /** Keys have the form `OWNER_UID|CACHE/NAMESPACE/NAME`. */
  readonly dependents: SortedMap<true>;
  /**
   * Owners known not to exist (see `getOwnerIdentity`), newest last. This saves repeated lookups.
   */
  readonly absentOwners: readonly string[];
  /** Queue keys of the owners that wait for their dependents, by UID. */
  readonly waiting: SortedMap<string>;
  /** REST mappings from discovery, keyed like `batch/v1/Job`. */
  readonly restMappings: Readonly<Record<string, RestMapping>>;
}
interface RestMapping extends Resource {
  readonly isNamespaced: boolean;
}
/** Maximum wait for a cache to sync (startGarbageCollectorController, syncPeriod). */
const CACHE_SYNC_TIMEOUT_MICROS = 30 * SECOND;
/** Number of absent owners remembered (garbagecollector.go, NewReferenceCache). */
const ABSENT_OWNER_CACHE_SIZE = 500;

/**
 * Owner kinds that built-in components reference. All other kinds are resolved through discovery.
 */
const BUILT_IN_MAPPINGS: OwnerGraph['restMappings'] = {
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

function findRestMapping(
  { restMappings }: OwnerGraph,
  { apiVersion, kind }: OwnerReference,
): RestMapping | undefined {
  const name = `${apiVersion}/${kind}`;
  return BUILT_IN_MAPPINGS[name] ?? restMappings[name];
}

/**
 * Returns the name of the shared cache, or of the collector's own monitor, such as
 * `roles.v1.rbac.authorization.k8s.io`.
 */
function getCacheName({ apiVersion, resource }: Resource): string {
  const shared = RESOURCES[resource as CacheName];
  if (shared?.apiVersion === apiVersion && shared.namespace === undefined) return resource;
  return [resource, ...apiVersion.split('/').reverse()].join('.');
}

function isMonitor(cache: string): boolean {
  return cache.includes('.') && !cache.includes('/');
}

/**
 * Starts the monitors that are needed and stops one whose kind is no longer served. Returns true if
 * the event needs no further handling.
 */
export function syncMonitors(ctx: EventContext<ControllersState>): boolean {
  const message = ctx.event.body as ApiClientMessage; // other events have none of these types
  if (message.type !== 'ApiResponse' && message.type !== 'ApiWatch') return false;
  const { needed } = (
    message.type === 'ApiWatch' ? message : (message.body ?? {})
  ) as UnwatchedResources;
  const isGone = message.type === 'ApiResponse' && message.code === 404;
  if (needed === undefined && !isGone) return false;
  const { calls, informers } = ctx.state.connection;
  const call = calls.find(({ request }) => request.id === message.id);
  if (call?.request.standsIn !== undefined)
    for (const kind of needed ?? [])
      if (!informers.has(getCacheName(kind)))
        startInformer(ctx, getCacheName(kind), { ...kind, query: '' });
  const { informer = '' } = (call?.what ?? {}) as { readonly informer?: string };
  if (!isGone || !isMonitor(informer)) return false;
  stopInformer(ctx, informer);
  return true;
}

function getOwnerReferences({ metadata }: KubeObject): readonly OwnerReference[] {
  return metadata.ownerReferences ?? [];
}

function isDeletingWithFinalizer({ metadata }: KubeObject, finalizer: string): boolean {
  const { deletionTimestamp, finalizers = [] } = metadata;
  return deletionTimestamp !== undefined && finalizers.includes(finalizer);
}

function onObjectChange(
  { informer, type, object, before }: InformerChange,
  ctx: ControllerContext<OwnerGraph>,
): void {
  if (type === 'updated' && before !== null && isRoutineUpdate(before, object, ctx)) return;
  const key = `${informer}/${getObjectKey(object)}`;
  const [oldOwnerUids, newOwnerUids] = [before, type === 'deleted' ? null : object].map(
    (version) => (version === null ? [] : getOwnerReferences(version).map(({ uid }) => uid)),
  ) as [string[], string[]];
  if (oldOwnerUids.join() !== newOwnerUids.join())
    ctx.updateMemory((graph) => ({
      ...graph,
      dependents: graph.dependents.withAll([
        ...oldOwnerUids.map((uid) => [`${uid}|${key}`, null] as const),
        ...newOwnerUids.map((uid) => [`${uid}|${key}`, true] as const),
      ]),
    }));
  // The object was replaced by another with the same name.
  const isReplaced = before !== null && before.metadata.uid !== object.metadata.uid;
  if (type === 'deleted' || isReplaced) {
    const gone = before ?? object;
    const dependents = getDependentKeys(ctx.memory, gone);
    const identity = getOwnerIdentity(
      extend(gone.metadata, { kind: gone.kind }),
      gone.metadata.namespace,
    );
    if (dependents.length > 0) ctx.updateMemory((graph) => withAbsentOwner(graph, identity));
    for (const dependent of dependents) ctx.enqueue(dependent);
  }
  const { uid } = object.metadata;
  const isWaiting = type !== 'deleted' && isDeletingWithFinalizer(object, FOREGROUND_FINALIZER);
  if (isWaiting !== ctx.memory.waiting.has(uid))
    ctx.updateMemory((graph) => ({
      ...graph,
      waiting: isWaiting ? graph.waiting.with(uid, key) : graph.waiting.without(uid),
    }));
  // This object may have been the last dependent that an owner was waiting for.
  for (const owner of oldOwnerUids) {
    const ownerKey = ctx.memory.waiting.get(owner);
    if (ownerKey !== undefined && (type === 'deleted' || !blocksOwnerDeletion(object, owner)))
      ctx.enqueue(ownerKey);
  }
  if (type === 'deleted') return;
  if (
    isDeletingWithFinalizer(object, FOREGROUND_FINALIZER) ||
    isDeletingWithFinalizer(object, ORPHAN_FINALIZER)
  )
    ctx.enqueue(key);
  else if (getOwnerReferences(object).some((owner) => !isOwnerInCache(ctx, object, owner)))
    ctx.enqueue(key);
}

/** Most updates leave the graph as it is, and give the collector nothing to check. */
function isRoutineUpdate(
  before: KubeObject,
  object: KubeObject,
  ctx: ControllerContext<OwnerGraph>,
): boolean {
  const { uid, finalizers } = object.metadata;
  const owners = getOwnerReferences(object);
  return (
    finalizers === undefined &&
    ctx.memory.waiting.size === 0 &&
    uid === before.metadata.uid &&
    isSameJson(owners, getOwnerReferences(before)) &&
    owners.every((owner) => isOwnerInCache(ctx, object, owner))
  );
}

/** Only references with `blockOwnerDeletion` delay the owner's deletion. */
function blocksOwnerDeletion(object: KubeObject, uid: string): boolean {
  return getOwnerReferences(object).some(
    (reference) => reference.uid === uid && reference.blockOwnerDeletion === true,
  );
}

/**
 * The UID alone is not enough: one reference from the wrong namespace would get all of the owner's
 * dependents deleted (kubernetes#65200).
 */
function getOwnerIdentity({ kind, name, uid }: Omit<OwnerReference, 'apiVersion'>, namespace = '') {
  return `${kind}/${namespace}/${name}/${uid}`;
}

function withAbsentOwner(graph: OwnerGraph, identity: string): OwnerGraph {
  return {
    ...graph,
    absentOwners: [...graph.absentOwners, identity].slice(-ABSENT_OWNER_CACHE_SIZE),
  };
}

/** Returns the queue keys of an object's dependents. */
function getDependentKeys({ dependents }: OwnerGraph, { metadata }: KubeObject): string[] {
  const { uid } = metadata;
  return dependents.range(`${uid}|`, `${uid}}`).map(([key]) => key.slice(uid.length + 1));
}

/** Returns the object for a queue key, or null if it is gone. */
function findCachedObject(
  { caches }: Pick<ControllerContext, 'caches'>,
  key: string,
): KubeObject | null {
  const end = key.indexOf('/');
  return getCached(caches, key.slice(0, end) as CacheName, key.slice(end + 1));
}

/**
 * Whether the cache has the owner, in the same namespace or cluster-scoped, and it is not in
 * foreground deletion.
 */
function isOwnerInCache(
  ctx: ControllerContext<OwnerGraph>,
  { metadata }: KubeObject,
  owner: OwnerReference,
): boolean {
  const mapping = findRestMapping(ctx.memory, owner);
  if (mapping === undefined) return false;
  const key = mapping.isNamespaced ? `${metadata.namespace}/${owner.name}` : owner.name;
  const found = getCached(ctx.caches, getCacheName(mapping) as CacheName, key);
  return found?.metadata.uid === owner.uid && !isDeletingWithFinalizer(found, FOREGROUND_FINALIZER);
}

interface CollectorSync {
  readonly ctx: SyncContext<OwnerGraph>;
  readonly object: KubeObject;
  /** UIDs of the owners that are gone, and of those that wait for their dependents' deletion. */
  readonly absentOwners: string[];
  readonly waitingOwners: string[];
}

/** The reconcile of one object (garbagecollector.go, attemptToDeleteItem). */
export const garbageCollectorChart = setupReconcile<CollectorSync>().createMachine({
  id: 'garbageCollector',
  controllers: ['garbage-collector-controller'],
  initial: 'getObject',
  states: {
    getObject: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isOrphaning', target: 'orphanDependents' },
          { guard: 'isDeletingDependents', target: 'checkDependents' },
          { guard: 'isBeingDeleted', target: 'done' },
          { target: 'classifyReferences' },
        ],
      },
    },
    orphanDependents: { tags: 'act', on: { DONE: 'done' } },
    checkDependents: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasBlockingDependents', target: 'queueDependents' },
          { target: 'removeFinalizer' },
        ],
      },
    },
    queueDependents: { tags: 'act', on: { DONE: 'done' } },
    removeFinalizer: { tags: 'act', on: { DONE: 'done' } },
    classifyReferences: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasAllOwners', target: 'done' },
          { guard: 'hasSolidOwner', target: 'removeReferences' },
          { target: 'deleteObject' },
        ],
      },
    },
    removeReferences: { tags: 'act', on: { DONE: 'done' } },
    deleteObject: { tags: 'act', on: { DONE: 'done' } },
  },
  steps: {
    orphanDependents,
    queueDependents({ ctx, object }) {
      for (const key of getDependentKeys(ctx.memory, object)) ctx.enqueue(key);
    },
    removeFinalizer: ({ ctx, object }) => removeFinalizer(ctx, object, FOREGROUND_FINALIZER),
    classifyReferences,
    removeReferences: ({ ctx, object, absentOwners, waitingOwners }) =>
      removeOwnerReferences(ctx, ctx.key, object, [...absentOwners, ...waitingOwners]),
    deleteObject,
  },
  guards: {
    isOrphaning: ({ object }) => ({ answer: isDeletingWithFinalizer(object, ORPHAN_FINALIZER) }),
    isDeletingDependents: ({ object }) => ({
      answer: isDeletingWithFinalizer(object, FOREGROUND_FINALIZER),
    }),
    isBeingDeleted: ({ object }) => ({ answer: object.metadata.deletionTimestamp !== undefined }),
    hasBlockingDependents: (sync) => {
      const blocking = countBlockingDependents(sync);
      return { answer: blocking > 0, blocking };
    },
    hasAllOwners: ({ absentOwners, waitingOwners }) => ({
      answer: absentOwners.length + waitingOwners.length === 0,
      absent: absentOwners.length,
      waiting: waitingOwners.length,
    }),
    hasSolidOwner: ({ object, absentOwners, waitingOwners }) => {
      const solid = getOwnerReferences(object).length - absentOwners.length - waitingOwners.length;
      return { answer: solid > 0, solid };
    },
  },
});

/** Removes the owner's references from its dependents, then removes its orphan finalizer. */
function* orphanDependents({ ctx, object }: CollectorSync): SyncTask {
  for (const key of getDependentKeys(ctx.memory, object)) {
    const dependent = findCachedObject(ctx, key);
    if (dependent !== null)
      yield* removeOwnerReferences(ctx, key, dependent, [object.metadata.uid]);
  }
  yield* removeFinalizer(ctx, object, ORPHAN_FINALIZER);
}

function* removeOwnerReferences(
  ctx: SyncContext<OwnerGraph>,
  key: string,
  object: KubeObject,
  uids: readonly string[],
): SyncTask {
  const { uid, resourceVersion } = object.metadata;
  const path = getObjectPath(ctx, key, object);
  const ownerReferences = uids.map((owner) => ({ $patch: 'delete', uid: owner }));
  let response = yield* callApi(
    buildMetadataPatch(path, STRATEGIC_PATCH_HEADERS, { uid, ownerReferences }),
  );
  // Custom resources do not support strategic merge patches (operations.go, patch).
  if (response.code === 415) {
    const rest = getOwnerReferences(object).filter((owner) => !uids.includes(owner.uid));
    response = yield* callApi(
      buildMetadataPatch(path, MERGE_PATCH_HEADERS, {
        resourceVersion,
        ownerReferences: rest.length > 0 ? rest : null,
      }),
    );
  }
  if (response.code !== 404) yield* unwrapResponse(response);
}

const MERGE_PATCH_HEADERS = { 'content-type': 'application/merge-patch+json' };

function buildMetadataPatch(
  path: string,
  headers: typeof MERGE_PATCH_HEADERS,
  metadata: object,
): RequestOptions {
  return { method: 'PATCH', path, headers, body: { metadata } };
}

function getObjectPath(
  { caches }: SyncContext<OwnerGraph>,
  key: string,
  { metadata }: KubeObject,
): string {
  const cache = caches.informers.get(key.slice(0, key.indexOf('/'))) as Resource; // the object came from this informer
  return buildApiPath(cache, metadata);
}

function* removeFinalizer(
  ctx: SyncContext<OwnerGraph>,
  object: KubeObject,
  finalizer: string,
): SyncTask {
  const { uid, resourceVersion, finalizers = [] } = object.metadata;
  const rest = finalizers.filter((name) => name !== finalizer);
  const metadata = { uid, resourceVersion, finalizers: rest.length > 0 ? rest : null };
  const response = yield* callApi(
    buildMetadataPatch(getObjectPath(ctx, ctx.key, object), MERGE_PATCH_HEADERS, metadata),
  );
  if (response.code !== 404) yield* unwrapResponse(response);
}

function countBlockingDependents({ ctx, object }: CollectorSync): number {
  const { uid } = object.metadata;
  return getDependentKeys(ctx.memory, object).filter((key) => {
    const dependent = findCachedObject(ctx, key);
    return dependent !== null && blocksOwnerDeletion(dependent, uid);
  }).length;
}

function* classifyReferences({
  ctx,
  object,
  absentOwners,
  waitingOwners,
}: CollectorSync): SyncTask {
  for (const owner of getOwnerReferences(object)) {
    const state = yield* classifyOwner(ctx, object, owner);
    if (state === 'absent') absentOwners.push(owner.uid);
    if (state === 'waiting') waitingOwners.push(owner.uid);
  }
}

function* deleteObject({ ctx, object, waitingOwners }: CollectorSync): SyncTask {
  // An owner that waits for this object also waits for this object's dependents.
  const dependentKeys = waitingOwners.length > 0 ? getDependentKeys(ctx.memory, object) : [];
  const propagationPolicy = dependentKeys.length > 0 ? 'Foreground' : getPropagationPolicy(object);
  const mayBeCycle = dependentKeys.some((key) => {
    const dependent = findCachedObject(ctx, key);
    return dependent !== null && isDeletingWithFinalizer(dependent, FOREGROUND_FINALIZER);
  });
  const { uid, resourceVersion } = (
    mayBeCycle ? yield* unblockOwnerReferences(ctx, object) : object
  ).metadata;
  ctx.note('collected', {
    object: ctx.key,
    owners: getOwnerReferences(object).map((owner) => owner.name),
  });
  const response = yield* callApi({
    method: 'DELETE',
    path: getObjectPath(ctx, ctx.key, object),
    body: { preconditions: { uid, resourceVersion }, propagationPolicy },
  });
  if (response.code !== 404) yield* unwrapResponse(response);
}

/**
 * Clears `blockOwnerDeletion`, because objects that own each other would otherwise wait forever.
 */
function* unblockOwnerReferences(
  ctx: SyncContext<OwnerGraph>,
  object: KubeObject,
): SyncTask<KubeObject> {
  const { resourceVersion } = object.metadata;
  const ownerReferences = getOwnerReferences(object).map((reference) =>
    reference.blockOwnerDeletion ? { ...reference, blockOwnerDeletion: false } : reference,
  );
  const path = getObjectPath(ctx, ctx.key, object);
  return yield* unwrapResponse(
    yield* callApi(
      buildMetadataPatch(path, MERGE_PATCH_HEADERS, { resourceVersion, ownerReferences }),
    ),
  );
}

function getPropagationPolicy({ metadata }: KubeObject): string {
  const { finalizers = [] } = metadata;
  if (finalizers.includes(ORPHAN_FINALIZER)) return 'Orphan';
  return finalizers.includes(FOREGROUND_FINALIZER) ? 'Foreground' : 'Background';
}

/**
 * Classifies an owner reference. The cache may lag, so only the server can confirm that an owner
 * does not exist.
 */
function* classifyOwner(
  ctx: SyncContext<OwnerGraph>,
  object: KubeObject,
  owner: OwnerReference,
): SyncTask<'solid' | 'waiting' | 'absent'> {
  const namespaces = ['', object.metadata.namespace];
  if (
    namespaces.some((candidate) =>
      ctx.memory.absentOwners.includes(getOwnerIdentity(owner, candidate)),
    )
  )
    return 'absent';
  if (isOwnerInCache(ctx, object, owner)) return 'solid';
  const mapping = findRestMapping(ctx.memory, owner) ?? (yield* discoverRestMapping(ctx, owner));
  const { apiVersion, resource, isNamespaced } = mapping;
  const namespace = isNamespaced ? object.metadata.namespace : undefined;
  // A cluster-scoped object cannot identify a namespaced owner, so it is never collected.
  if (isNamespaced && namespace === undefined) {
    reportInvalidNamespaceOwnerRef(ctx, object, owner, mapping);
    return 'solid';
  }
  const response = yield* callApi({
    method: 'GET',
    path: buildApiPath(mapping, { namespace, name: owner.name }),
  });
  const found = response.code === 404 ? null : yield* unwrapResponse<KubeObject>(response);
  if (found?.metadata.uid !== owner.uid) {
    ctx.updateMemory((graph) => withAbsentOwner(graph, getOwnerIdentity(owner, namespace)));
    reportInvalidNamespaceOwnerRef(ctx, object, owner, mapping);
    return 'absent';
  }
  if (!ctx.caches.informers.get(getCacheName(mapping))?.hasSynced) {
    ctx.startInformer(getCacheName(mapping), { apiVersion, resource, query: '' });
    // No event would report an owner that is deleted before the first list.
    ctx.enqueue(ctx.key, SECOND);
  }
  return isDeletingWithFinalizer(found, FOREGROUND_FINALIZER) ? 'waiting' : 'solid';
}

/**
 * Reports a reference whose owner exists in a different namespace (graph_builder.go,
 * reportInvalidNamespaceOwnerRef).
 */
function reportInvalidNamespaceOwnerRef(
  ctx: SyncContext<OwnerGraph>,
  object: KubeObject,
  { apiVersion, kind, name, uid }: OwnerReference,
  mapping: RestMapping,
): void {
  const { namespace = '' } = object.metadata;
  const candidates: readonly KubeObject[] = listCached(
    ctx.caches,
    getCacheName(mapping) as CacheName,
  );
  const ownerNamespace = candidates.find(({ metadata }) => metadata.uid === uid)?.metadata
    .namespace;
  if (ownerNamespace === undefined || ownerNamespace === namespace) return;
  const message = `ownerRef [${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}] does not exist in namespace "${namespace}"`;
  ctx.recordEvent(object, 'Warning', 'OwnerRefInvalidNamespace', message);
}

/**
 * Fails the sync if the kind is not served, so that it is retried when the kind may exist
 * (errors.go, restMappingError).
 */
function* discoverRestMapping(
  ctx: SyncContext<OwnerGraph>,
  owner: OwnerReference,
): SyncTask<RestMapping> {
  const name = `${owner.apiVersion}/${owner.kind}`;
  const mapping =
    (yield* discoverOwnerResource(owner)) ??
    (yield* failSync(`unable to get REST mapping for ${name}.`));
  ctx.updateMemory((graph) => ({
    ...graph,
    restMappings: { ...graph.restMappings, [name]: mapping },
  }));
  return mapping;
}
