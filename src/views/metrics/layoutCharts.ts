/**
 * Lays out up to four metric charts on a shared time axis. Vertical lines mark the commands that
 * were run and the current time (the cursor). A second run can be shown as dashed lines.
 *
 * Several processes or pods share one line: their sum, mean or maximum.
 */

import { scaleLinear } from 'd3-scale';
import type { Lang } from '../../i18n/text';
import type { ChartSeries, ChartsView } from '../../sim/kube/contract/chartsView';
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
/** The height of the time axis and the command labels below the charts. */
const FOOTER_HEIGHT = 42;
const MAX_CARD_HEIGHT = 220;
const MIN_TICK_SPACING = 70;
const MAX_COMMANDS = 30;
/**
 * Widths of a command's label. With less room than `min`, its text is omitted. With less room than
 * `wanted`, the label may move to the left of the command's line.
 */
const COMMAND_WIDTH = { min: 36, wanted: 120, max: 260 };
const RESTART_RADIUS = 7;
/**
 * Header heights on a narrow canvas. `short` fits only the title. `tall` also fits the metric's
 * name, and is used in a card that is at least `minCardForTall` high.
 */
const NARROW_HEADER = { short: 28, tall: 41, minCardForTall: 78 };
/**
 * The padding above (`WIDE_HEADER`) and below (`CARD_FOOTER`) a plot is the card's height divided
 * by `divisor`, up to the given maximum in pixels.
 */
const WIDE_HEADER = { max: 18, divisor: 6 };
const CARD_FOOTER = { narrowMax: 8, wideMax: 15, divisor: 8 };
const CARD_MARGIN = { narrow: 12, wide: 16 };
/** Distances below the last chart. */
const FOOTER_Y = { axis: 3, cursorEnd: 7, commands: 22, wideCaption: 32, narrowCaption: 49 };
/** The caption that names the compared run. On a narrow canvas, it needs a line of its own. */
const CAPTION = { wideX: 30, narrowHeight: 16 };
const COMMAND_LABEL = { height: 20, padding: 10 };
const DASHED = '5 4';
const FONT_SIZE = 12;
const TICK_FONT_SIZE = 12;
/** On a narrow chart, the top value is written this far above the plot. */
const NARROW_TICK_RISE = 10;
const AXIS_TICK_COUNT = 4;
const CROSS_RADIUS = 4;
const TITLE_PADDING = 14;
/** The title above a narrow plot. `margins` is the total horizontal padding around its texts. */
const HEADING_ABOVE = { y: 15, margins: 36, fontSizes: [13, 12], readingFontSize: 14 };
const CAPTION_ABOVE = { y: 31, margins: 32, fontSizes: [12] };
/**
 * The title beside a wide plot: the heading, the current value (reading) and the metric's name
 * (caption). `shareWithoutCaption` is the reading's y, as a fraction of the title's height.
 */
const HEADING_BESIDE = { maxInset: 20, fontSizes: [15, 14, 13, 12] };
const READING_BESIDE = { maxY: 54, shareWithoutCaption: 0.7, minHeightForLarge: 80 };
const READING_FONT_SIZES = { small: [16], large: [22, 18] };
const CAPTION_BESIDE = {
  minHeight: 64,
  minYForTwoLines: 92,
  lineHeight: 15,
  fontSizes: [12],
};

export interface ChartsInput {
  readonly view: ChartsView;
  readonly charts: readonly ChartSeries[];
  /** A second run, which is drawn as dashed lines for comparison, and its caption. */
  readonly other?: { readonly view: ChartsView; readonly caption: string } | null;
  readonly from: number;
  readonly to: number;
  readonly cursor: number;
  /** If true, data after `cursor` (the current time) is drawn faded. If false, it is omitted. */
  readonly showsFuture: boolean;
  readonly width: number;
  readonly height: number;
  readonly lang: Lang;
  /**
   * Returns the ID that a click reports for a chart's title or, with `at`, for a restart marker.
   */
  getEntity(series: ChartSeries, at?: number): string;
}

