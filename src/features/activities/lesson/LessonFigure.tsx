/** Draws a lesson's figure. */

import { type ComponentType, type ReactElement, useCallback, useMemo } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { FigureProps } from '../../../hooks/viewProps';
import { FIGURES, type FigureName } from '../../../scenario/format/figures';
import type { Size } from '../../../scenario/format/size';
import { formatSelection, parseSelection } from '../../../store/selection';
import { select } from '../../../store/store';
import { FIGURE_LOADERS } from '../../../views/figureLoaders';
import type { SceneFrame } from '../../../worker/lessons/sceneTiming';
import { useActiveQuestion, useLessonPlaybackState } from './lessonContext';
import { getFigureVariant } from './lessonLayout';

const FIGURE_COMPONENTS = Object.fromEntries(
  FIGURES.map(({ name }) => [name, lazyComponent(FIGURE_LOADERS[name])]),
) as Readonly<Record<FigureName, ComponentType<FigureProps>>>;

const NO_LAYERS: readonly string[] = [];
const NO_TITLES: FigureProps['titles'] = {};

/** Rerendered for every animation frame. Clicking an entity opens its explanation. */
export function LessonFigure(props: {
  readonly size: Size;
  readonly bounds: FigureProps['bounds'];
}) {
  const { size, bounds } = props;
  const { store } = useOrrery();
  const name = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const shot = useLessonPlaybackState((playback) => playback.sceneFrame);
  const step = useLessonPlaybackState((playback) => playback.step);
  const touchedLayers = useLessonPlaybackState((playback) => playback.touchedLayers);
  const layers =
    touchedLayers ?? lesson?.[Math.min(step, lesson.length - 1)]?.scene?.show ?? NO_LAYERS;
  const show = useMemo(() => new Set(layers), [layers]);
  const allLayers = useMemo(
    () => new Set(lesson?.flatMap(({ scene }) => scene?.show ?? [])),
    [lesson],
  );
  const activeQuestion = useActiveQuestion();
  const isQuestionOpen = activeQuestion?.state === 'open';
  const onSelect = useCallback(
    (id: string | null) => {
      // Any explanation would reveal the answer.
      if (!isQuestionOpen) select(store, parseSelection(id));
    },
    [isQuestionOpen, store],
  );
  if (name === null || shot === null) return null;
  const { transition } = shot;
  // New layers appear with the step's first movement.
  const previousLayers = transition?.isFirst
    ? new Set(lesson?.[step - 1]?.scene?.show ?? layers)
    : show;
  return (
    <div className={isQuestionOpen ? 'picture asking' : 'picture'}>
      <SceneFigure
        name={name}
        frame={shot}
        size={size}
        bounds={bounds}
        show={show}
        allLayers={allLayers}
        fromLayers={previousLayers}
        isAsking={isQuestionOpen}
        selection={selection}
        onSelect={onSelect}
      />
    </div>
  );
}

interface SceneFigureProps
  extends Omit<
    FigureProps,
    'instant' | 'transition' | 'arrivedMessages' | 'variant' | 'lang' | 'titles' | 'reducedMotion'
  > {
  readonly name: FigureName;
  readonly frame: SceneFrame;
  /** The layers at the start of the frame's transition. */
  readonly fromLayers: FigureProps['show'];
}

/** Draws one frame of a scene, in the user's language and theme. */
export function SceneFigure({ name, frame, fromLayers, ...props }: SceneFigureProps): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const reducedMotion = useOrreryState(({ view }) => view.reducedMotion);
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const titles = useOrreryState(({ run }) => run?.input.scenario.titles) ?? NO_TITLES;
  const FigureComponent = FIGURE_COMPONENTS[name];
  return (
    <FigureComponent
      {...props}
      instant={frame}
      variant={getFigureVariant(props.size.width, isProjector)}
      transition={frame.transition && !reducedMotion ? { ...frame.transition, fromLayers } : null}
      arrivedMessages={frame.arrivedMessages}
      lang={lang}
      titles={titles}
      reducedMotion={reducedMotion}
    />
  );
}
