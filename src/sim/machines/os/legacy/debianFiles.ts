/** Before engine 20, a machine started with fewer files, and before engine 18 with fewer still. */

import { type CommandOrigin, hasCorrection } from '../../../base/kernel/corrections';
import type { FileTree } from '../../../kube/component-base/files';

/**
 * The paths that each correction added. For example, a
 * saved `mkdir /etc/containerd` would fail now that the folder exists. The programs in /usr/bin,
 * /etc/resolv.conf and the host name in /proc stay, because today's tools need them.
 */
const ADDED_PATHS = [
  [
    'machineFiles',
    /^\/etc\/(containerd|modules-load\.d|sysctl\.d|systemd\/system\/multi-user\.target\.wants.*)$/,
  ],
  [
    'debianFiles',
    /^\/(etc\/apt\/sources\.list\.d|etc\/ssh\/sshd_config|opt\/cni\/bin\/.*|usr\/local\/sbin|var\/lib)$/,
  ],
] as const;

export function toLegacyDisk(files: FileTree, start: CommandOrigin): FileTree {
  const patterns = ADDED_PATHS.flatMap(([name, paths]) =>
    hasCorrection(start, name) ? [] : paths,
  );
  return Object.fromEntries(
    Object.entries(files).filter(([path]) => !patterns.some((pattern) => pattern.test(path))),
  );
}
