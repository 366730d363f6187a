/** The interactive statechart figure, with its layout cache. */

import './chart.css';
import ELK from 'elkjs/lib/elk-api';
import ElkWorker from 'elkjs/lib/elk-worker.min.js?worker';
import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  type SyntheticEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { lazyImport } from '../../hooks/lazyModule';
import { useAsync } from '../../hooks/useAsync';
import type { ChartView } from '../../sim/kube/contract/contract';
import { formatTime } from '../axis';
import { Drawing } from '../Drawing';
import { drawMarks } from '../drawMarks';
import { setAttr } from '../svg';
import { type ChartMarks, getLayoutKey, type LayoutEngine, layoutChart } from './chartLayout';
import { getChartStatus, guardHolds } from './chartStatus';
import { createChartMarks } from './createChartMarks';
import { type ChartTexts, chartTexts } from './texts';

interface StatechartProps {
  readonly chart: ChartView;
  readonly lang: 'en' | 'ko';
  /** Guards are evaluated only while paused. During playback only the states are up to date. */
  readonly isPaused: boolean;
  /**
   * Starts with the whole statechart shown. For linear statecharts, whose states mean little
   * without their order.
   */
  readonly startsExpanded?: boolean;
  /**
   * Sends an event to the statechart. Called only for enabled transitions that may be fired
   * manually. Without it, the chart offers none.
   */
  onFire?(event: string): void;
}

/**
 * Draws a running state machine: how it reached its current state, what can happen next, and which
 * guards block the rest. A button switches to the whole statechart with every transition.
 */
export default function StatechartFigure({
  chart,
  lang,
  isPaused,
  onFire,
  startsExpanded = false,
}: StatechartProps) {
  const labels = chartTexts[lang];
  const figure = useRef<HTMLElement>(null);
  const width = useAvailableWidth(figure);
  const [isExpanded, setExpanded] = useState(startsExpanded);
  const [selected, setSelected] = useState<string | null>(null);
  const { marks, isFailed, retry } = useChartLayout(chart, width, isExpanded);
  const status = useMemo(
    () => getChartStatus(chart, selected, isPaused, labels),
    [chart, selected, isPaused, labels],
  );
  const drawing = useMemo(() => {
    const options = { isPaused, anyState: labels.anyState };
    return marks && { ...marks, marks: createChartMarks(marks, status, options) };
  }, [marks, status, isPaused, labels]);
  function fire(id: string): void {
    const transition = status.transitions.get(id);
    if (transition?.isFireable) onFire?.(transition.event);
  }
  function fireTarget({ target }: SyntheticEvent): void {
    if (target instanceof SVGElement) fire(target.closest('g')?.dataset.entity ?? '');
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Enter' && event.shiftKey) fireTarget(event);
    if (event.key !== 'Escape' || !(event.target instanceof SVGElement)) return;
    setSelected(null);
    event.target.blur();
    event.stopPropagation();
  }
  return (
    <figure
      ref={figure}
      className="chart"
      style={{ '--chart-width': marks?.width } as CSSProperties}
      onDoubleClick={fireTarget}
      onKeyDownCapture={onKeyDown}
      data-figure="statechart"
      data-machine={chart.id}
      data-states={chart.states.map(({ path }) => path).join(' ')}
    >
      {isFailed && (
        <p>
          {labels.layoutFailed}{' '}
          <button type="button" className="quiet" onClick={retry}>
            {labels.retry}
          </button>
        </p>
      )}
      {marks === null && !isFailed && <div className="chart-placeholder" />}
      {drawing !== null && (
        <Drawing
          className="chart-drawing"
          caption={labels.chart(chart.id)}
          marks={drawing}
          draw={drawChart}
          scale={1}
          // A transition is rarely aligned with its state.
          offAxisWeight={0.5}
          onSelect={setSelected}
        />
      )}
      <TransitionDetails
        chart={chart}
        selected={selected}
        lang={lang}
        isPaused={isPaused}
        onFire={onFire && fire}
        isExpanded={isExpanded}
        onExpandedChange={setExpanded}
      />
    </figure>
  );
}

/** LRU cache of recent layouts. A layout changes only when the statechart takes a transition. */
const layoutCache = new Map<string, ChartMarks>();
const MAX_CACHED_LAYOUTS = 64;

/**
 * Returns the layout for the statechart's current state, or null until the first one is ready.
 * While a new layout is computed, the previous one (possibly of another member) stays on screen
 * with up-to-date status, so nothing flickers or jumps.
 */
function useChartLayout(chart: ChartView, width: number | null, isExpanded: boolean) {
  const key = width === null ? null : getLayoutKey(chart, width, isExpanded);
  const chartKey = `${isExpanded} ${chart.states.map(({ path }) => path)}`;
  const [attempt, setAttempt] = useState(0);
  const latestChart = useRef(chart);
  latestChart.current = chart;
  // biome-ignore lint/correctness/useExhaustiveDependencies: another attempt computes the layout again.
  const { error } = useAsync(
    () => {
      if (key === null || width === null || layoutCache.has(key)) return null;
      return layoutChart(getLayoutEngine(), latestChart.current, width, isExpanded).then((marks) =>
        cacheLayout(key, marks),
      );
    },
    [key, width, isExpanded, attempt],
    { showsError: true },
  );
  const marks = key === null ? undefined : layoutCache.get(key);
  if (key !== null && marks !== undefined) {
    cacheLayout(key, marks);
    lastLayoutByChart.set(chartKey, marks);
  }
  return {
    marks: lastLayoutByChart.get(chartKey) ?? null,
    isFailed: error !== null,
    retry: () => setAttempt(attempt + 1),
  };
}

