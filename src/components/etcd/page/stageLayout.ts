import type { FigureProps } from '../../../ui/viewProps';
import type { FlightView, LinkView } from '../../network/types';
import type { ElectionView, MemberView } from '../types';
import { appearanceOf } from './memberWords';
import type { RaftTexts } from './raftTexts';
import {
  type CutLine,
  clip,
  distance,
  onRing,
  opposite,
  type Point,
  polygonPath,
} from './ringGeometry';
import { type Ground, type RingMarks, straightCut } from './ringLayout';
import { bodyOf, lookWord, type MemberMark, timerOf } from './ringMembers';
import { type BoxMark, LARGE, LOW, layoutBoxes } from './stageClients';
import { type DiskMark, diskOf } from './stageDisks';
import { type Carriage, type End, layoutCarried, layoutLanded } from './stageFlights';
import { valuesIn, withLoss } from './stageValues';
import { SEATS, seatsIn, type VotersMark, votersOf } from './stageVoters';
import { type RaftWorld, sideOf, votesAmong } from './world';

/**
 * The ring as a lesson's picture: larger, with the layers that the sentence needs, and with what only lessons tell in
 * so many words. Everything else is the ring of Explore.
 */

export interface StagedRing extends RingMarks {
  readonly stage: StageMarks;
}
/** What Explore's ring has no room for. */
export interface StageMarks {
  readonly boxes: readonly BoxMark[];
  readonly votes: readonly VotesMark[];
  readonly disks: readonly DiskMark[];
  readonly voters: VotersMark | null;
  /** Who is how many: `three of five`. */
  readonly counts: readonly CountMark[];
}
interface CountMark extends Point {
  readonly id: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly text: string;
  readonly tone: 'strong' | 'plain';
}
/** A place for each vote; those that are taken have the name of the voter. */
export interface VotesMark extends Point {
  /** Half the width of a vote. */
  readonly half: number;
  readonly title: string;
  readonly places: readonly {
    readonly x: number;
    readonly state: 'taken' | 'next' | 'free';
    readonly name: string;
  }[];
  /** Behind the vote that decided; null until then, for it would tell the answer. Rivals know it. */
  readonly enough: { readonly x: number; readonly text: string } | null;
}

export interface StageInput
  extends Pick<FigureProps, 'size' | 'room' | 'show' | 'landed' | 'asked' | 'still' | 'selection'> {
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: RaftTexts;
  /** On a projector values and answers are as large as names. */
  readonly isLarge?: boolean;
  readonly titles?: FigureProps['titles'];
  readonly ever?: FigureProps['ever'];
}

/** Where the ring stands all through a lesson. */
interface Plan {
  readonly centre: Point;
  readonly radius: number;
  /** Of a member. */
  readonly r: number;
  readonly isNarrow: boolean;
}

