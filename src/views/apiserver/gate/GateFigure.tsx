/** Renders the request pipeline figure, in lessons and as an Explore panel. */

import '../../../viz/sheetFigure.css';
import { useState } from 'react';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { FigureProps, PanelProps } from '../../../hooks/viewProps';
import { findLessonStepAt } from '../../../store/lessonSteps';
import { changeView, select } from '../../../store/store';
import { centerVertically, placeOnStage } from '../../../viz/arrange';
import { CaptionedDrawing, Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { fitFluidCanvas } from '../../../viz/fluidCanvas';
import { getExploreLayers } from './gateFlags';
import { type GateLayoutInput, layoutGate } from './gateLayout';
import { gateTexts } from './gateTexts';

export default function GateFigure(props: FigureProps) {
  const { instant, show, transition, lang, onSelect } = props;
  const [gate, upcoming] = [instant.objects.get('gate'), transition?.objects.get('gate')];
  if (gate?.kind !== 'gate') return null;
  const next = upcoming?.kind === 'gate' ? { gate: upcoming, share: transition?.share ?? 0 } : null;
  const texts = gateTexts[lang];
  const drawing = fitGate({ gate, show, next, texts }, props);
  return (
    <div className="sheets">
      <Drawing
        className="sheets-drawing"
        caption={texts.caption}
        {...drawing}
        draw={drawMarks}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Centers the figure in `bounds`, scaled down if it needs more height than the canvas has. */
export function fitGate(
  input: Pick<GateLayoutInput, 'gate' | 'show' | 'next' | 'texts'>,
  stage: Pick<FigureProps, 'size' | 'bounds' | 'selection'>,
) {
  const canvas = fitFluidCanvas(stage.bounds);
  const { height, marks } = layoutGate({ ...input, ...canvas.paper, isNarrow: canvas.isNarrow });
  const scale = Math.min(canvas.scale, Math.max(0.25, (stage.bounds.height - 4) / height));
  // Without a request, the space for the sender and the response stays empty.
  const centered = input.show.has('request') ? marks : centerVertically(marks, height);
  return placeOnStage({ ...canvas.paper, height, marks: centered }, scale, stage);
}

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
    changeView(store, { setting, dock: 'inspect', hint: false });
  };
  const show = getExploreLayers(layers ?? [], gate);
  const texts = gateTexts[lang];
  const canvas = { ...size, height: variant === 'article' ? 404 : size.height - CAPTION_HEIGHT };
  const bounds = { ...canvas, x: 2, y: 0, width: size.width - 4 };
  const drawing = fitGate({ gate, show, next: null, texts }, { size: canvas, bounds, selection });
  return (
    <CaptionedDrawing
      caption={texts.caption}
      {...drawing}
      selection={selection}
      onSelect={onSelect}
    />
  );
}
