/** Lists a cluster's long-running workloads, each with the pods that really run for it. */

import { getObjectKey } from '../../sim/kube/api/api';
import type { KubeObject, Pod } from '../../sim/kube/api/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { listStored } from '../clusterStatus';
import type { WorkloadKind } from './appColumns';
import { listRunningPods } from './runningPods';

export interface Workload {
  readonly kind: WorkloadKind;
  readonly name: string;
  readonly namespace: string;
  /** Such as `deployment/web`. */
  readonly object: string;
  /** 1 for a kind that has no such field. */
  readonly replicas: number;
  readonly pods: readonly Pod[];
}

type Stored = KubeObject & {
  readonly spec: { readonly replicas?: number; readonly restartPolicy?: string };
};

/** Where etcd keeps each kind. */
const RESOURCES: readonly (readonly [WorkloadKind, string])[] = [
  ['Deployment', 'deployments'],
  ['StatefulSet', 'statefulsets'],
  ['DaemonSet', 'daemonsets'],
  ['ReplicaSet', 'replicasets'],
  ['ReplicationController', 'controllers'],
  ['Pod', 'pods'],
];

/** A ReplicaSet or a pod is a workload only if it has no controller. Jobs are meant to end. */
export function listWorkloads(world: ClusterWorld): Workload[] {
  const objects = RESOURCES.flatMap(([kind, resource]) =>
    listStored<Stored>(world, resource).map((stored) => ({ kind, stored })),
  );
  const owners = new Map(objects.map(({ stored }) => [stored.metadata.uid, findOwner(stored)]));
  const podsByWorkload = new Map<string | undefined, Pod[]>();
  for (const pod of listRunningPods(world)) {
    const owner = findOwner(pod);
    const isOfReplicaSet = owner?.kind === 'ReplicaSet';
    const uid = ((isOfReplicaSet && owners.get(owner.uid)) || owner || pod.metadata).uid;
    podsByWorkload.set(uid, [...(podsByWorkload.get(uid) ?? []), pod]);
  }
  return objects
    .filter(({ kind, stored }) => isWorkload(kind, stored))
    .map(({ kind, stored: { metadata, spec } }) => ({
      kind,
      name: metadata.name,
      namespace: metadata.namespace ?? 'default',
      object: `${kind.toLowerCase()}/${metadata.name}`,
      replicas: spec.replicas ?? 1,
      pods: podsByWorkload.get(metadata.uid) ?? [],
    }));
}

function findOwner({ metadata }: KubeObject) {
  return metadata.ownerReferences?.find(({ controller }) => controller);
}

function isWorkload(kind: WorkloadKind, stored: Stored): boolean {
  if (kind === 'Pod' && stored.spec.restartPolicy !== 'Always') return false;
  return (kind !== 'Pod' && kind !== 'ReplicaSet') || findOwner(stored) === undefined;
}

export function isSameWorkload(a: Workload, b: Workload): boolean {
  return a.object === b.object && a.namespace === b.namespace;
}

/** `podKeys` has entries such as `default/web-1`. */
export function hasAnyPod({ pods }: Workload, podKeys: ReadonlySet<string>): boolean {
  return pods.some((pod) => podKeys.has(getObjectKey(pod)));
}

export function formatNamespace(namespace: string): string {
  return namespace === 'default' ? '' : ` -n ${namespace}`;
}
