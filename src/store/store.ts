/** The page's single store. It holds only what cannot be derived. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { CommandSearch } from '../explain/why/types';
import type { UserAction } from '../scenario/format/types';
import type { CausalChainView } from '../sim/kube/contract/contract';
import type { Activity, ActivityExit, VoteCounts } from './activity';
import type { AppLocation } from './appLocation';
import { type Branches, getCurrentBranch, INITIAL_BRANCHES } from './branches';
import { type CaptionPlayback, NO_CAPTIONS } from './captions';
import { type CommandPlayback, NO_COMMAND_PLAYBACK } from './commandSteps';
import type { Comparison } from './comparison';
import type { Diagnosis } from './diagnosis';
import { findOpenQuestion, type Guesses } from './guesses';
import { EMPTY_INSTANT, type Instant } from './instant';
import { type LessonProgress, NO_PROGRESS } from './lessonProgress';
import type { LoadedRun } from './loadedRun';
import { LOADING_PLAYBACK, type Playback } from './playback';
import { NO_REQUEST, type RunRequest } from './request';
import type { Selection } from './selection';
import { NO_STORY, type SharedStory } from './sharedStory';
import { NO_MARKS, type TimelineMarks } from './timelineMarks';
import { DEFAULT_VIEW, type View } from './view';
import { getWhatIf } from './whatIf';

export interface State {
  readonly place: AppLocation;
  /** Null if no run is open. */
  readonly run: LoadedRun | null;
  /**
   * Identifies the input that `run` and `instant` were computed from; 0 if no run is open. It
   * changes in the same update as they do, and no other opening in any store of the page has it.
   */
  readonly runId: number;
  /** How many links have opened another run. An action or a switch of branches does not count. */
  readonly linkCount: number;
  readonly instant: Instant;
  readonly request: RunRequest;
  /** Follows from `request`, and changes in the same update. */
  readonly playback: Playback;
  readonly steps: CommandPlayback;
  readonly captions: CaptionPlayback;
  readonly selection: Selection;
  /**
   * The id of the workload that is drawn, on both sides of a comparison. It outlasts the selection
   * that set it; '' if none.
   */
  readonly workload: string;
  readonly branches: Branches;
  /** The branch being compared with the current one, or null. */
  readonly comparison: Comparison | null;
  readonly guesses: Guesses;
  /** The selection's causes and effects, or null. */
  readonly chain: CausalChainView | null;
  readonly diagnosis: Diagnosis;
  /** The progress of the `orrery why` command that is being computed, or null. */
  readonly commandSearch: CommandSearch | null;
  readonly marks: TimelineMarks;
  readonly story: SharedStory;
  /**
   * The simulated time at which an unresponsive player was replaced. Null if that has not happened
   * or the notice was dismissed.
   */
  readonly restartedAt: number | null;
  /** Lesson progress, including earlier visits. */
  readonly lessonProgress: LessonProgress;
  readonly view: View;
  /** Null on a page without one, and while it loads. */
  readonly activity: Activity | null;
  readonly activityExit: ActivityExit | null;
  readonly votes: VoteCounts;
}
export type Store = StoreApi<State>;

type PageField =
  | 'place'
  | 'linkCount'
  | 'view'
  | 'lessonProgress'
  | 'activity'
  | 'activityExit'
  | 'votes';

/** The state when no run is open. */
export const EMPTY_RUN_STATE: Omit<State, PageField> = {
  run: null,
  runId: 0,
  instant: EMPTY_INSTANT,
  request: NO_REQUEST,
  playback: LOADING_PLAYBACK,
  steps: NO_COMMAND_PLAYBACK,
  captions: NO_CAPTIONS,
  selection: null,
  workload: '',
  branches: INITIAL_BRANCHES,
  comparison: null,
  guesses: {},
  chain: null,
  diagnosis: { problems: null },
  commandSearch: null,
  marks: NO_MARKS,
  story: NO_STORY,
  restartedAt: null,
};

export function createOrreryStore(
  view: Partial<View> = {},
  progress: LessonProgress = NO_PROGRESS,
): Store {
  return createStore<State>()(() => ({
    ...EMPTY_RUN_STATE,
    place: { page: 'opening' },
    linkCount: 0,
    lessonProgress: progress,
    view: { ...DEFAULT_VIEW, ...view },
    activity: null,
    activityExit: null,
    votes: {},
  }));
}

/** Returns the store to what a new visit starts with. Its subscribers stay. */
export function resetStore(store: Store, view: Partial<View>, progress: LessonProgress): void {
  store.setState(createOrreryStore(view, progress).getState());
}

/** Creates a separate store with this state, for drawing off screen. */
export function copyStore(state: State): Store {
  return createStore<State>()(() => state);
}

export function changeView(store: Store, changes: Partial<View>): void {
  store.setState((state) => ({ view: { ...state.view, ...changes } }));
}

export function select(store: Store, selection: Selection): void {
  store.setState({ selection });
}

/**
 * Returns the user's own actions in the current branch. A scenario's predefined branches do not
 * count.
 */
export function getUserActions({
  run,
  branches,
}: Pick<State, 'run' | 'branches'>): readonly UserAction[] {
  const { parent, actions } = getCurrentBranch(branches);
  if (run === null || parent === null) return [];
  const scenarioActions = run.input.scenario.branches.flatMap((branch) => branch.actions);
  // Compare by value, because actions from a link are copies.
  return actions.filter(
    ({ at, action }) =>
      !scenarioActions.some(
        (scripted) =>
          scripted.at === at && JSON.stringify(scripted.action) === JSON.stringify(action),
      ),
  );
}

/**
 * Whether narration and questions apply. They were written for the scenario's own runs and may be
 * false for others.
 */
export function isGuided(state: State): boolean {
  return !state.view.free && getWhatIf(state) === null && getUserActions(state).length === 0;
}

/** Returns the time of the open question, beyond which the run is hidden, or null. */
export function getQuestionHorizon(state: State): number | null {
  const { run, guesses, instant } = state;
  if (run === null || !isGuided(state)) return null;
  const { lesson } = run.input.scenario;
  const index = findOpenQuestion(lesson, run.lesson.steps, guesses, instant.at);
  return index === null ? null : (run.lesson.steps[index]?.at ?? null);
}
