import { abortTransfer } from './campaign';
import { isJoint } from './configuration';
import {
  appendLeaderEntries,
  findConflictByTerm,
  firstIndex,
  lastIndex,
  type Proposal,
} from './log';
import { addNote, editProgress, type MutableProgress, type RaftContext, send } from './raftContext';
import { acknowledgeRead, handleReadIndex, releaseWaitingReads } from './reads';
import {
  becomeProbe,
  becomeReplicate,
  broadcastAppend,
  canBumpCommit,
  freeInflight,
  maybeDecrementNext,
  maybeSendAppend,
  maybeUpdateMatch,
  sendAppend,
} from './replicate';
import { commitAfterAck } from './takenOver';
import type { ConfChange, MemberId, Message, Progress, RaftRefusal, RaftState } from './types';

/** Message handling of a leader, after etcd-io/raft raft.go (stepLeader). */
export function stepLeader(ctx: RaftContext, message: Message): RaftRefusal | null {
  switch (message.type) {
    case 'Prop':
      return propose(ctx, message.entries ?? []);
    case 'ReadIndex':
      handleReadIndex(ctx, message.context ?? '', message.from);
      return null;
    case 'TransferLeader':
      beginTransfer(ctx, message.from);
      return null;
    case 'AppResp':
      handleAppendResponse(ctx, message);
      return null;
    case 'HeartbeatResp':
      handleHeartbeatResponse(ctx, message);
      return null;
    default:
      return null;
  }
}

/** Appends and sends a proposal. */
export function propose(ctx: RaftContext, proposals: readonly Proposal[]): RaftRefusal | null {
  const { node } = ctx;
  if (node.progress[node.id] === undefined)
    return { error: 'dropped', because: 'this leader was removed' };
  if (node.transferee !== null) {
    return { error: 'dropped', because: `leadership is being handed to ${node.transferee}` };
  }
  const first = lastIndex(node.log) + 1;
  const checked = proposals.map((proposal, i): Proposal => {
    const { change, data, size } = proposal;
    if (change === undefined) return { data, size };
    const rejection = checkConfChange(node, change);
    if (rejection === null) {
      node.pendingConfIndex = first + i;
      return { data, size, change };
    }
    // A rejected change is not an error: an empty entry replaces it.
    addNote(ctx, { kind: 'ignored', message: 'Prop', from: node.id, because: rejection });
    return { data: null, size: 0 };
  });
  appendLeaderEntries(ctx, checked);
  broadcastAppend(ctx);
  return null;
}

function checkConfChange(node: RaftState, change: ConfChange): string | null {
  const leavesJoint = change.changes.length === 0;
  if (node.pendingConfIndex > node.applied) {
    return `the change at ${node.pendingConfIndex} is not applied yet (applied ${node.applied})`;
  }
  if (isJoint(node.config) && !leavesJoint) return 'must transition out of joint config first';
  if (!isJoint(node.config) && leavesJoint) return 'not in joint state; refusing empty conf change';
  return null;
}

function handleAppendResponse(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const { from, index = 0 } = message;
  const progress = editProgress(ctx, from);
  if (progress === undefined) return;
  progress.recentActive = true;
  if (message.reject === true) {
    handleAppendRejection(ctx, message, progress);
    return;
  }
  const didAdvance = maybeUpdateMatch(progress, { index, event: ctx.event }, node.commit);
  if (!didAdvance && !(progress.match === index && progress.state === 'probe')) return;
  advanceProgressState(ctx, from, progress, index);
  if (commitAfterAck(ctx, from, index)) {
    releaseWaitingReads(ctx);
    broadcastAppend(ctx);
  } else if (from !== node.id && canBumpCommit(progress, node.commit)) {
    sendAppend(ctx, from);
  }
  if (from === node.id) return;
  // The window may have opened for more than one size-limited append.
  while (maybeSendAppend(ctx, from, false));
  if (from === node.transferee && progress.match === lastIndex(node.log)) sendTimeoutNow(ctx, from);
}

