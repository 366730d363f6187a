/**
 * The animated picture of a lesson's experiment. It shows a progress bar while the run is computed,
 * and a card with an explanation when the student clicks a shape (a mark).
 */

import './experiment.css';
import {
  Fragment,
  type ReactElement,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { useKeyboard } from '../../../../hooks/keymap';
import { lazyComponent } from '../../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { useSize } from '../../../../hooks/useSize';
import type { FigureProps } from '../../../../hooks/viewProps';
import type { Experiment } from '../../../../scenario/format/types';
import { logError } from '../../../../store/logError';
import { SceneFigure } from '../../../../views/SceneFigure';
import { fitStage, getInsetBounds } from '../../../../viz/figureStage';
import { LessonHandles } from '../LessonHandles';
import { LessonStage } from '../LessonStage';
import { lessonTexts } from '../lessonTexts';
import type { TrialFilm } from './useTrialFilm';

const ThingCard = lazyComponent(async () => ({
  default: (await import('../../../stage/ThingCard')).ThingCard,
}));

interface Props extends Pick<FigureProps, 'controls' | 'onControl'> {
  readonly experiment: Pick<Experiment, 'figure' | 'show' | 'goals'>;
  readonly film: TrialFilm;
  /** False while a what-if would give an answer away. */
  readonly hasHandles?: boolean;
}

export function ExperimentFigure({
  experiment,
  film,
  controls,
  onControl,
  hasHandles = true,
}: Props): ReactElement {
  const Handles = hasHandles ? LessonHandles : Fragment;
  const frame = useStore(film.playback.playbackStore, ({ sceneFrame }) => sceneFrame);
  const figureRef = useRef<HTMLElement>(null);
  const [roomRef, availableSize] = useSize<HTMLDivElement>();
  const fitted = useMemo(() => availableSize && fitStage(availableSize), [availableSize]);
  const bounds = useMemo(
    () => fitted && getInsetBounds(fitted.stage, experiment.figure),
    [fitted, experiment.figure],
  );
  const show = useMemo(() => new Set(experiment.show), [experiment]);
  // Clear the selection when the frame changes, because the reason card describes a single frame.
  const [clicked, setClicked] = useState({ frame, entity: null as string | null });
  const selection = clicked.frame === frame ? clicked.entity : null;

  function onSelect(entity: string | null): void {
    const { playback } = film;
    if (entity !== null) playback.pause();
    else if (playback.playbackStore.getState().state === 'paused') playback.toggle();
    setClicked({ frame: playback.playbackStore.getState().sceneFrame, entity });
  }

  return (
    <LessonStage
      roomRef={roomRef}
      figureRef={figureRef}
      scale={fitted?.scale}
      isStale={film.isStale}
    >
      {fitted && bounds && frame && (
        <div className="picture">
          <Handles>
            <SceneFigure
              name={experiment.figure}
              frame={frame}
              size={fitted.stage}
              bounds={bounds}
              show={show}
              allLayers={show}
              fromLayers={show}
              isAsking={experiment.goals.length > 0 && film.status !== 'playing' && !film.verdict}
              selection={selection}
              onSelect={onSelect}
              controls={controls}
              onControl={onControl}
            />
          </Handles>
        </div>
      )}
      <div aria-live="polite">
        {fitted && selection !== null && (
          <ReasonCard entity={selection} figureRef={figureRef} onClose={() => onSelect(null)} />
        )}
      </div>
      {(film.status === 'computing' || (film.status === 'set' && film.isStale)) && <RunProgress />}
    </LessonStage>
  );
}

interface CardProps {
  readonly entity: string;
  readonly figureRef: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}

/** Shows the clicked mark's label. */
function ReasonCard({ entity, figureRef: { current: figure }, onClose }: CardProps): ReactElement {
  const marks = [...(figure?.querySelectorAll('[data-entity][aria-label]') ?? [])];
  const label = marks
    .find((mark) => mark.getAttribute('data-entity') === entity)
    ?.getAttribute('aria-label');
  useKeyboard(({ key }) => key === 'Escape' || null, onClose, true, 'first');
  return (
    <ThingCard id={entity} onClose={onClose}>
      <p>{label}</p>
    </ThingCard>
  );
}

/** How often the progress is polled. The bar first appears after one interval. */
const PROGRESS_INTERVAL_MS = 300;

function RunProgress(): ReactElement | null {
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [fractionDone, setFractionDone] = useState<number | null>(null);
  useEffect(() => {
    const timer = setInterval(() => {
      setFractionDone((known) => known ?? 0);
      session.query('experimentProgress', {}).then(setFractionDone, logError);
    }, PROGRESS_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [session]);
  if (fractionDone === null) return null;
  return (
    <label className="experiment-progress">
      {lessonTexts[lang].computing} <progress value={fractionDone} />
    </label>
  );
}
