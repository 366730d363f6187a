/** Metric charts in a lesson. `show` names the charts, which are drawn up to the current time. */

import type { FigureProps } from '../../hooks/viewProps';
import { MAX_CHARTS } from '../../sim/inspection/chartNames';
import { placeOnStage } from '../../viz/arrange';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { chartTexts } from './chartTexts';
import { layoutCharts } from './layoutCharts';

const MAX_PROJECTOR_SCALE = 1.5;
/** Elsewhere, the text grows in a figure that is wider than `fromWidth`. */
const WIDE_SCALE = { fromWidth: 900, max: 1.2 };
/** The time axis and the commands below the charts. */
const FOOTER_HEIGHT = 60;
const MARGIN = 12;
/** A projector's larger text needs this much height for each chart, in unscaled pixels. */
const MIN_CHART_HEIGHT = 84;

export default function ChartsFigure(props: FigureProps) {
  const { instant, transition, size, bounds, show, lang, selection } = props;
  // During an animation, the samples are read from its end, which has all that the cursor passes.
  const view = (transition?.objects ?? instant.objects).get('charts');
  if (view?.kind !== 'charts') return null;
  const charts = [...show]
    .flatMap((name) => view.charts.filter((series) => series.name === name))
    .slice(0, MAX_CHARTS);
  const maxScale =
    props.variant === 'projector'
      ? MAX_PROJECTOR_SCALE
      : Math.min(WIDE_SCALE.max, bounds.width / WIDE_SCALE.fromWidth);
  const scaleToFit = bounds.height / (FOOTER_HEIGHT + MIN_CHART_HEIGHT * charts.length);
  const scale = Math.max(1, Math.min(maxScale, scaleToFit));
  const canvas = { width: bounds.width / scale, height: (bounds.height - MARGIN) / scale };
  const marks = layoutCharts({
    ...canvas,
    view,
    charts,
    lang,
    from: 0,
    to: view.end,
    cursor: instant.at,
    showsFuture: false,
    getEntity: ({ subject, name }) => subject || name,
  });
  const usedHeight = Math.max(0, ...marks.map((mark) => mark.y + mark.height));
  const height = Math.min(canvas.height, usedHeight);
  return (
    <Drawing
      className="charts-drawing"
      caption={chartTexts[lang].caption}
      {...placeOnStage({ ...canvas, height, marks }, scale, { size, bounds, selection })}
      draw={drawMarks}
      onSelect={props.onSelect}
    />
  );
}
