/**
 * Places the states of a simplified ("folded") statechart in rows, and routes the arrows between
 * them. Arrows that skip rows mostly run along the left or right margin, called a rail.
 */

import type { FoldedEdge } from '../../sim/kube/contract/foldedChart';
import { type Area, area, getCenter, type Point } from '../geometry';

export interface Grid {
  readonly bounds: Area;
  readonly fontSize: number;
  /** The vertical space between two rows. */
  readonly gap: number;
  readonly cells: ReadonlyMap<string, Cell>;
}

interface Cell extends Area {
  readonly row: number;
  readonly column: number;
}

export interface EdgeRoute {
  readonly points: readonly Point[];
  /** The point of the line at which its label is. */
  readonly anchor: Point;
  /** The free width right of the anchor. Only an edge down to the next row has any. */
  readonly labelWidth: number;
}

/** In font sizes. A rail is the margin in which an edge passes the rows. */
const RAIL = 1.4;
const COLUMN_GAP = 1.2;
const MAX_STATE_HEIGHT = 3.2;
const ARROW_INSET = 1.3;
/** In pixels, between an arrow's tip and its state. */
const TIP_GAP = 3;

/** A state comes after all earlier states that lead to it. Those of one rank are alternatives. */
export function rankStates(names: readonly string[], edges: readonly FoldedEdge[]): string[][] {
  const ranks: string[][] = [];
  for (const name of names) {
    const sources = edges.filter(({ target }) => target === name).map(({ source }) => source);
    const rank =
      ranks.findLastIndex((others) => others.some((other) => sources.includes(other))) + 1;
    ranks[rank] = [...(ranks[rank] ?? []), name];
  }
  return ranks;
}

export function placeStates(
  names: readonly string[],
  edges: readonly FoldedEdge[],
  bounds: Area,
  fontSize: number,
): Grid {
  const rows = rankStates(names, edges);
  const height = Math.min(MAX_STATE_HEIGHT * fontSize, bounds.height / (2 * rows.length - 1));
  const gap = (bounds.height - rows.length * height) / (rows.length - 1);
  const columnGap = COLUMN_GAP * fontSize;
  const cells = new Map<string, Cell>();
  for (const [row, rowNames] of rows.entries()) {
    const pitch = (bounds.width - 1.75 * RAIL * fontSize + columnGap) / rowNames.length;
    for (const [column, name] of rowNames.entries()) {
      const x = bounds.x + RAIL * fontSize + column * pitch;
      const y = bounds.y + row * (height + gap);
      cells.set(name, { ...area(x, y, pitch - columnGap, height), row, column });
    }
  }
  return { bounds, fontSize, gap, cells };
}

export function routeEdge(
  grid: Grid,
  { source, target }: FoldedEdge,
  edges: readonly FoldedEdge[],
): EdgeRoute | null {
  const { cells, fontSize, gap } = grid;
  const from = cells.get(source);
  const to = cells.get(target);
  if (from === undefined || to === undefined) return null;
  const inset = ARROW_INSET * fontSize;
  const routeDown = (x: number, labelWidth: number): EdgeRoute => ({
    points: [
      { x, y: from.y + from.height },
      { x, y: to.y - TIP_GAP },
    ],
    anchor: { x, y: to.y - gap / 2 },
    labelWidth,
  });
  if (to.row === from.row + 1) {
    const narrower = from.width < to.width ? from : to;
    // A reverse arrow narrows the label, unless it leads to the first row and so runs in the
    // margin.
    const hasArrowBack =
      from.row > 0 && edges.some((edge) => edge.source === target && edge.target === source);
    const overhang = hasArrowBack ? -inset - TIP_GAP : 0.4 * fontSize;
    return routeDown(narrower.x + inset, narrower.width - inset + overhang);
  }
  if (to.row > from.row) {
    const passesPair = [...cells.values()].some(
      ({ row, column }) => row === from.row + 1 && column === 1,
    );
    return passesPair ? routeDown(getCenter(to).x, 0) : routeAlongRail(grid, from, to, 'right');
  }
  if (to.row === 0) return routeAlongRail(grid, from, to, from.column === 0 ? 'left' : 'right');
  const x = from.x + from.width - inset;
  const points = [
    { x, y: from.y },
    { x, y: to.y + to.height + TIP_GAP },
  ];
  return { points, anchor: { x, y: from.y - gap / 2 }, labelWidth: 0 };
}

function routeAlongRail(
  { bounds, gap }: Grid,
  from: Cell,
  to: Cell,
  side: 'left' | 'right',
): EdgeRoute {
  const getSideX = ({ x, width }: Area, margin = 0) =>
    side === 'left' ? x - margin : x + width + margin;
  const x = getSideX(bounds);
  const points = [
    { x: getSideX(from), y: getCenter(from).y },
    { x, y: getCenter(from).y },
    { x, y: getCenter(to).y },
    { x: getSideX(to, TIP_GAP), y: getCenter(to).y },
  ];
  const y = to.row < from.row ? to.y + to.height + gap / 2 : to.y - gap / 2;
  return { points, anchor: { x, y }, labelWidth: 0 };
}
