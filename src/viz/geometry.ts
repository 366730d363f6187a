/** Points and rectangles, in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Area extends Point {
  readonly width: number;
  readonly height: number;
}

export function area(x: number, y: number, width: number, height: number): Area {
  return { x, y, width, height };
}

export function insetArea({ x, y, width, height }: Area, across: number, down = across): Area {
  return area(x + across, y + down, width - 2 * across, height - 2 * down);
}

/** `min` wins if it is above `max`. */
export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

export function getCenter({ x, y, width, height }: Area): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

/** The largest `y` that any of the areas reaches, and at least 0. */
export function getLowestEdge(areas: readonly Area[]): number {
  return Math.max(0, ...areas.map(({ y, height }) => y + height));
}

export function areasOverlap(a: Area, b: Area): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** A point on the edge counts as inside. */
export function containsPoint(box: Area, { x, y }: Point): boolean {
  return box.x <= x && x <= box.x + box.width && box.y <= y && y <= box.y + box.height;
}

export function containsArea(outer: Area, inner: Area): boolean {
  return (
    outer.x <= inner.x &&
    outer.y <= inner.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}

/** The smallest area that contains all the points. */
export function getBounds(points: readonly Point[]): Area {
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return area(left, top, Math.max(...xs) - left, Math.max(...ys) - top);
}

/** A point on a route, and the unit vector of the route's direction there. */
export interface RoutePosition extends Point {
  readonly direction: Point;
}

/** The position at `fraction` (0 to 1) of the length of a route of straight segments. */
export function getRoutePosition(route: readonly Point[], fraction: number): RoutePosition {
  const segments = route.slice(1).flatMap((to, i) => {
    const from = route[i] ?? to;
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    return length === 0 ? [] : [{ from, to, length }];
  });
  let remaining = fraction * segments.reduce((sum, { length }) => sum + length, 0);
  for (const [i, { from, to, length }] of segments.entries()) {
    if (remaining <= length || i === segments.length - 1) {
      const direction = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
      return {
        x: from.x + direction.x * remaining,
        y: from.y + direction.y * remaining,
        direction,
      };
    }
    remaining -= length;
  }
  return { x: route[0]?.x ?? 0, y: route[0]?.y ?? 0, direction: { x: 1, y: 0 } };
}