type ToPixels = (value: number) => number;

export function layoutCharts(input: ChartsInput): Mark[] {
  const { charts, from, to, cursor, width, height } = input;
  // While the window is being resized, the available size can briefly be too small to draw in.
  if (Math.min(width, height) < MIN_SIZE) return [];
  const { left, right, isNarrow } = getPlotRange(width);
  const toX = scaleLinear([from, to], [left, right]).clamp(true);
  const bottomMargin = FOOTER_HEIGHT + (isNarrow && input.other ? CAPTION.narrowHeight : 0);
  const pitch = Math.min(
    MAX_CARD_HEIGHT,
    (height - bottomMargin + GAP) / Math.max(1, charts.length),
  );
  const margin = isNarrow ? CARD_MARGIN.narrow : CARD_MARGIN.wide;
  const cards = charts.flatMap((series, i) => {
    const card = area(margin, 1 + i * pitch, width - 2 * margin, pitch - GAP - 1);
    return assignLayer(series.name, layoutChart(input, series, card, toX));
  });
  const bottom = charts.length * pitch - GAP;
  const ticks = getTimeTicks(from, to, ((to - from) * MIN_TICK_SPACING) / (right - left));
  const axisBounds = { x: left, y: bottom + FOOTER_Y.axis, width: right - left };
  const captionPlace = isNarrow
    ? { x: margin, y: bottom + FOOTER_Y.narrowCaption }
    : { x: CAPTION.wideX, y: bottom + FOOTER_Y.wideCaption };
  const captionWidth = (isNarrow ? right : left - GAP) - captionPlace.x;
  const text = input.other?.caption ?? '';
  // On a narrow canvas, vertical lines through all charts would cross the titles. There, these
  // lines start below the last chart, and `layoutLinesInPlot` draws them inside each plot.
  const top = isNarrow ? bottom : 1;
  return [
    ...cards,
    createAxisMark({ id: 'time axis', ticks, scale: toX }, axisBounds, TICK_FONT_SIZE),
    ...(text
      ? [
          createLabelMark(
            { id: 'dashed', text, style: 'quiet' },
            captionPlace,
            FONT_SIZE,
            captionWidth,
          ),
        ]
      : []),
    ...layoutCommands(input, toX, top, bottom),
    createVerticalLine('cursor', toX(cursor), top, bottom + FOOTER_Y.cursorEnd),
  ];
}

