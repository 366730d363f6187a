/** Expected values follow section 6.4 of Ongaro's dissertation and etcd-io/raft's read_only.go. */

import { expect, test } from 'vitest';
import type {
  Configuration,
  RaftState,
} from '../../../../../../src/sim/control-plane/etcd/raft/types';
import {
  ack,
  createLeader,
  createSettledLeader,
  FIVE,
  feed,
  type Input,
  listSent,
  PROPOSE,
  THREE,
  ticks,
} from './nodes';

const read = (context: string): Input => ({ type: 'readIndex', context });
const confirm = (from: string, context: string): Input => ({
  type: 'HeartbeatResp',
  from,
  context,
});
/** Each served read with the commit index that it waits for, such as `a@1`. */
const listServed = ({ ready }: RaftState) =>
  ready.readStates.map(({ context, index }) => `${context}@${index}`);
const COMMIT_2 = [PROPOSE, ack('e1', 2), ack('e2', 2)];

test.each<[title: string, inputs: Input[], served: string[]]>([
  ['waits for a round of heartbeats', [read('a')], []],
  ['is served once a majority has answered', [read('a'), confirm('e2', 'a')], ['a@1']],
  ['is served only once', [read('a'), confirm('e2', 'a'), confirm('e3', 'a')], ['a@1']],
  [
    'is not queued again by a retry',
    [read('a'), read('a'), confirm('e2', 'a'), confirm('e3', 'a')],
    ['a@1'],
  ],
  [
    'is confirmed by the round of a later read',
    [read('a'), ...COMMIT_2, read('b'), confirm('e2', 'b')],
    ['a@1', 'b@2'],
  ],
  [
    'is not confirmed by the round of an earlier read',
    [read('a'), read('b'), confirm('e2', 'a')],
    ['a@1'],
  ],
  [
    'stays pending when an earlier read is served',
    [read('a'), read('b'), confirm('e2', 'a'), confirm('e3', 'b')],
    ['a@1', 'b@1'],
  ],
  [
    'is not confirmed by a heartbeat from before it',
    [read('a'), { type: 'HeartbeatResp', from: 'e2' }],
    [],
  ],
  ['keeps the commit index of its arrival', [read('a'), ...COMMIT_2, confirm('e2', 'a')], ['a@1']],
  [
    'uses the commit index, not the end of the log',
    [PROPOSE, read('a'), confirm('e2', 'a')],
    ['a@1'],
  ],
  [
    'uses the commit index, not the applied one',
    [...COMMIT_2, read('a'), confirm('e2', 'a')],
    ['a@2'],
  ],
])('a linearizable read %s', (_, inputs, served) => {
  expect(listServed(feed(createSettledLeader(), ...inputs))).toEqual(served);
});

test.each<[title: string, config: Configuration, peers: string[], count: number]>([
  ['a sole voter needs no heartbeats', { ...THREE, voters: ['e1'] }, [], 1],
  ['one of two voters is no majority', { ...THREE, voters: ['e1', 'e2'] }, [], 0],
  ['a repeated answer counts once', FIVE, ['e2', 'e2'], 0],
  ['answers add up to a majority', FIVE, ['e2', 'e3'], 1],
  ['a learner confirms nothing', { ...THREE, learners: ['e4'] }, ['e4'], 0],
])('for a read, %s', (_, config, peers, count) => {
  const leader = feed(
    createSettledLeader({ config }),
    read('a'),
    ...peers.map((id) => confirm(id, 'a')),
  );
  expect(listServed(leader)).toHaveLength(count);
});

test('a sole voter of a joint configuration still asks the outgoing voters', () => {
  const config = { ...THREE, voters: ['e1'], outgoing: THREE.voters };
  expect(listServed(feed({ ...createSettledLeader(), config }, read('a')))).toEqual([]);
});

test('a new leader postpones all reads until it has committed an entry of its term', () => {
  const waiting = feed(createLeader([1]), read('a'), read('b'), confirm('e2', 'b'));
  expect(listServed(waiting)).toEqual([]);
  const leader = feed(waiting, ack('e1', 2), ack('e2', 2), confirm('e2', 'b'));
  expect(listServed(leader)).toEqual(['a@2', 'b@2']);
  expect(leader.waitingReads).toEqual([]);
});

test('periodic heartbeats repeat the latest pending read', () => {
  const leader = feed(feed(createSettledLeader(), read('a'), read('b')), ...ticks(1));
  expect(listSent(leader, 'Heartbeat').map(({ context }) => context)).toEqual(['b', 'b']);
});

test('a deposed leader forgets its pending reads', () => {
  expect(
    feed(createSettledLeader(), read('a'), { type: 'Heartbeat', from: 'e2', term: 2 }).reads,
  ).toEqual([]);
});

test("a follower's read is answered to that follower", () => {
  const leader = feed(
    createSettledLeader(),
    { type: 'ReadIndex', from: 'e3', context: 'a' },
    confirm('e2', 'a'),
  );
  expect(listSent(leader, 'ReadIndexResp')).toMatchObject([{ to: 'e3', index: 1, context: 'a' }]);
  expect(listServed(leader)).toEqual([]);
});
