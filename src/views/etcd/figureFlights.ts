/**
 * Lays out messages in lesson figures. A message has the shape of the slot that it fills: a vote
 * request goes out hollow and returns filled, and a value is written on the message that carries
 * it.
 */

import type { FlightView } from '../../sim/network/types';
import { type ClientBoxMark, estimateMonoWidth } from './figureClients';
import { type FlightMark, findCutCrossing, getFlightShape } from './flightLayout';
import {
  type CutLine,
  getPointOnRoute,
  type Point,
  type Route,
  roundToTenth,
} from './ringGeometry';

/** The member or client at one end of a route. */
export type RouteEnd = (Point & { readonly r: number }) | ClientBoxMark;

export interface FlightOptions {
  readonly getEnd: (entity: string) => RouteEnd | null;
  readonly partitionLine: CutLine | null;
  readonly trailLength: number;
  readonly reducedMotion: boolean;
  readonly isNarrow: boolean;
  /** Returns the term label if the lesson is about terms, otherwise null. */
  readonly getTermLabel: (flight: FlightView) => string | null;
  readonly okLabel: string;
  /** Scale of the text on a message. */
  readonly scale?: number;
  /** Returns a label that takes precedence over the default one, or null to keep the default. */
  readonly getOverrideLabel?: (flight: FlightView) => string | null;
  /** Replaces the default labels, for a figure that has its own. */
  readonly getLabel?: (flight: FlightView) => string | null;
  /**
   * Without animation, the fraction of the route at which the label is placed. Defaults to the
   * middle.
   */
  readonly getLabelFraction?: (flight: FlightView) => number;
}

export function layoutFigureFlights(
  flights: readonly FlightView[],
  options: FlightOptions,
  now: number,
) {
  return flights.flatMap((flight) => {
    const route = getStraightRoute(flight, options);
    return route === null ? [] : [layoutFlight(flight, route, options, now)];
  });
}

/** An arrived message leaves the end of its trail. One per route is enough. */
export function layoutArrivedFlights(
  arrivedFlights: readonly FlightView[],
  options: FlightOptions,
): readonly FlightMark[] {
  const latestByRoute = new Map(
    arrivedFlights.map((flight) => [`${flight.from}>${flight.to}`, flight]),
  );
  return [...latestByRoute.values()].flatMap((flight) => {
    const route = getStraightRoute(flight, options);
    if (route === null) return [];
    const mark = {
      ...layoutFlight(flight, route, options, flight.dueAt),
      outline: '',
      label: null,
    };
    // Clicking an arrived message selects its delivery, not its cause.
    return [{ ...mark, id: `${flight.id} landed`, event: getEndEvent(flight), hasArrived: true }];
  });
}

/** Returns the event in which a message was delivered or dropped. */
function getEndEvent({ id }: FlightView): number {
  return Number(id.slice('flight/d'.length));
}

/** Returns a straight route from edge to edge. */
function getStraightRoute({ from, to }: FlightView, { getEnd }: FlightOptions): Route | null {
  const [a, b] = [getEnd(from), getEnd(to)];
  if (a === null || b === null || a === b) return null;
  const start = getEdgePoint(a, b);
  const end = getEdgePoint(b, a);
  return {
    from: start,
    to: end,
    control: { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 },
  };
}

export function getEdgePoint(end: RouteEnd, toward: Point): Point {
  const [dx, dy] = [toward.x - end.x, toward.y - end.y];
  const length = Math.hypot(dx, dy) || 1;
  const reach =
    'r' in end
      ? end.r + 2
      : Math.min(
          (end.width / 2) * (length / Math.max(1e-6, Math.abs(dx))),
          (end.height / 2) * (length / Math.max(1e-6, Math.abs(dy))),
        );
  return { x: end.x + (dx / length) * reach, y: end.y + (dy / length) * reach };
}

