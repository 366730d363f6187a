/**
 * Generated names and UIDs. Saved commands contain them, so these functions must return the same
 * values in every later engine.
 *
 * A name follows from the seed, the resource, the namespace, the prefix and the number of earlier
 * objects with that prefix, so a saved `kubectl delete pod web-…` finds its pod whatever else has
 * happened in the run. An object counts once it is sent to etcd, and all servers share the counts
 * across restarts. UIDs are counted likewise, and determine token volumes, Service addresses and
 * node ports.
 */

import { randomInteger, randomUint32 } from '../../base/kernel/random';

/** No vowels, and no digits that look like vowels (apimachinery pkg/util/rand). */
const NAME_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
const SUFFIX_CHARS = 5;
/** A name has at most 63 characters (apiserver storage/names/generate.go). */
export const MAX_PREFIX_CHARS = 58;

/**
 * Returns the name of the object that is stored after `ordinal` others with the same `generateName`.
 * `resource` is the plural without a group, and `namespace` is '' for a cluster-scoped kind.
 */
export function generateName(
  seed: number,
  resource: string,
  namespace: string,
  prefix: string,
  ordinal: number,
): string {
  const base = prefix.slice(0, MAX_PREFIX_CHARS);
  return base + generateSuffix(seed, `name/${resource}/${namespace}/${base}`, ordinal);
}

export function generateSuffix(seed: number, stream: string, ordinal: number): string {
  const range = { min: 0, max: NAME_ALPHABET.length - 1 };
  let suffix = '';
  for (let i = 0; i < SUFFIX_CHARS; i += 1)
    suffix += NAME_ALPHABET[randomInteger(seed, stream, ordinal * SUFFIX_CHARS + i, range)];
  return suffix;
}

/** For an object that its client names, `series` is `resource/namespace/name`. */
export function generateUid(seed: number, series: string, ordinal: number): string {
  let hex = '';
  for (let i = 0; i < 4; i += 1) {
    // A stream is known by a hash of 32 bits, so one stream alone would let two UIDs collide.
    const word = randomUint32(seed, `uid${i}/${series}`, ordinal);
    // Two halves, because formatting a number above 2³¹ is slow.
    hex += formatHex16(word >>> 16) + formatHex16(word & 0xffff);
  }
  // A version 4 UUID with the variant bits of RFC 9562.
  const variant = (8 + (Number.parseInt(hex.charAt(16), 16) % 4)).toString(16);
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `4${hex.slice(13, 16)}`,
    variant + hex.slice(17, 20),
    hex.slice(20),
  ].join('-');
}

function formatHex16(value: number): string {
  return value.toString(16).padStart(4, '0');
}
