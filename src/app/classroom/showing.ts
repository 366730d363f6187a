import type { Showing } from '../../following/classProtocol';
import { formatLink, type LinkView, parseLink } from '../../link/link';
import { type Guesses, unanswered } from '../../store/guesses';
import { isPlaying } from '../../store/playback';
import type { State } from '../../store/store';
import type { View } from '../../store/view';
import type { Orrery } from '../../ui/orrery';
import { questionOf } from '../lesson/segments';
import { watchingIn } from '../lesson/watching';
import { linkOf, momentName } from '../sharing/address';
import { momentOf } from '../sharing/resolve';

/** What a window shows, said so that another one can show the same: a link, and whether it moves. */

/** Windows of one presenter have more in common than a class has. */
export interface Shown extends Showing {
  readonly guesses: Guesses;
  readonly view: Partial<View>;
}

/** What is open on the wall, though no link says it. */
export const OPEN = [
  'isBlack',
  'qrOpen',
  'maximized',
  'tableView',
  'inspectorOpen',
  'networkOpen',
  'consoleOpen',
  'whyOpen',
  'compress',
] as const;

function openIn(view: View): Partial<View> {
  return Object.fromEntries(OPEN.map((name) => [name, view[name]]));
}

/** Where no run is shown. */
export const NO_RUN = '#/';

/** Milliseconds between two reports of what plays. */
const BEAT = 1_000;

/** The film of the step that the address names; one that has not come yet stands at its beginning, or at its end. */
function filmOf({ store }: Orrery): Pick<Showing, 'isPlaying' | 'millis'> {
  const { place, playback, view } = store.getState();
  if (place.page !== 'lesson') return { isPlaying: isPlaying(playback), millis: null };
  const screen = watchingIn(store).getState()?.screening.screen.getState();
  if (screen?.step !== place.step) {
    const plays = place.isReturn !== true && !view.reducedMotion;
    return { isPlaying: plays, millis: plays ? 0 : null };
  }
  const { state, millis } = screen;
  return { isPlaying: state === 'playing', millis: state === 'over' ? null : Math.round(millis) };
}

/** `round/step/seed/lesson`: the vote on the question of this step, or on the one that it answers; '' = none. */
export function pollOf({ place, run }: State, round: number): string {
  if (place.page !== 'lesson' || run === null) return '';
  const { id, lesson } = run.input.scenario;
  const step = [place.step, place.step - 1].find((one) => questionOf(lesson[one]) !== null);
  return step === undefined ? '' : [round, step, run.input.seed, id.slice(0, 60)].join('/');
}

/** Equal for as long as only time passes; null = it is on its way to something else. */
function nameOf(orrery: Orrery): string | null {
  const state = orrery.store.getState();
  const { place, run, playback, guesses, view } = state;
  if (place.page === 'opening') return null;
  if (!('route' in place)) return NO_RUN;
  if (run === null || playback.state === 'loading') return null;
  const film = filmOf(orrery);
  const moment =
    place.page === 'stage' && playback.state === 'playing'
      ? [
          playback.until,
          momentName({
            ...state,
            playback: { state: 'paused' },
            instant: { ...state.instant, at: 0, step: 0 },
          }),
        ]
      : momentName(state);
  if (moment === null) return null;
  const where = [place.page, run.input.scenario.id, place.page === 'lesson' && state.selection];
  const still = film.isPlaying || film.millis;
  return JSON.stringify([where, moment, still, unanswered(guesses), openIn(view)]);
}

async function shownIn(
  orrery: Orrery,
  cue: number,
  round: number,
  isProven: boolean,
): Promise<Shown> {
  const state = orrery.store.getState();
  const { place, playback, guesses, view, selection } = state;
  const film = filmOf(orrery);
  const { route, view: all } = await (isProven ? orrery.address.linkOfMoment() : linkOf(state));
  const { lang: _lang, theme: _theme, ...moment } = all;
  const card = place.page === 'lesson' && selection?.kind === 'entity' && { focus: selection.id };
  // The token of a live run is nobody else's.
  const isRun = route.kind === 'scenario' || route.kind === 'custom';
  return {
    link: isRun ? await formatLink({ route, view: { ...moment, ...card } }) : NO_RUN,
    cue,
    ...film,
    until: playback.state === 'playing' ? playback.until : null,
    passed: Object.keys(guesses).map(Number),
    poll: pollOf(state, round),
    guesses: unanswered(guesses),
    view: openIn(view),
    ...(place.page === 'stage' && place.cameFrom !== undefined && { cameFrom: place.cameFrom }),
  };
}

export interface Telling {
  /** Tells it as something new, though nothing on the stage has changed. */
  again(): void;
  stop(): void;
}

/**
 * Tells what is shown whenever that changes, and once a second while it plays. `round` = of the vote. With `proves`, what
 * stands still in Explore is told a second time with its fingerprint, which takes a while to compute.
 */
