/**
 * The grid shared by the board's tables: one Tab stop, arrow keys between cells, and virtualized
 * rows.
 */

// biome-ignore-all lint/a11y/useSemanticElements: rows that come and go while it is scrolled cannot be those of a table
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps the focus and names its active cell
import './filterResults.css';
import { useVirtualizer } from '@tanstack/react-virtual';
import {
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { getArrowDirection } from '../../../hooks/arrowNavigation';
import { useSize } from '../../../hooks/useSize';

export interface GridCursor {
  readonly row: number;
  readonly column: number;
}

type Attributes = Readonly<Record<`${'data' | 'aria'}-${string}`, string | boolean | undefined>>;
export interface GridCell extends Attributes {
  readonly className: string;
  readonly children?: ReactNode;
}
export interface GridRow extends Attributes {
  readonly cells: readonly GridCell[];
}

interface GridProps {
  readonly label: string;
  readonly className: string;
  readonly head: readonly GridCell[];
  /** A `grid-template-columns` value. */
  readonly columns: string;
  readonly count: number;
  /** The object that the rows are read from. */
  readonly source: object;
  /** The grid has few rows, but they summarize very many nodes. */
  readonly isDense?: boolean;
  readonly getRow: (row: number) => GridRow;
  /** Height of one row, in pixels. `height` is the visible height of the grid. */
  readonly rowHeight: number;
  readonly height: number;
  readonly cursor: GridCursor | null;
  readonly onCursor: (cursor: GridCursor | null) => void;
  /** A row to scroll into view, or -1. */
  readonly scrollToRow?: number;
  readonly onHover?: (row: number | null) => void;
  /** Called on click, Enter or Space. */
  readonly onPress?: (cursor: GridCursor) => void;
}

/** Up to this many rows are all in the DOM, where the browser's search can find them. */
export const MAX_UNVIRTUALIZED_ROWS = 100;

/** With this few nodes the grid grows to fit, because users would not expect a scroll bar. */
const MAX_UNSCROLLED_NODES = 10;

export function NodeGrid(props: GridProps) {
  const { head, count, rowHeight, cursor, onCursor, onHover, onPress, scrollToRow = -1 } = props;
  const id = useId();
  const body = useRef<HTMLDivElement>(null);
  const isLong = count > MAX_UNVIRTUALIZED_ROWS;
  const page = Math.max(
    count <= MAX_UNSCROLLED_NODES ? count : 1,
    Math.floor(props.height / rowHeight),
  );
  const virtualizer = useVirtualizer({
    count,
    enabled: isLong,
    getScrollElement: () => body.current,
    estimateSize: () => rowHeight,
    overscan: 1,
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer caches sizes, so it must remeasure when the pitch changes
  useEffect(() => virtualizer.measure(), [virtualizer, rowHeight]);
  const activeRow = cursor?.row ?? -1;
  useEffect(
    () => scrollRowIntoView(body.current, activeRow, rowHeight, page),
    [activeRow, rowHeight, page],
  );
  useEffect(
    () => scrollRowIntoView(body.current, scrollToRow, rowHeight, page),
    [scrollToRow, rowHeight, page],
  );
  const inView = isLong
    ? virtualizer.getVirtualItems().map(({ index }) => index)
    : Array.from({ length: count }, (_, i) => i);
  const rows = activeRow < 0 || inView.includes(activeRow) ? inView : [...inView, activeRow];
  const renderedRows = useIncrementalRows(
    isLong || props.isDense ? props.source : null,
    rows,
    (row) => {
      const { cells, ...rowAttributes } = props.getRow(row);
      return (
        <div
          key={row}
          role="row"
          aria-rowindex={row + 2}
          className="ng-row"
          style={{ top: row * rowHeight, height: rowHeight, gridTemplateColumns: props.columns }}
          {...rowAttributes}
        >
          {[...cells.entries()].map(([column, cell]) => {
            const isActive = row === activeRow && column === cursor?.column;
            const activeAttributes = isActive && {
              id: `${id}${row}-${column}`,
              'aria-selected': true,
            };
            return (
              <div
                key={column}
                role={column === 0 ? 'rowheader' : 'gridcell'}
                {...activeAttributes}
                {...cell}
              />
            );
          })}
        </div>
      );
    },
  );

  function onKeyDown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget || count === 0) return;
    const next = moveCursor(event, cursor, { rows: count, columns: head.length, page });
    if (next !== null) onCursor(next);
    else if (cursor === null) return;
    else if (event.key === 'Escape') onCursor(null);
    else if (event.key === 'Enter' || event.key === ' ') onPress?.(cursor);
    else return;
    event.preventDefault();
  }

  return (
    <div
      ref={body}
      className={`node-grid ${props.className}`}
      role="grid"
      tabIndex={0}
      aria-label={props.label}
      aria-rowcount={count + 1}
      aria-activedescendant={cursor === null ? undefined : `${id}${cursor.row}-${cursor.column}`}
      // A half-visible row signals that there are more.
      style={{ maxHeight: `calc(var(--head) + ${(page + 0.5) * rowHeight}px)` }}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const at = getCursorFromTarget(target);
        if (at === null) return;
        onCursor(at);
        onPress?.(at);
      }}
      onPointerOver={({ target }) => onHover?.(getCursorFromTarget(target)?.row ?? null)}
      onPointerLeave={() => onHover?.(null)}
    >
      <div
        role="row"
        aria-rowindex={1}
        className="ng-head"
        style={{ gridTemplateColumns: props.columns }}
      >
        {[...head.entries()].map(([column, cell]) => (
          <div key={column} role="columnheader" {...cell} />
        ))}
      </div>
      <div role="rowgroup" className="ng-rows" style={{ height: count * rowHeight }}>
        {renderedRows}
      </div>
    </div>
  );
}

