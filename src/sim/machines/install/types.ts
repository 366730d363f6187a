/** What `kubeadm init` is told about a cluster. */

import type { Version } from '../../kube/api/release';
import type { FileTree } from '../../kube/component-base/files';

export type ComponentName =
  | 'etcd'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler';

export interface NodeAddress {
  readonly name: string;
  readonly address: string;
  /** That of its API server. The default is 6443. */
  readonly port?: number;
}

export interface HostPathMount {
  readonly name: string;
  readonly hostPath: string;
  /** The default is `hostPath`. */
  readonly mountPath?: string;
  readonly readOnly?: boolean;
  readonly pathType?: string;
}

/** The fields of kubeadm's ClusterConfiguration that have an effect. */
export interface ClusterConfiguration {
  readonly version: Version;
  readonly clusterName: string;
  /** `HOST` or `HOST:PORT`; '' if clients use the first node's own address. */
  readonly controlPlaneEndpoint: string;
  /** '' if the controller manager gives the nodes no ranges. */
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  readonly dnsDomain: string;
  readonly certificatesDir: string;
  /** More names for the API server's certificate. */
  readonly certSans: readonly string[];
  /** For example `3.6.5`. The default is the one that kubeadm installs with `version`. */
  readonly etcdVersion?: string;
  readonly etcdDataDir: string;
  /** The URLs of an etcd that kubeadm does not manage. */
  readonly externalEtcd?: readonly string[];
  /** Flags without dashes, which are added to kubeadm's or replace them. Null removes one. */
  readonly extraArgs?: Partial<Record<ComponentName, Readonly<Record<string, string | null>>>>;
  readonly extraVolumes?: Partial<Record<ComponentName, readonly HostPathMount[]>>;
}

/** A cluster that was made before the run. */
export interface KubeadmCluster extends ClusterConfiguration {
  /** In the order in which they joined. */
  readonly controlPlaneNodes: readonly NodeAddress[];
  /** When the certificates were issued, in microseconds since 1970. */
  readonly createdAt: number;
  /** When the kubelets last rotated their own certificates. */
  readonly rotatedAt: number;
  /** The files that `extraVolumes` mount. */
  readonly extraFiles?: FileTree;
}

/** Printed after `error: `. */
export class KubeadmError extends Error {}

export function fail(message: string): never {
  throw new KubeadmError(message);
}
