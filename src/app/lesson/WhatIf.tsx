import './whatIf.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Queries } from '../../player/types';
import { figureOf } from '../../scenario/figures';
import type { Bilingual, Closing } from '../../scenario/types';
import { plainText, printDuration, renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useSize } from '../../ui/size';
import { tellDone } from '../acting/branchTexts';
import { browserClock } from '../playback/drawingLoop';
import { LessonBar } from './LessonBar';
import { useLessonKeys } from './lessonKeys';
import { texts as lessonTexts } from './lessonTexts';
import type { Moves } from './moves';
import { Picture } from './Picture';
import { sharesOf } from './room';
import { createScreening } from './screening';
import { placeOf } from './segments';
import { useScreen, useWatching, type Watching, WatchingContext } from './watching';
import { sentencesOf, texts } from './whatIfTexts';

type Futures = Queries['whatIf']['answer'];
type Side = 'stopped' | 'lesson';

/**
 * "What if it stops now?" of a member, or the closing's deed with that index, in place of the step and in its figure.
 * The lesson's own film waits where it was; the branch is only asked about, and becomes one of the viewer's when he takes
 * it into Explore.
 */
export default function WhatIf({ what }: { readonly what: string | number }) {
  const { store, session } = useOrrery();
  const member = String(what);
  const deed = useOrreryState(({ run }) =>
    typeof what === 'number' ? run?.input.scenario.closing?.deeds[what] : undefined,
  );
  const lesson = useWatching();
  const [left] = useState(() => lesson.screening.screen.getState());
  const [question, setQuestion] = useState(() => {
    const { run, guesses } = store.getState();
    const next = (run?.input.scenario.lesson ?? []).findIndex(
      ({ ask }, i) => ask !== null && i >= left.step && guesses[i]?.state !== 'guessed',
    );
    return next < 0 ? null : next;
  });
  const [futures, setFutures] = useState<Futures | 'failed' | null>(null);
  const [side, setSide] = useState<Side>('stopped');
  useEffect(() => {
    let isWanted = true;
    const { at = 0, step = 0 } = left.shot ?? {};
    const asked =
      typeof what === 'number'
        ? session.query('tried', { deed: what })
        : session.query('whatIf', { at, step, member: what, question });
    asked.then(
      (found) => isWanted && setFutures(found),
      () => isWanted && setFutures('failed'),
    );
    return () => {
      isWanted = false;
    };
  }, [session, left, what, question]);

  const playOn = useCallback(() => {
    setFutures(null);
    setSide('stopped');
    setQuestion(null);
  }, []);

  const watching = useMemo((): Watching => {
    const scene = futures === null || futures === 'failed' ? null : futures[side].scene;
    const screening = createScreening({ store, scene: async () => scene, clock: browserClock });
    // Until the branch is there, the picture stands as it was left.
    screening.screen.setState({ step: left.step, shot: left.shot });
    function back(): void {
      lesson.screening.screen.setState({ supposed: null });
      requestAnimationFrame(() => document.getElementById('stage')?.focus({ preventScroll: true }));
    }
    async function explore(): Promise<void> {
      const { at = 0, step = 0 } = screening.screen.getState().shot ?? {};
      const words = texts[store.getState().view.lang];
      lesson.moves.explore();
      // The task goes along by itself, with its buttons.
      if (deed !== undefined) return;
      await session.settled();
      if (side === 'stopped') {
        await session.act([{ do: 'crash', target: member, signal: 'KILL' }]);
        const { current } = store.getState().branches;
        if (current !== 'A') session.renameBranch(current, words.ifStops(member));
        await session.computed();
      }
      if (at > (left.shot?.at ?? 0)) session.step({ at, step });
    }
    const moves: Moves = {
      ...lesson.moves,
      // A clicker has these two only: neither may lose the lecturer his step.
      next() {
        if (screening.screen.getState().state === 'playing') screening.finish();
        else if (futures !== 'failed' && futures?.isHeld && side === 'stopped') playOn();
        else back();
      },
      back,
      explore: () => void explore(),
    };
    return { screening, moves };
  }, [store, session, lesson, left, member, deed, futures, side, playOn]);
  useEffect(() => {
    const { screening } = watching;
    // The end of a lesson is a still: this plays as its last step.
    const last = (store.getState().run?.input.scenario.lesson.length ?? 1) - 1;
    if (futures !== null && futures !== 'failed')
      screening.go(Math.min(left.step, last), 'playing');
    return screening.close;
  }, [store, watching, futures, left]);

  return (
    <WatchingContext value={watching}>
      <LessonBar />
      {deed === undefined ? (
        <Said member={member} futures={futures} side={side} />
      ) : (
        <Tried deed={deed} futures={futures} side={side} />
      )}
      <Stage
        futures={futures === 'failed' ? null : futures}
        side={side}
        hasNote={deed === undefined}
        onPlayOn={playOn}
      />
      <Ways step={left.step} member={member} label={deed?.label} side={side} onSide={setSide} />
    </WatchingContext>
  );
}

/** As in a step, words are grey until the film has come to them; so are those of the run that is not shown. */
function Said(props: {
  readonly member: string;
  readonly futures: Futures | 'failed' | null;
  readonly side: Side;
}) {
  const { member, futures, side } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const isOver = useScreen(({ state }) => state === 'over');
  const words = texts[lang];
  const found = futures === 'failed' ? null : futures;
  const said = found && sentencesOf(found, lang);
  const waiting = futures === null ? lessonTexts[lang].computing : words.failed;
  return (
    <div className="say what-if" id="narration" lang={lang} aria-live="polite">
      <p>
        <b className={side === 'stopped' ? '' : 'later'}>{words.stops(member)}</b>{' '}
        <span className={side === 'stopped' && (isOver || futures === 'failed') ? '' : 'later'}>
          {said?.stopped ?? waiting}
        </span>{' '}
        <span className={isOver ? 'otherwise' : 'otherwise later'}>{said?.lesson}</span>
      </p>
    </div>
  );
}