/**
 * Frames needed to refresh all rows. This is fewer than pass between two query results during
 * playback.
 */
const RENDER_SLICES = 6;

/**
 * With thousands of nodes, any change affects every visible row. So when `source` changes, a few
 * rows are refreshed per frame, after the surrounding content. A null source refreshes all at once.
 * Rows that scroll into view render immediately.
 */
function useIncrementalRows(
  source: object | null,
  rows: readonly number[],
  draw: (row: number) => ReactNode,
): ReactNode[] {
  const [progress, setProgress] = useState({ source, count: Number.POSITIVE_INFINITY });
  const count = source === null ? rows.length : progress.source === source ? progress.count : 0;
  const previous = useRef(new Map<number, ReactNode>());
  const rendered = new Map(
    rows.map((row, i) => [row, (i >= count && previous.current.get(row)) || draw(row)]),
  );
  useLayoutEffect(() => {
    previous.current = rendered;
  });
  useEffect(() => {
    if (count >= rows.length) return;
    const frame = requestAnimationFrame(() =>
      setProgress({ source, count: count + Math.ceil(rows.length / RENDER_SLICES) }),
    );
    return () => cancelAnimationFrame(frame);
  }, [source, count, rows.length]);
  return [...rendered.values()];
}

function getCursorFromTarget(target: EventTarget): GridCursor | null {
  const cell = target instanceof Element ? target.closest('.ng-row > *') : null;
  if (cell?.parentElement == null) return null;
  const row = Number(cell.parentElement.getAttribute('aria-rowindex')) - 2;
  return { row, column: [...cell.parentElement.children].indexOf(cell) };
}

/** `page` is the number of visible rows. */
function scrollRowIntoView(box: Element | null, row: number, pitch: number, page: number): void {
  if (box === null || row < 0) return;
  box.scrollTop = Math.min(row * pitch, Math.max(box.scrollTop, (row + 1 - page) * pitch));
}

/**
 * Returns the cursor after a key press, or null if the key does not move it. The first arrow key
 * goes to the first cell.
 */
function moveCursor(
  { key, ctrlKey, altKey, shiftKey }: KeyboardEvent,
  from: GridCursor | null,
  { rows, columns, page }: Readonly<Record<'rows' | 'columns' | 'page', number>>,
): GridCursor | null {
  const rowJump = ctrlKey ? rows : 0;
  const jumps: Readonly<Record<string, readonly [number, number]>> = {
    PageUp: [0, -page],
    PageDown: [0, page],
    Home: [-columns, -rowJump],
    End: [columns, rowJump],
  };
  const step = getArrowDirection(key) ?? jumps[key];
  if (step === undefined || altKey || shiftKey) return null;
  const { row, column } = from ?? { row: -1, column: -1 };
  const clampIndex = (value: number, count: number) => Math.max(0, Math.min(count - 1, value));
  return { row: clampIndex(row + step[1], rows), column: clampIndex(column + step[0], columns) };
}

/** Scrolls the element into view whenever `key` changes to a non-empty value. */
export function useScrollIntoView(key: string) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (key !== '') ref.current?.scrollIntoView({ block: 'nearest' });
  }, [key]);
  return ref;
}

/** Measures the grid in em, which is larger in projector mode. The caller must render `ruler`. */
export function useGridMetrics() {
  const [ref, size] = useSize<HTMLDivElement>();
  const em = Math.min(24, size?.height || 12);
  const width = size?.width || 720;
  const isProjector = em >= 18;
  const pitch = Math.round(em * (isProjector ? 1.7 : 2.15));
  return {
    isProjector,
    pitch,
    ruler: <div ref={ref} className="ng-ruler" />,
    em,
    width,
    isNarrow: width < 46 * em,
  };
}
