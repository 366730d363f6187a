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
import { printAmount, sayRefusal } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { pointIn, zoomAt } from '../../../../ui/size';
import { itemAt, namesOf } from '../../matrixView';
import type { Box, Extent, PackingView } from '../../nodeViews';
import { boardTexts, podName } from './boardTexts';
import { bringIntoView, FEW, moved, useLetters } from './NodeGrid';
import { drawMarks, freeOf, type Mark, marksOf, paintMarks, placeOf, planOf } from './packingMarks';

interface PackingProps {
  readonly packing: PackingView;
  readonly lang: Lang;
  /** Pixels that are seen of it. */
  readonly height: number;
  /** Another pod's tile was taken. */
  readonly onChoose: (key: string) => void;
}

/** Pixels that are left to a scroll bar. */
const GUTTER = 12;
/** So far beside a tile it can still be taken. */
const REACH = 3;

/** "Why not here?": a pod is carried to a node, by pointer or by arrows, and all filters answer. */
export const Packing = memo(function Packing({
  packing,
  lang,
  height: room,
  onChoose,
}: PackingProps) {
  const words = boardTexts[lang];
  const id = useId();
  const { ruler, em, width } = useLetters();
  const plan = useMemo(() => planOf(packing, width - GUTTER, em), [packing, width, em]);
  const list = useRef<HTMLDivElement>(null);
  const handle = useRef<HTMLButtonElement>(null);
  const [picked, pick] = useState('');
  const [scrolled, setScrolled] = useState(0);
  const count = packing.boxes.ends.length;
  const { columns, isDense } = plan;
  const height = count <= FEW ? plan.rows * plan.height : room;
  const first = isDense ? Math.min(scrolled, plan.rows - 1) : 0;
  const rows = isDense
    ? Math.min(plan.rows - first, Math.ceil(height / plan.height) + 1)
    : plan.rows;
  const marks = useMemo(
    () =>
      between(first * plan.columns, (first + rows) * plan.columns).flatMap((i) => {
        const box = itemAt(packing.boxes, i);
        return box === undefined ? [] : marksOf(packing, plan, box, i);
      }),
    [packing, plan, first, rows],
  );
  const active = picked === '' ? -1 : namesOf(packing).indexOf(picked);

  function pickAt({ x, y }: Point): void {
    if (x < 0 || x >= columns * plan.width || y < 0 || y > height) return;
    const row = Math.floor((y + (list.current?.scrollTop ?? 0)) / plan.height);
    pick(namesOf(packing)[row * columns + Math.floor(x / plan.width)] ?? '');
  }
  const carried = useCarrying(list, handle, {
    take({ x, y }) {
      const pod = tileAt(marks, { x, y: y + (list.current?.scrollTop ?? 0) });
      if (pod !== undefined && pod !== packing.tile[0]) onChoose(pod);
      return pod !== undefined;
    },
    over: pickAt,
  });

  function onKeyDown(event: KeyboardEvent): void {
    const from =
      active < 0 ? null : { row: Math.floor(active / columns), column: active % columns };
    const page = Math.max(1, Math.floor(height / plan.height));
    const to = moved(event, from, { rows: plan.rows, columns, page });
    if (to === null && (event.key !== 'Escape' || from === null)) return;
    event.preventDefault();
    pick(
      to === null
        ? ''
        : (namesOf(packing)[to.row * columns + to.column] ?? namesOf(packing).at(-1) ?? ''),
    );
    bringIntoView(list.current, to?.row ?? -1, plan.height, page);
  }

  const verdict = ({ name, refusals: [refusal] }: Box) =>
    name === packing.home ? words.isHere : refusal ? sayRefusal(refusal, lang) : words.fits;
  const box = itemAt(packing.boxes, active);
  const size = { width: columns * plan.width, height: rows * plan.height };
  // The twin of a canvas has the node that is picked and its neighbours, and says how many there are in all.
  const told = isDense ? between(active - 2, active + 3) : between(0, count);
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
          {podName(packing.tile[0])}: {printExtent(packing.tile[1])}
        </button>
        <span>{words.feasibleOf(packing.feasible, count)}</span>
      </div>
      <p className="ng-why board-answer" aria-live="polite">
        {box === undefined ? words.carry : <Answer packing={packing} box={box} lang={lang} />}
      </p>
      <div className="board-ground">
        <div
          ref={list}
          className="board-floor"
          role="listbox"
          tabIndex={0}
          aria-label={words.whyNotHere}
          aria-activedescendant={active < 0 ? undefined : `${id}${active}`}
          style={{ maxHeight: height }}
          onKeyDown={onKeyDown}
          onClick={(event) => pickAt(pointIn(event.currentTarget, event))}
          onScroll={({ currentTarget }) =>
            setScrolled(Math.floor(currentTarget.scrollTop / plan.height))
          }
        >
          <div aria-hidden="true" style={{ height: plan.rows * plan.height }}>
            {isDense ? (
              <Painted marks={marks} top={first * plan.height} {...size} />
            ) : (
              <Drawn marks={marks} {...size} />
            )}
          </div>
          {told.map((i) => {
            const one = itemAt(packing.boxes, i);
            return (
              one && (
                // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus and names its active node
                <div
                  key={one.name}
                  id={`${id}${i}`}
                  role="option"
                  aria-selected={i === active}
                  aria-posinset={i + 1}
                  aria-setsize={count}
                  aria-label={`${one.name}: ${verdict(one)}`}
                  data-node={one.name}
                  style={placeOf(plan, i)}
                >
                  {!isDense && (
                    <>
                      <span className="mono">{one.name}</span>
                      <small>{verdict(one)}</small>
                    </>
                  )}
                </div>
              )
            );
          })}
        </div>
        {carried && (
          <span
            className="board-tile board-carried mono"
            style={{ left: carried.x, top: carried.y }}
          >
            {podName(packing.tile[0])}
          </span>
        )}
      </div>
      <p className="look">
        {packing.isFlat ? words.axis : words.axes}{' '}
        {isDense ? words.denseLegend : words.packingLegend}
      </p>
    </div>
  );
});

