/** Figure that shows a Job's retries or a CronJob's schedule over time. */

import type { FigureProps, PanelProps } from '../../hooks/viewProps';
import type {
  CronJobStart,
  CronJobTimeline,
  JobsView,
  WorkloadTimeline,
} from '../../sim/controller-manager/view-models/jobsView';
import {
  type Area,
  area,
  assignLayer,
  estimateMarkTextWidth,
  fitMarkText,
  layoutMessageText,
  line,
  type Mark,
  mark,
  markText,
} from '../../viz/marks';
import {
  NARROW_PAPER,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type SheetSpec,
  WIDE_PAPER,
} from '../../viz/SheetFigure';

export const sheets: SheetSpec = {
  name: 'jobs',
  caption: { en: 'Work that ends, over time', ko: '끝이 있는 일의 시간표' },
  empty: {
    en: ['There is no Job now.', 'Apply a Job or a CronJob, and its times are drawn here.'],
    ko: ['지금은 잡이 없어요.', '잡이나 크론잡을 적용하면 여기에 그려져요.'],
  },
  panelLayers: ['tries', 'limit', 'schedule', 'minutes', 'warning'],
  layout,
};

export default function JobsFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function JobsPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface LayoutContext extends SheetInput {
  readonly view: JobsView;
  readonly labels: (typeof texts)['en'];
  readonly canvas: typeof WIDE_PAPER;
  /** Font size of monospace text and axis labels. */
  readonly smallFontSize: number;
}

const HOUR_SECONDS = 3_600;
/** Animation span of marks that show how an interval ended. They appear after its bar has grown. */
const LATE_SPAN = [0.8, 1] as const;

function layout(input: SheetInput): Mark[] {
  const { instant, show, lang, isNarrow } = input;
  const view = instant.objects.get('jobs');
  if (view?.kind !== 'jobs') return [];
  const canvas = isNarrow ? NARROW_PAPER : WIDE_PAPER;
  const ctx = { ...input, view, labels: texts[lang], canvas, smallFontSize: isNarrow ? 12 : 18 };
  const job = show.has('tries') ? view.job : null;
  const cron = show.has('schedule') ? view.cron : null;
  // If both layers are enabled, the Job is shown until the CronJob misses a start.
  if (job !== null && !cron?.missed.length)
    return assignLayer('tries', layoutJobAttempts(ctx, job));
  if (cron === null) return [];
  return show.has('minutes') && cron.missed.length > 0
    ? assignLayer('minutes', layoutMinuteGrid(ctx, cron))
    : assignLayer('schedule', layoutLatestJobs(ctx, cron));
}

/** Lays out the kind above the name, or both on one line on a narrow screen. */
function layoutHeading(
  { canvas: { type }, isNarrow }: LayoutContext,
  kind: string,
  { id, name }: WorkloadTimeline | CronJobTimeline,
  y: number,
  label: string,
) {
  const textMarks = isNarrow
    ? [markText(`${kind} ${name}`, 0, 12, type + 1, 'strong')]
    : [
        markText(kind, 0, 14, type, 'quiet'),
        ...fitMarkText([name, `${name.slice(0, 14)}…`], [28, 18], 170, {
          x: 0,
          y: 44,
          className: 'mono strong',
        }),
      ];
  return mark(id, 'plain', area(0, y, 170, isNarrow ? 24 : 62), label, textMarks);
}

