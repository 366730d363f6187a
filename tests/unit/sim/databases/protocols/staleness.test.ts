/** Checks how often partial quorums return stale reads. */

import { describe, expect, it } from 'vitest';
import { randomFraction } from '../../../../../src/sim/base/kernel/random';
import type { LatencyModel, NetworkSpec } from '../../../../../src/sim/base/network/types';
import { getPreferenceList } from '../../../../../src/sim/databases/protocols/leaderless/rules';
import type { LeaderlessSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import pbs from '../../../../conformance/vectors/consistency/pbs.json';
import { getMissProbability } from '../../../../support/quorumFormulas';
import { MS, S } from '../cluster';
import { R3W3 } from '../leaderlessCluster';
import { ManualCluster } from '../manualCluster';
import { SEEDS } from './seeds';

type Links = NetworkSpec['links'];

const link = (from: string, to: string, latency: LatencyModel): Links[number] => ({
  from,
  to,
  oneWay: true,
  latency,
});

/**
 * Trials per seed. The tests allow three standard errors of the pooled trials on top of the
 * vectors' tolerance.
 */
const TRIALS = 400;
const getSamplingError = (p: number) => 3 * Math.sqrt((p * (1 - p)) / (TRIALS * SEEDS.length));

/** Returns the hit rate over all seeds' trials, for each point. */
function poolHitRates(getHits: (seed: number) => readonly number[]): number[] {
  const all = SEEDS.map(getHits);
  const sums = (all[0] ?? []).map((_, i) => all.reduce((sum, item) => sum + (item[i] ?? 0), 0));
  return sums.map((sum) => sum / (TRIALS * SEEDS.length));
}

/**
 * For each delay in `after`, counts how many of `trials` reads that start that long after a write's
 * acknowledgment return that write.
 */
function countFreshReads(
  spec: Pick<LeaderlessSpec, 'n' | 'r' | 'w'>,
  legs: Record<'W' | 'A' | 'R' | 'S', () => LatencyModel>,
  { after, trials, seed }: { after: readonly number[]; trials: number; seed: number },
): number[] {
  const nodes = Array.from({ length: spec.n + 2 }, (_, i) => `n${i + 1}`);
  const ring = getPreferenceList(nodes, 'x');
  const [writer = '', reader = ''] = ring.slice(spec.n);
  const links = ring
    .slice(0, spec.n)
    .flatMap((owner) => [
      link(writer, owner, legs.W()),
      link(owner, writer, legs.A()),
      link(reader, owner, legs.R()),
      link(owner, reader, legs.S()),
    ]);
  const calls = new ManualCluster({
    nodes,
    seed,
    // No replica is ever marked down, and only the write's own messages propagate it.
    protocols: { pbs: { ...R3W3, ...spec, hintWindow: 0, detector: 3600 * S } },
    network: { links, reorder: true, raw: true },
  });
  const found = after.map(() => 0);
  let at = S;
  for (let n = 0; n < trials * after.length; n += 1) {
    const value = String(n);
    const written = calls.waitForResponse(calls.send(at, writer, { op: 'put', key: 'x', value }));
    const pointIndex = n % after.length;
    const read = calls.waitForResponse(
      calls.send(written.at + (after[pointIndex] ?? 0), reader, { op: 'get', key: 'x' }),
    );
    if (read.value === value) found[pointIndex] = (found[pointIndex] ?? 0) + 1;
    // Messages still in flight from earlier trials carry older values and have no effect.
    at = read.at + 20 * MS;
  }
  return found;
}

type Shape =
  | { readonly exponential: { readonly lambda: number } }
  | { readonly pareto: { readonly xm: number; readonly alpha: number } }
  | { readonly mix: readonly (Shape & { readonly p: number })[] };

/** Samples one of the vectors' latency distributions, in microseconds. */
function sampleLatency(shape: Shape, fraction: number): number {
  if ('exponential' in shape) return (-Math.log(1 - fraction) / shape.exponential.lambda) * MS;
  if ('pareto' in shape) return shape.pareto.xm * (1 - fraction) ** (-1 / shape.pareto.alpha) * MS;
  let rest = fraction;
  for (const part of shape.mix) {
    if (rest < part.p) return sampleLatency(part, rest / part.p);
    rest -= part.p;
  }
  return 0;
}

/**
 * Returns a factory that builds a new latency trace on each call, so that no two links share random
 * numbers.
 */
function createTraceLatency(name: string, shape: Shape, seed: number): () => LatencyModel {
  let links = 0;
  return () => {
    links += 1;
    const values = Array.from({ length: 3_000 }, (_, n) =>
      Math.round(sampleLatency(shape, randomFraction(seed, `${name}/${links}`, n))),
    );
    return { kind: 'trace', values };
  };
}

describe('partial quorums', () => {
  it.each(['pbs-exp-5-5-R1W1', 'pbs-lnkd-disk-R1W1', 'pbs-lnkd-disk-R2W1'])(
    'are as stale in the simulated store as the Monte Carlo model predicts: %s',
    (id) => {
      const row = pbs.rows.find((item) => item.id === id);
      if (row === undefined) throw new Error(`no row ${id}`);
      // The vectors' README names these shapes.
      const { W, ARS } = row.distribution as { W: Shape; ARS: Shape };
      const points = row.points.slice(0, 2);
      const measured = poolHitRates((seed) => {
        const legs = {
          W: createTraceLatency('W', W, seed),
          A: createTraceLatency('A', ARS, seed),
          R: createTraceLatency('R', ARS, seed),
          S: createTraceLatency('S', ARS, seed),
        };
        const after = points.map(({ tMs }) => tMs * MS);
        return countFreshReads({ n: row.N, r: row.R, w: row.W }, legs, {
          after,
          trials: TRIALS,
          seed,
        });
      });
      points.forEach(({ pConsistent }, i) => {
        const difference = Math.abs((measured[i] ?? 0) - pConsistent);
        expect(difference).toBeLessThan(pbs.tolerance + getSamplingError(pConsistent));
      });
    },
  );

  it('miss a write that has reached only its own quorum with the probability that the quorums are disjoint', () => {
    // Writes propagate slowly, and responses arrive in any order.
    const slow = (): LatencyModel => ({ kind: 'exponential', min: 0, mean: 1_000 * MS });
    const quick = (): LatencyModel => ({ kind: 'exponential', min: 0, mean: 100 });
    const legs = { W: slow, A: quick, R: quick, S: quick };
    const [hit = 0] = poolHitRates((seed) =>
      countFreshReads({ n: 5, r: 2, w: 2 }, legs, { after: [0], trials: TRIALS, seed }),
    );
    const miss = getMissProbability({ replicas: 5, read: 2, write: 2 }, 1);
    expect(Math.abs(1 - hit - miss)).toBeLessThan(0.02 + getSamplingError(miss));
  });
});
