/** A node's files in a cluster that was made before the run. */

import { createDataDirectory } from '../../../control-plane/etcd/server/dataFiles';
import {
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../../../kube/api/pki/certificates';
import type { FileEntry, FileTree } from '../../../kube/component-base/files';
import { KUBERNETES_DIR, PKI_DIR, toFile } from '../pki/certificateFiles';
import type { KubeadmCluster, NodeAddress } from '../types';
import { getLocalServer, getSharedServer } from './clusterConfiguration';
import {
  createAuthority,
  ensureKeyPair,
  FILE_PHASES,
  type FileContext,
  isOnlyForInit,
} from './filePhases';
import {
  createKubeletCredentials,
  createKubeletSettings,
  getNodeSubject,
  KUBELET_CONFIG,
} from './kubeletFiles';

export const ROOT_KUBECONFIG = '/root/.kube/config';

function createControlPlaneFiles(cluster: KubeadmCluster, node: NodeAddress): FileTree {
  const { controlPlaneNodes, externalEtcd, ...withLocalEtcd } = cluster;
  const position = controlPlaneNodes.findIndex(({ name }) => name === node.name);
  const files: Record<string, FileEntry> = { ...cluster.extraFiles };
  const ctx: FileContext = {
    config: cluster,
    node,
    members: controlPlaneNodes.slice(0, position + 1),
    kubeconfigDir: KUBERNETES_DIR,
    getTime: () => cluster.createdAt,
    read: (path) => files[path]?.text,
    write: (written) => Object.assign(files, written),
    print() {},
    warn() {},
  };
  // The administrator of an external etcd brings these.
  for (const name of externalEtcd ? ['etcd-ca', 'apiserver-etcd-client'] : [])
    ensureKeyPair({ ...ctx, config: withLocalEtcd }, name);
  for (const phase of FILE_PHASES) if (position === 0 || !isOnlyForInit(phase)) phase.run(ctx);
  return {
    ...files,
    ...(!externalEtcd && createDataDirectory(cluster.etcdDataDir, { member: node.name, key: 0 })),
    [ROOT_KUBECONFIG]: toFile(ctx.read(`${KUBERNETES_DIR}/admin.conf`) ?? ''),
  };
}

export function createNodeFiles(cluster: KubeadmCluster, node: NodeAddress): FileTree {
  const { controlPlaneNodes, createdAt, rotatedAt } = cluster;
  const isControlPlane = controlPlaneNodes.some(({ name }) => name === node.name);
  const server = isControlPlane
    ? getLocalServer(node)
    : getSharedServer(cluster, controlPlaneNodes[0] ?? node);
  const authority = createAuthority('ca', createdAt);
  const certificate = issueCertificate(getNodeSubject(node.name), authority, rotatedAt);
  const keyPair = formatCertificate(certificate) + formatPrivateKey(certificate.keyId);
  return {
    ...(isControlPlane && createControlPlaneFiles(cluster, node)),
    [`${PKI_DIR}/ca.crt`]: toFile(formatCertificate(authority), 0o644),
    ...createKubeletSettings(node.name, KUBELET_CONFIG, {}, rotatedAt),
    ...createKubeletCredentials(node.name, server, authority, keyPair),
  };
}
