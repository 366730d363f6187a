import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { AppendList } from '../../../../../../src/sim/base/kernel/appendList';
import {
  getTicksToDeadline,
  skipTicks,
} from '../../../../../../src/sim/control-plane/etcd/raft/campaign';
import { findCommitBlockers } from '../../../../../../src/sim/control-plane/etcd/raft/commit';
import { decideVote } from '../../../../../../src/sim/control-plane/etcd/raft/follower';
import {
  checkInvariants,
  createInvariantState,
} from '../../../../../../src/sim/control-plane/etcd/raft/invariants';
import { sliceEntries } from '../../../../../../src/sim/control-plane/etcd/raft/log';
import { step, takeReady } from '../../../../../../src/sim/control-plane/etcd/raft/raft';
import { createRaftDraft } from '../../../../../../src/sim/control-plane/etcd/raft/raftContext';
import type {
  Entry,
  RaftInput,
  RaftState,
} from '../../../../../../src/sim/control-plane/etcd/raft/types';
import { createLeader, createNode, OPTIONS } from './nodes';

describe('a vote', () => {
  test('is refused to a candidate whose log is behind, naming both last entries', () => {
    const verdict = decideVote(createNode('e1', [1, 1, 2]), {
      type: 'Vote',
      from: 'e2',
      to: 'e1',
      term: 3,
      index: 9,
      logTerm: 1,
    });
    expect(verdict).toEqual({
      granted: false,
      because: 'its log (term 1, index 9) is behind ours (term 2, index 3)',
    });
  });

  test('is refused to a second candidate in the same term', () => {
    const verdict = decideVote(createNode('e1', [], { term: 3, vote: 'e3' }), {
      type: 'Vote',
      from: 'e2',
      to: 'e1',
      term: 3,
      index: 0,
      logTerm: 0,
    });
    expect(verdict).toEqual({ granted: false, because: 'voted for e3 in term 3' });
  });

  test('is granted to the second candidate when the rule is off', () => {
    const state = {
      ...createNode('e1', [], { term: 3, vote: 'e3' }),
      options: { ...OPTIONS, rules: { ...OPTIONS.rules, oneVotePerTerm: false } },
    };
    expect(
      decideVote(state, { type: 'Vote', from: 'e2', to: 'e1', term: 3, index: 0, logTerm: 0 })
        .granted,
    ).toBe(true);
  });
});

describe('a leader', () => {
  test('sends one entry at a time when the message size limit is zero, even for empty entries', () => {
    const empty = [1, 2].map((index): Entry => ({ term: index, index, data: null, size: 0 }));
    const log = { ...createNode('e1').log, entries: AppendList.of(empty) };
    expect([0, 100].map((maxSize) => sliceEntries(log, 1, 2, maxSize).length)).toEqual([1, 2]);
  });

  test('reports which acknowledgments an entry lacks', () => {
    const state = step(createLeader(), { type: 'propose', data: 'x', size: 1 }, 2).state;
    expect(state.role).toBe('leader');
    expect(findCommitBlockers(state, 2)).toEqual({
      index: 2,
      replicated: [],
      missing: ['e1', 'e2', 'e3'],
      needed: 2,
      blockedByOwnTermRule: false,
    });
  });

  test('does not commit an entry from an older term by counting replicas', () => {
    let state = createLeader([1, 2]);
    const ack = (from: string, index: number): RaftInput => ({
      type: 'message',
      message: { type: 'AppResp', from, to: 'e1', term: state.term, index },
    });
    for (const from of ['e1', 'e2']) state = step(state, ack(from, 2), 5).state;
    expect(state.commit).toBe(0);
    expect(findCommitBlockers(state, 2)?.blockedByOwnTermRule).toBe(true);
    for (const from of ['e1', 'e2']) state = step(state, ack(from, 3), 6).state;
    expect(state.commit).toBe(3);
    expect(findCommitBlockers(state, 2)).toBeNull();
  });
});

