/** The board's packing tab, which shows pods as tiles on their nodes. */

import { type D3DragEvent, drag } from 'd3-drag';
import { select } from 'd3-selection';
import {
  type KeyboardEvent,
  memo,
  type RefObject,
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { describeRefusal, formatResourceAmount } from '../../../explain/refusalTexts';
import { getPointerPosition, getScale } from '../../../hooks/useSize';
import type { Lang } from '../../../i18n/text';
import { getPackedItem, unpackNames } from '../../../sim/scheduler/matrixView';
import type { CpuAndMemory, NodeBox, PackingView } from '../../../sim/scheduler/nodeViews';
import { drawMarks } from '../../../viz/drawMarks';
import type { Point } from '../../../viz/geometry';
import { boardTexts, formatPodName } from './boardTexts';
import { MAX_UNSCROLLED_NODES, moveCursor, scrollRowIntoView, useGridMetrics } from './NodeGrid';
import {
  buildNodeMarks,
  computePackingLayout,
  getFreeResources,
  getNodeCell,
  type PackingMark,
  paintPackingCanvas,
  toKitMark,
} from './packingMarks';

interface PackingProps {
  readonly packing: PackingView;
  readonly lang: Lang;
  /** Visible height in pixels. */
  readonly height: number;
  /** Called when another pod's tile is grabbed. */
  readonly onChoose: (key: string) => void;
}

const SCROLLBAR_WIDTH = 12;
/** A tile can be grabbed from this many pixels outside it. */
const HIT_TOLERANCE = 3;

/**
 * Answers "Why not here?": the user moves a pod to a node by pointer or arrow keys, and sees every
 * filter's result.
 */
export const Packing = memo(function Packing({
  packing,
  lang,
  height: maxHeight,
  onChoose,
}: PackingProps) {
  const labels = boardTexts[lang];
  const id = useId();
  const { ruler, em, width } = useGridMetrics();
  const layout = useMemo(
    () => computePackingLayout(packing, width - SCROLLBAR_WIDTH, em),
    [packing, width, em],
  );
  const list = useRef<HTMLDivElement>(null);
  const handle = useRef<HTMLButtonElement>(null);
  const [pickedNode, pick] = useState('');
  const [scrolledRows, setScrolledRows] = useState(0);
  const count = packing.boxes.ends.length;
  const { columns, isDense } = layout;
  const height = count <= MAX_UNSCROLLED_NODES ? layout.rows * layout.height : maxHeight;
  const first = isDense ? Math.min(scrolledRows, layout.rows - 1) : 0;
  const rows = isDense
    ? Math.min(layout.rows - first, Math.ceil(height / layout.height) + 1)
    : layout.rows;
  const marks = useMemo(
    () =>
      range(first * layout.columns, (first + rows) * layout.columns).flatMap((i) => {
        const box = getPackedItem(packing.boxes, i);
        return box === undefined ? [] : buildNodeMarks(packing, layout, box, i);
      }),
    [packing, layout, first, rows],
  );
  const activeIndex = pickedNode === '' ? -1 : unpackNames(packing).indexOf(pickedNode);

  function pickAt({ x, y }: Point): void {
    if (x < 0 || x >= columns * layout.width || y < 0 || y > height) return;
    const row = Math.floor((y + (list.current?.scrollTop ?? 0)) / layout.height);
    pick(unpackNames(packing)[row * columns + Math.floor(x / layout.width)] ?? '');
  }
  const dragPosition = useTileDrag(list, handle, {
    onGrab({ x, y }) {
      const pod = findTileAt(marks, { x, y: y + (list.current?.scrollTop ?? 0) });
      if (pod !== undefined && pod !== packing.tile[0]) onChoose(pod);
      return pod !== undefined;
    },
    onDragOver: pickAt,
  });

  function onKeyDown(event: KeyboardEvent): void {
    const from =
      activeIndex < 0
        ? null
        : { row: Math.floor(activeIndex / columns), column: activeIndex % columns };
    const page = Math.max(1, Math.floor(height / layout.height));
    const to = moveCursor(event, from, { rows: layout.rows, columns, page });
    if (to === null && (event.key !== 'Escape' || from === null)) return;
    event.preventDefault();
    pick(
      to === null
        ? ''
        : (unpackNames(packing)[to.row * columns + to.column] ?? unpackNames(packing).at(-1) ?? ''),
    );
    scrollRowIntoView(list.current, to?.row ?? -1, layout.height, page);
  }

  const describeBox = ({ name, refusals: [refusal] }: NodeBox) =>
    name === packing.currentNode
      ? labels.isHere
      : refusal
        ? describeRefusal(refusal, lang)
        : labels.fits;
  const box = getPackedItem(packing.boxes, activeIndex);
  const size = { width: columns * layout.width, height: rows * layout.height };
  // For a canvas, the accessible list has only the picked node and its neighbors, and reports the
  // total count.
  const accessibleIndexes = isDense ? range(activeIndex - 2, activeIndex + 3) : range(0, count);
  return (
    <div className="verdicts">
      {ruler}
      <div className="board-chips">
        <button
          ref={handle}
          type="button"
          className="board-tile mono"
          onClick={() => list.current?.focus()}
        >
          {formatPodName(packing.tile[0])}: {formatCpuAndMemory(packing.tile[1])}
        </button>
        <span>{labels.feasibleCount(packing.feasible, count)}</span>
      </div>
      <p className="ng-why board-answer" aria-live="polite">
        {box === undefined ? (
          labels.dragHint
        ) : (
          <NodeAnswer packing={packing} box={box} lang={lang} />
        )}
      </p>
      <div className="board-ground">
        <div
          ref={list}
          className="board-floor"
          role="listbox"
          tabIndex={0}
          aria-label={labels.whyNotHere}
          aria-activedescendant={activeIndex < 0 ? undefined : `${id}${activeIndex}`}
          style={{ maxHeight: height }}
          onKeyDown={onKeyDown}
          onClick={(event) => pickAt(getPointerPosition(event.currentTarget, event))}
          onScroll={({ currentTarget }) =>
            setScrolledRows(Math.floor(currentTarget.scrollTop / layout.height))
          }
        >
          <div aria-hidden="true" style={{ height: layout.rows * layout.height }}>
            {isDense ? (
              <CanvasMarks marks={marks} top={first * layout.height} {...size} />
            ) : (
              <SvgMarks marks={marks} {...size} />
            )}
          </div>
          {accessibleIndexes.map((i) => {
            const nodeBox = getPackedItem(packing.boxes, i);
            return (
              nodeBox && (
                // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus and names its active node
                <div
                  key={nodeBox.name}
                  id={`${id}${i}`}
                  role="option"
                  aria-selected={i === activeIndex}
                  aria-posinset={i + 1}
                  aria-setsize={count}
                  aria-label={`${nodeBox.name}: ${describeBox(nodeBox)}`}
                  data-node={nodeBox.name}
                  style={getNodeCell(layout, i)}
                >
                  {!isDense && (
                    <>
                      <span className="mono">{nodeBox.name}</span>
                      <small>{describeBox(nodeBox)}</small>
                    </>
                  )}
                </div>
              )
            );
          })}
        </div>
        {dragPosition && (
          <span
            className="board-tile board-carried mono"
            style={{ left: dragPosition.x, top: dragPosition.y }}
          >
            {formatPodName(packing.tile[0])}
          </span>
        )}
      </div>
      <p className="hint-text">
        {packing.isFlat ? labels.axis : labels.axes}{' '}
        {isDense ? labels.denseLegend : labels.packingLegend}
      </p>
    </div>
  );
});

function NodeAnswer({
  packing,
  box,
  lang,
}: Pick<PackingProps, 'packing' | 'lang'> & { readonly box: NodeBox }) {
  const labels = boardTexts[lang];
  const isCurrentNode = box.name === packing.currentNode;
  const reasons = box.refusals.map(
    (refusal) => `${describeRefusal(refusal, lang)} (${refusal.plugin}).`,
  );
  const head = isCurrentNode
    ? labels.runsOn
    : reasons.length > 0
      ? labels.whyNot
      : labels.wouldFitOn;
  return (
    <>
      <b>{head(box.name)}</b> {isCurrentNode && reasons.length > 0 && labels.noLongerFits}{' '}
      {reasons.join(' ')}{' '}
      {labels.freeResources(box.tiles.length, formatCpuAndMemory(getFreeResources(box)))}
    </>
  );
}

function formatCpuAndMemory([cpu, memory]: CpuAndMemory): string {
  return `cpu ${formatResourceAmount('cpu', cpu)}, memory ${formatResourceAmount('memory', memory)}`;
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => from + i);
}

