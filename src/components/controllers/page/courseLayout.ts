import type { Size } from '../../../scenario/panel';
import { timeTicks } from '../../../ui/axis';
import { fitted, type Mark, widthOf, word } from '../../../ui/marks';
import { printTime } from '../../../ui/narration';
import type { Mean } from '../autoscaling';
import type { Edition, Group, Level, Row, Scaling, WorkloadCourse } from '../views/course';
import { type CourseTexts, isScheduled } from './courseTexts';

/** A workload over time: how many pods between which bounds, and on the same axis the life of each. CSS pixels. */
export interface CourseMarks extends Size {
  readonly paths: readonly { readonly key: string; readonly d: string }[];
  readonly marks: readonly Mark[];
}

interface Sheet extends Size {
  readonly course: WorkloadCourse;
  readonly now: number;
  readonly say: CourseTexts;
  /** Where time begins, and where the chart's zero lies. */
  readonly left: number;
  readonly ground: number;
  readonly xOf: (at: number) => number;
}

const TYPE = 12;
const ROW = 22;
const TOP = 14;
const AXIS = 28;
const BOUNDS = ['most', 'maxReplicas', 'wanted', 'minReplicas', 'least'] as const;

export function layoutCourse(
  course: WorkloadCourse,
  now: number,
  size: Size,
  say: CourseTexts,
): CourseMarks {
  const { levels, groups, why } = course;
  const left = size.width < 480 ? 116 : 152;
  const from = Math.min(now, levels[0]?.at ?? now);
  // A try that is hours away would squeeze all that has happened.
  const retry = why.retryAt != null && why.retryAt - now < 3 * (now - from) ? why.retryAt : null;
  const to = Math.max(now, retry ?? 0, from + 1_000_000);
  const span = size.width - left - 2;
  const xOf = (at: number) => left + (span * (Math.max(from, at) - from)) / (to - from);
  const needed = groups.reduce((all, { count }) => all + 1 + count, 0) * ROW;
  const ground = Math.max(
    // In a low frame the chart comes before all rows but four.
    Math.min(96, size.height - AXIS - 4 * ROW),
    size.height * 0.33,
    Math.min(size.height * 0.5, size.height - AXIS - needed),
  );
  const sheet = { ...size, course, now, say, left, ground, xOf };
  const chart = chartOf(sheet);
  const ticks = timeTicks(from, to, ((to - from) * 64) / span)
    .filter(({ at }) => xOf(at) < size.width - 16)
    .map(({ at, text }) => word(text, xOf(at) - left, 12, TYPE, 'middle quiet'));
  const marks = [
    ...chart.marks,
    { ...box('axis', 'line', left, ground, span, 0), words: ticks },
    ...listOf(sheet),
    box('now', 'line now', xOf(now), 0, 0, ground),
  ];
  if (retry !== null && retry > now) {
    const width = xOf(retry) - xOf(now);
    marks.push({
      ...box('retry', 'vacant', xOf(now), ground - 24, width, 24),
      words: fitted(
        [`${isScheduled(why.cause) ? say.nextRun : say.nextTry} →`, '→'],
        [TYPE],
        width - 8,
        {
          x: width - 4,
          y: 12,
          look: 'right',
        },
      ),
      is: { entity: 'retry', label: say.meanings.retry },
    });
  }
  return { ...size, paths: chart.paths, marks };
}

