import { expect, test } from 'vitest';
import { layoutLessonAreas } from '../../../../src/features/lesson/lessonLayout';
import { layoutOptions } from '../../../../src/features/lesson/optionsLayout';
import { placeMarker } from '../../../../src/features/lesson/QuestionMarker';

const desktop = { width: 1_440, height: 660 };
const { aside } = layoutLessonAreas(desktop, 'beside');
const around = {
  stage: desktop,
  aside,
  obstacles: [],
  entityRects: [],
  heights: [64, 64, 64],
  gap: 16,
  isPhone: false,
};
const writer = { x: 712, y: 116, width: 112, height: 56 };

test('answer options are placed at the specified positions', () => {
  expect(layoutLessonAreas(desktop, 'beside').bounds).toMatchObject({ x: 120, width: 704 });
  const { left, top, connectorPaths } = layoutOptions({
    ...around,
    target: writer,
    isEntity: true,
  });
  expect({ left, top }).toEqual({ left: 936, top: 112 });
  expect(connectorPaths).toHaveLength(3);
  expect(connectorPaths[0]).toBe('M824 144C880 144 880 144 936 144');
  const projector = layoutLessonAreas({ width: 1_024, height: 520 }, 'beside');
  expect(projector.aside).toMatchObject({ x: 544, width: 456 });
  expect(layoutLessonAreas({ width: 390, height: 556 }, 'beside').aside).toMatchObject({
    x: 16,
    y: 344,
  });
});

test('answer options do not cover other content', () => {
  const votes = { x: 812, y: 200, width: 264, height: 116 };
  const under = layoutOptions({ ...around, target: votes, isEntity: false });
  expect(under).toMatchObject({ left: 812, top: 340, connectorPaths: [] });
  const { top } = layoutOptions({ ...around, target: writer, isEntity: true, obstacles: [votes] });
  const isClear = top >= votes.y + votes.height || top + 3 * 64 + 2 * 16 <= votes.y;
  expect(isClear).toBe(true);
});

test('on a phone the marker is placed next to its target, where it covers nothing', () => {
  const room = { width: 390, height: 344 };
  const thing = { x: 278, y: 36, width: 96, height: 40 };
  expect(placeMarker(thing, room, [])).toMatchObject({
    x: 302,
    y: 90,
    connectorPath: 'M326 76L326 90',
  });
  const words = { x: 300, y: 85, width: 60, height: 16 };
  // There is no space above the target, and the figure ends to its right.
  expect(placeMarker(thing, room, [words])).toMatchObject({ x: 216, y: 40 });
  const member = { x: 200, y: 30, width: 52, height: 52 };
  // There is space a little further away.
  expect(placeMarker(thing, room, [words, member])).toMatchObject({ y: 108 });
  expect(placeMarker(thing, room, [{ ...words, height: 60 }, member])).toBeNull();
});

test('answer options stay inside the figure', () => {
  const low = { ...writer, y: 620, height: 40 };
  const { top } = layoutOptions({ ...around, target: low, isEntity: true });
  expect(top + 224).toBeLessThanOrEqual(660 - 16);
});
