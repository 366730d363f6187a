/** Expected values follow figure 2 of the Raft paper and etcd-io/raft's raft.go. */

import { describe, expect, test } from 'vitest';
import { takeReady } from '../../../../../../src/sim/control-plane/etcd/raft/raft';
import type { Message, RaftState } from '../../../../../../src/sim/control-plane/etcd/raft/types';
import { createEntries, createNode, FIVE, feed, type Input, listSent, THREE, ticks } from './nodes';

const HEARTBEAT: Input = { type: 'Heartbeat', from: 'e1' };
const LONG_TIMEOUT = { timeout: { kind: 'fixed', ticks: 15 } } as const;
const follower = createNode('e2', [1, 1, 2], { term: 3, options: LONG_TIMEOUT });
const listTerms = ({ log }: RaftState) => [...log.entries].map(({ term }) => term);

/** An AppendEntries with entries of these terms, after the entry at `index` of term `logTerm`. */
function append(index: number, logTerm: number, terms: number[], commit = 0): Input {
  return {
    type: 'App',
    from: 'e1',
    index,
    logTerm,
    entries: createEntries(terms, index + 1),
    commit,
  };
}

describe('AppendEntries', () => {
  test.each<
    [title: string, inputs: Input[], terms: number[], commit: number, response: Partial<Message>]
  >([
    [
      'adds the entries that are not in the log yet',
      [append(2, 1, [2, 3])],
      [1, 1, 2, 3],
      0,
      { index: 4 },
    ],
    [
      'deletes a conflicting entry and all that follow it',
      [append(1, 1, [3])],
      [1, 3],
      0,
      { index: 2 },
    ],
    ['replaces a conflicting last entry', [append(2, 1, [3])], [1, 1, 3], 0, { index: 3 }],
    ['keeps later entries if none conflicts', [append(1, 1, [1])], [1, 1, 2], 0, { index: 2 }],
    [
      'commits no further than the last new entry',
      [append(1, 1, [1], 3)],
      [1, 1, 2],
      2,
      { index: 2 },
    ],
    ['commits no further than the leader', [append(3, 2, [3], 1)], [1, 1, 2, 3], 1, { index: 4 }],
    [
      'never lowers the commit index',
      [append(3, 2, [], 2), append(3, 2, [], 1)],
      [1, 1, 2],
      2,
      { index: 3 },
    ],
    [
      'answers with the commit index if it is anchored below it',
      [append(3, 2, [], 3), append(1, 1, [])],
      [1, 1, 2],
      3,
      { index: 3 },
    ],
    [
      'rejects a gap and hints at its last entry',
      [append(5, 3, [3], 3)],
      [1, 1, 2],
      0,
      { index: 5, reject: true, rejectHint: 3, logTerm: 2 },
    ],
    [
      "hints before the entries of terms above the leader's",
      [append(3, 1, [3], 3)],
      [1, 1, 2],
      0,
      { index: 3, reject: true, rejectHint: 2, logTerm: 1 },
    ],
  ])('%s', (_, inputs, terms, commit, response) => {
    const node = feed(follower, ...inputs);
    expect([listTerms(node), node.commit]).toEqual([terms, commit]);
    expect(listSent(node, 'AppResp').at(-1)).toEqual({
      type: 'AppResp',
      from: 'e2',
      to: 'e1',
      term: 3,
      ...response,
    });
  });

  test('stores the entries that replace others before it answers', () => {
    const { state, ready } = takeReady(feed(follower, append(1, 1, [3])));
    expect(ready).toMatchObject({ entries: [{ index: 2, term: 3 }], mustSync: true, messages: [] });
    expect(state.log.stable).toBe(1);
    expect(feed(state, { type: 'stored', index: 2, term: 1 }).log.stable).toBe(1);
    expect(feed(state, { type: 'stored', index: 2, term: 3 }).log.stable).toBe(2);
  });

  test.each([
    [true, false, 1],
    [false, true, 1],
    [false, false, 0],
  ])(
    'of an old term, with PreVote %s and CheckQuorum %s, gets %i answers',
    (preVote, checkQuorum, count) => {
      const node = createNode('e2', [], { term: 3, options: { preVote, checkQuorum } });
      for (const type of ['App', 'Heartbeat'] as const)
        expect(listSent(feed(node, { type, from: 'e1', term: 2 }), 'AppResp')).toHaveLength(count);
    },
  );
});

