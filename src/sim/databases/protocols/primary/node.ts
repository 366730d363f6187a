/**
 * Event handling of a node in the primary-replica protocol, including the replica side of
 * replication.
 */

import { unreachable } from '../../../base/kernel/assert';
import type { CurrentEvent, Effect, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import { type LaneRequest, type Reaction, toLaneEntityId } from '../../runtime/protocol';
import {
  adoptTerm,
  becomePrimary,
  checkLiveness,
  createPrimaryTimers,
  createProgress,
  createSessions,
  handleElectionTimeout,
  handleVote,
  handleVoteRequest,
  resetElectionTimer,
  stepDown,
  transitionRole,
} from './elect';
import {
  advanceCommit,
  appendAndFlush,
  createFlushTimer,
  handleAppended,
  handleBehind,
  handleClientRequest,
  shipLog,
} from './replication';
import {
  findConflictIndex,
  getLogLength,
  getSessionExpiry,
  getTenureAt,
  truncateLog,
  updateNode,
} from './rules';
import { countSurvivingEntries, saveSnapshot } from './snapshots';
import type { NodeMessage, NodeTimer, PrimaryNode, SentinelMessage } from './types';

/** All messages that a node of this protocol receives. */
export type NodeBody =
  | NodeMessage
  | NodeTimer
  | LaneRequest
  | Extract<SentinelMessage, { type: 'Ping' | 'Promote' | 'Follow' }>;

export function startNode(before: PrimaryNode, { at }: CurrentEvent): Reaction<PrimaryNode> {
  // The log has just been read from the disk, and the time to the next snapshot starts again.
  const node = saveSnapshot({ ...before, starts: before.starts + 1 }, at);
  if (node.role !== 'primary') return resetElectionTimer(node, at);
  // After a crash the primary continues from its disk, in a new tenure.
  if (node.starts > 0) return becomePrimary(node, 'PROMOTED', at);
  const progress = createProgress(node, at);
  return [{ ...node, progress, sessions: createSessions(node, at) }, createPrimaryTimers(node)];
}

export function crashNode(node: PrimaryNode, event: CurrentEvent): PrimaryNode {
  // A replica set member restarts as a secondary, and a session owner without its session. Other
  // primaries stay primary.
  const deposed = node.spec.failover === 'quorumElection' || node.spec.session !== null;
  const staysPrimary = node.role === 'primary' && !deposed;
  const durable = countSurvivingEntries(node, event);
  return {
    ...node,
    role: staysPrimary ? 'primary' : 'secondary',
    primary: staysPrimary || node.primary !== node.name ? node.primary : null,
    log: truncateLog(node.log, durable),
    durable,
    flushing: false,
    commit: 0,
    verifiedLogIndex: 0,
    followedTenure: '',
    votes: [],
    progress: {},
    waiting: [],
    sessions: {},
  };
}

export function reactNode(
  node: PrimaryNode,
  event: CurrentEvent,
  body: NodeBody,
): Reaction<PrimaryNode> {
  const { at } = event;
  switch (body.type) {
    case 'Request':
      return handleClientRequest(node, event, body);
    case 'Append':
    case 'Appended':
    case 'Behind':
      return handleReplication(node, body, at);
    case 'VoteRequest':
      return handleVoteRequest(node, body, at);
    case 'Vote':
      return withLatestTerm(node, body.term, at, (current) => handleVote(current, body, at));
    case 'BEAT':
      return handleHeartbeatTimer(node, at);
    case 'ELECTION':
      return handleElectionTimeout(node, at);
    case 'LIVENESS':
      return checkLiveness(node, at);
    case 'FLUSHED':
      return handleFlushed(node, body.length);
    case 'Ping':
      return handlePing(node, body, at);
    case 'Promote':
      if (body.epoch <= node.term || node.role !== 'secondary') return [node, []];
      return becomePrimary({ ...node, term: body.epoch }, 'PROMOTED', at);
    case 'Follow':
      return handleFollow(node, body, at);
    default:
      return unreachable(body);
  }
}

type Replication = Extract<NodeMessage, { type: 'Append' | 'Appended' | 'Behind' }>;

function handleReplication(
  node: PrimaryNode,
  body: Replication,
  at: Micros,
): Reaction<PrimaryNode> {
  if (node.spec.failover !== 'quorumElection') return dispatchReplication(node, body, at);
  return withLatestTerm(node, body.term, at, (current) => {
    if (body.type !== 'Append' || body.term === current.term)
      return dispatchReplication(current, body, at);
    // Tells a stale primary that its term is over.
    const { name, term } = current;
    const staleTermReply: NodeMessage = { type: 'Appended', from: name, term, turn: '', length: 0 };
    return [
      current,
      [{ kind: 'send', to: toLaneEntityId(current.lane, body.from), body: staleTermReply }],
    ];
  });
}

function dispatchReplication(
  node: PrimaryNode,
  body: Replication,
  at: Micros,
): Reaction<PrimaryNode> {
  if (body.type === 'Appended') return handleAppended(node, body, at);
  if (body.type === 'Behind') return handleBehind(node, body, at);
  // With sentinels, a replica accepts a log only from the primary that it was told to follow.
  if (node.spec.failover !== 'quorumElection' && body.from !== node.primary) return [node, []];
  return handleAppend(node, body, at);
}

function withLatestTerm(
  node: PrimaryNode,
  term: number,
  at: Micros,
  handle: (node: PrimaryNode) => Reaction<PrimaryNode>,
): Reaction<PrimaryNode> {
  const [adopted, effects] = adoptTerm(node, term, at);
  const [next, more] = handle(adopted);
  return [next, effects.length === 0 ? more : [...effects, ...more]];
}

function handleHeartbeatTimer(node: PrimaryNode, at: Micros): Reaction<PrimaryNode> {
  if (at > getSessionExpiry(node)) return stepDown(node, null, at);
  const [next, sends] = shipLog(node);
  const body: NodeTimer = { type: 'BEAT' };
  return [next, [...sends, createTimer('beat', node.spec.heartbeat, body)]];
}

function handleFlushed(before: PrimaryNode, flushedTo: number): Reaction<PrimaryNode> {
  const length = getLogLength(before.log);
  const needsAnotherFlush = length > flushedTo;
  const node = updateNode(before, { durable: flushedTo, flushing: needsAnotherFlush });
  const more = needsAnotherFlush ? [createFlushTimer(node, length)] : [];
  if (node.role === 'primary') {
    const [next, effects] = advanceCommit(node);
    return [next, [...effects, ...more]];
  }
  return [node, node.followedTenure === '' ? more : [sendAppended(node), ...more]];
}

/**
 * Answers a sentinel's ping. The echo proves the latest time at which the sentinel saw this node
 * alive.
 */
function handlePing(
  node: PrimaryNode,
  { from, echo }: Extract<SentinelMessage, { type: 'Ping' }>,
  at: Micros,
): Reaction<PrimaryNode> {
  const body: SentinelMessage = {
    type: 'Pong',
    from: node.name,
    role: node.role,
    epoch: node.term,
    primary: node.primary,
    linked: node.followedTenure !== '',
    length: getLogLength(node.log),
    stamp: at,
  };
  const lastEcho = node.sessions[from];
  const next =
    lastEcho === undefined || echo === null || echo <= lastEcho
      ? node
      : { ...node, sessions: { ...node.sessions, [from]: echo } };
  return [next, [{ kind: 'send', to: toLaneEntityId(node.lane, from), body }]];
}

/** Handles a sentinel's announcement of the new primary. */
function handleFollow(
  node: PrimaryNode,
  { epoch, primary }: Extract<SentinelMessage, { type: 'Follow' }>,
  at: Micros,
): Reaction<PrimaryNode> {
  if (epoch <= node.term || primary === node.name) return [node, []];
  const newer = { ...node, term: epoch };
  if (node.role === 'primary') return stepDown(newer, primary, at);
  return [{ ...newer, primary, followedTenure: '' }, []];
}

type Append = Extract<NodeMessage, { type: 'Append' }>;

/** Handles entries or a heartbeat from the primary that this node follows. */
function handleAppend(before: PrimaryNode, body: Append, at: Micros): Reaction<PrimaryNode> {
  const isSameTenure = before.followedTenure === body.turn;
  const [asSecondary, effects] = transitionRole(before, 'PRIMARY_FOUND');
  const node = updateNode(asSecondary, {
    lastContactAt: at,
    primary: body.from,
    followedTenure: body.turn,
    verifiedLogIndex: isSameTenure ? before.verifiedLogIndex : 0,
  });
  const [next, more] = appendFromPrimary(node, body, at);
  return [next, [...effects, ...more]];
}

function appendFromPrimary(node: PrimaryNode, body: Append, at: Micros): Reaction<PrimaryNode> {
  if (body.prev > getLogLength(node.log)) return [node, [sendBehind(node, body)]];
  if (getTenureAt(node.log, body.prev) !== body.prevTurn) {
    const [diverged, effects] = transitionRole(node, 'DIVERGED');
    return [diverged, [...effects, sendBehind(diverged, body)]];
  }
  const conflict = findConflictIndex(node.log, body.prev, body.entries);
  const [agreed, rollbackEffects] = rollBack(node, conflict);
  const missing = body.entries.slice(Math.max(0, getLogLength(agreed.log) - body.prev));
  const [written, flush] = appendAndFlush(agreed, missing);
  const verified = Math.max(node.verifiedLogIndex, body.prev + body.entries.length);
  // A Redis replica that has diverged gets its primary's whole data as a snapshot.
  const next = updateNode(conflict === null ? written : saveSnapshot(written, at), {
    verifiedLogIndex: verified,
    commit: Math.min(verified, body.commit),
  });
  // There is nothing new to acknowledge until the flush completes.
  const defersAck = next.flushing && missing.length > 0;
  return [next, [...rollbackEffects, ...flush, ...(defersAck ? [] : [sendAppended(next)])]];
}

/** Removes the entries that conflict with the primary's log, even if they were acknowledged. */
function rollBack(node: PrimaryNode, from: number | null): Reaction<PrimaryNode> {
  const [recovered, effects] = transitionRole(node, 'TRUNCATED');
  if (from === null) return [recovered, effects];
  const lostEntries = node.log.entries.slice(from - 1).filter(({ op }) => op !== 'noop');
  const note: Effect = {
    kind: 'note',
    reason: 'rolledBack',
    about: node.name,
    data: { ops: lostEntries.length, values: lostEntries.map(({ value }) => value) },
  };
  const log = truncateLog(node.log, from - 1);
  const durable = Math.min(node.durable, from - 1);
  const stops: readonly Effect[] = node.flushing ? [{ kind: 'cancel', key: 'flush' }] : [];
  return [
    {
      ...recovered,
      log,
      durable,
      flushing: false,
      verifiedLogIndex: Math.min(node.verifiedLogIndex, from - 1),
    },
    [...effects, ...(lostEntries.length === 0 ? [] : [note]), ...stops],
  ];
}

/** Tells the primary how much of its log this node has on disk. */
function sendAppended(node: PrimaryNode): Effect {
  const { name, term, followedTenure, durable, verifiedLogIndex, lane, primary } = node;
  const length = Math.min(durable, verifiedLogIndex);
  const body: NodeMessage = { type: 'Appended', from: name, term, turn: followedTenure, length };
  return { kind: 'send', to: toLaneEntityId(lane, primary ?? name), body };
}

function sendBehind(
  { lane, name, term, log }: PrimaryNode,
  { from, turn, shipment }: Append,
): Effect {
  const body: NodeMessage = { type: 'Behind', from: name, term, turn, turns: log.turns, shipment };
  return { kind: 'send', to: toLaneEntityId(lane, from), body };
}
