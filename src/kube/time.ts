import { assert } from '../kernel/assert';
import type { Micros } from '../kernel/types';

/**
 * Times as objects carry them. A run begins at an instant of the calendar (`epoch`, in microseconds since 1970 UTC);
 * everything inside counts from there. Written by hand since the simulation knows no `Date`.
 */

const SECOND = 1_000_000;
const DAY = 86_400;

/** `2026-01-01T00:00:07Z`: whole seconds, cut off (apimachinery meta/v1 Time). */
export function timestamp(epoch: Micros, now: Micros): string {
  return `${written(epoch + now)}Z`;
}

/** `2026-01-01T00:00:07.250000Z` (meta/v1 MicroTime), as leases and events have it. */
export function microTime(epoch: Micros, now: Micros): string {
  const micros = (epoch + now) % SECOND;
  return `${written(epoch + now)}.${String(micros).padStart(6, '0')}Z`;
}

/** Microseconds since the run began; negative for what was before it. */
export function sinceStart(epoch: Micros, time: string): Micros {
  return parseTime(time) - epoch;
}

/** How long ago something was, as tables say it: `12s`, `5m3s`, `47h`, `3y20d` (apimachinery pkg/util/duration). */
export function ageOf(since: Micros): string {
  const seconds = Math.trunc(since / SECOND);
  if (seconds < -1) return '<invalid>';
  if (seconds < 120) return `${Math.max(0, seconds)}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10) return inTwo(minutes, 'm', seconds % 60, 's');
  if (minutes < 180) return `${minutes}m`;
  const hours = Math.floor(minutes / 60);
  if (hours < 8) return inTwo(hours, 'h', minutes % 60, 'm');
  if (hours < 48) return `${hours}h`;
  const days = Math.floor(hours / 24);
  if (days < 8) return inTwo(days, 'd', hours % 24, 'h');
  if (days < 730) return `${days}d`;
  const years = Math.floor(days / 365);
  return years < 8 ? inTwo(years, 'y', days % 365, 'd') : `${years}y`;
}

function inTwo(large: number, unit: string, small: number, smaller: string): string {
  return small === 0 ? `${large}${unit}` : `${large}${unit}${small}${smaller}`;
}

const RFC3339 =
  /^(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?(?:[Zz]|([+-])(\d\d):(\d\d))$/;

/** Microseconds since 1970 UTC; NaN for anything that is no RFC 3339 time. */
export function parseTime(text: string): number {
  const match = RFC3339.exec(text);
  if (match === null) return Number.NaN;
  const [year, month, day, hour, minute, second] = match.slice(1, 7).map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  const offset =
    (Number(match[9] ?? 0) * 60 + Number(match[10] ?? 0)) * (match[8] === '-' ? -1 : 1);
  const seconds = daysOf(year, month, day) * DAY + (hour * 60 + minute - offset) * 60 + second;
  return seconds * SECOND + Number((match[7] ?? '').slice(0, 6).padEnd(6, '0'));
}

function written(micros: Micros): string {
  assert(Number.isSafeInteger(micros), 'an instant is a whole number of microseconds');
  const seconds = Math.floor(micros / SECOND);
  const days = Math.floor(seconds / DAY);
  const rest = seconds - days * DAY;
  const clock = [Math.floor(rest / 3600), Math.floor(rest / 60) % 60, rest % 60].map(two).join(':');
  return `${dateOf(days)}T${clock}`;
}

function two(number: number): string {
  return String(number).padStart(2, '0');
}

/** Days from 1970-01-01 in the Gregorian calendar; its years are counted from March, so that a leap day comes last. */
export function daysOf(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year;
  const era = Math.floor(y / 400);
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1;
  const yearOfEra = y - era * 400;
  const leapDays = Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100);
  return era * 146_097 + yearOfEra * 365 + leapDays + dayOfYear - 719_468;
}

export function dateOf(days: number): string {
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
  return `${String(year).padStart(4, '0')}-${two(month)}-${two(day)}`;
}
