/** Event handling of an etcd member. */

import { addCause } from '../../../base/kernel/effects';
import type { Body, Component, CurrentEvent, Effect, Entities } from '../../../base/kernel/types';
import { getLastSegment } from '../../../kube/contract/explanation';
import { createRpcError, NO_LEADER, REMOVED } from '../../../kube/etcd-api/errors';
import {
  demoteLessor,
  handleLeaseAnswer,
  handleLeaseForward,
  promoteLessor,
  revokeExpiredLeases,
} from '../kv/leases';
import { cancelLeaderlessWatchers, monitorLeader, refuseWatchConnection } from '../kv/watch';
import { skipTicks } from '../raft/campaign';
import type { RaftOptions } from '../raft/types';
import type { MemberBody, MemberContext, MemberState, RuleName, StampedMessage } from '../types';
import { compactWhenDue } from './compactor';
import { applySettings, keepSnapshot } from './dataDirectory';
import { advanceJoin, retryPublish } from './join';
import { adoptPlacement, reportPlacement } from './latePlacement';
import {
  admitMessage,
  dialPeers,
  discoverCluster,
  exitProcess,
  handleDial,
  handleDialAnswer,
  isEtcdctlRequest,
  markDisconnected,
  restoreFromSnapshot,
  startProcess,
  stopProcess,
  wipeDataDir,
} from './lifecycle';
import { reportCampaign, reportChanges } from './log';
import {
  catchUpTicks,
  createMemberContext,
  discardMissedTicks,
  emitServerNote,
  handleTick,
  scheduleTick,
  stepRaft,
} from './memberContext';
import { handleMembershipRequest, resolveMoveLeaderRequests } from './membership';
import {
  expireRequest,
  failPendingReads,
  NO_CLIENT,
  resolveRequest,
  retryRead,
  sendResponse,
  toErrorResult,
} from './pendingRequests';
import { finishSync, processReady, takeSnapshot } from './ready';
import { finishDefrag, handleRequest, proposeBlocked } from './requests';

/** Events that are handled whether or not the process is running. */
const HOST_EVENT_TYPES = new Set<MemberBody['type']>([
  'START',
  'STOP',
  'WIPE',
  'RESTORE',
  'KEEP_SNAPSHOT',
  'RELOAD',
  'CLOSED',
  'PLACED',
  'SET_TIMEOUT',
]);

/** Handles peer messages, client requests, ticks and disk events. */
export const memberComponent: Component<MemberState> = { react };

function react(
  state: MemberState,
  event: CurrentEvent,
  entities?: Entities,
): readonly [MemberState, readonly Effect[]] {
  // The cluster sends members only these message bodies.
  const body = event.body as MemberBody;
  const ctx = createMemberContext(state, event);
  if (body.type === 'RESUME') resumeProcess(ctx);
  else if (body.type === 'START' && body.settings) {
    const { clusterState, force } = body.settings;
    stopProcess(ctx);
    applySettings(ctx, body.settings, entities);
    reportPlacement(ctx);
    processEvent(ctx, event, { type: 'START', clusterState, force });
  } else if (state.status === 'running' || HOST_EVENT_TYPES.has(body.type))
    processEvent(ctx, event, body);
  else if (state.status === 'stopped') dropEvent(ctx, event);
  else ctx.member.inbox = [...state.inbox, event];
  const { config, raft, joining, exit } = ctx.member;
  if (config.announced) {
    ctx.effects.push(...reportCampaign(state, ctx));
    if (ctx.member.store.cluster !== state.store.cluster || config !== state.config)
      noteMemberNames(ctx);
  }
  if (
    config.epoch !== undefined &&
    (raft.lead !== state.raft.lead ||
      joining !== state.joining ||
      exit !== state.exit ||
      state.slowDisk !== null ||
      ctx.member.store.alarms !== state.store.alarms)
  )
    ctx.effects.push(...reportChanges(state, ctx.member, config.epoch + event.at));
  return [ctx.member, ctx.effects];
}

/** Tells the readers of the trace, which has only slots, what a hand-built cluster's members are called. */
function noteMemberNames(ctx: MemberContext): void {
  const { store, config } = ctx.member;
  const bySlot = Object.entries({ ...store.cluster.members, [config.name]: config });
  const names = bySlot.flatMap(([slot, { announced }]) =>
    announced && announced.name !== 'default' ? [[slot, announced.name]] : [],
  );
  if (names.length > 0) emitServerNote(ctx, 'membersNamed', Object.fromEntries(names));
}

/** Handles one event and all of its immediate consequences. */
function processEvent(ctx: MemberContext, event: CurrentEvent, body: MemberBody): void {
  if (ctx.member.status === 'running') catchUpTicks(ctx);
  const { lead } = ctx.member.raft;
  dispatchBody(ctx, event, body);
  if (ctx.member.status === 'running') {
    processReady(ctx);
    updateLeadership(ctx, lead);
    if (ctx.member.joining !== null) advanceJoin(ctx);
    stopAfterTransfer(ctx);
  }
  scheduleTick(ctx);
}

