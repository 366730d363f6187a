import { useCallback } from 'react';
import { findLessonCommand, type LessonCommand, useKeyboard } from '../../hooks/keymap';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import { formatRunTime } from '../../player/narration';
import type { Panel, Size } from '../../scenario/panel';
import { hasScenes } from '../../store/lessonSteps';
import { getStagePanel } from '../../store/panelSelectors';
import { isPlaying } from '../../store/playback';
import { lessonTexts } from '../lesson/lessonTexts';
import { ArticleNarration } from '../lesson/Narration';
import { switchToLesson } from '../playback/switchMode';
import { Picture } from '../workspace/Picture';
import { useEmbedTexts } from './embedTexts';
import { type EmbedViewProps, fitInto, getFitStyle } from './fitToFrame';

const RunFailure = lazyComponent(() => import('../workspace/RunFailure'));

/**
 * Explore in an iframe: the run's first panel at any moment. Tools and the inspector need the full
 * window.
 */
export default function EmbeddedExplore({ renderFooter }: EmbedViewProps) {
  const labels = useEmbedTexts();
  const [pictureRef, box] = useSize<HTMLElement>();
  const firstPanel = useOrreryState((state) => state.run && getStagePanel(state));
  const isBroken = useOrreryState(({ playback }) => playback.state === 'broken');
  const { session } = useOrrery();
  useKeyboard(
    findLessonCommand,
    useCallback(
      (command: LessonCommand) => {
        if (command === 'next') session.nextLessonStep();
        else if (command === 'back') session.previousLessonStep();
        else if (command === 'toggle') session.toggle();
      },
      [session],
    ),
    false,
  );
  return (
    <>
      <div className="embed-text">{isBroken ? <RunFailure /> : <ArticleNarration />}</div>
      <main
        ref={pictureRef}
        id="stage"
        className="embed-picture explored"
        aria-label={labels.picture}
      >
        {box !== null && firstPanel != null && <FittedPanel panel={firstPanel} box={box} />}
      </main>
      {renderFooter(<PlaybackControls />)}
    </>
  );
}

/**
 * Below this scale the desktop layout is unreadable, so the phone layout is used, even if it
 * overflows the frame.
 */
const MIN_DESKTOP_SCALE = 0.7;
const PHONE_SIZE = { width: 358, height: 360 };

function FittedPanel({ panel, box }: { readonly panel: Panel; readonly box: Size }) {
  const desktop = fitInto(box, panel.minSize);
  const phone = fitInto(box, PHONE_SIZE);
  const isPhone = desktop.scale < MIN_DESKTOP_SCALE && phone.scale > 1.2 * desktop.scale;
  return (
    <div
      className={`panels-column ${isPhone ? 'article' : ''}`}
      style={getFitStyle(isPhone ? phone : desktop)}
    >
      <Picture variant={isPhone ? 'article' : 'study'} isBare />
    </div>
  );
}

function PlaybackControls() {
  const { store, session } = useOrrery();
  const embedLabels = useEmbedTexts();
  const labels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const { at, end } = useOrreryState(({ instant }) => instant);
  const isRunPlaying = useOrreryState(({ playback }) => isPlaying(playback));
  const hasLesson = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  return (
    <footer className="control">
      <label className="track">
        <input
          type="range"
          aria-label={embedLabels.time}
          aria-valuetext={formatRunTime(at)}
          max={end.at}
          step={1_000}
          value={at}
          onChange={(event) => session.step({ at: event.currentTarget.valueAsNumber })}
        />
        <span className="long">{formatRunTime(at)}</span>
      </label>
      <div className="steps">
        {hasLesson && (
          <button type="button" className="btn" onClick={() => void switchToLesson(store, session)}>
            {embedLabels.lesson}
          </button>
        )}
        <button type="button" className="btn back" onClick={session.previousLessonStep}>
          {labels.back}
        </button>
        <button type="button" className="btn again" onClick={session.toggle}>
          {isRunPlaying ? labels.pause : embedLabels.play}
        </button>
        <button
          type="button"
          className="btn next primary"
          disabled={at >= end.at}
          onClick={session.nextLessonStep}
        >
          {labels.next}
        </button>
      </div>
    </footer>
  );
}
