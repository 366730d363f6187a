import { useLayoutEffect, useRef, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { interpolateMarks } from '../../viz/interpolateMarks';
import type { Mark } from '../../viz/marks';

const TRANSITION_MS = 320;
/** A transition starts here, so that its first frame already answers the move. */
const FIRST_PROGRESS = 0.1;

/** Returns the marks on their way to `target`. They jump if the canvas has changed. */
export function useMarkMotion(
  target: readonly Mark[],
  canvas: object,
  isImmediate: boolean,
): readonly Mark[] {
  const isReduced = useOrreryState(({ view }) => view.reducedMotion);
  const [shown, setShown] = useState(target);
  const latest = useRef({ marks: target, canvas });
  useLayoutEffect(() => {
    const { marks: from, canvas: previousCanvas } = latest.current;
    const jumps = isImmediate || isReduced || previousCanvas !== canvas || from === target;
    const startedAt = performance.now();
    let request = 0;
    function showFrame(): void {
      const progress = jumps ? 1 : FIRST_PROGRESS + (performance.now() - startedAt) / TRANSITION_MS;
      const marks =
        progress >= 1 ? target : interpolateMarks(from, target.map(switchAtOnce), progress);
      latest.current = { marks, canvas };
      setShown(marks);
      if (progress < 1) request = requestAnimationFrame(showFrame);
    }
    showFrame();
    return () => cancelAnimationFrame(request);
  }, [target, canvas, isImmediate, isReduced]);
  return shown;
}

/** A mark takes its new look and its new meaning immediately, and only then travels. */
function switchAtOnce(mark: Mark): Mark {
  return mark.timeSpan === undefined ? { ...mark, timeSpan: [0, 0.6] } : mark;
}