/** Lays out a Job's pods as a staircase along a time axis. Each step is a backoff wait. */
function layoutJobAttempts(ctx: LayoutContext, job: WorkloadTimeline): Mark[] {
  const { view, show, labels, canvas, smallFontSize, isNarrow } = ctx;
  const deployment = show.has('deployment') ? view.deployment : null;
  const pods = job.pods.slice(-7);
  const since = pods[0]?.from ?? job.since;
  const until = job.end === '' ? view.now : (pods.at(-1)?.to ?? since);
  const span = Math.max(deployment ? 14 : pods.length <= 2 ? 30 : 110, until - since);
  const left = isNarrow ? 4 : 220;
  const timeToX = (time: number) =>
    left + (Math.max(0, time - since) / span) * (canvas.width - left - 16);
  const axisY = canvas.height - 2 * smallFontSize - 4;
  const headingY = deployment ? axisY * 0.56 : smallFontSize + 4;
  const headingHeight = isNarrow ? 30 : 0;
  const top = headingY + headingHeight + (isNarrow && !deployment ? 44 : 0);
  const pitch = deployment ? 86 : (axisY - top) / Math.max(4, pods.length);
  const height = pitch * 0.7;

  function layoutPodBar(
    { id, name, phase, from, to }: WorkloadTimeline['pods'][number],
    y: number,
  ): Mark {
    const at = area(timeToX(from), y, Math.max(2, timeToX(to) - timeToX(from)), height);
    const [className, sign, state] =
      phase === 'Failed'
        ? ['leaf denied', '✕', labels.failed]
        : phase === 'Succeeded'
          ? ['barrier', '✓', labels.succeeded]
          : ['working', '', labels.runs];
    const textPosition = {
      x: at.width / 2,
      y: height / 2,
      className: `middle strong ${phase === 'Failed' ? 'no' : ''}`,
    };
    return mark(
      id,
      className,
      at,
      `${name}: ${state}`,
      fitMarkText([`${labels.pod} ${sign}`, sign], [canvas.type], at.width - 14, textPosition),
    );
  }

  /** Lays out the line ahead of a pod: an arrow if it runs forever, otherwise a finish line. */
  function layoutFutureLine(text: string, label: string, y: number, isEndless: boolean): Mark[] {
    const x = timeToX(view.now);
    const futureLine = area(
      x,
      y + height / 2,
      Math.max(0, canvas.width - x) * (isEndless ? 0.99 : 0.7),
      0,
    );
    const tips = [-1, 1].map((side) =>
      area(
        x + futureLine.width,
        futureLine.y,
        isEndless ? -14 : 0,
        side * (isEndless ? 9 : height / 2),
      ),
    );
    return [
      line(`way ${y}`, futureLine, 'waiting'),
      ...tips.map((tip, i) => line(`tip ${y} ${i}`, tip, isEndless ? '' : 'kept')),
      mark(`prospect ${y}`, 'plain', { ...futureLine, y, height }, label, [
        markText(text, futureLine.width / 2, height / 2 - smallFontSize, canvas.type, 'middle'),
      ]),
    ];
  }

  const podMarks = pods.flatMap((pod, i) => {
    const y = top + i * pitch;
    const next = pods[i + 1];
    const end = next?.from ?? until;
    if (pod.phase !== 'Failed' || end < pod.to) return layoutPodBar(pod, y);
    const waitLine = area(timeToX(pod.to), y + height / 2, timeToX(end) - timeToX(pod.to), 0);
    const wait = line(`wait ${pod.id}`, waitLine, 'waiting');
    if (next === undefined) return [wait, layoutPodBar(pod, y)];
    const seconds = labels.seconds(end - pod.to);
    const textMarks = fitMarkText([seconds], [canvas.type * 1.2, smallFontSize], waitLine.width, {
      x: waitLine.width / 2,
      y: height / 2 - smallFontSize,
      className: 'middle strong',
    });
    return [
      wait,
      {
        ...line(`drop ${pod.id}`, area(timeToX(end), waitLine.y, 0, pitch - height / 2), 'waiting'),
        timeSpan: LATE_SPAN,
      },
      {
        ...mark(
          `waited ${pod.id}`,
          'plain',
          { ...waitLine, y, height },
          labels.waited(seconds),
          textMarks,
        ),
        timeSpan: LATE_SPAN,
      },
      layoutPodBar(pod, y),
    ];
  });
  const step =
    [5, 20, 60, 300].find((candidate) => span / candidate <= 6) ??
    Math.ceil(span / HOUR_SECONDS) * 600;
  const ticks = Array.from({ length: Math.floor(span / step) + 1 }, (_, i) => i * step);
  const verdictArea = isNarrow
    ? area(248, headingY - 2, 108, 28)
    : area(0, axisY - pitch, 170, height);
  return [
    line('axis', area(left, axisY, canvas.width - left, 0)),
    ...ticks.map((tick) => line(`tick ${tick}`, area(timeToX(since + tick), axisY, 0, 6))),
    mark(
      `scale ${step}`,
      'plain',
      area(0, axisY, canvas.width, 2 * smallFontSize),
      labels.scale,
      ticks.map((tick) =>
        markText(
          tick ? labels.seconds(tick) : '0',
          timeToX(since + tick),
          smallFontSize + 4,
          smallFontSize,
          'middle quiet',
        ),
      ),
    ),
    ...(deployment
      ? [
          layoutHeading(ctx, labels.deployment, deployment, axisY * 0.16, labels.neverFinishes),
          ...layoutFutureLine(
            labels.forever,
            labels.neverFinishes,
            axisY * 0.16 + headingHeight,
            true,
          ),
          ...layoutFutureLine(labels.untilDone, labels.retries, top, false),
          ...deployment.pods
            .slice(0, 1)
            .map((pod) => layoutPodBar(pod, axisY * 0.16 + headingHeight)),
        ]
      : []),
    layoutHeading(ctx, labels.job, job, headingY, labels.retries),
    ...podMarks,
    {
      ...mark(
        'limit',
        'plain',
        isNarrow ? area(0, 44, 240, 24) : area(0, 110, 180, 60),
        labels.limit(job.limit),
        [
          markText(
            labels.failures(job.failed),
            0,
            12,
            canvas.type,
            job.failed > 0 ? 'strong no' : 'quiet',
          ),
          markText(
            `backoffLimit: ${job.limit}`,
            isNarrow ? 80 : 0,
            isNarrow ? 12 : 42,
            smallFontSize,
            'mono quiet',
          ),
        ],
      ),
      layer: 'limit',
    },
    ...(job.end === ''
      ? []
      : [
          mark(
            'end',
            `leaf ${job.end === 'Failed' ? 'denied' : 'kept'}`,
            verdictArea,
            labels.finished,
            [
              markText(
                job.end,
                verdictArea.width / 2,
                verdictArea.height / 2,
                canvas.type,
                'middle mono strong',
              ),
            ],
          ),
        ]),
  ];
}

