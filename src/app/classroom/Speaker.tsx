import './speaker.css';
import { type MouseEvent, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { figureOf } from '../../scenario/figures';
import { changeView } from '../../store/store';
import { chooseVariant, renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useSize } from '../../ui/size';
import { Controls } from '../lesson/Controls';
import { useFilms, useNextLesson } from '../lesson/LessonPage';
import { useLessonKeys } from '../lesson/lessonKeys';
import { texts as lessonTexts } from '../lesson/lessonTexts';
import { Picture } from '../lesson/Picture';
import { sharesOf } from '../lesson/room';
import { Sentence } from '../lesson/Sentence';
import { createScreening } from '../lesson/screening';
import { useAsked, useScreen, useWatching, WatchingContext } from '../lesson/watching';
import { backToLesson } from '../playback/depth';
import { browserClock } from '../playback/drawingLoop';
import { pageWith, type Room } from './audience';
import { useClassWords } from './classTexts';
import { minutesOf, Notes, useNow, Votes } from './SpeakerNotes';
import { kept } from './tabMemory';

/** The presenter's own screen. What the class sees is the page itself once more, in a frame as large as the wall. */
export default function Speaker({ room }: { readonly room: Room }) {
  const words = useClassWords();
  const page = useOrreryState(({ place }) => place.page);
  const frame = useRef<HTMLIFrameElement>(null);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only takes the focus away, so that Space never repeats a button
    <div className="speaker" data-shows={page} onMouseDown={keepFocusAway}>
      <Head room={room} />
      <section className="speaker-wall">
        <h2>{words.sees}</h2>
        <Wall room={room} frame={frame} />
      </section>
      {page === 'lesson' && <InLesson room={room} frame={frame} />}
      {page === 'stage' && <InExplore />}
    </div>
  );
}

function keepFocusAway(event: MouseEvent): void {
  if (!(event.target instanceof Element) || event.target.closest('button') === null) return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function Head({ room }: { readonly room: Room }) {
  const words = useClassWords();
  const { store } = useOrrery();
  const wall = useStore(room.state, (state) => state.wall);
  const isGarbled = useStore(room.state, (state) => state.isGarbled);
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang]);
  const isBlack = useOrreryState(({ view }) => view.isBlack);
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : -1));
  const now = useNow();
  const [began, setBegan] = useState(() => Number(kept('began') ?? kept('began', `${Date.now()}`)));
  // biome-ignore lint/correctness/useExhaustiveDependencies: another step begins
  const stepBegan = useMemo(() => Date.now(), [step, title]);
  const [planned, setPlanned] = useState(kept('planned') ?? '45');
  const ofWall = wall === null ? words.noWall : isBlack ? words.isBlack : words.wallFollows;
  return (
    <header>
      <h1>{title ?? words.speaker}</h1>
      <p role="status" data-line={wall === null || isBlack || isGarbled ? 'lost' : 'connected'}>
        {isGarbled ? words.garbled : ofWall}
      </p>
      {wall !== null && (
        <button
          type="button"
          className="link"
          onClick={() => changeView(store, { classroom: 'class' })}
        >
          {wall.line === null
            ? words.class
            : wall.line === 'connected'
              ? words.following(wall.tally?.present ?? 0)
              : words.noLine}
        </button>
      )}
      <span className="step">{words.thisStep(minutesOf(now - stepBegan))}</span>
      <button
        type="button"
        className="clock"
        data-over={Number(planned) > 0 && now - began > Number(planned) * 60_000}
        title={words.restart}
        onClick={() => setBegan(Number(kept('began', `${Date.now()}`)))}
      >
        {minutesOf(now - began)} <span className="unseen">{words.restart}</span>
      </button>
      <label>
        {words.of}
        <input
          inputMode="numeric"
          maxLength={3}
          value={planned}
          onChange={({ target }) =>
            setPlanned(kept('planned', target.value.replace(/\D/g, '')) ?? '')
          }
          onKeyDown={({ key, currentTarget }) =>
            /^(?:Enter|Page)/.test(key) && currentTarget.blur()
          }
        />
        {words.minutes}
      </label>
    </header>
  );
}

interface Framed {
  readonly room: Room;
  readonly frame: RefObject<HTMLIFrameElement | null>;
}

const USUAL_WALL = { width: 1_280, height: 720 };

