/** Draws round trips between a store's nodes as arrows above their row, each with its duration. */

import { type Area, areasOverlap, clamp, getCenter } from '../../../viz/geometry';
import { createArrowMark } from '../../../viz/kit/link';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark, Tone } from '../../../viz/marks';
import type { PlacedNode } from './storeGeometry';
import type { StoreContext } from './storeMarks';

export interface Trip {
  readonly id: string;
  readonly from: PlacedNode;
  readonly to: PlacedNode;
  readonly text: string;
  readonly tone: Tone;
  readonly isCrossSite: boolean;
}

/** In font sizes. */
export const TRIP_LEVEL_HEIGHT = 1.75;
/** An arrow leaves and arrives this far from a node's center, so that two do not share a line. */
const PORT_OFFSET = 6;

/** The first trip takes the highest of `levelCount` levels. A tag moves left, clear of `handles`. */
export function layoutTripArrows(
  trips: readonly Trip[],
  levelCount: number,
  { geometry, bounds, fontSize }: StoreContext,
  handles: readonly Area[] = [],
): Mark[] {
  const drawn = trips.map(({ id, from, to, text, tone, isCrossSite }, i) => {
    const top = from.y - geometry.r;
    const y = top - (levelCount - i - 0.4) * TRIP_LEVEL_HEIGHT * fontSize;
    const inward = Math.sign(to.x - from.x) * (i === 0 ? -PORT_OFFSET : PORT_OFFSET);
    const [start, end] = [from.x + inward, to.x - inward];
    const route = [
      { x: start, y: top },
      { x: start, y },
      { x: end, y },
      { x: end, y: top },
    ];
    const tag = {
      id,
      text,
      label: `${from.name} → ${to.name}, ${text}`,
      tone,
      isSolid: isCrossSite,
    };
    const { width, height } = measureTag(tag, fontSize);
    // Put a short arrow's label beside it, so that the label does not hide the arrow above.
    const isBeside = i > 0 && !isCrossSite && Math.abs(end - start) < width;
    const besideX =
      start < getCenter(bounds).x
        ? Math.max(start, end) + PORT_OFFSET
        : Math.min(start, end) - PORT_OFFSET - width;
    const preferredX = isBeside ? besideX : (start + end - width) / 2;
    const textLine = { x: preferredX, y: y - fontSize / 2, width, height: fontSize };
    const handle = handles.find((box) => areasOverlap(box, textLine));
    const x = clamp(
      handle ? handle.x - width : preferredX,
      bounds.x,
      bounds.x + bounds.width - width,
    );
    return {
      arrow: createArrowMark({ id: `${id} arrow`, route, tone, weight: 'strong', cornerRadius: 6 }),
      tag: createTagMark(tag, { x, y: y - height / 2 }, fontSize),
    };
  });
  return [...drawn.map(({ arrow }) => arrow), ...drawn.map(({ tag }) => tag)];
}
