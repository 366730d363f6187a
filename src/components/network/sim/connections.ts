import { Cells } from '../../../kernel/cells';
import { mergeCauses } from '../../../kernel/effects';
import type {
  Delivery,
  EntityId,
  EventId,
  Micros,
  Note,
  Occurrence,
  Pending,
  Posting,
  Routed,
  WakeBody,
} from '../../../kernel/types';
import { isMemberId } from '../../etcd/members';
import type { ReachableBody, UnreachableBody } from '../types';
import { type Connection, connectionChart, connectionKey, OPEN, type Way } from './connection';
import { typicalLatency } from './latency';
import { double, isAcknowledged, transmit } from './segment';
import { isCut, type NetworkState, ruleOf } from './state';

/**
 * What TCP promises to every process: messages arrive in order, what is lost is sent again, and after seconds of
 * silence the connection breaks, which both ends learn. A connection is kept only while something is missing on it.
 */

/** Linux waits at least so long beyond the round trip before it sends again (TCP_RTO_MIN), then doubles the wait. */
const LEAST_WAIT = 200_000;
/** The first repetition is a probe (RFC 8985, tail loss probe): behind the next one nothing new is sent any more. */
const PROBES = 1;
/** etcd's peers give a connection up on which they read nothing for so long (rafthttp, DefaultConnReadTimeout). */
const SILENCE = 5_000_000;
/** Between two tries to connect: Linux sends the first packet of a connection again after a second (RFC 6298). */
const REDIAL = 1_000_000;

/** A connection while one event is applied to it. */
interface Turn {
  net: NetworkState;
  readonly now: Micros;
  readonly ends: Connection['ends'];
  readonly before: Connection | undefined;
  /** What this event adds to the causes of what is sent again. */
  readonly because: readonly EventId[];
  chart: Connection['chart'];
  readonly ways: [Way | null, Way | null];
  since: Micros;
  /** Of a broken connection: the next try to connect. */
  dial: Micros | null;
  readonly postings: Posting[];
}

function openTurn(
  net: NetworkState,
  key: string,
  { now, from, to, because }: Pick<Routed, 'now' | 'from' | 'to'> & Pick<Turn, 'because'>,
): Turn {
  const before = net.connections.get(key);
  return {
    net,
    now,
    ends: before?.ends ?? (from < to ? [from, to] : [to, from]),
    before,
    because,
    chart: before?.chart ?? OPEN,
    ways: before === undefined ? [null, null] : [...before.ways],
    since: before?.since ?? now,
    dial: before?.due ?? null,
    postings: [],
  };
}

/** The network after a turn; a connection on which nothing is missing is forgotten. */
function closeTurn(turn: Turn, causes: readonly EventId[]): NetworkState {
  const { net, ends, before, chart, ways, since, postings, now } = turn;
  const key = connectionKey(...ends);
  if (chart.value === 'open')
    return before === undefined ? net : { ...net, connections: net.connections.without(key) };
  const due = isBroken(turn) ? turn.dial : earliest(ways);
  if (due !== null && due !== before?.due) {
    const delivery: Delivery = { fate: 'wakes', after: due - now, key };
    postings.push({ now, from: ends[0], to: ends[1], body: { type: 'WAKE' }, causes, delivery });
  }
  const connection: Connection = { ends, chart, ways: [...ways], since, due };
  return { ...net, connections: net.connections.with(key, connection) };
}

function earliest(ways: Connection['ways']): Micros {
  return Math.min(...ways.map((way) => way?.due ?? Number.POSITIVE_INFINITY));
}

function isBroken({ chart }: Pick<Turn, 'chart'>): boolean {
  return chart.value === 'broken';
}

function tell(turn: Turn, type: Parameters<typeof connectionChart.transition>[1]['type']): void {
  [turn.chart] = connectionChart.transition(turn.chart, { type });
  turn.since = turn.now;
}

