/** Expected values follow etcd's API reference (rpc.proto) and its server's key.go and txn.go. */

import { expect, test } from 'vitest';
import { applyCommand, applyRequest } from '../../../../../../src/sim/control-plane/etcd/kv/apply';
import { defragmentSize, fitsQuota } from '../../../../../../src/sim/control-plane/etcd/kv/dbSize';
import { findLease } from '../../../../../../src/sim/control-plane/etcd/kv/leases';
import { validateRequest } from '../../../../../../src/sim/control-plane/etcd/kv/validateRequest';
import { comparisonHolds } from '../../../../../../src/sim/control-plane/etcd/mvcc/txn';
import {
  COMPACTED,
  DUPLICATE_KEY,
  EMPTY_KEY,
  FUTURE_REVISION,
  KEY_NOT_FOUND,
  LEASE_EXISTS,
  LEASE_NOT_FOUND,
  LEASE_PROVIDED,
  LEASE_TTL_TOO_LARGE,
  NO_SPACE,
  REQUEST_TOO_LARGE,
  type RpcError,
  TOO_MANY_OPS,
  VALUE_PROVIDED,
} from '../../../../../../src/sim/kube/etcd-api/errors';
import { getLatestVersion, rangeKeys } from '../../../../../../src/sim/kube/etcd-api/keys';
import type { KvRequest } from '../../../../../../src/sim/kube/etcd-api/requests';
import type { Compare, RangeRequest, TxnOp } from '../../../../../../src/sim/kube/etcd-api/types';
import { applyAll, del, grant, LIMITS, put, range, txn } from '../stores';

/** Revision 2 writes b, 3 writes a, 4 writes c with lease 7, and 5 writes b again. */
const store = applyAll([
  grant(7),
  put('b', '1'),
  put('a', '3'),
  put('c', '2', { lease: 7 }),
  put('b', '4'),
]);
const compact = (rev: number): KvRequest => ({ op: 'compact', rev });
const revoke = (id: number): KvRequest => ({ op: 'leaseRevoke', id });
const alarm = (action: 'ACTIVATE' | 'DEACTIVATE', member: string): KvRequest => ({
  op: 'alarm',
  action,
  member,
});
const compare = (
  key: string,
  target: Compare['target'],
  result: Compare['result'],
  value: Compare['value'],
  end = '',
): Compare => ({ key, end, target, result, value });
const FALSE_COMPARISONS = [compare('a', 'VERSION', 'EQUAL', 0)];

test.each<[title: string, fields: Partial<RangeRequest>, keys: string, more: boolean]>([
  ['a limit that is reached exactly', { limit: 3 }, 'abc', false],
  ['a limit below the count', { limit: 2 }, 'ab', true],
  ['a limit after sorting', { limit: 1, sortOrder: 'DESCEND' }, 'c', true],
  ['a limit after filtering', { limit: 1, minCreate: 4 }, 'c', false],
  ['a target without an order, which ascends', { sortTarget: 'VALUE' }, 'cab', false],
  ['the order of creation', { sortTarget: 'CREATE', sortOrder: 'ASCEND' }, 'bac', false],
  ['the order of modification', { sortTarget: 'MOD', sortOrder: 'DESCEND' }, 'bca', false],
  ['an inclusive min_mod_revision', { minMod: 4 }, 'bc', false],
  ['an inclusive max_mod_revision', { maxMod: 4 }, 'ac', false],
  ['an inclusive min_create_revision', { minCreate: 3 }, 'ac', false],
  ['an inclusive max_create_revision', { maxCreate: 3 }, 'ab', false],
  ['count_only', { countOnly: true, limit: 1 }, '', false],
])('a range with %s still counts every key', (_, fields, keys, more) => {
  const response = rangeKeys(store, range('a', '\0', fields));
  expect([response.kvs.map(({ key }) => key).join(''), response.more, response.count]).toEqual([
    keys,
    more,
    3,
  ]);
});

test.each<[title: string, comparison: Compare, holds: boolean]>([
  ['the version of a missing key is 0', compare('x', 'VERSION', 'EQUAL', 0), true],
  ['the value of a missing key equals nothing', compare('x', 'VALUE', 'EQUAL', ''), false],
  [
    'the value of a missing key differs from nothing',
    compare('x', 'VALUE', 'NOT_EQUAL', 'v'),
    false,
  ],
  ['greater is strict', compare('b', 'MOD', 'GREATER', 5), false],
  ['less is strict', compare('b', 'CREATE', 'LESS', 2), false],
  ['a write keeps the create revision', compare('b', 'CREATE', 'EQUAL', 2), true],
  ['values compare as bytes', compare('a', 'VALUE', 'GREATER', '10'), true],
  ['the lease is that of the key', compare('c', 'LEASE', 'EQUAL', 7), true],
  ['every key of a range must match', compare('a', 'VERSION', 'EQUAL', 1, 'c'), false],
  ['the end of a range is excluded', compare('a', 'VERSION', 'EQUAL', 1, 'b'), true],
])('in a comparison, %s', (_, comparison, holds) =>
  expect(comparisonHolds(store, comparison)).toBe(holds),
);

