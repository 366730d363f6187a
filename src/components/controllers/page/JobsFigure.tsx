import {
  type Area,
  area,
  fitted,
  line,
  type Mark,
  mark,
  printed,
  widthOf,
  within,
  word,
} from '../../../ui/marks';
import {
  NARROW,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type Sheets,
  WIDE,
} from '../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../ui/viewProps';
import type { JobsView, Start, Timetable, Work } from '../views/jobScenery';

export const sheets: Sheets = {
  name: 'jobs',
  caption: { en: 'Work that ends, over time', ko: '끝이 있는 일의 시간표' },
  empty: {
    en: ['There is no Job now.', 'Apply a Job or a CronJob, and its times are drawn here.'],
    ko: ['지금은 잡이 없어요.', '잡이나 크론잡을 적용하면 여기에 그려져요.'],
  },
  live: ['tries', 'limit', 'schedule', 'minutes', 'warning'],
  layout,
};

export default function JobsFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function JobsPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface Setting extends SheetInput {
  readonly view: JobsView;
  readonly say: (typeof texts)['en'];
  readonly paper: typeof WIDE;
  /** The size of machine text and of scales. */
  readonly small: number;
}

const HOUR = 3_600;
/** What tells how a stretch has ended waits until it has grown. */
const LATE = [0.8, 1] as const;

function layout(input: SheetInput): Mark[] {
  const { instant, show, lang, isNarrow } = input;
  const view = instant.objects.get('jobs');
  if (view?.kind !== 'jobs') return [];
  const paper = isNarrow ? NARROW : WIDE;
  const setting = { ...input, view, say: texts[lang], paper, small: isNarrow ? 12 : 18 };
  const job = show.has('tries') ? view.job : null;
  const cron = show.has('schedule') ? view.cron : null;
  // Where both may be shown, a Job keeps the paper until a start is missed.
  if (job !== null && !cron?.missed.length) return within('tries', tries(setting, job));
  if (cron === null) return [];
  return show.has('minutes') && cron.missed.length > 0
    ? within('minutes', minutes(setting, cron))
    : within('schedule', latest(setting, cron));
}

/** Its kind over its name; on a phone in one line. */
function heading(
  { paper: { type }, isNarrow }: Setting,
  kind: string,
  { id, name }: Work | Timetable,
  y: number,
  label: string,
) {
  const words = isNarrow
    ? [word(`${kind} ${name}`, 0, 12, type + 1, 'strong')]
    : [
        word(kind, 0, 14, type, 'quiet'),
        ...fitted([name, `${name.slice(0, 14)}…`], [28, 18], 170, {
          x: 0,
          y: 44,
          look: 'mono strong',
        }),
      ];
  return mark(id, 'plain', area(0, y, 170, isNarrow ? 24 : 62), label, words);
}