export function layoutStage(input: StageInput): StagedRing {
  const { world, now, size, room, show, landed, asked, texts, still, selection } = input;
  const plan = planOf(input);
  const { centre, radius, r, isNarrow } = plan;
  const n = world.members.length;
  const axes = { x: radius, y: radius };
  const seats = show.has('voters') && n <= SEATS ? seatsIn(room, isNarrow) : null;
  const placeOf = (name: string, i: number) =>
    show.has('distances')
      ? byDistance(onRing(centre, axes, i, n), onRing(centre, axes, 0, n), name, world)
      : onRing(centre, axes, i, n);
  const circles = world.members.map((member, i) => ({
    ...(seats?.[i] ?? { ...placeOf(member.name, i), r }),
    id: member.id,
  }));
  const gone = world.members.filter(({ membership }) => seats !== null && membership === 'none');
  const isShown = ({ id }: { readonly id: string }) =>
    show.has('removed') || gone.every((one) => one.id !== id);
  const bodies = circles.map((one) => ({ ...one, hasDisk: show.has('disks') }));
  const ground = groundOf(world, size, isNarrow ? room.height : size.height, centre, axes, bodies);
  const counts = [
    ...(show.has('majority') ? countsOf(world, circles, plan, texts) : []),
    ...rulesOf(input, plan),
  ];
  const clients = world.clients.filter(
    ({ id, isAside }) => !isAside && (!show.has('titled') || input.titles?.[id]),
  );
  const isPair = show.has('titled') && clients.length > 1;
  const boxes = show.has('clients')
    ? layoutBoxes(clients, now, {
        members: circles,
        counts,
        line: ground.line,
        room,
        isNarrow,
        isLarge: input.isLarge === true,
        // Two that talk to one member stand above each other at any width.
        isCrowded: room.width < WIDE ? world.clients.length > 2 : isPair,
        isPair,
        asked,
        texts,
        ...(seats !== null && { beside: seats[0] }),
      })
    : [];
  const ends = new Map<string, End>([...circles, ...boxes].map((end) => [end.id, end]));
  const carriage: Carriage = {
    endOf: (entity) => ends.get(entity) ?? null,
    line: ground.line,
    trail: 0.6 * radius,
    still,
    isNarrow,
    termOf: ({ term }) =>
      !show.has('terms') ? null : isNarrow ? String(term) : texts.stage.term(term),
    ok: texts.stage.ok,
    scale: input.isLarge ? LARGE : 1,
    adds: (flight) => saidIn(input, flight),
    // Commands and answers stand at the client.
    ...(seats !== null && { says: () => null }),
  };
  const valuesAt = valuesIn(
    input,
    show.has('logs') ? centre.y - radius / 2 : isNarrow && !show.has('disks') ? centre.y : Infinity,
  );
  const members = world.members.map((member, i) => {
    const at = circles[i] ?? { ...centre, r };
    return {
      ...memberMark(member, at, input, selection === member.id),
      values: valuesAt(member, at),
    };
  });
  return {
    ...size,
    ground,
    links: linksOf(world, ends, boxes, [...world.flights, ...landed]),
    members: members.filter(isShown),
    flights: [...layoutLanded(landed, carriage), ...layoutCarried(world.flights, carriage, now)],
    crowds: [],
    clients: [],
    stage: {
      boxes: show.has('entries') ? boxes.map((box) => withLoss(box, input)) : boxes,
      votes: show.has('votes') ? votesOf(world.election, plan, input) : [],
      disks: show.has('disks')
        ? world.members
            .map((member, i) =>
              diskOf(member, circles[i] ?? { ...centre, r }, now, texts.stage.disk),
            )
            .filter(isShown)
        : [],
      voters: seats === null ? null : votersOf(world.members, seats, show, texts),
      counts,
    },
  };
}

/** Letters keep their size on a small screen; the ring does not. */
function planOf({ size, room, world, show, ever }: StageInput): Plan {
  const hasClients = world.clients.length > 0;
  const n = world.members.length;
  // How far the outermost members stand from the centre, as shares of the radius.
  const places = world.members.map((_member, i) => onRing({ x: 0, y: 0 }, { x: 1, y: 1 }, i, n));
  const wide = Math.max(0, ...places.map(({ x }) => x));
  const low = Math.max(0, ...places.map(({ y }) => y));
  // A second entry stands above the first member's.
  const drop = ever?.has('empty') ? 22 : 0;
  if (size.width < PHONE) {
    const [radius, r] = [92, 26];
    // Votes stand under a lowest member.
    const top = n % 2 === 0 && !show.has('values') ? 16 : 32;
    const x = hasClients ? room.x + wide * radius + r : room.x + room.width / 2;
    return {
      // What members hold stands above them, where a lesson is about copies in two rows.
      centre: {
        x,
        y: room.y + (show.has('copies') ? 66 : hasClients ? 52 : top) + drop + r + radius,
      },
      radius,
      r,
      isNarrow: true,
    };
  }
  // Beside the ring stand clients; votes begin there and may reach out of the room.
  // Two who talk to one member need a longer way, which only a small ring can spare.
  const least = n <= 3 && ever?.has('titled') ? 180 : 120;
  const beside = !hasClients ? 56 : room.width < WIDE ? least : 98 + 112;
  const most = hasClients ? 208 : 240;
  // On a low stage who talks to the lower members finds its side of a cut only under them. Disks stand there, too.
  const under = show.has('disks') ? 56 : hasClients && n > 3 && room.height < LOW ? 36 : 0;
  const high = room.height * 0.8 - under;
  const sizeOf = (radius: number) => Math.min(hasClients ? 40 : 44, Math.max(34, radius * 0.19));
  const fits = (r: number) =>
    Math.min(most, (high - 2 * r) / (1 + low), (room.width - beside - 2 * r) / (2 * wide));
  const r = sizeOf(fits(sizeOf(most)));
  const radius = fits(r);
  return {
    centre: {
      x: room.x + room.width - beside - wide * radius - r,
      y: room.y + drop + (room.height - under) / 2 + (radius * (1 - low)) / 2,
    },
    radius,
    r,
    isNarrow: false,
  };
}

