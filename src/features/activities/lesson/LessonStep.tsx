/**
 * The main screen of a lesson: the current step's narration, figure, answer options and controls,
 * or the summary after the last step.
 */

import {
  type ReactElement,
  type ReactNode,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { getWindowSize } from '../../../hooks/pageLayout';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import { formatSelection } from '../../../store/selection';
import { fitStage, isNarrow } from '../../../viz/figureStage';
import { GestureContext } from '../../../viz/gestureContext';
import { Notice } from '../../session/notices/Notice';
import { ActivityFrame } from '../../tools/activity/ActivityFrame';
import { AnswerOptions } from './AnswerOptions';
import { useAwaitedGesture } from './awaitedGesture';
import { Candidates } from './Candidates';
import { Controls } from './Controls';
import { FigureNumbers, NumbersButton } from './FigureNumbers';
import { LessonFigure } from './LessonFigure';
import { LessonHandles } from './LessonHandles';
import { LessonHeader } from './LessonHeader';
import { LessonStage } from './LessonStage';
import { Locator } from './Locator';
import { useActiveQuestion, useLessonPlaybackState } from './lessonContext';
import {
  hasRealBlocks,
  hasUsersBand,
  layoutLesson,
  layoutSummary,
  showsStatechart,
} from './lessonLayout';
import { StepNarration } from './StepNarration';
import { useGestureControls } from './useGestureControls';
import { useLessonKeys } from './useLessonKeys';

// Loaded lazily, because it includes the texts of all explanations.
const SelectionReason = lazyComponent(() => import('./SelectionReason'));
const QuestionMarker = lazyComponent(() => import('./QuestionMarker'));
// Loaded on first use.
const RealCluster = lazyComponent(() => import('./RealCluster'));
const LessonStatechart = lazyComponent(() => import('./LessonStatechart'));
const LessonSummary = lazyComponent(() => import('./LessonSummary'));
/** Holds the summary's place while it loads, so that the figure does not jump. */
const EMPTY_SUMMARY = <div className="lesson-summary" aria-busy="true" />;
const LessonBand = lazyComponent(() => import('./LessonBand'));
const ScaleNote = lazyComponent(async () => ({
  default: (await import('../../tools/users/ScaleNote')).ScaleNote,
}));

interface Props {
  readonly pageRef: RefObject<HTMLElement | null>;
  readonly aside?: ReactNode;
}

export function LessonStep({ pageRef, aside }: Props): ReactElement {
  const isNested = useOrrery().containerRef !== undefined;
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const isPresented = useOrreryState(
    ({ view }) => view.presenting !== null || view.theme === 'projector',
  );
  const step = useLessonPlaybackState((playback) => playback.step);
  const isAsking = useActiveQuestion() !== null;
  const gesture = useAwaitedGesture();
  const lesson = scenario?.lesson ?? [];
  const currentStep = lesson[step];
  const isEnd = lesson.length > 0 && step >= lesson.length;

  const figureRef = useRef<HTMLElement>(null);
  const [roomRef, room] = useSize<HTMLDivElement>();
  const fitted = useMemo(() => room && fitStage(room), [room]);
  const layout = useMemo(() => {
    if (fitted === null || scenario === undefined) return null;
    return isEnd
      ? layoutSummary(fitted.stage, scenario)
      : layoutLesson(fitted.stage, scenario, isPresented);
  }, [fitted, scenario, isPresented, isEnd]);
  // The phone's layout changes the room's height, so it must apply before the room is measured.
  const isPhone = isNarrow(room ?? getWindowSize());
  const statechartArea = showsStatechart(currentStep) ? layout?.statechart : undefined;
  const hasRealColumn = layout?.hasSidePanel && statechartArea === undefined;
  const isRealFolded =
    layout !== null && !hasRealColumn && currentStep !== undefined && hasRealBlocks(currentStep);
  const hasRequestsBand = scenario !== undefined && hasUsersBand(scenario);
  const hasStatechartBelow = isPhone && lesson.some(showsStatechart);
  const hasQuestions = lesson.some(({ ask }) => ask !== null);

  const { controls: gestureControls, hasButton, needsConfirmation } = useGestureControls(figureRef);
  useLessonKeys(pageRef);
  // biome-ignore lint/correctness/useExhaustiveDependencies: where a lesson scrolls, each step begins at its sentence
  useEffect(() => {
    roomRef.current?.closest('.activity-frame')?.scrollTo(0, 0);
  }, [roomRef, step]);

  /** The options, the summary and a phone's statechart take turns in one place. */
  function renderChoices(): ReactNode {
    if (isEnd) return <LessonSummary fallback={EMPTY_SUMMARY} />;
    if (isAsking) return <AnswerOptions />;
    if (hasStatechartBelow && showsStatechart(currentStep)) return <StatechartBelow />;
    return hasQuestions || hasStatechartBelow ? null : undefined;
  }

  return (
    <>
      {!isNested && <LessonHeader />}
      <Notice />
      <LessonHandles>
        <ActivityFrame
          className="lesson-step"
          attributes={{
            'data-phone': isPhone || undefined,
            'data-summary': isEnd || undefined,
            'data-has-questions': hasQuestions || undefined,
            'data-has-chart': hasStatechartBelow || undefined,
          }}
          isNested={isNested}
          sentence={
            <>
              <StepNarration needsConfirmation={needsConfirmation} />
              {!isNested && !isPresented && <Locator />}
            </>
          }
          choices={renderChoices()}
          footer={
            <Controls
              hasGestureButton={hasButton}
              menuEntries={<NumbersButton />}
              aside={
                <>
                  {aside}
                  {isRealFolded && <RealCluster step={step} isFolded />}
                </>
              }
            />
          }
        >
          <LessonStage roomRef={roomRef} figureRef={figureRef} scale={fitted?.scale}>
            {layout !== null && (
              <>
                <GestureContext value={gestureControls}>
                  <LessonFigure size={layout.size} bounds={layout.bounds} />
                </GestureContext>
                {statechartArea && <LessonStatechart area={statechartArea} />}
                {!gesture && <Candidates figureRef={figureRef} size={layout.size} />}
                {(isPhone || scenario?.figure === 'ring') && (
                  <QuestionMarker figureRef={figureRef} size={layout.size} />
                )}
                {selection !== null && (
                  <SelectionReason key={selection} selection={selection} figureRef={figureRef} />
                )}
                <FigureNumbers />
                {hasRealColumn && currentStep && <RealCluster step={step} isFolded={false} />}
              </>
            )}
          </LessonStage>
          {!!scenario?.cluster.kube?.standsFor && (
            <div className="lesson-scale">
              <ScaleNote />
            </div>
          )}
          {hasRequestsBand && (
            <div className="lesson-users">
              {layout && fitted && <LessonBand bounds={layout.bounds} scale={fitted.scale} />}
            </div>
          )}
        </ActivityFrame>
      </LessonHandles>
    </>
  );
}

function StatechartBelow(): ReactElement {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div ref={ref} className="lesson-chart-room">
      {size && <LessonStatechart area={{ x: 0, y: 0, ...size, placement: 'for-options' }} />}
    </div>
  );
}