function advanceProgressState(
  ctx: RaftContext,
  peer: MemberId,
  progress: MutableProgress,
  index: number,
): void {
  const before = progress.state;
  if (before === 'probe') {
    becomeReplicate(progress);
  } else if (before === 'replicate') {
    freeInflight(progress, index);
  } else if (progress.match + 1 >= firstIndex(ctx.node.log)) {
    // Whichever snapshot the peer applied, it can now catch up from the log.
    becomeProbe(progress);
    becomeReplicate(progress);
  }
  noteProgressState(ctx, peer, before, progress, `it has everything up to ${index}`);
}

function noteProgressState(
  ctx: RaftContext,
  peer: MemberId,
  before: Progress['state'],
  progress: Progress,
  because: string,
): void {
  if (before !== progress.state && peer !== ctx.node.id) {
    addNote(ctx, { kind: 'progress', peer, from: before, to: progress.state, because });
  }
}

function handleAppendRejection(
  ctx: RaftContext,
  message: Message,
  progress: MutableProgress,
): void {
  const { index = 0, rejectHint = 0, logTerm = 0, from } = message;
  const hint =
    logTerm > 0 ? findConflictByTerm(ctx.node.log, rejectHint, logTerm).index : rejectHint;
  if (!maybeDecrementNext(progress, index, hint)) return;
  const before = progress.state;
  if (before === 'replicate') becomeProbe(progress);
  noteProgressState(ctx, from, before, progress, `it refused the append anchored at ${index}`);
  sendAppend(ctx, from);
}

function handleHeartbeatResponse(ctx: RaftContext, message: Message): void {
  const progress = ctx.node.progress[message.from];
  if (progress === undefined) return;
  // Most responses change nothing, and then the record is not copied.
  const edited =
    progress.recentActive && !progress.paused ? undefined : editProgress(ctx, message.from);
  if (edited !== undefined) {
    edited.recentActive = true;
    edited.paused = false;
  }
  if (progress.match < lastIndex(ctx.node.log) || progress.state === 'probe')
    sendAppend(ctx, message.from);
  acknowledgeRead(ctx, message);
}

/** The host's transport could not reach a peer, so the appends in flight are probably lost. */
export function reportUnreachable(ctx: RaftContext, peer: MemberId): void {
  const progress = editProgress(ctx, peer);
  if (progress?.state !== 'replicate') return;
  becomeProbe(progress);
  noteProgressState(ctx, peer, 'replicate', progress, 'it cannot be reached');
}

/**
 * The host's transport reports the result of sending a snapshot. Either way, the leader pauses
 * until an append or heartbeat response arrives.
 */
export function reportSnapshot(ctx: RaftContext, peer: MemberId, ok: boolean): void {
  const progress = editProgress(ctx, peer);
  if (progress?.state !== 'snapshot') return;
  if (!ok) progress.pendingSnapshot = 0;
  becomeProbe(progress);
  progress.paused = true;
  noteProgressState(
    ctx,
    peer,
    'snapshot',
    progress,
    ok ? 'the snapshot was sent' : 'the snapshot was not delivered',
  );
}

/** Leadership transfer, after etcd-io/raft raft.go (MsgTransferLeader). */
function beginTransfer(ctx: RaftContext, to: MemberId): void {
  const { node } = ctx;
  const progress = node.progress[to];
  const rejection =
    progress === undefined
      ? `${to} is unknown`
      : progress.learner
        ? `${to} is a learner`
        : node.transferee === to
          ? `a transfer to ${to} is under way`
          : '';
  if (rejection !== '') {
    addNote(ctx, { kind: 'transfer', to, outcome: 'ignored', because: rejection });
    return;
  }
  if (node.transferee !== null) abortTransfer(ctx, `replaced by ${to}`);
  if (to === node.id) {
    addNote(ctx, { kind: 'transfer', to, outcome: 'ignored', because: `${to} leads already` });
    return;
  }
  // The transfer has one election timeout to succeed.
  node.electionElapsed = 0;
  node.transferee = to;
  addNote(ctx, { kind: 'transfer', to, outcome: 'begun', because: 'asked for' });
  if (progress?.match === lastIndex(node.log)) sendTimeoutNow(ctx, to);
  else sendAppend(ctx, to);
}

function sendTimeoutNow(ctx: RaftContext, to: MemberId): void {
  send(ctx, { type: 'TimeoutNow', from: ctx.node.id, to, term: ctx.node.term });
}
