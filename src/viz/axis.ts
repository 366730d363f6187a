/**
 * Axis ticks at round values, with their labels. It uses d3-array directly: d3-scale is eight times
 * as large, and the timeline's axis is part of the first paint.
 */

import { range, tickStep, ticks } from 'd3-array';

export interface Tick {
  /** Microseconds on a time axis, or a fraction of 1 on a percent axis. */
  readonly at: number;
  readonly text: string;
}

export const NO_BREAK_SPACE = '\u00a0';

/** Ticks at round times, at least `minSpacing` microseconds apart. The first has the unit. */
export function getTimeTicks(from: number, to: number, minSpacing: number): readonly Tick[] {
  const step = getRoundStep(minSpacing);
  return getMultiples(step, from, to).map((at, i) => ({ at, text: formatTick(at, step, i === 0) }));
}

/** About `steps` ticks from 0 to `end`. The last has the unit. */
export function getUnitTicks(end: number, steps: number, unit: string): readonly Tick[] {
  return ticks(0, end, steps).map((at, i, all) => {
    return { at, text: i === all.length - 1 ? `${at}${NO_BREAK_SPACE}${unit}` : String(at) };
  });
}

/** Ticks for fractions from 0 to 1, labeled in percent. */
export function getPercentTicks(steps: number): readonly Tick[] {
  return getUnitTicks(100, steps, '%').map(({ at, text }) => ({ at: at / 100, text }));
}

/** Returns the smallest value of 1, 2 or 5 times a power of ten that is at least `min`. */
export function getRoundStep(min: number): number {
  // d3 picks the nearest such value, which may be too small.
  const nearest = tickStep(0, min, 1);
  return nearest >= min ? nearest : tickStep(0, 2 * nearest, 1);
}

export function getMultiples(step: number, from: number, to: number): readonly number[] {
  return range(Math.ceil(from / step), Math.floor(to / step) + 1).map((n) => n * step);
}

/** Formats microseconds as seconds, with enough digits to distinguish adjacent ticks. */
export function formatTick(at: number, step: number, hasUnit: boolean): string {
  const digits = Math.max(0, Math.ceil(6 - Math.log10(step) - 1e-9));
  const text = at === 0 ? '0' : (at / 1e6).toFixed(digits);
  return hasUnit ? `${text}${NO_BREAK_SPACE}s` : text;
}

/** `4.106 s` */
export function formatTime(micros: number): string {
  return `${formatSecondsNumber(micros)}${NO_BREAK_SPACE}s`;
}

/** `4.106`. Truncates rather than rounds, so the time shown has always been reached. */
export function formatSecondsNumber(micros: number): string {
  return (Math.floor(micros / 1000) / 1000).toFixed(3);
}
