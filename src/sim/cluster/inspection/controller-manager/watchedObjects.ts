/** Compares the objects that a controller watches, as etcd holds them, with its caches. */

import { findKindByResource } from '../../../control-plane/apiserver/kinds';
import {
  decodeStoredObject,
  holdsValidObject,
} from '../../../control-plane/apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { getObjectKey } from '../../../kube/api/api';
import type { KubeObject, Pod } from '../../../kube/api/types';
import type { Informer, InformerOptions } from '../../../kube/client/apiClient';
import type { ClusterWorld } from '../../../kube/contract/contract';
import { type CacheName, RESOURCES } from '../../../kube/controller-runtime/caches';
import type { Controller } from '../../../kube/controller-runtime/controller';
import type { ControllersState } from '../../../kube/controller-runtime/types';
import { getKeyHistories, isTombstone, toPrefixInterval } from '../../../kube/etcd-api/keys';
import { buildPodView, type PodView } from '../apiserver/objectViews';

export interface Watch extends Omit<InformerOptions, 'query'> {
  /** Undefined while no controller manager runs this informer. */
  readonly informer: Informer | undefined;
}

export interface WatchedObject {
  /** The newest known version, even of a deleted object. */
  readonly object: KubeObject;
  readonly stored: KubeObject | undefined;
  readonly cached: KubeObject | undefined;
  /** The informer has synced, but has not received the object's latest change. */
  readonly isStale: boolean;
  /** etcd's revision of the last change. */
  readonly revision: number;
}

export interface ObjectSummary {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly version: string;
  readonly replicas: number | null;
  readonly pod: PodView | null;
}

export function listWatches(
  controller: Controller,
  manager: ControllersState | undefined,
): Watch[] {
  const { eventHandlers, readOnlyCaches = [], privateInformers = {} } = controller;
  const names = new Set([
    ...Object.keys({ ...privateInformers, ...eventHandlers }),
    ...readOnlyCaches,
  ]);
  return [...names].map((name) => ({
    ...(privateInformers[name] ?? RESOURCES[name as CacheName]),
    informer: manager?.connection.informers.get(name),
  }));
}

/**
 * `key` is the work queue key that is shown, such as `default/web`. An object that is gone from both
 * etcd and the cache is listed only if its `namespace/name` starts with that key.
 */
export function listWatchedObjects(
  world: ClusterWorld,
  watches: readonly Watch[],
  key: string,
): WatchedObject[] {
  const store = getNewestStore(listMembers(world));
  if (store === null) return [];
  return watches.flatMap((watch) => {
    const prefix = getStoragePrefix(watch);
    const scope = watch.namespace ? `${prefix}${watch.namespace}/` : prefix;
    const inEtcd = getKeyHistories(store, toPrefixInterval(scope)).flatMap((history) => {
      const name = history.newest.key.slice(prefix.length);
      const isNamedAfterKey = key !== '' && name.startsWith(key);
      return compareWithCache(history, watch.informer, name, isNamedAfterKey) ?? [];
    });
    // After a compaction or a restore, etcd has no trace of an object that a cache may still hold.
    const onlyCached = [...(watch.informer?.objects ?? [])]
      .filter(([name]) => !store.keys.has(prefix + name))
      .map(([, object]) => ({
        object,
        stored: undefined,
        cached: object,
        isStale: true,
        revision: 0,
      }));
    return [...inEtcd, ...onlyCached];
  });
}

function getStoragePrefix({ apiVersion, resource }: Watch): string {
  const [customGroup] = apiVersion.split('/');
  return (
    findKindByResource(apiVersion, resource)?.prefix ?? `/registry/${customGroup}/${resource}/`
  );
}

/** Compares an etcd key's latest value with the cache. Returns null if it is not displayed. */
function compareWithCache(
  { newest, older }: ReturnType<typeof getKeyHistories>[number],
  informer: Informer | undefined,
  name: string,
  isListedWhenDeleted: boolean,
): WatchedObject | null {
  const cached = informer?.objects.get(name);
  const isDeleted = isTombstone(newest);
  if (cached === undefined) {
    // An informer with a selector is not meant to hold every object.
    if (informer?.query) return null;
    if (isDeleted && !isListedWhenDeleted) return null;
  }
  const isCacheCurrent = cached?.metadata.resourceVersion === String(newest.mod);
  const lastValue = isDeleted ? older?.newest : newest;
  // Decoding is slow, so the cached copy is used instead if it is up to date.
  const needsDecoding = !isCacheCurrent && lastValue && holdsValidObject(lastValue);
  const object = needsDecoding ? decodeStoredObject(lastValue) : cached;
  if (!object) return null;
  const isBehind = isDeleted ? cached !== undefined : !isCacheCurrent;
  return {
    object,
    stored: isDeleted ? undefined : object,
    cached,
    isStale: informer?.hasSynced === true && isBehind,
    revision: newest.mod,
  };
}

/** Whether the key names the object or one of its owners. */
export function belongsToKey(object: KubeObject, key: string): boolean {
  const { namespace, ownerReferences = [] } = object.metadata;
  return (
    getObjectKey(object) === key ||
    ownerReferences.some(({ name }) => `${namespace}/${name}` === key)
  );
}

export function summarizeObject(object: KubeObject): ObjectSummary {
  const { kind, metadata, spec } = object as KubeObject & { spec?: { replicas?: unknown } };
  return {
    id: `${kind.toLowerCase()}/${getObjectKey(object)}`,
    kind,
    name: metadata.name,
    version: metadata.resourceVersion,
    replicas: typeof spec?.replicas === 'number' ? spec.replicas : null,
    pod: kind === 'Pod' && object.apiVersion === 'v1' ? buildPodView(object as Pod) : null,
  };
}