/** Notes what is missing in one direction; the chart moves only when that changes its state. */
function setWay(turn: Turn, side: 0 | 1, way: Way | null): void {
  turn.ways[side] = way;
  if (isBroken(turn)) return;
  const isMissing = turn.ways.some((one) => one !== null);
  if (isMissing !== (turn.chart.value === 'retransmitting'))
    tell(turn, isMissing ? 'MISSING' : 'ACKNOWLEDGED');
}

/**
 * Decides the fate of one message: how long it takes, whether it is lost, doubled, or ends at a cut.
 * A message without a way ends in the middle of its link, after half its latency, so that one sees where.
 */
export function route(
  net: NetworkState,
  message: Routed,
): readonly [NetworkState, readonly Delivery[]] {
  const { from, to } = message;
  // What the viewer's own hand does needs no network.
  if (from.startsWith('you/')) return [net, [{ fate: 'arrives', after: 0 }]];
  const link = net.linkBetween(from, to);
  if (link.isLocal) return [net, [{ fate: 'arrives', after: 0 }]];
  const { raw } = net.spec;
  // While nothing is wrong anywhere, a connection does nothing that one could see.
  if (!raw && !(net.isClean && net.connections === Cells.none())) return carry(net, message);
  const [next, { latency, lost }] = transmit(net, link, message);
  if (lost !== null)
    return [next, [{ fate: 'dropped', after: Math.ceil(latency / 2), reason: lost }]];
  const first: Delivery = { fate: 'arrives', after: latency };
  const copy = raw ? double(next, link, message) : null;
  return copy === null
    ? [next, [first]]
    : [copy[0], [first, { fate: 'arrives', after: copy[1].latency }]];
}

/** One message on a network on which not everything is well. */
function carry(net: NetworkState, message: Routed): readonly [NetworkState, readonly Delivery[]] {
  const { from, to, now, causes } = message;
  const turn = openTurn(net, connectionKey(from, to), { now, from, to, because: [] });
  send(turn, message);
  const next = closeTurn(turn, causes);
  return [next, turn.postings.map(({ delivery }) => delivery)];
}

function send(turn: Turn, message: Routed): void {
  const side = message.from === turn.ends[0] ? 0 : 1;
  const way = turn.ways[side];
  if (isBroken(turn)) {
    sendUnconnected(turn, side, message);
    return;
  }
  if (way !== null && (way.tries > PROBES || way.waiting.length > 0)) {
    sendBehind(turn, side, way, message);
    return;
  }
  const isLost = put(turn, message);
  if (!isLost && isAcknowledged(turn.net, message)) setWay(turn, side, null);
  else if (way === null) setWay(turn, side, missing(turn, message, isLost));
  else if (isLost) setWay(turn, side, { ...way, hasArrived: false, waiting: [message] });
}

function missing(turn: Turn, message: Routed, isLost: boolean): Way {
  const { now } = turn;
  const waiting = isLost ? [message] : [];
  const due = now + patience(turn);
  return { since: now, tries: 0, due, isAskedFor: false, hasArrived: !isLost, waiting };
}

/** Behind what is missing everything waits: the other end reads in order. */
function sendBehind(turn: Turn, side: 0 | 1, way: Way, message: Routed): void {
  let { due, isAskedFor } = way;
  // A message at a cut is seen to end there, whatever the one before it waits for.
  if (isCut(turn.net, message.from, message.to)) put(turn, message);
  else if (!isAskedFor && way.tries <= PROBES && getsThrough(turn, message)) {
    // Its acknowledgement tells at once what is missing before it (RFC 8985, RACK).
    isAskedFor = true;
    due = Math.min(due, turn.now + roundTrip(turn));
  }
  setWay(turn, side, { ...way, due, isAskedFor, waiting: [...way.waiting, message] });
}

