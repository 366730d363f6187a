import type { Action } from '../../../actions/registry';
import { arcPath } from '../../../ui/svg';
import {
  type CutLine,
  clip,
  MEMBER,
  opposite,
  type Point,
  polygonPath,
} from '../../etcd/page/ringGeometry';
import type { CutTool } from './texts';

/** A member in the drawing's units. */
export interface Placed extends Point {
  readonly name: string;
}

/** A cut that is being made. */
export interface Cutting {
  readonly tool: CutTool;
  /** Short names of the members that shall be parted from the others. */
  readonly group: readonly string[];
  /** The last stroke parted nobody. */
  readonly missed?: boolean;
  /** Only what the group sends is to be cut. */
  readonly oneWay?: boolean;
}

/** Members on the right of a line from one point to another, seen along it. */
export function rightOf(members: readonly Placed[], from: Point, to: Point): string[] {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  return members.filter(({ x, y }) => dx * (y - from.y) - dy * (x - from.x) > 0).map(nameOf);
}

/** Members inside a closed curve (even-odd rule). */
export function insideOf(members: readonly Placed[], curve: readonly Point[]): string[] {
  return members
    .filter(({ x, y }) => {
      let isInside = false;
      curve.forEach((a, i) => {
        const b = curve[(i + curve.length - 1) % curve.length] ?? a;
        const crosses = a.y > y !== b.y > y;
        if (crosses && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) isInside = !isInside;
      });
      return isInside;
    })
    .map(nameOf);
}

/**
 * Two groups from those that are to be parted; null when everybody would stand on one side. The group of
 * the first member comes first, so that a line drawn either way is the same action.
 */
export function groupsOf(
  members: readonly string[],
  parted: readonly string[],
): readonly [readonly string[], readonly string[]] | null {
  const inside = members.filter((name) => parted.includes(name));
  const outside = members.filter((name) => !parted.includes(name));
  if (inside.length === 0 || outside.length === 0) return null;
  return inside[0] === members[0] ? [inside, outside] : [outside, inside];
}

/**
 * What a cut is on the timeline: the same for every way of making it; null when it parts nobody. One way =
 * nothing that the group sends arrives at the others, but it hears them.
 */
export function cutActions(
  members: readonly string[],
  parted: readonly string[],
  isOneWay: boolean,
): readonly Action[] | null {
  const groups = groupsOf(members, parted);
  if (groups === null) return null;
  if (!isOneWay) return [{ do: 'partition', groups }];
  const [senders, others] = parted.includes(groups[0][0] ?? '') ? groups : [groups[1], groups[0]];
  return senders.flatMap((from) =>
    others.map((to): Action => ({ do: 'cut', from, to, oneWay: true })),
  );
}

/** Letter of the side on which a member would stand; '' while nobody would be parted. */
export function letterOf(groups: readonly (readonly string[])[] | null, name: string): string {
  const index = groups?.findIndex((group) => group.includes(name)) ?? -1;
  return index < 0 ? '' : String.fromCharCode(65 + index);
}

/** A member goes into the group or leaves it; the order stays that of the ring. */
export function toggled(
  members: readonly string[],
  group: readonly string[],
  name: string,
): string[] {
  return members.filter((one) => group.includes(one) !== (one === name));
}

function nameOf({ name }: Placed): string {
  return name;
}

/** How a cut would look, drawn over a canvas while it is being made. */
export interface DraftMarks {
  readonly width: number;
  readonly height: number;
  /** Ground of the sides without a majority, or of the group. */
  readonly hatches: readonly string[];
  /** Where the page would show through. */
  readonly gap: string;
  readonly trail: string;
  readonly letters: readonly (Point & {
    readonly name: string;
    readonly letter: string;
  })[];
}

const HALF_GAP = 6;

export function layoutDraft(given: {
  readonly width: number;
  readonly height: number;
  readonly members: readonly Placed[];
  /** Radius of a member's circle. */
  readonly r: number;
  /** How they stand; absent = in a ring. */
  readonly form?: 'ring' | 'row';
  /** null = nothing is being cut, and nothing is drawn. */
  readonly cutting: Cutting | null;
  readonly stroke: Stroke | null;
}): DraftMarks {
  const { width, height, members, r, form, cutting, stroke } = given;
  const group = cutting?.group ?? [];
  const groups = groupsOf(
    members.map(({ name }) => name),
    group,
  );
  const line =
    stroke !== null
      ? lineOf(stroke)
      : form === 'row'
        ? within(members, group)
        : between(members, group);
  const frame = [
    { x: 0, y: 0 },
    { x: width, y: 0 },
    { x: width, y: height },
    { x: 0, y: height },
  ];
  return {
    width,
    height,
    hatches: hatchesOf(given, group, line, frame),
    gap:
      line === null
        ? ''
        : polygonPath(clip(clip(frame, line, -HALF_GAP), opposite(line), -HALF_GAP)),
    trail: stroke === null ? '' : trailOf(stroke),
    letters:
      groups === null
        ? []
        : members.map(({ name, x, y }) => ({
            name,
            letter: letterOf(groups, name),
            x: x - (r + 4) * 0.75,
            y: y - (r + 4) * 0.75,
          })),
  };
}