describe('RequestVote', () => {
  const vote = (fields: Partial<Message> = {}): Input => ({
    type: 'Vote',
    from: 'e3',
    term: 4,
    index: 3,
    logTerm: 2,
    ...fields,
  });
  const preVote = (fields: Partial<Message> = {}) => vote({ type: 'PreVote', ...fields });

  test.each<[title: string, inputs: Input[], outcome: string]>([
    ['is granted to an equal log', [vote()], 'granted in 4'],
    ['is refused to a shorter log of the same last term', [vote({ index: 2 })], 'refused in 4'],
    [
      'is granted to a shorter log of a later last term',
      [vote({ index: 1, logTerm: 3 })],
      'granted in 4',
    ],
    ['is granted again to the same candidate', [vote(), vote()], 'granted in 4'],
    ['is free again in the next term', [vote({ from: 'e1' }), vote({ term: 5 })], 'granted in 5'],
    ['is refused in a term whose leader is known', [HEARTBEAT, vote({ term: 3 })], 'refused in 3'],
    ['of an old term is ignored', [vote({ term: 2 })], 'ignored'],
    [
      'is ignored within the minimum election timeout of a heartbeat',
      [HEARTBEAT, ...ticks(9), vote()],
      'ignored',
    ],
    ['is granted once that timeout has passed', [HEARTBEAT, ...ticks(10), vote()], 'granted in 4'],
    [
      'for a leadership transfer is granted at once',
      [HEARTBEAT, vote({ transfer: true })],
      'granted in 4',
    ],
    ['as a pre-vote is granted in the term that it asks for', [preVote()], 'granted in 4'],
    ["as a pre-vote is refused in the voter's own term", [preVote({ index: 2 })], 'refused in 3'],
    ['as a pre-vote of an old term is refused', [preVote({ term: 2 })], 'refused in 3'],
    [
      'as a pre-vote is granted despite a vote in this term',
      [vote({ from: 'e1' }), preVote({ term: 5 })],
      'granted in 5',
    ],
    [
      'as a pre-vote for this term respects the vote in it',
      [vote({ from: 'e1' }), preVote()],
      'refused in 4',
    ],
    ['as a pre-vote is ignored after a heartbeat too', [HEARTBEAT, preVote()], 'ignored'],
  ])('%s', (_, inputs, outcome) => {
    const answer = feed(follower, ...inputs).ready.afterAppend.findLast(({ to }) => to === 'e3');
    expect(answer ? `${answer.reject ? 'refused' : 'granted'} in ${answer.term}` : 'ignored').toBe(
      outcome,
    );
  });

  test.each<[title: string, input: Input, state: Partial<RaftState>, mustSync: boolean]>([
    [
      'a vote is stored and resets the timer',
      vote({ term: 3 }),
      { vote: 'e3', electionElapsed: 0 },
      true,
    ],
    [
      'a refusal leaves the timer',
      vote({ term: 3, index: 1 }),
      { vote: null, electionElapsed: 5 },
      false,
    ],
    ['a pre-vote changes nothing', preVote(), { term: 3, vote: null, electionElapsed: 5 }, false],
    ['a candidate is not taken for the leader', vote({ index: 1 }), { term: 4, lead: null }, true],
    [
      'a new commit index needs no sync',
      { type: 'Heartbeat', from: 'e1', commit: 2 },
      { commit: 2, electionElapsed: 0 },
      false,
    ],
  ])('%s', (_, input, state, mustSync) => {
    const node = feed(follower, ...ticks(5), input);
    expect(node).toMatchObject(state);
    expect(takeReady(node).ready.mustSync).toBe(mustSync);
  });
});

describe('InstallSnapshot', () => {
  const snap = (index: number, term: number, config = FIVE): Input => ({
    type: 'Snap',
    from: 'e1',
    snapshot: { index, term, config, data: null },
  });

  test.each<[title: string, inputs: Input[], terms: number[], commit: number, voters: number]>([
    ['replaces the log and the configuration', [snap(5, 3)], [], 5, 5],
    ['replaces a log that contradicts it', [snap(3, 3)], [], 3, 5],
    ['only commits a prefix of the log', [snap(2, 1)], [1, 1, 2], 2, 3],
    ['is ignored behind the commit index', [snap(5, 3), snap(4, 3, THREE)], [], 5, 5],
    [
      'is ignored if the member is not in it',
      [snap(5, 3, { ...THREE, voters: ['e1'] })],
      [1, 1, 2],
      0,
      3,
    ],
    [
      'is taken by a learner',
      [snap(5, 3, { ...THREE, voters: ['e1'], learners: ['e2'] })],
      [],
      5,
      1,
    ],
    [
      'is taken by an outgoing voter',
      [snap(5, 3, { ...THREE, voters: ['e1'], outgoing: ['e2'] })],
      [],
      5,
      1,
    ],
  ])('%s', (_, inputs, terms, commit, voters) => {
    const node = feed(follower, ...inputs);
    expect([listTerms(node), node.commit, node.config.voters.length]).toEqual([
      terms,
      commit,
      voters,
    ]);
    expect(listSent(node, 'AppResp').at(-1)?.index).toBe(commit);
  });

  test('is synced before the answer, and no campaign starts until it is stored', () => {
    const node = feed(follower, snap(5, 3), { type: 'campaign' });
    expect(node.role).toBe('follower');
    expect(takeReady(node).ready.mustSync).toBe(true);
  });
});

