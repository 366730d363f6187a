import { formatLink } from '../../link/link';
import { type Guess, isRight } from '../../store/guesses';
import { isPlaying } from '../../store/playback';
import { hasScenes, lessonStepAt } from '../../store/steps';
import { changeView, type Store } from '../../store/store';
import type { Orrery } from '../../ui/orrery';
import { watchingIn } from '../lesson/watching';
import { backToLesson } from '../playback/depth';
import { linkOf } from '../sharing/address';
import { wantedHeight } from './fitting';
import {
  type FrameNews,
  type FrameState,
  type HostCommand,
  type Refusal,
  readCommand,
} from './hostProtocol';

/** The line to the page around the frame: its commands are carried out in their order, and it is told what happens. */

const SECOND = 1_000_000;

/** What is on the stage, in microseconds and from step 0; null = it is on its way. */
function standingOf(store: Store) {
  const { place, run, instant, playback } = store.getState();
  if (run === null || playback.state === 'loading') return null;
  const { scenario } = run.input;
  const steps = scenario.lesson.length + (hasScenes(scenario) && scenario.closing !== null ? 1 : 0);
  if (place.page === 'stage') {
    if (playback.state === 'seeking') return null;
    const step = steps === 0 ? -1 : lessonStepAt(run.lesson.steps, instant.at);
    return { scenario, steps, step, at: instant.at, k: instant.step, playing: isPlaying(playback) };
  }
  const screen = watchingIn(store).getState()?.screening.screen.getState();
  if (place.page !== 'lesson' || screen?.step !== place.step) return null;
  const { at, step: k } = screen.shot ?? instant;
  return { scenario, steps, step: place.step, at, k, playing: screen.state === 'playing' };
}

/** Calls whenever the store or a lesson's film changes. Returns how to stop. */
function onAnyChange(store: Store, look: () => void): () => void {
  let leaveFilm: (() => void) | undefined;
  function onFilm(): void {
    leaveFilm?.();
    leaveFilm = watchingIn(store).getState()?.screening.screen.subscribe(look);
  }
  const leaves = [store.subscribe(look), watchingIn(store).subscribe(onFilm)];
  onFilm();
  return () => {
    for (const leave of [...leaves, leaveFilm]) leave?.();
  };
}

/** Resolves once something stands on the stage; null = the address names no run. */
function arrival(store: Store): Promise<ReturnType<typeof standingOf>> {
  return new Promise((resolve) => {
    const stop = onAnyChange(store, look);
    function look(): void {
      const { place, playback } = store.getState();
      const isNone = playback.state === 'broken' || !('route' in place || place.page === 'opening');
      const standing = standingOf(store);
      if (standing === null && !isNone) return;
      stop();
      resolve(isNone ? null : standing);
    }
    look();
  });
}

const NO_RUN: Refusal = {
  path: 'address',
  message: 'the frame shows no run',
  remedy: 'copy the address from Share, with all that follows the #',
};

function failureOf(error: unknown): Refusal {
  const message = error instanceof Error ? error.message : String(error);
  return { path: '', message, remedy: 'send it again, or load the frame anew' };
}

