/**
 * Log replication by the leader, after etcd-io/raft raft.go (maybeSendAppend, bcastAppend,
 * sendHeartbeat).
 */

import { keepIf, NONE, withItem } from '../../../base/kernel/lists';
import { getTermAt, lastIndex, sliceEntries } from './log';
import { addNote, editProgress, type MutableProgress, type RaftContext, send } from './raftContext';
import type { EventRef, Index, MemberId, Progress, RaftState, Snapshot } from './types';

export function broadcastAppend(ctx: RaftContext): void {
  for (const id in ctx.node.progress) if (id !== ctx.node.id) sendAppend(ctx, id);
}

/** Sends what the peer lacks, or an empty append that carries the commit index. */
export function sendAppend(ctx: RaftContext, to: MemberId): void {
  maybeSendAppend(ctx, to, true);
}

/** Returns whether something was sent. */
export function maybeSendAppend(ctx: RaftContext, to: MemberId, sendIfEmpty: boolean): boolean {
  const { node } = ctx;
  const progress = node.progress[to];
  if (progress === undefined || isPaused(progress)) return false;
  const prevLogIndex = progress.next - 1;
  const prevLogTerm = getTermAt(node.log, prevLogIndex);
  if (prevLogTerm === null) return maybeSendSnapshot(ctx, to);
  // With a full window only empty appends are sent, so that a response can reopen it.
  const isWindowFull =
    progress.state === 'replicate' && progress.inflight.length >= node.options.maxInflight;
  const entries = isWindowFull
    ? NONE
    : sliceEntries(node.log, progress.next, lastIndex(node.log), node.options.maxSizePerMsg);
  if (entries.length === 0 && !sendIfEmpty) return false;
  send(ctx, {
    type: 'App',
    from: ctx.node.id,
    to,
    term: node.term,
    index: prevLogIndex,
    logTerm: prevLogTerm,
    entries,
    commit: node.commit,
  });
  const edited = editProgress(ctx, to) as MutableProgress; // the peer is known
  recordSentEntries(edited, entries.length, node.options.maxInflight);
  edited.sentCommit = node.commit;
  return true;
}

/**
 * Sends a snapshot because the entry that the peer needs is compacted, but only if the peer was
 * recently active.
 */
function maybeSendSnapshot(ctx: RaftContext, to: MemberId): boolean {
  const { node } = ctx;
  const progress = editProgress(ctx, to);
  if (progress === undefined || !progress.recentActive) return false;
  const snapshot = createSnapshot(node);
  addNote(ctx, {
    kind: 'progress',
    peer: to,
    from: progress.state,
    to: 'snapshot',
    because: `index ${progress.next} is compacted`,
  });
  becomeSnapshot(progress, snapshot.index);
  send(ctx, { type: 'Snap', from: ctx.node.id, to, term: node.term, snapshot });
  return true;
}

/**
 * Creates a snapshot of the applied state. The host fills in its data when it sends the message.
 */
function createSnapshot(state: RaftState): Snapshot {
  const term = getTermAt(state.log, state.applied) ?? state.log.snapshot.term;
  return { index: state.applied, term, config: state.config, data: null };
}

/**
 * A heartbeat has no previous log index, and its commit index never exceeds what the peer is known
 * to hold.
 */
export function broadcastHeartbeat(ctx: RaftContext, context: string | null): void {
  const { node } = ctx;
  const { id: from, term } = node;
  for (const to in node.progress) {
    if (to === from) continue;
    const { match, sentCommit } = node.progress[to] as Progress; // `to` is one of its keys
    const commit = Math.min(match, node.commit);
    send(
      ctx,
      context === null
        ? { type: 'Heartbeat', from, to, term, commit }
        : { type: 'Heartbeat', from, to, term, commit, context },
    );
    if (commit !== sentCommit) (editProgress(ctx, to) as MutableProgress).sentCommit = commit;
  }
}

