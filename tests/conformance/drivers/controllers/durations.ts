/** Durations as the controller vectors write them. */

export const SECOND = 1_000_000;

/** Seconds, or a Go duration such as `5ms` or `16m40s`. */
export type Duration = number | string;

const UNITS: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: SECOND,
  m: 60 * SECOND,
  h: 3_600 * SECOND,
};

export function isDuration(text: string): boolean {
  return /^([\d.]+(us|ms|[smh]))+$/.test(text);
}

export function parseMicros(duration: Duration): number {
  if (typeof duration === 'number') return duration * SECOND;
  if (!isDuration(duration)) throw new Error(`${duration} is not a duration`);
  return [...duration.matchAll(/([\d.]+)([a-z]+)/g)].reduce(
    (sum, [, amount, unit = '']) => sum + Math.round(Number(amount) * (UNITS[unit] ?? 0)),
    0,
  );
}

export function formatMicros(micros: number): string {
  return micros > 0 && micros < SECOND ? `${micros / 1_000}ms` : `${micros / SECOND}s`;
}
