import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  advanceTime,
  getGapWallSeconds,
  getNextRate,
  PLAYBACK_RATES,
} from '../../../src/player/playbackRate';

const SECOND = 1e6;
const times = fc
  .array(fc.integer({ min: 0, max: 400 * SECOND }), { maxLength: 40 })
  .map((list) => [...list].sort((a, b) => a - b));
const rates = fc.constantFrom(...PLAYBACK_RATES.filter((rate) => rate !== 'events'));

const playing = fc.record({
  at: fc.integer({ min: 0, max: 400 * SECOND }),
  wallSeconds: fc.double({ min: 0, max: 60, noNaN: true }),
  rate: rates,
  visibleTimes: times,
  compress: fc.boolean(),
  end: fc.integer({ min: 0, max: 420 * SECOND }),
});

describe('advancing', () => {
  it('grows by wall time times rate when idle time is kept', () => {
    const run = { visibleTimes: [SECOND], compress: false, end: 9 * SECOND };
    expect(advanceTime({ ...run, at: 0, wallSeconds: 2, rate: 0.5 })).toBe(SECOND);
  });

  it('plays a gap in the time that the formula gives it', () => {
    const wallSeconds = 0.35 + 0.25 * Math.log10(1 + 300);
    expect(getGapWallSeconds(300, 1)).toBe(wallSeconds);
    const run = { rate: 1, visibleTimes: [0, 300 * SECOND], compress: true, end: 400 * SECOND };
    expect(advanceTime({ ...run, at: 0, wallSeconds })).toBe(300 * SECOND);
    expect(advanceTime({ ...run, at: 0, wallSeconds: wallSeconds / 2 })).toBeCloseTo(
      150 * SECOND,
      3,
    );
  });

  it('plays short gaps at the normal rate', () => {
    const run = { rate: 1, visibleTimes: [0, 0.1 * SECOND], compress: true, end: SECOND };
    expect(advanceTime({ ...run, at: 0, wallSeconds: 0.05 })).toBeCloseTo(0.05 * SECOND, 3);
  });

  it('arrives at the same place when a wall interval is split into parts', () => {
    fc.assert(
      fc.property(playing, fc.array(fc.double({ min: 0, max: 1, noNaN: true })), (play, cuts) => {
        const marks = [0, ...cuts.sort((a, b) => a - b), 1];
        let at = play.at;
        for (let index = 1; index < marks.length; index += 1) {
          const share = (marks[index] ?? 1) - (marks[index - 1] ?? 0);
          at = advanceTime({ ...play, at, wallSeconds: share * play.wallSeconds });
        }
        expect(Math.abs(at - advanceTime(play))).toBeLessThanOrEqual(1);
      }),
    );
  });

  it('never goes backwards and never passes the end', () => {
    fc.assert(
      fc.property(playing, fc.double({ min: 0, max: 5, noNaN: true }), (play, more) => {
        const at = advanceTime(play);
        expect(at).toBeLessThanOrEqual(play.end);
        expect(at).toBeGreaterThanOrEqual(Math.min(play.at, play.end));
        const later = advanceTime({ ...play, wallSeconds: play.wallSeconds + more });
        expect(later).toBeGreaterThanOrEqual(at);
      }),
    );
  });

  it('is never slower with compression, and lands exactly on every event', () => {
    fc.assert(
      fc.property(times, rates, (visibleTimes, rate) => {
        const end = 420 * SECOND;
        let at = 0;
        for (const time of visibleTimes) {
          const wallSeconds = getGapWallSeconds((time - at) / SECOND, rate);
          const next = advanceTime({ at, wallSeconds, rate, visibleTimes, compress: true, end });
          expect(Math.abs(next - time)).toBeLessThan(1);
          at = time;
        }
      }),
    );
    fc.assert(
      fc.property(playing, (play) => {
        const short = advanceTime({ ...play, compress: true });
        expect(short).toBeGreaterThanOrEqual(advanceTime({ ...play, compress: false }) - 1);
      }),
    );
  });
});

describe('rates', () => {
  it('go up and down the list and stop at its ends', () => {
    expect(PLAYBACK_RATES.map((rate) => getNextRate(rate, 1))).toEqual([
      ...PLAYBACK_RATES.slice(1),
      100,
    ]);
    expect(PLAYBACK_RATES.map((rate) => getNextRate(rate, -1))).toEqual([
      'events',
      ...PLAYBACK_RATES.slice(0, -1),
    ]);
    expect([getNextRate(3, 1), getNextRate(3, -1)]).toEqual([5, 2]);
  });
});
