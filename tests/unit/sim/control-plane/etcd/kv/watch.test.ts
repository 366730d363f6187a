/** Expected values follow the Watch API in etcd's reference, and its guarantees. */

import { expect, test } from 'vitest';
import {
  cancelLeaderlessWatchers,
  notifyWatchers,
} from '../../../../../../src/sim/control-plane/etcd/kv/watch';
import type { MemberContext } from '../../../../../../src/sim/control-plane/etcd/types';
import type {
  KvRequest,
  LocalRequest,
  WatchResponseBody,
} from '../../../../../../src/sim/kube/etcd-api/requests';
import { applyAll, createContext, del, put, sendRequest, takeMessages, txn } from '../stores';

type WatchRequest = Extract<LocalRequest, { op: 'watch' }>;

function watch(ctx: MemberContext, fields: Partial<WatchRequest> = {}, id = 'w'): void {
  sendRequest(
    ctx,
    { op: 'watch', key: 'a', end: '', startRev: 0, filters: [], prevKv: false, ...fields },
    id,
  );
}

function write(ctx: MemberContext, ...requests: KvRequest[]): void {
  ctx.member.store = applyAll(requests, ctx.member.store);
  notifyWatchers(ctx);
}

const takeResponses = (ctx: MemberContext) => takeMessages<WatchResponseBody>(ctx);
/** Each event with its key and revision, such as `PUT a@4`. */
const takeEvents = (ctx: MemberContext) =>
  takeResponses(ctx)
    .flatMap(({ events }) => events)
    .map(
      ({ type, kv, prevKv }) =>
        `${type} ${kv.key}@${kv.mod}${prevKv ? ` was ${prevKv.value}` : ''}`,
    );

/** Revisions 2 to 4, compacted at 3. */
const HISTORY: KvRequest[] = [
  put('a', '1'),
  put('a', '2'),
  put('a', '3'),
  { op: 'compact', rev: 3 },
];

test.each<[title: string, fields: Partial<WatchRequest>, events: string[]]>([
  ['without a revision starts after the current one', {}, ['DELETE a@5', 'PUT a@7']],
  ['includes its start revision', { startRev: 4 }, ['PUT a@4', 'DELETE a@5', 'PUT a@7']],
  ['from a future revision skips what comes before it', { startRev: 7 }, ['PUT a@7']],
  ['from before the compacted revision gets nothing', { startRev: 2 }, []],
  [
    'has no previous value that is compacted or deleted',
    { startRev: 3, prevKv: true },
    ['PUT a@3', 'PUT a@4 was 2', 'DELETE a@5 was 3', 'PUT a@7'],
  ],
  ['with NOPUT gets deletions', { filters: ['NOPUT'] }, ['DELETE a@5']],
  ['with NODELETE gets puts', { filters: ['NODELETE'] }, ['PUT a@7']],
  ['of a range excludes its end', { end: 'b' }, ['DELETE a@5', 'PUT a@7']],
  ['of an open range has every later key', { key: 'aa', end: '\0' }, ['PUT b@6']],
])('a watch %s', (_, fields, events) => {
  const ctx = createContext('follower', HISTORY);
  watch(ctx, fields);
  write(ctx, del('a'), put('b'));
  write(ctx, put('a'));
  expect(takeEvents(ctx)).toEqual(events);
});

test.each<[title: string, fields: Partial<WatchRequest>, canceled: object]>([
  ['a compacted revision', { startRev: 2 }, { compactRevision: 3 }],
  ['an empty range', { end: 'a' }, { compactRevision: 0, reason: 'mvcc: watcher range is empty' }],
])('a watch of %s is canceled', (_, fields, canceled) => {
  const ctx = createContext('follower', HISTORY);
  watch(ctx, fields);
  expect(takeResponses(ctx).at(-1)?.canceled).toEqual(canceled);
});

test('each watcher gets the events of a revision in one response, until it is canceled', () => {
  const ctx = createContext('follower');
  for (const id of ['v', 'w']) watch(ctx, {}, id);
  watch(ctx, { end: 'c' }, 'x');
  takeResponses(ctx);
  // `w2: 1` is the second response to the watcher `w`, with one event.
  const takeCounts = () =>
    takeResponses(ctx).map(({ id, seq, events }) => `${id}${seq}: ${events.length}`);
  write(ctx, txn([put('a'), put('b')]));
  expect(takeCounts()).toEqual(['v2: 1', 'w2: 1', 'x2: 2']);
  sendRequest(ctx, { op: 'watchCancel', id: 'v' });
  sendRequest(ctx, { op: 'watchProgress', id: 'x' });
  write(ctx, put('a'));
  expect(takeCounts()).toEqual(['x3: 0', 'w3: 1', 'x4: 1']);
});

test('a member without a leader cancels and refuses only the watches that require one', () => {
  const ctx = createContext('follower');
  const listOpen = () => ctx.member.watchers.map(({ id }) => id);
  watch(ctx, { needsLeader: true }, 'v');
  watch(ctx, {}, 'w');
  cancelLeaderlessWatchers(ctx);
  expect(listOpen()).toEqual(['v', 'w']);
  ctx.member.raft.lead = null;
  cancelLeaderlessWatchers(ctx);
  watch(ctx, { needsLeader: true }, 'x');
  watch(ctx, {}, 'y');
  expect(listOpen()).toEqual(['w', 'y']);
  expect(takeResponses(ctx).flatMap(({ id, canceled }) => (canceled ? id : []))).toEqual([
    'v',
    'x',
  ]);
});
