/** Expected values follow etcd's guides to runtime reconfiguration and to learners. */

import { expect, test } from 'vitest';
import type { Progress } from '../../../../../../src/sim/control-plane/etcd/raft/types';
import {
  applyConfChange,
  createConfChange,
} from '../../../../../../src/sim/control-plane/etcd/server/membership';
import type { MemberContext } from '../../../../../../src/sim/control-plane/etcd/types';
import {
  BAD_TRANSFEREE,
  LEARNER_NOT_READY,
  MEMBER_NOT_FOUND,
  NOT_ENOUGH_STARTED,
  type RpcError,
  UNHEALTHY,
} from '../../../../../../src/sim/kube/etcd-api/errors';
import type {
  LocalRequest,
  MemberRecord,
  MemberRequest,
} from '../../../../../../src/sim/kube/etcd-api/requests';
import { createContext, sendRequest, takeMessages } from '../stores';

type Members = Record<string, Partial<MemberRecord>>;
const LEARNER = { isLearner: true };
const UNSTARTED = { isStarted: false };

/** A leader with the two healthy peers of its cluster, and these further members. */
function createLeaderWith(members: Members): MemberContext {
  const ctx = createContext('leader');
  const { store } = ctx.member;
  const added = Object.entries(members).map(([id, fields]) => [
    id,
    { id, isStarted: true, isLearner: false, ...fields },
  ]);
  const cluster = {
    ...store.cluster,
    members: { ...store.cluster.members, ...Object.fromEntries(added) },
  };
  ctx.member.store = { ...store, cluster };
  return ctx;
}

const add = (member: string, isLearner = false): MemberRequest => ({
  op: 'memberAdd',
  member,
  isLearner,
});
const remove = (member: string): MemberRequest => ({ op: 'memberRemove', member });
const promote = (member: string): MemberRequest => ({ op: 'memberPromote', member });
const THREE_UNSTARTED = { a: UNSTARTED, b: UNSTARTED, c: UNSTARTED };

test.each<[title: string, members: Members, request: LocalRequest, error: RpcError | null]>([
  ['a learner that is down blocks no addition', { a: LEARNER }, add('n'), null],
  ['a voter needs a quorum of started members', THREE_UNSTARTED, add('n'), NOT_ENOUGH_STARTED],
  ['a learner needs only healthy voters', THREE_UNSTARTED, add('n', true), UNHEALTHY],
  ['a member that never started can be removed', THREE_UNSTARTED, remove('a'), null],
  [
    'a removal must leave a quorum of started members',
    { ...THREE_UNSTARTED, d: UNSTARTED },
    remove('a'),
    NOT_ENOUGH_STARTED,
  ],
  ['a learner can always be removed', { ...THREE_UNSTARTED, l: LEARNER }, remove('l'), null],
  ['a stranger is not promoted', {}, promote('n'), MEMBER_NOT_FOUND],
  [
    'a learner does not become the leader',
    { a: LEARNER },
    { op: 'moveLeader', member: 'a' },
    BAD_TRANSFEREE,
  ],
  ['a stranger does not become the leader', {}, { op: 'moveLeader', member: 'n' }, BAD_TRANSFEREE],
])('%s', (_, members, request, error) => {
  const ctx = createLeaderWith(members);
  sendRequest(ctx, request);
  expect(takeMessages(ctx)[0]?.error).toBe(error?.message);
});

test.each([
  [899, LEARNER_NOT_READY.message],
  [900, undefined],
])('a learner with %i of 1000 entries is promoted only from 90 percent', (match, error) => {
  const ctx = createLeaderWith({ a: LEARNER });
  const { raft } = ctx.member;
  const progressAt = (index: number) => ({ ...(raft.progress[raft.id] as Progress), match: index });
  raft.progress = { ...raft.progress, [raft.id]: progressAt(1000), a: progressAt(match) };
  sendRequest(ctx, promote('a'));
  expect(takeMessages(ctx)[0]?.error).toBe(error);
});

test.each<[title: string, members: Members, request: MemberRequest, isValid: boolean]>([
  ['adds no member twice', { a: {} }, add('a'), false],
  ['adds no second learner', { a: LEARNER }, add('n', true), false],
  ['adds a voter beside a learner', { a: LEARNER }, add('n'), true],
  ['promotes no voter', { a: {} }, promote('a'), false],
  ['removes no stranger', {}, remove('n'), false],
])('applying a change %s', (_, members, request, isValid) => {
  const ctx = createLeaderWith(members);
  const before = ctx.member.store;
  const change = createConfChange(before.cluster, request, { origin: '', request: '' });
  expect([applyConfChange(ctx, change, 9), ctx.member.store !== before]).toEqual([
    isValid,
    isValid,
  ]);
});
