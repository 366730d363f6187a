import { assert } from '../../base/kernel/assert';
import type { Component, CurrentEvent, Effect, Entities } from '../../base/kernel/types';
import { formatOperation } from '../../kube/contract/clientMessages';
import { DEADLINE_EXCEEDED } from '../../kube/etcd-api/errors';
import type { Operation, ResponseBody } from '../../kube/etcd-api/messages';
import {
  allocateNumber,
  cancelTimer,
  createOperation,
  finishOperation,
  getErrorOutcome,
  KILLED,
  RETRY_BACKOFF_MICROS,
  sendRequest,
  setClientTimer,
  shouldRetry,
} from './operations';
import {
  endAllStreams,
  handleKeepAliveResponse,
  handleWatchResponse,
  openWatch,
  pingWatch,
  renewLease,
} from './streams';
import type { ClientBody, ClientContext, ClientOperation, ClientState } from './types';

/**
 * An etcd client that behaves like etcdctl: it sends a request to one member and waits. After its
 * own timeout it gives up, and the outcome of a write is then unknown.
 */
export const client: Component<ClientState> = { react };

/** The lazily loaded etcdctl module. While it is undefined, no commands exist. */
let etcdctl: typeof import('./etcdctl') | undefined;

export async function loadEtcdctl(): Promise<void> {
  etcdctl ??= await import('./etcdctl');
}

function react(
  state: ClientState,
  event: CurrentEvent,
  entities?: Entities,
): readonly [ClientState, readonly Effect[]] {
  const ctx: ClientContext = { event, client: { ...state }, effects: [] };
  // The cluster sends clients only these message bodies.
  handleEvent(ctx, event.body as ClientBody);
  if (ctx.client.terminalCalls?.length) etcdctl?.relayOutput(ctx, entities);
  return [ctx.client, ctx.effects];
}

function handleEvent(ctx: ClientContext, body: ClientBody): void {
  const { spec, members } = ctx.client;
  switch (body.type) {
    case 'START':
      if (spec.loop !== 'none') setClientTimer(ctx, 'loop', spec.start, { type: 'LOOP' });
      return;
    case 'SEND': {
      const { operation, to } = body;
      if (operation.op === 'kv' && operation.kv.op === 'watch')
        openWatch(ctx, { request: operation.kv, to, members });
      else sendOperation(ctx, body, false);
      return;
    }
    case 'CALL':
    case 'ETCDCTL':
      assert(etcdctl !== undefined, 'etcdctl is fetched before a run that uses it');
      if (body.type === 'CALL') etcdctl.runTerminalCall(ctx, body);
      else etcdctl.runCommand(ctx, body);
      return;
    case 'LOOP':
      sendLoopRequest(ctx);
      return;
    case 'GIVE_UP':
      handleTimeout(ctx, body.number);
      return;
    case 'AGAIN':
      retryRequest(ctx, body.id);
      return;
    case 'REFUSED':
      etcdctl?.handleConnectionRefused(ctx, body.id);
      return;
    case 'Response':
      handleResponse(ctx, body);
      return;
    case 'Watch':
      wakeCommand(ctx, handleWatchResponse(ctx, body), 'changed');
      return;
    case 'PING':
      pingWatch(ctx, body.number, body.sent);
      return;
    case 'KEEP_ALIVE':
      wakeCommand(ctx, renewLease(ctx, body.lease), 'expired');
      return;
    case 'QUIT':
      quit(ctx, body.signal);
  }
}

/** Sends the next request of the client's own load. */
function sendLoopRequest(ctx: ClientContext): void {
  const { spec, loopRequestCount, members } = ctx.client;
  if (spec.stop !== null && ctx.event.at >= spec.stop) return;
  const operation: Operation =
    spec.op === 'put'
      ? { op: 'put', key: spec.key, value: String(loopRequestCount + 1) }
      : { op: 'get', key: spec.key, consistency: spec.consistency };
  const member =
    spec.member === 'any' ? (members[loopRequestCount % members.length] ?? 'leader') : spec.member;
  ctx.client.loopRequestCount += 1;
  sendOperation(ctx, { operation, to: `etcd/${member}`, timeout: spec.timeout }, true);
  if (spec.loop === 'open') setClientTimer(ctx, 'loop', spec.every, { type: 'LOOP' });
}