/** Beside a ring in less room a third client stands so close to members that words must be few. */
const WIDE = 600;

/** Below this width there is a column only. */
export const PHONE = 640;

function memberMark(
  member: MemberView,
  at: Point & { readonly r: number },
  { now, show, texts, isLarge }: StageInput,
  selected: boolean,
): Omit<MemberMark, 'values'> {
  // Entries are compared with the leader's term, which is as large as theirs. A disk takes its place.
  const hasTerm = show.has('entries') && !show.has('disks') && appearanceOf(member) === 'leader';
  return {
    ...bodyOf(member, at, at.r),
    look: lookIn(member, show),
    term:
      (hasTerm && !isLarge) ||
      (show.has('terms') && knowsLeader(member)) ||
      (show.has('ownTerms') && member.status === 'running')
        ? texts.stage.term(member.term)
        : show.has('leader') && appearanceOf(member) === 'leader'
          ? texts.role.leader
          : '',
    ...(show.has('timers') ? timerOf(member, at, now, at.r) : { timer: '', tick: null }),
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
              text: texts.stage.learner,
              tone: 'strong',
            },
          ]
        : hasTerm && isLarge
          ? [
              {
                x: at.x,
                y: at.y + at.r + 26,
                anchor: 'middle',
                text: texts.stage.term(member.term),
                tone: 'strong',
              },
            ]
          : [],
    label: texts.memberName(
      member.name,
      lookWord(appearanceOf(member), texts),
      member.term,
      member.last,
      member.commit,
    ),
    selected,
    differs: false,
  };
}

/** Who only asks whether an election would help looks like all others, unless the lesson is about votes. */
function lookIn(member: MemberView, show: ReadonlySet<string>): MemberMark['look'] {
  const look = appearanceOf(member);
  // A learner is told by its word and its place; one that has yet to start is dashed, not crossed out.
  if (show.has('voters') && member.membership === 'learner' && look !== 'paused')
    return look === 'learner' ? 'follower' : member.isEmpty ? 'precandidate' : look;
  return look === 'precandidate' && !show.has('votes') && !show.has('preVote') ? 'follower' : look;
}

/** The number of an election counts for whoever has heard from its winner. */
function knowsLeader({ lead, status }: MemberView): boolean {
  return lead !== null && status === 'running';
}

/** Thin lines only where something travels, or where a broken network still lets somebody through. */
function linksOf(
  world: RaftWorld,
  ends: ReadonlyMap<string, End>,
  boxes: readonly BoxMark[],
  travelling: readonly FlightView[],
): RingMarks['links'] {
  const pairs = new Map<string, readonly [string, string]>();
  const join = (a: string, b: string) => {
    const pair = a < b ? ([a, b] as const) : ([b, a] as const);
    pairs.set(pair.join(' '), pair);
  };
  for (const { from, to } of travelling) join(from, to);
  for (const { id, member } of boxes) join(id, member);
  const running = world.members.filter(({ status }) => status === 'running');
  for (const one of running)
    for (const other of running) {
      const side = sideOf(world, one.name);
      if (one !== other && side?.members.includes(other.name)) join(one.id, other.id);
    }
  const isApart = (a: string, b: string) => {
    const side = sideOf(world, a.slice(a.indexOf('/') + 1));
    return side !== null && b.startsWith('etcd/') && !side.members.includes(b.slice(5));
  };
  return [...pairs].flatMap(([id, [a, b]]) => {
    const [from, to] = [ends.get(a), ends.get(b)];
    if (from === undefined || to === undefined || isApart(a, b)) return [];
    return [{ id, x1: from.x, y1: from.y, x2: to.x, y2: to.y, cut: false, oneWay: null }];
  });
}

/** Half the width of the band that a cut leaves. */
const HALF_GAP = 12;

type Disc = Point & { readonly r: number; readonly hasDisk?: boolean };

