/** Seeded random names, numbers and UIDs for the API server. */

import { randomInteger } from '../../kernel/random';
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
  ctx.state = { ...ctx.state, randomCounter: randomCounter + 1 };
  return randomInteger(seed, ctx.self, randomCounter, { min: 0, max: bound - 1 });
}

export function generateUid(ctx: ApiServerContext): string {
  const bits = Array.from({ length: 4 }, () =>
    nextRandomInt(ctx, 2 ** 32)
      .toString(16)
      .padStart(8, '0'),
  );
  const [, a, b, c, d, e, f] = /^(.{8})(.{4}).(.{3})(.)(.{3})(.{12})$/.exec(bits.join('')) ?? [];
  // A version 4 UUID with the variant bits of RFC 9562.
  const variant = (8 + (Number.parseInt(d ?? '0', 16) % 4)).toString(16);
  return `${a}-${b}-4${c}-${variant}${e}-${f}`;
}
