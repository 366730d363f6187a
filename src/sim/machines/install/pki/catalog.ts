/** The certificates that kubeadm manages (cmd/kubeadm/app/phases/certs/certlist.go). */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { Subject } from '../../../kube/api/pki/certificates';
import type { FileTree } from '../../../kube/component-base/files';
import type { NodeAddress } from '../types';
import { findCertificate, KUBERNETES_DIR, PKI_DIR } from './certificateFiles';

/** The common name of each CA. */
export const AUTHORITIES = {
  ca: 'kubernetes',
  'etcd-ca': 'etcd-ca',
  'front-proxy-ca': 'front-proxy-ca',
} as const;
export type AuthorityName = keyof typeof AUTHORITIES;

export interface ManagedCertificate {
  readonly name: string;
  readonly authority: AuthorityName;
  /** What follows "certificate" in kubeadm's messages. */
  readonly purpose: string;
  readonly getSubject: (node: NodeAddress, endpoint: string) => Subject;
}

const client =
  (commonName: string, ...organizations: string[]) =>
  (): Subject => ({ commonName, organizations, usages: ['clientAuth'] });

const etcdMember = ({ name, address }: NodeAddress): Subject => ({
  commonName: name,
  names: [name, 'localhost', address, '127.0.0.1', '::1'],
  usages: ['serverAuth', 'clientAuth'],
});

const apiServer = ({ name, address }: NodeAddress, endpoint: string): Subject => ({
  commonName: 'kube-apiserver',
  names: [
    name,
    ...['', '.default', '.default.svc', '.default.svc.cluster.local'].map(
      (suffix) => `kubernetes${suffix}`,
    ),
    ...new Set(['10.96.0.1', address, endpoint]),
  ],
  usages: ['serverAuth'],
});

const EMBEDDED = 'embedded in the kubeconfig file for the';

// biome-ignore format: a table
export const MANAGED_CERTIFICATES: readonly ManagedCertificate[] = [
  { name: 'admin.conf', authority: 'ca', purpose: `${EMBEDDED} admin to use and for kubeadm itself`, getSubject: client('kubernetes-admin', 'kubeadm:cluster-admins') },
  { name: 'apiserver', authority: 'ca', purpose: 'for serving the Kubernetes API', getSubject: apiServer },
  { name: 'apiserver-etcd-client', authority: 'etcd-ca', purpose: 'the apiserver uses to access etcd', getSubject: client('kube-apiserver-etcd-client') },
  { name: 'apiserver-kubelet-client', authority: 'ca', purpose: 'for the API server to connect to kubelet', getSubject: client('kube-apiserver-kubelet-client', 'kubeadm:cluster-admins') },
  { name: 'controller-manager.conf', authority: 'ca', purpose: `${EMBEDDED} controller manager to use`, getSubject: client('system:kube-controller-manager') },
  { name: 'etcd-healthcheck-client', authority: 'etcd-ca', purpose: 'for liveness probes to healthcheck etcd', getSubject: client('kube-etcd-healthcheck-client') },
  { name: 'etcd-peer', authority: 'etcd-ca', purpose: 'for etcd nodes to communicate with each other', getSubject: etcdMember },
  { name: 'etcd-server', authority: 'etcd-ca', purpose: 'for serving etcd', getSubject: etcdMember },
  { name: 'front-proxy-client', authority: 'front-proxy-ca', purpose: 'for the front proxy client', getSubject: client('front-proxy-client') },
  { name: 'scheduler.conf', authority: 'ca', purpose: `${EMBEDDED} scheduler manager to use`, getSubject: client('system:kube-scheduler') },
  { name: 'super-admin.conf', authority: 'ca', purpose: `${EMBEDDED} super-admin`, getSubject: client('kubernetes-super-admin', 'system:masters') },
];

export const isKubeconfig = (name: string) => name.endsWith('.conf');

/** The path of a kubeconfig, or that of a key pair without `.crt` and `.key`. */
export function getBasePath(name: string, directory = PKI_DIR): string {
  return isKubeconfig(name)
    ? `${KUBERNETES_DIR}/${name}`
    : `${directory}/${name.replace(/^etcd-/, 'etcd/')}`;
}

/** When the first of a node's managed certificates expires; undefined if it has none. */
export const getFirstExpiry = memoizeByIdentity(
  (files: FileTree): number | undefined =>
    MANAGED_CERTIFICATES.flatMap(
      ({ name }) => findCertificate(files[getCertificatePath(name)]?.text ?? '')?.notAfter ?? [],
    ).sort((a, b) => a - b)[0],
);

export function getCertificatePath(name: string, directory = PKI_DIR): string {
  return getBasePath(name, directory) + (isKubeconfig(name) ? '' : '.crt');
}
