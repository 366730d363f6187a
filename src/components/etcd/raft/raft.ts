import { unreachable } from '../../../kernel/assert';
import { changeRole, fire, hup, noteLead, tick } from './campaign';
import { applyMembershipChange, freshProgress } from './configuration';
import { answerVote, leaseObjection, stepFollower } from './follower';
import { propose, reportSnapshot, reportUnreachable, stepLeader } from './leader';
import { compactTo, entriesBetween, hasEntry, lastIndex } from './log';
import { drawTimeout } from './roles';
import { closeTurn, draftOf, note, openTurn, send, type Turn } from './turn';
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
  RaftState,
  Ready,
  Refusal,
} from './types';

/**
 * etcd's Raft node as a pure library: `step` an input, `takeReady` what is to be done, apply, repeat.
 * Rules: etcd-io/raft. See README.md.
 */

/** What a node knows when it starts: exactly what was durable. */
interface Durable {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly hardState: HardState;
  readonly log: RaftLog;
  /** Configuration at `applied`. */
  readonly config: Configuration;
  readonly applied: Index;
  /** Draw counter to go on from, so that a restart draws fresh timeouts. */
  readonly draws?: number;
}

/** A node as it starts or restarts: follower, without leader. */
export function createRaft(durable: Durable): RaftState {
  const { id, options, hardState, log, config, applied } = durable;
  const last = lastIndex(log);
  const state: RaftState = {
    id,
    options,
    role: 'follower',
    term: hardState.term,
    vote: hardState.vote,
    lead: null,
    transferee: null,
    log,
    offered: last,
    saved: hardState,
    commit: Math.max(hardState.commit, applied),
    applied,
    config,
    progress: freshProgress(id, config, last),
    votes: {},
    electionElapsed: 0,
    heartbeatElapsed: 0,
    randomizedTimeout: 0,
    draws: durable.draws ?? 0,
    pendingConfIndex: 0,
    reads: [],
    waitingReads: [],
    ready: NOTHING_READY,
  };
  return { ...state, ...drawTimeout(state) };
}