function Wall({ room, frame }: Framed) {
  const words = useClassWords();
  const { width, height } = useStore(room.state, (state) => state.wall) ?? USUAL_WALL;
  const [box, size] = useSize<HTMLDivElement>();
  const [address] = useState(
    () => `${pageWith({ mode: 'mirror', room: room.joinWindows() })}${location.hash}`,
  );
  const scale = Math.min(1, (size?.width ?? 0) / width, (size?.height ?? 0) / height);
  return (
    <div ref={box}>
      <div style={{ width: width * scale, height: height * scale }}>
        <iframe ref={frame} title={words.sees} src={address} style={{ width, height, scale }} />
      </div>
    </div>
  );
}

function InLesson({ room, frame }: Framed) {
  const next = useNextLesson();
  const lang = useOrreryState(({ view }) => view.lang);
  // Keys are this page's again after a visit to Explore, which one works in the frame.
  useEffect(() => {
    frame.current?.blur();
    window.focus();
  }, [frame]);
  return (
    <WatchingContext value={useFilms(next)}>
      <Keys />
      <Coming nextLesson={next?.title[lang] ?? null} />
      <main className="speaker-side" id="stage">
        <Notes />
        <Votes room={room} frame={frame} />
      </main>
      <Controls />
    </WatchingContext>
  );
}

/** The lesson's own; digits count hands here instead. */
function Keys() {
  useLessonKeys();
  return null;
}

/** The lesson's stage on a desk. */
const STAGE = { width: 1_200, height: 620 };

/** The next step as it ends. */
function Coming({ nextLesson }: { readonly nextLesson: string | null }) {
  const words = useClassWords();
  const { store, session } = useOrrery();
  const { moves } = useWatching();
  const input = useOrreryState(({ run }) => run?.input);
  const lang = useOrreryState(({ view }) => view.lang);
  const said = lessonTexts[lang];
  const step = useScreen((screen) => screen.step) + 1;
  const facts =
    useOrreryState(({ run }) => run?.lesson.steps[step]?.facts ?? run?.lesson.closing) ?? {};
  const isAsking = useAsked()?.state === 'open';
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` stands for the run that is asked.
  const ahead = useMemo(
    () => ({
      moves,
      screening: createScreening({
        store,
        scene: (step) => session.query('scene', { step }),
        clock: browserClock,
      }),
    }),
    [moves, store, session, input],
  );
  useEffect(() => {
    if (step > 0) ahead.screening.go(step, 'ended');
    return ahead.screening.close;
  }, [ahead, step]);
  if (input === undefined || step === 0) return null;
  const { lesson, closing, figure } = input.scenario;
  const isBeyond = step >= lesson.length + (closing === null ? 0 : 1);
  const own = lesson[step];
  const texts = (
    own ? [chooseVariant(own, facts)?.text, own.ask?.question] : [closing?.takeaway]
  ).filter((text) => text !== undefined);
  const { room } = sharesOf(STAGE, figureOf(figure ?? '')?.asks ?? 'beside');
  return (
    <section className="speaker-next">
      <h2>{words.brings(isAsking ? said.showMe : isBeyond ? said.nextLesson : said.next)}</h2>
      {isBeyond ? (
        <p>{closing === null ? words.lastStep : (nextLesson ?? said.lessons)}</p>
      ) : (
        <WatchingContext value={ahead}>
          <div className="small" inert>
            <div className="lesson-stage" style={STAGE}>
              <Picture size={STAGE} room={room} still={null} />
            </div>
          </div>
          <div>
            {texts.map((text) => (
              <Sentence
                key={text.en}
                segments={renderNarration(text[lang], facts, lang)}
                lang={lang}
              />
            ))}
          </div>
        </WatchingContext>
      )}
    </section>
  );
}

/** There the frame is what one works in. */
function InExplore() {
  const words = useClassWords();
  const { store, session } = useOrrery();
  const said = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const hasLesson = useOrreryState(({ run }) => run?.input.scenario.figure != null);
  const isPlaying = useOrreryState(({ playback }) => playback.state === 'playing');
  return (
    <footer className="control">
      <p>{words.workInFrame}</p>
      <div className="steps">
        {hasLesson && (
          <button
            type="button"
            className="btn wide"
            onClick={() => void backToLesson(store, session)}
          >
            {words.toLesson}
          </button>
        )}
        <button type="button" className="btn back" onClick={session.previousLessonStep}>
          {said.back}
        </button>
        <button type="button" className="btn again" onClick={session.toggle}>
          {isPlaying ? said.pause : said.goOn}
        </button>
        <button type="button" className="btn next" onClick={session.nextLessonStep}>
          {said.next}
        </button>
      </div>
    </footer>
  );
}