test('skipping idle ticks gives the same state as ticking through them', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 30 }), fc.boolean(), (ticks, leads) => {
      const state = leads ? createLeader() : createNode('e2');
      const idle = Math.min(ticks, getTicksToDeadline(state) - 1);
      let ticked = state;
      for (let i = 0; i < idle; i += 1) ticked = step(ticked, { type: 'tick' }, 0).state;
      const elapsed = createRaftDraft(state);
      skipTicks(elapsed, idle);
      expect(ticked).toEqual(elapsed);
    }),
  );
});

test('a step never mutates its input state', () => {
  const state = createLeader([1, 1]);
  const before = JSON.stringify(state);
  freeze(state);
  for (const input of [
    { type: 'tick' },
    { type: 'propose', data: 'x', size: 1 },
    {
      type: 'message',
      message: { type: 'AppResp', from: 'e2', to: 'e1', term: state.term, index: 3 },
    },
    { type: 'message', message: { type: 'HeartbeatResp', from: 'e3', to: 'e1', term: state.term } },
    {
      type: 'message',
      message: {
        type: 'App',
        from: 'e2',
        to: 'e1',
        term: state.term + 1,
        index: 2,
        logTerm: 1,
        entries: [],
        commit: 1,
      },
    },
    { type: 'readIndex', context: 'r' },
    { type: 'transferLeader', to: 'e2' },
  ] satisfies RaftInput[]) {
    step(state, input, 9);
  }
  takeReady(state);
  expect(JSON.stringify(state)).toBe(before);
});

function freeze(value: unknown): void {
  // The list of entries shares its backing array on purpose.
  if (
    typeof value !== 'object' ||
    value === null ||
    value instanceof AppendList ||
    Object.isFrozen(value)
  )
    return;
  Object.freeze(value);
  for (const inner of Object.values(value)) freeze(inner);
}

describe('the Raft invariant checker', () => {
  const getViolations = (states: readonly (readonly [string, RaftState | null, RaftState])[]) =>
    states.reduce(
      (w, [id, before, after], event) =>
        checkInvariants(w, { id, before, after, restarted: false, event }),
      createInvariantState(),
    ).violations;

  test('reports two leaders of one term with both events', () => {
    const a = createLeader();
    const violations = getViolations([
      ['e1', null, a],
      ['e2', null, { ...a, id: 'e2' }],
    ]);
    expect(violations).toContainEqual({
      invariant: 'Election Safety',
      message: 'e1 and e2 both lead term 1',
      events: [0, 1],
    });
  });

  test('reports two different entries committed at one index', () => {
    const first = { ...createNode('e1', [1]), commit: 1 };
    const second = { ...createNode('e2', [2]), commit: 1 };
    expect(
      getViolations([
        ['e1', null, first],
        ['e2', null, second],
      ]).map(({ invariant }) => invariant),
    ).toContain('State Machine Safety');
  });

  test('reports two different entries with the same index and term', () => {
    const other = createNode('e2', [1]);
    const changed = {
      ...other,
      log: {
        ...other.log,
        entries: AppendList.of([{ term: 1, index: 1, data: 'other', size: 1 }]),
      },
    };
    expect(
      getViolations([
        ['e1', null, createNode('e1', [1])],
        ['e2', null, changed],
      ]).map(({ invariant }) => invariant),
    ).toContain('Log Matching');
  });

  test('reports a decreasing term, a leader that lacks a committed entry, and a leader that truncates its log', () => {
    const high = createNode('e1', [], { term: 5 });
    expect(
      getViolations([
        ['e1', null, high],
        ['e1', high, { ...high, term: 4 }],
      ]).map(({ invariant }) => invariant),
    ).toEqual(['Monotonic Term']);
    const committed = { ...createNode('e2', [1, 1]), commit: 2 };
    const poor = { ...createLeader(), term: 9 };
    expect(
      getViolations([
        ['e2', null, committed],
        ['e1', null, poor],
      ]).map(({ invariant }) => invariant),
    ).toContain('Leader Completeness');
    const rich = createLeader([1, 1]);
    const cut = { ...rich, log: { ...rich.log, entries: rich.log.entries.truncate(1) } };
    expect(
      getViolations([
        ['e1', null, rich],
        ['e1', rich, cut],
      ]).map(({ invariant }) => invariant),
    ).toContain('Leader Append-Only');
  });
});
