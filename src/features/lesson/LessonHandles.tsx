/** Lets the handles of a lesson's figure start a branch. */

import { type ReactElement, type ReactNode, useMemo } from 'react';
import { TouchContext, type TouchControls } from '../../hooks/touchContext';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { CaptionProvider } from '../playback/CaptionProvider';
import { useActiveQuestion, useLessonContext, useLessonPlaybackState } from './lessonContext';
import { loadTouchedLesson } from './loadTouchedLesson';

/**
 * In a step that asks, a click in the picture is an answer, and a touch would give the answer
 * away. A window that follows another one has no run of its own to change.
 */
export function useCanTouch(): boolean {
  const isNested = useOrrery().containerRef !== undefined;
  const isOwn = useOrreryState(({ view }) => view.role === 'own' && !view.votesOpen);
  const step = useLessonPlaybackState((playback) => playback.step);
  const asks = useOrreryState(({ run }) => !!run?.input.scenario.lesson[step]?.ask);
  const isAnswering = useActiveQuestion()?.state === 'answering';
  return isOwn && !isNested && !asks && !isAnswering;
}

export function LessonHandles({ children }: { readonly children: ReactNode }): ReactElement {
  const { lessonNavigation } = useLessonContext();
  const controls = useMemo(
    (): TouchControls => ({
      allows: () => true,
      perform: (action) => Promise.all([lessonNavigation.touch(action), loadTouchedLesson()]),
    }),
    [lessonNavigation],
  );
  return (
    <TouchContext value={useCanTouch() ? controls : null}>
      <CaptionProvider>{children}</CaptionProvider>
    </TouchContext>
  );
}
