import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { AppendList } from '../../../../../src/sim/base/kernel/appendList';
import { FixedKeyMap } from '../../../../../src/sim/base/kernel/fixedKeyMap';
import { Heap } from '../../../../../src/sim/base/kernel/heap';
import { canonicalJson } from '../../../../../src/sim/base/kernel/json';
import { LinkedMap } from '../../../../../src/sim/base/kernel/linkedMap';
import {
  randomFraction,
  randomInteger,
  randomUint32,
} from '../../../../../src/sim/base/kernel/random';
import { SortedMap } from '../../../../../src/sim/base/kernel/sortedMap';
import { Vector } from '../../../../../src/sim/base/kernel/vector';

describe('the event heap', () => {
  test('pops items by time, breaking ties by insertion order', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 20 })), (times) => {
        const items = times.map((at, seq) => ({ at, seq }));
        let heap = Heap.of(items);
        const popped = [];
        for (let first = heap.first; first !== null; first = heap.first) {
          popped.push(first);
          heap = heap.pop();
        }
        expect(popped).toEqual([...items].sort((a, b) => a.at - b.at || a.seq - b.seq));
      }),
    );
  });

  test('does not mutate older versions', () => {
    const before = Heap.of([{ at: 5, seq: 0 }]);
    before.push({ at: 1, seq: 1 });
    before.pop();
    expect(before.toJSON()).toEqual([{ at: 5, seq: 0 }]);
  });
});

describe('the append-only list', () => {
  test('behaves like a copied array, whichever version is appended to', () => {
    const command = fc.oneof(
      fc.record({ kind: fc.constant('append' as const), from: fc.nat(9), value: fc.nat() }),
      fc.record({ kind: fc.constant('truncate' as const), from: fc.nat(9), value: fc.nat(6) }),
      fc.record({ kind: fc.constant('drop' as const), from: fc.nat(9), value: fc.nat(3) }),
    );
    fc.assert(
      fc.property(fc.array(command, { maxLength: 30 }), (commands) => {
        const versions = [{ list: AppendList.of<number>(), model: [] as number[] }];
        for (const { kind, from, value } of commands) {
          const base = versions[from % versions.length];
          if (base === undefined) continue;
          const { list, model } = base;
          if (kind === 'append')
            versions.push({ list: list.append(value), model: [...model, value] });
          else if (kind === 'truncate')
            versions.push({ list: list.truncate(value), model: model.slice(0, value) });
          else versions.push({ list: list.drop(value), model: model.slice(value) });
        }
        for (const { list, model } of versions) expect([...list]).toEqual(model);
      }),
    );
  });
});

describe('the vector', () => {
  test('behaves like a copied array, whichever version is changed', () => {
    const change = fc.record({ from: fc.nat(9), position: fc.nat(30), value: fc.nat() });
    fc.assert(
      fc.property(fc.array(fc.nat(), { maxLength: 30 }), fc.array(change), (start, changes) => {
        const versions = [{ vector: Vector.of(start), model: start }];
        for (const { from, position, value } of changes) {
          const base = versions[from % versions.length];
          if (base === undefined) continue;
          const { vector, model } = base;
          versions.push(
            position < model.length
              ? { vector: vector.with(position, value), model: model.with(position, value) }
              : { vector: vector.append(value), model: [...model, value] },
          );
        }
        for (const { vector, model } of versions) {
          expect([...vector]).toEqual(model);
          expect(vector.length).toBe(model.length);
          expect(model.map((_, i) => vector.at(i))).toEqual(model);
          expect(vector.at(model.length)).toBeUndefined();
        }
      }),
    );
  });
});

describe('the entity table', () => {
  test('keeps names in byte order and does not mutate older versions', () => {
    const names = ['lab/b/n1', 'B', 'a', 'lab/a/n2', 'lab/a/n10'];
    const before = FixedKeyMap.of(names.map((name, i) => [name, i] as const));
    const after = before.with('a', 7);
    expect([...before.keys()]).toEqual([...names].sort());
    expect(names.map((name) => before.get(name))).toEqual([0, 1, 2, 3, 4]);
    expect(after.get('a')).toBe(7);
    expect([...after]).toEqual([...names].sort().map((name) => [name, after.get(name)]));
    expect(after.get('c')).toBeUndefined();
    expect(() => after.with('c', 1)).toThrow('c was there from the start');
  });
});

