/** Writes the `given.objects` of a reconcile case straight into etcd. */

import { formatTimestamp, parseTime } from '../../../../src/sim/kube/api/time';
import type { KubeObject, Pod } from '../../../../src/sim/kube/api/types';
import { writeStored } from '../../../support/fakePods';
import type { KubeCluster } from '../../../support/kubeCluster';
import { findKind } from './refs';

/** Status fields that every stored object of a kind has. */
const INITIAL_STATUS: Readonly<Record<string, object>> = {
  Namespace: { phase: 'Active' },
  Pod: { phase: 'Pending' },
  ReplicaSet: { replicas: 0, observedGeneration: 1 },
};

/** Returns the object as the store would hold it: defaulted, and created an hour ago. */
export function toStoredObject(object: KubeObject, now: string, id: number | string): KubeObject {
  const kind = findKind(object.kind);
  const created = formatTimestamp(0, parseTime(now) - 3_600_000_000);
  const given: Partial<KubeObject['metadata']> = object.metadata;
  const metadata = {
    uid: `given-${id}`,
    creationTimestamp: created,
    generation: 1,
    ...(kind.isNamespaced && { namespace: 'default' }),
    ...given,
  };
  const { status } = object as { readonly status?: Pod['status'] };
  const conditions = status?.conditions?.map((condition) => ({
    lastTransitionTime: metadata.creationTimestamp,
    ...(object.kind === 'Node' && { lastHeartbeatTime: now }),
    ...condition,
  }));
  return kind.applyDefaults({
    ...object,
    apiVersion: kind.apiVersion,
    metadata,
    status: { ...INITIAL_STATUS[object.kind], ...status, ...(conditions && { conditions }) },
  } as KubeObject);
}

export function storeGivenObjects(
  cluster: KubeCluster,
  objects: readonly KubeObject[],
  now: string,
  impliesNamespaces: boolean,
): void {
  const given = objects
    .filter(({ kind }) => kind === 'Namespace')
    .map(({ metadata }) => metadata.name);
  const existing = cluster.listStored('/registry/namespaces/');
  const replaced = existing.filter(
    ({ metadata: { name } }) => given.includes(name) || (name === 'default' && !impliesNamespaces),
  );
  if (replaced.length > 0) {
    writeStored(cluster, replaced, 'end');
    cluster.runFor(0.1);
  }
  const known = [...given, ...existing.map(({ metadata }) => metadata.name)];
  const implied = [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))]
    .filter((name) => impliesNamespaces && !known.includes(name))
    .map((name) =>
      toStoredObject({ kind: 'Namespace', metadata: { name } } as KubeObject, now, name),
    );
  writeStored(cluster, [...implied, ...objects]);
}
