/**
 * A stand-in for the scheduler and kubelets, for tests without nodes. The cluster needs an etcd
 * client `c1`.
 */

import { KINDS } from '../../src/sim/control-plane/apiserver/kinds';
import type { KubeObject, Pod } from '../../src/sim/kube/api/types';
import type { TxnRequest } from '../../src/sim/kube/etcd-api/types';
import type { KubeCluster } from './kubeCluster';

/**
 * Puts or deletes objects directly in etcd, unless they have been modified since they were read.
 */
export function writeStored(
  cluster: KubeCluster,
  objects: readonly KubeObject[],
  how: 'put' | 'end' = 'put',
): void {
  const plain = { lease: 0, prevKv: false, ignoreValue: false, ignoreLease: false };
  const kv: TxnRequest = {
    op: 'txn',
    compare: objects.map((object) => ({
      key: getEtcdKey(object),
      end: '',
      target: 'MOD',
      result: 'EQUAL',
      value: Number(object.metadata.resourceVersion ?? 0),
    })),
    success: objects.map((object) =>
      how === 'end'
        ? { op: 'delete', key: getEtcdKey(object), end: '', prevKv: false }
        : { op: 'put', key: getEtcdKey(object), value: JSON.stringify(object), ...plain },
    ),
    failure: [],
  };
  const operation = { op: 'kv', kv };
  const send = { type: 'SEND', operation, to: 'etcd/leader', timeout: null };
  cluster.send('client/c1', send);
}

function getEtcdKey({ kind, metadata }: KubeObject): string {
  const { namespace, name } = metadata;
  const prefix = KINDS.find((candidate) => candidate.kind === kind)?.prefix ?? '';
  return namespace === undefined ? `${prefix}${name}` : `${prefix}${namespace}/${name}`;
}

/** Removes terminating pods and makes one more pod ready, as of `since` or its creation time. */
export function advancePods(
  cluster: KubeCluster,
  shouldBecomeReady: (pod: Pod) => boolean = () => true,
  since?: string,
): void {
  const pods = cluster.listStored<Pod>('/registry/pods/');
  for (const pod of pods) {
    const { deletionTimestamp, finalizers = [] } = pod.metadata;
    if (deletionTimestamp !== undefined && finalizers.length === 0)
      writeStored(cluster, [pod], 'end');
  }
  const next = pods.find(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined &&
      pod.status.podIP === undefined &&
      shouldBecomeReady(pod),
  );
  if (next === undefined) return;
  const { creationTimestamp } = next.metadata;
  const ready = { type: 'Ready', status: 'True', lastTransitionTime: since ?? creationTimestamp };
  const status = { ...next.status, phase: 'Running', podIP: '10.0.0.1', conditions: [ready] };
  // A daemon pod names its node in its affinity.
  const [term] =
    next.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms ?? [];
  const nodeName = next.spec.nodeName ?? term?.matchFields?.[0]?.values?.[0] ?? 'node-1';
  const spec = { ...next.spec, nodeName };
  writeStored(cluster, [{ ...next, spec, status } as Pod]);
}
