import { max, range, rollup } from 'd3-array';
import type { EventShape, EventView, TimelineView } from '../../components/contract';
import type { Lang } from '../../i18n/text';
import { type Axis, compressAxis, FOLDED_MICROS_MIN, plainAxis } from '../../player/pace';
import { multiplesOf, printTick, roundStep } from '../../ui/axis';
import { type BandMark, bandMarks, rowsOf, stretches } from './bands';
import { type GhostLane, type GhostRow, ghostEvents, ghostRows, shownGhosts } from './ghosts';
import { type Mark, type Placed, RADII, thin } from './marks';
import { formatSkipped, textWidth } from './texts';
import { FIT, type Zoom, zoomedAxis } from './zoom';

/** The timeline as numbers: pure, tested without a browser, drawn only when it changes. */

export interface LayoutInput {
  readonly timeline: TimelineView;
  readonly lanes: readonly string[];
  readonly width: number;
  readonly compress: boolean;
  readonly variant: 'study' | 'projector';
  readonly hiddenFrom: number | null;
  /** How far the run has been computed; what is behind it is not silence but not known yet. */
  readonly computedUntil?: number;
  readonly lang: Lang;
  readonly ghosts?: readonly GhostLane[];
  readonly zoom?: Zoom;
}

export interface Layout {
  readonly frame: Frame;
  readonly width: number;
  /** Where the run's events end; the rest is the hidden future. */
  readonly plotWidth: number;
  /** What is in view. */
  readonly axis: Axis;
  /** The whole run, of which `axis` may be a part. */
  readonly base: Axis;
  /** Last time that may be shown, in virtual microseconds. */
  readonly end: number;
  readonly bars: readonly Bar[];
  readonly marks: readonly Mark[];
  /** Position in `marks` of the mark that stands for an event. */
  readonly holders: ReadonlyMap<number, number>;
  readonly labels: readonly MarkLabel[];
  readonly bands: readonly BandMark[];
  readonly ticks: readonly Tick[];
  readonly folds: readonly Fold[];
  readonly ghosts: readonly GhostRow[];
  /** The part that is still being computed, as far as it is in view. */
  readonly computing: { readonly x: number; readonly width: number } | null;
  /** Stretches of a long run of which only landmarks are drawn. */
  readonly sketched: readonly NonNullable<Layout['computing']>[];
}

/** The hidden future takes this share of the width: enough to say that there is one. */
const HIDDEN_SHARE = 0.218;

