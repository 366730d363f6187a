import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSameJsonText } from '../../../../../src/sim/base/kernel/json';
import { OrderedMap } from '../../../../../src/sim/base/kernel/orderedMap';

const key = fc.constantFrom('a', 'b', 'c', 'd');

test('an OrderedMap behaves like a Map, and leaves its earlier versions unchanged', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(key, fc.option(fc.integer()))), (changes) => {
      const model = new Map<string, number>();
      let map = OrderedMap.of<number>();
      const versions = changes.map(([name, value]) => {
        map = value === null ? map.without(name) : map.with(name, value);
        if (value === null) model.delete(name);
        else model.set(name, value);
        expect(map.get(name)).toBe(model.get(name));
        return [map, [...model]] as const;
      });
      for (const [version, entries] of versions) expect([...version]).toEqual(entries);
    }),
  );
});

test('isSameJsonText agrees with JSON.stringify', () => {
  const leaf = fc.constantFrom(1, null);
  const object = fc.dictionary(
    key,
    fc.oneof(leaf, fc.constant(undefined), fc.array(leaf, { maxLength: 1 })),
    {
      maxKeys: 2,
    },
  );
  fc.assert(
    fc.property(object, object, (a, b) => {
      expect(isSameJsonText(a, b)).toBe(JSON.stringify(a) === JSON.stringify(b));
    }),
    { numRuns: 2_000 },
  );
});
