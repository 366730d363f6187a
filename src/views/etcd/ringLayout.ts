/** Layout of the Raft ring: members, links, clients, messages and the background. */

import type { ClientView } from '../../sim/client/types';
import type { MemberView } from '../../sim/etcd/viewTypes';
import type { NetworkView } from '../../sim/network/types';
import { type CrowdMark, type FlightMark, getFlightShape, layoutFlights } from './flightLayout';
import type { RaftTexts } from './raftTexts';
import { countActiveVoters, formatWholeMillis, type RaftWorld } from './raftWorld';
import {
  type CutLine,
  clipPolygon,
  flipLine,
  getPolygonPath,
  getRingPosition,
  getSignedDistance,
  MEMBER_RADIUS,
  type Point,
  RING_RADIUS,
  type RingAxes,
} from './ringGeometry';
import { layoutMember, type MemberMark, moveCellsOffLabels, overlapsLabels } from './ringMembers';

/** All marks of the ring, in reference units. */
export interface RingMarks {
  readonly width: number;
  readonly height: number;
  readonly background: RingBackground;
  readonly links: readonly {
    readonly id: string;
    readonly x1: number;
    readonly y1: number;
    readonly x2: number;
    readonly y2: number;
    readonly cut: boolean;
    /** True if the link is highlighted in place of individual heartbeats. */
    readonly showsHeartbeats?: true;
    readonly oneWay: (Point & { readonly angle: number }) | null;
  }[];
  readonly members: readonly MemberMark[];
  readonly inFlightMessages: readonly FlightMark[];
  readonly messageGroups: readonly CrowdMark[];
  readonly clients: readonly ClientMark[];
}
interface ClientMark extends Point {
  readonly id: string;
  readonly name: string;
  readonly lines: readonly {
    readonly text: string;
    readonly tone: 'plain' | 'ok' | 'fail' | 'wait';
  }[];
}

export interface RingInput {
  readonly world: RaftWorld;
  readonly now: number;
  readonly width: number;
  /** Height available above the logs; null for the preferred height. */
  readonly height: number | null;
  readonly selection: string | null;
  readonly changedEntityIds: ReadonlySet<string>;
  readonly texts: RaftTexts;
  readonly reducedMotion: boolean;
  /** True if heartbeats are too frequent to see, so they are drawn as a steady bar. */
  readonly collapsesHeartbeats?: boolean;
}

const FULL_HEIGHT = 368;
const MIN_HEIGHT = 300;
const MIN_WIDTH_FOR_CLIENTS = 640;

export function layoutRing(input: RingInput): RingMarks {
  const {
    world,
    now,
    width,
    selection,
    changedEntityIds,
    texts,
    reducedMotion,
    collapsesHeartbeats = false,
  } = input;
  const compact = width < 480;
  const { height, axes } = getRingSize(input);
  const withClients = width >= MIN_WIDTH_FOR_CLIENTS && world.clients.length > 0;
  const center = {
    x: width / 2 + (withClients ? 24 : compact ? -26 : 0),
    y: height / 2 + (compact ? -12 : 6),
  };
  const n = world.members.length;
  const positions = new Map(
    world.members.map((member, i) => [member.id, getRingPosition(center, axes, i, n)]),
  );
  const leftPositions = [...positions.values()].filter(({ x }) => x < center.x);
  // With three members, one sits low on the clients' side with its labels. Two clients fit above
  // it.
  const rise =
    n === 3 && world.clients.length <= 2 && width < MIN_WIDTH_FOR_FULL_LINES
      ? MEMBER_LABEL_REACH
      : 0;
  const clients = layoutClients(
    withClients ? world.clients : [],
    now,
    { height, rise },
    changedEntityIds,
    (y) => getMaxClientChars(y, width, leftPositions),
  );
  const clientPositions = new Map(
    clients.map((client): [string, Point] => [client.id, { x: client.x + 6, y: client.y }]),
  );
  const background = layoutBackground(world, { width, height }, center, axes, texts);
  const getPosition = (entity: string) =>
    positions.get(entity) ?? clientPositions.get(entity) ?? null;
  const members = world.members
    .map((member) =>
      layoutMember(
        member,
        positions.get(member.id) ?? center,
        center,
        now,
        { selected: isSelected(selection, member.id), differs: changedEntityIds.has(member.id) },
        texts,
        width,
      ),
    )
    .map(moveCellsOffLabels);
  const memberLabels = members.flatMap(({ labels }) => labels);
  const drawnFlights = collapsesHeartbeats
    ? world.inFlightMessages.filter((flight) => getFlightShape(flight) !== 'beat')
    : world.inFlightMessages;
  const { marks, crowds } = layoutFlights(
    drawnFlights,
    getPosition,
    now,
    background.partitionLine,
    reducedMotion,
    memberLabels,
  );
  return {
    width,
    height,
    background:
      background.scissors !== null && overlapsLabels(background.scissors, memberLabels)
        ? { ...background, scissors: null }
        : background,
    links: layoutLinks(world, positions, collapsesHeartbeats),
    members,
    inFlightMessages: marks,
    messageGroups: crowds,
    clients,
  };
}

