/**
 * Models TCP's guarantees: messages arrive in order, lost ones are retransmitted, and after seconds
 * of silence the connection breaks and both ends are told. A connection is stored only while it has
 * unacknowledged data or is broken.
 */

import { mergeCauses } from '../kernel/effects';
import { LinkedMap } from '../kernel/linkedMap';
import type {
  CurrentEvent,
  Delivery,
  EntityId,
  EventId,
  Micros,
  NetworkDelivery,
  Note,
  OutgoingMessage,
  PendingEvent,
  WakeBody,
} from '../kernel/types';
import {
  type Connection,
  connectionChart,
  type DirectionState,
  getConnectionKey,
  OPEN_CHART_STATE,
} from './connection';
import { getTypicalLatency } from './latency';
import { isMemberId } from './memberId';
import { duplicatePacket, isAcknowledged, transmit } from './segment';
import { getLinkRule, hasLostPower, isCut, type NetworkState } from './state';
import type { ReachableBody, UnreachableBody } from './types';

/**
 * Linux waits at least this long beyond the round trip before it retransmits (TCP_RTO_MIN), then
 * doubles the wait.
 */
const TCP_RTO_MIN_MICROS = 200_000;
/**
 * The first retransmission is a tail loss probe (RFC 8985). After the next one, no new data is
 * sent.
 */
const TAIL_LOSS_PROBES = 1;
/**
 * etcd peers close a connection after reading nothing for this long (rafthttp,
 * DefaultConnReadTimeout).
 */
const READ_TIMEOUT_MICROS = 5_000_000;
/** Interval between connection attempts: Linux retransmits a SYN after one second (RFC 6298). */
const REDIAL_INTERVAL_MICROS = 1_000_000;

const AT_ONCE: readonly Delivery[] = [{ outcome: 'arrives', after: 0 }];

/** A mutable working copy of a connection while one event is applied to it. */
interface ConnectionContext {
  net: NetworkState;
  readonly now: Micros;
  readonly ends: Connection['ends'];
  readonly before: Connection | undefined;
  /** Causes that this event adds to retransmitted messages. */
  readonly extraCauses: readonly EventId[];
  chart: Connection['chart'];
  readonly directionStates: [DirectionState | null, DirectionState | null];
  since: Micros;
  /** For a broken connection, the time of the next connection attempt. */
  nextDialAt: Micros | null;
  readonly postings: NetworkDelivery[];
}

function openContext(
  net: NetworkState,
  key: string,
  {
    now,
    from,
    to,
    extraCauses,
  }: Pick<OutgoingMessage, 'now' | 'from' | 'to'> & Pick<ConnectionContext, 'extraCauses'>,
): ConnectionContext {
  const before = net.connections.get(key);
  return {
    net,
    now,
    ends: before?.ends ?? (from < to ? [from, to] : [to, from]),
    before,
    extraCauses,
    chart: before?.chart ?? OPEN_CHART_STATE,
    directionStates: before === undefined ? [null, null] : [...before.directionStates],
    since: before?.since ?? now,
    nextDialAt: before?.due ?? null,
    postings: [],
  };
}

/**
 * Returns the network with the context's changes. A connection with nothing unacknowledged is
 * removed.
 */
function commitContext(ctx: ConnectionContext, causes: readonly EventId[]): NetworkState {
  const { net, ends, before, chart, directionStates, since, postings: deliveries, now } = ctx;
  const key = getConnectionKey(...ends);
  if (chart.value === 'open')
    return before === undefined ? net : { ...net, connections: net.connections.without(key) };
  const due = isBroken(ctx) ? ctx.nextDialAt : getEarliestDue(directionStates);
  if (due !== null && due !== before?.due) {
    const delivery: Delivery = { outcome: 'wakes', after: due - now, key };
    deliveries.push({ now, from: ends[0], to: ends[1], body: { type: 'WAKE' }, causes, delivery });
  }
  const connection: Connection = { ends, chart, directionStates: [...directionStates], since, due };
  return { ...net, connections: net.connections.with(key, connection) };
}