export function layout(input: LayoutInput): Layout {
  const { timeline, width, compress, variant, hiddenFrom, lang } = input;
  const end = hiddenFrom === null ? timeline.end : Math.min(hiddenFrom, timeline.end);
  const plotWidth = hiddenFrom === null ? width : Math.round(width * (1 - HIDDEN_SHARE));
  const frontier = Math.min(input.computedUntil ?? end, end);
  // The lane of deeds has no room for what the run sets going by itself.
  const known = timeline.events.filter(
    (event) => event.at <= frontier && (event.visible || event.lane !== 'you'),
  );
  const ghosts = variant === 'study' ? shownGhosts(input.ghosts ?? [], hiddenFrom) : [];
  const { start, detailed } = timeline;
  // Where events are left out, nobody can say that nothing happens.
  const base = axisOf(known, ghosts, { start, frontier, end }, compress && !detailed);
  const axis = zoomedAxis({ base, width: plotWidth }, input.zoom ?? FIT);
  const xOf = (at: number) => axis.toX(at, plotWidth);
  const isFolded = (at: number) => axis.breaks.some(({ from, to }) => at > from && at < to);
  // Each place is computed once: there may be ten thousand of them.
  const events = known.flatMap((event) => {
    const x = isFolded(event.at) ? -1 : xOf(event.at);
    return x >= 0 && x <= plotWidth ? [{ event, x }] : [];
  });

  const used = input.lanes.filter((lane) => known.some((event) => event.lane === lane));
  const rowsMax = variant === 'study' && used.length > 4 ? 2 : 3;
  const led = stretches(
    timeline,
    frontier,
    variant === 'projector' ? 2 : rowsMax,
    used.includes('controllers') || (input.ghosts ?? []).length > 0,
  );
  const frame = frameOf(variant, used, rowsOf(led), ghosts.length);
  const folds = foldsOf(axis, plotWidth);
  const computing = frontier < end ? stretchOf(xOf(frontier), plotWidth) : null;

  const laneOf = new Map(frame.lanes.map(({ lane, y }) => [lane, y]));
  const placed: Placed[][] = frame.rows.map(() => []);
  for (const { event, x } of events) {
    const y = laneOf.get(event.lane);
    if (y === undefined || !frame.shows(event)) continue;
    placed[frame.rows.indexOf(y)]?.push({ event, x, y });
  }
  const { marks, holders } = thin(placed, plotWidth, frame.scale);
  return {
    frame,
    width,
    plotWidth,
    axis,
    base,
    end,
    bars:
      frame.histogram === null
        ? []
        : histogram(
            events.map(({ x }) => x),
            frame.histogram,
          ),
    marks,
    holders,
    labels: variant === 'study' ? markLabels(marks, frame, computing?.x ?? plotWidth, folds) : [],
    bands: bandMarks(led, frame, { axis, width: plotWidth, lang }),
    ticks: frame.axisY === null ? [] : ticksOf(axis, plotWidth, folds),
    folds,
    ghosts: ghostRows(ghosts, { axis, width: plotWidth, end, rows: frame.ghosts }),
    computing,
    sketched: [
      detailed && stretchOf(0, Math.min(xOf(detailed.from), plotWidth)),
      detailed && stretchOf(xOf(detailed.to), computing?.x ?? plotWidth),
    ].flatMap((stretch) => (stretch && stretch.width > 0 ? [stretch] : [])),
  };
}

function stretchOf(from: number, to: number): Layout['computing'] {
  return from < to ? { x: Math.max(from, 0), width: to - Math.max(from, 0) } : null;
}

/**
 * What a ghost did is not silence either: it would vanish in a fold. What is not computed yet stands to scale: it
 * is taken as never quiet.
 */
export function axisOf(
  known: readonly EventView[],
  ghosts: readonly GhostLane[],
  { start, frontier, end }: Readonly<Record<'start' | 'frontier' | 'end', number>>,
  compress: boolean,
): Axis {
  if (!compress) return plainAxis(start, end);
  const times = known.flatMap(({ at, visible }) => (visible ? [at] : []));
  const unknown = frontier < end ? range(frontier, end, FOLDED_MICROS_MIN) : [];
  const others = ghosts.flatMap((ghost) => ghostEvents(ghost, end).map(({ at }) => at));
  const all = [...times, ...unknown, ...others];
  return compressAxis(
    others.length === 0 ? all : all.sort((one, other) => one - other),
    start,
    end,
  );
}

/** Where rows stand, per variant: the mock's numbers, given as much room as empty lanes leave. */
export interface Frame {
  readonly height: number;
  readonly lanes: readonly { readonly lane: string; readonly y: number }[];
  /** Distinct heights of lanes: one only when lanes are merged. */
  readonly rows: readonly number[];
  readonly pitch: number;
  readonly histogram: { readonly top: number; readonly bottom: number } | null;
  readonly bands: { readonly top: number; readonly height: number; readonly gap: number };
  /** Null where no axis is drawn. */
  readonly axisY: number | null;
  /** Middles of the lanes of other branches, under the bands. */
  readonly ghosts: readonly number[];
  /** Lower end of the veil over the future: the other branches stay out of it. */
  readonly veil: number;
  /** Lower end of the playhead's line. */
  readonly bottom: number;
  /** Size of shapes and of text. */
  readonly scale: number;
  readonly font: number;
  shows(event: EventView): boolean;
}

