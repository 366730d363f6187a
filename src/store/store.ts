import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ChainView, TimelineView } from '../components/contract';
import type { Frame } from '../player/types';
import type { UserAction } from '../scenario/types';
import type { Beside } from './beside';
import { type Branches, currentBranch, noBranches } from './branches';
import { type Done, nothingDone } from './done';
import { applyFrame, emptyInstant, type Instant } from './frame';
import { type Guesses, openQuestion } from './guesses';
import { type Marks, noMarks } from './marks';
import type { Place } from './place';
import { loading, nextPlayback, type Playback, type PlaybackEvent } from './playback';
import type { Selection } from './selection';
import type { Run } from './shownRun';
import { defaultView, type View } from './view';

/** The one store of the page. It holds what cannot be computed; see README.md for who writes what. */

export interface State {
  readonly place: Place;
  /** null = nothing on the stage. */
  readonly run: Run | null;
  readonly instant: Instant;
  readonly playback: Playback;
  readonly selection: Selection;
  /** Id of the workload that is drawn, on both sides. It outlasts the selection that led to it; '' = none yet. */
  readonly workload: string;
  readonly branches: Branches;
  /** Timelines of the other branches, by name. */
  readonly ghosts: Readonly<Record<string, TimelineView>>;
  /** The branch beside the one on the stage; null = only one is shown. */
  readonly beside: Beside | null;
  readonly guesses: Guesses;
  /** Causes and effects of what is selected; null when it has none. */
  readonly chain: ChainView | null;
  readonly marks: Marks;
  /** Virtual time at which the player was replaced because it did not answer; null = all is well, or read. */
  readonly restartedAt: number | null;
  /** Lessons that were begun or finished, in this visit and before. */
  readonly done: Done;
  readonly view: View;
}
export type Store = StoreApi<State>;

/** Nothing on the stage. */
export const emptyStage: Omit<State, 'place' | 'view' | 'done'> = {
  run: null,
  instant: emptyInstant,
  playback: loading,
  selection: null,
  workload: '',
  branches: noBranches,
  ghosts: {},
  beside: null,
  guesses: {},
  chain: null,
  marks: noMarks,
  restartedAt: null,
};

export function createOrreryStore(view: Partial<View> = {}, done: Done = nothingDone): Store {
  return createStore<State>()(() => ({
    ...emptyStage,
    place: { page: 'opening' },
    done,
    view: { ...defaultView, ...view },
  }));
}

/** One frame, one `setState`: the instant and what it means for playing arrive together. */
export function showFrame(store: Store, frame: Frame, event: PlaybackEvent | null): void {
  store.setState((state) => ({
    instant: applyFrame(state.instant, frame, state.playback.state === 'playing'),
    ...(event !== null && { playback: nextPlayback(state.playback, event) }),
  }));
}

export function tellPlayback(store: Store, event: PlaybackEvent): void {
  const { playback } = store.getState();
  const next = nextPlayback(playback, event);
  if (next !== playback) store.setState({ playback: next });
}

export function changeView(store: Store, changes: Partial<View>): void {
  store.setState((state) => ({ view: { ...state.view, ...changes } }));
}

export function select(store: Store, selection: Selection): void {
  store.setState({ selection });
}

/** What the viewer has done in the branch on the stage: a scenario's own branches are part of its lesson. */
export function ownDeeds({
  run,
  branches,
}: Pick<State, 'run' | 'branches'>): readonly UserAction[] {
  const { parent, actions } = currentBranch(branches);
  if (run === null || parent === null) return [];
  const given = run.input.scenario.branches.flatMap((branch) => branch.actions);
  // Those that came in a link are copies.
  return actions.filter(
    ({ at, action }) =>
      !given.some((one) => one.at === at && JSON.stringify(one.action) === JSON.stringify(action)),
  );
}

/** Sentences and questions were written for the scenario's runs: of any other they may be false. */
export function isTold(state: State): boolean {
  return !state.view.free && ownDeeds(state).length === 0;
}

/** How far the run may be looked at: up to the open question; null = to its end. */
export function horizonOf(state: State): number | null {
  const { run, guesses, instant } = state;
  if (run === null || !isTold(state)) return null;
  const { lesson } = run.input.scenario;
  const index = openQuestion(lesson, run.lesson.steps, guesses, instant.at);
  return index === null ? null : (run.lesson.steps[index]?.at ?? null);
}
