/** Builders of SVG path data for the kit's shapes. */

import type { Area, Point } from '../geometry';

/** A template tag that rounds the numbers in path data to two decimals. */
export function pathData(strings: TemplateStringsArray, ...values: readonly number[]): string {
  let path = strings[0] ?? '';
  for (const [i, value] of values.entries())
    path += `${Math.round(value * 100) / 100}${strings[i + 1]}`;
  return path;
}

export function buildCircle({ x, y }: Point, radius: number): string {
  return pathData`M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0z`;
}

export function buildRect({ x, y, width, height }: Area): string {
  return pathData`M${x} ${y}h${width}v${height}h${-width}z`;
}

export function buildPolyline(points: readonly Point[]): string {
  return points.map(({ x, y }, i) => (i === 0 ? 'M' : 'L') + pathData`${x} ${y}`).join('');
}

export function buildRoundedPolyline(points: readonly Point[], radius: number): string {
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]];
      if (!before || !after) return (before ? 'L' : 'M') + pathData`${point.x} ${point.y}`;
      const stepToward = ({ x, y }: Point) => {
        const share = Math.min(0.5, radius / Math.hypot(x - point.x, y - point.y));
        return { x: point.x + (x - point.x) * share, y: point.y + (y - point.y) * share };
      };
      const [from, to] = [stepToward(before), stepToward(after)];
      return pathData`L${from.x} ${from.y}Q${point.x} ${point.y} ${to.x} ${to.y}`;
    })
    .join('');
}

/**
 * Diagonal lines that fill a rounded rectangle at the origin. They are a path and not a pattern, so
 * that a mark needs no definitions elsewhere in the document.
 */
export function buildHatch(width: number, height: number, radius: number, pitch: number): string {
  const isInside = (x: number, y: number) =>
    Math.hypot(
      Math.max(radius - x, x - width + radius, 0),
      Math.max(radius - y, y - height + radius, 0),
    ) <= radius;
  let path = '';
  // Each line is x + y = sum.
  for (let sum = pitch; sum < width + height; sum += pitch) {
    let [left, right] = [Math.max(0, sum - height), Math.min(width, sum)];
    while (left < right && !isInside(left, sum - left)) left += 0.5;
    while (left < right && !isInside(right, sum - right)) right -= 0.5;
    if (left < right) path += pathData`M${left} ${sum - left}L${right} ${sum - right}`;
  }
  return path;
}

/** Diagonal stripes in an upright strip, like a road barrier. */
export function buildStripes({ x, y, width, height }: Area): string {
  // A box has no width for a moment while the window is resized.
  if (width <= 0) return '';
  const clampY = (value: number) => y + Math.max(0, Math.min(height, value));
  let path = '';
  for (let top = 0; top < height + width; top += 1.5 * width) {
    const bottom = top + 0.75 * width;
    path += pathData`M${x} ${clampY(top)}L${x + width} ${clampY(top - width)}V${clampY(bottom - width)}L${x} ${clampY(bottom)}z`;
  }
  return path;
}

/** The head of an arrow whose tip is at `tip`. `direction` is a unit vector. */
export function buildArrowHead(tip: Point, direction: Point, length: number): string {
  const getBarb = (side: number) => ({
    x: tip.x - length * (direction.x + 0.8 * side * direction.y),
    y: tip.y - length * (direction.y - 0.8 * side * direction.x),
  });
  return buildPolyline([getBarb(1), tip, getBarb(-1)]);
}

/** A line around a rounded rectangle at the origin, `offset` outside it. */
export function buildOutline(
  width: number,
  height: number,
  radius: number,
  offset: number,
): string {
  const r = radius + offset;
  const turn = (x: number, y: number) => pathData`a${r} ${r} 0 0 1 ${x * r} ${y * r}`;
  return [
    pathData`M${radius} ${-offset}H${width - radius}` + turn(1, 1),
    pathData`V${height - radius}` + turn(-1, 1),
    pathData`H${radius}` + turn(-1, -1),
    pathData`V${radius}` + turn(1, -1),
  ].join('');
}
