/** The kubelet's files: those of its Debian package, and those that kubeadm writes. */

import type { FileTree } from '../../shell/types';
import {
  formatKubeconfig,
  KUBERNETES_DIR,
  PKI_DIR,
  toFile,
  toKeyPairFiles,
} from '../pki/certificateFiles';
import {
  type Certificate,
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../pki/certificates';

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
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

export const KUBELET_PACKAGE_FILES: FileTree = {
  [`${KUBERNETES_DIR}/manifests`]: { kind: 'directory' },
  '/etc/default/kubelet': toFile('KUBELET_EXTRA_ARGS=\n', 0o644),
  '/usr/lib/systemd/system/kubelet.service': toFile(UNIT, 0o644),
  '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf': toFile(DROP_IN, 0o644),
};

/** What a node gains by joining a cluster. */
export function createKubeletFiles(
  nodeName: string,
  server: string,
  authority: Certificate,
  now: number,
): FileTree {
  const commonName = `system:node:${nodeName}`;
  const certificate = issueCertificate(
    { commonName, organizations: ['system:nodes'], usages: ['clientAuth'] },
    authority,
    now,
  );
  const kubeconfig = formatKubeconfig(server, authority, commonName, [
    `client-certificate: ${CLIENT_CERTIFICATE_PATH}`,
    `client-key: ${CLIENT_CERTIFICATE_PATH}`,
  ]);
  // The kubelet signs its serving certificate with a CA of its own (client-go util/cert).
  const stamp = Math.floor(now / 1_000_000);
  const ownAuthority = issueCertificate({ commonName: `${nodeName}-ca@${stamp}` }, null, now);
  const serving = issueCertificate(
    { commonName: `${nodeName}@${stamp}`, names: [nodeName], usages: ['serverAuth'] },
    ownAuthority,
    now,
  );
  return {
    ...toKeyPairFiles('/var/lib/kubelet/pki/kubelet', serving),
    [`${KUBERNETES_DIR}/kubelet.conf`]: toFile(kubeconfig),
    [`${PKI_DIR}/ca.crt`]: toFile(formatCertificate(authority), 0o644),
    [KUBELET_CONFIG_PATH]: toFile(KUBELET_CONFIG, 0o644),
    '/var/lib/kubelet/kubeadm-flags.env': toFile('KUBELET_KUBEADM_ARGS=""\n', 0o644),
    [CLIENT_CERTIFICATE_PATH]: toFile(
      formatCertificate(certificate) + formatPrivateKey(certificate.keyId),
    ),
  };
}
