import { type Done, isFinished } from '../../store/done';
import { useOrreryState } from '../../ui/orrery';
import { BeginButton, FirstPicture } from './FirstPicture';
import { lessonToGoOn, linkOfLesson } from './lessonPath';
import type { ShownChapter, ShownLesson } from './shownChapters';
import { useHomeSay } from './texts';

/** A chapter's lessons, where the first picture stood, and the way into the next one. */
export function ChapterView({ chapter }: { readonly chapter: ShownChapter }) {
  const say = useHomeSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const done = useOrreryState((state) => state.done);
  const id = lessonToGoOn(done, chapter.lessons);
  const next = chapter.lessons.find((lesson) => lesson.id === id) ?? null;
  const offered = next ?? chapter.lessons[0];
  return (
    <>
      <div className="home-say">
        <p>{chapter.promise[lang]}</p>
        <p>
          <b>
            {next === null
              ? say('home.allDone')
              : say('home.next', { question: next.question?.[lang] ?? next.title[lang] })}
          </b>
        </p>
      </div>
      <div className="home-stage home-chapter">
        <ul className="home-lessons">
          {chapter.lessons.map((lesson) => (
            <Line key={lesson.id} lesson={lesson} isNext={lesson.id === id} done={done} />
          ))}
        </ul>
        {offered !== undefined && (
          <div className="home-offer">
            <FirstPicture lesson={offered} room="narrow" />
            <BeginButton lesson={offered} words="lesson" />
          </div>
        )}
      </div>
    </>
  );
}

interface LineProps {
  readonly lesson: ShownLesson;
  readonly isNext: boolean;
  readonly done: Done;
}

function Line({ lesson, isNext, done }: LineProps) {
  const say = useHomeSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const { id, title, minutes, question, isBeside } = lesson;
  const isDone = isFinished(done, id);
  const facts = [
    say('lesson.minutes', { count: minutes }),
    ...(isBeside ? [say('lesson.beside')] : []),
    ...(question === null ? [] : [question[lang]]),
  ];
  return (
    <li data-scenario={id} className={isDone ? 'done' : isNext ? 'next' : ''}>
      <a href={linkOfLesson(id, done)}>
        <svg width="24" height="24" aria-hidden="true">
          {isDone ? (
            <path d="M4 11l5 6l9 -12" className="home-check" />
          ) : (
            <circle cx="11" cy="11" r="7" className={isBeside ? 'beside' : ''} />
          )}
        </svg>
        <span className="lesson-title">{title[lang]}</span>
        {isDone && <span className="unseen">, {say('lesson.done')}</span>}
        {isNext && <span className="unseen">, {say('lesson.next')}</span>}
        <small>{facts.join(' · ')}</small>
      </a>
    </li>
  );
}
