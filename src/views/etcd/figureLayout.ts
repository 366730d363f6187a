import type { FigureProps } from '../../hooks/viewProps';
import type { ElectionView, MemberView } from '../../sim/etcd/types';
import type { FlightView, LinkView } from '../../sim/network/types';
import {
  type ClientBoxMark,
  LARGE_TEXT_SCALE,
  layoutClientBoxes,
  SHORT_FIGURE_HEIGHT,
} from './figureClients';
import { type DiskMark, layoutDisk } from './figureDisks';
import {
  type FlightOptions,
  layoutArrivedFlights,
  layoutFigureFlights,
  type RouteEnd,
} from './figureFlights';
import { createValueLayout, markLostWrite } from './figureValues';
import { layoutSeats, layoutVoters, SEAT_COUNT, type VotersMark } from './figureVoters';
import { getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { countActiveVoters, findPartitionSide, type RaftWorld } from './raftWorld';
import {
  type CutLine,
  clipPolygon,
  flipLine,
  getPolygonPath,
  getRingPosition,
  getSignedDistance,
  type Point,
} from './ringGeometry';
import { findCutLine, type RingBackground, type RingMarks } from './ringLayout';
import {
  getAppearanceLabel,
  layoutElectionTimer,
  layoutMemberBody,
  type MemberMark,
} from './ringMembers';

/**
 * Layout of the ring as a lesson figure. It is the Explore page's ring, but larger, limited to the
 * layers that the step needs, and with more explanatory text. `stage` holds the lesson-only marks.
 */

export interface RingFigureMarks extends RingMarks {
  readonly stage: LessonMarks;
}
/** Marks that only lesson figures have. */
export interface LessonMarks {
  readonly boxes: readonly ClientBoxMark[];
  readonly votes: readonly VotesMark[];
  readonly disks: readonly DiskMark[];
  readonly voters: VotersMark | null;
  /** Member counts, such as `three of five`. */
  readonly counts: readonly CountMark[];
}
interface CountMark extends Point {
  readonly id: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly text: string;
  readonly tone: 'strong' | 'plain';
}
/** One slot per vote. A filled slot shows the voter's name. */
export interface VotesMark extends Point {
  /** Half the width of a vote. */
  readonly half: number;
  readonly title: string;
  readonly slots: readonly {
    readonly x: number;
    readonly state: 'taken' | 'next' | 'free';
    readonly name: string;
  }[];
  /**
   * Marker after the deciding vote. Null until the election is won, since it would give away the
   * answer, unless rival candidates are shown.
   */
  readonly enough: { readonly x: number; readonly text: string } | null;
}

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
  readonly ever?: FigureProps['allLayers'];
}

/** The ring's position, which stays fixed throughout a lesson. */
interface RingGeometry {
  readonly center: Point;
  readonly radius: number;
  /** Radius of a member. */
  readonly r: number;
  readonly isNarrow: boolean;
}

