/**
 * etcd's Raft node as a pure library. The host calls `step` with an input, takes the resulting work
 * with `takeReady`, applies it and repeats. The rules follow etcd-io/raft. See ../README.md.
 *
 * A step copies its state once and then edits that draft, which is faster than a new object for
 * each change, and reads like the library.
 */

import { unreachable } from '../../../base/kernel/assert';
import { changeRole, fireRoleEvent, hup, noteLeaderChange, tick } from './campaign';
import { applyMembershipChange, createProgressMap } from './configuration';
import { checkLeaderLease, handleVoteRequest, stepFollower } from './follower';
import { propose, reportSnapshot, reportUnreachable, stepLeader } from './leader';
import { compactTo, hasEntry, lastIndex, sliceEntries } from './log';
import {
  addNote,
  createRaftContext,
  createRaftDraft,
  finishRaftStep,
  type RaftContext,
  send,
} from './raftContext';
import { randomizeElectionTimeout } from './roles';
import type {
  Configuration,
  Entry,
  EventRef,
  HardState,
  Index,
  MemberId,
  Message,
  PendingReady,
  RaftDraft,
  RaftInput,
  RaftLog,
  RaftOptions,
  RaftOutcome,
  RaftRefusal,
  RaftState,
  Ready,
} from './types';

/** The state that a node starts from: exactly what was durable. */
interface DurableState {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly hardState: HardState;
  readonly log: RaftLog;
  /** Configuration at `applied`. */
  readonly config: Configuration;
  readonly applied: Index;
  /** Random number counter to continue from, so that a restart gets new timeouts. */
  readonly randomCounter?: number;
}

/** Creates a starting or restarting node: a follower with no known leader. */
export function createRaft(durable: DurableState): RaftState {
  const { id, options, hardState, log, config, applied } = durable;
  const last = lastIndex(log);
  const state: RaftState = {
    id,
    options,
    role: 'follower',
    term: hardState.term,
    vote: hardState.vote,
    lead: null,
    unconfirmedReads: 0,
    transferee: null,
    log,
    offered: last,
    saved: hardState,
    commit: Math.max(hardState.commit, applied),
    applied,
    config,
    progress: createProgressMap(id, config, last),
    votes: {},
    electionElapsed: 0,
    heartbeatElapsed: 0,
    randomizedTimeout: 0,
    draws: durable.randomCounter ?? 0,
    pendingConfIndex: 0,
    reads: [],
    waitingReads: [],
    ready: EMPTY_READY,
  };
  return { ...state, ...randomizeElectionTimeout(state) };
}

/**
 * No pending output. Ready handling follows etcd-io/raft rawnode.go (Ready, HasReady, MustSync).
 */
const EMPTY_READY: PendingReady = {
  messages: [],
  afterAppend: [],
  readStates: [],
  snapshot: null,
};

export function hasReady(state: RaftState): boolean {
  const { ready, saved } = state;
  return (
    ready.messages.length > 0 ||
    ready.afterAppend.length > 0 ||
    ready.readStates.length > 0 ||
    ready.snapshot !== null ||
    lastIndex(state.log) > state.offered ||
    state.commit > state.applied ||
    saved.term !== state.term ||
    saved.vote !== state.vote ||
    saved.commit !== state.commit
  );
}

/**
 * Takes the accumulated output. The host must finish its disk write before it takes the next Ready.
 * `isDraft` is as for `step`.
 */
export function takeReady(
  state: RaftState,
  isDraft = false,
): { readonly state: RaftState; readonly ready: Ready } {
  const { ready, saved, term, vote, commit } = state;
  const last = lastIndex(state.log);
  const entries = sliceEntries(state.log, state.offered + 1, last);
  const hasNewVote = saved.term !== term || saved.vote !== vote;
  const hardState: HardState =
    hasNewVote || saved.commit !== commit ? { term, vote, commit } : saved;
  const draft: RaftDraft = isDraft ? state : createRaftDraft(state);
  draft.offered = last;
  draft.saved = hardState;
  draft.ready = EMPTY_READY;
  return {
    state: draft,
    ready: {
      entries,
      hardState,
      snapshot: ready.snapshot,
      mustSync: entries.length > 0 || ready.snapshot !== null || hasNewVote,
      messages: ready.messages,
      afterAppend: ready.afterAppend,
      readStates: ready.readStates,
    },
  };
}

/** Committed entries that the host has not applied yet. */
export function getEntriesToApply(state: RaftState): readonly Entry[] {
  return state.commit > state.applied
    ? sliceEntries(state.log, state.applied + 1, state.commit)
    : NO_ENTRIES;
}

const NO_ENTRIES: readonly Entry[] = [];

/**
 * Handles one input and returns the next state, the notes and any refusal. It is pure unless
 * `isDraft` says that the state is the caller's private copy, which is changed in place.
 */
export function step(
  state: RaftState,
  input: RaftInput,
  event: EventRef,
  isDraft = false,
): RaftOutcome {
  const ctx = createRaftContext(state, event, isDraft);
  const refusal = handleInput(ctx, input);
  return { state: finishRaftStep(ctx), notes: ctx.notes, refusal };
}

