import { collect, concatLists, NONE } from '../../../base/kernel/lists';
import type {
  EventRef,
  MemberId,
  Message,
  Progress,
  RaftDraft,
  RaftNote,
  RaftState,
} from './types';

/**
 * The working copy for one input. A step copies the state once, shallowly, replaces its fields, and
 * returns it as an immutable value. Nested values are never changed in place, except progress
 * records that this step has copied.
 */
export interface RaftContext {
  node: RaftDraft;
  /** The event being handled. */
  readonly event: EventRef;
  messages: readonly Message[];
  afterAppend: readonly Message[];
  notes: readonly RaftNote[];
  /** The progress records that this step did not create, and so must copy before a change. */
  sharedProgress: RaftState['progress'];
}
export type MutableProgress = { -readonly [K in keyof Progress]: Progress[K] };

/** `isDraft` means that the state is already a private copy. */
export function createRaftContext(
  state: RaftState,
  event: EventRef,
  isDraft: boolean,
): RaftContext {
  const node = isDraft ? state : createRaftDraft(state);
  return {
    node,
    event,
    messages: NONE,
    afterAppend: NONE,
    notes: NONE,
    sharedProgress: node.progress,
  };
}

/** Copies field by field, because a spread costs ten times as much and every input needs a copy. */
export function createRaftDraft(state: RaftState): RaftDraft {
  return {
    id: state.id,
    options: state.options,
    role: state.role,
    term: state.term,
    vote: state.vote,
    lead: state.lead,
    unconfirmedReads: state.unconfirmedReads,
    transferee: state.transferee,
    log: state.log,
    offered: state.offered,
    saved: state.saved,
    commit: state.commit,
    applied: state.applied,
    config: state.config,
    progress: state.progress,
    votes: state.votes,
    electionElapsed: state.electionElapsed,
    heartbeatElapsed: state.heartbeatElapsed,
    randomizedTimeout: state.randomizedTimeout,
    draws: state.draws,
    pendingConfIndex: state.pendingConfIndex,
    reads: state.reads,
    waitingReads: state.waitingReads,
    ready: state.ready,
  };
}

export function finishRaftStep(ctx: RaftContext): RaftState {
  const { node, messages, afterAppend } = ctx;
  if (messages.length > 0 || afterAppend.length > 0) {
    const { ready } = node;
    node.ready = {
      messages: concatLists(ready.messages, messages),
      afterAppend: concatLists(ready.afterAppend, afterAppend),
      readStates: ready.readStates,
      snapshot: ready.snapshot,
    };
  }
  return node;
}

/** Queues a message. Responses wait for the disk; a leader may send all other messages at once. */
export function send(ctx: RaftContext, message: Message): void {
  const { type } = message;
  if (type === 'AppResp' || type === 'VoteResp' || type === 'PreVoteResp')
    ctx.afterAppend = collect(ctx.afterAppend, message);
  else ctx.messages = collect(ctx.messages, message);
}

/** Forwards a message to another node, keeping its sender. */
export function forward(ctx: RaftContext, message: Message, to: MemberId): void {
  ctx.messages = collect(ctx.messages, { ...message, to });
}

export function addNote(ctx: RaftContext, raftNote: RaftNote): void {
  ctx.notes = collect(ctx.notes, raftNote);
}

/**
 * Returns a peer's progress record, copied so that this step can change it; undefined for an
 * unknown peer.
 */
export function editProgress(ctx: RaftContext, id: MemberId): MutableProgress | undefined {
  const { node, sharedProgress } = ctx;
  const current = node.progress[id];
  if (current === undefined) return undefined;
  if (node.progress === sharedProgress) node.progress = { ...sharedProgress };
  else if (current !== sharedProgress[id]) return current;
  const copy: MutableProgress = {
    state: current.state,
    match: current.match,
    next: current.next,
    paused: current.paused,
    pendingSnapshot: current.pendingSnapshot,
    recentActive: current.recentActive,
    learner: current.learner,
    sentCommit: current.sentCommit,
    inflight: current.inflight,
    acks: current.acks,
  };
  (node.progress as Record<MemberId, Progress>)[id] = copy; // this step has copied the map
  return copy;
}

/** Replaces all progress records and forgets which ones this step has copied. */
export function replaceProgress(
  ctx: RaftContext,
  progress: Readonly<Record<MemberId, Progress>>,
): void {
  ctx.node.progress = progress;
  ctx.sharedProgress = progress;
}
