import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { STORE_PRESETS } from '../../../../src/sim/databases/presets';
import { consistencyTexts } from '../../../../src/views/databases/consistencyTexts';
import {
  describeConfiguration,
  formatCheckCounts,
  summarizeCheck,
  summarizeReplicas,
  summarizeSides,
} from '../../../../src/views/databases/laneSummary';
import { AVAILABLE_LANE, createRow, ETCD_LANE, HEALTHY_LANE } from './worlds';

const { en, ko } = consistencyTexts;
/** Gets the verdict with its non-breaking spaces replaced by plain ones. */
const getSentence = (...args: Parameters<typeof summarizeSides>) =>
  summarizeSides(...args).replaceAll('\u00a0', ' ');

describe('the sentence under the table', () => {
  test('is computed from the rows', () => {
    expect(getSentence(ETCD_LANE, en)).toBe('A: 300 of 300 ok. B: 20 of 20 timed out, 0 stale.');
    expect(getSentence(AVAILABLE_LANE, en)).toBe(
      'A: 300 of 300 ok, 58 stale. B: 200 of 200 ok, 77 stale.',
    );
    expect(getSentence(ETCD_LANE, ko)).toBe(
      'A: 300 중 300 성공. B: 20 중 20 시간 초과, 오래된 값 0.',
    );
  });

  test('keeps refused and timed out apart', () => {
    const rows = [
      createRow({ side: 'A', f: 'write', offered: 10, ok: 0, refused: 10 }),
      createRow({ side: 'B', f: 'write', offered: 10, ok: 4, refused: 1, timedOut: 5 }),
      createRow({ side: 'C', f: 'write', offered: 10, sent: 6, ok: 0, refused: 2, timedOut: 3 }),
    ];
    expect(getSentence({ rows }, en)).toBe(
      'A: 10 of 10 rejected, 0 stale. B: 4 of 10 ok, 1 rejected, 5 timed out, 0 stale. C: 0 of 10 ok, 2 rejected, 3 timed out, 1 still open, 0 stale.',
    );
  });

  test('has no side letter without a partition', () => {
    expect(getSentence(HEALTHY_LANE, en)).toBe('489 of 500 ok, 11 rejected, 21 stale.');
    expect(getSentence({ rows: [createRow({ side: '', f: 'read', offered: 0 })] }, en)).toBe(
      'No requests yet.',
    );
  });

  test('mentions ok, refused, timed-out and stale counts exactly when there are any', () => {
    const count = fc.nat(50);
    fc.assert(
      fc.property(count, count, count, count, (ok, refused, timedOut, stale) => {
        const offered = ok + refused + timedOut;
        const words = getSentence(
          { rows: [createRow({ side: 'A', f: 'read', offered, ok, refused, timedOut, stale })] },
          en,
        );
        if (offered === 0) return;
        if (ok > 0) expect(words).toContain(`${ok} of ${offered} ok`);
        if (stale > 0) expect(words).toContain(`${stale} stale`);
        expect(words.includes('rejected')).toBe(refused > 0);
        expect(words.includes('timed out')).toBe(timedOut > 0);
      }),
    );
  });
});

test("the checker's verdict comes with its proof", () => {
  expect(summarizeCheck(ETCD_LANE, en)).toMatchObject({
    sign: '✓',
    verdict: 'linearizable',
    reason: 'one valid order found, 2 calls still open',
  });
  expect(summarizeCheck(AVAILABLE_LANE, en).reason).toBe(
    'r 434 began 19\u00a0ms after w 435 had returned',
  );
  expect(formatCheckCounts(ETCD_LANE, en)).toBe('checked up to 22.000\u00a0s');
  expect(summarizeReplicas(HEALTHY_LANE, en)).toMatchObject({
    isLossy: true,
    lost: '7 of 90 acknowledged writes lost',
  });
});

test('every preset has a configuration summary without missing values', () => {
  for (const { protocol } of STORE_PRESETS) {
    const words = describeConfiguration(protocol, 5);
    expect(words).toMatch(/^[a-z0-9]/);
    expect(words).not.toMatch(/undefined|null|NaN|, ,|, $/);
  }
  expect(describeConfiguration(ETCD_LANE.protocol, 5)).toBe('raft, 5 nodes, linearizable reads');
});
