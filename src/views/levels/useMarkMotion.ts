/** Animates the shapes (marks) in the drawing of a level when its layout changes. */

import { useLayoutEffect, useRef, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { interpolateMarks } from '../../viz/interpolateMarks';
import type { Mark } from '../../viz/marks';

const TRANSITION_MS = 320;
/** The `timeSpan` (start and end, as fractions of the transition) for marks that do not set one. */
const TRAVEL_SPAN = [0, 0.6] as const;
/** A transition starts at this progress, so that its first frame already shows a change. */
const FIRST_PROGRESS = 0.1;

/**
 * Returns the marks to draw now, while animating from the previously drawn marks to `target`. The
 * animation is skipped if `isImmediate` is set, `canvas` has changed or motion is reduced.
 */
export function useMarkMotion(
  target: readonly Mark[],
  canvas: object,
  isImmediate: boolean,
  durationMs = TRANSITION_MS,
): readonly Mark[] {
  const reducedMotion = useOrreryState(({ view }) => view.reducedMotion);
  const [shown, setShown] = useState(target);
  const onScreen = useRef({ marks: target, canvas });
  useLayoutEffect(() => {
    const { marks: from, canvas: previousCanvas } = onScreen.current;
    const skipsAnimation =
      isImmediate || reducedMotion || previousCanvas !== canvas || from === target;
    const startedAt = performance.now();
    let frameRequest = 0;
    function showFrame(): void {
      const progress = skipsAnimation
        ? 1
        : FIRST_PROGRESS + (performance.now() - startedAt) / durationMs;
      const marks =
        progress >= 1 ? target : interpolateMarks(from, target.map(withTimeSpan), progress);
      onScreen.current = { marks, canvas };
      setShown(marks);
      if (progress < 1) frameRequest = requestAnimationFrame(showFrame);
    }
    showFrame();
    return () => cancelAnimationFrame(frameRequest);
  }, [target, canvas, isImmediate, reducedMotion, durationMs]);
  return shown;
}

/**
 * Gives a mark the default `timeSpan`. That span starts at 0, so the mark's style and click target
 * switch at the start of the transition instead of at its end.
 */
function withTimeSpan(mark: Mark): Mark {
  return mark.timeSpan === undefined ? { ...mark, timeSpan: TRAVEL_SPAN } : mark;
}
