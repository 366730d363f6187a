/** The dates that `date -d` and `touch -d` read, in UTC (coreutils, "Date input formats"). */

import { daysFromCivil, formatCivilDate, parseTime } from '../../kube/time';
import { MONTHS } from './format';

const DAY_MICROS = 86_400_000_000;

const UNIT_SECONDS: Readonly<Record<string, number>> = {
  sec: 1,
  min: 60,
  hou: 3_600,
  day: 86_400,
  wee: 604_800,
};

const NAMED_OFFSETS: Readonly<Record<string, string>> = {
  now: '0 day',
  today: '0 day',
  yesterday: '-1 day',
  tomorrow: '+1 day',
  last: '-1',
  next: '+1',
};

const OFFSET =
  /(?:^| )([-+]?) ?(\d{1,7}) ?(sec|second|min|minute|hour|day|week|month|year)s?( ago)?$/;

/** Returns microseconds since the Unix epoch, or NaN for a form that is not simulated. */
export function parseDate(text: string, now: number): number {
  if (text.length > 200) return Number.NaN;
  if (/^@\d{1,10}$/.test(text)) return Number(text.slice(1)) * 1e6;
  let rest = text
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/\b(now|today|yesterday|tomorrow|last|next)\b/g, (word) => NAMED_OFFSETS[word] ?? '');
  let [seconds, months] = [0, 0];
  for (let match = OFFSET.exec(rest); match !== null; match = OFFSET.exec(rest)) {
    const [, sign, digits, unit = '', ago] = match;
    rest = rest.slice(0, match.index);
    // After a time without a zone, GNU date takes the signed number for the zone.
    if (sign && /(^|[ T])[\d:]+:\d\d$/.test(rest)) return Number.NaN;
    const count = Number(digits) * (sign === '-' ? -1 : 1) * (ago ? -1 : 1);
    if (unit === 'month' || unit === 'year') months += unit === 'year' ? count * 12 : count;
    else seconds += count * (UNIT_SECONDS[unit.slice(0, 3)] ?? 0);
  }
  const base = rest === '' && text.trim() !== '' ? now : parseInstant(rest, now);
  return base >= 0 ? addMonths(base, months) + seconds * 1e6 : Number.NaN;
}

/** A day that the month lacks runs over into the next. */
function addMonths(time: number, months: number): number {
  const [year = 0, month = 1, day = 1] = formatCivilDate(Math.floor(time / DAY_MICROS))
    .split('-')
    .map(Number);
  const index = year * 12 + month - 1 + months;
  const days = daysFromCivil(Math.floor(index / 12), (index % 12) + 1, 1) + day - 1;
  return days * DAY_MICROS + (time % DAY_MICROS);
}

/** Reads ISO 8601, and what `date`, `date -R` and OpenSSL print. */
function parseInstant(text: string, now: number): number {
  const toIso = (year: string, name: string, day: string) => {
    const month = MONTHS.findIndex((full) => full.slice(0, 3) === name) + 1;
    return `${year}-${`${month}`.padStart(2, '0')}-${day.padStart(2, '0')}`;
  };
  const iso = text
    .replace(/^(Mon|Tue|Wed|Thu|Fri|Sat|Sun),? /, '')
    .replace(/ (UTC|GMT)\b/, '')
    .replace(/^(\d{4})\/?(\d\d)\/?(\d\d)\b/, '$1-$2-$3')
    .replace(/^(\d\d?) ([A-Z]\w\w) (\d{4})/, (_, day, name, year) => toIso(year, name, day))
    .replace(
      /^([A-Z]\w\w) (\d\d?),?( \S+)? (\d{4})$/,
      (_, name, day, clock, year) => toIso(year, name, day) + (clock ?? ''),
    );
  const match =
    /^(\d{4}-\d\d-\d\d)?[ T]?(?:(\d\d:\d\d)(:\d\d(?:\.\d+)?)? ?(?:Z|([-+]\d\d):?(\d\d))?)?$/.exec(
      iso,
    );
  if (match === null) return Number.NaN;
  const today = formatCivilDate(Math.floor(now / DAY_MICROS));
  const [, date = today, clock = '00:00', seconds = ':00', zoneHours, zoneMinutes] = match;
  return parseTime(`${date}T${clock}${seconds}${zoneHours ? `${zoneHours}:${zoneMinutes}` : 'Z'}`);
}
