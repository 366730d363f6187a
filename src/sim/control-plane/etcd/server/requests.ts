/** How a member's server handles requests, from arrival to response. */

import { addCause } from '../../../base/kernel/effects';
import { randomInteger } from '../../../base/kernel/random';
import { isMemberId } from '../../../base/network/memberId';
import { getChangesSince } from '../../../kube/etcd-api/compact';
import type { RpcError } from '../../../kube/etcd-api/errors';
import {
  createRpcError,
  DROPPED,
  NO_LEADER,
  NO_SPACE,
  NOT_FOR_LEARNER,
  NOT_LEADER,
} from '../../../kube/etcd-api/errors';
import { formatAlarm, toLeaseHex } from '../../../kube/etcd-api/formatRequest';
import { checkReadRevision, rangeKeys } from '../../../kube/etcd-api/keys';
import type { Operation, RequestBody } from '../../../kube/etcd-api/messages';
import { isReadOperation } from '../../../kube/etcd-api/readOnly';
import { type EtcdRelease, hasEtcdChange } from '../../../kube/etcd-api/release';
import type {
  ApplyResult,
  KvRequest,
  KvResponse,
  KvStore,
  LocalRequest,
  LocalResponse,
} from '../../../kube/etcd-api/requests';
import { estimateRequestSize, isLocalRequest } from '../../../kube/etcd-api/requests';
import type {
  RangeRequest,
  RangeResponse,
  TxnRequest,
  TxnResponse,
} from '../../../kube/etcd-api/types';
import { beginDefrag } from '../kv/apply';
import { checkPermission } from '../kv/auth';
import { DEFAULT_QUOTA_BYTES, defragmentSize, fitsQuota } from '../kv/dbSize';
import { findLease, forwardLeaseRequest, LeaseTracker } from '../kv/leases';
import { validateRequest } from '../kv/validateRequest';
import { closeWatcher, openWatcher, refuseWatchConnection, sendWatchProgress } from '../kv/watch';
import { applyTxn, WriteTxn } from '../mvcc/txn';
import type { PendingReady } from '../raft/types';
import type { LogCommand, MemberContext, MemberState, PendingRequest } from '../types';
import { checkAccess } from './accessChecks';
import { readValue } from './database';
import { emitServerNote, stepRaft } from './memberContext';
import {
  handleMembershipRequest,
  handleMoveLeader,
  isMembershipRequest,
  proposeMembershipChange,
  toMembersResult,
} from './membership';
import type { RequestResult } from './pendingRequests';
import {
  addPendingRequest,
  beginRead,
  countFailedProposal,
  getAppliedTerm,
  resolveRequest,
  sendResponse,
  toErrorResult,
  toRequestResult,
  updatePendingRequest,
} from './pendingRequests';

type KvOperation = Extract<Operation, { op: 'kv' }>;
type Requester = Omit<RequestBody, 'type' | 'operation'>;

export function handleRequest(ctx: MemberContext, request: RequestBody): void {
  const { defrag, joining } = ctx.member;
  const { operation } = request;
  if (joining !== null) {
    // A watching client moves on to another member, except during bootstrap, when none is ready.
    if (joining.stage === 'founding' || !refuseWatchConnection(ctx, request))
      ctx.member.joining = { ...joining, heldRequests: [...joining.heldRequests, request] };
    return;
  }
  if (defrag !== null) {
    ctx.member.defrag = { ...defrag, heldRequests: [...defrag.heldRequests, request] };
    return;
  }
  const { raft, store, config } = ctx.member;
  // A hand-built member's flag differs from its role in Raft after `member update`.
  const isLearner = config.announced
    ? store.cluster.members[config.name]?.isLearner
    : raft.config.learners.includes(config.name);
  if (isLearner && !isSupportedForLearner(operation, config.release)) {
    if (!refuseWatchConnection(ctx, request))
      sendResponse(ctx, request, toErrorResult(NOT_FOR_LEARNER));
    return;
  }
  if (operation.op === 'kv') {
    serveKvRequest(ctx, request, operation);
    return;
  }
  if (operation.op === 'get' && operation.consistency !== 'linearizable') {
    serveLocalRead(ctx, request, operation);
    return;
  }
  if (operation.op === 'put') proposeRequest(ctx, addPendingRequest(ctx, request, 'blocked'));
  else beginRead(ctx, addPendingRequest(ctx, request, 'reading'));
}

