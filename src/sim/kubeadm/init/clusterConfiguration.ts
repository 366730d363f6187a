/** kubeadm's ClusterConfiguration (v1beta4), which the ConfigMap kubeadm-config holds. */

import * as v from 'valibot';
import { formatReleaseVersion, parseVersion } from '../../kube/release';
import { formatYamlError, readYaml } from '../../text/yamlReader';
import { formatYaml } from '../../text/yamlWriter';
import { PKI_DIR } from '../pki/certificateFiles';
import type { ComponentName, KubeadmCluster, ManifestSettings } from '../types';
import { POD_SUBNET, SERVICE_SUBNET } from './manifests';

export function formatClusterConfiguration(cluster: KubeadmCluster): string {
  const getExtras = (name: ComponentName) => {
    const extraArgs = Object.entries(cluster.extraArgs?.[name] ?? {}).flatMap(([flag, value]) =>
      value === null ? [] : { name: flag, value },
    );
    const extraVolumes = cluster.extraVolumes?.[name] ?? [];
    return {
      ...(extraArgs.length > 0 && { extraArgs }),
      ...(extraVolumes.length > 0 && { extraVolumes }),
    };
  };
  return formatYaml({
    apiServer: getExtras('kube-apiserver'),
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    caCertificateValidityPeriod: '87600h0m0s',
    certificateValidityPeriod: '8760h0m0s',
    certificatesDir: PKI_DIR,
    clusterName: 'kubernetes',
    ...(cluster.controlPlaneNodes.length > 1 && {
      controlPlaneEndpoint: `${cluster.endpoint}:6443`,
    }),
    controllerManager: getExtras('kube-controller-manager'),
    etcd: cluster.externalEtcd
      ? { external: { endpoints: cluster.externalEtcd } }
      : { local: { dataDir: '/var/lib/etcd', ...getExtras('etcd') } },
    imageRepository: 'registry.k8s.io',
    kind: 'ClusterConfiguration',
    kubernetesVersion: formatReleaseVersion(cluster.version),
    networking: {
      dnsDomain: 'cluster.local',
      podSubnet: POD_SUBNET,
      serviceSubnet: SERVICE_SUBNET,
    },
    scheduler: getExtras('kube-scheduler'),
  });
}

const mount = v.object({
  name: v.string(),
  hostPath: v.string(),
  mountPath: v.string(),
  readOnly: v.optional(v.boolean(), false),
  pathType: v.optional(v.string(), ''),
});
const componentFields = {
  extraArgs: v.nullish(v.array(v.object({ name: v.string(), value: v.string() })), []),
  extraVolumes: v.nullish(v.array(mount), []),
};
const component = v.nullish(v.object(componentFields), {});
const localEtcd = v.object({
  ...componentFields,
  dataDir: v.optional(v.string(), '/var/lib/etcd'),
});
const schema = v.object({
  kubernetesVersion: v.string(),
  apiServer: component,
  controllerManager: component,
  scheduler: component,
  etcd: v.nullish(
    v.object({
      local: v.nullish(localEtcd, {}),
      external: v.nullish(v.object({ endpoints: v.array(v.string()) })),
    }),
    {},
  ),
});

export type ClusterConfiguration = Omit<ManifestSettings, 'controlPlaneNodes'>;

export function parseClusterConfiguration(text: string): ClusterConfiguration | Error {
  const yaml = readYaml(text);
  if ('error' in yaml) return new Error(formatYamlError(yaml.error, text));
  const result = v.safeParse(schema, yaml.value);
  if (!result.success) {
    const [issue] = result.issues;
    return new Error(`${v.getDotPath(issue) ?? 'ClusterConfiguration'}: ${issue.message}`);
  }
  const { kubernetesVersion, apiServer, controllerManager, scheduler, etcd } = result.output;
  const version = parseVersion(kubernetesVersion);
  if (version === null)
    return new Error(`couldn't parse Kubernetes version "${kubernetesVersion}"`);
  const mapComponents = <T>(read: (fields: typeof scheduler) => T) => ({
    etcd: read(etcd.local),
    'kube-apiserver': read(apiServer),
    'kube-controller-manager': read(controllerManager),
    'kube-scheduler': read(scheduler),
  });
  return {
    version,
    etcdDataDir: etcd.local.dataDir,
    ...(etcd.external && { externalEtcd: etcd.external.endpoints }),
    extraArgs: mapComponents(({ extraArgs }) =>
      Object.fromEntries(extraArgs.map(({ name, value }) => [name, value])),
    ),
    extraVolumes: mapComponents(({ extraVolumes }) => extraVolumes),
  };
}
