/** The ring figure's input, and the sizes and positions that follow from it. */

import type { FigureProps } from '../../hooks/viewProps';
import type { LinkView } from '../../sim/network/types';
import { SHORT_FIGURE_HEIGHT } from './figureClients';
import type { RaftTexts } from './raftTexts';
import type { RaftWorld } from './raftWorld';
import { getRingPosition, type Point } from './ringGeometry';

export interface RingFigureInput
  extends Pick<
    FigureProps,
    | 'size'
    | 'bounds'
    | 'show'
    | 'arrivedMessages'
    | 'questionAnchor'
    | 'reducedMotion'
    | 'selection'
  > {
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: RaftTexts;
  /** True on a projector, where values and responses are as large as names. */
  readonly isLarge?: boolean;
  readonly titles?: FigureProps['titles'];
  readonly allLayers?: FigureProps['allLayers'];
}

/** The ring's position, which stays fixed throughout a lesson. */
export interface RingGeometry {
  readonly center: Point;
  readonly radius: number;
  /** Radius of a member. */
  readonly r: number;
  readonly isNarrow: boolean;
}

/** On a small screen the ring shrinks but the text does not. */
export function computeGeometry({
  size,
  bounds,
  world,
  show,
  allLayers,
}: RingFigureInput): RingGeometry {
  const hasClients = world.clients.length > 0;
  const n = world.members.length;
  // Extent of the outermost members from the center, as fractions of the radius.
  const unitPositions = world.members.map((_member, i) =>
    getRingPosition({ x: 0, y: 0 }, { x: 1, y: 1 }, i, n),
  );
  const maxX = Math.max(0, ...unitPositions.map(({ x }) => x));
  const maxY = Math.max(0, ...unitPositions.map(({ y }) => y));
  // Leaves space for a second entry above the first member.
  const topOffset = allLayers?.has('empty') ? 22 : 0;
  if (size.width < PHONE_MAX_WIDTH) {
    const [radius, r] = [92, 26];
    // Votes go below the lowest member.
    const top = n % 2 === 0 && !show.has('values') ? 16 : 32;
    const x = hasClients ? bounds.x + maxX * radius + r : bounds.x + bounds.width / 2;
    return {
      // Values go above their members, in two rows in lessons about copies.
      center: {
        x,
        y: bounds.y + (show.has('copies') ? 66 : hasClients ? 52 : top) + topOffset + r + radius,
      },
      radius,
      r,
      isNarrow: true,
    };
  }
  // Clients go next to the ring; votes start there and may extend past the figure's area. Two
  // clients of one member need more distance, which only a small ring can spare.
  const minClientSpace = n <= 3 && allLayers?.has('titled') ? 180 : 120;
  const sideSpace = !hasClients ? 56 : bounds.width < WIDE_FIGURE_WIDTH ? minClientSpace : 98 + 112;
  const maxRadius = hasClients ? 208 : 240;
  // In a short figure, a client of the lower members can be on their side of a partition only below
  // them. Disks go there too.
  const bottomSpace = show.has('disks')
    ? 56
    : hasClients && n > 3 && bounds.height < SHORT_FIGURE_HEIGHT
      ? 36
      : 0;
  const usableHeight = bounds.height * 0.8 - bottomSpace;
  const getMemberRadius = (radius: number) =>
    Math.min(hasClients ? 40 : 44, Math.max(34, radius * 0.19));
  const getRingRadius = (r: number) =>
    Math.min(
      maxRadius,
      (usableHeight - 2 * r) / (1 + maxY),
      (bounds.width - sideSpace - 2 * r) / (2 * maxX),
    );
  const r = getMemberRadius(getRingRadius(getMemberRadius(maxRadius)));
  const radius = getRingRadius(r);
  return {
    center: {
      x: bounds.x + bounds.width - sideSpace - maxX * radius - r,
      y: bounds.y + topOffset + (bounds.height - bottomSpace) / 2 + (radius * (1 - maxY)) / 2,
    },
    radius,
    r,
    isNarrow: false,
  };
}

/** Below this width a third client is so close to the members that its text must be short. */
export const WIDE_FIGURE_WIDTH = 600;

/** Below this width the layout is a single column. */
export const PHONE_MAX_WIDTH = 640;

/**
 * Minimum distance to the first member, relative to the farthest one, so that messages have room to
 * travel.
 */
const MIN_DISTANCE_RATIO = 0.62;

/**
 * Moves a member toward the first one if the latency between them is lower than that of the other
 * links.
 */
export function adjustForLatency(
  position: Point,
  first: Point,
  name: string,
  world: RaftWorld,
): Point {
  const links = world.network?.links.filter(({ from }) => from === world.members[0]?.name) ?? [];
  const getMinLatency = ({ latency }: LinkView) =>
    'min' in latency ? latency.min : 'value' in latency ? latency.value : 0;
  const link = links.find(({ to }) => to === name);
  const share =
    link === undefined
      ? 1
      : Math.max(
          MIN_DISTANCE_RATIO,
          getMinLatency(link) / Math.max(1, ...links.map(getMinLatency)),
        );
  return {
    x: first.x + (position.x - first.x) * share,
    y: first.y + (position.y - first.y) * share,
  };
}
