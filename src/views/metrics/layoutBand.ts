/**
 * Lays out the Users band, a strip along the timeline that shows the requests of an application's
 * users. Each time interval has a bar, whose red part is the fraction of requests that failed.
 */

import { sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Lang } from '../../i18n/text';
import { SECOND } from '../../sim/base/kernel/time';
import type { ChartsView, FailedRequest } from '../../sim/kube/contract/chartsView';
import { area } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { buildRect, pathData } from '../../viz/kit/paths';
import type { Mark, MarkPart } from '../../viz/marks';
import { chartTexts, formatCount } from './chartTexts';

const MIN_BAR_PITCH = 7;
/** The minimum height of a bar's red part, so that one failure among thousands is visible. */
const MIN_FAILED_HEIGHT = 4;
export const FUTURE_OPACITY = 0.3;
const BAR_GAP = 2;

export interface BandBar {
  /** The start of the bar's interval. All times in this file are in microseconds. */
  readonly from: number;
  readonly to: number;
  readonly served: number;
  readonly failed: number;
  /** The failed request that a click on the bar selects, or null if there is none. */
  readonly failure: FailedRequest | null;
}

interface BandInput {
  readonly bars: readonly BandBar[];
  /** The bars of a run that is shown for comparison. Its failure rate is drawn as a dashed line. */
  readonly otherBars: readonly BandBar[];
  readonly from: number;
  readonly to: number;
  readonly cursor: number;
  /**
   * If true, bars after `cursor` (the current time) are drawn faded. If false, they are omitted.
   */
  readonly showsFuture: boolean;
  readonly width: number;
  readonly height: number;
  readonly lang: Lang;
}

/** Joins samples into bars that are wide enough to see, on an axis of `duration` microseconds. */
export function listBars({ times, users }: ChartsView, duration: number, width: number): BandBar[] {
  const [firstTime = 0, secondTime = 0] = times;
  const sampleInterval = Math.max(1, secondTime - firstTime);
  const minBarDuration = (MIN_BAR_PITCH * duration) / Math.max(1, width);
  const samplesPerBar = Math.max(1, Math.ceil(minBarDuration / sampleInterval));
  const bars: BandBar[] = [];
  // Each sample counts the requests since the previous sample, so sample 0 only provides the start
  // time of the first bar.
  for (let start = 1; start < times.length; start += samplesPerBar) {
    const end = Math.min(start + samplesPerBar, times.length);
    bars.push({
      from: times[start - 1] ?? 0,
      to: times[end - 1] ?? 0,
      served: sum(users.served.slice(start, end)),
      failed: sum(users.failed.slice(start, end)),
      failure: users.failures.slice(start, end).find((failure) => failure !== null) ?? null,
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
  // Without `showsFuture`, a bar appears only once the cursor has passed its end. Showing it
  // earlier would reveal requests that have not happened yet.
  const isPast = (bar: BandBar) => (input.showsFuture ? bar.from < cursor : bar.to <= cursor);
  const isShown = (bar: BandBar) =>
    bar.to > from && bar.from < to && (input.showsFuture || isPast(bar));
  const baseline = createKitMark('axis', { id: 'baseline' }, 'muted', area(0, height, width, 0), {
    parts: [{ path: pathData`M0 -0.5h${width}`, stroke: 'rule', strokeWidth: 1 }],
  });
  const bars = input.bars.filter(isShown).map((bar): Mark => {
    const pitch = toX(bar.to) - toX(bar.from);
    const barWidth = Math.max(1, pitch - BAR_GAP);
    const failedHeight = getFailedHeight(bar);
    const parts: MarkPart[] = [
      { path: buildRect(area(0, 0, barWidth, height - failedHeight)), fill: 'tint' },
      { path: buildRect(area(0, height - failedHeight, barWidth, failedHeight)), fill: 'fail' },
    ];
    const failedCount = formatCount(bar.failed);
    const totalCount = formatCount(bar.served + bar.failed);
    const target = bar.failure && {
      entity: `event/${bar.failure.event}`,
      label: texts.bar(formatSeconds(bar.from), formatSeconds(bar.to), failedCount, totalCount),
    };
    const bounds = area(toX(bar.from), 0, pitch, height);
    return {
      ...createKitMark('bar', { id: `bar ${bar.from}`, ...target }, 'w0', bounds, { parts }),
      state: bar.failed > 0 ? 'failed' : 'served',
      ...(!isPast(bar) && { opacity: FUTURE_OPACITY }),
    };
  });
  // The compared run is drawn as a line at the height of its bars' red parts, with gaps where that
  // run had no requests.
  const segments = input.otherBars.filter(isShown).map((bar, i, shownBars) => {
    const y = Math.min(height - 1, Math.max(1, height - getFailedHeight(bar)));
    const continuesLine = shownBars[i - 1]?.to === bar.from;
    // In SVG, `L` joins this segment to the previous one, and `M` leaves a gap.
    return (continuesLine ? 'L' : 'M') + pathData`${toX(bar.from)} ${y}H${toX(bar.to)}`;
  });
  if (segments.length === 0) return [baseline, ...bars];
  const path = segments.join('');
  const dashed = createKitMark('series', { id: 'other' }, 'ink', area(0, 0, width, height), {
    parts: [
      { path, stroke: 'card', strokeWidth: 3 },
      { path, stroke: 'ink', strokeWidth: 1.5, dash: '4 3' },
    ],
  });
  return [baseline, ...bars, dashed];
}

export function formatSeconds(micros: number): string {
  return `${Math.round(micros / SECOND)} s`;
}
