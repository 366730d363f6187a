/**
 * Playback speed, which compresses idle time between visible events.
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
