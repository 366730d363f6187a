/** The four static pods as kubeadm writes them on Debian. They were recorded from 1.34.3. */

import { compareStrings } from '../../../base/kernel/lists';
import { formatYaml, UNFOLDED_STYLE } from '../../../base/text/yamlWriter';
import {
  DEFAULT_VERSION,
  formatReleaseVersion,
  hasChange,
  type Version,
} from '../../../kube/api/release';
import { API_SERVER_PORT } from '../../../kube/config/topology';
import {
  getKubeadmEtcdVersion,
  parseEtcdVersion,
  toEtcdRelease,
} from '../../../kube/etcd-api/release';
import { KUBERNETES_DIR, PKI_DIR } from '../pki/certificateFiles';
import type { ClusterConfiguration, ComponentName, HostPathMount, NodeAddress } from '../types';
import { DEFAULT_CONFIGURATION, IMAGE_REPOSITORY, POD_SUBNET } from './clusterConfiguration';

/** In the order in which an upgrade replaces them. */
const COMPONENT_NAMES: readonly ComponentName[] = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
];

export const listComponents = ({ externalEtcd }: Pick<ClusterConfiguration, 'externalEtcd'>) =>
  COMPONENT_NAMES.filter((name) => name !== 'etcd' || externalEtcd === undefined);

export const getManifestPath = (name: ComponentName) => `${KUBERNETES_DIR}/manifests/${name}.yaml`;

/** The etcd that comes with a release, or the nearest one that is simulated. */
export function getBundledEtcdVersion(version: Version): string {
  const known = getKubeadmEtcdVersion(version);
  if (known !== undefined) return toEtcdRelease(known);
  return version.minor === 34 ? '3.6.5' : '3.5.16';
}

interface Template {
  readonly annotations?: Readonly<Record<string, string>>;
  readonly flags: Readonly<Record<string, string>>;
  readonly mounts: readonly HostPathMount[];
  readonly requests: Readonly<Record<string, string>>;
  readonly port: number;
  readonly probes: { readonly live: string; readonly ready?: string; readonly start: string };
}

const CERTIFICATE_MOUNTS: readonly HostPathMount[] = Object.entries({
  'ca-certs': '/etc/ssl/certs',
  'etc-ca-certificates': '/etc/ca-certificates',
  'k8s-certs': PKI_DIR,
  'usr-local-share-ca-certificates': '/usr/local/share/ca-certificates',
  'usr-share-ca-certificates': '/usr/share/ca-certificates',
}).map(([name, hostPath]) => ({ name, hostPath, readOnly: true, pathType: 'DirectoryOrCreate' }));

const mountDirectory = (name: string, hostPath: string): HostPathMount => ({
  name,
  hostPath,
  pathType: 'DirectoryOrCreate',
});

/** What the scheduler and the controller manager have in common. */
function describeClient(file: string) {
  const hostPath = `${KUBERNETES_DIR}/${file}`;
  return {
    flags: {
      'authentication-kubeconfig': hostPath,
      'authorization-kubeconfig': hostPath,
      'bind-address': '127.0.0.1',
      kubeconfig: hostPath,
      'leader-elect': 'true',
    },
    mounts: [{ name: 'kubeconfig', hostPath, readOnly: true, pathType: 'FileOrCreate' }],
  };
}

export const ETCD_URLS_ANNOTATION = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

function describeEtcd(
  config: ClusterConfiguration,
  { name, address }: NodeAddress,
  peers: readonly NodeAddress[],
): Template {
  const [{ etcdDataDir }, version] = [config, getEtcdVersion(config)];
  return {
    annotations: { [ETCD_URLS_ANNOTATION]: `https://${address}:2379` },
    flags: {
      'advertise-client-urls': `https://${address}:2379`,
      'cert-file': `${PKI_DIR}/etcd/server.crt`,
      'client-cert-auth': 'true',
      'data-dir': etcdDataDir,
      'initial-advertise-peer-urls': `https://${address}:2380`,
      'initial-cluster': peers.map((peer) => `${peer.name}=https://${peer.address}:2380`).join(),
      ...(peers.length > 1 && { 'initial-cluster-state': 'existing' }),
      'key-file': `${PKI_DIR}/etcd/server.key`,
      'listen-client-urls': `https://127.0.0.1:2379,https://${address}:2379`,
      'listen-metrics-urls': 'http://127.0.0.1:2381',
      'listen-peer-urls': `https://${address}:2380`,
      name,
      'peer-cert-file': `${PKI_DIR}/etcd/peer.crt`,
      'peer-client-cert-auth': 'true',
      'peer-key-file': `${PKI_DIR}/etcd/peer.key`,
      'peer-trusted-ca-file': `${PKI_DIR}/etcd/ca.crt`,
      'snapshot-count': '10000',
      'trusted-ca-file': `${PKI_DIR}/etcd/ca.crt`,
      ...((parseEtcdVersion(version)?.minor ?? 6) >= 6
        ? { 'feature-gates': 'InitialCorruptCheck=true', 'watch-progress-notify-interval': '5s' }
        : {
            'experimental-initial-corrupt-check': 'true',
            'experimental-watch-progress-notify-interval': '5s',
          }),
    },
    mounts: [
      mountDirectory('etcd-data', etcdDataDir),
      mountDirectory('etcd-certs', `${PKI_DIR}/etcd`),
    ],
    requests: { cpu: '100m', memory: '100Mi' },
    port: 2381,
    probes: { live: '/livez', ready: '/readyz', start: '/readyz' },
  };
}