function createVerticalLine(
  id: string,
  x: number,
  top: number,
  bottom: number,
  dash?: string,
): Mark {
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

/**
 * Draws a vertical line and a label at the time of each of the user's commands. A label may extend
 * to the next command's line. If there is only one command, its label may be left of the line.
 */
function layoutCommands(input: ChartsInput, toX: ToPixels, top: number, bottom: number): Mark[] {
  // If several commands have the same time, only the first is drawn.
  const commands = listShownCommands(input).filter(({ at }, i, shown) => shown[i - 1]?.at !== at);
  return commands.flatMap(({ at, event, label, isCode }, i) => {
    const next = commands[i + 1];
    const x = toX(at);
    const roomAfter = (next ? toX(next.at) : input.width - GAP) - x - COMMAND_LABEL.padding;
    const roomBefore = commands.length === 1 ? x - toX(input.from) - COMMAND_LABEL.padding : 0;
    const isBefore = roomAfter < COMMAND_WIDTH.wanted && roomBefore > roomAfter;
    const room = Math.min(COMMAND_WIDTH.max, isBefore ? roomBefore : roomAfter);
    const style = `${isCode ? 'mono ' : ''}strong`;
    const text =
      room < COMMAND_WIDTH.min ? '' : truncateEnd(label[input.lang], FONT_SIZE, room, style);
    const width = COMMAND_LABEL.padding + measureText(text, FONT_SIZE, style);
    const item = { id: `event/${event}`, label: `${formatSeconds(at)}: ${label[input.lang]}` };
    const bounds = area(
      isBefore ? x - width : x,
      bottom + FOOTER_Y.commands,
      width,
      COMMAND_LABEL.height,
    );
    return [
      createVerticalLine(`command ${event}`, x, top, bottom + FOOTER_Y.axis, DASHED),
      createKitMark('command', item, 'ink', bounds, {
        parts: [{ path: pathData`M${x - bounds.x} 2v16`, stroke: 'ink', strokeWidth: 1.5 }],
        texts:
          text === ''
            ? []
            : [
                markText(
                  text,
                  COMMAND_LABEL.padding / 2,
                  COMMAND_LABEL.height / 2,
                  FONT_SIZE,
                  style,
                ),
              ],
      }),
    ];
  });
}

/** Draws one chart's card, with its title, y axis, data lines and restart markers. */
function layoutChart(input: ChartsInput, series: ChartSeries, card: Area, toX: ToPixels): Mark[] {
  const { view, other, from, cursor, showsFuture, lang } = input;
  const { name, values } = series;
  const { unit, tone } = CHART_STYLES[name];
  const { left, right, isNarrow } = getPlotRange(input.width);
  const headerHeight = getHeaderHeight(card, isNarrow);
  const footerHeight = Math.min(
    isNarrow ? CARD_FOOTER.narrowMax : CARD_FOOTER.wideMax,
    card.height / CARD_FOOTER.divisor,
  );
  const plotHeight = Math.max(0, card.height - headerHeight - footerHeight);
  const plot = area(left, card.y + headerHeight, right - left, plotHeight);

  const until = showsFuture ? input.to : cursor;
  const otherValues = other?.view.charts.find((chart) => chart.name === name)?.values ?? [];
  const points = listPoints(view.times, values, from, until);
  const otherPoints = listPoints(other?.view.times ?? [], otherValues, from, until);
  const pastPoints = points.filter(({ at }) => at <= cursor);
  // The faded line for the future starts at the last past point, so that the two lines meet.
  const futurePoints = points.slice(Math.max(0, pastPoints.length - 1));
  const highest = Math.max(0, ...[...points, ...otherPoints].map(({ value }) => value ?? 0));
  const axisTop = getAxisTop(series, highest);
  const isTick = true;
  const axisTopText = formatValue(axisTop, unit, lang, isTick);
  const toY = scaleLinear([0, axisTop], [plot.height, 0]);
  const drawLine = (id: string, line: readonly SeriesPoint[], style: Omit<MarkPart, 'path'>) =>
    createKitMark('series', { id: `${name} ${id}` }, tone, plot, {
      parts: [{ path: buildLine(line, (at) => toX(at) - left, toY), ...style }],
    });
  const solid = { stroke: 'tone', strokeWidth: 2.5 } as const;

  const titleBounds = isNarrow
    ? { ...card, height: headerHeight - 2 }
    : { ...card, width: left - card.x - GAP };
  const tickWidth = measureText(axisTopText, TICK_FONT_SIZE) + GAP;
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
    drawLine('other', otherPoints, { stroke: 'edge', strokeWidth: 1.5, dash: DASHED }),
    { ...drawLine('future', futurePoints, solid), opacity: FUTURE_OPACITY },
    drawLine('past', pastPoints, solid),
    ...(isNarrow ? layoutLinesInPlot(input, name, plot, toX) : []),
    ...restartTimes.map((at) =>
      layoutRestart(input, series, at, { x: toX(at), y: plot.y + plot.height }),
    ),
  ];
}

function getHeaderHeight(card: Area, isNarrow: boolean): number {
  if (!isNarrow) return Math.min(WIDE_HEADER.max, card.height / WIDE_HEADER.divisor);
  return card.height >= NARROW_HEADER.minCardForTall ? NARROW_HEADER.tall : NARROW_HEADER.short;
}