function getEarliestDue(ways: Connection['directionStates']): Micros {
  return Math.min(...ways.map((direction) => direction?.due ?? Number.POSITIVE_INFINITY));
}

function isBroken({ chart }: Pick<ConnectionContext, 'chart'>): boolean {
  return chart.value === 'broken';
}

function transitionChart(
  ctx: ConnectionContext,
  type: Parameters<typeof connectionChart.transition>[1]['type'],
): void {
  ctx.chart = connectionChart.transition(ctx.chart, { type });
  ctx.since = ctx.now;
}

/**
 * Sets one direction's state, and moves the statechart only if that changes the connection's state.
 */
function setDirection(ctx: ConnectionContext, side: 0 | 1, direction: DirectionState | null): void {
  ctx.directionStates[side] = direction;
  if (isBroken(ctx)) return;
  const isMissing = ctx.directionStates.some((other) => other !== null);
  if (isMissing !== (ctx.chart.value === 'retransmitting'))
    transitionChart(ctx, isMissing ? 'MISSING' : 'ACKNOWLEDGED');
}

/**
 * Decides a message's outcome: its latency, and whether it is lost, duplicated or blocked by a
 * partition. A dropped message ends after half its latency, so that it is drawn in the middle of
 * its link.
 */
export function routeMessage(
  net: NetworkState,
  message: OutgoingMessage,
): readonly [NetworkState, readonly Delivery[]] {
  const link = net.linkBetween(message.from, message.to);
  if (link.isLocal) return [net, AT_ONCE];
  const { raw } = net.spec;
  // Fast path: on a clean network, connections have no visible effect.
  if (!raw && !(net.isClean && net.connections === LinkedMap.empty()))
    return sendOverConnection(net, message);
  const { net: next, latency, lost } = transmit(net, link, message.now);
  if (lost !== null)
    return [next, [{ outcome: 'dropped', after: Math.ceil(latency / 2), reason: lost }]];
  const first: Delivery = { outcome: 'arrives', after: latency };
  const copy = raw ? duplicatePacket(next, link, message.now) : null;
  return copy === null
    ? [next, [first]]
    : [copy.net, [first, { outcome: 'arrives', after: copy.latency }]];
}

/** Sends a message on a network that has loss, partitions or unacknowledged data. */
function sendOverConnection(
  net: NetworkState,
  message: OutgoingMessage,
): readonly [NetworkState, readonly Delivery[]] {
  const { from, to, now, causes } = message;
  const ctx = openContext(net, getConnectionKey(from, to), { now, from, to, extraCauses: [] });
  send(ctx, message);
  const next = commitContext(ctx, causes);
  return [next, ctx.postings.map(({ delivery }) => delivery)];
}

function send(ctx: ConnectionContext, message: OutgoingMessage): void {
  const side = message.from === ctx.ends[0] ? 0 : 1;
  const direction = ctx.directionStates[side];
  if (isBroken(ctx)) {
    sendUnconnected(ctx, side, message);
    return;
  }
  if (direction !== null && (direction.tries > TAIL_LOSS_PROBES || direction.waiting.length > 0)) {
    sendBehind(ctx, side, direction, message);
    return;
  }
  const isLost = transmitMessage(ctx, message);
  if (!isLost && isAcknowledged(ctx.net, message)) setDirection(ctx, side, null);
  else if (direction === null) setDirection(ctx, side, createUnacknowledged(ctx, message, isLost));
  else if (isLost) setDirection(ctx, side, { ...direction, hasArrived: false, waiting: [message] });
}