/**
 * v3rpc/util.go, isRPCSupportedForLearner. Since 3.5, interceptor.go also allows the snapshot
 * stream.
 */
function isSupportedForLearner(operation: Operation, release: EtcdRelease): boolean {
  if (operation.op !== 'kv')
    return operation.op === 'get' && operation.consistency !== 'linearizable';
  const { kv } = operation;
  if (kv.op === 'snapshot') return hasEtcdChange(release, 'etcdLearnerSnapshot');
  return kv.op === 'status' || kv.op === 'connect' || (kv.op === 'range' && kv.serializable);
}

/**
 * A serializable read uses the local store as is. A leader-local read does too, but only while this
 * member believes that it is the leader.
 */
function serveLocalRead(
  ctx: MemberContext,
  request: { readonly id: string; readonly client: string },
  operation: Extract<Operation, { op: 'get' }>,
): void {
  const isRejected = operation.consistency === 'leader-local' && ctx.member.raft.role !== 'leader';
  sendResponse(
    ctx,
    request,
    isRejected
      ? toErrorResult(createRpcError('FailedPrecondition', NOT_LEADER))
      : { ok: true, value: readValue(ctx.member.store, operation.key), error: '' },
  );
}

/** Handles any request other than a plain put or get. */
function serveKvRequest(ctx: MemberContext, requester: RequestBody, operation: KvOperation): void {
  const { kv, token = null } = operation;
  const { store, config } = ctx.member;
  // A request forwarded by another member was already authorized there.
  const denial = isMemberId(requester.client) ? null : checkAccess(store, kv, token, config);
  if (denial !== null) {
    sendResponse(ctx, requester, toErrorResult(denial));
    return;
  }
  if (isLocalRequest(kv)) {
    serveLocally(ctx, requester, operation, kv);
    return;
  }
  const error = validateRequest(kv) ?? checkAuthentication(ctx, operation, kv);
  if (error !== null) {
    sendResponse(ctx, requester, toErrorResult(error));
    return;
  }
  const completed = withLeaseId(ctx, kv);
  const request =
    completed === kv ? requester : { ...requester, operation: { ...operation, kv: completed } };
  if (isReadOperation(operation)) {
    if (isSerializable(kv as RangeRequest | TxnRequest))
      sendResponse(ctx, requester, toRequestResult(executeRead(ctx.member.store, operation)));
    else beginRead(ctx, addPendingRequest(ctx, request, 'reading'));
    return;
  }
  if (!fitsQuota(ctx.member.store, kv, ctx.member.config.kv.quota)) raiseAlarm(ctx, request);
  else proposeRequest(ctx, addPendingRequest(ctx, request, 'blocked'));
}

/**
 * Proposes a request. Without a known leader, the proposal blocks until there is one (raft node.go,
 * propc).
 */
function proposeRequest(ctx: MemberContext, pendingRequest: PendingRequest): void {
  const { member } = ctx;
  const { operation } = pendingRequest;
  if (operation.op === 'get' || pendingRequest.stage !== 'blocked' || member.raft.lead === null)
    return;
  // A request whose client has given up is never proposed.
  if ((pendingRequest.deadline ?? ctx.now) < ctx.now) return;
  if (operation.op === 'kv' && isLocalRequest(operation.kv)) {
    if (isMembershipRequest(operation.kv))
      proposeMembershipChange(ctx, pendingRequest, operation.kv);
    else forwardLeaseRequest(ctx, pendingRequest);
    return;
  }
  const [data, size] = toProposal(operation, member.config.name, pendingRequest.id);
  const error = stepRaft(ctx, { type: 'propose', data, size });
  if (error === null) updatePendingRequest(ctx, { ...pendingRequest, stage: 'proposed' });
  else {
    countFailedProposal(ctx);
    resolveRequest(ctx, pendingRequest.id, toErrorResult(DROPPED));
  }
}