/** The most recently shown layout of each statechart. */
const lastLayoutByChart = new Map<string, ChartMarks>();

/** Moves the entry to the end of the map, so that the first entry is the least recently used. */
function cacheLayout(key: string, marks: ChartMarks): void {
  layoutCache.delete(key);
  layoutCache.set(key, marks);
  const [oldest] = layoutCache.keys();
  if (layoutCache.size > MAX_CACHED_LAYOUTS && oldest !== undefined) layoutCache.delete(oldest);
}

let layoutEngine: LayoutEngine | null = null;

/**
 * Returns ELK running in a worker, started on first use. A failed worker is replaced on the next
 * call.
 */
function getLayoutEngine(): LayoutEngine {
  if (layoutEngine !== null) return layoutEngine;
  const worker = new ElkWorker({ name: 'elk' });
  const elk = new ELK({ algorithms: ['layered'], workerFactory: () => worker });
  const workerFailure = new Promise<never>((_resolve, reject) => {
    worker.addEventListener('error', () => {
      layoutEngine = null;
      reject(new Error('the layout library cannot run'));
    });
  });
  // Avoid an unhandled rejection if no layout is pending. Pending layouts still receive the error.
  workerFailure.catch(() => undefined);
  layoutEngine = { layout: (graph) => Promise.race([elk.layout(graph), workerFailure]) };
  return layoutEngine;
}

// Starting the worker is how its code gets prefetched.
lazyImport(async () => getLayoutEngine());

/** The font size at which charts are measured. */
const REFERENCE_FONT_SIZE_PX = 12;

/**
 * Returns an element's width scaled to the 12 px reference font, so a larger font leaves less
 * width. Null before the first measurement.
 */
function useAvailableWidth(element: RefObject<HTMLElement | null>): number | null {
  const [width, setWidth] = useState<number | null>(null);
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const measure = () => {
      const fontSize = Number.parseFloat(getComputedStyle(current).fontSize);
      setWidth(
        Math.floor(
          (current.clientWidth * REFERENCE_FONT_SIZE_PX) / (fontSize || REFERENCE_FONT_SIZE_PX),
        ),
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return width;
}

function drawChart(svg: SVGSVGElement, drawing: Parameters<typeof drawMarks>[1]): void {
  drawMarks(svg, drawing);
  for (const mark of svg.querySelectorAll('.transition'))
    setAttr(mark, 'aria-pressed', String(mark.matches('.selected')));
}

interface TransitionDetailsProps {
  readonly chart: ChartView;
  readonly selected: string | null;
  readonly lang: 'en' | 'ko';
  readonly isPaused: boolean;
  readonly onFire: ((id: string) => void) | undefined;
  readonly isExpanded: boolean;
  readonly onExpandedChange: (isExpanded: boolean) => void;
}

/** Describes the selected transition, or else the last one taken, and offers its controls. */
function TransitionDetails(props: TransitionDetailsProps) {
  const { chart, selected, lang, isPaused, onFire, isExpanded, onExpandedChange } = props;
  const labels = chartTexts[lang];
  const findTransition = (id: string | undefined) =>
    chart.transitions.find((other) => other.id === id);
  const selectedTransition = findTransition(selected ?? undefined);
  const shownTransition = selectedTransition ?? findTransition(chart.last?.transition);
  return (
    <figcaption className="chart-details" data-details={shownTransition?.id ?? ''}>
      {shownTransition === undefined ? (
        <p>{labels.noTransitionYet}</p>
      ) : (
        <TransitionSummary {...{ chart, transition: shownTransition, isPaused, labels }} />
      )}
      <div className="chart-actions">
        {selectedTransition !== undefined && isPaused && onFire && (
          <FireControl transition={selectedTransition} labels={labels}>
            <button type="button" className="btn" onClick={() => onFire(selectedTransition.id)}>
              {labels.fire(selectedTransition.event)}
            </button>
          </FireControl>
        )}
        <button
          type="button"
          className="quiet"
          aria-pressed={isExpanded}
          onClick={() => onExpandedChange(!isExpanded)}
        >
          {isExpanded ? labels.showRelevant : labels.showAll}
        </button>
      </div>
    </figcaption>
  );
}

interface TransitionSummaryProps {
  readonly chart: ChartView;
  readonly transition: ChartView['transitions'][number];
  readonly isPaused: boolean;
  readonly labels: ChartTexts;
}

function TransitionSummary({ chart, transition, isPaused, labels }: TransitionSummaryProps) {
  const { id, event, source, target, guard } = transition;
  const { last } = chart;
  const showsGuard = guard !== null && (isPaused || last?.transition === id);
  return (
    <p>
      <b translate="no">{event}</b> {source === '' ? labels.anyState : <code>{source}</code>} →{' '}
      <code>{target}</code>
      {showsGuard && `, ${labels.guardResult(guard.name, guardHolds(transition, chart))}`}
      {last?.transition === id && (
        <>
          , {labels.takenAt(formatTime(last.at))} <code lang="en">{last.because}</code>
        </>
      )}
    </p>
  );
}

/** Renders the fire button if the transition can be fired, otherwise the reason why it cannot. */
function FireControl(props: {
  readonly transition: ChartView['transitions'][number];
  readonly labels: ChartTexts;
  readonly children: ReactNode;
}) {
  const { transition, labels, children } = props;
  const { enabled, fireable, needs = 'message' } = transition;
  if (enabled && fireable) return children;
  return <span>{enabled ? labels.notFireable[needs] : labels.notEnabled}</span>;
}
