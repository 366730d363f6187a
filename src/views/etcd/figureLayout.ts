/**
 * Layout of the ring as a lesson figure. It is the Explore page's ring, but larger, limited to the
 * layers that the step needs, and with more explanatory text. `stage` holds the lesson-only marks.
 */

import type { MemberView } from '../../sim/etcd/viewTypes';
import type { FlightView } from '../../sim/network/types';
import { type ClientBoxMark, LARGE_TEXT_SCALE, layoutClientBoxes } from './figureClients';
import {
  type CountMark,
  layoutMajorityCounts,
  layoutRuleLabels,
  layoutVotes,
  type VotesMark,
} from './figureCounts';
import { type DiskMark, layoutDisk } from './figureDisks';
import {
  type FlightOptions,
  layoutArrivedFlights,
  layoutFigureFlights,
  type RouteEnd,
} from './figureFlights';
import {
  adjustForLatency,
  computeGeometry,
  type RingFigureInput,
  WIDE_FIGURE_WIDTH,
} from './figureGeometry';
import { layoutFigureBackground } from './figurePartition';
import { createValueLayout, markLostWrite } from './figureValues';
import { layoutSeats, layoutVoters, SEAT_COUNT, type VotersMark } from './figureVoters';
import { getMemberAppearance } from './memberDescription';
import { findPartitionSide, type RaftWorld } from './raftWorld';
import { getRingPosition, type Point } from './ringGeometry';
import type { RingMarks } from './ringLayout';
import {
  getAppearanceLabel,
  layoutElectionTimer,
  layoutMemberBody,
  type MemberMark,
} from './ringMembers';

export interface RingFigureMarks extends RingMarks {
  readonly lessonMarks: LessonMarks;
}
/** Marks that only lesson figures have. */
export interface LessonMarks {
  readonly clientBoxes: readonly ClientBoxMark[];
  readonly votes: readonly VotesMark[];
  readonly disks: readonly DiskMark[];
  readonly voters: VotersMark | null;
  /** Member counts, such as `three of five`. */
  readonly counts: readonly CountMark[];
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
  const background = layoutFigureBackground(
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
        partitionLine: background.partitionLine,
        bounds,
        isNarrow,
        isLarge: input.isLarge === true,
        // Two clients of one member are stacked at any width.
        isCrowded: bounds.width < WIDE_FIGURE_WIDTH ? world.clients.length > 2 : isPair,
        sharesMember: isPair,
        questionAnchor,
        texts,
        ...(seats !== null && { operatorAnchor: seats[0] }),
      })
    : [];
  const ends = new Map<string, RouteEnd>([...circles, ...boxes].map((end) => [end.id, end]));
  const flightOptions: FlightOptions = {
    getEnd: (entity) => ends.get(entity) ?? null,
    partitionLine: background.partitionLine,
    trailLength: 0.6 * radius,
    reducedMotion,
    isNarrow,
    getTermLabel: ({ term }) =>
      !show.has('terms') ? null : isNarrow ? String(term) : texts.figure.term(term),
    okLabel: texts.figure.ok,
    scale: input.isLarge ? LARGE_TEXT_SCALE : 1,
    getOverrideLabel: (flight) => getLayerFlightLabel(input, flight),
    // Commands and responses are shown at the client instead.
    ...(seats !== null && { getLabel: () => null }),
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
    background,
    links: layoutLinks(world, ends, boxes, [...world.inFlightMessages, ...arrivedMessages]),
    members: members.filter(isShown),
    inFlightMessages: [
      ...layoutArrivedFlights(arrivedMessages, flightOptions),
      ...layoutFigureFlights(world.inFlightMessages, flightOptions, now),
    ],
    messageGroups: [],
    clients: [],
    lessonMarks: {
      clientBoxes: show.has('entries') ? boxes.map((box) => markLostWrite(box, input)) : boxes,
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
    appearance: getFigureAppearance(member, show),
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
      : { electionTimerArc: '', timeoutTick: null }),
    quorumCheckArc: '',
    ballots: [],
    cells: [],
    labels:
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
function getFigureAppearance(
  member: MemberView,
  show: ReadonlySet<string>,
): MemberMark['appearance'] {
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
  const isPartitioned = (a: string, b: string) => {
    const side = findPartitionSide(world, a.slice(a.indexOf('/') + 1));
    return side !== null && b.startsWith('etcd/') && !side.members.includes(b.slice(5));
  };
  return [...pairs].flatMap(([id, [a, b]]) => {
    const [from, to] = [ends.get(a), ends.get(b)];
    if (from === undefined || to === undefined || isPartitioned(a, b)) return [];
    return [{ id, x1: from.x, y1: from.y, x2: to.x, y2: to.y, cut: false, oneWay: null }];
  });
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