function toProposal(
  operation: Exclude<Operation, { op: 'get' }>,
  origin: string,
  request: string,
): readonly [LogCommand, number] {
  if (operation.op === 'put') {
    const { key, value } = operation;
    return [{ op: 'put', key, value, origin, request }, key.length + value.length];
  }
  // Local requests were handled earlier, so the cast is safe.
  const kv = operation.kv as KvRequest;
  return [
    { op: 'kv', kv, token: operation.token ?? null, origin, request },
    estimateRequestSize(kv),
  ];
}

/** Proposes the requests that were waiting for a leader. */
export function proposeBlocked(ctx: MemberContext): void {
  for (const pendingRequest of ctx.member.waiting) {
    if (pendingRequest.stage === 'blocked') proposeRequest(ctx, pendingRequest);
  }
}

/**
 * Rejects an unauthenticated client at once. Permissions are checked later: for reads when they are
 * served, for writes when they are applied.
 */
function checkAuthentication({ member }: MemberContext, { token }: KvOperation, kv: KvRequest) {
  const error = checkPermission(member.store, kv, token ?? null);
  return error?.grpc === 'PermissionDenied' ? null : error;
}

/** The server chooses the ID if the request has none (etcdserver v3_server.go, LeaseGrant). */
function withLeaseId({ member, event }: MemberContext, kv: KvRequest): KvRequest {
  if (kv.op !== 'leaseGrant' || kv.id !== 0) return kv;
  const { seed, name } = member.config;
  const bounds = { min: 1, max: Number.MAX_SAFE_INTEGER };
  return { ...kv, id: randomInteger(seed, `etcd/${name}/lease`, event, bounds) };
}

/**
 * The quota is exceeded: proposes the alarm, and the client then gets the NOSPACE error
 * (v3rpc/quota.go, check).
 */
function raiseAlarm(
  ctx: MemberContext,
  request: Requester & { readonly operation: Operation },
): void {
  const { name } = ctx.member.config;
  const data: LogCommand = {
    op: 'kv',
    kv: { op: 'alarm', action: 'ACTIVATE', member: name },
    token: null,
    origin: name,
    request: request.id,
  };
  const pendingRequest = addPendingRequest(ctx, request, 'blocked');
  if (stepRaft(ctx, { type: 'propose', data, size: 16 }) !== null)
    resolveRequest(ctx, pendingRequest.id, toErrorResult(DROPPED));
}

/** Returns the request ID of this process's publish entry. */
export function getPublishRequestId({ config, starts }: MemberState): string {
  return `${config.name} start ${starts}`;
}

/** Emits notes for an applied entry and answers the local request for it. */
export function handleApplied(
  ctx: MemberContext,
  command: LogCommand,
  before: KvStore,
  outcome: ApplyResult,
): void {
  const { member } = ctx;
  if (member.joining !== null && command.request === getPublishRequestId(member))
    member.joining = { ...member.joining, stage: 'joined' };
  noteApplied(ctx, command, before, outcome);
  answerApplied(ctx, command, outcome);
}

function answerApplied(ctx: MemberContext, command: LogCommand, result: ApplyResult): void {
  const { request, origin } = command;
  if (origin !== ctx.member.config.name) return;
  const { response, error } = result;
  if (error !== null) resolveRequest(ctx, request, toErrorResult(error));
  else if (command.op === 'put') resolveRequest(ctx, request, { ok: true, value: null, error: '' });
  else if (command.kv.op === 'alarm' && command.kv.action === 'ACTIVATE')
    resolveRequest(ctx, request, toErrorResult(NO_SPACE));
  else resolveRequest(ctx, request, toRequestResult(response));
}