function Answer({
  packing,
  box,
  lang,
}: Pick<PackingProps, 'packing' | 'lang'> & { readonly box: Box }) {
  const words = boardTexts[lang];
  const isHome = box.name === packing.home;
  const reasons = box.refusals.map((one) => `${sayRefusal(one, lang)} (${one.plugin}).`);
  const head = isHome ? words.runsOn : reasons.length > 0 ? words.whyNot : words.wouldFitOn;
  return (
    <>
      <b>{head(box.name)}</b> {isHome && reasons.length > 0 && words.notAgain} {reasons.join(' ')}{' '}
      {words.room(box.tiles.length, printExtent(freeOf(box)))}
    </>
  );
}

function printExtent([cpu, memory]: Extent): string {
  return `cpu ${printAmount('cpu', cpu)}, memory ${printAmount('memory', memory)}`;
}

function between(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => from + i);
}

interface Point {
  readonly x: number;
  readonly y: number;
}

function tileAt(marks: readonly Mark[], at: Point): string | undefined {
  const within = (reach: number) =>
    marks.findLast(
      ({ pod, x, y, width, height }) =>
        pod !== '' &&
        Math.abs(at.x - x - width / 2) <= width / 2 + reach &&
        Math.abs(at.y - y - height / 2) <= height / 2 + reach,
    );
  return (within(0) ?? within(REACH))?.pod;
}

/** Where a tile is while it is dragged, from the corner of the list; `take` says whether one lies at a point. */
function useCarrying(
  list: RefObject<HTMLElement | null>,
  handle: RefObject<HTMLElement | null>,
  hands: { take(at: Point): boolean; over(at: Point): void },
): Point | null {
  const [carried, setCarried] = useState<Point | null>(null);
  const latest = useRef(hands);
  latest.current = hands;
  useEffect(() => {
    if (list.current === null || handle.current === null) return;
    const ground = list.current;
    type Dragged = D3DragEvent<HTMLElement, unknown, Point>;
    // d3 measures in the window's pixels.
    const placeOf = ({ x, y }: Dragged) => ({ x: x / zoomAt(ground), y: y / zoomAt(ground) });
    const carrying = () =>
      drag<HTMLElement, unknown>()
        .container(ground)
        .on('drag', (event: Dragged) => {
          setCarried(placeOf(event));
          latest.current.over(placeOf(event));
        })
        .on('end', () => setCarried(null));
    // A finger on the floor scrolls it.
    const ofTiles = carrying()
      .touchable(false)
      .subject((event: Dragged) =>
        latest.current.take(placeOf(event)) ? { x: event.x, y: event.y } : null,
      );
    const held = [select(handle.current).call(carrying()), select(ground).call(ofTiles)];
    return () => {
      for (const one of held) one.on('.drag', null);
    };
  }, [list, handle]);
  return carried;
}

interface Picture {
  readonly marks: readonly Mark[];
  readonly width: number;
  readonly height: number;
}

function Drawn({ marks, width, height }: Picture) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    if (svg.current !== null) drawMarks(svg.current, marks);
  }, [marks]);
  return <svg ref={svg} width={width} height={height} />;
}

function Painted({ marks, width, height, top }: Picture & { readonly top: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const paint = () => canvas.current && paintMarks(canvas.current, marks, top);
    paint();
    // Pixels do not follow the theme by themselves.
    const themes = new MutationObserver(paint);
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => themes.disconnect();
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
