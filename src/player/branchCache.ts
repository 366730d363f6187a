/** Caches the histories of a scenario's branches. */

import type { RunInput, Scenario, UserAction } from '../scenario/format/types';
import { getRunEnd } from '../scenario/run/runEnd';
import { isStartAction } from '../scenario/run/startActions';
import type { Micros } from '../sim/base/kernel/types';
import { getLateJoinersKey } from '../sim/cluster/assembly/cluster';
import type { ComponentModules, QueryContext } from '../sim/kube/contract/contract';
import { getBranchPointTime } from './branchPoint';
import { History } from './history';
import { DEFAULT_RUN_LIMITS, type RunLimits } from './runLimits';
import { canContinueFrom, type StoredStart } from './stored-start/storedStart';

/** Four branches, plus four that undo may bring back. */
const MAX_CACHED_RUNS = 8;
/** Above this many events in total, only the four latest runs are kept. */
const MAX_CACHED_EVENTS = 1_000_000;

/** How far a branch of a live run is simulated past the live time. */
const LIVE_BRANCH_DURATION_MICROS = 60_000_000;

/**
 * All branches of one scenario and seed. A branch is identified by its actions, and shared prefixes
 * are computed once.
 */
export class BranchCache {
  /** Least recently used first. */
  private entries: { readonly key: string; readonly history: History }[] = [];
  /** The live run that is being followed, or null. */
  private readonly liveRun: History | null;
  private readonly scenarioKey: string;
  /** How far the user has extended the branches, or undefined. */
  extendedUntil: Micros | undefined;

  constructor(
    private readonly scenario: Scenario,
    private readonly seed: number,
    private readonly modules: ComponentModules,
    private readonly bounds: RunLimits = DEFAULT_RUN_LIMITS,
    /** The live run's actions and current time. */
    live: Required<Pick<RunInput, 'actions' | 'now'>> | null = null,
    /** Used by the branches that start the same way. */
    private readonly storedStart: StoredStart | null = null,
  ) {
    this.scenarioKey = getScenarioKey(scenario, seed);
    this.liveRun =
      live === null ? null : new History({ scenario, seed, ...live }, modules, null, bounds);
  }

  /** Whether an input is a branch of this scenario and seed. */
  matchesScenario({ scenario, seed }: RunInput): boolean {
    return getScenarioKey(scenario, seed) === this.scenarioKey;
  }

  /** Extends the live run. */
  follow(newActions: readonly UserAction[], now: Micros): History | null {
    this.liveRun?.follow(newActions, now);
    return this.liveRun;
  }

  /** The complete run of a branch. */
  getComplete(actions: readonly UserAction[]): History {
    const history = this.getOrCreate(actions);
    history.complete();
    return history;
  }

  /** Returns a branch's run, which may be only partly computed. */
  getOrCreate(actions: readonly UserAction[]): History {
    const key = JSON.stringify(actions);
    if (this.liveRun !== null && key === JSON.stringify(this.liveRun.input.actions))
      return this.liveRun;
    const cached = this.entries.find((entry) => entry.key === key);
    // A run with another end is replaced by a fork that inherits its events.
    const isReusable = cached !== undefined && cached.history.input.until === this.extendedUntil;
    const history = isReusable ? cached.history : this.fork(actions);
    this.entries = [...this.entries.filter((entry) => entry !== cached), { key, history }].slice(
      -MAX_CACHED_RUNS,
    );
    const events = this.entries.reduce((sum, entry) => sum + entry.history.length, 0);
    if (events > MAX_CACHED_EVENTS) this.entries = this.entries.slice(-MAX_CACHED_RUNS / 2);
    return history;
  }

  /** Frees the runs that are much larger than `kept`. They are computed again if they are needed. */
  dropLargerRuns(kept: History): void {
    const maxBytes = kept.bytes + this.bounds.retainedBytes;
    this.entries = this.entries.filter(({ history }) => history.bytes <= maxBytes);
  }

  /** A branch of a live run continues on its own for a limited time. */
  private get branchScenario(): Scenario {
    const { scenario, liveRun } = this;
    return liveRun === null
      ? scenario
      : { ...scenario, until: liveRun.computedUntil + LIVE_BRANCH_DURATION_MICROS };
  }

  /** Returns a run that inherits what it shares with the cached ones, and is not cached itself. */
  fork(
    actions: readonly UserAction[],
    changes: Pick<RunInput, 'until' | 'scriptEnd' | 'usersFrom'> = {},
  ): History {
    const { branchScenario: scenario, seed } = this;
    const { until = this.extendedUntil, scriptEnd = Number.POSITIVE_INFINITY } = changes;
    const unchangedUntil = Math.min(scriptEnd, (changes.usersFrom ?? Number.POSITIVE_INFINITY) - 1);
    const input: RunInput = {
      ...{ scenario, seed, actions, ...changes },
      ...(until !== undefined && { until }),
    };
    const initialWorldKey = this.getInitialWorldKey(actions);
    let best: { readonly history: History; readonly at: number } | null = null;
    for (const history of [
      ...this.entries.map((entry) => entry.history),
      this.liveRun ?? [],
    ].flat()) {
      if (this.getInitialWorldKey(history.input.actions) !== initialWorldKey) continue;
      const branchPoint = getBranchPointTime(history.input, input) ?? Number.POSITIVE_INFINITY;
      // The instant at which a run failed is incomplete.
      const knownUntil = history.computedUntil + (history.failure === null ? 1 : 0);
      const sharedUntil = Math.min(unchangedUntil, getRunEnd(scenario, actions, until)) + 1;
      const at = Math.min(branchPoint, knownUntil, sharedUntil);
      if (at > (best?.at ?? 1)) best = { history, at };
    }
    const { modules, bounds, storedStart } = this;
    const isStoredStartLonger =
      storedStart !== null &&
      storedStart.until > (best?.at ?? 0) &&
      storedStart.until <= unchangedUntil;
    if (isStoredStartLonger && canContinueFrom(input, modules, storedStart))
      return new History(input, modules, null, bounds, storedStart);
    return best === null
      ? new History(input, modules, null, bounds)
      : best.history.fork(input, best.at);
  }

  /** Branches can share a prefix only if they start with the same entities and releases. */
  private getInitialWorldKey(actions: readonly UserAction[]): string {
    const { timeline, cluster } = this.scenario;
    const allActions = [...timeline, ...actions].map(({ action }) => action);
    const releases = JSON.stringify(allActions.filter(isStartAction));
    return getLateJoinersKey(cluster, this.modules, allActions) + releases;
  }
}

function getScenarioKey(scenario: Scenario, seed: number): string {
  return `${seed} ${JSON.stringify(scenario)}`;
}

/** The cursor position at the time of a query, with access to the other branches. */
export interface PlayerQueryContext extends QueryContext {
  readonly history: History;
  readonly getPresetBranch: BranchLookup;
  /** Returns the complete run for a list of actions. It may interrupt the query to compute that. */
  readonly branch: (actions: readonly UserAction[]) => History;
  /** Whether a run with other actions has been opened since the query began. */
  readonly isAbandoned?: () => boolean;
  /** Call after computing more of `history`, so that the page learns of it. */
  readonly onExtended?: () => void;
}

/** Returns the run of a preset branch by letter; null means the active branch. */
export type BranchLookup = (letter: string | undefined) => History | null;
