import type { TxnOp, TxnRequest } from '../mvcc/types';
import type { MemberTurn, Operation, RequestBody, ResponseBody, Waiting } from '../types';
import {
  DEADLINE_EXCEEDED,
  LEADER_CHANGED,
  NO_LEADER,
  type RpcError,
  rpc,
  TIMEOUT,
  TIMEOUT_CONNECTION_LOST,
  TIMEOUT_LEADER_FAILURE,
} from './errors';
import { noteServer, raftInput, send } from './memberTurn';

/** Requests that wait at a member, and what their clients hear. */

/** What a client hears. */
export interface Answer {
  readonly ok: boolean;
  readonly value: string | null;
  readonly error: string;
  readonly response?: ResponseBody['response'];
  readonly grpc?: ResponseBody['grpc'];
}

/** What was read, or why it was not, as an answer. */
export function answerWith(response: NonNullable<ResponseBody['response']> | RpcError): Answer {
  return 'grpc' in response ? refusalOf(response) : { ok: true, value: null, error: '', response };
}

/** A refusal as an answer. */
export function refusalOf({ message, grpc }: RpcError): Answer {
  return { ok: false, value: null, error: message, grpc };
}

/** Keeps a request until it is answered or its time is up. */
export function wait(
  turn: MemberTurn,
  request: Omit<RequestBody, 'type'>,
  stage: 'blocked' | 'reading',
): Waiting {
  const limit = requestTimeout(turn);
  const { id, client, operation, deadline } = request;
  const waiting: Waiting = {
    id,
    client,
    operation,
    since: turn.now,
    event: turn.event,
    dueAt: turn.now + limit,
    // A process that was frozen finds the request before it finds that its client has gone.
    deadline: deadline !== undefined && deadline >= turn.now ? deadline : undefined,
    stage,
    readIndex: 0,
  };
  turn.member.waiting = [...turn.member.waiting, waiting];
  const body = { type: 'REQUEST_TIMEOUT', id };
  turn.effects.push({ kind: 'timer', key: `request/${id}`, after: limit, body });
  return waiting;
}

/** etcd's ReqTimeout: 5 s for queueing and processing, plus two election timeouts (etcdserver config.go). */
export function requestTimeout(turn: MemberTurn): number {
  const { tick, raft } = turn.member.config;
  return 5_000_000 + 2 * raft.electionTick * tick;
}

/** The server's own limit has passed. */
export function expire(turn: MemberTurn, id: string): void {
  const waiting = turn.member.waiting.find((candidate) => candidate.id === id);
  if (waiting === undefined) return;
  answer(turn, id, refusalOf(timeoutOf(turn, waiting)));
}

/** Only a leader can answer these, so nothing was proposed (v3_server.go, waitLeader). */
const FOR_THE_LEADER = ['leaseKeepAlive', 'leaseTTL', 'memberPromote'];

function timeoutOf(turn: MemberTurn, waiting: Waiting): RpcError {
  const { operation, stage } = waiting;
  if (stage !== 'blocked') return rpc('Unavailable', timeoutText(turn, waiting));
  if (operation.op === 'kv' && FOR_THE_LEADER.includes(operation.kv.op))
    return rpc('Unavailable', NO_LEADER);
  // Go's own error leaves the server as it is; the gRPC of 3.5 knows a code for it.
  const isOld = turn.member.config.release === '3.4';
  return rpc(isOld ? 'Unknown' : 'DeadlineExceeded', DEADLINE_EXCEEDED);
}

/** Answers a waiting request, if it still waits. */
export function answer(turn: MemberTurn, id: string, result: Answer): void {
  const { member } = turn;
  const waiting = member.waiting.find((candidate) => candidate.id === id);
  if (waiting === undefined) return;
  member.waiting = member.waiting.filter((candidate) => candidate.id !== id);
  turn.effects.push({ kind: 'cancel', key: `request/${id}` });
  if (isRead(waiting.operation)) turn.effects.push({ kind: 'cancel', key: `retry/${id}` });
  respond(turn, waiting, result);
}

/** In the place of a client: what a scenario or a viewer does to the cluster. A refusal is noted. */
export const BY_HAND = '';

