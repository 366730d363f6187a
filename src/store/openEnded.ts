/** Decides whether a run's simulated time goes on indefinitely, as it does in a playground. */

import { isPlayground } from '../scenario/runEnd';
import type { RunInput } from '../scenario/types';
import { isSameJson } from '../sim/kernel/json';
import { canExtendRun } from './runExtension';
import type { State } from './store';

/** Whether playback extends the run instead of stopping at its end. */
export function isOpenEnded(state: State): boolean {
  if (state.run === null || !canExtendRun(state)) return false;
  const { input } = state.run;
  // The run has been extended before.
  if (input.until !== undefined) return true;
  // `cluster.lab` describes replicated stores that are compared over a fixed time.
  if (input.scenario.cluster.lab !== null) return false;
  const hasLesson = input.scenario.lesson.length > 0;
  return endsWithUserAction(input) || (isPlayground(input.scenario) && !hasLesson);
}

/**
 * The last action is the user's, unless it is that of a branch or a button that the scenario
 * offers.
 */
function endsWithUserAction({ scenario, actions }: RunInput): boolean {
  const last = actions.at(-1);
  if (last === undefined) return false;
  const isFromBranch = scenario.branches.some((branch) => isSameJson(branch.actions.at(-1), last));
  const buttons = scenario.summary?.actions ?? [];
  const isFromButton = buttons.some((button) => isSameJson(button.actions.at(-1), last.action));
  return !isFromBranch && !isFromButton;
}
