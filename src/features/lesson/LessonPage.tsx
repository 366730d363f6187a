/** The lesson page. */

import './lessonPage.css';
import './lessonPageBreakpoints.css';
import './scrolling.css';
import './locator.css';
import './summary.css';
import { type MouseEvent, useEffect, useMemo, useRef } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useCatalogEntries } from '../../hooks/useCatalogEntries';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getScaledStyle, SLIDE_HEIGHT, useSize, useSlideScale } from '../../hooks/useSize';
import { formatLink } from '../../protocols/link/link';
import type { RunInput } from '../../scenario/types';
import { COURSE_PAGE } from '../../store/appLocation';
import { isLessonTouched } from '../../store/lessonSteps';
import { formatSelection } from '../../store/selection';
import type { CatalogEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { getNextLessonId } from '../catalog/lessonPath';
import { buildLink } from '../links/addressBar';
import { Notice } from '../notices/Notice';
import { browserClock } from '../playback/drawingLoop';
import { AnswerOptions } from './AnswerOptions';
import { Candidates } from './Candidates';
import { Controls } from './Controls';
import { FigureNumbers } from './FigureNumbers';
import { LessonBar } from './LessonBar';
import { LessonFigure } from './LessonFigure';
import { LessonHandles } from './LessonHandles';
import { Locator, useStepComponent } from './Locator';
import { LessonContext, type LessonContextValue, useLessonPlaybackState } from './lessonContext';
import {
  findStatechartArea,
  getFigureVariant,
  getSummaryStageHeight,
  hasRealBlocks,
  type LessonLayout,
  layoutLesson,
  layoutSummary,
} from './lessonLayout';
import { createLessonNavigation, persistGuesses } from './lessonNavigation';
import { createLessonPlayback } from './lessonPlayback';
import { lessonTexts } from './lessonTexts';
import { StepNarration } from './StepNarration';
import { useLessonActivity } from './useLessonActivity';
import { useLessonKeys } from './useLessonKeys';

// Loaded lazily, because it includes the texts of all explanations.
const LessonCard = lazyComponent(() => import('./LessonCard'));
// Used only on phones.
const QuestionMarker = lazyComponent(() => import('./QuestionMarker'));
// Loaded on first use.
const RealCluster = lazyComponent(() => import('./RealCluster'));
const LessonStatechart = lazyComponent(() => import('./LessonStatechart'));
const Attempt = lazyComponent(() => import('./Attempt'));
const LessonDial = lazyComponent(() => import('./LessonDial'));
const LessonSummary = lazyComponent(() => import('./LessonSummary'));
/** Holds the summary's place while it loads, so that the figure does not jump. */
const EMPTY_SUMMARY = <div className="lesson-summary lesson-side" aria-busy="true" />;
const LessonBand = lazyComponent(() => import('./LessonBand'));
const ScaleNote = lazyComponent(async () => ({
  default: (await import('../users/ScaleNote')).ScaleNote,
}));

/**
 * Shows one sentence and one animated figure at a time, with the controls always in the same place.
 */
export function LessonPage() {
  const next = useNextLesson();
  return (
    <LessonContext value={useLessonPlayback(next)}>
      <LessonFrame next={next} />
    </LessonContext>
  );
}

/** Plays the step that the URL names. The last step leads to the `next` lesson. */
export function useLessonPlayback(next: CatalogEntry | null): LessonContextValue {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const onEnd = useRef(() => {});
  onEnd.current = async () => {
    if (orrery.containerRef) return;
    const currentLink = await formatLink(await buildLink(store.getState()));
    if (next !== null)
      changeView(store, { ledFrom: { ...store.getState().view.ledFrom, [next.id]: currentLink } });
    window.location.hash = next === null ? COURSE_PAGE.link : `/s/${next.id}`;
  };
  const input = useNarratedInput();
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

/** Identifies the run that the steps narrate. A touch and the way back from it do not change it. */
function useNarratedInput(): RunInput | undefined {
  const input = useOrreryState(({ run }) => run?.input);
  const isTouched = useOrreryState(isLessonTouched);
  const latest = useRef({ input, isTouched, narrated: input });
  const before = latest.current;
  if (input !== before.input) {
    const isSameLesson =
      input?.scenario === before.input?.scenario && input?.seed === before.input?.seed;
    const isDetour = isSameLesson && (isTouched || before.isTouched);
    latest.current = { input, isTouched, narrated: isDetour ? before.narrated : input };
  }
  return latest.current.narrated;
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
  const isTouched = useOrreryState(isLessonTouched);
  useEffect(
    () => (hasRun && !containerRef ? persistGuesses(store) : undefined),
    [store, hasRun, containerRef],
  );
  useEffect(() => {
    if (!hasRun) return;
    lessonNavigation.onStepEntered(step);
    if (isTouched) lessonPlayback.interrupt(step);
    else lessonPlayback.showStep(step, isReturn ? 'ended' : 'playing');
  }, [lessonPlayback, lessonNavigation, hasRun, step, isReturn, isTouched]);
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

interface FrameProps {
  readonly next: CatalogEntry | null;
}

function LessonFrame({ next }: FrameProps) {
  const { containerRef } = useOrrery();
  const slideScale = useSlideScale();
  const scale = containerRef ? 1 : slideScale;
  const isScaledDown = scale > 0 && scale < 1;
  const whatIf = useLessonPlaybackState((playback) => playback.whatIf ?? null);
  const summary = useOrreryState(({ run }) => run?.input.scenario.summary);
  const isDialOpen = useLessonPlaybackState((playback) => playback.isDialOpen === true);
  const dial = isDialOpen ? summary?.dial : undefined;
  const component = useStepComponent();

  /**
   * Moves focus off clicked buttons, so that Space does not repeat them and the arrow keys control
   * the lesson.
   */
  function moveFocusAfterClick({ detail, target, currentTarget }: MouseEvent): void {
    const isMouse = detail > 0 && target instanceof Element;
    if (isMouse && target.closest('.menu, dialog, input, select, pre') === null)
      currentTarget.querySelector<HTMLElement>('.lesson-figure')?.focus({ preventScroll: true });
    // A chosen option is disabled, so move the focus to Next.
    else if (target instanceof Element && target.matches('[data-option]:focus'))
      document.querySelector<HTMLElement>('.steps .next')?.focus();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only moves the focus after a click on something inside
    // biome-ignore lint/a11y/useKeyWithClickEvents: keys keep the focus where it is
    <div
      className={`lesson-page${scale === 0 ? ' scrollable' : isScaledDown ? ' scaled-down' : ''}`}
      style={
        isScaledDown
          ? { ...getScaledStyle(scale), height: SLIDE_HEIGHT, transformOrigin: 'top' }
          : undefined
      }
      data-component={component ?? undefined}
      onClick={moveFocusAfterClick}
    >
      {whatIf === null && !dial && <LessonStep next={next} />}
      {dial && <LessonDial dial={dial} hasNextLesson={next !== null} />}
      {whatIf !== null && summary && (
        <Attempt key={whatIf} summary={summary} index={whatIf} hasNextLesson={next !== null} />
      )}
    </div>
  );
}

function LessonStep({ next }: FrameProps) {
  const { containerRef } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isLed = useOrreryState(({ view }) => view.isLed);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const [stage, size] = useSize<HTMLElement>();
  const lesson = scenario?.lesson ?? [];
  const step = useLessonPlaybackState((playback) => playback.step);
  const isTouched = useLessonPlaybackState((playback) => playback.isTouched);
  const isEnd = lesson.length > 0 && step >= lesson.length;
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const isPresenting = useOrreryState(({ view }) => view.presenting !== null) || isProjector;
  const isPhone = size !== null && getFigureVariant(size.width, false) === 'article';
  const layout = useMemo(() => {
    if (size === null || scenario === undefined) return null;
    const steps = layoutLesson(size, scenario, { isProjector, isPresenting });
    return isEnd ? layoutSummary(size, steps) : steps;
  }, [size, scenario, isProjector, isPresenting, isEnd]);
  const stepsLayout = useRef<LessonLayout | null>(null);
  if (!isEnd) stepsLayout.current = layout;
  const phoneSummaryHeight =
    isEnd && isPhone && stepsLayout.current
      ? getSummaryStageHeight(stepsLayout.current)
      : undefined;
  const currentStep = lesson[step];
  const statechartArea = layout && findStatechartArea(layout, lesson, step);
  const hasRealColumn = layout?.hasSidePanel && statechartArea === null;
  const hasReal = currentStep !== undefined && (hasRealColumn || hasRealBlocks(currentStep));
  const labels = lessonTexts[lang];
  const hasScale = useOrreryState(({ run }) => !!run?.input.scenario.cluster.kube?.standsFor);
  // The charts have one of the users themselves.
  const hasBand = useOrreryState(
    ({ run }) =>
      run?.input.scenario.figure !== 'charts' &&
      !!run?.input.scenario.timeline.some(({ action }) => action.do === 'traffic'),
  );

  useLessonKeys(stage);

  return (
    <>
      {!containerRef && <LessonBar />}
      <Notice />
      {!containerRef && !isPresenting && <Locator />}
      <StepNarration />
      <main
        ref={stage}
        className="lesson-figure"
        id={containerRef ? undefined : 'stage'}
        role={containerRef && 'group'}
        tabIndex={-1}
        aria-label={labels.picture}
        style={{ flexBasis: phoneSummaryHeight }}
      >
        {size !== null && layout !== null && (
          <LessonHandles>
            <LessonFigure size={layout.size} bounds={layout.bounds} />
            {statechartArea && <LessonStatechart area={statechartArea} />}
            <AnswerOptions
              figureRef={stage}
              size={layout.size}
              aside={layout.aside}
              choicesPlacement={layout.choicesPlacement}
            />
            <Candidates figureRef={stage} size={size} />
            {isPhone && <QuestionMarker figureRef={stage} size={size} aside={layout.aside} />}
            {selection !== null && (
              <LessonCard
                key={selection}
                selection={selection}
                figureRef={stage}
                size={layout.size}
              />
            )}
            <FigureNumbers />
            {hasReal && !isTouched && <RealCluster step={step} isFolded={!hasRealColumn} />}
            {isEnd && !isPhone && !isTouched && (
              <LessonSummary nextLesson={next} fallback={EMPTY_SUMMARY} />
            )}
          </LessonHandles>
        )}
      </main>
      {hasScale && (
        <div className="lesson-scale">
          <ScaleNote />
        </div>
      )}
      {hasBand && (
        <div className="lesson-users">
          <LessonBand />
        </div>
      )}
      {isEnd && isPhone && isTouched && <div className="lesson-summary lesson-side" />}
      {isEnd && isPhone && !isTouched && (
        <LessonSummary nextLesson={next} fallback={EMPTY_SUMMARY} />
      )}
      {!isLed && <Controls />}
    </>
  );
}

/** Returns null after the last lesson, in a talk, or while loading. */
export function useNextLesson(): CatalogEntry | null {
  const nextId = getNextLessonId(useOrreryState(({ run }) => run?.input.scenario.id) ?? '');
  // Without a network, Next falls back to the list of lessons.
  const next = useCatalogEntries().find((entry) => entry.id === nextId) ?? null;
  return useOrreryState(({ view }) => view.talk === null) ? next : null;
}
