import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { changeView } from '../../store/store';
import { Hint } from '../lesson/Hint';
import { MatchDescription } from '../lesson/Narration';
import { useLesson } from '../lesson/useLesson';
import { ReleaseButton } from '../releases/ReleaseButton';
import { ConsoleButton, ModeSwitch, SearchButton, SeedField, ShareButton } from './TopBar';
import { LangButton, PaletteButton, ThemeButton } from './ViewButtons';

/** What follows the picture in Explore's phone layout: the hint, settings and the step buttons. */
export default function ArticleFooter() {
  const translate = useTranslate();
  const { session } = useOrrery();
  const lesson = useLesson();
  return (
    <>
      <MatchDescription />
      <Hint />
      <ArticleSettings />
      {lesson !== null && (
        <div className="article-steps">
          <button
            type="button"
            className="quiet"
            aria-label={translate('narration.previous')}
            disabled={!lesson.hasPrevious}
            onClick={() => session.previousLessonStep()}
          >
            ◂
          </button>
          <button type="button" disabled={!lesson.hasNext} onClick={() => session.nextLessonStep()}>
            {translate('narration.next')}
            <span aria-hidden="true">▸</span>
          </button>
        </div>
      )}
    </>
  );
}

/** The controls that other layouts have in the top bar. */
function ArticleSettings() {
  const title = useOrreryState(({ run }) => run?.input.scenario.title ?? null);
  const hasLesson = useLesson() !== null;
  if (title === null) return null;
  return (
    <footer className="article-settings">
      <ModeSwitch />
      <ReleaseButton />
      <SeedField />
      <LangButton />
      <ThemeButton />
      <ShareButton />
      {hasLesson && <ConsoleButton />}
      <SearchButton />
      <PaletteButton />
      <MarksButton />
    </footer>
  );
}

/** The playback controls have no space for this button on a phone. The list opens over the page. */
function MarksButton() {
  const translate = useTranslate();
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
      {translate('keys.marks')}
    </button>
  );
}
