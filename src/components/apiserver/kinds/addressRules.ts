import type { NameRule } from './metadataRules';

/** Addresses, networks and names of ports (apimachinery util/validation, ip.go). */

/** An address as 32 or 128 binary digits, so that a network is a prefix of its addresses; '' = it is none. */
export function bitsOf(address: string): string {
  if (!address.includes(':')) {
    const parts = address.split('.');
    const isOne =
      parts.length === 4 && parts.every((one) => /^\d+$/.test(one) && Number(one) < 256);
    return isOne ? parts.map((one) => Number(one).toString(2).padStart(8, '0')).join('') : '';
  }
  const [head = '', tail, more] = address
    .split('::')
    .map((half) => (half === '' ? '' : half.split(':').map(groupBits).join('')));
  const bits = tail === undefined ? head : `${head}0`.padEnd(128 - tail.length, '0') + tail;
  return more === undefined && /^[01]{128}$/.test(bits) ? bits : '';
}

function groupBits(group: string): string {
  return /^[\da-f]{1,4}$/i.test(group)
    ? Number.parseInt(group, 16).toString(2).padStart(16, '0')
    : bitsOf(group) || '?';
}

/** What the addresses of `10.0.0.0/8` begin with, behind their length; '' = it is no network. */
export function networkOf(cidr: string): string {
  const [, address = '', size] = /^(.*)\/(\d+)$/.exec(cidr) ?? [];
  const bits = bitsOf(address);
  return bits !== '' && Number(size) <= bits.length
    ? `${bits.length}:${bits.slice(0, Number(size))}`
    : '';
}

export const ipAddress: NameRule = (text) =>
  bitsOf(text) === '' ? ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'] : [];

export const network: NameRule = (text) =>
  networkOf(text) === '' ? ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'] : [];

const LOCAL = {
  loopback: ['127.0.0.0/8', '::1/128'],
  'link-local': ['169.254.0.0/16', 'fe80::/10'],
  'link-local multicast': ['224.0.0.0/24', 'ff02::/10'],
};

/** One that means the same machine from everywhere (ValidateEndpointIP). */
export const reachable: NameRule = (text) => {
  const bits = bitsOf(text);
  if (bits === '') return ['must be a valid IP address'];
  if (!bits.includes('1')) return [`may not be unspecified (${text})`];
  return Object.entries(LOCAL)
    .filter(([, ranges]) =>
      ranges.some((one) => `${bits.length}:${bits}`.startsWith(networkOf(one))),
    )
    .map(([name, ranges]) => `may not be in the ${name} range (${ranges.join(', ')})`);
};

const NO_PORT_NAME = [
  [/.{16}/, 'must be no more than 15 characters'],
  [/^$|[^-a-z0-9]/, 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'],
  [/^[^a-z]*$/, 'must contain at least one letter (a-z)'],
  [/--/, 'must not contain consecutive hyphens'],
  [/^-|-$/, 'must not begin or end with a hyphen'],
] as const;

export const portName: NameRule = (name) =>
  NO_PORT_NAME.filter(([form]) => form.test(name)).map(([, why]) => why);