describe('an election', () => {
  const CAMPAIGN: Input = { type: 'campaign' };
  const answers = (type: Message['type'], term: number, ids: string, reject = false): Input[] =>
    ids.split(' ').map((from) => ({ type, from, term, reject }));
  const BECOME_CANDIDATE = [CAMPAIGN, ...answers('PreVoteResp', 4, 'e2 e3')];
  const change = {
    version: 2,
    transition: 'auto',
    changes: [{ type: 'voter', id: 'e4' }],
  } as const;
  const appendChange = (commit: number): Input => ({
    type: 'App',
    from: 'e1',
    index: 3,
    logTerm: 2,
    commit,
    entries: [{ index: 4, term: 3, data: null, size: 0, change }],
  });

  test.each<[title: string, inputs: Input[], state: Partial<RaftState>]>([
    ['does not start before the timeout', ticks(14), { role: 'follower' }],
    [
      'starts with a pre-vote, which forgets the leader and keeps the term',
      [HEARTBEAT, ...ticks(15)],
      { role: 'precandidate', term: 3, lead: null, electionElapsed: 0 },
    ],
    [
      'raises the term after a majority of pre-votes',
      BECOME_CANDIDATE,
      { role: 'candidate', term: 4, vote: 'e2' },
    ],
    [
      'goes on after one refusal',
      [CAMPAIGN, ...answers('PreVoteResp', 3, 'e1', true)],
      { role: 'precandidate' },
    ],
    [
      'ends after a majority of refused pre-votes',
      [CAMPAIGN, ...answers('PreVoteResp', 3, 'e1 e3', true)],
      { role: 'follower', term: 3 },
    ],
    [
      'ends at a refused pre-vote of a higher term',
      [CAMPAIGN, ...answers('PreVoteResp', 7, 'e1', true)],
      { role: 'follower', term: 7 },
    ],
    [
      'does not count a late pre-vote as a vote',
      [...BECOME_CANDIDATE, ...answers('VoteResp', 4, 'e2'), ...answers('PreVoteResp', 4, 'e1')],
      { role: 'candidate' },
    ],
    [
      "counts only a voter's first answer",
      [
        ...BECOME_CANDIDATE,
        ...answers('VoteResp', 4, 'e1', true),
        ...answers('VoteResp', 4, 'e2 e1'),
      ],
      { role: 'candidate' },
    ],
    [
      'that is lost leaves the vote cast',
      [...BECOME_CANDIDATE, ...answers('VoteResp', 4, 'e1 e3', true)],
      { role: 'follower', term: 4, vote: 'e2' },
    ],
    [
      'ends when the leader of its term is heard',
      [...BECOME_CANDIDATE, HEARTBEAT],
      { role: 'follower', lead: 'e1', vote: 'e2' },
    ],
    [
      'that times out starts with a pre-vote again',
      [...BECOME_CANDIDATE, ...ticks(15)],
      { role: 'precandidate', term: 4 },
    ],
    [
      'for a transfer skips the pre-vote',
      [{ type: 'TimeoutNow', from: 'e1' }],
      { role: 'candidate', term: 4 },
    ],
    [
      'is not restarted by TimeoutNow',
      [...BECOME_CANDIDATE, { type: 'TimeoutNow', from: 'e1' }],
      { role: 'candidate', term: 4 },
    ],
    [
      'waits for a committed change of membership to be applied',
      [appendChange(4), CAMPAIGN],
      { role: 'follower' },
    ],
    [
      'does not wait for an uncommitted change',
      [appendChange(3), CAMPAIGN],
      { role: 'precandidate' },
    ],
    [
      'does not wait for an applied change',
      [appendChange(4), { type: 'applied', to: 4 }, CAMPAIGN],
      { role: 'precandidate' },
    ],
  ])('%s', (_, inputs, state) => expect(feed(follower, ...inputs)).toMatchObject(state));

  test('involves no learner', () => {
    const config = { ...THREE, learners: ['e4'] };
    expect(feed(createNode('e4', [], { config }), ...ticks(40), CAMPAIGN).role).toBe('follower');
    const asked = listSent(feed(createNode('e1', [], { config }), CAMPAIGN), 'PreVote');
    expect(asked.map(({ to }) => to)).toEqual(['e2', 'e3']);
  });
});
