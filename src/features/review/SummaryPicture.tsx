import { useEffect, useMemo } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { LessonDigest } from '../../store/services/library';
import { LessonFigure } from '../lesson/LessonFigure';
import { LessonContext } from '../lesson/lessonContext';
import { createLessonNavigation } from '../lesson/lessonNavigation';
import { reviewTexts } from './reviewTexts';
import { useLessonRun } from './useLessonRun';

/** A phone's size, for which every figure has a layout that is legible in one column. */
const SIZE = { width: 400, height: 360 };
const BOUNDS = { x: 12, y: 6, width: 376, height: 348 };

/** The last picture of a lesson, drawn from its run. */
export function SummaryPicture({ lesson }: { readonly lesson: LessonDigest }) {
  const orrery = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const stepCount = useOrreryState(({ run }) => run?.input.scenario.lesson.length ?? 0);
  const playback = useLessonRun(lesson.id);
  const context = useMemo(
    () =>
      playback && {
        lessonPlayback: playback,
        lessonNavigation: createLessonNavigation(orrery, playback, () => undefined),
      },
    [orrery, playback],
  );
  useEffect(() => playback?.showStep(stepCount, 'ended'), [playback, stepCount]);
  return (
    <figure className="sheet-picture">
      <div inert>
        {context !== null && (
          <LessonContext value={context}>
            <LessonFigure size={SIZE} bounds={BOUNDS} />
          </LessonContext>
        )}
      </div>
      <figcaption>{reviewTexts[lang].pictureFrom(lesson.title[lang])}</figcaption>
    </figure>
  );
}
