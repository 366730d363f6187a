/** Acting on the run: forks, undo and redo, several branches, and two of them side by side. */

import type { Action } from '../../actions/registry';
import type { Player } from '../../player/types';
import type { UserAction } from '../../scenario/types';
import { obstacleToActing } from '../../store/acting';
import { type Beside, besideOf } from '../../store/beside';
import {
  act,
  actAtStart,
  type Branches,
  type Cursor,
  currentBranch,
  drop,
  redo,
  rename,
  switchTo,
  undo,
} from '../../store/branches';
import type { Instant } from '../../store/frame';
import { openQuestion } from '../../store/guesses';
import { isSameBreak } from '../../store/marks';
import { isPlaying } from '../../store/playback';
import type { Branching } from '../../store/services/session';
import { isTold, ownDeeds, type Store } from '../../store/store';

interface Parts {
  readonly store: Store;
  readonly query: Player['query'];
  /** How far the branch on the stage has been looked at, in virtual microseconds. */
  readonly seen: () => number;
  readonly pause: () => void;
  readonly play: () => void;
  /** Resolves when no seek is on its way. */
  readonly idle: () => Promise<void>;
  /** Puts the current one of some branches on the stage. */
  readonly show: (branches: Branches, cursor: Cursor) => Promise<void>;
}

/** Whoever acts or goes on where a question waits leaves it behind; it can be asked again. */
export function skipQuestion(store: Store): void {
  const { run, guesses, instant } = store.getState();
  if (run === null || !isTold(store.getState())) return;
  const open = openQuestion(run.input.scenario.lesson, run.lesson.steps, guesses, instant.at);
  if (open === null || run.lesson.steps[open]?.at !== instant.at) return;
  store.setState({ guesses: { ...guesses, [open]: { state: 'skipped', answer: null } } });
}

