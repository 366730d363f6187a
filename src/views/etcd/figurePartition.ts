/** Layout of the ring figure's background, which shows a network partition. */

import type { FigureProps } from '../../hooks/viewProps';
import type { RaftWorld } from './raftWorld';
import {
  type CutLine,
  clipPolygon,
  flipLine,
  getPolygonPath,
  getSignedDistance,
  type Point,
} from './ringGeometry';
import { findCutLine, type RingBackground } from './ringLayout';

/** Half the width of the band that marks a partition. */
const HALF_GAP = 12;

type Disc = Point & { readonly r: number; readonly hasDisk?: boolean };

/**
 * In a small ring, moves and narrows the band to avoid the members and, if possible, their values
 * and disks.
 */
function fitPartitionBand(
  line: CutLine,
  members: readonly Disc[],
): { line: CutLine; half: number } {
  const margin = 4;
  const getClearance = (side: CutLine, getObstacles: (member: Disc) => Disc[]) =>
    Math.min(
      ...members
        .filter((disc) => getSignedDistance(side, disc) > 0)
        .flatMap(getObstacles)
        .map((disc) => getSignedDistance(side, disc) - disc.r - margin),
    );
  const withDisk = (disc: Disc) =>
    disc.hasDisk ? [disc, { x: disc.x, y: disc.y + 2.3 * disc.r, r: 0.7 * disc.r }] : [disc];
  const withValue = (disc: Disc) => [
    ...withDisk(disc),
    { x: disc.x, y: disc.y - disc.r - 20, r: 18 },
  ];
  for (const getObstacles of [withValue, withDisk, (disc: Disc) => [disc]]) {
    const [ahead, behind] = [
      getClearance(line, getObstacles),
      getClearance(flipLine(line), getObstacles),
    ];
    const half = Math.min(HALF_GAP, (ahead + behind) / 2);
    if (half < HALF_GAP / 2) continue;
    const shift = Math.max(half - behind, Math.min(0, ahead - half));
    const { point, normal } = line;
    return {
      line: { normal, point: { x: point.x + shift * normal.x, y: point.y + shift * normal.y } },
      half,
    };
  }
  return { line, half: HALF_GAP / 2 };
}

/** The background fills the figure. A partition is a blank band with the scissors at its start. */
export function layoutFigureBackground(
  world: RaftWorld,
  size: FigureProps['size'],
  /** On a phone the lesson text starts below this height, so the scissors stay above it. */
  height: number,
  center: Point,
  axes: { readonly x: number; readonly y: number },
  members: readonly Disc[],
): RingBackground {
  const frame = [
    { x: 0, y: 0 },
    { x: size.width, y: 0 },
    { x: size.width, y: size.height },
    { x: 0, y: size.height },
  ];
  const [first, second, third] = world.network?.sides ?? [];
  const line =
    first !== undefined && second !== undefined && third === undefined
      ? findCutLine(world, first.members, center, axes)
      : null;
  if (line === null)
    return {
      pieces: [{ id: 'whole', path: getPolygonPath(frame), isHatched: false }],
      sideLabels: [],
      scissors: null,
      partitionLine: line,
    };
  const band = fitPartitionBand(line, members);
  return {
    pieces: [band.line, flipLine(band.line)].map((half, i) => ({
      id: `half ${i}`,
      path: getPolygonPath(clipPolygon(frame, half, band.half)),
      isHatched: false,
    })),
    sideLabels: [],
    scissors: placeScissors(band.line, { ...size, height }),
    partitionLine: band.line,
  };
}

/** Places the scissors where the band enters the figure, pointing along it. */
function placeScissors(
  line: CutLine,
  { width, height }: FigureProps['size'],
): RingBackground['scissors'] {
  const along = { x: -line.normal.y, y: line.normal.x };
  const forward = along.x + along.y / 4 >= 0 ? 1 : -1;
  const [ux, uy] = [along.x * forward, along.y * forward];
  const inside = ({ x, y }: Point) => x > 24 && y > 24 && x < width - 24 && y < height - 24;
  let at = line.point;
  for (let i = 0; i < 500 && inside(at); i += 1) at = { x: at.x - ux * 4, y: at.y - uy * 4 };
  return { ...at, angle: (Math.atan2(uy, ux) * 180) / Math.PI };
}