/** Where the ground will part when the group is a stretch of the ring; null when it is not. */
function between(members: readonly Placed[], group: readonly string[]): CutLine | null {
  const inside = members.map(({ name }) => group.includes(name));
  const borders = members.flatMap((one, i) => {
    const next = (i + 1) % members.length;
    const other = members[next];
    return other === undefined || inside[i] === inside[next]
      ? []
      : [{ x: (one.x + other.x) / 2, y: (one.y + other.y) / 2, enters: inside[next] === true }];
  });
  const enters = borders.find((border) => border.enters);
  const leaves = borders.find((border) => !border.enters);
  return borders.length !== 2 || enters === undefined || leaves === undefined
    ? null
    : lineThrough(leaves, enters);
}

/** Where the ground of a row will part: upright between two neighbours; null when the group is not one end of it. */
function within(members: readonly Placed[], group: readonly string[]): CutLine | null {
  const row = [...members].sort((a, b) => a.x - b.x);
  const borders = row.flatMap((one, i) => {
    const other = row[i + 1];
    const isIn = group.includes(one.name);
    return other === undefined || isIn === group.includes(other.name)
      ? []
      : [{ x: (one.x + other.x) / 2, y: one.y, isLeft: isIn }];
  });
  const [border] = borders;
  if (border === undefined || borders.length > 1) return null;
  return { point: border, normal: { x: border.isLeft ? -1 : 1, y: 0 } };
}

/** The positive side of a line is the right of its stroke, as in `rightOf`. */
function lineOf({ shape, points }: Stroke): CutLine | null {
  const [from] = points;
  const to = points.at(-1);
  return shape === 'lasso' || from === undefined || to === undefined ? null : lineThrough(from, to);
}

function lineThrough(from: Point, to: Point): CutLine | null {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length < 1) return null;
  return {
    point: from,
    normal: { x: -(to.y - from.y) / length, y: (to.x - from.x) / length },
  };
}

/** A line hatches what has no majority; other ways of cutting hatch the ground of the group. */
function hatchesOf(
  { members, stroke, r }: Parameters<typeof layoutDraft>[0],
  group: readonly string[],
  line: CutLine | null,
  frame: readonly Point[],
): string[] {
  if (line !== null) {
    const right = group.length;
    const half = members.length / 2;
    const pieces = [
      ...(right > 0 && right <= half ? [line] : []),
      ...(right < members.length && members.length - right <= half ? [opposite(line)] : []),
    ];
    return pieces.map((piece) => polygonPath(clip(frame, piece, HALF_GAP)));
  }
  if (stroke !== null && stroke.points.length > 2) return [polygonPath(stroke.points)];
  const around = r + (r < MEMBER ? 9 : 14);
  return members
    .filter(({ name }) => group.includes(name))
    .map((member) => arcPath(member, around));
}

function trailOf({ shape, points }: Stroke): string {
  const path = polygonPath(points);
  return shape === 'line' ? path.slice(0, -1) : path;
}

/** A stroke of the pointer across a drawing, while it is being made. */
export interface Stroke {
  readonly shape: 'line' | 'lasso';
  readonly points: readonly Point[];
}

/** Shorter strokes are a tap. */
const TAP = 8;
/** Points of a lasso lie at least so far apart. */
const STEP = 3;
/** A tap this near to a member's middle means the member. */
const REACH = 34;

/** The stroke, continued to a point. A line has two ends, a lasso remembers its way. */
export function continued({ shape, points }: Stroke, to: Point): Stroke {
  const [first = to] = points;
  const last = points.at(-1) ?? to;
  if (shape === 'line') return { shape, points: [first, to] };
  return distanceOf(last, to) < STEP ? { shape, points } : { shape, points: [...points, to] };
}

export function isTap({ points }: Stroke): boolean {
  const [first] = points;
  return first === undefined || points.every((point) => distanceOf(first, point) < TAP);
}

/** Members that the stroke parts from the others; everybody or nobody when it parts none. */
export function partedBy({ shape, points }: Stroke, members: readonly Placed[]): string[] {
  const [from] = points;
  const to = points.at(-1);
  if (from === undefined || to === undefined) return [];
  return shape === 'line' ? rightOf(members, from, to) : insideOf(members, points);
}

/** The member that a tap means. */
export function tapped(members: readonly Placed[], at: Point): Placed | null {
  let best: { readonly member: Placed; readonly far: number } | null = null;
  for (const member of members) {
    const far = distanceOf(member, at);
    if (far <= REACH && (best === null || far < best.far)) best = { member, far };
  }
  return best?.member ?? null;
}

function distanceOf(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
