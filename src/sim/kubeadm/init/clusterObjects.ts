/** The API objects that `kubeadm init` creates, apart from the add-ons. */

import type { Manifest } from '../../kubectl/types';
import { formatYaml } from '../../text/yamlWriter';
import { formatCertificate } from '../pki/certificates';
import type { KubeadmCluster } from '../types';
import { formatClusterConfiguration } from './clusterConfiguration';
import { KUBELET_CONFIG } from './kubeletFiles';
import { createAuthority } from './nodeFiles';

export const BOOTSTRAP_GROUP = 'system:bootstrappers:kubeadm:default-node-token';

const apiGroup = 'rbac.authorization.k8s.io';
const apiVersion = `${apiGroup}/v1`;

const NODE_GROUPS = [BOOTSTRAP_GROUP, 'system:nodes'].map((name) => ({
  apiGroup,
  kind: 'Group',
  name,
}));

/** A ConfigMap, and the role that lets `subjects` read it. */
function publish(path: string, data: object, role: string, subjects = NODE_GROUPS): Manifest[] {
  const [namespace, name] = path.split('/');
  const metadata = { name: role, namespace };
  const rule = {
    apiGroups: [''],
    resources: ['configmaps'],
    resourceNames: [name],
    verbs: ['get'],
  };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data },
    { apiVersion, kind: 'Role', metadata, rules: [rule] },
    {
      apiVersion,
      kind: 'RoleBinding',
      metadata,
      roleRef: { apiGroup, kind: 'Role', name: role },
      subjects,
    },
  ];
}

/** The first one gives `admin.conf` its rights. */
export function createKubeadmObjects(cluster: KubeadmCluster): Manifest[] {
  const info = {
    'certificate-authority-data': btoa(formatCertificate(createAuthority(cluster, 'ca'))),
    server: `https://${cluster.endpoint}:6443`,
  };
  const kubeconfig = formatYaml({
    apiVersion: 'v1',
    clusters: [{ cluster: info, name: '' }],
    kind: 'Config',
  });
  return [
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { name: 'kubeadm:cluster-admins' },
      roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ apiGroup, kind: 'Group', name: 'kubeadm:cluster-admins' }],
    },
    ...publish(
      'kube-system/kubeadm-config',
      { ClusterConfiguration: formatClusterConfiguration(cluster) },
      'kubeadm:nodes-kubeadm-config',
    ),
    ...publish('kube-system/kubelet-config', { kubelet: KUBELET_CONFIG }, 'kubeadm:kubelet-config'),
    ...publish('kube-public/cluster-info', { kubeconfig }, 'kubeadm:bootstrap-signer-clusterinfo', [
      { apiGroup, kind: 'User', name: 'system:anonymous' },
    ]),
  ];
}
