/**
 * The parts of a diagram over time. Each thing has a row (lane) with its label at the left, and its
 * spans and points on a scale that all lanes share.
 */

import type { Lang } from '../../i18n/text';
import { getMultiples, getRoundStep, NO_BREAK_SPACE } from '../axis';
import { type Area, area, clamp, getCenter } from '../geometry';
import { fitMarkText, type Mark, type Tone } from '../marks';
import { createAxisMark } from './axis';
import { type BoxItem, createBoxMark, getBoxTextStyle } from './box';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { createLabelMark, type LabelItem } from './label';
import { createLinkMark } from './link';
import { pathData } from './paths';

export interface TimeRange {
  readonly from: number;
  readonly to: number;
  /** One second in the unit of the times: 1 for seconds, or 1,000,000 for microseconds. */
  readonly second: number;
}

export interface TimeScale extends TimeRange {
  readonly left: number;
  readonly right: number;
  /** A time outside the range is at its nearer end. */
  readonly toX: (time: number) => number;
}

/** What follows a number on the axis. */
interface TimeUnits {
  readonly second: string;
  readonly minute: string;
}

export const TIME_UNITS: Readonly<Record<Lang, TimeUnits>> = {
  en: { second: `${NO_BREAK_SPACE}s`, minute: `${NO_BREAK_SPACE}min` },
  ko: { second: '초', minute: '분' },
};

/** In font sizes. */
export const TIME_AXIS_HEIGHT = 2;
export const DURATION_HEIGHT = 1.8;
const MIN_TICK_DISTANCE = 3.8;

/** The `timeSpan` of a mark that shows how a span ended, and so appears after the span has grown. */
export const LATE_SPAN = [0.8, 1] as const;

const MAX_TICK_INTERVALS = 8;
/** In seconds. Above 20, the steps are those of a clock. */
const CLOCK_STEPS = [30, 60, 120, 300, 600, 1_200, 1_800];
const MAX_RANGE_IN_SECONDS = 300;
/** The room that a span keeps free of text, at both ends together. */
const SPAN_PADDING = 4;

export function createTimeScale(range: TimeRange, left: number, right: number): TimeScale {
  const { from, to } = range;
  const toX = (time: number) => left + (right - left) * clamp((time - from) / (to - from), 0, 1);
  return { ...range, left, right, toX };
}

interface TimeAxisItem extends KitItem {
  readonly units: TimeUnits;
  /** The time that is labeled 0. */
  readonly origin?: number;
}

/** Ticks at round times, each with its unit. The line is at `y`, and the labels are below it. */
export function createTimeAxis(
  { units, origin = 0, ...item }: TimeAxisItem,
  { from, to, second, left, right, toX }: TimeScale,
  y: number,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const [first, last] = [(from - origin) / second, (to - origin) / second];
  const intervals = clamp((right - left) / (MIN_TICK_DISTANCE * fontSize), 1, MAX_TICK_INTERVALS);
  const step = chooseStep((last - first) / intervals);
  const isInMinutes = step >= 60 && last > MAX_RANGE_IN_SECONDS;
  const ticks = getMultiples(step, first, last).map((seconds) => ({
    at: origin + seconds * second,
    text: isInMinutes ? seconds / 60 + units.minute : Number(seconds.toFixed(6)) + units.second,
  }));
  const place = { x: left, y, width: right - left };
  return createAxisMark({ ...item, ticks, scale: toX }, place, fontSize);
}

function chooseStep(minSeconds: number): number {
  if (minSeconds <= 20) return getRoundStep(minSeconds);
  const hours = Math.ceil(minSeconds / 3_600);
  return CLOCK_STEPS.find((step) => step >= minSeconds) ?? 3_600 * getRoundStep(hours);
}

/** Names a lane that stands for no thing with a shape of its own, such as a pod or a node. */
export function createLaneLabel(
  item: Omit<LabelItem, 'style'>,
  { left }: TimeScale,
  lane: Area,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const at = { x: left - fontSize / 2, y: getCenter(lane).y };
  return createLabelMark({ ...item, style: 'right quiet' }, at, fontSize, at.x);
}

/** The part of a lane between two times. */
export function placeSpan(
  { toX }: TimeScale,
  { y, height }: Pick<Area, 'y' | 'height'>,
  from: number,
  to: number,
  minWidth = 0,
): Area {
  return area(toX(from), y, Math.max(minWidth, toX(to) - toX(from)), height);
}

export interface SpanItem extends Omit<BoxItem, 'text'> {
  /** The longest first. The first that fits is shown, or else none. */
  readonly wordings?: readonly string[];
}

export function createSpanMark(
  { wordings = [], ...box }: SpanItem,
  bounds: Area,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const mark = createBoxMark(box, bounds, fontSize);
  const className = `middle ${getBoxTextStyle(box)}`;
  const place = { x: bounds.width / 2, y: bounds.height / 2, className };
  const texts = fitMarkText(wordings, [fontSize], bounds.width - SPAN_PADDING, place);
  return texts.length > 0 ? { ...mark, texts } : mark;
}

interface PointsItem extends KitItem {
  readonly tone: Tone;
  /** Ascending. */
  readonly times: readonly number[];
  /** Where the line through the points ends. */
  readonly until: number;
}

/** Things that take no time, such as heartbeats, as strokes across a faint line. */
export function createPointsMark(points: PointsItem, scale: TimeScale, lane: Area): Mark {
  const bounds = placeSpan(scale, lane, scale.from, points.until);
  const { width, height } = bounds;
  const strokes = points.times.map(
    (time) => pathData`M${scale.toX(time) - scale.left} ${0.15 * height}v${0.7 * height}`,
  );
  const isDense = scale.right - scale.left < 400;
  return createKitMark('points', points, points.tone, bounds, {
    parts: [
      { path: pathData`M0 ${height / 2}H${width}`, stroke: 'rule', strokeWidth: 1 },
      { path: strokes.join(''), stroke: 'tone', strokeWidth: isDense ? 1 : 1.5 },
    ],
  });
}

/** A line across the lanes at one time: gray for now, and in a tone for a deadline. */
export function createMomentLine(
  item: KitItem & { readonly tone?: Tone },
  { toX }: TimeScale,
  time: number,
  [top, bottom]: readonly [top: number, bottom: number],
): Mark {
  return createLinkMark({ ...item, route: [top, bottom].map((y) => ({ x: toX(time), y })) });
}

/** Measures the time between two moments, with a bracket under its text. `y` is the text's top. */
export function layoutDuration(
  item: Omit<LabelItem, 'style'>,
  scale: TimeScale,
  [from, to]: readonly [from: number, to: number],
  y: number,
  fontSize = BASE_FONT_SIZE,
): Mark[] {
  const bracket = placeSpan(scale, { y: y + 1.4 * fontSize, height: fontSize / 3 }, from, to);
  const path = pathData`M0 ${bracket.height}V0H${bracket.width}V${bracket.height}`;
  const at = { x: bracket.x, y: y + 0.7 * fontSize };
  const label = createLabelMark({ ...item, style: 'strong' }, at, fontSize);
  const centered = bracket.x + Math.max(0, bracket.width - label.width) / 2;
  return [
    createKitMark('link', { id: `${item.id} bracket` }, 'ink', bracket, {
      parts: [{ path, stroke: 'tone', strokeWidth: 1 }],
    }),
    { ...label, x: Math.min(centered, scale.right - label.width) },
  ];
}
