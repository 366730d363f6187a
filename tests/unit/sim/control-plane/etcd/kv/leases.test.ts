/** Expected values follow etcd's lease/lessor.go. The election timeout is 1 s. */

import { expect, test } from 'vitest';
import {
  demoteLessor,
  handleLeaseForward,
  promoteLessor,
  revokeExpiredLeases,
  syncLeaseExpiry,
} from '../../../../../../src/sim/control-plane/etcd/kv/leases';
import type {
  LeaseForwardBody,
  MemberContext,
} from '../../../../../../src/sim/control-plane/etcd/types';
import type { KvRequest, LocalRequest } from '../../../../../../src/sim/kube/etcd-api/requests';
import {
  applyAll,
  createContext,
  grant,
  listProposed,
  put,
  sendRequest,
  takeMessages,
} from '../stores';

const SECOND = 1_000_000;
const REVOKE = { op: 'leaseRevoke', id: 7 };

function applyAsLeader(ctx: MemberContext, ...requests: KvRequest[]): void {
  const before = ctx.member.store;
  ctx.member.store = applyAll(requests, before);
  syncLeaseExpiry(ctx, before);
}

/** A leader that granted lease 7 for 10 s, some seconds ago. */
function createLessor(age: number) {
  const ctx = createContext('leader');
  applyAsLeader(ctx, grant(7));
  ctx.now += age * SECOND;
  return ctx;
}

function ask(ctx: MemberContext, request: LocalRequest) {
  sendRequest(ctx, request);
  return takeMessages(ctx).at(-1)?.response;
}

const getTimeToLive = (ctx: MemberContext, id = 7, keys = false) =>
  ask(ctx, { op: 'leaseTTL', id, keys });
const keepAlive = (ctx: MemberContext) => ask(ctx, { op: 'leaseKeepAlive', id: 7 });

test.each<[title: string, act: (ctx: MemberContext) => unknown, ttl: number]>([
  ['is rounded down', () => {}, 6],
  ['is reset by a keep-alive', keepAlive, 10],
  ['is not reset by attaching a key', (ctx) => applyAsLeader(ctx, put('a', 'v', { lease: 7 })), 6],
  ['is not reset by another grant', (ctx) => applyAsLeader(ctx, grant(8)), 6],
  ['is reset by a new leader, which adds an election timeout', promoteLessor, 11],
  ['is -1 after a revocation', (ctx) => applyAsLeader(ctx, { op: 'leaseRevoke', id: 7 }), -1],
])('the remaining TTL %s', (_, act, ttl) => {
  const ctx = createLessor(3.25);
  act(ctx);
  expect(getTimeToLive(ctx)).toMatchObject({ ttl });
});

test('a TTL below the minimum is raised, and keys are listed only on request', () => {
  const ctx = createLessor(0);
  applyAsLeader(ctx, grant(8, 1), put('a', 'v', { lease: 8 }));
  expect(getTimeToLive(ctx, 8)).toMatchObject({ grantedTTL: 2, keys: [] });
  expect(getTimeToLive(ctx, 8, true)).toMatchObject({ keys: ['a'] });
});

test.each([
  [9.9, 10],
  [10, 0],
])('a keep-alive after %f s of 10 returns the TTL %i', (age, ttl) => {
  expect(keepAlive(createLessor(age))).toMatchObject({ ttl });
});

test('an expired lease is revoked through the log, and again if 3 s pass without that', () => {
  const ctx = createLessor(0);
  const counts = [9.5, 0.5, 2.5, 0.5].map((seconds) => {
    ctx.now += seconds * SECOND;
    revokeExpiredLeases(ctx);
    return listProposed(ctx).length;
  });
  expect(counts).toEqual([0, 1, 1, 2]);
  expect(listProposed(ctx)).toEqual([REVOKE, REVOKE]);
});

test('the lease that expires first is found by the next check, of which there are two a second', () => {
  const ctx = createLessor(0.2);
  applyAsLeader(ctx, grant(8, 5));
  expect(ctx.effects.at(-1)).toMatchObject({ kind: 'timer', after: 5.3 * SECOND });
});

test('only the leader expires leases', () => {
  const ctx = createLessor(20);
  demoteLessor(ctx);
  revokeExpiredLeases(ctx);
  expect(listProposed(ctx)).toEqual([]);
});

test('a follower forwards a keep-alive, and answers none that is forwarded to it', () => {
  const ctx = createContext('follower', [grant(7)]);
  sendRequest(ctx, { op: 'leaseKeepAlive', id: 7 });
  const forwarded = takeMessages<LeaseForwardBody>(ctx);
  expect(forwarded).toMatchObject([{ type: 'LeaseForward' }]);
  for (const body of forwarded) handleLeaseForward(ctx, body);
  expect(takeMessages(ctx)).toEqual([]);
});