function sendOperation(
  ctx: ClientContext,
  {
    operation,
    to,
    timeout,
  }: { readonly operation: Operation; readonly to: string; readonly timeout: number | null },
  looped: boolean,
): void {
  const number = allocateNumber(ctx);
  const deadline = timeout === null ? null : ctx.event.at + timeout;
  const pending = {
    ...createOperation(ctx, { number, label: formatOperation(operation), to }),
    operation,
    deadline,
    isFromLoadLoop: looped,
  };
  sendRequest(ctx, to, `${ctx.event.to}#${number}`, operation, deadline);
  if (timeout !== null)
    setClientTimer(ctx, `giveup/${number}`, timeout, { type: 'GIVE_UP', number });
  ctx.client.waiting = [...ctx.client.waiting, pending];
}

type SingleRequest = ClientOperation & { readonly operation: Operation };

/** Finds the waiting single request with an ID such as `client/c1#4`. */
function findSingleRequest(
  { client, event }: ClientContext,
  id: string,
): SingleRequest | undefined {
  const number = Number(id.slice(event.to.length + 1));
  return client.waiting.find(
    (pending): pending is SingleRequest => pending.number === number && pending.operation !== null,
  );
}

/** Handles the client's timeout. A write may still happen, because no server has rejected it. */
function handleTimeout(ctx: ClientContext, number: number): void {
  const pending = findSingleRequest(ctx, `${ctx.event.to}#${number}`);
  if (pending === undefined) etcdctl?.handleCommandTimeout(ctx, number);
  else
    finishOperation(
      ctx,
      pending,
      getErrorOutcome(pending.operation, DEADLINE_EXCEEDED),
      DEADLINE_EXCEEDED,
    );
}

function handleResponse(ctx: ClientContext, body: ResponseBody): void {
  const pending = findSingleRequest(ctx, body.id);
  if (pending === undefined) {
    etcdctl?.handleCommandResponse(ctx, body);
    wakeCommand(ctx, handleKeepAliveResponse(ctx, body), 'expired');
  } else if (body.ok)
    finishOperation(ctx, pending, 'ok', pending.operation.op === 'get' ? (body.value ?? '') : 'OK');
  else if (pending.deadline !== null && shouldRetry(pending.operation, body, pending.retries))
    setClientTimer(ctx, `again/${body.id}`, RETRY_BACKOFF_MICROS, { type: 'AGAIN', id: body.id });
  else
    finishOperation(
      ctx,
      pending,
      getErrorOutcome(pending.operation, body.error),
      body.error,
      body.grpc,
    );
}

function retryRequest(ctx: ClientContext, id: string): void {
  const pending = findSingleRequest(ctx, id);
  if (pending === undefined) {
    etcdctl?.resendCommandRequest(ctx, id);
    return;
  }
  ctx.client.waiting = ctx.client.waiting.map((other) =>
    other === pending ? { ...pending, retries: pending.retries + 1 } : other,
  );
  sendRequest(ctx, pending.to, id, pending.operation, pending.deadline);
}

function wakeCommand(
  ctx: ClientContext,
  number: number | undefined,
  reason: 'changed' | 'expired',
): void {
  if (number !== undefined) etcdctl?.wakeCommand(ctx, number, reason);
}

/**
 * Ends the client's processes. Members serving its watches see the connection close; its leases
 * silently stop being renewed. Writes in flight get an unknown outcome.
 */
function quit(ctx: ClientContext, signal: 'KILL' | 'INT'): void {
  endAllStreams(ctx);
  etcdctl?.endCommands(ctx, signal);
  for (const pending of ctx.client.waiting)
    if (pending.operation !== null)
      finishOperation(ctx, pending, getErrorOutcome(pending.operation, KILLED), KILLED);
  // Also cancels the loop timer that finishing a looped request has just set.
  ctx.effects.push(cancelTimer('loop'));
}