/** What the host has to do, after etcd-io/raft rawnode.go (Ready, HasReady, MustSync). */
const NOTHING_READY: PendingReady = {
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

/** Takes what has piled up. A host takes the next one only when its disk has done with this one. `isOwn` as for `step`. */
export function takeReady(
  state: RaftState,
  isOwn = false,
): { readonly state: RaftState; readonly ready: Ready } {
  const { ready, saved, term, vote, commit } = state;
  const last = lastIndex(state.log);
  const entries = entriesBetween(state.log, state.offered + 1, last);
  const hardState: HardState = { term, vote, commit };
  const taken: RaftDraft = isOwn ? state : draftOf(state);
  taken.offered = last;
  taken.saved = hardState;
  taken.ready = NOTHING_READY;
  return {
    state: taken,
    ready: {
      entries,
      hardState,
      snapshot: ready.snapshot,
      mustSync:
        entries.length > 0 || ready.snapshot !== null || saved.term !== term || saved.vote !== vote,
      messages: ready.messages,
      afterAppend: ready.afterAppend,
      readStates: ready.readStates,
    },
  };
}

/** Committed entries that the host has not applied yet. */
export function entriesToApply(state: RaftState): readonly Entry[] {
  return state.commit > state.applied
    ? entriesBetween(state.log, state.applied + 1, state.commit)
    : NONE;
}

const NONE: readonly Entry[] = [];

/**
 * One input to a node: the next state, the reasons, and whether the input was refused. Pure, unless the state is the
 * caller's own copy: that one is changed in place.
 */
export function step(
  state: RaftState,
  input: RaftInput,
  event: EventRef,
  isOwn = false,
): RaftOutcome {
  const turn = openTurn(state, event, isOwn);
  const refusal = handle(turn, input);
  return { state: closeTurn(turn), notes: turn.notes, refusal };
}

function handle(turn: Turn, input: RaftInput): Refusal | null {
  const { node } = turn;
  switch (input.type) {
    case 'message':
      return stepMessage(turn, input.message);
    case 'tick':
      tick(turn);
      return null;
    case 'campaign':
      hup(turn, false);
      return null;
    case 'fire':
      fire(turn, input.event);
      return null;
    case 'propose':
      return proposeHere(turn, { data: input.data, size: input.size });
    case 'proposeConfChange':
      return proposeHere(turn, { data: null, size: 0, change: input.change });
    case 'readIndex':
      stepRole(turn, { type: 'ReadIndex', from: node.id, to: node.id, context: input.context });
      return null;
    case 'transferLeader':
      stepRole(turn, { type: 'TransferLeader', from: input.to, to: node.id });
      return null;
    case 'forgetLeader':
      forgetLeader(turn);
      return null;
    case 'reportUnreachable':
      if (node.role === 'leader') reportUnreachable(turn, input.peer);
      return null;
    case 'reportSnapshot':
      if (node.role === 'leader') reportSnapshot(turn, input.peer, input.ok);
      return null;
    case 'stored':
      stored(turn, input.index, input.term);
      return null;
    case 'applied':
      applied(turn, input.to, input.rejected);
      return null;
    case 'compact':
      node.log = compactTo(node.log, input.index, { config: node.config, data: input.data });
      node.offered = Math.max(node.offered, input.index);
      return null;
    case 'setOptions':
      setOptions(turn, input.options);
      return null;
    default:
      return unreachable(input);
  }
}

function proposeHere(turn: Turn, proposal: Parameters<typeof propose>[1][number]): Refusal | null {
  const { node } = turn;
  if (node.role === 'leader') return propose(turn, [proposal]);
  const entry = { ...proposal, term: 0, index: 0 };
  return stepFollower(turn, { type: 'Prop', from: node.id, to: node.id, entries: [entry] });
}

/** The term rule comes before anything else (etcd-io/raft raft.go, Step). */
function stepMessage(turn: Turn, message: Message): Refusal | null {
  const term = message.term ?? 0;
  if (term > turn.node.term && !meetHigherTerm(turn, message, term)) return null;
  if (term !== 0 && term < turn.node.term) {
    meetLowerTerm(turn, message);
    return null;
  }
  if (message.type === 'Vote' || message.type === 'PreVote') {
    answerVote(turn, message);
    return null;
  }
  return stepRole(turn, message);
}

function stepRole(turn: Turn, message: Message): Refusal | null {
  return turn.node.role === 'leader' ? stepLeader(turn, message) : stepFollower(turn, message);
}

/** Returns whether the message is still to be handled. */
function meetHigherTerm(turn: Turn, message: Message, term: number): boolean {
  const { type, from } = message;
  if (type === 'Vote' || type === 'PreVote') {
    const objection = leaseObjection(turn.node, message);
    if (objection !== null) {
      note(turn, { kind: 'ignored', message: type, from, because: objection });
      return false;
    }
  }
  // A pre-vote asks about a future term; nobody is in it yet.
  if (type === 'PreVote' || (type === 'PreVoteResp' && message.reject !== true)) return true;
  const leads = type === 'App' || type === 'Heartbeat' || type === 'Snap';
  changeRole(
    turn,
    { type: 'HIGHER_TERM', term, lead: leads ? from : null },
    `${type} of ${from} is of term ${term}`,
  );
  return true;
}

function meetLowerTerm(turn: Turn, message: Message): void {
  const { node } = turn;
  const { type, from } = message;
  const frees = node.options.checkQuorum || node.options.preVote;
  if (frees && (type === 'Heartbeat' || type === 'App')) {
    // Tells a leader of an old term, and frees a member that is stuck at a higher one.
    send(turn, { type: 'AppResp', from: turn.node.id, to: from, term: node.term });
  } else if (type === 'PreVote') {
    send(turn, {
      type: 'PreVoteResp',
      from: turn.node.id,
      to: from,
      term: node.term,
      reject: true,
    });
  }
  note(turn, {
    kind: 'ignored',
    message: type,
    from,
    because: `it is of term ${message.term ?? 0}, ours is ${node.term}`,
  });
}

function forgetLeader(turn: Turn): void {
  const { node } = turn;
  if (node.role !== 'follower' || node.options.readOnly === 'lease' || node.lead === null) return;
  const before = node.lead;
  node.lead = null;
  noteLead(turn, before);
}

function stored(turn: Turn, index: Index, term: number): void {
  const { node } = turn;
  if (hasEntry(node.log, index, term) && index > node.log.stable)
    node.log = { ...node.log, stable: index };
}

/** What the host has applied; changes of membership in it take effect now. */
function applied(turn: Turn, to: Index, rejected?: readonly Index[]): void {
  const from = turn.node.applied + 1;
  const entries = entriesBetween(turn.node.log, from, to);
  turn.node.applied = Math.max(turn.node.applied, to);
  for (const { change, index } of entries) {
    if (change !== undefined && !rejected?.includes(index))
      applyMembershipChange(turn, change, index);
  }
  const { node } = turn;
  if (node.role === 'leader' && node.config.autoLeave && node.applied >= node.pendingConfIndex) {
    propose(turn, [
      { data: null, size: 0, change: { version: 2, transition: 'auto', changes: [] } },
    ]);
  }
}

function setOptions(turn: Turn, options: Partial<RaftState['options']>): void {
  const { node } = turn;
  node.options = { ...node.options, ...options };
  if (options.timeout !== undefined) Object.assign(node, drawTimeout({ ...node }));
}
