/** Panel that charts a workload's pods over time next to its controller's calculation. */

import '../../viz/sheetFigure.css';
import './workloadHistory.css';
import { useEffect, useState } from 'react';
import { Select } from '../../components/Select';
import { usePanelQuery } from '../../hooks/queryHooks';
import { useIsCompared, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import { askWhy } from '../../store/actions/diagnosis';
import { focusWorkload } from '../../store/actions/focus';
import { findRootWorkload } from '../../store/selectors';
import { select } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { highlightMarks } from '../../viz/marks';
import { useLabelScale } from '../../viz/useLabelScale';
import { formatRunTime } from '../../worker/lessons/narration';
import { buildScalingRows, type CalculationRow } from './scalingRows';
import { layoutWorkloadHistory } from './workloadHistoryLayout';
import { formatWorkloadHeadline, texts } from './workloadHistoryTexts';

/** Width of the calculation column, including its gap. */
const CALCULATION_WIDTH = 248;
/** Height of the text above and below the chart. */
const TEXT_ROWS_HEIGHT = 92;
/** Width of the calculation column at projector font size. */
const PROJECTOR_CALCULATION_WIDTH = 304;
/** Height of the calculation column when it is stacked below the chart. */
const STACKED_CALCULATION_HEIGHT = 112;
/** In the kit's units. A narrower chart has the calculation below it. */
const MIN_CHART_WIDTH = 310;
const MIN_CHART_HEIGHT = { wide: 215, stacked: 200 };

/**
 * Shows the workload that the selection belongs to: its pods over time, and the calculation that
 * decides the next step.
 */
export default function WorkloadPanel({ instant, size, variant }: PanelProps) {
  const isCompared = useIsCompared();
  const { store } = useOrrery();
  const labels = texts[useOrreryState(({ view }) => view.lang)];
  const selectedId = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : '',
  );
  const scale = useLabelScale(size, variant);
  const [clickedId, setClickedId] = useState<string | null>(null);
  // The workload stays shown while a node or an event is selected, and after the selected pod is
  // deleted.
  const rememberedId = useOrreryState(({ workload }) => workload);
  const chosenId = findRootWorkload(instant.objects, selectedId) ?? rememberedId;
  const history = usePanelQuery('workloadHistory', { ids: [chosenId] });
  // The query result may still belong to the previous run.
  const shownId =
    chosenId || (!isCompared && findRootWorkload(instant.objects, history?.shortfall.id ?? ''));
  const isFirst = rememberedId === '';
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run resets the selection.
  useEffect(() => {
    if (shownId) focusWorkload(store, shownId);
  }, [store, shownId, isFirst]);
  if (history === undefined) return <div data-busy />;
  if (history === null) return <p className="workload-history">{labels.empty}</p>;
  const { shortfall, selectableWorkloads, calculations, scaling } = history;
  const currentId = chosenId || shortfall.id;
  const chooser = (
    <Select
      translate="no"
      aria-label={labels.workload}
      value={currentId}
      options={[...new Set([...selectableWorkloads, currentId])].map((id) => [
        id,
        id.replace('/default/', '/'),
      ])}
      onChange={handleSelect}
    />
  );
  if (instant.objects.get(currentId) === undefined)
    return (
      <div className="workload-history">
        <header>
          {chooser}
          <p>{labels.absent}</p>
        </header>
      </div>
    );
  const isWide = size.width >= CALCULATION_WIDTH + MIN_CHART_WIDTH * scale;
  const isProjector = variant === 'projector' && size.width >= 900;
  const sidebarWidth = isProjector
    ? PROJECTOR_CALCULATION_WIDTH
    : isWide
      ? CALCULATION_WIDTH
      : variant === 'article'
        ? 0
        : 16;
  const stackedHeight =
    variant === 'article'
      ? 320
      : Math.max(
          MIN_CHART_HEIGHT.stacked * scale,
          size.height - TEXT_ROWS_HEIGHT - STACKED_CALCULATION_HEIGHT,
        );
  const canvas = {
    width: Math.floor((size.width - sidebarWidth) / scale),
    height: Math.floor(
      (isWide
        ? Math.max(MIN_CHART_HEIGHT.wide * scale, size.height - TEXT_ROWS_HEIGHT)
        : stackedHeight) / scale,
    ),
  };
  const chart = layoutWorkloadHistory(history, instant.at, canvas, labels);
  const marks = highlightMarks(chart.marks, selectedId === shortfall.id ? null : selectedId);
  function handleSelect(id: string | null): void {
    setClickedId(id);
    if (id?.includes('/')) select(store, { kind: 'entity', id });
  }
  function openExplanation(): void {
    handleSelect(shortfall.id);
    askWhy(store, shortfall.id);
  }
  return (
    <div
      className={
        isProjector
          ? 'workload-history wide on-projector'
          : isWide
            ? 'workload-history wide'
            : 'workload-history'
      }
      style={{ height: size.height }}
    >
      <header>
        {chooser}
        <p>
          {formatWorkloadHeadline(history, labels)}{' '}
          {shortfall.question !== 'state' && !isCompared && (
            <button type="button" onClick={openExplanation}>
              {labels.why(shortfall)}
            </button>
          )}
        </p>
      </header>
      <div className="sheets live">
        <Drawing
          className="workload-history-drawing"
          caption={labels.caption}
          marks={{ ...chart, marks }}
          draw={drawMarks}
          scale={scale}
          onSelect={handleSelect}
        />
        <p aria-live="polite">
          {marks.find(({ target }) => target?.entity === clickedId)?.target?.label}
        </p>
      </div>
      <div className="workload-history-sums">
        {history.schedule !== null && <code>schedule: "{history.schedule}"</code>}
        {scaling !== null && (
          <>
            <button type="button" onClick={() => handleSelect(scaling.id)}>
              {labels.autoscalerAt(formatRunTime(scaling.at))}
            </button>
            <CalculationTable
              rows={buildScalingRows(scaling, labels)}
              caption={`minReplicas: ${scaling.min}, maxReplicas: ${scaling.max}`}
            />
          </>
        )}
        {calculations.map(({ lines, fields }) => (
          <CalculationTable
            key={lines.at(-1)?.[0]}
            caption={fields}
            rows={lines.map(([term, number, sign = '']) => [
              labels.terms[term],
              `${sign} ${number}`.replace('-', '−'),
            ])}
          />
        ))}
      </div>
    </div>
  );
}

/** Shows a calculation like written arithmetic, with the result under a rule. */
function CalculationTable({
  rows,
  caption,
}: {
  readonly rows: readonly CalculationRow[];
  readonly caption: string;
}) {
  return (
    <table>
      {caption !== '' && <caption>{caption}</caption>}
      <tbody>
        {[...rows.entries()].map(([line, [name, value]]) => (
          <tr key={line}>
            {value === undefined ? (
              <td colSpan={2}>{name}</td>
            ) : (
              <>
                <th scope="row">{name}</th>
                <td>{value}</td>
              </>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
