/** The charts on the stage. Dragging over them moves the run's cursor. */

import './charts.css';
import { type PointerEvent, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getPointerPosition } from '../../hooks/useSize';
import type { PanelProps } from '../../hooks/viewProps';
import { askWhy } from '../../store/actions/diagnosis';
import { parseSelection } from '../../store/selection';
import { select } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { chartTexts } from './chartTexts';
import { layoutCharts } from './layoutCharts';
import { getAxisScale, getPlotRange } from './plotRange';
import { useTimeAxis } from './timeAxis';
import { canAskWhy, useChartsView, useDashedView } from './useChartsView';

export default function ChartsPanel({ instant, size }: PanelProps) {
  const { store, session, labRules } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const scale = useOrreryState(({ view }) => getAxisScale(size.width, view.theme));
  const listed = useOrreryState(({ run }) => run?.input.scenario.charts);
  const isUnsolvedLab = !useOrreryState(canAskWhy) && labRules !== undefined;
  // The other charts show symptoms. CoreDNS has one only where it is the cause.
  const names = isUnsolvedLab ? listed?.filter((name) => name !== 'dns') : listed;
  const { from, to, stop } = useTimeAxis();
  const view = useChartsView(stop, names, instant.at);
  const other = useDashedView(stop, view?.charts.map(({ name }) => name) ?? []);
  const isDragging = useRef(false);
  if (view === null)
    return (
      <p className="charts-loading" role="status" data-busy="true">
        {chartTexts[lang].loading}
      </p>
    );
  const canvas = { width: size.width / scale, height: size.height / scale };
  const marks = layoutCharts({
    ...{ view, other, from, to, lang, ...canvas },
    charts: view.charts,
    cursor: instant.at,
    showsFuture: true,
    getEntity: ({ name }, at) => ['chart', name, at ?? []].flat().join('/'),
  });
  const clampTime = (at: number) => Math.round(Math.min(stop, Math.max(labRules?.start ?? 0, at)));

  function explain(entity: string | null): void {
    const command = view?.commands.find(({ event }) => entity === `event/${event}`);
    if (command !== undefined) {
      session.look({ at: clampTime(command.at) });
      if (labRules === undefined) select(store, parseSelection(entity));
      return;
    }
    const [, name, time] = entity?.split('/') ?? [];
    const subject = view?.charts.find((series) => series.name === name)?.subject;
    const at = time === undefined ? instant.at : clampTime(Number(time));
    if (!subject) return;
    if (canAskWhy(store.getState())) askWhy(store, subject, { at });
    else if (time !== undefined) session.look({ at });
    else select(store, parseSelection(subject));
  }

  function seekTo(event: PointerEvent<HTMLElement>): void {
    const { left, right } = getPlotRange(size.width, scale);
    const share = (getPointerPosition(event.currentTarget, event).x - left) / (right - left);
    session.seek({ at: clampTime(from + share * (to - from)) });
  }

  function startDrag(event: PointerEvent<HTMLElement>): void {
    const isOnMark = event.target instanceof Element && event.target.closest('[data-entity]');
    if (event.button !== 0 || isOnMark || isDragging.current) return;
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
        onSelect={explain}
      />
    </div>
  );
}
