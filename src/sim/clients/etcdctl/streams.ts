/** A client's long-lived streams: watches and lease keep-alives. */

import { toMemberId } from '../../base/network/memberId';
import { parseMemberName } from '../../control-plane/etcd/members';
import { COMPACTED, NO_LEADER } from '../../kube/etcd-api/errors';
import { toLeaseHex } from '../../kube/etcd-api/formatRequest';
import type { ResponseBody } from '../../kube/etcd-api/messages';
import type { WatchResponseBody } from '../../kube/etcd-api/requests';
import {
  allocateNumber,
  cancelTimer,
  createOperation,
  finishOperation,
  sendLocal,
  setClientTimer,
} from './operations';
import type { ClientContext, ClientWatch, KeepAlive } from './types';

/** Number of recent events that a watch keeps for display. */
const MAX_WATCH_EVENTS = 64;
/** Idle time after which the client pings a connection (gRPC keepalive, minimum time). */
const PING_INTERVAL_MICROS = 10_000_000;
/**
 * Time after which an unanswered ping marks the connection as broken (etcdctl --keepalive-timeout).
 */
const PING_TIMEOUT_MICROS = 6_000_000;
/** Delay between attempts to open a stream (clientv3 watch.go, maxBackoff). */
const REOPEN_BACKOFF_MICROS = 100_000;

export function openWatch(
  ctx: ClientContext,
  options: Pick<
    ClientWatch,
    'request' | 'to' | 'members' | 'command' | 'usesDefaultEndpoints' | 'token' | 'printError'
  >,
  number = allocateNumber(ctx),
): void {
  const watch: ClientWatch = {
    ...options,
    number,
    stream: `${ctx.event.to}#${number}`,
    state: 'opening',
    next: options.request.startRev,
    streamMessageCount: 0,
    revision: 0,
    delivered: 0,
    events: [],
    count: 0,
    error: '',
  };
  ctx.client.watches = [...ctx.client.watches, watch];
  sendLocal(ctx, watch.to, watch.stream, watch.request, watch.token);
  schedulePing(ctx, watch, PING_INTERVAL_MICROS);
}

/**
 * Handles a watch response. Each change is delivered once and in order, even across members.
 * Returns the number of the command that was waiting for it.
 */
export function handleWatchResponse(
  ctx: ClientContext,
  body: WatchResponseBody,
): number | undefined {
  const watch = ctx.client.watches.find(({ stream }) => stream === body.id);
  // A stream is ordered, so a repeated sequence number is a network duplicate.
  if (watch === undefined || watch.state === 'canceled' || body.seq <= watch.streamMessageCount)
    return;
  const isLeaderless = body.canceled?.compactRevision === 0 && body.canceled.reason === undefined;
  // A member that the user did not name is only a fallback until the named one is back, so its lack
  // of a leader is not fatal.
  const isFallbackMember =
    isLeaderless &&
    watch.usesDefaultEndpoints &&
    watch.streamMessageCount === 0 &&
    watch.revision > 0;
  if (body.closed === true || isFallbackMember) {
    updateWatch(ctx, { ...watch, state: 'opening', streamMessageCount: Number.MAX_SAFE_INTEGER });
    schedulePing(ctx, watch, REOPEN_BACKOFF_MICROS, true);
  } else if (body.seq > watch.streamMessageCount + 1) reopenWatch(ctx, watch);
  else if (watch.command !== undefined && (body.events.length > 0 || body.canceled !== undefined)) {
    removeWatch(ctx, watch);
    return watch.command;
  } else if (body.canceled !== undefined) {
    ctx.effects.push(cancelTimer(`ping/${watch.number}`));
    const error = body.canceled.reason ?? (isLeaderless ? NO_LEADER : COMPACTED.message);
    emitWatchNote(ctx, updateWatch(ctx, { ...watch, state: 'canceled', error }), body);
  } else handleWatchEvents(ctx, watch, body);
  return;
}

