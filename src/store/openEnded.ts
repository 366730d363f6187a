import { isPlayground } from '../scenario/runEnd';
import type { RunInput } from '../scenario/types';
import { isSameJson } from '../sim/kernel/json';
import { canExtendRun } from './runExtension';
import type { State } from './store';

/** Whether playback extends the run instead of stopping at its end. */
export function isOpenEnded(state: State): boolean {
  if (state.run === null || !canExtendRun(state)) return false;
  const { input } = state.run;
  if (input.until !== undefined) return true;
  // A consistency cluster compares its stores over a fixed time.
  if (input.scenario.cluster.lab !== null) return false;
  const hasLesson = input.scenario.lesson.length > 0;
  return endsWithOwnAction(input) || (isPlayground(input.scenario) && !hasLesson);
}

/** The scenario's own branches and challenges are written to play to the end. */
function endsWithOwnAction({ scenario, actions }: RunInput): boolean {
  const last = actions.at(-1);
  return (
    last !== undefined &&
    !scenario.branches.some((branch) => isSameJson(branch.actions.at(-1), last)) &&
    !scenario.summary?.actions.some((button) => isSameJson(button.actions.at(-1), last.action))
  );
}
