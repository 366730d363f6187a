import type { ClientView } from '../../client/types';
import type { NetworkView } from '../../network/types';
import type { MemberView } from '../types';
import { type CrowdMark, type FlightMark, layoutFlights, shapeOf } from './flights';
import type { RaftTexts } from './raftTexts';
import {
  type Axes,
  type CutLine,
  clip,
  distance,
  MEMBER,
  onRing,
  opposite,
  type Point,
  polygonPath,
  RADIUS,
} from './ringGeometry';
import { isOnWords, layoutMember, type MemberMark, outOfTheWay } from './ringMembers';
import { millis, type RaftWorld, votesAmong } from './world';

/** All marks of the ring, in reference units. */
export interface RingMarks {
  readonly width: number;
  readonly height: number;
  readonly ground: Ground;
  readonly links: readonly {
    readonly id: string;
    readonly x1: number;
    readonly y1: number;
    readonly x2: number;
    readonly y2: number;
    readonly cut: boolean;
    /** It stands for the heartbeats that go over it. */
    readonly isBeating?: true;
    readonly oneWay: (Point & { readonly angle: number }) | null;
  }[];
  readonly members: readonly MemberMark[];
  readonly flights: readonly FlightMark[];
  readonly crowds: readonly CrowdMark[];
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
  /** Room above the logs; null = as tall as it is best. */
  readonly height: number | null;
  readonly selection: string | null;
  readonly differing: ReadonlySet<string>;
  readonly texts: RaftTexts;
  readonly still: boolean;
  /** Heartbeats follow each other too fast to be seen: they are a steady bar. */
  readonly isSteady?: boolean;
}

const HEIGHT = 368;
const SHORTEST = 300;
/** Below this width there is no room for clients beside the ring. */
const ROOM_FOR_CLIENTS = 640;

export function layoutRing(input: RingInput): RingMarks {
  const { world, now, width, selection, differing, texts, still, isSteady = false } = input;
  const compact = width < 480;
  const { height, axes } = sizeOf(input);
  const withClients = width >= ROOM_FOR_CLIENTS && world.clients.length > 0;
  const centre = {
    x: width / 2 + (withClients ? 24 : compact ? -26 : 0),
    y: height / 2 + (compact ? -12 : 6),
  };
  const n = world.members.length;
  const places = new Map(world.members.map((member, i) => [member.id, onRing(centre, axes, i, n)]));
  const lefts = [...places.values()].filter(({ x }) => x < centre.x);
  // Of three members one stands low on their side, with its words; above it there is room for two clients.
  const rise = n === 3 && world.clients.length <= 2 && width < ROOM_FOR_LINES ? REACH : 0;
  const clients = layoutClients(
    withClients ? world.clients : [],
    now,
    { height, rise },
    differing,
    (y) => lettersBeside(y, width, lefts),
  );
  const clientPlaces = new Map(
    clients.map((client): [string, Point] => [client.id, { x: client.x + 6, y: client.y }]),
  );
  const ground = layoutGround(world, { width, height }, centre, axes, texts);
  const place = (entity: string) => places.get(entity) ?? clientPlaces.get(entity) ?? null;
  const members = world.members
    .map((member) =>
      layoutMember(
        member,
        places.get(member.id) ?? centre,
        centre,
        now,
        { selected: isSelected(selection, member.id), differs: differing.has(member.id) },
        texts,
        width,
      ),
    )
    .map(outOfTheWay);
  const said = members.flatMap(({ words }) => words);
  const single = isSteady ? world.flights.filter((one) => shapeOf(one) !== 'beat') : world.flights;
  const { marks, crowds } = layoutFlights(single, place, now, ground.line, still, said);
  return {
    width,
    height,
    ground:
      ground.scissors !== null && isOnWords(ground.scissors, said)
        ? { ...ground, scissors: null }
        : ground,
    links: layoutLinks(world, places, isSteady),
    members,
    flights: marks,
    crowds,
    clients,
  };
}

