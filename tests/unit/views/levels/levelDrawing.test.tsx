// @vitest-environment happy-dom

import { act } from 'react';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createOrreryStore } from '../../../../src/store/store';
import { LevelDrawing } from '../../../../src/views/levels/LevelDrawing';
import { type LevelCanvas, toMoveId } from '../../../../src/views/levels/roleView';
import { useMarkMotion } from '../../../../src/views/levels/useMarkMotion';
import { area } from '../../../../src/viz/geometry';
import { interpolateMarks } from '../../../../src/viz/interpolateMarks';
import { createBoxMark } from '../../../../src/viz/kit/box';
import { stubElementSize } from '../../../support/elementSize';
import { renderAlone, renderHook } from '../../../support/renderAlone';

const createMark = (id: string, x = 0) =>
  createBoxMark({ id, label: `${id} at ${x}`, variant: 'plain' }, area(x, 0, 20, 20));

function draw(width: number, height: number) {
  stubElementSize(width, height);
  const marks = [createMark('pod'), createMark(toMoveId('node-a'))];
  const layout = vi.fn((_canvas: LevelCanvas) => ({ marks }));
  const onMove = vi.fn();
  return { layout, onMove, ...renderAlone(<LevelDrawing caption="" {...{ layout, onMove }} />) };
}

// The boxes include a margin of 6 pixels on each side.
test.each([
  ['twice the wide canvas', 1212, 612, { width: 600, height: 300, isNarrow: false }, 2],
  ['wide and low', 1286, 312, { width: 860, height: 300, isNarrow: false }, 1],
  ['very tall', 612, 2006, { width: 600, height: 400, isNarrow: false }, 1],
  ['a phone', 342, 332, { width: 330, height: 320, isNarrow: true }, 1],
  ['huge', 2207, 2207, { width: 860, height: 400, isNarrow: false }, 2.2],
])('a box that is %s (%i by %i) has the canvas %j', (_, width, height, canvas, scale) => {
  const { layout, container } = draw(width, height);
  expect(layout).toHaveBeenLastCalledWith(canvas);
  const drawnWidth = Number(container.querySelector('svg')?.getAttribute('width'));
  expect(drawnWidth).toBeCloseTo(scale * canvas.width);
});

test('a box without a height is not drawn', () => {
  expect(draw(800, 0).layout).not.toHaveBeenCalled();
});

test("a click on an option makes its move, and on another mark toggles that mark's label", () => {
  const { container, listTexts, onMove } = draw(800, 500);
  function explainAfterClick(entity: string) {
    const mark = container.querySelector(`[data-entity="${entity}"]`);
    act(() => void mark?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
    return listTexts('.level-explanation')[0];
  }
  expect(['pod', 'pod', 'pod'].map(explainAfterClick)).toEqual(['pod at 0', '', 'pod at 0']);
  expect(onMove).not.toHaveBeenCalled();
  expect(explainAfterClick(toMoveId('node-a'))).toBe('');
  expect(onMove).toHaveBeenCalledExactlyOnceWith('node-a');
});

test('a new mark travels from its origin', () => {
  const message = { ...createMark('message', 100), origin: { x: 10, y: 10 } };
  expect(interpolateMarks([], [message], 0.5)).toMatchObject([{ x: 50, y: 0 }]);
});

describe('a mark that gets a new place', () => {
  function moveMark({ reducedMotion = false, isImmediate = false, isResized = false }) {
    vi.useFakeTimers({ toFake: ['performance', 'requestAnimationFrame', 'cancelAnimationFrame'] });
    onTestFinished(() => void vi.useRealTimers());
    const before = { marks: [createMark('pod', 0)], canvas: {} };
    const { read, update } = renderHook(
      ({ marks, canvas }) => useMarkMotion(marks, canvas, isImmediate),
      before,
      { store: createOrreryStore({ reducedMotion }) },
    );
    update({ marks: [createMark('pod', 100)], canvas: isResized ? {} : before.canvas });
    return () => read()[0];
  }

  test('has its new label at once, and travels there in a third of a second', () => {
    const readMark = moveMark({});
    expect(readMark()?.target?.label).toBe('pod at 100');
    expect(readMark()?.x).toBeGreaterThan(0);
    act(() => void vi.advanceTimersByTime(150));
    expect(readMark()?.x).toBeGreaterThan(30);
    expect(readMark()?.x).toBeLessThan(90);
    act(() => void vi.advanceTimersByTime(180));
    expect(readMark()?.x).toBe(100);
    expect(vi.getTimerCount()).toBe(0);
  });

  test.each([{ reducedMotion: true }, { isImmediate: true }, { isResized: true }])(
    'jumps there with %j',
    (options) => expect(moveMark(options)()?.x).toBe(100),
  );
});