/** Inputs other than Raft messages from peers. */
type LocalBody = Exclude<MemberBody, { from: string }>;
type Handlers = { readonly [B in LocalBody as B['type']]: (ctx: MemberContext, body: B) => void };

const HANDLERS: Handlers = {
  Request: handleRequest,
  Response: (ctx, { id, ok, value, error, grpc, response }) =>
    resolveRequest(ctx, id, { ok, value, error, grpc, response }),
  Dial: handleDial,
  DialAnswer: handleDialAnswer,
  LeaseForward: handleLeaseForward,
  LeaseAnswer: handleLeaseAnswer,
  LEASE_CHECK: revokeExpiredLeases,
  DEFRAGMENTED: finishDefrag,
  COMPACTOR: compactWhenDue,
  DISCOVER: (ctx, { left }) => discoverCluster(ctx, left),
  PUBLISH: retryPublish,
  LEADERLESS: cancelLeaderlessWatchers,
  CLOSED: (ctx, { peer }) => markDisconnected(ctx, peer),
  REACHABLE: (ctx, { peer }) => dialPeers(ctx, [getLastSegment(peer)]),
  PLACED: adoptPlacement,
  WIPE: wipeDataDir,
  RESTORE: restoreFromSnapshot,
  KEEP_SNAPSHOT: (ctx, { key, store }) => keepSnapshot(ctx, key, store),
  RELOAD: (ctx, { settings }) => {
    ctx.member.config = settings.config;
  },
  TICK: handleTick,
  DISK: finishSync,
  ADVANCE: advanceInitialTicks,
  REQUEST_TIMEOUT: (ctx, { id }) => expireRequest(ctx, id),
  READ_RETRY: (ctx, { id }) => retryRead(ctx, id),
  UNREACHABLE: (ctx, { peer }) => handleLostConnection(ctx, getLastSegment(peer)),
  SNAPSHOT_TIMEOUT: (ctx, { peer }) => reportSnapshotFailure(ctx, peer),
  REMOVED: (ctx) => exitProcess(ctx, REMOVED),
  LEAVE_TIMEOUT: stopProcess,
  START: startProcess,
  STOP: (ctx, { signal }) => (signal === 'TERM' ? shutDownGracefully(ctx) : stopProcess(ctx)),
  PAUSE: (ctx) => {
    ctx.member.status = 'paused';
  },
  RESUME: () => {},
  MOVE_LEADER: (ctx, { to }) => {
    if (requireLeader(ctx)) stepRaft(ctx, { type: 'transferLeader', to });
  },
  RECONFIGURE: (ctx, { request: kv }) => {
    const requester = { id: `you#${ctx.event}`, client: NO_CLIENT };
    if (requireLeader(ctx))
      handleMembershipRequest(ctx, { ...requester, operation: { op: 'kv', kv } }, kv);
  },
  COMPACT: (ctx, { index }) => takeSnapshot(ctx, index ?? ctx.member.raft.applied),
  SET: (ctx, { rule, to }) => setRule(ctx, rule, to),
  SET_TIMEOUT: (ctx, { timeout }) => setElectionTimeout(ctx, timeout),
  SLOW: (ctx, { disk }) => {
    ctx.member.slowDisk = disk;
  },
  FIRE: (ctx, { event }) => {
    stepRaft(ctx, { type: 'fire', event });
  },
};

function dispatchBody(ctx: MemberContext, event: CurrentEvent, body: MemberBody): void {
  if ('from' in body) {
    handlePeerMessage(ctx, event, body);
    return;
  }
  // The cast is safe: each handler is keyed by the type of its own body.
  (HANDLERS[body.type] as (ctx: MemberContext, body: LocalBody) => void)(ctx, body);
}

function handlePeerMessage(ctx: MemberContext, event: CurrentEvent, message: StampedMessage): void {
  if (!admitMessage(ctx, message)) return;
  ctx.member.lastMessageAt = ctx.member.lastMessageAt.with(message.from, event.at);
  stepRaft(ctx, { type: 'message', message });
}

/** A scenario or viewer action does not wait for a leader; without one it is refused. */
function requireLeader(ctx: MemberContext): boolean {
  const hasKnownLeader = ctx.member.raft.lead !== null;
  if (!hasKnownLeader)
    sendResponse(
      ctx,
      { id: '', client: NO_CLIENT },
      toErrorResult(createRpcError('Unavailable', NO_LEADER)),
    );
  return hasKnownLeader;
}

/** A new member in contact with its peers skips all but two ticks of an election timeout. */
function advanceInitialTicks(ctx: MemberContext): void {
  const { electionTick } = ctx.member.raft.options;
  if (ctx.member.raft.lead !== null) return;
  const skipped = Math.max(0, electionTick - 2 - ctx.member.raft.electionElapsed);
  if (skipped > 0) skipTicks(ctx.member.raft, skipped);
}

