import type { FigureProps } from '../../../ui/viewProps';
import type { FlightView } from '../../network/types';
import type { RevisionsView, WatchView } from '../browse';
import { type AxisMarks, type LaneMark, markOf, type Plate, wrapped } from './axisLayout';
import { alike } from './copies';
import type { FlightMark } from './flights';
import type { Point } from './ringGeometry';
import type { RingMarks } from './ringLayout';
import { bodyOf, type MemberMark } from './ringMembers';
import { type BoxMark, nameWidth } from './stageClients';
import { type Carriage, type End, layoutCarried } from './stageFlights';
import type { StagedRing } from './stageLayout';
import type { EtcdTexts } from './storeTexts';
import type { RaftWorld } from './world';

/**
 * The axis of revisions as a lesson's picture: values stand on their numbers, members hang on the store that each of
 * them has, and what a client has heard stands right under what there was to hear. So a gap can be seen.
 */

export interface RevisionMarks {
  readonly width: number;
  readonly height: number;
  readonly axis: AxisMarks;
  /** Members and clients as the ring has them, and the messages between them. */
  readonly ring: StagedRing;
  readonly store: Point & { readonly width: number; readonly height: number } & {
    readonly name: string;
    readonly nameX: number;
    readonly nameY: number;
    /** What the first revision is: nothing has been written yet. */
    readonly empty: Point & { readonly text: string };
  };
}

interface RevisionInput
  extends Pick<FigureProps, 'size' | 'room' | 'show' | 'still' | 'selection'> {
  readonly view: RevisionsView;
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: EtcdTexts;
}

/** Where things stand all through a lesson. */
interface Plan {
  readonly isNarrow: boolean;
  readonly left: number;
  /** Between two revisions. */
  readonly step: number;
  readonly top: number;
  readonly numbersY: number;
  readonly platesY: number;
  readonly bottom: number;
  /** Radius of a member. */
  readonly r: number;
  readonly plate: number;
  readonly laneY: (index: number) => number;
  readonly boxY: (index: number) => number;
}

/** So many revisions have places of one width; with more they move together. */
const PLACES = 7;
/** Left of the axis stand the names of whoever has a row. */
const NAMES = 150;
const MONO = 8.45;

function planOf({ size, room, view }: RevisionInput): Plan {
  const isNarrow = size.width < 480;
  const names = isNarrow ? 0 : NAMES;
  const base = {
    isNarrow,
    left: room.x + names,
    step: (room.width - names) / Math.max(PLACES, view.newest),
  };
  if (isNarrow) {
    const top = room.y + 10;
    return {
      ...base,
      top,
      numbersY: top + 22,
      platesY: top + 44,
      bottom: top + 86,
      r: 22,
      plate: 24,
      boxY: (index) => top + 140 + index * 76,
      laneY: (index) => top + 170 + index * 76,
    };
  }
  // A taller stage has more air above, and longer ways.
  const top = room.y + Math.max(16, room.height * 0.2 - 70);
  const bottom = top + 132;
  const lane = (index: number) => bottom + (room.height - bottom) * (0.45 + 0.34 * index);
  return {
    ...base,
    top,
    numbersY: top + 34,
    platesY: top + 66,
    bottom,
    r: 32,
    plate: 32,
    boxY: lane,
    laneY: lane,
  };
}

export function layoutRevisions(input: RevisionInput): RevisionMarks {
  const { view, world, size, room, show, selection, texts } = input;
  const plan = planOf(input);
  const x = (revision: number) => plan.left + (revision - 0.5) * plan.step;
  const members = show.has('members')
    ? world.members.map((member, i) => {
        // Between two numbers, so that the way down to a client is free.
        const at = { x: plan.left + 2 * (i + 1) * plan.step, y: plan.bottom };
        return memberMark(member, at, plan.r, selection === member.id);
      })
    : [];
  const rows = show.has('watches') ? rowsOf(view, world.clients) : [];
  return {
    ...size,
    axis: {
      ...size,
      ...writtenOf(view, plan, x, texts),
      over: { y: plan.top + 1, height: plan.bottom - plan.top - 2 },
      beyond: null,
      strokes: null,
      here: null,
      lanes: rows.map((row, i) => laneOf(row, i, plan, x, input)),
    },
    ring: {
      ...size,
      ground: { pieces: [groundOf(size)], letters: [], scissors: null, line: null },
      links: linksOf(rows, members, plan),
      members,
      flights: flightsOf(input, { plan, x, rows, members }),
      crowds: [],
      clients: [],
      stage: {
        boxes: rows.map((row, i) => boxOf(row, i, plan, input)),
        votes: [],
        disks: [],
        voters: null,
        counts: [],
      },
    },
    store: {
      x: room.x,
      y: plan.top,
      width: room.width,
      height: plan.bottom - plan.top,
      name: texts.title,
      empty: { x: x(1), y: plan.platesY + 5, text: texts.stage.empty },
      nameX: room.x + (plan.isNarrow ? 10 : 24),
      nameY: plan.isNarrow ? plan.bottom - 10 : plan.platesY + 7,
    },
  };
}

