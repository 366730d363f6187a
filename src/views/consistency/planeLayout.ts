import type { LabPoint, LaneView } from '../../sim/consistency/laneView';
import type { Tick } from '../../viz/axis';
import { getPercentTicks } from '../../viz/axis';
import type { PlaneTexts } from './labTexts';
import type { LaneShape } from './laneSummary';
import {
  breakLines,
  estimateLabelWidth,
  formatCount,
  formatPercent,
  formatRoundedLatency,
  LABEL_LINE_HEIGHT,
  LANE_SHAPES,
} from './laneSummary';

/** Layout of a plane with one measured point per lane, in reference units. */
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
  readonly shape: LaneShape;
  readonly x: number;
  readonly y: number;
  /** Earlier positions, oldest first. */
  readonly trail: readonly { readonly x: number; readonly y: number }[];
  readonly title: PointLabel;
  readonly selected: boolean;
  readonly label: string;
}

/** Which quantities the axes show: the PACELC plane, or one of the two scatter plots. */
export type PlaneView = 'pacelc' | 'partition' | 'healthy';

interface PlaneInput {
  readonly lanes: readonly LaneView[];
  readonly view: PlaneView;
  readonly width: number;
  readonly height: number;
  readonly selection: string | null;
  readonly lang: 'en' | 'ko';
  readonly texts: PlaneTexts;
}

interface PlanePoint {
  readonly x: number;
  readonly y: number;
}

/** Returns a lane's coordinates, or null if either has not been measured. */
function getPlanePoint(point: LabPoint, view: PlaneView): PlanePoint | null {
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
    const place = getPlanePoint(lane.point, view);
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
      ? createShareAxis(plot.left, plot.right)
      : createLatencyAxis(plot.left, plot.right, slowest);
  const yAxis = createShareAxis(plot.bottom, plot.top);
  const toPixels = ({ x, y }: PlanePoint) => ({ x: xAxis.toPosition(x), y: yAxis.toPosition(y) });
  const trails = placed.map(({ lane }) =>
    view === 'pacelc'
      ? lane.point.trail.map(({ latency, answered }) => toPixels({ x: latency, y: answered }))
      : [],
  );
  const titles = placeLabels(
    placed.map(({ lane, place }) => ({ ...toPixels(place), title: lane.title[lang] })),
    placed.flatMap(({ place }, i) => sampleTrail([...(trails[i] ?? []), toPixels(place)])),
    { left: plot.left, right: width + 2, top: 0, bottom: plot.bottom },
  );
  return {
    width,
    height,
    plot,
    xTicks: xAxis.ticks.map(({ at: toPixels, text }) => ({ at: xAxis.toPosition(toPixels), text })),
    yTicks: yAxis.ticks.map(({ at: toPixels, text }) => ({ at: yAxis.toPosition(toPixels), text })),
    xTitle: view === 'partition' ? texts.answered : texts.latency,
    points: placed.map(({ lane, position, place }, i): PointMark => {
      const point = toPixels(place);
      return {
        id: lane.id,
        position,
        shape: LANE_SHAPES[position % LANE_SHAPES.length] ?? 'circle',
        ...point,
        trail: trails[i] ?? [],
        title: titles[i] ?? { ...point, anchor: 'start', lines: [], leaderLine: null },
        selected: selection === lane.id,
        label: texts.point(lane.title[lang], ...describeCoordinates(place, view, texts)),
      };
    }),
  };
}

/** Samples points along a trail, excluding its end, so that labels avoid the line too. */
function sampleTrail(trail: readonly PlanePoint[]): PlanePoint[] {
  return trail.slice(1).flatMap((to, i) => {
    const from = trail[i] ?? to;
    const count = Math.hypot(to.x - from.x, to.y - from.y) / 8;
    return Array.from({ length: Math.ceil(count) }, (_, n) => ({
      x: from.x + ((to.x - from.x) * n) / count,
      y: from.y + ((to.y - from.y) * n) / count,
    }));
  });
}

/** Formats both coordinates of a point. */
function describeCoordinates(
  { x, y }: PlanePoint,
  view: PlaneView,
  texts: PlaneTexts,
): [string, string] {
  const xText =
    view === 'partition'
      ? `${texts.answered} ${formatPercent(x)}`
      : `${texts.latency} ${formatRoundedLatency(x)}`;
  const yName = { pacelc: texts.answered, partition: texts.fresh, healthy: texts.stale }[view];
  return [xText, `${yName} ${formatPercent(y)}`];
}

/** Explains in one line each why lanes are not on the plane yet. */
export function getMissingPointMessages(
  lanes: readonly LaneView[],
  view: PlaneView,
  lang: 'en' | 'ko',
  texts: PlaneTexts,
): readonly string[] {
  return lanes
    .filter(({ point }) => getPlanePoint(point, view) === null)
    .map(({ point, title }) => {
      const { missing } = texts;
      if (view !== 'partition' && point.latency === null) return missing.latency(title[lang]);
      if (view !== 'healthy' && point.answered === null) return missing.answered(title[lang]);
      return missing.stale(title[lang]);
    });
}

/** A label next to a point. */
interface PointLabel {
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end' | 'middle';
  readonly lines: readonly string[];
  /** A line from the point to a label that had to move away from it. */
  readonly leaderLine: string | null;
}

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Labels wrap between words at this width, or at the smaller one if space is short. */
const MAX_LABEL_WIDTH = 118;
const LABEL_WIDTHS = [MAX_LABEL_WIDTH, 76];
/** Offsets to try when there is no space at the point itself. */
const LABEL_OFFSETS_X = [24, 40, 64, 88];
const LABEL_OFFSETS_Y = [0, 24, -24, 48, -48, 72, -72, 104, -104, 136, -136];

