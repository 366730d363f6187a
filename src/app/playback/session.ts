/** One viewer and one run: opens it, plays it, seeks in it, and keeps the store up to date. */

import type { Move, Player, RunView, SeekTarget } from '../../player/types';
import type { RunInput } from '../../scenario/types';
import { branchesOf, currentBranch, type Forest, original } from '../../store/branches';
import { applyFrame, applyGrowth, emptyInstant } from '../../store/frame';
import { unanswered } from '../../store/guesses';
import { isPlaying, nextPlayback } from '../../store/playback';
import type { Opening, Session } from '../../store/services/session';
import { noTimeline } from '../../store/shownRun';
import {
  emptyStage,
  horizonOf,
  type State,
  type Store,
  showFrame,
  tellPlayback,
} from '../../store/store';
import { aheadOf } from './ahead';
import { createBranching } from './branching';
import { type Courier, createCourier } from './courier';
import type { FrameClock } from './drawingLoop';
import { createLessonSteps } from './lessonSteps';
import { createPlaying } from './playing';

interface SessionParts {
  readonly store: Store;
  readonly createPlayer: () => Player;
  readonly clock: FrameClock;
  /** A lesson step was played to its stop. */
  readonly onLessonStop: () => void;
}

export function createSession({ store, createPlayer, clock, onLessonStop }: SessionParts): Session {
  let player = createPlayer();
  let courier: Courier | null = null;
  let opened = 0;
  let opening: Promise<void> = Promise.resolve();
  let last: Opening | null = null;
  /** Where the run was to be opened, when that had not been computed. */
  let early: SeekTarget | null = null;
  const playing = createPlaying({ store, clock, courier: () => courier, onLessonStop });
  const { play, keepLoop } = playing;

  function onError(error: unknown): void {
    tellPlayback(store, { type: 'BROKE', ...told(error) });
    keepLoop();
  }

  function seek(target: SeekTarget): void {
    if (courier === null || store.getState().playback.state === 'broken') return;
    tellPlayback(store, {
      type: 'SEEK',
      ahead: aheadOf(store.getState(), target, within(target)),
    });
    courier.send(target);
  }

  /** A question that is open stands in the way, but not in that of a link that leads past it. */
  function within(target: Move): number | undefined {
    return target === early ? undefined : (horizonOf(store.getState()) ?? undefined);
  }

  /** What is sought has not been computed yet. */
  function isWaiting(): boolean {
    const { playback } = store.getState();
    return playback.state === 'seeking' && playback.ahead !== undefined;
  }

  function pause(): void {
    if (isWaiting()) courier?.cancel();
    playing.pause();
  }

  function step(target: SeekTarget): void {
    pause();
    seek(target);
  }

  /** Has the player open a branch and puts everything about it on the stage at once. */
  async function show(
    input: RunInput,
    forest: Forest,
    moment: SeekTarget,
    rest: Partial<State>,
  ): Promise<boolean> {
    const ticket = ++opened;
    courier?.close();
    courier = null;
    const others = forest.list.filter(({ name }) => name !== forest.current);
    try {
      const { frame, run, isEarly } = await player.open(
        input,
        {
          at: moment,
          branch: forest.current,
          others: Object.fromEntries(others.map(({ name, actions }) => [name, actions])),
          breaks: store.getState().marks.breaks,
        },
        {
          onGrown: (grown) => {
            if (ticket !== opened) return;
            store.setState((state) => ({
              ...known(grown, input, state),
              instant: applyGrowth(state.instant, grown),
            }));
            courier?.goOn();
          },
          onFailed: (error) => ticket === opened && onError(error),
          onRestarted: (again) => {
            if (ticket !== opened) return;
            showFrame(store, again, null);
            store.setState({ restartedAt: again.at });
          },
        },
      );
      if (ticket !== opened) return false;
      const instant = applyFrame(emptyInstant, frame);
      early = isEarly ? moment : null;
      courier = createCourier({
        seek: (to) => player.seek(to, within(to)),
        isOpen: (to) => aheadOf(store.getState(), to, within(to)) === null,
        onFrame: playing.onFrame,
        onError,
      });
      playing.startAt(instant.at);
      store.setState((state) => ({
        ...rest,
        ...known(run, input, { ...state, ...rest }),
        instant,
        playback: nextPlayback(state.playback, { type: 'LOADED' }),
      }));
      if (isEarly) seek(moment);
      return true;
    } catch (error) {
      if (ticket === opened) onError(error);
      return false;
    }
  }

  async function start(next: Opening): Promise<void> {
    last = next;
    tellPlayback(store, { type: 'LOAD' });
    keepLoop();
    const { forest, bookmarks, selection } = next;
    const branches = branchesOf(forest.list, forest.current);
    await show(next.input, branches, next.moment, {
      selection,
      workload: next.workload ?? '',
      branches,
      beside: null,
      guesses: {},
      chain: null,
      marks: { ...store.getState().marks, bookmarks, search: '' },
    });
    if (next.beside !== null) await branching.compareWith(next.beside);
  }

  function open(next: Opening): Promise<void> {
    opening = start(next);
    return opening;
  }

  const lessonSteps = createLessonSteps({
    store,
    query: (name, ask) => player.query(name, ask),
    step,
    play,
    onLessonStop,
    leaveOwnRun: () => void branching.leaveOwnRun(),
  });
  const branching = createBranching({
    store,
    query: (name, ask) => player.query(name, ask),
    seen: playing.seen,
    pause,
    play: () => play(null),
    idle: async () => {
      // Whoever acts does not wait for what he wanted to look at before.
      if (isWaiting()) courier?.cancel();
      await courier?.settled();
    },
    async show(branches, cursor) {
      const { run, beside, guesses } = store.getState();
      if (run === null) return;
      tellPlayback(store, { type: 'LOAD' });
      const { actions, name } = currentBranch(branches);
      // A branch is not beside itself.
      const stays = beside?.name === name ? null : beside;
      await show({ ...run.input, actions }, branches, cursor, {
        branches,
        beside: stays,
        chain: null,
        guesses: unanswered(guesses),
      });
    },
  });

  return {
    open,
    async restore() {
      if (last === null) return;
      const { instant, selection, branches, run } = store.getState();
      // A player that broke is not trusted again.
      player.close();
      player = createPlayer();
      const input = run?.input ?? last.input;
      // It may have broken before it came to where it was opened.
      const wanted = run === null ? last.moment : instant.at === 0 ? early : null;
      await open({
        ...last,
        input,
        forest: branches,
        moment: wanted ?? { at: instant.at },
        selection,
      });
    },
    play: () => play(null),
    playTo(at) {
      if (store.getState().view.reducedMotion) step({ at });
      else play(at);
    },
    pause,
    toggle() {
      if (isPlaying(store.getState().playback)) pause();
      else play(null);
    },
    seek,
    step,
    cancelSeek() {
      courier?.cancel();
      tellPlayback(store, { type: 'CANCEL' });
    },
    follow(done, now) {
      store.setState(({ run, branches }) => {
        if (run === null) return {};
        const isShown = branches.current === original.name;
        const actions = isShown ? [...run.input.actions, ...done] : run.input.actions;
        const list = branches.list.map((one) =>
          one.name === original.name ? { ...one, actions: [...one.actions, ...done] } : one,
        );
        return {
          run: { ...run, input: { ...run.input, actions, now } },
          ...(done.length > 0 && { branches: { ...branches, list } }),
        };
      });
      player.follow(done, now).catch(onError);
    },
    ...lessonSteps,
    ...branching,
    scrubStart() {
      playing.scrub(true);
    },
    scrubEnd() {
      playing.scrub(false);
    },
    query: (name, ask) => player.query(name, ask),
    async settled() {
      await opening;
      await branching.done();
      await courier?.settled();
    },
    computed: () =>
      new Promise((resolve) => {
        const look = ({ run, playback }: State) => {
          if (run?.isComplete === false && playback.state !== 'broken') return;
          unsubscribe();
          resolve();
        };
        const unsubscribe = store.subscribe(look);
        look(store.getState());
      }),
    close() {
      opened += 1;
      playing.stop();
      courier?.close();
      courier = null;
      // Whatever is being computed, or has grown too large, ends with its player. One that is at rest is kept: the
      // next run finds its code fetched and compiled.
      const { run, instant, playback } = store.getState();
      const isAtRest =
        run === null ||
        (run.isComplete &&
          run.input.now === undefined &&
          instant.failure === null &&
          playback.state !== 'broken' &&
          playback.state !== 'loading');
      if (!isAtRest) {
        player.close();
        player = createPlayer();
      }
      store.setState(emptyStage);
    },
  };
}

/** What the player knows of a run, as the store keeps it. */
function known(
  { timelines, lesson, hits, computedUntil, isComplete, refused }: RunView,
  input: RunInput,
  { branches, marks }: Pick<State, 'branches' | 'marks'>,
): Pick<State, 'run' | 'ghosts' | 'marks'> {
  const { [branches.current]: timeline = noTimeline, ...others } = timelines;
  // A branch may have been let go since.
  const ghosts = Object.entries(others).filter(([name]) =>
    branches.list.some((one) => one.name === name),
  );
  return {
    run: { input, timeline, lesson, computedUntil, isComplete, refused },
    ghosts: Object.fromEntries(ghosts),
    marks: { ...marks, hits },
  };
}

function told(error: unknown): { message: string; cause: string } {
  if (!(error instanceof Error)) return { message: String(error), cause: '' };
  const cause = error.cause === undefined ? '' : String(error.cause);
  return { message: error.message, cause };
}
