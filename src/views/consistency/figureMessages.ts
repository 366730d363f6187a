/** The messages of one store in the lesson figure, and the latencies between its regions. */

import { least } from 'd3-array';
import { getTypicalLatency } from '../../sim/network/latency';
import type { FlightView } from '../../sim/network/types';
import { areasOverlap, getRoutePosition, type Point } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark } from '../../viz/kit/link';
import { createMessageMark } from '../../viz/kit/message';
import { createTagMark, measureTag } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { formatSpan } from './laneSummary';
import { getLinkRoute } from './storeGeometry';
import { getStoreTone, type StoreContext } from './storeMarks';

/** Position of a message on its route when animation is off. */
const REDUCED_MOTION_PROGRESS = 0.62;

/** `clients` has the wire of each drawn client, from its node. */
export function layoutMessages(
  input: StoreContext,
  clients: ReadonlyMap<string, readonly Point[]>,
): Mark[] {
  const { instant, geometry, reducedMotion, fontSize } = input;
  const locate = (id: string) => geometry.nodes.find((node) => node.id === id);
  const flights = [...instant.objects.values()].filter((object) => object.kind === 'flight');
  return flights.flatMap((flight) => {
    const { id, from, to, dropped, sentAt, dueAt } = flight;
    const [a, b] = [locate(from), locate(to)];
    const wire = a && b && getLinkRoute(a, b, geometry.r);
    const route = wire ?? clients.get(to) ?? clients.get(from)?.toReversed();
    if (route === undefined) return [];
    const elapsed = Math.min(1, Math.max(0, (instant.at - sentAt) / Math.max(1, dueAt - sentAt)));
    const cutAt = wire && a.side !== b.side ? least(findGapFractions(wire, input)) : undefined;
    // The simulation drops a message halfway along its link; the figure drops it at the cut.
    const progress =
      cutAt === undefined
        ? (dropped?.fraction ?? (reducedMotion ? REDUCED_MOTION_PROGRESS : elapsed))
        : cutAt * (dropped !== null || reducedMotion ? 1 : Math.min(1, 2 * elapsed));
    const position = getRoutePosition(route, progress);
    const text = getMessageLabel(flight, input);
    const ends = [from, to].map((end) => end.split('/').at(-1)).join(' → ');
    const item = { id, entity: id.replace('flight/d', 'event/'), label: `${flight.type}, ${ends}` };
    if (dropped !== null) {
      const cross = { ...item, text: '', icon: 'cross', tone: 'fail', style: 'middle' } as const;
      const x = position.x - 1.6 * fontSize * position.direction.x;
      return createLabelMark(cross, { x, y: position.y }, 1.4 * fontSize);
    }
    const isReply = /Resp/.test(flight.type) || isConfirmation(flight);
    const tone = clients.has(from) ? 'ink' : getStoreTone(input.lane);
    const kind = flight.reject ? 'rejected' : isReply ? 'response' : 'request';
    return createMessageMark({ ...item, text, kind, tone }, position, fontSize);
  });
}

/** The fractions of a wire at which it passes from one plate to the next. */
function findGapFractions([a, b]: readonly [Point, Point], { geometry }: StoreContext): number[] {
  return geometry.gaps.map((x) => (x - a.x) / (b.x - a.x)).filter((at) => at > 0 && at < 1);
}

/**
 * Labels one wire between each two regions with its latency, unless one of `obstacles` is in the
 * way. In a step about time, the messages between regions stay as arrows instead, so that the parts
 * of a wait can be added up.
 */
export function layoutLatencies(store: StoreContext, obstacles: readonly Mark[]): Mark[] {
  const {
    geometry: { plates, nodes, r },
    network,
    arrivedMessages,
    show,
    lane,
    fontSize,
  } = store;
  if (nodes[0]?.side !== '') return [];
  const createTime = (id: string, micros: number, wire: [Point, Point], shift: number) => {
    const tone = shift ? getStoreTone(lane) : 'ink';
    const tag = { id, text: formatSpan(micros), tone, isSolid: shift !== 0 };
    const { width, height } = measureTag(tag, fontSize);
    const fractions = findGapFractions(wire, store);
    const { x, y } = getRoutePosition(wire, fractions.at(-1) ?? 0.5);
    return createTagMark(tag, { x: x - width / 2, y: y - height / 2 + shift }, fontSize);
  };
  const trips = new Map<string, Mark[]>();
  for (const { from, to, sentAt, dueAt } of show.has('times') ? arrivedMessages : []) {
    const [a, b] = [from, to].map((id) => nodes.find((node) => node.id === id));
    if (!a || !b || findGapFractions([a, b], store).length === 0) continue;
    const shift = Math.sign(a.x - b.x) * 0.45 * fontSize;
    const route = getLinkRoute({ x: a.x, y: a.y + shift }, { x: b.x, y: b.y + shift }, 1.1 * r);
    const id = `${a.id} to ${b.name}`;
    const arrow = createArrowMark({ id, route, tone: getStoreTone(lane) }, 1.3 * fontSize);
    trips.set(id, [arrow, createTime(`${id} time`, dueAt - sentAt, route, shift)]);
  }
  if (trips.size > 0)
    return [0, 1].flatMap((i) => [...trips.values()].flatMap((trip) => trip[i] ?? []));
  const labels: Mark[] = [];
  for (const [i, left] of plates.entries())
    for (const [k, right] of plates.slice(i + 1).entries()) {
      // Neighbors use their upper wire, and others the lower one.
      const a = left.nodes.findLast(({ outward }) => k > 0 || outward < 0);
      const b = right.nodes.at(k > 0 ? -1 : 0);
      const link = network?.links.find(({ from, to }) => from === a?.name && to === b?.name);
      if (!a || !b || !link) continue;
      const label = createTime(
        `${a.id} ${b.name} latency`,
        getTypicalLatency(link.latency),
        [a, b],
        0,
      );
      if (![...obstacles, ...labels].some((mark) => areasOverlap(mark, label))) labels.push(label);
    }
  return labels;
}

/** Whether the message acknowledges a write, in any protocol. */
export function isConfirmation({ type, label, reject }: FlightView): boolean {
  return (
    !reject &&
    (['AppResp', 'Appended', 'ACK', 'HINTED'].includes(type) || (type === 'Vote' && !label))
  );
}

/** Returns a message's label in the lesson's terms; '' draws a small pointer. */
function getMessageLabel(
  flight: FlightView,
  { register: key, lane, figureTexts }: StoreContext,
): string {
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
