/**
 * Layout of the revision axis as a lesson figure. Values sit at their revision numbers, members are
 * attached to the store, and each client's received values are aligned below the written ones, so
 * that a gap is visible.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { RevisionsView, WatchView } from '../../sim/etcd/storeViews';
import type { FlightView } from '../../sim/network/types';
import {
  type AxisMarks,
  layoutWriteMark,
  type ValuePlate,
  type WatchLaneMark,
  wrapWords,
} from './axisLayout';
import { hideRole } from './copiesLayout';
import { type ClientBoxMark, estimateNameWidth } from './figureClients';
import { type FlightOptions, layoutFigureFlights, type RouteEnd } from './figureFlights';
import type { RingFigureMarks } from './figureLayout';
import type { FlightMark } from './flightLayout';
import type { RaftWorld } from './raftWorld';
import type { Point } from './ringGeometry';
import type { RingMarks } from './ringLayout';
import { layoutMemberBody, type MemberMark } from './ringMembers';
import type { StoreTexts } from './storeTexts';

export interface RevisionMarks {
  readonly width: number;
  readonly height: number;
  readonly axis: AxisMarks;
  /** Members and clients in the ring's format, and the messages between them. */
  readonly ring: RingFigureMarks;
  readonly store: Point & { readonly width: number; readonly height: number } & {
    readonly name: string;
    readonly nameX: number;
    readonly nameY: number;
    /** Label of revision 1, at which nothing has been written. */
    readonly empty: Point & { readonly text: string };
  };
}

interface RevisionInput
  extends Pick<FigureProps, 'size' | 'bounds' | 'show' | 'reducedMotion' | 'selection'> {
  readonly view: RevisionsView;
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: StoreTexts;
}

/** Positions that stay fixed throughout a lesson. */
interface FigureGeometry {
  readonly isNarrow: boolean;
  readonly left: number;
  /** Distance between two revisions. */
  readonly revisionSpacing: number;
  readonly top: number;
  readonly numbersY: number;
  readonly valueLabelsY: number;
  readonly bottom: number;
  /** Radius of a member. */
  readonly r: number;
  readonly valueLabelHeight: number;
  readonly laneY: (index: number) => number;
  readonly boxY: (index: number) => number;
}

/** Up to this many revisions have slots of a fixed width. With more, the slots shrink. */
const MIN_REVISION_SLOTS = 7;
/** Width of the column of row names to the left of the axis. */
const NAME_COLUMN_WIDTH = 150;
const MONO_CHAR_WIDTH = 8.45;

function computeGeometry({ size, bounds, view }: RevisionInput): FigureGeometry {
  const isNarrow = size.width < 480;
  const nameColumnWidth = isNarrow ? 0 : NAME_COLUMN_WIDTH;
  const base = {
    isNarrow,
    left: bounds.x + nameColumnWidth,
    revisionSpacing: (bounds.width - nameColumnWidth) / Math.max(MIN_REVISION_SLOTS, view.newest),
  };
  if (isNarrow) {
    const top = bounds.y + 10;
    return {
      ...base,
      top,
      numbersY: top + 22,
      valueLabelsY: top + 44,
      bottom: top + 86,
      r: 22,
      valueLabelHeight: 24,
      boxY: (index) => top + 140 + index * 76,
      laneY: (index) => top + 170 + index * 76,
    };
  }
  // A taller figure gets more space above, and longer routes.
  const top = bounds.y + Math.max(16, bounds.height * 0.2 - 70);
  const bottom = top + 132;
  const lane = (index: number) => bottom + (bounds.height - bottom) * (0.45 + 0.34 * index);
  return {
    ...base,
    top,
    numbersY: top + 34,
    valueLabelsY: top + 66,
    bottom,
    r: 32,
    valueLabelHeight: 32,
    boxY: lane,
    laneY: lane,
  };
}