function formatClockTime(time: number, places = 2): string {
  return [(time / HOUR_SECONDS) % 24, (time / 60) % 60, time % 60]
    .slice(0, places)
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
}

function layoutClock({ view: { now, isOff }, labels, canvas, isNarrow }: LayoutContext): Mark {
  const state = isOff ? labels.off : '';
  return isNarrow
    ? mark('clock', 'plain', area(178, 6, 180, 24), labels.clock, [
        markText(formatClockTime(now, 3), 180, 12, 20, 'right mono strong'),
        markText(state, 76, 12, 12, 'right no'),
      ])
    : mark('clock', 'plain', area(0, 86, 260, 60), labels.clock, [
        markText(formatClockTime(now, 3), 0, 30, 44, 'mono strong'),
        markText(state, 0, 68, canvas.type, 'no'),
      ]);
}

function describeJobStart({ labels }: LayoutContext, { job, due, missed }: CronJobStart): string {
  return labels.started(job, formatClockTime(due)) + (missed > 1 ? labels.dropped(missed - 1) : '');
}

/**
 * Lays out the last three Jobs as large boxes, which shrink into cells when the minute grid
 * appears.
 */
function layoutLatestJobs(ctx: LayoutContext, cron: CronJobTimeline): Mark[] {
  const { labels, canvas, smallFontSize, isNarrow } = ctx;
  return [
    layoutHeading(ctx, labels.cronJob, cron, smallFontSize - 6, labels.schedule(cron.schedule)),
    layoutClock(ctx),
    ...cron.started.slice(-3).map((start, i) => {
      const at = isNarrow
        ? area(0, 44 + 98 * i, canvas.width, 86)
        : area(280 + 280 * i, 110, 250, 200);
      const [x, y] = [at.width / 2, at.height / 2];
      return mark(start.job, 'leaf kept', at, describeJobStart(ctx, start), [
        markText(labels.job, x, y * 0.42, canvas.type, 'middle quiet'),
        markText(formatClockTime(start.due), x, y, 2 * smallFontSize, 'middle mono strong own'),
        ...fitMarkText([start.job], [smallFontSize, 12], at.width, {
          x,
          y: y * 1.58,
          className: 'middle mono',
        }),
      ]);
    }),
  ];
}

