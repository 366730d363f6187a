/** The space around a ring's members and wires, for what has no fixed place. */

import { memoizeByValue } from '../../../viz/equality';
import { type Area, area, areasOverlap, containsArea, type Point } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import { sampleLine } from './clients';

export type FreeSpace = ReturnType<typeof createFreeSpace>;

/** Hands out the space around the ring. What does not fit is left out. */
export function createFreeSpace(bounds: Area, taken: Area[]) {
  function isFree(box: Area): boolean {
    return containsArea(bounds, box) && !taken.some((other) => areasOverlap(other, box));
  }
  function placeAll(marks: Mark[]): Mark[] {
    if (!marks.every(isFree)) return [];
    taken.push(...marks.map(({ x, y, width, height }) => area(x, y, width, height)));
    return marks;
  }
  function placeFirst(alternatives: Iterable<Mark>): Mark[] {
    for (const mark of alternatives) if (isFree(mark)) return placeAll([mark]);
    return [];
  }
  return { taken, isFree, placeAll, placeFirst };
}

export const listWireAreas = memoizeByValue(
  (hosts: readonly Point[], center: Point, axes: Point): Area[] => [
    centerArea(center, axes.x, axes.y),
    centerArea(center, 0.4 * axes.x, 1.5 * axes.y),
    ...hosts.flatMap((host, i) => sampleLine(host, hosts.at(i - 1) ?? host)),
  ],
);