/**
 * Creates the progress of a peer that has not responded yet. The three states follow
 * tracker/progress.go.
 */
export function newProgress(next: Index, learner: boolean): Progress {
  return {
    state: 'probe',
    match: 0,
    next,
    paused: false,
    pendingSnapshot: 0,
    recentActive: false,
    learner,
    sentCommit: 0,
    inflight: [],
    acks: [],
  };
}

/** Nothing is sent to a paused peer; a peer that gets a snapshot is always paused. */
export function isPaused(progress: Progress): boolean {
  return progress.state === 'snapshot' || progress.paused;
}

export function becomeProbe(progress: MutableProgress): void {
  // After a snapshot, probing starts right after its index.
  const from =
    progress.state === 'snapshot'
      ? Math.max(progress.match, progress.pendingSnapshot)
      : progress.match;
  resetState(progress, 'probe');
  progress.next = from + 1;
  progress.sentCommit = Math.min(progress.sentCommit, from);
}

export function becomeReplicate(progress: MutableProgress): void {
  resetState(progress, 'replicate');
  progress.next = progress.match + 1;
}

function becomeSnapshot(progress: MutableProgress, index: Index): void {
  resetState(progress, 'snapshot');
  progress.pendingSnapshot = index;
  progress.next = index + 1;
  progress.sentCommit = index;
}

function resetState(progress: MutableProgress, state: Progress['state']): void {
  progress.state = state;
  progress.paused = false;
  progress.pendingSnapshot = 0;
  progress.inflight = [];
}

/** Records that an append with `count` entries was sent. */
function recordSentEntries(progress: MutableProgress, count: number, maxInflight: number): void {
  if (progress.state === 'replicate') {
    if (count > 0) {
      progress.next += count;
      progress.inflight = withItem(progress.inflight, progress.next - 1);
    }
    progress.paused = progress.inflight.length >= maxInflight;
  } else if (progress.state === 'probe' && count > 0) {
    progress.paused = true;
  }
}

/** Records that the peer has everything up to `index`. Returns whether its match index advanced. */
export function maybeUpdateMatch(
  progress: MutableProgress,
  { index, event }: Progress['acks'][number],
  commit: Index,
): boolean {
  if (index <= progress.match) return false;
  progress.match = index;
  progress.next = Math.max(progress.next, index + 1);
  progress.paused = false;
  progress.acks = withItem(
    keepIf(progress.acks, (ack) => ack.index > commit),
    { index, event },
  );
  return true;
}

/**
 * Returns the event in which a peer first acknowledged an uncommitted entry, or -1 if it has not.
 */
export function findAckEvent(progress: Progress | undefined, index: Index): EventRef {
  return progress?.acks.find((ack) => ack.index >= index)?.event ?? -1;
}

/** Frees the in-flight appends up to `index`. */
export function freeInflight(progress: MutableProgress, index: Index): void {
  const first = progress.inflight.findIndex((last) => last > index);
  progress.inflight = first < 0 ? NONE : progress.inflight.slice(first);
}

/**
 * Handles the rejection of an append whose previous index was `rejected`. Returns false if the
 * rejection is stale.
 */
export function maybeDecrementNext(
  progress: MutableProgress,
  rejected: Index,
  hint: Index,
): boolean {
  if (progress.state === 'replicate') {
    if (rejected <= progress.match) return false;
    progress.next = progress.match + 1;
  } else {
    // A probed peer has one append in flight at a time, so a response for another index is stale.
    if (progress.next - 1 !== rejected) return false;
    progress.next = Math.max(Math.min(rejected, hint + 1), progress.match + 1);
    progress.paused = false;
  }
  progress.sentCommit = Math.min(progress.sentCommit, progress.next - 1);
  return true;
}

/** Whether an empty append could still raise the peer's commit index. */
export function canBumpCommit(progress: Progress, commit: Index): boolean {
  return commit > progress.sentCommit && progress.sentCommit < progress.next - 1;
}
