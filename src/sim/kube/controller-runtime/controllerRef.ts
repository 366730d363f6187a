/** Request builders, and adoption and release of controlled objects (controller_ref_manager.go). */

import { isSameJson } from '../../base/kernel/json';
import { aggregateErrors } from '../../base/text/goFormat';
import { buildApiPath, getObjectKey } from '../api/api';
import { createLabelMatcher, selectorMatches } from '../api/labelSelectors';
import type { KubeObject, LabelSelector, OwnerReference } from '../api/types';
import type { ApiResult, RequestOptions } from '../client/apiClient';
import type { InformerChange } from '../client/informer';
import {
  type CacheName,
  getControllerRef,
  listCachedInNamespace,
  RESOURCES,
  resolveControllerRef,
} from './caches';
import {
  type ControllerContext,
  callApi,
  failSync,
  type SyncContext,
  type SyncTask,
} from './controller';

export function newControllerRef({ apiVersion, kind, metadata }: KubeObject): OwnerReference {
  const { name, uid } = metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

export const STRATEGIC_PATCH_HEADERS = { 'content-type': 'application/strategic-merge-patch+json' };

interface ApiResource {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/**
 * Looks up the resource name of an owner's kind through discovery. Returns null if the kind is not
 * served.
 */
export function* discoverOwnerResource({ apiVersion, kind }: OwnerReference) {
  const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}`;
  const list = (yield* callApi({ method: 'GET', path })).body as {
    resources?: ApiResource[];
  } | null;
  const resources = list?.resources ?? [];
  const found = resources.find(
    (resource) => resource.kind === kind && !resource.name.includes('/'),
  );
  if (found === undefined) return null;
  const hasScale = resources.some(({ name }) => name === `${found.name}/scale`);
  return { apiVersion, resource: found.name, isNamespaced: found.namespaced, hasScale };
}

/** Builds a request that reads an object from the server by its key (see `getObjectKey`). */
export function buildGetRequest(cache: CacheName, key: string): RequestOptions {
  const [name = '', namespace] = key.split('/').reverse();
  return { method: 'GET', path: buildApiPath(RESOURCES[cache], { namespace, name }) };
}

export function buildPatchRequest(
  cache: CacheName,
  { metadata }: KubeObject,
  body: object,
  sub?: 'status',
): RequestOptions {
  const { namespace, name } = metadata;
  const path = buildApiPath(RESOURCES[cache], { namespace, name, ...(sub && { sub }) });
  return { method: 'PATCH', path, headers: STRATEGIC_PATCH_HEADERS, body };
}

/**
 * Builds a PUT of an object or its subresource. It fails with a conflict if the object changed in
 * the meantime.
 */
export function buildUpdateRequest(
  cache: CacheName,
  object: KubeObject,
  sub?: 'status' | 'finalize',
): RequestOptions {
  const { namespace, name } = object.metadata;
  const target = { namespace, name, ...(sub !== undefined && { sub }) };
  return { method: 'PUT', path: buildApiPath(RESOURCES[cache], target), body: object };
}

type SelectorOwner = KubeObject & { readonly spec: { readonly selector: LabelSelector } };

/**
 * Adopts the orphans that match the owner's selector, releases owned objects that no longer match,
 * and returns the objects that the owner then controls. `finalizers` are added on adoption and
 * removed on release.
 */
export function* claimObjects<O extends KubeObject>(
  ctx: Pick<SyncContext, 'note'>,
  cache: CacheName,
  owner: SelectorOwner,
  ownerCache: CacheName,
  candidates: readonly O[],
  finalizers?: readonly string[],
  isMember: (object: O) => boolean = () => true,
): SyncTask<O[]> {
  const claimed: O[] = [];
  const errors: string[] = [];
  const isOwnerDeleting = owner.metadata.deletionTimestamp !== undefined;
  let adoptionError: string | null = null;
  const isMatch = createLabelMatcher(owner.spec.selector);
  for (const object of candidates) {
    const controller = getControllerRef(object);
    const isSelected = isMatch(object.metadata.labels) && isMember(object);
    if (controller !== null && controller.uid !== owner.metadata.uid) continue;
    if (controller !== null && isSelected) {
      claimed.push(object);
      continue;
    }
    if (isOwnerDeleting) continue;
    if (controller !== null) {
      const { code, error } = yield* callApi(
        buildPatchRequest(cache, object, buildReleasePatch(object, owner, finalizers)),
      );
      // 404 and 422 mean that the object is gone or no longer has this owner, which is the goal.
      if (error !== '' && code !== 404 && code !== 422) errors.push(error);
      continue;
    }
    if (!isSelected || object.metadata.deletionTimestamp !== undefined) continue;
    adoptionError ??= yield* recheckDeletionTimestamp(owner, ownerCache);
    const { uid } = object.metadata;
    if (adoptionError !== '') {
      errors.push(`can't adopt ${object.kind} ${getObjectKey(object)} (${uid}): ${adoptionError}`);
      continue;
    }
    const metadata = {
      uid,
      ownerReferences: [newControllerRef(owner)],
      ...(finalizers && { finalizers }),
    };
    const adoptResponse = yield* callApi(buildPatchRequest(cache, object, { metadata }));
    if (adoptResponse.error === '') {
      ctx.note('adopted', { object: getObjectKey(object), owner: getObjectKey(owner) });
      claimed.push(object);
    } else if (adoptResponse.code !== 404) errors.push(adoptResponse.error);
  }
  if (errors.length > 0) yield* failSync(aggregateErrors(errors));
  return claimed;
}

