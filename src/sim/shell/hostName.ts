/** A node keeps its host name where the kernel shows it. */

export const HOST_NAME_PATH = '/proc/sys/kernel/hostname';

export function isHostName(name: string): boolean {
  return (
    name.length <= 64 && name.split('.').every((it) => /^[a-z\d]([a-z\d-]*[a-z\d])?$/i.test(it))
  );
}
