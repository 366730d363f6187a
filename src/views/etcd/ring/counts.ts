/** The count that says whether the members, or each side of a partition, have a quorum. */

import { cross, range, sort } from 'd3-array';
import type { Size } from '../../../scenario/format/size';
import { getQuorumSize } from '../../../sim/base/network/quorumSize';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { centerArea, getDistance } from '../../hosts/ringGeometry';
import { getBestReach } from '../raftWorld';
import { createFreeSpace, type FreeSpace } from './freeSpace';
import { type Border, findBorderCrossing } from './partition';
import { getNewcomerName, isSparse, type PlacedMember, type RingContext } from './ringContext';
import { findShownReplication } from './routineEntries';

export function layoutCounts(
  context: RingContext,
  borders: readonly Border[],
  space: FreeSpace,
): Mark[] {
  const marks = listSides(context).flatMap((side) => layoutCount(context, side, borders, space));
  if (!countsOverWires(context, borders)) return marks;
  return marks.map((mark): Mark => ({ ...mark, body: { fill: 'panel' } }));
}

/** A narrow lesson has no other room near a partition's sides, so its counts are short and cover wires. */
export function countsOverWires(
  { show, isUpright }: RingContext,
  borders: readonly Border[],
): boolean {
  return !show.has('details') && isUpright && borders.length > 0;
}

/** The members by side of the partition; one side if there is none. */
function listSides({ world, members }: RingContext): (readonly PlacedMember[])[] {
  const sides = (world.network?.sides ?? [])
    .map((side) => members.filter(({ name }) => side.members.includes(name)))
    .filter(({ length }) => length > 0);
  return sides.length > 0 ? sides : [members];
}

/** Where a side's count may be, as shares of the picture's width and height. */
const GRID = { across: range(0.01, 1, 0.098), down: range(0.01, 1, 0.049) };

/** Says whether a side has a quorum, at the usual place if that is on its side, or else near it. */
function layoutCount(
  context: RingContext,
  side: readonly PlacedMember[],
  borders: readonly Border[],
  space: FreeSpace,
): Mark[] {
  const { world, texts, bounds, center, fontSize, show } = context;
  const isStage = show.has('details');
  const names = side.map(({ name }) => name);
  const isSupposed = show.has('supposed');
  const total = world.quorum.total + Number(isSupposed);
  const needed = isSupposed ? getQuorumSize(total) : world.quorum.needed;
  const reach = getBestReach(world, names);
  // Without a partition, the count that matters during a write is that of the disks.
  const write =
    isStage && borders.length === 0 && !isSparse(context) ? findShownReplication(context) : null;
  const count = write?.confirmed.length ?? reach.count;
  const hasQuorum = write || isSupposed ? count >= needed : reach.isMajority;
  const short = texts.countOfTotal(count, total);
  const conclusion = hasQuorum ? texts.figure.quorum : texts.noQuorum;
  const long = write ? texts.onDisks(write.index, short) : `${short}: ${conclusion}`;
  const item = {
    id: `count ${names[0]}`,
    style: 'strong tone',
    icon: hasQuorum ? 'check' : write ? 'quarter' : 'cross',
    tone: hasQuorum || write ? 'etcd' : 'fail',
  } as const;
  // A quorum stores nothing without a leader. In a partition, the counts compare the sides instead.
  const isElecting = hasQuorum && !write && borders.length === 0 && isWithoutLeader(side);
  const look = isElecting ? ({ ...item, icon: 'clock', tone: 'stale' } as const) : item;
  const full = isElecting ? `${short}: ${texts.leaderless}` : long;
  const label = (text: string) => createLabelMark({ ...look, text }, center, fontSize);
  const counts = (countsOverWires(context, borders) ? [short] : [full, short]).map(label);
  const centers = side.map(({ x, y }) => ({ x, y }));
  const findBox = (size: Size) => findCountPlace(size, centers, borders, bounds, [...space.taken]);
  // A count gives up its margin before its words.
  const findPlace = (width: number, height: number) =>
    findBox({ width: width + fontSize, height: height + fontSize / 2 }) ??
    (isStage ? findBox({ width, height }) : undefined);
  const moveTo = (mark: Mark, at: Point): Mark => ({
    ...mark,
    ...centerArea(at, mark.width, mark.height),
  });
  const alone = counts.flatMap((mark) => {
    const place = findPlace(mark.width, mark.height);
    return place ? moveTo(mark, getCenter(place)) : [];
  });
  // A side without room has its count nearby, with the names of its members.
  const placeNamed = (text: string): Mark[] => {
    const named = label(text);
    const place = findNearestPlace(named.width, named.height, centers, bounds, [...space.taken]);
    return place ? space.placeAll([moveTo(named, getCenter(place))]) : [];
  };
  if (isStage && !context.isUpright && borders.length > 0 && alone.length < counts.length) {
    const named = placeNamed(`${names.join(', ')} · ${full}`);
    if (named.length > 0) return named;
  }
  if (alone.length === 0) return placeNamed(`${names.join(', ')}: ${short}`);
  const text = describeCount(context, names, needed, borders);
  if (text === undefined) return space.placeAll(alone.slice(0, 1));
  const note = createLabelMark(
    { id: `note of ${names[0]}`, text, style: 'quiet' },
    center,
    fontSize,
  );
  // A side's name is above its count, and the quorum's size below.
  const direction = isStage ? -1 : 1;
  for (const mark of alone) {
    const both = findPlace(Math.max(mark.width, note.width), 2 * mark.height);
    const moved = both && {
      ...getCenter(both),
      y: getCenter(both).y - (direction * mark.height) / 2,
    };
    // The count keeps its place if the note fits next to it.
    for (const { x, y } of [getCenter(mark), ...(moved ? [moved] : [])]) {
      const placed = space.placeAll([
        moveTo(note, { x, y: y + direction * mark.height }),
        moveTo(mark, { x, y }),
      ]);
      if (placed.length > 0) return placed;
    }
  }
  const oneLine = label(isStage ? `${names.join(', ')}: ${short}` : `${short}, ${text}`);
  const place = findPlace(oneLine.width, oneLine.height);
  return space.placeAll(place ? [moveTo(oneLine, getCenter(place))] : alone.slice(0, 1));
}

