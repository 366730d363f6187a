/** The charts as a lesson's figure. Each layer is a chart, drawn up to the scene's time. */

import type { FigureProps } from '../../hooks/viewProps';
import { MAX_CHARTS } from '../../sim/inspection/chartNames';
import { placeOnStage } from '../../viz/arrange';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { chartTexts } from './chartTexts';
import { layoutCharts } from './layoutCharts';

const MARGIN = 12;
/** A projector's larger text needs this much height for each chart, in unscaled pixels. */
const MIN_CHART_HEIGHT = 84;

export default function ChartsFigure(props: FigureProps) {
  const { instant, transition, size, bounds, show, lang, selection } = props;
  // The end of an animation has the samples that the cursor passes on its way.
  const view = (transition?.objects ?? instant.objects).get('charts');
  if (view?.kind !== 'charts') return null;
  const charts = [...show]
    .flatMap((name) => view.charts.filter((series) => series.name === name))
    .slice(0, MAX_CHARTS);
  const maxScale = props.variant === 'projector' ? 1.5 : Math.min(1.2, bounds.width / 900);
  const fit = bounds.height / (60 + MIN_CHART_HEIGHT * charts.length);
  const scale = Math.max(1, Math.min(maxScale, fit));
  const canvas = { width: bounds.width / scale, height: (bounds.height - MARGIN) / scale };
  const marks = layoutCharts({
    ...{ view, charts, lang, ...canvas },
    from: 0,
    to: view.end,
    cursor: instant.at,
    showsFuture: false,
    getEntity: ({ subject, name }) => subject || name,
  });
  const height = Math.min(canvas.height, Math.max(0, ...marks.map((mark) => mark.y + mark.height)));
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
