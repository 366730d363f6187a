/**
 * The tab that draws how the scheduler chose a pod's node, and explains the part that is clicked.
 */

import '../../../viz/explainedDrawing.css';
import { useMemo, useState } from 'react';
import { useIsPaused } from '../../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import type { PanelProps } from '../../../hooks/viewProps';
import type { AttemptRef } from '../../../sim/scheduler/boardQueries';
import { select } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { highlightMarks } from '../../../viz/marks';
import { animateBinding, getBindingProgress } from './animateBinding';
import { decisionTexts } from './decisionTexts';
import type { Decision } from './describeAttempt';
import { layoutDecision } from './layoutDecision';
import { useLatestDecision } from './useLatestDecision';

/** Scales the drawing's 12 px text to 15 px, and to 18 px on a projector. `article` is a phone. */
const MIN_SCALE = { study: 1.25, article: 1.25, projector: 1.5 };
/** On a stage larger than this, the text grows. */
const USUAL_CANVAS = { width: 700, height: 440 };
/** The text shrinks if the canvas would be narrower than this. */
const MIN_CANVAS_WIDTH = 260;

export function DecisionTab(props: PanelProps & Omit<Decision, 'matrix'>) {
  const { board, attempt, lang, instant, side } = props;
  const { store } = useOrrery();
  const [selection, setSelection] = useState<string | null>(null);
  const { containerRef, width, height, scale } = useFittedCanvas(props);
  const { decision, isCurrent } = useLatestDecision(board, attempt, side);
  const bindingProgress = useBindingProgress(decision?.attempt, instant.at);
  // An attempt records its own nodes. The names are joined so that the memo compares them by value.
  const joinedNodeNames = decision?.attempt ? '' : listNodeNames(instant).join();
  const drawing = useMemo(() => {
    if (decision === undefined) return undefined;
    const input = { ...decision, width, height, lang, nodeNames: joinedNodeNames.split(',') };
    const layout = layoutDecision(input);
    const marks = animateBinding(input, layout.marks, bindingProgress);
    return { ...layout, marks: highlightMarks(marks, selection) };
  }, [decision, width, height, lang, joinedNodeNames, selection, bindingProgress]);

  function onSelect(id: string | null): void {
    setSelection(id === selection ? null : id);
    if (id !== null && instant.objects.get(id)) select(store, { kind: 'entity', id });
  }
  const selected = drawing?.marks.find(({ target }) => target?.entity === selection);
  return (
    <div className="explained-drawing" data-busy={!isCurrent}>
      <div ref={containerRef}>
        {drawing && (
          <Drawing
            className="sheets-drawing"
            caption={decisionTexts[lang].caption}
            marks={drawing}
            draw={drawMarks}
            scale={scale}
            onSelect={onSelect}
          />
        )}
      </div>
      <footer data-selected={selected !== undefined}>
        <p aria-live="polite">
          {selected?.target?.label ?? (decision && getFootnote({ ...decision, lang }))}
        </p>
      </footer>
    </div>
  );
}

/** Measures the element that gets `containerRef`. The canvas's size is in unscaled units. */
function useFittedCanvas({ size: stage, variant }: PanelProps) {
  const [containerRef, measured] = useSize<HTMLDivElement>();
  const container = measured?.width ? measured : stage;
  const scaleToFit = Math.min(
    container.width / USUAL_CANVAS.width,
    stage.height / USUAL_CANVAS.height,
  );
  const maxScale = Math.max(1, container.width) / MIN_CANVAS_WIDTH;
  const scale = Math.min(Math.max(MIN_SCALE[variant], scaleToFit), maxScale);
  // On a phone the container takes the picture's height, so the picture asks for none.
  const height = variant === 'article' ? 0 : Math.floor(container.height / scale);
  return { containerRef, width: Math.floor(container.width / scale), height, scale };
}

/** While the run is paused, the pod stays at its start, because on its way it hides the scores. */
function useBindingProgress(attempt: AttemptRef | undefined, now: number): number {
  const reducedMotion = useOrreryState(({ view }) => view.reducedMotion);
  const isPaused = useIsPaused();
  return isPaused || reducedMotion ? 0 : getBindingProgress(attempt, now);
}

function listNodeNames({ objects }: PanelProps['instant']): string[] {
  return [...objects.values()].flatMap((view) => (view.kind === 'node' ? view.name : []));
}

/** The scheduler's own words for a failed attempt, or else a hint. */
function getFootnote({ board: { pod }, attempt, matrix, lang }: Decision): string {
  if (pod === null) return decisionTexts[lang].createPod;
  if (attempt === undefined) return '';
  const message =
    matrix?.error ||
    matrix?.messageParts.map((part) => (typeof part === 'string' ? part : part.text)).join('') ||
    pod.status.conditions?.find(({ reason }) => reason === 'SchedulerError')?.message;
  return message ? `FailedScheduling: ${message}` : decisionTexts[lang].hint;
}
