import type { WatchResponseBody } from '../../etcd/kv/types';
import { hex } from '../../etcd/kv/words';
import { memberId, memberName } from '../../etcd/members';
import { COMPACTED, NO_LEADER } from '../../etcd/sim/errors';
import type { ResponseBody } from '../../etcd/types';
import type { ClientTurn, ClientWatch, KeepAlive } from '../types';
import { begun, cancel, finish, nextNumber, sendLocal, wake } from './waiting';

/** What goes on at a client beside requests that are answered once: watches, and leases that it keeps alive. */

/** Events of a watch that stay in view. */
const KEPT = 64;
/** A connection on which nothing was heard for so long is asked whether it is there (grpc keepalive, least time). */
const PING_AFTER = 10_000_000;
/** Without an answer it counts as broken (etcdctl --keepalive-timeout). */
const PING_TIMEOUT = 6_000_000;
/** Between two tries to open a stream (clientv3 watch.go, maxBackoff). */
const BACKOFF = 100_000;

export function openWatch(
  turn: ClientTurn,
  given: Pick<ClientWatch, 'request' | 'to' | 'members' | 'command' | 'isRoaming'>,
): void {
  const number = nextNumber(turn);
  const watch: ClientWatch = {
    ...given,
    number,
    stream: `${turn.event.to}#${number}`,
    state: 'opening',
    next: given.request.startRev,
    heard: 0,
    revision: 0,
    delivered: 0,
    events: [],
    count: 0,
    error: '',
  };
  turn.client.watches = [...turn.client.watches, watch];
  sendLocal(turn, watch.to, watch.stream, watch.request);
  ping(turn, watch, PING_AFTER);
}

/**
 * A watch says something. Every change is heard once and in order, also over another member. Returns the command that has
 * waited for this.
 */
export function hearWatch(turn: ClientTurn, body: WatchResponseBody): number | undefined {
  const watch = turn.client.watches.find(({ stream }) => stream === body.id);
  // A connection keeps its order; what arrives twice was sent twice by the network.
  if (watch === undefined || watch.state === 'canceled' || body.seq <= watch.heard) return;
  const isLeaderless = body.canceled?.compactRevision === 0;
  // A member that was not named stands in for the one that was, until that is back.
  const isStandIn = isLeaderless && watch.isRoaming && watch.heard === 0 && watch.revision > 0;
  if (body.closed === true || isStandIn) {
    replace(turn, { ...watch, state: 'opening', heard: Number.MAX_SAFE_INTEGER });
    ping(turn, watch, BACKOFF, true);
  } else if (body.seq > watch.heard + 1) reopen(turn, watch);
  else if (watch.command !== undefined && (body.events.length > 0 || body.canceled !== undefined)) {
    forget(turn, watch);
    return watch.command;
  } else if (body.canceled !== undefined) {
    turn.effects.push(cancel(`ping/${watch.number}`));
    const error = isLeaderless ? NO_LEADER : COMPACTED.message;
    note(turn, replace(turn, { ...watch, state: 'canceled', error }), body);
  } else hearChanges(turn, watch, body);
  return;
}

function hearChanges(turn: ClientTurn, watch: ClientWatch, body: WatchResponseBody): void {
  const last = body.events.at(-1);
  const next = replace(turn, {
    ...watch,
    state: 'open',
    heard: body.seq,
    revision: body.revision,
    // Without a wish of its own it watches from what was newest when it was created.
    next: last !== undefined ? last.kv.mod + 1 : watch.next > 0 ? watch.next : body.revision + 1,
    delivered: last?.kv.mod ?? watch.delivered,
    events: [...watch.events, ...body.events].slice(-KEPT),
    count: watch.count + body.events.length,
  });
  ping(turn, watch, PING_AFTER);
  if (last !== undefined) note(turn, next, body);
}

/** Nothing was heard for a while: is anybody there? */
export function pingWatch(turn: ClientTurn, number: number, sent: boolean): void {
  const watch = turn.client.watches.find((one) => one.number === number);
  if (watch === undefined || watch.state === 'canceled') return;
  if (sent) {
    reopen(turn, watch);
    return;
  }
  sendLocal(turn, watch.to, `${watch.stream}/ping`, { op: 'watchProgress', id: watch.stream });
  ping(turn, watch, PING_TIMEOUT, true);
}

function after(members: readonly string[], id: string): string {
  return members[(members.indexOf(memberName(id) ?? '') + 1) % members.length] ?? 'leader';
}

/** Another stream, at the next member, from the first revision that has not been heard (clientv3 watch.go, resume). */
function reopen(turn: ClientTurn, watch: ClientWatch): void {
  const member = after(watch.members, watch.to);
  const [to, stream] = [memberId(member), `${turn.event.to}#${nextNumber(turn)}`];
  replace(turn, { ...watch, to, stream, state: 'opening', heard: 0 });
  sendLocal(turn, to, stream, { ...watch.request, startRev: watch.next });
  ping(turn, watch, PING_AFTER);
  const { name } = turn.client.spec;
  const data = { client: name, watch: watch.number, member, from: watch.next };
  turn.effects.push({ kind: 'note', reason: 'rewatched', about: name, data });
}

