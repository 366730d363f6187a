/** Up to four charts on one time axis, with the commands, the cursor and a compared run. */

import { scaleLinear } from 'd3-scale';
import type { Lang } from '../../i18n/text';
import type { ChartSeries, ChartsView } from '../../sim/inspection/chartsView';
import { getTimeTicks } from '../../viz/axis';
import { type Area, area } from '../../viz/geometry';
import { createAxisMark } from '../../viz/kit/axis';
import { createIcon } from '../../viz/kit/icons';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { pathData } from '../../viz/kit/paths';
import { assignLayer, type Mark, type MarkPart, type MarkText, markText } from '../../viz/marks';
import { measureText, truncateEnd } from '../../viz/text';
import { CHART_STYLES, chartTexts, formatValue } from './chartTexts';
import { FUTURE_OPACITY, formatSeconds } from './layoutBand';
import { getPlotRange } from './plotRange';

const GAP = 8;
const MIN_SIZE = 100;
/** Under the charts: the time axis, then the commands. */
const FOOTER_HEIGHT = 42;
const MAX_CARD_HEIGHT = 220;
const MIN_TICK_SPACING = 70;
const MAX_COMMANDS = 30;
const MAX_COMMAND_WIDTH = 260;

export interface ChartsInput {
  readonly view: ChartsView;
  readonly charts: readonly ChartSeries[];
  /** A compared run, and the caption that says what it is. */
  readonly other?: { readonly view: ChartsView; readonly caption: string } | null;
  readonly from: number;
  readonly to: number;
  readonly cursor: number;
  /** What follows the cursor is pale instead of absent. */
  readonly showsFuture: boolean;
  readonly width: number;
  readonly height: number;
  readonly lang: Lang;
  /** Names the entity of a chart's title, or of its restart at a time. */
  getEntity(series: ChartSeries, at?: number): string;
}

type ToPixels = (value: number) => number;

export function layoutCharts(input: ChartsInput): Mark[] {
  const { charts, from, to, cursor, width, height } = input;
  // While the window is resized, the stage can have no room for a moment.
  if (Math.min(width, height) < MIN_SIZE) return [];
  const { left, right, isNarrow } = getPlotRange(width);
  const toX = scaleLinear([from, to], [left, right]).clamp(true);
  const footer = FOOTER_HEIGHT + (isNarrow && input.other ? 16 : 0);
  const pitch = Math.min(MAX_CARD_HEIGHT, (height - footer + GAP) / Math.max(1, charts.length));
  const margin = isNarrow ? 12 : 16;
  const cards = charts.flatMap((series, i) => {
    const card = area(margin, 1 + i * pitch, width - 2 * margin, pitch - GAP - 1);
    return assignLayer(series.name, layoutChart(input, series, card, toX));
  });
  const bottom = charts.length * pitch - GAP;
  const ticks = getTimeTicks(from, to, ((to - from) * MIN_TICK_SPACING) / (right - left));
  const axisBounds = { x: left, y: bottom + 3, width: right - left };
  const caption = isNarrow ? { x: margin, y: bottom + 49 } : { x: 30, y: bottom + 32 };
  const captionWidth = (isNarrow ? right : left - 8) - caption.x;
  const text = input.other?.caption ?? '';
  // On a phone the lines would cross the titles, so each chart has its own.
  const top = isNarrow ? bottom : 1;
  return [
    ...cards,
    createAxisMark({ id: 'time axis', ticks, scale: toX }, axisBounds, 11),
    ...(text
      ? [createLabelMark({ id: 'dashed', text, style: 'quiet' }, caption, 12, captionWidth)]
      : []),
    ...layoutCommands(input, toX, top, bottom),
    createRule('cursor', toX(cursor), top, bottom + 7),
  ];
}

function createRule(id: string, x: number, top: number, bottom: number, dash?: string): Mark {
  const style = dash ? ({ stroke: 'edge', dash } as const) : ({ stroke: 'ink' } as const);
  return createKitMark('rule', { id }, 'ink', area(x, top, 0, bottom - top), {
    parts: [{ path: pathData`M0 0V${bottom - top}`, strokeWidth: 1.5, ...style }],
  });
}

function listShownCommands({ view, from, cursor, showsFuture }: ChartsInput) {
  return view.commands
    .filter(({ at }) => at >= from && (showsFuture || at <= cursor))
    .slice(-MAX_COMMANDS);
}

