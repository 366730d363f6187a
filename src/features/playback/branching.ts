/**
 * Operations that change the run: actions and forks, undo and redo, switching and comparing
 * branches.
 */

import type { Action } from '../../actions/registry';
import type { Player } from '../../player/types';
import type { UserAction } from '../../scenario/types';
import type { AnyAction } from '../../sim/cluster/dispatch';
import { countFreeActions, getActionObstacle } from '../../store/actionSelectors';
import {
  closeComparison,
  commitBranchEdit,
  labelBranch,
  showComparison,
} from '../../store/actions/branches';
import { recordSkip } from '../../store/actions/questions';
import { showBreakpointHits, toggleBreakpoint } from '../../store/actions/timeline';
import {
  addActions,
  addActionsAtStart,
  type Branches,
  type Cursor,
  dropBranch,
  getCurrentBranch,
  redoBranchEdit,
  switchToBranch,
  undoBranchEdit,
} from '../../store/branches';
import { isCatchingUp } from '../../store/commandSteps';
import { type ComparedBranch, createComparedBranch } from '../../store/comparedBranch';
import { findOpenQuestion } from '../../store/guesses';
import type { Instant } from '../../store/instant';
import { isPlaying } from '../../store/playback';
import type { Branching, CommandStepControls } from '../../store/services/session';
import { getUserActions, isGuided, type Store } from '../../store/store';

interface BranchingDeps {
  readonly store: Store;
  readonly query: Player['query'];
  /** How far the current branch has been viewed, in simulated microseconds. */
  readonly getSeenUntil: () => number;
  readonly getCommandStepControls: () => CommandStepControls | null;
  /** Resolves when a run that is being opened has reached its moment. */
  readonly waitForTarget: () => Promise<void>;
  readonly pause: () => void;
  readonly play: () => void;
  /** Resolves when no seek is in progress. */
  readonly waitForSeeks: () => Promise<void>;
  /** Opens the current branch of `branches` at the cursor. */
  readonly openBranch: (
    branches: Branches,
    cursor: Cursor,
    present?: number | null,
  ) => Promise<void>;
  /** Opens the current branch with another end, at the same position. */
  readonly reopenWithEnd: (until: number | undefined) => Promise<void>;
}

/**
 * Marks a question at the current instant as skipped, when the user acts or moves on. It can be
 * asked again.
 */
export function skipQuestion(store: Store): void {
  const { run, guesses, instant } = store.getState();
  if (run === null || !isGuided(store.getState())) return;
  const openIndex = findOpenQuestion(
    run.input.scenario.lesson,
    run.lesson.steps,
    guesses,
    instant.at,
  );
  if (openIndex === null || run.lesson.steps[openIndex]?.at !== instant.at) return;
  recordSkip(store, openIndex);
}