/** Shrinks the ring to make space for the logs, but not so far that members touch. */
function getRingSize({ width, height }: Pick<RingInput, 'width' | 'height'>): {
  readonly height: number;
  readonly axes: RingAxes;
} {
  if (width < 480) {
    const [fullHeight, radius] = width < 400 ? [348, 104] : [FULL_HEIGHT, 118];
    const fittedHeight = Math.min(fullHeight, Math.max(MIN_HEIGHT, height ?? fullHeight));
    return {
      height: fittedHeight,
      axes: { x: radius, y: radius - (fullHeight - fittedHeight) / 2 },
    };
  }
  const fittedHeight = Math.min(FULL_HEIGHT, Math.max(MIN_HEIGHT, height ?? FULL_HEIGHT));
  const missingHeight = FULL_HEIGHT - fittedHeight;
  return {
    height: fittedHeight,
    axes: { x: RING_RADIUS + missingHeight * 0.7, y: RING_RADIUS - missingHeight / 2 },
  };
}

function isSelected(selection: string | null, id: string): boolean {
  return selection === id || selection?.startsWith(`${id}/`) === true;
}

function layoutLinks(
  world: RaftWorld,
  positions: ReadonlyMap<string, Point>,
  isSteady: boolean,
): RingMarks['links'] {
  const cut = new Set(world.network?.cuts.map(({ from, to }) => `${from}>${to}`));
  return world.members.flatMap((a, i) =>
    world.members.slice(i + 1).map((b) => {
      const from = positions.get(a.id) ?? { x: 0, y: 0 };
      const to = positions.get(b.id) ?? { x: 0, y: 0 };
      const isCutForward = cut.has(`${a.name}>${b.name}`);
      const isCutBackward = cut.has(`${b.name}>${a.name}`);
      return {
        id: `${a.name}-${b.name}`,
        x1: from.x,
        y1: from.y,
        x2: to.x,
        y2: to.y,
        cut: isCutForward && isCutBackward,
        ...(isSteady &&
          ((sendsHeartbeats(a, b) && !isCutForward) ||
            (sendsHeartbeats(b, a) && !isCutBackward)) && { showsHeartbeats: true as const }),
        oneWay:
          isCutForward === isCutBackward
            ? null
            : isCutForward
              ? placeOneWayBar(from, to)
              : placeOneWayBar(to, from),
      };
    }),
  );
}

function sendsHeartbeats(
  from: RaftWorld['members'][number],
  to: RaftWorld['members'][number],
): boolean {
  const areRunning = from.status === 'running' && to.status === 'running';
  return areRunning && from.role === 'leader' && to.membership !== 'none';
}

