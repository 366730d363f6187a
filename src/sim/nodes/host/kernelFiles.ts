/**
 * Simulates the kernel's modules, parameters, host name and swap areas. This state is stored as
 * files under /proc (proc(5), sysctl.d(5)).
 */

import type { FileChanges, FileEntry, FileTree } from '../../kube/component-base/files';
import { HOST_NAME_PATH } from '../shell/hostName';

export const IP_FORWARD_PATH = '/proc/sys/net/ipv4/ip_forward';
export const MODULES_PATH = '/proc/modules';
export const STATIC_HOST_NAME_PATH = '/etc/hostname';
const SWAPS_PATH = '/proc/swaps';

/** The assumed size of every swap area. */
export const SWAP_BYTES = 2 * 2 ** 30;

/** The modules that can be loaded, with assumed sizes in bytes. */
export const MODULE_SIZES: ReadonlyMap<string, number> = new Map(
  Object.entries({
    overlay: 217_088,
    br_netfilter: 36_864,
    nf_conntrack: 204_800,
    vxlan: 155_648,
    ip_vs: 221_184,
    ip_vs_rr: 12_288,
    ip_vs_wrr: 12_288,
    ip_vs_sh: 12_288,
  }),
);

const DEFAULT_PARAMETERS = {
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '30000',
  'net.ipv4.ip_forward': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'vm.max_map_count': '1048576',
  'vm.overcommit_memory': '0',
  'vm.swappiness': '60',
};
/** These exist only while br_netfilter is loaded. */
export const BRIDGE_PARAMETERS = ['iptables', 'ip6tables'].map(
  (name) => `net.bridge.bridge-nf-call-${name}`,
);

const toFile = (text: string): FileEntry => ({ kind: 'file', text });

/**
 * Returns the file of a sysctl parameter. `net.ipv4.conf.all.forwarding` maps to the file of
 * `net.ipv4.ip_forward`, because the kernel keeps both in one variable.
 */
export function getParameterPath(name: string): string {
  const path = `/proc/sys/${name.replaceAll('.', '/')}`;
  return path === '/proc/sys/net/ipv4/conf/all/forwarding' ? IP_FORWARD_PATH : path;
}

/**
 * Returns the leading number of a value, which is all that the kernel reads. Returns undefined if
 * the kernel would reject the value.
 */
export const parseParameterValue = (value: string): string | undefined =>
  /^\s*(\d+)(\s|$)/.exec(value)?.[1];

/** In ascending priority: a file overrides files of the same name in the earlier folders. */
const CONFIG_FOLDERS = ['/usr/lib', '/usr/local/lib', '/etc'];

/**
 * Returns the `.conf` files in all folders named `folderName`, such as `sysctl.d`, in the order in
 * which they are applied.
 */
function listConfigFiles(files: FileTree, folderName: string): string[] {
  const paths = Object.keys(files).filter((path) => path.endsWith('.conf'));
  const pathsByName = new Map<string, string>();
  for (const folder of CONFIG_FOLDERS.map((parent) => `${parent}/${folderName}/`))
    for (const path of paths)
      if (path.startsWith(folder)) pathsByName.set(path.slice(folder.length), path);
  return [...pathsByName.keys()].sort().flatMap((name) => pathsByName.get(name) ?? []);
}

export const listSysctlFiles = (files: FileTree) => [
  ...listConfigFiles(files, 'sysctl.d'),
  ...('/etc/sysctl.conf' in files ? ['/etc/sysctl.conf'] : []),
];

