/** Messages in flight, as the kit's tags on their links. */

import type { FlightView } from '../../../sim/base/network/types';
import {
  type Area,
  area,
  areasOverlap,
  clamp,
  getCenter,
  getRoutePosition,
  type Point,
} from '../../../viz/geometry';
import { createIcon } from '../../../viz/kit/icons';
import { createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createMessageMark, type MessageItem } from '../../../viz/kit/message';
import { buildArrowHead } from '../../../viz/kit/paths';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { centerArea, getDistance, getPointBetween } from '../../hosts/ringGeometry';
import { findPartitionSide } from '../raftWorld';
import { shortenKey } from './entries';
import type { RingContext } from './ringContext';
import { isRoutineEntry } from './routineEntries';

export type Route = readonly [from: Point, to: Point];

/** Above this count, messages are plain arrowheads in one mark, since none can be followed. */
const MAX_INDIVIDUAL_MESSAGES = 40;
/** Above this count, the messages on a link are shown by their number. */
const MAX_MESSAGES_PER_LINK = 60;
const MAX_PANEL_LABELS = 6;
const ROUTINE_OPACITY = 0.4;

export function layoutMessages(
  context: RingContext,
  ends: ReadonlyMap<string, Area>,
  findCut: (from: Point, to: Point) => number | null,
  obstacles: readonly Area[] = [],
): { trails: Mark[]; tags: Mark[] } {
  const { world, fontSize, show, arrivedMessages = [] } = context;
  const withRoute = (flight: FlightView) => {
    const [from, to] = [ends.get(flight.from), ends.get(flight.to)];
    if (from === undefined || to === undefined || from === to) return [];
    const route = getRoute(from, to, show.has('details') ? 0 : fontSize);
    const [a, b] = [flight.from, flight.to].map((id) =>
      findPartitionSide(world, id.replace('etcd/', '')),
    );
    return [{ flight, route, cutAt: a && b && a !== b ? findCut(...route) : null }];
  };
  const moving = world.inFlightMessages
    .filter(({ type }) => !context.collapsesHeartbeats || !type.startsWith('Heartbeat'))
    .filter(({ dropped }) => !context.isPlain || dropped?.reason !== 'stopped')
    .flatMap(withRoute);
  if (moving.length > MAX_INDIVIDUAL_MESSAGES)
    return { trails: [], tags: layoutCrowd(context, moving) };

  // An arrived message leaves the end of its trail, which selects its delivery.
  const arrived = new Map(arrivedMessages.map((flight) => [`${flight.from}>${flight.to}`, flight]));
  const trails = [...arrived.values()].flatMap(withRoute).map(({ flight, route: [from, to] }) => {
    const start = getPointBetween(to, from, Math.min(1, (3 * fontSize) / getDistance(from, to)));
    const item = {
      ...describeFlight(flight, true),
      id: `${flight.id} arrived`,
      tone: flight.reject ? ('fail' as const) : getTone(flight),
    };
    return createArrowMark({ ...item, route: [start, to] }, fontSize);
  });
  const labeled = [...obstacles];
  const maxLabels = show.has('details')
    ? labeled.length + MAX_PANEL_LABELS
    : Number.POSITIVE_INFINITY;
  const tags: Mark[] = [];
  const inOrder = moving.toSorted((a, b) => a.flight.sentAt - b.flight.sentAt);
  for (const [i, placed] of inOrder.entries()) {
    const label =
      show.has('details') || context.subjects
        ? getStageLabel(context, placed.flight)
        : getLessonLabel(context, placed.flight);
    // Without motion, the panel numbers the messages in the order in which they were sent.
    const isNumbered = show.has('details') && context.reducedMotion && !context.isPlain;
    const text = isNumbered ? `${i + 1} ${label}`.trim() : label;
    const short = show.has('details') ? text : shortenKey(text, fontSize, 11 * fontSize);
    const hasTrail = context.reducedMotion || (show.has('details') && text !== '');
    let marks = layoutFlight(context, placed, short, hasTrail);
    const [tag] = marks.slice(-1);
    if (tag && text !== '' && placed.flight.dropped === null) {
      // Between ends that nearly touch, the text would cover a name.
      const isFree =
        getDistance(...placed.route) > 2 * fontSize &&
        labeled.length < maxLabels &&
        !labeled.some((other) => areasOverlap(other, tag));
      if (isFree) labeled.push(tag);
      else marks = layoutFlight(context, placed, '', hasTrail);
    }
    // A lesson speaks of this request, so its cross says what was lost.
    if (tag && text === 'ReadIndex' && placed.flight.dropped !== null && !show.has('details')) {
      const item = { id: `${tag.key} name`, text, style: 'no' };
      const name = [0, 2, -2]
        .map((rows) => ({ x: tag.x + 2 * fontSize, y: tag.y + rows * fontSize }))
        .map((at) => createLabelMark(item, at, fontSize))
        .find((mark) => ![...ends.values()].some((end) => areasOverlap(end, mark)));
      if (name) trails.push(name);
    }
    trails.push(...marks.slice(0, -1));
    const isFaint = show.has('details') && label === '';
    tags.push(
      ...marks.slice(-1).map((mark) => (isFaint ? { ...mark, opacity: ROUTINE_OPACITY } : mark)),
    );
  }
  // A message without words must not cover one that has some.
  tags.sort((a, b) => Number(Boolean(a.texts?.length)) - Number(Boolean(b.texts?.length)));
  return { trails: trails.map(toPointerOnly), tags: tags.map(toPointerOnly) };
}

