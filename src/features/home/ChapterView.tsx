import { useOrreryState } from '../../hooks/useOrrery';
import { isLessonFinished, type LessonProgress } from '../../store/lessonProgress';
import { BeginButton, FirstPicture } from './FirstPicture';
import type { HomeChapter, HomeLesson } from './homeChapters';
import { getLessonLink, getLessonToResume } from './lessonPath';
import { useHomeTranslate } from './texts';

/** Lists a chapter's lessons in place of the first picture, with a button for the next lesson. */
export function ChapterView({ chapter }: { readonly chapter: HomeChapter }) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const done = useOrreryState((state) => state.lessonProgress);
  const id = getLessonToResume(done, chapter.lessons);
  const next = chapter.lessons.find((lesson) => lesson.id === id) ?? null;
  const featuredLesson = next ?? chapter.lessons[0];
  return (
    <>
      <div className="home-headline">
        <p>{chapter.promise[lang]}</p>
        <p>
          <b>
            {next === null
              ? translate('home.allDone')
              : translate('home.next', { question: next.question?.[lang] ?? next.title[lang] })}
          </b>
        </p>
      </div>
      <div className="home-hero home-chapter">
        <ul className="home-lessons">
          {chapter.lessons.map((lesson) => (
            <LessonRow key={lesson.id} lesson={lesson} isNext={lesson.id === id} progress={done} />
          ))}
        </ul>
        {featuredLesson !== undefined && (
          <div className="home-cta">
            <FirstPicture lesson={featuredLesson} sizeName="narrow" />
            <BeginButton lesson={featuredLesson} caption="lesson" />
          </div>
        )}
      </div>
    </>
  );
}

interface LessonRowProps {
  readonly lesson: HomeLesson;
  readonly isNext: boolean;
  readonly progress: LessonProgress;
}

function LessonRow({ lesson, isNext, progress }: LessonRowProps) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const { id, title, minutes, question, isOptional } = lesson;
  const isDone = isLessonFinished(progress, id);
  const facts = [
    translate('lesson.minutes', { count: minutes }),
    ...(isOptional ? [translate('lesson.beside')] : []),
    ...(question === null ? [] : [question[lang]]),
  ];
  return (
    <li data-scenario={id} className={isDone ? 'done' : isNext ? 'next' : ''}>
      <a href={getLessonLink(id, progress)}>
        <svg width="24" height="24" aria-hidden="true">
          {isDone ? (
            <path d="M4 11l5 6l9 -12" className="home-check" />
          ) : (
            <circle cx="11" cy="11" r="7" className={isOptional ? 'beside' : ''} />
          )}
        </svg>
        <span className="lesson-title">{title[lang]}</span>
        {isDone && <span className="sr-only">, {translate('lesson.done')}</span>}
        {isNext && <span className="sr-only">, {translate('lesson.next')}</span>}
        <small>{facts.join(' · ')}</small>
      </a>
    </li>
  );
}