/** Hears and tells the parent window, and only while it has this origin. Returns how to stop. */
export function connectHost({ store, session, address }: Orrery, origin: string): () => void {
  let isOpen = true;
  const post = (news: FrameNews) => isOpen && parent.postMessage({ orrery: 1, ...news }, origin);

  async function stateOf(): Promise<FrameState | null> {
    const standing = await arrival(store);
    if (standing === null) return null;
    const state = store.getState();
    const { scenario, step, steps, at, playing } = standing;
    return {
      scenario: scenario.id,
      view: state.place.page === 'lesson' ? 'lesson' : 'explore',
      step: step + 1,
      steps,
      t: at / SECOND,
      end: scenario.until / SECOND,
      playing,
      lang: state.view.lang,
      theme: state.view.theme,
      url: await address.urlOf(await linkOf(state)),
    };
  }

  /** In Explore an open question holds the run back; whoever is sent past one has skipped it. */
  async function seekTime(timeOf: () => number): Promise<void> {
    await session.computed();
    const t = timeOf();
    const { run, guesses } = store.getState();
    const passed = (run?.input.scenario.lesson ?? []).flatMap(({ ask }, i) =>
      ask !== null && (run?.lesson.steps[i]?.at ?? t) < t
        ? [[i, { state: 'skipped', answer: null }]]
        : [],
    );
    store.setState({ guesses: { ...Object.fromEntries(passed), ...guesses } });
    const { route, view } = await linkOf(store.getState());
    const { k: _k, step: _step, ...rest } = view;
    await address.open(await formatLink({ route, view: { ...rest, t } }), {});
  }

  async function seekStep(step: number): Promise<void> {
    const { place, run } = store.getState();
    if (place.page === 'lesson') {
      store.setState({ place: { ...place, step, isReturn: true }, selection: null });
      if (place.step === step) watchingIn(store).getState()?.screening.finish();
    } else if (run !== null && hasScenes(run.input.scenario))
      await backToLesson(store, session, step);
    else await seekTime(() => store.getState().run?.lesson.steps[step]?.at ?? 0);
  }

  async function obey(command: HostCommand): Promise<Refusal | undefined> {
    const standing = await arrival(store);
    if (standing === null) return NO_RUN;
    const film = store.getState().place.page === 'lesson' ? watchingIn(store).getState() : null;
    const { steps, scenario, playing } = standing;
    switch (command.type) {
      case 'play':
        if (!playing) (film?.screening.toggle ?? session.play)();
        return;
      case 'pause':
        (film?.screening ?? session).pause();
        return;
      case 'step':
        if (command.by === 1) (film?.moves.next ?? session.nextLessonStep)();
        else (film?.moves.back ?? session.previousLessonStep)();
        return;
      case 'seek': {
        if ('t' in command) {
          const end = scenario.until / SECOND;
          if (command.t > end)
            return { path: 't', message: 'the run is over by then', remedy: `write 0 to ${end}` };
          await seekTime(() => Math.round(command.t * SECOND));
        } else if (command.step > steps) {
          const remedy = steps === 0 ? 'seek by t' : `write 1 to ${steps}`;
          return { path: 'step', message: 'there is no such step', remedy };
        } else await seekStep(command.step - 1);
        return;
      }
      case 'setLang':
        changeView(store, { lang: command.lang });
        return;
      case 'setTheme':
        changeView(store, { theme: command.theme });
        return;
      case 'getState': {
        const state = await stateOf();
        if (state !== null) post({ type: 'state', ...state, ...idOf(command) });
        return;
      }
    }
  }

  let told = { step: -1, k: -1 };
  function tellChanges(): void {
    const standing = standingOf(store);
    if (standing === null) return;
    const { step, steps, k, playing } = standing;
    if (step !== told.step) post({ type: 'step', step: step + 1, steps });
    if (!playing && k !== told.k && k > 0)
      session.query('event', { id: k - 1 }).then(
        (one) =>
          one && post({ type: 'event', t: one.event.at / SECOND, k, label: one.event.label }),
        // A run that is left has no events any more.
        () => undefined,
      );
    told = { step, k: playing ? told.k : k };
  }

  async function tellAnswer(scenario: string, step: number, guess: Guess): Promise<void> {
    const answer = await session.query('answer', { step }).catch(() => null);
    const right = answer && isRight(guess, answer);
    post({ type: 'answer', scenario, step: step + 1, guess, right });
  }

  let height = 0;
  function tellHeight(): void {
    const wanted = wantedHeight(innerWidth);
    if (wanted !== height) post({ type: 'height', height: wanted });
    height = wanted;
  }

  const leaves = [
    store.subscribe(({ guesses, run }, before) => {
      if (guesses === before.guesses) return;
      for (const [key, now] of Object.entries(guesses)) {
        const old = before.guesses[Number(key)];
        if (now.state === 'guessed' && (old?.state !== 'guessed' || old.guess !== now.guess))
          void tellAnswer(run?.input.scenario.id ?? '', Number(key), now.guess);
      }
    }),
  ];
  let queue = stateOf().then(
    (state) => {
      if (!isOpen) return;
      post(state === null ? { type: 'error', ...NO_RUN } : { type: 'ready', ...state });
      leaves.push(onAnyChange(store, tellChanges));
      tellChanges();
    },
    (error: unknown) => void post({ type: 'error', ...failureOf(error) }),
  );

  function hear({ source, origin: from, data }: MessageEvent): void {
    // A stranger is not even told that he was refused.
    const read = source === parent && from === origin ? readCommand(data) : null;
    if (read === null) return;
    queue = queue.then(async () => {
      if ('refusal' in read) return void post({ type: 'error', ...read.refusal });
      const refusal = await obey(read.command).catch(failureOf);
      if (refusal !== undefined) post({ type: 'error', ...refusal, ...idOf(read.command) });
    });
  }

  addEventListener('message', hear);
  addEventListener('resize', tellHeight);
  tellHeight();
  return () => {
    isOpen = false;
    removeEventListener('message', hear);
    removeEventListener('resize', tellHeight);
    for (const leave of leaves) leave();
  };
}

function idOf({ id }: HostCommand): Pick<HostCommand, 'id'> {
  return id === undefined ? {} : { id };
}
