/**
 * Computes positions and the font size for the two-site picture (sitesLayout.ts). Each replicated
 * data store gets a row, with the "near" site's nodes at the left and the "far" site's at the
 * right.
 */

import { range } from 'd3-array';
import type { LaneView, Site } from '../../../sim/databases/laneView';
import { type Area, area } from '../../../viz/geometry';
import type { StoreGeometry } from './storeGeometry';

export interface SiteFrame {
  readonly fontSize: number;
  /** The clients stand beside the nodes. In a narrow picture they stand below. */
  readonly isWide: boolean;
  /** A wide form for small windows: the buttons have one word, and the results a line of their own. */
  readonly isCompact: boolean;
  readonly headerY: number;
  /** One for each store. */
  readonly rows: readonly Area[];
  /** The distance between two nodes of one site. */
  readonly pitch: number;
  /** The x of the first site's center, and of the border between the sites. */
  readonly nearX: number;
  readonly cutX: number;
  /** The x of the second site's center at the least and the greatest distance. */
  readonly track: readonly [number, number];
}

// These lengths are multiples of the font size. `width` is for three nodes.
const WIDE = { width: 49, rowHeight: 7.9, margin: 13.6 };
const NARROW = { width: 30, rowHeight: 12.9, margin: 4.2 };
const COMPACT = { width: 36, rowHeight: 9.8, margin: 8.2 };
const HEADER_HEIGHT = 3;
const MAX_ROW_HEIGHT = 16;
const ROW_GAP = 0.5;
const MIN_PITCH = 6;
export const CLIENT = { width: 9.4, compactWidth: 4.3, height: 2.1, inset: 0.7, resultHeight: 2.1 };

/** Small enough for a laptop at 200 % zoom, where the fallback layout would have no buttons. */
const MIN_FONT_SIZE = 8;
/** Below this size, larger type matters more than the buttons' full texts. */
const SMALL_FONT_SIZE = 11;
const ROOMY_FONT_SIZE = 15;

/** Returns null if the stores do not fit above each other. */
export function placeSites(
  [near, far]: readonly [Site, Site],
  storeCount: number,
  bounds: Area,
  legibleSize: number,
): SiteFrame | null {
  const innerGaps = near.nodes.length + far.nodes.length - 2;
  const getWidth = ({ width }: typeof WIDE) => width + MIN_PITCH * (innerGaps - 1);
  const getFittingSize = (form: typeof WIDE) =>
    Math.min(
      bounds.width / getWidth(form),
      bounds.height / (HEADER_HEIGHT + storeCount * form.rowHeight),
    );
  const fullSize = Math.max(getFittingSize(WIDE), getFittingSize(NARROW));
  const isCompact = fullSize < SMALL_FONT_SIZE && getFittingSize(COMPACT) >= SMALL_FONT_SIZE;
  // Prefer the wide form if it fits with 10 % to spare for messages, or fits better than narrow.
  const isWide =
    isCompact || getFittingSize(WIDE) >= Math.min(1.1 * legibleSize, getFittingSize(NARROW));
  const fullForm = isWide ? WIDE : NARROW;
  const form = isCompact ? COMPACT : fullForm;
  const roomySize = Math.max(
    legibleSize,
    ROOMY_FONT_SIZE,
    bounds.width / (getWidth(form) + (isWide ? 11 : 15)),
  );
  const fontSize = Math.floor(Math.min(getFittingSize(form), roomySize, 28));
  if (fontSize < MIN_FONT_SIZE) return null;
  const header = HEADER_HEIGHT * fontSize;
  const rowPitch = Math.min(MAX_ROW_HEIGHT * fontSize, (bounds.height - header) / storeCount);
  const top = bounds.y + (bounds.height - header - storeCount * rowPitch) / 2;
  const spare = bounds.width - getWidth(form) * fontSize;
  const padding = Math.min(ROW_GAP * fontSize, 1 + 0.1 * spare);
  const margin = form.margin * fontSize + 0.07 * spare;
  const pitch = MIN_PITCH * fontSize + (0.3 * spare) / Math.max(1, innerGaps);
  const getHalfWidth = ({ nodes }: Site) => (pitch * (nodes.length - 1)) / 2;
  const nearX = bounds.x + margin + getHalfWidth(near);
  const cutX = nearX + getHalfWidth(near) + 3.4 * fontSize + 0.16 * spare;
  return {
    fontSize,
    isWide,
    isCompact,
    pitch,
    nearX,
    cutX,
    headerY: top + header / 2,
    track: [
      cutX + 7.4 * fontSize + 0.1 * spare + getHalfWidth(far),
      bounds.x + bounds.width - margin - getHalfWidth(far),
    ],
    rows: range(storeCount).map((i) =>
      area(
        bounds.x + padding,
        top + header + i * rowPitch,
        bounds.width - 2 * padding,
        rowPitch - ROW_GAP * fontSize,
      ),
    ),
  };
}

/** Puts a store's nodes in one row, grouped by site (`plates`). A partition does not move them. */
export function placeRow(lane: LaneView, row: Area, frame: SiteFrame, farX: number): StoreGeometry {
  const { fontSize, isWide, isCompact, pitch, nearX, cutX } = frame;
  const above = (isWide ? 1.1 : 2.7) * fontSize;
  const resultLine = isCompact ? COMPACT.rowHeight - WIDE.rowHeight : 0;
  const below =
    (1.7 + (isWide ? resultLine : CLIENT.height + CLIENT.resultHeight + 0.45)) * fontSize;
  const free = row.height - above - below;
  const r = Math.min(2.1 * fontSize, Math.max(1.25 * fontSize, 0.32 * free));
  const arcHeight = Math.min(2.8 * fontSize, free - 2 * r);
  const y = row.y + above + (free + arcHeight) / 2;
  const plates = (lane.sites ?? []).map((site, i) => {
    const left = (i === 0 ? nearX : farX) - (pitch * (site.nodes.length - 1)) / 2;
    const nodes = lane.nodes
      .filter(({ name }) => site.nodes.includes(name))
      .map((node, k) => ({ ...node, x: left + k * pitch, y }));
    return { ...row, nodes };
  });
  const [near = [], far = []] = plates.map(({ nodes }) => nodes.map(({ side }) => side));
  const isCutAtBorder =
    near[0] !== far[0] && [near, far].every((sides) => new Set(sides).size === 1);
  const nodes = plates.flatMap((plate) => plate.nodes);
  return { nodes, plates, gaps: isCutAtBorder ? [cutX] : [], slotWidth: pitch, r, arcHeight };
}