test.each<[title: string, requests: KvRequest[], contents: string, revision: number]>([
  ['deleting nothing uses no revision', [del('x')], 'a=3 b=4 c=2', 5],
  ['a transaction uses one revision', [txn([put('x'), del('a', 'c')])], 'c=2 x=v', 6],
  [
    'a transaction needs all of its comparisons',
    [txn([del('a')], [del('b')], [compare('a', 'MOD', 'EQUAL', 3), ...FALSE_COMPARISONS])],
    'a=3 c=2',
    6,
  ],
  [
    'a nested comparison sees the store from before the transaction',
    [txn([del('a'), txn([del('b')], [del('c')], FALSE_COMPARISONS)])],
    'b=4',
    6,
  ],
  [
    'the branch that is not taken is not checked',
    [txn([put('x', 'v', { lease: 9 })], [del('a')], FALSE_COMPARISONS)],
    'b=4 c=2',
    6,
  ],
  [
    'revoking a lease deletes its keys in one revision',
    [put('a', '5', { lease: 7 }), revoke(7)],
    'b=4',
    7,
  ],
  ['revoking a lease without keys uses no revision', [grant(8), revoke(8)], 'a=3 b=4 c=2', 5],
  ['a put without a lease detaches the key', [put('c', '5'), revoke(7)], 'a=3 b=4 c=5', 6],
  [
    'a put with another lease detaches the key',
    [grant(8), put('c', '5', { lease: 8 }), revoke(7)],
    'a=3 b=4 c=5',
    6,
  ],
  ['a deletion detaches the key', [del('c'), put('c', '5'), revoke(7)], 'a=3 b=4 c=5', 7],
  [
    'ignore_lease keeps the key attached',
    [put('c', '5', { ignoreLease: true }), revoke(7)],
    'a=3 b=4',
    7,
  ],
  [
    'ignore_value keeps the value',
    [put('c', '', { ignoreValue: true }), revoke(7)],
    'a=3 b=4 c=2',
    6,
  ],
])('%s', (_, requests, contents, revision) => {
  const { kvs, rev } = rangeKeys(applyAll(requests, store), range('a', '\0'));
  expect([kvs.map(({ key, value }) => `${key}=${value}`).join(' '), rev]).toEqual([
    contents,
    revision,
  ]);
});

test.each<[title: string, earlier: KvRequest[], request: KvRequest, error: RpcError | null]>([
  ['a read at the current revision', [], range('a', '', { rev: 5 }), null],
  ['a read at the next revision', [], range('a', '', { rev: 6 }), FUTURE_REVISION],
  ['a read at the compacted revision', [compact(4)], range('a', '', { rev: 4 }), null],
  ['a read before the compacted revision', [compact(4)], range('a', '', { rev: 3 }), COMPACTED],
  ['a repeated compaction', [compact(4)], compact(4), COMPACTED],
  ['a compaction at the next revision', [], compact(6), FUTURE_REVISION],
  ['ignore_value for a missing key', [], put('x', '', { ignoreValue: true }), KEY_NOT_FOUND],
  ['ignore_lease for a missing key', [], put('x', 'v', { ignoreLease: true }), KEY_NOT_FOUND],
  [
    'a nested put with an unknown lease',
    [],
    txn([put('x'), txn([put('y', 'v', { lease: 9 })])]),
    LEASE_NOT_FOUND,
  ],
  [
    'a future read in a transaction',
    [],
    txn([put('x'), range('a', '', { rev: 9 })]),
    FUTURE_REVISION,
  ],
  ['granting a lease twice', [], grant(7), LEASE_EXISTS],
  ['revoking a lease twice', [revoke(7)], revoke(7), LEASE_NOT_FOUND],
  ['the longest TTL', [], grant(8, 9e9), null],
  ['a longer TTL', [], grant(8, 9e9 + 1), LEASE_TTL_TOO_LARGE],
  ['a put under the alarm', [alarm('ACTIVATE', 'e1')], put('x'), NO_SPACE],
  ['a lease under the alarm', [alarm('ACTIVATE', 'e1')], grant(8), NO_SPACE],
  [
    'a put in the untaken branch under the alarm',
    [alarm('ACTIVATE', 'e1')],
    txn([], [put('x')]),
    NO_SPACE,
  ],
  ['a deletion under the alarm', [alarm('ACTIVATE', 'e1')], txn([del('a')]), null],
  ['a compaction under the alarm', [alarm('ACTIVATE', 'e1')], compact(5), null],
  [
    "a put while another member's alarm remains",
    [alarm('ACTIVATE', 'e1'), alarm('ACTIVATE', 'e2'), alarm('DEACTIVATE', 'e2')],
    put('x'),
    NO_SPACE,
  ],
])('%s gets the answer that etcd gives', (_, earlier, request, error) => {
  const before = applyAll(earlier, store);
  const result = applyRequest(before, request, LIMITS);
  expect(result.error).toBe(error);
  if (error !== null) expect(result.store).toBe(before);
});

