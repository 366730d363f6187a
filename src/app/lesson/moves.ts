import type { StoreApi } from 'zustand/vanilla';
import type { Guess, Guesses } from '../../store/guesses';
import { readGuesses, unanswered } from '../../store/guesses';
import { selectionOfName } from '../../store/selection';
import { type Store, select } from '../../store/store';
import type { Orrery } from '../../ui/orrery';
import { explore } from '../playback/depth';
import { isFound, toLessonBefore } from '../playback/lessonSteps';
import { fetchAnswer } from './questions';
import type { Screen, Screening } from './screening';
import { questionOf } from './segments';

/** What a viewer can do in a lesson: buttons, keys and clicks on the picture all come here. */
export interface Moves {
  /** On to the next step; where a question waits, "Show me". */
  next(): void;
  back(): void;
  /** To any step. It is played, as when one comes to it by Next. */
  goTo(step: number): void;
  answer(guess: Guess): void;
  /** One has come to a step in whatever way: the questions before it are not asked any more. */
  arrive(step: number): void;
  /** Opens Explore at this instant; `selection` = with that thing selected, else with the one that is. */
  explore(selection?: string): void;
}

export function createMoves(
  { store, session, address }: Orrery,
  screening: Screening,
  onEnd: () => void,
): Moves {
  const screen: StoreApi<Screen> = screening.screen;
  const lessonOf = () => store.getState().run?.input.scenario ?? null;

  /** Where one is, or is on the way to. */
  function stepNow(): number {
    const { place } = store.getState();
    return place.page === 'lesson' ? place.step : 0;
  }

  function show(step: number, isReturn = false): void {
    const scenario = lessonOf();
    const { place } = store.getState();
    if (place.page !== 'lesson' || scenario === null) return;
    const last = scenario.lesson.length - (scenario.closing === null ? 1 : 0);
    if (step > last) {
      // Only a closing says that the next press leaves the lesson.
      if (isFound(store.getState())) toLessonBefore(store);
      else if (scenario.closing === null) screening.finish();
      else onEnd();
      return;
    }
    const { isReturn: _before, ...rest } = place;
    const to = Math.max(0, step);
    store.setState({
      place: { ...rest, step: to, ...(isReturn && { isReturn }) },
      selection: null,
    });
  }

  /** What lies behind one does not stand in the way of whoever looks closer. */
  function passed(guesses: Guesses, step: number): Guesses {
    const open = (lessonOf()?.lesson ?? []).flatMap(({ ask }, index) =>
      ask !== null && index < step && guesses[index] === undefined ? [index] : [],
    );
    const skipped = { state: 'skipped', answer: null } as const;
    return open.length === 0
      ? guesses
      : { ...guesses, ...Object.fromEntries(open.map((index) => [index, skipped])) };
  }

  /** Guesses that the run was asked about: one that it cannot judge holds nobody up. */
  const judged = new WeakSet<object>();

  /** Whether this step has yet to mark the guess before it; if so, the run is asked. */
  function awaitVerdict(step: number): boolean {
    const guess = store.getState().guesses[step - 1];
    if (guess?.state !== 'guessed' || guess.answer !== null || judged.has(guess)) return false;
    screen.setState({ unmarked: step });
    void fetchAnswer(store, session, step - 1).then(() => {
      judged.add(guess);
      screen.setState({ unmarked: null });
    });
    return true;
  }

  return {
    next() {
      const step = stepNow();
      const { step: shown, state } = screen.getState();
      // Nobody means to leave a step before it has appeared: one press waits for it, further ones are dropped.
      if (shown !== step) return;
      const own = lessonOf()?.lesson[step];
      const isUnmarked = own !== undefined && awaitVerdict(step);
      const isAnswer = own !== undefined && questionOf(lessonOf()?.lesson[step - 1]) !== null;
      const isAhead = isAnswer || questionOf(own) !== null;
      // A question, its answer or a verdict is the next thing there is, also for somebody in a hurry.
      if (isUnmarked || (isAhead && state !== 'over')) screening.finish();
      else show(step + 1);
    },
    back() {
      if (stepNow() === 0) toLessonBefore(store);
      show(stepNow() - 1, true);
    },
    goTo: (step) => show(step),
    answer(guess) {
      const step = stepNow();
      // The options stay on screen until the next step has come, but are not its options.
      if (screen.getState().step !== step) return;
      store.setState(({ guesses }) => ({
        guesses: { ...guesses, [step]: { state: 'guessed', guess, answer: null } },
      }));
      // In a class it is a vote, and the presenter says when the answer comes.
      if (!store.getState().view.isLed) show(step + 1);
    },
    arrive: (step) => store.setState(({ guesses }) => ({ guesses: passed(guesses, step) })),
    explore(selection) {
      const { step, shot } = screen.getState();
      if (shot === null) return;
      screening.pause();
      if (selection !== undefined) select(store, selectionOfName(selection));
      const isTask = selection === undefined && step === lessonOf()?.lesson.length;
      explore(store, session, { step, at: shot.at, events: shot.step, isTask });
      address.keepMoment();
    },
  };
}

const KEPT = 'orrery.guesses';

/** Keeps what was guessed for a page that is loaded anew. It is nobody else's, so no link carries it. */
export function keepGuesses(store: Store): () => void {
  const { run } = store.getState();
  const name = run === null ? '' : `${run.input.scenario.id} ${run.input.seed}`;
  if (Object.keys(store.getState().guesses).length === 0) {
    const kept = read(name);
    if (kept !== null) store.setState({ guesses: kept });
  }
  return store.subscribe(({ guesses }, before) => {
    if (guesses === before.guesses || Object.keys(guesses).length === 0) return;
    // What is right is asked of the run each time.
    const own = unanswered(guesses);
    try {
      window.sessionStorage.setItem(KEPT, JSON.stringify({ name, guesses: own }));
    } catch {
      // Where nothing may be stored, the questions are asked again.
    }
  });
}

function read(name: string): Guesses | null {
  try {
    const kept = JSON.parse(window.sessionStorage.getItem(KEPT) ?? 'null') as {
      readonly name: string;
      readonly guesses: unknown;
    } | null;
    return kept?.name === name ? readGuesses(kept.guesses) : null;
  } catch {
    return null;
  }
}