/**
 * Gives each point the first candidate position that is free and inside the frame, else the first
 * one inside it.
 */
function placeLabels(
  points: readonly { readonly x: number; readonly y: number; readonly title: string }[],
  /** Other points that labels must not cover. */
  dots: readonly { readonly x: number; readonly y: number }[],
  frame: Box,
): readonly PointLabel[] {
  const taken: Box[] = [
    ...points.map(({ x, y }) => createBox(x - 8, y - 8, 16, 16)),
    ...dots.map(({ x, y }) => createBox(x - 4, y - 12, 8, 24)),
  ];
  return points.map(({ x, y, title }) => {
    const candidates = LABEL_WIDTHS.flatMap((maxWidth) =>
      getNearPlacements(x, y, breakLines(title, maxWidth)),
    ).concat(getFarPlacements(x, y, breakLines(title, MAX_LABEL_WIDTH)));
    const isFree = ({ bounds }: LabelPlacement) =>
      !taken.some((other) => boxesOverlap(bounds, other));
    const inside = candidates.filter(({ bounds }) => isInside(bounds, frame));
    const best = inside.find(isFree) ?? inside[0] ?? candidates[0];
    if (best === undefined) return { x, y, anchor: 'start', lines: [title], leaderLine: null };
    taken.push(best.bounds);
    return best.label;
  });
}

interface LabelPlacement {
  readonly bounds: Box;
  readonly label: PointLabel;
}

/**
 * Places a label with its top edge at `top`: right of `x` (`direction` 1), left of it (-1), or
 * centered on it (0).
 */
function createPlacement(
  lines: readonly string[],
  direction: number,
  x: number,
  top: number,
  leader: string | null = null,
): LabelPlacement {
  const width = Math.max(...lines.map(estimateLabelWidth));
  return {
    bounds: createBox(
      x + ((direction - 1) * width) / 2,
      top,
      width,
      lines.length * LABEL_LINE_HEIGHT,
    ),
    label: {
      x,
      y: top + 11,
      anchor: direction > 0 ? 'start' : direction < 0 ? 'end' : 'middle',
      lines,
      leaderLine: leader,
    },
  };
}

function getNearPlacements(
  x: number,
  y: number,
  lines: readonly string[],
): readonly LabelPlacement[] {
  const height = lines.length * LABEL_LINE_HEIGHT;
  const placeOnBothSides = (dx: number, top: number) =>
    [1, -1].map((direction) => createPlacement(lines, direction, x + direction * dx, top));
  return [
    ...placeOnBothSides(12, y - height / 2),
    ...placeOnBothSides(10, y + 9),
    ...placeOnBothSides(10, y - 9 - height),
    createPlacement(lines, 0, x, y + 12),
    createPlacement(lines, 0, x, y - 12 - height),
  ];
}

/** Returns positions further away, connected to the point by a line. */
function getFarPlacements(
  x: number,
  y: number,
  lines: readonly string[],
): readonly LabelPlacement[] {
  return LABEL_OFFSETS_Y.flatMap((dy) =>
    [1, -1].flatMap((direction) =>
      LABEL_OFFSETS_X.map((dx) =>
        createPlacement(
          lines,
          direction,
          x + direction * dx,
          y + dy - (lines.length * LABEL_LINE_HEIGHT) / 2,
          `M${x} ${y}L${x + direction * (dx - 4)} ${y + dy}`,
        ),
      ),
    ),
  );
}

function createBox(left: number, top: number, width: number, height: number): Box {
  return { left, right: left + width, top, bottom: top + height };
}

function isInside(inner: Box, frame: Box): boolean {
  return (
    inner.left >= frame.left &&
    inner.right <= frame.right &&
    inner.top >= frame.top &&
    inner.bottom <= frame.bottom
  );
}

function boxesOverlap(a: Box, b: Box): boolean {
  return a.left < b.right && a.right > b.left && a.top < b.bottom && a.bottom > b.top;
}

/** An axis of the plane. Latencies are in microseconds, and shares in [0, 1]. */
interface Axis {
  /** Maps a value to its position in reference units, clamped to the axis. */
  readonly toPosition: (value: number) => number;
  readonly ticks: readonly Tick[];
}

const AXIS_MIN_MICROS = 100;
/** Default extent of the latency axis. Slower stores extend it. */
const MIN_DECADES = 3.4;

/** Creates a logarithmic axis from 0.1 ms up to the slowest latency shown. */
function createLatencyAxis(from: number, to: number, slowest: number): Axis {
  const decades = Math.max(
    MIN_DECADES,
    Math.log10(Math.max(AXIS_MIN_MICROS, slowest) / AXIS_MIN_MICROS) + 0.1,
  );
  const at = (micros: number) => {
    const share = Math.log10(Math.max(AXIS_MIN_MICROS, micros) / AXIS_MIN_MICROS) / decades;
    return from + (to - from) * Math.min(1, share);
  };
  const ticks = Array.from({ length: Math.floor(decades) + 1 }, (_, i) => ({
    at: AXIS_MIN_MICROS * 10 ** i,
    text: `${i === 0 ? '0.1' : formatCount(10 ** (i - 1))}\u00a0ms`,
  }));
  return { toPosition: at, ticks };
}

function createShareAxis(from: number, to: number): Axis {
  return {
    toPosition: (share) => from + (to - from) * Math.min(1, Math.max(0, share)),
    ticks: getPercentTicks(5),
  };
}
