/** Layout of a CronJob's schedule: its latest Jobs, or a grid of minutes with the missed starts. */

import type {
  CronJobStart,
  CronJobTimeline,
} from '../../sim/cluster/inspection/controller-manager/jobsView';
import { addTexts, connectAreas, getRow } from '../../viz/arrange';
import { type Area, area, areasOverlap, insetArea } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { LATE_SPAN } from '../../viz/kit/lanes';
import { createNoteMark, type Paragraph } from '../../viz/kit/note';
import { buildRect } from '../../viz/kit/paths';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import type { Mark } from '../../viz/marks';
import type { JobsContext } from './jobAttemptsLayout';

const HOUR_SECONDS = 3_600;
/** The width of the column with the CronJob and the clock. */
const SIDE_WIDTH = 180;
const tone = 'controller-manager';

function formatClockTime(time: number, places = 2): string {
  return [(time / HOUR_SECONDS) % 24, (time / 60) % 60, time % 60]
    .slice(0, places)
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
}

function describeJobStart({ labels }: JobsContext, { job, due, missed }: CronJobStart): string {
  return labels.started(job, formatClockTime(due)) + (missed > 1 ? labels.dropped(missed - 1) : '');
}

function layoutCronJob(
  ctx: JobsContext,
  { id, name, schedule }: CronJobTimeline,
  hasSchedule: boolean,
): [Mark, Mark] {
  const { view, labels, isNarrow, width } = ctx;
  const side = isNarrow ? 'right' : '';
  const paragraphs: Paragraph[] = [
    [formatClockTime(view.now, 3), `mono strong ${side}`, 2],
    [view.isOff ? labels.off : '', `no ${side}`],
  ];
  return [
    createStoredObjectMark(
      {
        id,
        name,
        kind: 'CronJob',
        lines: [`schedule: ${schedule}`],
        label: labels.schedule(schedule),
      },
      area(0, 0, SIDE_WIDTH, hasSchedule ? 66 : 44),
    ),
    createNoteMark(
      { id: 'clock', label: labels.clock, paragraphs },
      isNarrow ? area(width - 130, 0, 130, 48) : area(0, 70, SIDE_WIDTH, 48),
    ),
  ];
}

export function layoutLatestJobs(ctx: JobsContext, cron: CronJobTimeline): Mark[] {
  const { width, height, isNarrow } = ctx;
  const [sheet, clock] = layoutCronJob(ctx, cron, true);
  const list = isNarrow
    ? area(40, 80, width - 40, height - 80)
    : area(SIDE_WIDTH + 70, 0, width - SIDE_WIDTH - 70, height);
  return [
    sheet,
    clock,
    ...cron.started.slice(-3).flatMap((start, i) => {
      const at = { ...getRow(list, i, 3, 16), height: 66 };
      const item = { entity: start.job, label: describeJobStart(ctx, start), tone } as const;
      const trunk = area(16, sheet.height, 0, at.y + 33 - sheet.height);
      return [
        ...(isNarrow
          ? [
              createBoxMark({ id: `trunk ${i}`, variant: 'solid' }, { ...trunk, width: 0.2 }),
              connectAreas({ ...at, x: trunk.x, width: 0 }, at),
            ]
          : [connectAreas(sheet, at)]),
        addTexts(
          createStoredObjectMark(
            { ...item, id: `job ${start.job}`, kind: 'Job', name: start.job },
            at,
          ),
          createLabelMark(
            {
              ...item,
              id: `due ${start.job}`,
              text: formatClockTime(start.due),
              style: 'right mono strong tone',
            },
            { x: width - 20, y: at.y + 33 },
            24,
          ),
        ),
      ];
    }),
  ];
}

