/** Requests that are pending at a member, and their responses. */

import { keepIf, withItem } from '../../../base/kernel/lists';
import {
  createRpcError,
  DEADLINE_EXCEEDED,
  LEADER_CHANGED,
  NO_LEADER,
  type RpcError,
  TIMEOUT,
  TIMEOUT_CONNECTION_LOST,
  TIMEOUT_LEADER_FAILURE,
} from '../../../kube/etcd-api/errors';
import type { Operation, RequestBody, ResponseBody } from '../../../kube/etcd-api/messages';
import { isReadOperation } from '../../../kube/etcd-api/readOnly';
import { hasEtcdChange } from '../../../kube/etcd-api/release';
import { getTermAt } from '../raft/log';
import type { MemberContext, PendingRequest } from '../types';
import { emitServerNote, sendMessage, stepRaft } from './memberContext';

/** The outcome of a request, without the response header. */
export interface RequestResult {
  readonly ok: boolean;
  readonly value: string | null;
  readonly error: string;
  readonly response?: ResponseBody['response'];
  readonly grpc?: ResponseBody['grpc'];
}

/** Converts a response or an error to a result. */
export function toRequestResult(
  response: NonNullable<ResponseBody['response']> | RpcError,
): RequestResult {
  return 'grpc' in response
    ? toErrorResult(response)
    : { ok: true, value: null, error: '', response };
}

export function toErrorResult({ message, grpc }: RpcError): RequestResult {
  return { ok: false, value: null, error: message, grpc };
}

/** Keeps a request until it is answered or times out. */
export function addPendingRequest(
  ctx: MemberContext,
  request: Omit<RequestBody, 'type'>,
  stage: 'blocked' | 'reading',
): PendingRequest {
  const timeout = getRequestTimeout(ctx);
  const { id, client, operation, deadline } = request;
  const pendingRequest: PendingRequest = {
    id,
    client,
    operation,
    since: ctx.now,
    event: ctx.event,
    dueAt: ctx.now + timeout,
    // A process that was paused handles the request before it notices that the client has gone.
    deadline: deadline !== undefined && deadline >= ctx.now ? deadline : undefined,
    stage,
    readIndex: 0,
  };
  ctx.member.waiting = withItem(ctx.member.waiting, pendingRequest);
  const body = { type: 'REQUEST_TIMEOUT', id };
  ctx.effects.push({ kind: 'timer', key: `request/${id}`, after: timeout, body });
  return pendingRequest;
}

/** etcd's ReqTimeout: 5 s for queueing and processing, plus two election timeouts (etcdserver config.go). */
export function getRequestTimeout(ctx: MemberContext): number {
  const { tick, raft } = ctx.member.config;
  return 5_000_000 + 2 * raft.electionTick * tick;
}

/** Fails a request whose server-side timeout has passed. */
export function expireRequest(ctx: MemberContext, id: string): void {
  const pendingRequest = ctx.member.waiting.find((candidate) => candidate.id === id);
  if (pendingRequest === undefined) return;
  const { operation } = pendingRequest;
  const isLeaderOnly = operation.op === 'kv' && LEADER_ONLY_OPS.includes(operation.kv.op);
  if (!isReadOperation(operation) && !isLeaderOnly) countFailedProposal(ctx);
  resolveRequest(ctx, id, toErrorResult(getTimeoutError(ctx, pendingRequest)));
}

export function countFailedProposal({ member }: MemberContext): void {
  member.counters = { ...member.counters, proposalsFailed: member.counters.proposalsFailed + 1 };
}

/**
 * Only a leader can serve these operations, so without one nothing was proposed (v3_server.go,
 * waitLeader).
 */
const LEADER_ONLY_OPS = ['leaseKeepAlive', 'leaseTTL', 'memberPromote'];

function getTimeoutError(ctx: MemberContext, pendingRequest: PendingRequest): RpcError {
  const { operation, stage } = pendingRequest;
  if (stage !== 'blocked')
    return createRpcError('Unavailable', getTimeoutMessage(ctx, pendingRequest));
  if (operation.op === 'kv' && LEADER_ONLY_OPS.includes(operation.kv.op))
    return createRpcError('Unavailable', NO_LEADER);
  // The server returns Go's context error unchanged. Only the gRPC version in 3.5 maps it to a
  // code.
  const hasCode = hasEtcdChange(ctx.member.config.release, 'etcdDeadlineCode');
  return createRpcError(hasCode ? 'DeadlineExceeded' : 'Unknown', DEADLINE_EXCEEDED);
}

/** Answers a request if it is still pending. */
export function resolveRequest(ctx: MemberContext, id: string, result: RequestResult): void {
  const { member } = ctx;
  const pendingRequest = member.waiting.find((candidate) => candidate.id === id);
  if (pendingRequest === undefined) return;
  member.waiting = keepIf(member.waiting, (candidate) => candidate.id !== id);
  ctx.effects.push({ kind: 'cancel', key: `request/${id}` });
  if (isReadOperation(pendingRequest.operation))
    ctx.effects.push({ kind: 'cancel', key: `retry/${id}` });
  sendResponse(ctx, pendingRequest, result);
}

