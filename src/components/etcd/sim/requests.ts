import { drawInteger } from '../../../kernel/draw';
import { addCause } from '../../../kernel/effects';
import { beginDefrag } from '../kv/apply';
import { permissionError } from '../kv/auth';
import { defragmented, hasRoom } from '../kv/bytes';
import { askLeader, Ledger, leaseOf } from '../kv/leases';
import { requestError } from '../kv/requestError';
import type {
  Applied,
  KvRequest,
  KvResponse,
  LocalRequest,
  LocalResponse,
  Store,
} from '../kv/types';
import { isLocal, sizeOfRequest } from '../kv/types';
import { closeWatch, openWatch, refuseWatch, tellProgress } from '../kv/watch';
import { hex, wordsOfAlarm } from '../kv/words';
import { isMemberId } from '../members';
import { changesFrom } from '../mvcc/compact';
import { range, revisionError } from '../mvcc/keys';
import { txn, Writing } from '../mvcc/txn';
import type { RangeRequest, RangeResponse, TxnRequest, TxnResponse } from '../mvcc/types';
import type { PendingReady } from '../raft/types';
import type {
  Command,
  MemberState,
  MemberTurn,
  Operation,
  Release,
  RequestBody,
  Waiting,
} from '../types';
import type { Answer } from './answers';
import {
  answer,
  answerWith,
  beginRead,
  isRead,
  refusalOf,
  replace,
  respond,
  wait,
} from './answers';
import { read } from './database';
import type { RpcError } from './errors';
import { DROPPED, NO_LEADER, NO_SPACE, NOT_FOR_LEARNER, NOT_LEADER, rpc } from './errors';
import {
  askToReconfigure,
  isReconfiguring,
  membersAnswer,
  moveLeader,
  proposeChange,
} from './membership';
import { noteServer, raftInput } from './memberTurn';

/** What a member's server does with requests: from their arrival to what is answered. */

type KvOperation = Extract<Operation, { op: 'kv' }>;
type Asked = Omit<RequestBody, 'type' | 'operation'>;

/** A client's request arrives. */
export function receive(turn: MemberTurn, request: RequestBody): void {
  const { defrag, joining } = turn.member;
  const { operation, deadline = turn.now } = request;
  // It was held for longer than its client has waited.
  if (deadline < turn.now) return;
  if (joining !== null) {
    // Whoever watches goes on at another member; the founders have none.
    if (joining.stage === 'founding' || !refuseWatch(turn, request))
      turn.member.joining = { ...joining, held: [...joining.held, request] };
    return;
  }
  if (defrag !== null) {
    turn.member.defrag = { ...defrag, held: [...defrag.held, request] };
    return;
  }
  const { raft, config } = turn.member;
  if (raft.config.learners.includes(config.name) && !isForLearner(operation, config.release)) {
    if (!refuseWatch(turn, request)) respond(turn, request, refusalOf(NOT_FOR_LEARNER));
    return;
  }
  if (operation.op === 'kv') {
    serve(turn, request, operation);
    return;
  }
  if (operation.op === 'get' && operation.consistency !== 'linearizable') {
    answerLocally(turn, request, operation);
    return;
  }
  if (operation.op === 'put') propose(turn, wait(turn, request, 'blocked'));
  else beginRead(turn, wait(turn, request, 'reading'));
}

/** v3rpc/util.go, isRPCSupportedForLearner; interceptor.go lets the stream of a snapshot pass since 3.5. */
function isForLearner(operation: Operation, release: Release): boolean {
  if (operation.op !== 'kv')
    return operation.op === 'get' && operation.consistency !== 'linearizable';
  const { kv } = operation;
  if (kv.op === 'snapshot') return release !== '3.4';
  return kv.op === 'status' || kv.op === 'connect' || (kv.op === 'range' && kv.serializable);
}

/** Serializable: the local store as it is. Leader-local: the same, but only while this member believes that it leads. */
function answerLocally(
  turn: MemberTurn,
  request: { readonly id: string; readonly client: string },
  operation: Extract<Operation, { op: 'get' }>,
): void {
  const refuses = operation.consistency === 'leader-local' && turn.member.raft.role !== 'leader';
  respond(
    turn,
    request,
    refuses
      ? refusalOf(rpc('FailedPrecondition', NOT_LEADER))
      : { ok: true, value: read(turn.member.store, operation.key), error: '' },
  );
}

