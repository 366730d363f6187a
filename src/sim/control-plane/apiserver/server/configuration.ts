/**
 * Objects that configure the server, such as roles and webhooks. Every request reads them and they
 * rarely change, so what is derived from them is kept until one of them does.
 */

import { assert } from '../../../base/kernel/assert';
import { memoizeByText } from '../../../base/kernel/memoize';
import type { KubeObject } from '../../../kube/api/types';
import { toPrefixInterval } from '../../../kube/etcd-api/keys';
import type { CacheChange, WatchCache } from '../types';

/** The first segment of their etcd keys after `/registry/`. */
const CONFIGURATION_FOLDERS = [
  'apiregistration.k8s.io',
  'clusterrolebindings',
  'clusterroles',
  'limitranges',
  'mutatingwebhookconfigurations',
  'namespaces',
  'priorityclasses',
  'resourcequotas',
  'rolebindings',
  'roles',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
];
const CONFIGURATION_KEY_PATTERN = new RegExp(`^/registry/(?:${CONFIGURATION_FOLDERS.join('|')})/`);

type Objects = WatchCache['objects'];

/** Maps each version of the cache's objects to one token per version of the configuration. */
const versions = new WeakMap<Objects, object>();

/** Lets the objects after some changes keep what was derived before, if it is still valid. */
export function inheritConfiguration(
  objects: Objects,
  before: Objects,
  changes: readonly CacheChange[],
): void {
  if (!changes.some(({ key }) => CONFIGURATION_KEY_PATTERN.test(key)))
    versions.set(objects, getVersion(before));
}

/** Returns a token that stays the same as long as the configuration does. */
export function getConfigurationVersion({ objects }: WatchCache): object {
  return getVersion(objects);
}

function getVersion(objects: Objects): object {
  let version = versions.get(objects);
  if (version === undefined) {
    version = {};
    versions.set(objects, version);
  }
  return version;
}

/** Calls `create` once for each version of the configuration. */
export function memoizeByConfiguration<V>(create: (cache: WatchCache) => V) {
  const results = new WeakMap<object, V>();
  return (cache: WatchCache): V => {
    const version = getVersion(cache.objects);
    let result = results.get(version);
    if (result === undefined) {
      result = create(cache);
      results.set(version, result);
    }
    return result;
  };
}

const getLister = memoizeByConfiguration(({ objects }) =>
  memoizeByText((prefix): readonly KubeObject[] => {
    assert(CONFIGURATION_KEY_PATTERN.test(prefix), 'the prefix holds configuration');
    return objects.valuesInRange(prefix, toPrefixInterval(prefix).end);
  }),
);

/** Returns the objects under a key prefix, in key order. */
export function listConfiguration(cache: WatchCache, prefix: string): readonly KubeObject[] {
  return getLister(cache)(prefix);
}

const getFinder = memoizeByConfiguration(({ objects }) =>
  memoizeByText((prefix) => {
    assert(CONFIGURATION_KEY_PATTERN.test(prefix), 'the prefix holds configuration');
    return memoizeByText((name) => objects.get(prefix + name) ?? null);
  }),
);

export function findConfiguration(
  cache: WatchCache,
  prefix: string,
  name: string,
): KubeObject | null {
  return getFinder(cache)(prefix)(name);
}