function createUnacknowledged(
  ctx: ConnectionContext,
  message: OutgoingMessage,
  isLost: boolean,
): DirectionState {
  const { now } = ctx;
  const waiting = isLost ? [message] : [];
  const due = now + getRetransmitTimeout(ctx);
  return { since: now, tries: 0, due, isFastRetransmit: false, hasArrived: !isLost, waiting };
}

/** Queues a message behind unacknowledged data, because the receiver reads in order. */
function sendBehind(
  ctx: ConnectionContext,
  side: 0 | 1,
  direction: DirectionState,
  message: OutgoingMessage,
): void {
  let { due, isFastRetransmit } = direction;
  // A message is shown ending at a partition, whatever the message before it is waiting for.
  if (isCut(ctx.net, message.from, message.to)) transmitMessage(ctx, message);
  else if (!isFastRetransmit && direction.tries <= TAIL_LOSS_PROBES && probeLink(ctx, message)) {
    // Its acknowledgment immediately reveals the gap before it (RFC 8985, RACK).
    isFastRetransmit = true;
    due = Math.min(due, ctx.now + getRoundTripTime(ctx));
  }
  setDirection(ctx, side, {
    ...direction,
    due,
    isFastRetransmit,
    waiting: [...direction.waiting, message],
  });
}

/**
 * On a broken connection, a message waits for the next connection if packets can get through;
 * otherwise it is lost.
 */
function sendUnconnected(ctx: ConnectionContext, side: 0 | 1, message: OutgoingMessage): void {
  const { from, to } = message;
  if (isCut(ctx.net, from, to)) transmitMessage(ctx, message);
  else if (ctx.nextDialAt !== null) {
    const waiting = [...(ctx.directionStates[side]?.waiting ?? []), message];
    setDirection(ctx, side, { ...createUnacknowledged(ctx, message, true), waiting });
  }
}

/** Transmits a message now and returns whether it was lost. */
function transmitMessage(ctx: ConnectionContext, message: OutgoingMessage): boolean {
  const { now, extraCauses } = ctx;
  const { from, to } = message;
  const { net, latency, lost } = transmit(ctx.net, ctx.net.linkBetween(from, to), now);
  ctx.net = net;
  const delivery: Delivery =
    lost === null
      ? { outcome: 'arrives', after: latency }
      : { outcome: 'dropped', after: Math.ceil(latency / 2), reason: lost };
  const causes = mergeCauses(message.causes, extraCauses);
  ctx.postings.push({ now, from, to, body: message.body, causes, delivery });
  return lost !== null;
}

/** Sends a packet without new data and returns whether it was acknowledged. */
function probeLink(
  ctx: ConnectionContext,
  direction: Pick<OutgoingMessage, 'from' | 'to'>,
): boolean {
  const { from, to } = direction;
  const { net, lost } = transmit(ctx.net, ctx.net.linkBetween(from, to), ctx.now);
  ctx.net = net;
  return lost === null && isAcknowledged(net, direction);
}

function getRoundTripTime({ net, ends: [a, b] }: ConnectionContext): Micros {
  return [getLinkRule(net, net.linkBetween(a, b)), getLinkRule(net, net.linkBetween(b, a))].reduce(
    (sum, { latency, jitter }) => sum + getTypicalLatency(latency) + Math.round(jitter / 2),
    0,
  );
}

function getRetransmitTimeout(ctx: ConnectionContext): Micros {
  return getRoundTripTime(ctx) + TCP_RTO_MIN_MICROS;
}

/** Whether a connection's timer is still set for this time. */
export function isTimerCurrent(net: NetworkState, key: string, at: Micros): boolean {
  return net.connections.get(key)?.due === at;
}

