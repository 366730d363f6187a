/** Where the stores go in a picture, and the nodes in a store. */

import { greatest, groups, range } from 'd3-array';
import type { Size } from '../../../scenario/format/size';
import type { LaneNodeView, LaneView } from '../../../sim/databases/laneView';
import { type Area, area, type Point } from '../../../viz/geometry';

/** A node with the center of its cylinder. */
export type PlacedNode = LaneNodeView & Point;

export interface StoreGeometry<Node extends Point = PlacedNode> {
  readonly nodes: readonly Node[];
  /** The sides of a partition, or else the regions, from left to right. */
  readonly plates: readonly (Area & { readonly nodes: readonly Node[] })[];
  /** The x of the gap after each plate but the last. */
  readonly gaps: readonly number[];
  readonly slotWidth: number;
  /** Half the width of a cylinder. */
  readonly r: number;
  /** How far a wire rises to pass over the nodes in between. */
  readonly arcHeight: number;
  /** The plates reach the bottom of the store, and hold its clients too. */
  readonly hasClientsBeside?: boolean;
}

/** Picks the grid that allows the largest type. A store needs one of `sizes`, in font sizes. */
export function placeStores(count: number, bounds: Area, sizes: readonly Size[]) {
  const [gapX, gapY] = [bounds.width / 32, 4];
  const grids = range(1, count + 1).map((columns) => {
    const pitchX = (bounds.width + gapX) / columns;
    const pitchY = (bounds.height + gapY) / Math.ceil(count / columns);
    const cells = range(count).map((i) => {
      const [x, y] = [(i % columns) * pitchX, Math.floor(i / columns) * pitchY];
      return area(bounds.x + x, bounds.y + y, pitchX - gapX, pitchY - gapY);
    });
    const fontSizes = sizes.map(({ width, height }) =>
      Math.min((pitchX - gapX) / width, (pitchY - gapY) / height),
    );
    return { cells, fontSize: Math.max(...fontSizes) };
  });
  return greatest(grids, ({ fontSize }) => fontSize) ?? { cells: [], fontSize: 12 };
}

export function groupNodes({ nodes, regions }: LaneView): LaneNodeView[][] {
  const findRegion = (name: string) => regions?.find((all) => all.includes(name));
  return groups(nodes, ({ side, name }) => side || findRegion(name)).map(([, group]) => group);
}

/** The sides of a partition, or else the sites, with the first site's nodes first. */
export function groupBySite({ nodes, sites = [] }: LaneView): LaneNodeView[][] {
  const findSite = ({ name }: LaneNodeView) => sites.findIndex((site) => site.nodes.includes(name));
  const ordered = nodes.toSorted((a, b) => findSite(a) - findSite(b));
  return groups(ordered, (node) => node.side || findSite(node)).map(([, group]) => group);
}

const BEND_SEGMENTS = 8;

/** The wire between two nodes, which their messages follow. */
export function getWireRoute(
  a: Point,
  b: Point,
  { nodes, r, arcHeight }: StoreGeometry<Point>,
): Point[] {
  const isBetween = ({ x }: Point) => (x - a.x) * (x - b.x) < 0;
  const inset = Math.sign(b.x - a.x) * r;
  if (!nodes.some(isBetween))
    return [
      { x: a.x + inset, y: a.y },
      { x: b.x - inset, y: b.y },
    ];
  const bend = Math.sign(b.x - a.x) * 1.5 * arcHeight;
  const rise = range(BEND_SEGMENTS + 1).map((i) => {
    const angle = (Math.PI * i) / (2 * BEND_SEGMENTS);
    return { dx: bend * (1 - Math.cos(angle)), y: a.y - r - arcHeight * Math.sin(angle) };
  });
  return [
    ...rise.map(({ dx, y }) => ({ x: a.x + dx, y })),
    ...rise.map(({ dx, y }) => ({ x: b.x - dx, y })).toReversed(),
  ];
}
