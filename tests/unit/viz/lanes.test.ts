import { expect, test } from 'vitest';
import { area } from '../../../src/viz/geometry';
import {
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  layoutDuration,
  placeSpan,
  TIME_UNITS,
} from '../../../src/viz/kit/lanes';

const SCALE = createTimeScale({ from: 10, to: 110, second: 1 }, 50, 250);
const LANE = area(0, 5, 250, 20);

test('a span is as wide as its time is long, and ends where the scale does', () => {
  expect(placeSpan(SCALE, LANE, 20, 45)).toEqual(area(70, 5, 50, 20));
  expect(placeSpan(SCALE, LANE, 0, 500)).toEqual(area(50, 5, 200, 20));
  expect(placeSpan(SCALE, LANE, 20, 20, 4).width).toBe(4);
});

test.each([
  [120, ['grace period: 50 s']],
  [40, ['50 s']],
  [10, []],
])('a span of %i px says %j', (width, words) => {
  const span = { id: 'grace', variant: 'solid', wordings: ['grace period: 50 s', '50 s'] } as const;
  const { texts = [] } = createSpanMark(span, { ...LANE, width });
  expect(texts.map(({ text }) => text)).toEqual(words);
});

test.each([
  [{ from: 0, to: 1_200_000, second: 1_000_000 }, 0, '0초 0.5초 1초'],
  [{ from: 7, to: 127, second: 1 }, 7, '0초 30초 60초 90초 120초'],
  [{ from: 0, to: 900, second: 1 }, 0, '0분 5분 10분 15분'],
])('the axis of %j has round ticks from %i', (range, origin, ticks) => {
  const item = { id: 'axis', units: TIME_UNITS.ko, origin };
  const { texts = [] } = createTimeAxis(item, createTimeScale(range, 0, 225), 0);
  expect(texts.map(({ text }) => text).join(' ')).toBe(ticks);
});

test('the text of a short duration stays inside the scale', () => {
  const [bracket, label] = layoutDuration(
    { id: 'clock', text: 'silent for 5 s' },
    SCALE,
    [105, 110],
    0,
  );
  expect(bracket.width).toBeCloseTo(10);
  expect(label.x + label.width).toBeCloseTo(250);
});
