/** The caption bar of Explore in projector mode. */

import './caption.css';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { toPlainText } from '../../player/narration';
import { isPlaying } from '../../store/playback';
import { getQuestionHorizon } from '../../store/store';
import { LessonButton, ShareButton, Title, TitleText } from '../explore/TopBar';
import { KeysButton, LangButton, PaletteButton, ThemeButton } from '../explore/ViewButtons';
import { Transport } from '../timeline/Timeline';
import { CustomRunNarration, LazyQuestions, useHasUserActions } from './Narration';
import { Sentences } from './Sentence';
import { useLesson } from './useLesson';

/**
 * Text that exceeds two lines at the large size gets a smaller font, so the picture keeps its size.
 */
const MAX_LARGE_CAPTION_CHARS = { en: 110, ko: 64 } as const;

/** Shows the narration, its question and a few controls. */
export default function Caption() {
  const translate = useTranslate();
  const { session } = useOrrery();
  const lesson = useLesson();
  const lang = useOrreryState(({ view }) => view.lang);
  const isAtStart = useOrreryState(({ instant }) => instant.step <= 0 && instant.at <= 0);
  const isAtEnd = useOrreryState(
    ({ instant: { at, step, end } }) => step >= end.step && at >= end.at,
  );
  const playing = useOrreryState(({ playback }) => isPlaying(playback));
  const isWaiting = useOrreryState((state) => getQuestionHorizon(state) === state.instant.at);
  const isCustomRun = useHasUserActions();
  const isLong =
    lesson !== null && toPlainText(lesson.sentences[lang]).length > MAX_LARGE_CAPTION_CHARS[lang];
  return (
    <section
      className={`caption${isLong ? ' long' : ''}${isWaiting ? ' asking' : ''}`}
      id="narration"
      tabIndex={-1}
      aria-label={translate('narration.label')}
    >
      <div className="caption-text">
        {lesson === null && !isCustomRun ? (
          <Title />
        ) : (
          <>
            <h1 className="sr-only">
              <TitleText />
            </h1>
            {lesson === null ? (
              <CustomRunNarration />
            ) : (
              <Sentences text={lesson.text} rendered={lesson.sentences} />
            )}
            <LazyQuestions />
          </>
        )}
      </div>
      <div className="caption-controls">
        <div className="caption-view">
          <ShareButton />
          <Transport
            isAtStart={isAtStart}
            isAtEnd={isAtEnd || isWaiting}
            playing={playing}
            lang={lang}
            isWaiting={isWaiting}
            kind="article"
            onSeek={session.step}
            onPlay={session.play}
            onPause={session.pause}
          />
        </div>
        <div className="caption-view">
          <a className="quiet" href="#/" aria-label={translate('bar.gallery')}>
            ◂
          </a>
          <LangButton />
          <ThemeButton />
          <PaletteButton />
          <KeysButton />
          <LessonButton />
        </div>
      </div>
    </section>
  );
}