function handleInput(ctx: RaftContext, input: RaftInput): RaftRefusal | null {
  const { node } = ctx;
  switch (input.type) {
    case 'message':
      return stepMessage(ctx, input.message);
    case 'tick':
      tick(ctx);
      return null;
    case 'campaign':
      hup(ctx, false);
      return null;
    case 'fire':
      fireRoleEvent(ctx, input.event);
      return null;
    case 'propose':
      return proposeLocally(ctx, { data: input.data, size: input.size });
    case 'proposeConfChange':
      return proposeLocally(ctx, { data: null, size: 0, change: input.change });
    case 'readIndex':
      stepRole(ctx, { type: 'ReadIndex', from: node.id, to: node.id, context: input.context });
      return null;
    case 'transferLeader':
      stepRole(ctx, { type: 'TransferLeader', from: input.to, to: node.id });
      return null;
    case 'forgetLeader':
      forgetLeader(ctx);
      return null;
    case 'reportUnreachable':
      if (node.role === 'leader') reportUnreachable(ctx, input.peer);
      return null;
    case 'reportSnapshot':
      if (node.role === 'leader') reportSnapshot(ctx, input.peer, input.ok);
      return null;
    case 'stored':
      markStable(ctx, input.index, input.term);
      return null;
    case 'applied':
      markApplied(ctx, input.to, input.rejected);
      return null;
    case 'compact':
      node.log = compactTo(node.log, input.index, { config: node.config, data: input.data });
      node.offered = Math.max(node.offered, input.index);
      return null;
    case 'setOptions':
      setOptions(ctx, input.options);
      return null;
    default:
      return unreachable(input);
  }
}

function proposeLocally(
  ctx: RaftContext,
  proposal: Parameters<typeof propose>[1][number],
): RaftRefusal | null {
  const { node } = ctx;
  if (node.role === 'leader') return propose(ctx, [proposal]);
  const { data, size, change } = proposal;
  const entry: Entry =
    change === undefined
      ? { data, size, term: 0, index: 0 }
      : { data, size, change, term: 0, index: 0 };
  return stepFollower(ctx, { type: 'Prop', from: node.id, to: node.id, entries: [entry] });
}

/** The term check comes before all other handling (etcd-io/raft raft.go, Step). */
function stepMessage(ctx: RaftContext, message: Message): RaftRefusal | null {
  const term = message.term ?? 0;
  if (term > ctx.node.term && !handleHigherTerm(ctx, message, term)) return null;
  if (term !== 0 && term < ctx.node.term) {
    handleLowerTerm(ctx, message);
    return null;
  }
  if (message.type === 'Vote' || message.type === 'PreVote') {
    handleVoteRequest(ctx, message);
    return null;
  }
  return stepRole(ctx, message);
}

function stepRole(ctx: RaftContext, message: Message): RaftRefusal | null {
  return ctx.node.role === 'leader' ? stepLeader(ctx, message) : stepFollower(ctx, message);
}

/** Returns whether the message is still to be handled. */
function handleHigherTerm(ctx: RaftContext, message: Message, term: number): boolean {
  const { type, from } = message;
  if (type === 'Vote' || type === 'PreVote') {
    const leaseReason = checkLeaderLease(ctx.node, message);
    if (leaseReason !== null) {
      addNote(ctx, { kind: 'ignored', message: type, from, because: leaseReason });
      return false;
    }
  }
  // A pre-vote is about a future term that no node has entered yet.
  if (type === 'PreVote' || (type === 'PreVoteResp' && message.reject !== true)) return true;
  const isFromLeader = type === 'App' || type === 'Heartbeat' || type === 'Snap';
  changeRole(
    ctx,
    { type: 'HIGHER_TERM', term, lead: isFromLeader ? from : null },
    `${type} of ${from} is of term ${term}`,
  );
  return true;
}

function handleLowerTerm(ctx: RaftContext, message: Message): void {
  const { node } = ctx;
  const { type, from } = message;
  const answersStaleLeader = node.options.checkQuorum || node.options.preVote;
  if (answersStaleLeader && (type === 'Heartbeat' || type === 'App')) {
    // The response informs a stale leader, and frees a member that is stuck at a higher term.
    send(ctx, { type: 'AppResp', from: ctx.node.id, to: from, term: node.term });
  } else if (type === 'PreVote') {
    send(ctx, {
      type: 'PreVoteResp',
      from: ctx.node.id,
      to: from,
      term: node.term,
      reject: true,
    });
  }
  addNote(ctx, {
    kind: 'ignored',
    message: type,
    from,
    because: `it is of term ${message.term ?? 0}, ours is ${node.term}`,
  });
}

function forgetLeader(ctx: RaftContext): void {
  const { node } = ctx;
  if (node.role !== 'follower' || node.options.readOnly === 'lease' || node.lead === null) return;
  const before = node.lead;
  node.lead = null;
  noteLeaderChange(ctx, before);
}

function markStable(ctx: RaftContext, index: Index, term: number): void {
  const { node } = ctx;
  if (hasEntry(node.log, index, term) && index > node.log.stable)
    node.log = { snapshot: node.log.snapshot, entries: node.log.entries, stable: index };
}

/** Records what the host has applied. Configuration changes in that range take effect now. */
function markApplied(ctx: RaftContext, to: Index, rejected?: readonly Index[]): void {
  const from = ctx.node.applied + 1;
  const entries = sliceEntries(ctx.node.log, from, to);
  ctx.node.applied = Math.max(ctx.node.applied, to);
  for (const { change, index } of entries) {
    if (change !== undefined && !rejected?.includes(index))
      applyMembershipChange(ctx, change, index);
  }
  const { node } = ctx;
  if (node.role === 'leader' && node.config.autoLeave && node.applied >= node.pendingConfIndex) {
    propose(ctx, [
      { data: null, size: 0, change: { version: 2, transition: 'auto', changes: [] } },
    ]);
  }
}

function setOptions(ctx: RaftContext, options: Partial<RaftState['options']>): void {
  const { node } = ctx;
  node.options = { ...node.options, ...options };
  if (options.timeout !== undefined) Object.assign(node, randomizeElectionTimeout({ ...node }));
}
