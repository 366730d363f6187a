/** Queries, latency presets and chart layout of the quorum explorer. */

import type { LegDistribution, PbsSetting } from '../../sim/consistency/quorums';
import { getPercentTicks, getUnitTicks } from '../../viz/axis';

/**
 * The explorer's query, which the simulation's Monte Carlo model answers. Times are in
 * milliseconds.
 */
export interface QuorumQuery {
  readonly setting: PbsSetting;
  /** Times after a write's commit. */
  readonly waits: readonly number[];
  readonly latencies: readonly number[];
}

/** Fractions in [0, 1], one per requested time. */
export interface QuorumEstimate {
  /** Probability that a read starting that long after the commit sees the write. */
  readonly consistent: readonly number[];
  /** Fraction of reads, and of writes, that have finished after that long. */
  readonly reads: readonly number[];
  readonly writes: readonly number[];
}

export type EstimateQuorum = (query: QuorumQuery) => Promise<QuorumEstimate>;

/** Measurements from a lane of the run, plotted next to the curve. */
export interface MeasuredStaleness {
  readonly title: string;
  /**
   * Milliseconds after a write returned, and the fraction of reads at that time that were not
   * stale.
   */
  readonly points: readonly { readonly wait: number; readonly share: number }[];
}

export interface Quorum {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** Every read quorum and every write quorum share a replica. */
export function quorumsOverlap({ n, r, w }: Quorum): boolean {
  return r + w > n;
}

/** Limits R and W to the number of replicas. */
export function clampQuorum({ n, r, w }: Quorum): Quorum {
  return { n, r: Math.min(r, n), w: Math.min(w, n) };
}

const SSD: LegDistribution = {
  kind: 'mix',
  parts: [
    { share: 0.9122, leg: { kind: 'pareto', xm: 0.235, alpha: 10 } },
    { share: 0.0878, leg: { kind: 'exponential', lambda: 1.66 } },
  ],
};
const DISK: LegDistribution = {
  kind: 'mix',
  parts: [
    { share: 0.38, leg: { kind: 'pareto', xm: 1.05, alpha: 1.51 } },
    { share: 0.62, leg: { kind: 'exponential', lambda: 0.183 } },
  ],
};
const EXPONENTIAL: LegDistribution = { kind: 'exponential', lambda: 0.2 };

/**
 * Delays of an operation's four messages: the fits to production systems in Bailis et al.,
 * "Probabilistically Bounded Staleness for Practical Partial Quorums" (VLDB 2012), Table 3, and the
 * paper's exponential delays.
 */
export const LEG_PRESETS = {
  ssd: { write: SSD, other: SSD, wanDelayMs: null, maxWaitMs: 5, maxLatencyMs: 5 },
  disk: { write: DISK, other: SSD, wanDelayMs: null, maxWaitMs: 50, maxLatencyMs: 20 },
  exponential: {
    write: EXPONENTIAL,
    other: EXPONENTIAL,
    wanDelayMs: null,
    maxWaitMs: 40,
    maxLatencyMs: 40,
  },
  wan: { write: DISK, other: SSD, wanDelayMs: 75, maxWaitMs: 120, maxLatencyMs: 240 },
} as const satisfies Readonly<Record<string, LegPreset>>;
export type LegName = keyof typeof LEG_PRESETS;

interface LegPreset {
  readonly write: LegDistribution;
  readonly other: LegDistribution;
  /** One-way delay to a remote replica; null if all are equally near. */
  readonly wanDelayMs: number | null;
  /** Upper ends of the wait axis (`reach`) and the latency axis. */
  readonly maxWaitMs: number;
  readonly maxLatencyMs: number;
}

const SAMPLE_STEPS = 60;

export function createQuorumQuery({ n, r, w }: Quorum, name: LegName): QuorumQuery {
  const { write, other, wanDelayMs, maxWaitMs, maxLatencyMs } = LEG_PRESETS[name];
  const getSampleTimes = (end: number) =>
    Array.from({ length: SAMPLE_STEPS + 1 }, (_, i) => (end * i) / SAMPLE_STEPS);
  return {
    setting: {
      replicas: n,
      read: r,
      write: w,
      legs: { W: write, A: other, R: other, S: other },
      wanOneWay: wanDelayMs,
    },
    waits: getSampleTimes(maxWaitMs),
    latencies: getSampleTimes(maxLatencyMs),
  };
}

/** A chart of fractions over milliseconds, in reference units. */
export interface CurveMarks {
  readonly width: number;
  readonly height: number;
  readonly plot: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number;
  };
  /** True to hatch the chart because its result is guaranteed. */
  readonly shaded: boolean;
  readonly xTicks: readonly { readonly at: number; readonly text: string }[];
  readonly yTicks: readonly { readonly at: number; readonly text: string }[];
  readonly curves: readonly CurveMark[];
  readonly dots: readonly { readonly id: string; readonly x: number; readonly y: number }[];
  readonly xTitle: string;
}

interface CurveMark {
  readonly name: string;
  readonly path: string;
}

export interface CurveInput {
  readonly width: number;
  readonly height: number;
  readonly times: readonly number[];
  readonly curves: readonly { readonly name: string; readonly shares: readonly number[] }[];
  readonly dots: readonly { readonly wait: number; readonly share: number }[];
  readonly shaded: boolean;
  readonly xTitle: string;
}

export function layoutCurve(input: CurveInput): CurveMarks {
  const { width, height, times, curves, dots, shaded, xTitle } = input;
  const plot = { left: 46, right: width - 12, top: 10, bottom: height - 40 };
  const end = times.at(-1) ?? 1;
  const toX = (ms: number) => plot.left + ((plot.right - plot.left) * ms) / end;
  const toY = (share: number) => plot.bottom - (plot.bottom - plot.top) * share;
  const buildPath = (shares: readonly number[]) =>
    `M${times.map((ms, i) => `${roundToTenth(toX(ms))} ${roundToTenth(toY(shares[i] ?? 0))}`).join('L')}`;
  return {
    width,
    height,
    plot,
    shaded,
    xTicks: getUnitTicks(end, 4, 'ms').map(({ at, text }) => ({ at: toX(at), text })),
    yTicks: getPercentTicks(2).map(({ at, text }) => ({ at: toY(at), text })),
    curves: curves.map(({ name, shares }) => ({ name, path: buildPath(shares) })),
    dots: dots
      .filter(({ wait }) => wait <= end)
      .map(({ wait, share }) => ({ id: `${wait}`, x: toX(wait), y: toY(share) })),
    xTitle,
  };
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}