/** A Job's pods as stairs down a time line: each tread is a wait. */
function tries(setting: Setting, job: Work): Mark[] {
  const { view, show, say, paper, small, isNarrow } = setting;
  const beside = show.has('deployment') ? view.deployment : null;
  const pods = job.pods.slice(-7);
  const since = pods[0]?.from ?? job.since;
  const until = job.end === '' ? view.now : (pods.at(-1)?.to ?? since);
  const span = Math.max(beside ? 14 : pods.length <= 2 ? 30 : 110, until - since);
  const left = isNarrow ? 4 : 220;
  const xOf = (time: number) =>
    left + (Math.max(0, time - since) / span) * (paper.width - left - 16);
  const floor = paper.height - 2 * small - 4;
  const head = beside ? floor * 0.56 : small + 4;
  const under = isNarrow ? 30 : 0;
  const top = head + under + (isNarrow && !beside ? 44 : 0);
  const pitch = beside ? 86 : (floor - top) / Math.max(4, pods.length);
  const height = pitch * 0.7;

  function bar({ id, name, phase, from, to }: Work['pods'][number], y: number): Mark {
    const at = area(xOf(from), y, Math.max(2, xOf(to) - xOf(from)), height);
    const [look, sign, state] =
      phase === 'Failed'
        ? ['leaf denied', '✕', say.failed]
        : phase === 'Succeeded'
          ? ['barrier', '✓', say.succeeded]
          : ['working', '', say.runs];
    const place = {
      x: at.width / 2,
      y: height / 2,
      look: `middle strong ${phase === 'Failed' ? 'no' : ''}`,
    };
    return mark(
      id,
      look,
      at,
      `${name}: ${state}`,
      fitted([`${say.pod} ${sign}`, sign], [paper.type], at.width - 14, place),
    );
  }

  /** What lies before a pod: no end, or a finishing line. */
  function prospect(text: string, label: string, y: number, isEndless: boolean): Mark[] {
    const x = xOf(view.now);
    const way = area(x, y + height / 2, Math.max(0, paper.width - x) * (isEndless ? 0.99 : 0.7), 0);
    const tips = [-1, 1].map((side) =>
      area(x + way.width, way.y, isEndless ? -14 : 0, side * (isEndless ? 9 : height / 2)),
    );
    return [
      line(`way ${y}`, way, 'waiting'),
      ...tips.map((tip, i) => line(`tip ${y} ${i}`, tip, isEndless ? '' : 'kept')),
      mark(`prospect ${y}`, 'plain', { ...way, y, height }, label, [
        word(text, way.width / 2, height / 2 - small, paper.type, 'middle'),
      ]),
    ];
  }

  const stairs = pods.flatMap((pod, i) => {
    const y = top + i * pitch;
    const next = pods[i + 1];
    const end = next?.from ?? until;
    if (pod.phase !== 'Failed' || end < pod.to) return bar(pod, y);
    const tread = area(xOf(pod.to), y + height / 2, xOf(end) - xOf(pod.to), 0);
    const wait = line(`wait ${pod.id}`, tread, 'waiting');
    if (next === undefined) return [wait, bar(pod, y)];
    const seconds = say.seconds(end - pod.to);
    const words = fitted([seconds], [paper.type * 1.2, small], tread.width, {
      x: tread.width / 2,
      y: height / 2 - small,
      look: 'middle strong',
    });
    return [
      wait,
      {
        ...line(`drop ${pod.id}`, area(xOf(end), tread.y, 0, pitch - height / 2), 'waiting'),
        span: LATE,
      },
      {
        ...mark(`waited ${pod.id}`, 'plain', { ...tread, y, height }, say.waited(seconds), words),
        span: LATE,
      },
      bar(pod, y),
    ];
  });
  const step = [5, 20, 60, 300].find((one) => span / one <= 6) ?? Math.ceil(span / HOUR) * 600;
  const ticks = Array.from({ length: Math.floor(span / step) + 1 }, (_, i) => i * step);
  const verdict = isNarrow ? area(248, head - 2, 108, 28) : area(0, floor - pitch, 170, height);
  return [
    line('axis', area(left, floor, paper.width - left, 0)),
    ...ticks.map((tick) => line(`tick ${tick}`, area(xOf(since + tick), floor, 0, 6))),
    mark(
      `scale ${step}`,
      'plain',
      area(0, floor, paper.width, 2 * small),
      say.scale,
      ticks.map((tick) =>
        word(tick ? say.seconds(tick) : '0', xOf(since + tick), small + 4, small, 'middle quiet'),
      ),
    ),
    ...(beside
      ? [
          heading(setting, say.deployment, beside, floor * 0.16, say.keeps),
          ...prospect(say.forEver, say.keeps, floor * 0.16 + under, true),
          ...prospect(say.untilDone, say.retries, top, false),
          ...beside.pods.slice(0, 1).map((pod) => bar(pod, floor * 0.16 + under)),
        ]
      : []),
    heading(setting, say.job, job, head, say.retries),
    ...stairs,
    {
      ...mark(
        'limit',
        'plain',
        isNarrow ? area(0, 44, 240, 24) : area(0, 110, 180, 60),
        say.limit(job.limit),
        [
          word(say.failures(job.failed), 0, 12, paper.type, job.failed > 0 ? 'strong no' : 'quiet'),
          word(
            `backoffLimit: ${job.limit}`,
            isNarrow ? 80 : 0,
            isNarrow ? 12 : 42,
            small,
            'mono quiet',
          ),
        ],
      ),
      layer: 'limit',
    },
    ...(job.end === ''
      ? []
      : [
          mark('end', `leaf ${job.end === 'Failed' ? 'denied' : 'kept'}`, verdict, say.over, [
            word(job.end, verdict.width / 2, verdict.height / 2, paper.type, 'middle mono strong'),
          ]),
        ]),
  ];
}

