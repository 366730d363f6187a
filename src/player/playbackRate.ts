/**
 * Playback speed and the timeline's axis, both of which compress idle time between visible events.
 * The functions are pure and take wall time as a parameter, so playback can stop and start
 * anywhere. Times are virtual microseconds and may be fractional; callers round down before
 * requesting a frame.
 */

/** Simulated seconds per real second. `events` plays as slowly as needed to see every event. */
export type PlaybackRate = number | 'events';

export const PLAYBACK_RATES = ['events', 0.1, 0.25, 0.5, 1, 2, 5, 10, 25, 100] as const;

const MICROS_PER_SECOND = 1e6;

interface AdvanceOptions {
  readonly at: number;
  readonly wallSeconds: number;
  readonly rate: number;
  /** Times of the visible events, ascending. */
  readonly visibleTimes: readonly number[];
  /** Shorten idle time. */
  readonly compress: boolean;
  readonly end: number;
}

/** Returns the cursor's time after `wallSeconds` of playback from `at`. */
export function advanceTime({
  at,
  wallSeconds,
  rate,
  visibleTimes,
  compress,
  end,
}: AdvanceOptions): number {
  if (!(wallSeconds > 0) || at >= end) return Math.min(at, end);
  if (!compress) return Math.min(at + wallSeconds * rate * MICROS_PER_SECOND, end);
  let now = at;
  let remaining = wallSeconds;
  // The next visible event ends the gap that contains the cursor.
  let next = countUpTo(visibleTimes, now);
  while (now < end) {
    const from = visibleTimes[next - 1] ?? Math.min(0, now);
    const to = Math.min(visibleTimes[next] ?? end, end);
    const speed = (to - from) / getGapWallSeconds((to - from) / MICROS_PER_SECOND, rate);
    const needed = (to - now) / speed;
    if (remaining < needed) return Math.min(now + remaining * speed, to);
    remaining -= needed;
    now = to;
    while ((visibleTimes[next] ?? Infinity) <= now) next += 1;
  }
  return end;
}

/**
 * Returns the wall seconds for a gap of `gap` simulated seconds. Long gaps grow only
 * logarithmically.
 */
export function getGapWallSeconds(gap: number, rate: number): number {
  return Math.min(gap / rate, 0.35 + 0.25 * Math.log10(1 + gap));
}

/**
 * Returns the next faster (1) or slower (-1) rate. A rate between two steps moves to the adjacent
 * one.
 */
export function getNextRate(rate: PlaybackRate, direction: 1 | -1): PlaybackRate {
  const steps = direction === 1 ? PLAYBACK_RATES : [...PLAYBACK_RATES].reverse();
  const isBeyond = (step: PlaybackRate) =>
    (getRateSpeed(step) - getRateSpeed(rate)) * direction > 0;
  return steps.find(isBeyond) ?? steps.at(-1) ?? rate;
}

/** The sort key of a rate. Event by event is the slowest. */
export function getRateSpeed(rate: PlaybackRate): number {
  return rate === 'events' ? 0 : rate;
}

export interface TimeAxis {
  readonly start: number;
  readonly end: number;
  /** The time ranges that the axis folds, in ascending order. */
  readonly breaks: readonly AxisBreak[];
  /** Returns pixels from the left edge, from 0 to `width`. Times outside the axis are clamped. */
  toX(at: number, width: number): number;
  toTime(x: number, width: number): number;
}
interface AxisBreak {
  readonly from: number;
  readonly to: number;
}

/** The width of a fold, unless all folds together would take more than two fifths of the axis. */
const BREAK_PIXELS = 26;
const MAX_BREAKS = 6;
/** Shorter gaps are not folded: they are easy to read, and playback barely shortens them. */
export const MIN_FOLDED_GAP_MICROS = 1 * MICROS_PER_SECOND;
/** A gap is folded only if it takes more than this fraction of the axis. */
const MIN_FOLDED_FRACTION = 1 / 8;
/** Nothing is folded unless at least this much time remains. */
const MIN_UNFOLDED_MICROS = 0.1 * MICROS_PER_SECOND;
/** Fraction of the remaining time that stays on each side of a fold, as padding around events. */
const FOLD_MARGIN_FRACTION = 0.08;

/** Creates an axis that folds the longest gaps between visible events. */
export function createCompressedAxis(
  visibleTimes: readonly number[],
  start: number,
  end: number,
): TimeAxis {
  return createPiecewiseAxis(start, end, findFolds(visibleTimes, start, end));
}

