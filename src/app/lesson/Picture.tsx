import { type ComponentType, useCallback, useMemo } from 'react';
import { FIGURES, type FigureName } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import { nameOfSelection, selectionOfName } from '../../store/selection';
import { select } from '../../store/store';
import { part } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import type { FigureProps } from '../../ui/viewProps';
import { FIGURE_LOADERS } from '../../views/figureLoaders';
import type { Still } from './End';
import { type Shares, variantOf } from './room';
import { useAsked, useScreen } from './watching';

const CODE = Object.fromEntries(
  FIGURES.map(({ name }) => [name, part(FIGURE_LOADERS[name])]),
) as Readonly<Record<FigureName, ComponentType<FigureProps>>>;

const NO_LAYERS: readonly string[] = [];
const NO_TITLES: FigureProps['titles'] = {};

/** The figure, drawn anew for every frame of the film. What is clicked is asked why it is so. */
export function Picture(props: {
  readonly size: Size;
  readonly room: Shares['room'];
  /** It is drawn smaller, above the words of the end; null = as large as it is. */
  readonly still: Still | null;
  /** Layers that a what-if adds to those of the step. Nothing is asked there, and nothing can be selected. */
  readonly supposed?: readonly string[];
}) {
  const { size, room, still: small, supposed } = props;
  const { store } = useOrrery();
  const name = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const lang = useOrreryState(({ view }) => view.lang);
  const still = useOrreryState(({ view }) => view.reducedMotion);
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const selection = useOrreryState((state) => nameOfSelection(state.selection));
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const titles = useOrreryState(({ run }) => run?.input.scenario.titles) ?? NO_TITLES;
  const shot = useScreen((screen) => screen.shot);
  const step = useScreen((screen) => screen.step);
  const layers = lesson?.[Math.min(step, lesson.length - 1)]?.scene?.show ?? NO_LAYERS;
  const show = useMemo(() => new Set([...layers, ...(supposed ?? [])]), [layers, supposed]);
  const ever = useMemo(() => new Set(lesson?.flatMap(({ scene }) => scene?.show ?? [])), [lesson]);
  const asked = useAsked();
  const isAsking = asked?.state === 'open' && !supposed;
  const isMute = isAsking || supposed !== undefined;
  const onSelect = useCallback(
    (id: string | null) => {
      // Whatever the picture could tell now would be the answer.
      if (!isMute) select(store, selectionOfName(id));
    },
    [isMute, store],
  );
  if (name === null || shot === null) return null;
  const Drawn = CODE[name];
  const { glide } = shot;
  // New layers come with the step's first movement.
  const shown =
    glide?.isFirst && !supposed ? new Set(lesson?.[step - 1]?.scene?.show ?? layers) : show;
  return (
    <div
      className={`picture${isMute ? ' asking' : ''}${small === null ? '' : ' small'}`}
      style={
        small === null
          ? undefined
          : { transform: `translateY(${small.top}px) scale(${small.scale})` }
      }
    >
      <Drawn
        instant={shot}
        size={size}
        room={room}
        variant={variantOf(size.width, isProjector)}
        show={show}
        ever={ever}
        glide={glide === null || still ? null : { ...glide, shown }}
        landed={shot.landed}
        lang={lang}
        titles={titles}
        asked={isAsking ? asked.ask.at : ''}
        still={still}
        selection={selection}
        onSelect={onSelect}
      />
    </div>
  );
}
