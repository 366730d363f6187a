import { assert } from '../../../kernel/assert';
import type { Component, Effect, Occurrence } from '../../../kernel/types';
import { DEADLINE_EXCEEDED } from '../../etcd/sim/errors';
import type { Operation, ResponseBody } from '../../etcd/types';
import { labelOf } from '../talk';
import type { ClientBody, ClientOperation, ClientState, ClientTurn } from '../types';
import { endRunning, hearKeepAlive, hearWatch, openWatch, pingWatch, renew } from './running';
import {
  BACKOFF,
  begun,
  cancel,
  finish,
  isRetried,
  KILLED,
  nextNumber,
  outcomeOfError,
  sendRequest,
  wake,
} from './waiting';

/**
 * A client in the manner of etcdctl: it sends to one member and waits; after its own timeout it gives up, and what
 * became of a write is then unknown to it.
 */
export const client: Component<ClientState> = { react };

/** Absent = no run has used it, so there are no commands. */
let etcdctl: typeof import('./etcdctl') | undefined;

export async function fetchEtcdctl(): Promise<void> {
  etcdctl ??= await import('./etcdctl');
}

function react(state: ClientState, event: Occurrence): readonly [ClientState, readonly Effect[]] {
  const turn: ClientTurn = { event, client: { ...state }, effects: [] };
  // The cluster addresses clients with these bodies only.
  handle(turn, event.body as ClientBody);
  return [turn.client, turn.effects];
}

function handle(turn: ClientTurn, body: ClientBody): void {
  const { spec, members } = turn.client;
  switch (body.type) {
    case 'START':
      if (spec.loop !== 'none') wake(turn, 'loop', spec.start, { type: 'LOOP' });
      return;
    case 'SEND': {
      const { operation, to } = body;
      if (operation.op === 'kv' && operation.kv.op === 'watch')
        openWatch(turn, { request: operation.kv, to, members });
      else send(turn, body, false);
      return;
    }
    case 'ETCDCTL':
      assert(etcdctl !== undefined, 'etcdctl is fetched before a run that uses it');
      etcdctl.runCommand(turn, body);
      return;
    case 'LOOP':
      loop(turn);
      return;
    case 'GIVE_UP':
      giveUp(turn, body.number);
      return;
    case 'AGAIN':
      sendAgain(turn, body.id);
      return;
    case 'REFUSED':
      etcdctl?.refuseCommand(turn, body.id);
      return;
    case 'Response':
      hear(turn, body);
      return;
    case 'Watch':
      wakeCommand(turn, hearWatch(turn, body), 'changed');
      return;
    case 'PING':
      pingWatch(turn, body.number, body.sent);
      return;
    case 'KEEP_ALIVE':
      wakeCommand(turn, renew(turn, body.lease), 'expired');
      return;
    case 'QUIT':
      quit(turn, body.signal);
  }
}

/** The next request of the client's own load. */
function loop(turn: ClientTurn): void {
  const { spec, looped, members } = turn.client;
  if (spec.stop !== null && turn.event.at >= spec.stop) return;
  const operation: Operation =
    spec.op === 'put'
      ? { op: 'put', key: spec.key, value: String(looped + 1) }
      : { op: 'get', key: spec.key, consistency: spec.consistency };
  const member =
    spec.member === 'any' ? (members[looped % members.length] ?? 'leader') : spec.member;
  turn.client.looped += 1;
  send(turn, { operation, to: `etcd/${member}`, timeout: spec.timeout }, true);
  if (spec.loop === 'open') wake(turn, 'loop', spec.every, { type: 'LOOP' });
}

function send(
  turn: ClientTurn,
  {
    operation,
    to,
    timeout,
  }: { readonly operation: Operation; readonly to: string; readonly timeout: number | null },
  looped: boolean,
): void {
  const number = nextNumber(turn);
  const deadline = timeout === null ? null : turn.event.at + timeout;
  const one = {
    ...begun(turn, { number, label: labelOf(operation), to }),
    operation,
    deadline,
    looped,
  };
  sendRequest(turn, to, `${turn.event.to}#${number}`, operation, deadline);
  if (timeout !== null) wake(turn, `giveup/${number}`, timeout, { type: 'GIVE_UP', number });
  turn.client.waiting = [...turn.client.waiting, one];
}

type Single = ClientOperation & { readonly operation: Operation };

/** The single request that waits under an id such as `client/c1#4`. */
function singleOf({ client, event }: ClientTurn, id: string): Single | undefined {
  const number = Number(id.slice(event.to.length + 1));
  return client.waiting.find(
    (one): one is Single => one.number === number && one.operation !== null,
  );
}

/** The client's patience is over. A write may still happen: nobody has said no. */
function giveUp(turn: ClientTurn, number: number): void {
  const one = singleOf(turn, `${turn.event.to}#${number}`);
  if (one === undefined) etcdctl?.giveUpCommand(turn, number);
  else finish(turn, one, outcomeOfError(one.operation, DEADLINE_EXCEEDED), DEADLINE_EXCEEDED);
}

function hear(turn: ClientTurn, body: ResponseBody): void {
  const one = singleOf(turn, body.id);
  if (one === undefined) {
    etcdctl?.hearCommand(turn, body);
    wakeCommand(turn, hearKeepAlive(turn, body), 'expired');
  } else if (body.ok)
    finish(turn, one, 'ok', one.operation.op === 'get' ? (body.value ?? '') : 'OK');
  else if (one.deadline !== null && isRetried(one.operation, body, one.retries))
    wake(turn, `again/${body.id}`, BACKOFF, { type: 'AGAIN', id: body.id });
  else finish(turn, one, outcomeOfError(one.operation, body.error), body.error, body.grpc);
}

function sendAgain(turn: ClientTurn, id: string): void {
  const one = singleOf(turn, id);
  if (one === undefined) {
    etcdctl?.askAgain(turn, id);
    return;
  }
  turn.client.waiting = turn.client.waiting.map((each) =>
    each === one ? { ...one, retries: one.retries + 1 } : each,
  );
  sendRequest(turn, one.to, id, one.operation, one.deadline);
}

function wakeCommand(
  turn: ClientTurn,
  number: number | undefined,
  told: 'changed' | 'expired',
): void {
  if (number !== undefined) etcdctl?.wakeCommand(turn, number, told);
}

/**
 * The client's processes end. Whoever watched for it notices, because the connection closes; a lease that it renewed is
 * renewed no more, and nobody is told. What became of a write under way it cannot know.
 */
function quit(turn: ClientTurn, signal: 'KILL' | 'INT'): void {
  endRunning(turn);
  etcdctl?.endCommands(turn, signal);
  for (const one of turn.client.waiting)
    if (one.operation !== null) finish(turn, one, outcomeOfError(one.operation, KILLED), KILLED);
  // Also what the end of a request of its own load has just set.
  turn.effects.push(cancel('loop'));
}