/** Returns the trimmed lines that are neither empty nor comments. */
export const listSettings = (text = '') =>
  text.split('\n').flatMap((line) => (/^\s*([#;]|$)/.test(line) ? [] : line.trim()));

export const listLoadedModules = (files: FileTree) =>
  listSettings(files[MODULES_PATH]?.text).map((line) => line.replace(/ .*/, ''));

export const readHostName = (files: FileTree): string => files[HOST_NAME_PATH]?.text?.trim() ?? '';

const listColumns = (text?: string): string[][] =>
  listSettings(text).map((line) => line.split(/\s+/));

/** Returns the active swap areas from /proc/swaps, whose first line is a heading. */
export function listSwaps(files: FileTree): string[] {
  return listColumns(files[SWAPS_PATH]?.text)
    .slice(1)
    .map(([name = '']) => name);
}

/**
 * Returns the swap areas in /etc/fstab that a boot or `swapon -a` activates. They are assumed to
 * exist.
 */
export function listFstabSwaps(files: FileTree): string[] {
  return listColumns(files['/etc/fstab']?.text).flatMap(([name = '', , type, options = '']) =>
    type === 'swap' && !options.split(',').includes('noauto') ? name : [],
  );
}

/** Returns the file /proc/swaps with exactly these swap areas active. */
export function withSwaps(names: readonly string[]): FileTree {
  const rows = [...new Set(names)].map(
    (name) => `${name.padEnd(39)} file\t\t${SWAP_BYTES / 1_024}\t\t0\t\t-2\n`,
  );
  return {
    [SWAPS_PATH]: toFile(`Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${rows.join('')}`),
  };
}

/**
 * Returns the changes to /proc for exactly these loaded modules. The bridge parameters are created
 * or removed along with br_netfilter.
 */
export function withModules(files: FileTree, names: readonly string[]): FileChanges {
  const lines = names.map(
    (name) => `${name} ${MODULE_SIZES.get(name)} 0 - Live 0x0000000000000000\n`,
  );
  const bridge = BRIDGE_PARAMETERS.map(getParameterPath).map((path) => [
    path,
    names.includes('br_netfilter') ? (files[path] ?? toFile('1\n')) : null,
  ]);
  return { [MODULES_PATH]: toFile(lines.join('')), ...Object.fromEntries(bridge) };
}

/**
 * Returns the files under /proc after a boot, as configured by /etc/hostname, /etc/fstab,
 * /etc/modules-load.d and /etc/sysctl.d.
 */
export function bootKernel(files: FileTree): FileChanges {
  const read = (paths: readonly string[]) =>
    paths.flatMap((path) => listSettings(files[path]?.text));
  // `overlay` is always added below, because containerd's unit loads that module.
  const listed = read(listConfigFiles(files, 'modules-load.d'));
  const wanted = new Set(['overlay', ...listed.map((name) => name.replaceAll('-', '_'))]);
  const changes: Record<string, FileEntry | null> = {
    [HOST_NAME_PATH]: toFile(`${read([STATIC_HOST_NAME_PATH])[0] ?? 'localhost'}\n`),
    ...withSwaps(listFstabSwaps(files)),
    ...withModules(
      {},
      [...wanted].filter((name) => MODULE_SIZES.has(name)),
    ),
  };
  for (const [name, value] of Object.entries(DEFAULT_PARAMETERS))
    changes[getParameterPath(name)] = toFile(`${value}\n`);
  for (const setting of read(listSysctlFiles(files))) {
    // In sysctl.d, a leading `-` only suppresses errors, so it is stripped.
    const [name = '', text = ''] = setting.replace(/^-/, '').split(/\s*=\s*/);
    const path = getParameterPath(name);
    const value = parseParameterValue(text);
    if (path === HOST_NAME_PATH && text !== '') changes[path] = toFile(`${text}\n`);
    else if (changes[path] && value !== undefined) changes[path] = toFile(`${value}\n`);
  }
  return changes;
}

/** The configuration files that kubeadm's installation guide requires. */
const PREPARATION: FileTree = {
  '/etc/fstab': toFile('/dev/sda1\t/\text4\tdefaults\t0\t1\n'),
  '/etc/modules-load.d/k8s.conf': toFile('overlay\nbr_netfilter\n'),
  '/etc/sysctl.d/k8s.conf': toFile('net.ipv4.ip_forward = 1\n'),
};

/** The configuration and /proc files of a host that was prepared for kubeadm and then booted. */
export const PREPARED_KERNEL_FILES = { ...PREPARATION, ...bootKernel(PREPARATION) } as FileTree;
