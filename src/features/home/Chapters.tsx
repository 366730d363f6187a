/** The home page's row of chapters. */

import { useOrreryState } from '../../hooks/useOrrery';
import { isLessonFinished } from '../../store/lessonProgress';
import { getChapterProgress, type HomeChapter } from './homeChapters';
import { useHomeTranslate } from './texts';

interface Props {
  readonly chapters: readonly HomeChapter[];
  /** The id of the lesson to continue with. */
  readonly nextLessonId: string | null;
  readonly selectedChapter: number | null;
  readonly onShow: (chapter: number) => void;
}

/** Shows each chapter with a progress bar that has one segment per lesson. */
export function Chapters({ chapters, ...rest }: Props) {
  const translate = useHomeTranslate();
  return (
    <nav className="home-path" aria-label={translate('path.label')}>
      <ol>
        {chapters.map((chapter) => (
          <ChapterItem key={chapter.id} chapter={chapter} {...rest} />
        ))}
      </ol>
    </nav>
  );
}

function ChapterItem({
  chapter,
  nextLessonId,
  selectedChapter,
  onShow,
}: Omit<Props, 'chapters'> & { readonly chapter: HomeChapter }) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const done = useOrreryState((state) => state.lessonProgress);
  const progress = getChapterProgress(chapter, done);
  const count = progress.lessons.length;
  const isDone = progress.done === count;
  const isCurrent = progress.lessons.some(({ id }) => id === nextLessonId);
  const { minutes } = progress;
  const progressText = isDone
    ? translate('path.done')
    : progress.done > 0
      ? translate('path.left', { done: progress.done, count, minutes })
      : count === 1
        ? translate('path.one', { minutes })
        : translate('path.lessons', { count, minutes });
  return (
    <li className={isDone ? 'path-stop done' : isCurrent ? 'path-stop here' : 'path-stop'}>
      <span className="path-number" aria-hidden="true">
        {isDone ? <CheckIcon /> : chapter.id}
      </span>
      <h2 className="path-name">
        <button
          type="button"
          aria-pressed={selectedChapter === chapter.id}
          aria-describedby={`chapter-${chapter.id}`}
          onClick={() => onShow(chapter.id)}
        >
          {chapter.name[lang]}
        </button>
      </h2>
      <p className="path-description">{chapter.promise[lang]}</p>
      <span className="path-bar" aria-hidden="true">
        {progress.lessons.map(({ id }) => (
          <i
            key={id}
            className={isLessonFinished(done, id) ? 'done' : id === nextLessonId ? 'next' : ''}
          />
        ))}
      </span>
      <p className="path-count" id={`chapter-${chapter.id}`}>
        {progressText}
      </p>
    </li>
  );
}

function CheckIcon() {
  return (
    <svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      <path d="M2 6.5l2.5 2.5l5 -6" className="home-check" />
    </svg>
  );
}
