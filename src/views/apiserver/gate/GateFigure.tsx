/** Renders the request pipeline figure, in lessons and as an Explore panel. */

import '../cluster.css';
import './gate.css';
import { useState } from 'react';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { FigureProps, PanelProps } from '../../../hooks/viewProps';
import type { Size } from '../../../scenario/panel';
import { findLessonStepAt } from '../../../store/lessonSteps';
import { changeView, select } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawCluster } from '../drawCluster';
import { getExploreLayers, getGateScale } from './gateGeometry';
import { layoutGate } from './gateLayout';
import { gateTexts } from './gateTexts';

export default function GateFigure(props: FigureProps) {
  const { instant, show, allLayers = show, transition, lang, variant, onSelect } = props;
  const [gate, upcoming] = [instant.objects.get('gate'), transition?.objects.get('gate')];
  if (gate?.kind !== 'gate') return null;
  const next = upcoming?.kind === 'gate' ? { gate: upcoming, share: transition?.share ?? 0 } : null;
  const scale = getGateScale(props.bounds, allLayers, show);
  const unscale = ({ width, height }: Size) => ({ width: width / scale, height: height / scale });
  const bounds = { ...unscale(props.bounds), x: props.bounds.x / scale, y: props.bounds.y / scale };
  const size = unscale(props.size);
  return (
    <div className={`cluster-map gate-map in-lesson ${variant}`}>
      <Drawing
        className="cluster-drawing"
        caption={gateTexts[lang].caption}
        marks={layoutGate({
          ...props,
          size,
          bounds,
          gate,
          allLayers,
          next,
          texts: gateTexts[lang],
        })}
        draw={drawCluster}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Below this size the figure is scaled down. */
const MIN_SIZE = { width: 980, height: 420 };
/** Space for the description of a clicked mark. */
const CAPTION_HEIGHT = 44;

/** Shows the figure of the lesson step at the cursor, on any branch. */
export function GatePanel({ size, side, variant }: PanelProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  const layers = useOrreryState(({ run, place, instant }) => {
    if (run === null) return undefined;
    const { lesson } = run.input.scenario;
    // The summary task uses the last step's figure, whenever its actions take place.
    const isTask = place.page === 'stage' && place.fromLessonStep === lesson.length;
    return lesson.at(isTask ? -1 : findLessonStepAt(run.lesson.steps, instant.at))?.scene?.show;
  });
  const { store } = useOrrery();
  const [selection, setSelection] = useState<string | null>(null);
  const gate = new Map(usePanelQuery('figureViews', { figure: 'gate' }, side)).get('gate');
  if (gate?.kind !== 'gate') return <div data-busy />;
  /**
   * Clicking the server, a flag or the token file opens the server's card, where they can be
   * changed.
   */
  const onSelect = (id: string | null) => {
    setSelection(id);
    const setting = id === 'token-file' ? 'tokens' : (id?.match(/^switch-(.+)/)?.[1] ?? '');
    if (side !== 'own' || (setting === '' && id !== gate.id)) return;
    select(store, { kind: 'entity', id: gate.id });
    changeView(store, { setting, inspectorOpen: true, hint: false });
  };
  const show = getExploreLayers(layers ?? [], gate);
  const isNarrow = size.width < 620;
  const height = variant === 'article' ? 404 : size.height - CAPTION_HEIGHT;
  const scale = Math.max(
    0.5,
    isNarrow
      ? Math.min(1, height / 404)
      : Math.min(1, size.width / MIN_SIZE.width, height / MIN_SIZE.height),
  );
  const canvasSize = {
    width: Math.floor(isNarrow ? size.width : size.width / scale),
    height: Math.floor(height / scale),
  };
  const margin = isNarrow ? 1 : 16;
  const bounds = { ...canvasSize, x: margin, y: 0, width: canvasSize.width - 2 * margin };
  const marks = layoutGate({
    gate,
    size: canvasSize,
    bounds,
    show,
    allLayers: show,
    next: null,
    selection,
    texts: gateTexts[lang],
  });
  return (
    <div className="cluster-map gate-map in-lesson">
      <Drawing
        className="cluster-drawing"
        caption={gateTexts[lang].caption}
        marks={marks}
        draw={drawCluster}
        scale={scale}
        onSelect={onSelect}
      />
      <p aria-live="polite">{marks.shapes.find(({ id }) => id === selection)?.label}</p>
    </div>
  );
}
