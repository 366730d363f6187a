/**
 * The lesson figures `queue` and `reconcile`, which draw a controller's loop from informer to
 * worker. `show` holds the names of the layers that the current lesson step reveals.
 */

import '../../../viz/sheetFigure.css';
import { useMemo } from 'react';
import { loopTexts } from '../../../explain/reconcile/loopTexts';
import type { FigureProps } from '../../../hooks/viewProps';
import { placeOnStage } from '../../../viz/arrange';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { fitInsideCanvas } from '../../../viz/fluidCanvas';
import { assignLayer } from '../../../viz/marks';
import { ReconcileFigure } from '../../charts/PathFigure';
import { layoutWorkQueue } from './layoutWorkQueue';

/**
 * Draws the statechart of a reconcile if the layer `chart` is shown, and otherwise the loop. A
 * layer named after a part of the loop, such as `cache`, highlights that part.
 */
export default function ControllerFigure(props: FigureProps) {
  return props.show.has('chart') ? (
    <ReconcileFigure {...props} />
  ) : (
    <Loop {...props} highlighted={props.show} />
  );
}

/**
 * Draws the loop, but hides the work queue's keys until the layer `keys` is shown, because the
 * lesson first has the student guess them.
 */
export function WorkQueueFigure(props: FigureProps) {
  return <Loop {...props} hidesKeys={!props.show.has('keys')} />;
}

function Loop(props: FigureProps & { highlighted?: ReadonlySet<string>; hidesKeys?: boolean }) {
  const { instant, show, lang, size, bounds, selection, highlighted, hidesKeys = false } = props;
  const model = instant.objects.get('loops');
  const loops = model?.kind === 'loops' ? Object.entries(model.loops) : [];
  // A layer may name the controller to show.
  const [, view] = loops.find(([layer]) => show.has(layer)) ?? loops[0] ?? [];
  // The time is needed only for a delayed key's countdown. Otherwise it is fixed at 0, so that the
  // layout is not recomputed in every frame.
  const now = view?.queue[0]?.dueAt ? instant.at : 0;
  const drawing = useMemo(() => {
    const canvas = fitInsideCanvas(bounds, props.variant);
    // Only shapes on a visible layer are drawn, so the whole loop is assigned to the first such
    // layer.
    const [layer = ''] = show;
    const marks = view
      ? layoutWorkQueue({ ...canvas, view, now, lang, highlighted, hidesKeys })
      : [];
    return placeOnStage({ ...canvas, marks: assignLayer(layer, marks) }, canvas.scale, {
      size,
      bounds,
      selection,
    });
  }, [view, now, lang, highlighted, hidesKeys, show, size, bounds, props.variant, selection]);
  return (
    <div className="sheets">
      <Drawing
        className="sheets-drawing"
        caption={loopTexts[lang].caption}
        {...drawing}
        draw={drawMarks}
        onSelect={props.onSelect}
      />
    </div>
  );
}
