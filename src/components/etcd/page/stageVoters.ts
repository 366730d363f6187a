import { attrs, type Layer, say } from '../../../ui/svg';
import type { FigureProps } from '../../../ui/viewProps';
import type { MemberView } from '../types';
import type { RaftTexts } from './raftTexts';
import { type Point, round } from './ringGeometry';

/**
 * The ring where members come and go. Nobody moves: two stand above each other, the third to their left, a fourth to
 * their right, and a line goes around those that count for a majority, with their disks.
 */

export const SEATS = 4;

type Seat = Point & { readonly r: number };
type Seats = readonly [top: Seat, bottom: Seat, left: Seat, right: Seat];

export interface VotersMark {
  /** Convex; the line runs `reach` outside of it. */
  readonly path: string;
  /** The same if the newcomer counted. */
  readonly supposed: string | null;
  readonly reach: number;
  /** A machine that etcd does not know yet. */
  readonly newcomer: (Seat & { readonly name: string }) | null;
  readonly count: Point & { readonly text: string };
}

/** Above them is room for a command and its answer, below for how many are a majority. */
export function seatsIn(room: FigureProps['room'], isNarrow: boolean): Seats {
  const r = isNarrow ? 26 : Math.min(40, room.height / 14);
  const reach = 1.45 * r;
  const wide = isNarrow ? 3.7 * r : Math.min(4.4 * r, room.width / 4);
  const high = (isNarrow ? 2.2 : 2.4) * r;
  // To their right stands a client.
  const x = room.x + Math.max(wide + reach - (isNarrow ? 8 : 0), room.width - 9 * r - 56);
  const y = room.y + (isNarrow ? 60 + reach + high : room.height / 2 - 0.7 * r);
  return [
    { x, y: y - high, r },
    { x, y: y + high, r },
    { x: x - wide, y, r },
    { x: x + wide, y, r },
  ];
}

export function votersOf(
  members: readonly MemberView[],
  seats: Seats,
  show: ReadonlySet<string>,
  texts: RaftTexts,
): VotersMark {
  const [top, bottom, left, right] = seats;
  const { r } = top;
  const counts = (seat: Seat) => members[seats.indexOf(seat)]?.membership === 'voter';
  // Always six corners, so that the line can glide: those of who does not count lie on the axis.
  const around = (isIn: (seat: Seat) => boolean) => {
    const corner = (seat: Seat, down: number) =>
      `${round(isIn(seat) ? seat.x : top.x)} ${round((isIn(seat) ? seat.y : left.y) + down * r)}`;
    const corners = [top, right].map((seat) => corner(seat, 0));
    return `M${[...corners, ...[right, bottom, left].map((seat) => corner(seat, 2.15)), corner(left, 0)].join('L')}Z`;
  };
  const all = seats.filter(counts).length;
  const of = (n: number) => texts.stage.of(Math.floor(n / 2) + 1, n);
  const name = `e${SEATS}`;
  const isSupposed = show.has('supposed');
  return {
    path: around(counts),
    supposed: isSupposed ? around((seat) => seat === right || counts(seat)) : null,
    reach: 1.45 * r,
    newcomer: show.has('newcomer') && members.length < SEATS ? { ...right, name } : null,
    count: {
      x: top.x,
      y: bottom.y + 3.6 * r + 26,
      text: isSupposed
        ? `${texts.stage.with(name)}: ${of(all + 1)}`
        : `${texts.stage.majority}: ${of(all)}`,
    },
  };
}

/** Under all else. */
export function drawVoters(root: Layer, voters: VotersMark | null): void {
  const { path = null, supposed = null, reach = 0, newcomer = null } = voters ?? {};
  // An area with an edge is two wide strokes, one on the other.
  const areas = [
    { id: 'supposed', d: supposed, width: 2 * reach },
    { id: 'edge', d: path, width: 2 * reach },
    { id: 'inside', d: path, width: 2 * reach - 3 },
  ];
  root
    .selectAll<SVGPathElement, (typeof areas)[number]>('path')
    .data(areas)
    .join('path')
    .call(attrs, {
      class: ({ id }) => `voters ${id}`,
      d: ({ d }) => d,
      'stroke-width': ({ width }) => width,
    });
  root
    .selectAll('circle')
    .data(newcomer === null ? [] : [newcomer])
    .join('circle')
    .call(attrs, { class: 'newcomer', cx: ({ x }) => x, cy: ({ y }) => y, r: ({ r }) => r });
  const named = newcomer === null ? [] : [{ ...newcomer, y: newcomer.y + 7, text: newcomer.name }];
  root
    .selectAll('text')
    .data(voters === null ? [] : [voters.count, ...named])
    .join('text')
    .call(attrs, { class: 'counted', x: ({ x }) => x, y: ({ y }) => y })
    .call(say, ({ text }) => text);
}
