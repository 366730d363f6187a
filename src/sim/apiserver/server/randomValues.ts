/** Seeded random names, numbers and UIDs for the API server. */

import { randomInteger } from '../../kernel/random';
import { updateState } from '../../kube/processLifecycle';
import type { ApiServerContext } from './etcdClient';

/** No vowels, and no digits that look like vowels (apimachinery pkg/util/rand). */
const NAME_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
/**
 * A name has at most 63 characters, five of which are random (apiserver storage/names/generate.go).
 */
const MAX_BASE_NAME_CHARS = 58;

export function generateRandomName(ctx: ApiServerContext, base: string): string {
  let name = base.slice(0, MAX_BASE_NAME_CHARS);
  for (let i = 0; i < 5; i += 1) name += NAME_ALPHABET[nextRandomInt(ctx, NAME_ALPHABET.length)];
  return name;
}

/** Returns an integer from 0 to `bound - 1`. */
export function nextRandomInt(ctx: ApiServerContext, bound: number): number {
  const { seed, randomCounter } = ctx.state;
  updateState(ctx, { randomCounter: randomCounter + 1 });
  return randomInteger(seed, ctx.self, randomCounter, { min: 0, max: bound - 1 });
}

export function generateUid(ctx: ApiServerContext): string {
  let hex = '';
  for (let i = 0; i < 4; i += 1) {
    // Two halves, because formatting a number above 2³¹ is slow.
    const word = nextRandomInt(ctx, 2 ** 32);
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
