/** Expected values follow etcd's v3_server.go, v3rpc/util.go and v3compactor. */

import { expect, test } from 'vitest';
import {
  compactWhenDue,
  startCompactor,
} from '../../../../../../src/sim/control-plane/etcd/server/compactor';
import { failPendingReads } from '../../../../../../src/sim/control-plane/etcd/server/pendingRequests';
import {
  finishDefrag,
  proposeBlocked,
  resolveAppliedReads,
  takeReadStates,
} from '../../../../../../src/sim/control-plane/etcd/server/requests';
import type { KvRequest, LocalRequest } from '../../../../../../src/sim/kube/etcd-api/requests';
import {
  createContext,
  del,
  listProposed,
  put,
  range,
  sendRequest,
  takeMessages,
  txn,
} from '../stores';

const LOCAL = range('a', '', { serializable: true });

test.each<[title: string, request: KvRequest | LocalRequest, stage: string]>([
  ['a serializable read is answered locally', LOCAL, 'answered'],
  ['a read is linearizable by default', range('a'), 'reading'],
  ['a transaction of serializable reads is answered locally', txn([LOCAL], [LOCAL]), 'answered'],
  ['one linearizable read makes a transaction linearizable', txn([LOCAL], [range('a')]), 'reading'],
  [
    'a write in either branch takes a transaction through the log',
    txn([LOCAL], [del('a')]),
    'proposed',
  ],
  ['a nested write takes a transaction through the log', txn([txn([put('a')])]), 'proposed'],
  ['an invalid write is not proposed', put(''), 'answered'],
  [
    'a linearizable member list needs the leader',
    { op: 'members', isLinearizable: true },
    'reading',
  ],
  ['another member list does not', { op: 'members', isLinearizable: false }, 'answered'],
])('%s', (_, request, stage) => {
  const ctx = createContext('leader');
  sendRequest(ctx, request);
  expect(ctx.member.waiting[0]?.stage ?? 'answered').toBe(stage);
});

test.each<[title: string, request: KvRequest | LocalRequest, ok: boolean]>([
  ['serves a serializable read', LOCAL, true],
  ['serves its status', { op: 'status' }, true],
  ['refuses a linearizable read', range('a'), false],
  ['refuses a write', put('a'), false],
])('a learner %s', (_, request, ok) => {
  const ctx = createContext('follower');
  const { raft } = ctx.member;
  raft.config = { ...raft.config, learners: [raft.id] };
  sendRequest(ctx, request);
  expect(takeMessages(ctx)).toMatchObject([{ ok }]);
});

test('a confirmed read waits until its index is applied, even across a leader change', () => {
  const ctx = createContext('follower');
  for (const id of ['confirmed', 'open']) sendRequest(ctx, range('a'), id);
  sendRequest(ctx, put('a'), 'write');
  takeReadStates(ctx, [{ context: 'confirmed', index: ctx.member.raft.applied + 1, causes: [] }]);
  failPendingReads(ctx);
  expect(takeMessages(ctx)).toMatchObject([{ id: 'open', error: 'etcdserver: leader changed' }]);
  ctx.member.raft.applied += 1;
  resolveAppliedReads(ctx);
  expect(takeMessages(ctx)).toMatchObject([{ id: 'confirmed', ok: true }]);
});

test('a write waits for a leader, and is then proposed once', () => {
  const ctx = createContext('leader');
  const { raft } = ctx.member;
  raft.lead = null;
  sendRequest(ctx, put('a'));
  expect(listProposed(ctx)).toEqual([]);
  raft.lead = raft.id;
  proposeBlocked(ctx);
  proposeBlocked(ctx);
  expect(listProposed(ctx)).toEqual([put('a')]);
});

test('a member that defragments holds even local reads until it is done', () => {
  const ctx = createContext('follower');
  sendRequest(ctx, { op: 'defrag' }, 'defrag');
  for (const id of ['a', 'b']) sendRequest(ctx, LOCAL, id);
  expect(takeMessages(ctx)).toEqual([]);
  finishDefrag(ctx);
  expect(takeMessages(ctx).map(({ id }) => id)).toEqual(['defrag', 'a', 'b']);
});

test.each<[title: string, role: 'leader' | 'follower', retention: number, proposed: unknown[]]>([
  ['keeps the given number of revisions', 'leader', 2, [{ op: 'compact', rev: 3 }]],
  ['does not repeat a compaction', 'leader', 3, []],
  ['is proposed by no follower', 'follower', 2, []],
])('automatic compaction %s', (_, role, retention, proposed) => {
  const ctx = createContext(role, [
    put('a'),
    put('a'),
    put('a'),
    put('a'),
    { op: 'compact', rev: 2 },
  ]);
  ctx.member.config = { ...ctx.member.config, autoCompaction: { mode: 'revision', retention } };
  startCompactor(ctx);
  compactWhenDue(ctx);
  expect(listProposed(ctx)).toEqual(proposed);
  expect(ctx.member.raft.ready.messages.filter(({ type }) => type === 'Prop')).toEqual([]);
});