/** Switches a rule on the running process, as an experiment. */
function setRule(ctx: MemberContext, rule: RuleName, to: boolean): void {
  const { config } = ctx.member;
  const options: Partial<RaftOptions> =
    rule === 'preVote' || rule === 'checkQuorum'
      ? { [rule]: to }
      : { rules: { ...config.raft.rules, [rule]: to } };
  ctx.member.config = { ...config, raft: { ...config.raft, ...options } };
  stepRaft(ctx, { type: 'setOptions', options });
}

/** etcd does not start with an election timeout of fewer heartbeats (embed config.go, Validate). */
const MIN_HEARTBEATS_PER_TIMEOUT = 5;

/** Changes --election-timeout without the restart that etcd needs, as an experiment. */
function setElectionTimeout(ctx: MemberContext, micros: number): void {
  const { config } = ctx.member;
  const { heartbeatTick, timeout } = config.raft;
  const ticks = Math.max(
    MIN_HEARTBEATS_PER_TIMEOUT * heartbeatTick,
    Math.floor(micros / config.tick),
  );
  const options: Partial<RaftOptions> = {
    electionTick: ticks,
    timeout:
      timeout.kind === 'drawn'
        ? { ...timeout, min: ticks, max: 2 * ticks - 1 }
        : { ...timeout, ticks },
  };
  ctx.member.config = { ...config, raft: { ...config.raft, ...options } };
  stepRaft(ctx, { type: 'setOptions', options });
}

/**
 * Reports a broken peer connection to Raft. Messages on it are lost (rafthttp, ReportUnreachable).
 */
function handleLostConnection(ctx: MemberContext, peer: string): void {
  markDisconnected(ctx, peer);
  stepRaft(ctx, { type: 'reportUnreachable', peer });
  reportSnapshotFailure(ctx, peer);
}

function reportSnapshotFailure(ctx: MemberContext, peer: string): void {
  if (ctx.member.raft.progress[peer]?.state === 'snapshot') {
    stepRaft(ctx, { type: 'reportSnapshot', peer, ok: false });
  }
}

/** Reacts to a change of the known leader (etcdserver server.go, updateLeadership). */
function updateLeadership(ctx: MemberContext, before: string | null): void {
  const { raft, config } = ctx.member;
  if (raft.lead === before) return;
  monitorLeader(ctx);
  if (raft.lead !== config.name) demoteLessor(ctx);
  if (raft.lead === null) return;
  const { counters } = ctx.member;
  ctx.member.counters = { ...counters, leaderChanges: counters.leaderChanges + 1 };
  if (raft.lead === config.name) {
    ctx.member.leadElectedAt = ctx.now;
    promoteLessor(ctx);
  }
  failPendingReads(ctx);
  resolveMoveLeaderRequests(ctx);
  proposeBlocked(ctx);
  processReady(ctx);
}

/** Resumes a paused process and handles its queued events in order. */
function resumeProcess(ctx: MemberContext): void {
  if (ctx.member.status !== 'paused') return;
  const { inbox } = ctx.member;
  ctx.member.status = 'running';
  ctx.member.inbox = [];
  discardMissedTicks(ctx);
  for (const event of inbox) {
    const { length } = ctx.effects;
    processEvent(ctx, event, event.body as MemberBody);
    addCause(ctx.effects, length, event.id);
  }
  scheduleTick(ctx);
}

/** A stopped member drops messages and ignores the timers of its dead process. */
function dropEvent(ctx: MemberContext, event: CurrentEvent): void {
  if (event.kind !== 'message') return;
  const body = event.body as MemberBody;
  emitServerNote(ctx, 'dropped', { reason: 'stopped', message: body.type });
  if (!refuseWatchConnection(ctx, body) && body.type === 'Request' && isEtcdctlRequest(body))
    ctx.effects.push({
      kind: 'call',
      to: body.client,
      body: { type: 'REFUSED', id: body.id } as Body,
    });
}

/**
 * Time that a terminating server waits for its successor: the request timeout (etcdserver
 * TransferLeadership).
 */
const LEAVE_TIMEOUT_MICROS = 7_000_000;

/**
 * Handles SIGTERM. A leader with other voters transfers leadership first and stops once another
 * member leads.
 */
function shutDownGracefully(ctx: MemberContext): void {
  const { raft, config } = ctx.member;
  const successor = raft.config.voters
    .filter((id) => id !== config.name)
    .sort((a, b) => (raft.progress[b]?.match ?? 0) - (raft.progress[a]?.match ?? 0))[0];
  if (raft.role !== 'leader' || successor === undefined) {
    stopProcess(ctx);
    return;
  }
  ctx.member.leaving = true;
  ctx.effects.push({
    kind: 'timer',
    key: 'leave',
    after: LEAVE_TIMEOUT_MICROS,
    body: { type: 'LEAVE_TIMEOUT' },
  });
  stepRaft(ctx, { type: 'transferLeader', to: successor });
}

/** Stops a leaving member as soon as another one leads. */
function stopAfterTransfer(ctx: MemberContext): void {
  const { leaving, raft, config } = ctx.member;
  if (leaving && raft.lead !== null && raft.lead !== config.name) stopProcess(ctx);
}