function chartOf({ course: { levels }, now, say, left, ground, xOf }: Sheet) {
  const peak = Math.max(
    1,
    ...levels.flatMap(({ ready, unready, most = 0, wanted = 0 }) => [
      ready + unready,
      most,
      wanted,
    ]),
  );
  // A ceiling far above all that has happened would flatten it; the sums still name it.
  const isDrawn = (count?: number): count is number => count !== undefined && count <= 4 * peak;
  const top = Math.max(
    peak,
    ...levels.flatMap((one) => [one.minReplicas, one.maxReplicas]).filter(isDrawn),
  );
  const yOf = (count: number) => ground - ((ground - TOP) * count) / top;
  const stairs = (read: (level: Level) => number | undefined) =>
    levels
      .map((level, i) => {
        const [count, before] = [read(level), levels[i - 1]];
        if (!isDrawn(count)) return '';
        const start = before && isDrawn(read(before)) ? 'V' : `M${xOf(level.at)} `;
        return `${start}${yOf(count)}H${xOf(levels[i + 1]?.at ?? now)}`;
      })
      .join('');
  const last = levels.at(-1);
  if (last === undefined) return { paths: [], marks: [] };
  const paths = [
    { key: 'unready', d: `${stairs(({ ready, unready }) => ready + unready)}V${ground}H${left}Z` },
    { key: 'ready', d: `${stairs(({ ready }) => ready)}V${ground}H${left}Z` },
    { key: 'renewed', d: `${stairs(({ renewed }) => renewed)}V${ground}H${left}Z` },
    ...BOUNDS.toSorted((a, b) => Number(b === 'wanted') - Number(a === 'wanted')).map((key) => ({
      key,
      d: stairs((level) => level[key]),
    })),
  ];
  const named = (
    key: keyof CourseTexts['levels'],
    right: number,
    y: number,
    look: string,
  ): Mark => {
    const share = key === 'ready' && last.renewed > 0 ? `, ${say.renewed(last.renewed)}` : '';
    const text = say.levels[key](last[key] ?? 0) + share;
    const width = Math.min(right, widthOf(text, TYPE) + 4);
    return {
      ...box(key, 'plain', right - width, y - 8, width, 16),
      words: [word(text, width - 2, 8, TYPE, `right ${look}`)],
      is: { entity: key, label: `${text}. ${say.meanings[key]}` },
    };
  };
  const marks: Mark[] = [];
  let y = Number.NEGATIVE_INFINITY;
  for (const key of BOUNDS) {
    const count = last[key];
    if (!isDrawn(count)) continue;
    // Among thousands of pods the three lines may be one.
    y = Math.max(y + 16, yOf(count));
    marks.push(named(key, left - 6, y, key === 'wanted' ? 'quiet' : 'strong'));
  }
  // Words stand between two lines, in the widest gap that their band has.
  const within = (low: number, high: number) => {
    const cuts = [low, high, last.renewed, ...BOUNDS.map((key) => last[key] ?? low)]
      .filter((count) => count >= low && count <= high)
      .map(yOf)
      .sort((a, b) => a - b);
    const [widest] = cuts
      .map((at, i) => ({ at, gap: (cuts[i + 1] ?? at) - at }))
      .sort((a, b) => b.gap - a.gap);
    return widest && widest.gap >= 14 ? widest.at + widest.gap / 2 : Math.max(6, yOf(high) - 8);
  };
  const right = Math.max(left + 110, xOf(now) - 6);
  const readyY = last.ready > 0 ? within(0, last.ready) : ground + 8;
  if (last.ready > 0) marks.push(named('ready', right, readyY, ''));
  if (last.unready > 0)
    marks.push(
      named(
        'unready',
        right,
        Math.min(readyY - 16, within(last.ready, last.ready + last.unready)),
        '',
      ),
    );
  return { paths, marks };
}

/** Groups share the rows that there is room for; what has none is counted. */
function listOf(sheet: Sheet): Mark[] {
  const { course, height, ground } = sheet;
  let free = Math.max(1, Math.floor((height - ground - AXIS) / ROW + 0.01));
  const chosen = course.groups.find(({ rows }) => rows[0]?.isSelected);
  const seats = new Map<Group, number>(chosen ? [[chosen, 1]] : []);
  free = Math.max(1, free - seats.size);
  const kept = course.groups
    .toSorted((a, b) => Number(a === chosen) - Number(b === chosen))
    .slice(-free);
  const groups = course.groups.filter((group) => kept.includes(group));
  free -= groups.length;
  const living = ({ rows }: Group) =>
    rows.filter(({ note, isSelected }) => isSelected || note !== 'removed').length;
  for (const claim of [living, ({ rows }: Group) => rows.length])
    for (const [i, group] of groups.toSorted((a, b) => claim(a) - claim(b)).entries()) {
      const had = seats.get(group) ?? 0;
      const more = Math.min(claim(group) - had, Math.ceil(free / (groups.length - i)));
      seats.set(group, had + more);
      free -= more;
    }
  let y = ground + AXIS;
  return groups.flatMap((group) => {
    const rows = group.rows.slice(0, seats.get(group)).sort((a, b) => a.order - b.order);
    const marks = [
      headOf(sheet, group, group.count - rows.length, y),
      ...rows.flatMap((row, i) => rowOf(sheet, row, y + (i + 1) * ROW)),
    ];
    y += (rows.length + 1) * ROW;
    return marks.map((mark) => ({ ...mark, key: `${group.id} ${mark.key}` }));
  });
}

