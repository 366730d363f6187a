/** Where the stores go in a picture, and the nodes in a store. */

import { greatest, groups, range, sum } from 'd3-array';
import type { LaneNodeView, LaneView } from '../../../sim/databases/laneView';
import { type Area, area, type Point } from '../../../viz/geometry';

/** A node with the center of its cylinder. */
export interface PlacedNode extends LaneNodeView, Point {
  /** -1 if its labels are above it, and 1 if they are below. */
  readonly outward: number;
}

export interface StoreGeometry<Node extends Point = PlacedNode> {
  readonly nodes: readonly Node[];
  /** The sides of a partition, or else the regions, from left to right. */
  readonly plates: readonly (Area & { readonly nodes: readonly Node[] })[];
  /** The x of the gap after each plate but the last. */
  readonly gaps: readonly number[];
  readonly slotWidth: number;
  /** Half the width of a cylinder. */
  readonly r: number;
  /** Set if the nodes stand in one row: how far a wire rises to pass over those in between. */
  readonly arcHeight?: number;
  /** The plates reach the bottom of the store, and hold its clients too. */
  readonly hasClientsBeside?: boolean;
}

/** Picks the grid that allows the largest type. A store needs `width` by `height` font sizes. */
export function placeStores(count: number, bounds: Area, width: number, height: number) {
  const [gapX, gapY] = [bounds.width / 32, 4];
  const grids = range(1, count + 1).map((columns) => {
    const pitchX = (bounds.width + gapX) / columns;
    const pitchY = (bounds.height + gapY) / Math.ceil(count / columns);
    const cells = range(count).map((i) => {
      const [x, y] = [(i % columns) * pitchX, Math.floor(i / columns) * pitchY];
      return area(bounds.x + x, bounds.y + y, pitchX - gapX, pitchY - gapY);
    });
    return { cells, fontSize: Math.min((pitchX - gapX) / width, (pitchY - gapY) / height) };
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

/**
 * Puts the nodes in columns of two around an oval, so that no wire passes through a third node.
 * `margins` is the space that a plate keeps above and below its cylinders.
 */
export function placeNodes(
  nodeGroups: readonly LaneNodeView[][],
  bounds: Area,
  margins: { readonly top: number; readonly bottom: number },
  fontSize: number,
): StoreGeometry {
  const columnsByGroup = nodeGroups.map((group, i) => {
    const shift = i === 0 ? group.length % 2 : 0;
    return groups(group, (_, k) => Math.floor((k + shift) / 2)).map(([, column]) => column);
  });
  const columns = columnsByGroup.flat();
  const gap = Math.min(1.8 * fontSize, bounds.width / 24);
  // A plate with a single column still needs room for its heading.
  const weights = columnsByGroup.map(({ length }) => length + 1);
  const unit = (bounds.width - gap * (weights.length - 1)) / sum(weights);
  const height = bounds.height - margins.top - margins.bottom;
  const r = Math.max(8, Math.min(2.1 * fontSize, Math.max(height / 6.4, fontSize), 0.5 * unit));
  const spread = Math.max(r, Math.min(height / 2 - r, bounds.width / 3));
  const isOuter = (column: LaneNodeView[]) => column === columns[0] || column === columns.at(-1);
  const isPointed = (column: LaneNodeView[]) => column.length === 1 && isOuter(column);
  const isCurved = columns.filter((column) => !isPointed(column)).length > 2;
  const plates = columnsByGroup.map((own, i) => {
    const left = bounds.x + sum(weights.slice(0, i)) * unit + i * gap;
    const width = (own.length + 1) * unit;
    const nodes = own.flatMap((column, c) => {
      const isDrawnIn =
        isCurved && Math.abs(columns.indexOf(column) - columns.length / 2 + 0.2) > 0.5;
      const reach = isDrawnIn
        ? spread - 1.3 * r
        : isOuter(column) && columns[2]
          ? 0.75 * spread
          : spread;
      return column.map((node, k) => {
        const outward = 2 * k - 1;
        const y =
          bounds.y +
          margins.top +
          height / 2 +
          (isPointed(column) ? 0 : outward * Math.max(reach, Math.min(spread, 1.2 * r)));
        return { ...node, outward, x: left + ((c + 0.5) * width) / own.length, y };
      });
    });
    return { ...area(left, bounds.y, width, bounds.height), nodes };
  });
  const gaps = plates.slice(1).map(({ x }) => x - gap / 2);
  return { plates, gaps, nodes: plates.flatMap(({ nodes }) => nodes), slotWidth: 1.3 * unit, r };
}

const BEND_SEGMENTS = 8;

/** The wire between two nodes, which their messages follow. */
export function getWireRoute(
  a: Point,
  b: Point,
  { nodes, r, arcHeight }: StoreGeometry<Point>,
): Point[] {
  const isBetween = ({ x }: Point) => (x - a.x) * (x - b.x) < 0;
  if (arcHeight === undefined || !nodes.some(isBetween)) return getLinkRoute(a, b, r);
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

/** The part of the line between two centers that is outside both cylinders. */
export function getLinkRoute(a: Point, b: Point, r: number): [Point, Point] {
  const share =
    r /
    Math.max(r, Math.abs(b.x - a.x), Math.abs(b.y - a.y), 0.85 * Math.hypot(b.x - a.x, b.y - a.y));
  const [dx, dy] = [share * (b.x - a.x), share * (b.y - a.y)];
  return [
    { x: a.x + dx, y: a.y + dy },
    { x: b.x - dx, y: b.y - dy },
  ];
}