function groundOf({ width, height }: RevisionInput['size']) {
  return { id: 'whole', path: `M0 0H${width}V${height}H0Z`, hatched: false };
}

/** The row itself; where it was compacted, numbers have lost their values. */
function writtenOf(
  { writes, newest, store: { compacted } }: RevisionsView,
  plan: Plan,
  x: (revision: number) => number,
  texts: EtcdTexts,
): Pick<AxisMarks, 'past' | 'numbers' | 'writes'> {
  const end = x(compacted) - plan.step / 2;
  return {
    past:
      compacted === 0
        ? null
        : { x: plan.left, width: end - plan.left, textX: 0, anchor: 'start', words: '' },
    numbers: Array.from({ length: newest }, (_one, i) => ({
      x: x(i + 1),
      y: plan.numbersY,
      text: String(i + 1),
    })),
    writes: writes.map((write) => ({
      ...markOf(write, 0, x, texts),
      y: plan.platesY,
      plate: plateOf(0, write.value, plan),
    })),
  };
}

/** What a client has heard or read so far, and the newest of its watches. */
interface Row {
  readonly client: string;
  readonly newest: WatchView;
  readonly heard: ReadonlyMap<number, string>;
  /** Of the last that was canceled, as long as nothing has been heard since. */
  readonly error: string;
}

function rowsOf({ watches, writes }: RevisionsView, clients: RaftWorld['clients']): readonly Row[] {
  const rows = new Map<string, Row>();
  for (const watch of watches) {
    const before = rows.get(watch.client);
    rows.set(watch.client, {
      client: watch.client,
      newest: watch,
      heard: new Map([
        ...(before?.heard ?? readBy(watch.client, clients, writes)),
        ...watch.heard.map((revision, i) => [revision, watch.values[i] ?? ''] as const),
      ]),
      error: watch.error !== '' || watch.delivered > 0 ? watch.error : (before?.error ?? ''),
    });
  }
  return [...rows.values()];
}

/** Values that a client has asked for, on the numbers that they have. */
function readBy(
  client: string,
  clients: RaftWorld['clients'],
  writes: RevisionsView['writes'],
): readonly (readonly [number, string])[] {
  const operations = clients.find(({ id }) => id === client)?.operations ?? [];
  return operations.flatMap(({ label, outcome, text }) => {
    const value = text.slice(text.lastIndexOf('\n') + 1);
    const write = writes.findLast((one) => one.value === value);
    return outcome === 'ok' && label.startsWith('get ') && write !== undefined
      ? [[write.revision, value] as const]
      : [];
  });
}

function plateOf(x: number, text: string, { step, plate, isNarrow }: Plan): Plate {
  const width = Math.max(plate, text.length * MONO + (isNarrow ? 6 : 24));
  return { x, text, width: Math.min(width, step - 2), height: plate };
}

function memberMark(
  member: RaftWorld['members'][number],
  at: Point,
  r: number,
  selected: boolean,
): MemberMark {
  const body = bodyOf(member, at, r);
  return alike({
    ...body,
    term: '',
    timer: '',
    tick: null,
    check: '',
    ballots: [],
    cells: [],
    values: [],
    words: [],
    label: member.name,
    selected,
    differs: false,
  });
}

function nameOf(client: string, { clients }: RaftWorld): string {
  return clients.find(({ id }) => id === client)?.name ?? '';
}

function laneOf(
  { client, newest, heard, error }: Row,
  index: number,
  plan: Plan,
  x: (revision: number) => number,
  { world, room, texts }: RevisionInput,
): LaneMark {
  const y = plan.laneY(index);
  const plates = [...heard].map(([revision, value]) => plateOf(x(revision), value, plan));
  const errorX = plan.isNarrow ? room.x : plan.left + 24;
  const right = room.x + room.width;
  return {
    id: `watch/${newest.id}`,
    top: y - plan.plate,
    bottom: y + plan.plate,
    textY: y,
    y,
    title: '',
    words: '',
    wordsX: 0,
    progress: '',
    width: right,
    bar: { x1: room.x, x2: right },
    told: null,
    start: null,
    dots: [],
    plates,
    cross: null,
    error: wrapped(error, Math.floor((right - errorX) / MONO)),
    errorX,
    errorY: y + plan.plate / 2 + 22,
    lineHeight: 20,
    isOpen: newest.state === 'open' && newest.isServed,
    selected: false,
    label: texts.watch(nameOf(client, world), newest.words, newest.member),
  };
}