/** The quiet line that goes with a count, if it needs one. */
function describeCount(
  context: RingContext,
  names: readonly string[],
  needed: number,
  borders: readonly Border[],
): string | undefined {
  const { show, texts, apiServer } = context;
  // Around an opened ring, the terminal and the API server push a count away from its side.
  if (borders.length > 0) return apiServer && texts.sideOf(names);
  if (show.has('details')) return undefined;
  return show.has('supposed')
    ? texts.figure.needsWith(needed, getNewcomerName(context))
    : texts.figure.needs(needed);
}

/** Nobody on the side leads, and a voter has noticed. */
function isWithoutLeader(side: readonly PlacedMember[]): boolean {
  const voters = side.filter(
    ({ status, membership, obstacle }) =>
      status === 'running' && membership === 'voter' && !obstacle,
  );
  return voters.every(({ role }) => role !== 'leader') && voters.some(({ lead }) => !lead);
}

const findCountPlace = memoizeByValue(
  (
    size: Size,
    side: readonly Point[],
    borders: readonly Border[],
    bounds: Area,
    taken: Area[],
  ): Area | undefined => {
    const { isFree } = createFreeSpace(bounds, taken);
    const usual = cross([0.7, 0.62, 0.98, 0.2, 0.4], [0.01, 0.99, 0.5], (down, across) =>
      toPlace(size, bounds, across, down),
    ).find(isFree);
    const isOnSide = (box: Area) =>
      side.some((member) => findBorderCrossing(getCenter(box), member, borders) === null);
    if (borders.length === 0 || (usual && isOnSide(usual))) return usual;
    return listPlaces(size, side, bounds).find((box) => isFree(box) && isOnSide(box));
  },
);

const findNearestPlace = memoizeByValue(
  (width: number, height: number, side: readonly Point[], bounds: Area, taken: Area[]) =>
    listPlaces({ width, height }, side, bounds).find(createFreeSpace(bounds, taken).isFree),
);

/** The places of the grid, those nearest to the side's members first. */
function listPlaces(size: Size, side: readonly Point[], bounds: Area): Area[] {
  const places = cross(GRID.across, GRID.down, (across, down) =>
    toPlace(size, bounds, across, down),
  );
  return sort(places, (box) =>
    Math.max(...side.map((member) => getDistance(getCenter(box), member))),
  );
}

function toPlace({ width, height }: Size, bounds: Area, across: number, down: number): Area {
  return area(across * (bounds.width - width), down * (bounds.height - height), width, height);
}
