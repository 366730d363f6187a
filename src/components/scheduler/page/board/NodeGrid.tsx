// biome-ignore-all lint/a11y/useSemanticElements: rows that come and go while it is scrolled cannot be those of a table
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps the focus and names its active cell
import './verdicts.css';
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
import { stepOf } from '../../../../ui/arrows';
import { useSize } from '../../../../ui/size';

/** What the board's tables share: one Tab stop, arrows from cell to cell, and of many rows only those in view. */

export interface Cursor {
  readonly row: number;
  readonly column: number;
}

type Attributes = Readonly<Record<`${'data' | 'aria'}-${string}`, string | boolean | undefined>>;
export interface Cell extends Attributes {
  readonly className: string;
  readonly children?: ReactNode;
}
export interface Line extends Attributes {
  readonly cells: readonly Cell[];
}

interface GridProps {
  readonly label: string;
  readonly className: string;
  readonly head: readonly Cell[];
  /** As `grid-template-columns`. */
  readonly columns: string;
  readonly count: number;
  /** What the rows are read from. */
  readonly source: object;
  /** Its few rows sum up very many. */
  readonly isDense?: boolean;
  readonly lineAt: (row: number) => Line;
  /** Pixels: of a row, and of all that are seen at once. */
  readonly pitch: number;
  readonly height: number;
  readonly cursor: Cursor | null;
  readonly onCursor: (cursor: Cursor | null) => void;
  /** A row to bring into view; -1 = none. */
  readonly reveal?: number;
  readonly onHover?: (row: number | null) => void;
  /** A click, Enter or Space. */
  readonly onPress?: (cursor: Cursor) => void;
}

/** Up to here all rows are in the page, where the browser's search finds them. */
export const ROWS_AT_ONCE = 100;

/** So few nodes get the height that they need: nobody looks for a scroll bar behind them. */
export const FEW = 10;

export function NodeGrid(props: GridProps) {
  const { head, count, pitch, cursor, onCursor, onHover, onPress, reveal = -1 } = props;
  const id = useId();
  const body = useRef<HTMLDivElement>(null);
  const isLong = count > ROWS_AT_ONCE;
  const page = Math.max(count <= FEW ? count : 1, Math.floor(props.height / pitch));
  const virtual = useVirtualizer({
    count,
    enabled: isLong,
    getScrollElement: () => body.current,
    estimateSize: () => pitch,
    overscan: 1,
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: it remembers the sizes of another pitch
  useEffect(() => virtual.measure(), [virtual, pitch]);
  const active = cursor?.row ?? -1;
  useEffect(() => bringIntoView(body.current, active, pitch, page), [active, pitch, page]);
  useEffect(() => bringIntoView(body.current, reveal, pitch, page), [reveal, pitch, page]);
  const inView = isLong
    ? virtual.getVirtualItems().map(({ index }) => index)
    : Array.from({ length: count }, (_, i) => i);
  const rows = active < 0 || inView.includes(active) ? inView : [...inView, active];
  const drawn = useInSlices(isLong || props.isDense ? props.source : null, rows, (row) => {
    const { cells, ...line } = props.lineAt(row);
    return (
      <div
        key={row}
        role="row"
        aria-rowindex={row + 2}
        className="ng-row"
        style={{ top: row * pitch, height: pitch, gridTemplateColumns: props.columns }}
        {...line}
      >
        {[...cells.entries()].map(([column, cell]) => {
          const isActive = row === active && column === cursor?.column;
          const own = isActive && { id: `${id}${row}-${column}`, 'aria-selected': true };
          return (
            <div key={column} role={column === 0 ? 'rowheader' : 'gridcell'} {...own} {...cell} />
          );
        })}
      </div>
    );
  });

  function onKeyDown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget || count === 0) return;
    const next = moved(event, cursor, { rows: count, columns: head.length, page });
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
      // Half a row shows that there are more.
      style={{ maxHeight: `calc(var(--head) + ${(page + 0.5) * pitch}px)` }}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const at = cursorAt(target);
        if (at === null) return;
        onCursor(at);
        onPress?.(at);
      }}
      onPointerOver={({ target }) => onHover?.(cursorAt(target)?.row ?? null)}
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
      <div role="rowgroup" className="ng-rows" style={{ height: count * pitch }}>
        {drawn}
      </div>
    </div>
  );
}

