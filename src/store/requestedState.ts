/** The state as the user has asked for it, which is what gets saved and what the URL describes. */

import { NO_COMMAND_PLAYBACK } from './commandSteps';
import { NO_REQUEST } from './request';
import type { State } from './store';

/**
 * Returns the state with an action, an undo or a switch of branches that the player is still
 * working on, paused at its time. A reload then loses nothing, however slow the player is. Only
 * the player knows the time of an event, so an edit whose target is an event has to wait for it.
 */
export function getRequestedState(state: State): State {
  const { run, target } = state.request;
  if (state.run === null || run?.change.kind !== 'branch') return state;
  if (typeof target?.to !== 'object' || !('at' in target.to)) return state;
  return {
    ...state,
    request: NO_REQUEST,
    run: { ...state.run, input: run.input },
    branches: run.branches,
    ...(state.comparedBranch?.name === run.branches.current && { comparedBranch: null }),
    instant: { ...state.instant, at: target.to.at, eventCount: 0, event: null },
    playback: { state: 'paused' },
    steps: NO_COMMAND_PLAYBACK,
  };
}
