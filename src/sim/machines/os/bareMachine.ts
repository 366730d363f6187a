/**
 * Builds the files of a bare machine: a host with a fresh Debian installation, and without
 * Kubernetes or a container runtime.
 */

import type { FileTree } from '../../kube/component-base/files';
import type { MachineSpec } from '../../kube/config/machineSpec';
import { bootKernel } from '../../nodes/host/kernelFiles';
import { CRICTL_CONFIG_PATH, createSystemFiles, toFiles } from './systemFiles';

export const MOTD_PATH = '/etc/motd';

/** The /etc/fstab of a fresh installation, which enables swap. */
const FSTAB = '/dev/sda1\t/\text4\tdefaults\t0\t1\n/swapfile\tnone\tswap\tsw\t0\t0\n';

/**
 * Returns Debian's default /etc/hosts, which maps the host's own name to a loopback address and
 * lists no other hosts.
 */
const formatHostsFile = (name: string): string => `127.0.0.1\tlocalhost
127.0.1.1\t${name}

# The following lines are desirable for IPv6 capable hosts
::1     localhost ip6-localhost ip6-loopback
ff02::1 ip6-allnodes
ff02::2 ip6-allrouters
`;

/**
 * Returns a login message that lists the hosts' addresses, which a user of real hosts would
 * already know.
 */
function formatMotd(machines: readonly MachineSpec[]): string {
  const rows = machines.map(({ name, address }) => `  ${address.padEnd(12)}${name}\n`);
  return `These machines are simulated by Orrery, and root can log in to each:\n${rows.join('')}`;
}

export function createBareFiles(machine: MachineSpec, machines: readonly MachineSpec[]): FileTree {
  const { [CRICTL_CONFIG_PATH]: _, ...debianFiles } = createSystemFiles(machine.name, []);
  const files = {
    ...debianFiles,
    ...toFiles({
      '/etc/fstab': FSTAB,
      '/etc/hosts': formatHostsFile(machine.name),
      ...(machine.isJumpbox && { [MOTD_PATH]: formatMotd(machines) }),
    }),
  };
  const kernelFiles = Object.entries(bootKernel(files)).flatMap(([path, entry]) =>
    entry === null ? [] : [[path, entry] as const],
  );
  return { ...files, ...Object.fromEntries(kernelFiles) };
}
