/** Lays out the chart of a workload's pods over time. */

import type { TemplateRevision } from '../../explain/object-history/podHistories';
import type {
  PodCountSample,
  PodGroup,
  PodRow,
  ScalingView,
  WorkloadHistory,
} from '../../explain/object-history/workloadHistory';
import type { Size } from '../../scenario/format/size';
import { SECOND } from '../../sim/base/kernel/time';
import { type Area, area } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createKitMark } from '../../viz/kit/kitMark';
import {
  createMomentLine,
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  placeSpan,
  type TimeScale,
} from '../../viz/kit/lanes';
import { createLinkMark } from '../../viz/kit/link';
import { createPodMark, type PodItem } from '../../viz/kit/pod';
import {
  fitMarkText,
  type Mark,
  type MarkPart,
  type MarkText,
  markText,
  type Tone,
} from '../../viz/marks';
import { measureText, truncateText } from '../../viz/text';
import { formatRunTime } from '../../worker/lessons/narration';
import { formatMetricAmount } from './scalingRows';
import { isScheduled, type WorkloadHistoryTexts } from './workloadHistoryTexts';
import { describePodSummaries } from './workloadViews';

interface LayoutContext extends Size {
  readonly history: WorkloadHistory;
  readonly now: number;
  readonly labels: WorkloadHistoryTexts;
  /** The x where the time axis starts, and the y of the chart's zero line. */
  readonly left: number;
  readonly baselineY: number;
  readonly scale: TimeScale;
  readonly podItems: ReadonlyMap<string, PodItem>;
  readonly tone: Tone;
}

const FONT_SIZE = 12;
const ROW_HEIGHT = 26;
const TOP_MARGIN = 14;
const AXIS_HEIGHT = 28;
const NEW_VERSION_TONE = 'w2';
const BOUND_KEYS = ['most', 'maxReplicas', 'wanted', 'minReplicas', 'least'] as const;

export function layoutWorkloadHistory(
  history: WorkloadHistory,
  now: number,
  size: Size,
  labels: WorkloadHistoryTexts,
): Size & { readonly marks: readonly Mark[] } {
  const { podCounts, groups, shortfall } = history;
  const left = size.width < 480 ? 116 : 152;
  const from = Math.min(now, podCounts[0]?.at ?? now);
  // A retry far in the future is omitted, because it would compress the whole history.
  const retry =
    shortfall.retryAt != null && shortfall.retryAt - now < 3 * (now - from)
      ? shortfall.retryAt
      : null;
  const to = Math.max(now, retry ?? 0, from + 1_000_000);
  const scale = createTimeScale({ from, to, second: SECOND }, left, size.width - 2);
  const rowsHeight = groups.reduce((sum, { count }) => sum + 1 + count, 0) * ROW_HEIGHT;
  const baselineY = Math.max(
    // In a short frame the chart takes priority over all but four rows.
    Math.min(96, size.height - AXIS_HEIGHT - 4 * ROW_HEIGHT),
    size.height * 0.33,
    Math.min(size.height * 0.5, size.height - AXIS_HEIGHT - rowsHeight),
  );
  const items = describePodSummaries(
    groups
      .flatMap(({ rows }) => rows)
      .map(({ id, name, summary, spans }) => ({
        id,
        name,
        printedStatus: summary,
        isReady: spans.at(-1)?.state === 'ready',
      })),
  );
  const podItems = new Map(items.map((item) => [item.id, item]));
  const ownTone = items[0]?.tone ?? 'w0';
  const tone = ownTone === NEW_VERSION_TONE ? 'w0' : ownTone;
  const ctx = { ...size, history, now, labels, left, baselineY, scale, podItems, tone } as const;
  const marks = [
    ...layoutChart(ctx),
    createTimeAxis({ id: 'axis', units: labels.timeUnits }, scale, baselineY),
    ...layoutGroups(ctx),
    createMomentLine({ id: 'now' }, scale, now, [0, baselineY]),
  ];
  if (retry !== null && retry > now) {
    const details = [`${isScheduled(shortfall.cause) ? labels.nextRun : labels.nextTry} →`, '→'];
    marks.push(
      createSpanMark(
        { id: 'retry', variant: 'empty', details, label: labels.explanations.retry },
        placeSpan(scale, { y: baselineY - 24, height: 24 }, now, retry),
      ),
    );
  }
  return { ...size, marks };
}

/** A mark that is only text, in several places. */
function createTextMark(id: string, label: string, bounds: Area, texts: readonly MarkText[]): Mark {
  return createKitMark('label', { id, label }, NEW_VERSION_TONE, bounds, { texts });
}