/** The ring gives way to the logs, down to where members would touch. */
function sizeOf({ width, height }: Pick<RingInput, 'width' | 'height'>): {
  readonly height: number;
  readonly axes: Axes;
} {
  if (width < 480) {
    const [tall, radius] = width < 400 ? [348, 104] : [HEIGHT, 118];
    const fitting = Math.min(tall, Math.max(SHORTEST, height ?? tall));
    return { height: fitting, axes: { x: radius, y: radius - (tall - fitting) / 2 } };
  }
  const fitting = Math.min(HEIGHT, Math.max(SHORTEST, height ?? HEIGHT));
  const lost = HEIGHT - fitting;
  return { height: fitting, axes: { x: RADIUS + lost * 0.7, y: RADIUS - lost / 2 } };
}

function isSelected(selection: string | null, id: string): boolean {
  return selection === id || selection?.startsWith(`${id}/`) === true;
}

function layoutLinks(
  world: RaftWorld,
  places: ReadonlyMap<string, Point>,
  isSteady: boolean,
): RingMarks['links'] {
  const cut = new Set(world.network?.cuts.map(({ from, to }) => `${from}>${to}`));
  return world.members.flatMap((a, i) =>
    world.members.slice(i + 1).map((b) => {
      const from = places.get(a.id) ?? { x: 0, y: 0 };
      const to = places.get(b.id) ?? { x: 0, y: 0 };
      const there = cut.has(`${a.name}>${b.name}`);
      const back = cut.has(`${b.name}>${a.name}`);
      return {
        id: `${a.name}-${b.name}`,
        x1: from.x,
        y1: from.y,
        x2: to.x,
        y2: to.y,
        cut: there && back,
        ...(isSteady &&
          ((beats(a, b) && !there) || (beats(b, a) && !back)) && { isBeating: true as const }),
        oneWay: there === back ? null : there ? onLink(from, to) : onLink(to, from),
      };
    }),
  );
}

function beats(from: RaftWorld['members'][number], to: RaftWorld['members'][number]): boolean {
  const areRunning = from.status === 'running' && to.status === 'running';
  return areRunning && from.role === 'leader' && to.membership !== 'none';
}

/** A bar across a link that lets one direction through: near the sender that is not heard. */
function onLink(from: Point, to: Point): Point & { readonly angle: number } {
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
  letters: (y: number) => number,
): ClientMark[] {
  const shown = clients.slice(0, 4);
  const step = Math.min(92, (height - 40) / Math.max(1, shown.length));
  const top = height / 2 - rise - ((shown.length - 1) * step) / 2;
  return shown.map((client, i) => {
    const newest = client.operations.at(-1);
    const y = top + i * step;
    const most = letters(y);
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
                text: `${shortened(newest.label, Math.min(34, most - 5))} → ${newest.member}`,
                tone: 'plain' as const,
              },
              newest.outcome === 'waiting'
                ? { text: millis(now - newest.sentAt), tone: 'wait' as const }
                : {
                    text: shortened(newest.text, Math.min(26, most)),
                    tone: newest.outcome === 'ok' ? ('ok' as const) : ('fail' as const),
                  },
            ],
    };
  });
}

/** Below this width a client's lines reach the members on their side of the ring. */
const ROOM_FOR_LINES = 760;
/** A letter, what a member's own words take beside it, and how far above and below it they reach. */
const LETTER = 7.3;
const OWN_WORDS = 96;
const REACH = 62;

/** So many letters fit between a client's lines at a height and the members that stand there. */
function lettersBeside(y: number, width: number, lefts: readonly Point[]): number {
  if (width >= ROOM_FOR_LINES) return Number.POSITIVE_INFINITY;
  const near = lefts.filter((member) => Math.abs(member.y - y - 30) < REACH);
  const edge = Math.min(width / 2, ...near.map(({ x }) => x - MEMBER - OWN_WORDS));
  return Math.max(12, (edge - 20) / LETTER);
}

/** Beside the ring there is room for so many letters; the inspector has the rest. */
function shortened(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}

/** The ground of the ring: one piece, or two with the page showing through where the network is cut. */
export interface Ground {
  readonly pieces: readonly {
    readonly id: string;
    readonly path: string;
    readonly hatched: boolean;
  }[];
  readonly letters: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly anchor: 'start' | 'end';
    readonly letter: string;
    readonly words: string;
  }[];
  /** Where the scissors stand; null without a straight cut. */
  readonly scissors: (Point & { readonly angle: number }) | null;
  readonly line: CutLine | null;
}