/** Handles a connection's timer: redials, times out or retransmits. */
export function onConnectionTimer(
  net: NetworkState,
  { id, at: now, body }: CurrentEvent,
): readonly [NetworkState, readonly Note[], readonly NetworkDelivery[]] {
  // The cast is safe: the network's only timers belong to connections.
  const { key } = body as WakeBody;
  const [from = '', to = ''] = key.split('~');
  const ctx = openContext(net, key, { now, from, to, extraCauses: [id] });
  const { value } = ctx.chart;
  if (isBroken(ctx)) tryReconnect(ctx);
  else if (
    ctx.directionStates.some(
      (direction) => direction !== null && now >= direction.since + READ_TIMEOUT_MICROS,
    )
  )
    breakConnection(ctx);
  else
    for (const side of [0, 1] as const) {
      const direction = ctx.directionStates[side];
      if (direction !== null && direction.due <= now) retransmit(ctx, side, direction);
    }
  const next = commitContext(ctx, [id]);
  const state = ctx.chart.value;
  const note: Note = { reason: 'connection', about: 'network', data: { from, to, state } };
  return [next, value === state ? [] : [note], ctx.postings];
}

/** Retransmits the oldest unacknowledged packet. Queued messages follow if it succeeds. */
function retransmit(ctx: ConnectionContext, side: 0 | 1, direction: DirectionState): void {
  const { now, ends } = ctx;
  const [from, to] = [ends[side], ends[1 - side] as EntityId];
  const [first, ...rest] = direction.waiting;
  let isAcked: boolean;
  let { hasArrived, waiting } = direction;
  if (hasArrived || first === undefined) isAcked = probeLink(ctx, { from, to });
  else {
    hasArrived = !transmitMessage(ctx, first);
    if (hasArrived) waiting = rest;
    isAcked = hasArrived && isAcknowledged(ctx.net, first);
  }
  if (isAcked) {
    setDirection(ctx, side, null);
    for (const message of waiting) send(ctx, message);
    return;
  }
  const tries = direction.isFastRetransmit ? direction.tries : direction.tries + 1;
  const wait = getRetransmitTimeout(ctx) * 2 ** Math.max(0, tries - TAIL_LOSS_PROBES);
  const due = Math.min(now + wait, direction.since + READ_TIMEOUT_MICROS);
  const updated = { ...direction, tries, due, isFastRetransmit: false, hasArrived };
  const canSendMore = hasArrived && tries <= TAIL_LOSS_PROBES;
  setDirection(ctx, side, { ...updated, waiting: canSendMore ? [] : waiting });
  if (canSendMore) for (const message of waiting) send(ctx, message);
}

/** Breaks the connection, discards its queued messages and notifies both ends. */
function breakConnection(ctx: ConnectionContext): void {
  transitionChart(ctx, 'SILENCE');
  ctx.directionStates.fill(null);
  ctx.nextDialAt = getNextDialTime(ctx);
  notifyEnds(ctx, 'UNREACHABLE');
}

function notifyEnds(ctx: ConnectionContext, type: (ReachableBody | UnreachableBody)['type']): void {
  const { ends, now, extraCauses: causes } = ctx;
  for (const [to, peer] of [ends, [ends[1], ends[0]] as const]) {
    const body = { type, peer };
    ctx.postings.push({ now, from: peer, to, body, causes, delivery: { outcome: 'immediate' } });
  }
}

/** Tries to reconnect, which takes one packet in each direction. */
function tryReconnect(ctx: ConnectionContext): void {
  const [from, to] = ctx.ends;
  if (!probeLink(ctx, { from, to })) {
    ctx.nextDialAt = getNextDialTime(ctx);
    // Queued messages are discarded when connection attempts stop.
    if (ctx.nextDialAt === null) ctx.directionStates.fill(null);
    return;
  }
  const waiting = ctx.directionStates.flatMap((direction) => direction?.waiting ?? []);
  ctx.directionStates.fill(null);
  transitionChart(ctx, 'CONNECTED');
  if (ctx.ends.every(isMemberId)) notifyEnds(ctx, 'REACHABLE');
  for (const message of waiting) send(ctx, message);
}

