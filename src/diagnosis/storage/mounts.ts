import type { Pod } from '../../sim/kube/api/types';

/**
 * Finds a path that a static pod's flag names and its machine has, but that lies outside the pod's
 * volumes. `files` are the paths of the machine's files.
 */
export function findUnmountedPath(
  pod: Pod,
  files: readonly string[],
  isRelevant: (flag: string, path: string) => boolean,
): string | undefined {
  const { command = [], args = [], volumeMounts = [] } = pod.spec.containers[0] ?? {};
  for (const word of [...command, ...args]) {
    const [, flag = '', path] = /^--([\w-]+)=(\/.*)/.exec(word) ?? [];
    if (path === undefined || !isRelevant(flag, path)) continue;
    const isOnMachine = files.some((file) => isWithin(file, path));
    if (isOnMachine && !volumeMounts.some(({ mountPath }) => isWithin(path, mountPath)))
      return path;
  }
  return undefined;
}

function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(folder.replace(/\/?$/, '/'));
}
