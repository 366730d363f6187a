/** The home page's row of chapter cards. */

import { useOrreryState } from '../../hooks/useOrrery';
import { getProgress, type HomeChapter } from './homeChapters';
import { LessonCount, ProgressBar } from './LessonProgress';
import { COURSE_SLUG } from './lessonPath';
import { useHomeTranslate } from './texts';

interface Props {
  readonly chapters: readonly HomeChapter[];
  /** The chapters whose lessons are shown, or else the one with the next lesson. */
  readonly currentChapters: readonly HomeChapter[];
  readonly openChapter: number | null;
  readonly onShow: (chapter: number) => void;
}

export function Chapters({ chapters, currentChapters, openChapter, onShow }: Props) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  const { done, count } = getProgress(chapters, visits);
  return (
    <nav className="home-path" aria-label={translate('path.label')}>
      <h2>
        {translate('path.label')} <small>{translate('path.total', { done, count })}</small>{' '}
        <small>
          <a className="link" href={`#/self-test/${COURSE_SLUG}`}>
            {translate('path.test')}
          </a>
        </small>
      </h2>
      <ol>
        {chapters.map((chapter) => {
          const { id, name, topics, component } = chapter;
          const progress = getProgress([chapter], visits);
          return (
            <li
              key={id}
              className={`path-stop tone-${component ?? 'ink'}`}
              data-current={currentChapters.some((current) => current.id === id)}
            >
              <h3 className="path-name">
                <span aria-hidden="true">{id}</span>
                <button
                  type="button"
                  aria-pressed={openChapter === id}
                  aria-describedby={`chapter-${id}`}
                  onClick={() => onShow(id)}
                >
                  {name[lang]
                    .split(/(\S+-\S+)/)
                    .map((part, index) =>
                      index % 2 === 1 ? <span key={part}>{part}</span> : part,
                    )}
                </button>
              </h3>
              <p className="path-topics">{topics[lang]}</p>
              <ProgressBar progress={progress} />
              <p className="path-count" id={`chapter-${id}`}>
                <LessonCount progress={progress} isShort />{' '}
                <span>{translate('lesson.minutes', { count: progress.minutes })}</span>
              </p>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
