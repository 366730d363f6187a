import './chart.css';
import ELK from 'elkjs/lib/elk-api';
import ElkWorker from 'elkjs/lib/elk-worker.min.js?worker';
import {
  type KeyboardEvent,
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { ChartView } from '../../components/contract';
import { makeTabStop, neighbour, stepOf } from '../arrows';
import { formatTime } from '../axis';
import { later } from '../later';
import { type ChartMarks, type Layouter, layoutChart, layoutKey } from './chartLayout';
import { drawChart, spokesman } from './drawChart';
import { guardHolds, nowOf } from './model';
import { type ChartTexts, texts } from './texts';

interface StatechartProps {
  readonly chart: ChartView;
  readonly lang: 'en' | 'ko';
  /** While the run plays only states are true: nobody asks the guards. */
  readonly isStill: boolean;
  /** For a machine that is one long way: its states mean little without their order. */
  readonly opensWhole?: boolean;
  /** Sets an event of the machine off. Only for what is enabled and may be set off by hand. */
  onFire(event: string): void;
}

/**
 * The machine that runs, drawn: how it came to where it is, what could happen next and what forbids the rest.
 * The whole machine, with every transition written out, is one button away.
 */
export default function StatechartFigure({
  chart,
  lang,
  isStill,
  onFire,
  opensWhole = false,
}: StatechartProps) {
  const say = texts[lang];
  const figure = useRef<HTMLElement>(null);
  const svg = useRef<SVGSVGElement>(null);
  const width = useRoom(figure);
  const [isWhole, setWhole] = useState(opensWhole);
  const [selected, setSelected] = useState<string | null>(null);
  const { marks, isFailed, retry } = useMarks(chart, width, isWhole);
  const now = useMemo(() => nowOf(chart, selected, isStill, say), [chart, selected, isStill, say]);
  useLayoutEffect(() => {
    if (svg.current !== null && marks !== null) drawChart(svg.current, marks, now, say.anyState);
  }, [marks, now, say]);
  const fire = useCallback(
    (id: string) => {
      const transition = now.transitions.get(id);
      if (transition?.isFireable) onFire(transition.event);
    },
    [now, onFire],
  );
  const ofEdge = useCallback(
    (edge: string) => (marks === null ? null : spokesman(marks, now, edge)),
    [marks, now],
  );
  const acts = useChartKeys(svg, { onSelect: setSelected, onFire: fire, ofEdge });
  return (
    <figure
      ref={figure}
      className={isStill ? 'chart' : 'chart moving'}
      data-figure="statechart"
      data-machine={chart.id}
    >
      {isFailed && (
        <p>
          {say.noDrawing}{' '}
          <button type="button" className="quiet" onClick={retry}>
            {say.again}
          </button>
        </p>
      )}
      {marks === null && !isFailed && <div className="chart-room" />}
      {marks !== null && (
        // biome-ignore lint/a11y/useSemanticElements: an SVG cannot be a fieldset; the marks inside are the buttons
        <svg
          ref={svg}
          role="group"
          aria-label={say.chart(chart.id)}
          viewBox={`0 0 ${marks.width} ${marks.height}`}
          style={{ width: `calc(${marks.width} * var(--t-label) / 12)` }}
          {...acts}
        />
      )}
      <Details
        chart={chart}
        selected={selected}
        lang={lang}
        isStill={isStill}
        onFire={fire}
        isWhole={isWhole}
        onWhole={setWhole}
      />
    </figure>
  );
}

/** Drawings of the machines seen last: what takes no transition changes no drawing. */
const known = new Map<string, ChartMarks>();
const KEPT = 64;

/**
 * The drawing for a machine as it is; null until there is a first one. While another is made the one before stays, of
 * this member or of the one looked at before, and says what is true now: so nothing blinks or jumps.
 */
function useMarks(chart: ChartView, width: number | null, isWhole: boolean) {
  const key = width === null ? null : layoutKey(chart, width, isWhole);
  const machine = `${isWhole} ${chart.states.map(({ path }) => path)}`;
  const [failed, setFailed] = useState<string | null>(null);
  const [, setArrived] = useState<string | null>(null);
  const isFailed = failed !== null && failed === key;
  const asked = useRef(chart);
  asked.current = chart;
  useEffect(() => {
    if (key === null || width === null || known.has(key) || isFailed) return;
    let isCurrent = true;
    layoutChart(layouter(), asked.current, width, isWhole).then(
      (marks) => {
        keep(key, marks);
        if (isCurrent) setArrived(key);
      },
      () => isCurrent && setFailed(key),
    );
    return () => {
      isCurrent = false;
    };
  }, [key, width, isWhole, isFailed]);
  const marks = key === null ? undefined : known.get(key);
  if (key !== null && marks !== undefined) {
    keep(key, marks);
    latest.set(machine, marks);
  }
  return { marks: latest.get(machine) ?? null, isFailed, retry: () => setFailed(null) };
}

/** What each machine looked like last. */
const latest = new Map<string, ChartMarks>();

/** Whatever is used moves to the end, so that the first is the one to forget. */
function keep(key: string, marks: ChartMarks): void {
  known.delete(key);
  known.set(key, marks);
  const [oldest] = known.keys();
  if (known.size > KEPT && oldest !== undefined) known.delete(oldest);
}

let open: Layouter | null = null;

/** ELK in a thread of its own, from the first chart on; one that broke is replaced when somebody asks again. */
function layouter(): Layouter {
  if (open !== null) return open;
  const worker = new ElkWorker({ name: 'elk' });
  const elk = new ELK({ algorithms: ['layered'], workerFactory: () => worker });
  const broken = new Promise<never>((_resolve, reject) => {
    worker.addEventListener('error', () => {
      open = null;
      reject(new Error('the layout library cannot run'));
    });
  });
  // Whoever waits hears of it; nobody may be waiting.
  broken.catch(() => undefined);
  open = { layout: (graph) => Promise.race([elk.layout(graph), broken]) };
  return open;
}

// A thread's code is fetched by starting it.
later(async () => layouter());

/** The letters that a chart is measured with, in CSS pixels. */
const LETTERS = 12;

/** How wide an element is, in letters of 12 px: where letters are larger there is less room. Null before the first look. */
function useRoom(element: RefObject<HTMLElement | null>): number | null {
  const [room, setRoom] = useState<number | null>(null);
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const look = () => {
      const letters = Number.parseFloat(getComputedStyle(current).fontSize);
      setRoom(Math.floor((current.clientWidth * LETTERS) / (letters || LETTERS)));
    };
    look();
    const observer = new ResizeObserver(look);
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return room;
}

interface Acts {
  /** The mark is a transition's id. */
  readonly onSelect: (id: string | null) => void;
  readonly onFire: (id: string) => void;
  /** Which transition an edge stands for. */
  readonly ofEdge: (edge: string) => string | null;
}

/**
 * One Tab stop: arrows move to the nearest state or transition in that direction, Enter or Space selects,
 * Shift+Enter fires, Escape gives the selection up. Pointers select with a click and fire with two.
 */
function useChartKeys(svg: RefObject<SVGSVGElement | null>, acts: Acts) {
  const { onSelect, onFire, ofEdge } = acts;
  const current = useRef<string | null>(null);

  // After every drawing exactly one mark can be reached with Tab.
  useEffect(() => {
    const marks = reachable(svg.current);
    const stop =
      marks.find((mark) => nameOf(mark) === current.current) ??
      marks.find((mark) => mark.dataset.active === 'true') ??
      marks[0];
    makeTabStop(marks, stop);
  });

  const onKeyDown = useCallback(
    (event: KeyboardEvent<SVGSVGElement>) => {
      const mark = closest(event.target, MARKS);
      if (mark === null || event.altKey || event.ctrlKey || event.metaKey) return;
      const step = stepOf(event.key);
      const id = mark.dataset.transition;
      if (step !== undefined && !event.shiftKey) {
        const next = neighbour(reachable(svg.current), mark, step, REACH);
        if (next !== null) {
          current.current = nameOf(next);
          mark.setAttribute('tabindex', '-1');
          next.setAttribute('tabindex', '0');
          next.focus();
        }
      } else if (event.key === 'Enter' || event.key === ' ') {
        if (id !== undefined) (event.shiftKey ? onFire : onSelect)(id);
      } else if (event.key === 'Escape') {
        onSelect(null);
        mark.blur();
      } else return;
      event.preventDefault();
      event.stopPropagation();
    },
    [svg, onSelect, onFire],
  );

  const meant = useCallback(
    (target: EventTarget): string | null => {
      const line = closest(target, '[data-transition]');
      if (line !== null) current.current = nameOf(line);
      const edge = closest(target, '[data-edge]')?.dataset.edge;
      return line?.dataset.transition ?? (edge === undefined ? null : ofEdge(edge));
    },
    [ofEdge],
  );
  const onClick = useCallback(
    ({ target }: { target: EventTarget }) => onSelect(meant(target)),
    [meant, onSelect],
  );
  const onDoubleClick = useCallback(
    ({ target }: { target: EventTarget }) => {
      const id = meant(target);
      if (id !== null) onFire(id);
    },
    [meant, onFire],
  );
  return { onKeyDown, onClick, onDoubleClick };
}

const MARKS = '[data-state-path], [data-transition]';

/** What lies off the axis counts half: a transition rarely lies straight beside its state. */
const REACH = { body: '.body', aside: 0.5 };

function reachable(svg: SVGSVGElement | null): SVGGElement[] {
  return svg === null ? [] : [...svg.querySelectorAll<SVGGElement>(MARKS)];
}

function nameOf({ dataset }: SVGGElement): string {
  return dataset.transition ?? `state ${dataset.statePath ?? ''}`;
}

function closest(target: EventTarget, selector: string): SVGGElement | null {
  return target instanceof Element ? target.closest<SVGGElement>(selector) : null;
}

interface DetailsProps {
  readonly chart: ChartView;
  readonly selected: string | null;
  readonly lang: 'en' | 'ko';
  readonly isStill: boolean;
  readonly onFire: (id: string) => void;
  readonly isWhole: boolean;
  readonly onWhole: (isWhole: boolean) => void;
}

/** The selected transition in words, else the one taken last, and what can be done with it. */
function Details(props: DetailsProps) {
  const { chart, selected, lang, isStill, onFire, isWhole, onWhole } = props;
  const say = texts[lang];
  const byId = (id: string | undefined) => chart.transitions.find((other) => other.id === id);
  const chosen = byId(selected ?? undefined);
  const told = chosen ?? byId(chart.last?.transition);
  return (
    <figcaption className="chart-details" data-details={told?.id ?? ''}>
      {told === undefined ? <p>{say.nothingYet}</p> : <Told {...{ chart, told, isStill, say }} />}
      <div className="chart-act">
        {chosen !== undefined && isStill && (
          <Deed chosen={chosen} say={say}>
            <button type="button" className="btn" onClick={() => onFire(chosen.id)}>
              {say.fire(chosen.event)}
            </button>
          </Deed>
        )}
        <button
          type="button"
          className="quiet"
          aria-pressed={isWhole}
          onClick={() => onWhole(!isWhole)}
        >
          {isWhole ? say.near : say.whole}
        </button>
      </div>
    </figcaption>
  );
}

interface ToldProps {
  readonly chart: ChartView;
  readonly told: ChartView['transitions'][number];
  readonly isStill: boolean;
  readonly say: ChartTexts;
}

function Told({ chart, told, isStill, say }: ToldProps) {
  const { id, event, source, target, guard } = told;
  const { last } = chart;
  const isGuardTold = guard !== null && (isStill || last?.transition === id);
  return (
    <p>
      <b>{event}</b> {source === '' ? say.anyState : <code>{source}</code>} → <code>{target}</code>
      {isGuardTold && `, ${say.guardNow(guard.name, guardHolds(told, chart))}`}
      {last?.transition === id && (
        <>
          , {say.takenAt(formatTime(last.at))} <code lang="en">{last.because}</code>
        </>
      )}
    </p>
  );
}

/** The button where there is something to do, else the reason why there is none. */
function Deed(props: {
  readonly chosen: ChartView['transitions'][number];
  readonly say: ChartTexts;
  readonly children: React.ReactNode;
}) {
  const { chosen, say, children } = props;
  const { enabled, fireable, needs = 'message' } = chosen;
  if (enabled && fireable) return children;
  return <span>{enabled ? say.only[needs] : say.notNow}</span>;
}