/**
 * Lays out a row per hour and a cell per minute. Missed minutes are the dashes of one line, whose
 * pitch must match the style sheet.
 */
function layoutMinuteGrid(ctx: LayoutContext, cron: CronJobTimeline): Mark[] {
  const { view, labels, smallFontSize, isNarrow } = ctx;
  const [left, top, pitch, row, cellHeight] = isNarrow ? [46, 34, 5, 11, 8] : [380, 40, 12, 22, 17];
  const getCellArea = (time: number, count = 1) =>
    area(
      left + Math.floor((time % HOUR_SECONDS) / 60) * pitch,
      top + Math.floor((time - cron.since) / HOUR_SECONDS) * row,
      count * pitch - pitch / 4,
      cellHeight,
    );
  const hours = Array.from(
    { length: Math.floor((view.now - cron.since) / HOUR_SECONDS) + 1 },
    (_, i) => cron.since + i * HOUR_SECONDS,
  );
  return [
    layoutHeading(ctx, labels.cronJob, cron, smallFontSize - 6, labels.schedule(cron.schedule)),
    layoutClock(ctx),
    mark(
      'hours',
      'plain',
      area(left - 3.8 * smallFontSize, 0, 3.4 * smallFontSize, top + hours.length * row),
      labels.rows,
      hours
        .filter((hour) => hours.length === 1 || hour % (2 * HOUR_SECONDS) === 0)
        .map((hour) =>
          markText(
            formatClockTime(hour),
            0,
            getCellArea(hour).y + cellHeight / 2,
            smallFontSize,
            'mono quiet',
          ),
        ),
    ),
    ...(isNarrow
      ? []
      : [
          mark(
            'columns',
            'plain',
            area(left, 12, 60 * pitch, 26),
            labels.rows,
            ['00', '15', '30', '45'].map((minute) =>
              markText(`:${minute}`, Number(minute) * pitch - 4, 13, smallFontSize, 'mono quiet'),
            ),
          ),
        ]),
    ...cron.missed.flatMap(({ from, minutes: count }, i, all): Mark[] => {
      const at = getCellArea(from, count);
      const spanStart = 0.3 + (0.6 * i) / all.length;
      return [
        {
          ...line(
            `cells ${from}`,
            { ...at, y: at.y + cellHeight / 2, height: 0 },
            isNarrow ? 'cells fine' : 'cells',
          ),
          timeSpan: [spanStart, spanStart + 0.1],
        },
        mark(`missed ${from}`, 'plain', at, labels.missedRange(formatClockTime(from), count)),
      ];
    }),
    ...cron.started.map(
      (start): Mark => ({
        ...mark(start.job, 'barrier cell', getCellArea(start.due), describeJobStart(ctx, start)),
        timeSpan: [0.05, 1],
      }),
    ),
    ...layoutMissedSummary(ctx, cron, getCellArea),
  ];
}

/**
 * Lays out the summary of the minute grid: the missed count, the catch-up start, and the
 * controller's warning.
 */