/** Without a connection a message waits for the next one, if packets get through, or is gone. */
function sendUnconnected(turn: Turn, side: 0 | 1, message: Routed): void {
  const { from, to } = message;
  if (isCut(turn.net, from, to)) put(turn, message);
  else if (turn.dial !== null) {
    const waiting = [...(turn.ways[side]?.waiting ?? []), message];
    setWay(turn, side, { ...missing(turn, message, true), waiting });
  }
}

/** Puts a message on its link, now; says whether it is lost there. */
function put(turn: Turn, message: Routed): boolean {
  const { now, because } = turn;
  const { from, to } = message;
  const [net, { latency, lost }] = transmit(turn.net, turn.net.linkBetween(from, to), {
    from,
    to,
    now,
  });
  turn.net = net;
  const delivery: Delivery =
    lost === null
      ? { fate: 'arrives', after: latency }
      : { fate: 'dropped', after: Math.ceil(latency / 2), reason: lost };
  const causes = mergeCauses(message.causes, because);
  turn.postings.push({ ...message, now, causes, delivery });
  return lost !== null;
}

/** A packet that brings nothing new, and its acknowledgement. */
function getsThrough(turn: Turn, way: Pick<Routed, 'from' | 'to'>): boolean {
  const { from, to } = way;
  const [net, { lost }] = transmit(turn.net, turn.net.linkBetween(from, to), {
    from,
    to,
    now: turn.now,
  });
  turn.net = net;
  return lost === null && isAcknowledged(net, way);
}

function roundTrip({ net, ends: [a, b] }: Turn): Micros {
  return [ruleOf(net, net.linkBetween(a, b)), ruleOf(net, net.linkBetween(b, a))].reduce(
    (sum, { latency, jitter }) => sum + typicalLatency(latency) + Math.round(jitter / 2),
    0,
  );
}

function patience(turn: Turn): Micros {
  return roundTrip(turn) + LEAST_WAIT;
}

/** Whether a connection still waits for this instant. */
export function awaits(net: NetworkState, key: string, at: Micros): boolean {
  return net.connections.get(key)?.due === at;
}

/** A connection has waited long enough for something. */
export function wake(
  net: NetworkState,
  { id, at: now, body }: Occurrence,
): readonly [NetworkState, readonly Note[], readonly Posting[]] {
  // Only connections make the network wake.
  const { key } = body as WakeBody;
  const [from = '', to = ''] = key.split('~');
  const turn = openTurn(net, key, { now, from, to, because: [id] });
  const { value } = turn.chart;
  if (isBroken(turn)) dial(turn);
  else if (turn.ways.some((way) => way !== null && now >= way.since + SILENCE)) giveUp(turn);
  else
    for (const side of [0, 1] as const) {
      const way = turn.ways[side];
      if (way !== null && way.due <= now) repeat(turn, side, way);
    }
  const next = closeTurn(turn, [id]);
  const state = turn.chart.value;
  const note: Note = { reason: 'connection', about: 'network', data: { from, to, state } };
  return [next, value === state ? [] : [note], turn.postings];
}

/** Sends the oldest packet again that nobody has acknowledged; what waits behind it follows when that has helped. */
function repeat(turn: Turn, side: 0 | 1, way: Way): void {
  const { now, ends } = turn;
  const [from, to] = [ends[side], ends[1 - side] as EntityId];
  const [first, ...rest] = way.waiting;
  let isHeard: boolean;
  let { hasArrived, waiting } = way;
  if (hasArrived || first === undefined) isHeard = getsThrough(turn, { from, to });
  else {
    hasArrived = !put(turn, first);
    if (hasArrived) waiting = rest;
    isHeard = hasArrived && isAcknowledged(turn.net, first);
  }
  if (isHeard) {
    setWay(turn, side, null);
    for (const message of waiting) send(turn, message);
    return;
  }
  const tries = way.isAskedFor ? way.tries : way.tries + 1;
  const wait = patience(turn) * 2 ** Math.max(0, tries - PROBES);
  const due = Math.min(now + wait, way.since + SILENCE);
  const left = { ...way, tries, due, isAskedFor: false, hasArrived };
  const isReadOn = hasArrived && tries <= PROBES;
  setWay(turn, side, { ...left, waiting: isReadOn ? [] : waiting });
  if (isReadOn) for (const message of waiting) send(turn, message);
}

