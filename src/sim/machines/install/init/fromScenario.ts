/** Describes a scenario's cluster to kubeadm, so that its settings end up in the files. */

import { formatYaml } from '../../../base/text/yamlWriter';
import type { ControlPlaneSpec } from '../../../kube/config/machineSpec';
import type { ClusterSpec, KubeSpec } from '../../../kube/config/spec';
import { API_SERVER_PORT, listControlPlaneNodes } from '../../../kube/config/topology';
import { getDefaultSnapshotCount, getEtcdRelease } from '../../../kube/etcd-api/release';
import { getParent } from '../../../nodes/shell/files';
import { toFile } from '../pki/certificateFiles';
import type { HostPathMount, KubeadmCluster } from '../types';
import { DEFAULT_CONFIGURATION, POD_SUBNET } from './clusterConfiguration';
import { getDefaultFlags } from './manifests';

/** `removable` are the flags that a scenario has unless it takes them away. */
function findExtraArgs(
  name: 'kube-apiserver' | 'kube-controller-manager',
  flags: Readonly<Record<string, string>>,
  removable: readonly string[],
) {
  const defaults = getDefaultFlags(name);
  const all = { ...Object.fromEntries(removable.map((flag) => [flag, null])), ...flags };
  return Object.fromEntries(
    Object.entries(all).filter(
      // A managed cluster has another address and a smaller default range for Services.
      ([flag, value]) =>
        value !== defaults[flag] && flag !== 'advertise-address' && value !== '10.96.0.0/16',
    ),
  );
}

/** An input is mounted as a file, and an output by its directory. */
function mountFile(name: string, path: string, readOnly: boolean): HostPathMount {
  const hostPath = readOnly ? path : getParent(path);
  return {
    name,
    hostPath,
    mountPath: hostPath,
    readOnly,
    pathType: readOnly ? 'File' : 'DirectoryOrCreate',
  };
}

/** `node` selects the API server whose flags are used; the default is the first. */
export function toKubeadmCluster(
  { etcd }: ClusterSpec,
  kube: KubeSpec,
  controlPlane: ControlPlaneSpec,
  node = '',
): KubeadmCluster {
  const controlPlaneNodes = listControlPlaneNodes(controlPlane);
  const { machines } = kube.apiserver;
  const server = machines[controlPlaneNodes.findIndex(({ name }) => name === node)] ?? machines[0];
  const flags: Readonly<Record<string, string>> = server?.flags ?? {};
  const policy = server?.audit && {
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    ...server.audit,
  };
  const inputs = Object.entries({
    'token-auth-file': server?.tokens,
    'audit-policy-file': policy && formatYaml(policy),
  }).flatMap(([flag, text]) => (text && flags[flag] ? [{ flag, path: flags[flag], text }] : []));
  const logPath = flags['audit-log-path'];
  const externalEtcd = controlPlane.externalEtcd.map(({ address }) => `https://${address}:2379`);
  return {
    ...DEFAULT_CONFIGURATION,
    version: kube.release,
    podSubnet: POD_SUBNET,
    ...(etcd.release && { etcdVersion: etcd.release }),
    ...(externalEtcd.length > 0 && { externalEtcd }),
    createdAt: kube.epoch - controlPlane.age,
    rotatedAt: kube.epoch,
    controlPlaneEndpoint:
      controlPlaneNodes.length > 1 ? `${controlPlane.endpoint}:${API_SERVER_PORT}` : '',
    controlPlaneNodes,
    extraArgs: {
      ...(etcd.snapshotCount !== getDefaultSnapshotCount(getEtcdRelease(etcd)) && {
        etcd: { 'snapshot-count': String(etcd.snapshotCount) },
      }),
      'kube-apiserver': findExtraArgs('kube-apiserver', flags, [
        'allow-privileged',
        'authorization-mode',
        'enable-admission-plugins',
      ]),
      'kube-controller-manager': findExtraArgs('kube-controller-manager', kube.controllers.line, [
        'controllers',
        'use-service-account-credentials',
      ]),
    },
    extraVolumes: {
      'kube-apiserver': [
        ...inputs.map(({ flag, path }) => mountFile(flag, path, true)),
        ...(logPath?.startsWith('/') ? [mountFile('audit-log', logPath, false)] : []),
      ],
    },
    extraFiles: Object.fromEntries(inputs.map(({ path, text }) => [path, toFile(text)])),
  };
}
