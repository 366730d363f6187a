/** The Services and EndpointSlices that a node knows, and those that etcd holds. */

import { decodeStoredObject, holdsValidObject } from '../apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../etcd/members';
import { getKeysAt, type Mvcc, toPrefixInterval } from '../etcd/mvcc/keys';
import type { Entities } from '../kernel/types';
import { getObjectKey } from '../kube/api';
import { listCached } from '../kube/client/informer';
import { type EndpointSlice, SERVICE_NAME_LABEL } from '../kube/endpoints';
import type { KubeObject, Service } from '../kube/types';
import type { ProxyState, ServiceCache } from './types';

export const EMPTY_CACHE: ServiceCache = { services: [], slices: [] };

const storedCaches = new WeakMap<Mvcc['keys'], ServiceCache>();

export function readStoredServices(entities: Entities): ServiceCache {
  const store = getNewestStore(listMembers({ entities }));
  if (store === null) return EMPTY_CACHE;
  const list = <O extends KubeObject>(prefix: string) =>
    getKeysAt(store, toPrefixInterval(`/registry/${prefix}/`), store.revision)
      .filter(holdsValidObject)
      .map((kv) => decodeStoredObject(kv) as O);
  const cache = storedCaches.get(store.keys) ?? {
    services: list<Service>('services/specs'),
    slices: list<EndpointSlice>('endpointslices'),
  };
  storedCaches.set(store.keys, cache);
  return cache;
}

export function getNodeCache(state: ProxyState): ServiceCache {
  const { informers } = state.connection;
  const { services, slices } = state.initialCache;
  return {
    services: informers.get('services')?.hasSynced ? listCached(state, 'services') : services,
    slices: informers.get('endpointslices')?.hasSynced
      ? listCached(state, 'endpointslices')
      : slices,
  };
}

export function findService({ services }: ServiceCache, key: string): Service | undefined {
  return services.find((service) => getObjectKey(service) === key);
}

export function listSlices({ slices }: ServiceCache, { metadata }: Service): EndpointSlice[] {
  return slices.filter(
    (slice) =>
      slice.addressType === 'IPv4' &&
      slice.metadata.namespace === metadata.namespace &&
      slice.metadata.labels?.[SERVICE_NAME_LABEL] === metadata.name,
  );
}
