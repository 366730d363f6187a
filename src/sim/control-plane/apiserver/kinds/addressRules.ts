/** Validation of IP addresses, CIDRs and port names (apimachinery util/validation, ip.go). */

import { cidrToPrefix, ipToBits } from '../../../base/network/addressBits';
import type { NameRule } from '../../../kube/api/nameRules';
import { type FieldErrors, validateRange } from './fieldErrors';
import { validateWith } from './metadataRules';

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
