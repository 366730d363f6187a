/** Decides whether the timeline is open above the playback bar. */

import { isPlayground } from '../../scenario/run/runEnd';
import { hasTries } from '../../store/actionSelectors';
import { showsCharts } from '../../store/panelSelectors';
import type { State } from '../../store/store';
import { getWhatIf } from '../../store/whatIf';

/**
 * Until the user chooses, the timeline is open where things happen that the story's marks do not
 * show: in an example, in a lab, and once the playground has users.
 */
export function showsTimeline(state: State): boolean {
  const { run, view } = state;
  if (run === null || hasTries(state)) return view.timelineOpen === true;
  if (view.marksOpen || showsCharts(state)) return true;
  if (getWhatIf(state) !== null)
    return view.timelineOpen ?? (run.hasUsers === true && state.comparison === null);
  const { scenario } = run.input;
  return view.timelineOpen ?? (run.hasUsers || !!scenario.lab || !isPlayground(scenario));
}
