/** Builds, validates and splits the peer and client URLs of etcd members. */

import type { Announcement, MemberRecord } from '../etcd-api/requests';
import { getControlPlaneAddress, isControlPlaneName } from './topology';

/**
 * Returns the name and URLs that a member has published to its cluster. If there are none, derives
 * defaults from its address and from `slot`, the name of its simulated process.
 */
export function getAnnouncement(slot: string, { announced, address }: MemberRecord): Announcement {
  const toUrl = (port: number) =>
    address ? `https://${address}:${port}` : formatMemberUrl(slot, port);
  return announced ?? { name: slot, peer: toUrl(2380), client: toUrl(2379) };
}

/**
 * Returns etcd's error for the first invalid URL of a comma-separated list, or null
 * (client/pkg/types/urls.go, NewURLs).
 */
export function findUrlError(list: string): string | null {
  for (const url of list.split(',').map((text) => text.trim())) {
    if (/^\d[^/]*:/.test(url))
      return `parse "${url}": first path segment in URL cannot contain colon`;
    const [, address, path] = /^https?:\/\/([^/]*)(.*)/.exec(url) ?? [];
    if (address === undefined) return `URL scheme must be http, https, unix, or unixs: ${url}`;
    if (!/:\d+$/.test(address)) return `URL address does not have the form "host:port": ${url}`;
    if (path !== '') return `URL must not contain a path: ${url}`;
  }
  return null;
}

/** etcd sorts every list of URLs. */
export function splitUrls(list: string): string[] {
  const urls = list.split(',').map((url) => url.trim());
  return urls.filter((url) => url !== '').sort();
}

export function formatMemberUrl(name: string, port: number): string {
  return isControlPlaneName(name)
    ? `https://${getControlPlaneAddress(name)}:${port}`
    : `http://${name}:${port}`;
}