function boxOf(
  { client }: Row,
  index: number,
  plan: Plan,
  { world, room, show, texts }: RevisionInput,
): BoxMark {
  const own = nameOf(client, world);
  // In Kubernetes one client watches for all others.
  const name = show.has('apiserver') && index === 0 ? texts.stage.apiServer : own;
  const width = Math.max(plan.isNarrow ? 72 : 104, nameWidth(name) + 24);
  return {
    id: client,
    name,
    x: room.x + width / 2,
    y: plan.boxY(index),
    width,
    height: plan.isNarrow ? 28 : 48,
    member: '',
    words: [],
    outcome: 'ok',
  };
}

/** From the member that a client listens to, down to what it hears. */
function linksOf(
  rows: readonly Row[],
  members: readonly MemberMark[],
  plan: Plan,
): RingMarks['links'] {
  return rows.flatMap(({ client, newest }, i) => {
    const member = members.find(({ name }) => name === newest.member);
    if (member === undefined || !newest.isServed) return [];
    const { x, y, r } = member;
    return [{ id: client, x1: x, y1: y + r, x2: x, y2: plan.laneY(i), cut: false, oneWay: null }];
  });
}

interface Places {
  readonly plan: Plan;
  readonly x: (revision: number) => number;
  readonly rows: readonly Row[];
  readonly members: readonly MemberMark[];
}

/**
 * What is written comes from outside and goes to the next free number; what a client hears goes to its number under
 * it; and a client asks from the first number that it has not heard.
 */
function flightsOf(
  { world, view, size, now, still, texts }: RevisionInput,
  { plan, x, rows, members }: Places,
): readonly FlightMark[] {
  const place = (revision: number, y: number): End => ({ x: x(revision), y, r: 0 });
  const ends = new Map<string, readonly [End, End, string]>();
  const moving: FlightView[] = [];
  for (const flight of world.flights) {
    const { from, to, label, type } = flight;
    const client = type === 'Request' ? from : to;
    const row = rows.findIndex((one) => one.client === client);
    const member = members.find(({ id }) => id === (type === 'Request' ? to : from));
    let way: readonly [End, End, string] | null = null;
    if (type === 'Request' && label.startsWith('put ')) {
      const next = place(view.newest + 1, plan.platesY);
      const text = label.slice(label.lastIndexOf(' ') + 1);
      way = [{ ...next, x: size.width + 40 }, next, text];
    } else if (row >= 0 && member !== undefined) {
      const since = Number(/--rev=(\d+)/.exec(label)?.[1] ?? view.newest);
      const value = label.slice(label.indexOf('=') + 1);
      const told = view.writes.findLast((write) => write.value === value)?.revision;
      const at = place(type === 'Request' ? since : (told ?? since), plan.laneY(row));
      way =
        type === 'Request'
          ? [at, member, label.includes('--rev') ? texts.stage.from(since) : texts.stage.everything]
          : [member, at, flight.reject ? texts.stage.error : value];
    }
    if (way === null) continue;
    ends.set(flight.id, way);
    moving.push({ ...flight, from: `${flight.id} from`, to: `${flight.id} to` });
  }
  const carriage: Carriage = {
    endOf(name) {
      const [id = '', end] = name.split(' ');
      return ends.get(id)?.[end === 'from' ? 0 : 1] ?? null;
    },
    line: null,
    trail: 120,
    still,
    isNarrow: plan.isNarrow,
    termOf: () => null,
    ok: '',
    says: ({ id }) => ends.get(id)?.[2] ?? null,
    writtenAt({ from, type }) {
      const [id = ''] = from.split(' ');
      const [start, end] = ends.get(id) ?? [];
      const low = Math.max(start?.y ?? 0, end?.y ?? 0);
      const row = rows.findIndex((_row, i) => plan.laneY(i) === low);
      if (row < 1) return 0.5;
      // Between its row and the one above, whose values it would cover.
      const share = (low - plan.laneY(row - 1)) / 2 / (low - plan.bottom - plan.r);
      return type === 'Request' ? share : 1 - share;
    },
  };
  return layoutCarried(moving, carriage, now);
}
