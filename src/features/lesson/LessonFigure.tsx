/** Draws a lesson's figure. */

import { type ComponentType, useCallback, useMemo } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { FigureProps } from '../../hooks/viewProps';
import { FIGURES, type FigureName } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import { formatSelection, parseSelection } from '../../store/selection';
import { select } from '../../store/store';
import { FIGURE_LOADERS } from '../../views/figureLoaders';
import { useActiveQuestion, useLessonPlaybackState } from './lessonContext';
import { getFigureVariant } from './lessonLayout';

export const FIGURE_COMPONENTS = Object.fromEntries(
  FIGURES.map(({ name }) => [name, lazyComponent(FIGURE_LOADERS[name])]),
) as Readonly<Record<FigureName, ComponentType<FigureProps>>>;

const NO_LAYERS: readonly string[] = [];
const NO_TITLES: FigureProps['titles'] = {};

/** Rerendered for every animation frame. Clicking an entity opens its explanation. */
export function LessonFigure(props: {
  readonly size: Size;
  readonly bounds: FigureProps['bounds'];
  /** Replaces the step's layers. */
  readonly layers?: readonly string[] | undefined;
  /** An attempt has no questions and no selection. */
  readonly isAttempt?: boolean;
}) {
  const { size, bounds, isAttempt = false } = props;
  const { store } = useOrrery();
  const name = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const lang = useOrreryState(({ view }) => view.lang);
  const still = useOrreryState(({ view }) => view.reducedMotion);
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const titles = useOrreryState(({ run }) => run?.input.scenario.titles) ?? NO_TITLES;
  const shot = useLessonPlaybackState((playback) => playback.sceneFrame);
  const step = useLessonPlaybackState((playback) => playback.step);
  const touchedLayers = useLessonPlaybackState((playback) => playback.touchedLayers);
  const layers =
    props.layers ??
    touchedLayers ??
    lesson?.[Math.min(step, lesson.length - 1)]?.scene?.show ??
    NO_LAYERS;
  const show = useMemo(() => new Set(layers), [layers]);
  const allLayers = useMemo(
    () => new Set(lesson?.flatMap(({ scene }) => scene?.show ?? [])),
    [lesson],
  );
  const activeQuestion = useActiveQuestion();
  const isQuestionOpen = activeQuestion?.state === 'open' && !isAttempt;
  const isSelectionDisabled = isQuestionOpen || isAttempt;
  const onSelect = useCallback(
    (id: string | null) => {
      // Any explanation would reveal the answer.
      if (!isSelectionDisabled) select(store, parseSelection(id));
    },
    [isSelectionDisabled, store],
  );
  if (name === null || shot === null) return null;
  const FigureComponent = FIGURE_COMPONENTS[name];
  const { transition } = shot;
  // New layers appear with the step's first movement.
  const previousLayers =
    transition?.isFirst && !isAttempt ? new Set(lesson?.[step - 1]?.scene?.show ?? layers) : show;
  return (
    <div className={isSelectionDisabled ? 'picture asking' : 'picture'}>
      <FigureComponent
        instant={shot}
        size={size}
        bounds={bounds}
        variant={getFigureVariant(size.width, isProjector)}
        show={show}
        allLayers={allLayers}
        transition={
          transition === null || still ? null : { ...transition, fromLayers: previousLayers }
        }
        arrivedMessages={shot.arrivedMessages}
        isAsking={isQuestionOpen}
        lang={lang}
        titles={titles}
        reducedMotion={still}
        selection={selection}
        onSelect={onSelect}
      />
    </div>
  );
}