/** A label runs up to the next command. The last may lie left of its line. */
function layoutCommands(input: ChartsInput, toX: ToPixels, top: number, bottom: number): Mark[] {
  const commands = listShownCommands(input).filter(({ at }, i, all) => all[i - 1]?.at !== at);
  return commands.flatMap(({ at, event, label, isCode }, i) => {
    const [previous, next] = [commands[i - 1], commands[i + 1]];
    const x = toX(at);
    const roomAfter = (next ? toX(next.at) : input.width - 8) - x - 10;
    const roomBefore = previous || next ? 0 : x - toX(input.from) - 10;
    const isBefore = roomAfter < 120 && roomBefore > roomAfter;
    const room = Math.min(MAX_COMMAND_WIDTH, isBefore ? roomBefore : roomAfter);
    const style = `${isCode ? 'mono ' : ''}strong`;
    const text = room < 36 ? '' : truncateEnd(label[input.lang], 12, room, style);
    const width = 10 + measureText(text, 12, style);
    const item = { id: `event/${event}`, label: `${formatSeconds(at)}: ${label[input.lang]}` };
    const bounds = area(isBefore ? x - width : x, bottom + 22, width, 20);
    return [
      createRule(`command ${event}`, x, top, bottom + 3, '5 4'),
      createKitMark('command', item, 'ink', bounds, {
        parts: [{ path: pathData`M${x - bounds.x} 2v16`, stroke: 'ink', strokeWidth: 1.5 }],
        texts: text === '' ? [] : [markText(text, 5, 10, 12, style)],
      }),
    ];
  });
}

function layoutChart(input: ChartsInput, series: ChartSeries, card: Area, toX: ToPixels): Mark[] {
  const { view, other, from, cursor, showsFuture, lang } = input;
  const { name, values } = series;
  const { unit, tone } = CHART_STYLES[name];
  const { left, right, isNarrow } = getPlotRange(input.width);
  const headHeight = isNarrow ? (card.height >= 78 ? 41 : 28) : Math.min(18, card.height / 6);
  const footHeight = Math.min(isNarrow ? 8 : 15, card.height / 8);
  const plotHeight = Math.max(0, card.height - headHeight - footHeight);
  const plot = area(left, card.y + headHeight, right - left, plotHeight);
  const until = showsFuture ? input.to : cursor;
  const otherValues = other?.view.charts.find((it) => it.name === name)?.values ?? [];
  const own = listPoints(view.times, values, from, until);
  const compared = listPoints(other?.view.times ?? [], otherValues, from, until);
  const top = getAxisTop(series, Math.max(0, ...[...own, ...compared].map(([, v]) => v ?? 0)));
  const toY = scaleLinear([0, top], [plot.height, 0]);
  const drawLine = (id: string, points: readonly SeriesPoint[], style: Omit<MarkPart, 'path'>) =>
    createKitMark('series', { id: `${name} ${id}` }, tone, plot, {
      parts: [{ path: buildLine(points, (at) => toX(at) - left, toY), ...style }],
    });
  const line = { stroke: 'tone', strokeWidth: 2.5 } as const;
  const pastCount = own.filter(([at]) => at <= cursor).length;
  const topText = formatValue(top, unit, lang, true);
  const grid = createKitMark('axis', { id: `${name} axis` }, 'muted', plot, {
    parts: [{ path: pathData`M0 0h${plot.width}M0 ${plot.height}h${plot.width}`, stroke: 'rule' }],
    texts: isNarrow
      ? headHeight > 28
        ? [markText(topText, plot.width, -10, 11, 'right quiet')]
        : []
      : [
          markText(topText, -8, 1, 11, 'right quiet'),
          markText('0', -8, plot.height - 1, 11, 'right quiet'),
        ],
  });
  const restartTimes = [...new Set(series.restarts)].filter((at) => at >= from && at <= until);
  const restarts = restartTimes.map((at) => {
    const label = chartTexts[lang].restartAt(formatSeconds(at));
    const item = { id: `${name} restart ${at}`, entity: input.getEntity(series, at), label };
    return createKitMark(
      'restart',
      item,
      'fail',
      area(toX(at) - 7, plot.y + plot.height - 7, 14, 14),
      {
        body: { fill: 'tone', radius: 7 },
        parts: createIcon('cross', { x: 7, y: 7 }, 4, 'on-solid'),
      },
    );
  });
  const plotBottom = plot.y + plot.height;
  const rules = isNarrow
    ? [
        ...listShownCommands(input).map(({ at, event }) =>
          createRule(`${name} command ${event}`, toX(at), plot.y, plotBottom, '5 4'),
        ),
        createRule(`${name} cursor`, toX(cursor), plot.y, plotBottom),
      ]
    : [];
  const titleBounds = isNarrow
    ? { ...card, height: headHeight - 2 }
    : { ...card, width: left - card.x - 8 };
  return [
    createKitMark('frame', { id: `${name} card` }, 'muted', card, {
      body: { fill: 'card', stroke: 'rule', strokeWidth: 1.2, radius: 10 },
    }),
    grid,
    layoutTitle(input, series, titleBounds, own.slice(0, pastCount), measureText(topText, 11) + 8),
    drawLine('other', compared, { stroke: 'edge', strokeWidth: 1.5, dash: '5 4' }),
    { ...drawLine('future', own.slice(Math.max(0, pastCount - 1)), line), opacity: FUTURE_OPACITY },
    drawLine('past', own.slice(0, pastCount), line),
    ...rules,
    ...restarts,
  ];
}

