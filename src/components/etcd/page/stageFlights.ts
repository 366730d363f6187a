import type { FlightView } from '../../network/types';
import { crossing, type FlightMark, shapeOf } from './flights';
import { along, type CutLine, type Point, round, type Way } from './ringGeometry';
import { type BoxMark, widthOf } from './stageClients';

/**
 * Messages of a lesson. What flies has the shape of the place that it fills: an empty vote goes out and comes back
 * full, and a value is written on what carries it.
 */

/** What a way leads to or comes from. */
export type End = (Point & { readonly r: number }) | BoxMark;

export interface Carriage {
  readonly endOf: (entity: string) => End | null;
  readonly line: CutLine | null;
  /** Length of what a message draws behind it. */
  readonly trail: number;
  readonly still: boolean;
  readonly isNarrow: boolean;
  /** A term, where the lesson is about terms; else null. */
  readonly termOf: (flight: FlightView) => string | null;
  readonly ok: string;
  /** So much larger than usual are letters on a message. */
  readonly scale?: number;
  /** Words for a message that comes before the usual ones; null = those. */
  readonly adds?: (flight: FlightView) => string | null;
  /** What is written on a message, where the picture has words of its own. */
  readonly says?: (flight: FlightView) => string | null;
  /** Without motion words stand at this share of the way; where it is not given, in the middle. */
  readonly writtenAt?: (flight: FlightView) => number;
}

export function layoutCarried(flights: readonly FlightView[], carriage: Carriage, now: number) {
  return flights.flatMap((flight) => {
    const way = wayOf(flight, carriage);
    return way === null ? [] : [markOf(flight, way, carriage, now)];
  });
}

/** What has arrived leaves the end of its way; of several on one way one is enough. */
export function layoutLanded(
  landed: readonly FlightView[],
  carriage: Carriage,
): readonly FlightMark[] {
  const ways = new Map(landed.map((flight) => [`${flight.from}>${flight.to}`, flight]));
  return [...ways.values()].flatMap((flight) => {
    const way = wayOf(flight, carriage);
    if (way === null) return [];
    const mark = { ...markOf(flight, way, carriage, flight.dueAt), outline: '', label: null };
    // Of what has arrived one asks what it brought, not what it came from.
    return [{ ...mark, id: `${flight.id} landed`, event: endingOf(flight), isOver: true }];
  });
}

/** The event in which a message has ended. */
function endingOf({ id }: FlightView): number {
  return Number(id.slice('flight/d'.length));
}

/** Straight, from edge to edge. */
function wayOf({ from, to }: FlightView, { endOf }: Carriage): Way | null {
  const [a, b] = [endOf(from), endOf(to)];
  if (a === null || b === null || a === b) return null;
  const start = edgeOf(a, b);
  const end = edgeOf(b, a);
  return {
    from: start,
    to: end,
    control: { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 },
  };
}

export function edgeOf(end: End, toward: Point): Point {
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

function markOf(flight: FlightView, way: Way, carriage: Carriage, now: number): FlightMark {
  const { line, trail, still, endOf, isNarrow, scale = 1 } = carriage;
  const { dropped, sentAt, dueAt } = flight;
  const [a, b] = [endOf(flight.from), endOf(flight.to)];
  const areMembers = a !== null && b !== null && 'r' in a && 'r' in b;
  const cutAt = areMembers ? crossing(way, a, b, line) : null;
  const share = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  const length = Math.hypot(way.to.x - way.from.x, way.to.y - way.from.y) || 1;
  // Who is not there is not reached: the cross stands before the member.
  const stop =
    dropped?.reason === 'cut' && cutAt !== null
      ? cutAt
      : Math.min(dropped?.fraction ?? 1, 1 - 16 / length);
  const moving = cutAt === null ? share : Math.min(share, 0.5) * 2 * cutAt;
  const travelled = dropped !== null ? stop : still ? (cutAt ?? 1) : moving;
  const at = along(way, travelled);
  const behind = along(way, still ? 0 : Math.max(0, travelled - trail / length));
  const text = dropped === null ? (carriage.adds?.(flight) ?? carriedBy(flight, carriage)) : null;
  // Without motion the whole way is there at once: its head is at its end, its words are in the middle.
  const written = still ? along(way, carriage.writtenAt?.(flight) ?? 0.5) : at;
  return {
    id: flight.id,
    shape: shapeOf(flight),
    small: false,
    refused: flight.reject,
    ...at,
    way,
    travelled,
    ended: dropped !== null,
    label: text === null ? null : { x: written.x, y: written.y + 5, anchor: 'middle', text },
    event: dropped === null ? flight.cause : endingOf(flight),
    title: `${flight.type} ${flight.label}`.trim(),
    outline: outlineOf(flight, text, { at, written, still, isNarrow, scale }),
    fade: { from: behind, to: at },
    isAsking: flight.type === 'Vote' || flight.type === 'PreVote',
    isOver: false,
  };
}

/** What is written on a message; null = its shape says it all. */
function carriedBy(flight: FlightView, { termOf, ok, says }: Carriage): string | null {
  if (says !== undefined) return says(flight);
  const { type, label } = flight;
  if (type === 'App' || type === 'Prop')
    return label.includes('=') && !label.startsWith('commit=') ? label : termOf(flight);
  if (type === 'Request') return label.startsWith('put ') ? label.slice(4) : `${label.slice(4)}?`;
  if (type === 'Response') return flight.reject ? null : label === 'OK' ? ok : label;
  return null;
}

interface Spot {
  readonly at: Point & { readonly angle: number };
  readonly written: Point;
  readonly scale: number;
  readonly still: boolean;
  readonly isNarrow: boolean;
}

function outlineOf(flight: FlightView, text: string | null, spot: Spot): string {
  const { at, written, still, isNarrow, scale } = spot;
  const head = still && flight.dropped === null ? headAt(at) : '';
  if (flight.dropped !== null) return crossAt(at, isNarrow ? 5 : 7);
  if (text !== null) return `${head}${capsuleAt(written, widthOf(text) * scale + 22)}`;
  if (still) return head;
  if (flight.type.includes('Vote')) return diamondAt(at, isNarrow ? 10 : 14);
  return `M${round(at.x - 6)} ${round(at.y)}a6 6 0 1 0 12 0a6 6 0 1 0 -12 0Z`;
}

export function diamondAt({ x, y }: Point, d: number): string {
  return `M${round(x)} ${round(y - d)}l${d} ${d}l${-d} ${d}l${-d} ${-d}Z`;
}

function crossAt({ x, y }: Point, d: number): string {
  return `M${round(x - d)} ${round(y - d)}l${2 * d} ${2 * d}m0 ${-2 * d}l${-2 * d} ${2 * d}`;
}

function capsuleAt({ x, y }: Point, width: number): string {
  const side = round(width - 28);
  return `M${round(x - side / 2)} ${round(y - 14)}h${side}a14 14 0 0 1 0 28h${-side}a14 14 0 0 1 0 -28Z`;
}

function headAt({ x, y, angle }: Point & { readonly angle: number }): string {
  const corner = (turn: number, length: number) => {
    const radians = ((angle + turn) * Math.PI) / 180;
    return `${round(x - length * Math.cos(radians))} ${round(y - length * Math.sin(radians))}`;
  };
  return `M${round(x)} ${round(y)}L${corner(28, 15)}L${corner(-28, 15)}Z`;
}