function findTileAt(marks: readonly PackingMark[], at: Point): string | undefined {
  const findWithin = (tolerance: number) =>
    marks.findLast(
      ({ pod, x, y, width, height }) =>
        pod !== '' &&
        Math.abs(at.x - x - width / 2) <= width / 2 + tolerance &&
        Math.abs(at.y - y - height / 2) <= height / 2 + tolerance,
    );
  return (findWithin(0) ?? findWithin(HIT_TOLERANCE))?.pod;
}

/**
 * Returns the dragged tile's position relative to the list. `onGrab` returns whether there is a
 * tile at a point.
 */
function useTileDrag(
  list: RefObject<HTMLElement | null>,
  handle: RefObject<HTMLElement | null>,
  handlers: { onGrab(at: Point): boolean; onDragOver(at: Point): void },
): Point | null {
  const [dragPosition, setDragPosition] = useState<Point | null>(null);
  const latest = useRef(handlers);
  latest.current = handlers;
  useEffect(() => {
    if (list.current === null || handle.current === null) return;
    const container = list.current;
    type TileDragEvent = D3DragEvent<HTMLElement, unknown, Point>;
    // d3 reports window pixels, so undo the scale.
    const toLocalPoint = ({ x, y }: TileDragEvent) => ({
      x: x / getScale(container),
      y: y / getScale(container),
    });
    const createDrag = () =>
      drag<HTMLElement, unknown>()
        .container(container)
        .on('drag', (event: TileDragEvent) => {
          setDragPosition(toLocalPoint(event));
          latest.current.onDragOver(toLocalPoint(event));
        })
        .on('end', () => setDragPosition(null));
    // Touch on the list scrolls instead of dragging.
    const tileDrag = createDrag()
      .touchable(false)
      .subject((event: TileDragEvent) =>
        latest.current.onGrab(toLocalPoint(event)) ? { x: event.x, y: event.y } : null,
      );
    const selections = [
      select(handle.current).call(createDrag()),
      select(container).call(tileDrag),
    ];
    return () => {
      for (const selection of selections) selection.on('.drag', null);
    };
  }, [list, handle]);
  return dragPosition;
}

interface MarksProps {
  readonly marks: readonly PackingMark[];
  readonly width: number;
  readonly height: number;
}

function SvgMarks({ marks, width, height }: MarksProps) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    if (svg.current !== null) drawMarks(svg.current, { marks: marks.map(toKitMark) });
  }, [marks]);
  return <svg ref={svg} width={width} height={height} />;
}

function CanvasMarks({ marks, width, height, top }: MarksProps & { readonly top: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const paint = () => canvas.current && paintPackingCanvas(canvas.current, marks, top);
    paint();
    // A canvas must be repainted when the theme changes.
    const themeObserver = new MutationObserver(paint);
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => themeObserver.disconnect();
  }, [marks, top]);
  const ratio = window.devicePixelRatio;
  return (
    <canvas
      ref={canvas}
      width={width * ratio}
      height={height * ratio}
      style={{ top, width, height }}
    />
  );
}
