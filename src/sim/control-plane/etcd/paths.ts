/** Compares the paths of snapshot files and data directories. */

/** Whether two paths are equal after Go's filepath.Clean. */
export function isSamePath(a: string, b: string): boolean {
  return cleanPath(a) === cleanPath(b);
}

/** Whether a path names the data directory in use: none, etcd's default or kubeadm's. */
export function isDefaultDataDir(path: string, member: string): boolean {
  return path === '' || [`${member}.etcd`, '/var/lib/etcd'].includes(cleanPath(path));
}

export function cleanPath(path: string): string {
  const root = path.startsWith('/') ? '/' : '';
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue;
    if (name === '..' && (names.at(-1) ?? '..') !== '..') names.pop();
    else if (name !== '..' || root === '') names.push(name);
  }
  return root + names.join('/');
}
