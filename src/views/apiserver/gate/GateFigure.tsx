/** The request's picture as a lesson figure. */

import '../../../viz/sheetFigure.css';
import { useMemo } from 'react';
import { listStageFindings } from '../../../explain/request/stageFindings';
import type { FigureProps } from '../../../hooks/viewProps';
import type { RequestTrace } from '../../../sim/apiserver/traceBuilder';
import { placeOnStage } from '../../../viz/arrange';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { fitInsideCanvas } from '../../../viz/fluidCanvas';
import { type GateLayoutInput, layoutGate } from './gateLayout';
import { gateTexts } from './gateTexts';

export default function GateFigure(props: FigureProps) {
  const { instant, show, transition, lang, size, bounds, selection, onSelect } = props;
  const [gate = null, next] = [instant, transition].map((source) => {
    const view = source?.objects.get('gate');
    return view?.kind === 'gate' ? view : null;
  });
  const current = show.has('request') ? (gate?.trace ?? null) : null;
  const { trace, reached } = advanceRequest(current, next?.trace ?? null, transition?.share ?? 0);
  const drawing = useMemo(
    () => fitGate({ gate, trace, reached, show, lang, selection }, { size, bounds }),
    [gate, trace, reached, show, lang, selection, size, bounds],
  );
  if (gate === null) return null;
  return (
    <div className="sheets">
      <Drawing
        className="sheets-drawing"
        caption={gateTexts[lang].caption}
        {...drawing}
        draw={drawMarks}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Between two moments, a request reaches the stages that it passed one after the other. */
export function advanceRequest(
  from: RequestTrace | null,
  to: RequestTrace | null,
  share: number,
): Pick<GateLayoutInput, 'trace' | 'reached'> {
  if (from === null || from.id !== to?.id || from.stage === to.stage) return { trace: from };
  const [start = 0, end = 0] = [from, to].map(
    (trace) => listStageFindings(trace, 'en').filter(({ outcome }) => outcome !== 'ahead').length,
  );
  return { trace: to, reached: start + Math.floor((end - start) * share) };
}

/** Centers the figure in `bounds`, scaled down if it needs more height than the canvas has. */
export function fitGate(
  input: Omit<GateLayoutInput, 'width' | 'height'>,
  stage: Pick<FigureProps, 'size' | 'bounds'>,
) {
  const canvas = fitInsideCanvas(stage.bounds);
  const layout = layoutGate({ ...input, ...canvas });
  const scale = Math.min(canvas.scale, Math.max(0.25, (stage.bounds.height - 4) / layout.height));
  return placeOnStage(layout, scale, { ...stage, selection: input.selection });
}
