/**
 * Secondary indexes of the watch cache: bindings by subject, pods by node and volumes by claim.
 * They are updated with each change, so that the cost of a request does not grow with the cluster.
 */

import { isSameJson } from '../../../base/kernel/json';
import type { RoleBinding, Subject } from '../../../kube/api/rbac';
import type { PersistentVolume } from '../../../kube/api/storage';
import type { KubeObject, Pod } from '../../../kube/api/types';
import type { WatchCache } from '../types';

type Relations = WatchCache['relations'];
const NO_KEYS: readonly string[] = [];

/**
 * A service account is indexed by its full user name. `scope` is the binding's namespace; '' =
 * cluster-wide.
 */
export function getSubjectIndexKey(scope: string, { kind, name, namespace }: Subject): string {
  return kind === 'ServiceAccount'
    ? `User ${scope} system:serviceaccount:${namespace || scope}:${name}`
    : `${kind} ${scope} ${name}`;
}

export function getNodeIndexKey(node: string): string {
  return `Node ${node}`;
}

/** `claim` is `NAMESPACE/NAME`. */
export function getClaimIndexKey(claim: string): string {
  return `Claim ${claim}`;
}

function getIndexKeys(key: string, object: KubeObject | null): readonly string[] {
  if (object === null) return NO_KEYS;
  if (key.startsWith('/registry/pods/')) {
    const node = (object as Partial<Pod>).spec?.nodeName;
    return node ? [getNodeIndexKey(node)] : NO_KEYS;
  }
  if (key.startsWith('/registry/persistentvolumes/')) {
    const claim = (object as Partial<PersistentVolume>).spec?.claimRef;
    return claim ? [getClaimIndexKey(`${claim.namespace}/${claim.name}`)] : NO_KEYS;
  }
  if (!/^\/registry\/(cluster)?rolebindings\//.test(key)) return NO_KEYS;
  const { subjects = [], metadata } = object as RoleBinding;
  return subjects.map((subject) => getSubjectIndexKey(metadata.namespace ?? '', subject));
}

export function getRelationEntries(key: string, object: KubeObject | null): [string, string][] {
  return getIndexKeys(key, object).map((indexKey) => [`${indexKey}\0${key}`, key]);
}

export function updateRelations(
  relations: Relations,
  key: string,
  object: KubeObject | null,
  before: KubeObject | null,
): Relations {
  if (isSameJson(getIndexKeys(key, object), getIndexKeys(key, before))) return relations;
  return relations
    .withAll(getRelationEntries(key, before).map(([entryKey]) => [entryKey, null]))
    .withAll(getRelationEntries(key, object));
}

/** Returns the objects in key order. */
export function listRelatedObjects<O extends KubeObject>(
  { relations, objects }: WatchCache,
  indexKey: string,
): O[] {
  // The index and the objects are always updated together.
  return relations
    .range(`${indexKey}\0`, `${indexKey}\x01`)
    .map(([, key]) => objects.get(key) as O);
}
