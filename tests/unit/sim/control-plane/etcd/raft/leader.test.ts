/** Expected values follow etcd-io/raft's raft.go (stepLeader), design.md and tracker/progress.go. */

import { describe, expect, test } from 'vitest';
import { step } from '../../../../../../src/sim/control-plane/etcd/raft/raft';
import type { Progress, RaftState } from '../../../../../../src/sim/control-plane/etcd/raft/types';
import {
  ack,
  createLeader,
  createSettledLeader,
  feed,
  type Input,
  listSent,
  PROPOSE,
  proposeChange,
  THREE,
  ticks,
} from './nodes';

const transferTo = (to: string): Input => ({ type: 'transferLeader', to });
const alive = (from: string): Input => ({ type: 'HeartbeatResp', from });
const rejection = (index: number, rejectHint: number, logTerm = 0): Input => ({
  type: 'AppResp',
  from: 'e3',
  reject: true,
  index,
  rejectHint,
  logTerm,
});
const UNREACHABLE: Input = { type: 'reportUnreachable', peer: 'e3' };
const COMMIT_2 = [ack('e1', 2), ack('e2', 2)];
const WITH_LEARNER = { config: { ...THREE, learners: ['e4'] } };

describe("a follower's progress", () => {
  test.each<[title: string, inputs: Input[], progress: Partial<Progress>]>([
    [
      'advances optimistically while it replicates',
      [PROPOSE],
      { state: 'replicate', match: 1, next: 3 },
    ],
    [
      'pauses at a full window',
      [PROPOSE, PROPOSE, PROPOSE],
      { next: 4, paused: true, inflight: [2, 3] },
    ],
    [
      'frees the window up to the acknowledged entry',
      [PROPOSE, PROPOSE, ack('e3', 2)],
      { paused: false, next: 4, inflight: [3] },
    ],
    [
      'sends no more entries into a full window after a heartbeat',
      [PROPOSE, PROPOSE, PROPOSE, alive('e3')],
      { next: 4 },
    ],
    [
      'never moves back for a late acknowledgment',
      [PROPOSE, ack('e3', 2), ack('e3', 1)],
      { match: 2, next: 3 },
    ],
    [
      'ignores a rejection of what has matched',
      [PROPOSE, rejection(1, 0)],
      { state: 'replicate', next: 3 },
    ],
    [
      'probes after the last match when an append is rejected',
      [PROPOSE, PROPOSE, rejection(2, 1)],
      { state: 'probe', next: 2, inflight: [] },
    ],
    [
      'probes when the peer is unreachable',
      [PROPOSE, UNREACHABLE],
      { state: 'probe', next: 2, paused: false },
    ],
    [
      'has one probe in flight at a time',
      [UNREACHABLE, PROPOSE],
      { state: 'probe', next: 2, paused: true },
    ],
    [
      'replicates again when a probe confirms the old match',
      [UNREACHABLE, ack('e3', 1)],
      { state: 'replicate' },
    ],
  ])('%s', (_, inputs, progress) => {
    const leader = createSettledLeader({ options: { maxInflight: 2 } });
    expect(feed(leader, ...inputs).progress.e3).toMatchObject(progress);
  });

  test.each<[title: string, input: Input, next: number]>([
    ['goes back to the end of a shorter log', rejection(5, 2, 1), 3],
    ["skips the leader's entries of later terms", rejection(5, 4, 1), 3],
    ['goes back at least one entry', rejection(5, 5), 5],
    ['ignores the rejection of an earlier probe', rejection(4, 1, 1), 6],
  ])('%s', (_, input, next) => {
    expect(feed(createLeader([1, 1, 3, 3, 3]), input).progress.e3?.next).toBe(next);
  });

  const compacted = feed(
    createLeader([1]),
    ...COMMIT_2,
    { type: 'applied', to: 2 },
    { type: 'compact', index: 2, data: null },
  );
  const report = (ok: boolean): Input => ({ type: 'reportSnapshot', peer: 'e3', ok });

  test.each<[title: string, inputs: Input[], progress: Partial<Progress>]>([
    [
      'needs a snapshot for a compacted entry',
      [],
      { state: 'snapshot', pendingSnapshot: 2, next: 3 },
    ],
    [
      'probes after a snapshot that was sent',
      [report(true)],
      { state: 'probe', next: 3, paused: true },
    ],
    [
      'starts over after a snapshot that failed',
      [report(false)],
      { state: 'probe', next: 1, paused: true },
    ],
    [
      'replicates once the snapshot is acknowledged',
      [ack('e3', 2)],
      { state: 'replicate', next: 3 },
    ],
    ['keeps waiting after an acknowledgment below the log', [ack('e3', 1)], { state: 'snapshot' }],
    ['keeps waiting when the peer is unreachable', [UNREACHABLE], { state: 'snapshot' }],
  ])('%s', (_, inputs, progress) => {
    expect(feed(compacted, alive('e3'), ...inputs).progress.e3).toMatchObject(progress);
  });

  test('gets no snapshot while it is silent, and no entries while one is on its way', () => {
    expect(listSent(feed(compacted, report(true), transferTo('e3')), 'Snap')).toEqual([]);
    const appends = listSent(feed(compacted, alive('e3'), PROPOSE), 'App');
    expect(appends.map(({ to }) => to)).toEqual(['e2']);
  });
});

