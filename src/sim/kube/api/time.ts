/**
 * Timestamps of Kubernetes objects. A run starts at a calendar time (`epoch`, in microseconds since
 * 1970 UTC), and simulation time counts from there. The conversions are written out because the
 * simulation must not use `Date`.
 */

import { assert } from '../../base/kernel/assert';
import type { Micros } from '../../base/kernel/types';

const MICROS_PER_SECOND = 1_000_000;
const SECONDS_PER_DAY = 86_400;

/** For example `2026-01-01T00:00:07Z`, truncated to whole seconds (apimachinery meta/v1 Time). */
export function formatTimestamp(epoch: Micros, now: Micros): string {
  return `${formatDateTime(epoch + now)}Z`;
}

/** For example `2026-01-01T00:00:07.250000Z` (meta/v1 MicroTime), as Leases and Events use. */
export function formatMicroTime(epoch: Micros, now: Micros): string {
  const micros = (epoch + now) % MICROS_PER_SECOND;
  return `${formatDateTime(epoch + now)}.${String(micros).padStart(6, '0')}Z`;
}

/** Converts a timestamp to microseconds since the run began; negative for earlier times. */
export function toRunMicros(epoch: Micros, time: string): Micros {
  return parseTime(time) - epoch;
}

/** Formats an age as tables do: `12s`, `5m3s`, `47h`, `3y20d` (apimachinery pkg/util/duration). */
export function formatHumanDuration(duration: Micros): string {
  const seconds = Math.trunc(duration / MICROS_PER_SECOND);
  if (seconds < -1) return '<invalid>';
  if (seconds < 120) return `${Math.max(0, seconds)}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10) return formatTwoUnits(minutes, 'm', seconds % 60, 's');
  if (minutes < 180) return `${minutes}m`;
  const hours = Math.floor(minutes / 60);
  if (hours < 8) return formatTwoUnits(hours, 'h', minutes % 60, 'm');
  if (hours < 48) return `${hours}h`;
  const days = Math.floor(hours / 24);
  if (days < 8) return formatTwoUnits(days, 'd', hours % 24, 'h');
  if (days < 730) return `${days}d`;
  const years = Math.floor(days / 365);
  return years < 8 ? formatTwoUnits(years, 'y', days % 365, 'd') : `${years}y`;
}

function formatTwoUnits(
  large: number,
  largeUnit: string,
  small: number,
  smallUnit: string,
): string {
  return small === 0 ? `${large}${largeUnit}` : `${large}${largeUnit}${small}${smallUnit}`;
}

const RFC3339 =
  /^(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?(?:[Zz]|([+-])(\d\d):(\d\d))$/;

/** Most times need no look at the calendar. */
const PLAIN_TIME =
  /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|1\d|2[0-8])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{6})?Z$/;

export function isTime(text: string): boolean {
  return findTimeError(text) === null;
}

/** Returns the error of Go's `time.Parse`, or null. `fraction` is the layout's part after the seconds. */
export function findTimeError(text: string, fraction = ''): string | null {
  if (PLAIN_TIME.test(text)) return null;
  const subject = `parsing time ${JSON.stringify(text)}`;
  const match = RFC3339.exec(text);
  if (match !== null) {
    const field = findFieldOutOfRange(match);
    return field === null ? null : `${subject}: ${field} out of range`;
  }
  const layout = [...'2006 - 01 - 02 T 15 : 04 : 05'.split(' '), fraction];
  let rest = text;
  const part = layout.find((item) => {
    const fits = rest.replace(/\d/g, '0').startsWith(item.replace(/\d/g, '0'));
    if (fits) rest = rest.slice(item.length);
    return !fits;
  });
  return `${subject} as "${layout.join('')}Z07:00": cannot parse ${JSON.stringify(rest)} as "${part ?? 'Z07:00'}"`;
}

/** Checks in Go's order, and with its limits for an offset. */
function findFieldOutOfRange(match: RegExpExecArray): string | null {
  const read = (group: number) => Number(match[group] ?? 0);
  if (read(2) < 1 || read(2) > 12) return 'month';
  if (read(4) > 23) return 'hour';
  if (read(5) > 59) return 'minute';
  if (read(6) > 59) return 'second';
  if (read(10) > 60) return 'time zone offset minute';
  if (read(9) > 24) return 'time zone offset hour';
  const date = formatCivilDate(daysFromCivil(read(1), read(2), read(3)));
  return match[0].startsWith(date) ? null : 'day';
}

/** Returns microseconds since 1970 UTC, or NaN if the text is not an RFC 3339 time. */
export function parseTime(text: string): number {
  const match = RFC3339.exec(text);
  if (match === null) return Number.NaN;
  const days = daysFromCivil(Number(match[1]), Number(match[2]), Number(match[3]));
  const minutes = Number(match[4]) * 60 + Number(match[5]);
  const offset =
    (Number(match[9] ?? 0) * 60 + Number(match[10] ?? 0)) * (match[8] === '-' ? -1 : 1);
  const seconds = days * SECONDS_PER_DAY + (minutes - offset) * 60 + Number(match[6]);
  const fraction = match[7] === undefined ? 0 : Number(match[7].slice(0, 6).padEnd(6, '0'));
  return seconds * MICROS_PER_SECOND + fraction;
}

/** Nearly every call formats the current second. */
let lastFormatted = { seconds: Number.NaN, text: '' };

function formatDateTime(micros: Micros): string {
  assert(Number.isSafeInteger(micros), 'an instant is a whole number of microseconds');
  const seconds = Math.floor(micros / MICROS_PER_SECOND);
  if (seconds !== lastFormatted.seconds) lastFormatted = { seconds, text: formatSecond(seconds) };
  return lastFormatted.text;
}

function formatSecond(seconds: number): string {
  const days = Math.floor(seconds / SECONDS_PER_DAY);
  const rest = seconds - days * SECONDS_PER_DAY;
  const hour = padTwoDigits(Math.floor(rest / 3600));
  const minute = padTwoDigits(Math.floor(rest / 60) % 60);
  return `${formatCivilDate(days)}T${hour}:${minute}:${padTwoDigits(rest % 60)}`;
}

function padTwoDigits(number: number): string {
  return String(number).padStart(2, '0');
}

/**
 * Returns the days since 1970-01-01 in the Gregorian calendar. Years are counted from March, so
 * that the leap day comes last.
 */
export function daysFromCivil(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year;
  const era = Math.floor(y / 400);
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1;
  const yearOfEra = y - era * 400;
  const leapDays = Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100);
  return era * 146_097 + yearOfEra * 365 + leapDays + dayOfYear - 719_468;
}

export function formatCivilDate(days: number): string {
  const z = days + 719_468;
  const era = Math.floor(z / 146_097);
  const dayOfEra = z - era * 146_097;
  const leaps =
    Math.floor(dayOfEra / 1_460) - Math.floor(dayOfEra / 36_524) + Math.floor(dayOfEra / 146_096);
  const yearOfEra = Math.floor((dayOfEra - leaps) / 365);
  const dayOfYear =
    dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shifted = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * shifted + 2) / 5) + 1;
  const month = shifted + (shifted < 10 ? 3 : -9);
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  return `${String(year).padStart(4, '0')}-${padTwoDigits(month)}-${padTwoDigits(day)}`;
}