/** Places the bar that marks a one-way partition, near the blocked sender. */
function placeOneWayBar(from: Point, to: Point): Point & { readonly angle: number } {
  return {
    x: from.x + (to.x - from.x) * 0.36,
    y: from.y + (to.y - from.y) * 0.36,
    angle: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI,
  };
}

function layoutClients(
  clients: readonly ClientView[],
  now: number,
  { height, rise }: { readonly height: number; readonly rise: number },
  differing: ReadonlySet<string>,
  getMaxChars: (y: number) => number,
): ClientMark[] {
  const visibleClients = clients.slice(0, 4);
  const step = Math.min(92, (height - 40) / Math.max(1, visibleClients.length));
  const top = height / 2 - rise - ((visibleClients.length - 1) * step) / 2;
  return visibleClients.map((client, i) => {
    const newest = client.operations.at(-1);
    const y = top + i * step;
    const maxChars = getMaxChars(y);
    return {
      id: client.id,
      name: differing.has(client.id) ? `${client.name} ≠` : client.name,
      x: 20,
      y,
      lines:
        newest === undefined
          ? []
          : [
              {
                text: `${truncateText(newest.label, Math.min(34, maxChars - 5))} → ${newest.member}`,
                tone: 'plain' as const,
              },
              newest.outcome === 'waiting'
                ? { text: formatWholeMillis(now - newest.sentAt), tone: 'wait' as const }
                : {
                    text: truncateText(newest.text, Math.min(26, maxChars)),
                    tone: newest.outcome === 'ok' ? ('ok' as const) : ('fail' as const),
                  },
            ],
    };
  });
}

/** Below this width, a client's text can reach the members on its side of the ring. */
const MIN_WIDTH_FOR_FULL_LINES = 760;
/**
 * Character width; then the width of a member's labels, and how far they extend above and below it.
 */
const CHAR_WIDTH = 7.3;
const MEMBER_LABEL_WIDTH = 96;
const MEMBER_LABEL_REACH = 62;

/**
 * Returns how many characters fit between a client's text at `y` and the members at that height.
 */
function getMaxClientChars(y: number, width: number, leftPositions: readonly Point[]): number {
  if (width >= MIN_WIDTH_FOR_FULL_LINES) return Number.POSITIVE_INFINITY;
  const near = leftPositions.filter((member) => Math.abs(member.y - y - 30) < MEMBER_LABEL_REACH);
  const edge = Math.min(width / 2, ...near.map(({ x }) => x - MEMBER_RADIUS - MEMBER_LABEL_WIDTH));
  return Math.max(12, (edge - 20) / CHAR_WIDTH);
}

/** The inspector shows the full text. */
function truncateText(text: string, maxChars: number): string {
  return text.length > maxChars ? `${text.slice(0, maxChars - 1)}…` : text;
}

/** The ring's background: one piece, or two with a gap where the network is partitioned. */
export interface RingBackground {
  readonly pieces: readonly {
    readonly id: string;
    readonly path: string;
    readonly isHatched: boolean;
  }[];
  readonly sideLabels: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly anchor: 'start' | 'end';
    readonly letter: string;
    readonly countLabel: string;
  }[];
  /** Position of the scissors; null without a straight partition line. */
  readonly scissors: (Point & { readonly angle: number }) | null;
  readonly partitionLine: CutLine | null;
}

/** What the background depends on: the voters and the network partition. */
interface BackgroundInput {
  readonly members: readonly Pick<MemberView, 'name' | 'membership' | 'status'>[];
  readonly network: NetworkView | null;
}

/** Below this width, labels use their short form. */
const NARROW_WIDTH = 512;
/** Half the width of the gap. */
const HALF_GAP = 6;

