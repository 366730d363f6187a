import { changeRole, countVote, hup, noteLeaderChange } from './campaign';
import { commitTo } from './commit';
import { adoptConfiguration, isMember } from './configuration';
import {
  appendEntries,
  findConflict,
  findConflictByTerm,
  getTermAt,
  hasEntry,
  isUpToDate,
  lastIndex,
  lastTerm,
  logFromSnapshot,
  truncateFrom,
} from './log';
import { addNote, forward, type RaftContext, send } from './raftContext';
import { addReadState } from './reads';
import { overrideVote } from './takenOver';
import type { Message, RaftRefusal, RaftState, VoteDecision } from './types';

/**
 * Message handling of every role except leader, after etcd-io/raft raft.go (stepFollower,
 * stepCandidate).
 */
export function stepFollower(ctx: RaftContext, message: Message): RaftRefusal | null {
  const { node } = ctx;
  switch (message.type) {
    case 'App':
    case 'Heartbeat':
    case 'Snap':
      handleLeaderMessage(ctx, message);
      return null;
    case 'Prop':
      return forwardProposal(ctx, message);
    case 'VoteResp':
    case 'PreVoteResp':
      if (node.role === (message.type === 'VoteResp' ? 'candidate' : 'precandidate'))
        countVote(ctx, message);
      return null;
    case 'TimeoutNow':
      if (node.role === 'follower') hup(ctx, true);
      return null;
    case 'ReadIndex':
    case 'TransferLeader':
      if (node.role === 'follower' && node.lead !== null) {
        // A transfer applies to the current term only. A read or a proposal applies to whichever
        // term it arrives in.
        forward(
          ctx,
          message.type === 'TransferLeader' ? { ...message, term: node.term } : message,
          node.lead,
        );
      } else {
        addNote(ctx, {
          kind: 'ignored',
          message: message.type,
          from: message.from,
          because: 'no leader is known',
        });
      }
      return null;
    case 'ReadIndexResp':
      if (node.role === 'follower')
        addReadState(ctx, message.context ?? '', message.index ?? 0, []);
      return null;
    default:
      return null;
  }
}

function forwardProposal(ctx: RaftContext, message: Message): RaftRefusal | null {
  const { node } = ctx;
  if (node.role !== 'follower')
    return { error: 'dropped', because: `${node.role}s take no proposals` };
  if (node.lead === null) return { error: 'dropped', because: 'no leader is known' };
  if (node.options.disableProposalForwarding)
    return { error: 'dropped', because: 'forwarding is switched off' };
  forward(ctx, message, node.lead);
  return null;
}

/**
 * Handles a message from this term's leader: a candidate steps down, and the election timer resets.
 */
function handleLeaderMessage(ctx: RaftContext, message: Message): void {
  if (ctx.node.role !== 'follower') {
    changeRole(
      ctx,
      { type: 'LEADER_HEARD', term: message.term ?? ctx.node.term, lead: message.from },
      `${message.from} leads term ${ctx.node.term}`,
    );
  } else {
    const before = ctx.node.lead;
    ctx.node.electionElapsed = 0;
    ctx.node.lead = message.from;
    noteLeaderChange(ctx, before);
  }
  if (message.type === 'App') handleAppend(ctx, message);
  else if (message.type === 'Heartbeat') handleHeartbeat(ctx, message);
  else handleSnapshot(ctx, message);
}

function handleAppend(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const {
    from,
    index: prevLogIndex = 0,
    logTerm: prevLogTerm = 0,
    entries = [],
    commit = 0,
  } = message;
  if (prevLogIndex < node.commit) {
    send(ctx, {
      type: 'AppResp',
      from: ctx.node.id,
      to: from,
      term: node.term,
      index: node.commit,
    });
    return;
  }
  if (!hasEntry(node.log, prevLogIndex, prevLogTerm)) {
    rejectAppend(ctx, message);
    return;
  }
  const conflict = findConflict(node.log, entries);
  if (conflict > 0) {
    const last = lastIndex(node.log);
    if (conflict <= last) {
      addNote(ctx, {
        kind: 'truncate',
        from: conflict,
        to: last,
        because: `${from}, leader of term ${node.term}, has another entry at ${conflict}`,
      });
      node.log = truncateFrom(node.log, conflict);
      node.offered = Math.min(node.offered, conflict - 1);
    }
    const newEntries =
      conflict === prevLogIndex + 1 ? entries : entries.slice(conflict - prevLogIndex - 1);
    node.log = appendEntries(node.log, newEntries);
    addNote(ctx, {
      kind: 'append',
      first: conflict,
      last: lastIndex(node.log),
      term: newEntries.at(-1)?.term ?? 0,
    });
  }
  const lastNew = prevLogIndex + entries.length;
  commitTo(ctx, Math.min(commit, lastNew));
  send(ctx, { type: 'AppResp', from: ctx.node.id, to: from, term: node.term, index: lastNew });
}

