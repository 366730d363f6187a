import type { ClusterSpec } from '../settings/spec';

const MIN_BATCHED_NODES = 100;

/** Whether a cluster runs Raft in the coarser mode of `server/batching.ts`. */
export function isRaftBatched({ etcd, kube }: ClusterSpec): boolean {
  return etcd.batch ?? (kube?.kubelets.length ?? 0) >= MIN_BATCHED_NODES;
}
