/** Lets tests share the beginning of their runs, as the branches of a page do. */

import { BranchCache } from '../../src/player/branchCache';
import type { History } from '../../src/player/history';
import { DEFAULT_RUN_LIMITS } from '../../src/player/runLimits';
import type { RunInput } from '../../src/scenario/format/types';
import { getComponentModules } from './components';

const MAX_SCENARIOS = 3;
/** Narrators and their checks read many worlds of a run, each of which is replayed from a checkpoint. */
const LIMITS = { ...DEFAULT_RUN_LIMITS, closeCheckpointEvents: 30_000 };

/** The latest first. */
let caches: readonly BranchCache[] = [];

/** Returns a complete run that is the caller's own. Only what no recent run shares is simulated. */
export function continueRun(input: RunInput): History {
  const { scenario, seed, actions, until } = input;
  const runs =
    caches.find((cache) => cache.matchesScenario(input)) ??
    new BranchCache(scenario, seed, getComponentModules(scenario.cluster), LIMITS);
  caches = [runs, ...caches.filter((cache) => cache !== runs)].slice(0, MAX_SCENARIOS);
  runs.extendedUntil = until;
  runs.getComplete(actions);
  const history = runs.fork(actions);
  history.complete();
  return history;
}
