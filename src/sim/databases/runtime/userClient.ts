/**
 * The client that sends the user's own reads and writes to a replicated store, and records their
 * outcomes. There is one such client per node: `u1` sends to `n1`, and so on.
 */

import type { Component, CurrentEvent, Effect, EntityId, Micros } from '../../base/kernel/types';
import { RETRY_BACKOFF_MICROS } from '../../clients/etcdctl/operations';
import type { LaneSpec } from '../../kube/config/consistencySpec';
import { DEADLINE_EXCEEDED, UNAVAILABLE_ERRORS } from '../../kube/etcd-api/errors';
import { getRequestOptions } from '../requestOptions';
import {
  getShortName,
  type LaneOperation,
  type LaneRequest,
  type LaneResponse,
  type Reaction,
} from './protocol';
import { createAnswerNote } from './workload';
import type { OpenOperation, OperationRecord } from './workloadTypes';

/**
 * A request that is pending, or that has finished with an `outcome`. `option` is the consistency
 * option that the user chose, such as `CONSISTENCY ALL`, or '' if the store's setting applied.
 */
export type UserRequest = (OpenOperation | OperationRecord) & { readonly option: string };

export interface UserClientState {
  /** The store's settings. */
  readonly lane: LaneSpec;
  /** The node that gets the requests. */
  readonly node: EntityId;
  readonly nodeCount: number;
  /** etcd's client repeats a read after an Unavailable error, but never a write. */
  readonly retriesReads: boolean;
  /** All requests sent so far, indexed by their `number`. */
  readonly requests: readonly UserRequest[];
}

interface SendBody {
  readonly type: 'SEND';
  readonly operation: LaneOperation;
  readonly option: string;
  readonly timeout: Micros;
}

type UserClientBody =
  | SendBody
  | LaneResponse
  /** The timer of the request with this ID has run out. */
  | { readonly type: 'GIVE_UP'; readonly id: string }
  /** The backoff before a retry has passed. */
  | { readonly type: 'AGAIN'; readonly id: string }
  /** A leaderless store now keeps `n` replicas of each key. */
  | { readonly type: 'QUORUMS'; readonly n: number };

type Result = Pick<OperationRecord, 'outcome' | 'value' | 'error'>;

/** A request without a response may still have taken effect. Jepsen calls that outcome `info`. */
const TIMED_OUT: Result = { outcome: 'info', value: null, error: DEADLINE_EXCEEDED };

export const userClient: Component<UserClientState> = {
  react(state, event) {
    const body = event.body as UserClientBody;
    switch (body.type) {
      case 'SEND':
        return sendRequest(state, event, body);
      case 'Response':
        return handleResponse(state, event, body);
      case 'AGAIN': {
        const request = findPendingRequest(state, event.to, body.id);
        return [state, request ? [createSendEffect(state, event.to, request)] : []];
      }
      case 'GIVE_UP':
        return finishRequest(state, event, body.id, TIMED_OUT);
      case 'QUORUMS':
        return [setReplicaCount(state, body.n), []];
      default:
        // After a message such as UNREACHABLE, the request just times out.
        return [state, []];
    }
  },
};

const getRequestId = (client: EntityId, number: number): string => `${client}#${number}`;

function sendRequest(
  state: UserClientState,
  event: CurrentEvent,
  { operation, option, timeout }: SendBody,
): Reaction<UserClientState> {
  const { lane, nodeCount, requests } = state;
  const client = event.to;
  const kind = operation.op === 'get' ? 'read' : 'write';
  // Undefined if the user chose no option, or one that this store lacks.
  const level = getRequestOptions(lane, kind, nodeCount)[option];
  const number = requests.length;
  const id = getRequestId(client, number);
  const giveUp: UserClientBody = { type: 'GIVE_UP', id };
  // As in a Jepsen history, `f` is the kind of operation, and `call` and `ret` are its start and
  // end.
  const request: UserRequest = {
    number,
    id: number,
    f: kind,
    operation,
    call: event.at,
    called: event.id,
    option: level ? option : '',
  };
  return [
    { ...state, requests: [...requests, request] },
    [
      createSendEffect(state, client, request),
      { kind: 'timer', key: id, after: timeout, body: giveUp },
    ],
  ];
}

function createSendEffect(
  { lane, node, nodeCount }: UserClientState,
  client: EntityId,
  { number, f: kind, operation, option }: UserRequest,
): Effect {
  const id = getRequestId(client, number);
  const level = getRequestOptions(lane, kind, nodeCount)[option];
  // `seen` is the highest version that a client has received. It is always 0 here, because this
  // client keeps no session.
  const message: LaneRequest = { type: 'Request', id, client, operation, seen: 0, ...level };
  return { kind: 'send', to: node, body: message };
}

function findPendingRequest(
  { requests }: UserClientState,
  client: EntityId,
  id: string,
): UserRequest | undefined {
  return requests.find(
    (request) => getRequestId(client, request.number) === id && !('outcome' in request),
  );
}

function handleResponse(
  state: UserClientState,
  event: CurrentEvent,
  response: LaneResponse,
): Reaction<UserClientState> {
  const { id, error } = response;
  const shouldRetry =
    state.retriesReads &&
    findPendingRequest(state, event.to, id)?.f === 'read' &&
    UNAVAILABLE_ERRORS.some((text) => error.startsWith(text));
  if (!shouldRetry) return finishRequest(state, event, id, readResponse(response));
  const body: UserClientBody = { type: 'AGAIN', id };
  return [state, [{ kind: 'timer', key: `again/${id}`, after: RETRY_BACKOFF_MICROS, body }]];
}

/** An error counts as `fail` only if the request certainly had no effect. */
function readResponse({ ok, certain, value, error }: LaneResponse): Result {
  if (ok) return { outcome: 'ok', value, error };
  return { outcome: certain ? 'fail' : 'info', value, error };
}

function finishRequest(
  state: UserClientState,
  event: CurrentEvent,
  requestId: string,
  result: Result,
): Reaction<UserClientState> {
  const client = event.to;
  const request = findPendingRequest(state, client, requestId);
  // A response that comes after the timeout changes nothing.
  if (request === undefined) return [state, []];
  const finished = { ...request, ret: event.at, ended: event.id, ...result };
  return [
    { ...state, requests: state.requests.with(request.number, finished) },
    [{ kind: 'cancel', key: requestId }, createAnswerNote(getShortName(client), finished)],
  ];
}

/** Updates the number of replicas, on which the options QUORUM and ALL depend. */
function setReplicaCount(state: UserClientState, n: number): UserClientState {
  const { lane } = state;
  if (lane.protocol.kind !== 'leaderless') return state;
  return { ...state, lane: { ...lane, protocol: { ...lane.protocol, n } } };
}
