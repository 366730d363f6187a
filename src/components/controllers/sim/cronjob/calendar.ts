import { readSchedule, ruleOfZone, type Schedule } from '../../../../kube/cron';
import type { CronJob } from '../../../../kube/jobs';
import { dateOf, daysOf, parseTime, timestamp } from '../../../../kube/time';

/** When a CronJob is due (pkg/controller/cronjob/utils.go). All times are seconds since 1970 UTC. */

/** The first time after a given one; Infinity = none in five years, as for the 31st of February. */
export type Next = (after: number) => number;
/** How far a zone's clocks are ahead of UTC at a time. */
type Zone = (at: number) => number;

const HOUR = 3_600;
const DAY = 86_400;

export function secondsOf(time: string): number {
  return parseTime(time) / 1e6;
}

/** A text = why the schedule cannot be read. Only old objects name their zone in it. */
export function calendarOf({
  schedule,
  timeZone,
}: Pick<CronJob['spec'], 'schedule' | 'timeZone'>): Next | string {
  const [, name = timeZone, text = schedule] = /^(?:CRON_)?TZ=(\S*) +(.*)/.exec(schedule) ?? [];
  const zone = zoneOf(name);
  if (zone === null) return `provided bad location ${name}: unknown time zone ${name}`;
  const read = readSchedule(text);
  return typeof read === 'string' ? read : (after) => nextTime(read, zone, after);
}

/**
 * The latest time that has come since the last start, no more than `deadline` ago. As upstream, `missed` is an
 * estimate from the distance of the first two, and the search begins two such distances back.
 */
export function unmet(cron: CronJob, next: Next, now: number, deadline = Infinity) {
  const last = secondsOf(cron.status?.lastScheduleTime ?? cron.metadata.creationTimestamp);
  const earliest = Math.max(last, now - deadline);
  const first = next(earliest);
  if (now < first) return { earliest, latest: null, missed: 0 };
  const distance = next(first) - first;
  const missed = Math.floor((now - first) / distance) + 1;
  let latest: number | null = null;
  const from = missed === 1 ? first : next(first + (missed - 2) * distance);
  for (let time = from; time <= now; time = next(time)) latest = time;
  return { earliest, latest, missed };
}

/** By the clock on the wall: a time that summer skips does not come, one that autumn repeats comes twice. */
function nextTime(schedule: Schedule, zone: Zone, after: number): number {
  if ('everySeconds' in schedule) return Math.floor(after) + schedule.everySeconds;
  const has = (field: number, value: number) => schedule.fields[field]?.includes(value) === true;
  for (let time = (Math.floor(after / 60) + 1) * 60; time < after + 5 * 366 * DAY; ) {
    const wall = time + zone(time);
    const days = Math.floor(wall / DAY);
    const [, month = 0, day = 0] = dateOf(days).split('-').map(Number);
    const kinds = [has(2, day), has(4, weekdayOf(days))];
    const isDay =
      has(3, month) && (schedule.isEitherDay ? kinds.some(Boolean) : kinds.every(Boolean));
    const toHour = HOUR - (wall % HOUR);
    // Short of midnight, since the day may lose up to two hours.
    if (!isDay) time += Math.max(toHour, DAY - (wall % DAY) - 2 * HOUR);
    else if (!has(1, Math.floor(wall / HOUR) % 24)) time += toHour;
    else if (!has(0, (wall / 60) % 60)) time += 60;
    else return time;
  }
  return Infinity;
}

function weekdayOf(days: number): number {
  return (days + 4) % 7;
}

/** null = there is no such zone. */
export function zoneOf(name = ''): Zone | null {
  if (name === '') return () => 0;
  const found = ruleOfZone(name);
  if (found === undefined) return null;
  const [offsets = '', begins, ends] = found.split(',');
  const [winter = 0, summer = winter + HOUR] = offsets.split(' ').map((west) => -spanOf(west));
  if (begins === undefined || ends === undefined) return () => winter;
  return (at) => {
    const year = Number.parseInt(dateOf(Math.floor(at / DAY)), 10);
    const [from, to] = [changeIn(year, begins) - winter, changeIn(year, ends) - summer];
    return (from < to ? from <= at && at < to : from <= at || at < to) ? summer : winter;
  };
}

function changeIn(year: number, rule: string): number {
  const [date = '', clock = '2'] = rule.slice(1).split('/');
  const [month = 1, week = 1, weekday = 0] = date.split('.').map(Number);
  const from = week === 5 ? daysOf(year, month + 1, 1) - 7 : daysOf(year, month, week * 7 - 6);
  return (from + ((weekday - weekdayOf(from) + 7) % 7)) * DAY + spanOf(clock);
}

/** `-5:45`. */
function spanOf(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number);
  return hours * HOUR + (text.startsWith('-') ? -60 : 60) * minutes;
}

/** RFC 3339 in a zone: `2026-01-05T18:00:00+09:00`. */
export function zoned(time: number, name?: string): string {
  const ahead = zoneOf(name)?.(time) ?? 0;
  const offset = `${ahead < 0 ? '-' : '+'}${timestamp(0, Math.abs(ahead) * 1e6).slice(11, 16)}`;
  return timestamp(0, (time + ahead) * 1e6).replace('Z', ahead === 0 ? 'Z' : offset);
}