/** A request other than a plain put or get arrives. */
function serve(turn: MemberTurn, asked: Asked, operation: KvOperation): void {
  const { kv } = operation;
  if (isLocal(kv)) {
    serveLocally(turn, asked, operation, kv);
    return;
  }
  const refusal = requestError(kv) ?? earlyRefusal(turn, operation, kv);
  if (refusal !== null) {
    respond(turn, asked, refusalOf(refusal));
    return;
  }
  const request = { ...asked, operation: { ...operation, kv: withLeaseId(turn, kv) } };
  if (isRead(operation)) {
    if (isSerializable(kv as RangeRequest | TxnRequest))
      respond(turn, asked, answerWith(answerRead(turn.member.store, operation)));
    else beginRead(turn, wait(turn, request, 'reading'));
    return;
  }
  if (!hasRoom(turn.member.store, kv, turn.member.config.kv.quota)) raiseAlarm(turn, request);
  else propose(turn, wait(turn, request, 'blocked'));
}

/** Proposes a put; without a known leader the proposal blocks until there is one (raft node.go, propc). */
function propose(turn: MemberTurn, waiting: Waiting): void {
  const { member } = turn;
  const { operation } = waiting;
  if (operation.op === 'get' || waiting.stage !== 'blocked' || member.raft.lead === null) return;
  // A client that has gone takes with it what was not proposed yet.
  if ((waiting.deadline ?? turn.now) < turn.now) return;
  if (operation.op === 'kv' && isLocal(operation.kv)) {
    if (isReconfiguring(operation.kv)) proposeChange(turn, waiting, operation.kv);
    else askLeader(turn, waiting);
    return;
  }
  const [data, size] = proposalOf(operation, member.config.name, waiting.id);
  const refusal = raftInput(turn, { type: 'propose', data, size });
  if (refusal === null) replace(turn, { ...waiting, stage: 'proposed' });
  else answer(turn, waiting.id, refusalOf(DROPPED));
}

function proposalOf(
  operation: Exclude<Operation, { op: 'get' }>,
  origin: string,
  request: string,
): readonly [Command, number] {
  if (operation.op === 'put') {
    const { key, value } = operation;
    return [{ op: 'put', key, value, origin, request }, key.length + value.length];
  }
  // Local requests have gone another way.
  const kv = operation.kv as KvRequest;
  return [{ op: 'kv', kv, token: operation.token ?? null, origin, request }, sizeOfRequest(kv)];
}

/** Proposes what has waited for a leader. */
export function proposeBlocked(turn: MemberTurn): void {
  for (const waiting of turn.member.waiting) {
    if (waiting.stage === 'blocked') propose(turn, waiting);
  }
}

/** Reads are judged where they are answered, writes where they are applied; who is nobody is turned away at once. */
function earlyRefusal({ member }: MemberTurn, { token }: KvOperation, kv: KvRequest) {
  const refusal = permissionError(member.store, kv, token ?? null);
  return refusal?.grpc === 'PermissionDenied' ? null : refusal;
}

/** Without an id the server chooses one (etcdserver v3_server.go, LeaseGrant). */
function withLeaseId({ member, event }: MemberTurn, kv: KvRequest): KvRequest {
  if (kv.op !== 'leaseGrant' || kv.id !== 0) return kv;
  const { seed, name } = member.config;
  const bounds = { min: 1, max: Number.MAX_SAFE_INTEGER };
  return { ...kv, id: drawInteger(seed, `etcd/${name}/lease`, event, bounds) };
}

/** No room: the alarm goes through the log, and whoever asked hears why (v3rpc/quota.go, check). */
function raiseAlarm(turn: MemberTurn, request: Asked & { readonly operation: Operation }): void {
  const { name } = turn.member.config;
  const data: Command = {
    op: 'kv',
    kv: { op: 'alarm', action: 'ACTIVATE', member: name },
    token: null,
    origin: name,
    request: request.id,
  };
  const waiting = wait(turn, request, 'blocked');
  if (raftInput(turn, { type: 'propose', data, size: 16 }) !== null)
    answer(turn, waiting.id, refusalOf(DROPPED));
}

/** Names the entry in which this very process says that it is there. */
export function publicationOf({ config, starts }: MemberState): string {
  return `${config.name} start ${starts}`;
}