/** Keyboard users reach a message's events on the timeline. */
export function toPointerOnly(mark: Mark): Mark {
  return mark.target ? { ...mark, target: { ...mark.target, isPointerOnly: true } } : mark;
}

/** From edge to edge, shifted to the right so that a request and its response do not meet. */
function getRoute(from: Area, to: Area, fontSize: number): Route {
  const [a, b] = [getCenter(from), getCenter(to)];
  const length = getDistance(a, b) || 1;
  const shift = {
    x: (-0.4 * fontSize * (b.y - a.y)) / length,
    y: (0.4 * fontSize * (b.x - a.x)) / length,
  };
  const getEdge = ({ width, height }: Area, center: Point, toward: Point) => {
    const fraction = Math.min(width / 2 / Math.abs(b.x - a.x), height / 2 / Math.abs(b.y - a.y));
    const { x, y } = getPointBetween(
      center,
      toward,
      Math.min(0.45, fraction + (0.3 * fontSize) / length),
    );
    return { x: x + shift.x, y: y + shift.y };
  };
  return [getEdge(from, a, b), getEdge(to, b, a)];
}

interface PlacedFlight {
  readonly flight: FlightView;
  readonly route: Route;
  /** The fraction of the route at which it meets a partition. */
  readonly cutAt: number | null;
  /** Where the tag is without motion. Defaults to halfway. */
  readonly restAt?: number;
}

type FlightContext = Pick<RingContext, 'now' | 'fontSize' | 'reducedMotion'> &
  Partial<Pick<RingContext, 'bounds'>>;

/** The simulation drops a message after half of its latency; the drawing does so at the gap. */
function getProgress(
  { now, reducedMotion }: FlightContext,
  { flight, cutAt, restAt = 0.5 }: PlacedFlight,
): number {
  const { dropped, sentAt, dueAt } = flight;
  if (dropped !== null)
    return dropped.reason === 'cut' && cutAt !== null ? cutAt : Math.min(0.92, dropped.fraction);
  if (reducedMotion) return restAt * (cutAt ?? 1);
  const elapsed = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  return cutAt === null ? elapsed : Math.min(1, 2 * elapsed) * cutAt;
}