function ping(turn: ClientTurn, { number }: ClientWatch, wait: number, sent = false): void {
  wake(turn, `ping/${number}`, wait, { type: 'PING', number, sent });
}

function note(
  turn: ClientTurn,
  { number, delivered, error }: ClientWatch,
  body: WatchResponseBody,
): void {
  const { name } = turn.client.spec;
  const data = { client: name, watch: number, events: body.events.length, delivered, error };
  turn.effects.push({ kind: 'note', reason: 'watched', about: name, data });
}

function replace({ client }: ClientTurn, next: ClientWatch): ClientWatch {
  client.watches = client.watches.map((one) => (one.number === next.number ? next : one));
  return next;
}

function hangUp(turn: ClientTurn, { number, stream, to }: ClientWatch): void {
  turn.effects.push(cancel(`ping/${number}`));
  sendLocal(turn, to, `${stream}/end`, { op: 'watchCancel', id: stream });
}

/** A command's watch is no part of what the client has to show. */
function forget(turn: ClientTurn, watch: ClientWatch): void {
  hangUp(turn, watch);
  turn.client.watches = turn.client.watches.filter((one) => one !== watch);
}

/** Without an answer a keep-alive is sent again so much later (clientv3 lease.go, retryConnWait). */
const RETRY = 500_000;

/** Begins to renew a lease until it is gone. */
export function keepAlive(turn: ClientTurn, given: Omit<KeepAlive, 'request'>): void {
  const { lease, to } = given;
  const request = `${turn.event.to}#${nextNumber(turn)}`;
  const others = turn.client.keepAlives.filter((one) => one.lease !== lease);
  turn.client.keepAlives = [...others, { ...given, request }];
  sendLocal(turn, to, request, { op: 'leaseKeepAlive', id: lease });
  wake(turn, `keep/${lease}`, RETRY, { type: 'KEEP_ALIVE', lease });
}

/** The next keep-alive is due. Returns the command whose session has been without an answer for its whole time. */
export function renew(turn: ClientTurn, lease: number): number | undefined {
  const one = turn.client.keepAlives.find((each) => each.lease === lease);
  if (one === undefined) return;
  if (one.session !== undefined && one.session.until <= turn.event.at) return drop(turn, one);
  keepAlive(turn, {
    ...one,
    to: one.request === '' ? one.to : memberId(after(one.endpoints, one.to)),
  });
  return;
}

/**
 * The answer: the next one is due when a third of the time has passed (clientv3 lease.go, recvKeepAlive). Returns the
 * command whose lease is gone.
 */
export function hearKeepAlive(turn: ClientTurn, { response }: ResponseBody): number | undefined {
  const { client, event } = turn;
  if (response?.op !== 'leaseKeepAlive') return;
  // On a slow line the answer is to a request that has been repeated meanwhile.
  const one = client.keepAlives.find(
    ({ lease, request }) => lease === response.id && request !== '',
  );
  if (one === undefined) return;
  if (response.ttl <= 0) {
    if (one.session === undefined) {
      const said = begun(turn, {
        number: nextNumber(turn),
        label: `lease keep-alive ${hex(one.lease)}`,
        to: event.from,
      });
      finish(turn, said, 'ok', `lease ${hex(one.lease).padStart(16, '0')} expired or revoked.`);
    }
    return drop(turn, one);
  }
  const ttl = response.ttl * 1_000_000;
  const session = one.session && { session: { ...one.session, until: event.at + ttl } };
  client.keepAlives = client.keepAlives.map((each) =>
    each === one ? { ...one, to: event.from, request: '', ...session } : each,
  );
  wake(turn, `keep/${one.lease}`, Math.floor(ttl / 3), { type: 'KEEP_ALIVE', lease: one.lease });
  return;
}

function drop({ client, effects }: ClientTurn, one: KeepAlive): number | undefined {
  client.keepAlives = client.keepAlives.filter((each) => each !== one);
  effects.push(cancel(`keep/${one.lease}`));
  return one.session?.command;
}

/** A command has ended, and what it had running with it. */
export function endOwn(turn: ClientTurn, command: number): void {
  for (const one of turn.client.keepAlives) if (one.session?.command === command) drop(turn, one);
  for (const watch of turn.client.watches) if (watch.command === command) forget(turn, watch);
}

/** All processes end. */
export function endRunning(turn: ClientTurn): void {
  for (const one of turn.client.keepAlives) drop(turn, one);
  for (const watch of turn.client.watches) {
    if (watch.command !== undefined) forget(turn, watch);
    else if (watch.state !== 'canceled')
      hangUp(turn, replace(turn, { ...watch, state: 'canceled' }));
  }
}
