import type { FigureProps } from '../../../ui/viewProps';
import type { FlightView } from '../../network/types';
import type { LaneView } from '../laneView';
import { printSpan } from './sentences';
import type { StoryTexts } from './storyTexts';
import type { NodeMark } from './stripLayout';

/** A message on its way, or the way that one has come in this step. */
export interface WayMark {
  /** `flight/d17`: a click asks about event 17. */
  readonly id: string;
  /** A question is hollow; what carries a value, or an answer, is filled. */
  readonly look: 'asks' | 'tells' | 'died' | 'landed';
  /** As far as it has come. */
  readonly path: string;
  readonly head: Point;
  readonly text: string;
  /** Of the capsule around the words. */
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

interface WaysInput extends Pick<FigureProps, 'landed' | 'still' | 'show'> {
  readonly flights: readonly FlightView[];
  readonly lane: LaneView;
  readonly at: number;
  readonly key: string;
  readonly nodes: readonly NodeMark[];
  /** Whoever else sends and hears. */
  readonly readers: readonly (Rect & { readonly id: string })[];
  /** Where the network is cut; null = nowhere. */
  readonly cut: number | null;
  /** How high a message between places may rise; 0 = it keeps to the row. */
  readonly bow: number;
  readonly isSmall: boolean;
  readonly words: StoryTexts;
}

/** Where on its way a message stands when nothing moves. */
const STILL = 0.62;

export function layoutWays(input: WaysInput): WayMark[] {
  const { flights, landed, show, still, at } = input;
  const over = show.has('times') ? landed.flatMap((flight) => comeWay(flight, input) ?? []) : [];
  const under = flights.flatMap((flight): WayMark[] => {
    const way = wayOf(flight, input);
    if (way === null) return [];
    const { dropped, sentAt, dueAt } = flight;
    const share = Math.min(1, Math.max(0, (at - sentAt) / Math.max(1, dueAt - sentAt)));
    // The model ends a message in the middle of its link; here it ends where the cut is drawn.
    const come =
      way.cutAt === null
        ? (dropped?.fraction ?? (still ? STILL : share))
        : dropped !== null || still
          ? way.cutAt
          : Math.min(share, 0.5) * 2 * way.cutAt;
    const text = dropped === null ? wordsOf(flight, input) : '';
    return [
      {
        id: flight.id,
        look: dropped !== null ? 'died' : isQuestion(flight) ? 'asks' : 'tells',
        path: pathTo(way, come),
        head: pointAt(way, come),
        text,
        width: text === '' ? 0 : widthOf(text),
      },
    ];
  });
  return [...over, ...under];
}

/** Between places the way stays drawn, with its time: what a wait is made of can be added up. */
function comeWay(flight: FlightView, input: WaysInput): WayMark | null {
  const way = wayOf(flight, input);
  if (way === null || way.control.y === way.from.y) return null;
  const time = printSpan(flight.dueAt - flight.sentAt);
  return {
    id: flight.id,
    look: 'landed',
    path: pathTo(way, 1),
    head: pointAt(way, 0.5),
    text: time,
    width: widthOf(time),
  };
}

/** A bent line; its middle is half as high as the control point. */
interface Way {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
  /** Share of the way at which the network is cut; null = it is not. */
  readonly cutAt: number | null;
}

function wayOf(
  { from, to }: Pick<FlightView, 'from' | 'to'>,
  { nodes, readers, cut, bow, isSmall }: WaysInput,
): Way | null {
  const stands = (id: string) => {
    const node = nodes.find((one) => one.id === id);
    if (node !== undefined) return { x: node.x, y: node.y, half: node.r, isNode: true };
    const box = readers.find((one) => one.id === id);
    if (box === undefined) return null;
    const half = box.width / 2;
    return { x: box.x + half, y: box.y + box.height / 2, half, isNode: false };
  };
  const [a, b] = [stands(from), stands(to)];
  if (a === null || b === null) return null;
  const right = b.x > a.x ? 1 : -1;
  const cutBetween = (start: Point, end: Point) => {
    const share = cut === null ? 0 : (cut - start.x) / (end.x - start.x);
    return share > 0 && share < 1 ? share : null;
  };
  const between = nodes.some(({ x }) => (x - a.x) * right > 0 && (b.x - x) * right > 0);
  if (bow > 0 && a.isNode && b.isNode && between) {
    // Leftwards above the row, rightwards under it, so that a question and its answer do not share a line.
    const side = -right;
    const most = Math.max(...nodes.map(({ x }) => x)) - Math.min(...nodes.map(({ x }) => x));
    const rise = (Math.abs(b.x - a.x) / most) * bow;
    const rim = (one: typeof a) => ({ x: one.x, y: one.y - side * (one.half + 6) });
    const [start, end] = [rim(a), rim(b)];
    const control = { x: (a.x + b.x) / 2, y: start.y - side * 2 * rise };
    return { from: start, control, to: end, cutAt: cutBetween(start, end) };
  }
  // On a phone things stand so close that a message goes from middle to middle, or nobody would see it go.
  const edge = isSmall ? 0 : right;
  const start = { x: a.x + edge * a.half, y: a.y };
  const end = { x: b.x - edge * b.half, y: b.y };
  const control = { x: (start.x + end.x) / 2, y: a.y };
  return { from: start, control, to: end, cutAt: cutBetween(start, end) };
}

function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

function pointAt({ from, control, to }: Way, share: number): Point {
  return between(between(from, control, share), between(control, to, share), share);
}

function pathTo(way: Way, share: number): string {
  const control = between(way.from, way.control, share);
  const end = pointAt(way, share);
  const print = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return `M${print(way.from)}Q${print(control)} ${print(end)}`;
}

/** Also what a follower passes on, and what a leader asks before it answers. */
function isQuestion({ type, label }: FlightView): boolean {
  return ['ReadIndex', 'Heartbeat', 'GET'].includes(type) || (type === 'Request' && label === '');
}

/** A machine says that it has a write, in each protocol's word. */
export function isConfirmation({ type, label, reject }: FlightView): boolean {
  return (
    !reject &&
    (['AppResp', 'Appended', 'ACK', 'HINTED'].includes(type) || (type === 'Vote' && !label))
  );
}

/** What a message carries, as the sentence calls it; '' = a plain dot. */
function wordsOf(flight: FlightView, { key, lane, words }: WaysInput): string {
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
      return label === 'heartbeat' ? '' : words.stillLeader;
    case 'HeartbeatResp':
      return label === '' ? '' : words.yes;
    case 'HINT':
      return `${key}=${lane.nodes.find(({ id }) => id === flight.from)?.hinted?.[0] ?? '…'}`;
    case 'ReadIndexResp':
      return words.yes;
    default: {
      if (!label.startsWith('commit=')) return /^\w+=/.test(label) ? label : '';
      // From then on a follower may tell what its leader tells already.
      const [value] = lane.nodes.find(({ leads }) => leads)?.values ?? [];
      return value === undefined ? '' : `${key}=${value}`;
    }
  }
}

const LETTER = 8.5;
const HANGUL = 14;

function widthOf(text: string): number {
  return [...text].reduce((sum, one) => sum + (one >= '\u1100' ? HANGUL : LETTER), 18);
}