function headOf(
  { width, left, say }: Sheet,
  { id, name, type, gist, tally, edition, deletedAt }: Group,
  hidden: number,
  y: number,
): Mark {
  const state = deletedAt === null ? gist : say.deleted(printTime(deletedAt));
  const head = `${type} ${state}`;
  const version = editionIn(edition, say);
  const counts = tally
    .map(([status, count]) => `${count} ${status === 'unready' ? say.unready : status}`)
    .join(', ');
  const more = hidden > 0 && (deletedAt === null || counts !== '') ? say.more(hidden) : '';
  const told = [
    [version, head, more && counts, more],
    [version, head, more],
    [version, state, more],
    [edition && say.ages[edition.age], state, more],
    [state],
  ].map((parts) => parts.filter(Boolean).join(' · '));
  return {
    ...box(id, 'plain', 0, y, width, ROW),
    words: [
      word(tail(name, left - 8), 2, ROW / 2, TYPE, 'mono strong'),
      ...fitted(told, [TYPE], width - left, {
        x: left,
        y: ROW / 2,
        look: edition?.age === 'new' ? 'own' : 'quiet',
      }),
    ],
    is: { entity: id, label: `${name}: ${told[0]}` },
  };
}

function editionIn(edition: Edition | null, say: CourseTexts): string {
  if (edition === null) return '';
  return [say.ages[edition.age], ...edition.images.map((image) => image.split('/').at(-1))].join(
    ' · ',
  );
}

function rowOf(
  { course, width, left, now, xOf, say }: Sheet,
  { id, name, gist, note, spans, edition, failureAt, hasFailed }: Row,
  y: number,
): Mark[] {
  const bars = spans.flatMap(({ at, state, isNew }, i) =>
    state === 'over'
      ? []
      : box(
          `${id} ${i}`,
          `life ${state}${isNew ? ' renewed' : ''}`,
          xOf(at),
          y + 3,
          Math.max(1, xOf(spans[i + 1]?.at ?? now) - xOf(at)),
          ROW - 6,
        ),
  );
  const state = spans.at(-1)?.state;
  const status =
    state === 'ready' ? '' : state === 'unready' && gist === 'Running' ? say.unready : gist;
  const parts = [
    status,
    editionIn(edition, say),
    course.scaling && (spans[0]?.at ?? 0) > course.scaling.at ? say.unseen : '',
    note === null ? '' : say.notes[note],
    ...sampleOf(course.scaling, name, say),
  ].filter(Boolean);
  // Words are dropped from the end, and `Running` before all: alone it would say the opposite.
  const wordings = parts.map((_, i) => parts.slice(0, parts.length - i).join(', '));
  if (status === say.unready) wordings.unshift(`${gist}, ${wordings[0]}`);
  const label = [wordings[0] ?? gist];
  const { x = left - 6, width: length = 0 } = bars.at(-1) ?? {};
  const start = failureAt === null ? (bars[0]?.x ?? left) : xOf(failureAt);
  const longest = bars.toSorted((a, b) => b.width - a.width)[0] ?? { x, width: 0 };
  // Behind its bar, else in it, else before it.
  const places = [
    [x + length + 6, width - x - length, 'quiet'],
    [x + length - 6, length, 'right'],
    [start - 6, start - left, 'right quiet'],
    [longest.x + longest.width - 6, longest.width, 'right'],
  ] as const;
  const said = wordings.flatMap((text) =>
    places.flatMap(([from, room, look]) =>
      fitted([text], [TYPE], room - 12, {
        x: from,
        y: ROW / 2,
        look: hasFailed ? `${look} no strong` : look,
      }),
    ),
  );
  if (hasFailed) bars.push(box(`${id} end`, 'life failed', x + length - 1, y + 3, 3, ROW - 6));
  if (failureAt !== null && spans[0]) {
    const time = `${Math.round((spans[0].at - failureAt) / 1e6)}\u00a0s`;
    const gap = xOf(spans[0].at) - start;
    bars.push({
      ...box(`${id} gap`, 'line', start, y + ROW - 3, gap, 0),
      words: fitted([say.waited(time), time], [TYPE], gap, {
        x: gap / 2,
        y: -8,
        look: 'middle quiet',
      }),
    });
    label.push(say.afterFailure(time));
  }
  // Names that were drawn differ in their last five letters.
  const own = /-([a-z0-9]{5})$/.exec(name)?.[1] ?? name;
  return [
    ...bars,
    {
      ...box(id, 'plain', 0, y, width, ROW),
      words: [word(tail(own, left - 24), 18, ROW / 2, TYPE, 'mono'), ...said.slice(0, 1)],
      is: { entity: id, label: `${name}: ${label.join(', ')}` },
    },
  ];
}

