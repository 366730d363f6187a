import { drawInteger } from '../../../kernel/draw';
import type { ServerTurn } from './etcd';

/** Letters without vowels and without digits that look like some (apimachinery pkg/util/rand). */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
/** Names have 63 characters at most, five of them by chance (apiserver storage/names/generate.go). */
const LONGEST_BASE = 58;

export function drawName(turn: ServerTurn, base: string): string {
  let name = base.slice(0, LONGEST_BASE);
  for (let i = 0; i < 5; i += 1) name += ALPHABET[drawBelow(turn, ALPHABET.length)];
  return name;
}

/** A whole number from 0 on, below a bound. */
export function drawBelow(turn: ServerTurn, below: number): number {
  const { seed, draws } = turn.state;
  turn.state = { ...turn.state, draws: draws + 1 };
  return drawInteger(seed, turn.self, draws, { min: 0, max: below - 1 });
}

export function drawUid(turn: ServerTurn): string {
  const bits = Array.from({ length: 4 }, () =>
    drawBelow(turn, 2 ** 32)
      .toString(16)
      .padStart(8, '0'),
  );
  const [, a, b, c, d, e, f] = /^(.{8})(.{4}).(.{3})(.)(.{3})(.{12})$/.exec(bits.join('')) ?? [];
  // Version 4, and the variant of RFC 9562.
  const variant = (8 + (Number.parseInt(d ?? '0', 16) % 4)).toString(16);
  return `${a}-${b}-4${c}-${variant}${e}-${f}`;
}