function serveLocally(
  ctx: MemberContext,
  requester: Requester,
  operation: KvOperation,
  request: LocalRequest,
): void {
  const { store } = ctx.member;
  const reply = (response: LocalResponse | KvResponse | RpcError) =>
    sendResponse(ctx, requester, toRequestResult(response));
  if (isReadOperation(operation)) {
    beginRead(ctx, addPendingRequest(ctx, { ...requester, operation }, 'reading'));
    return;
  }
  switch (request.op) {
    case 'connect':
      reply({ op: 'done', rev: store.revision });
      return;
    case 'snapshot':
      reply({ op: 'snapshot', rev: store.revision, store });
      return;
    case 'memberAdd':
    case 'memberRemove':
    case 'memberUpdate':
    case 'memberPromote':
      handleMembershipRequest(ctx, { ...requester, operation }, request);
      return;
    case 'moveLeader':
      handleMoveLeader(ctx, { ...requester, operation }, request.member);
      return;
    case 'leases':
      reply({
        op: 'leases',
        rev: store.revision,
        ids: [...store.leases.values()].map(({ id }) => id),
      });
      return;
    case 'status':
      reply(getMemberStatus(ctx));
      return;
    case 'members':
      sendResponse(ctx, requester, toMembersResult(store));
      return;
    case 'defrag':
      beginDefrag(ctx, requester);
      return;
    case 'watch':
      openWatcher(ctx, requester, request, operation.token ?? null);
      return;
    case 'watchCancel':
      closeWatcher(ctx, request.id);
      return;
    case 'watchProgress':
      sendWatchProgress(ctx, request.id);
      return;
    case 'leaseKeepAlive':
    case 'leaseTTL':
      proposeRequest(ctx, addPendingRequest(ctx, { ...requester, operation }, 'blocked'));
  }
}

/** After etcdserver v3rpc/maintenance.go, Status. */
function getMemberStatus({ member }: MemberContext): LocalResponse {
  const { store, raft, config, sync } = member;
  const { lead, commit } = sync?.raftStatusAtStart ?? raft;
  const { quota } = config.kv;
  const hidesQuota =
    quota === DEFAULT_QUOTA_BYTES && !hasEtcdChange(config.release, 'etcdStatusDefaultQuota');
  return {
    op: 'status',
    rev: store.revision,
    dbSize: store.bytes.allocated,
    dbSizeInUse: store.bytes.used,
    ...(hasEtcdChange(config.release, 'etcdStorageVersion') && {
      dbSizeQuota: hidesQuota ? 0 : quota,
    }),
    leader: store.cluster.members[lead ?? '']?.id ?? null,
    isLearner: raft.config.learners.includes(config.name),
    raftTerm: getAppliedTerm(raft),
    raftIndex: commit,
    raftAppliedIndex: raft.applied,
    errors: [...(lead === null ? [NO_LEADER] : []), ...store.alarms.map(formatAlarm)],
  };
}

/** A read-only transaction is serializable when all of its ranges are (etcdserver v3_server.go, isTxnSerializable). */
function isSerializable(request: RangeRequest | TxnRequest): boolean {
  if (request.op === 'range') return request.serializable;
  return [...request.success, ...request.failure].every(
    (op) => (op.op === 'range' || op.op === 'txn') && isSerializable(op),
  );
}

/** Executes a range or a read-only transaction on the current store. */
function executeRead(
  store: KvStore,
  { kv, token }: Extract<Operation, { op: 'kv' }>,
): RangeResponse | TxnResponse | RpcError {
  // Only reads reach this function.
  const request = kv as RangeRequest | TxnRequest;
  const error = checkPermission(store, request, token ?? null);
  if (error !== null) return error;
  if (request.op === 'txn') return applyTxn(new WriteTxn(store), request, new LeaseTracker(store));
  return checkReadRevision(store, request.rev) ?? rangeKeys(store, request);
}

/**
 * Emits a note for each key that an applied entry changed, and one for the request if it did more
 * than change keys. A failed request emits none.
 */
