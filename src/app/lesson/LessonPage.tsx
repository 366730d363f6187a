import './lessonPage.css';
import './scrolling.css';
import { type MouseEvent, useEffect, useMemo, useRef, useState } from 'react';
import { formatLink } from '../../link/link';
import { figureOf } from '../../scenario/figures';
import { nameOfSelection } from '../../store/selection';
import type { CatalogueEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { part } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { SLIDE, useSize, useSlide } from '../../ui/size';
import { nextLesson } from '../gallery/lessonPath';
import { Notice } from '../notices/Notice';
import { browserClock } from '../playback/drawingLoop';
import { linkOf } from '../sharing/address';
import { Candidates } from './Candidates';
import { Controls } from './Controls';
import type { Still } from './End';
import { LessonBar } from './LessonBar';
import { useLessonKeys } from './lessonKeys';
import { texts } from './lessonTexts';
import { createMoves, keepGuesses } from './moves';
import { Numbers } from './Numbers';
import { Options } from './Options';
import { Picture } from './Picture';
import { besideEnd, sharesOf, variantOf } from './room';
import { createScreening } from './screening';
import { Told } from './Told';
import { useScreen, type Watching, WatchingContext, watchingIn } from './watching';

// It brings the words for every reason along.
const LessonCard = part(() => import('./LessonCard'));
// Only a phone has it.
const Unknown = part(() => import('./Unknown'));
// It brings the study note along, once the first picture stands.
const End = part(() => import('./End'));
const WhatIf = part(() => import('./WhatIf'));

/** One sentence, one picture, one thing that moves, and the way on always at the same place. */
export function LessonPage() {
  const next = useNextLesson();
  return (
    <WatchingContext value={useFilms(next)}>
      <Frame next={next} />
    </WatchingContext>
  );
}

/** Plays the step that the address names; behind the last one comes the `next` lesson. */
export function useFilms(next: CatalogueEntry | null): Watching {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const onEnd = useRef(() => {});
  onEnd.current = async () => {
    if (orrery.box) return;
    const here = await formatLink(await linkOf(store.getState()));
    if (next !== null)
      changeView(store, { ledFrom: { ...store.getState().view.ledFrom, [next.id]: here } });
    window.location.hash = next === null ? '/' : `/s/${next.id}`;
  };
  const input = useOrreryState(({ run }) => run?.input);
  // Another run has other scenes.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` stands for the run that is asked.
  const watching = useMemo(() => {
    const scene = (step: number) => session.query('scene', { step });
    const screening = createScreening({ store, scene, clock: browserClock });
    return { screening, moves: createMoves(orrery, screening, () => onEnd.current()) };
  }, [orrery, store, session, input]);
  useArrivals(watching, input !== undefined);
  useEffect(() => {
    watchingIn(store).setState(watching, true);
    return () => watchingIn(store).setState(null, true);
  }, [store, watching]);
  return watching;
}

/** Shows the step that the address names, and plays nothing while nobody looks. */
function useArrivals({ screening, moves }: Watching, isRunning: boolean): void {
  const { store, box } = useOrrery();
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : 0));
  const isReturn = useOrreryState(
    ({ place }) => place.page === 'lesson' && place.isReturn === true,
  );
  useEffect(() => (isRunning && !box ? keepGuesses(store) : undefined), [store, isRunning, box]);
  useEffect(() => {
    if (!isRunning) return;
    moves.arrive(step);
    screening.go(step, isReturn ? 'ended' : 'playing');
  }, [screening, moves, isRunning, step, isReturn]);
  useEffect(() => {
    const onHidden = () =>
      document.hidden && store.getState().view.classroom === null && screening.pause();
    document.addEventListener('visibilitychange', onHidden);
    return () => {
      document.removeEventListener('visibilitychange', onHidden);
      screening.close();
    };
  }, [screening, store]);
}

