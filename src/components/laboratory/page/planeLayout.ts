import type { Tick } from '../../../ui/axis';
import { shareTicks } from '../../../ui/axis';
import type { LabPoint, LaneView } from '../laneView';
import type { Shape } from './sentences';
import {
  breakLines,
  LINE,
  printCount,
  printMillis,
  printShare,
  SHAPES,
  textWidth,
} from './sentences';
import type { PlaneTexts } from './texts';

/** A plane with one measured point for each lane, in reference units. */
export interface PlaneMarks {
  readonly width: number;
  readonly height: number;
  readonly plot: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number;
  };
  readonly xTicks: readonly { readonly at: number; readonly text: string }[];
  readonly yTicks: readonly { readonly at: number; readonly text: string }[];
  readonly xTitle: string;
  readonly points: readonly PointMark[];
}

export interface PointMark {
  /** `lab/etcd`. */
  readonly id: string;
  readonly position: number;
  readonly shape: Shape;
  readonly x: number;
  readonly y: number;
  /** Where it stood before, oldest first. */
  readonly trail: readonly { readonly x: number; readonly y: number }[];
  readonly title: Label;
  readonly selected: boolean;
  readonly label: string;
}

/** What stands on the two axes: the plane of PACELC, or one of the two scatters beside it. */
export type View = 'pacelc' | 'partition' | 'healthy';

interface PlaneInput {
  readonly lanes: readonly LaneView[];
  readonly view: View;
  readonly width: number;
  readonly height: number;
  readonly selection: string | null;
  readonly lang: 'en' | 'ko';
  readonly texts: PlaneTexts;
}

interface Place {
  readonly x: number;
  readonly y: number;
}

/** Where a lane stands; null = one of its two numbers has not been measured. */
function placeOf(point: LabPoint, view: View): Place | null {
  const { latency, answered, stale } = point;
  const [x, y] = {
    pacelc: [latency, answered],
    partition: [answered, stale === null ? null : 1 - stale],
    healthy: [latency, stale],
  }[view];
  return x == null || y == null ? null : { x, y };
}

export function layoutPlane(input: PlaneInput): PlaneMarks {
  const { lanes, view, width, height, selection, lang, texts } = input;
  const plot = { left: 46, right: width - 8, top: 14, bottom: height - 40 };
  const placed = lanes.flatMap((lane, position) => {
    const place = placeOf(lane.point, view);
    return place === null ? [] : [{ lane, position, place }];
  });
  const slowest = Math.max(
    0,
    ...placed.flatMap(({ lane, place }) => [
      place.x,
      ...lane.point.trail.map(({ latency }) => latency),
    ]),
  );
  const xAxis =
    view === 'partition'
      ? shareAxis(plot.left, plot.right)
      : latencyAxis(plot.left, plot.right, slowest);
  const yAxis = shareAxis(plot.bottom, plot.top);
  const at = ({ x, y }: Place) => ({ x: xAxis.at(x), y: yAxis.at(y) });
  const trails = placed.map(({ lane }) =>
    view === 'pacelc'
      ? lane.point.trail.map(({ latency, answered }) => at({ x: latency, y: answered }))
      : [],
  );
  const titles = placeLabels(
    placed.map(({ lane, place }) => ({ ...at(place), title: lane.title[lang] })),
    placed.flatMap(({ place }, i) => along([...(trails[i] ?? []), at(place)])),
    { left: plot.left, right: width + 2, top: 0, bottom: plot.bottom },
  );
  return {
    width,
    height,
    plot,
    xTicks: xAxis.ticks.map(({ at, text }) => ({ at: xAxis.at(at), text })),
    yTicks: yAxis.ticks.map(({ at, text }) => ({ at: yAxis.at(at), text })),
    xTitle: view === 'partition' ? texts.answered : texts.latency,
    points: placed.map(({ lane, position, place }, i): PointMark => {
      const here = at(place);
      return {
        id: lane.id,
        position,
        shape: SHAPES[position % SHAPES.length] ?? 'circle',
        ...here,
        trail: trails[i] ?? [],
        title: titles[i] ?? { ...here, anchor: 'start', lines: [], leader: null },
        selected: selection === lane.id,
        label: texts.point(lane.title[lang], ...numbersOf(place, view, texts)),
      };
    }),
  };
}

/** Dots all along a trail, short of the point at its end: words keep off the line as well. */
function along(trail: readonly Place[]): Place[] {
  return trail.slice(1).flatMap((to, i) => {
    const from = trail[i] ?? to;
    const count = Math.hypot(to.x - from.x, to.y - from.y) / 8;
    return Array.from({ length: Math.ceil(count) }, (_, n) => ({
      x: from.x + ((to.x - from.x) * n) / count,
      y: from.y + ((to.y - from.y) * n) / count,
    }));
  });
}

/** Both numbers of a point in words. */
function numbersOf({ x, y }: Place, view: View, texts: PlaneTexts): [string, string] {
  const xWords =
    view === 'partition'
      ? `${texts.answered} ${printShare(x)}`
      : `${texts.latency} ${printMillis(x)}`;
  const yName = { pacelc: texts.answered, partition: texts.fresh, healthy: texts.stale }[view];
  return [xWords, `${yName} ${printShare(y)}`];
}

