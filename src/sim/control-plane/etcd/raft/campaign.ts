/** Elections and ticks, after etcd-io/raft raft.go (hup, campaign, poll). */

import { getVoterIds, tallyVotes } from './commit';
import { appendLeaderEntries, lastIndex, lastTerm } from './log';
import { addNote, createRaftDraft, editProgress, type RaftContext, send } from './raftContext';
import { broadcastAppend, broadcastHeartbeat } from './replicate';
import {
  applyRoleEvent,
  getTakenTransition,
  isPromotable,
  lacksQuorum,
  mayCampaign,
  type RoleEvent,
} from './roles';
import type { EventRef, Message, RaftDraft, RaftInput, RaftState, Role } from './types';

/**
 * Sends an event to the role statechart and notes what changed. Returns whether the state changed.
 */
export function changeRole(
  ctx: RaftContext,
  event: RoleEvent,
  because: string,
  causes: readonly EventRef[] = [],
): boolean {
  const before = ctx.node;
  const after = applyRoleEvent(before, event);
  if (after === before) return false;
  ctx.node = createRaftDraft(after);
  ctx.sharedProgress = after.progress;
  addNote(ctx, { kind: 'transition', taken: getTakenTransition(before, event), because });
  if (after.term !== before.term) {
    addNote(ctx, { kind: 'term', from: before.term, to: after.term, because });
  }
  if (after.role !== before.role) {
    addNote(ctx, {
      kind: 'role',
      from: before.role,
      to: after.role,
      term: after.term,
      because,
      causes,
    });
  }
  noteLeaderChange(ctx, before.lead);
  return true;
}

export function noteLeaderChange(ctx: RaftContext, before: string | null): void {
  const { lead, term } = ctx.node;
  if (lead !== before) addNote(ctx, { kind: 'lead', from: before, to: lead, term });
}

/** Starts a campaign because the election timer fired or one was requested. */
export function hup(ctx: RaftContext, transfer: boolean, isManual = false): void {
  if (ctx.node.role === 'leader') return;
  if (!mayCampaign(ctx.node)) {
    addNote(ctx, {
      kind: 'ignored',
      message: 'TimeoutNow',
      from: ctx.node.id,
      because: 'not promotable, or a change of membership is not applied yet',
    });
    return;
  }
  const because = isManual
    ? MANUAL_REASON
    : transfer
      ? 'the leader hands over'
      : `no leader heard for ${ctx.node.randomizedTimeout} ticks`;
  changeRole(ctx, { type: transfer ? 'TIMEOUT_NOW' : 'TIMER_FIRED' }, because);
  requestVotes(ctx, transfer);
}

/** The reason noted for transitions that the user triggers. */
export const MANUAL_REASON = 'set off by hand';

/** Requests a vote or pre-vote from every voter, including this node. */
function requestVotes(ctx: RaftContext, transfer: boolean): void {
  const { node } = ctx;
  const pre = node.role === 'precandidate';
  const term = pre ? node.term + 1 : node.term;
  for (const to of getVoterIds(node.config)) {
    if (to === node.id) {
      // The node's own vote counts only once it is on disk, so it is queued like a response.
      send(ctx, { type: pre ? 'PreVoteResp' : 'VoteResp', from: ctx.node.id, to, term });
      continue;
    }
    send(ctx, {
      type: pre ? 'PreVote' : 'Vote',
      from: ctx.node.id,
      to,
      term,
      index: lastIndex(node.log),
      logTerm: lastTerm(node.log),
      ...(transfer ? { transfer } : {}),
    });
  }
}

/** Counts a response to this node's vote request. */
export function countVote(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const pre = node.role === 'precandidate';
  const granted = message.reject !== true;
  // Only a voter's first response counts.
  if (node.votes[message.from] === undefined) {
    node.votes = { ...node.votes, [message.from]: { granted, event: ctx.event } };
    addNote(ctx, {
      kind: 'ballot',
      from: message.from,
      granted,
      pre,
      term: message.term ?? node.term,
    });
  }
  const result = tallyVotes(node.config, node.votes);
  if (result === 'pending') return;
  const ballots = Object.values(node.votes);
  const deciding = ballots
    .filter((vote) => vote.granted === (result === 'won'))
    .map(({ event }) => event);
  const because = `${deciding.length} of ${getVoterIds(node.config).length} ${result === 'won' ? 'granted' : 'refused'}`;
  const previous: Role = node.role;
  changeRole(ctx, { type: pre ? 'PREVOTES_COUNTED' : 'VOTES_COUNTED' }, because, deciding);
  if (result === 'lost') return;
  if (previous === 'precandidate') requestVotes(ctx, false);
  else startLeading(ctx);
}

