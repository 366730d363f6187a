/** Lays out the in-flight messages of the Raft ring. */

import type { FlightView } from '../../sim/network/types';
import {
  type CutLine,
  createRoute,
  getPointOnRoute,
  getSignedDistance,
  getTrailPath,
  type Point,
  type Route,
} from './ringGeometry';

/** A line of text in the drawing. */
interface TextMark extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
  readonly text: string;
}

/** A positioned in-flight message. */
export interface FlightMark extends Point {
  readonly id: string;
  readonly shape: 'beat' | 'append' | 'vote' | 'snapshot' | 'control' | 'client-message';
  readonly isSmall: boolean;
  readonly isRejected: boolean;
  /** Direction in degrees. */
  readonly angle: number;
  /** Shared by all messages on one edge. */
  readonly route: Route;
  /** Fraction of the route traveled, from 0 to 1. */
  readonly progress: number;
  /** True if the message was dropped here. It is drawn as a cross. */
  readonly isDropped: boolean;
  readonly label: TextMark | null;
  readonly title: string;
  /**
   * The event that a click selects: the one that dropped the message, else the one that sent it.
   */
  readonly event: number;
  /** A lesson's custom outline in canvas coordinates; defaults to the outline of `shape`. */
  readonly outline?: string;
  /** The last part of the trail, drawn fading. If absent, the whole trail is drawn. */
  readonly fade?: { readonly from: Point; readonly to: Point };
  /** True for a request for the data that its response will carry. */
  readonly isQuery?: boolean;
  /** True once the message has arrived and only the end of its trail remains. */
  readonly hasArrived?: boolean;
}
/** An edge with so many messages that they are drawn as one line with a count. */
export interface CrowdMark {
  readonly id: string;
  readonly path: string;
  readonly count: number;
  readonly x: number;
  readonly y: number;
}

/**
 * Above this count, messages are bundled by style and have no labels, which could not be matched to
 * them.
 */
export const MAX_INDIVIDUAL_FLIGHTS = 40;
/** Above this count, the messages on one edge are not drawn individually. */
const MAX_FLIGHTS_PER_EDGE = 60;
/** Message types whose small marks need no label. */
const UNLABELED_TYPES: ReadonlySet<string> = new Set([
  'AppResp',
  'VoteResp',
  'PreVoteResp',
  'HeartbeatResp',
  'Response',
  // The client's own text already shows its request.
  'Request',
]);
/** More labels than this are unreadable. */
const MAX_LABELS = 6;
const MEMBER_GAP = 42;
const CHAR_WIDTH = 7.3;
const LINE_HEIGHT = 15;
/** Position of a message on its route when animation is off. */
const REDUCED_MOTION_PROGRESS = 0.62;

export function layoutFlights(
  flights: readonly FlightView[],
  getPosition: (entity: string) => Point | null,
  now: number,
  line: CutLine | null,
  reducedMotion: boolean,
  /** Labels already placed, which message labels must not cover. */
  existingLabels: readonly TextMark[],
): { readonly marks: readonly FlightMark[]; readonly crowds: readonly CrowdMark[] } {
  const edges = new Map<string, { readonly edge: Edge | null; count: number }>();
  const getEdge = ({ from, to }: FlightView) => {
    const key = `${from}>${to}`;
    const entry = edges.get(key) ?? {
      edge: createEdge(getPosition(from), getPosition(to), line),
      count: 0,
    };
    edges.set(key, entry);
    return entry;
  };
  for (const flight of flights) getEdge(flight).count += 1;
  const drawnFlights: FlightView[] = [];
  const marks: FlightMark[] = [];
  for (const flight of flights) {
    const { edge, count } = getEdge(flight);
    if (edge === null || count > MAX_FLIGHTS_PER_EDGE) continue;
    drawnFlights.push(flight);
    marks.push(layoutFlight(flight, edge, now, reducedMotion));
  }
  const crowds: CrowdMark[] = [];
  for (const [id, { edge, count }] of edges) {
    if (edge === null || count <= MAX_FLIGHTS_PER_EDGE) continue;
    crowds.push({
      id,
      path: getTrailPath(edge.route, 1),
      count,
      ...getPointOnRoute(edge.route, 0.5),
    });
  }
  if (marks.length > MAX_INDIVIDUAL_FLIGHTS) return { marks, crowds };
  return {
    marks: reducedMotion
      ? withNumbers(marks, drawnFlights)
      : withLabels(marks, drawnFlights, existingLabels),
    crowds,
  };
}

interface Edge {
  readonly route: Route;
  /**
   * Fraction of the route at which it crosses the partition; null if there is no straight partition
   * line across it.
   */
  readonly partitionFraction: number | null;
}

function createEdge(from: Point | null, to: Point | null, line: CutLine | null): Edge | null {
  if (from === null || to === null) return null;
  const route = createRoute(from, to, MEMBER_GAP);
  return { route, partitionFraction: findCutCrossing(route, from, to, line) };
}

/**
 * Returns the fraction of a route at which it crosses the partition line, or null if it does not.
 */
export function findCutCrossing(
  route: Route,
  from: Point,
  to: Point,
  line: CutLine | null,
): number | null {
  if (line === null) return null;
  const a = getSignedDistance(line, from);
  const b = getSignedDistance(line, to);
  if (a >= 0 === b >= 0) return null;
  let low = 0;
  let high = 1;
  for (let i = 0; i < 12; i += 1) {
    const middle = (low + high) / 2;
    if (getSignedDistance(line, getPointOnRoute(route, middle)) >= 0 === a >= 0) low = middle;
    else high = middle;
  }
  return low;
}