function frameOf(
  variant: 'study' | 'projector',
  used: readonly string[],
  bandRows: number,
  ghosts = 0,
): Frame {
  return variant === 'study' ? study(used, bandRows, ghosts) : projector(used, bandRows);
}

const STUDY = { height: 120, histogramTop: 1, histogramBottom: 17, axisY: 106 };
const LANE_PITCH_MAX = 18;
/** The strip grows by this for each ghost; nothing above it moves. */
const GHOST_PITCH = 12;

function study(used: readonly string[], bandRows: number, ghosts: number): Frame {
  const grown = ghosts * GHOST_PITCH;
  const bands = { height: 12, gap: 2, top: STUDY.axisY + 1 - bandRows * 14 };
  const room = bands.top - 1 - STUDY.histogramBottom;
  const pitch = Math.min(LANE_PITCH_MAX, Math.floor(room / Math.max(1, used.length)));
  const first = STUDY.histogramBottom + 1 + Math.floor((room - pitch * (used.length - 1)) / 2);
  const lanes = used.map((lane, index) => ({ lane, y: first + index * pitch }));
  return {
    height: STUDY.height + grown,
    lanes,
    rows: lanes.map(({ y }) => y),
    pitch,
    histogram: { top: STUDY.histogramTop, bottom: STUDY.histogramBottom },
    bands,
    axisY: STUDY.axisY + grown,
    ghosts: Array.from({ length: ghosts }, (_, index) => {
      return STUDY.axisY + GHOST_PITCH * index + GHOST_PITCH / 2 + 1;
    }),
    veil: STUDY.axisY,
    bottom: STUDY.axisY + grown,
    scale: 1,
    font: 12,
    shows: () => true,
  };
}

/** What the last row of a room needs: deeds, decisions and losses, no bookkeeping. */
const TOLD: ReadonlySet<EventShape> = new Set(['user', 'request', 'role', 'decision']);

function projector(used: readonly string[], bandRows: number): Frame {
  const y = [38, 17, 11, 11][bandRows] ?? 11;
  const top = bandRows === 1 ? 38 : 22;
  return {
    height: 72,
    lanes: used.map((lane) => ({ lane, y })),
    rows: [y],
    pitch: 20,
    histogram: null,
    bands: { top, height: bandRows === 1 ? 26 : 22, gap: 3 },
    axisY: null,
    ghosts: [],
    veil: 72,
    bottom: 72,
    scale: 1.65,
    font: 20,
    shows: (event) => event.visible && TOLD.has(event.shape),
  };
}

