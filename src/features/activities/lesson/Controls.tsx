import { type ReactNode, useEffect, useState } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { isFoundRun } from '../../session/playback/lessonSteps';
import { ActivityBar } from '../../tools/activity/ActivityBar';
import { useAwaitedGesture } from './awaitedGesture';
import { useActiveQuestion, useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { StepTrack } from './StepTrack';
import { isAtPartEdge } from './stepRange';
import { useLessonBar } from './useLessonBar';
import { useNextStop } from './useNextStop';

const TaskLink = lazyComponent(() => import('./TaskLink'));

interface Props {
  readonly aside?: ReactNode;
  readonly menuEntries?: ReactNode;
  /** The forward button makes the awaited gesture, and has its words. */
  readonly hasGestureButton?: boolean;
}

/**
 * Whether the user has been waiting for the requested step or its verdict, because the run is still
 * being computed.
 */
function useIsLate(): boolean {
  const shownStep = useLessonPlaybackState((playback) => playback.step);
  const isAwaitingFeedback = useLessonPlaybackState(
    (playback) => playback.awaitingFeedbackAt === playback.step,
  );
  const isBehind =
    useOrreryState(({ place }) => place.page === 'lesson' && place.step !== shownStep) ||
    isAwaitingFeedback;
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    if (!isBehind) return;
    const timer = setTimeout(() => setLate(true), 700);
    return () => {
      clearTimeout(timer);
      setLate(false);
    };
  }, [isBehind]);
  return isLate;
}

/** The bar of a lesson's step. */
export function Controls({ aside, menuEntries, hasGestureButton = false }: Props) {
  const isLate = useIsLate();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = lessonTexts[lang];
  const { lessonNavigation, lessonPlayback } = useLessonContext();
  const state = useLessonPlaybackState((playback) => playback.state);
  const isFirst = useOrreryState(({ place }) => place.page !== 'lesson' || place.step <= 0);
  const isOpening = useOrreryState(({ playback }) => playback.state === 'loading');
  const isLast =
    useOrreryState(({ run }) => run?.input.scenario.lesson.length) ===
    useLessonPlaybackState((playback) => playback.step);
  const step = useLessonPlaybackState((playback) => playback.step);
  const isEmbedded = useOrrery().containerRef !== undefined;
  const isAtEnd = useOrreryState(
    ({ run }) =>
      run?.input.scenario.summary === null && step === run.input.scenario.lesson.length - 1,
  );
  // After a found run, Next returns to where the find job started.
  const leadsBack = useOrreryState(isFoundRun) && isAtEnd;
  const talk = useOrreryState(({ view }) => view.talk);
  // A story's part has several activities, so the next one is no next part.
  const isStory = talk?.parts[0]?.kind === 'slide';
  const task = useOrreryState(({ run }) => run?.input.scenario.summary?.task);
  const endsPart = useOrreryState((current) => isAtPartEdge(current, 1));
  const endsTalk = endsPart && talk?.parts[talk.index + 1] === undefined;
  const hasNoNext = talk ? endsTalk : (isEmbedded && isLast) || (isAtEnd && !leadsBack);
  const activeQuestion = useActiveQuestion();
  const isGuessed = useOrreryState(
    ({ guesses }) => activeQuestion !== null && guesses[activeQuestion.index]?.state === 'guessed',
  );
  const gesture = useAwaitedGesture();
  const waitingLabel = hasGestureButton ? (gesture?.button?.[lang] ?? labels.run) : labels.showMe;
  const isWaiting = gesture !== undefined || (activeQuestion?.state === 'open' && !isGuessed);
  // After the path's last stop, Next opens the course's page.
  const lastStepLabel = useNextStop() ? labels.continue : labels.lessons;
  const nextLabel = endsPart
    ? endsTalk
      ? labels.endOfTalk
      : isStory
        ? labels.next
        : labels.nextPart
    : isLast && !isEmbedded
      ? lastStepLabel
      : isWaiting
        ? waitingLabel
        : leadsBack
          ? labels.done
          : labels.next;
  const lessonBar = useLessonBar(!isLast, menuEntries);
  const isUnderway = state === 'playing' || state === 'paused';
  const forwardLabel = isUnderway ? labels.skip : nextLabel;
  return (
    <ActivityBar
      {...lessonBar}
      track={<StepTrack />}
      aside={
        <>
          {aside}
          {isLast && task && !talk && !isEmbedded && <TaskLink document={task.document} />}
        </>
      }
      back={{
        label: labels.back,
        onPress: lessonNavigation.back,
        isDisabled: isFirst && !talk?.index,
      }}
      forward={{
        label: isLate ? labels.computing : forwardLabel,
        onPress: isUnderway ? lessonPlayback.finish : lessonNavigation.next,
        isPrimary: hasGestureButton || (state === 'over' && !isWaiting && !hasNoNext),
        isDisabled: (isOpening && state === 'coming') || (hasNoNext && state === 'over'),
        attributes: {
          'aria-label': forwardLabel,
          'aria-busy': isLate,
          'data-gesture': hasGestureButton ? '' : undefined,
        },
      }}
    />
  );
}
