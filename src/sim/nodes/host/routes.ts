/**
 * Stores the routes that a user has added to a host, and determines whether pods on different hosts
 * can reach each other. Like other kernel state, the routes are kept in a file under /proc, and are
 * lost on a reboot.
 */

import { type Ipv4Range, parseIpv4Cidr } from '../../base/network/addresses';
import type { FileTree } from '../../kube/component-base/files';
import { getHostFiles } from './access';
import { readNetworkConfig } from './cniFiles';
import type { KubeletState } from './kubeletTypes';

const IPV4_ADDRESS_COUNT = 2 ** 32;

export const ROUTES_PATH = '/proc/net/route';

export interface Route {
  readonly range: Ipv4Range;
  readonly gateway: number;
}

export const parseAddress = (text: string): number | undefined =>
  parseIpv4Cidr(`${text}/32`)?.first;

/** Whether `address` is in the range. Returns false if `address` is undefined. */
export const isInRange = ({ first, size }: Ipv4Range, address = -1): boolean =>
  address >= first && address < first + size;

// The file has each address as eight hexadecimal digits, with the lowest byte first.
const swapBytes = (hex: string): string => (hex.match(/../g) ?? []).reverse().join('');
const toField = (address: number): string =>
  swapBytes(address.toString(16).padStart(8, '0')).toUpperCase();
const fromField = (field = ''): number => Number.parseInt(swapBytes(field), 16);

export function formatRoutes(routes: readonly Route[]): string {
  const rows = routes.map(
    ({ range, gateway }) =>
      `eth0\t${toField(range.first)}\t${toField(gateway)}\t0003\t0\t0\t0\t${toField(IPV4_ADDRESS_COUNT - range.size)}\n`,
  );
  return `Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\n${rows.join('')}`;
}

/** Captures the destination, the gateway and the mask. */
const ROUTE_ROW = /^eth0\t(\w{8})\t(\w{8})\t.*\t(\w{8})$/gm;

export function listRoutes(files: FileTree): Route[] {
  const rows = (files[ROUTES_PATH]?.text ?? '').matchAll(ROUTE_ROW);
  return [...rows].map(([, first, gateway, mask]) => ({
    range: { first: fromField(first), size: IPV4_ADDRESS_COUNT - fromField(mask) },
    gateway: fromField(gateway),
  }));
}

/**
 * Whether the host `from` delivers packets for `address` to the host `to`. The most specific
 * matching route decides. Without one, both hosts must run the modeled pod network (cniFiles.ts).
 */
export function hasRoute(from: KubeletState, to: KubeletState, address: string): boolean {
  if (from.address === to.address || address === to.address) return true;
  const [route] = listRoutes(getHostFiles(from))
    .filter(({ range }) => isInRange(range, parseAddress(address)))
    .sort((a, b) => a.range.size - b.range.size);
  if (route !== undefined) return route.gateway === parseAddress(to.address);
  return [from, to].every((host) => readNetworkConfig(getHostFiles(host))?.isModeled);
}

/**
 * Whether a packet from the address `client` on the host `from` reaches `address` on the host `to`,
 * and the reply comes back. Routes are checked only on hosts where the user builds the cluster
 * (`wasEmpty`). A preinstalled cluster is always fully routed.
 */
export function isRouted(
  from: KubeletState,
  client: string,
  to: KubeletState,
  address: string,
): boolean {
  if (!from.os?.wasEmpty) return true;
  const source = readNetworkConfig(getHostFiles(from))?.masquerades ? from.address : client;
  return hasRoute(from, to, address) && hasRoute(to, from, source);
}
