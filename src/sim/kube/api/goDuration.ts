const NANOS_PER_UNIT = new Map(
  Object.entries({
    ns: 1,
    us: 1e3,
    '\u00b5s': 1e3,
    '\u03bcs': 1e3,
    ms: 1e6,
    s: 1e9,
    m: 60e9,
    h: 3_600e9,
  }),
);
/** A Go duration is an int64, about 292 years. */
const MAX_NANOS = 2 ** 63;

/** Parses a duration such as `1h30m` or `.5s` with the errors of Go's time.ParseDuration. */
export function parseGoDurationNanos(text: string): number | Error {
  const fail = (reason: string) => new Error(`time: ${reason} duration ${JSON.stringify(text)}`);
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') return 0;
  if (unsigned === '') return fail('invalid');
  let nanos = 0;
  for (const [part, amount = '', unit = ''] of unsigned.matchAll(/(\d*\.?\d*)([^\d.]*)/g)) {
    if (part === '') break;
    if (!/\d/.test(amount)) return fail('invalid');
    if (unit === '') return fail('missing unit in');
    const unitNanos = NANOS_PER_UNIT.get(unit);
    if (unitNanos === undefined) return fail(`unknown unit ${JSON.stringify(unit)} in`);
    nanos += Math.round(Number(amount) * unitNanos);
    if (nanos > MAX_NANOS) return fail('invalid');
  }
  return text.startsWith('-') ? -nanos : nanos;
}

/** Formats microseconds as Go formats a duration, to the millisecond: `1.1s`, `400ms`, `1m20s`. */
export function formatGoDuration(micros: number): string {
  if (micros === 0) return '0s';
  if (micros < 0) return `-${formatGoDuration(-micros)}`;
  const millis = Math.floor(micros / 1_000);
  if (millis < 1_000) return `${millis}ms`;
  const minutes = Math.floor(millis / 60_000);
  const hours = Math.floor(minutes / 60);
  const seconds = (millis % 60_000) / 1_000;
  return `${hours > 0 ? `${hours}h` : ''}${minutes > 0 ? `${minutes % 60}m` : ''}${seconds}s`;
}
