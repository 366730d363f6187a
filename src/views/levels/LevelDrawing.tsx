/** Draws a level's marks as large as its box allows, and moves them from one layout to the next. */

import './levelDrawing.css';
import { useMemo, useState } from 'react';
import { useSize } from '../../hooks/useSize';
import type { Size } from '../../scenario/panel';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { highlightMarks } from '../../viz/marks';
import { type Board, type LevelCanvas, toOption } from './roleView';
import { useDraggedMark } from './useDraggedMark';
import { useMarkMotion } from './useMarkMotion';

const MIN_WIDE_PIXELS = 600;
const MIN_CANVAS = { narrow: { width: 330, height: 320 }, wide: { width: 640, height: 400 } };
/** In a taller box, the drawing keeps its shape and leaves the rest empty. */
const MAX_HEIGHT_FACTOR = 1.35;
const MAX_SCALE = 2.2;
/** Keeps outlines inside the drawing. */
const MARGIN_PIXELS = 3;

interface Props {
  readonly caption: string;
  /** Another function draws again. */
  readonly layout: (canvas: LevelCanvas) => Board;
  readonly onMove?: (option: string) => void;
}

export function LevelDrawing(props: Props) {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div ref={ref} className="level-drawing">
      {size !== null && size.width > 0 && size.height > 0 && (
        <SizedDrawing {...props} size={size} />
      )}
    </div>
  );
}

function SizedDrawing({ caption, layout, onMove, size }: Props & { readonly size: Size }) {
  const { canvas, scale } = useMemo(() => fitCanvas(size), [size]);
  const board = useMemo(() => layout(canvas), [layout, canvas]);
  const drag = useDraggedMark(board, scale, onMove);
  const moving = useMarkMotion(drag.marks, canvas, drag.isDragging);
  const [selected, setSelected] = useState<string | null>(null);
  const explanation = board.marks.find(({ target }) => target?.entity === selected)?.target?.label;

  function onSelect(entity: string | null): void {
    const option = toOption(entity);
    setSelected(option === null && entity !== selected ? entity : null);
    if (option !== null) onMove?.(option);
  }

  return (
    <div data-dragging={drag.isDragging || undefined} {...drag.handlers}>
      <Drawing
        className="sheets-drawing"
        caption={caption}
        marks={{ ...canvas, marks: highlightMarks(moving, drag.targetEntity ?? selected) }}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
      />
      <p className="level-explanation" aria-live="polite">
        {explanation}
      </p>
    </div>
  );
}

function fitCanvas(size: Size): { readonly canvas: LevelCanvas; readonly scale: number } {
  const isNarrow = size.width < MIN_WIDE_PIXELS;
  const min = MIN_CANVAS[isNarrow ? 'narrow' : 'wide'];
  const [width, height] = [size.width - 2 * MARGIN_PIXELS, size.height - 2 * MARGIN_PIXELS];
  const scale = Math.max(0.1, Math.min(MAX_SCALE, width / min.width, height / min.height));
  const canvas = {
    isNarrow,
    width: Math.max(min.width, Math.floor(width / scale)),
    height: Math.max(
      min.height,
      Math.floor(Math.min(height / scale, MAX_HEIGHT_FACTOR * min.height)),
    ),
  };
  return { canvas, scale };
}