export function createBranching({ store, query, seen, pause, play, idle, show }: Parts): Branching {
  /** One thing after the other: every deed builds on the one before. */
  let queue: Promise<void> = Promise.resolve();
  let following = false;

  function inTurn(work: () => Promise<void>): Promise<void> {
    queue = queue.then(work, work);
    return queue;
  }

  const here = (): Cursor => cursorOf(store.getState().instant);

  async function move(change: { readonly branches: Branches; readonly cursor: Cursor } | null) {
    if (change === null) return;
    const { run, branches, ghosts } = store.getState();
    if (run === null) return;
    const { branches: next, cursor } = change;
    const isSame = sameActions(branches, next);
    // What is known of the other branches stays; one that comes back is asked for.
    const isKnown = next.list.every(
      (one) => one.name === next.current || (one.name in ghosts && branches.list.includes(one)),
    );
    if (!isSame || !isKnown) {
      await showBranch(next, isSame ? here() : cursor);
      return;
    }
    const kept = Object.entries(ghosts).filter(([name]) =>
      next.list.some((one) => one.name === name),
    );
    store.setState({ branches: next, ghosts: Object.fromEntries(kept) });
  }

  /** Another run on the stage; the branch beside stays, as long as it is there and another one. */
  async function showBranch(branches: Branches, cursor: Cursor): Promise<void> {
    await show(branches, cursor);
    const { beside } = store.getState();
    if (beside !== null) await compare(beside.name, null);
  }

  /** `known` = where the two part, when that was asked before; else it is asked. */
  async function compare(name: string, known: Beside | null): Promise<void> {
    const { branches, instant } = store.getState();
    const other = branches.list.find((one) => one.name === name);
    if (other === undefined || name === branches.current) {
      store.setState({ beside: null });
      return;
    }
    const { actions } = other;
    const found = await sideOf(actions, instant.at, known).catch(() => null);
    // Whoever leaves the run does not wait for its other side; one that is broken says so itself.
    if (found === null) return;
    const { view, divergence } = found;
    const { branches: now, beside } = store.getState();
    // Whoever closed it meanwhile, or opened another one, does not want this one back.
    const isWanted = known === null || (beside?.name === name && beside.divergence === divergence);
    if (now === branches && isWanted) store.setState({ beside: besideOf(name, view, divergence) });
  }

  async function sideOf(actions: readonly UserAction[], at: number, known: Beside | null) {
    const view = await query('view', { actions, at });
    const divergence = known === null ? await query('diverge', { actions }) : known.divergence;
    return { view, divergence };
  }

  return {
    act: (actions, carriesOn) =>
      inTurn(async () => {
        const wasPlaying = isPlaying(store.getState().playback);
        pause();
        await idle();
        const { branches, instant, run } = store.getState();
        if (run === null || actions.length === 0) return;
        if (obstacleToActing(store.getState()) !== 'none') return;
        // Behind an event one acts after it.
        const at = instant.at + (isBehindEvent(instant) ? 1 : 0);
        // What is offered is an action of its verb.
        const done = actions.map((action): UserAction => ({ at, action: action as Action }));
        const next = act(branches, done, {
          cursor: cursorOf(instant),
          seen: carriesOn ? 0 : seen(),
        });
        skipQuestion(store);
        await showBranch(next, { at });
        // Whoever leaves a future first looks at where he is.
        if (wasPlaying && next.current === branches.current) play();
      }),
    actAtStart: (actions) =>
      inTurn(async () => {
        pause();
        await idle();
        const { branches, instant, run } = store.getState();
        if (run === null) return;
        const cursor = { at: instant.at };
        await showBranch(actAtStart(branches, actions, cursor), cursor);
      }),
    undo: () => inTurn(() => move(undo(store.getState().branches, here()))),
    redo: () => inTurn(() => move(redo(store.getState().branches, here()))),
    switchBranch: (name) =>
      inTurn(async () => {
        const { branches, instant, beside } = store.getState();
        const before = branches.current;
        await move({ branches: switchTo(branches, name), cursor: { at: instant.at } });
        // Two branches side by side stay two when they change places.
        if (beside?.name === name) await compare(before, null);
      }),
    leaveOwnRun: () =>
      inTurn(async () => {
        pause();
        const state = store.getState();
        const at = ownDeeds(state)[0]?.at ?? 0;
        // A deed lies a microsecond behind an event, and one at the very beginning was done from anywhere.
        const stop = state.run?.lesson.steps.find((step) => step.at === at - 1)?.at ?? at;
        const cursor = { at: at === 0 ? state.instant.at : stop };
        await move({ branches: switchTo(state.branches, 'A'), cursor });
      }),
    dropBranch: (name) =>
      inTurn(async () => {
        const { branches, beside } = store.getState();
        if (beside?.name === name) store.setState({ beside: null });
        const { at } = store.getState().instant;
        await move({ branches: drop(branches, name, here()), cursor: { at } });
      }),
    renameBranch(name, label) {
      store.setState(({ branches }) => ({ branches: rename(branches, name, label, here()) }));
    },
    compareWith: (name) =>
      inTurn(async () => {
        if (name === null) return store.setState({ beside: null });
        // The inspector's sheet would lie on one of the two.
        store.setState(({ view }) => ({ view: { ...view, inspectorOpen: null } }));
        await compare(name, null);
      }),
    async followBeside() {
      const { beside, instant } = store.getState();
      if (beside === null || following || beside.at === instant.at) return;
      following = true;
      try {
        await compare(beside.name, beside);
      } finally {
        following = false;
      }
    },
    toggleBreak(spec) {
      // The box is ticked at once; where the run meets the condition comes when the run has said so.
      store.setState(({ marks }) => {
        const others = marks.breaks.filter((one) => !isSameBreak(one, spec));
        const breaks = others.length < marks.breaks.length ? others : [...others, spec];
        return { marks: { ...marks, breaks, hits: [] } };
      });
      return inTurn(async () => {
        const { breaks } = store.getState().marks;
        const hits = await query('breaks', { specs: breaks, isSet: true });
        if (store.getState().marks.breaks === breaks)
          store.setState(({ marks }) => ({ marks: { ...marks, hits } }));
      });
    },
    async done() {
      // What is done meanwhile is waited for as well.
      for (let last: Promise<void> | null = null; last !== queue; ) {
        last = queue;
        await last;
      }
    },
  };
}

/** Of events that happen at once, the step says behind which one of them the cursor stands. */
function cursorOf(instant: Instant): Cursor {
  return isBehindEvent(instant) ? { step: instant.step } : { at: instant.at };
}

function isBehindEvent({ event, at }: Instant): boolean {
  return event?.at === at;
}

function sameActions(one: Branches, other: Branches): boolean {
  const [a, b] = [currentBranch(one), currentBranch(other)];
  return a.name === b.name && JSON.stringify(a.actions) === JSON.stringify(b.actions);
}
