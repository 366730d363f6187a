import { budgetKind } from './budgetKind';
import { configMapKind } from './configMapKind';
import { deploymentKind } from './deploymentKind';
import { eventKind } from './eventKind';
import type { Kind } from './kind';
import { leaseKind } from './leaseKind';
import { namespaceKind } from './namespaceKind';
import { nodeKind } from './nodeKind';
import { podKind } from './podKind';
import { priorityClassKind } from './priorityClassKind';
import { replicaSetKind } from './replicaSetKind';
import { serviceKind } from './serviceKind';
import { claimKind, csiNodeKind, storageClassKind, volumeKind } from './storageKinds';

/** Everything that this API server serves, in the order in which discovery names it. */
export const KINDS: readonly Kind[] = [
  configMapKind,
  eventKind,
  namespaceKind,
  nodeKind,
  claimKind,
  volumeKind,
  podKind,
  serviceKind,
  deploymentKind,
  replicaSetKind,
  budgetKind,
  csiNodeKind,
  storageClassKind,
  priorityClassKind,
  leaseKind,
];

const byPath = new Map(KINDS.map((one) => [`${one.apiVersion}/${one.resource}`, one]));

/** By `apps/v1` and `deployments`; null = it is not served. */
export function kindAt(apiVersion: string, resource: string): Kind | null {
  return byPath.get(`${apiVersion}/${resource}`) ?? null;
}

/** Whose object lies under a key of etcd; null = none that is served. */
export function kindOfKey(key: string): Kind | null {
  return KINDS.find(({ prefix }) => key.startsWith(prefix)) ?? null;
}