/**
 * Returns the labels of the y axis. A narrow chart has only the top label, if its header has room.
 */
function layoutTicks(
  topText: string,
  plot: Area,
  headerHeight: number,
  isNarrow: boolean,
): MarkText[] {
  const createTick = (text: string, x: number, y: number) =>
    markText(text, x, y, TICK_FONT_SIZE, 'right quiet');
  if (!isNarrow) return [createTick(topText, -GAP, 1), createTick('0', -GAP, plot.height - 1)];
  return headerHeight === NARROW_HEADER.tall
    ? [createTick(topText, plot.width, -NARROW_TICK_RISE)]
    : [];
}

/** Draws the vertical lines for the commands and for the cursor, inside one plot. */
function layoutLinesInPlot(
  input: ChartsInput,
  chartName: string,
  plot: Area,
  toX: ToPixels,
): Mark[] {
  const bottom = plot.y + plot.height;
  return [
    ...listShownCommands(input).map(({ at, event }) =>
      createVerticalLine(`${chartName} command ${event}`, toX(at), plot.y, bottom, DASHED),
    ),
    createVerticalLine(`${chartName} cursor`, toX(input.cursor), plot.y, bottom),
  ];
}

function layoutRestart(input: ChartsInput, series: ChartSeries, at: number, center: Point): Mark {
  const label = chartTexts[input.lang].restartAt(formatSeconds(at));
  const item = { id: `${series.name} restart ${at}`, entity: input.getEntity(series, at), label };
  const radius = RESTART_RADIUS;
  const bounds = area(center.x - radius, center.y - radius, 2 * radius, 2 * radius);
  return createKitMark('restart', item, 'fail', bounds, {
    body: { fill: 'tone', radius },
    parts: createIcon('cross', { x: radius, y: radius }, CROSS_RADIUS, 'on-solid'),
  });
}

interface SeriesPoint {
  readonly at: number;
  /** Null where there was nothing to measure. */
  readonly value: number | null;
}

/** The texts that are shown beside or above a chart's plot. */
interface ChartTitle {
  readonly heading: string;
  /** The value at the cursor, and the restarts so far. */
  readonly reading: string;
  readonly readingStyle: string;
  /** The metric's real name. */
  readonly caption: string;
  /** The texts above and the range of the values so far, joined for a screen reader. */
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

  // `series.current` is the exact value at `view.at`. During playback, `view.at` lags behind the
  // cursor, so use the last sample before the cursor if that sample is newer.
  const lastSample = pastPoints.at(-1);
  const isExact = view.at <= cursor && view.at >= (lastSample?.at ?? 0);
  const current = isExact ? series.current : (lastSample?.value ?? null);
  const restartCount = series.restarts.filter((at) => at >= input.from && at <= cursor).length;
  const valueText = current === null ? texts.noData : format(current);
  const reading = restartCount > 0 ? `${valueText}, ${texts.restarts(restartCount)}` : valueText;
  const isAlarm = restartCount > 0 || (current !== null && isBad?.(current) === true);
  const calmColor = current === null ? 'quiet' : '';

  // `series.about` goes in the caption for the users' chart, where it names Services, and in the
  // heading for the other charts, where it names a workload.
  const isUsers = series.name === 'users';
  const caption = isUsers ? `${source} ${series.about}` : (series.command ?? source);
  const heading = isUsers || series.about === '' ? title[lang] : `${title[lang]} · ${series.about}`;
  const pastValues = pastPoints.flatMap(({ value }) => value ?? []);
  const range =
    pastValues.length > 0 &&
    texts.range(format(Math.min(...pastValues)), format(Math.max(...pastValues)));
  const label = [`${heading}: ${reading}`, range, caption].filter(Boolean).join('. ');
  return { heading, reading, readingStyle: `strong ${isAlarm ? 'no' : calmColor}`, caption, label };
}