/** An entry of the log was applied: the trace hears what it did, and whoever waits for it here hears the answer. */
export function applied(turn: MemberTurn, command: Command, before: Store, outcome: Applied): void {
  const { member } = turn;
  if (member.joining !== null && command.request === publicationOf(member))
    member.joining = { ...member.joining, stage: 'joined' };
  noteApplied(turn, command, before, outcome);
  answerApplied(turn, command, outcome);
}

/** What was applied is told to whoever waits for it here. */
function answerApplied(turn: MemberTurn, command: Command, applied: Applied): void {
  const { request, origin } = command;
  if (origin !== turn.member.config.name) return;
  const { response, error } = applied;
  if (error !== null) answer(turn, request, refusalOf(error));
  else if (command.op === 'put') answer(turn, request, { ok: true, value: null, error: '' });
  else if (command.kv.op === 'alarm' && command.kv.action === 'ACTIVATE')
    answer(turn, request, refusalOf(NO_SPACE));
  else answer(turn, request, answerWith(response));
}

const FOR_ROOT: readonly LocalRequest['op'][] = [
  'defrag',
  'snapshot',
  'memberAdd',
  'memberRemove',
  'memberPromote',
];

function serveLocally(
  turn: MemberTurn,
  asked: Asked,
  operation: KvOperation,
  request: LocalRequest,
): void {
  const { store } = turn.member;
  const say = (response: LocalResponse | KvResponse | RpcError) =>
    respond(turn, asked, answerWith(response));
  // What another member passes on, that one has judged.
  const isJudged = FOR_ROOT.includes(request.op) && !isMemberId(asked.client);
  const refusal = isJudged ? permissionError(store, request, operation.token ?? null) : null;
  if (refusal !== null) {
    say(refusal);
    return;
  }
  if (isRead(operation)) {
    beginRead(turn, wait(turn, { ...asked, operation }, 'reading'));
    return;
  }
  switch (request.op) {
    case 'connect':
      say({ op: 'done', rev: store.revision });
      return;
    case 'snapshot':
      say({ op: 'snapshot', rev: store.revision, store });
      return;
    case 'memberAdd':
    case 'memberRemove':
    case 'memberPromote':
      askToReconfigure(turn, { ...asked, operation }, request);
      return;
    case 'moveLeader':
      moveLeader(turn, { ...asked, operation }, request.member);
      return;
    case 'leases':
      say({
        op: 'leases',
        rev: store.revision,
        ids: [...store.leases.values()].map(({ id }) => id),
      });
      return;
    case 'status':
      say(statusOf(turn));
      return;
    case 'members':
      respond(turn, asked, membersAnswer(store));
      return;
    case 'defrag':
      beginDefrag(turn, asked);
      return;
    case 'watch':
      openWatch(turn, asked, request);
      return;
    case 'watchCancel':
      closeWatch(turn, request.id);
      return;
    case 'watchProgress':
      tellProgress(turn, request.id);
      return;
    case 'leaseKeepAlive':
    case 'leaseTTL':
      propose(turn, wait(turn, { ...asked, operation }, 'blocked'));
  }
}

/** What a member says of itself (etcdserver v3rpc/maintenance.go, Status). */
function statusOf({ member }: MemberTurn): LocalResponse {
  const { store, raft, config, sync } = member;
  const { lead, term, commit } = sync?.known ?? raft;
  return {
    op: 'status',
    rev: store.revision,
    dbSize: store.bytes.allocated,
    dbSizeInUse: store.bytes.used,
    leader: store.cluster.members[lead ?? '']?.id ?? null,
    isLearner: raft.config.learners.includes(config.name),
    raftTerm: term,
    raftIndex: commit,
    raftAppliedIndex: raft.applied,
    errors: [...(lead === null ? [NO_LEADER] : []), ...store.alarms.map(wordsOfAlarm)],
  };
}

/** A read-only transaction is serializable when all of its ranges are (etcdserver v3_server.go, isTxnSerializable). */
function isSerializable(request: RangeRequest | TxnRequest): boolean {
  if (request.op === 'range') return request.serializable;
  return [...request.success, ...request.failure].every(
    (op) => (op.op === 'range' || op.op === 'txn') && isSerializable(op),
  );
}

