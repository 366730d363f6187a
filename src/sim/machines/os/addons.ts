/** The workloads of kube-system that are no static pods. */

import { CLUSTER_DNS_ADDRESS } from '../../base/network/addresses';
import { UNINITIALIZED_TAINT } from '../../control-plane/cloud-controller-manager/types';
import { COREDNS_CONTAINER_FIELDS, COREDNS_VOLUMES } from '../../kube/api/coreDnsTemplate';
import { formatReleaseVersion } from '../../kube/api/release';
import type { Manifest } from '../../kube/api/types';
import { CLOUD_MANAGER } from '../../kube/config/cloudSpec';
import type { KubeSpec } from '../../kube/config/spec';
import { CONTROL_PLANE_ROLE } from '../../kube/config/topology';
import { PROXY_FOLDER } from '../install/init/addonConfig';
import { getCoreDnsImage } from '../install/releases';

export const getReleaseImage = (name: string, { release }: KubeSpec) =>
  `registry.k8s.io/${name}:${formatReleaseVersion(release)}`;

function createObject(kind: string, name: string, fields: object = {}, labels?: object): Manifest {
  return {
    apiVersion: kind.startsWith('Service') ? 'v1' : 'apps/v1',
    kind,
    metadata: { name, namespace: 'kube-system', ...(labels && { labels }) },
    ...fields,
  };
}

function createWorkload(
  kind: string,
  name: string,
  app: string,
  podSpec: object,
  rest = {},
): Manifest[] {
  const labels = { 'k8s-app': app };
  const template = { metadata: { labels }, spec: { serviceAccountName: name, ...podSpec } };
  const spec = { ...rest, selector: { matchLabels: labels }, template };
  return [createObject('ServiceAccount', name), createObject(kind, name, { spec }, labels)];
}

const DNS_PORTS = [
  { name: 'dns', port: 53, protocol: 'UDP' },
  { name: 'dns-tcp', port: 53, protocol: 'TCP' },
  { name: 'metrics', port: 9153, protocol: 'TCP' },
];
const tolerate = (key: string) => ({ key, operator: 'Exists', effect: 'NoSchedule' });

/**
 * `kubeadm init` schedules CoreDNS before any worker joins. In a cluster that was made before the
 * run all nodes join at once, so rules have that result, and keep the replicas apart if they can.
 */
function placeCoreDns({ apiserver, controlPlane }: KubeSpec, matchLabels: object) {
  const preference = { matchExpressions: [{ key: CONTROL_PLANE_ROLE, operator: 'Exists' }] };
  const term = { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' };
  const apart = {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }],
  };
  if (controlPlane?.isEmpty) return { affinity: { podAntiAffinity: apart } };
  return apiserver.names.length === 1
    ? {
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }],
          },
        },
      }
    : {
        nodeSelector: { [CONTROL_PLANE_ROLE]: '' },
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
      };
}

export function createCoreDns(kube: KubeSpec, clusterIP = CLUSTER_DNS_ADDRESS): Manifest[] {
  const labels = { 'k8s-app': 'kube-dns' };
  const container = {
    name: 'coredns',
    ...COREDNS_CONTAINER_FIELDS,
    image: getCoreDnsImage(kube.release),
    ports: DNS_PORTS.map(({ port, ...rest }) => ({ ...rest, containerPort: port })),
    resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
  };
  const podSpec = {
    containers: [container],
    dnsPolicy: 'Default',
    volumes: COREDNS_VOLUMES,
    priorityClassName: 'system-cluster-critical',
    tolerations: [{ key: 'CriticalAddonsOnly', operator: 'Exists' }, tolerate(CONTROL_PLANE_ROLE)],
    ...placeCoreDns(kube, labels),
  };
  const service = { clusterIP, selector: labels, ports: DNS_PORTS };
  return [
    ...createWorkload('Deployment', 'coredns', 'kube-dns', podSpec, {
      replicas: 2,
      strategy: { rollingUpdate: { maxUnavailable: 1 } },
    }),
    createObject(
      'Service',
      'kube-dns',
      { spec: service },
      { ...labels, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
    ),
  ];
}

function createDaemon(
  kube: KubeSpec,
  name: string,
  container: object,
  podSpec: object,
): Manifest[] {
  return createWorkload('DaemonSet', name, name, {
    containers: [{ name, image: getReleaseImage(name, kube), ...container }],
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    ...podSpec,
  });
}

function createCloudManager(kube: KubeSpec): Manifest[] {
  if (kube.cloud === undefined) return [];
  const flags = Object.entries(kube.cloud.line).map(([flag, value]) => `--${flag}=${value}`);
  const taints = [CONTROL_PLANE_ROLE, UNINITIALIZED_TAINT.key, 'node.kubernetes.io/not-ready'];
  return createDaemon(
    kube,
    CLOUD_MANAGER,
    { command: [CLOUD_MANAGER, ...flags] },
    { nodeSelector: { [CONTROL_PLANE_ROLE]: '' }, tolerations: taints.map(tolerate) },
  );
}

export function createKubeProxy(kube: KubeSpec): Manifest[] {
  const name = 'kube-proxy';
  const container = {
    command: [
      '/usr/local/bin/kube-proxy',
      `--config=${PROXY_FOLDER}/config.conf`,
      '--hostname-override=$(NODE_NAME)',
    ],
    env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
    volumeMounts: [{ name, mountPath: PROXY_FOLDER }],
  };
  return createDaemon(kube, name, container, {
    tolerations: [{ operator: 'Exists' }],
    volumes: [{ name, configMap: { name } }],
  });
}

export function createSystemWorkloads(kube: KubeSpec): Manifest[] {
  return [...createCloudManager(kube), ...createKubeProxy(kube), ...createCoreDns(kube)];
}