export function layoutRingFigure(input: RingFigureInput): RingFigureMarks {
  const {
    world,
    now,
    size,
    bounds,
    show,
    arrivedMessages,
    questionAnchor,
    texts,
    reducedMotion,
    selection,
  } = input;
  const geometry = computeGeometry(input);
  const { center, radius, r, isNarrow } = geometry;
  const n = world.members.length;
  const axes = { x: radius, y: radius };
  const seats = show.has('voters') && n <= SEAT_COUNT ? layoutSeats(bounds, isNarrow) : null;
  const getPosition = (name: string, i: number) =>
    show.has('distances')
      ? adjustForLatency(
          getRingPosition(center, axes, i, n),
          getRingPosition(center, axes, 0, n),
          name,
          world,
        )
      : getRingPosition(center, axes, i, n);
  const circles = world.members.map((member, i) => ({
    ...(seats?.[i] ?? { ...getPosition(member.name, i), r }),
    id: member.id,
  }));
  const removedMembers = world.members.filter(
    ({ membership }) => seats !== null && membership === 'none',
  );
  const isShown = ({ id }: { readonly id: string }) =>
    show.has('removed') || removedMembers.every((other) => other.id !== id);
  const bodies = circles.map((other) => ({ ...other, hasDisk: show.has('disks') }));
  const ground = layoutFigureBackground(
    world,
    size,
    isNarrow ? bounds.height : size.height,
    center,
    axes,
    bodies,
  );
  const counts = [
    ...(show.has('majority') ? layoutMajorityCounts(world, circles, geometry, texts) : []),
    ...layoutRuleLabels(input, geometry),
  ];
  const clients = world.clients.filter(
    ({ id, isAside }) => !isAside && (!show.has('titled') || input.titles?.[id]),
  );
  const isPair = show.has('titled') && clients.length > 1;
  const boxes = show.has('clients')
    ? layoutClientBoxes(clients, now, {
        members: circles,
        counts,
        line: ground.line,
        room: bounds,
        isNarrow,
        isLarge: input.isLarge === true,
        // Two clients of one member are stacked at any width.
        isCrowded: bounds.width < WIDE_FIGURE_WIDTH ? world.clients.length > 2 : isPair,
        isPair,
        asked: questionAnchor,
        texts,
        ...(seats !== null && { beside: seats[0] }),
      })
    : [];
  const ends = new Map<string, RouteEnd>([...circles, ...boxes].map((end) => [end.id, end]));
  const flightOptions: FlightOptions = {
    getEnd: (entity) => ends.get(entity) ?? null,
    line: ground.line,
    trailLength: 0.6 * radius,
    still: reducedMotion,
    isNarrow,
    getTermLabel: ({ term }) =>
      !show.has('terms') ? null : isNarrow ? String(term) : texts.figure.term(term),
    okLabel: texts.figure.ok,
    scale: input.isLarge ? LARGE_TEXT_SCALE : 1,
    adds: (flight) => getLayerFlightLabel(input, flight),
    // Commands and responses are shown at the client instead.
    ...(seats !== null && { says: () => null }),
  };
  const layoutValues = createValueLayout(
    input,
    show.has('logs') ? center.y - radius / 2 : isNarrow && !show.has('disks') ? center.y : Infinity,
  );
  const members = world.members.map((member, i) => {
    const at = circles[i] ?? { ...center, r };
    return {
      ...layoutFigureMember(member, at, input, selection === member.id),
      values: layoutValues(member, at),
    };
  });
  return {
    ...size,
    background: ground,
    links: layoutLinks(world, ends, boxes, [...world.flights, ...arrivedMessages]),
    members: members.filter(isShown),
    flights: [
      ...layoutArrivedFlights(arrivedMessages, flightOptions),
      ...layoutFigureFlights(world.flights, flightOptions, now),
    ],
    crowds: [],
    clients: [],
    stage: {
      boxes: show.has('entries') ? boxes.map((box) => markLostWrite(box, input)) : boxes,
      votes: show.has('votes') ? layoutVotes(world.election, geometry, input) : [],
      disks: show.has('disks')
        ? world.members
            .map((member, i) =>
              layoutDisk(member, circles[i] ?? { ...center, r }, now, texts.figure.disk),
            )
            .filter(isShown)
        : [],
      voters: seats === null ? null : layoutVoters(world.members, seats, show, texts),
      counts,
    },
  };
}