interface Bar {
  readonly key: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const BAR_PITCH = 7;
const BAR_WIDTH = 6;
const BAR_HEIGHT_MIN = 2;

/** Density of events; the root keeps quiet stretches in view beside bursts. */
function histogram(
  positions: readonly number[],
  { top, bottom }: { readonly top: number; readonly bottom: number },
): readonly Bar[] {
  const counts = rollup(
    positions,
    (inside) => inside.length,
    (x) => Math.floor(x / BAR_PITCH),
  );
  const most = max(counts.values()) ?? 1;
  const room = bottom - top - BAR_HEIGHT_MIN;
  return [...counts]
    .sort(([one], [other]) => one - other)
    .map(([bin, count]) => {
      const height = BAR_HEIGHT_MIN + room * Math.sqrt((count - 1) / Math.max(1, most - 1));
      return { key: bin, x: bin * BAR_PITCH, y: bottom - height, width: BAR_WIDTH, height };
    });
}

interface MarkLabel {
  readonly key: string;
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end';
  readonly text: string;
}

/** Deeds and requests carry their words; everything else tells them on hover. */
const NAMED = new Set(['user', 'request']);
const GAP = 5;
/** A mark keeps this much air before the next label. */
const AIR = 10;

/** Words beside marks, where they touch nothing, a fold included: right of the mark, or else left of it. */
function markLabels(
  marks: readonly Mark[],
  frame: Frame,
  width: number,
  folds: readonly Fold[],
): readonly MarkLabel[] {
  const isFree = (from: number, to: number) =>
    folds.every((fold) => to < fold.x || from > fold.x + fold.width);
  return frame.rows.flatMap((y) => {
    const row = marks.filter((mark) => mark.y === y).sort((one, other) => one.x - other.x);
    let taken = 0;
    return row.flatMap((mark, index): readonly MarkLabel[] => {
      const before = taken;
      taken = Math.max(taken, mark.x + mark.width + GAP);
      if (!NAMED.has(mark.shape) || !mark.event.visible) return [];
      const text = mark.event.label;
      const size = textWidth(text, frame.font);
      const [left, right] = extent(mark);
      const limit = (row[index + 1]?.x ?? width + AIR) - AIR;
      const label = { key: mark.key, id: mark.event.id, y: y + 4, text };
      const [from, to] = [mark.x + right + GAP, mark.x - left - GAP];
      if (from + size <= limit && isFree(from, from + size)) {
        taken = from + size;
        return [{ ...label, x: from, anchor: 'start' }];
      }
      if (to - size >= before + GAP && isFree(to - size, to)) {
        return [{ ...label, x: to, anchor: 'end' }];
      }
      return [];
    });
  });
}

function extent(mark: Mark): readonly [left: number, right: number] {
  return mark.shape === 'bar' ? [0, mark.width] : [RADII[mark.shape], RADII[mark.shape]];
}

interface Tick {
  readonly at: number;
  readonly x: number;
  readonly text: string;
}
interface Fold {
  readonly x: number;
  readonly width: number;
  /** What it leaves out, e.g. `+2.1 s`. */
  readonly text: string;
  readonly skipped: number;
}

const SPACING_MIN = 72;
const FONT = 12;

function foldsOf(axis: Axis, width: number): readonly Fold[] {
  return axis.breaks.map(({ from, to }) => {
    const x = axis.toX(from, width);
    const skipped = to - from;
    return { x, width: axis.toX(to, width) - x, text: `+${formatSkipped(skipped)}`, skipped };
  });
}

/** Round seconds, where their numbers do not collide with each other, a fold's or the edge. */
function ticksOf(axis: Axis, width: number, folds: readonly Fold[]): readonly Tick[] {
  // A fold may stand at the edge of what is in view: only its shown part counts.
  const skipped = axis.breaks.reduce(
    (sum, { from, to }) => sum + Math.min(to, axis.end) - Math.max(from, axis.start),
    0,
  );
  const kept = axis.end - axis.start - skipped;
  const folded = folds.reduce(
    (sum, fold) => sum + Math.min(fold.x + fold.width, width) - Math.max(fold.x, 0),
    0,
  );
  const pixels = width - folded;
  if (kept <= 0 || pixels <= 0) return [];
  const step = roundStep((kept / pixels) * SPACING_MIN);
  const ticks: Tick[] = [];
  const blocked = folds.map((fold) => {
    const half = textWidth(fold.text, FONT) / 2;
    const middle = fold.x + fold.width / 2;
    return { from: middle - half, to: middle + half };
  });
  let right = -Infinity;
  for (const at of stretchesBetween(axis).flatMap(({ from, to }) => multiplesOf(step, from, to))) {
    const x = axis.toX(at, width);
    const text = printTick(at, step, ticks.length === 0);
    const half = textWidth(text, FONT) / 2;
    // Half a tick may hang over the left edge, where the lane labels leave room.
    if (x - half < right + 8 || x + half > width + 8) continue;
    if (blocked.some((area) => x + half + 4 > area.from && x - half - 4 < area.to)) continue;
    ticks.push({ at, x, text });
    right = x + half;
  }
  return ticks;
}

function stretchesBetween(axis: Axis): readonly { from: number; to: number }[] {
  const starts = [axis.start, ...axis.breaks.map(({ to }) => to)];
  const ends = [...axis.breaks.map(({ from }) => from), axis.end];
  return starts.map((from, index) => ({ from, to: ends[index] ?? axis.end }));
}
