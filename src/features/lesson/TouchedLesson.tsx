/** What replaces a step's sentence and buttons while a touch plays in its figure. */

import './whatIf.css';
import { type ReactElement, useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getCaptionSentence, getCountdownCaption } from '../../store/captions';
import { select } from '../../store/store';
import { getSecondLang } from '../../store/view';
import { Countdown } from '../command-steps/Countdown';
import { getStepPosition } from '../playback/trackSegments';
import { useTouchPlayback } from '../playback/useTouchPlayback';
import { getCaptionPanel } from './lessonBranch';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { summaryTexts } from './summaryTexts';
import { useEscapeKey } from './useLessonKeys';
import { useTouchedFrames } from './useTouchedFrames';

export const touchedTexts = {
  en: {
    back: (number: number) => `Back to step ${number}`,
    ownRun: 'This is your own run. Any later events of the lesson still happen.',
  },
  ko: {
    back: (number: number) => `${number}단계로 돌아가기`,
    ownRun: '직접 바꾼 실행이에요. 레슨에 예정된 일은 여기서도 일어나요.',
  },
};

export function TouchedNarration(): ReactElement {
  const { store } = useOrrery();
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const sentence = useOrreryState(getCaptionSentence);
  const secondLang = useOrreryState(({ view }) => getSecondLang(view, sentence));
  useTouchPlayback(useOrreryState(getCaptionPanel));
  useTouchedFrames();
  useEscapeKey(() => (store.getState().selection ? select(store, null) : lessonNavigation.back()));
  return (
    <div id="narration" aria-live="polite">
      <div className="step-text touched">
        <p lang={lang}>{sentence?.[lang]}</p>
        {secondLang !== null && (
          <p lang={secondLang} className="second">
            {sentence?.[secondLang]}
          </p>
        )}
      </div>
    </div>
  );
}

export function TouchedControls(): ReactElement {
  const { session } = useOrrery();
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const step = useLessonPlaybackState((playback) => playback.step);
  const isPlaying = useOrreryState(({ request }) => request.playing !== null);
  const hasCountdown = useOrreryState((state) => getCountdownCaption(state) !== null);
  const backLabel =
    scenario && step < scenario.lesson.length
      ? touchedTexts[lang].back(getStepPosition(scenario, step).number)
      : summaryTexts[lang].backToSummary;
  useEffect(() => focusFigureIfLost, []);
  return (
    <footer className="control touched">
      <div className="touched-status">
        {hasCountdown ? <Countdown /> : <p>{touchedTexts[lang].ownRun}</p>}
      </div>
      <div className="steps">
        <button type="button" className="btn again" onClick={() => session.toggle()}>
          {isPlaying ? lessonTexts[lang].pause : lessonTexts[lang].play}
        </button>
        <button type="button" className="btn primary return" onClick={lessonNavigation.back}>
          {backLabel}
        </button>
      </div>
    </footer>
  );
}

/** The button that leads back takes the focus with it. */
function focusFigureIfLost(): void {
  if (document.activeElement === document.body)
    document.getElementById('stage')?.focus({ preventScroll: true });
}