function noteApplied(
  ctx: MemberContext,
  command: LogCommand,
  before: KvStore,
  { store, response, error }: ApplyResult,
): void {
  if (error !== null || command.op !== 'kv') return;
  for (const { type, kv } of getChangesSince(store, before.revision + 1)) {
    const { key, value, create, mod: revision, version } = kv;
    emitServerNote(ctx, 'stored', { type, key, value, revision, create, version });
  }
  if (response?.op === 'txn') {
    const { succeeded, rev: revision } = response;
    emitServerNote(ctx, 'txn', { succeeded, took: succeeded ? 'then' : 'else', revision });
  } else noteRequest(ctx, command.kv, command.origin, before, store);
}

function noteRequest(
  ctx: MemberContext,
  kv: KvRequest,
  origin: string,
  before: KvStore,
  { revision }: KvStore,
): void {
  switch (kv.op) {
    case 'compact':
      emitServerNote(ctx, 'compacted', { revision: kv.rev });
      return;
    case 'leaseGrant':
      emitServerNote(ctx, 'leaseGranted', { lease: toLeaseHex(kv.id), ttl: kv.ttl });
      return;
    case 'leaseRevoke': {
      const keys = findLease(before, kv.id)?.keys.size ?? 0;
      // A revocation that the leader proposed by itself has no origin.
      const because = origin === '' ? 'expired' : 'revoked';
      emitServerNote(ctx, 'leaseEnded', { lease: toLeaseHex(kv.id), because, revision, keys });
      return;
    }
    case 'alarm':
      emitServerNote(ctx, 'alarm', {
        type: 'NOSPACE',
        on: kv.action === 'ACTIVATE',
        by: kv.member,
      });
  }
}

/** Marks the reads that Raft has confirmed. Each then waits until its index is applied locally. */
export function takeReadStates(ctx: MemberContext, states: PendingReady['readStates']): void {
  if (states.length === 0) return;
  for (const state of states) {
    const pendingRequest = ctx.member.waiting.find((pending) => pending.id === state.context);
    if (pendingRequest?.stage === 'reading') {
      updatePendingRequest(ctx, { ...pendingRequest, stage: 'applying', readIndex: state.index });
      ctx.effects.push({ kind: 'cancel', key: `retry/${pendingRequest.id}` });
    }
  }
  resolveAppliedReads(ctx);
}

/** Answers the reads whose index is applied. */
export function resolveAppliedReads(ctx: MemberContext): void {
  const { member } = ctx;
  for (const pendingRequest of member.waiting) {
    if (pendingRequest.stage !== 'applying' || pendingRequest.readIndex > member.raft.applied)
      continue;
    const { length } = ctx.effects;
    resolveRequest(ctx, pendingRequest.id, readFromStore(ctx, pendingRequest.operation));
    // The read may only have waited for a disk write caused by another request, so its own event is
    // added as a cause.
    if (pendingRequest.event !== ctx.event) addCause(ctx.effects, length, pendingRequest.event);
  }
}

function readFromStore(ctx: MemberContext, operation: Operation): RequestResult {
  const { store } = ctx.member;
  if (operation.op === 'kv') {
    const { op } = operation.kv;
    if (op === 'members') return toMembersResult(store);
    if (op === 'alarms') return toRequestResult({ op, rev: store.revision, alarms: store.alarms });
    return toRequestResult(executeRead(store, operation));
  }
  const value = operation.op === 'get' ? readValue(store, operation.key) : null;
  return { ok: true, value, error: '' };
}

/** Ends a defragmentation: shrinks the file and serves the held requests. */
export function finishDefrag(ctx: MemberContext): void {
  const { member } = ctx;
  const { defrag } = member;
  if (defrag === null) return;
  member.defrag = null;
  member.store = { ...member.store, bytes: defragmentSize(member.store.bytes) };
  const response = { op: 'defrag', rev: member.store.revision } as const;
  sendResponse(ctx, defrag, { ok: true, value: null, error: '', response });
  for (const request of defrag.heldRequests) handleRequest(ctx, request);
}