/**
 * Client ID of requests made by a scenario or viewer action. They get no response, and an error
 * becomes a note.
 */
export const NO_CLIENT = '';

export function sendResponse(
  ctx: MemberContext,
  request: { readonly id: string; readonly client: string; readonly operation?: Operation },
  result: RequestResult,
): void {
  const { store, disk, raft } = ctx.member;
  if (request.client === NO_CLIENT) {
    if (!result.ok) emitServerNote(ctx, 'refused', { request: 'member', error: result.error });
    return;
  }
  // Only etcdctl shows the header's term.
  const isPrinted = request.operation?.op === 'kv' && request.client.startsWith('client/');
  const body: ResponseBody = {
    type: 'Response',
    id: request.id,
    revision: store.revision,
    by: disk.identity,
    term: isPrinted ? getAppliedTerm(raft) : raft.term,
    ok: result.ok,
    value: result.value,
    error: result.error,
    response: result.response,
    grpc: result.grpc,
  };
  emitServerNote(ctx, 'answered', { request: request.id, ok: result.ok, error: result.error });
  sendMessage(ctx, request.client, body);
}

/**
 * The term that a member reports is that of its last applied entry (etcdserver server.go, apply), so
 * it stays the same while an isolated member campaigns.
 */
export function getAppliedTerm({ log, applied }: MemberContext['member']['raft']): number {
  return getTermAt(log, applied) ?? 0;
}

export function updatePendingRequest(ctx: MemberContext, next: PendingRequest): void {
  ctx.member.waiting = ctx.member.waiting.map((pending) =>
    pending.id === next.id ? next : pending,
  );
}

/**
 * etcd 3.5 repeats an unanswered ReadIndex every 500 ms (etcdserver v3_server.go,
 * readIndexRetryTime).
 */
const READ_RETRY_MICROS = 500_000;

/** Asks Raft for the index that a linearizable read must have seen. */
export function beginRead(ctx: MemberContext, pendingRequest: PendingRequest): void {
  stepRaft(ctx, { type: 'readIndex', context: pendingRequest.id });
  if (!hasEtcdChange(ctx.member.config.release, 'etcdReadIndexRetry')) return;
  const body = { type: 'READ_RETRY', id: pendingRequest.id };
  ctx.effects.push({
    kind: 'timer',
    key: `retry/${pendingRequest.id}`,
    after: READ_RETRY_MICROS,
    body,
  });
}

export function retryRead(ctx: MemberContext, id: string): void {
  const pendingRequest = ctx.member.waiting.find(
    (pending) => pending.id === id && pending.stage === 'reading',
  );
  if (pendingRequest !== undefined) beginRead(ctx, pendingRequest);
}

/** A leader change fails the reads that wait for their index (ErrLeaderChanged). */
export function failPendingReads(ctx: MemberContext): void {
  for (const pendingRequest of ctx.member.waiting) {
    if (pendingRequest.stage !== 'reading') continue;
    resolveRequest(
      ctx,
      pendingRequest.id,
      toErrorResult(createRpcError('Unavailable', LEADER_CHANGED)),
    );
  }
}

/** rafthttp.ConnReadTimeout: a stream on which nothing was read for 5 s counts as lost. */
const CONNECTION_TIMEOUT_MICROS = 5_000_000;

/**
 * Returns the error text of a server-side timeout, after etcdserver v3_server.go
 * (parseProposeCtxErr): leader failure if this member was elected after the request began, else a
 * lost connection, else a plain timeout.
 */
function getTimeoutMessage(ctx: MemberContext, pendingRequest: PendingRequest): string {
  if (isReadOperation(pendingRequest.operation)) return TIMEOUT;
  const { raft, leadElectedAt, config } = ctx.member;
  if (leadElectedAt !== null) {
    const previousLost = leadElectedAt - 2 * config.raft.electionTick * config.tick;
    if (pendingRequest.since > previousLost && pendingRequest.since < leadElectedAt)
      return TIMEOUT_LEADER_FAILURE;
  }
  if (raft.lead === null) return TIMEOUT;
  const connected = raft.lead === config.name ? reachesQuorum(ctx) : isPeerActive(ctx, raft.lead);
  return connected ? TIMEOUT : TIMEOUT_CONNECTION_LOST;
}

function reachesQuorum(ctx: MemberContext): boolean {
  const { raft, config } = ctx.member;
  const { voters } = raft.config;
  const reached = voters.filter((id) => id === config.name || isPeerActive(ctx, id)).length;
  return reached > voters.length / 2;
}

export function isPeerActive(ctx: MemberContext, peer: string): boolean {
  const at = ctx.member.lastMessageAt.get(peer);
  return at !== undefined && ctx.now - at <= CONNECTION_TIMEOUT_MICROS;
}
