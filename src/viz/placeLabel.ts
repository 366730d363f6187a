/** Finds a free place for a label beside the thing that it names. */

import { type Area, area, areasOverlap, clamp, containsArea, getCenter } from './geometry';

export type Side = 'right' | 'left' | 'above' | 'below';

export interface LabelRequest {
  /** The thing that the label names. A point has a width and height of 0. */
  readonly anchor: Area;
  readonly width: number;
  readonly height: number;
  /** The sides to try, best first. */
  readonly sides?: readonly Side[];
  readonly gap?: number;
}

const ALL_SIDES: readonly Side[] = ['right', 'left', 'above', 'below'];

/**
 * Returns the first place that is within `bounds` and overlaps no obstacle, or null. A label slides
 * along its side to stay within the bounds. To place several, add each result to the obstacles.
 */
export function placeLabel(
  label: LabelRequest,
  obstacles: readonly Area[],
  bounds: Area,
): Area | null {
  return (
    (label.sides ?? ALL_SIDES)
      .map((side) => getPlace(label, side, bounds))
      .find(
        (place) =>
          containsArea(bounds, place) && !obstacles.some((other) => areasOverlap(other, place)),
      ) ?? null
  );
}

function getPlace(
  { anchor, width, height, gap = 6 }: LabelRequest,
  side: Side,
  bounds: Area,
): Area {
  const center = getCenter(anchor);
  const x = clamp(center.x - width / 2, bounds.x, bounds.x + bounds.width - width);
  const y = clamp(center.y - height / 2, bounds.y, bounds.y + bounds.height - height);
  switch (side) {
    case 'right':
      return area(anchor.x + anchor.width + gap, y, width, height);
    case 'left':
      return area(anchor.x - gap - width, y, width, height);
    case 'above':
      return area(x, anchor.y - gap - height, width, height);
    case 'below':
      return area(x, anchor.y + anchor.height + gap, width, height);
  }
}
