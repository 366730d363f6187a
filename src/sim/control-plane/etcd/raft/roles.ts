/**
 * The role statechart with its guards and actions, after etcd-io/raft raft.go (become…, reset,
 * promotable).
 */

import { randomInteger } from '../../../base/kernel/random';
import { assign, createChart, setup } from '../../../base/kernel/statechart';
import { getVoteResult, tallyVotes } from './commit';
import { lastIndex, sliceEntries } from './log';
import { newProgress } from './replicate';
import type { MemberId, Progress, RaftState, Role, Term } from './types';

const NO_VOTES = {};

function hasWon(state: RaftState): boolean {
  return tallyVotes(state.config, state.votes) === 'won';
}

/** A loss is declared as soon as a win has become impossible. */
function hasLost(state: RaftState): boolean {
  return tallyVotes(state.config, state.votes) === 'lost';
}

/** Learners, non-members and nodes with an unstored snapshot do not campaign. */
export function isPromotable(state: RaftState): boolean {
  const ownProgress = state.progress[state.id];
  return ownProgress !== undefined && !ownProgress.learner && state.ready.snapshot === null;
}

/** A node also does not campaign while it has a committed but unapplied configuration change. */
export function mayCampaign(state: RaftState): boolean {
  return isPromotable(state) && !hasUnappliedChange(state);
}

function mayPreVote(state: RaftState): boolean {
  return state.options.preVote && mayCampaign(state);
}

function hasUnappliedChange(state: RaftState): boolean {
  if (state.applied >= state.commit) return false;
  return sliceEntries(state.log, state.applied + 1, state.commit).some(
    (entry) => entry.change !== undefined,
  );
}

/** Whether fewer than a majority of the voters answered since the last check. */
export function lacksQuorum(state: RaftState): boolean {
  return getVoteResult(state.config, (id) => state.progress[id]?.recentActive ?? false) !== 'won';
}

function stepsDown(state: RaftState): boolean {
  return state.options.stepDownOnRemoval;
}

function becomeFollower(state: RaftState, term: Term, lead: MemberId | null): Partial<RaftState> {
  return { ...resetForTerm(state, term), lead };
}

/** Leaves the term, the vote and the election timer unchanged. */
function becomePreCandidate(_state: RaftState): Partial<RaftState> {
  return { votes: NO_VOTES, lead: null };
}

/** Starts a new term and votes for itself. */
function becomeCandidate(state: RaftState): Partial<RaftState> {
  return { ...resetForTerm(state, state.term + 1), vote: state.id };
}

/** Probes every peer. No configuration change may be proposed until the existing log is applied. */
function becomeLeader(state: RaftState): Partial<RaftState> {
  const reset = resetForTerm(state, state.term);
  const last = lastIndex(state.log);
  const ownProgress = state.progress[state.id] ?? newProgress(last + 1, false);
  return {
    ...reset,
    lead: state.id,
    pendingConfIndex: last,
    progress: {
      ...reset.progress,
      [state.id]: {
        ...newProgress(last + 1, ownProgress.learner),
        state: 'replicate',
        match: last,
        recentActive: true,
      },
    },
  };
}

/**
 * The fields that every transition to follower, candidate or leader resets (the library's reset).
 */
function resetForTerm(state: RaftState, term: Term): Partial<RaftState> {
  const next = lastIndex(state.log) + 1;
  const progress: Record<MemberId, Progress> = {};
  for (const [id, { learner }] of Object.entries(state.progress)) {
    progress[id] = newProgress(next, learner);
  }
  const ownProgress = progress[state.id];
  if (ownProgress !== undefined) progress[state.id] = { ...ownProgress, match: next - 1 };
  return {
    term,
    vote: term === state.term ? state.vote : null,
    lead: null,
    transferee: null,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    votes: NO_VOTES,
    progress,
    pendingConfIndex: 0,
    reads: [],
    waitingReads: state.waitingReads,
    ...randomizeElectionTimeout(state),
  };
}

/** Picks a new randomized election timeout. */
export function randomizeElectionTimeout(
  state: RaftState,
): Pick<RaftState, 'randomizedTimeout' | 'draws'> {
  const { timeout } = state.options;
  if (timeout.kind === 'fixed') return { randomizedTimeout: timeout.ticks, draws: state.draws };
  const { seed, stream, min, max } = timeout;
  const randomizedTimeout = randomInteger(seed, stream, state.draws, { min, max });
  return { randomizedTimeout, draws: state.draws + 1 };
}

