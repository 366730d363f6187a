/** The paths that exist on a node, and the type check of a hostPath volume (pkg/volume/hostpath). */

import { memoizeByText } from '../../base/kernel/memoize';
import type { Pod } from '../../kube/api/types';

type FileType = 'directory' | 'file' | 'socket file' | 'character device' | 'block device';

export interface HostPathSource {
  readonly path: string;
  readonly type?: string;
}

/** What a Debian host with containerd and kubeadm has. Parent directories are implied. */
const STANDARD_PATHS: Readonly<Record<FileType, string>> = {
  directory: `/bin /boot /dev/shm /etc/cni/net.d /etc/kubernetes/manifests /etc/ssl/certs /home
    /lib/modules /media /mnt /opt/cni/bin /proc/sys /root /run/systemd /sbin /srv /sys/fs/bpf
    /sys/fs/cgroup /sys/kernel/debug /tmp /usr/bin /usr/lib/modules /usr/local/bin /usr/sbin
    /usr/share/ca-certificates /usr/share/zoneinfo /usr/src /var/lib/containerd
    /var/lib/kubelet/device-plugins /var/lib/kubelet/plugins /var/lib/kubelet/plugins_registry
    /var/lib/kubelet/pods /var/log/containers /var/log/journal /var/log/pods /var/tmp`,
  file: `/etc/containerd/config.toml /etc/group /etc/hostname /etc/hosts /etc/kubernetes/kubelet.conf
    /etc/kubernetes/pki/ca.crt /etc/localtime /etc/machine-id /etc/os-release /etc/passwd
    /etc/resolv.conf /etc/ssl/certs/ca-certificates.crt /proc/cpuinfo /proc/meminfo
    /run/xtables.lock /var/lib/kubelet/config.yaml`,
  'socket file': '/run/containerd/containerd.sock',
  'character device':
    '/dev/fuse /dev/kmsg /dev/net/tun /dev/null /dev/random /dev/urandom /dev/zero',
  'block device': '/dev/sda /dev/sda1',
};
const STANDARD_FILES = Object.entries(STANDARD_PATHS).flatMap(([type, paths]) =>
  paths.split(/\s+/).map((path) => [path, type as FileType] as const),
);

const REQUIRED_TYPES: Readonly<Record<string, FileType>> = {
  Directory: 'directory',
  DirectoryOrCreate: 'directory',
  File: 'file',
  FileOrCreate: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

/**
 * The root becomes ''. `/var/run` is a link to `/run`. The cache saves 0.7 % of the playground's
 * start.
 */
const normalizePath = memoizeByText((path): string => {
  const segments = path.split('/').filter((segment) => segment !== '' && segment !== '.');
  return segments
    .map((segment) => `/${segment}`)
    .join('')
    .replace(/^\/var\/run(?=\/|$)/, '/run');
});

function inferFileType(path: string): FileType {
  if (path.endsWith('/')) return 'directory';
  if (path.endsWith('.sock')) return 'socket file';
  if (/^\/dev\/(sd|vd|xvd|nvme|loop|disk\/|mapper\/)/.test(path)) return 'block device';
  return path.startsWith('/dev/') ? 'character device' : 'file';
}

/** Returns null if the path does not exist. */
export function findFileType(path: string, extraPaths: readonly string[]): FileType | null {
  const wanted = normalizePath(path);
  const extraFiles = extraPaths.map((item) => [normalizePath(item), inferFileType(item)] as const);
  for (const [known, type] of [...STANDARD_FILES, ...extraFiles]) {
    if (known === wanted) return type;
    if (known.startsWith(`${wanted}/`)) return 'directory';
  }
  return null;
}

/**
 * Checks a volume against the standard paths and `extraPaths`, in which a directory ends with a
 * slash. Returns the mount error, or the path that the mount creates, or neither.
 */
export function checkHostPath(
  { path, type = '' }: HostPathSource,
  extraPaths: readonly string[],
): { readonly error?: string; readonly created?: string } {
  const required = REQUIRED_TYPES[type];
  if (required === undefined) return {};
  const found = findFileType(path, extraPaths);
  if (found === required) return {};
  if (found !== null || !type.endsWith('OrCreate'))
    return { error: `hostPath type check failed: ${path} is not a ${required}` };
  const created = normalizePath(path);
  const parents = [...created.matchAll(/\//g)].map(({ index }) => created.slice(0, index));
  const blocker = parents.find(
    (parent) => (findFileType(parent, extraPaths) ?? 'directory') !== 'directory',
  );
  if (required === 'directory')
    return blocker ? { error: `mkdir ${blocker}: not a directory` } : { created: `${created}/` };
  if (blocker) return { error: `open ${path}: not a directory` };
  return findFileType(parents.at(-1) ?? '', extraPaths) === null
    ? { error: `open ${path}: no such file or directory` }
    : { created };
}

export function getHostPaths({ spec }: Pick<Pod, 'spec'>): HostPathSource[] {
  const volumes: readonly { readonly name?: string; readonly hostPath?: HostPathSource }[] =
    spec.volumes ?? [];
  return volumes.flatMap(({ hostPath }) => hostPath ?? []);
}