/** The connection breaks: what was on it is gone, and both ends learn it. */
function giveUp(turn: Turn): void {
  tell(turn, 'SILENCE');
  turn.ways.fill(null);
  turn.dial = nextDial(turn);
  tellEnds(turn, 'UNREACHABLE');
}

function tellEnds(turn: Turn, type: (ReachableBody | UnreachableBody)['type']): void {
  const { ends, now, because: causes } = turn;
  for (const [to, peer] of [ends, [ends[1], ends[0]] as const]) {
    const body = { type, peer };
    turn.postings.push({ now, from: peer, to, body, causes, delivery: { fate: 'told' } });
  }
}

/** Tries to connect anew: a packet there and one back. */
function dial(turn: Turn): void {
  const [from, to] = turn.ends;
  if (!getsThrough(turn, { from, to })) {
    turn.dial = nextDial(turn);
    // Whoever wants to say something gives up with the try to connect.
    if (turn.dial === null) turn.ways.fill(null);
    return;
  }
  const waiting = turn.ways.flatMap((way) => way?.waiting ?? []);
  turn.ways.fill(null);
  tell(turn, 'CONNECTED');
  if (turn.ends.every(isMemberId)) tellEnds(turn, 'REACHABLE');
  for (const message of waiting) send(turn, message);
}

/** Both ends try again and again; only where packets may get through is it worth an event. */
function nextDial({ net, ends: [a, b], since, now }: Turn): Micros | null {
  if (isCut(net, a, b) || isCut(net, b, a)) return null;
  return since + (Math.floor((now - since) / REDIAL) + 1) * REDIAL;
}

/** After a change of the network: connections that were broken may be opened anew. */
export function redial(
  net: NetworkState,
  { id, at: now }: Occurrence,
): readonly [NetworkState, readonly Posting[]] {
  let next = net;
  const postings: Posting[] = [];
  for (const [key, { ends, chart, due }] of net.connections) {
    if (chart.value !== 'broken' || due !== null) continue;
    const turn = openTurn(next, key, { now, from: ends[0], to: ends[1], because: [id] });
    turn.dial = nextDial(turn);
    next = closeTurn(turn, [id]);
    postings.push(...turn.postings);
  }
  return [next, postings];
}

/** Messages that a cut has ended on their way are sent again like all others. */
export function severed(
  net: NetworkState,
  { id, at: now }: Occurrence,
  ended: readonly Pending[],
): readonly [NetworkState, readonly Posting[]] {
  if (net.spec.raw) return [net, []];
  let next = net;
  const postings: Posting[] = [];
  for (const { from, to } of firstOfEach(ended)) {
    const turn = openTurn(next, connectionKey(from, to), { now, from, to, because: [id] });
    if (isBroken(turn)) continue;
    const own = ended.filter((one) => one.from === from && one.to === to);
    const lost = own.map((one): Routed => ({ ...one, now: one.sentAt }));
    const side = from === turn.ends[0] ? 0 : 1;
    const way = turn.ways[side];
    const since = own[0]?.sentAt ?? now;
    setWay(turn, side, {
      since: Math.min(since, way?.since ?? since),
      tries: way?.tries ?? 0,
      due: way?.due ?? Math.max(now + 1, since + patience(turn)),
      isAskedFor: false,
      hasArrived: false,
      waiting: [...lost, ...(way?.waiting ?? [])],
    });
    next = closeTurn(turn, [id]);
    postings.push(...turn.postings);
  }
  return [next, postings];
}

function firstOfEach(ended: readonly Pending[]): readonly Pending[] {
  return ended.filter(
    ({ from, to }, i) => ended.findIndex((one) => one.from === from && one.to === to) === i,
  );
}
