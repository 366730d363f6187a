import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  createLegSampler,
  getFractionAtMost,
  type LegDistribution,
  type PbsSetting,
  samplePbs,
} from '../../../../src/sim/databases/quorums';
import { getAckLatency, getMissProbability } from '../../../support/quorumFormulas';

const constant = (ms: number): LegDistribution => ({ kind: 'constant', ms });
const SLOW_WRITES: PbsSetting['legs'] = {
  W: { kind: 'exponential', lambda: 0.05 },
  A: { kind: 'exponential', lambda: 1 },
  R: { kind: 'exponential', lambda: 1 },
  S: { kind: 'exponential', lambda: 1 },
};
const size = fc.integer({ min: 1, max: 7 }).chain((replicas) =>
  fc.record({
    replicas: fc.constant(replicas),
    read: fc.integer({ min: 1, max: replicas }),
    write: fc.integer({ min: 1, max: replicas }),
  }),
);

describe('formulas', () => {
  test('a read can miss a write exactly when the quorums need not overlap', () => {
    fc.assert(
      fc.property(size, (quorum) => {
        expect(getMissProbability(quorum, 1) > 0).toBe(
          quorum.read + quorum.write <= quorum.replicas,
        );
      }),
    );
  });

  test('latency is infinite when more acknowledgments are needed than there are nodes', () => {
    expect(getAckLatency([1, 2], 4)).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('latency distributions', () => {
  test('a mixture sampled from one random number has the weighted mean of its parts', () => {
    const sample = createLegSampler({
      kind: 'mix',
      parts: [
        { share: 0.75, leg: constant(2) },
        { share: 0.25, leg: { kind: 'exponential', lambda: 0.1 } },
      ],
    });
    const n = 100_000;
    let sum = 0;
    for (let i = 0; i < n; i += 1) sum += sample((i + 0.5) / n);
    expect(sum / n).toBeCloseTo(0.75 * 2 + 0.25 * 10, 2);
  });

  test('a Pareto distribution has the expected minimum and median', () => {
    const sample = createLegSampler({ kind: 'pareto', xm: 3, alpha: 2 });
    expect(sample(0)).toBe(3);
    expect(sample(0.5)).toBeCloseTo(3 * Math.SQRT2, 12);
  });
});

describe('bounded staleness', () => {
  test('overlapping quorums are consistent at once, in every trial', () => {
    fc.assert(
      fc.property(size, fc.nat(), (quorum, seed) => {
        fc.pre(quorum.read + quorum.write > quorum.replicas);
        const sample = samplePbs({ ...quorum, legs: SLOW_WRITES, wanOneWay: null }, seed, 200);
        expect(getFractionAtMost(sample.waits, 0)).toBe(1);
      }),
      { numRuns: 30 },
    );
  });

  test('a larger read quorum never makes a read staler or faster', () => {
    fc.assert(
      fc.property(size, fc.nat(), fc.nat({ max: 100 }), (quorum, seed, t) => {
        fc.pre(quorum.read < quorum.replicas);
        const play = (read: number) =>
          samplePbs({ ...quorum, read, legs: SLOW_WRITES, wanOneWay: null }, seed, 200);
        const few = play(quorum.read);
        const more = play(quorum.read + 1);
        expect(getFractionAtMost(more.waits, t)).toBeGreaterThanOrEqual(
          getFractionAtMost(few.waits, t),
        );
        expect(getFractionAtMost(more.reads, t)).toBeLessThanOrEqual(
          getFractionAtMost(few.reads, t),
        );
        expect(more.writes).toEqual(few.writes);
      }),
      { numRuns: 30 },
    );
  });

  test('constant delays give exact latencies', () => {
    const legs = { W: constant(5), A: constant(1), R: constant(2), S: constant(3) };
    const setting = { replicas: 3, read: 1, write: 1, legs, wanOneWay: null };
    const { writes, reads, waits } = samplePbs(setting, 1, 10);
    expect([writes[0], writes[9]]).toEqual([6, 6]);
    expect([reads[0], reads[9]]).toEqual([5, 5]);
    expect([waits[0], waits[9]]).toEqual([-3, -3]);
  });

  test('a read uses no more than its quorum, also when all answers tie', () => {
    const legs = { W: SLOW_WRITES.W, A: constant(0), R: constant(0), S: constant(0) };
    const setting = { replicas: 3, read: 1, write: 1, legs, wanOneWay: null };
    // The one replica that is read is the first to get the write in a third of the trials.
    const { waits } = samplePbs(setting, 1, 30_000);
    expect(Math.abs(getFractionAtMost(waits, 0) - 1 / 3)).toBeLessThan(0.015);
  });

  test('a reader and a writer in random regions share a region in one of three trials', () => {
    const legs = { W: constant(1), A: constant(1), R: constant(1), S: constant(1) };
    const setting = { replicas: 3, read: 1, write: 1, legs, wanOneWay: 75 };
    const { waits } = samplePbs(setting, 1, 30_000);
    expect(getFractionAtMost(waits, 0)).toBeGreaterThan(0.32);
    expect(getFractionAtMost(waits, 0)).toBeLessThan(0.35);
    // In other regions the write arrives 75 ms later, while the read is served locally.
    expect(getFractionAtMost(waits, 72.9)).toBe(getFractionAtMost(waits, 0));
    expect(getFractionAtMost(waits, 73)).toBe(1);
  });

  test('the same seed gives the same sample, and another seed a different one', () => {
    const setting = { replicas: 3, read: 1, write: 1, legs: SLOW_WRITES, wanOneWay: null };
    expect(samplePbs(setting, 7, 50)).toEqual(samplePbs(setting, 7, 50));
    expect(samplePbs(setting, 7, 50)).not.toEqual(samplePbs(setting, 8, 50));
  });

  test('the cumulative share includes values equal to the limit', () => {
    expect([0, 1, 2, 3, 9].map((limit) => getFractionAtMost([1, 2, 2, 3], limit))).toEqual([
      0, 0.25, 0.75, 1, 1,
    ]);
    expect(getFractionAtMost([], 1)).toBe(0);
  });
});
