/** The lesson page. */

import './lessonPage.css';
import './lessonPageBreakpoints.css';
import './locator.css';
import './summary.css';
import { type MouseEvent, type ReactNode, type RefObject, useEffect, useMemo, useRef } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useCatalogEntries } from '../../../hooks/useCatalogEntries';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { formatLink } from '../../../protocols/link/link';
import { findTrial } from '../../../store/lessonSteps';
import type { CatalogEntry } from '../../../store/services/library';
import { changeView } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';
import { openStop } from '../../session/catalog/coursePath';
import { getNextLessonId } from '../../session/catalog/lessonPath';
import { buildLink } from '../../session/links/buildLink';
import { browserClock } from '../../session/playback/drawingLoop';
import { LessonHeader } from './LessonHeader';
import { LessonStep } from './LessonStep';
import { useStepComponent } from './Locator';
import { LessonContext, type LessonContextValue, useLessonPlaybackState } from './lessonContext';
import { createLessonNavigation } from './lessonNavigation';
import { createLessonPlayback } from './lessonPlayback';
import { NameTonesContext, useDrawnNameTones } from './nameTones';
import { persistGuesses } from './persistGuesses';
import { useLessonActivity } from './useLessonActivity';
import { useLessonKeys } from './useLessonKeys';
import { useNextStop } from './useNextStop';

const WhatIfPage = lazyComponent(() => import('./WhatIfPage'), { isPage: true });
const LessonExperiment = lazyComponent(() => import('./experiment/LessonExperiment'));

export function LessonPage(): ReactNode {
  const isWhatIf = useOrreryState((state) => getWhatIf(state) !== null);
  return isWhatIf ? <WhatIfPage /> : <LessonSteps />;
}

/**
 * Shows one sentence and one animated figure at a time, with the controls always in the same place.
 */
function LessonSteps() {
  return (
    <LessonContext value={useLessonPlayback()}>
      <LessonFrame />
    </LessonContext>
  );
}

/** Plays the step that the URL names. The last step leads on along the course. */
export function useLessonPlayback(): LessonContextValue {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const next = useNextStop();
  const onEnd = useRef(() => {});
  onEnd.current = async () => {
    if (orrery.containerRef) return;
    const currentLink = await formatLink(await buildLink(store.getState()));
    if (next !== undefined)
      changeView(store, { ledFrom: { ...store.getState().view.ledFrom, [next.id]: currentLink } });
    openStop(store, next);
  };
  const input = useOrreryState(({ run }) => run?.input);
  // A different run needs new playback state, because its scenes differ.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` identifies the run that is queried.
  const lessonContext = useMemo(() => {
    const fetchScene = (step: number) => session.query('scene', { lessonStep: step });
    const playback = createLessonPlayback({ store, fetchScene, clock: browserClock });
    return {
      lessonPlayback: playback,
      lessonNavigation: createLessonNavigation(orrery, playback, () => onEnd.current()),
    };
  }, [orrery, store, session, input]);
  useStepFromRoute(lessonContext, input !== undefined);
  useLessonActivity(lessonContext);
  return lessonContext;
}

/** Shows the step that the URL names, and pauses while the tab is hidden. */
function useStepFromRoute(
  { lessonPlayback, lessonNavigation }: LessonContextValue,
  hasRun: boolean,
): void {
  const { store, containerRef } = useOrrery();
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : 0));
  const isReturn = useOrreryState(
    ({ place }) => place.page === 'lesson' && place.isReturn === true,
  );
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const seed = useOrreryState(({ run }) => run?.input.seed);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each lesson and seed has its own guesses.
  useEffect(
    () => (containerRef ? undefined : persistGuesses(store)),
    [store, scenario, seed, containerRef],
  );
  useEffect(() => {
    if (!hasRun) return;
    lessonNavigation.onStepEntered(step);
    lessonPlayback.showStep(step, isReturn ? 'ended' : 'playing');
  }, [lessonPlayback, lessonNavigation, hasRun, step, isReturn]);
  useEffect(() => {
    const onHidden = () =>
      document.hidden && store.getState().view.classroom === null && lessonPlayback.pause();
    document.addEventListener('visibilitychange', onHidden);
    return () => {
      document.removeEventListener('visibilitychange', onHidden);
      lessonPlayback.close();
    };
  }, [lessonPlayback, store]);
}

/** `aside` is added to the footer of each step. */
export function LessonFrame({ aside }: { readonly aside?: ReactNode }) {
  const pageRef = useRef<HTMLDivElement>(null);
  const step = useLessonPlaybackState((playback) => playback.step);
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson) ?? [];
  const hasTrial = useOrreryState(({ place }) => findTrial(place, step) !== undefined);
  const isPassed = useLessonPlaybackState((playback) => playback.isExperimentPassed);
  const isExperiment = !isPassed && (hasTrial || lesson[step]?.experiment !== undefined);
  // Its code loads a step ahead, so that the page does not flash.
  const isExperimentNear = lesson.some(
    ({ experiment }, i) => experiment && Math.abs(i - step) <= 1,
  );
  useKeptFocus(pageRef, isExperiment);
  const nameTones = useDrawnNameTones(pageRef);
  const component = useStepComponent();

  /**
   * Moves focus off clicked buttons, so that Space does not repeat them and the arrow keys control
   * the lesson.
   */
  function moveFocusAfterClick({ detail, target, currentTarget }: MouseEvent): void {
    const isMouse = detail > 0 && target instanceof Element;
    if (isMouse && target.closest('.menu, dialog, input, select, pre') === null)
      currentTarget
        .querySelector<HTMLElement>('[data-frame="picture"]')
        ?.focus({ preventScroll: true });
    // A chosen option is disabled, so move the focus to Next.
    else if (target instanceof Element && target.matches('[data-option]:focus'))
      document.querySelector<HTMLElement>('[data-frame=forward]')?.focus();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only moves the focus after a click on something inside
    // biome-ignore lint/a11y/useKeyWithClickEvents: keys keep the focus where it is
    <div
      ref={pageRef}
      className="lesson-page"
      data-component={component ?? undefined}
      onClick={moveFocusAfterClick}
    >
      <NameTonesContext value={nameTones}>
        {!isExperiment && <LessonStep pageRef={pageRef} aside={aside} />}
        {(isExperiment || isExperimentNear) && (
          <LessonExperiment
            isOpen={isExperiment}
            aside={aside}
            fallback={isExperiment && <LoadingExperiment />}
          />
        )}
      </NameTonesContext>
    </div>
  );
}

function LoadingExperiment(): ReactNode {
  useLessonKeys();
  return !useOrrery().containerRef && <LessonHeader />;
}

/** An experiment has a frame of its own, so the element with the focus goes when it opens or closes. */
function useKeptFocus(pageRef: RefObject<HTMLElement | null>, isExperiment: boolean): void {
  const hadFocus = pageRef.current?.contains(document.activeElement);
  const wasOnNext = hadFocus && document.activeElement?.matches('[data-frame=forward]');
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a change of frames loses the focus.
  useEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    const selector = wasOnNext ? '[data-frame=forward]' : '[data-frame="picture"]';
    pageRef.current?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  }, [pageRef, isExperiment]);
}

/** Returns null after the last lesson, in a talk, or while loading. */
export function useNextLesson(): CatalogEntry | null {
  const nextId = getNextLessonId(useOrreryState(({ run }) => run?.input.scenario.id) ?? '');
  // Without a network, Next falls back to the list of lessons.
  const next = useCatalogEntries().find((entry) => entry.id === nextId) ?? null;
  return useOrreryState(({ view }) => view.talk === null) ? next : null;
}