export function createBranching({
  store,
  query,
  getSeenUntil,
  getCommandStepControls,
  waitForTarget,
  pause,
  play,
  waitForSeeks,
  openBranch,
  reopenWithEnd,
}: BranchingDeps): Branching {
  /** Operations run one at a time, because each builds on the previous one. */
  let queue: Promise<void> = Promise.resolve();
  let unfolding: Promise<void> = Promise.resolve();
  let isSyncing = false;

  function enqueue(work: () => Promise<void>): Promise<void> {
    queue = queue.then(work, work);
    return queue;
  }

  const getCursor = (): Cursor => toCursor(store.getState().instant);

  async function applyChange(
    change: { readonly branches: Branches; readonly cursor: Cursor } | null,
  ) {
    if (change === null) return;
    const { run, branches, branchTimelines } = store.getState();
    if (run === null) return;
    const { branches: next, cursor } = change;
    const isSame = hasSameCurrentBranch(branches, next);
    // Cached timelines of other branches are reused; a restored branch must be queried.
    const isKnown = next.list.every(
      (branch) =>
        branch.name === next.current ||
        (branch.name in branchTimelines && branches.list.includes(branch)),
    );
    if (!isSame || !isKnown) {
      await showBranch(next, isSame ? getCursor() : cursor);
      return;
    }
    commitBranchEdit(store, next);
  }

  /**
   * Opens another branch. The comparison stays open if its branch still exists and is not the
   * current one.
   */
  async function showBranch(branches: Branches, cursor: Cursor, present?: number | null) {
    await openBranch(branches, cursor, present);
    const { comparedBranch } = store.getState();
    if (comparedBranch !== null) await compare(comparedBranch.name, null);
  }

  /** `previous` supplies the divergence if it is already known. */
  async function compare(name: string, previous: ComparedBranch | null): Promise<void> {
    const { branches, instant } = store.getState();
    const other = branches.list.find((branch) => branch.name === name);
    if (other === undefined || name === branches.current) {
      closeComparison(store);
      return;
    }
    const { actions } = other;
    const otherSide = await queryOtherSide(actions, instant.at, previous).catch(() => null);
    // The query fails if the run was closed or crashed; a crashed run shows its own error.
    if (otherSide === null) return;
    const { view, divergence } = otherSide;
    const { branches: currentBranches, comparedBranch } = store.getState();
    // Discard the result if the comparison was closed or changed meanwhile.
    const isStillOpen =
      previous === null ||
      (comparedBranch?.name === name && comparedBranch.divergence === divergence);
    if (currentBranches === branches && isStillOpen)
      showComparison(store, createComparedBranch(name, view, divergence));
  }

  async function queryOtherSide(
    actions: readonly UserAction[],
    at: number,
    previous: ComparedBranch | null,
  ) {
    const view = await query('view', { actions, at });
    const divergence =
      previous === null ? await query('divergence', { actions }) : previous.divergence;
    return { view, divergence };
  }

  /** A link would lose the actions beyond the limit. `ActionLimitNotice` is on screen by then. */
  function exceedsActionLimit(branches: Branches): boolean {
    return countFreeActions(store.getState(), getCurrentBranch(branches).actions.length) < 0;
  }

  async function perform(actions: readonly AnyAction[], continuesBranch: boolean): Promise<void> {
    await waitForTarget();
    const { playback } = store.getState();
    // Playback that would pause by itself is an animation, not the user's choice.
    const wasPlaying = playback.state === 'playing' ? playback.until === null : isPlaying(playback);
    pause();
    await waitForSeeks();
    const { branches, instant, run } = store.getState();
    if (run === null || actions[0] === undefined) return;
    // The user has left for another run meanwhile.
    if (store.getState().playback.state === 'loading') return;
    const controls = getCommandStepControls();
    const after = controls?.getActionTime(actions[0]) ?? null;
    const obstacle = getActionObstacle(store.getState());
    if (obstacle === 'broken' || (obstacle === 'end' && after === null)) return;
    // At an event's instant, act just after the event.
    const at = after === null ? instant.at + (isAtEvent(instant) ? 1 : 0) : after + 1;
    // Available actions are always valid actions.
    const userActions = actions.map((action): UserAction => ({ at, action: action as Action }));
    const next = addActions(branches, userActions, {
      cursor: after === null ? toCursor(instant) : { at: after },
      seenUntil: continuesBranch || isCatchingUp(store.getState()) ? 0 : getSeenUntil(),
    });
    if (exceedsActionLimit(next)) return;
    skipQuestion(store);
    await showBranch(next, { at }, controls && at);
    // After a fork, pause so that the user can get oriented.
    const playsOn = wasPlaying && next.current === branches.current;
    if (controls !== null) {
      // A branch that is slow to compute opens at its start and then seeks here.
      await waitForTarget();
      unfolding = controls.unfold(playsOn, reopenWithEnd);
    } else if (playsOn) play();
  }

  return {
    act(actions, continuesBranch = false) {
      const performed = enqueue(() => perform(actions, continuesBranch));
      // The next operation needs the result, but the caller does not.
      void enqueue(() => unfolding);
      return performed;
    },
    actAtStart: (actions) =>
      enqueue(async () => {
        // Pausing would cancel the seek of the previous change, and lose the user's moment.
        await waitForTarget();
        pause();
        await waitForSeeks();
        const { branches, instant, run } = store.getState();
        if (run === null) return;
        const cursor = { at: instant.at };
        const next = addActionsAtStart(branches, actions, cursor);
        if (!exceedsActionLimit(next)) await showBranch(next, cursor);
      }),
    setRunEnd: (until) => enqueue(() => reopenWithEnd(until)),
    editBranches: (edit, at) =>
      enqueue(() => showBranch(edit(store.getState().branches, getCursor()), { at })),
    undo: () => enqueue(() => applyChange(undoBranchEdit(store.getState().branches, getCursor()))),
    redo: () => enqueue(() => applyChange(redoBranchEdit(store.getState().branches, getCursor()))),
    switchBranch: (name) =>
      enqueue(async () => {
        const { branches, instant, comparedBranch } = store.getState();
        const previousBranch = branches.current;
        await applyChange({ branches: switchToBranch(branches, name), cursor: { at: instant.at } });
        // Switching to the compared branch swaps the two sides.
        if (comparedBranch?.name === name) await compare(previousBranch, null);
      }),
    returnToOriginalRun: () =>
      enqueue(async () => {
        pause();
        const state = store.getState();
        const at = getUserActions(state)[0]?.at ?? 0;
        // An action is recorded a microsecond after an event. One at time zero could have been made
        // from any instant, so the cursor stays.
        const stop = state.run?.lesson.steps.find((step) => step.at === at - 1)?.at ?? at;
        const cursor = { at: at === 0 ? state.instant.at : stop };
        await applyChange({ branches: switchToBranch(state.branches, 'A'), cursor });
      }),
    dropBranch: (name) =>
      enqueue(async () => {
        const { branches, comparedBranch } = store.getState();
        if (comparedBranch?.name === name) closeComparison(store);
        const { at } = store.getState().instant;
        await applyChange({ branches: dropBranch(branches, name, getCursor()), cursor: { at } });
      }),
    renameBranch(name, label) {
      labelBranch(store, name, label, getCursor());
    },
    compareWith: (name) =>
      enqueue(async () => {
        if (name === null) return closeComparison(store);
        await compare(name, null);
      }),
    async syncComparedBranch() {
      const { comparedBranch, instant } = store.getState();
      if (comparedBranch === null || isSyncing || comparedBranch.at === instant.at) return;
      isSyncing = true;
      try {
        await compare(comparedBranch.name, comparedBranch);
      } finally {
        isSyncing = false;
      }
    },
    toggleBreakpoint(spec) {
      // Update the checkbox immediately; the hits follow when the query returns.
      toggleBreakpoint(store, spec);
      return enqueue(async () => {
        const { breakpoints } = store.getState().marks;
        const hits = await query('breaks', { specs: breakpoints, isSet: true });
        if (store.getState().marks.breakpoints === breakpoints) showBreakpointHits(store, hits);
      });
    },
    async waitForEdits() {
      // Also wait for operations that are queued meanwhile.
      for (let last: Promise<void> | null = null; last !== queue; ) {
        last = queue;
        await last;
      }
    },
  };
}

/** Among simultaneous events, only the step identifies the cursor's position. */
function toCursor(instant: Instant): Cursor {
  return isAtEvent(instant) ? { eventCount: instant.eventCount } : { at: instant.at };
}

function isAtEvent({ event, at }: Instant): boolean {
  return event?.at === at;
}

function hasSameCurrentBranch(first: Branches, second: Branches): boolean {
  const [a, b] = [getCurrentBranch(first), getCurrentBranch(second)];
  return a.name === b.name && JSON.stringify(a.actions) === JSON.stringify(b.actions);
}
