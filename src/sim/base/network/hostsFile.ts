/** The part of name resolution that needs no name server (getaddrinfo(3), hosts(5)). */

import { formatIpv4 } from './addresses';

export const HOSTS_PATH = '/etc/hosts';

/** Only this much of a hosts file is parsed, to limit the cost of a lookup. */
const MAX_HOSTS_CHARS = 32_768;

export const isAddress = (host: string): boolean => /^\d{1,3}(\.\d{1,3}){3}$/.test(host);

/**
 * Returns the address for `name`, or undefined if a DNS query is needed. The first matching line of
 * the hosts file wins.
 */
export function resolveLocally(hostsFile: string, name: string): string | undefined {
  if (isAddress(name)) return name;
  const wanted = name.toLowerCase();
  const entries = hostsFile
    .slice(0, MAX_HOSTS_CHARS)
    .toLowerCase()
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  const listed = entries.find(
    ([address = '', ...names]) => isAddress(address) && names.includes(wanted),
  );
  const [listedAddress] = listed ?? [];
  const builtIn = wanted === 'localhost' ? '127.0.0.1' : undefined;
  return expandAddress(name) ?? listedAddress ?? builtIn;
}

/** One to three decimal numbers with dots between them. */
const SHORT_ADDRESS_PATTERN = /^(0|[1-9]\d{0,9})(\.(0|[1-9]\d{0,7})){0,2}$/;

const IPV4_BYTES = 4;
const BYTE_VALUES = 256;

/**
 * Expands a short IPv4 address, or returns undefined if `name` is not one. As in inet_aton(3), the
 * last number fills the remaining bytes, so `1.1` is 1.0.0.1.
 */
function expandAddress(name: string): string | undefined {
  if (!SHORT_ADDRESS_PATTERN.test(name)) return undefined;
  const bytes = name.split('.').map(Number);
  const last = bytes.pop() ?? 0;
  const lastLimit = BYTE_VALUES ** (IPV4_BYTES - bytes.length);
  if (bytes.some((byte) => byte >= BYTE_VALUES) || last >= lastLimit) return undefined;
  const getPlaceValue = (index: number) => BYTE_VALUES ** (IPV4_BYTES - 1 - index);
  return formatIpv4(bytes.reduce((sum, byte, i) => sum + byte * getPlaceValue(i), last));
}
