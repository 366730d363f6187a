import { changeView } from '../../store/store';
import { useSay } from '../../ui/i18n';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { Hint } from '../lesson/Hint';
import { WholeStory } from '../lesson/Narration';
import { useLesson } from '../lesson/useLesson';
import { NoteMargin } from './NoteMargin';
import { ConsoleButton, ModeSwitch, SearchButton, SeedField, ShareButton } from './TopBar';
import { FindButton, LangButton, ThemeButton } from './ViewButtons';

/** What follows the picture: the note, the hint, and the step to take next. */
export default function ArticleAfter() {
  const say = useSay();
  const { session } = useOrrery();
  const lesson = useLesson();
  return (
    <>
      {lesson !== null && <NoteMargin code={lesson.step.noteRef} />}
      <WholeStory />
      <Hint />
      <ArticleSettings />
      {lesson !== null && (
        <div className="article-steps">
          <button
            type="button"
            className="quiet"
            aria-label={say('narration.previous')}
            disabled={!lesson.hasPrevious}
            onClick={() => session.previousLessonStep()}
          >
            ◂
          </button>
          <button type="button" disabled={!lesson.hasNext} onClick={() => session.nextLessonStep()}>
            {say('narration.next')}
            <span aria-hidden="true">▸</span>
          </button>
        </div>
      )}
    </>
  );
}

/** What stands in the bar elsewhere. */
function ArticleSettings() {
  const title = useOrreryState(({ run }) => run?.input.scenario.title ?? null);
  const hasLesson = useLesson() !== null;
  if (title === null) return null;
  return (
    <footer className="article-settings">
      <ModeSwitch />
      <SeedField />
      <LangButton />
      <ThemeButton />
      <ShareButton />
      {hasLesson && <ConsoleButton />}
      <SearchButton />
      <FindButton />
      <MarksButton />
    </footer>
  );
}

/** The transport has no room for it; the list lies over the article. */
function MarksButton() {
  const say = useSay();
  const { store } = useOrrery();
  const marksOpen = useOrreryState(({ view }) => view.marksOpen);
  return (
    <button
      type="button"
      className="btn"
      aria-haspopup="dialog"
      aria-expanded={marksOpen}
      onClick={() => changeView(store, { marksOpen: !marksOpen })}
    >
      {say('keys.marks')}
    </button>
  );
}
