/**
 * A lesson's stores as the home page has them: one above the other, each with its nodes in a row.
 * Lengths are in font sizes.
 */

import { pairs, range } from 'd3-array';
import type { LaneView } from '../../../sim/databases/laneView';
import { type Area, area } from '../../../viz/geometry';
import { groupNodes } from './storeGeometry';
import type { StoreContext, StoreInput } from './storeMarks';

/** The clients are beside the nodes of a wide row, and below those of a narrow one. */
export type RowForm = 'wide' | 'narrow';

const MAX_NODES = 5;
const MAX_FONT_SIZE = 20;
const MIN_SIZES = { wide: { width: 50, height: 11.5 }, narrow: { width: 28, height: 13 } };
const MAX_SIZE = { width: 72, height: 17 };
const HEIGHTS = { title: 1.9, heading: 1.85, labels: 2.75, foot: 3.9 };
const PLATE_GAP = 1.4;
/** From a row's end to the center of its outer node. */
const MARGINS = { wide: 12.4, narrow: 3.3, aboard: 7.4 };

/** Returns null if the stores or their nodes are too many for rows. */
export function fitRows(
  lanes: readonly LaneView[],
  bounds: Area,
  least: number,
  isPadded: boolean,
) {
  if (lanes.length === 0 || lanes.some(({ nodes }) => nodes.length > MAX_NODES)) return null;
  const padding = isPadded ? 6 : 0;
  const room = (bounds.height - 2 * padding) / lanes.length;
  const getFitting = (form: RowForm) =>
    Math.min(bounds.width / MIN_SIZES[form].width, room / MIN_SIZES[form].height);
  const form = (['wide', 'narrow'] as const).find((each) => getFitting(each) >= least);
  if (form === undefined) return null;
  const roomy = Math.min(MAX_FONT_SIZE, getFitting(form), bounds.width / 60);
  const fontSize = Math.max(least, Math.floor(roomy));
  const width = Math.min(bounds.width, MAX_SIZE.width * fontSize);
  const height = Math.min(room, MAX_SIZE.height * fontSize);
  const x = bounds.x + (bounds.width - width) / 2;
  const top = bounds.y + (bounds.height - lanes.length * height) / 2;
  const cells = range(lanes.length).map((i) => area(x, top + i * height, width, height));
  return { form, fontSize, cells };
}

/** The nodes are evenly spaced, so a partition moves none that it leaves beside its neighbors. */
export function placeNodesInRow(
  { lane, bounds, fontSize, show }: StoreInput,
  form: RowForm,
): Pick<StoreContext, 'geometry' | 'footY'> {
  const isWide = form === 'wide';
  const top = bounds.y + HEIGHTS.title * fontSize;
  const bottom = bounds.y + bounds.height - (isWide ? 0.2 : HEIGHTS.foot) * fontSize;
  const free = bottom - top - (HEIGHTS.heading + HEIGHTS.labels) * fontSize;
  const count = lane.nodes.length;
  const first = MARGINS[!isWide && show.has('aboard') ? 'aboard' : form] * fontSize;
  const span = bounds.width - first - MARGINS[form] * fontSize;
  const pitch = span / Math.max(1, count - 1);
  const r = Math.max(1.15 * fontSize, Math.min(2.1 * fontSize, 0.38 * free, 0.3 * pitch));
  const arcHeight = Math.max(
    0.5 * fontSize,
    Math.min(2.2 * fontSize, free - 2 * r - 0.2 * fontSize),
  );
  const y = top + HEIGHTS.heading * fontSize + (free + arcHeight) / 2;
  const groups = groupNodes(lane);
  const order = groups.flat();
  const placed = groups.map((group) =>
    group.map((node) => {
      const offset = count === 1 ? span / 2 : order.indexOf(node) * pitch;
      return { ...node, x: bounds.x + first + offset, y, outward: 1 };
    }),
  );
  const gaps = placed.slice(1).map(([node]) => (node?.x ?? 0) - pitch / 2);
  const half = (PLATE_GAP * fontSize) / 2;
  const edges = [bounds.x - half, ...gaps, bounds.x + bounds.width + half];
  const plates = pairs(edges).map(([left, right], i) => ({
    ...area(left + half, top, right - left - 2 * half, bottom - top),
    nodes: placed[i] ?? [],
  }));
  return {
    geometry: {
      nodes: placed.flat(),
      plates,
      gaps,
      slotWidth: pitch,
      r,
      arcHeight,
      hasClientsBeside: isWide,
    },
    footY: bottom + 0.35 * fontSize,
  };
}
