import { formatEtcdVersion, getEtcdRelease } from '../../sim/etcd/release';
import { formatReleaseVersion } from '../../sim/kube/release';
import type { ClusterSpec } from '../../sim/spec';

export interface RunRelease {
  readonly program: 'kubernetes' | 'etcd';
  /** For example `1.34.9`. */
  readonly version: string;
}

/** The stores of a consistency lab have no releases. */
export function listRunReleases({ kube, etcd, lab }: ClusterSpec): RunRelease[] {
  if (lab !== null) return [];
  const store: RunRelease = { program: 'etcd', version: formatEtcdVersion(getEtcdRelease(etcd)) };
  if (kube === null) return [store];
  return [{ program: 'kubernetes', version: formatReleaseVersion(kube.release).slice(1) }, store];
}

export interface ClusterSettings {
  /** The release of Kubernetes, or of etcd in a cluster without nodes. */
  readonly release: string;
  readonly nodes: number;
  readonly members: number;
  readonly hasCloud: boolean;
}

export function readClusterSettings(cluster: ClusterSpec): ClusterSettings {
  return {
    release: listRunReleases(cluster)[0]?.version ?? '',
    nodes: cluster.kube?.kubelets.length ?? 0,
    members: cluster.etcd.members.length,
    hasCloud: cluster.kube?.cloud !== undefined,
  };
}