/**
 * Events of the role statechart, which is also the diagram on screen. The rules detect these
 * events; only the chart changes the role.
 */
export type RoleEvent =
  /** The election timer has reached its randomized timeout. */
  | { readonly type: 'TIMER_FIRED' }
  /** The leader transfers leadership: campaign at once, without a pre-vote. */
  | { readonly type: 'TIMEOUT_NOW' }
  | { readonly type: 'PREVOTES_COUNTED' }
  | { readonly type: 'VOTES_COUNTED' }
  /** A message of a higher term; `lead` is known only from App, Heartbeat or Snap. */
  | { readonly type: 'HIGHER_TERM'; readonly term: Term; readonly lead: MemberId | null }
  /** A message arrived from the current term's leader. */
  | { readonly type: 'LEADER_HEARD'; readonly term: Term; readonly lead: MemberId }
  | { readonly type: 'QUORUM_CHECKED' }
  /** This node is no longer a voter. */
  | { readonly type: 'REMOVED' };

const definition = setup({
  types: { context: {} as RaftState, events: {} as RoleEvent, input: {} as RaftState },
  guards: {
    mayPreVote: ({ context }) => mayPreVote(context),
    mayCampaign: ({ context }) => mayCampaign(context),
    hasWon: ({ context }) => hasWon(context),
    hasLost: ({ context }) => hasLost(context),
    lacksQuorum: ({ context }) => lacksQuorum(context),
    stepsDown: ({ context }) => stepsDown(context),
  },
  actions: {
    followTerm: assign(({ context, event }) =>
      'term' in event
        ? becomeFollower(context, event.term, event.lead)
        : becomeFollower(context, context.term, null),
    ),
    askFirst: assign(({ context }) => becomePreCandidate(context)),
    campaign: assign(({ context }) => becomeCandidate(context)),
    lead: assign(({ context }) => becomeLeader(context)),
  },
}).createMachine({
  id: 'raft',
  context: ({ input }) => input,
  initial: 'follower',
  on: { HIGHER_TERM: { target: '.follower', actions: 'followTerm', reenter: true } },
  states: {
    follower: {
      on: {
        TIMER_FIRED: [
          { guard: 'mayPreVote', target: 'precandidate', actions: 'askFirst' },
          { guard: 'mayCampaign', target: 'candidate', actions: 'campaign' },
        ],
        TIMEOUT_NOW: { guard: 'mayCampaign', target: 'candidate', actions: 'campaign' },
      },
    },
    precandidate: {
      on: {
        TIMER_FIRED: [
          { guard: 'mayPreVote', target: 'precandidate', actions: 'askFirst', reenter: true },
          { guard: 'mayCampaign', target: 'candidate', actions: 'campaign' },
        ],
        PREVOTES_COUNTED: [
          { guard: 'hasWon', target: 'candidate', actions: 'campaign' },
          { guard: 'hasLost', target: 'follower', actions: 'followTerm' },
        ],
        LEADER_HEARD: { target: 'follower', actions: 'followTerm' },
      },
    },
    candidate: {
      on: {
        TIMER_FIRED: [
          { guard: 'mayPreVote', target: 'precandidate', actions: 'askFirst' },
          { guard: 'mayCampaign', target: 'candidate', actions: 'campaign', reenter: true },
        ],
        VOTES_COUNTED: [
          { guard: 'hasWon', target: 'leader', actions: 'lead' },
          { guard: 'hasLost', target: 'follower', actions: 'followTerm' },
        ],
        LEADER_HEARD: { target: 'follower', actions: 'followTerm' },
      },
    },
    leader: {
      on: {
        QUORUM_CHECKED: { guard: 'lacksQuorum', target: 'follower', actions: 'followTerm' },
        REMOVED: { guard: 'stepsDown', target: 'follower', actions: 'followTerm' },
      },
    },
  },
});

/** The compiled chart. */
export const roleChart = createChart<RaftState, RoleEvent>(definition);

/** Returns the ID of the transition that the chart takes for an event, or '' if it takes none. */
export function getTakenTransition(state: RaftState, event: RoleEvent): string {
  return roleChart.getTransitionId({ value: state.role, context: state }, event);
}

/** Returns the node's state after a role event, or the same object if nothing changes. */
export function applyRoleEvent(state: RaftState, event: RoleEvent): RaftState {
  const next = roleChart.transition({ value: state.role, context: state }, event);
  // The chart's state names are the roles.
  const role = next.value as Role;
  return next.context === state && role === state.role ? state : { ...next.context, role };
}
