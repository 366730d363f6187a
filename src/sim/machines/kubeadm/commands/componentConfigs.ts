/** The configurations that `kubeadm init` writes for the kubelet and kube-proxy (app/componentconfigs). */

import { applyMergePatch } from '../../../base/kernel/json';
import { readYaml } from '../../../base/text/yamlReader';
import { formatYaml } from '../../../base/text/yamlWriter';
import { getProxyConfig } from '../../install/init/addonConfig';
import { getServiceAddress, POD_SUBNET } from '../../install/init/clusterConfiguration';
import { KUBELET_CONFIG } from '../../install/init/kubeletFiles';
import { PKI_DIR } from '../../install/pki/certificateFiles';
import type { ClusterConfiguration } from '../../install/types';
import type { ConfigFile } from './configFile';

interface ComponentSettings {
  readonly config: ClusterConfiguration;
  readonly file: ConfigFile;
}

/** The cluster's DNS has the tenth address of the Service range. */
export const getDnsAddress = (config: ClusterConfiguration): string =>
  getServiceAddress(config, 10);

/** Merges `overrides`, a document of the `--config` file, into kubeadm's default YAML `text`. */
function applyOverrides(text: string, overrides: object | undefined): string {
  if (overrides === undefined) return text;
  const defaults: unknown = Object(readYaml(text)).value;
  return formatYaml(applyMergePatch(defaults, overrides));
}

export function formatKubeletConfig({ config, file }: ComponentSettings): string {
  const text = KUBELET_CONFIG.replace('10.96.0.10', getDnsAddress(config))
    .replace('cluster.local', config.dnsDomain)
    .replace(PKI_DIR, () => config.certificatesDir);
  return applyOverrides(text, file.KubeletConfiguration);
}

/**
 * Returns kube-proxy's configuration. The template's default pod CIDR is replaced with the
 * configured CIDR, or with an empty string if none is configured.
 */
export function formatProxyConfig({ config, file }: ComponentSettings): string {
  const text = getProxyConfig(config.version).replace(POD_SUBNET, config.podSubnet || '""');
  return applyOverrides(text, file.KubeProxyConfiguration);
}
