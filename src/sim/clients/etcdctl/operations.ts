/**
 * Operation lifecycle shared by single requests and etcdctl commands: sending, retrying and
 * finishing.
 */

import type { NoteData } from '../../base/kernel/noteFields';
import type { Body, Effect } from '../../base/kernel/types';
import { CONNECTION_LOST, DEADLINE_EXCEEDED, TIMEOUT } from '../../kube/etcd-api/errors';
import type { Operation, RequestBody, ResponseBody } from '../../kube/etcd-api/messages';
import { isReadOperation } from '../../kube/etcd-api/readOnly';
import type { LocalRequest } from '../../kube/etcd-api/requests';
import type { ClientBody, ClientContext, ClientOperation, SettledOutcome } from './types';

/** Number of finished operations kept for display. */
const MAX_DONE_OPERATIONS = 16;

export function allocateNumber({ client }: ClientContext): number {
  client.sent += 1;
  return client.sent;
}

/** Creates a waiting operation that starts at the current time. */
export function createOperation(
  { event }: ClientContext,
  { number, label, to }: Pick<ClientOperation, 'number' | 'label' | 'to'>,
): ClientOperation {
  return {
    number,
    label,
    to,
    operation: null,
    sentAt: event.at,
    deadline: null,
    retries: 0,
    code: '',
    outcome: 'waiting',
    answeredAt: null,
    text: '',
    isFromLoadLoop: false,
  };
}

export function sendRequest(
  ctx: ClientContext,
  to: string,
  id: string,
  operation: Operation,
  deadline: number | null = null,
): void {
  const client = ctx.event.to;
  const body: RequestBody =
    deadline === null
      ? { type: 'Request', id, client, operation }
      : { type: 'Request', id, client, operation, deadline };
  ctx.effects.push({ kind: 'send', to, body });
}

export function sendLocal(
  ctx: ClientContext,
  to: string,
  id: string,
  kv: LocalRequest,
  token?: string,
): void {
  sendRequest(ctx, to, id, { op: 'kv', kv, ...(token !== undefined && { token }) });
}

export function setClientTimer(
  ctx: ClientContext,
  key: string,
  after: number,
  body: ClientBody & Body,
): void {
  ctx.effects.push({ kind: 'timer', key, after, body });
}

export function cancelTimer(key: string): Effect {
  return { kind: 'cancel', key };
}

/** The Go client tries 100 times, 25 ms apart (clientv3 options.go). */
const MAX_ATTEMPTS = 100;
export const RETRY_BACKOFF_MICROS = 25_000;

/** Requests other than range reads that are safe to repeat (clientv3 retry.go, repeatable). */
const REPEATABLE_OPS = [
  'leaseGrant',
  'leaseRevoke',
  'leaseTTL',
  'leases',
  'members',
  'status',
  'alarm',
  'moveLeader',
  'authUsers',
  'authRoles',
  'authUserGet',
  'authRoleGet',
];

/**
 * Whether the client retries after this gRPC code (clientv3 retry_interceptor.go): any request
 * after a server-side DeadlineExceeded, and only repeatable ones after Unavailable, which excludes
 * a put.
 */
export function shouldRetry(
  operation: Operation,
  { grpc }: ResponseBody,
  retries: number,
): boolean {
  if (retries + 1 >= MAX_ATTEMPTS) return false;
  if (grpc !== 'Unavailable') return grpc === 'DeadlineExceeded';
  if (operation.op !== 'kv') return operation.op === 'get';
  const { op } = operation.kv;
  return op === 'range' || op === 'alarms' || REPEATABLE_OPS.includes(op);
}

/** What a shell prints for a process ended by SIGKILL. */
export const KILLED = 'Killed';
const UNKNOWN_OUTCOME_ERRORS = [TIMEOUT, DEADLINE_EXCEEDED, CONNECTION_LOST, KILLED];

/**
 * A read with an error has failed. A write has failed only if it was rejected; an unanswered write
 * may still happen.
 */
export function getErrorOutcome(operation: Operation, error: string): SettledOutcome {
  return !isReadOperation(operation) &&
    UNKNOWN_OUTCOME_ERRORS.some((text) => error.startsWith(text))
    ? 'unknown'
    : 'failed';
}

/** Moves an operation to the finished list and emits an `answer` note with its outcome. */
export function finishOperation(
  ctx: ClientContext,
  operation: ClientOperation,
  outcome: SettledOutcome,
  text: string,
  code = '',
): void {
  const { client, event, effects } = ctx;
  const { name, loop, every } = client.spec;
  const data: NoteData<'answer'> = {
    client: name,
    label: operation.label,
    member: operation.to,
    outcome,
    text,
    sentAt: operation.sentAt,
  };
  effects.push(cancelTimer(`giveup/${operation.number}`), {
    kind: 'note',
    reason: 'answer',
    about: name,
    data,
  });
  if (operation.isFromLoadLoop && loop === 'closed')
    setClientTimer(ctx, 'loop', every, { type: 'LOOP' });
  client.waiting = client.waiting.filter(({ number }) => number !== operation.number);
  client.done = [...client.done, { ...operation, outcome, text, code, answeredAt: event.at }].slice(
    -MAX_DONE_OPERATIONS,
  );
  client.counts = { ...client.counts, [outcome]: client.counts[outcome] + 1 };
}