function clockOf(time: number, places = 2): string {
  return [(time / HOUR) % 24, (time / 60) % 60, time % 60]
    .slice(0, places)
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
}

function clock({ view: { now, isOff }, say, paper, isNarrow }: Setting): Mark {
  const state = isOff ? say.off : '';
  return isNarrow
    ? mark('clock', 'plain', area(178, 6, 180, 24), say.clock, [
        word(clockOf(now, 3), 180, 12, 20, 'right mono strong'),
        word(state, 76, 12, 12, 'right no'),
      ])
    : mark('clock', 'plain', area(0, 86, 260, 60), say.clock, [
        word(clockOf(now, 3), 0, 30, 44, 'mono strong'),
        word(state, 0, 68, paper.type, 'no'),
      ]);
}

function whyStarted({ say }: Setting, { job, due, missed }: Start): string {
  return say.started(job, clockOf(due)) + (missed > 1 ? say.dropped(missed - 1) : '');
}

/** The last three Jobs, large: they shrink into their minutes. */
function latest(setting: Setting, cron: Timetable): Mark[] {
  const { say, paper, small, isNarrow } = setting;
  return [
    heading(setting, say.cronJob, cron, small - 6, say.schedule(cron.schedule)),
    clock(setting),
    ...cron.started.slice(-3).map((start, i) => {
      const at = isNarrow
        ? area(0, 44 + 98 * i, paper.width, 86)
        : area(280 + 280 * i, 110, 250, 200);
      const [x, y] = [at.width / 2, at.height / 2];
      return mark(start.job, 'leaf kept', at, whyStarted(setting, start), [
        word(say.job, x, y * 0.42, paper.type, 'middle quiet'),
        word(clockOf(start.due), x, y, 2 * small, 'middle mono strong own'),
        ...fitted([start.job], [small, 12], at.width, { x, y: y * 1.58, look: 'middle mono' }),
      ]);
    }),
  ];
}

/** A row for each hour, a cell for each minute. Missed ones are dashes of one line, whose pitch the style sheet knows. */
function minutes(setting: Setting, cron: Timetable): Mark[] {
  const { view, say, small, isNarrow } = setting;
  const [left, top, pitch, row, thick] = isNarrow ? [46, 34, 5, 11, 8] : [380, 40, 12, 22, 17];
  const cell = (time: number, count = 1) =>
    area(
      left + Math.floor((time % HOUR) / 60) * pitch,
      top + Math.floor((time - cron.since) / HOUR) * row,
      count * pitch - pitch / 4,
      thick,
    );
  const hours = Array.from(
    { length: Math.floor((view.now - cron.since) / HOUR) + 1 },
    (_, i) => cron.since + i * HOUR,
  );
  return [
    heading(setting, say.cronJob, cron, small - 6, say.schedule(cron.schedule)),
    clock(setting),
    mark(
      'hours',
      'plain',
      area(left - 3.8 * small, 0, 3.4 * small, top + hours.length * row),
      say.rows,
      hours
        .filter((hour) => hours.length === 1 || hour % (2 * HOUR) === 0)
        .map((hour) => word(clockOf(hour), 0, cell(hour).y + thick / 2, small, 'mono quiet')),
    ),
    ...(isNarrow
      ? []
      : [
          mark(
            'columns',
            'plain',
            area(left, 12, 60 * pitch, 26),
            say.rows,
            ['00', '15', '30', '45'].map((minute) =>
              word(`:${minute}`, Number(minute) * pitch - 4, 13, small, 'mono quiet'),
            ),
          ),
        ]),
    ...cron.missed.flatMap(({ from, minutes: count }, i, all): Mark[] => {
      const at = cell(from, count);
      const begins = 0.3 + (0.6 * i) / all.length;
      return [
        {
          ...line(
            `cells ${from}`,
            { ...at, y: at.y + thick / 2, height: 0 },
            isNarrow ? 'cells fine' : 'cells',
          ),
          span: [begins, begins + 0.1],
        },
        mark(`missed ${from}`, 'plain', at, say.unmet(clockOf(from), count)),
      ];
    }),
    ...cron.started.map(
      (start): Mark => ({
        ...mark(start.job, 'barrier cell', cell(start.due), whyStarted(setting, start)),
        span: [0.05, 1],
      }),
    ),
    ...margin(setting, cron, cell),
  ];
}

