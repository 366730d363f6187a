/** Lays out the messages of a store in a lesson figure. */

import type { FigureProps } from '../../hooks/viewProps';
import type { LaneView } from '../../sim/consistency/laneView';
import type { FlightView } from '../../sim/network/types';
import type { StoreFigureTexts } from './figureTexts';
import { formatSpan } from './laneSummary';
import type { NodeMark } from './stripLayout';

/** A message in flight, or the route of one delivered in this step. */
export interface MessageMark {
  /** For `flight/d17`, a click selects event 17. */
  readonly id: string;
  /** A query (`asks`) is hollow; a message with a value or a response (`tells`) is filled. */
  readonly variant: 'is-query' | 'is-response' | 'is-dropped' | 'is-delivered';
  /** The part of the route traveled so far. */
  readonly path: string;
  readonly head: Point;
  readonly text: string;
  /** Width of the capsule around the text. */
  readonly width: number;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

interface MessagesInput extends Pick<FigureProps, 'arrivedMessages' | 'reducedMotion' | 'show'> {
  readonly inFlightMessages: readonly FlightView[];
  readonly lane: LaneView;
  readonly at: number;
  readonly key: string;
  readonly nodes: readonly NodeMark[];
  /** The clients that also send and receive messages. */
  readonly readers: readonly (Rect & { readonly id: string })[];
  /** Position of the partition; null if there is none. */
  readonly partitionX: number | null;
  /** Maximum arc height of a message between regions; 0 keeps it on the row. */
  readonly maxArcHeight: number;
  readonly isSmall: boolean;
  readonly figureTexts: StoreFigureTexts;
}

/** Position of a message on its route when animation is off. */
const REDUCED_MOTION_PROGRESS = 0.62;

export function layoutMessages(input: MessagesInput): MessageMark[] {
  const { inFlightMessages, arrivedMessages, show, reducedMotion, at } = input;
  const delivered = show.has('times')
    ? arrivedMessages.flatMap((flight) => layoutDeliveredMessage(flight, input) ?? [])
    : [];
  const inFlight = inFlightMessages.flatMap((flight): MessageMark[] => {
    const route = getRoute(flight, input);
    if (route === null) return [];
    const { dropped, sentAt, dueAt } = flight;
    const share = Math.min(1, Math.max(0, (at - sentAt) / Math.max(1, dueAt - sentAt)));
    // The simulation drops a message halfway along its link; the figure drops it at the partition
    // line.
    const progress =
      route.partitionFraction === null
        ? (dropped?.fraction ?? (reducedMotion ? REDUCED_MOTION_PROGRESS : share))
        : dropped !== null || reducedMotion
          ? route.partitionFraction
          : Math.min(share, 0.5) * 2 * route.partitionFraction;
    const text = dropped === null ? getMessageLabel(flight, input) : '';
    return [
      {
        id: flight.id,
        variant: dropped !== null ? 'is-dropped' : isQuery(flight) ? 'is-query' : 'is-response',
        path: getPathTo(route, progress),
        head: getPointAt(route, progress),
        text,
        width: text === '' ? 0 : getCapsuleWidth(text),
      },
    ];
  });
  return [...delivered, ...inFlight];
}

/**
 * A route between regions stays drawn with its duration, so that the parts of a wait can be added
 * up.
 */
function layoutDeliveredMessage(flight: FlightView, input: MessagesInput): MessageMark | null {
  const route = getRoute(flight, input);
  if (route === null || route.control.y === route.from.y) return null;
  const time = formatSpan(flight.dueAt - flight.sentAt);
  return {
    id: flight.id,
    variant: 'is-delivered',
    path: getPathTo(route, 1),
    head: getPointAt(route, 0.5),
    text: time,
    width: getCapsuleWidth(time),
  };
}

/** A quadratic curve. Its middle is half as high as the control point. */
interface Route {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
  /** Fraction of the route at which it crosses the partition; null if it does not. */
  readonly partitionFraction: number | null;
}

function getRoute(
  { from, to }: Pick<FlightView, 'from' | 'to'>,
  { nodes, readers, partitionX, maxArcHeight, isSmall }: MessagesInput,
): Route | null {
  const locate = (id: string) => {
    const node = nodes.find((candidate) => candidate.id === id);
    if (node !== undefined) return { x: node.x, y: node.y, half: node.r, isNode: true };
    const box = readers.find((candidate) => candidate.id === id);
    if (box === undefined) return null;
    const half = box.width / 2;
    return { x: box.x + half, y: box.y + box.height / 2, half, isNode: false };
  };
  const [a, b] = [locate(from), locate(to)];
  if (a === null || b === null) return null;
  const direction = b.x > a.x ? 1 : -1;
  const getCutFraction = (start: Point, end: Point) => {
    const share = partitionX === null ? 0 : (partitionX - start.x) / (end.x - start.x);
    return share > 0 && share < 1 ? share : null;
  };
  const hasNodeBetween = nodes.some(
    ({ x }) => (x - a.x) * direction > 0 && (b.x - x) * direction > 0,
  );
  if (maxArcHeight > 0 && a.isNode && b.isNode && hasNodeBetween) {
    // Leftward messages arc above the row and rightward ones below, so that a request and its
    // response do not share a line.
    const side = -direction;
    const rowWidth = Math.max(...nodes.map(({ x }) => x)) - Math.min(...nodes.map(({ x }) => x));
    const rise = (Math.abs(b.x - a.x) / rowWidth) * maxArcHeight;
    const getRimPoint = (endpoint: typeof a) => ({
      x: endpoint.x,
      y: endpoint.y - side * (endpoint.half + 6),
    });
    const [start, end] = [getRimPoint(a), getRimPoint(b)];
    const control = { x: (a.x + b.x) / 2, y: start.y - side * 2 * rise };
    return { from: start, control, to: end, partitionFraction: getCutFraction(start, end) };
  }
  // On a phone the elements are so close that messages run from center to center to stay visible.
  const edge = isSmall ? 0 : direction;
  const start = { x: a.x + edge * a.half, y: a.y };
  const end = { x: b.x - edge * b.half, y: b.y };
  const control = { x: (start.x + end.x) / 2, y: a.y };
  return { from: start, control, to: end, partitionFraction: getCutFraction(start, end) };
}

function interpolate(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

function getPointAt({ from, control, to }: Route, share: number): Point {
  return interpolate(interpolate(from, control, share), interpolate(control, to, share), share);
}

function getPathTo(route: Route, share: number): string {
  const control = interpolate(route.from, route.control, share);
  const end = getPointAt(route, share);
  const formatPoint = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return `M${formatPoint(route.from)}Q${formatPoint(control)} ${formatPoint(end)}`;
}

/** Includes a follower's forwarded read and a leader's confirmation round. */
function isQuery({ type, label }: FlightView): boolean {
  return ['ReadIndex', 'Heartbeat', 'GET'].includes(type) || (type === 'Request' && label === '');
}

/** Whether the message acknowledges a write, in any protocol. */
export function isConfirmation({ type, label, reject }: FlightView): boolean {
  return (
    !reject &&
    (['AppResp', 'Appended', 'ACK', 'HINTED'].includes(type) || (type === 'Vote' && !label))
  );
}

/** Returns a message's label in the lesson's terms; '' draws a plain dot. */
function getMessageLabel(flight: FlightView, { key, lane, figureTexts }: MessagesInput): string {
  const { type, label, reject } = flight;
  if (isConfirmation(flight)) return '✓';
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
    case 'HINT':
      return `${key}=${lane.nodes.find(({ id }) => id === flight.from)?.hinted?.[0] ?? '…'}`;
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

const CHAR_WIDTH = 8.5;
const HANGUL_WIDTH = 14;

function getCapsuleWidth(text: string): number {
  return [...text].reduce((sum, char) => sum + (char >= '\u1100' ? HANGUL_WIDTH : CHAR_WIDTH), 18);
}
