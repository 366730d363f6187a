import { useCallback, useMemo } from 'react';
import type { Panel, Size } from '../../scenario/panel';
import { isPlaying } from '../../store/playback';
import { stagedPanels } from '../../store/shownPanels';
import { hasScenes } from '../../store/steps';
import { type LessonCommand, lessonCommandFor, useKeyboard } from '../../ui/keymap';
import { part } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useSize } from '../../ui/size';
import { texts } from '../lesson/lessonTexts';
import { ArticleNarration } from '../lesson/Narration';
import { backToLesson } from '../playback/depth';
import { Arranged } from '../stage/Panels';
import { useEmbedWords } from './embedTexts';
import { type Framed, fitInto } from './fitting';

const Failure = part(() => import('../stage/Failure'));

/** Explore in a frame: any moment of the run on its first panel. Tools and inspector are a window's. */
export default function Explored({ foot }: Framed) {
  const words = useEmbedWords();
  const [place, box] = useSize<HTMLElement>();
  const first = useOrreryState((state) => state.run && stagedPanels(state)[0]);
  const isBroken = useOrreryState(({ playback }) => playback.state === 'broken');
  const { session } = useOrrery();
  useKeyboard(
    lessonCommandFor,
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
      <div className="embed-words">{isBroken ? <Failure /> : <ArticleNarration />}</div>
      <main ref={place} id="stage" className="embed-picture explored" aria-label={words.picture}>
        {box !== null && first != null && <Fitted panel={first} box={box} />}
      </main>
      {foot(<Transport />)}
    </>
  );
}

/** Below this a desk's drawing cannot be read; a phone's is taken, which may be longer than the frame. */
const READABLE = 0.7;
const PHONE = { width: 358, height: 360 };

function Fitted({ panel, box }: { readonly panel: Panel; readonly box: Size }) {
  const instant = useOrreryState((state) => state.instant);
  const panels = useMemo(() => {
    const { foot: _foot, ...alone } = panel;
    return [alone];
  }, [panel]);
  const { least } = panel;
  const desk = fitInto(box, typeof least === 'function' ? least(instant.objects, 'study') : least);
  const phone = fitInto(box, PHONE);
  const isPhone = desk.zoom < READABLE && phone.zoom > 1.2 * desk.zoom;
  const { size, zoom } = isPhone ? phone : desk;
  return (
    <div className={`panels-column ${isPhone ? 'article' : ''}`} style={{ ...size, zoom }}>
      <Arranged layout={isPhone ? 'article' : 'narrow'} instant={instant} panels={panels} />
    </div>
  );
}

function Transport() {
  const { store, session } = useOrrery();
  const own = useEmbedWords();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { at, end } = useOrreryState(({ instant }) => instant);
  const plays = useOrreryState(({ playback }) => isPlaying(playback));
  const hasLesson = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  return (
    <footer className="control">
      <label className="track">
        <input
          type="range"
          aria-label={own.time}
          aria-valuetext={printTime(at)}
          max={end.at}
          step={1_000}
          value={at}
          onChange={(event) => session.step({ at: event.currentTarget.valueAsNumber })}
        />
        <span className="long">{printTime(at)}</span>
      </label>
      <div className="steps">
        {hasLesson && (
          <button type="button" className="btn" onClick={() => void backToLesson(store, session)}>
            {own.lesson}
          </button>
        )}
        <button type="button" className="btn back" onClick={session.previousLessonStep}>
          {words.back}
        </button>
        <button type="button" className="btn again" onClick={session.toggle}>
          {plays ? words.pause : own.play}
        </button>
        <button
          type="button"
          className="btn next primary"
          disabled={at >= end.at}
          onClick={session.nextLessonStep}
        >
          {words.next}
        </button>
      </div>
    </footer>
  );
}
