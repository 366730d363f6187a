import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  addKey,
  addKeyAt,
  addRateLimited,
  createWorkQueue,
  markKeyDone,
  promoteDueKeys,
  reserveToken,
  takeKey,
  type WorkQueue,
} from '../../../../../src/sim/kube/client/workqueue';

const SECOND = 1_000_000;

it('adds a delayed key at its time, using the earlier of two times', () => {
  const both = addKeyAt(
    addKeyAt(addKeyAt(createWorkQueue(), 'a', 3 * SECOND), 'b', SECOND),
    'a',
    2 * SECOND,
  );
  expect(both.delayed).toEqual([
    { key: 'b', at: SECOND },
    { key: 'a', at: 2 * SECOND },
  ]);
  expect(addKeyAt(both, 'b', 5 * SECOND)).toBe(both);
  expect(promoteDueKeys(both, SECOND).waiting).toEqual(['b']);
  expect(promoteDueKeys(both, 2 * SECOND)).toMatchObject({ waiting: ['b', 'a'], delayed: [] });
});

it('retries a burst of 100 failures without extra delay, then ten a second', () => {
  let queue = createWorkQueue();
  for (let i = 0; i < 120; i += 1) queue = addRateLimited(queue, `key-${i}`, 0);
  const times = queue.delayed.map(({ at }) => at);
  expect(times.filter((at) => at === 5_000)).toHaveLength(100);
  expect(times.slice(100)).toEqual(Array.from({ length: 20 }, (_, i) => (i + 1) * 100_000));
});

it('refills a token bucket, but never above its burst size', () => {
  const rate = { burst: 2, every: SECOND };
  let bucket = 0;
  const waits = [0, 0, 0, 10 * SECOND, 10 * SECOND, 10 * SECOND].map((now) => {
    const [wait, next] = reserveToken(bucket, rate, now);
    bucket = next;
    return wait;
  });
  expect(waits).toEqual([0, 0, SECOND, 0, 0, SECOND]);
});

it('never gives a key to two workers, and loses no key', () => {
  const op = fc.tuple(fc.constantFrom('add', 'take', 'done'), fc.constantFrom('a', 'b', 'c'));
  const property = fc.property(fc.array(op, { maxLength: 60 }), (ops) => {
    let queue: WorkQueue = createWorkQueue();
    // Keys that were added and not taken since. They must still be queued at the end.
    const owed = new Set<string>();
    const busy = new Set<string>();
    for (const [what, key] of ops) {
      if (what === 'add') {
        queue = addKey(queue, key);
        owed.add(key);
      } else if (what === 'done' && busy.delete(key)) queue = markKeyDone(queue, key);
      else if (what === 'take') {
        const taken = takeKey(queue);
        if (taken === null) continue;
        queue = taken[0];
        expect(busy.has(taken[1])).toBe(false);
        busy.add(taken[1]);
        owed.delete(taken[1]);
      }
    }
    for (const key of busy) queue = markKeyDone(queue, key);
    expect([...queue.waiting].sort()).toEqual([...owed].sort());
  });
  fc.assert(property);
});
