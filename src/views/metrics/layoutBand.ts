/** The Users band: one bar for each stretch of time, red by the share of its requests that failed. */

import { scaleLinear } from 'd3-scale';
import type { Lang } from '../../i18n/text';
import type { ChartsView, FailedRequest } from '../../sim/inspection/chartsView';
import { area } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { buildRect, pathData } from '../../viz/kit/paths';
import type { Mark, MarkPart } from '../../viz/marks';
import { chartTexts, formatCount } from './chartTexts';

const MIN_BAR_PITCH = 7;
/** A single failure among thousands must still be seen. */
const MIN_FAILED_HEIGHT = 4;
export const FUTURE_OPACITY = 0.3;

export interface BandBar {
  readonly from: number;
  readonly to: number;
  readonly served: number;
  readonly failed: number;
  readonly failure: FailedRequest | null;
}

interface BandInput {
  readonly bars: readonly BandBar[];
  /** Those of a compared run, whose failures are dashed. */
  readonly otherBars: readonly BandBar[];
  readonly from: number;
  readonly to: number;
  readonly cursor: number;
  /** Bars after the cursor are pale instead of absent. */
  readonly showsFuture: boolean;
  readonly width: number;
  readonly height: number;
  readonly lang: Lang;
}

/** Joins samples into bars that are wide enough to see, on an axis of `length` microseconds. */
export function listBars({ times, users }: ChartsView, length: number, width: number): BandBar[] {
  const interval = Math.max(1, (times[1] ?? 0) - (times[0] ?? 0));
  const size = Math.max(1, Math.ceil((MIN_BAR_PITCH * length) / Math.max(1, width) / interval));
  const bars: BandBar[] = [];
  for (let i = 1; i < times.length; i += size) {
    const sum = (counts: readonly number[]) => counts.slice(i, i + size).reduce((a, b) => a + b, 0);
    bars.push({
      from: times[i - 1] ?? 0,
      to: times[Math.min(i + size, times.length) - 1] ?? 0,
      served: sum(users.served),
      failed: sum(users.failed),
      failure: users.failures.slice(i, i + size).find((failure) => failure !== null) ?? null,
    });
  }
  return bars.filter(({ served, failed }) => served + failed > 0);
}

export function layoutBand(input: BandInput): Mark[] {
  const { from, to, cursor, width, height } = input;
  const texts = chartTexts[input.lang];
  const toX = scaleLinear([from, to], [0, width]).clamp(true);
  const getFailedHeight = ({ served, failed }: BandBar) =>
    failed === 0 ? 0 : Math.max(MIN_FAILED_HEIGHT, (height * failed) / (served + failed));
  // A bar holds requests up to its end, so a lesson shows it only then.
  const isPast = (bar: BandBar) => (input.showsFuture ? bar.from < cursor : bar.to <= cursor);
  const isShown = (bar: BandBar) =>
    bar.to > from && bar.from < to && (input.showsFuture || isPast(bar));
  const baseline = createKitMark('axis', { id: 'baseline' }, 'muted', area(0, height, width, 0), {
    parts: [{ path: pathData`M0 -0.5h${width}`, stroke: 'rule', strokeWidth: 1 }],
  });
  const bars = input.bars.filter(isShown).map((bar): Mark => {
    const pitch = toX(bar.to) - toX(bar.from);
    const barWidth = Math.max(1, pitch - 2);
    const red = getFailedHeight(bar);
    const parts: MarkPart[] = [
      { path: buildRect(area(0, 0, barWidth, height - red)), fill: 'tint' },
      { path: buildRect(area(0, height - red, barWidth, red)), fill: 'fail' },
    ];
    const [failed, all] = [formatCount(bar.failed), formatCount(bar.served + bar.failed)];
    const target = bar.failure && {
      entity: `event/${bar.failure.event}`,
      label: texts.bar(formatSeconds(bar.from), formatSeconds(bar.to), failed, all),
    };
    const bounds = area(toX(bar.from), 0, pitch, height);
    return {
      ...createKitMark('bar', { id: `bar ${bar.from}`, ...target }, 'w0', bounds, { parts }),
      state: bar.failed > 0 ? 'failed' : 'served',
      ...(!isPast(bar) && { opacity: FUTURE_OPACITY }),
    };
  });
  const other = input.otherBars.filter(isShown).map((bar, i, all) => {
    const y = Math.min(height - 1, Math.max(1, height - getFailedHeight(bar)));
    const command = all[i - 1]?.to === bar.from ? 'L' : 'M';
    return command + pathData`${toX(bar.from)} ${y}H${toX(bar.to)}`;
  });
  if (other.length === 0) return [baseline, ...bars];
  const path = other.join('');
  const dashed = createKitMark('series', { id: 'other' }, 'ink', area(0, 0, width, height), {
    parts: [
      { path, stroke: 'card', strokeWidth: 3 },
      { path, stroke: 'ink', strokeWidth: 1.5, dash: '4 3' },
    ],
  });
  return [baseline, ...bars, dashed];
}

export function formatSeconds(micros: number): string {
  return `${Math.round(micros / 1e6)} s`;
}
