/**
 * The client that sends the user's own reads and writes to a replicated store, and records their
 * outcomes. There is one such client per node: `u1` sends to `n1`, and so on.
 */

import { DEADLINE_EXCEEDED } from '../../etcd/server/errors';
import type { Component, CurrentEvent, EntityId, Micros } from '../../kernel/types';
import { getRequestOptions } from '../requestOptions';
import type { LaneSpec } from '../types';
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
        return finishRequest(state, event, body.id, readResponse(body));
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
  const { lane, node, nodeCount, requests } = state;
  const client = event.to;
  const kind = operation.op === 'get' ? 'read' : 'write';
  // Undefined if the user chose no option, or one that this store lacks.
  const level = getRequestOptions(lane, kind, nodeCount)[option];
  const number = requests.length;
  const id = getRequestId(client, number);
  // `seen` is the highest version that a client has received. It is always 0 here, because this
  // client keeps no session.
  const message: LaneRequest = { type: 'Request', id, client, operation, seen: 0, ...level };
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
      { kind: 'send', to: node, body: message },
      { kind: 'timer', key: id, after: timeout, body: giveUp },
    ],
  ];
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
  const request = state.requests.find(({ number }) => getRequestId(client, number) === requestId);
  // A response that comes after the timeout changes nothing.
  if (request === undefined || 'outcome' in request) return [state, []];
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
