/**
 * Store actions for loading, extending and closing a run, which is one simulation of a scenario.
 * The "player" computes the run incrementally and reports its progress.
 */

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
  /** Other state to set in the same update, such as the run's branches and the selection. */
  readonly extraState: Partial<State>;
}

/** Shared by all stores, so that state outside a store can tell a lab's run from the page's. */
let lastRunId = 0;

export function showLoadedRun(store: Store, { run, input, instant, extraState }: OpenedRun): void {
  store.setState((state) => ({
    ...extraState,
    ...toRunState(run, input, { ...state, ...extraState }),
    runId: ++lastRunId,
    instant,
    playback: reducePlayback(state.playback, { type: 'LOADED' }),
  }));
}

/** Stores the player's progress on the run that was opened with `input`. */
export function showGrownRun(store: Store, run: RunView, input: RunInput): void {
  store.setState((state) => {
    // `extendLiveRun` updates a live run's input, so the store's copy is newer than `input`.
    const isLive = input.now !== undefined;
    const latestInput = isLive ? (state.run?.input ?? input) : input;
    return { ...toRunState(run, latestInput, state), instant: applyGrowth(state.instant, run) };
  });
}

/**
 * Advances a live run, which a local server plays in real time, to the time `now`. `newActions`
 * were performed since the last update. They are added to the original branch, whichever branch is
 * open.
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
    ...(newActions.length > 0 && showsOriginal && { runId: ++lastRunId }),
    ...(newActions.length > 0 && { branches: { ...branches, list } }),
  });
}

/**
 * Replaces the open run's input without recomputing the run, and clears the lesson's guesses.
 * `input` may differ from the current input only in its display texts.
 */
export function rewordRun(store: Store, input: RunInput): void {
  const { run } = store.getState();
  if (run !== null) store.setState({ run: { ...run, input }, guesses: {} });
}

/**
 * Shows the cluster state that the browser tab saved before a reload, as a placeholder until the
 * run has been recomputed.
 */
export function showStoredPicture(store: Store, picture: Pick<Instant, 'at' | 'objects'>): void {
  store.setState(({ instant }) => ({ instant: { ...instant, ...picture } }));
}

/** Shows the notice that an unresponsive player was replaced at the simulated time `at`. */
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
  view: RunView,
  input: RunInput,
  { branches, marks }: Pick<State, 'branches' | 'marks'>,
): Pick<State, 'run' | 'branchTimelines' | 'marks'> {
  const { timelines, lesson, breakpoints, computedUntil, isComplete, isIdle, hasUsers } = view;
  const refused = view.refusedInputs;
  const { [branches.current]: timeline = EMPTY_TIMELINE, ...timelinesByName } = timelines;
  // Ignores the timelines of branches that were removed while the player was computing.
  const otherTimelines = Object.entries(timelinesByName).filter(([name]) =>
    branches.list.some((branch) => branch.name === name),
  );
  return {
    run: { input, timeline, lesson, computedUntil, isComplete, isIdle, refused, hasUsers },
    branchTimelines: Object.fromEntries(otherTimelines),
    marks: { ...marks, breakpointHits: breakpoints },
  };
}
