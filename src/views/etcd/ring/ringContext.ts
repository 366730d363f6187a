/** The ring's input, and the sizes and positions that all its layers share. */

import type { FigureProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { LeasesView } from '../../../sim/etcd/storeViews';
import type { MemberView } from '../../../sim/etcd/viewTypes';
import type { LinkView } from '../../../sim/network/types';
import { type Area, area, type Point } from '../../../viz/geometry';
import type { UsersVerdict } from '../../usersLine';
import type { RaftTexts } from '../raftTexts';
import type { RaftWorld } from '../raftWorld';
import { centerArea, getPointBetween, getRingPosition } from '../ringGeometry';

type Remark = keyof RaftTexts['remarks'];

export interface RingApiServer {
  readonly id: string;
  readonly name: string;
  /** The member that it talks to. */
  readonly endpoint: string;
  readonly isRunning: boolean;
}

export interface RingInput
  extends Pick<FigureProps, 'bounds' | 'show' | 'allLayers' | 'reducedMotion'>,
    Partial<Pick<FigureProps, 'arrivedMessages' | 'titles' | 'selection'>> {
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: RaftTexts;
  /** While a touch is played: the entities that its sentence speaks of. */
  readonly subjects?: readonly string[] | undefined;
  /** What that sentence says about single members, by name. */
  readonly remarks?: Readonly<Record<string, Remark>> | undefined;
  /** A first picture has no frame, no legend and no routine remarks. */
  readonly isPlain?: boolean;
  /** Set if the ring is opened on the map. */
  readonly apiServer?: RingApiServer | undefined;
  readonly minFontSize?: number | undefined;
  /** A plain ring over a cluster with users shows them, unless a small map does. */
  readonly users?: { readonly verdict: UsersVerdict; readonly lang: Lang } | undefined;
  readonly isProjector?: boolean;
  readonly leases?: LeasesView | undefined;
  /** The members and clients that differ in the compared branch. */
  readonly differingIds?: ReadonlySet<string>;
  /** Heartbeats would flash too fast, so a steady bar replaces them. */
  readonly collapsesHeartbeats?: boolean;
}

/** A member and the center of its cylinder. */
export interface PlacedMember extends MemberView, Point {}

export interface RingContext extends RingInput {
  readonly fontSize: number;
  /** The width and height of a cylinder. */
  readonly size: number;
  readonly center: Point;
  readonly members: readonly PlacedMember[];
  /** The ring's positions. A membership lesson has one for the member that will join. */
  readonly slots: readonly Point[];
  /** From a member's center to its first row of entries. */
  readonly reach: number;
  /** The height reserved for a member's entries and disk. */
  readonly stackHeight: number;
  /** On the stage: whether the border of a partition runs between two points. */
  readonly areSeparated?: (a: Point, b: Point) => boolean;
  /** Whether any step of the lesson shows the layer. Positions depend on this, not on `show`. */
  readonly everShows: (layer: string) => boolean;
}

/** The height of a row of entries with its gap, in font sizes. */
export const ROW_PITCH = 1.85;
/** The height of the terminal above the ring in a membership lesson, in font sizes. */
const OPERATOR_HEIGHT = 6.4;
const MEMBERSHIP_SLOTS = 4;

/** A plain ring in a Kubernetes cluster hides the settings and Kubernetes' own writes. */
export function isSparse(input: Pick<RingInput, 'users' | 'isPlain' | 'apiServer'>): boolean {
  return input.users !== undefined || (input.isPlain === true && input.apiServer !== undefined);
}

export function createRingContext(input: RingInput): RingContext {
  const { world, bounds, show, allLayers } = input;
  const everShows = (layer: string) => show.has(layer) || allLayers?.has(layer) === true;
  const count = Math.max(world.members.length, everShows('voters') ? MEMBERSHIP_SLOTS : 1);
  const shortSide =
    Math.min(bounds.width, bounds.height) / getFontsPerSide(count, everShows('empty'));
  const fontSize = Math.round(Math.max(input.isProjector ? 18 : 12, Math.min(20, shortSide)));
  const size = Math.min(4.6 * fontSize, Math.max(3.8 * fontSize, 4.2 * shortSide));
  const reach = (everShows('timers') ? 0.8 : 0.56) * size;
  const hasEntries = ['values', 'logs', 'entries', 'leases'].some(everShows);
  const extraRows = [
    everShows('copies') && everShows('values'),
    everShows('empty'),
    everShows('disks'),
  ];
  const stackHeight =
    (Number(hasEntries) + extraRows.filter(Boolean).length) * ROW_PITCH * fontSize;

  const unitRing = Array.from({ length: count }, (_, i) =>
    getRingPosition({ x: 0, y: 0 }, { x: 1, y: 1 }, i, count),
  );
  const maxX = Math.max(0.5, ...unitRing.map(({ x }) => x));
  const maxY = Math.max(0, ...unitRing.map(({ y }) => y));
  const margin =
    Math.max(reach + stackHeight, everShows('voters') ? 0.8 * size : 0) + 0.03 * bounds.height;
  const top = bounds.y + margin + (everShows('voters') ? OPERATOR_HEIGHT * fontSize : 0);
  const height = Math.max(size, bounds.y + bounds.height - margin - top);
  const radiusY = count === 1 ? 0 : height / (1 + maxY);
  const sideMargin = Math.max(0.85 * size, everShows('entries') ? 3.6 * fontSize : 0);
  // In a low picture, two rows of entries must pass beside the member below them.
  const minRadiusX = (everShows('empty') ? 4.4 : 2.4) * size;
  const radiusX = Math.min(
    (bounds.width / 2 - sideMargin) / maxX,
    Math.max(1.5 * radiusY, minRadiusX),
  );
  const center = { x: bounds.x + bounds.width / 2, y: top + (count === 1 ? height / 2 : radiusY) };
  const slots = unitRing.map(({ x, y }) => ({
    x: center.x + x * radiusX,
    y: center.y + y * radiusY,
  }));
  const members = world.members.map((member, i) => {
    const [first = center, slot = center] = [slots[0], slots[i]];
    const fraction = show.has('distances') ? getRelativeLatency(world, member.name) : 1;
    return { ...member, ...getPointBetween(first, slot, fraction) };
  });
  return { ...input, fontSize, size, center, members, slots, reach, stackHeight, everShows };
}

/** The more a ring holds, the smaller its text is relative to its shorter side. */
function getFontsPerSide(count: number, hasTwoEntries: boolean): number {
  if (hasTwoEntries && count > 3) return 30;
  return count > 5 ? 28 : 26;
}

/** Messages need some distance to travel, however fast the link is. */
const MIN_RELATIVE_DISTANCE = 0.62;

/** The latency from the first member to this one, relative to its slowest link. */
function getRelativeLatency({ network, members }: RaftWorld, name: string): number {
  const links = network?.links.filter(({ from }) => from === members[0]?.name) ?? [];
  const getMin = ({ latency }: LinkView) =>
    'min' in latency ? latency.min : 'value' in latency ? latency.value : 0;
  const link = links.find(({ to }) => to === name);
  if (link === undefined) return 1;
  return Math.max(MIN_RELATIVE_DISTANCE, getMin(link) / Math.max(1, ...links.map(getMin)));
}

/** The first member has its entries above it, clear of its links. The others have them below. */
export function hasStackAbove({ members }: RingContext, member: PlacedMember): boolean {
  return member === members[0];
}

/** The space that a member's cylinder and its entries may take in any step. */
export function getReservedAreas(context: RingContext, member: PlacedMember): Area[] {
  const { reach, stackHeight, fontSize, bounds, everShows } = context;
  const isAbove = hasStackAbove(context, member);
  const hasLongKeys = isAbove && everShows('copies') && everShows('values');
  const width = hasLongKeys ? bounds.width : 7 * fontSize;
  const y = isAbove ? member.y - reach - stackHeight : member.y + reach;
  const stack = stackHeight === 0 ? [] : [area(member.x - width / 2, y, width, stackHeight)];
  return [centerArea(member, 2 * reach), ...stack];
}