function handleWatchEvents(ctx: ClientContext, watch: ClientWatch, body: WatchResponseBody): void {
  const last = body.events.at(-1);
  const next = updateWatch(ctx, {
    ...watch,
    state: 'open',
    streamMessageCount: body.seq,
    revision: body.revision,
    // Without a start revision, the watch starts after the revision at which it was created.
    next: last !== undefined ? last.kv.mod + 1 : watch.next > 0 ? watch.next : body.revision + 1,
    delivered: last?.kv.mod ?? watch.delivered,
    events: [...watch.events, ...body.events].slice(-MAX_WATCH_EVENTS),
    count: watch.count + body.events.length,
  });
  if (last !== undefined && watch.printError !== undefined) {
    const ended = updateWatch(ctx, { ...next, state: 'canceled', error: watch.printError });
    cancelWatchStream(ctx, ended);
    emitWatchNote(ctx, ended, body);
    return;
  }
  schedulePing(ctx, watch, PING_INTERVAL_MICROS);
  if (last !== undefined) emitWatchNote(ctx, next, body);
}

/** Pings an idle watch connection, or reopens the watch if the previous ping went unanswered. */
export function pingWatch(ctx: ClientContext, number: number, isPingSent: boolean): void {
  const watch = ctx.client.watches.find((candidate) => candidate.number === number);
  if (watch === undefined || watch.state === 'canceled') return;
  if (isPingSent) {
    reopenWatch(ctx, watch);
    return;
  }
  sendLocal(ctx, watch.to, `${watch.stream}/ping`, { op: 'watchProgress', id: watch.stream });
  schedulePing(ctx, watch, PING_TIMEOUT_MICROS, true);
}

function getNextMember(members: readonly string[], id: string): string {
  return members[(members.indexOf(parseMemberName(id) ?? '') + 1) % members.length] ?? 'leader';
}

/**
 * Opens a new stream on the next member, from the first revision not yet received (clientv3
 * watch.go, resume).
 */
function reopenWatch(ctx: ClientContext, watch: ClientWatch): void {
  const member = getNextMember(watch.members, watch.to);
  const [to, stream] = [toMemberId(member), `${ctx.event.to}#${allocateNumber(ctx)}`];
  updateWatch(ctx, { ...watch, to, stream, state: 'opening', streamMessageCount: 0 });
  sendLocal(ctx, to, stream, { ...watch.request, startRev: watch.next }, watch.token);
  schedulePing(ctx, watch, PING_INTERVAL_MICROS);
  const { name } = ctx.client.spec;
  const data = { client: name, watch: watch.number, member, from: watch.next };
  ctx.effects.push({ kind: 'note', reason: 'rewatched', about: name, data });
}

function schedulePing(
  ctx: ClientContext,
  { number }: ClientWatch,
  delay: number,
  isPingSent = false,
): void {
  setClientTimer(ctx, `ping/${number}`, delay, { type: 'PING', number, sent: isPingSent });
}

function emitWatchNote(
  ctx: ClientContext,
  { number, delivered, error }: ClientWatch,
  body: WatchResponseBody,
): void {
  const { name } = ctx.client.spec;
  const data = { client: name, watch: number, events: body.events.length, delivered, error };
  ctx.effects.push({ kind: 'note', reason: 'watched', about: name, data });
}

function updateWatch({ client }: ClientContext, next: ClientWatch): ClientWatch {
  client.watches = client.watches.map((watch) => (watch.number === next.number ? next : watch));
  return next;
}

function cancelWatchStream(ctx: ClientContext, { number, stream, to }: ClientWatch): void {
  ctx.effects.push(cancelTimer(`ping/${number}`));
  sendLocal(ctx, to, `${stream}/end`, { op: 'watchCancel', id: stream });
}

/** Cancels and removes a command's internal watch, which is not kept for display. */
function removeWatch(ctx: ClientContext, watch: ClientWatch): void {
  cancelWatchStream(ctx, watch);
  ctx.client.watches = ctx.client.watches.filter((other) => other !== watch);
}

/** Delay before an unanswered keep-alive is resent (clientv3 lease.go, retryConnWait). */
const KEEP_ALIVE_RETRY_MICROS = 500_000;