/** A range, or a transaction that only reads, from the store as it stands. */
function answerRead(
  store: Store,
  { kv, token }: Extract<Operation, { op: 'kv' }>,
): RangeResponse | TxnResponse | RpcError {
  // Only reads come here.
  const request = kv as RangeRequest | TxnRequest;
  const refusal = permissionError(store, request, token ?? null);
  if (refusal !== null) return refusal;
  if (request.op === 'txn') return txn(new Writing(store), request, new Ledger(store));
  return revisionError(store, request.rev) ?? range(store, request);
}

/**
 * What an applied entry did to this member's store, as reasons in the trace: one for each key that changed, one for
 * the request where it is more than its changes. What an error refused did nothing.
 */
function noteApplied(
  turn: MemberTurn,
  command: Command,
  before: Store,
  { store, response, error }: Applied,
): void {
  if (error !== null || command.op !== 'kv') return;
  for (const { type, kv } of changesFrom(store, before.revision + 1)) {
    const { key, value, create, mod: revision, version } = kv;
    noteServer(turn, 'stored', { type, key, value, revision, create, version });
  }
  if (response?.op === 'txn') {
    const { succeeded, rev: revision } = response;
    noteServer(turn, 'txn', { succeeded, took: succeeded ? 'then' : 'else', revision });
  } else noteRequest(turn, command.kv, command.origin, before, store);
}

function noteRequest(
  turn: MemberTurn,
  kv: KvRequest,
  origin: string,
  before: Store,
  { revision }: Store,
): void {
  switch (kv.op) {
    case 'compact':
      noteServer(turn, 'compacted', { revision: kv.rev });
      return;
    case 'leaseGrant':
      noteServer(turn, 'leaseGranted', { lease: hex(kv.id), ttl: kv.ttl });
      return;
    case 'leaseRevoke': {
      const keys = leaseOf(before, kv.id)?.keys.size ?? 0;
      // Nobody waits for what the leader has proposed by itself.
      const because = origin === '' ? 'expired' : 'revoked';
      noteServer(turn, 'leaseEnded', { lease: hex(kv.id), because, revision, keys });
      return;
    }
    case 'alarm':
      noteServer(turn, 'alarm', { type: 'NOSPACE', on: kv.action === 'ACTIVATE', by: kv.member });
  }
}

/** Raft has confirmed reads: each waits until its index is applied here. */
export function takeReadStates(turn: MemberTurn, states: PendingReady['readStates']): void {
  if (states.length === 0) return;
  for (const state of states) {
    const waiting = turn.member.waiting.find((one) => one.id === state.context);
    if (waiting?.stage === 'reading') {
      replace(turn, { ...waiting, stage: 'applying', readIndex: state.index });
      turn.effects.push({ kind: 'cancel', key: `retry/${waiting.id}` });
    }
  }
  answerReadable(turn);
}

/** Answers the reads whose index is applied. */
export function answerReadable(turn: MemberTurn): void {
  const { member } = turn;
  for (const waiting of member.waiting) {
    if (waiting.stage !== 'applying' || waiting.readIndex > member.raft.applied) continue;
    const { length } = turn.effects;
    answer(turn, waiting.id, readNow(turn, waiting.operation));
    // It may have waited for nothing but a disk that was busy for somebody else.
    if (waiting.event !== turn.event) addCause(turn.effects, length, waiting.event);
  }
}

/** Reads from the store as it stands here. */
function readNow(turn: MemberTurn, operation: Operation): Answer {
  const { store } = turn.member;
  if (operation.op === 'kv') {
    const { op } = operation.kv;
    if (op === 'members') return membersAnswer(store);
    if (op === 'alarms') return answerWith({ op, rev: store.revision, alarms: store.alarms });
    return answerWith(answerRead(store, operation));
  }
  const value = operation.op === 'get' ? read(store, operation.key) : null;
  return { ok: true, value, error: '' };
}

/** The file is as small as what it holds, and the member goes on. */
export function finishDefrag(turn: MemberTurn): void {
  const { member } = turn;
  const { defrag } = member;
  if (defrag === null) return;
  member.defrag = null;
  member.store = { ...member.store, bytes: defragmented(member.store.bytes) };
  const response = { op: 'defrag', rev: member.store.revision } as const;
  respond(turn, defrag, { ok: true, value: null, error: '', response });
  for (const request of defrag.held) receive(turn, request);
}
