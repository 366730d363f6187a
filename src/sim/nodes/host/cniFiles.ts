/**
 * Reads a host's CNI configuration from /etc/cni/net.d. The "modeled pod network" is the
 * simulation's simplified substitute for add-ons such as Flannel (unmodeled/modeledAddons.ts).
 */

import type { FileTree } from '../../kube/component-base/files';

export const CNI_FOLDER = '/etc/cni/net.d';

/** The files that the modeled pod network's agent writes when it starts. */
export const AGENT_FILES: FileTree = {
  [`${CNI_FOLDER}/10-pod-network.conflist`]: {
    kind: 'file',
    text: '{ "cniVersion": "1.0.0", "name": "pod-network", "plugins": [{ "type": "orrery" }] }\n',
  },
};

export const CNI_PLUGIN_FOLDER = '/opt/cni/bin';

/** The programs in a release of containernetworking/plugins. */
export const CNI_PLUGINS: readonly string[] =
  `bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ptp
  sbr static tap tuning vlan vrf`.split(/\s+/);

/** The plugin type in the configuration that the modeled pod network's agent writes. */
const MODELED_PLUGIN = 'orrery';

interface NetworkConfig {
  /**
   * The CIDR for pod addresses, or '' if the configuration has none and the Node's podCIDR applies.
   */
  readonly podRange: string;
  /** The programs that the runtime calls for each pod, including the one that assigns addresses. */
  readonly plugins: readonly string[];
  /**
   * True for the modeled pod network, which routes between hosts. Other plugins connect only the
   * pods on one host.
   */
  readonly isModeled: boolean;
  /** Whether the source address of a pod's outgoing packets is replaced with the host's. */
  readonly masquerades: boolean;
  /** Whether the plugin enables `net.ipv4.ip_forward` whenever it sets up a pod. */
  readonly enablesForwarding: boolean;
}

const CONFIG_PATH = /^\/etc\/cni\/net\.d\/[^/]+\.(conf|conflist|json)$/;

/** Returns the JSON without white space, or '' if it is invalid. */
function toCompactJson(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return '';
  }
}

/**
 * Parses the alphabetically first configuration file, as containerd does. Returns null if there is
 * none, or if it is invalid or names no plugin.
 */
export function readNetworkConfig(files: FileTree): NetworkConfig | null {
  const [path = ''] = Object.keys(files)
    .filter((name) => CONFIG_PATH.test(name))
    .sort();
  // A single plugin and a list of plugins nest these fields differently, so the text is searched.
  const json = toCompactJson(files[path]?.text ?? '');
  if (!json.includes('"type":')) return null;
  const types = Array.from(json.matchAll(/"type":"([^"]*)"/g), ([, type = '']) => type);
  const isModeled = types.includes(MODELED_PLUGIN);
  return {
    podRange: /"subnet":"([\d.]+\/\d+)"/.exec(json)?.[1] ?? '',
    plugins: types.filter((type) => type !== MODELED_PLUGIN),
    isModeled,
    masquerades: isModeled || json.includes('"ipMasq":true'),
    enablesForwarding: types.includes('ptp') || /"is(Default)?Gateway":true/.test(json),
  };
}