/**
 * Sends a keep-alive for a lease and schedules its retry. Renewal continues until the lease is
 * gone.
 */
export function sendKeepAlive(ctx: ClientContext, options: Omit<KeepAlive, 'request'>): void {
  const { lease, to } = options;
  const request = `${ctx.event.to}#${allocateNumber(ctx)}`;
  const others = ctx.client.keepAlives.filter((renewal) => renewal.lease !== lease);
  ctx.client.keepAlives = [...others, { ...options, request }];
  sendLocal(ctx, to, request, { op: 'leaseKeepAlive', id: lease });
  setClientTimer(ctx, `keep/${lease}`, KEEP_ALIVE_RETRY_MICROS, { type: 'KEEP_ALIVE', lease });
}

/**
 * Sends the keep-alive that is due. Returns the number of the command whose session got no response
 * for a whole TTL.
 */
export function renewLease(ctx: ClientContext, lease: number): number | undefined {
  const renewal = ctx.client.keepAlives.find((other) => other.lease === lease);
  if (renewal === undefined) return;
  if (renewal.session !== undefined && renewal.session.until <= ctx.event.at)
    return stopKeepAlive(ctx, renewal);
  sendKeepAlive(ctx, {
    ...renewal,
    to:
      renewal.request === ''
        ? renewal.to
        : toMemberId(getNextMember(renewal.endpoints, renewal.to)),
  });
  return;
}

/**
 * Schedules the next keep-alive after a third of the TTL (clientv3 lease.go, recvKeepAlive).
 * Returns the number of the command whose lease is gone.
 */
export function handleKeepAliveResponse(
  ctx: ClientContext,
  { response }: ResponseBody,
): number | undefined {
  const { client, event } = ctx;
  if (response?.op !== 'leaseKeepAlive') return;
  // On a slow link the response may belong to a request that has since been resent, so match by
  // lease.
  const renewal = client.keepAlives.find(
    ({ lease, request }) => lease === response.id && request !== '',
  );
  if (renewal === undefined) return;
  if (response.ttl <= 0) {
    if (renewal.session === undefined) {
      const operation = createOperation(ctx, {
        number: allocateNumber(ctx),
        label: `lease keep-alive ${toLeaseHex(renewal.lease)}`,
        to: event.from,
      });
      finishOperation(
        ctx,
        operation,
        'ok',
        `lease ${toLeaseHex(renewal.lease).padStart(16, '0')} expired or revoked.`,
      );
    }
    return stopKeepAlive(ctx, renewal);
  }
  const ttl = response.ttl * 1_000_000;
  const session = renewal.session && { session: { ...renewal.session, until: event.at + ttl } };
  client.keepAlives = client.keepAlives.map((other) =>
    other === renewal ? { ...renewal, to: event.from, request: '', ...session } : other,
  );
  setClientTimer(ctx, `keep/${renewal.lease}`, Math.floor(ttl / 3), {
    type: 'KEEP_ALIVE',
    lease: renewal.lease,
  });
  return;
}

function stopKeepAlive({ client, effects }: ClientContext, renewal: KeepAlive): number | undefined {
  client.keepAlives = client.keepAlives.filter((other) => other !== renewal);
  effects.push(cancelTimer(`keep/${renewal.lease}`));
  return renewal.session?.command;
}

/** Stops the keep-alives and watches of a command that has ended. */
export function endCommandStreams(ctx: ClientContext, command: number): void {
  for (const renewal of ctx.client.keepAlives)
    if (renewal.session?.command === command) stopKeepAlive(ctx, renewal);
  for (const watch of ctx.client.watches) if (watch.command === command) removeWatch(ctx, watch);
}

/** Stops all keep-alives and watches because the client's processes end. */
export function endAllStreams(ctx: ClientContext): void {
  for (const renewal of ctx.client.keepAlives) stopKeepAlive(ctx, renewal);
  for (const watch of ctx.client.watches) {
    if (watch.command !== undefined) removeWatch(ctx, watch);
    else if (watch.state !== 'canceled')
      cancelWatchStream(ctx, updateWatch(ctx, { ...watch, state: 'canceled' }));
  }
}