/** Its author has said what comes of a closing's deed. */
function Tried(props: {
  readonly deed: Closing['deeds'][number];
  readonly futures: Futures | 'failed' | null;
  readonly side: Side;
}) {
  const { deed, futures, side } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const facts = useOrreryState(({ run }) => run?.lesson.closing) ?? {};
  const isOver = useScreen(({ state }) => state === 'over');
  const words = texts[lang];
  const because = plainText(renderNarration(deed.because?.[lang] ?? '', facts, lang));
  const said =
    futures === null ? lessonTexts[lang].computing : futures === 'failed' ? words.failed : because;
  return (
    <div className="say what-if" id="narration" lang={lang} aria-live="polite">
      <p>
        <b>{side === 'stopped' ? deed.label[lang] : words.asInLesson}.</b>{' '}
        {side === 'stopped' && <span className={isOver ? '' : 'later'}>{said}</span>}
      </p>
    </div>
  );
}

function Stage(props: {
  readonly futures: Futures | null;
  readonly hasNote: boolean;
  readonly side: Side;
  readonly onPlayOn: () => void;
}) {
  const { futures, side, hasNote, onPlayOn } = props;
  const { moves } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const isWall = useOrreryState(({ view }) => view.theme === 'projector');
  const figure = useOrreryState(({ run }) => run?.input.scenario.figure ?? '');
  const [stage, size] = useSize<HTMLElement>();
  const asks = figureOf(figure)?.asks ?? 'beside';
  const shares = useMemo(() => size && sharesOf(size, asks, isWall), [size, asks, isWall]);
  const last = useOrreryState(({ run }) => run?.input.scenario.lesson.at(-1)?.scene?.show);
  const step = useScreen((screen) => screen.step);
  const hasVotes = useOrreryState(({ run }) =>
    run?.input.scenario.lesson[step]?.scene?.show.includes('votes'),
  );
  // What the sentence names is drawn, whether the step had come to it or not.
  const more = useMemo(() => {
    const both = futures === null ? [] : [futures.stopped, futures.lesson];
    const hasPods = futures?.isHeld === false && both.some(({ pods }) => pods.all > 0);
    const hasClients = both.some(({ requests }) => requests.length > 0);
    return ['leader', ...(hasClients ? ['clients'] : []), ...((hasPods && last) || [])];
  }, [futures, last]);
  const words = texts[lang];
  const { scene, deeds = [] } = futures?.[side] ?? {};
  const span = (scene?.points.at(-1)?.at ?? 0) - (scene?.points[0]?.at ?? 0);
  useLessonKeys();
  useEffect(() => stage.current?.focus({ preventScroll: true }), [stage]);
  useEffect(() => {
    function onKey(event: KeyboardEvent): void {
      if (event.key !== 'Escape' || document.querySelector('dialog[open], .menu[open]')) return;
      // It closes this and nothing behind it.
      event.preventDefault();
      moves.back();
    }
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [moves]);
  return (
    <main
      ref={stage}
      className="lesson-stage"
      id="stage"
      tabIndex={-1}
      aria-label={lessonTexts[lang].picture}
    >
      {size !== null && shares !== null && (
        <>
          <Picture size={size} room={shares.room} still={null} supposed={more} />
          {futures !== null && hasNote && (
            <div
              className={`what-if-note ${hasVotes ? 'under-votes' : asks}`}
              lang={lang}
              style={{
                left: shares.aside.x,
                top: shares.aside.y,
                width: shares.aside.width,
                height: shares.aside.height,
              }}
            >
              <p>
                {words.shown(printDuration(span))}{' '}
                {deeds.length > 0 && words.meanwhile(tellDone(deeds, lang, undefined))}
              </p>
              {futures.isHeld && (
                <p>
                  {words.held}{' '}
                  <button
                    type="button"
                    className="link"
                    onClick={() => {
                      onPlayOn();
                      stage.current?.focus({ preventScroll: true });
                    }}
                  >
                    {words.playOn}
                  </button>
                </p>
              )}
            </div>
          )}
        </>
      )}
    </main>
  );
}

function Ways(props: {
  /** The one that was left. */
  readonly step: number;
  readonly member: string;
  /** Of a closing's deed. */
  readonly label: Bilingual | undefined;
  readonly side: Side;
  readonly onSide: (side: Side) => void;
}) {
  const { step, member, label, side, onSide } = props;
  const { moves, screening } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const number = useOrreryState(({ run }) => (run ? placeOf(run.input.scenario, step).number : 1));
  const words = texts[lang];
  const names = { stopped: label?.[lang] ?? words.ifStops(member), lesson: words.asInLesson };
  return (
    <footer className="control what-if">
      <fieldset aria-label={words.futures}>
        {(['stopped', 'lesson'] as const).map((one) => (
          <button
            key={one}
            type="button"
            aria-pressed={one === side}
            onClick={() => (one === side ? screening.again() : onSide(one))}
          >
            {names[one]}
          </button>
        ))}
      </fieldset>
      <div className="steps">
        <button type="button" className="btn" onClick={() => moves.explore()}>
          {lessonTexts[lang].exploreHere}
        </button>
        <button type="button" className="btn primary" onClick={moves.back}>
          {words.back(number)}
        </button>
      </div>
    </footer>
  );
}
