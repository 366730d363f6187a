/** The kubelet's files: those of its Debian package, and those that kubeadm writes. */

import {
  type Certificate,
  issueCertificate,
  type Subject,
} from '../../../kube/api/pki/certificates';
import type { Version } from '../../../kube/api/release';
import type { FileTree } from '../../../kube/component-base/files';
import { formatKubeconfig, KUBERNETES_DIR, toFile, toKeyPairFiles } from '../pki/certificateFiles';

export const KUBELET_CONF = `${KUBERNETES_DIR}/kubelet.conf`;
export const KUBELET_FLAGS_PATH = '/var/lib/kubelet/kubeadm-flags.env';
export const KUBELET_CONFIG_PATH = '/var/lib/kubelet/config.yaml';
const CLIENT_CERTIFICATE_PATH = '/var/lib/kubelet/pki/kubelet-client-current.pem';

export const KUBELET_CONFIG = `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
  webhook:
    cacheAuthorizedTTL: 0s
    cacheUnauthorizedTTL: 0s
cgroupDriver: systemd
clusterDNS:
- 10.96.0.10
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock
cpuManagerReconcilePeriod: 0s
crashLoopBackOff: {}
evictionPressureTransitionPeriod: 0s
fileCheckFrequency: 0s
healthzBindAddress: 127.0.0.1
healthzPort: 10248
httpCheckFrequency: 0s
imageMaximumGCAge: 0s
imageMinimumGCAge: 0s
kind: KubeletConfiguration
logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
memorySwap: {}
nodeStatusReportFrequency: 0s
nodeStatusUpdateFrequency: 0s
rotateCertificates: true
runtimeRequestTimeout: 0s
shutdownGracePeriod: 0s
shutdownGracePeriodCriticalPods: 0s
staticPodPath: /etc/kubernetes/manifests
streamingConnectionIdleTimeout: 0s
syncFrequency: 0s
volumeStatsAggPeriod: 0s
`;

const UNIT = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const DROP_IN = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=${KUBELET_CONFIG_PATH}"
EnvironmentFile=-${KUBELET_FLAGS_PATH}
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/** By package, the unit files that each installation writes again. */
export const PACKAGE_UNITS: Readonly<Record<string, FileTree>> = {
  kubelet: { '/usr/lib/systemd/system/kubelet.service': toFile(UNIT, 0o644) },
  kubeadm: { '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf': toFile(DROP_IN, 0o644) },
};

/** What a machine has once the three packages of pkgs.k8s.io are installed. */
export const createPackageFiles = ({ minor }: Version): FileTree => ({
  [`${KUBERNETES_DIR}/manifests`]: { kind: 'directory' },
  '/etc/apt/sources.list.d/kubernetes.list': toFile(
    `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb/ /\n`,
    0o644,
  ),
  '/etc/default/kubelet': toFile('KUBELET_EXTRA_ARGS=\n', 0o644),
  ...PACKAGE_UNITS.kubelet,
  ...PACKAGE_UNITS.kubeadm,
});

/** What a cloud's machine image has besides, so that the flag outlives `kubeadm reset`. */
export const CLOUD_IMAGE_FILES: FileTree = {
  '/etc/default/kubelet': toFile('KUBELET_EXTRA_ARGS=--cloud-provider=external\n', 0o644),
};

export const getNodeSubject = (nodeName: string): Subject => ({
  commonName: `system:node:${nodeName}`,
  organizations: ['system:nodes'],
  usages: ['clientAuth'],
});

/** What the phase `kubelet-start` leaves. `flags` have no dashes. */
export function createKubeletSettings(
  nodeName: string,
  configuration: string,
  flags: Readonly<Record<string, string>>,
  now: number,
): FileTree {
  // The kubelet signs its serving certificate with a CA of its own (client-go util/cert).
  const stamp = Math.floor(now / 1_000_000);
  const ownAuthority = issueCertificate({ commonName: `${nodeName}-ca@${stamp}` }, null, now);
  const serving = issueCertificate(
    { commonName: `${nodeName}@${stamp}`, names: [nodeName], usages: ['serverAuth'] },
    ownAuthority,
    now,
  );
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return {
    ...toKeyPairFiles('/var/lib/kubelet/pki/kubelet', serving),
    [KUBELET_CONFIG_PATH]: toFile(configuration, 0o644),
    [KUBELET_FLAGS_PATH]: toFile(`KUBELET_KUBEADM_ARGS="${args.sort().join(' ')}"\n`, 0o644),
  };
}

/** What the TLS bootstrap leaves. `keyPair` is the PEM text of the certificate and its key. */
export function createKubeletCredentials(
  nodeName: string,
  server: string,
  authority: Certificate,
  keyPair: string,
): FileTree {
  const kubeconfig = formatKubeconfig(server, authority, getNodeSubject(nodeName).commonName, [
    `client-certificate: ${CLIENT_CERTIFICATE_PATH}`,
    `client-key: ${CLIENT_CERTIFICATE_PATH}`,
  ]);
  return { [KUBELET_CONF]: toFile(kubeconfig), [CLIENT_CERTIFICATE_PATH]: toFile(keyPair) };
}
