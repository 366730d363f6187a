/** The rules for a machine's host name. */

/** The file in which a simulated node stores its host name. Linux exposes it at the same path. */
export const HOST_NAME_PATH = '/proc/sys/kernel/hostname';

/** Linux's HOST_NAME_MAX. */
const MAX_HOST_NAME_CHARS = 64;
/** Letters, digits and inner hyphens. */
const LABEL = /^[a-z\d]([a-z\d-]*[a-z\d])?$/i;

export function isHostName(name: string): boolean {
  return name.length <= MAX_HOST_NAME_CHARS && name.split('.').every((label) => LABEL.test(label));
}
