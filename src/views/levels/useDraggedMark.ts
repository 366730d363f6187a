/** Drag and drop in a level's drawing, such as of a pod onto a node. A mark is a drawn shape. */

import { type PointerEvent, useMemo, useState } from 'react';
import { getPointerPosition } from '../../hooks/useSize';
import { area, containsArea, type Point } from '../../viz/geometry';
import type { Mark } from '../../viz/marks';
import { type Board, toOption } from './roleView';

/** A pointer that moves less than this, in unscaled pixels, is a click. */
const MIN_DRAG_DISTANCE = 4;

interface Drag {
  readonly from: Point;
  readonly to: Point;
}

interface DraggedMark {
  readonly marks: readonly Mark[];
  readonly isDragging: boolean;
  /** The entity of the move that a drop would make. */
  readonly targetEntity: string | null;
  readonly handlers: Readonly<
    Record<
      `onPointer${'Down' | 'Move' | 'Up' | 'Cancel'}`,
      (event: PointerEvent<HTMLElement>) => void
    >
  >;
}

/** Lets a mouse or a finger drag the board's draggable mark onto a mark that makes a move. */
export function useDraggedMark(
  { marks, draggedKey }: Board,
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
    const moved = { ...draggable, className, x: draggable.x + dx, y: draggable.y + dy };
    // It comes last, so that it passes over the other marks.
    return [...marks.filter((mark) => mark !== draggable), moved];
  }, [marks, draggable, drag, isDragging]);
  const dropMark = isDragging
    ? marks.find((mark) => toOption(mark.target?.entity) !== null && isOver(mark, drag.to))
    : undefined;
  const targetEntity = dropMark?.target?.entity ?? null;

  function toCanvasPoint(event: PointerEvent<HTMLElement>): Point {
    const svg = event.currentTarget.querySelector('svg') ?? event.currentTarget;
    const { x, y } = getPointerPosition(svg, event);
    return { x: x / scale, y: y / scale };
  }

  return {
    marks: shownMarks,
    isDragging,
    targetEntity,
    handlers: {
      onPointerDown(event) {
        const at = toCanvasPoint(event);
        if (draggable !== undefined && event.isPrimary && isOver(draggable, at))
          setDrag({ from: at, to: at });
      },
      onPointerMove(event) {
        if (drag === null) return;
        // Capturing any earlier would take a plain click away from the mark.
        if (isDragging) event.currentTarget.setPointerCapture(event.pointerId);
        setDrag({ ...drag, to: toCanvasPoint(event) });
      },
      onPointerUp() {
        const option = toOption(targetEntity);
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