function layoutFlight(
  flight: FlightView,
  { route, partitionFraction }: Edge,
  now: number,
  reducedMotion: boolean,
): FlightMark {
  const { dropped, sentAt, dueAt } = flight;
  const elapsedFraction = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  // The simulation drops a message halfway along its link; the drawing drops it at the partition
  // line.
  const stop =
    dropped === null
      ? 1
      : dropped.reason === 'cut' && partitionFraction !== null
        ? partitionFraction
        : dropped.fraction;
  const progress =
    dropped !== null
      ? stop
      : reducedMotion
        ? REDUCED_MOTION_PROGRESS * (partitionFraction ?? 1)
        : getProgress(elapsedFraction, partitionFraction);
  const at = getPointOnRoute(route, progress);
  return {
    id: flight.id,
    shape: getFlightShape(flight),
    isSmall:
      flight.type.endsWith('Resp') ||
      flight.type === 'Response' ||
      (flight.type === 'App' && flight.label.startsWith('commit=')),
    isRejected: flight.reject,
    x: at.x,
    y: at.y,
    angle: at.angle,
    route,
    progress,
    isDropped: dropped !== null,
    label: null,
    event: dropped === null ? flight.cause : Number(flight.id.slice('flight/d'.length)),
    title:
      `Msg${flight.type} ${getShortName(flight.from)}→${getShortName(flight.to)} ${flight.label}`.trim(),
  };
}

/** A message heading into a partition reaches the line after half of its travel time. */
function getProgress(elapsedFraction: number, cutAt: number | null): number {
  return cutAt === null ? elapsedFraction : Math.min(elapsedFraction, 0.5) * 2 * cutAt;
}

export function getFlightShape({ type }: FlightView): FlightMark['shape'] {
  if (type === 'Heartbeat' || type === 'HeartbeatResp') return 'beat';
  if (type === 'App' || type === 'AppResp' || type === 'Prop') return 'append';
  if (type.includes('Vote')) return 'vote';
  if (type === 'Snap') return 'snapshot';
  return type === 'Request' || type === 'Response' ? 'client-message' : 'control';
}

/**
 * Labels undropped messages in the middle of their route: at most one per sender and text, and one
 * per route.
 */
function withLabels(
  marks: readonly FlightMark[],
  flights: readonly FlightView[],
  existingLabels: readonly TextMark[],
): FlightMark[] {
  const labeledKeys = new Set<string>();
  const labeledRoutes = new Set<Route>();
  return marks.map((mark, i) => {
    const flight = flights[i];
    if (flight === undefined || flight.label === '' || UNLABELED_TYPES.has(flight.type))
      return mark;
    if (mark.isDropped || labeledKeys.size >= MAX_LABELS) return mark;
    if (labeledRoutes.has(mark.route)) return mark;
    const key = `${flight.from} ${flight.label}`;
    if (labeledKeys.has(key)) return mark;
    const label = { ...placeBesideRoute(mark.route), text: flight.label };
    // The same text may fit on another route.
    if (existingLabels.some((other) => labelsOverlap(label, other))) return mark;
    labeledKeys.add(key);
    labeledRoutes.add(mark.route);
    return { ...mark, label };
  });
}

function labelsOverlap(first: TextMark, second: TextMark): boolean {
  const [a, b] = [getTextStartX(first), getTextStartX(second)];
  return (
    Math.abs(first.y - second.y) < LINE_HEIGHT &&
    a < b + second.text.length * CHAR_WIDTH &&
    b < a + first.text.length * CHAR_WIDTH
  );
}

function getTextStartX({ x, anchor, text }: TextMark): number {
  return x - text.length * CHAR_WIDTH * { start: 0, middle: 0.5, end: 1 }[anchor];
}

/** Without animation, numbers the arrows in sending order so that the sequence stays readable. */
function withNumbers(marks: readonly FlightMark[], flights: readonly FlightView[]): FlightMark[] {
  const order = flights
    .filter(({ dropped }) => dropped === null)
    .sort((a, b) => a.sentAt - b.sentAt);
  const numbers = new Map(order.map(({ id }, i) => [id, i + 1]));
  return marks.map((mark, i) => {
    const number = numbers.get(mark.id);
    if (number === undefined) return mark;
    const text = `${number} ${flights[i]?.label ?? ''}`.trim();
    return { ...mark, label: { ...placeBesideRoute(mark.route), text } };
  });
}

/** Places a label on the outside of the bend, so that it does not cover the message. */
function placeBesideRoute(route: Route): Omit<TextMark, 'text'> {
  const middle = getPointOnRoute(route, 0.5);
  const straight = { x: (route.from.x + route.to.x) / 2, y: (route.from.y + route.to.y) / 2 };
  const bendDistance = Math.hypot(middle.x - straight.x, middle.y - straight.y) || 1;
  const ux = (middle.x - straight.x) / bendDistance;
  const uy = (middle.y - straight.y) / bendDistance;
  const anchor = ux > 0.5 ? 'start' : ux < -0.5 ? 'end' : 'middle';
  return { x: middle.x + ux * 10, y: middle.y + uy * 14 + 4, anchor };
}

function getShortName(entity: string): string {
  return entity.slice(entity.indexOf('/') + 1);
}
