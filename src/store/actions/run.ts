/** Store actions for the life of a run: it loads, grows and closes. */

import type { RunView } from '../../player/types';
import type { RunInput, UserAction } from '../../scenario/types';
import { ORIGINAL_BRANCH } from '../branches';
import { applyGrowth, type Instant } from '../instant';
import { EMPTY_TIMELINE } from '../loadedRun';
import { reducePlayback } from '../playback';
import { EMPTY_RUN_STATE, type State, type Store } from '../store';

interface OpenedRun {
  readonly run: RunView;
  readonly input: RunInput;
  readonly instant: Instant;
  /** What changes together with the run, such as its branches and the selection. */
  readonly extraState: Partial<State>;
}

export function showLoadedRun(store: Store, { run, input, instant, extraState }: OpenedRun): void {
  store.setState((state) => ({
    ...extraState,
    ...toRunState(run, input, { ...state, ...extraState }),
    instant,
    playback: reducePlayback(state.playback, { type: 'LOADED' }),
  }));
}

/** The player has computed more of the run that was opened with `input`. */
export function showGrownRun(store: Store, run: RunView, input: RunInput): void {
  store.setState((state) => {
    // A live run's input grows too, so the store has a newer one than that with which it opened.
    const isLive = input.now !== undefined;
    const latestInput = isLive ? (state.run?.input ?? input) : input;
    return { ...toRunState(run, latestInput, state), instant: applyGrowth(state.instant, run) };
  });
}

/**
 * A live run, which a local server plays in real time, has reached the time `now` and has performed
 * these actions on the way. They belong to the original branch, whichever branch is open.
 */
export function extendLiveRun(store: Store, newActions: readonly UserAction[], now: number): void {
  const { run, branches } = store.getState();
  if (run === null) return;
  const showsOriginal = branches.current === ORIGINAL_BRANCH.name;
  const actions = showsOriginal ? [...run.input.actions, ...newActions] : run.input.actions;
  const list = branches.list.map((branch) =>
    branch.name === ORIGINAL_BRANCH.name
      ? { ...branch, actions: [...branch.actions, ...newActions] }
      : branch,
  );
  store.setState({
    run: { ...run, input: { ...run.input, actions, now } },
    ...(newActions.length > 0 && { branches: { ...branches, list } }),
  });
}

/** `input` must differ from the open run's only in its texts, so that nothing is computed again. */
export function rewordRun(store: Store, input: RunInput): void {
  const { run } = store.getState();
  if (run !== null) store.setState({ run: { ...run, input }, guesses: {} });
}

/** Shows what the tab stored before its reload, until the replay has a picture of its own. */
export function showStoredPicture(store: Store, picture: Pick<Instant, 'at' | 'objects'>): void {
  store.setState(({ instant }) => ({ instant: { ...instant, ...picture } }));
}

/** An unresponsive player was replaced at this simulated time. */
export function showRestartNotice(store: Store, at: number): void {
  store.setState({ restartedAt: at });
}

export function dismissRestartNotice(store: Store): void {
  store.setState({ restartedAt: null });
}

export function closeRun(store: Store): void {
  store.setState(EMPTY_RUN_STATE);
}

/** Converts the player's view of a run into store state. */
function toRunState(
  { timelines, lesson, breakpoints, computedUntil, isComplete, refusedInputs, hasUsers }: RunView,
  input: RunInput,
  { branches, marks }: Pick<State, 'branches' | 'marks'>,
): Pick<State, 'run' | 'branchTimelines' | 'marks'> {
  const { [branches.current]: timeline = EMPTY_TIMELINE, ...timelinesByName } = timelines;
  // A branch may have been dropped meanwhile.
  const otherTimelines = Object.entries(timelinesByName).filter(([name]) =>
    branches.list.some((branch) => branch.name === name),
  );
  return {
    run: { input, timeline, lesson, computedUntil, isComplete, refused: refusedInputs, hasUsers },
    branchTimelines: Object.fromEntries(otherTimelines),
    marks: { ...marks, breakpointHits: breakpoints },
  };
}