/** The title, the value at the cursor and the metric's name. `tickWidth` is taken by the axis. */
function layoutTitle(
  input: ChartsInput,
  series: ChartSeries,
  bounds: Area,
  past: readonly SeriesPoint[],
  tickWidth: number,
): Mark {
  const { view, cursor, lang } = input;
  const texts = chartTexts[lang];
  const { title, source, unit, isBad } = CHART_STYLES[series.name];
  // While the run plays, the exact value lags behind the cursor, and the nearest sample is newer.
  const isExact = view.at <= cursor && view.at >= (past.at(-1)?.[0] ?? 0);
  const value = isExact ? series.current : (past.at(-1)?.[1] ?? null);
  const restartCount = series.restarts.filter((at) => at >= input.from && at <= cursor).length;
  const format = (it: number) => formatValue(it, unit, lang);
  const reading = [
    value === null ? texts.noData : format(value),
    ...(restartCount > 0 ? [texts.restarts(restartCount)] : []),
  ].join(', ');
  const isAlarm = restartCount > 0 || (value !== null && isBad?.(value) === true);
  const valueStyle = `strong ${isAlarm ? 'no' : value === null ? 'quiet' : ''}`;
  const isUsers = series.name === 'users';
  const caption = isUsers ? `${source} ${series.about}` : source;
  const heading = isUsers || series.about === '' ? title[lang] : `${title[lang]} · ${series.about}`;
  const known = past.flatMap(([, it]) => it ?? []);
  const range =
    known.length > 0 && texts.range(format(Math.min(...known)), format(Math.max(...known)));
  const label = [`${heading}: ${reading}`, range, caption].filter(Boolean).join('. ');
  const { width, height } = bounds;
  const fitText = (
    text: string,
    y: number,
    sizes: readonly number[],
    room: number,
    style: string,
  ) => {
    const size = sizes.find((it) => measureText(text, it, style) <= room) ?? Math.min(...sizes);
    return markText(truncateEnd(text, size, room, style), 14, y, size, style);
  };
  const lines: MarkText[] = [];
  if (getPlotRange(input.width).isNarrow) {
    const room = width - 36 - measureText(reading, 14, 'strong');
    lines.push(
      fitText(heading, 15, [13, 12, 11], room, 'strong'),
      markText(reading, width - 14, 15, 14, `right ${valueStyle}`),
    );
    if (height > 28)
      lines.push(fitText(caption, 31, [11, 10], width - 32 - tickWidth, 'mono quiet'));
  } else {
    const inset = Math.min(20, height / 5);
    const valueY = height < 64 ? 0.7 * height : Math.min(54, height / 2);
    lines.push(
      fitText(heading, inset, [15, 14, 13, 12], width - 14 - tickWidth, 'strong'),
      fitText(reading, valueY, height < 80 ? [16] : [22, 18], width - 28, valueStyle),
    );
    if (height >= 64)
      lines.push(fitText(caption, height - inset, [12, 11, 10], width - 28, 'mono quiet'));
  }
  const item = { id: `${series.name} title`, entity: input.getEntity(series), label };
  return createKitMark('title', item, 'ink', bounds, { body: { radius: 10 }, texts: lines });
}

type SeriesPoint = readonly [at: number, value: number | null];

function listPoints(
  times: readonly number[],
  values: ChartSeries['values'],
  from: number,
  until: number,
): SeriesPoint[] {
  return times.flatMap((at, i) =>
    at < from || at > until ? [] : [[at, values[i] ?? null] as const],
  );
}

/** A missing value leaves a gap. A lone value between two gaps is a short dash. */
function buildLine(points: readonly SeriesPoint[], toX: ToPixels, toY: ToPixels): string {
  const hasValue = (i: number) => (points[i]?.[1] ?? null) !== null;
  return points
    .map(([at, value], i) => {
      if (value === null) return '';
      const point = pathData`${toX(at)} ${toY(value)}`;
      return hasValue(i - 1) ? `L${point}` : `M${point}${hasValue(i + 1) ? '' : 'h2'}`;
    })
    .join('');
}

function getAxisTop({ name }: ChartSeries, max: number): number {
  const { unit, minTop } = CHART_STYLES[name];
  const top = Math.max(minTop, max);
  if (unit === 'bytes') return 2 ** Math.ceil(Math.log2(top));
  const [, round = top] = scaleLinear([0, top], [0, 1]).nice(4).domain();
  return unit === 'count' ? Math.ceil(round) : round;
}