export function layoutRevisions(input: RevisionInput): RevisionMarks {
  const { view, world, size, bounds, show, selection, texts } = input;
  const geometry = computeGeometry(input);
  const x = (revision: number) => geometry.left + (revision - 0.5) * geometry.revisionSpacing;
  const members = show.has('members')
    ? world.members.map((member, i) => {
        // Between two revision numbers, so that the route down to a client is clear.
        const at = {
          x: geometry.left + 2 * (i + 1) * geometry.revisionSpacing,
          y: geometry.bottom,
        };
        return layoutPlainMember(member, at, geometry.r, selection === member.id);
      })
    : [];
  const rows = show.has('watches') ? buildClientRows(view, world.clients) : [];
  return {
    ...size,
    axis: {
      ...size,
      ...layoutWrites(view, geometry, x, texts),
      rangeBand: { y: geometry.top + 1, height: geometry.bottom - geometry.top - 2 },
      futureRange: null,
      strokes: null,
      shownX: null,
      lanes: rows.map((row, i) => layoutClientLane(row, i, geometry, x, input)),
    },
    ring: {
      ...size,
      background: {
        pieces: [createBackground(size)],
        sideLabels: [],
        scissors: null,
        partitionLine: null,
      },
      links: layoutWatchLinks(rows, members, geometry),
      members,
      inFlightMessages: layoutRevisionFlights(input, { geometry, x, rows, members }),
      messageGroups: [],
      clients: [],
      lessonMarks: {
        clientBoxes: rows.map((row, i) => layoutClientBox(row, i, geometry, input)),
        votes: [],
        disks: [],
        voters: null,
        counts: [],
      },
    },
    store: {
      x: bounds.x,
      y: geometry.top,
      width: bounds.width,
      height: geometry.bottom - geometry.top,
      name: texts.title,
      empty: { x: x(1), y: geometry.valueLabelsY + 5, text: texts.figure.empty },
      nameX: bounds.x + (geometry.isNarrow ? 10 : 24),
      nameY: geometry.isNarrow ? geometry.bottom - 10 : geometry.valueLabelsY + 7,
    },
  };
}

function createBackground({ width, height }: RevisionInput['size']) {
  return { id: 'whole', path: `M0 0H${width}V${height}H0Z`, isHatched: false };
}

/**
 * Lays out the row of written values. Compacted revisions keep their numbers but lose their values.
 */
function layoutWrites(
  { writes, newest, store: { compacted } }: RevisionsView,
  geometry: FigureGeometry,
  x: (revision: number) => number,
  texts: StoreTexts,
): Pick<AxisMarks, 'compactedRange' | 'numbers' | 'writes'> {
  const end = x(compacted) - geometry.revisionSpacing / 2;
  return {
    compactedRange:
      compacted === 0
        ? null
        : { x: geometry.left, width: end - geometry.left, textX: 0, anchor: 'start', label: '' },
    numbers: Array.from({ length: newest }, (_unused, i) => ({
      x: x(i + 1),
      y: geometry.numbersY,
      text: String(i + 1),
    })),
    writes: writes.map((write) => ({
      ...layoutWriteMark(write, 0, x, texts),
      y: geometry.valueLabelsY,
      valueLabel: layoutPlate(0, write.value, geometry),
    })),
  };
}

/** The values that a client has received or read so far, and its latest watch. */
interface ClientRow {
  readonly client: string;
  readonly latestWatch: WatchView;
  readonly received: ReadonlyMap<number, string>;
  /** Error of the last canceled watch, until the client receives something again. */
  readonly error: string;
}

function buildClientRows(
  { watches, writes }: RevisionsView,
  clients: RaftWorld['clients'],
): readonly ClientRow[] {
  const rows = new Map<string, ClientRow>();
  for (const watch of watches) {
    const previousRow = rows.get(watch.client);
    rows.set(watch.client, {
      client: watch.client,
      latestWatch: watch,
      received: new Map([
        ...(previousRow?.received ?? getReadValues(watch.client, clients, writes)),
        ...watch.receivedRevisions.map((revision, i) => [revision, watch.values[i] ?? ''] as const),
      ]),
      error: watch.error !== '' || watch.delivered > 0 ? watch.error : (previousRow?.error ?? ''),
    });
  }
  return [...rows.values()];
}