test('a key that is created again starts at version 1', () => {
  expect(getLatestVersion(applyAll([del('b'), put('b')], store), 'b')).toMatchObject({
    create: 7,
    version: 1,
  });
});

test('previous values are returned only on request', () => {
  const respond = (request: KvRequest) => applyRequest(store, request, LIMITS).response;
  expect(respond(txn([put('a'), put('b', 'v', { prevKv: true }), del('c')]))).toMatchObject({
    responses: [{ prevKv: null }, { prevKv: { value: '4' } }, { deleted: 1, prevKvs: [] }],
  });
  expect(respond(del('c', '', true))).toMatchObject({ prevKvs: [{ value: '2' }] });
});

test("a scenario's plain put detaches a lease and respects the alarm", () => {
  const command = (key: string) =>
    ({ op: 'put', key, value: '5', origin: 'e1', request: 'r' }) as const;
  expect(findLease(applyCommand(store, command('c'), LIMITS).store, 7)?.keys.size).toBe(0);
  expect(applyCommand(applyAll([alarm('ACTIVATE', 'e1')], store), command('x'), LIMITS).error).toBe(
    NO_SPACE,
  );
});

test('compaction frees pages for reuse, but only defragmentation shrinks the file', () => {
  const full = applyAll([put('a', 'x'.repeat(50_000)), put('a')]);
  const compacted = applyAll([compact(3)], full);
  const { allocated } = full.bytes;
  expect(applyAll([put('b', 'x'.repeat(10_000))], compacted).bytes.allocated).toBe(allocated);
  expect([put('b'), del('a')].map((request) => fitsQuota(compacted, request, allocated))).toEqual([
    false,
    true,
  ]);
  expect(
    fitsQuota({ ...compacted, bytes: defragmentSize(compacted.bytes) }, put('b'), allocated),
  ).toBe(true);
});

const reads = (count: number): TxnOp[] => Array(count).fill(range('a'));

test.each<[title: string, request: KvRequest, error: RpcError | null]>([
  ['a deletion without a key', del(''), EMPTY_KEY],
  ['a comparison without a key', txn([], [], [compare('', 'MOD', 'EQUAL', 0)]), EMPTY_KEY],
  ['a put without a key in the failure branch', txn([], [put('')]), EMPTY_KEY],
  ['ignore_value with a value', put('a', 'v', { ignoreValue: true }), VALUE_PROVIDED],
  ['ignore_lease with a lease', put('a', 'v', { ignoreLease: true, lease: 7 }), LEASE_PROVIDED],
  ['128 operations in each branch', txn(reads(128), reads(128)), null],
  ['129 operations in the failure branch', txn([], reads(129)), TOO_MANY_OPS],
  ['129 comparisons', txn([], [], Array(129).fill(FALSE_COMPARISONS[0])), TOO_MANY_OPS],
  ['128 operations in a nested transaction', txn([txn(reads(128))]), TOO_MANY_OPS],
  ['two puts of a key in the failure branch', txn([], [put('a'), put('a')]), DUPLICATE_KEY],
  ['a put of one key in each branch', txn([txn([put('a')], [put('a')])], [put('a')]), null],
  [
    'a put of a key that a nested transaction puts',
    txn([put('a'), txn([], [put('a')])]),
    DUPLICATE_KEY,
  ],
  [
    'a put of a key that a nested transaction deletes',
    txn([put('a'), txn([], [del('a')])]),
    DUPLICATE_KEY,
  ],
  ['a put at the start of a deleted range', txn([put('a'), del('a', 'c')]), DUPLICATE_KEY],
  ['a put at the end of a deleted range', txn([put('c'), del('a', 'c')]), null],
  ['two deletions of a key', txn([del('a'), del('a')]), null],
  ['a value of 1.4 MiB', put('a', 'x'.repeat(1.4 * 2 ** 20)), null],
  [
    '1.6 MiB in two branches',
    txn([put('a', 'x'.repeat(0.8 * 2 ** 20))], [put('a', 'x'.repeat(0.8 * 2 ** 20))]),
    REQUEST_TOO_LARGE,
  ],
])('%s is validated as in etcd', (_, request, error) =>
  expect(validateRequest(request)).toBe(error),
);
