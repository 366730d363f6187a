/**
 * IPv4 networks as numbers, for the controller manager's allocation to nodes and a node's
 * allocation to pods.
 */

export interface Ipv4Range {
  readonly first: number;
  readonly size: number;
}

/** Parses a CIDR such as `10.244.0.0/16`; null = invalid. */
export function parseIpv4Cidr(cidr: string): Ipv4Range | null {
  const [, ...parts] = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(cidr)?.map(Number) ?? [];
  const size = 2 ** (32 - (parts.pop() ?? 33));
  if (size < 1 || parts.some((octet) => octet > 255)) return null;
  const address = parts.reduce((sum, octet) => sum * 256 + octet);
  return { first: address - (address % size), size };
}

export function formatIpv4(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.');
}

/** kubeadm gives cluster DNS the tenth address of the default Service range. */
export const CLUSTER_DNS_ADDRESS = '10.96.0.10';
