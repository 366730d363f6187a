/** A node's files after `kubeadm init` or `kubeadm join`. */

import { createDataDirectory } from '../../etcd/program/dataFiles';
import type { FileEntry, FileTree } from '../../shell/types';
import {
  AUTHORITIES,
  type AuthorityName,
  getBasePath,
  isKubeconfig,
  MANAGED_CERTIFICATES,
} from '../pki/catalog';
import {
  embedKeyPair,
  formatKubeconfig,
  PKI_DIR,
  toFile,
  toKeyPairFiles,
} from '../pki/certificateFiles';
import {
  type Certificate,
  deriveHex,
  formatPrivateKey,
  formatPublicKey,
  issueCertificate,
} from '../pki/certificates';
import type { KubeadmCluster, NodeAddress } from '../types';
import { createKubeletFiles, KUBELET_PACKAGE_FILES } from './kubeletFiles';
import { formatManifest, getManifestPath, listComponents } from './manifests';

export function createAuthority({ createdAt }: KubeadmCluster, name: AuthorityName): Certificate {
  const commonName = AUTHORITIES[name];
  return issueCertificate({ commonName, names: [commonName] }, null, createdAt);
}

function createControlPlaneFiles(cluster: KubeadmCluster, node: NodeAddress): FileTree {
  const signingKey = deriveHex(`sa ${cluster.createdAt}`, 40);
  const files: Record<string, FileEntry> = {
    ...cluster.extraFiles,
    ...(!cluster.externalEtcd &&
      createDataDirectory('/var/lib/etcd', { member: node.name, key: 0 })),
    [`${PKI_DIR}/sa.key`]: toFile(formatPrivateKey(signingKey)),
    [`${PKI_DIR}/sa.pub`]: toFile(formatPublicKey(signingKey)),
  };
  for (const name of Object.keys(AUTHORITIES) as AuthorityName[])
    Object.assign(files, toKeyPairFiles(getBasePath(name), createAuthority(cluster, name)));
  for (const { name, authority, getSubject } of MANAGED_CERTIFICATES) {
    // `init` writes this one, and `join` does not.
    if (name === 'super-admin.conf' && node.name !== cluster.controlPlaneNodes[0]?.name) continue;
    if (cluster.externalEtcd && name.startsWith('etcd-')) continue;
    const issuer = createAuthority(cluster, authority);
    const subject = getSubject(node, cluster.endpoint);
    const certificate = issueCertificate(subject, issuer, cluster.createdAt, node.name + name);
    if (isKubeconfig(name)) {
      const server = `https://${name.includes('admin') ? cluster.endpoint : node.address}:6443`;
      const text = formatKubeconfig(server, issuer, subject.commonName, embedKeyPair(certificate));
      files[getBasePath(name)] = toFile(text);
      if (name === 'admin.conf') files['/root/.kube/config'] = toFile(text);
    } else Object.assign(files, toKeyPairFiles(getBasePath(name), certificate));
  }
  for (const name of listComponents(cluster))
    files[getManifestPath(name)] = toFile(formatManifest(name, cluster, node));
  return files;
}

/** A machine that has not joined has only the packages' files. */
export function createNodeFiles(
  cluster: KubeadmCluster,
  node: NodeAddress,
  hasJoined = true,
): FileTree {
  const isControlPlane = cluster.controlPlaneNodes.some(({ name }) => name === node.name);
  const server = `https://${isControlPlane ? node.address : cluster.endpoint}:6443`;
  return {
    ...KUBELET_PACKAGE_FILES,
    '/etc/apt/sources.list.d/kubernetes.list': toFile(
      `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.${cluster.version.minor}/deb/ /\n`,
      0o644,
    ),
    ...(hasJoined &&
      createKubeletFiles(node.name, server, createAuthority(cluster, 'ca'), cluster.rotatedAt)),
    ...(hasJoined && isControlPlane && createControlPlaneFiles(cluster, node)),
  };
}
