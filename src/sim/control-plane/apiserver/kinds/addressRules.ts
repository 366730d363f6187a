/** Validation of IP addresses, CIDRs and port names (apimachinery util/validation, ip.go). */

import type { NameRule } from '../../../kube/api/nameRules';
import { type FieldErrors, validateRange } from './fieldErrors';
import { validateWith } from './metadataRules';

/**
 * Returns an address as 32 or 128 binary digits, so that a network is a string prefix; '' =
 * invalid.
 */
export function ipToBits(address: string): string {
  if (!address.includes(':')) {
    const parts = address.split('.');
    const isValid =
      parts.length === 4 && parts.every((octet) => /^\d+$/.test(octet) && Number(octet) < 256);
    return isValid ? parts.map((octet) => Number(octet).toString(2).padStart(8, '0')).join('') : '';
  }
  const [head = '', tail, extra] = address
    .split('::')
    .map((half) => (half === '' ? '' : half.split(':').map(ipv6GroupToBits).join('')));
  const bits = tail === undefined ? head : `${head}0`.padEnd(128 - tail.length, '0') + tail;
  return extra === undefined && /^[01]{128}$/.test(bits) ? bits : '';
}

function ipv6GroupToBits(group: string): string {
  return /^[\da-f]{1,4}$/i.test(group)
    ? Number.parseInt(group, 16).toString(2).padStart(16, '0')
    : ipToBits(group) || '?';
}

/** Returns a CIDR as `<address length>:<prefix bits>`; '' = invalid. */
export function cidrToPrefix(cidr: string): string {
  const [, address = '', size] = /^(.*)\/(\d+)$/.exec(cidr) ?? [];
  const bits = ipToBits(address);
  return bits !== '' && Number(size) <= bits.length
    ? `${bits.length}:${bits.slice(0, Number(size))}`
    : '';
}

export const checkIpAddress: NameRule = (text) =>
  ipToBits(text) === '' ? ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'] : [];

export const checkCidr: NameRule = (text) =>
  cidrToPrefix(text) === ''
    ? ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)']
    : [];

const LOCAL_RANGES = {
  loopback: ['127.0.0.0/8', '::1/128'],
  'link-local': ['169.254.0.0/16', 'fe80::/10'],
  'link-local multicast': ['224.0.0.0/24', 'ff02::/10'],
};

/** Requires an address that refers to the same host from everywhere (ValidateEndpointIP). */
export const checkEndpointIp: NameRule = (text) => {
  const bits = ipToBits(text);
  if (bits === '') return ['must be a valid IP address'];
  if (!bits.includes('1')) return [`may not be unspecified (${text})`];
  return Object.entries(LOCAL_RANGES)
    .filter(([, ranges]) =>
      ranges.some((range) => `${bits.length}:${bits}`.startsWith(cidrToPrefix(range))),
    )
    .map(([name, ranges]) => `may not be in the ${name} range (${ranges.join(', ')})`);
};

const PORT_NAME_VIOLATIONS = [
  [/.{16}/, 'must be no more than 15 characters'],
  [/^$|[^-a-z0-9]/, 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'],
  [/^[^a-z]*$/, 'must contain at least one letter (a-z)'],
  [/--/, 'must not contain consecutive hyphens'],
  [/^-|-$/, 'must not begin or end with a hyphen'],
] as const;

export const checkPortName: NameRule = (name) =>
  PORT_NAME_VIOLATIONS.filter(([pattern]) => pattern.test(name)).map(([, message]) => message);

export function validatePortNumOrName(
  port: number | string | undefined,
  field: string,
): FieldErrors {
  return typeof port === 'string'
    ? validateWith(field, port, checkPortName)
    : validateRange(field, port, 1, 65_535);
}

/** True unless a list of addresses or CIDRs has at most one of each IP family. */
export function hasRepeatedFamily(addresses: readonly string[]): boolean {
  return new Set(addresses.map((address) => address.includes(':'))).size < addresses.length;
}

/** Warns about an IPv4 CIDR with bits set beyond its prefix (GetWarningsForCIDR). */
export function getCidrWarnings(field: string, cidr: string): string[] {
  const [address = '', size] = cidr.split('/');
  const bits = ipToBits(address);
  if (bits.length !== 32 || !bits.includes('1', Number(size))) return [];
  const octets = bits.slice(0, Number(size)).padEnd(32, '0').match(/.{8}/g) ?? [];
  const network = octets.map((octet) => Number.parseInt(octet, 2)).join('.');
  return [
    `${field}: CIDR value "${cidr}" is ambiguous in this context (should be "${network}/${size}" or "${address}/32"?)`,
  ];
}
