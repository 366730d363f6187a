/** The messages of one store. */

import type { FlightView } from '../../../sim/base/network/types';
import {
  isConfirmation,
  isSecondaryMessage,
  isTellingMessage,
} from '../../../sim/databases/tellingMessages';
import { areasOverlap, getRoutePosition, type Point } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createMessageMark, type MessageItem, measureMessage } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import { getWireRoute } from './storeGeometry';
import { getStoreTone, type StoreContext } from './storeMarks';

/** Position of a message on its route when animation is off. */
const REDUCED_MOTION_PROGRESS = 0.62;
/** In font sizes. */
const MIN_WIRE_FOR_LABEL = 4.5;

/**
 * `clients` has the wire of each drawn client, from its node. `hidesNew` leaves out the messages of
 * this instant, while the request that causes them is still shown on its way.
 */
export function layoutMessages(
  store: StoreContext,
  clients: ReadonlyMap<string, readonly Point[]>,
  hidesNew = false,
): Mark[] {
  const { instant, lane, show, network } = store;
  const flights = [...instant.objects.values()].filter((object) => object.kind === 'flight');
  // A lesson's step chooses its messages itself.
  if (!show.has('details'))
    return flights.flatMap((flight) => layoutMessage(flight, store, clients) ?? []);
  const hasOpenRequest = lane.sent?.some(({ heard }) => heard === null) ?? false;
  const shown = flights
    .filter((flight) => isTellingMessage(flight, hasOpenRequest))
    .filter(({ dropped }) => dropped?.reason !== 'cut' || network?.cuts.length !== 0)
    .filter(({ sentAt }) => !hidesNew || sentAt < instant.at)
    .sort((a, b) => Number(isSideMessage(a)) - Number(isSideMessage(b)) || a.sentAt - b.sentAt);
  const marks: Mark[] = [];
  for (const flight of shown) {
    const mark = layoutMessage(flight, store, clients);
    if (mark !== null && !marks.some((other) => areasOverlap(other, mark))) marks.push(mark);
  }
  return marks;
}

/** Keeps messages that the partition has stopped in view, for as long as it lasts. */
export function layoutLostMessages(store: StoreContext, flights: readonly FlightView[]): Mark[] {
  if (store.geometry.gaps.length === 0) return [];
  return flights.flatMap((flight) => layoutMessage(flight, store, new Map()) ?? []);
}

/** Where two messages would cover each other, one of these gives way. */
function isSideMessage({ type, label }: FlightView): boolean {
  return type.startsWith('Heartbeat') || label.startsWith('commit=');
}

function layoutMessage(
  flight: FlightView,
  store: StoreContext,
  clients: ReadonlyMap<string, readonly Point[]>,
): Mark | null {
  const { instant, geometry, reducedMotion, fontSize } = store;
  const { id, from, to, dropped, sentAt, dueAt } = flight;
  const [a, b] = [from, to].map((end) => geometry.nodes.find((node) => node.id === end));
  const wire = a && b && getWireRoute(a, b, geometry);
  const route = wire ?? clients.get(to) ?? clients.get(from)?.toReversed();
  if (route === undefined) return null;
  const isReply = /Resp/.test(flight.type) || isConfirmation(flight);
  const ends = [from, to].map((end) => end.split('/').at(-1)).join(' → ');
  const message: MessageItem = {
    id,
    entity: id.startsWith('flight/d') ? id.replace('flight/d', 'event/') : `event/${flight.cause}`,
    label: `${flight.type}, ${ends}`,
    text: getMessageLabel(flight, store),
    kind: isReply ? 'response' : 'request',
    tone: clients.has(from) ? 'ink' : getStoreTone(store.lane),
    ...((flight.reject || dropped !== null) && { kind: 'rejected' }),
  };
  const elapsed = Math.min(1, Math.max(0, (instant.at - sentAt) / Math.max(1, dueAt - sentAt)));
  const progress = dropped?.fraction ?? (reducedMotion ? REDUCED_MOTION_PROGRESS : elapsed);
  // The simulation drops a message halfway along its link; the figure drops it at the cut.
  const progressToCut = dropped !== null || reducedMotion ? 1 : Math.min(1, 2 * elapsed);
  const isApart = wire !== undefined && a?.side !== b?.side;
  if (a && b) {
    const isLive = store.show.has('details');
    if (isLive && isSecondaryMessage(flight, isApart || dropped !== null)) return null;
    const cutX = isApart ? geometry.gaps.find((x) => (x - a.x) * (x - b.x) < 0) : undefined;
    if (!isLive && dropped !== null) {
      const x = cutX === undefined ? (a.x + b.x) / 2 : cutX - Math.sign(b.x - a.x) * fontSize;
      return createCross(message, { x, y: a.y }, fontSize);
    }
    // A lesson's sentence speaks of the message, so it keeps its words and passes above a short wire.
    const y = a.y - geometry.r - geometry.arcHeight;
    const isLifted =
      !isLive &&
      shortenMessage(message, Math.abs(b.x - a.x) - 2 * geometry.r, fontSize).text !== message.text;
    return layoutRowMessage(
      isLive ? shortenMessage(message, getWireSpan(route), fontSize) : message,
      isLifted ? [a, b].map(({ x }) => ({ x, y })) : route,
      cutX,
      cutX === undefined ? progress : progressToCut,
      fontSize,
    );
  }
  const position = getRoutePosition(route, progress);
  if (dropped === null) return createMessageMark(message, position, fontSize);
  const x = position.x - 1.6 * fontSize * position.direction.x;
  return createCross(message, { x, y: position.y }, fontSize);
}

