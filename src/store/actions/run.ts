/**
 * Store actions for loading, extending and closing a run, which is one simulation of a scenario.
 * The "player" computes the run incrementally and reports its progress.
 */

import type { RunInput, UserAction } from '../../scenario/format/types';
import type { OpenResult, RunView } from '../../worker/protocol/types';
import { type Branches, ORIGINAL_BRANCH } from '../branches';
import { NO_CAPTIONS } from '../captions';
import { NO_COMMAND_PLAYBACK } from '../commandSteps';
import { clearAnswers } from '../guesses';
import { applyFrame, applyGrowth, EMPTY_INSTANT, type Instant } from '../instant';
import type { RequestedRun } from '../request';
import { getTimeToCompute } from '../seekTime';
import { EMPTY_RUN_STATE, type State, type Store } from '../store';
import { getWhatIf } from '../whatIf';
import { applyRequestChanges } from './request';

/** Shared by all stores, so that state outside a store can tell a lab's run from the page's. */
let lastRunId = 0;

/** Shows the requested run, which the player has opened. Its target stays if it is still pending. */
export function showRequestedRun(store: Store, { run, frame, isTargetPending }: OpenResult): void {
  store.setState((state) => {
    const { run: requested, target } = state.request;
    if (requested === null) return state;
    const reset = { ...state, ...getResetState(state, requested), branches: requested.branches };
    const instant = applyFrame(EMPTY_INSTANT, frame);
    const shown = { ...reset, ...toRunState(run, requested.input, reset), instant };
    const rest = isTargetPending &&
      target && { ...target, ahead: getTimeToCompute(shown, target.to) };
    const changes = applyRequestChanges(shown, { run: null, target: rest || null }, false);
    return { ...shown, ...changes, runId: ++lastRunId };
  });
}

/** Returns the state that does not carry over to the requested run. */
function getResetState(state: State, { change }: RequestedRun): Partial<State> {
  switch (change.kind) {
    case 'run':
      return {
        selection: change.selection,
        workload: change.workload,
        marks: { ...state.marks, bookmarks: change.bookmarks },
        story: change.story,
        steps: NO_COMMAND_PLAYBACK,
        captions: NO_CAPTIONS,
        comparison: null,
        guesses: change.guesses ?? {},
        ...(change.place && { place: change.place }),
        restartedAt: null,
        chain: null,
      };
    case 'branch':
      return {
        steps: { ...NO_COMMAND_PLAYBACK, present: change.present },
        comparison: null,
        // A lesson asks only about the original run, to which a what-if returns.
        guesses: getWhatIf(state) ? state.guesses : clearAnswers(state.guesses),
        chain: null,
      };
    case 'restore':
      return { steps: NO_COMMAND_PLAYBACK, comparison: null };
    case 'end':
      return {};
  }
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
  const { run, branches, request } = store.getState();
  if (run === null) return;
  const extend = (input: RunInput, before: Branches) => {
    if (newActions.length === 0) return { input: { ...input, now }, branches: before };
    const isOriginal = before.current === ORIGINAL_BRANCH.name;
    const actions = isOriginal ? [...input.actions, ...newActions] : input.actions;
    const list = before.list.map((branch) =>
      branch.name === ORIGINAL_BRANCH.name
        ? { ...branch, actions: [...branch.actions, ...newActions] }
        : branch,
    );
    return { input: { ...input, actions, now }, branches: { ...before, list } };
  };
  const shown = extend(run.input, branches);
  const requested = request.run && {
    ...request.run,
    ...extend(request.run.input, request.run.branches),
  };
  store.setState({
    run: { ...run, input: shown.input },
    branches: shown.branches,
    ...(shown.input.actions !== run.input.actions && { runId: ++lastRunId }),
    ...(requested && { request: { ...request, run: requested } }),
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

export function showCommandSearch(store: Store, commandSearch: State['commandSearch']): void {
  if (store.getState().commandSearch !== commandSearch) store.setState({ commandSearch });
}

/** Converts the player's view of a run into store state. */
function toRunState(
  view: RunView,
  input: RunInput,
  { marks }: Pick<State, 'marks'>,
): Pick<State, 'run' | 'marks'> {
  const { timeline, lesson, breakpoints, computedUntil, isComplete, isIdle, hasUsers } = view;
  const refused = view.refusedInputs;
  return {
    run: { input, timeline, lesson, computedUntil, isComplete, isIdle, refused, hasUsers },
    marks: { ...marks, breakpointHits: breakpoints },
  };
}
