/**
 * A store's nodes in a row, as lessons, labs and levels draw them. The constants are in font sizes.
 */

import { max, pairs, range } from 'd3-array';
import type { Size } from '../../../scenario/format/size';
import type { LaneView, ReaderView } from '../../../sim/databases/laneView';
import { type Area, area, clamp, type Point } from '../../../viz/geometry';
import { groupBySite, groupNodes, placeStores, type StoreGeometry } from './storeGeometry';
import type { StoreContext, StoreInput } from './storeMarks';

/** The clients are beside the nodes of a wide row, and below those of a narrow one. */
export type RowForm = 'wide' | 'narrow';

const MAX_FONT_SIZE = 20;
const MIN_SIZES = { wide: { width: 50, height: 11.5 }, narrow: { width: 28, height: 13 } };
/** A wide row of more nodes than `usualCount` needs this much `width` for each further one. */
const NODES = { usualCount: 5, width: 5 };
export const MAX_ROW_SIZE = { width: 72, height: 17 };
export const ROW_HEIGHTS = { title: 1.9, heading: 1.85, nodes: 3.2, label: 1.375, foot: 3.9 };
const PLATE_GAP = 1.4;
/** From a row's end to the center of its outer node. A `bare` row has no clients. */
const ROW_MARGINS = { wide: 12.4, narrow: 3.3, aboard: 7.4, bare: 2.9 };

/** The least room for each of these stores with its labels and clients. */
export function getMinRowSize(lanes: readonly LaneView[], form: RowForm): Size {
  const further = Math.max(0, (max(lanes, ({ nodes }) => nodes.length) ?? 0) - NODES.usualCount);
  const { width, height } = MIN_SIZES[form];
  return { width: width + (form === 'wide' ? further * NODES.width : 0), height };
}

/** At the end of a wide row, an inner node's client would seem to belong to the outer node. */
export function isInnerClient({ node }: ReaderView, lane: LaneView): boolean {
  const nodes = groupNodes(lane).flat();
  return node !== nodes[0]?.name && node !== nodes.at(-1)?.name;
}

/**
 * Puts the stores one above the other, in the first of `forms` that fits. If none does, they form a
 * grid of narrow rows, which may need a `scale` below 1.
 */
export function fitRows(
  lanes: readonly LaneView[],
  forms: readonly RowForm[],
  bounds: Area,
  least: number,
): { form: RowForm; fontSize: number; cells: Area[]; scale: number } {
  const room = bounds.height / lanes.length;
  const getFitting = (form: RowForm) => {
    const { width, height } = getMinRowSize(lanes, form);
    return Math.min(bounds.width / width, room / height);
  };
  const form = forms.find((each) => getFitting(each) >= least);
  if (form === undefined) {
    const grid = placeStores(lanes.length, bounds, [getMinRowSize(lanes, 'narrow')]);
    const scale = clamp(grid.fontSize / least, 0.25, 1);
    const cells = grid.cells.map(({ x, y, width, height }) =>
      area(
        x / scale,
        y / scale,
        width / scale,
        Math.min(height / scale, MAX_ROW_SIZE.height * least),
      ),
    );
    return { form: 'narrow', fontSize: least, cells, scale };
  }
  const roomy = Math.min(MAX_FONT_SIZE, getFitting(form), bounds.width / 60);
  const fontSize = Math.max(least, Math.floor(roomy));
  const width = Math.min(bounds.width, MAX_ROW_SIZE.width * fontSize);
  const height = Math.min(room, MAX_ROW_SIZE.height * fontSize);
  const x = bounds.x + (bounds.width - width) / 2;
  const top = bounds.y + (bounds.height - lanes.length * height) / 2;
  const cells = range(lanes.length).map((i) => area(x, top + i * height, width, height));
  return { form, fontSize, cells, scale: 1 };
}

/**
 * Places a store under its title. A lesson keeps room for every layer, so that no step moves the
 * nodes, and the stage (`details`) only for those that it shows. `arcHeight` is as for `placeRow`.
 */
export function placeNodesInRow(
  { lane, bounds, fontSize, show }: StoreInput,
  form: RowForm,
  arcHeight?: number,
): Pick<StoreContext, 'geometry' | 'footY'> {
  const isWide = form === 'wide';
  const hasRoomFor = (layer: string) => show.has(layer) || !show.has('details');
  const hasClients = hasRoomFor('readers');
  const top = bounds.y + ROW_HEIGHTS.title * fontSize;
  const foot = hasClients && !isWide ? ROW_HEIGHTS.foot : 0.2;
  const bottom = bounds.y + bounds.height - foot * fontSize;
  const margin = ROW_MARGINS[hasClients ? form : 'bare'];
  const first = !isWide && show.has('aboard') ? ROW_MARGINS.aboard : margin;
  const geometry = placeRow(show.has('sites') ? groupBySite(lane) : groupNodes(lane), {
    fontSize,
    arcHeight,
    plates: area(bounds.x, top, bounds.width, Math.max(0, bottom - top)),
    margins: [first * fontSize, margin * fontSize],
    hasHeadings: hasRoomFor('headings'),
    labelCount: ['values', 'remarks'].filter(hasRoomFor).length,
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
  readonly hasHeadings?: boolean;
  /** The lines of text under each node. */
  readonly labelCount?: number;
}

/**
 * Gives each group of nodes a plate. The nodes are evenly spaced, so a partition moves none that it
 * leaves beside its neighbors.
 */
export function placeRow<Node>(
  groups: readonly (readonly Node[])[],
  room: RowRoom,
): StoreGeometry<Node & Point> {
  const { plates: box, fontSize, margins, height = box.height, lead = 0 } = room;
  const { hasHeadings = true, labelCount = 2 } = room;
  const heading = hasHeadings ? ROW_HEIGHTS.heading * fontSize : 0;
  const free = height - heading - labelCount * ROW_HEIGHTS.label * fontSize;
  const order = groups.flat();
  const span = box.width - margins[0] - margins[1] - lead * (groups.length - 1);
  const pitch = span / Math.max(1, order.length - 1);
  const fitting = room.arcHeight === undefined ? 0.38 * free : (free - room.arcHeight) / 2;
  const r = Math.max(1.15 * fontSize, Math.min(2.1 * fontSize, fitting, 0.3 * pitch));
  const arcHeight =
    room.arcHeight ??
    Math.max(0.5 * fontSize, Math.min(2.2 * fontSize, free - 2 * r - 0.2 * fontSize));
  const y = box.y + heading + (free + arcHeight) / 2;
  const placed = groups.map((group, i) =>
    group.map((node) => {
      const offset = order.length === 1 ? span / 2 : order.indexOf(node) * pitch;
      return { ...node, x: box.x + margins[0] + offset + i * lead, y };
    }),
  );
  const gaps = placed.slice(1).map(([node]) => (node?.x ?? 0) - lead - pitch / 2);
  const half = (PLATE_GAP * fontSize) / 2;
  const edges = [box.x - half, ...gaps, box.x + box.width + half];
  const plates = pairs(edges).map(([left, right], i) => ({
    ...area(left + half, box.y, Math.max(0, right - left - 2 * half), box.height),
    nodes: placed[i] ?? [],
  }));
  return { nodes: placed.flat(), plates, gaps, slotWidth: pitch, r, arcHeight };
}