function layoutChart({
  history: { podCounts },
  now,
  labels,
  left,
  baselineY,
  scale,
  tone,
}: LayoutContext): Mark[] {
  const peak = Math.max(
    1,
    ...podCounts.flatMap(({ ready, unready, most = 0, wanted = 0 }) => [
      ready + unready,
      most,
      wanted,
    ]),
  );
  // A bound far above the peak is not drawn, because it would flatten the chart. The calculation
  // table still shows it.
  const isDrawn = (count?: number): count is number => count !== undefined && count <= 4 * peak;
  const top = Math.max(
    peak,
    ...podCounts.flatMap((level) => [level.minReplicas, level.maxReplicas]).filter(isDrawn),
  );
  const countToY = (count: number) => baselineY - ((baselineY - TOP_MARGIN) * count) / top;
  const buildStepPath = (getCount: (level: PodCountSample) => number | undefined) =>
    podCounts
      .map((level, i) => {
        const [count, before] = [getCount(level), podCounts[i - 1]];
        if (!isDrawn(count)) return '';
        const start = before && isDrawn(getCount(before)) ? 'V' : `M${scale.toX(level.at)} `;
        return `${start}${countToY(count)}H${scale.toX(podCounts[i + 1]?.at ?? now)}`;
      })
      .join('');
  const last = podCounts.at(-1);
  if (last === undefined) return [];
  const buildAreaPath = (getCount: (level: PodCountSample) => number) =>
    `${buildStepPath(getCount)}V${baselineY}H${left}Z`;
  // The area of unready pods is hollow and dashed, because projectors wash out hues.
  const parts: MarkPart[] = [
    {
      path: buildAreaPath(({ ready, unready }) => ready + unready),
      fill: 'card',
      stroke: 'tone',
      dash: '4 3',
    },
    { path: buildAreaPath(({ ready }) => ready), fill: 'tint', stroke: 'tint', strokeWidth: 2 },
    {
      path: buildAreaPath(({ updatedReady }) => updatedReady),
      fill: 'tint',
      tone: NEW_VERSION_TONE,
    },
    { path: buildStepPath(({ wanted }) => wanted), stroke: 'edge' },
    ...BOUND_KEYS.filter((key) => key !== 'wanted').map(
      (key): MarkPart => ({
        path: buildStepPath((level) => level[key]),
        stroke: 'ink',
        strokeWidth: 2,
      }),
    ),
  ];
  const layoutLevelLabel = (
    key: keyof WorkloadHistoryTexts['levels'],
    right: number,
    y: number,
    className: string,
  ): Mark => {
    const share =
      key === 'ready' && last.updatedReady > 0 ? `, ${labels.renewed(last.updatedReady)}` : '';
    const text = labels.levels[key](last[key] ?? 0) + share;
    const width = Math.min(right, measureText(text, FONT_SIZE) + 4);
    return createTextMark(
      key,
      `${text}. ${labels.explanations[key]}`,
      area(right - width, y - 8, width, 16),
      [markText(text, width - 2, 8, FONT_SIZE, `right ${className}`)],
    );
  };
  const marks = [createKitMark('chart', { id: 'chart' }, tone, area(0, 0, 0, 0), { parts })];
  let y = Number.NEGATIVE_INFINITY;
  for (const key of BOUND_KEYS) {
    const count = last[key];
    if (!isDrawn(count)) continue;
    // With thousands of pods the three lines may coincide, so their labels are spaced apart.
    y = Math.max(y + 16, countToY(count));
    marks.push(layoutLevelLabel(key, left - 6, y, key === 'wanted' ? 'quiet' : 'strong'));
  }
  // Places a label between two lines, in the widest gap within its band.
  const findLabelY = (low: number, high: number) => {
    const lineYs = [low, high, last.updatedReady, ...BOUND_KEYS.map((key) => last[key] ?? low)]
      .filter((count) => count >= low && count <= high)
      .map(countToY)
      .sort((a, b) => a - b);
    const [widest] = lineYs
      .map((at, i) => ({ at, gap: (lineYs[i + 1] ?? at) - at }))
      .sort((a, b) => b.gap - a.gap);
    return widest && widest.gap >= 14
      ? widest.at + widest.gap / 2
      : Math.max(6, countToY(high) - 8);
  };
  const right = Math.max(left + 110, scale.toX(now) - 6);
  const readyY = last.ready > 0 ? findLabelY(0, last.ready) : baselineY + 8;
  if (last.ready > 0) marks.push(layoutLevelLabel('ready', right, readyY, ''));
  if (last.unready > 0)
    marks.push(
      layoutLevelLabel(
        'unready',
        right,
        Math.min(readyY - 16, findLabelY(last.ready, last.ready + last.unready)),
        '',
      ),
    );
  return marks;
}