/** Draws a chart's title. `tickWidth` is the width in `bounds` taken by the y axis's top label. */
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
  const headingWidth =
    width - HEADING_ABOVE.margins - measureText(reading, HEADING_ABOVE.readingFontSize, 'strong');
  const hasCaption = height > NARROW_HEADER.short;
  return [
    fitTitleLine(heading, HEADING_ABOVE.y, HEADING_ABOVE.fontSizes, headingWidth, 'strong'),
    markText(
      reading,
      width - TITLE_PADDING,
      HEADING_ABOVE.y,
      HEADING_ABOVE.readingFontSize,
      `right ${readingStyle}`,
    ),
    ...(hasCaption
      ? [
          fitTitleLine(
            caption,
            CAPTION_ABOVE.y,
            CAPTION_ABOVE.fontSizes,
            width - CAPTION_ABOVE.margins - tickWidth,
            'mono quiet',
          ),
        ]
      : []),
  ];
}

function layoutTitleBeside(
  title: ChartTitle,
  { width, height }: Area,
  tickWidth: number,
): MarkText[] {
  const { heading, reading, readingStyle, caption } = title;
  const inset = Math.min(HEADING_BESIDE.maxInset, height / 5);
  const hasCaption = height >= CAPTION_BESIDE.minHeight;
  const readingY = hasCaption
    ? Math.min(READING_BESIDE.maxY, height / 2)
    : READING_BESIDE.shareWithoutCaption * height;
  const readingSizes =
    height < READING_BESIDE.minHeightForLarge ? READING_FONT_SIZES.small : READING_FONT_SIZES.large;
  return [
    fitTitleLine(
      heading,
      inset,
      HEADING_BESIDE.fontSizes,
      width - TITLE_PADDING - tickWidth - GAP,
      'strong',
    ),
    fitTitleLine(reading, readingY, readingSizes, width - 2 * TITLE_PADDING, readingStyle),
    ...(hasCaption ? layoutCaptionBeside(caption, height - inset, width - 2 * TITLE_PADDING) : []),
  ];
}

/** A metric's name that is too long takes two lines, if the card is high enough. */
function layoutCaptionBeside(caption: string, y: number, width: number): MarkText[] {
  const { fontSizes, minYForTwoLines, lineHeight } = CAPTION_BESIDE;
  const createLine = (text: string, lineY: number) =>
    fitTitleLine(text, lineY, fontSizes, width, 'mono quiet');
  const whole = createLine(caption, y);
  const split = caption.lastIndexOf('_', caption.length / 2) + 1;
  if (whole.text === caption || split === 0 || y < minYForTwoLines) return [whole];
  return [createLine(caption.slice(0, split), y - lineHeight), createLine(caption.slice(split), y)];
}

/** Draws `text` at the first of `fontSizes` that fits, or truncated at the smallest size. */
function fitTitleLine(
  text: string,
  y: number,
  fontSizes: readonly number[],
  width: number,
  style: string,
): MarkText {
  const fitting = fontSizes.find((fontSize) => measureText(text, fontSize, style) <= width);
  const size = fitting ?? Math.min(...fontSizes);
  return markText(truncateEnd(text, size, width, style), TITLE_PADDING, y, size, style);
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

/** Returns the SVG path of a series. A null value leaves a gap, and an isolated value is a dash. */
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

/** Returns the top of the y axis: a round number at or above `max`, or a power of two for bytes. */
function getAxisTop({ name }: ChartSeries, max: number): number {
  const { unit, minTop } = CHART_STYLES[name];
  const top = Math.max(minTop, max);
  if (unit === 'bytes') return 2 ** Math.ceil(Math.log2(top));
  const [, roundTop = top] = scaleLinear([0, top], [0, 1]).nice(AXIS_TICK_COUNT).domain();
  return unit === 'count' ? Math.ceil(roundTop) : roundTop;
}
