/** The files that Debian and the containerd package install on a simulated host. */

import type { FileTree } from '../../kube/component-base/files';
import { HOST_DNS_ADDRESS } from '../../nodes/host/resolverConfig';
import { HOST_NAME_PATH } from '../../nodes/shell/hostName';

export const DEBIAN = {
  description: 'Debian GNU/Linux 13 (trixie)',
  release: '13',
  codename: 'trixie',
};

export const CONTAINERD_CONFIG_PATH = '/etc/containerd/config.toml';
export const CRICTL_CONFIG_PATH = '/etc/crictl.yaml';

export const DEFAULT_CONTAINERD_CONFIG = `# Orrery shows only the settings that guides change.
version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images'.pinned_images]
    sandbox = 'registry.k8s.io/pause:3.10'

  [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
    runtime_type = 'io.containerd.runc.v2'

    [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
      SystemdCgroup = false
`;

/** The default configuration with `SystemdCgroup = true`, to match the kubelet's cgroup driver. */
export const CONTAINERD_CONFIG = DEFAULT_CONTAINERD_CONFIG.replace('false', 'true');

const CONTAINERD_UNIT = `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io

[Service]
ExecStart=/usr/bin/containerd
KillMode=process
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

const FOLDERS =
  `/etc/apt/keyrings /etc/apt/sources.list.d /etc/modules-load.d /etc/sysctl.d /etc/systemd/system
  /etc/ssl/certs /mnt /opt /root /srv /usr/local/bin /usr/local/sbin /usr/share/keyrings /var/lib
  /var/log /var/tmp`.split(/\s+/);

export const toFiles = (texts: Readonly<Record<string, string>>): FileTree =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, { kind: 'file', text }]));

/**
 * The files that the nodes of a managed cluster share with other hosts. A bare machine starts
 * without crictl's configuration (bareMachine.ts).
 */
export const COMMON_FILES = toFiles({
  [CRICTL_CONFIG_PATH]: 'runtime-endpoint: unix:///run/containerd/containerd.sock\n',
  '/etc/resolv.conf': `nameserver ${HOST_DNS_ADDRESS}\n`,
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
  '/etc/os-release': `PRETTY_NAME="${DEBIAN.description}"\nNAME="Debian GNU/Linux"\nID=debian\nVERSION_ID="${DEBIAN.release}"\nVERSION_CODENAME=${DEBIAN.codename}\n`,
  '/etc/passwd':
    'root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n',
});

/** Debian's defaults for the settings that guides change. */
const SSHD_CONFIG = `# Orrery shows only the settings that guides change.
#Port 22
#PermitRootLogin prohibit-password
#PubkeyAuthentication yes
#PasswordAuthentication yes
`;

/** The files that containerd's package installs besides the binary. */
export const CONTAINERD_FILES: FileTree = {
  '/etc/containerd': { kind: 'directory' },
  ...toFiles({
    [CONTAINERD_CONFIG_PATH]: CONTAINERD_CONFIG,
    '/usr/lib/systemd/system/containerd.service': CONTAINERD_UNIT,
  }),
};

/**
 * Returns the files of the base Debian system. `/etc/hosts` gets one entry for each of `machines`.
 */
export function createSystemFiles(
  name: string,
  machines: readonly { readonly name: string; readonly address: string }[],
): FileTree {
  const hosts = [{ name: 'localhost', address: '127.0.0.1' }, ...machines];
  return {
    ...Object.fromEntries(FOLDERS.map((path) => [path, { kind: 'directory' }])),
    '/tmp': { kind: 'directory', mode: 0o1777 },
    ...COMMON_FILES,
    ...toFiles({
      '/etc/hostname': `${name}\n`,
      [HOST_NAME_PATH]: `${name}\n`,
      '/etc/hosts': hosts.map((host) => `${host.address}\t${host.name}\n`).join(''),
      '/etc/ssh/sshd_config': SSHD_CONFIG,
    }),
  };
}
