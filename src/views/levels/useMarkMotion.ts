/** Animates the shapes (marks) of a level's drawing when its layout changes. */

import { useLayoutEffect, useRef, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { interpolateMarks } from '../../viz/interpolateMarks';
import type { Mark } from '../../viz/marks';

const TRANSITION_MS = 320;
/** The part of a transition in which a mark travels, unless it names its own. */
const TRAVEL_SPAN = [0, 0.6] as const;
/** A transition starts at this progress, so that its first frame already shows a response. */
const FIRST_PROGRESS = 0.1;

/** Animates from the marks on screen to `target`. They jump if the canvas has changed. */
export function useMarkMotion(
  target: readonly Mark[],
  canvas: object,
  isImmediate: boolean,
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
        : FIRST_PROGRESS + (performance.now() - startedAt) / TRANSITION_MS;
      const marks =
        progress >= 1 ? target : interpolateMarks(from, target.map(withTimeSpan), progress);
      onScreen.current = { marks, canvas };
      setShown(marks);
      if (progress < 1) frameRequest = requestAnimationFrame(showFrame);
    }
    showFrame();
    return () => cancelAnimationFrame(frameRequest);
  }, [target, canvas, isImmediate, reducedMotion]);
  return shown;
}

/** With a time span, a mark takes its new look and click target immediately, and then travels. */
function withTimeSpan(mark: Mark): Mark {
  return mark.timeSpan === undefined ? { ...mark, timeSpan: TRAVEL_SPAN } : mark;
}