/** The hint lets the leader skip back a whole term at a time. */
function rejectAppend(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const { from, index: prevLogIndex = 0, logTerm: prevLogTerm = 0 } = message;
  const ownTerm = getTermAt(node.log, prevLogIndex);
  const hint = findConflictByTerm(
    node.log,
    Math.min(prevLogIndex, lastIndex(node.log)),
    prevLogTerm,
  );
  send(ctx, {
    type: 'AppResp',
    from: ctx.node.id,
    to: from,
    term: node.term,
    index: prevLogIndex,
    reject: true,
    rejectHint: hint.index,
    logTerm: hint.term ?? 0,
  });
  addNote(ctx, {
    kind: 'ignored',
    message: 'App',
    from,
    because:
      ownTerm === null
        ? `no entry at ${prevLogIndex} here`
        : `entry ${prevLogIndex} is of term ${ownTerm}, not ${prevLogTerm}`,
  });
}

function handleHeartbeat(ctx: RaftContext, message: Message): void {
  commitTo(ctx, message.commit ?? 0);
  const { context } = message;
  const { id, term } = ctx.node;
  const to = message.from;
  send(
    ctx,
    context === undefined
      ? { type: 'HeartbeatResp', from: id, to, term }
      : { type: 'HeartbeatResp', from: id, to, term, context },
  );
}

function handleSnapshot(ctx: RaftContext, message: Message): void {
  const restored = restoreSnapshot(ctx, message);
  const index = restored ? lastIndex(ctx.node.log) : ctx.node.commit;
  send(ctx, {
    type: 'AppResp',
    from: ctx.node.id,
    to: message.from,
    term: ctx.node.term,
    index,
  });
}

/** Replaces the log and configuration with the snapshot, unless it contains nothing new. */
function restoreSnapshot(ctx: RaftContext, message: Message): boolean {
  const { node } = ctx;
  const { snapshot } = message;
  if (snapshot === undefined || snapshot.index <= node.commit) return false;
  if (!isMember(snapshot.config, node.id)) {
    addNote(ctx, {
      kind: 'ignored',
      message: 'Snap',
      from: message.from,
      because: 'its configuration does not know us',
    });
    return false;
  }
  if (hasEntry(node.log, snapshot.index, snapshot.term)) {
    commitTo(ctx, snapshot.index);
    return false;
  }
  node.log = logFromSnapshot(node.log, { ...snapshot, data: null });
  node.offered = snapshot.index;
  node.commit = snapshot.index;
  node.applied = snapshot.index;
  node.ready = { ...node.ready, snapshot };
  addNote(ctx, {
    kind: 'snapshot',
    index: snapshot.index,
    because: `received from ${message.from}`,
  });
  adoptConfiguration(ctx, snapshot.config, snapshot.index);
  return true;
}

/** Decides on a Vote or PreVote, after etcd-io/raft raft.go (Step, MsgVote). Pure. */
export function decideVote(state: RaftState, message: Message): VoteDecision {
  const { from, term = 0, index = 0, logTerm = 0 } = message;
  const isPreVoteForLaterTerm = message.type === 'PreVote' && term > state.term;
  const canVote =
    state.vote === from || (state.vote === null && state.lead === null) || isPreVoteForLaterTerm;
  if (!canVote && state.options.rules.oneVotePerTerm) {
    return {
      granted: false,
      because:
        state.vote !== null
          ? `voted for ${state.vote} in term ${state.term}`
          : `${state.lead} leads term ${state.term}`,
    };
  }
  const ownLog = `term ${lastTerm(state.log)}, index ${lastIndex(state.log)}`;
  const candidateLog = `term ${logTerm}, index ${index}`;
  return isUpToDate(state.log, index, logTerm)
    ? { granted: true, because: `its log (${candidateLog}) is not behind ours (${ownLog})` }
    : { granted: false, because: `its log (${candidateLog}) is behind ours (${ownLog})` };
}

/**
 * Returns the reason for ignoring a higher-term vote request while the leader's lease holds, or
 * null.
 */
export function checkLeaderLease(state: RaftState, message: Message): string | null {
  const { options, lead, electionElapsed } = state;
  const inLease = options.checkQuorum && lead !== null && electionElapsed < options.electionTick;
  if (!inLease || message.transfer === true) return null;
  return `${lead} was heard ${electionElapsed} ticks ago, less than ${options.electionTick}`;
}

/** Answers a Vote or PreVote. Granting a real vote is stored and resets the election timer. */
export function handleVoteRequest(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const pre = message.type === 'PreVote';
  const decision = overrideVote(node, message, decideVote(node, message));
  const type = pre ? 'PreVoteResp' : 'VoteResp';
  if (decision.granted) {
    // A grant carries the requested term. With our own term, a pre-candidate would discard it as
    // stale.
    send(ctx, { type, from: ctx.node.id, to: message.from, term: message.term ?? 0 });
    if (!pre) {
      node.electionElapsed = 0;
      node.vote = message.from;
    }
  } else {
    send(ctx, { type, from: ctx.node.id, to: message.from, term: node.term, reject: true });
  }
  addNote(ctx, { kind: 'vote', to: message.from, pre, term: message.term ?? 0, ...decision });
}