/**
 * Distributes the available rows among the groups. Pods without a row are counted in the group's
 * header.
 */
function layoutGroups(ctx: LayoutContext): Mark[] {
  const { history, height, baselineY } = ctx;
  let freeRows = Math.max(1, Math.floor((height - baselineY - AXIS_HEIGHT) / ROW_HEIGHT + 0.01));
  const selectedGroup = history.groups.find(({ rows }) => rows[0]?.isSelected);
  const rowsByGroup = new Map<PodGroup, number>(selectedGroup ? [[selectedGroup, 1]] : []);
  freeRows = Math.max(1, freeRows - rowsByGroup.size);
  const visibleGroups = history.groups
    .toSorted((a, b) => Number(a === selectedGroup) - Number(b === selectedGroup))
    .slice(-freeRows);
  const groups = history.groups.filter((group) => visibleGroups.includes(group));
  freeRows -= groups.length;
  const countLiveRows = ({ rows }: PodGroup) =>
    rows.filter(({ note, isSelected }) => isSelected || note !== 'removed').length;
  for (const countNeededRows of [countLiveRows, ({ rows }: PodGroup) => rows.length])
    for (const [i, group] of groups
      .toSorted((a, b) => countNeededRows(a) - countNeededRows(b))
      .entries()) {
      const allotted = rowsByGroup.get(group) ?? 0;
      const extra = Math.min(
        countNeededRows(group) - allotted,
        Math.ceil(freeRows / (groups.length - i)),
      );
      rowsByGroup.set(group, allotted + extra);
      freeRows -= extra;
    }
  let y = baselineY + AXIS_HEIGHT;
  return groups.flatMap((group) => {
    const rows = group.rows.slice(0, rowsByGroup.get(group)).sort((a, b) => a.order - b.order);
    const marks = [
      layoutGroupHeader(ctx, group, group.count - rows.length, y),
      ...rows.flatMap((row, i) => layoutPodRow(ctx, row, y + (i + 1) * ROW_HEIGHT)),
    ];
    y += (rows.length + 1) * ROW_HEIGHT;
    return marks.map((mark) => ({ ...mark, key: `${group.id} ${mark.key}` }));
  });
}

function layoutGroupHeader(
  { width, left, labels }: LayoutContext,
  { id, name, type, summary, statusCounts, revision, deletedAt }: PodGroup,
  hiddenCount: number,
  y: number,
): Mark {
  const state = deletedAt === null ? summary : labels.deleted(formatRunTime(deletedAt));
  const head = `${type} ${state}`;
  const version = formatRevision(revision, labels);
  const counts = statusCounts
    .map(([status, count]) => `${count} ${status === 'unready' ? labels.unready : status}`)
    .join(', ');
  const more =
    hiddenCount > 0 && (deletedAt === null || counts !== '') ? labels.more(hiddenCount) : '';
  const textVariants = [
    [version, head, more && counts, more],
    [version, head, more],
    [version, state, more],
    [revision && labels.ages[revision.age], state, more],
    [state],
  ].map((parts) => parts.filter(Boolean).join(' · '));
  return createTextMark(id, `${name}: ${textVariants[0]}`, area(0, y, width, ROW_HEIGHT), [
    markText(
      truncateText(name, FONT_SIZE, left - 8, 'strong'),
      2,
      ROW_HEIGHT / 2,
      FONT_SIZE,
      'strong',
    ),
    ...fitMarkText(textVariants, [FONT_SIZE], width - left, {
      x: left,
      y: ROW_HEIGHT / 2,
      className: revision?.age === 'new' ? 'tone' : 'quiet',
    }),
  ]);
}

function formatRevision(revision: TemplateRevision | null, labels: WorkloadHistoryTexts): string {
  if (revision === null) return '';
  return [
    labels.ages[revision.age],
    ...revision.images.map((image) => image.split('/').at(-1)),
  ].join(' · ');
}

