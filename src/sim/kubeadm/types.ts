/** What `kubeadm init` is told about a cluster. */

import type { Version } from '../kube/release';
import type { FileTree } from '../shell/types';

export type ComponentName =
  | 'etcd'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler';

export interface NodeAddress {
  readonly name: string;
  readonly address: string;
}

export interface HostPathMount {
  readonly name: string;
  readonly hostPath: string;
  /** The default is `hostPath`. */
  readonly mountPath?: string;
  readonly readOnly?: boolean;
  readonly pathType?: string;
}

/** The part of kubeadm's ClusterConfiguration that decides the manifests. */
export interface ManifestSettings {
  readonly version: Version;
  /** For example `3.6.5`. The default is the one that kubeadm installs with `version`. */
  readonly etcdVersion?: string;
  readonly etcdDataDir?: string;
  /** The URLs of an etcd that kubeadm does not manage. */
  readonly externalEtcd?: readonly string[];
  readonly controlPlaneNodes: readonly NodeAddress[];
  /** Flags without dashes, which are added to kubeadm's or replace them. Null removes one. */
  readonly extraArgs?: Partial<Record<ComponentName, Readonly<Record<string, string | null>>>>;
  readonly extraVolumes?: Partial<Record<ComponentName, readonly HostPathMount[]>>;
}

export interface KubeadmCluster extends ManifestSettings {
  /** When the certificates were issued, in microseconds since 1970. */
  readonly createdAt: number;
  /** When the kubelets last rotated their own certificates. */
  readonly rotatedAt: number;
  /** The address of the load balancer, or of the only control plane node. The port is 6443. */
  readonly endpoint: string;
  /** The files that `extraVolumes` mount. */
  readonly extraFiles?: FileTree;
}
