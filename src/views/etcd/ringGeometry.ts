/** Points, curves and half-planes of the ring. Reference units are those of a panel 448 wide and 368 tall. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export const RING_RADIUS = 126;
export const MEMBER_RADIUS = 32;
/** Distance of the timer arc and the quorum check arc from the member's edge. */
export const TIMER_ARC_OFFSET = 8;
export const QUORUM_ARC_OFFSET = 12;

/** Semi-axes of the ring: a circle if there is space, otherwise wider than tall. */
export interface RingAxes {
  readonly x: number;
  readonly y: number;
}

/** Returns the position of member `i` of `n`, clockwise from the top. */
export function getRingPosition(center: Point, axes: RingAxes, i: number, n: number): Point {
  const { x, y } = getPointAtAngle({ x: 0, y: 0 }, 1, (360 * i) / n);
  return { x: center.x + x * axes.x, y: center.y + y * axes.y };
}

/** Degrees count clockwise from the top. */
export function getPointAtAngle(center: Point, radius: number, degrees: number): Point {
  const radians = ((degrees - 90) * Math.PI) / 180;
  return { x: center.x + radius * Math.cos(radians), y: center.y + radius * Math.sin(radians) };
}

export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

/** A directed curve between two members, bent so that a request and its response do not overlap. */
export interface Route {
  readonly from: Point;
  readonly to: Point;
  readonly control: Point;
}

const ROUTE_BEND = 16;

export function createRoute(from: Point, to: Point, gap: number): Route {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const ux = (to.x - from.x) / length;
  const uy = (to.y - from.y) / length;
  const start = { x: from.x + ux * gap, y: from.y + uy * gap };
  const end = { x: to.x - ux * gap, y: to.y - uy * gap };
  return {
    from: start,
    to: end,
    control: {
      x: (start.x + end.x) / 2 - uy * ROUTE_BEND,
      y: (start.y + end.y) / 2 + ux * ROUTE_BEND,
    },
  };
}

/** Returns the point at `t` (0 to 1) on a route, and its direction in degrees. */
export function getPointOnRoute(route: Route, t: number): Point & { readonly angle: number } {
  const { from, control, to } = route;
  const u = 1 - t;
  const x = u * u * from.x + 2 * u * t * control.x + t * t * to.x;
  const y = u * u * from.y + 2 * u * t * control.y + t * t * to.y;
  const dx = 2 * u * (control.x - from.x) + 2 * t * (to.x - control.x);
  const dy = 2 * u * (control.y - from.y) + 2 * t * (to.y - control.y);
  return { x, y, angle: (Math.atan2(dy, dx) * 180) / Math.PI };
}

/** Returns the part of a route up to `t` as an SVG path (de Casteljau). */
export function getTrailPath(route: Route, t: number): string {
  const { from, control } = route;
  const end = getPointOnRoute(route, t);
  const mid = { x: from.x + (control.x - from.x) * t, y: from.y + (control.y - from.y) * t };
  return `M${roundToTenth(from.x)} ${roundToTenth(from.y)}Q${roundToTenth(mid.x)} ${roundToTenth(mid.y)} ${roundToTenth(end.x)} ${roundToTenth(end.y)}`;
}

/** A straight partition line. Points with a positive distance are on the first side. */
export interface CutLine {
  readonly point: Point;
  readonly normal: Point;
}

export function getSignedDistance(line: CutLine, { x, y }: Point): number {
  return (x - line.point.x) * line.normal.x + (y - line.point.y) * line.normal.y;
}

/** The part of a polygon that lies at least `offset` on the positive side of a line (Sutherland–Hodgman). */
export function clipPolygon(polygon: readonly Point[], line: CutLine, offset: number): Point[] {
  const clipped: Point[] = [];
  polygon.forEach((current, i) => {
    const previous = polygon[(i + polygon.length - 1) % polygon.length] ?? current;
    const a = getSignedDistance(line, previous) - offset;
    const b = getSignedDistance(line, current) - offset;
    if (a >= 0 !== b >= 0) {
      const t = a / (a - b);
      clipped.push({
        x: previous.x + (current.x - previous.x) * t,
        y: previous.y + (current.y - previous.y) * t,
      });
    }
    if (b >= 0) clipped.push(current);
  });
  return clipped;
}

export function flipLine(line: CutLine): CutLine {
  return { point: line.point, normal: { x: -line.normal.x, y: -line.normal.y } };
}

export function getPolygonPath(polygon: readonly Point[]): string {
  return polygon.length === 0
    ? ''
    : `M${polygon.map(({ x, y }) => `${roundToTenth(x)} ${roundToTenth(y)}`).join('L')}Z`;
}
