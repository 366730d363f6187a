import ZONES from './timeZones.json' with { type: 'json' };

/**
 * Schedules of CronJobs, read and refused as robfig/cron v3 does it (parser.go, ParseStandard): the API server passes
 * its words on.
 */
export type Schedule =
  | { readonly everySeconds: number }
  | {
      /** The allowed minutes, hours, days of the month, months and days of the week (0 = Sunday). */
      readonly fields: readonly (readonly number[])[];
      /** Both kinds of day are restricted: then one that fits either will do. */
      readonly isEitherDay: boolean;
    };

interface Bounds {
  readonly least: number;
  readonly most: number;
  readonly names?: readonly string[];
}
const FIELDS: readonly Bounds[] = [
  { least: 0, most: 59 },
  { least: 0, most: 23 },
  { least: 1, most: 31 },
  { least: 1, most: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ') },
  { least: 0, most: 6, names: 'sun mon tue wed thu fri sat'.split(' ') },
];

const DESCRIPTORS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/** A text = why it is none. */
export function readSchedule(text: string): Schedule | string {
  if (text === '') return 'empty spec string';
  if (text.startsWith('@every ')) return interval(text.slice('@every '.length));
  const plain = text.startsWith('@') ? DESCRIPTORS[text] : text;
  if (plain === undefined) return `unrecognized descriptor: ${text}`;
  const words = plain.split(/\s+/).filter(Boolean);
  if (words.length !== FIELDS.length)
    return `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;
  const ranges = FIELDS.map((bounds, i) =>
    (words[i] ?? '')
      .split(',')
      .filter(Boolean)
      .map((range) => valuesOf(range, bounds)),
  );
  const wrong = ranges.flat().find((one) => typeof one === 'string');
  return (
    wrong ?? {
      fields: ranges.map((field) => [...new Set(field.flat().map(Number))].sort((a, b) => a - b)),
      isEitherDay: ![words[2], words[4]].some((day) => /(^|,)[*?](\/1)?(,|$)/.test(day ?? '')),
    }
  );
}

function valuesOf(range: string, bounds: Bounds): number[] | string {
  const { least, most } = bounds;
  const [span = '', stride, ...slashes] = range.split('/');
  const [low = '', high, ...hyphens] = /^[*?](-|$)/.test(span)
    ? [`${least}`, `${most}`]
    : span.split('-');
  const first = numberOf(low, bounds);
  if (typeof first === 'string') return first;
  if (hyphens.length > 0) return `too many hyphens: ${range}`;
  // `5/10` runs to the end.
  const last = numberOf(high ?? (stride === undefined ? low : `${most}`), bounds);
  if (typeof last === 'string') return last;
  if (slashes.length > 0) return `too many slashes: ${range}`;
  const step = numberOf(stride ?? '1', { least, most });
  if (typeof step === 'string') return step;
  if (first < least) return `beginning of range (${first}) below minimum (${least}): ${range}`;
  if (last > most) return `end of range (${last}) above maximum (${most}): ${range}`;
  if (first > last) return `beginning of range (${first}) beyond end of range (${last}): ${range}`;
  if (step === 0) return `step of range should be a positive number: ${range}`;
  return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, i) => first + i * step);
}

function numberOf(word: string, { least, names = [] }: Bounds): number | string {
  const named = names.indexOf(word.toLowerCase());
  if (named >= 0) return least + named;
  if (!/^[-+]?\d+$/.test(word))
    return `failed to parse int from ${word}: strconv.Atoi: parsing ${JSON.stringify(word)}: invalid syntax`;
  const value = Number(word);
  return value < 0 ? `negative number (${value}) not allowed: ${word}` : value;
}

const SECONDS = new Map(
  Object.entries({ ns: 1e-9, us: 1e-6, µs: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 }),
);

/** A duration of Go, in whole seconds and at least one. */
function interval(text: string): Schedule | string {
  const wrong = (why: string) =>
    `failed to parse duration @every ${text}: time: ${why} duration "${text}"`;
  if (!/^[-+]?\.?\d/.test(text)) return wrong('invalid');
  let seconds = 0;
  for (const [, amount, unit = ''] of text.matchAll(/(\d+\.?\d*|\.\d+)([^\d.]*)/g)) {
    const size = text === '0' ? 0 : SECONDS.get(unit);
    if (size === undefined)
      return wrong(unit === '' ? 'missing unit in' : `unknown unit "${unit}" in`);
    seconds += Number(amount) * size;
  }
  return { everySeconds: text.startsWith('-') ? 1 : Math.max(1, Math.floor(seconds)) };
}

/**
 * Browsers know different zones, so ours come from a table (tzdata 2025b, by scripts/timeZones.mjs), as POSIX writes
 * them: `-1,M3.5.0,M10.5.0/3` is an hour east, with summer from March's last Sunday to October's at 3 o'clock.
 */
export function ruleOfZone(name: string): string | undefined {
  return Object.entries(ZONES).find(([, names]) => names.split(' ').includes(name))?.[0];
}