function layoutMissedSummary(
  ctx: LayoutContext,
  cron: CronJobTimeline,
  getCellArea: (time: number) => Area,
): Mark[] {
  const {
    labels,
    canvas: { type },
    smallFontSize,
    isNarrow,
  } = ctx;
  const { warning, deadline } = cron;
  const late = cron.started.filter(({ missed }) => missed > 1);
  const count = cron.missed.reduce((sum, range) => sum + range.minutes, late.length);
  const [width, y] = isNarrow ? [NARROW_PAPER.width, 236] : [290, 176];
  const marks: Mark[] = [
    {
      ...mark('count', 'plain', area(0, y, width, 1.6 * type), labels.count, [
        markText(labels.missed(count), 0, 0.8 * type, 1.2 * type, 'strong'),
      ]),
      timeSpan: LATE_SPAN,
    },
  ];
  const start = late.at(-1);
  // The label occupies the next hour's row, so it is shown only while that row is empty.
  if (start !== undefined && ctx.view.now - start.due < HOUR_SECONDS - (start.due % HOUR_SECONDS)) {
    const at = getCellArea(start.due);
    const side = start.due % HOUR_SECONDS < HOUR_SECONDS / 2 ? 1 : -1;
    const stem = area(at.x + at.width / 2, at.y + at.height, 0, type * 0.9);
    const text = labels.caughtUp(formatClockTime(start.due), start.late, start.missed);
    const length = estimateMarkTextWidth(text, type);
    const x = side > 0 ? stem.x + type : stem.x - type - length;
    const foot = stem.y + stem.height;
    const label = area(
      Math.max(0, Math.min(x, ctx.canvas.width - length)),
      foot - type / 2,
      length,
      type,
    );
    // Near the middle of the hour a narrow canvas has no space on either side, so the stem ends
    // above the label.
    const isUnder = label.x < stem.x && stem.x < label.x + length;
    marks.push(
      line('stem', isUnder ? { ...stem, height: type * 0.3 } : stem, 'kept'),
      ...(isUnder ? [] : [line('foot', area(stem.x, foot, side * type * 0.6, 0), 'kept')]),
      mark('made up', 'plain', label, describeJobStart(ctx, start), [
        markText(text, 0, type / 2, type, 'strong own'),
      ]),
    );
  }
  if (start !== undefined && deadline !== null && start.missed < count) {
    const counted = cron.missed
      .flatMap(({ from, minutes: length }) => Array.from({ length }, (_, i) => from + 60 * i))
      .filter((time) => time < start.due)
      .concat(start.due)
      .slice(-start.missed);
    const deadlineLabel = labels.deadline(labels.seconds(deadline));
    marks.push(
      ...counted.map((time) =>
        mark(
          `counted ${time}`,
          'kept cell',
          getCellArea(time),
          time === start.due ? describeJobStart(ctx, start) : deadlineLabel,
        ),
      ),
    );
  }
  const below = y + 2 * type;
  if (warning !== null) {
    const size = isNarrow ? 12 : 16;
    const { texts, height } = layoutMessageText(
      warning.message,
      area(0, 1.6 * type, width, isNarrow ? 48 : 140),
      size,
      size * 1.3,
      'mono quiet',
    );
    marks.push({
      ...mark(
        'warning',
        'plain',
        area(0, below, width, height + 1.6 * type),
        labels.warning(cron.name),
        [markText(warning.reason, 0, 0.8 * type, type, 'mono strong no'), ...texts],
      ),
      layer: 'warning',
    });
  } else if (deadline !== null)
    marks.push(
      mark(
        'deadline',
        'plain',
        area(0, below, width, 3 * type),
        labels.deadline(labels.seconds(deadline)),
        [
          markText(
            `startingDeadlineSeconds: ${deadline}`,
            0,
            0.8 * type,
            Math.min(smallFontSize, 16),
            'mono',
          ),
          markText(start ? labels.noWarning(start.missed) : '', 0, 2.3 * type, type, 'strong own'),
        ],
      ),
    );
  return marks;
}