export function layoutBackground(
  world: BackgroundInput,
  size: { readonly width: number; readonly height: number },
  center: Point,
  axes: RingAxes,
  texts: RaftTexts,
): RingBackground {
  const frame: Point[] = [
    { x: 0, y: 0 },
    { x: size.width, y: 0 },
    { x: size.width, y: size.height },
    { x: 0, y: size.height },
  ];
  const sides = world.network?.sides ?? [];
  const [first] = sides;
  const line =
    sides.length === 2 && first !== undefined
      ? findCutLine(world, first.members, center, axes)
      : null;
  if (line === null) {
    return {
      pieces: [{ id: 'whole', path: getPolygonPath(frame), isHatched: false }],
      sideLabels: [],
      scissors: null,
      partitionLine: null,
    };
  }
  const voters = world.members.filter(({ membership }) => membership === 'voter').length;
  const halves = [line, flipLine(line)];
  const narrow = size.width < NARROW_WIDTH;
  return {
    pieces: sides.map((side, i) => ({
      id: side.letter,
      path: getPolygonPath(clipPolygon(frame, halves[i] ?? line, HALF_GAP)),
      isHatched: 2 * countActiveVoters(world.members, side.members) <= voters,
    })),
    sideLabels: sides.map((side, i) => {
      const corner = pickLabelCorner(halves[i] ?? line, size);
      const voteCount = countActiveVoters(world.members, side.members);
      return {
        id: side.letter,
        ...corner,
        letter: side.letter,
        countLabel: narrow
          ? texts.countOfTotal(voteCount, voters)
          : texts.majority(voteCount, voters, 2 * voteCount > voters),
      };
    }),
    scissors: placeScissors(line, center, axes),
    partitionLine: line,
  };
}

/** Returns the line between two groups, or null if they are not two contiguous arcs of the ring. */
export function findCutLine(
  world: BackgroundInput,
  group: readonly string[],
  center: Point,
  axes: RingAxes,
): CutLine | null {
  const n = world.members.length;
  const inside = world.members.map(({ name }) => group.includes(name));
  const borders = inside.flatMap((isInside, i) =>
    isInside !== inside[(i + 1) % n] ? [i + 0.5] : [],
  );
  const [a, b] = borders;
  if (borders.length !== 2 || a === undefined || b === undefined) return null;
  const p = getRingPosition(center, axes, a, n);
  const q = getRingPosition(center, axes, b, n);
  const length = Math.hypot(q.x - p.x, q.y - p.y) || 1;
  const line = { point: p, normal: { x: (q.y - p.y) / length, y: -(q.x - p.x) / length } };
  const probe = getRingPosition(center, axes, inside.indexOf(true), n);
  return getSignedDistance(line, probe) >= 0 ? line : flipLine(line);
}

/** Picks the right-hand corner that is deepest in a half-plane, else a left-hand one. */
function pickLabelCorner(
  line: CutLine,
  { width, height }: { readonly width: number; readonly height: number },
): { readonly x: number; readonly y: number; readonly anchor: 'start' | 'end' } {
  const corners = [
    { x: width - 16, y: 30, anchor: 'end' as const },
    { x: width - 16, y: height - 16, anchor: 'end' as const },
    { x: 16, y: 30, anchor: 'start' as const },
    { x: 16, y: height - 16, anchor: 'start' as const },
  ];
  const right = corners.slice(0, 2).filter((corner) => getSignedDistance(line, corner) > 30);
  const candidates = right.length > 0 ? right : corners;
  return candidates.reduce((best, corner) =>
    getSignedDistance(line, corner) > getSignedDistance(line, best) ? corner : best,
  );
}

function placeScissors(
  line: CutLine,
  center: Point,
  axes: RingAxes,
): Point & { readonly angle: number } {
  const along = { x: -line.normal.y, y: line.normal.x };
  const toCenter = (center.x - line.point.x) * along.x + (center.y - line.point.y) * along.y;
  const foot = { x: line.point.x + along.x * toCenter, y: line.point.y + along.y * toCenter };
  const direction = along.x <= 0 ? 1 : -1;
  const away = Math.max(axes.x, axes.y) + 8;
  return {
    x: foot.x + along.x * direction * away,
    y: foot.y + along.y * direction * away,
    angle: (Math.atan2(along.y, along.x) * 180) / Math.PI + (along.x < 0 ? 180 : 0),
  };
}
