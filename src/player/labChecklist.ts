/** Answers the queries `labChecklist` and `labHarm` with the checker that `orrery sim` uses. */

import { LabChecker } from '../scenario/labs/checker';
import type { Checklist } from '../scenario/labs/types';
import type { PlayerQueryContext } from './branchCache';
import { nextTask } from './nextTask';
import type { Queries } from './types';

/** One checker serves all branches of a scenario and seed, which share their component modules. */
const checkers = new WeakMap<object, LabChecker>();

/** `at` is ahead of the cursor while the picture is still showing a command's steps. */
export async function getLabChecklist(
  { history, world, at: cursor }: PlayerQueryContext,
  judge: boolean,
  at = cursor,
): Promise<Checklist | null> {
  const { input } = history;
  if (input.scenario.lab === undefined) return null;
  const checker = getChecker(history);
  if (judge)
    return checker.judge({ actions: input.actions.filter((action) => action.at <= at), at });
  if (at > Math.max(cursor, history.computedUntil)) return checker.preview(input.actions, at);
  const known = at === cursor ? world : history.worldAt(history.getEventCountAt(at));
  return checker.preview(input.actions, at, { world: known, cuts: history.cuts });
}

export async function getLabHarm({
  history,
  at,
}: PlayerQueryContext): Promise<Queries['labHarm']['response']> {
  const { scenario, actions } = history.input;
  if (scenario.lab === undefined) return null;
  const checker = getChecker(history);
  return {
    failed: await checker.countFailedRequests({ actions, at }),
    failedWithSolution: await checker.countFailedRequests({ actions: scenario.lab.solution }),
  };
}

function getChecker({ input, modules }: PlayerQueryContext['history']): LabChecker {
  const checker = checkers.get(modules) ?? new LabChecker(input, modules, nextTask);
  checkers.set(modules, checker);
  return checker;
}
