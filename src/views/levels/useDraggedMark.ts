/**
 * Drag and drop, such as of a pod onto a node, in the drawing of a level. A mark is a drawn shape.
 */

import { type PointerEvent, useMemo, useState } from 'react';
import { getPointerPosition } from '../../hooks/useSize';
import { area, containsArea, type Point } from '../../viz/geometry';
import type { Mark } from '../../viz/marks';
import { findMove } from './moveHandles';
import type { Board } from './roleView';

/** A pointer movement shorter than this, in unscaled pixels, is treated as a click. */
const MIN_DRAG_DISTANCE = 4;

interface Drag {
  readonly from: Point;
  readonly to: Point;
}

interface DraggedMark {
  readonly marks: readonly Mark[];
  readonly isDragging: boolean;
  /** The move that letting go would make. */
  readonly dropMove: string | null;
  readonly handlers: Readonly<
    Record<
      `onPointer${'Down' | 'Move' | 'Up' | 'Cancel'}`,
      (event: PointerEvent<HTMLElement>) => void
    >
  >;
}

/**
 * Lets the user drag the mark `draggedKey`, by mouse or touch. Dropping it on a mark that
 * represents one of the student's options calls `onMove` with that option.
 */
export function useDraggedMark(
  { marks, draggedKey, draggedHeight = 0 }: Board,
  scale: number,
  onMove: ((option: string) => void) | undefined,
): DraggedMark {
  const [drag, setDrag] = useState<Drag | null>(null);
  const isDragging = drag !== null && getDistance(drag) >= MIN_DRAG_DISTANCE;
  const draggable = marks.find(({ key }) => key === draggedKey);
  const shownMarks = useMemo(() => {
    if (draggable === undefined) return marks;
    const dx = isDragging ? drag.to.x - drag.from.x : 0;
    const dy = isDragging ? drag.to.y - drag.from.y : 0;
    const className = `${draggable.className} level-loose`;
    const height = Math.max(draggable.height, isDragging ? draggedHeight : 0);
    const moved = { ...draggable, className, height, x: draggable.x + dx, y: draggable.y + dy };
    // The draggable mark is drawn last, so that it stays on top of the other marks.
    return [...marks.filter((mark) => mark !== draggable), moved];
  }, [marks, draggable, draggedHeight, drag, isDragging]);
  const dropMark = isDragging
    ? marks.findLast((mark) => mark !== draggable && findMove(mark) && isOver(mark, drag.to))
    : undefined;

  function toCanvasPoint(event: PointerEvent<HTMLElement>): Point {
    const svg = event.currentTarget.querySelector('svg') ?? event.currentTarget;
    const { x, y } = getPointerPosition(svg, event);
    return { x: x / scale, y: y / scale };
  }

  return {
    marks: shownMarks,
    isDragging,
    dropMove: findMove(dropMark),
    handlers: {
      onPointerDown(event) {
        const at = toCanvasPoint(event);
        if (draggable !== undefined && event.isPrimary && isOver(draggable, at))
          setDrag({ from: at, to: at });
      },
      onPointerMove(event) {
        if (drag === null) return;
        // Capture the pointer only once a drag has begun, or a plain click would not reach the
        // mark.
        if (isDragging) event.currentTarget.setPointerCapture(event.pointerId);
        setDrag({ ...drag, to: toCanvasPoint(event) });
      },
      onPointerUp() {
        const option = findMove(dropMark);
        setDrag(null);
        if (option !== null) onMove?.(option);
      },
      onPointerCancel: () => setDrag(null),
    },
  };
}

function getDistance({ from, to }: Drag): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

function isOver(mark: Mark, { x, y }: Point): boolean {
  return containsArea(mark, area(x, y, 0, 0));
}
