/** Up to four charts on one time axis, with the commands, the cursor and a compared run. */

import { scaleLinear } from 'd3-scale';
import type { Lang } from '../../i18n/text';
import type { ChartSeries, ChartsView } from '../../sim/inspection/chartsView';
import { getTimeTicks } from '../../viz/axis';
import { type Area, area, type Point } from '../../viz/geometry';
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
/** A command's label is left out below `min`, and looks for a better side below `wanted`. */
const COMMAND_WIDTH = { min: 36, wanted: 120, max: 260 };
const RESTART_RADIUS = 7;
/** On a narrow canvas: the header with the title alone, and with the metric's name below it. */
const NARROW_HEADER = { short: 28, tall: 41, minCardForTall: 78 };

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
  const bottomMargin = FOOTER_HEIGHT + (isNarrow && input.other ? 16 : 0);
  const pitch = Math.min(
    MAX_CARD_HEIGHT,
    (height - bottomMargin + GAP) / Math.max(1, charts.length),
  );
  const margin = isNarrow ? 12 : 16;
  const cards = charts.flatMap((series, i) => {
    const card = area(margin, 1 + i * pitch, width - 2 * margin, pitch - GAP - 1);
    return assignLayer(series.name, layoutChart(input, series, card, toX));
  });
  const bottom = charts.length * pitch - GAP;
  const ticks = getTimeTicks(from, to, ((to - from) * MIN_TICK_SPACING) / (right - left));
  const axisBounds = { x: left, y: bottom + 3, width: right - left };
  const captionPlace = isNarrow ? { x: margin, y: bottom + 49 } : { x: 30, y: bottom + 32 };
  const captionWidth = (isNarrow ? right : left - 8) - captionPlace.x;
  const text = input.other?.caption ?? '';
  // On a phone, lines through all charts would cross the titles, so each chart draws its own.
  const top = isNarrow ? bottom : 1;
  return [
    ...cards,
    createAxisMark({ id: 'time axis', ticks, scale: toX }, axisBounds, 11),
    ...(text
      ? [createLabelMark({ id: 'dashed', text, style: 'quiet' }, captionPlace, 12, captionWidth)]
      : []),
    ...layoutCommands(input, toX, top, bottom),
    createRule('cursor', toX(cursor), top, bottom + 7),
  ];
}

/** A vertical line. */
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

