/**
 * The IDs of members and clusters, digit for digit as etcd computes them
 * (server/etcdserver/api/membership: computeMemberID, genID). Names play no part in them.
 */

import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';

const ID_DIGITS = 16;

/** etcd prints an ID without leading zeros. */
function hashToId(bytes: Uint8Array): string {
  return bytesToHex(sha1(bytes)).slice(0, ID_DIGITS).replace(/^0+/, '');
}

/** `salt` is the cluster token for a founding member, and the Unix time for an added one. */
export function computeMemberId(peerUrls: readonly string[], salt: string): string {
  return hashToId(utf8ToBytes(peerUrls.toSorted().join('') + salt));
}

/** A cluster keeps the ID of its founding members, whoever joins or leaves later. */
export function computeClusterId(memberIds: readonly string[]): string {
  const sorted = memberIds.map((id) => id.padStart(ID_DIGITS, '0')).sort();
  return hashToId(hexToBytes(sorted.join('')));
}
