/** The stage's ring: where its hosts are, and the red borders of a partition between them. */

import { greatest, least, pairs } from 'd3-array';
import type { NetworkView } from '../../../sim/network/types';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { createKitMark } from '../../../viz/kit/kitMark';
import { buildRoundedPolyline } from '../../../viz/kit/paths';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { findPartitionSide } from '../raftWorld';
import { findSegmentCrossing, getPointBetween, getRingPosition } from '../ringGeometry';

export type Border = readonly Point[];

/** A ring is at most this much wider than high, or higher than wide. */
const MAX_ASPECT = { x: 1.15, y: 1.7 };
/** A low ring stays this wide if it can, so that messages have a way to go. In pixels. */
const MIN_RADIUS_X = 220;

/**
 * Fills `bounds` with the hosts' centers, counterclockwise. The first minority is on the left, so
 * that the usual partition is a vertical line.
 */
export function placeOnRing<T>(hosts: readonly T[], bounds: Area) {
  const { length } = hosts;
  const locate = (center: Point, axes: Point, i: number) =>
    getRingPosition(center, axes, (Math.floor(length / 2) - 1) / 2 - length / 4 - i, length);
  const unit = hosts.map((_, i) => locate({ x: 0, y: 0 }, { x: 1, y: 1 }, i));
  const xs = unit.map(({ x }) => x);
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const x = length < 2 ? 0 : bounds.width / (right - left);
  const y = bounds.height / 2 / Math.max(0.7, ...unit.map((point) => point.y));
  const axes = {
    x: Math.min(x, Math.max(MAX_ASPECT.x * y, MIN_RADIUS_X)),
    y: Math.min(y, MAX_ASPECT.y * x),
  };
  const middle = getCenter(bounds);
  const center = { ...middle, x: middle.x - (axes.x * (left + right)) / 2 };
  return { center, axes, hosts: hosts.map((host, i) => ({ ...host, ...locate(center, axes, i) })) };
}

export function createPlateMark(id: string, { x, y, width, height }: Area): Mark {
  return createFrameMark(
    { id, title: '', kind: 'group' },
    area(x + 0.5, y + 0.5, Math.max(0, width - 1), Math.max(0, height - 1)),
  );
}

/** Fences off each run of neighbors that is not on the largest side, from edge to edge. */
export function findBorders(
  hosts: readonly (Point & { readonly name: string })[],
  network: NetworkView | null,
  center: Point,
  { width, height }: Area,
): Border[] {
  const sides = hosts.map(({ name }) => findPartitionSide({ network }, name));
  const largest = greatest(sides, (side) => sides.filter((other) => other === side).length);
  const gates = hosts.flatMap((host, i) => {
    const previous = hosts.at(i - 1) ?? host;
    if (sides[i] === sides.at(i - 1)) return [];
    const gate = getPointBetween(previous, host, 0.5);
    // Captions extend sideways, so a border passes between two of them horizontally.
    const exit =
      host.x < center.x === previous.x < center.x
        ? { x: host.x < center.x ? 0 : width, y: gate.y }
        : { x: gate.x, y: host.x < previous.x ? 0 : height };
    return { side: sides[i], gate, exit };
  });
  return gates.flatMap(({ side, gate, exit }, i) => {
    const next = gates[(i + 1) % gates.length];
    return side === largest || !next ? [] : [[exit, gate, next.gate, next.exit]];
  });
}

/** The fraction of a segment at which it first meets a border, or null. */
export function findBorderCrossing(from: Point, to: Point, borders: readonly Border[]) {
  const segments = borders.flatMap((border) => pairs(border));
  return least(segments.flatMap(([a, b]) => findSegmentCrossing(from, to, a, b) ?? [])) ?? null;
}

export function layoutBorders(
  borders: readonly Border[],
  bounds: Area,
  text: string,
  fontSize: number,
): Mark[] {
  const top = least(
    borders.flatMap((border) => border.filter((_, i) => i % 3 === 0)),
    ({ y }) => y,
  );
  if (top === undefined) return [];
  const path = borders.map((border) => buildRoundedPolyline(border, 2 * fontSize)).join('');
  const gap = Math.min(18, bounds.width / 45);
  const line = createKitMark('link', { id: 'border', layer: 'sides' }, 'fail', area(0, 0, 0, 0), {
    parts: [
      { path, stroke: 'rule', strokeWidth: gap + 2 },
      { path, stroke: 'card', strokeWidth: gap },
      { path, stroke: 'tone', strokeWidth: 3 },
    ],
  });
  const item = { id: 'partition', text, tone: 'fail', isSolid: true } as const;
  const { width, height } = measureTag(item, fontSize);
  const x = Math.max(10, Math.min(bounds.width - width - 10, top.x - width / 2));
  const tag = createTagMark(item, { x, y: Math.max(10, top.y - height / 2) }, fontSize);
  return [line, { ...tag, body: { ...tag.body, radius: height / 2 } }];
}