/** The message's tag or cross comes last. The trail is an arrow along its whole route. */
export function layoutFlight(
  context: FlightContext,
  placed: PlacedFlight,
  text: string,
  hasTrail = context.reducedMotion,
): Mark[] {
  const { fontSize } = context;
  const { flight, route, cutAt } = placed;
  const progress = getProgress(context, placed);
  const item = describeFlight(flight, flight.dropped !== null);
  const createTrail = (end: number, tone: MessageItem['tone']) =>
    createArrowMark(
      { id: `${flight.id} trail`, route: [route[0], getPointBetween(...route, end)], tone },
      fontSize,
    );
  if (flight.dropped !== null)
    return [createDroppedMark(item, getRoutePosition(route, progress), fontSize)];
  const isResponse = flight.type.endsWith('Resp') || flight.type === 'Response';
  const kind = flight.reject ? 'rejected' : isResponse ? 'response' : 'request';
  // A tag with text stays between the two ends, so that it covers neither name.
  const inset =
    text === ''
      ? 0
      : Math.min(
          0.5,
          ((hasTrail && !context.reducedMotion ? 4 : 1.8) * fontSize) / getDistance(...route),
        );
  const at = getRoutePosition(route, Math.min(cutAt ?? 1, inset + progress * (1 - 2 * inset)));
  const centered = createMessageMark(
    { ...item, text, kind, tone: getTone(flight) },
    at,
    text === '' ? 1.2 * fontSize : fontSize,
  );
  const { x: left, width } = context.bounds ?? centered;
  const tag = { ...centered, x: clamp(centered.x, left, left + width - centered.width) };
  return [
    ...(hasTrail ? [createTrail(cutAt ?? 1, getTone(flight))] : []),
    flight.type.startsWith('Heartbeat') ? { ...tag, className: `${tag.className} heartbeat` } : tag,
  ];
}

/** The cross at which a lost message ends. */
export function createDroppedMark(item: KitItem, at: Point, fontSize: number): Mark {
  const r = 0.5 * fontSize;
  const parts = [
    ...createIcon('dot', { x: r, y: r }, r),
    ...createIcon('cross', { x: r, y: r }, 0.6 * r, 'on-solid'),
  ];
  const mark = createKitMark('message', item, 'fail', centerArea(at, 2 * r), { parts });
  return { ...mark, className: `${mark.className} dropped` };
}

function getTone({ from }: FlightView): MessageItem['tone'] {
  return from.startsWith('etcd/') ? 'etcd' : 'ink';
}

/** A click selects the event that sent the message, or the one that ended it. */
function describeFlight({ id, type, from, to, label, cause }: FlightView, hasEnded: boolean) {
  const event = hasEnded ? Number(id.slice('flight/d'.length)) : cause;
  const [sender, receiver] = [from, to].map((entity) => entity.slice(entity.indexOf('/') + 1));
  const name = `${type} ${sender}→${receiver} ${label}`.trim();
  return event < 0 ? { id } : { id, entity: `event/${event}`, label: name };
}

function layoutCrowd(context: RingContext, flights: readonly PlacedFlight[]): Mark[] {
  const links = new Map<string, PlacedFlight[]>();
  for (const placed of flights) {
    const key = `${placed.flight.from}>${placed.flight.to}`;
    links.set(key, [...(links.get(key) ?? []), placed]);
  }
  const paths = { tone: '', fail: '' };
  const counts: Mark[] = [];
  for (const [id, onLink] of links) {
    const [first] = onLink;
    if (first && onLink.length > MAX_MESSAGES_PER_LINK) {
      const tag = { id, text: `× ${onLink.length}`, tone: 'etcd', isSolid: true } as const;
      counts.push(createTagMark(tag, getPointBetween(...first.route, 0.35), context.fontSize));
      continue;
    }
    for (const placed of onLink) {
      const at = getRoutePosition(placed.route, getProgress(context, placed));
      paths[placed.flight.dropped ? 'fail' : 'tone'] += buildArrowHead(
        at,
        at.direction,
        0.4 * context.fontSize,
      );
    }
  }
  const parts = (['tone', 'fail'] as const).map((stroke) => ({
    path: paths[stroke],
    stroke,
    strokeWidth: 2,
  }));
  return [
    createKitMark('message', { id: 'crowd' }, 'etcd', area(0, 0, 0, 0), { parts }),
    ...counts,
  ];
}