describe('a leader', () => {
  test('caps the commit index of a heartbeat at what the follower has', () => {
    const leader = feed(createSettledLeader(), PROPOSE, ...COMMIT_2, ...ticks(1));
    expect(listSent(leader, 'Heartbeat').map(({ commit }) => commit)).toEqual([2, 1]);
  });

  test.each<[title: string, inputs: Input[], count: number]>([
    ['nothing to a follower that has everything', [], 0],
    ['an append to a follower that is behind', [PROPOSE], 1],
    ['an append to a follower that is being probed', [UNREACHABLE], 1],
  ])('answers a heartbeat response with %s', (_, inputs, count) => {
    expect(listSent(feed(feed(createSettledLeader(), ...inputs), alive('e3')), 'App')).toHaveLength(
      count,
    );
  });

  test('fills the window with as many limited appends as it takes', () => {
    const leader = feed(
      createLeader([1, 1, 1], { options: { maxSizePerMsg: 12 } }),
      rejection(3, 0),
    );
    expect(listSent(leader, 'App').map(({ entries }) => entries?.length)).toEqual([2]);
    const unbatched = feed(
      createLeader([1, 1, 1], { options: { maxSizePerMsg: 0 } }),
      rejection(3, 0),
    );
    expect(listSent(feed(unbatched, ack('e3', 1)), 'App').map(({ index }) => index)).toEqual([
      1, 2, 3,
    ]);
  });

  test.each<[title: string, inputs: Input[], state: Partial<RaftState>]>([
    ['does not count its own entry before it is on disk', [PROPOSE, ack('e2', 2)], { commit: 1 }],
    ['commits without its own disk', [PROPOSE, ack('e2', 2), ack('e3', 2)], { commit: 2 }],
    [
      'does not count a learner toward a commit',
      [PROPOSE, ack('e1', 2), ack('e4', 2)],
      { commit: 1 },
    ],
    ['stays until the second quorum check after a silence', ticks(19), { role: 'leader' }],
    ['steps down at that check, in its term', ticks(20), { role: 'follower', term: 1, lead: null }],
    [
      'counts a heartbeat response as a sign of life',
      [...ticks(10), alive('e2'), ...ticks(10)],
      { role: 'leader' },
    ],
    [
      'counts a rejected append as a sign of life',
      [...ticks(10), rejection(1, 0), ...ticks(10)],
      { role: 'leader' },
    ],
    [
      'does not count a learner as a sign of life',
      [...ticks(10), alive('e4'), ...ticks(10)],
      { role: 'follower' },
    ],
    ['does not campaign', [{ type: 'campaign' }], { role: 'leader', term: 1 }],
    ['hands over to no learner', [transferTo('e4')], { transferee: null }],
    ['hands over to no stranger', [transferTo('e9')], { transferee: null }],
    [
      'replaces a transfer with a later one',
      [transferTo('e2'), transferTo('e3')],
      { transferee: 'e3' },
    ],
    [
      'cancels a transfer when it is named itself',
      [transferTo('e2'), transferTo('e1')],
      { transferee: null },
    ],
    [
      'gives a transfer a whole election timeout',
      [...ticks(5), transferTo('e2'), ...ticks(9)],
      { transferee: 'e2' },
    ],
    [
      'aborts a transfer after it, even one that was repeated',
      [transferTo('e2'), ...ticks(5), transferTo('e2'), ...ticks(5)],
      { transferee: null },
    ],
    [
      'aborts a transfer to a member that is removed',
      [
        proposeChange({ type: 'remove', id: 'e3' }),
        transferTo('e3'),
        ...COMMIT_2,
        { type: 'applied', to: 2 },
      ],
      { transferee: null },
    ],
    [
      'commits what a smaller quorum already holds',
      [
        proposeChange({ type: 'remove', id: 'e3' }),
        ...COMMIT_2,
        { type: 'applied', to: 2 },
        proposeChange({ type: 'remove', id: 'e2' }),
        ack('e1', 3),
        ack('e2', 3),
        PROPOSE,
        ack('e1', 4),
        { type: 'applied', to: 3 },
      ],
      { commit: 4 },
    ],
  ])('%s', (_, inputs, state) => {
    expect(feed(createSettledLeader(WITH_LEARNER), ...inputs)).toMatchObject(state);
  });

  test("sends TimeoutNow only when the transferee's log is complete", () => {
    const leader = feed(
      createSettledLeader(),
      PROPOSE,
      PROPOSE,
      transferTo('e3'),
      ack('e3', 2),
      ack('e2', 3),
    );
    expect(listSent(leader, 'TimeoutNow')).toEqual([]);
    expect(listSent(feed(leader, ack('e3', 3)), 'TimeoutNow')).toMatchObject([{ to: 'e3' }]);
  });

  test.each<[string, Input[]]>([
    ['during a transfer', [transferTo('e2')]],
    [
      'after its own removal',
      [proposeChange({ type: 'remove', id: 'e1' }), ...COMMIT_2, { type: 'applied', to: 2 }],
    ],
  ])('drops proposals %s', (_, inputs) => {
    expect(step(feed(createSettledLeader(), ...inputs), PROPOSE, 1).refusal?.error).toBe('dropped');
  });
});

