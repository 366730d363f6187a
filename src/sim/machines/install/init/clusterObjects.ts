/** The API objects that the phases of `kubeadm init` create, apart from the add-ons. */

import { formatYaml } from '../../../base/text/yamlWriter';
import { formatCertificate } from '../../../kube/api/pki/certificates';
import { hasChange } from '../../../kube/api/release';
import type { Manifest } from '../../../kube/api/types';
import type { ClusterConfiguration, KubeadmCluster } from '../types';
import { formatClusterConfiguration, getSharedServer } from './clusterConfiguration';
import { createAuthority } from './filePhases';
import { KUBELET_CONFIG } from './kubeletFiles';

export const BOOTSTRAP_GROUP = 'system:bootstrappers:kubeadm:default-node-token';

const apiGroup = 'rbac.authorization.k8s.io';
const apiVersion = `${apiGroup}/v1`;

const toGroup = (name: string) => ({ apiGroup, kind: 'Group', name });
const NODE_GROUPS = [BOOTSTRAP_GROUP, 'system:nodes'].map(toGroup);

/** An object, and the role that lets `subjects` read it. */
function publish(
  kind: 'ConfigMap' | 'Secret',
  object: { readonly metadata: { readonly name: string; readonly namespace: string } },
  role: string,
  subjects = NODE_GROUPS,
): Manifest[] {
  const { name, namespace } = object.metadata;
  const metadata = { name: role, namespace };
  const rule = {
    apiGroups: [''],
    resources: [`${kind}s`.toLowerCase()],
    resourceNames: [name],
    verbs: ['get'],
  };
  return [
    { apiVersion: 'v1', kind, ...object },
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

function bindClusterRole(name: string, role: string, subject: string, kind = 'Group'): Manifest {
  return {
    apiVersion,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup, kind: 'ClusterRole', name: role },
    subjects: [{ apiGroup, kind, name: subject }],
  };
}

/** Gives `admin.conf` its rights. */
export const ADMIN_BINDING = bindClusterRole(
  'kubeadm:cluster-admins',
  'cluster-admin',
  'kubeadm:cluster-admins',
);

/** Lets the API server call the kubelets, in the releases whose client certificate has no group. */
export const KUBELET_CLIENT_BINDING = bindClusterRole(
  'kubeadm:apiserver-kubelet-client',
  'system:kubelet-api-admin',
  'kube-apiserver-kubelet-client',
  'User',
);
export const KUBELET_CLIENT_MESSAGE =
  '[bootstrap-token] Configured RBAC rules to allow the API server kubelet client certificate to access the kubelet API';

const CSR_ROLE = 'system:certificates.k8s.io:certificatesigningrequests';

/** Let a token ask for a kubelet's certificate, and have it approved (phases/bootstraptoken/node). */
export const BOOTSTRAP_RIGHTS: readonly Manifest[] = [
  {
    apiVersion,
    kind: 'ClusterRole',
    metadata: { name: 'kubeadm:get-nodes' },
    rules: [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }],
  },
  bindClusterRole('kubeadm:get-nodes', 'kubeadm:get-nodes', BOOTSTRAP_GROUP),
  bindClusterRole('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', BOOTSTRAP_GROUP),
  bindClusterRole('kubeadm:node-autoapprove-bootstrap', `${CSR_ROLE}:nodeclient`, BOOTSTRAP_GROUP),
  bindClusterRole(
    'kubeadm:node-autoapprove-certificate-rotation',
    `${CSR_ROLE}:selfnodeclient`,
    'system:nodes',
  ),
];

const inSystem = (name: string, data: object, more = {}) => ({
  metadata: { name, namespace: 'kube-system', ...more },
  data,
});

export function createKubeadmConfig(config: ClusterConfiguration): Manifest[] {
  const data = { ClusterConfiguration: formatClusterConfiguration(config) };
  return publish('ConfigMap', inSystem('kubeadm-config', data), 'kubeadm:nodes-kubeadm-config');
}

export function createKubeletConfig(kubelet: string): Manifest[] {
  return publish('ConfigMap', inSystem('kubelet-config', { kubelet }), 'kubeadm:kubelet-config');
}

/** The garbage collector deletes the Secret with its owner, a token that expires. */
export function createCertificatesSecret(data: object, owner: object): Manifest[] {
  const secret = inSystem('kubeadm-certs', data, { ownerReferences: [owner] });
  return publish('Secret', secret, 'kubeadm:kubeadm-certs', [toGroup(BOOTSTRAP_GROUP)]);
}

/** `authority` is the PEM text of the CA. */
export function createClusterInfo(server: string, authority: string): Manifest[] {
  const cluster = { 'certificate-authority-data': btoa(authority), server };
  const kubeconfig = formatYaml({
    apiVersion: 'v1',
    clusters: [{ cluster, name: '' }],
    kind: 'Config',
  });
  const info = {
    metadata: { name: 'cluster-info', namespace: 'kube-public' },
    data: { kubeconfig },
  };
  return publish('ConfigMap', info, 'kubeadm:bootstrap-signer-clusterinfo', [
    { apiGroup, kind: 'User', name: 'system:anonymous' },
  ]);
}

/** For a cluster that was made before the run, whose first token has expired. */
export function createKubeadmObjects(cluster: KubeadmCluster): Manifest[] {
  const [first = { name: '', address: '' }] = cluster.controlPlaneNodes;
  const authority = formatCertificate(createAuthority('ca', cluster.createdAt));
  return [
    ADMIN_BINDING,
    ...(hasChange(cluster.version, 'kubeadmKubeletClientBinding') ? [KUBELET_CLIENT_BINDING] : []),
    ...createKubeadmConfig(cluster),
    ...createKubeletConfig(KUBELET_CONFIG),
    ...createClusterInfo(getSharedServer(cluster, first), authority),
  ];
}
