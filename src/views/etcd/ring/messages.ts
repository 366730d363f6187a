/** Messages in flight, as the kit's tags on their links. */

import type { FlightView } from '../../../sim/base/network/types';
import {
  type Area,
  area,
  areasOverlap,
  clamp,
  containsArea,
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
import { getMessageLabel } from './messageLabels';
import type { RingContext } from './ringContext';

export type Route = readonly [from: Point, to: Point];

/** Above this count, messages are plain arrowheads in one mark, since none can be followed. */
const MAX_INDIVIDUAL_MESSAGES = 40;
/** Above this count, the messages on a link are shown by their number. */
const MAX_MESSAGES_PER_LINK = 60;
const MAX_PANEL_LABELS = 6;
const ROUTINE_OPACITY = 0.4;
/** Where an arrived message may rest, as fractions of its route. The best is first. */
const RESTING_PLACES = [0.5, 0.6, 0.4, 0.7, 0.3];
/** In font sizes: how far it may move sideways, and still touch its wire. */
const RESTING_SHIFTS = [0, -1.5, 1.5];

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
  // A lesson's sentence speaks of the messages in flight, so only other messages take their words.
  const labeled = show.has('details') ? [...obstacles] : [];
  const maxLabels = show.has('details')
    ? labeled.length + MAX_PANEL_LABELS
    : Number.POSITIVE_INFINITY;
  const tags: Mark[] = [];
  const inOrder = moving.toSorted((a, b) => a.flight.sentAt - b.flight.sentAt);
  for (const [i, placed] of inOrder.entries()) {
    const label = getMessageLabel(context, placed.flight);
    // Without motion, the panel numbers the messages in the order in which they were sent.
    const isNumbered = show.has('details') && context.reducedMotion && !context.isPlain;
    const text = isNumbered ? `${i + 1} ${label}`.trim() : label;
    const hasTrail = context.reducedMotion || (show.has('details') && text !== '');
    let marks = layoutFlight(context, placed, text, hasTrail);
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
  // The latest message that arrived on an idle wire keeps its words, where they cover nothing.
  const idle = new Map([...arrived.values()].map((flight) => [getWireKey(flight), flight]));
  for (const { flight } of moving) idle.delete(getWireKey(flight));
  for (const placed of [...idle.values()].flatMap(withRoute)) {
    const taken = [...obstacles, ...tags];
    const tag = listRestingTags(context, placed).find(
      (mark) => !taken.some((other) => areasOverlap(other, mark)),
    );
    if (tag) tags.push(tag);
  }
  // A message without words must not cover one that has some.
  tags.sort((a, b) => Number(Boolean(a.texts?.length)) - Number(Boolean(b.texts?.length)));
  return { trails: trails.map(toPointerOnly), tags: tags.map(toPointerOnly) };
}

function getWireKey({ from, to }: FlightView): string {
  return [from, to].sort().join();
}

/** Where a message can rest on its wire, the best first. */
export function listRestingPlaces(
  route: Route,
  fontSize: number,
): ReturnType<typeof getRoutePosition>[] {
  return RESTING_SHIFTS.flatMap((shift) =>
    RESTING_PLACES.map((share) => {
      const at = getRoutePosition(route, share);
      return { ...at, x: at.x + shift * fontSize };
    }),
  );
}

function listRestingTags(context: RingContext, { flight, route }: PlacedFlight): Mark[] {
  const text = getMessageLabel(context, flight);
  // Shortened words would say less than the terminal and the log do by now.
  if (text === '' || text.includes('…')) return [];
  const item = { ...describeFlight(flight, true), id: `${flight.id} words`, text };
  const message = { ...item, kind: getKind(flight), tone: getTone(flight) };
  return listRestingPlaces(route, context.fontSize)
    .map((at) => createMessageMark(message, at, context.fontSize))
    .filter((tag) => containsArea(context.bounds, tag));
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
    { ...item, text, kind: getKind(flight), tone: getTone(flight) },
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

function getKind({ type, reject }: FlightView): MessageItem['kind'] {
  if (reject) return 'rejected';
  return type.endsWith('Resp') || type === 'Response' ? 'response' : 'request';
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
