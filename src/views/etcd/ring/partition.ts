/** The stage's ring: where its hosts are, and the red borders of a partition between them. */

import { greatest, least, pairs } from 'd3-array';
import { type Area, area, areasOverlap, getCenter, type Point } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { createKitMark } from '../../../viz/kit/kitMark';
import { buildPolyline } from '../../../viz/kit/paths';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import {
  centerArea,
  findSegmentCrossing,
  getDistance,
  getPointBetween,
  getRingPosition,
} from '../../hosts/ringGeometry';
import { type Connectivity, findPartitionSide } from '../raftWorld';

/** Comes from beyond the picture, crosses the ring between two gates, and leaves again. */
export type Border = readonly [entry: Point, firstGate: Point, secondGate: Point, exit: Point];

/** A ring is at most this much wider than high, or higher than wide. */
const MAX_ASPECT = { x: 1.75, y: 1.4 };

/** Fills `bounds` with the hosts' centers, clockwise from the top like a lesson's ring. */
export function placeOnRing<T>(hosts: readonly T[], bounds: Area) {
  const { length } = hosts;
  const unit = hosts.map((_, i) => getRingPosition({ x: 0, y: 0 }, { x: 1, y: 1 }, i, length));
  const bottom = Math.max(0, ...unit.map((point) => point.y));
  const x = length < 2 ? 0 : bounds.width / 2 / Math.max(0.5, ...unit.map((point) => point.x));
  const y = bounds.height / (1 + bottom);
  const axes = { x: Math.min(x, MAX_ASPECT.x * y), y: Math.min(y, MAX_ASPECT.y * x) };
  const middle = getCenter(bounds);
  const center = { ...middle, y: middle.y + (axes.y * (1 - bottom)) / 2 };
  return {
    center,
    axes,
    hosts: hosts.map((host, i) => ({ ...host, ...getRingPosition(center, axes, i, length) })),
  };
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
  network: Connectivity | null,
  { width, height }: Area,
): Border[] {
  const sides = hosts.map(({ name }) => findPartitionSide({ network }, name));
  const largest = greatest(sides, (side) => sides.filter((other) => other === side).length);
  const gates = hosts.flatMap((host, i) => {
    const previous = hosts.at(i - 1) ?? host;
    if (sides[i] === sides.at(i - 1)) return [];
    const gate = getPointBetween(previous, host, 0.5);
    const outward = { x: gate.x + host.y - previous.y, y: gate.y + previous.x - host.x };
    const exit = moveToward(gate, outward, width + height);
    return { side: sides[i], gate, exit };
  });
  return gates.flatMap(({ side, gate, exit }, i): Border[] => {
    const next = gates[(i + 1) % gates.length];
    return side === largest || !next ? [] : [[exit, gate, next.gate, next.exit]];
  });
}

/** The fraction of a segment at which it first meets a border, or null. */
export function findBorderCrossing(from: Point, to: Point, borders: readonly Border[]) {
  const segments = borders.flatMap((border) => pairs(border));
  return least(segments.flatMap(([a, b]) => findSegmentCrossing(from, to, a, b) ?? [])) ?? null;
}

function moveToward(from: Point, to: Point, distance: number): Point {
  return getPointBetween(from, to, distance / (getDistance(from, to) || 1));
}

/** In font sizes: how far a drawn border goes beyond the wires that it crosses, the best first. */
const OVERHANGS = [0.9, 0.5, 0.2];

/** The lines that `layoutBorders` draws. They end sooner where they would touch `words`. */
export function listCutLines(
  borders: readonly Border[],
  fontSize: number,
  words: readonly Area[] = [],
): Point[][] {
  function findEnd(gate: Point, toward: Point, direction: number): Point {
    const ends = OVERHANGS.map((length) => moveToward(gate, toward, direction * length * fontSize));
    const isFree = (end: Point) =>
      !words.some((word) => areasOverlap(word, centerArea(end, fontSize)));
    return ends.find(isFree) ?? gate;
  }
  return borders.map(([entry, first, second, exit]) =>
    // A ring of two has one wire, and both gates are on it.
    getDistance(first, second) < 1
      ? [findEnd(first, entry, 1), findEnd(first, exit, 1)]
      : [findEnd(first, second, -1), findEnd(second, first, -1)],
  );
}

/** The red lines as one mark, and then their name. */
export function layoutBorders(
  borders: readonly Border[],
  text: string,
  fontSize: number,
  words: readonly Area[] = [],
): Mark[] {
  const lines = listCutLines(borders, fontSize, words);
  const lowestEnd = greatest(lines.flat(), ({ x, y }) => y - x / 100);
  if (lowestEnd === undefined) return [];
  const path = lines.map((ends) => buildPolyline(ends)).join('');
  const line = createKitMark('link', { id: 'border', layer: 'sides' }, 'fail', area(0, 0, 0, 0), {
    parts: [
      { path, stroke: 'panel', strokeWidth: 1.2 * fontSize },
      { path, stroke: 'tone', strokeWidth: fontSize / 4 },
    ],
  });
  const item = { id: 'partition', text, tone: 'fail', isSolid: true } as const;
  const { width, height } = measureTag(item, fontSize);
  const tag = createTagMark(item, { x: lowestEnd.x - width / 2, y: lowestEnd.y + 2 }, fontSize);
  return [line, { ...tag, body: { ...tag.body, radius: height / 2 } }];
}
