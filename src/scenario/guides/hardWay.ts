/**
 * Recognizes Kelsey Hightower's course Kubernetes the Hard Way when a user opens a copy as a guide,
 * and provides its `machines.txt`. The course itself is not bundled.
 */

export const HARD_WAY_URL = 'https://github.com/kelseyhightower/kubernetes-the-hard-way';

/** The course's list of machines, with the addresses of the `bare-machines` cluster. */
export const MACHINES_FILE = `10.0.0.11 server.kubernetes.local server
10.0.0.21 node-0.kubernetes.local node-0 10.200.0.0/24
10.0.0.22 node-1.kubernetes.local node-1 10.200.1.0/24`;

const TELLTALE_WORDS = ['cd kubernetes-the-hard-way', 'machines.txt', 'jumpbox', 'node-0'];

/** Recognizes the course by its commands, so that a renamed folder or a translation counts too. */
export function isHardWay(partTexts: readonly string[]): boolean {
  return TELLTALE_WORDS.every((word) => partTexts.some((text) => text.includes(word)));
}