function layoutPodRow(
  { history, width, left, now, scale, labels, podItems, tone }: LayoutContext,
  { id, name, summary, note, spans, revision, failureAt, hasFailed }: PodRow,
  y: number,
): Mark[] {
  const lane = { y: y + 4, height: ROW_HEIGHT - 8 };
  const bars = spans.flatMap(({ at, state, isNew }, i) =>
    state === 'over'
      ? []
      : createSpanMark(
          {
            id: `${id} ${i}`,
            variant: state === 'ready' ? 'tinted' : 'empty',
            tone: state === 'ending' ? 'muted' : isNew ? NEW_VERSION_TONE : tone,
          },
          placeSpan(scale, lane, at, spans[i + 1]?.at ?? now, 1),
        ),
  );
  const state = spans.at(-1)?.state;
  const status =
    state === 'ready'
      ? ''
      : state === 'unready' && summary === 'Running'
        ? labels.unready
        : summary;
  const parts = [
    status,
    formatRevision(revision, labels),
    history.scaling && (spans[0]?.at ?? 0) > history.scaling.at ? labels.notCountedYet : '',
    note === null ? '' : labels.notes[note],
    ...describePodSample(history.scaling, name, labels),
  ].filter(Boolean);
  // Shorter variants drop words from the end. `Running` is dropped first, because alone it would
  // suggest that the pod is ready.
  const textVariants = parts.map((_, i) => parts.slice(0, parts.length - i).join(', '));
  if (status === labels.unready) textVariants.unshift(`${summary}, ${textVariants[0]}`);
  const label = [textVariants[0] ?? summary];
  const { x = left - 6, width: length = 0 } = bars.at(-1) ?? {};
  const start = failureAt === null ? (bars[0]?.x ?? left) : scale.toX(failureAt);
  const longest = bars.toSorted((a, b) => b.width - a.width)[0] ?? { x, width: 0 };
  // Candidate text positions in order of preference: after the bar, inside it, before it.
  const textPositions = [
    [x + length + 6, width - x - length, 'quiet'],
    [x + length - 6, length, 'right'],
    [start - 6, start - left, 'right quiet'],
    [longest.x + longest.width - 6, longest.width, 'right'],
  ] as const;
  const textMarks = textVariants.flatMap((text) =>
    textPositions.flatMap(([from, availableWidth, className]) =>
      fitMarkText([text], [FONT_SIZE], availableWidth - 12, {
        x: from,
        y: ROW_HEIGHT / 2,
        className: hasFailed ? `${className} no strong` : className,
      }),
    ),
  );
  if (hasFailed)
    bars.push(
      createBoxMark(
        { id: `${id} end`, variant: 'solid', tone: 'fail' },
        area(x + length - 1, y + 4, 3, ROW_HEIGHT - 8),
      ),
    );
  if (failureAt !== null && spans[0]) {
    const time = `${Math.round((spans[0].at - failureAt) / 1e6)}\u00a0s`;
    const gap = scale.toX(spans[0].at) - start;
    const route = [start, start + gap].map((at) => ({ x: at, y: y + ROW_HEIGHT - 4 }));
    const place = { x: gap / 2, y: -8, className: 'middle quiet' };
    bars.push({
      ...createLinkMark({ id: `${id} gap`, route }),
      texts: fitMarkText([labels.waited(time), time], [FONT_SIZE], gap, place),
    });
    label.push(labels.afterFailure(time));
  }
  const item = podItems.get(id);
  // The whole row is the button, so the pod's own mark takes no clicks.
  const pods = (item ? [item] : []).map(({ label: _, ...pod }) => {
    const isGone = note === 'removed' || note === 'unmade';
    const shown = {
      ...pod,
      id: `${id} pod`,
      ...(isGone &&
        ({ tone: 'muted', state: note === 'unmade' ? 'pending' : 'terminating' } as const)),
    };
    return createPodMark(shown, { x: 10, y: y + 1 }, { width: left - 18 });
  });
  return [
    ...bars,
    ...pods,
    createTextMark(
      id,
      `${name}: ${label.join(', ')}`,
      area(0, y, width, ROW_HEIGHT),
      textMarks.slice(0, 1),
    ),
  ];
}

function describePodSample(
  scaling: ScalingView | null,
  pod: string,
  labels: WorkloadHistoryTexts,
): string[] {
  const { pods = [], resource = '' } = scaling?.averages[0] ?? {};
  return pods
    .filter(({ name }) => name === pod)
    .flatMap(({ sampleCategory, used, assumed }) => [
      sampleCategory === 'counted' ? labels.counted : labels.sampleStatuses[sampleCategory],
      sampleCategory === 'counted' ? formatMetricAmount(used ?? 0, resource) : '',
      assumed === null ? '' : labels.assumed(formatMetricAmount(assumed, resource)),
    ]);
}
