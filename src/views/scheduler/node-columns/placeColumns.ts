/**
 * Divides an area of a scheduler's picture into a column for each node, grouped by availability
 * zone.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import { getColumn } from '../../../viz/arrange';
import { type Area, area } from '../../../viz/geometry';
import { splitRow, splitStack } from '../../../viz/stack';

const GAP = 8;
/** Narrower columns have half the spacing. */
export const MIN_ROOMY_PITCH = 100;
const ZONE_TITLE_HEIGHT = 26;
const ZONE_PADDING = 5;
export const ZONE_FRAME_HEIGHT = ZONE_TITLE_HEIGHT + ZONE_PADDING;

export interface NodeGrid {
  /** By default, zones get frames if there are several. */
  readonly hasFrames?: boolean;
  /** Each zone gets one verdict, instead of each node. */
  readonly isZoneDomain?: boolean;
  /** The height to reserve below the nodes, inside their zones' frames. */
  readonly footHeight?: number;
  /** Each column's relative width. The default is 1. */
  readonly widths?: readonly number[];
  /** Only nodes without zones take more than one row. */
  readonly rowCount?: number;
  readonly rowGap?: number;
}

/** `nodeZones` has each node's zone, and the returned `areas` are in the same order. */
export function placeColumns(
  nodeZones: readonly string[],
  bounds: Area,
  { hasFrames, footHeight = 0, widths = [], rowCount = 1, rowGap = 0 }: NodeGrid,
) {
  if (rowCount > 1)
    return { areas: wrapColumns(nodeZones.length, bounds, rowCount, rowGap), zones: [] };
  const names = [...new Set(nodeZones)];
  const spacingFactor = bounds.width < nodeZones.length * MIN_ROOMY_PITCH ? 0.5 : 1;
  const padding = hasFrames ? spacingFactor * ZONE_PADDING : 0;
  const gap = spacingFactor * (hasFrames ? GAP / 2 : GAP);
  const [, row] = splitStack(bounds, [hasFrames ? ZONE_TITLE_HEIGHT : 0, {}, footHeight + padding]);
  const indexesByZone = names.map((name) =>
    nodeZones.flatMap((zone, i) => (zone === name ? i : [])),
  );
  const tracks = indexesByZone.map((indexes) => ({
    min: 2 * padding + (indexes.length - 1) * gap,
    grow: sumBy(indexes, (index) => widths[index] ?? 1),
  }));
  const frames = splitRow(bounds, tracks, { gap });
  const areas: Area[] = [];
  for (const [i, indexes] of indexesByZone.entries()) {
    const { x, width } = frames[i] ?? bounds;
    const inside = area(x + padding, row.y, width - 2 * padding, row.height);
    const cells = splitRow(
      inside,
      indexes.map((index) => ({ grow: widths[index] ?? 1 })),
      { gap },
    );
    for (const [j, index] of indexes.entries()) areas[index] = cells[j] ?? inside;
  }
  return { areas, zones: names.map((name, i) => ({ name, box: frames[i] ?? bounds })) };
}

/** Places `count` columns of one size in several rows. */
function wrapColumns(count: number, bounds: Area, rowCount: number, rowGap: number): Area[] {
  const perRow = Math.ceil(count / rowCount);
  const tracks = Array.from({ length: Math.ceil(count / perRow) }, () => ({}));
  const rows = splitStack(bounds, tracks, { gap: rowGap });
  return Array.from({ length: count }, (_, i) =>
    getColumn(rows[Math.floor(i / perRow)] ?? bounds, i % perRow, perRow, GAP / 2),
  );
}