/** Returns the values that a client has read, with their revisions. */
function getReadValues(
  client: string,
  clients: RaftWorld['clients'],
  writes: RevisionsView['writes'],
): readonly (readonly [number, string])[] {
  const operations = clients.find(({ id }) => id === client)?.operations ?? [];
  return operations.flatMap(({ label, outcome, text }) => {
    const value = text.slice(text.lastIndexOf('\n') + 1);
    const write = writes.findLast((candidate) => candidate.value === value);
    return outcome === 'ok' && label.startsWith('get ') && write !== undefined
      ? [[write.revision, value] as const]
      : [];
  });
}

function layoutPlate(
  x: number,
  text: string,
  { revisionSpacing, valueLabelHeight, isNarrow }: FigureGeometry,
): ValuePlate {
  const width = Math.max(valueLabelHeight, text.length * MONO_CHAR_WIDTH + (isNarrow ? 6 : 24));
  return { x, text, width: Math.min(width, revisionSpacing - 2), height: valueLabelHeight };
}

function layoutPlainMember(
  member: RaftWorld['members'][number],
  at: Point,
  r: number,
  selected: boolean,
): MemberMark {
  const body = layoutMemberBody(member, at, r);
  return hideRole({
    ...body,
    term: '',
    electionTimerArc: '',
    timeoutTick: null,
    quorumCheckArc: '',
    ballots: [],
    cells: [],
    values: [],
    labels: [],
    label: member.name,
    selected,
    differs: false,
  });
}

function getClientName(client: string, { clients }: RaftWorld): string {
  return clients.find(({ id }) => id === client)?.name ?? '';
}

function layoutClientLane(
  { client, latestWatch, received, error }: ClientRow,
  index: number,
  geometry: FigureGeometry,
  x: (revision: number) => number,
  { world, bounds, texts }: RevisionInput,
): WatchLaneMark {
  const y = geometry.laneY(index);
  const plates = [...received].map(([revision, value]) =>
    layoutPlate(x(revision), value, geometry),
  );
  const errorX = geometry.isNarrow ? bounds.x : geometry.left + 24;
  const right = bounds.x + bounds.width;
  return {
    id: `watch/${latestWatch.id}`,
    top: y - geometry.valueLabelHeight,
    bottom: y + geometry.valueLabelHeight,
    textY: y,
    y,
    title: '',
    command: '',
    commandX: 0,
    progress: '',
    width: right,
    bar: { x1: bounds.x, x2: right },
    reportedBar: null,
    start: null,
    dots: [],
    valueLabels: plates,
    cancelX: null,
    error: wrapWords(error, Math.floor((right - errorX) / MONO_CHAR_WIDTH)),
    errorX,
    errorY: y + geometry.valueLabelHeight / 2 + 22,
    lineHeight: 20,
    isOpen: latestWatch.state === 'open' && latestWatch.isServed,
    selected: false,
    label: texts.watch(getClientName(client, world), latestWatch.command, latestWatch.member),
  };
}

function layoutClientBox(
  { client }: ClientRow,
  index: number,
  geometry: FigureGeometry,
  { world, bounds, show, texts }: RevisionInput,
): ClientBoxMark {
  const clientName = getClientName(client, world);
  // In Kubernetes the API server is the one client that watches on behalf of all others.
  const name = show.has('apiserver') && index === 0 ? texts.figure.apiServer : clientName;
  const width = Math.max(geometry.isNarrow ? 72 : 104, estimateNameWidth(name) + 24);
  return {
    id: client,
    name,
    x: bounds.x + width / 2,
    y: geometry.boxY(index),
    width,
    height: geometry.isNarrow ? 28 : 48,
    member: '',
    textLines: [],
    outcome: 'ok',
  };
}

