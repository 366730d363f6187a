/**
 * Draws a lesson's figure for a simulation other than the lesson's own: the student's attempt at a
 * task, or the result of a slider (dial) that changes a setting.
 */

import { useEffect, useMemo } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import { LessonFigure } from './LessonFigure';
import { layoutAttemptBounds } from './lessonLayout';
import { lessonTexts } from './lessonTexts';
import { useEscapeKey, useLessonKeys } from './useLessonKeys';

interface Props {
  /** The optional parts of the figure that are drawn. */
  readonly layers: readonly string[] | undefined;
  /** Dims the picture while it still shows an earlier result. */
  readonly isStale?: boolean;
  readonly onEscape: () => void;
}

export function AttemptFigure({ layers, isStale, onEscape }: Props) {
  // Only a lesson that is embedded in another page has a `containerRef`. It must not claim that
  // page's `main` landmark or the id `stage`.
  const isEmbedded = useOrrery().containerRef !== undefined;
  const labels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const figure = useOrreryState(({ run }) => run?.input.scenario.figure ?? '');
  const [stage, size] = useSize<HTMLElement>();
  const bounds = useMemo(
    () => size && layoutAttemptBounds(size, figure, isProjector),
    [size, figure, isProjector],
  );
  useLessonKeys();
  useEscapeKey(onEscape);
  useEffect(() => stage.current?.focus({ preventScroll: true }), [stage]);
  return (
    <main
      ref={stage}
      className="lesson-figure"
      id={isEmbedded ? undefined : 'stage'}
      role={isEmbedded ? 'group' : undefined}
      tabIndex={-1}
      aria-label={labels.picture}
      aria-busy={isStale}
    >
      {size !== null && bounds !== null && (
        <LessonFigure size={size} bounds={bounds} layers={layers} isAttempt />
      )}
    </main>
  );
}
