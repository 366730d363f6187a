import type { Body, Effect } from '../../../kernel/types';
import type { LocalRequest } from '../../etcd/kv/types';
import { isRead } from '../../etcd/sim/answers';
import { CONNECTION_LOST, DEADLINE_EXCEEDED, TIMEOUT } from '../../etcd/sim/errors';
import type { Operation, RequestBody, ResponseBody } from '../../etcd/types';
import type { ClientBody, ClientOperation, ClientTurn, Settled } from '../types';

/** What single requests and commands have in common: they wait, are tried again, and end with a word. */

/** Finished operations that stay in view. */
const KEPT = 16;

export function nextNumber({ client }: ClientTurn): number {
  client.sent += 1;
  return client.sent;
}

/** An operation as it begins now. */
export function begun(
  { event }: ClientTurn,
  given: Pick<ClientOperation, 'number' | 'label' | 'to'>,
): ClientOperation {
  return {
    ...given,
    operation: null,
    sentAt: event.at,
    deadline: null,
    retries: 0,
    code: '',
    outcome: 'waiting',
    answeredAt: null,
    text: '',
    looped: false,
  };
}

export function sendRequest(
  turn: ClientTurn,
  to: string,
  id: string,
  operation: Operation,
  deadline: number | null = null,
): void {
  const body: RequestBody = {
    type: 'Request',
    id,
    client: turn.event.to,
    operation,
    ...(deadline !== null && { deadline }),
  };
  turn.effects.push({ kind: 'send', to, body });
}

export function sendLocal(turn: ClientTurn, to: string, id: string, kv: LocalRequest): void {
  sendRequest(turn, to, id, { op: 'kv', kv });
}

export function wake(turn: ClientTurn, key: string, after: number, body: ClientBody & Body): void {
  turn.effects.push({ kind: 'timer', key, after, body });
}

export function cancel(key: string): Effect {
  return { kind: 'cancel', key };
}

/** The Go client tries a hundred times, 25 ms apart (clientv3 options.go). */
const TRIES = 100;
export const BACKOFF = 25_000;

/** Besides reads, what does no harm when it is done twice (clientv3 retry.go, repeatable). */
const REPEATABLE = [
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
 * Whether the client sends a request again after this error, by its code (clientv3 retry_interceptor.go): anything after
 * a deadline that was not its own, and after Unavailable what is safe to repeat. So a put is not repeated.
 */
export function isRetried(operation: Operation, { grpc }: ResponseBody, retries: number): boolean {
  if (retries + 1 >= TRIES) return false;
  if (grpc !== 'Unavailable') return grpc === 'DeadlineExceeded';
  if (operation.op !== 'kv') return operation.op === 'get';
  const { op } = operation.kv;
  return op === 'range' || op === 'alarms' || REPEATABLE.includes(op);
}

/** What a shell says of a process that SIGKILL has ended. */
export const KILLED = 'Killed';
const UNANSWERED = [TIMEOUT, DEADLINE_EXCEEDED, CONNECTION_LOST, KILLED];

/** A read that failed has failed. A write has when it was refused; one that nobody has answered may still happen. */
export function outcomeOfError(operation: Operation, error: string): Settled {
  return !isRead(operation) && UNANSWERED.some((text) => error.startsWith(text))
    ? 'unknown'
    : 'failed';
}

/** An operation is over: it moves to the finished ones, and whoever asked hears how it went. */
export function finish(
  turn: ClientTurn,
  one: ClientOperation,
  outcome: Settled,
  text: string,
  code = '',
): void {
  const { client, event, effects } = turn;
  const { name, loop, every } = client.spec;
  const data = {
    client: name,
    label: one.label,
    member: one.to,
    outcome,
    text,
    sentAt: one.sentAt,
  };
  effects.push(cancel(`giveup/${one.number}`), {
    kind: 'note',
    reason: 'answer',
    about: name,
    data,
  });
  if (one.looped && loop === 'closed') wake(turn, 'loop', every, { type: 'LOOP' });
  client.waiting = client.waiting.filter(({ number }) => number !== one.number);
  client.done = [...client.done, { ...one, outcome, text, code, answeredAt: event.at }].slice(
    -KEPT,
  );
  client.counts = { ...client.counts, [outcome]: client.counts[outcome] + 1 };
}