export function createLinearAxis(start: number, end: number): TimeAxis {
  return createPiecewiseAxis(start, end, []);
}

function findFolds(
  visibleTimes: readonly number[],
  start: number,
  end: number,
): readonly AxisBreak[] {
  const inside = visibleTimes.filter((time) => time > start && time < end);
  const bounds = [start, ...inside, end];
  const gaps = bounds.slice(1).map((to, index) => ({ from: bounds[index] ?? start, to }));
  const byLength = gaps.sort((a, b) => b.to - b.from - (a.to - a.from));
  let unfolded = end - start;
  const longGaps: AxisBreak[] = [];
  for (const gap of byLength.slice(0, MAX_BREAKS)) {
    const length = gap.to - gap.from;
    if (length <= MIN_FOLDED_GAP_MICROS || length <= unfolded * MIN_FOLDED_FRACTION) break;
    longGaps.push(gap);
    unfolded -= length;
  }
  if (unfolded < MIN_UNFOLDED_MICROS) return [];
  const folds = longGaps.map((gap) => {
    const margin = Math.min(unfolded * FOLD_MARGIN_FRACTION, (gap.to - gap.from) / 4);
    return { from: gap.from + margin, to: gap.to - margin };
  });
  return folds.sort((a, b) => a.from - b.from);
}

interface Segment {
  readonly from: number;
  readonly to: number;
  readonly isBreak: boolean;
  /** The unfolded time and the number of folds to the left of this segment. */
  readonly unfoldedBefore: number;
  readonly breaksBefore: number;
}

function createPiecewiseAxis(start: number, end: number, breaks: readonly AxisBreak[]): TimeAxis {
  const segments: Segment[] = [];
  let at = start;
  let unfolded = 0;
  breaks.forEach((fold, index) => {
    const before = { from: at, to: fold.from, isBreak: false };
    segments.push({ ...before, unfoldedBefore: unfolded, breaksBefore: index });
    unfolded += fold.from - at;
    segments.push({ ...fold, isBreak: true, unfoldedBefore: unfolded, breaksBefore: index });
    at = fold.to;
  });
  segments.push({
    from: at,
    to: end,
    isBreak: false,
    unfoldedBefore: unfolded,
    breaksBefore: breaks.length,
  });
  unfolded += end - at;

  const scale = (width: number) => {
    const fold = Math.min(BREAK_PIXELS, (width * 0.4) / Math.max(1, breaks.length));
    return { fold, perMicro: unfolded > 0 ? (width - fold * breaks.length) / unfolded : 0 };
  };
  const getSegmentExtent = (segment: Segment, width: number) => {
    const { fold, perMicro } = scale(width);
    const left = segment.unfoldedBefore * perMicro + segment.breaksBefore * fold;
    return { left, size: segment.isBreak ? fold : (segment.to - segment.from) * perMicro };
  };

  return {
    start,
    end,
    breaks,
    toX(time, width) {
      const clamped = Math.min(Math.max(time, start), end);
      const segment = segments.find(({ to }) => clamped <= to) ?? segments.at(-1);
      if (segment === undefined || segment.to === segment.from) return 0;
      const { left, size } = getSegmentExtent(segment, width);
      return left + ((clamped - segment.from) / (segment.to - segment.from)) * size;
    },
    toTime(x, width) {
      const clamped = Math.min(Math.max(x, 0), width);
      for (const segment of segments) {
        const { left, size } = getSegmentExtent(segment, width);
        if (size === 0 || (clamped > left + size && segment.to !== end)) continue;
        const fraction = Math.min(1, Math.max(0, (clamped - left) / size));
        return segment.from + fraction * (segment.to - segment.from);
      }
      return start;
    },
  };
}

/** How many of the ascending times are at or before `at`. */
function countUpTo(times: readonly number[], at: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((times[middle] ?? Infinity) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

const TIME_LAPSE_SECONDS = 4;

/**
 * Returns the cursor's time after `wallSeconds` of a time-lapse. It starts slowly, where the effects
 * of a command are, and speeds up. It never takes longer than the time that it shows.
 */
export function advanceTimeLapse(
  { from, until }: { readonly from: number; readonly until: number },
  at: number,
  wallSeconds: number,
): number {
  const span = Math.max(1, until - from);
  const duration = Math.min(TIME_LAPSE_SECONDS, span / MICROS_PER_SECOND);
  const progress = Math.sqrt(Math.max(0, at - from) / span) + wallSeconds / duration;
  return Math.min(until, Math.ceil(from + span * progress ** 2));
}
