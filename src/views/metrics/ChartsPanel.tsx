/** The panel of metric charts. Dragging across the charts seeks to that time in the simulation. */

import './charts.css';
import { type PointerEvent, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getPointerPosition } from '../../hooks/useSize';
import type { PanelProps } from '../../hooks/viewProps';
import type { ChartSeries } from '../../sim/kube/contract/chartsView';
import { askWhy, askWhyOnceDiagnosed } from '../../store/actions/diagnosis';
import { parseSelection } from '../../store/selection';
import { select } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { chartTexts } from './chartTexts';
import { layoutCharts } from './layoutCharts';
import { getAxisScale, getPlotRange } from './plotRange';
import { useTimeAxis } from './timeAxis';
import { canAskWhy, useChartsView, useComparedCharts, useShowsFuture } from './useChartsView';

/** Returns the ID that a click reports for a chart's title or, with `at`, for a restart marker. */
function formatChartEntity({ name }: ChartSeries, at?: number): string {
  return at === undefined ? `chart/${name}` : `chart/${name}/${at}`;
}

function parseChartEntity(entity: string | null) {
  const [, name, time] = entity?.split('/') ?? [];
  return { name, restartAt: time === undefined ? undefined : Number(time) };
}

export default function ChartsPanel({ instant, size }: PanelProps) {
  const { store, session, labRules } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const scale = useOrreryState(({ view }) => getAxisScale(size.width, view.theme));
  const scenarioCharts = useOrreryState(({ run }) => run?.input.scenario.charts);
  const showsFuture = useShowsFuture();
  const isUnsolvedLab = !useOrreryState(canAskWhy) && labRules !== undefined;
  // Hide the CoreDNS chart until the lab is solved. A lab lists that chart only if CoreDNS is the
  // cause, so showing it would give the answer away.
  const names = isUnsolvedLab ? scenarioCharts?.filter((name) => name !== 'dns') : scenarioCharts;
  const { from, to, stop } = useTimeAxis();
  const view = useChartsView(stop, names, instant.at);
  const comparedRun = useComparedCharts(stop, view?.charts.map(({ name }) => name) ?? []);
  const isDragging = useRef(false);
  if (view === null)
    return (
      <p className="charts-loading" role="status" data-busy="true">
        {chartTexts[lang].loading}
      </p>
    );
  const canvas = { width: size.width / scale, height: size.height / scale };
  const marks = layoutCharts({
    ...canvas,
    view,
    other: comparedRun,
    from,
    to,
    lang,
    charts: view.charts,
    cursor: instant.at,
    showsFuture,
    getEntity: formatChartEntity,
  });
  // In a lab, the student cannot go back to the time in which its problem was set up.
  const clampTime = (at: number) => Math.round(Math.min(stop, Math.max(labRules?.start ?? 0, at)));

  /**
   * Handles a click. A command's label seeks to the command's time. A chart's title or restart
   * marker opens the "Why?" explanation for the chart's subject. If explanations are unavailable,
   * as in an unsolved lab, a restart marker seeks to its time and a title selects the subject.
   * Outside a lab, the explanation then opens when the first diagnosis arrives.
   */
  function onSelect(entity: string | null): void {
    const command = view?.commands.find(({ event }) => entity === `event/${event}`);
    if (command !== undefined) {
      session.look({ at: clampTime(command.at) });
      if (labRules === undefined) select(store, parseSelection(entity));
      return;
    }
    const { name, restartAt } = parseChartEntity(entity);
    const subject = view?.charts.find((series) => series.name === name)?.subject;
    const at = restartAt === undefined ? instant.at : clampTime(restartAt);
    if (!subject) return;
    if (canAskWhy(store.getState())) {
      askWhy(store, subject, { at });
      return;
    }
    if (restartAt !== undefined) session.look({ at });
    else select(store, parseSelection(subject));
    if (labRules === undefined) askWhyOnceDiagnosed(store, subject, at);
  }

  function seekTo(event: PointerEvent<HTMLElement>): void {
    const { left, right } = getPlotRange(size.width, scale);
    const fraction = (getPointerPosition(event.currentTarget, event).x - left) / (right - left);
    session.seek({ at: clampTime(from + fraction * (to - from)) });
  }

  function startDrag(event: PointerEvent<HTMLElement>): void {
    const isOnMark = event.target instanceof Element && event.target.closest('[data-entity]');
    const isPrimaryButton = event.button === 0;
    if (!isPrimaryButton || isOnMark || isDragging.current) return;
    isDragging.current = true;
    event.currentTarget.setPointerCapture(event.pointerId);
    session.scrubStart();
    seekTo(event);
  }

  function endDrag(): void {
    if (isDragging.current) session.scrubEnd();
    isDragging.current = false;
  }

  return (
    <div
      className="charts"
      onPointerDown={startDrag}
      onPointerMove={(event) => isDragging.current && seekTo(event)}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
    >
      <Drawing
        className="charts-drawing"
        caption={chartTexts[lang].caption}
        marks={{ ...canvas, marks }}
        scale={scale}
        draw={drawMarks}
        onSelect={onSelect}
      />
    </div>
  );
}
