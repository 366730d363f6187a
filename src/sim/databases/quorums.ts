/** A Monte Carlo model of partial quorums, without a simulated network. */

import { assert, unreachable } from '../base/kernel/assert';
import { bisect } from '../base/kernel/lists';
import { randomFraction, randomInteger } from '../base/kernel/random';

/** Number of replicas of a key, and the number of responses that a read and a write need. */
export interface QuorumSize {
  readonly replicas: number;
  readonly read: number;
  readonly write: number;
}

/**
 * Delay distribution of one of the four messages of a quorum operation, in milliseconds as in the
 * paper.
 */
export type LegDistribution =
  | { readonly kind: 'constant'; readonly ms: number }
  /** Rate `lambda` per millisecond; the mean is 1 / lambda. */
  | { readonly kind: 'exponential'; readonly lambda: number }
  /** Smallest value `xm`; the smaller `alpha`, the heavier the tail. */
  | { readonly kind: 'pareto'; readonly xm: number; readonly alpha: number }
  /** Shares that sum to 1. */
  | {
      readonly kind: 'mix';
      readonly parts: readonly { readonly share: number; readonly leg: LegDistribution }[];
    };

/** Turns a uniform number in [0, 1) into a duration in milliseconds. */
type LegSampler = (fraction: number) => number;

/** The inverse of a leg's distribution function, prepared once because it runs millions of times. */
export function createLegSampler(leg: LegDistribution): LegSampler {
  switch (leg.kind) {
    case 'constant':
      return () => leg.ms;
    case 'exponential':
      return (fraction) => -Math.log(1 - fraction) / leg.lambda;
    case 'pareto': {
      const power = -1 / leg.alpha;
      return (fraction) => leg.xm * (1 - fraction) ** power;
    }
    case 'mix':
      return createMixSampler(leg.parts);
    default:
      return unreachable(leg);
  }
}

// The fraction's position within a share is itself uniform, so one random number picks both the
// part and its value.
function createMixSampler(
  parts: readonly { readonly share: number; readonly leg: LegDistribution }[],
): LegSampler {
  const prepared = parts.map(({ share, leg }) => ({ share, sample: createLegSampler(leg) }));
  const last = prepared.at(-1);
  assert(last !== undefined, 'a mix has parts');
  return (fraction) => {
    let rest = fraction;
    for (const { share, sample } of prepared) {
      if (rest < share) return sample(rest / share);
      rest -= share;
    }
    // Reached only through rounding, since the shares sum to 1.
    return last.sample(0);
  };
}

/**
 * Staleness of partial quorums by Monte Carlo: Bailis, Venkataraman, Franklin, Hellerstein, Stoica,
 * "Probabilistically Bounded Staleness for Practical Partial Quorums" (VLDB 2012), the WARS model.
 * Durations in milliseconds.
 */
export interface PbsSetting extends QuorumSize {
  /**
   * Delays of the write request (W), its acknowledgment (A), the read request (R) and its response
   * (S).
   */
  readonly legs: {
    readonly W: LegDistribution;
    readonly A: LegDistribution;
    readonly R: LegDistribution;
    readonly S: LegDistribution;
  };
  /**
   * One-way delay added to each message to a remote replica. The writer and the reader are each
   * next to one uniformly chosen replica. Null if all replicas are equally near.
   */
  readonly wanOneWay: number | null;
}

/** One value per trial, sorted ascending so that queries are binary searches. */
interface PbsSample {
  /** Time from sending a write to its commit. */
  readonly writes: ArrayLike<number>;
  /** Time from sending a read to its response. */
  readonly reads: ArrayLike<number>;
  /**
   * Minimum wait after the commit for a read to see the write; negative if an even earlier read
   * would.
   */
  readonly waits: ArrayLike<number>;
}

/**
 * Simulates `trials` writes, each followed by a read. A seed gives the same delays for every quorum
 * size, so moving a slider shows the effect of the quorum and not of randomness.
 */