function describeApiServer(
  { externalEtcd, dnsDomain, serviceSubnet }: Omit<ClusterConfiguration, 'version'>,
  { address, port = API_SERVER_PORT }: NodeAddress,
): Template {
  return {
    annotations: {
      'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${address}:${port}`,
    },
    flags: {
      'advertise-address': address,
      'allow-privileged': 'true',
      'authorization-mode': 'Node,RBAC',
      'client-ca-file': `${PKI_DIR}/ca.crt`,
      'enable-admission-plugins': 'NodeRestriction',
      'enable-bootstrap-token-auth': 'true',
      'etcd-cafile': `${PKI_DIR}/etcd/ca.crt`,
      'etcd-certfile': `${PKI_DIR}/apiserver-etcd-client.crt`,
      'etcd-keyfile': `${PKI_DIR}/apiserver-etcd-client.key`,
      'etcd-servers': externalEtcd?.join() ?? 'https://127.0.0.1:2379',
      'kubelet-client-certificate': `${PKI_DIR}/apiserver-kubelet-client.crt`,
      'kubelet-client-key': `${PKI_DIR}/apiserver-kubelet-client.key`,
      'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
      'proxy-client-cert-file': `${PKI_DIR}/front-proxy-client.crt`,
      'proxy-client-key-file': `${PKI_DIR}/front-proxy-client.key`,
      'requestheader-allowed-names': 'front-proxy-client',
      'requestheader-client-ca-file': `${PKI_DIR}/front-proxy-ca.crt`,
      'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
      'requestheader-group-headers': 'X-Remote-Group',
      'requestheader-username-headers': 'X-Remote-User',
      'secure-port': `${port}`,
      'service-account-issuer': `https://kubernetes.default.svc.${dnsDomain}`,
      'service-account-key-file': `${PKI_DIR}/sa.pub`,
      'service-account-signing-key-file': `${PKI_DIR}/sa.key`,
      'service-cluster-ip-range': serviceSubnet,
      'tls-cert-file': `${PKI_DIR}/apiserver.crt`,
      'tls-private-key-file': `${PKI_DIR}/apiserver.key`,
    },
    mounts: CERTIFICATE_MOUNTS,
    requests: { cpu: '250m' },
    port,
    probes: { live: '/livez', ready: '/readyz', start: '/livez' },
  };
}

const FLEX_VOLUME_MOUNT = mountDirectory(
  'flexvolume-dir',
  '/usr/libexec/kubernetes/kubelet-plugins/volume/exec',
);

function describeControllerManager(config: ClusterConfiguration): Template {
  const { flags, mounts } = describeClient('controller-manager.conf');
  return {
    flags: {
      ...flags,
      ...(config.podSubnet && {
        'allocate-node-cidrs': 'true',
        'cluster-cidr': config.podSubnet,
        'service-cluster-ip-range': config.serviceSubnet,
      }),
      'client-ca-file': `${PKI_DIR}/ca.crt`,
      'cluster-name': config.clusterName,
      'cluster-signing-cert-file': `${PKI_DIR}/ca.crt`,
      'cluster-signing-key-file': `${PKI_DIR}/ca.key`,
      controllers: '*,bootstrapsigner,tokencleaner',
      'requestheader-client-ca-file': `${PKI_DIR}/front-proxy-ca.crt`,
      'root-ca-file': `${PKI_DIR}/ca.crt`,
      'service-account-private-key-file': `${PKI_DIR}/sa.key`,
      'use-service-account-credentials': 'true',
    },
    mounts: [
      ...CERTIFICATE_MOUNTS,
      ...mounts,
      ...(hasChange(config.version, 'kubeadmNoFlexVolumes') ? [] : [FLEX_VOLUME_MOUNT]),
    ],
    requests: { cpu: '200m' },
    port: 10257,
    probes: { live: '/healthz', start: '/healthz' },
  };
}

function describeScheduler(): Template {
  return {
    ...describeClient('scheduler.conf'),
    requests: { cpu: '100m' },
    port: 10259,
    probes: { live: '/livez', ready: '/readyz', start: '/livez' },
  };
}

