/** Computes when a CronJob is due (pkg/controller/cronjob/utils.go). All times are Unix seconds. */

import { type CronSchedule, getTimeZoneRule, parseCronSchedule } from '../../../../kube/api/cron';
import type { CronJob } from '../../../../kube/api/jobs';
import {
  daysFromCivil,
  formatCivilDate,
  formatTimestamp,
  parseTime,
} from '../../../../kube/api/time';

/**
 * Returns the first scheduled time after the given one, or Infinity if there is none within five
 * years, as for February 31.
 */
export type NextScheduleTime = (after: number) => number;
/** Returns how many seconds a time zone is ahead of UTC at a given time. */
type UtcOffsetLookup = (at: number) => number;

const HOUR = 3_600;
const DAY = 86_400;

export function parseUnixSeconds(time: string): number {
  return parseTime(time) / 1e6;
}

/**
 * Returns the schedule's next-time function, or a parse error. Only old objects have a time zone
 * inside the schedule string.
 */
export function parseCronJobSchedule({
  schedule,
  timeZone,
}: Pick<CronJob['spec'], 'schedule' | 'timeZone'>): NextScheduleTime | string {
  const [, name = timeZone, text = schedule] = /^(?:CRON_)?TZ=(\S*) +(.*)/.exec(schedule) ?? [];
  const zone = loadTimeZone(name);
  if (zone === null) return `provided bad location ${name}: unknown time zone ${name}`;
  const parsed = parseCronSchedule(text);
  return typeof parsed === 'string' ? parsed : (after) => findNextTime(parsed, zone, after);
}

/**
 * Returns the latest scheduled time since the last start, at most `deadline` ago. As upstream,
 * `missed` is estimated from the interval between the first two times, and the search starts two
 * such intervals back.
 */
export function getMostRecentScheduleTime(
  cron: CronJob,
  next: NextScheduleTime,
  now: number,
  deadline = Infinity,
) {
  const last = parseUnixSeconds(cron.status?.lastScheduleTime ?? cron.metadata.creationTimestamp);
  const earliest = Math.max(last, now - deadline);
  const first = next(earliest);
  if (now < first) return { earliest, latest: null, missed: 0 };
  const interval = next(first) - first;
  const missed = Math.floor((now - first) / interval) + 1;
  let latest: number | null = null;
  const from = missed === 1 ? first : next(first + (missed - 2) * interval);
  for (let time = from; time <= now; time = next(time)) latest = time;
  return { earliest, latest, missed };
}

/**
 * Matches local time: a time skipped by daylight saving never occurs, and a repeated one occurs
 * twice.
 */
function findNextTime(schedule: CronSchedule, zone: UtcOffsetLookup, after: number): number {
  if ('everySeconds' in schedule) return Math.floor(after) + schedule.everySeconds;
  // A field that is only a comma is valid and matches nothing. The search would try every minute.
  if (schedule.fields.slice(0, 2).some((values) => values.length === 0)) return Infinity;
  const matchesField = (field: number, value: number) =>
    schedule.fields[field]?.includes(value) === true;
  for (let time = (Math.floor(after / 60) + 1) * 60; time < after + 5 * 366 * DAY; ) {
    const localTime = time + zone(time);
    const days = Math.floor(localTime / DAY);
    const [, month = 0, day = 0] = formatCivilDate(days).split('-').map(Number);
    const dayMatches = [matchesField(2, day), matchesField(4, getWeekday(days))];
    const isDay =
      matchesField(3, month) &&
      (schedule.isEitherDay ? dayMatches.some(Boolean) : dayMatches.every(Boolean));
    const secondsToNextHour = HOUR - (localTime % HOUR);
    // Stop short of midnight, because a day can lose up to two hours.
    if (!isDay) time += Math.max(secondsToNextHour, DAY - (localTime % DAY) - 2 * HOUR);
    else if (!matchesField(1, Math.floor(localTime / HOUR) % 24)) time += secondsToNextHour;
    else if (!matchesField(0, (localTime / 60) % 60)) time += 60;
    else return time;
  }
  return Infinity;
}

function getWeekday(days: number): number {
  return (days + 4) % 7;
}

/** Returns null for an unknown time zone. */
export function loadTimeZone(name = ''): UtcOffsetLookup | null {
  if (name === '') return () => 0;
  const rule = getTimeZoneRule(name);
  if (rule === undefined) return null;
  const [offsets = '', begins, ends] = rule.split(',');
  const [winter = 0, summer = winter + HOUR] = offsets
    .split(' ')
    .map((west) => -parseOffsetSeconds(west));
  if (begins === undefined || ends === undefined) return () => winter;
  return (at) => {
    const year = Number.parseInt(formatCivilDate(Math.floor(at / DAY)), 10);
    const [from, to] = [
      getTransitionTime(year, begins) - winter,
      getTransitionTime(year, ends) - summer,
    ];
    return (from < to ? from <= at && at < to : from <= at || at < to) ? summer : winter;
  };
}

function getTransitionTime(year: number, rule: string): number {
  const [date = '', clock = '2'] = rule.slice(1).split('/');
  const [month = 1, week = 1, weekday = 0] = date.split('.').map(Number);
  const from =
    week === 5 ? daysFromCivil(year, month + 1, 1) - 7 : daysFromCivil(year, month, week * 7 - 6);
  return (from + ((weekday - getWeekday(from) + 7) % 7)) * DAY + parseOffsetSeconds(clock);
}

/** Parses an offset such as `-5:45`. */
function parseOffsetSeconds(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number);
  return hours * HOUR + (text.startsWith('-') ? -60 : 60) * minutes;
}

/** RFC 3339 in a zone: `2026-01-05T18:00:00+09:00`. */
export function formatZonedTime(time: number, name?: string): string {
  const utcOffset = loadTimeZone(name)?.(time) ?? 0;
  const offset = `${utcOffset < 0 ? '-' : '+'}${formatTimestamp(0, Math.abs(utcOffset) * 1e6).slice(11, 16)}`;
  return formatTimestamp(0, (time + utcOffset) * 1e6).replace('Z', utcOffset === 0 ? 'Z' : offset);
}
