/** The course page's list of chapters. */

import { useOrreryState } from '../../hooks/useOrrery';
import { COURSE_PAGE } from '../../store/appLocation';
import { getProgress, type HomeChapter } from '../catalog/homeChapters';
import { LessonCount } from '../home/LessonProgress';
import { useHomeTranslate } from '../home/texts';

interface Props {
  readonly chapters: readonly HomeChapter[];
  /** The chapters whose lessons the page currently lists. They are marked with `aria-current`. */
  readonly shownChapters: readonly HomeChapter[];
}

/** One row for each chapter, with its duration and the student's progress. */
export function Chapters({ chapters, shownChapters }: Props) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  return (
    <ol>
      {chapters.map((chapter) => {
        const { id, slug, name, component } = chapter;
        const progress = getProgress([chapter], visits);
        return (
          <li key={id} className={`path-stop tone-${component ?? 'ink'}`}>
            <span aria-hidden="true">{id}</span>
            <a
              href={`${COURSE_PAGE.link}/${slug}`}
              aria-current={shownChapters.some((shown) => shown.id === id)}
              aria-describedby={`chapter-${id}`}
            >
              {name[lang]}
            </a>
            <small>{translate('lesson.minutes', { count: progress.minutes })}</small>
            <span className="path-bar" aria-hidden="true">
              {progress.lessons.map((lesson) => (
                <i key={lesson.id} className={lesson.isDone ? 'done' : ''} />
              ))}
            </span>
            <small id={`chapter-${id}`}>
              <LessonCount progress={progress} />
            </small>
          </li>
        );
      })}
    </ol>
  );
}
