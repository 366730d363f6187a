/**
 * Builds the ConfigMaps and RBAC objects of kubeadm's two add-ons, CoreDNS and kube-proxy
 * (cmd/kubeadm/app/phases/addons).
 */

import { formatYaml } from '../../../base/text/yamlWriter';
import { hasChange, type Version } from '../../../kube/api/release';
import type { Manifest } from '../../../kube/api/types';
import { POD_SUBNET } from './clusterConfiguration';

const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

export const PROXY_FOLDER = '/var/lib/kube-proxy';

/** An excerpt: the real kubeadm also writes the zero values of many more fields. */
const PROXY_CONFIG = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
clientConnection:
  kubeconfig: ${PROXY_FOLDER}/kubeconfig.conf
clusterCIDR: ${POD_SUBNET}
healthzBindAddress: ""
hostnameOverride: ""
iptables:
  masqueradeAll: false
  minSyncPeriod: 0s
  syncPeriod: 0s
ipvs:
  scheduler: ""
  strictARP: false
kind: KubeProxyConfiguration
metricsBindAddress: ""
mode: ""
nodePortAddresses: null`;

/** Returns the kube-proxy configuration that this version of kubeadm writes. */
export function getProxyConfig(version: Version): string {
  return hasChange(version, 'kubeadmNamesProxyMode')
    ? PROXY_CONFIG.replace('mode: ""', 'mode: iptables')
    : PROXY_CONFIG;
}

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
const apiGroup = 'rbac.authorization.k8s.io';
const namespace = 'kube-system';

function bindRole(name: string, role: string, account: string): Manifest {
  return {
    apiVersion: `${apiGroup}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup, kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'ServiceAccount', name: account, namespace }],
  };
}

export function createCoreDnsConfig(domain = 'cluster.local'): Manifest[] {
  const name = 'system:coredns';
  const verbs = ['list', 'watch'];
  const rules = [
    { apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'], verbs },
    { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs },
  ];
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace },
      data: { Corefile: COREFILE.replaceAll('cluster.local', () => domain) },
    },
    { apiVersion: `${apiGroup}/v1`, kind: 'ClusterRole', metadata: { name }, rules },
    bindRole(name, name, 'coredns'),
  ];
}

/** Returns kube-proxy's ConfigMap and ClusterRoleBinding. `server` is the API server's URL. */
export function createProxyConfig(server: string, configuration: string): Manifest[] {
  const name = 'default';
  const kubeconfig = formatYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { 'certificate-authority': `${ACCOUNT_FOLDER}/ca.crt`, server } }],
    contexts: [{ name, context: { cluster: name, namespace: name, user: name } }],
    'current-context': name,
    users: [{ name, user: { tokenFile: `${ACCOUNT_FOLDER}/token` } }],
  });
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-proxy', namespace, labels: { app: 'kube-proxy' } },
      data: { 'config.conf': configuration, 'kubeconfig.conf': kubeconfig },
    },
    bindRole('kubeadm:node-proxier', 'system:node-proxier', 'kube-proxy'),
  ];
}