/** Why lanes are not on the plane yet, one line each. */
export function missingWords(
  lanes: readonly LaneView[],
  view: View,
  lang: 'en' | 'ko',
  texts: PlaneTexts,
): readonly string[] {
  return lanes
    .filter(({ point }) => placeOf(point, view) === null)
    .map(({ point, title }) => {
      const { missing } = texts;
      if (view !== 'partition' && point.latency === null) return missing.latency(title[lang]);
      if (view !== 'healthy' && point.answered === null) return missing.answered(title[lang]);
      return missing.stale(title[lang]);
    });
}

/** Words beside a point. */
interface Label {
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end' | 'middle';
  readonly lines: readonly string[];
  /** From the point to words that had to move away from it. */
  readonly leader: string | null;
}

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Names are broken between words into lines of this width, or of the smaller one where there is no room. */
const MOST = 118;
const WIDTHS = [MOST, 76];
/** How far words go aside and up or down when there is no room at the point itself. */
const ASIDE = [24, 40, 64, 88];
const UP = [0, 24, -24, 48, -48, 72, -72, 104, -104, 136, -136];

/** For each point the first of a few places beside it that is free and inside; the last one if none is. */
function placeLabels(
  points: readonly { readonly x: number; readonly y: number; readonly title: string }[],
  /** What else must stay uncovered. */
  dots: readonly { readonly x: number; readonly y: number }[],
  frame: Box,
): readonly Label[] {
  const taken: Box[] = [
    ...points.map(({ x, y }) => box(x - 8, y - 8, 16, 16)),
    ...dots.map(({ x, y }) => box(x - 4, y - 12, 8, 24)),
  ];
  return points.map(({ x, y, title }) => {
    const places = WIDTHS.flatMap((most) => placesBeside(x, y, breakLines(title, most))).concat(
      placesAway(x, y, breakLines(title, MOST)),
    );
    const isFree = ({ here }: LabelPlace) => !taken.some((other) => isOver(here, other));
    const inside = places.filter(({ here }) => isInside(here, frame));
    const place = inside.find(isFree) ?? inside[0] ?? places[0];
    if (place === undefined) return { x, y, anchor: 'start', lines: [title], leader: null };
    taken.push(place.here);
    return place.label;
  });
}

interface LabelPlace {
  readonly here: Box;
  readonly label: Label;
}

/** Words whose upper edge is at `top`: right of `x` (`way` 1), left of it (-1), or around it (0). */
function placeAt(
  lines: readonly string[],
  way: number,
  x: number,
  top: number,
  leader: string | null = null,
): LabelPlace {
  const width = Math.max(...lines.map(textWidth));
  return {
    here: box(x + ((way - 1) * width) / 2, top, width, lines.length * LINE),
    label: {
      x,
      y: top + 11,
      anchor: way > 0 ? 'start' : way < 0 ? 'end' : 'middle',
      lines,
      leader,
    },
  };
}

function placesBeside(x: number, y: number, lines: readonly string[]): readonly LabelPlace[] {
  const height = lines.length * LINE;
  const both = (dx: number, top: number) =>
    [1, -1].map((way) => placeAt(lines, way, x + way * dx, top));
  return [
    ...both(12, y - height / 2),
    ...both(10, y + 9),
    ...both(10, y - 9 - height),
    placeAt(lines, 0, x, y + 12),
    placeAt(lines, 0, x, y - 12 - height),
  ];
}

/** Further aside, tied to the point by a line. */
function placesAway(x: number, y: number, lines: readonly string[]): readonly LabelPlace[] {
  return UP.flatMap((dy) =>
    [1, -1].flatMap((way) =>
      ASIDE.map((dx) =>
        placeAt(
          lines,
          way,
          x + way * dx,
          y + dy - (lines.length * LINE) / 2,
          `M${x} ${y}L${x + way * (dx - 4)} ${y + dy}`,
        ),
      ),
    ),
  );
}

function box(left: number, top: number, width: number, height: number): Box {
  return { left, right: left + width, top, bottom: top + height };
}

function isInside(one: Box, frame: Box): boolean {
  return (
    one.left >= frame.left &&
    one.right <= frame.right &&
    one.top >= frame.top &&
    one.bottom <= frame.bottom
  );
}

function isOver(one: Box, other: Box): boolean {
  return (
    one.left < other.right &&
    one.right > other.left &&
    one.top < other.bottom &&
    one.bottom > other.top
  );
}

/** An axis of the plane. Latencies in microseconds, shares in [0, 1]. */
interface Axis {
  /** Where a value stands, in reference units; clamped to the axis. */
  readonly at: (value: number) => number;
  readonly ticks: readonly Tick[];
}

const FIRST = 100;
/** As far as the mock's plane reaches; slower stores stretch it. */
const DECADES = 3.4;

/** From 0.1 ms in decades, up to the slowest that is shown. */
function latencyAxis(from: number, to: number, slowest: number): Axis {
  const decades = Math.max(DECADES, Math.log10(Math.max(FIRST, slowest) / FIRST) + 0.1);
  const at = (micros: number) => {
    const share = Math.log10(Math.max(FIRST, micros) / FIRST) / decades;
    return from + (to - from) * Math.min(1, share);
  };
  const ticks = Array.from({ length: Math.floor(decades) + 1 }, (_, i) => ({
    at: FIRST * 10 ** i,
    text: `${i === 0 ? '0.1' : printCount(10 ** (i - 1))}\u00a0ms`,
  }));
  return { at, ticks };
}

function shareAxis(from: number, to: number): Axis {
  return {
    at: (share) => from + (to - from) * Math.min(1, Math.max(0, share)),
    ticks: shareTicks(5),
  };
}