describe('cells', () => {
  test('behave like a map, whichever version is changed', () => {
    const change = fc.record({
      from: fc.nat(9),
      key: fc.constantFrom('tick', 'disk', 'due', 'sync/1'),
      value: fc.option(fc.nat()),
    });
    fc.assert(
      fc.property(fc.array(change, { maxLength: 30 }), (changes) => {
        const versions = [{ cells: LinkedMap.empty<number>(), model: new Map<string, number>() }];
        for (const { from, key, value } of changes) {
          const base = versions[from % versions.length];
          if (base === undefined) continue;
          const model = new Map(base.model);
          model.delete(key);
          if (value !== null) model.set(key, value);
          const cells = value === null ? base.cells.without(key) : base.cells.with(key, value);
          versions.push({ cells, model });
        }
        for (const { cells, model } of versions) {
          expect([...cells].reverse()).toEqual([...model]);
          expect(cells.toJSON()).toEqual(Object.fromEntries(model));
          for (const [key, value] of model) expect(cells.get(key)).toBe(value);
          expect(cells.get('none')).toBeUndefined();
        }
      }),
    );
  });
});

describe('the sorted map', () => {
  test('keeps keys in byte order and does not mutate older versions', () => {
    fc.assert(
      fc.property(fc.uniqueArray(fc.stringMatching(/^[a-z]{1,4}$/)), (keys) => {
        let map = SortedMap.of<number>();
        const versions = keys.map((key, i) => {
          map = map.with(key, i);
          return { map, size: i + 1 };
        });
        expect([...map.keys()]).toEqual([...keys].sort());
        for (const version of versions) expect(version.map.size).toBe(version.size);
      }),
    );
  });
});

describe('random numbers', () => {
  test('depend on seed, stream and counter only', () => {
    const once = [
      randomUint32(7, 'a', 0),
      randomUint32(7, 'b', 0),
      randomUint32(7, 'a', 1),
      randomUint32(8, 'a', 0),
    ];
    expect(new Set(once).size).toBe(4);
    expect([
      randomUint32(7, 'a', 0),
      randomUint32(7, 'b', 0),
      randomUint32(7, 'a', 1),
      randomUint32(8, 'a', 0),
    ]).toEqual(once);
  });

  test('are pinned, because changing the hash would change every run', () => {
    expect([0, 1, 2].map((n) => randomUint32(42, 'etcd/e1/timeout', n))).toMatchInlineSnapshot(`
      [
        1878037316,
        2756897730,
        2143536263,
      ]
    `);
  });

  test('are uniform enough', () => {
    const buckets = new Array<number>(10).fill(0);
    for (let n = 0; n < 20_000; n += 1) {
      const at = randomInteger(1, 'uniform', n, { min: 0, max: 9 });
      buckets[at] = (buckets[at] ?? 0) + 1;
    }
    for (const count of buckets) expect(Math.abs(count - 2_000)).toBeLessThan(250);
    expect(randomFraction(1, 'uniform', 3)).toBeLessThan(1);
  });
});

test('canonical JSON does not depend on the order of keys', () => {
  expect(canonicalJson({ b: 1, a: [undefined, Number.POSITIVE_INFINITY], c: undefined })).toBe(
    '{"a":[null,"Infinity"],"b":1}',
  );
  expect(canonicalJson({ a: 1, b: 2 })).toBe(canonicalJson({ b: 2, a: 1 }));
});

test('removing the oldest of 2,000 cells leaves the previous version intact', () => {
  let cells = LinkedMap.empty<number>();
  for (let i = 0; i < 2_000; i += 1) cells = cells.with(`${i}`, i);
  expect([...cells.without('0')]).toEqual([...cells].slice(0, -1));
  expect(cells.get('0')).toBe(0);
});

test('a large set of cells keeps insertion order and becomes the empty instance when cleared', () => {
  const model = new Map<string, number>();
  let cells = LinkedMap.empty<number>();
  for (let n = 0; n < 300; n += 1) {
    const key = `k${(n * 7) % 100}`;
    model.delete(key);
    model.set(key, n);
    cells = cells.with(key, n);
    expect([...cells].reverse().join()).toBe([...model].join());
  }
  for (const [key, value] of model) {
    expect(cells.get(key)).toBe(value);
    cells = cells.without(key);
  }
  expect(cells).toBe(LinkedMap.empty());
});

test('knows that a sorted map kept its keys when only values were replaced', () => {
  const map = SortedMap.of(Array.from({ length: 200 }, (_, i) => [`key${i}`, i] as const));
  expect(map.with('key7', -1).with('key150', -1).hasSameKeys(map)).toBe(true);
  expect(map.with('other', 1).hasSameKeys(map)).toBe(false);
  expect(map.without('key7').hasSameKeys(map)).toBe(false);
  expect(map.without('key7').with('key70a', 1).hasSameKeys(map)).toBe(false);
});