/** What a message says, in plain words; '' for a routine one. */
function getStageLabel(context: RingContext, flight: FlightView): string {
  const {
    texts: { messages },
    fontSize,
  } = context;
  const { type, label, reject } = flight;
  switch (type) {
    case 'PreVote':
      return messages.preVote;
    case 'Vote':
      return messages.vote;
    case 'PreVoteResp':
      return reject ? messages.no : messages.wouldVote;
    case 'VoteResp':
      return reject ? messages.no : messages.yes;
    case 'App':
      return getAppendLabel(context, flight);
    case 'AppResp':
      return !reject && isNewsToLeader(context, flight) ? messages.stored : '';
    default:
      return /Heartbeat|Dial|.Resp/.test(type) ? '' : shortenKey(label, fontSize, 9 * fontSize);
  }
}

function getAppendLabel(context: RingContext, { from, to, label }: FlightView): string {
  const { members, texts, fontSize, subjects } = context;
  const sender = members.find(({ id }) => id === from);
  const receiver = members.find(({ id }) => id === to);
  if (receiver?.status === 'running' && `etcd/${receiver.lead}` !== from)
    return texts.messages.leads;
  if (receiver?.status === 'stopped' || label === '') return '';
  const index = /^(?:commit=|empty )(\d+)$/.exec(label)?.[1];
  if (index !== undefined && isRoutineEntry(context, sender, Number(index))) return '';
  if (label.startsWith('commit=')) return texts.messages.committed;
  // Kubernetes writes in transactions all the time, which is routine while a touch is played.
  if (label.startsWith('txn ')) return subjects ? '' : texts.messages.store('txn');
  if (label.startsWith('empty ')) return texts.messages.store(label.slice('empty '.length));
  return texts.messages.store(shortenKey(label, fontSize, 7 * fontSize));
}

/** A follower also acknowledges an append that brought it no entry. */
function isNewsToLeader(context: RingContext, { from, to }: FlightView): boolean {
  const { members } = context;
  const [sender, leader] = [from, to].map((end) => members.find(({ id }) => id === end));
  const known = leader?.progress.find(({ name }) => name === sender?.name);
  const stored = sender?.durable ?? 0;
  return known !== undefined && known.match < stored && !isRoutineEntry(context, sender, stored);
}

/** What a lesson's layers say about a message; '' for a routine one. */
function getLessonLabel({ show, texts: { figure } }: RingContext, flight: FlightView): string {
  const { type, label, term, reject } = flight;
  if (show.has('voters')) return '';
  switch (type) {
    case 'Vote':
      return figure.voteRequest;
    case 'VoteResp':
      return reject ? figure.no : figure.yes;
    case 'PreVote':
      return show.has('preVote') ? figure.preVoteRequest : '';
    case 'ReadIndex':
      return type;
    case 'AppResp':
      if (show.has('logs') || show.has('entries')) return reject ? '' : figure.saved;
      return show.has('ownTerms') ? figure.term(term) : '';
    case 'App':
    case 'Prop':
      if (label.includes('=') && !label.startsWith('commit=')) return label;
      if (show.has('logs') && label.startsWith('commit=')) return figure.committed;
      return show.has('terms') ? figure.term(term) : '';
    case 'Request':
      if (label.startsWith('put ')) return label.slice('put '.length);
      if (show.has('leases')) return label.includes('grant') ? `${figure.lease}?` : figure.renew;
      return `${label.slice('get '.length)}?`;
    case 'Response':
      return reject ? '' : label === 'OK' ? figure.ok : label;
    default:
      return '';
  }
}