/** Frames until all rows are new: fewer than pass between two answers while a run plays. */
const SLICES = 6;

/**
 * Among thousands of nodes the least change reaches every row in view. So when there is another `source`, rows follow
 * it a few in each frame, after what stands around them; null = all at once. Rows that come into view never wait.
 */
function useInSlices(
  source: object | null,
  rows: readonly number[],
  draw: (row: number) => ReactNode,
): ReactNode[] {
  const [done, setDone] = useState({ source, count: Number.POSITIVE_INFINITY });
  const count = source === null ? rows.length : done.source === source ? done.count : 0;
  const kept = useRef(new Map<number, ReactNode>());
  const drawn = new Map(
    rows.map((row, i) => [row, (i >= count && kept.current.get(row)) || draw(row)]),
  );
  useLayoutEffect(() => {
    kept.current = drawn;
  });
  useEffect(() => {
    if (count >= rows.length) return;
    const frame = requestAnimationFrame(() =>
      setDone({ source, count: count + Math.ceil(rows.length / SLICES) }),
    );
    return () => cancelAnimationFrame(frame);
  }, [source, count, rows.length]);
  return [...drawn.values()];
}

function cursorAt(target: EventTarget): Cursor | null {
  const cell = target instanceof Element ? target.closest('.ng-row > *') : null;
  if (cell?.parentElement == null) return null;
  const row = Number(cell.parentElement.getAttribute('aria-rowindex')) - 2;
  return { row, column: [...cell.parentElement.children].indexOf(cell) };
}

/** `page`: rows that are seen at once. */
export function bringIntoView(box: Element | null, row: number, pitch: number, page: number): void {
  if (box === null || row < 0) return;
  box.scrollTop = Math.min(row * pitch, Math.max(box.scrollTop, (row + 1 - page) * pitch));
}

/** Where a key leads; null = it is none that moves. The first arrow leads to the first cell. */
export function moved(
  { key, ctrlKey, altKey, shiftKey }: KeyboardEvent,
  from: Cursor | null,
  { rows, columns, page }: Readonly<Record<'rows' | 'columns' | 'page', number>>,
): Cursor | null {
  const far = ctrlKey ? rows : 0;
  const leaps: Readonly<Record<string, readonly [number, number]>> = {
    PageUp: [0, -page],
    PageDown: [0, page],
    Home: [-columns, -far],
    End: [columns, far],
  };
  const step = stepOf(key) ?? leaps[key];
  if (step === undefined || altKey || shiftKey) return null;
  const { row, column } = from ?? { row: -1, column: -1 };
  const within = (value: number, count: number) => Math.max(0, Math.min(count - 1, value));
  return { row: within(row + step[1], rows), column: within(column + step[0], columns) };
}

/** An answer that lies below the fold is scrolled to whenever there is another question; '' = there is none. */
export function useInView(question: string) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (question !== '') ref.current?.scrollIntoView({ block: 'nearest' });
  }, [question]);
  return ref;
}

/** Everything is measured in letters, which are larger on a wall. Whoever asks puts `ruler` into the page. */
export function useLetters() {
  const [ref, size] = useSize<HTMLDivElement>();
  const em = Math.min(24, size?.height || 12);
  const width = size?.width || 720;
  const isWall = em >= 18;
  const pitch = Math.round(em * (isWall ? 1.7 : 2.15));
  return {
    isWall,
    pitch,
    ruler: <div ref={ref} className="ng-ruler" />,
    em,
    width,
    isNarrow: width < 46 * em,
  };
}
