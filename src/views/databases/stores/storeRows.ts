/**
 * The stores of lessons and levels as the home page has them: one above the other, each with its
 * nodes in a row. The constants are in font sizes.
 */

import { pairs, range } from 'd3-array';
import type { LaneView } from '../../../sim/databases/laneView';
import { type Area, area, type Point } from '../../../viz/geometry';
import { groupBySite, groupNodes, type StoreGeometry } from './storeGeometry';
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
const ROW_MARGINS = { wide: 12.4, narrow: 3.3, aboard: 7.4 };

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

/** Places a store under its title, with room for its clients. `arcHeight` is as for `placeRow`. */
export function placeNodesInRow(
  { lane, bounds, fontSize, show }: StoreInput,
  form: RowForm,
  arcHeight?: number,
): Pick<StoreContext, 'geometry' | 'footY'> {
  const isWide = form === 'wide';
  const top = bounds.y + HEIGHTS.title * fontSize;
  const bottom = bounds.y + bounds.height - (isWide ? 0.2 : HEIGHTS.foot) * fontSize;
  const first = ROW_MARGINS[!isWide && show.has('aboard') ? 'aboard' : form];
  const geometry = placeRow(show.has('sites') ? groupBySite(lane) : groupNodes(lane), {
    fontSize,
    arcHeight,
    plates: area(bounds.x, top, bounds.width, bottom - top),
    margins: [first * fontSize, ROW_MARGINS[form] * fontSize],
  });
  return { geometry: { ...geometry, hasClientsBeside: isWide }, footY: bottom + 0.35 * fontSize };
}

interface RowRoom {
  readonly plates: Area;
  readonly fontSize: number;
  /** From each end of the plates to the center of the outer node. */
  readonly margins: readonly [number, number];
  /** The nodes and their labels take only this much of the plates' height. */
  readonly height?: number;
  /** The room above the nodes, if the wires need more than is usual. */
  readonly arcHeight?: number | undefined;
  /** Free width at the start of each plate but the first. */
  readonly lead?: number;
}

/**
 * Gives each group of nodes a plate. The nodes are evenly spaced, so a partition moves none that it
 * leaves beside its neighbors.
 */
export function placeRow<Node>(
  groups: readonly (readonly Node[])[],
  room: RowRoom,
): StoreGeometry<Node & Point & { readonly outward: number }> {
  const { plates: box, fontSize, margins, height = box.height, lead = 0 } = room;
  const free = height - (HEIGHTS.heading + HEIGHTS.labels) * fontSize;
  const order = groups.flat();
  const span = box.width - margins[0] - margins[1] - lead * (groups.length - 1);
  const pitch = span / Math.max(1, order.length - 1);
  const fitting = room.arcHeight === undefined ? 0.38 * free : (free - room.arcHeight) / 2;
  const r = Math.max(1.15 * fontSize, Math.min(2.1 * fontSize, fitting, 0.3 * pitch));
  const arcHeight =
    room.arcHeight ??
    Math.max(0.5 * fontSize, Math.min(2.2 * fontSize, free - 2 * r - 0.2 * fontSize));
  const y = box.y + HEIGHTS.heading * fontSize + (free + arcHeight) / 2;
  const placed = groups.map((group, i) =>
    group.map((node) => {
      const offset = order.length === 1 ? span / 2 : order.indexOf(node) * pitch;
      return { ...node, x: box.x + margins[0] + offset + i * lead, y, outward: 1 };
    }),
  );
  const gaps = placed.slice(1).map(([node]) => (node?.x ?? 0) - lead - pitch / 2);
  const half = (PLATE_GAP * fontSize) / 2;
  const edges = [box.x - half, ...gaps, box.x + box.width + half];
  const plates = pairs(edges).map(([left, right], i) => ({
    ...area(left + half, box.y, right - left - 2 * half, box.height),
    nodes: placed[i] ?? [],
  }));
  return { nodes: placed.flat(), plates, gaps, slotWidth: pitch, r, arcHeight };
}