/** Links each client's row to the member that serves its watch. */
function layoutWatchLinks(
  rows: readonly ClientRow[],
  members: readonly MemberMark[],
  geometry: FigureGeometry,
): RingMarks['links'] {
  return rows.flatMap(({ client, latestWatch }, i) => {
    const member = members.find(({ name }) => name === latestWatch.member);
    if (member === undefined || !latestWatch.isServed) return [];
    const { x, y, r } = member;
    return [
      { id: client, x1: x, y1: y + r, x2: x, y2: geometry.laneY(i), cut: false, oneWay: null },
    ];
  });
}

interface FlightContext {
  readonly geometry: FigureGeometry;
  readonly x: (revision: number) => number;
  readonly rows: readonly ClientRow[];
  readonly members: readonly MemberMark[];
}

/**
 * A write enters from outside and goes to the next free revision. A watch event goes to its
 * revision in the client's row. A watch request starts at the first revision that the client has
 * not received.
 */
function layoutRevisionFlights(
  { world, view, size, now, reducedMotion, texts }: RevisionInput,
  { geometry, x, rows, members }: FlightContext,
): readonly FlightMark[] {
  const toEnd = (revision: number, y: number): RouteEnd => ({ x: x(revision), y, r: 0 });
  const ends = new Map<string, readonly [RouteEnd, RouteEnd, string]>();
  const moving: FlightView[] = [];
  for (const flight of world.inFlightMessages) {
    const { from, to, label, type } = flight;
    const client = type === 'Request' ? from : to;
    const row = rows.findIndex((candidate) => candidate.client === client);
    const member = members.find(({ id }) => id === (type === 'Request' ? to : from));
    let route: readonly [RouteEnd, RouteEnd, string] | null = null;
    if (type === 'Request' && label.startsWith('put ')) {
      const next = toEnd(view.newest + 1, geometry.valueLabelsY);
      const text = label.slice(label.lastIndexOf(' ') + 1);
      route = [{ ...next, x: size.width + 40 }, next, text];
    } else if (row >= 0 && member !== undefined) {
      const since = Number(/--rev=(\d+)/.exec(label)?.[1] ?? view.newest);
      const value = label.slice(label.indexOf('=') + 1);
      const valueRevision = view.writes.findLast((write) => write.value === value)?.revision;
      const at = toEnd(type === 'Request' ? since : (valueRevision ?? since), geometry.laneY(row));
      route =
        type === 'Request'
          ? [
              at,
              member,
              label.includes('--rev') ? texts.figure.from(since) : texts.figure.everything,
            ]
          : [member, at, flight.reject ? texts.figure.error : value];
    }
    if (route === null) continue;
    ends.set(flight.id, route);
    moving.push({ ...flight, from: `${flight.id} from`, to: `${flight.id} to` });
  }
  const options: FlightOptions = {
    getEnd(name) {
      const [id = '', end] = name.split(' ');
      return ends.get(id)?.[end === 'from' ? 0 : 1] ?? null;
    },
    partitionLine: null,
    trailLength: 120,
    reducedMotion,
    isNarrow: geometry.isNarrow,
    getTermLabel: () => null,
    okLabel: '',
    getLabel: ({ id }) => ends.get(id)?.[2] ?? null,
    getLabelFraction({ from, type }) {
      const [id = ''] = from.split(' ');
      const [start, end] = ends.get(id) ?? [];
      const low = Math.max(start?.y ?? 0, end?.y ?? 0);
      const row = rows.findIndex((_row, i) => geometry.laneY(i) === low);
      if (row < 1) return 0.5;
      // Places the label between this row and the one above, whose values it would otherwise cover.
      const share = (low - geometry.laneY(row - 1)) / 2 / (low - geometry.bottom - geometry.r);
      return type === 'Request' ? share : 1 - share;
    },
  };
  return layoutFigureFlights(moving, options, now);
}
