/** The lesson's figure, showing another run than the lesson's: an attempt or a dial. */

import { useEffect, useMemo } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import { LessonFigure } from './LessonFigure';
import { layoutAttemptBounds } from './lessonLayout';
import { lessonTexts } from './lessonTexts';
import { useEscapeKey, useLessonKeys } from './useLessonKeys';

const NO_LAYERS: readonly string[] = [];

interface Props {
  readonly layers: readonly string[] | undefined;
  /** Dims the picture, because it does not show what is being asked for. */
  readonly isStale?: boolean;
  readonly onEscape: () => void;
}

export function AttemptFigure({ layers, isStale, onEscape }: Props) {
  // An embedded lesson has a container, and must not take the page's landmark or its id.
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
        <LessonFigure size={size} bounds={bounds} layers={layers} whatIfLayers={NO_LAYERS} />
      )}
    </main>
  );
}