/** What the minutes come to: how many were missed, which was made up, and what the controller has said. */
function margin(setting: Setting, cron: Timetable, cell: (time: number) => Area): Mark[] {
  const {
    say,
    paper: { type },
    small,
    isNarrow,
  } = setting;
  const { warning, deadline } = cron;
  const late = cron.started.filter(({ missed }) => missed > 1);
  const count = cron.missed.reduce((sum, one) => sum + one.minutes, late.length);
  const [width, y] = isNarrow ? [NARROW.width, 236] : [290, 176];
  const marks: Mark[] = [
    {
      ...mark('count', 'plain', area(0, y, width, 1.6 * type), say.count, [
        word(say.missed(count), 0, 0.8 * type, 1.2 * type, 'strong'),
      ]),
      span: LATE,
    },
  ];
  const start = late.at(-1);
  // Its words stand where the next hour will.
  if (start !== undefined && setting.view.now - start.due < HOUR - (start.due % HOUR)) {
    const at = cell(start.due);
    const side = start.due % HOUR < HOUR / 2 ? 1 : -1;
    const stem = area(at.x + at.width / 2, at.y + at.height, 0, type * 0.9);
    const text = say.madeUp(clockOf(start.due), start.late, start.missed);
    const length = widthOf(text, type);
    const x = side > 0 ? stem.x + type : stem.x - type - length;
    const foot = stem.y + stem.height;
    const label = area(
      Math.max(0, Math.min(x, setting.paper.width - length)),
      foot - type / 2,
      length,
      type,
    );
    // In mid-hour narrow paper has room on neither side: the stem then ends above the words.
    const isUnder = label.x < stem.x && stem.x < label.x + length;
    marks.push(
      line('stem', isUnder ? { ...stem, height: type * 0.3 } : stem, 'kept'),
      ...(isUnder ? [] : [line('foot', area(stem.x, foot, side * type * 0.6, 0), 'kept')]),
      mark('made up', 'plain', label, whyStarted(setting, start), [
        word(text, 0, type / 2, type, 'strong own'),
      ]),
    );
  }
  if (start !== undefined && deadline !== null && start.missed < count) {
    const counted = cron.missed
      .flatMap(({ from, minutes: length }) => Array.from({ length }, (_, i) => from + 60 * i))
      .filter((time) => time < start.due)
      .concat(start.due)
      .slice(-start.missed);
    const why = say.deadline(say.seconds(deadline));
    marks.push(
      ...counted.map((time) =>
        mark(
          `counted ${time}`,
          'kept cell',
          cell(time),
          time === start.due ? whyStarted(setting, start) : why,
        ),
      ),
    );
  }
  const below = y + 2 * type;
  if (warning !== null) {
    const size = isNarrow ? 12 : 16;
    const { words, height } = printed(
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
        say.warning(cron.name),
        [word(warning.reason, 0, 0.8 * type, type, 'mono strong no'), ...words],
      ),
      layer: 'warning',
    });
  } else if (deadline !== null)
    marks.push(
      mark(
        'deadline',
        'plain',
        area(0, below, width, 3 * type),
        say.deadline(say.seconds(deadline)),
        [
          word(`startingDeadlineSeconds: ${deadline}`, 0, 0.8 * type, Math.min(small, 16), 'mono'),
          word(start ? say.noWarning(start.missed) : '', 0, 2.3 * type, type, 'strong own'),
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
    forEver: 'for ever',
    untilDone: 'until done',
    keeps: 'Its work is never done. A program that ends here is started again.',
    retries: 'It makes a new pod for each one that fails, until the work has succeeded.',
    runs: 'it has not ended.',
    failed: 'it has failed. The pod stays, so that you can read its log.',
    succeeded: 'its program ended with exit code 0. Nobody starts it again.',
    seconds: (seconds: number) => `${seconds} s`,
    waited: (time: string) =>
      `The next pod came ${time} after this failure. A Job doubles its wait, so that the cause has time to pass.`,
    scale: 'The time since the first of these pods of the Job was made.',
    failures: (count: number) => `${count} failed`,
    limit: (most: number) =>
      `It tries again ${most} times at most. If those fail too, the Job is Failed.`,
    over: 'This is final: the Job makes no further pod.',
    schedule: (text: string) =>
      `Its schedule is ${text}. The places mean minute, hour, day, month and weekday; * is “every”.`,
    clock: 'The time of day in the cluster, in UTC. It goes on while the machines are off.',
    off: 'cluster off',
    started: (job: string, time: string) =>
      `${job} is the Job for ${time}. Its number is that minute, so it cannot be made twice.`,
    dropped: (count: number) => ` The ${count} times before it get none.`,
    rows: 'Each row is an hour, each cell a minute. A coloured one has had its Job.',
    unmet: (time: string, count: number) => `Due from ${time} on, and without a Job: ${count} min.`,
    missed: (count: number) => `${count} missed`,
    count: 'So many of these minutes were due and got no Job in time.',
    madeUp: (time: string, late: number, count: number) =>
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
    forEver: '끝없이',
    untilDone: '마칠 때까지',
    keeps: '끝이 없는 일이에요. 프로그램이 끝나면 다시 시작돼요.',
    retries: '일이 성공할 때까지, 파드가 실패할 때마다 새 파드를 만들어요.',
    runs: '아직 끝나지 않았어요.',
    failed: '실패했어요. 로그를 볼 수 있게 파드는 남아요.',
    succeeded: '프로그램이 종료 코드 0으로 끝났어요. 다시 시작하지 않아요.',
    seconds: (seconds: number) => `${seconds}초`,
    waited: (time: string) =>
      `실패하고 ${time} 뒤에 다음 파드가 생겼어요. 원인이 사라질 틈을 주려고 매번 두 배씩 기다려요.`,
    scale: '여기 보이는 잡의 첫 파드가 생긴 뒤 흐른 시간이에요.',
    failures: (count: number) => `실패 ${count}번`,
    limit: (most: number) => `최대 ${most}번까지 다시 해요. 그래도 안 되면 잡은 Failed가 돼요.`,
    over: '최종 상태예요. 잡은 파드를 더 만들지 않아요.',
    schedule: (text: string) => `일정: ${text}. 차례로 분, 시, 일, 월, 요일이고 *는 “매번”이에요.`,
    clock: '클러스터의 시각(UTC)이에요. 머신이 꺼져 있어도 시간은 흘러요.',
    off: '클러스터 꺼짐',
    started: (job: string, time: string) =>
      `${job}: ${time} 몫의 잡이에요. 이름의 숫자가 그 시각이라 두 번 만들 수 없어요.`,
    dropped: (count: number) => ` 그 앞의 ${count}번은 건너뛰어요.`,
    rows: '한 줄이 한 시간, 한 칸이 1분이에요. 색칠된 칸에는 잡이 있었어요.',
    unmet: (time: string, count: number) => `${time}부터 ${count}분 동안, 때가 됐는데 잡이 없어요.`,
    missed: (count: number) => `${count}번 놓침`,
    count: '때가 됐는데 제때 잡을 받지 못한 칸의 수예요.',
    madeUp: (time: string, late: number, count: number) =>
      `${time} 몫, ${late}초 늦음: ${count}번 중 마지막`,
    warning: (name: string) =>
      `Warning 이벤트예요. kubectl describe cronjob ${name} 명령으로 볼 수 있어요.`,
    deadline: (time: string) => `${time} 넘게 지난 실행은 시작하지도, 세지도 않아요.`,
    noWarning: (count: number) => `${count}번만 셈, 경고 없음`,
  },
};
