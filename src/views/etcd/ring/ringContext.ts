/** The ring's input, and the sizes and positions that all its layers share. */

import type { Action } from '../../../actions/registry';
import type { FigureProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { LinkView } from '../../../sim/base/network/types';
import type { LeasesView } from '../../../sim/cluster/inspection/etcd/storeViews';
import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import type { Point } from '../../../viz/geometry';
import { getPointBetween } from '../../hosts/ringGeometry';
import type { UsersVerdict } from '../../map/usersLine';
import type { RaftTexts } from '../raftTexts';
import type { RaftWorld } from '../raftWorld';

type Remark = keyof RaftTexts['remarks'];

export interface RingApiServer {
  readonly id: string;
  readonly name: string;
  /** The member that it talks to. */
  readonly endpoint: string;
  /** All the members that it may talk to. */
  readonly endpoints: readonly string[];
  readonly isRunning: boolean;
}

export interface RingInput
  extends Pick<FigureProps, 'bounds' | 'show' | 'allLayers' | 'reducedMotion'>,
    Partial<Pick<FigureProps, 'arrivedMessages' | 'titles' | 'selection'>> {
  /** With `values`, how many of its latest keys a member shows. */
  readonly maxKeys?: number;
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
  /** Heartbeats would flash too fast, so a steady bar replaces them. */
  readonly collapsesHeartbeats?: boolean;
  readonly canCut?: boolean;
  /** Set while the wires are slow. */
  readonly wireRepair?: Action | undefined;
  /** Every wire has a handle. */
  readonly isChoosingWire?: boolean;
}

/** A member and the center of its cylinder. */
export interface PlacedMember extends MemberView, Point {}

/** What a ring's sizes and positions depend on. */
export interface RingRequest
  extends Pick<RingInput, 'bounds' | 'isProjector' | 'minFontSize' | 'maxKeys'> {
  readonly count: number;
  /** Whether any step of the lesson shows the layer. Positions depend on this, not on `show`. */
  readonly everShows: (layer: string) => boolean;
  /** The ring has few members and no settings, so its members can be larger. */
  readonly isRoomy?: boolean;
  /** The upper corners cannot hold all terminals, so an upright ring leaves room at its sides. */
  readonly hasSideTerminals?: boolean;
  /**
   * The room for a terminal above an upright ring, in font sizes. The first member's caption is then
   * beside it, and the others are below their members.
   */
  readonly terminalHeight?: number | undefined;
}

export interface RingGeometry {
  readonly fontSize: number;
  /** The width and height of a cylinder. */
  readonly size: number;
  readonly center: Point;
  /** The ring's positions. A membership lesson has one for the member that will join. */
  readonly slots: readonly Point[];
  /** The radius of a member's dial. */
  readonly reach: number;
  /** The picture is narrow, so captions are above and below the members. */
  readonly isUpright: boolean;
}

export interface RingContext extends RingInput, RingGeometry, Pick<RingRequest, 'everShows'> {
  readonly members: readonly PlacedMember[];
  /** On the stage: whether the border of a partition runs between two points. */
  readonly areSeparated?: (a: Point, b: Point) => boolean;
}

const MEMBERSHIP_SLOTS = 4;

/** A plain ring in a Kubernetes cluster hides the settings and Kubernetes' own writes. */
export function isSparse(input: Pick<RingInput, 'users' | 'isPlain' | 'apiServer'>): boolean {
  return input.users !== undefined || (input.isPlain === true && input.apiServer !== undefined);
}

export function countSlots({ members }: RaftWorld, everShows: RingContext['everShows']): number {
  return Math.max(members.length, everShows('voters') ? MEMBERSHIP_SLOTS : 1);
}

/** The member that will join in a membership lesson. */
export function getNewcomerName({ slots }: RingGeometry): string {
  return `e${slots.length}`;
}

/** The most rows of entries, with the disk, that a member has in any step. */
export function countEntryRows(everShows: RingContext['everShows'], maxKeys = 1): number {
  return [
    ['values', 'logs', 'entries', 'leases'].some(everShows),
    ((everShows('copies') && !everShows('zones')) || maxKeys > 1) && everShows('values'),
    everShows('disks'),
  ].filter(Boolean).length;
}

/** Whether a lesson's caption can have a log, which needs room for its indexes. */
export function everShowsLog(everShows: RingContext['everShows']): boolean {
  return !everShows('copies') && ['values', 'logs', 'entries'].some(everShows);
}

/** With the layer `distances`, a member is as far from the first as its link is slow. */
export function placeMembers(
  world: RaftWorld,
  slots: readonly Point[],
  show: ReadonlySet<string>,
): PlacedMember[] {
  const [first = { x: 0, y: 0 }] = slots;
  return world.members.map((member, i) => {
    const { x, y } = slots[i] ?? first;
    if (!show.has('distances')) return { ...member, x, y };
    return {
      ...member,
      ...getPointBetween(first, { x, y }, getRelativeLatency(world, member.name)),
    };
  });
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