/** What the ground depends on: who counts, and where the network is cut. */
interface GroundWorld {
  readonly members: readonly Pick<MemberView, 'name' | 'membership' | 'status'>[];
  readonly network: NetworkView | null;
}

/** Below this width words are short. */
const NARROW = 512;
/** Half the width of the gap. */
const HALF_GAP = 6;

export function layoutGround(
  world: GroundWorld,
  size: { readonly width: number; readonly height: number },
  centre: Point,
  axes: Axes,
  texts: RaftTexts,
): Ground {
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
      ? straightCut(world, first.members, centre, axes)
      : null;
  if (line === null) {
    return {
      pieces: [{ id: 'whole', path: polygonPath(frame), hatched: false }],
      letters: [],
      scissors: null,
      line: null,
    };
  }
  const voters = world.members.filter(({ membership }) => membership === 'voter').length;
  const halves = [line, opposite(line)];
  const narrow = size.width < NARROW;
  return {
    pieces: sides.map((side, i) => ({
      id: side.letter,
      path: polygonPath(clip(frame, halves[i] ?? line, HALF_GAP)),
      hatched: 2 * votesAmong(world.members, side.members) <= voters,
    })),
    letters: sides.map((side, i) => {
      const corner = cornerOf(halves[i] ?? line, size);
      const have = votesAmong(world.members, side.members);
      return {
        id: side.letter,
        ...corner,
        letter: side.letter,
        words: narrow ? texts.holds(have, voters) : texts.majority(have, voters, 2 * have > voters),
      };
    }),
    scissors: scissorsOn(line, centre, axes),
    line,
  };
}

/** A line between two neighbouring groups; null when the groups are not two arcs of the ring. */
export function straightCut(
  world: GroundWorld,
  group: readonly string[],
  centre: Point,
  axes: Axes,
): CutLine | null {
  const n = world.members.length;
  const inside = world.members.map(({ name }) => group.includes(name));
  const borders = inside.flatMap((is, i) => (is !== inside[(i + 1) % n] ? [i + 0.5] : []));
  const [a, b] = borders;
  if (borders.length !== 2 || a === undefined || b === undefined) return null;
  const p = onRing(centre, axes, a, n);
  const q = onRing(centre, axes, b, n);
  const length = Math.hypot(q.x - p.x, q.y - p.y) || 1;
  const line = { point: p, normal: { x: (q.y - p.y) / length, y: -(q.x - p.x) / length } };
  const probe = onRing(centre, axes, inside.indexOf(true), n);
  return distance(line, probe) >= 0 ? line : opposite(line);
}

/** The right-hand corner that lies deepest in a half, else the left one. */
function cornerOf(
  line: CutLine,
  { width, height }: { readonly width: number; readonly height: number },
): { readonly x: number; readonly y: number; readonly anchor: 'start' | 'end' } {
  const corners = [
    { x: width - 16, y: 30, anchor: 'end' as const },
    { x: width - 16, y: height - 16, anchor: 'end' as const },
    { x: 16, y: 30, anchor: 'start' as const },
    { x: 16, y: height - 16, anchor: 'start' as const },
  ];
  const right = corners.slice(0, 2).filter((corner) => distance(line, corner) > 30);
  const fitting = right.length > 0 ? right : corners;
  return fitting.reduce((best, corner) =>
    distance(line, corner) > distance(line, best) ? corner : best,
  );
}

function scissorsOn(line: CutLine, centre: Point, axes: Axes): Point & { readonly angle: number } {
  const along = { x: -line.normal.y, y: line.normal.x };
  const toCentre = (centre.x - line.point.x) * along.x + (centre.y - line.point.y) * along.y;
  const foot = { x: line.point.x + along.x * toCentre, y: line.point.y + along.y * toCentre };
  const direction = along.x <= 0 ? 1 : -1;
  const away = Math.max(axes.x, axes.y) + 8;
  return {
    x: foot.x + along.x * direction * away,
    y: foot.y + along.y * direction * away,
    angle: (Math.atan2(along.y, along.x) * 180) / Math.PI + (along.x < 0 ? 180 : 0),
  };
}
