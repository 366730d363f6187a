import '../../../viz/sheetFigure.css';
import { type PointerEvent, useState } from 'react';
import type { FigureProps } from '../../../hooks/viewProps';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { interpolateStages } from '../node-columns/pictureMotion';
import { createCachedLayout } from './placementCache';
import { getPlacementScale, isBindingScoredPod, scaleBounds } from './placementContext';
import { texts } from './placementTexts';

/** Lesson figure of pods and the nodes that they can or cannot be scheduled on. */
export default function PlacementFigure(props: FigureProps) {
  const { instant, size, show, allLayers = show, transition, lang, onSelect } = props;
  const [hoveredFragment, setHoveredFragment] = useState<string | null>(null);
  const [layoutFrom] = useState(createCachedLayout);
  const [layoutTo] = useState(createCachedLayout);
  const [layoutDecided] = useState(createCachedLayout);
  const scale = getPlacementScale(props.bounds, props.variant, props);
  const bounds = scaleBounds(props.bounds, scale);
  const input = {
    instant,
    bounds,
    show,
    allLayers,
    lang,
    controls: props.controls,
    selection: hoveredFragment ?? props.selection,
  };
  const from = layoutFrom({ ...input, show: transition?.fromLayers ?? show });
  const to =
    transition && layoutTo({ ...input, instant: { ...instant, objects: transition.objects } });
  const share = transition?.share ?? 0;
  // The totals and the choice appear first, and only then does the pod leave for its node.
  const decided =
    transition && isBindingScoredPod(input, transition.objects)
      ? [layoutDecided({ ...input, show: new Set([...show, 'sums']) })]
      : [];
  const marks = to ? interpolateStages([from, ...decided, to], share) : from;
  // Hovering over a message fragment highlights its nodes.
  function onPointerOver({ target }: PointerEvent): void {
    const fragment =
      target instanceof Element ? target.closest('[data-entity^="fragment-"]') : null;
    setHoveredFragment(fragment?.getAttribute('data-entity') ?? null);
  }
  return (
    <div
      className="sheets placement"
      onPointerOver={onPointerOver}
      onPointerLeave={() => setHoveredFragment(null)}
    >
      <Drawing
        className="sheets-drawing"
        caption={texts[lang].caption}
        marks={{ width: size.width / scale, height: size.height / scale, marks }}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
        onControl={props.onControl}
      />
    </div>
  );
}

export { buildPlacementTable } from './placementFilterResults';