function sampleOf(scaling: Scaling | null, pod: string, say: CourseTexts): string[] {
  const { pods = [], resource = '' } = scaling?.averages[0] ?? {};
  return pods
    .filter(({ name }) => name === pod)
    .flatMap(({ standing, used, assumed }) => [
      standing === 'counted' ? say.counted : say.standings[standing],
      standing === 'counted' ? amountOf(used ?? 0, resource) : '',
      assumed === null ? '' : say.assumed(amountOf(assumed, resource)),
    ]);
}

/** Of thousandths. */
function amountOf(amount: number, resource: string): string {
  return resource === 'memory' ? `${Math.round(amount / 1000 / 2 ** 20)}Mi` : `${amount}m`;
}

/** Words, and what they come to. */
export type SumRow = readonly [string, string?];

/** An autoscaler's arithmetic from the top down: who counts, the mean, the size, and what tempers it. */
export function scalingRows(
  { averages, proposed, stabilized, limit, current, desired }: Scaling,
  say: CourseTexts,
): SumRow[] {
  const rows: SumRow[] = [];
  for (const {
    resource,
    isPercent,
    target,
    tally,
    first,
    second,
    verdict,
    replicas,
    error,
  } of averages) {
    const printed = (value: number) => (isPercent ? `${value}%` : amountOf(value, resource));
    const mean = ({ used, requested, pods, value }: Mean): SumRow => [
      `${resource} ${amountOf(used, resource)} ÷ ${isPercent ? amountOf(requested, resource) : pods}`,
      printed(value),
    ];
    rows.push(...tally.map(([standing, count]): SumRow => [say.standings[standing], `${count}`]));
    if (first !== null) rows.push(mean(first));
    if (second !== null) rows.push([say.again], mean(second));
    const last = second ?? first;
    if (last === null || verdict === 'failed') rows.push([error]);
    else
      rows.push(
        [`${printed(last.value)} ÷ ${say.target} ${printed(target)}`, last.ratio.toFixed(2)],
        [verdict === 'scaled' ? say.times(last.pods) : say[verdict], `${replicas}`],
      );
  }
  if (stabilized !== proposed) rows.push([say.stabilized, `${stabilized}`]);
  if (limit !== '') rows.push([limit, `${desired}`]);
  return [...rows, [say.desired, current === desired ? `${desired}` : `${current} → ${desired}`]];
}

function tail(name: string, width: number): string {
  const letters = Math.floor(width / widthOf('x', TYPE, 'mono'));
  return name.length <= letters ? name : `…${name.slice(1 - letters)}`;
}

function box(key: string, look: string, x: number, y: number, width: number, height: number): Mark {
  return { key, look, layer: '', x, y, width, height };
}