function layoutFlight(
  flight: FlightView,
  route: Route,
  options: FlightOptions,
  now: number,
): FlightMark {
  const { partitionLine, trailLength, reducedMotion, getEnd, isNarrow, scale = 1 } = options;
  const { dropped, sentAt, dueAt } = flight;
  const [a, b] = [getEnd(flight.from), getEnd(flight.to)];
  const areMembers = a !== null && b !== null && 'r' in a && 'r' in b;
  const cutAt = areMembers ? findCutCrossing(route, a, b, partitionLine) : null;
  const elapsedFraction = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  const length = Math.hypot(route.to.x - route.from.x, route.to.y - route.from.y) || 1;
  // An undeliverable message ends with a cross just before the member.
  const stop =
    dropped?.reason === 'cut' && cutAt !== null
      ? cutAt
      : Math.min(dropped?.fraction ?? 1, 1 - 16 / length);
  const animatedProgress =
    cutAt === null ? elapsedFraction : Math.min(elapsedFraction, 0.5) * 2 * cutAt;
  const progress = dropped !== null ? stop : reducedMotion ? (cutAt ?? 1) : animatedProgress;
  const at = getPointOnRoute(route, progress);
  const trailStart = getPointOnRoute(
    route,
    reducedMotion ? 0 : Math.max(0, progress - trailLength / length),
  );
  const text =
    dropped === null
      ? (options.getOverrideLabel?.(flight) ?? getPayloadLabel(flight, options))
      : null;
  // Without animation the whole route is drawn, with the arrowhead at its end and the label in the
  // middle.
  const labelPosition = reducedMotion
    ? getPointOnRoute(route, options.getLabelFraction?.(flight) ?? 0.5)
    : at;
  return {
    id: flight.id,
    shape: getFlightShape(flight),
    isSmall: false,
    isRejected: flight.reject,
    ...at,
    route,
    progress,
    isDropped: dropped !== null,
    label:
      text === null ? null : { x: labelPosition.x, y: labelPosition.y + 5, anchor: 'middle', text },
    event: dropped === null ? flight.cause : getEndEvent(flight),
    title: `${flight.type} ${flight.label}`.trim(),
    outline: getOutlinePath(flight, text, { at, labelPosition, reducedMotion, isNarrow, scale }),
    fade: { from: trailStart, to: at },
    isQuery: flight.type === 'Vote' || flight.type === 'PreVote',
    hasArrived: false,
  };
}

/** Returns the text on a message, or null if its shape is enough. */
function getPayloadLabel(
  flight: FlightView,
  { getTermLabel, okLabel, getLabel }: FlightOptions,
): string | null {
  if (getLabel !== undefined) return getLabel(flight);
  const { type, label } = flight;
  if (type === 'App' || type === 'Prop')
    return label.includes('=') && !label.startsWith('commit=') ? label : getTermLabel(flight);
  if (type === 'Request') return label.startsWith('put ') ? label.slice(4) : `${label.slice(4)}?`;
  if (type === 'Response') return flight.reject ? null : label === 'OK' ? okLabel : label;
  return null;
}

interface GlyphPlacement {
  readonly at: Point & { readonly angle: number };
  readonly labelPosition: Point;
  readonly scale: number;
  readonly reducedMotion: boolean;
  readonly isNarrow: boolean;
}

function getOutlinePath(
  flight: FlightView,
  text: string | null,
  placement: GlyphPlacement,
): string {
  const { at, labelPosition, reducedMotion, isNarrow, scale } = placement;
  const head = reducedMotion && flight.dropped === null ? getArrowheadPath(at) : '';
  if (flight.dropped !== null) return getCrossPath(at, isNarrow ? 5 : 7);
  if (text !== null)
    return `${head}${getCapsulePath(labelPosition, estimateMonoWidth(text) * scale + 22)}`;
  if (reducedMotion) return head;
  if (flight.type.includes('Vote')) return getDiamondPath(at, isNarrow ? 10 : 14);
  return `M${roundToTenth(at.x - 6)} ${roundToTenth(at.y)}a6 6 0 1 0 12 0a6 6 0 1 0 -12 0Z`;
}

export function getDiamondPath({ x, y }: Point, d: number): string {
  return `M${roundToTenth(x)} ${roundToTenth(y - d)}l${d} ${d}l${-d} ${d}l${-d} ${-d}Z`;
}

function getCrossPath({ x, y }: Point, d: number): string {
  return `M${roundToTenth(x - d)} ${roundToTenth(y - d)}l${2 * d} ${2 * d}m0 ${-2 * d}l${-2 * d} ${2 * d}`;
}

function getCapsulePath({ x, y }: Point, width: number): string {
  const side = roundToTenth(width - 28);
  return `M${roundToTenth(x - side / 2)} ${roundToTenth(y - 14)}h${side}a14 14 0 0 1 0 28h${-side}a14 14 0 0 1 0 -28Z`;
}

function getArrowheadPath({ x, y, angle }: Point & { readonly angle: number }): string {
  const getCorner = (offsetDegrees: number, length: number) => {
    const radians = ((angle + offsetDegrees) * Math.PI) / 180;
    return `${roundToTenth(x - length * Math.cos(radians))} ${roundToTenth(y - length * Math.sin(radians))}`;
  };
  return `M${roundToTenth(x)} ${roundToTenth(y)}L${getCorner(28, 15)}L${getCorner(-28, 15)}Z`;
}
