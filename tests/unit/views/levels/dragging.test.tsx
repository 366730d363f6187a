// @vitest-environment happy-dom

import { act, type PointerEvent } from 'react';
import { expect, test, vi } from 'vitest';
import { type Board, toMoveId } from '../../../../src/views/levels/roleView';
import { useDraggedMark } from '../../../../src/views/levels/useDraggedMark';
import { renderHook } from '../../../support/renderAlone';

const SQUARE = { className: '', layer: '', y: 0, width: 20, height: 20 };
const BOARD: Board = {
  draggedKey: 'pod',
  marks: [
    { ...SQUARE, key: 'pod', x: 0 },
    { ...SQUARE, key: 'node', x: 100, target: { entity: toMoveId('node-a'), label: '' } },
  ],
};

/** The drawing is scaled by 2. */
function drag(fromX: number, toX: number) {
  const onMove = vi.fn();
  const { read } = renderHook(() => useDraggedMark(BOARD, 2, onMove), null);
  const currentTarget = Object.assign(document.createElement('div'), { setPointerCapture() {} });
  const createEvent = (clientX: number) =>
    ({
      currentTarget,
      clientX,
      clientY: 10,
      isPrimary: true,
    }) as unknown as PointerEvent<HTMLElement>;
  act(() => read().handlers.onPointerDown(createEvent(fromX)));
  act(() => read().handlers.onPointerMove(createEvent(toX)));
  const podX = read().marks.find(({ key }) => key === 'pod')?.x;
  act(() => read().handlers.onPointerUp(createEvent(toX)));
  return { podX, moves: onMove.mock.calls.flat() };
}

test('a pod follows the pointer, and dropping it on a node makes that move', () => {
  expect(drag(10, 210)).toEqual({ podX: 100, moves: ['node-a'] });
  expect(drag(10, 110)).toEqual({ podX: 50, moves: [] });
});

test('a click, or a drag that starts beside the pod, moves nothing', () => {
  expect(drag(10, 12)).toEqual({ podX: 0, moves: [] });
  expect(drag(100, 210)).toEqual({ podX: 0, moves: [] });
});