export function tellShown(
  orrery: Orrery,
  { round, proves = false }: { readonly round: () => number; readonly proves?: boolean },
  tell: (shown: Shown) => void,
): Telling {
  const { store, session } = orrery;
  let told: string | null = null;
  let cue = 0;
  let millis = 0;
  let ticket = 0;
  let standing = '';
  let leaveFilm: (() => void) | undefined;

  async function say(isProven = false): Promise<void> {
    const own = ++ticket;
    // A run that is left meanwhile has no link any more.
    const shown = await shownIn(orrery, cue, round(), isProven).catch(() => null);
    if (shown === null || own !== ticket) return;
    tell(shown);
    const { place, playback } = store.getState();
    const isStill = playback.state === 'paused' || playback.state === 'atEnd';
    if (!proves || isProven || place.page !== 'stage' || !isStill) return;
    cue += 1;
    await say(true);
  }

  /** A lesson plays films and leaves the cursor alone; whoever follows has it at the step, and so shall this window. */
  function standAtStep({ place, run, guesses }: State): void {
    if (place.page !== 'lesson' || run === null) standing = '';
    else {
      const name = [run.input.scenario.id, run.input.seed, place.step, Object.keys(guesses)].join();
      if (name === standing) return;
      standing = name;
      session.step(momentOf({ step: place.step + 1 }, run.input.scenario));
    }
  }

  function look(): void {
    const name = nameOf(orrery);
    const film = filmOf(orrery).millis ?? 0;
    const isRewound = film < millis;
    millis = film;
    const isSame = name === told && !isRewound;
    // A seek in the midst of playing ends under the same name.
    told = name;
    if (name === null || isSame) return;
    cue = Math.max(cue + 1, Date.now());
    void say();
    standAtStep(store.getState());
  }

  // Whoever changes one thing often changes the next one at once.
  let isDue = false;
  function soon(): void {
    if (isDue) return;
    isDue = true;
    queueMicrotask(() => {
      if (isDue) look();
      isDue = false;
    });
  }

  function onFilm(): void {
    leaveFilm?.();
    leaveFilm = watchingIn(store).getState()?.screening.screen.subscribe(soon);
  }
  const leaves = [store.subscribe(soon), watchingIn(store).subscribe(onFilm)];
  const beat = setInterval(() => told !== null && filmOf(orrery).isPlaying && void say(), BEAT);
  onFilm();
  soon();
  return {
    again() {
      told = null;
      soon();
    },
    stop() {
      ticket += 1;
      isDue = false;
      clearInterval(beat);
      for (const leave of [...leaves, leaveFilm]) leave?.();
    },
  };
}

export interface Mirror {
  /** `view` = what this window wants otherwise than the link says. */
  show(shown: Showing | Shown, view?: LinkView): Promise<void>;
  /** What is on its way is not shown any more, and whatever comes next is new. */
  letGo(): void;
  /** Whether it is on its way to what it was told last. */
  isBusy(): boolean;
}

/** Shows what another window has told. Of a class's presenter it takes no guesses: everybody has their own. */
export function createMirror(orrery: Orrery): Mirror {
  const { store, session, address } = orrery;
  let last: { readonly cue: number; readonly at: number } | null = null;
  let ticket = 0;
  let done = 0;
  let leaveFilm: (() => void) | undefined;

  function takeGuesses(shown: Showing | Shown): void {
    const own = store.getState().guesses;
    const skipped = shown.passed.map((step) => [step, { state: 'skipped', answer: null }]);
    const guesses: Guesses =
      'guesses' in shown ? shown.guesses : { ...Object.fromEntries(skipped), ...own };
    if (JSON.stringify(unanswered(guesses)) !== JSON.stringify(unanswered(own)))
      store.setState({ guesses });
  }

  async function show(shown: Showing | Shown, view: LinkView, own: number): Promise<void> {
    const { link } = await parseLink(shown.link);
    if (own !== ticket) return;
    const before = last;
    last = { cue: shown.cue, at: link.view.t ?? 0 };
    const { place, instant } = store.getState();
    // Only who has fallen behind the report before catches up: a leap is worse than a second's delay.
    if (before?.cue === shown.cue && (place.page !== 'stage' || instant.at >= before.at)) return;
    const step = (link.view.step ?? 1) - 1;
    const cueFilm = () =>
      watchingIn(store)
        .getState()
        ?.screening.cue({ ...shown, step });
    leaveFilm?.();
    leaveFilm = watchingIn(store).subscribe(cueFilm);
    cueFilm();
    // A question that is open would stand in the way, and another run forgets all guesses.
    const isSameLesson =
      'route' in place && JSON.stringify(place.route) === JSON.stringify(link.route);
    if (isSameLesson) takeGuesses(shown);
    const hash = await formatLink({ ...link, view: { ...link.view, ...view } });
    await address.open(hash, { cameFrom: shown.cameFrom, view: 'view' in shown ? shown.view : {} });
    if (own !== ticket) return;
    takeGuesses(shown);
    if (!shown.isPlaying || store.getState().place.page !== 'stage') return;
    if (shown.until !== null) session.playTo(shown.until);
    else if (!store.getState().view.reducedMotion) session.play();
  }

  return {
    async show(shown, view = {}) {
      // A report of the same thing must not call off the way to it.
      if (last?.cue === shown.cue && done !== ticket) return;
      const own = ++ticket;
      await show(shown, view, own);
      if (own === ticket) done = own;
    },
    letGo() {
      done = ++ticket;
      last = null;
      leaveFilm?.();
      watchingIn(store).getState()?.screening.cue(null);
    },
    isBusy: () => done !== ticket,
  };
}
