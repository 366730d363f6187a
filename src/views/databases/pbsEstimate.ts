/** Queries, latency presets and chart layout of the quorum explorer. */

import { scaleLinear } from 'd3-scale';
import type { LegDistribution, PbsSetting } from '../../sim/databases/quorums';
import { getPercentTicks, getUnitTicks } from '../../viz/axis';
import { type Area, area } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { buildHatch, buildPolyline } from '../../viz/kit/paths';
import { createPlotMarks } from '../../viz/kit/plot';
import type { MarkPart } from '../../viz/marks';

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

/** A chart of fractions over milliseconds. */
export interface CurveInput {
  readonly width: number;
  readonly height: number;
  readonly times: readonly number[];
  readonly curves: readonly { readonly name: string; readonly shares: readonly number[] }[];
  readonly dots: readonly { readonly wait: number; readonly share: number }[];
  /** True to hatch the chart because its result is guaranteed. */
  readonly shaded: boolean;
  readonly xTitle: string;
}

export function layoutCurve({ width, height, times, curves, dots, shaded, xTitle }: CurveInput) {
  const plot = area(48, 10, width - 60, height - 54);
  const end = times.at(-1) ?? 1;
  const toX = scaleLinear([0, end], [plot.x, plot.x + plot.width]);
  const toY = scaleLinear([plot.y + plot.height, plot.y]);
  const createShape = (id: string, bounds: Area, part: MarkPart) =>
    createKitMark(id === 'hatch' ? id : 'curve', { id }, 'ink', bounds, { parts: [part] });
  const canvas = area(0, 0, width, height);
  const hatch = { path: buildHatch(plot.width, plot.height, 0, 8), stroke: 'rule' } as const;
  const x = { title: xTitle, scale: toX, ticks: getUnitTicks(end, 4, 'ms') };
  const marks = [
    ...(shaded ? [createShape('hatch', plot, hatch)] : []),
    ...createPlotMarks({ x, y: { scale: toY, ticks: getPercentTicks(2) } }, plot),
    ...curves.map(({ name, shares }) =>
      createShape(name, canvas, {
        path: buildPolyline(times.map((ms, i) => ({ x: toX(ms), y: toY(shares[i] ?? 0) }))),
        stroke: 'tone',
        strokeWidth: 2,
        ...(name === 'writes' && { dash: '6 3' }),
      }),
    ),
    ...dots
      .filter(({ wait }) => wait <= end)
      .map(({ wait, share }) =>
        createLabelMark(
          { id: `measured ${wait}`, text: '', icon: 'ring', tone: 'w5', style: 'middle' },
          { x: toX(wait), y: toY(share) },
        ),
      ),
  ];
  return { width, height, marks };
}