/** On a small screen the ring shrinks but the text does not. */
function computeGeometry({ size, bounds, world, show, ever }: RingFigureInput): RingGeometry {
  const hasClients = world.clients.length > 0;
  const n = world.members.length;
  // Extent of the outermost members from the center, as fractions of the radius.
  const unitPositions = world.members.map((_member, i) =>
    getRingPosition({ x: 0, y: 0 }, { x: 1, y: 1 }, i, n),
  );
  const maxX = Math.max(0, ...unitPositions.map(({ x }) => x));
  const maxY = Math.max(0, ...unitPositions.map(({ y }) => y));
  // Leaves space for a second entry above the first member.
  const topOffset = ever?.has('empty') ? 22 : 0;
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
  const minClientSpace = n <= 3 && ever?.has('titled') ? 180 : 120;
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
const WIDE_FIGURE_WIDTH = 600;

/** Below this width the layout is a single column. */
export const PHONE_MAX_WIDTH = 640;

function layoutFigureMember(
  member: MemberView,
  at: Point & { readonly r: number },
  { now, show, texts, isLarge }: RingFigureInput,
  selected: boolean,
): Omit<MemberMark, 'values'> {
  // Entries are compared with the leader's term, which is drawn as large as theirs. A disk takes
  // its place.
  const hasTerm =
    show.has('entries') && !show.has('disks') && getMemberAppearance(member) === 'leader';
  return {
    ...layoutMemberBody(member, at, at.r),
    look: getFigureAppearance(member, show),
    term:
      (hasTerm && !isLarge) ||
      (show.has('terms') && knowsLeader(member)) ||
      (show.has('ownTerms') && member.status === 'running')
        ? texts.figure.term(member.term)
        : show.has('leader') && getMemberAppearance(member) === 'leader'
          ? texts.role.leader
          : '',
    ...(show.has('timers')
      ? layoutElectionTimer(member, at, now, at.r)
      : { timer: '', tick: null }),
    check: '',
    ballots: [],
    cells: [],
    words:
      show.has('voters') && member.membership === 'learner'
        ? [
            {
              x: at.x,
              y: at.y - at.r - 8,
              anchor: 'middle',
              text: texts.figure.learner,
              tone: 'strong',
            },
          ]
        : hasTerm && isLarge
          ? [
              {
                x: at.x,
                y: at.y + at.r + 26,
                anchor: 'middle',
                text: texts.figure.term(member.term),
                tone: 'strong',
              },
            ]
          : [],
    label: texts.memberName(
      member.name,
      getAppearanceLabel(getMemberAppearance(member), texts),
      member.term,
      member.last,
      member.commit,
    ),
    selected,
    differs: false,
  };
}

/** A pre-candidate is drawn as a follower, unless the lesson is about votes. */
function getFigureAppearance(member: MemberView, show: ReadonlySet<string>): MemberMark['look'] {
  const appearance = getMemberAppearance(member);
  // A learner is marked by its label and position. One that has not started yet is dashed, not
  // crossed out.
  if (show.has('voters') && member.membership === 'learner' && appearance !== 'paused')
    return appearance === 'learner' ? 'follower' : member.isEmpty ? 'precandidate' : appearance;
  return appearance === 'precandidate' && !show.has('votes') && !show.has('preVote')
    ? 'follower'
    : appearance;
}

/** A term is shown only on members that have heard from its leader. */
function knowsLeader({ lead, status }: MemberView): boolean {
  return lead !== null && status === 'running';
}

/**
 * Draws links only where messages travel, or where a partitioned network still connects members.
 */
function layoutLinks(
  world: RaftWorld,
  ends: ReadonlyMap<string, RouteEnd>,
  boxes: readonly ClientBoxMark[],
  flights: readonly FlightView[],
): RingMarks['links'] {
  const pairs = new Map<string, readonly [string, string]>();
  const join = (a: string, b: string) => {
    const pair = a < b ? ([a, b] as const) : ([b, a] as const);
    pairs.set(pair.join(' '), pair);
  };
  for (const { from, to } of flights) join(from, to);
  for (const { id, member } of boxes) join(id, member);
  const running = world.members.filter(({ status }) => status === 'running');
  for (const member of running)
    for (const other of running) {
      const side = findPartitionSide(world, member.name);
      if (member !== other && side?.members.includes(other.name)) join(member.id, other.id);
    }
  const isApart = (a: string, b: string) => {
    const side = findPartitionSide(world, a.slice(a.indexOf('/') + 1));
    return side !== null && b.startsWith('etcd/') && !side.members.includes(b.slice(5));
  };
  return [...pairs].flatMap(([id, [a, b]]) => {
    const [from, to] = [ends.get(a), ends.get(b)];
    if (from === undefined || to === undefined || isApart(a, b)) return [];
    return [{ id, x1: from.x, y1: from.y, x2: to.x, y2: to.y, cut: false, oneWay: null }];
  });
}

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
function layoutFigureBackground(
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
  const [first, second, more] = world.network?.sides ?? [];
  const line =
    first !== undefined && second !== undefined && more === undefined
      ? findCutLine(world, first.members, center, axes)
      : null;
  if (line === null)
    return {
      pieces: [{ id: 'whole', path: getPolygonPath(frame), hatched: false }],
      sideLabels: [],
      scissors: null,
      line,
    };
  const band = fitPartitionBand(line, members);
  return {
    pieces: [band.line, flipLine(band.line)].map((half, i) => ({
      id: `half ${i}`,
      path: getPolygonPath(clipPolygon(frame, half, band.half)),
      hatched: false,
    })),
    sideLabels: [],
    scissors: placeScissors(band.line, { ...size, height }),
    line: band.line,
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

function layoutMajorityCounts(
  world: RaftWorld,
  circles: readonly (Point & { readonly id: string; readonly r: number })[],
  { center, isNarrow }: RingGeometry,
  texts: RaftTexts,
): CountMark[] {
  const voterCount = world.members.filter(({ membership }) => membership === 'voter').length;
  const sides = world.network?.sides ?? [];
  if (sides.length < 2) {
    const needed = Math.floor(voterCount / 2) + 1;
    const at = { x: center.x, anchor: 'middle' } as const;
    return [
      {
        id: 'needed',
        ...at,
        y: center.y,
        text: texts.figure.of(needed, voterCount),
        tone: 'strong',
      },
      { id: 'majority', ...at, y: center.y + 26, text: texts.figure.majority, tone: 'plain' },
    ];
  }
  return sides.map(({ letter, members }): CountMark => {
    const sideCircles = circles.filter(({ id }) => members.includes(id.slice(5)));
    const text = texts.figure.of(countActiveVoters(world.members, members), voterCount);
    const lowest = Math.max(...sideCircles.map(({ y }) => y));
    const base = sideCircles.filter(({ y }) => y > lowest - 4);
    const r = sideCircles[0]?.r ?? 0;
    // The count goes below a side that is at the bottom, otherwise to its right.
    if (lowest > center.y)
      return {
        id: letter,
        // On a phone a client may be to the right of it.
        x: isNarrow
          ? Math.min(...base.map(({ x }) => x)) - r
          : base.reduce((sum, { x }) => sum + x, 0) / base.length,
        y: lowest + r + 30,
        anchor: isNarrow ? 'start' : 'middle',
        text,
        tone: 'plain',
      };
    const outer = sideCircles.reduce((rightmost, circle) =>
      circle.x > rightmost.x ? circle : rightmost,
    );
    return {
      id: letter,
      x: outer.x + r + (isNarrow ? 0 : 16),
      y: outer.y + (isNarrow ? r + 14 : 7),
      anchor: 'start',
      text,
      tone: 'plain',
    };
  });
}

/**
 * Places the votes right of the ring, or below it if there is no space, high enough for the answer
 * options to fit beneath. Rival candidates share one line.
 */
function layoutVotes(
  election: ElectionView | null,
  { center, radius, r, isNarrow }: RingGeometry,
  { bounds, texts, world, show }: RingFigureInput,
): VotesMark[] {
  if (election === null) return [];
  const { voterCount, needed } = election;
  const hasRivals = show.has('rivals');
  const rows = election.candidates.slice(hasRivals ? -2 : -1);
  const half = isNarrow ? 14 : hasRivals ? 18 : 20;
  const step = (isNarrow ? 44 : 56) - (hasRivals ? 8 : 0);
  const rowSpacing = (voterCount + 1) * step;
  const right = Math.max(
    ...world.members.map(
      (_member, i) => getRingPosition(center, { x: radius, y: radius }, i, voterCount).x,
    ),
  );
  const totalWidth = (rows.length - 1) * rowSpacing + (voterCount - 1) * step;
  const left = isNarrow ? center.x - totalWidth / 2 : right + r + 44 + half;
  const y = isNarrow
    ? center.y + radius + r + (world.members.length % 2 === 0 ? 48 : 32)
    : Math.min(center.y - radius * 0.31, bounds.y + bounds.height - 384);
  return rows.map(({ name, votes, isWon }, row) => {
    const x = left + row * rowSpacing;
    const member = world.members.find((candidate) => candidate.name === name);
    const roleLabel = texts.role[member?.role === 'leader' ? 'leader' : 'candidate'];
    const isOver = isWon || (hasRivals && member?.role !== 'candidate');
    return {
      x,
      y,
      half,
      title:
        hasRivals && (isNarrow || member?.role === 'follower') ? name : `${name}, ${roleLabel}`,
      slots: Array.from({ length: voterCount }, (_place, i) => ({
        x: x + i * step,
        state: i < votes.length ? 'taken' : i === votes.length && !isOver ? 'next' : 'free',
        name: votes[i] ?? '',
      })),
      enough:
        isWon || hasRivals ? { x: x + (needed - 0.5) * step, text: texts.figure.enough } : null,
    };
  });
}

/**
 * Shows the current state of the rules that the lesson switches, in a corner free of members and
 * clients.
 */
function layoutRuleLabels(
  { world, show, bounds, texts }: RingFigureInput,
  { isNarrow, center, radius }: RingGeometry,
): CountMark[] {
  // With disks, the first member's client takes the upper corner. The lower corner is narrow, so
  // the text uses two lines.
  const isLow = show.has('disks');
  const top = isLow ? center.y + radius / 2 + 20 : bounds.y + (isNarrow ? 22 : 30);
  return (['preVote', 'ownTermCommit', 'persistBeforeAnswer'] as const)
    .filter((rule) => show.has(rule))
    .flatMap((rule) => {
      const text = texts.figure.rule(rule, world.lamp?.rules[rule] === true);
      const lines = isLow ? text.replace(' ', '\n').split('\n') : [text];
      return lines.map((line, i) => ({ id: i === 0 ? rule : `${rule} ${i}`, text: line }));
    })
    .map((line, i) => ({
      ...line,
      x: bounds.x + bounds.width,
      y: top + 26 * i,
      anchor: 'end',
      tone: 'strong',
    }));
}

/**
 * Minimum distance to the first member, relative to the farthest one, so that messages have room to
 * travel.
 */
const MIN_DISTANCE_RATIO = 0.62;

/**
 * Moves a member toward the first one if the latency between them is lower than that of the other
 * links.
 */
function adjustForLatency(position: Point, first: Point, name: string, world: RaftWorld): Point {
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

/** Returns the label that an active layer gives a message, or null. */
function getLayerFlightLabel(
  { show, texts }: RingFigureInput,
  { type, label, term, reject }: FlightView,
) {
  const { figure } = texts;
  if (type === 'VoteResp' && reject) return figure.no;
  if (type === 'ReadIndex') return figure.newest;
  if (show.has('leases') && type === 'Request')
    return label.startsWith('put ')
      ? null
      : label.includes('grant')
        ? `${figure.lease}?`
        : figure.renew;
  if (show.has('preVote') && type === 'PreVote') return figure.preVoteRequest;
  if (type === 'AppResp' && (show.has('logs') || show.has('entries'))) return figure.saved;
  if (type === 'AppResp' && show.has('ownTerms')) return figure.term(term);
  return show.has('logs') && label.startsWith('commit=') ? figure.committed : null;
}