describe('a change of membership', () => {
  const add = (...ids: string[]) =>
    proposeChange(...ids.map((id) => ({ type: 'voter' as const, id })));
  const APPLY_2: Input[] = [...COMMIT_2, { type: 'applied', to: 2 }];

  test.each<[title: string, leader: RaftState, inputs: Input[], isAccepted: boolean]>([
    [
      'is dropped until a new leader has applied its old log',
      createLeader([1]),
      [add('e4')],
      false,
    ],
    [
      'is dropped while another is committed but not applied',
      createSettledLeader(),
      [add('e4'), ...COMMIT_2, add('e5')],
      false,
    ],
    [
      'is accepted once the other is applied',
      createSettledLeader(),
      [add('e4'), ...APPLY_2, add('e5')],
      true,
    ],
    [
      'that is empty is dropped outside a joint configuration',
      createSettledLeader(),
      [add()],
      false,
    ],
  ])('%s', (_, leader, inputs, isAccepted) => {
    expect(feed(leader, ...inputs).log.entries.last?.change !== undefined).toBe(isAccepted);
  });

  test('takes effect when it is applied, unless the host rejects it', () => {
    const committed = feed(createSettledLeader(), add('e4'), ...COMMIT_2);
    expect(committed.config).toEqual(THREE);
    expect(feed(committed, { type: 'applied', to: 2, rejected: [2] }).config).toEqual(THREE);
    const { progress } = feed(committed, { type: 'applied', to: 2 });
    expect(progress.e4).toMatchObject({ state: 'probe', match: 0, recentActive: true });
  });
});