/** A new leader first appends an empty entry of its own term and broadcasts it. */
function startLeading(ctx: RaftContext): void {
  appendLeaderEntries(ctx, [{ data: null, size: 0 }]);
  broadcastAppend(ctx);
}

/** Advances the node by one tick, after etcd-io/raft raft.go (tickElection, tickHeartbeat). */
export function tick(ctx: RaftContext): void {
  if (ctx.node.role === 'leader') tickLeader(ctx);
  else tickElection(ctx);
}

function tickElection(ctx: RaftContext): void {
  const { node } = ctx;
  node.electionElapsed += 1;
  if (!isPromotable(node) || node.electionElapsed < node.randomizedTimeout) return;
  node.electionElapsed = 0;
  hup(ctx, false);
}

function tickLeader(ctx: RaftContext): void {
  ctx.node.heartbeatElapsed += 1;
  ctx.node.electionElapsed += 1;
  if (ctx.node.electionElapsed >= ctx.node.options.electionTick) {
    ctx.node.electionElapsed = 0;
    if (ctx.node.options.checkQuorum) checkQuorum(ctx);
    if (ctx.node.role === 'leader')
      abortTransfer(ctx, 'it did not succeed within an election timeout');
  }
  const { node } = ctx;
  if (node.role !== 'leader' || node.heartbeatElapsed < node.options.heartbeatTick) return;
  node.heartbeatElapsed = 0;
  broadcastHeartbeat(ctx, node.reads.at(-1)?.context ?? null);
}

/** A leader steps down if a majority has not responded since the last check. */
function checkQuorum(ctx: RaftContext): void {
  const { node } = ctx;
  const active = getVoterIds(node.config).filter((id) => node.progress[id]?.recentActive);
  const passed = !lacksQuorum(node);
  addNote(ctx, { kind: 'quorumCheck', active, passed });
  if (!passed)
    changeRole(
      ctx,
      { type: 'QUORUM_CHECKED' },
      `only ${active.length} of ${getVoterIds(node.config).length} answered since the last check`,
    );
  for (const id of Object.keys(ctx.node.progress)) {
    if (id === ctx.node.id) continue;
    const progress = editProgress(ctx, id);
    if (progress !== undefined) progress.recentActive = false;
  }
}

/**
 * Returns the number of ticks until one has an effect: 1 for the next, Infinity for never. The host
 * can omit the ticks before it and account for them with `skipTicks`.
 */
export function getTicksToDeadline(state: RaftState): number {
  const { options, electionElapsed, heartbeatElapsed } = state;
  if (state.role === 'leader') {
    return Math.max(
      1,
      Math.min(options.heartbeatTick - heartbeatElapsed, options.electionTick - electionElapsed),
    );
  }
  if (!isPromotable(state)) return Number.POSITIVE_INFINITY;
  return Math.max(1, state.randomizedTimeout - electionElapsed);
}

/** Accounts for ticks that have no effect according to `getTicksToDeadline`. */
export function skipTicks(node: RaftDraft, ticks: number): void {
  node.electionElapsed += ticks;
  if (node.role === 'leader') node.heartbeatElapsed += ticks;
}

export function abortTransfer(ctx: RaftContext, because: string): void {
  const { node } = ctx;
  if (node.transferee === null) return;
  addNote(ctx, { kind: 'transfer', to: node.transferee, outcome: 'aborted', because });
  node.transferee = null;
}

type ManualEvent = Extract<RaftInput, { type: 'fire' }>['event'];

/**
 * Fires now an event that a timer or message would have caused later. The statechart's guards still
 * apply.
 */
export function fireRoleEvent(ctx: RaftContext, event: ManualEvent): void {
  const { node } = ctx;
  switch (event) {
    case 'TIMER_FIRED':
      node.electionElapsed = 0;
      hup(ctx, false, true);
      return;
    case 'TIMEOUT_NOW':
      hup(ctx, true, true);
      return;
    case 'QUORUM_CHECKED':
      if (node.role !== 'leader') return;
      node.electionElapsed = 0;
      checkQuorum(ctx);
      return;
    case 'HIGHER_TERM':
      changeRole(ctx, { type: 'HIGHER_TERM', term: node.term + 1, lead: null }, MANUAL_REASON);
  }
}
