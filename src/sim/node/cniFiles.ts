/** The CNI configuration of a machine. */

import type { FileTree } from '../shell/types';

export const CNI_FOLDER = '/etc/cni/net.d';

/** What the agent of the modeled pod network writes as it starts. */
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
  /** '' if the Node's podCIDR decides. */
  readonly podRange: string;
  /** The programs that the runtime calls for each pod, including the one that assigns addresses. */
  readonly plugins: readonly string[];
  /** It is the modeled pod network, which spans machines. Other plugins connect only local pods. */
  readonly isModeled: boolean;
  /** A pod's packets leave with the machine's address. */
  readonly masquerades: boolean;
  /** The plugin turns on the kernel's forwarding whenever it sets up a pod. */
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

/** containerd takes the first file by name. Returns null unless that names a plugin. */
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
