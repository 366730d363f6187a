/** Expected values follow figure 2 of the Raft paper and section 10.2.1 of Ongaro's dissertation. */

import { expect, test } from 'vitest';
import type { Message } from '../../../../../../src/sim/control-plane/etcd/raft/types';
import {
  admitMessage,
  stopProcess,
} from '../../../../../../src/sim/control-plane/etcd/server/lifecycle';
import { stepRaft } from '../../../../../../src/sim/control-plane/etcd/server/memberContext';
import {
  finishSync,
  processReady,
} from '../../../../../../src/sim/control-plane/etcd/server/ready';
import type { MemberContext } from '../../../../../../src/sim/control-plane/etcd/types';
import { createContext, put, sendRequest, takeMessages } from '../stores';

const takeTypes = (ctx: MemberContext) => takeMessages<Message>(ctx).map(({ type }) => type);

test('a leader sends an entry while it writes it, and loses it in a crash before the sync', () => {
  const ctx = createContext('leader');
  const { length } = ctx.member.raft.log.entries;
  sendRequest(ctx, put('a'));
  processReady(ctx);
  expect(takeTypes(ctx)).toEqual(['App', 'App']);
  stopProcess(ctx);
  expect(ctx.member.raft.log.entries.length).toBe(length);
});

test.each([true, false])(
  'a vote is sent and survives a crash only after a sync (synced: %s)',
  (isSynced) => {
    const ctx = createContext('follower');
    const { id, term, lead } = ctx.member.raft;
    const from = lead ?? '';
    stepRaft(ctx, {
      type: 'message',
      message: {
        type: 'Vote',
        from,
        to: id,
        term: term + 1,
        index: 99,
        logTerm: term,
        transfer: true,
      },
    });
    processReady(ctx);
    if (isSynced) finishSync(ctx);
    expect(takeTypes(ctx)).toEqual(isSynced ? ['VoteResp'] : []);
    stopProcess(ctx);
    expect(ctx.member.raft).toMatchObject(isSynced ? { term: term + 1, vote: from } : { term });
  },
);

test.each<[title: string, beyondLog: number, termOffset: number, status: string]>([
  ['runs on if it has what the leader has committed', 0, 0, 'running'],
  ['exits if it has lost a committed entry', 1, 0, 'stopped'],
  ["ignores an old leader's commit index", 1, -1, 'running'],
])('a follower %s', (_, beyondLog, termOffset, status) => {
  const ctx = createContext('follower');
  const { id, term, lead, commit } = ctx.member.raft;
  admitMessage(ctx, {
    type: 'Heartbeat',
    from: lead ?? '',
    to: id,
    term: term + termOffset,
    commit: commit + beyondLog,
  });
  expect(ctx.member.status).toBe(status);
});