export function samplePbs(setting: PbsSetting, seed: number, trials: number): PbsSample {
  const { replicas, read, write } = setting;
  assert(1 <= read && read <= replicas, 'a read quorum fits the replicas');
  assert(1 <= write && write <= replicas, 'a write quorum fits the replicas');
  const writes = new Float64Array(trials);
  const reads = new Float64Array(trials);
  const waits = new Float64Array(trials);
  const samplers = createDelaySamplers(setting, seed);
  // Reused in every trial, because millions of short arrays would cost more than the sampling.
  const acked = new Float64Array(replicas);
  const answered = new Float64Array(replicas);
  const order = new Uint8Array(replicas);
  for (let n = 0; n < trials; n += 1) {
    const writer = pickRegion('writer', setting, seed, n);
    const reader = pickRegion('reader', setting, seed, n);
    const writeDelays = samplers.W(n, writer);
    const readDelays = samplers.R(n, reader);
    addInto(acked, writeDelays, samplers.A(n, writer));
    addInto(answered, readDelays, samplers.S(n, reader));
    sortReplicasByTime(order, acked);
    const committed = getAt(acked, getAt(order, write - 1));
    sortReplicasByTime(order, answered);
    // A replica that the read uses shows the write iff its W ≤ committed + t + R.
    let wait = Number.POSITIVE_INFINITY;
    for (let i = 0; i < read; i += 1) {
      const used = getAt(order, i);
      wait = Math.min(wait, getAt(writeDelays, used) - committed - getAt(readDelays, used));
    }
    writes[n] = committed;
    reads[n] = getAt(answered, getAt(order, read - 1));
    waits[n] = wait;
  }
  return { writes: writes.sort(), reads: reads.sort(), waits: waits.sort() };
}

/** The share of an ascending list that is at most `limit`: P(consistent at t), or a latency's distribution function. */
export function getFractionAtMost(ascending: ArrayLike<number>, limit: number): number {
  const count = bisect(ascending.length, (i) => (ascending[i] as number) <= limit);
  return count === 0 ? 0 : count / ascending.length;
}

type LegName = keyof PbsSetting['legs'];
/**
 * Returns one leg's delays to all replicas in trial `n`, for a client next to replica `home`. The
 * array is valid until the next call.
 */
type DelaySampler = (n: number, home: number) => Float64Array;

function createDelaySamplers(
  setting: PbsSetting,
  seed: number,
): Readonly<Record<LegName, DelaySampler>> {
  const createSampler = (name: LegName): DelaySampler => {
    const sample = createLegSampler(setting.legs[name]);
    const wanDelay = setting.wanOneWay ?? 0;
    const durations = new Float64Array(setting.replicas);
    // One random stream per replica, so that adding a replica does not change the others' delays.
    const streams = Array.from(durations, (_, i) => `pbs/${name}/${i}`);
    return (n, home) => {
      streams.forEach((stream, i) => {
        durations[i] = sample(randomFraction(seed, stream, n)) + (i === home ? 0 : wanDelay);
      });
      return durations;
    };
  };
  return {
    W: createSampler('W'),
    A: createSampler('A'),
    R: createSampler('R'),
    S: createSampler('S'),
  };
}

function pickRegion(
  role: 'writer' | 'reader',
  setting: PbsSetting,
  seed: number,
  n: number,
): number {
  if (setting.wanOneWay === null) return 0;
  return randomInteger(seed, `pbs/${role}`, n, { min: 0, max: setting.replicas - 1 });
}

function addInto(sums: Float64Array, outbound: Float64Array, back: Float64Array): void {
  for (let i = 0; i < sums.length; i += 1) sums[i] = getAt(outbound, i) + getAt(back, i);
}

/**
 * Fills `order` with the replicas from earliest to latest. Insertion sort is fastest for so few.
 */
function sortReplicasByTime(order: Uint8Array, times: Float64Array): void {
  for (let i = 0; i < order.length; i += 1) {
    let position = i;
    while (position > 0 && getAt(times, getAt(order, position - 1)) > getAt(times, i)) {
      order[position] = getAt(order, position - 1);
      position -= 1;
    }
    order[position] = i;
  }
}

// Every index is below the number of replicas, which the types cannot express.
function getAt(list: ArrayLike<number>, index: number): number {
  return list[index] ?? Number.NaN;
}