/** A label runs up to the next command. That of an only command may lie left of its line. */
function layoutCommands(input: ChartsInput, toX: ToPixels, top: number, bottom: number): Mark[] {
  // Of the commands at one time, only the first is named.
  const commands = listShownCommands(input).filter(({ at }, i, shown) => shown[i - 1]?.at !== at);
  return commands.flatMap(({ at, event, label, isCode }, i) => {
    const next = commands[i + 1];
    const x = toX(at);
    const roomAfter = (next ? toX(next.at) : input.width - 8) - x - 10;
    const roomBefore = commands.length === 1 ? x - toX(input.from) - 10 : 0;
    const isBefore = roomAfter < COMMAND_WIDTH.wanted && roomBefore > roomAfter;
    const room = Math.min(COMMAND_WIDTH.max, isBefore ? roomBefore : roomAfter);
    const style = `${isCode ? 'mono ' : ''}strong`;
    const text = room < COMMAND_WIDTH.min ? '' : truncateEnd(label[input.lang], 12, room, style);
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

/** One card: its title, its axis, its lines and its restarts. */
function layoutChart(input: ChartsInput, series: ChartSeries, card: Area, toX: ToPixels): Mark[] {
  const { view, other, from, cursor, showsFuture, lang } = input;
  const { name, values } = series;
  const { unit, tone } = CHART_STYLES[name];
  const { left, right, isNarrow } = getPlotRange(input.width);
  const headerHeight = getHeaderHeight(card, isNarrow);
  const footerHeight = Math.min(isNarrow ? 8 : 15, card.height / 8);
  const plotHeight = Math.max(0, card.height - headerHeight - footerHeight);
  const plot = area(left, card.y + headerHeight, right - left, plotHeight);

  const until = showsFuture ? input.to : cursor;
  const otherValues = other?.view.charts.find((chart) => chart.name === name)?.values ?? [];
  const points = listPoints(view.times, values, from, until);
  const otherPoints = listPoints(other?.view.times ?? [], otherValues, from, until);
  const pastPoints = points.filter(({ at }) => at <= cursor);
  // The pale line starts at the last past point, so that the two lines meet.
  const futurePoints = points.slice(Math.max(0, pastPoints.length - 1));
  const highest = Math.max(0, ...[...points, ...otherPoints].map(({ value }) => value ?? 0));
  const axisTop = getAxisTop(series, highest);
  const axisTopText = formatValue(axisTop, unit, lang, true);
  const toY = scaleLinear([0, axisTop], [plot.height, 0]);
  const drawLine = (id: string, line: readonly SeriesPoint[], style: Omit<MarkPart, 'path'>) =>
    createKitMark('series', { id: `${name} ${id}` }, tone, plot, {
      parts: [{ path: buildLine(line, (at) => toX(at) - left, toY), ...style }],
    });
  const solid = { stroke: 'tone', strokeWidth: 2.5 } as const;

  const titleBounds = isNarrow
    ? { ...card, height: headerHeight - 2 }
    : { ...card, width: left - card.x - 8 };
  const tickWidth = measureText(axisTopText, 11) + 8;
  const restartTimes = [...new Set(series.restarts)].filter((at) => at >= from && at <= until);
  return [
    createKitMark('frame', { id: `${name} card` }, 'muted', card, {
      body: { fill: 'card', stroke: 'rule', strokeWidth: 1.2, radius: 10 },
    }),
    createKitMark('axis', { id: `${name} axis` }, 'muted', plot, {
      parts: [
        { path: pathData`M0 0h${plot.width}M0 ${plot.height}h${plot.width}`, stroke: 'rule' },
      ],
      texts: layoutTicks(axisTopText, plot, headerHeight, isNarrow),
    }),
    layoutChartTitle(input, series, titleBounds, pastPoints, tickWidth),
    drawLine('other', otherPoints, { stroke: 'edge', strokeWidth: 1.5, dash: '5 4' }),
    { ...drawLine('future', futurePoints, solid), opacity: FUTURE_OPACITY },
    drawLine('past', pastPoints, solid),
    ...(isNarrow ? layoutOwnRules(input, name, plot, toX) : []),
    ...restartTimes.map((at) =>
      layoutRestart(input, series, at, { x: toX(at), y: plot.y + plot.height }),
    ),
  ];
}

function getHeaderHeight(card: Area, isNarrow: boolean): number {
  if (!isNarrow) return Math.min(18, card.height / 6);
  return card.height >= NARROW_HEADER.minCardForTall ? NARROW_HEADER.tall : NARROW_HEADER.short;
}

/** A narrow chart names only its top value, and only if the header has room for it. */
function layoutTicks(
  topText: string,
  plot: Area,
  headerHeight: number,
  isNarrow: boolean,
): MarkText[] {
  const createTick = (text: string, x: number, y: number) =>
    markText(text, x, y, 11, 'right quiet');
  if (!isNarrow) return [createTick(topText, -8, 1), createTick('0', -8, plot.height - 1)];
  return headerHeight === NARROW_HEADER.tall ? [createTick(topText, plot.width, -10)] : [];
}

/** The lines of the commands and of the cursor, within one plot. */
function layoutOwnRules(input: ChartsInput, chartName: string, plot: Area, toX: ToPixels): Mark[] {
  const bottom = plot.y + plot.height;
  return [
    ...listShownCommands(input).map(({ at, event }) =>
      createRule(`${chartName} command ${event}`, toX(at), plot.y, bottom, '5 4'),
    ),
    createRule(`${chartName} cursor`, toX(input.cursor), plot.y, bottom),
  ];
}

function layoutRestart(input: ChartsInput, series: ChartSeries, at: number, center: Point): Mark {
  const label = chartTexts[input.lang].restartAt(formatSeconds(at));
  const item = { id: `${series.name} restart ${at}`, entity: input.getEntity(series, at), label };
  const radius = RESTART_RADIUS;
  const bounds = area(center.x - radius, center.y - radius, 2 * radius, 2 * radius);
  return createKitMark('restart', item, 'fail', bounds, {
    body: { fill: 'tone', radius },
    parts: createIcon('cross', { x: radius, y: radius }, 4, 'on-solid'),
  });
}

interface SeriesPoint {
  readonly at: number;
  /** Null where there was nothing to measure. */
  readonly value: number | null;
}

/** What a chart says beside its plot. */
interface ChartTitle {
  readonly heading: string;
  /** The value at the cursor, and the restarts so far. */
  readonly reading: string;
  readonly readingStyle: string;
  /** The metric's real name. */
  readonly caption: string;
  /** All of it, for a screen reader. */
  readonly label: string;
}

function describeChart(
  input: ChartsInput,
  series: ChartSeries,
  pastPoints: readonly SeriesPoint[],
): ChartTitle {
  const { view, cursor, lang } = input;
  const texts = chartTexts[lang];
  const { title, source, unit, isBad } = CHART_STYLES[series.name];
  const format = (value: number) => formatValue(value, unit, lang);

  // While the run plays, the exact value lags behind the cursor, and the nearest sample is newer.
  const lastSample = pastPoints.at(-1);
  const isExact = view.at <= cursor && view.at >= (lastSample?.at ?? 0);
  const current = isExact ? series.current : (lastSample?.value ?? null);
  const restartCount = series.restarts.filter((at) => at >= input.from && at <= cursor).length;
  const valueText = current === null ? texts.noData : format(current);
  const reading = restartCount > 0 ? `${valueText}, ${texts.restarts(restartCount)}` : valueText;
  const isAlarm = restartCount > 0 || (current !== null && isBad?.(current) === true);
  const calmColor = current === null ? 'quiet' : '';

  // The users' chart names its Services in the caption. Others name their workload in the heading.
  const isUsers = series.name === 'users';
  const caption = isUsers ? `${source} ${series.about}` : source;
  const heading = isUsers || series.about === '' ? title[lang] : `${title[lang]} · ${series.about}`;
  const pastValues = pastPoints.flatMap(({ value }) => value ?? []);
  const range =
    pastValues.length > 0 &&
    texts.range(format(Math.min(...pastValues)), format(Math.max(...pastValues)));
  const label = [`${heading}: ${reading}`, range, caption].filter(Boolean).join('. ');
  return { heading, reading, readingStyle: `strong ${isAlarm ? 'no' : calmColor}`, caption, label };
}

/** `tickWidth` is the part of `bounds` that the axis's top value takes. */
function layoutChartTitle(
  input: ChartsInput,
  series: ChartSeries,
  bounds: Area,
  pastPoints: readonly SeriesPoint[],
  tickWidth: number,
): Mark {
  const title = describeChart(input, series, pastPoints);
  const layoutLines = getPlotRange(input.width).isNarrow ? layoutTitleAbove : layoutTitleBeside;
  const item = { id: `${series.name} title`, entity: input.getEntity(series), label: title.label };
  const texts = layoutLines(title, bounds, tickWidth);
  return createKitMark('title', item, 'ink', bounds, { body: { radius: 10 }, texts });
}

function layoutTitleAbove(
  title: ChartTitle,
  { width, height }: Area,
  tickWidth: number,
): MarkText[] {
  const { heading, reading, readingStyle, caption } = title;
  const headingWidth = width - 36 - measureText(reading, 14, 'strong');
  const hasCaption = height > NARROW_HEADER.short;
  return [
    fitTitleLine(heading, 15, [13, 12, 11], headingWidth, 'strong'),
    markText(reading, width - 14, 15, 14, `right ${readingStyle}`),
    ...(hasCaption
      ? [fitTitleLine(caption, 31, [11, 10], width - 32 - tickWidth, 'mono quiet')]
      : []),
  ];
}

function layoutTitleBeside(
  title: ChartTitle,
  { width, height }: Area,
  tickWidth: number,
): MarkText[] {
  const { heading, reading, readingStyle, caption } = title;
  const inset = Math.min(20, height / 5);
  const hasCaption = height >= 64;
  const readingY = hasCaption ? Math.min(54, height / 2) : 0.7 * height;
  const readingSizes = height < 80 ? [16] : [22, 18];
  return [
    fitTitleLine(heading, inset, [15, 14, 13, 12], width - 14 - tickWidth, 'strong'),
    fitTitleLine(reading, readingY, readingSizes, width - 28, readingStyle),
    ...(hasCaption
      ? [fitTitleLine(caption, height - inset, [12, 11, 10], width - 28, 'mono quiet')]
      : []),
  ];
}

/** Takes the first of the font sizes at which the text fits, or truncates it at the smallest. */
function fitTitleLine(
  text: string,
  y: number,
  fontSizes: readonly number[],
  width: number,
  style: string,
): MarkText {
  const fitting = fontSizes.find((fontSize) => measureText(text, fontSize, style) <= width);
  const size = fitting ?? Math.min(...fontSizes);
  return markText(truncateEnd(text, size, width, style), 14, y, size, style);
}

function listPoints(
  times: readonly number[],
  values: ChartSeries['values'],
  from: number,
  until: number,
): SeriesPoint[] {
  return times
    .map((at, i) => ({ at, value: values[i] ?? null }))
    .filter(({ at }) => at >= from && at <= until);
}

/** A missing value leaves a gap. A lone value between two gaps is a short dash. */
function buildLine(points: readonly SeriesPoint[], toX: ToPixels, toY: ToPixels): string {
  const hasValue = (i: number) => (points[i]?.value ?? null) !== null;
  return points
    .map(({ at, value }, i) => {
      if (value === null) return '';
      const point = pathData`${toX(at)} ${toY(value)}`;
      if (hasValue(i - 1)) return `L${point}`;
      return hasValue(i + 1) ? `M${point}` : `M${point}h2`;
    })
    .join('');
}

/** A round number at or above `max`. For bytes, that is a power of two. */
function getAxisTop({ name }: ChartSeries, max: number): number {
  const { unit, minTop } = CHART_STYLES[name];
  const top = Math.max(minTop, max);
  if (unit === 'bytes') return 2 ** Math.ceil(Math.log2(top));
  const [, roundTop = top] = scaleLinear([0, top], [0, 1]).nice(4).domain();
  return unit === 'count' ? Math.ceil(roundTop) : roundTop;
}