export function getDefaultFlags(name: 'kube-apiserver' | 'kube-controller-manager') {
  const config = { ...DEFAULT_CONFIGURATION, podSubnet: POD_SUBNET, version: DEFAULT_VERSION };
  return name === 'kube-apiserver'
    ? describeApiServer(config, { name: '', address: '' }).flags
    : describeControllerManager(config).flags;
}

const getEtcdVersion = ({ etcdVersion, version }: ClusterConfiguration) =>
  etcdVersion ?? getBundledEtcdVersion(version);

export function getImage(name: ComponentName | 'kube-proxy', config: ClusterConfiguration): string {
  const tag =
    name === 'etcd' ? `${getEtcdVersion(config)}-0` : formatReleaseVersion(config.version);
  return `${IMAGE_REPOSITORY}/${name}:${tag}`;
}

/** The probes follow some of the extra flags (util/staticpod). No host stands for the pod's own. */
function getProbeTarget(
  name: ComponentName,
  { extraArgs }: ClusterConfiguration,
  node: NodeAddress,
  port: number,
): { host: string | undefined; port: number } {
  if (name === 'kube-apiserver') return { host: node.address, port };
  const { 'bind-address': address, 'listen-metrics-urls': urls } = extraArgs?.[name] ?? {};
  const [, host, ownPort] = /^http:\/\/([\d.]+):(\d+)/.exec(urls ?? '') ?? [];
  if (host !== undefined) return { host, port: Number(ownPort) };
  return { host: address === '0.0.0.0' ? undefined : (address ?? '127.0.0.1'), port };
}

/** An extra argument replaces kubeadm's flag of that name, and null removes it (util/arguments.go). */
function formatArguments(
  name: ComponentName,
  { flags }: Template,
  { extraArgs, version }: ClusterConfiguration,
): string[] {
  const overrides = extraArgs?.[name] ?? {};
  const kept = Object.keys(flags).filter((flag) => !Object.hasOwn(overrides, flag));
  const added = Object.keys(overrides).filter((flag) => overrides[flag] !== null);
  const ordered = hasChange(version, 'kubeadmExtraArgsLast')
    ? [...kept.sort(compareStrings), ...added]
    : [...kept, ...added].sort(compareStrings);
  return ordered.map((flag) => `--${flag}=${overrides[flag] ?? flags[flag]}`);
}

/** `members` are those of etcd that had joined before the node, and the node itself. */
export function formatManifest(
  name: ComponentName,
  settings: ClusterConfiguration,
  node: NodeAddress,
  members: readonly NodeAddress[],
): string {
  const isEtcd = name === 'etcd';
  const template = {
    etcd: () => describeEtcd(settings, node, members),
    'kube-apiserver': () => describeApiServer(settings, node),
    'kube-controller-manager': () => describeControllerManager(settings),
    'kube-scheduler': describeScheduler,
  }[name]();
  const mounts = [...template.mounts, ...(settings.extraVolumes?.[name] ?? [])];
  const sortedMounts = [...mounts].sort((a, b) => compareStrings(a.name, b.name));
  const target = getProbeTarget(name, settings, node, template.port);
  const toProbe = (path: string | undefined, failureThreshold: number, periodSeconds: number) =>
    path && {
      failureThreshold,
      httpGet: {
        host: target.host,
        path,
        port: 'probe-port',
        scheme: isEtcd ? 'HTTP' : 'HTTPS',
      },
      initialDelaySeconds: periodSeconds === 1 ? undefined : 10,
      periodSeconds,
      timeoutSeconds: 15,
    };
  // The keys are in alphabetical order, which saves sorting them.
  const container = {
    command: [name, ...formatArguments(name, template, settings)],
    image: getImage(name, settings),
    imagePullPolicy: 'IfNotPresent',
    livenessProbe: toProbe(template.probes.live, 8, 10),
    name,
    ports: [{ containerPort: target.port, name: 'probe-port', protocol: 'TCP' }],
    readinessProbe: toProbe(template.probes.ready, 3, 1),
    resources: { requests: template.requests },
    startupProbe: toProbe(template.probes.start, 24, 10),
    volumeMounts: (isEtcd ? mounts : sortedMounts).map((mount) => ({
      mountPath: mount.mountPath ?? mount.hostPath,
      name: mount.name,
      readOnly: mount.readOnly || undefined,
    })),
  };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      annotations: template.annotations,
      labels: { component: name, tier: 'control-plane' },
      name,
      namespace: 'kube-system',
    },
    spec: {
      containers: [container],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: sortedMounts.map((mount) => ({
        hostPath: { path: mount.hostPath, type: mount.pathType },
        name: mount.name,
      })),
    },
    status: {},
  };
  return formatYaml(pod, UNFOLDED_STYLE).replaceAll(PKI_DIR, () => settings.certificatesDir);
}