/** Both ends redial continuously, but an attempt is simulated only if packets can get through. */
function getNextDialTime({ net, ends: [a, b], since, now }: ConnectionContext): Micros | null {
  if (isCut(net, a, b) || isCut(net, b, a)) return null;
  return since + (Math.floor((now - since) / REDIAL_INTERVAL_MICROS) + 1) * REDIAL_INTERVAL_MICROS;
}

/** After a network change, schedules connection attempts for broken connections. */
export function scheduleRedials(
  net: NetworkState,
  { id, at: now }: CurrentEvent,
): readonly [NetworkState, readonly NetworkDelivery[]] {
  let next = net;
  const deliveries: NetworkDelivery[] = [];
  for (const [key, { ends, chart, due }] of net.connections) {
    if (chart.value !== 'broken' || due !== null) continue;
    const ctx = openContext(next, key, { now, from: ends[0], to: ends[1], extraCauses: [id] });
    ctx.nextDialAt = getNextDialTime(ctx);
    next = commitContext(ctx, [id]);
    deliveries.push(...ctx.postings);
  }
  return [next, deliveries];
}

/**
 * The kernel goes on retransmitting for a killed process, but a power cut empties its buffers. A
 * connection cannot continue after such a gap, so it breaks.
 */
export function onPowerCut(
  net: NetworkState,
  { id, at: now, to: target }: CurrentEvent,
): readonly [NetworkState, readonly NetworkDelivery[]] {
  let next: NetworkState = { ...net, powerCuts: { ...net.powerCuts, [target]: now } };
  const deliveries: NetworkDelivery[] = [];
  for (const [key, { ends, directionStates }] of net.connections)
    for (const side of [0, 1] as const) {
      if (directionStates[side] === null || !hasLostPower(next, ends[side], now)) continue;
      const ctx = openContext(next, key, { now, from: ends[0], to: ends[1], extraCauses: [id] });
      if (isBroken(ctx)) setDirection(ctx, side, null);
      else breakConnection(ctx);
      next = commitContext(ctx, [id]);
      deliveries.push(...ctx.postings);
    }
  return [next, deliveries];
}

/** Queues in-flight messages that a new partition dropped for retransmission. */
export function onMessagesSevered(
  net: NetworkState,
  { id, at: now }: CurrentEvent,
  severedMessages: readonly PendingEvent[],
): readonly [NetworkState, readonly NetworkDelivery[]] {
  if (net.spec.raw) return [net, []];
  let next = net;
  const deliveries: NetworkDelivery[] = [];
  for (const { from, to } of getFirstPerDirection(severedMessages)) {
    const ctx = openContext(next, getConnectionKey(from, to), { now, from, to, extraCauses: [id] });
    if (isBroken(ctx)) continue;
    const directionMessages = severedMessages.filter(
      (message) => message.from === from && message.to === to,
    );
    const lost = directionMessages.map(
      (message): OutgoingMessage => ({ ...message, now: message.sentAt }),
    );
    const side = from === ctx.ends[0] ? 0 : 1;
    const direction = ctx.directionStates[side];
    const since = directionMessages[0]?.sentAt ?? now;
    setDirection(ctx, side, {
      since: Math.min(since, direction?.since ?? since),
      tries: direction?.tries ?? 0,
      due: direction?.due ?? Math.max(now + 1, since + getRetransmitTimeout(ctx)),
      isFastRetransmit: false,
      hasArrived: false,
      waiting: [...lost, ...(direction?.waiting ?? [])],
    });
    if (hasLostPower(net, from, since)) breakConnection(ctx);
    next = commitContext(ctx, [id]);
    deliveries.push(...ctx.postings);
  }
  return [next, deliveries];
}

function getFirstPerDirection(severedMessages: readonly PendingEvent[]): readonly PendingEvent[] {
  return severedMessages.filter(
    ({ from, to }, i) =>
      severedMessages.findIndex((message) => message.from === from && message.to === to) === i,
  );
}
