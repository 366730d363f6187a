/**
 * Layout of the ring for membership lessons. Positions are fixed: two members stacked, a third to
 * their left and a fourth to their right. An outline surrounds the voters and their disks.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { MemberView } from '../../sim/etcd/viewTypes';
import { type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { RaftTexts } from './raftTexts';
import { type Point, roundToTenth } from './ringGeometry';

export const SEAT_COUNT = 4;

type Seat = Point & { readonly r: number };
type Seats = readonly [top: Seat, bottom: Seat, left: Seat, right: Seat];

export interface VotersMark {
  /** A convex path. The outline is drawn at the distance `reach` around it. */
  readonly path: string;
  /** The path if the newcomer were a voter too. */
  readonly whatIfPath: string | null;
  readonly reach: number;
  /** A host that is not an etcd member yet. */
  readonly newcomer: (Seat & { readonly name: string }) | null;
  readonly count: Point & { readonly text: string };
}

/**
 * Leaves space above the seats for a command and its response, and below them for the majority
 * count.
 */
export function layoutSeats(bounds: FigureProps['bounds'], isNarrow: boolean): Seats {
  const r = isNarrow ? 26 : Math.min(40, bounds.height / 14);
  const reach = 1.45 * r;
  const offsetX = isNarrow ? 3.7 * r : Math.min(4.4 * r, bounds.width / 4);
  const offsetY = (isNarrow ? 2.2 : 2.4) * r;
  // A client goes to the right of the seats.
  const x = bounds.x + Math.max(offsetX + reach - (isNarrow ? 8 : 0), bounds.width - 9 * r - 56);
  const y = bounds.y + (isNarrow ? 60 + reach + offsetY : bounds.height / 2 - 0.7 * r);
  return [
    { x, y: y - offsetY, r },
    { x, y: y + offsetY, r },
    { x: x - offsetX, y, r },
    { x: x + offsetX, y, r },
  ];
}

export function layoutVoters(
  members: readonly MemberView[],
  seats: Seats,
  show: ReadonlySet<string>,
  texts: RaftTexts,
): VotersMark {
  const [top, bottom, left, right] = seats;
  const { r } = top;
  const isVoter = (seat: Seat) => members[seats.indexOf(seat)]?.membership === 'voter';
  // The path always has six corners so that it can be animated. The corners of non-voters collapse
  // onto the axis.
  const getOutlinePath = (isIncluded: (seat: Seat) => boolean) => {
    const formatCorner = (seat: Seat, down: number) =>
      `${roundToTenth(isIncluded(seat) ? seat.x : top.x)} ${roundToTenth((isIncluded(seat) ? seat.y : left.y) + down * r)}`;
    const corners = [top, right].map((seat) => formatCorner(seat, 0));
    return `M${[...corners, ...[right, bottom, left].map((seat) => formatCorner(seat, 2.15)), formatCorner(left, 0)].join('L')}Z`;
  };
  const voterCount = seats.filter(isVoter).length;
  const formatQuorum = (n: number) => texts.figure.countInWords(Math.floor(n / 2) + 1, n);
  const name = `e${SEAT_COUNT}`;
  const isWhatIf = show.has('supposed');
  return {
    path: getOutlinePath(isVoter),
    whatIfPath: isWhatIf ? getOutlinePath((seat) => seat === right || isVoter(seat)) : null,
    reach: 1.45 * r,
    newcomer: show.has('newcomer') && members.length < SEAT_COUNT ? { ...right, name } : null,
    count: {
      x: top.x,
      y: bottom.y + 3.6 * r + 26,
      text: isWhatIf
        ? `${texts.figure.withVoter(name)}: ${formatQuorum(voterCount + 1)}`
        : `${texts.figure.majority}: ${formatQuorum(voterCount)}`,
    },
  };
}

/** Drawn below everything else. */
export function drawVoters(root: Layer, voters: VotersMark | null): void {
  const { path = null, whatIfPath = null, reach = 0, newcomer = null } = voters ?? {};
  // An outlined area is drawn as two wide strokes, one on top of the other.
  const areas = [
    { id: 'hypothetical', d: whatIfPath, width: 2 * reach },
    { id: 'edge', d: path, width: 2 * reach },
    { id: 'inside', d: path, width: 2 * reach - 3 },
  ];
  root
    .selectAll<SVGPathElement, (typeof areas)[number]>('path')
    .data(areas)
    .join('path')
    .call(setAttrs, {
      class: ({ id }) => `voters ${id}`,
      d: ({ d }) => d,
      'stroke-width': ({ width }) => width,
    });
  root
    .selectAll('circle')
    .data(newcomer === null ? [] : [newcomer])
    .join('circle')
    .call(setAttrs, { class: 'newcomer', cx: ({ x }) => x, cy: ({ y }) => y, r: ({ r }) => r });
  const newcomerLabels =
    newcomer === null ? [] : [{ ...newcomer, y: newcomer.y + 7, text: newcomer.name }];
  root
    .selectAll('text')
    .data(voters === null ? [] : [voters.count, ...newcomerLabels])
    .join('text')
    .call(setAttrs, { class: 'counted', x: ({ x }) => x, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
}
