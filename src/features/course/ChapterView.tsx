import { useOrreryState } from '../../hooks/useOrrery';
import { isLessonFinished, type LessonProgress } from '../../store/lessonProgress';
import type { LessonDigest } from '../../store/services/library';
import type { HomeChapter, HomeLesson } from '../catalog/homeChapters';
import { getLessonLink } from '../catalog/lessonPath';
import { useDigests } from '../catalog/useDigests';
import { useHomeTranslate } from '../home/texts';
import { ReviewLinks } from '../lesson/ReviewLinks';
import { useCourseTexts } from './courseTexts';

interface Props {
  readonly chapters: readonly HomeChapter[];
  readonly nextLessonId: string | undefined;
}

/** More lessons than this have no room for their summaries. */
const MAX_DETAILED_LESSONS = 9;

/** Lists the lessons of one chapter, or of the chapters about one component. */
export function ChapterView({ chapters, nextLessonId }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const progress = useOrreryState((state) => state.lessonProgress);
  const hasSummary = chapters.flatMap(({ lessons }) => lessons).length <= MAX_DETAILED_LESSONS;
  const digests = useDigests();
  const texts = useCourseTexts();
  if (digests.status === 'loading') return null;
  // The chapter's count and progress leave the optional lessons out.
  const formatCounts = (lessons: readonly HomeLesson[]) => {
    const optional = lessons.filter(({ isOptional }) => isOptional).length;
    const count = lessons.length - optional;
    return optional === 0 ? '' : ` · ${texts.withOptional(count, optional)}`;
  };
  return chapters.map(({ id, slug, name, topics, component, lessons }) => (
    <section key={id} className={`tone-${component ?? 'ink'}`}>
      <header className="sheet-head">
        <h3 className="sheet-title">
          {name[lang]} <small>{topics[lang] + formatCounts(lessons)}</small>
        </h3>
        <ReviewLinks slug={slug} />
      </header>
      <ul className="home-lessons" data-detailed={hasSummary}>
        {lessons.map((lesson) => (
          <LessonRow
            key={lesson.id}
            lesson={lesson}
            digest={digests.lessons.find((digest) => digest.id === lesson.id)}
            isNext={lesson.id === nextLessonId}
            hasSummary={hasSummary}
            progress={progress}
          />
        ))}
      </ul>
    </section>
  ));
}

interface LessonRowProps {
  readonly lesson: HomeLesson;
  /** Undefined if the digests could not be loaded. */
  readonly digest: LessonDigest | undefined;
  readonly isNext: boolean;
  readonly hasSummary: boolean;
  readonly progress: LessonProgress;
}

function LessonRow({ lesson, digest, isNext, hasSummary, progress }: LessonRowProps) {
  const [texts, translate] = [useCourseTexts(), useHomeTranslate()];
  const lang = useOrreryState(({ view }) => view.lang);
  const { id, title, minutes, isOptional } = lesson;
  const isDone = isLessonFinished(progress, id);
  const facts = [
    translate('lesson.minutes', { count: minutes }),
    ...(isOptional ? [texts.optional] : []),
    ...(digest?.question ? [digest.question[lang]] : []),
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
        {isDone && <span className="sr-only">, {texts.done}</span>}
        {isNext && <span className="sr-only">, {texts.next}</span>}
        {hasSummary && <p>{digest?.description[lang]}</p>}
        <small>{facts.join(' · ')}</small>
      </a>
    </li>
  );
}