function buildReleasePatch(
  { metadata }: KubeObject,
  owner: KubeObject,
  finalizers?: readonly string[],
): object {
  const deleteRef = { $patch: 'delete', uid: owner.metadata.uid };
  const finalizerPatch = finalizers && { '$deleteFromPrimitiveList/finalizers': finalizers };
  return { metadata: { uid: metadata.uid, ownerReferences: [deleteRef], ...finalizerPatch } };
}

/**
 * Checks with the server that the owner is not being deleted, which would take adopted objects with
 * it. The cache may lag. Returns an error message, or ''.
 */
function* recheckDeletionTimestamp(owner: KubeObject, cache: CacheName): SyncTask<string> {
  const { uid } = owner.metadata;
  const { error, body }: ApiResult = yield* callApi(buildGetRequest(cache, getObjectKey(owner)));
  if (error !== '') return `can't recheck DeletionTimestamp: ${error}`;
  const { metadata } = body as KubeObject;
  const ownerKey = getObjectKey(owner);
  if (metadata.uid !== uid)
    return `can't recheck DeletionTimestamp: original ${owner.kind} ${ownerKey} is gone: got uid ${metadata.uid}, wanted ${uid}`;
  if (metadata.deletionTimestamp === undefined) return '';
  const at = metadata.deletionTimestamp.replace('T', ' ').replace('Z', ' +0000 UTC');
  return `${ownerKey} has just been deleted at ${at}`;
}

/** Enqueues the object's old and new controller, and those that may now adopt it. */
export function enqueueOwners(
  ctx: Pick<ControllerContext, 'caches' | 'enqueue'>,
  kind: 'DaemonSet' | 'StatefulSet',
  { type, object, before }: InformerChange,
): void {
  const cache = kind === 'DaemonSet' ? 'daemonsets' : 'statefulsets';
  for (const version of [before, object]) {
    const owner = version && resolveControllerRef(ctx.caches, cache, kind, version);
    if (owner !== null) ctx.enqueue(getObjectKey(owner));
  }
  if (type === 'deleted' || getControllerRef(object) !== null) return;
  const { namespace, labels } = object.metadata;
  const wasOrphan = before !== null && getControllerRef(before) === null;
  if (wasOrphan && isSameJson(before.metadata.labels, labels)) return;
  for (const owner of listCachedInNamespace(ctx.caches, cache, namespace))
    if (selectorMatches(owner.spec.selector, labels)) ctx.enqueue(getObjectKey(owner));
}
