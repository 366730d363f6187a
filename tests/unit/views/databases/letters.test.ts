import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LaneLetters } from '../../../../src/sim/databases/laneView';
import { consistencyTexts } from '../../../../src/views/databases/consistencyTexts';
import {
  formatPercent,
  getLetterRows,
  type LetterChip,
} from '../../../../src/views/databases/laneSummary';
import { AVAILABLE_LANE, ETCD_LANE } from './worlds';

const en = consistencyTexts.en.letters;
const findChip = (letters: LaneLetters, row: 'P' | 'E', letter: LetterChip['letter']) =>
  getLetterRows(letters, en)
    .find((found) => found.letter === row)
    ?.chips.find((found) => found.letter === letter);

const checked = {
  consistent: fc.constantFrom(true, false, 'unknown' as const),
  violations: fc.oneof(fc.constant(0), fc.nat(500)),
  reads: fc.nat(1000),
};
const side = fc
  .record({
    offered: fc.nat(2000),
    part: fc.oneof(fc.constant(1), fc.double({ min: 0.97, max: 1 }), fc.double({ min: 0, max: 1 })),
  })
  .filter(({ part }) => !Number.isNaN(part))
  .map(({ offered, part }) => ({ offered, ok: Math.floor(offered * part) }));
const anyLetters: fc.Arbitrary<LaneLetters> = fc.record({
  partition: fc.option(
    fc.record({
      ...checked,
      available: fc.boolean(),
      sides: fc
        .array(side, { maxLength: 3 })
        .map((sides) => sides.map((counts, i) => ({ ...counts, side: 'ABC'.charAt(i) }))),
    }),
  ),
  healthy: fc.option(
    fc.record({
      ...checked,
      quick: fc.boolean(),
      p50: fc.option(fc.nat(200_000)),
      majorityRoundTrip: fc.nat(200_000),
    }),
  ),
});

describe('a letter chip never contradicts its numbers:', () => {
  test('C is not claimed for a window with a violation or without a verdict', () => {
    fc.assert(
      fc.property(anyLetters, (letters) => {
        for (const [row, part] of [
          ['P', letters.partition],
          ['E', letters.healthy],
        ] as const) {
          const chip = findChip(letters, row, 'C');
          if (part === null) expect(chip).toBeUndefined();
          else if (part.violations > 0) expect(chip?.state).toBe('no');
          else if (part.consistent !== true) expect(chip?.state).not.toBe('yes');
        }
      }),
    );
  });

  test('A is claimed only when every side with requests answered 99 % or more', () => {
    fc.assert(
      fc.property(anyLetters, (letters) => {
        const chip = findChip(letters, 'P', 'A');
        if (letters.partition === null) return;
        const asked = letters.partition.sides.filter(({ offered }) => offered > 0);
        const short = asked.some(({ ok, offered }) => ok / offered < 0.99);
        if (short || asked.length === 0) expect(chip?.state).not.toBe('yes');
        // The evidence printed beside it agrees.
        const percents = [...(chip?.evidence ?? '').matchAll(/([\d.]+)\u00a0%/g)].map(Number);
        if (chip?.state === 'yes')
          for (const percent of percents) expect(percent).not.toBeLessThan(99);
      }),
    );
  });

  test('L is claimed only below half the majority round trip, and the two numbers print differently', () => {
    fc.assert(
      fc.property(anyLetters, (letters) => {
        const chip = findChip(letters, 'E', 'L');
        if (letters.healthy === null) return;
        const { p50, majorityRoundTrip } = letters.healthy;
        if (p50 === null || p50 >= majorityRoundTrip / 2) expect(chip?.state).not.toBe('yes');
        if (p50 !== null && p50 !== majorityRoundTrip / 2) {
          const [own, other] = (chip?.evidence.replace('p50 ', '') ?? '').split(/ [<≥] /);
          expect(own).not.toBe(other);
        }
      }),
    );
  });

  test('every chip has evidence and shows its letter', () => {
    fc.assert(
      fc.property(anyLetters, fc.constantFrom('en' as const, 'ko' as const), (letters, lang) => {
        for (const { chips, placeholder } of getLetterRows(
          letters,
          consistencyTexts[lang].letters,
        )) {
          expect(chips.length === 0).toBe(placeholder !== null);
          for (const { letter, label, evidence, state } of chips) {
            expect(label).toContain(letter);
            expect(label === letter).toBe(state === 'yes');
            if (state !== 'unknown') expect(evidence).toMatch(/\d/);
          }
        }
      }),
    );
  });
});

test('a share near the threshold is truncated, not rounded up to it', () => {
  expect(formatPercent(0.9896)).toBe('98.9\u00a0%');
  expect(formatPercent(0.99)).toBe('99\u00a0%');
  expect(formatPercent(0.9999)).toBe('99.9\u00a0%');
  expect(formatPercent(1)).toBe('100\u00a0%');
  expect(formatPercent(0.001)).toBe('<1\u00a0%');
  expect(formatPercent(0)).toBe('0\u00a0%');
});

test('in the fixture etcd is C and not A, and the other store is A and not C', () => {
  const words = (letters: LaneLetters) =>
    getLetterRows(letters, en).map(({ chips }) =>
      chips.map(({ label, evidence }) => `${label}: ${evidence}`),
    );
  expect(words(ETCD_LANE.letters)[0]).toEqual([
    'C: 0 violations in 149 reads',
    'not A: 100\u00a0% of 300 on A, 0\u00a0% of 200 on B',
  ]);
  expect(words(AVAILABLE_LANE.letters)).toEqual([
    ['not C: 135 violations in 252 reads', 'A: 100\u00a0% of 300 on A, 100\u00a0% of 200 on B'],
    ['C: 0 violations in 248 reads', 'L: p50 0.5\u00a0ms < 1.0\u00a0ms'],
  ]);
});