/** In a small ring the band gives way to members and, if it can, to their values and disks: it moves and narrows. */
function bandOf(line: CutLine, members: readonly Disc[]): { line: CutLine; half: number } {
  const clear = 4;
  const free = (side: CutLine, marksOf: (member: Disc) => Disc[]) =>
    Math.min(
      ...members
        .filter((one) => distance(side, one) > 0)
        .flatMap(marksOf)
        .map((one) => distance(side, one) - one.r - clear),
    );
  const withDisk = (one: Disc) =>
    one.hasDisk ? [one, { x: one.x, y: one.y + 2.3 * one.r, r: 0.7 * one.r }] : [one];
  const withValue = (one: Disc) => [...withDisk(one), { x: one.x, y: one.y - one.r - 20, r: 18 }];
  for (const marksOf of [withValue, withDisk, (one: Disc) => [one]]) {
    const [ahead, behind] = [free(line, marksOf), free(opposite(line), marksOf)];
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

/** The ground reaches to the edges of the stage; a cut is a band of paper with the scissors at its beginning. */
function groundOf(
  world: RaftWorld,
  size: FigureProps['size'],
  /** Under this height a phone has its words: the scissors keep above. */
  height: number,
  centre: Point,
  axes: { readonly x: number; readonly y: number },
  members: readonly Disc[],
): Ground {
  const frame = [
    { x: 0, y: 0 },
    { x: size.width, y: 0 },
    { x: size.width, y: size.height },
    { x: 0, y: size.height },
  ];
  const [first, second, more] = world.network?.sides ?? [];
  const line =
    first !== undefined && second !== undefined && more === undefined
      ? straightCut(world, first.members, centre, axes)
      : null;
  if (line === null)
    return {
      pieces: [{ id: 'whole', path: polygonPath(frame), hatched: false }],
      letters: [],
      scissors: null,
      line,
    };
  const band = bandOf(line, members);
  return {
    pieces: [band.line, opposite(band.line)].map((half, i) => ({
      id: `half ${i}`,
      path: polygonPath(clip(frame, half, band.half)),
      hatched: false,
    })),
    letters: [],
    scissors: scissorsAt(band.line, { ...size, height }),
    line: band.line,
  };
}

/** Where the band enters the stage, pointing along it. */
function scissorsAt(line: CutLine, { width, height }: FigureProps['size']): Ground['scissors'] {
  const along = { x: -line.normal.y, y: line.normal.x };
  const forward = along.x + along.y / 4 >= 0 ? 1 : -1;
  const [ux, uy] = [along.x * forward, along.y * forward];
  const inside = ({ x, y }: Point) => x > 24 && y > 24 && x < width - 24 && y < height - 24;
  let at = line.point;
  for (let i = 0; i < 500 && inside(at); i += 1) at = { x: at.x - ux * 4, y: at.y - uy * 4 };
  return { ...at, angle: (Math.atan2(uy, ux) * 180) / Math.PI };
}

function countsOf(
  world: RaftWorld,
  circles: readonly (Point & { readonly id: string; readonly r: number })[],
  { centre, isNarrow }: Plan,
  texts: RaftTexts,
): CountMark[] {
  const all = world.members.filter(({ membership }) => membership === 'voter').length;
  const sides = world.network?.sides ?? [];
  if (sides.length < 2) {
    const needed = Math.floor(all / 2) + 1;
    const at = { x: centre.x, anchor: 'middle' } as const;
    return [
      { id: 'needed', ...at, y: centre.y, text: texts.stage.of(needed, all), tone: 'strong' },
      { id: 'majority', ...at, y: centre.y + 26, text: texts.stage.majority, tone: 'plain' },
    ];
  }
  return sides.map(({ letter, members }): CountMark => {
    const own = circles.filter(({ id }) => members.includes(id.slice(5)));
    const text = texts.stage.of(votesAmong(world.members, members), all);
    const lowest = Math.max(...own.map(({ y }) => y));
    const base = own.filter(({ y }) => y > lowest - 4);
    const r = own[0]?.r ?? 0;
    // Under a side that stands at the bottom, else to the right of it.
    if (lowest > centre.y)
      return {
        id: letter,
        // On a phone a client may stand to the right of it.
        x: isNarrow
          ? Math.min(...base.map(({ x }) => x)) - r
          : base.reduce((sum, { x }) => sum + x, 0) / base.length,
        y: lowest + r + 30,
        anchor: isNarrow ? 'start' : 'middle',
        text,
        tone: 'plain',
      };
    const outer = own.reduce((most, one) => (one.x > most.x ? one : most));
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

/** Right of the ring, or under it where there is no room; so high that the options fit below. Rivals stand in a line. */
function votesOf(
  election: ElectionView | null,
  { centre, radius, r, isNarrow }: Plan,
  { room, texts, world, show }: StageInput,
): VotesMark[] {
  if (election === null) return [];
  const { places, needed } = election;
  const hasRivals = show.has('rivals');
  const rows = election.candidates.slice(hasRivals ? -2 : -1);
  const half = isNarrow ? 14 : hasRivals ? 18 : 20;
  const step = (isNarrow ? 44 : 56) - (hasRivals ? 8 : 0);
  const apart = (places + 1) * step;
  const right = Math.max(
    ...world.members.map((_one, i) => onRing(centre, { x: radius, y: radius }, i, places).x),
  );
  const whole = (rows.length - 1) * apart + (places - 1) * step;
  const left = isNarrow ? centre.x - whole / 2 : right + r + 44 + half;
  const y = isNarrow
    ? centre.y + radius + r + (world.members.length % 2 === 0 ? 48 : 32)
    : Math.min(centre.y - radius * 0.31, room.y + room.height - 384);
  return rows.map(({ name, votes, isWon }, row) => {
    const x = left + row * apart;
    const member = world.members.find((one) => one.name === name);
    const word = texts.role[member?.role === 'leader' ? 'leader' : 'candidate'];
    const isOver = isWon || (hasRivals && member?.role !== 'candidate');
    return {
      x,
      y,
      half,
      title: hasRivals && (isNarrow || member?.role === 'follower') ? name : `${name}, ${word}`,
      places: Array.from({ length: places }, (_place, i) => ({
        x: x + i * step,
        state: i < votes.length ? 'taken' : i === votes.length && !isOver ? 'next' : 'free',
        name: votes[i] ?? '',
      })),
      enough:
        isWon || hasRivals ? { x: x + (needed - 0.5) * step, text: texts.stage.enough } : null,
    };
  });
}

/** The rules that the lesson switches, as they stand now: in a corner that members and clients leave free. */
function rulesOf(
  { world, show, room, texts }: StageInput,
  { isNarrow, centre, radius }: Plan,
): CountMark[] {
  // With disks the first member's client stands in the upper corner. The lower one is narrow: two lines.
  const isLow = show.has('disks');
  const top = isLow ? centre.y + radius / 2 + 20 : room.y + (isNarrow ? 22 : 30);
  return (['preVote', 'ownTermCommit', 'persistBeforeAnswer'] as const)
    .filter((rule) => show.has(rule))
    .flatMap((rule) => {
      const text = texts.stage.rule(rule, world.lamp?.rules[rule] === true);
      const lines = isLow ? text.replace(' ', '\n').split('\n') : [text];
      return lines.map((line, i) => ({ id: i === 0 ? rule : `${rule} ${i}`, text: line }));
    })
    .map((line, i) => ({
      ...line,
      x: room.x + room.width,
      y: top + 26 * i,
      anchor: 'end',
      tone: 'strong',
    }));
}

/** Nearer to the first member than the farthest nobody is drawn: a message needs a way. */
const NEAREST = 0.62;

/** A member's place, drawn towards the first one's if messages between the two are quicker than others. */
function byDistance(place: Point, first: Point, name: string, world: RaftWorld): Point {
  const links = world.network?.links.filter(({ from }) => from === world.members[0]?.name) ?? [];
  const least = ({ latency }: LinkView) =>
    'min' in latency ? latency.min : 'value' in latency ? latency.value : 0;
  const own = links.find(({ to }) => to === name);
  const share =
    own === undefined ? 1 : Math.max(NEAREST, least(own) / Math.max(1, ...links.map(least)));
  return { x: first.x + (place.x - first.x) * share, y: first.y + (place.y - first.y) * share };
}

/** What messages say where a layer makes that matter. */
function saidIn({ show, texts }: StageInput, { type, label, term, reject }: FlightView) {
  const { stage } = texts;
  if (type === 'VoteResp' && reject) return stage.no;
  if (type === 'ReadIndex') return stage.newest;
  if (show.has('leases') && type === 'Request')
    return label.startsWith('put ')
      ? null
      : label.includes('grant')
        ? `${stage.lease}?`
        : stage.renew;
  if (show.has('preVote') && type === 'PreVote') return stage.could;
  if (type === 'AppResp' && (show.has('logs') || show.has('entries'))) return stage.saved;
  if (type === 'AppResp' && show.has('ownTerms')) return stage.term(term);
  return show.has('logs') && label.startsWith('commit=') ? stage.committed : null;
}
