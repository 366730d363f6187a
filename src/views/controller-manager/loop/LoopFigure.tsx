/**
 * A controller's loop as the lesson figures `queue` and `reconcile`. Each step of a lesson names
 * layers in `show`, which choose what the figure reveals.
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
import { layoutLoop } from './loopLayout';

/**
 * The layer `chart` opens the statechart. A layer named after a part, such as `cache`, highlights
 * it.
 */
export default function ControllerFigure(props: FigureProps) {
  return props.show.has('chart') ? (
    <ReconcileFigure {...props} />
  ) : (
    <Loop {...props} highlighted={props.show} />
  );
}

/** The keys stay hidden until the layer `keys`, because the lesson asks what the queue holds. */
export function QueueFigure(props: FigureProps) {
  return <Loop {...props} hidesKeys={!props.show.has('keys')} />;
}

function Loop(props: FigureProps & { highlighted?: ReadonlySet<string>; hidesKeys?: boolean }) {
  const { instant, show, lang, size, bounds, selection, highlighted, hidesKeys = false } = props;
  const model = instant.objects.get('loops');
  const loops = model?.kind === 'loops' ? Object.entries(model.loops) : [];
  // A layer may name the controller to show.
  const [, view] = loops.find(([layer]) => show.has(layer)) ?? loops[0] ?? [];
  // Only a delayed key counts down. Without one, a constant time spares a layout in each frame.
  const now = view?.queue[0]?.dueAt ? instant.at : 0;
  const drawing = useMemo(() => {
    const canvas = fitInsideCanvas(bounds);
    // The loop is drawn whole, so all its marks go on a layer that is shown.
    const [layer = ''] = show;
    const marks = view ? layoutLoop({ ...canvas, view, now, lang, highlighted, hidesKeys }) : [];
    return placeOnStage({ ...canvas, marks: assignLayer(layer, marks) }, canvas.scale, {
      size,
      bounds,
      selection,
    });
  }, [view, now, lang, highlighted, hidesKeys, show, size, bounds, selection]);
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