/** A row for each hour and a cell for each minute. */
export function layoutMinuteGrid(ctx: JobsContext, cron: CronJobTimeline): Mark[] {
  const { view, labels, width, height, isNarrow } = ctx;
  const hours = Math.floor((view.now - cron.since) / HOUR_SECONDS) + 1;
  const [left, top] = isNarrow ? [40, 52] : [SIDE_WIDTH + 64, 18];
  const pitch = (width - left) / 60;
  const row = Math.min(20, (height - top - (isNarrow ? 118 : 20)) / Math.max(15, hours));
  const getCell = (time: number) =>
    area(
      left + Math.floor((time % HOUR_SECONDS) / 60) * pitch,
      top + Math.floor((time - cron.since) / HOUR_SECONDS) * row,
      0.72 * pitch,
      0.78 * row,
    );
  const createTick = (text: string, x: number, y: number, style: string) =>
    createLabelMark(
      { id: `tick ${text} ${y}`, entity: 'hours', text, style, label: labels.rows },
      { x, y },
    );
  const bottom = top + hours * row;
  return [
    ...layoutCronJob(ctx, cron, !isNarrow),
    ...Array.from({ length: hours }, (_, i) => cron.since + i * HOUR_SECONDS)
      .filter((_, i) => i % Math.ceil(18 / row) === 0)
      .map((hour) =>
        createTick(formatClockTime(hour), left - 5, getCell(hour).y + row * 0.4, 'right quiet'),
      ),
    ...(isNarrow ? [] : ['00', '15', '30', '45']).map((minute) =>
      createTick(`:${minute}`, left + Number(minute) * pitch, 8, 'quiet'),
    ),
    ...cron.missed.map(({ from, minutes }, i, all): Mark => {
      const first = getCell(from);
      const cells = Array.from({ length: minutes }, (_, n) =>
        buildRect({ ...first, x: n * pitch, y: 0 }),
      );
      const item = {
        id: `missed ${from}`,
        label: labels.missedRange(formatClockTime(from), minutes),
      };
      const start = 0.3 + (0.6 * i) / all.length;
      return {
        ...createKitMark(
          'minutes',
          item,
          'muted',
          { ...first, width: minutes * pitch },
          {
            parts: [{ path: cells.join(''), fill: 'tint' }],
          },
        ),
        timeSpan: [start, start + 0.1],
      };
    }),
    ...layoutMissedStarts(ctx, cron, getCell, bottom),
    ...cron.started.map((start) =>
      createBoxMark(
        { id: start.job, variant: 'solid', tone, label: describeJobStart(ctx, start) },
        getCell(start.due),
      ),
    ),
  ];
}

/** The number of missed starts, the one that was made up for, and the warning or the deadline. */
function layoutMissedStarts(
  ctx: JobsContext,
  cron: CronJobTimeline,
  getCell: (time: number) => Area,
  gridBottom: number,
): Mark[] {
  const { labels, width, height, isNarrow } = ctx;
  const { warning, deadline } = cron;
  const late = cron.started.filter(({ missed }) => missed > 1);
  const start = late.at(-1);
  const count = cron.missed.reduce((sum, range) => sum + range.minutes, late.length);
  const y = isNarrow ? height - 86 : 130;
  const note = area(0, y + 11, isNarrow ? width : SIDE_WIDTH + 14, height - y - 11);
  const sum = start ? labels.skipped(count - late.length, late.length) : labels.missed(count);
  const total = { id: 'count', text: sum, style: 'strong', label: labels.count };
  const marks: Mark[] = [{ ...createLabelMark(total, { x: 0, y }, 15), timeSpan: LATE_SPAN }];
  if (start !== undefined) {
    const text = labels.caughtUp(formatClockTime(start.due), start.late, start.missed);
    const item = {
      id: 'made up',
      text,
      tone,
      style: 'strong tone',
      label: describeJobStart(ctx, start),
    } as const;
    const label = createLabelMark(item, { x: getCell(start.due).x, y: gridBottom + 12 });
    marks.push(
      { ...label, x: Math.min(label.x, width - label.width) },
      createKitMark('flow', { id: 'made up ring' }, tone, insetArea(getCell(start.due), -4, -3), {
        body: { radius: 5, stroke: 'tone', strokeWidth: 1.5 },
      }),
    );
  }
  const legend = createLabelMark(
    { id: 'legend', text: labels.cell, style: 'right quiet', label: labels.rows },
    { x: width, y: isNarrow ? y : gridBottom + 12 },
  );
  if (!marks.some((mark) => areasOverlap(mark, legend))) marks.unshift(legend);
  const label = labels.deadline(labels.seconds(deadline ?? 0));
  if (start !== undefined && deadline !== null && start.missed < count) {
    const counted = cron.missed
      .flatMap(({ from, minutes }) => Array.from({ length: minutes }, (_, i) => from + 60 * i))
      .filter((time) => time < start.due)
      .slice(1 - start.missed);
    marks.push(
      ...counted.map((time) =>
        createBoxMark({ id: `counted ${time}`, variant: 'plain', tone, label }, getCell(time)),
      ),
    );
  }
  if (warning !== null) {
    const paragraphs: Paragraph[] = [
      [warning.reason, 'strong no'],
      [warning.message, 'quiet'],
    ];
    marks.push(
      createNoteMark(
        { id: 'warning', layer: 'warning', label: labels.warning(cron.name), paragraphs },
        note,
      ),
    );
  } else if (deadline !== null) {
    const paragraphs: Paragraph[] = [
      [`startingDeadlineSeconds: ${deadline}`],
      [start ? labels.noWarning(start.missed) : '', 'strong tone'],
    ];
    marks.push(createNoteMark({ id: 'deadline', tone, label, paragraphs }, note));
  }
  return marks;
}
