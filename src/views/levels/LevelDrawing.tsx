/**
 * The drawing of a level, a game in which the student makes a component's decisions (roleView.ts).
 * It is as large as its box allows, and its shapes (marks) are animated from one layout to the
 * next.
 */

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
/** The canvas grows to at most this multiple of its minimum height. Any space below stays empty. */
const MAX_HEIGHT_FACTOR = 1.35;
const MIN_SCALE = 0.1;
const MAX_SCALE = 2.2;
/** A margin around the canvas, so that the outlines of shapes at its edge are not clipped. */
const MARGIN_PIXELS = 3;

interface Props {
  readonly caption: string;
  /**
   * Lays out the marks. Memoize this function: it is called again whenever its identity changes.
   */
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
  const animatedMarks = useMarkMotion(drag.marks, canvas, drag.isDragging);
  const [selected, setSelected] = useState<string | null>(null);
  const explanation = board.marks.find(({ target }) => target?.entity === selected)?.target?.label;

  /**
   * Handles a click on a mark. If the mark represents one of the student's options, that option is
   * chosen. For any other mark, its explanation is shown or hidden.
   */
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
        marks={{ ...canvas, marks: highlightMarks(animatedMarks, drag.targetEntity ?? selected) }}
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

/** Returns the canvas size, in unscaled pixels, and the scale that fits it into `size`. */
function fitCanvas(size: Size): { readonly canvas: LevelCanvas; readonly scale: number } {
  const isNarrow = size.width < MIN_WIDE_PIXELS;
  const minCanvas = MIN_CANVAS[isNarrow ? 'narrow' : 'wide'];
  const width = size.width - 2 * MARGIN_PIXELS;
  const height = size.height - 2 * MARGIN_PIXELS;
  const scale = Math.max(
    MIN_SCALE,
    Math.min(MAX_SCALE, width / minCanvas.width, height / minCanvas.height),
  );
  const canvas = {
    isNarrow,
    width: Math.max(minCanvas.width, Math.floor(width / scale)),
    height: Math.max(
      minCanvas.height,
      Math.floor(Math.min(height / scale, MAX_HEIGHT_FACTOR * minCanvas.height)),
    ),
  };
  return { canvas, scale };
}
