import { expect, test } from 'vitest';
import { decodeGraph, encodeGraph } from '../../../src/player/stored-start/objectGraph';

class Point {
  constructor(readonly x: number) {}
}
const ORIGIN = { describe: () => 'origin' };
const vocabulary = { classes: { Point: Point.prototype }, constants: { ORIGIN } };

function roundTrip<T>(value: T): T {
  return decodeGraph(JSON.parse(JSON.stringify(encodeGraph(value, vocabulary))), vocabulary) as T;
}

test('values that JSON would change come back exactly', () => {
  const value = {
    numbers: [0, -0, 1.5, -1, -1, Number.POSITIVE_INFINITY, Number.NaN],
    texts: ['', 'a', 'a', '\ud800', 'ORIGIN'],
    missing: undefined,
    others: [undefined, null, false],
    map: new Map<unknown, unknown>([
      [[1], [2, 3]],
      ['a', new Set([4])],
    ]),
    point: new Point(1),
    awkwardKey: JSON.parse('{"z":1,"__proto__":2,"a":3}'),
  };
  const restored = roundTrip(value);
  expect(restored).toStrictEqual(value);
  expect(Object.entries(restored.awkwardKey)).toEqual(Object.entries(value.awkwardKey));
});

test('a shared object stays one object, equal objects stay two, and a constant stays itself', () => {
  const shared = { a: 1 };
  const [origin, first, second, equal, originAgain] = roundTrip([
    ORIGIN,
    shared,
    shared,
    { a: 1 },
    ORIGIN,
  ]);
  expect(first).toBe(second);
  expect(first).not.toBe(equal);
  expect(origin).toBe(ORIGIN);
  expect(originAgain).toBe(ORIGIN);
});

const cycle: unknown[] = [];
cycle.push(cycle);

test.each([
  ['a function', () => 1],
  ['a symbol', Symbol('a')],
  ['a bigint', 1n],
  ['an instance of Date', new Date(0)],
  ['an instance of Subclass', new (class Subclass extends Point {})(1)],
  ['a cycle', cycle],
  [
    'a getter, a hidden field or a gap',
    Object.defineProperty({}, 'a', { get: () => 1, enumerable: true }),
  ],
  ['a getter, a hidden field or a gap', Object.defineProperty({}, 'a', { value: 1 })],
  ['a getter, a hidden field or a gap', { [Symbol('a')]: 1 }],
  ['a getter, a hidden field or a gap', new Array(2)],
])('storing %s fails and names its place', (problem, value) => {
  expect(() => encodeGraph({ state: [{ field: value }] }, vocabulary)).toThrow(
    `cannot store ${problem} at state.0.field`,
  );
});

test('a graph with a class or a constant that the reader lacks is rejected', () => {
  const empty = { classes: {}, constants: {} };
  expect(() => decodeGraph(encodeGraph(new Point(1), vocabulary), empty)).toThrow('no Point');
  expect(() => decodeGraph(encodeGraph(ORIGIN, vocabulary), empty)).toThrow('no ORIGIN');
});
