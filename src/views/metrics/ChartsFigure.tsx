/** Metric charts in a lesson. `show` names the charts, which are drawn up to the current time. */

import type { FigureProps } from '../../hooks/viewProps';
import { MAX_CHARTS } from '../../sim/kube/contract/chartNames';
import { placeOnStage } from '../../viz/arrange';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { chooseScale } from '../../viz/labelSize';
import { chartTexts } from './chartTexts';
import { layoutCharts } from './layoutCharts';

/** A figure wider than `fromWidth` is scaled up, by at most `max`. */
const WIDE_SCALE = { fromWidth: 900, max: 1.2 };
/** The height of the time axis and the command labels below the charts. */
const FOOTER_HEIGHT = 60;
const MARGIN = 12;
const MIN_CANVAS = { width: 280, height: 200 };
/** The figure is scaled up only as far as each chart keeps this height, in unscaled pixels. */
const MIN_CHART_HEIGHT = 84;

export default function ChartsFigure(props: FigureProps) {
  const { instant, transition, size, bounds, show, lang, selection } = props;
  // During an animated transition, read the samples from its end state, which covers every time
  // that the cursor passes on the way.
  const view = (transition?.objects ?? instant.objects).get('charts');
  if (view?.kind !== 'charts') return null;
  const charts = [...show]
    .flatMap((name) => view.charts.filter((series) => series.name === name))
    .slice(0, MAX_CHARTS);
  const maxScale = Math.min(WIDE_SCALE.max, bounds.width / WIDE_SCALE.fromWidth);
  const scaleToFit = bounds.height / (FOOTER_HEIGHT + MIN_CHART_HEIGHT * charts.length);
  const scale = chooseScale(bounds, props.variant, Math.min(maxScale, scaleToFit), MIN_CANVAS);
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