export const texts = {
  en: {
    deployment: 'Deployment',
    job: 'Job',
    cronJob: 'CronJob',
    pod: 'pod',
    forever: 'for ever',
    untilDone: 'until done',
    neverFinishes: 'Its work is never done. A program that ends here is started again.',
    retries: 'It makes a new pod for each one that fails, until the work has succeeded.',
    runs: 'it has not ended.',
    failed: 'it has failed. The pod stays, so that you can read its log.',
    succeeded: 'its program ended with exit code 0. Nobody starts it again.',
    seconds: (seconds: number) => `${seconds} s`,
    waited: (time: string) =>
      `The next pod came ${time} after this failure. A Job doubles its wait, so that the cause has time to pass.`,
    scale: 'The time since the first of these pods of the Job was made.',
    failures: (count: number) => `${count} failed`,
    limit: (max: number) =>
      `It tries again ${max} times at most. If those fail too, the Job is Failed.`,
    finished: 'This is final: the Job makes no further pod.',
    schedule: (text: string) =>
      `Its schedule is ${text}. The places mean minute, hour, day, month and weekday; * is “every”.`,
    clock: 'The time of day in the cluster, in UTC. It goes on while the machines are off.',
    off: 'cluster off',
    started: (job: string, time: string) =>
      `${job} is the Job for ${time}. Its number is that minute, so it cannot be made twice.`,
    dropped: (count: number) => ` The ${count} times before it get none.`,
    rows: 'Each row is an hour, each cell a minute. A coloured one has had its Job.',
    missedRange: (time: string, count: number) =>
      `Due from ${time} on, and without a Job: ${count} min.`,
    missed: (count: number) => `${count} missed`,
    count: 'So many of these minutes were due and got no Job in time.',
    caughtUp: (time: string, late: number, count: number) =>
      `for ${time}, ${late} s late: the latest of ${count}`,
    warning: (name: string) =>
      `An event of the type Warning. kubectl describe cronjob ${name} shows it.`,
    deadline: (time: string) =>
      `What was due more than ${time} ago is neither started nor counted.`,
    noWarning: (count: number) => `${count} counted, no warning`,
  },
  ko: {
    deployment: '디플로이먼트',
    job: '잡',
    cronJob: '크론잡',
    pod: '파드',
    forever: '끝없이',
    untilDone: '마칠 때까지',
    neverFinishes: '끝이 없는 일이에요. 프로그램이 끝나면 다시 시작돼요.',
    retries: '일이 성공할 때까지, 파드가 실패할 때마다 새 파드를 만들어요.',
    runs: '아직 끝나지 않았어요.',
    failed: '실패했어요. 로그를 볼 수 있게 파드는 남아요.',
    succeeded: '프로그램이 종료 코드 0으로 끝났어요. 다시 시작하지 않아요.',
    seconds: (seconds: number) => `${seconds}초`,
    waited: (time: string) =>
      `실패하고 ${time} 뒤에 다음 파드가 생겼어요. 원인이 사라질 틈을 주려고 매번 두 배씩 기다려요.`,
    scale: '여기 보이는 잡의 첫 파드가 생긴 뒤 흐른 시간이에요.',
    failures: (count: number) => `실패 ${count}번`,
    limit: (max: number) => `최대 ${max}번까지 다시 해요. 그래도 안 되면 잡은 Failed가 돼요.`,
    finished: '최종 상태예요. 잡은 파드를 더 만들지 않아요.',
    schedule: (text: string) => `일정: ${text}. 차례로 분, 시, 일, 월, 요일이고 *는 “매번”이에요.`,
    clock: '클러스터의 시각(UTC)이에요. 머신이 꺼져 있어도 시간은 흘러요.',
    off: '클러스터 꺼짐',
    started: (job: string, time: string) =>
      `${job}: ${time} 몫의 잡이에요. 이름의 숫자가 그 시각이라 두 번 만들 수 없어요.`,
    dropped: (count: number) => ` 그 앞의 ${count}번은 건너뛰어요.`,
    rows: '한 줄이 한 시간, 한 칸이 1분이에요. 색칠된 칸에는 잡이 있었어요.',
    missedRange: (time: string, count: number) =>
      `${time}부터 ${count}분 동안, 때가 됐는데 잡이 없어요.`,
    missed: (count: number) => `${count}번 놓침`,
    count: '때가 됐는데 제때 잡을 받지 못한 칸의 수예요.',
    caughtUp: (time: string, late: number, count: number) =>
      `${time} 몫, ${late}초 늦음: ${count}번 중 마지막`,
    warning: (name: string) =>
      `Warning 이벤트예요. kubectl describe cronjob ${name} 명령으로 볼 수 있어요.`,
    deadline: (time: string) => `${time} 넘게 지난 실행은 시작하지도, 세지도 않아요.`,
    noWarning: (count: number) => `${count}번만 셈, 경고 없음`,
  },
};
