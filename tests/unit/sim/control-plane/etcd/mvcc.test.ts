import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyRequest, createPutRequest } from '../../../../../src/sim/control-plane/etcd/kv/apply';
import { EMPTY_STORE } from '../../../../../src/sim/control-plane/etcd/server/database';
import { getChangesSince } from '../../../../../src/sim/kube/etcd-api/compact';
import {
  getKeysAt,
  getPrefixEnd,
  toPrefixInterval,
} from '../../../../../src/sim/kube/etcd-api/keys';
import type { KvRequest, KvStore } from '../../../../../src/sim/kube/etcd-api/requests';

const LIMITS = { quota: 2 ** 31, minLeaseTtl: 2 };
const EVERYTHING = toPrefixInterval('');

const key = fc.constantFrom('a', 'a/b', 'a/c', 'b', 'b/x', 'c');
const request: fc.Arbitrary<KvRequest> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(key, fc.string({ maxLength: 3 })).map(([k, v]) => createPutRequest(k, v)),
  },
  key.map((item): KvRequest => ({ op: 'delete', key: item, end: '', prevKv: false })),
  key.map(
    (item): KvRequest => ({ op: 'delete', key: item, end: getPrefixEnd(item), prevKv: true }),
  ),
);

/** Applies the requests to the store and to a plain model that keeps the state at each revision. */
function replay(requests: readonly KvRequest[]) {
  const states = new Map<number, Record<string, string>>([[1, {}]]);
  let store: KvStore = EMPTY_STORE;
  for (const item of requests) {
    store = applyRequest(store, item, LIMITS).store;
    const now = { ...states.get(Math.max(...states.keys())) };
    if (item.op === 'put') now[item.key] = item.value;
    else if (item.op === 'delete')
      for (const name of Object.keys(now))
        if (item.end === '' ? name === item.key : name >= item.key && name < item.end)
          delete now[name];
    states.set(store.revision, now);
  }
  return { store, states };
}

function stateAt(store: KvStore, revision: number): Record<string, string> {
  return Object.fromEntries(getKeysAt(store, EVERYTHING, revision).map((kv) => [kv.key, kv.value]));
}

describe('the multi-version store', () => {
  it('returns the historical state at every revision', () => {
    fc.assert(
      fc.property(fc.array(request, { maxLength: 40 }), (requests) => {
        const { store, states } = replay(requests);
        for (const [revision, state] of states) expect(stateAt(store, revision)).toEqual(state);
      }),
    );
  });

  it('keeps every revision at or after the compaction point', () => {
    fc.assert(
      fc.property(
        fc.array(request, { minLength: 1, maxLength: 40 }),
        fc.nat(),
        (requests, pick) => {
          const { store, states } = replay(requests);
          const rev = 1 + (pick % store.revision);
          const { store: after, error } = applyRequest(store, { op: 'compact', rev }, LIMITS);
          expect(error).toBeNull();
          expect(after.bytes.used).toBeLessThanOrEqual(store.bytes.used);
          for (const [revision, state] of states)
            if (revision >= rev) expect(stateAt(after, revision)).toEqual(state);
          expect(getChangesSince(after, rev + 1)).toEqual(getChangesSince(store, rev + 1));
        },
      ),
    );
  });

  it('lists each change once, in revision order', () => {
    fc.assert(
      fc.property(fc.array(request, { maxLength: 40 }), fc.nat(), (requests, pick) => {
        const { store } = replay(requests);
        const from = 1 + (pick % store.revision);
        const changes = getChangesSince(store, from);
        expect(changes).toEqual([...store.changes].filter(({ kv }) => kv.mod >= from));
        expect(changes.map(({ kv }) => kv.mod)).toEqual(
          changes.map(({ kv }) => kv.mod).sort((a, b) => a - b),
        );
      }),
    );
  });
});

it.each([
  ['a', 'b'],
  ['/a/가', '/a/각'],
  ['a\udcff', 'b'],
  ['\udcff', '\0'],
])('the prefix %j ends at %j', (prefix, end) => expect(getPrefixEnd(prefix)).toBe(end));
