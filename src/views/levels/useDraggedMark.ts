import { type PointerEvent, useMemo, useState } from 'react';
import { getPointerPosition } from '../../hooks/useSize';
import { area, containsArea, type Point } from '../../viz/geometry';
import type { Mark } from '../../viz/marks';
import { type Board, toOption } from './roleView';

/** A pointer that moves less than this, in the kit's units, is a click. */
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

/** Lets a mouse or a finger carry the board's one loose mark to a mark that makes a move. */
export function useDraggedMark(
  { marks, draggedKey }: Board,
  scale: number,
  onMove: ((option: string) => void) | undefined,
): DraggedMark {
  const [drag, setDrag] = useState<Drag | null>(null);
  const isDragging = drag !== null && getDistance(drag) >= MIN_DRAG_DISTANCE;
  const loose = marks.find(({ key }) => key === draggedKey);
  const shown = useMemo(() => {
    if (loose === undefined) return marks;
    const { from, to } = isDragging ? drag : { from: loose, to: loose };
    const className = `${loose.className} level-loose`;
    const carried = { ...loose, className, x: loose.x + to.x - from.x, y: loose.y + to.y - from.y };
    return [...marks.filter((mark) => mark !== loose), carried];
  }, [marks, loose, drag, isDragging]);
  const target = isDragging
    ? marks.find((mark) => toOption(mark.target?.entity) !== null && isOver(mark, drag.to))
    : undefined;
  const targetEntity = target?.target?.entity ?? null;

  function locate(event: PointerEvent<HTMLElement>): Point {
    const svg = event.currentTarget.querySelector('svg') ?? event.currentTarget;
    const { x, y } = getPointerPosition(svg, event);
    return { x: x / scale, y: y / scale };
  }

  return {
    marks: shown,
    isDragging,
    targetEntity,
    handlers: {
      onPointerDown(event) {
        const at = locate(event);
        if (loose !== undefined && event.isPrimary && isOver(loose, at))
          setDrag({ from: at, to: at });
      },
      onPointerMove(event) {
        if (drag === null) return;
        // Capturing any earlier would take a plain click away from the mark.
        if (isDragging) event.currentTarget.setPointerCapture(event.pointerId);
        setDrag({ ...drag, to: locate(event) });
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
