import { expect, test } from 'vitest';
import { area } from '../../../src/viz/geometry';
import {
  measureMarks,
  measureTracks,
  placeRow,
  placeStack,
  splitRow,
  splitStack,
  stackNear,
} from '../../../src/viz/stack';

const BOUNDS = area(10, 20, 100, 60);
const box = (width, height) => ({
  key: '',
  className: '',
  layer: '',
  ...area(-7, 300, width, height),
});

test.each([
  [
    'a control keeps its room, and the rest takes what is left',
    [{}, 30],
    { gap: 10 },
    '10+60 80+30',
  ],
  ['tracks share what is left above their minimums', [{ min: 20 }, { grow: 3 }], {}, '10+40 50+60'],
  [
    'a full track leaves its share to the others',
    [{}, { min: 4, max: 10 }, {}],
    {},
    '10+45 55+10 65+45',
  ],
  ['an absent track takes no gap', [20, 0, {}], { gap: 10 }, '10+20 40+0 40+70'],
  ['room that no track takes is divided', [{ max: 40 }], { justify: 'center' }, '40+40'],
  [
    'tracks overflow at the end, and never overlap',
    [80, { min: 40 }],
    { justify: 'end' },
    '10+80 90+40',
  ],
])('%s', (_, tracks, spacing, cells) => {
  expect(
    splitRow(BOUNDS, tracks, spacing)
      .map(({ x, width }) => `${x}+${width}`)
      .join(' '),
  ).toBe(cells);
});

test('a stack is divided from the top', () => {
  expect(splitStack(BOUNDS, [15, {}], { gap: 5 })).toEqual([
    area(10, 20, 100, 15),
    area(10, 40, 100, 40),
  ]);
});

test('tracks need their minimums and the gaps between them', () => {
  expect([measureTracks([10, 0, { min: 5 }, {}], 2), measureTracks([], 2)]).toEqual([19, 0]);
});

test('a stack inside a row moves as one', () => {
  const stack = placeStack(BOUNDS, [box(20, 10), box(10, 10)], { gap: 4, align: 'end' });
  const row = placeRow(BOUNDS, [box(30, 40), [], stack], { gap: 5 });
  expect(row.map(({ x, y }) => `${x},${y}`)).toEqual(['10,30', '45,38', '55,52']);
  expect(measureMarks(row)).toEqual(area(10, 30, 55, 40));
});

test.each([
  [
    [20, 70],
    [10, 60],
  ],
  [
    [50, 50],
    [15, 40],
  ],
  [
    [0, 0],
    [0, 25],
  ],
  [
    [100, 100],
    [55, 80],
  ],
])('areas that want the centers %j begin at %j', (centers, tops) => {
  const bounds = { x: 0, y: 0, width: 10, height: 100 };
  expect(stackNear(bounds, centers, 20, 5).map(({ y }) => y)).toEqual(tops);
});