/** Where a lesson's message was lost. */
function createCross(message: MessageItem, at: Point, fontSize: number): Mark {
  const cross = { ...message, text: '', icon: 'cross', tone: 'fail', style: 'middle' } as const;
  return createLabelMark(cross, at, 1.4 * fontSize);
}

/**
 * In a row of nodes, a message stays level and off the nodes. A lost one keeps its label, and stops
 * with its tip at the cut.
 */
function layoutRowMessage(
  message: MessageItem,
  wire: readonly Point[],
  cutX: number | undefined,
  progress: number,
  fontSize: number,
): Mark {
  const [startX = 0, endX = 0] = [wire[0]?.x, wire.at(-1)?.x];
  const length = getWireSpan(wire);
  const direction = { x: Math.sign(endX - startX), y: 0 };
  const half = measureMessage(message, fontSize).width / 2;
  const inset =
    direction.x * (wire.length > 2 ? fontSize : Math.min(half + 0.3 * fontSize, 0.45 * length));
  const to = cutX === undefined ? endX - inset : cutX - direction.x * (half + fontSize);
  const from = direction.x > 0 ? Math.min(startX + inset, to) : Math.max(startX + inset, to);
  const y = Math.min(...wire.map((point) => point.y));
  return createMessageMark(message, { x: from + progress * (to - from), y, direction }, fontSize);
}

function getWireSpan(wire: readonly Point[]): number {
  return Math.abs((wire.at(-1)?.x ?? 0) - (wire[0]?.x ?? 0));
}

/** A short wire has room for a value without its key, or only for a pointer. */
function shortenMessage(message: MessageItem, wireLength: number, fontSize: number): MessageItem {
  if (wireLength < MIN_WIRE_FOR_LABEL * fontSize) return { ...message, text: '' };
  const isTight = measureMessage(message, fontSize).width > 0.7 * wireLength;
  return isTight ? { ...message, text: message.text.replace(/\S+=/, '') } : message;
}

/** Returns a message's label in the lesson's terms; '' draws a small pointer. */
function getMessageLabel(
  flight: FlightView,
  { register: key, lane, figureTexts, show }: StoreContext,
): string {
  const { type, label, reject } = flight;
  if (isConfirmation(flight)) return '✓';
  if (show.has('details')) {
    if (label.startsWith('commit=')) return 'commit';
    if (type in figureTexts.messages) return figureTexts.messages[type] ?? '';
  }
  switch (type) {
    case 'Request':
      return label === '' ? `${key}?` : label;
    case 'ReadIndex':
    case 'GET':
      return `${key}?`;
    case 'Response':
      return reject ? '' : label === '' ? 'ok' : `${key}=${label}`;
    case 'Heartbeat':
      return label === 'heartbeat' ? '' : figureTexts.stillLeader;
    case 'HeartbeatResp':
      return label === '' ? '' : figureTexts.yes;
    case 'HINT': {
      const pair = `${key}=${lane.nodes.find(({ id }) => id === flight.from)?.hinted?.[0] ?? '…'}`;
      return show.has('details') ? `${figureTexts.hint}: ${pair}` : pair;
    }
    case 'ReadIndexResp':
      return figureTexts.yes;
    default: {
      if (!label.startsWith('commit=')) return /^\w+=/.test(label) ? label : '';
      // A commit message lets a follower serve the value that its leader already serves.
      const [value] = lane.nodes.find(({ leads }) => leads)?.values ?? [];
      return value === undefined ? '' : `${key}=${value}`;
    }
  }
}