function Frame({ next }: { readonly next: CatalogueEntry | null }) {
  const { box } = useOrrery();
  const slide = useSlide();
  const zoom = box ? 1 : slide;
  const supposed = useScreen((screen) => screen.supposed ?? null);

  /** So that Space never repeats a button, and arrows are the lesson's again. */
  function letGo({ detail, target, currentTarget }: MouseEvent): void {
    const isMouse = detail > 0 && target instanceof Element;
    if (isMouse && target.closest('.menu, dialog, input, select') === null)
      currentTarget.querySelector<HTMLElement>('.lesson-stage')?.focus({ preventScroll: true });
    // An answer cannot be pressed again: the focus goes to the way on, not to nowhere.
    else if (target instanceof Element && target.matches('[data-option]:focus'))
      document.querySelector<HTMLElement>('.steps .next')?.focus();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only moves the focus after a click on something inside
    // biome-ignore lint/a11y/useKeyWithClickEvents: keys keep the focus where it is
    <div
      className={zoom ? 'lesson-page' : 'lesson-page overlong'}
      style={zoom > 0 && zoom < 1 ? { zoom, height: SLIDE } : undefined}
      onClick={letGo}
    >
      {supposed === null ? <Step next={next} /> : <WhatIf what={supposed} />}
    </div>
  );
}

function Step({ next }: { readonly next: CatalogueEntry | null }) {
  const { box } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isLed = useOrreryState(({ view }) => view.isLed);
  const figure = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const selection = useOrreryState((state) => nameOfSelection(state.selection));
  const [stage, size] = useSize<HTMLElement>();
  const [still, setStill] = useState<Still | null>(null);
  const asks = (figure === null ? null : figureOf(figure))?.asks ?? 'beside';
  const steps = useOrreryState(({ run }) => run?.input.scenario.lesson.length ?? 0);
  const isEnd = useScreen((screen) => steps > 0 && screen.step >= steps);
  const hasBegun = useScreen((screen) => screen.step >= 0);
  const isWall = useOrreryState(({ view }) => view.theme === 'projector');
  const shares = useMemo(() => {
    if (size === null) return null;
    return isEnd ? besideEnd(size, asks, isWall) : { ...sharesOf(size, asks, isWall), size };
  }, [size, asks, isEnd, isWall]);
  const words = texts[lang];

  useLessonKeys(stage);

  return (
    <>
      {!box && <LessonBar />}
      <Notice />
      <Told />
      <main
        ref={stage}
        className="lesson-stage"
        id={box ? undefined : 'stage'}
        role={box && 'group'}
        tabIndex={-1}
        aria-label={words.picture}
      >
        {size !== null && shares !== null && (
          <>
            <Picture size={shares.size} room={shares.room} still={still} />
            <Options stage={stage} size={size} aside={shares.aside} asks={asks} />
            <Candidates stage={stage} size={size} />
            {variantOf(size.width, false) === 'article' && (
              <Unknown stage={stage} size={size} aside={shares.aside} />
            )}
            {selection !== null && (
              <LessonCard key={selection} selection={selection} stage={stage} size={size} />
            )}
            <Numbers />
            {hasBegun && (
              <End next={next} stage={stage} size={size} aside={shares.aside} onStill={setStill} />
            )}
          </>
        )}
      </main>
      {!isLed && <Controls />}
    </>
  );
}

/** null = this was the last one, or it is not known yet. */
export function useNextLesson(): CatalogueEntry | null {
  const { library } = useOrrery();
  const id = useOrreryState(({ run }) => run?.input.scenario.id);
  const [next, setNext] = useState<CatalogueEntry | null>(null);
  useEffect(() => {
    let isWanted = true;
    library.list().then(
      (all) => {
        const following = nextLesson(id ?? '');
        if (isWanted) setNext(all.find((one) => one.id === following) ?? null);
      },
      // Whoever has no network goes on from the list of lessons.
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [library, id]);
  return next;
}