export function respond(
  turn: MemberTurn,
  request: { readonly id: string; readonly client: string },
  result: Answer,
): void {
  const { store, disk, raft } = turn.member;
  if (request.client === BY_HAND) {
    if (!result.ok) noteServer(turn, 'refused', { request: 'member', error: result.error });
    return;
  }
  const body: ResponseBody = {
    type: 'Response',
    id: request.id,
    revision: store.revision,
    by: disk.identity,
    term: raft.term,
    ...result,
  };
  noteServer(turn, 'answered', { request: request.id, ok: result.ok, error: result.error });
  send(turn, request.client, body);
}

export function replace(turn: MemberTurn, next: Waiting): void {
  turn.member.waiting = turn.member.waiting.map((one) => (one.id === next.id ? next : one));
}

/** etcd 3.5 repeats an unanswered ReadIndex each 500 ms (etcdserver v3_server.go, readIndexRetryTime). */
const READ_RETRY = 500_000;

/** Asks Raft for the index that a linearizable read must have seen. */
export function beginRead(turn: MemberTurn, waiting: Waiting): void {
  raftInput(turn, { type: 'readIndex', context: waiting.id });
  if (turn.member.config.release === '3.4') return;
  const body = { type: 'READ_RETRY', id: waiting.id };
  turn.effects.push({ kind: 'timer', key: `retry/${waiting.id}`, after: READ_RETRY, body });
}

export function retryRead(turn: MemberTurn, id: string): void {
  const waiting = turn.member.waiting.find((one) => one.id === id && one.stage === 'reading');
  if (waiting !== undefined) beginRead(turn, waiting);
}

/** A change of leader ends the reads that wait for their index (ErrLeaderChanged). */
export function abandonReads(turn: MemberTurn): void {
  for (const waiting of turn.member.waiting) {
    if (waiting.stage !== 'reading') continue;
    answer(turn, waiting.id, refusalOf(rpc('Unavailable', LEADER_CHANGED)));
  }
}

/** rafthttp.ConnReadTimeout: a stream on which nothing was read for 5 s counts as lost. */
const CONNECTION_TIMEOUT = 5_000_000;

/**
 * The text of a request that timed out at the server, after etcdserver v3_server.go (parseProposeCtxErr):
 * a leader elected here after the request began, a lost connection, or nothing to say.
 */
function timeoutText(turn: MemberTurn, waiting: Waiting): string {
  if (isRead(waiting.operation)) return TIMEOUT;
  const { raft, leadElectedAt, config } = turn.member;
  if (leadElectedAt !== null) {
    const previousLost = leadElectedAt - 2 * config.raft.electionTick * config.tick;
    if (waiting.since > previousLost && waiting.since < leadElectedAt)
      return TIMEOUT_LEADER_FAILURE;
  }
  if (raft.lead === null) return TIMEOUT;
  const connected = raft.lead === config.name ? reachesQuorum(turn) : isHeard(turn, raft.lead);
  return connected ? TIMEOUT : TIMEOUT_CONNECTION_LOST;
}

function reachesQuorum(turn: MemberTurn): boolean {
  const { raft, config } = turn.member;
  const { voters } = raft.config;
  const reached = voters.filter((id) => id === config.name || isHeard(turn, id)).length;
  return reached > voters.length / 2;
}

export function isHeard(turn: MemberTurn, peer: string): boolean {
  const at = turn.member.heard[peer];
  return at !== undefined && turn.now - at <= CONNECTION_TIMEOUT;
}

/** Whether an operation only reads what the cluster agrees on: those go by ReadIndex instead of the log. */
export function isRead(operation: Operation): boolean {
  if (operation.op !== 'kv') return operation.op === 'get';
  const { kv } = operation;
  if (kv.op === 'members') return kv.isLinearizable;
  return kv.op === 'range' || kv.op === 'alarms' || (kv.op === 'txn' && isReadOnly(kv));
}

function isReadOnly({ success, failure }: TxnRequest): boolean {
  const reads = (op: TxnOp): boolean => op.op === 'range' || (op.op === 'txn' && isReadOnly(op));
  return [...success, ...failure].every(reads);
}
