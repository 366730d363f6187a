/** Decides which moment the URL describes, and when that has changed. */

import {
  findShownCaption,
  isCaptionStop,
  isUntouched,
  showsCaptions,
} from '../../../store/captions';
import { findTrial } from '../../../store/lessonSteps';
import { getListedPanels } from '../../../store/panelSelectors';
import { getRequestedState } from '../../../store/requestedState';
import { formatSelection } from '../../../store/selection';
import { toLinkStory } from '../../../store/sharedStory';
import type { State } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';
import { getPinnedWorkload } from './buildLink';

/**
 * The URL has an edit while the player works on it, a command's result while its steps play, and
 * the latest sentence while a touch plays, so a reload loses nothing.
 */
export function getStateToWrite(state: State): State {
  const at = getTimeWhilePlaying(state);
  if (at === null) return getRequestedState(state);
  const instant = { ...state.instant, at, eventCount: 0, event: null };
  return { ...state, playback: { state: 'paused' }, instant };
}

function getTimeWhilePlaying(state: State): number | null {
  const { playback, steps, instant, run } = state;
  if (playback.state !== 'playing') return null;
  if (!showsCaptions(state)) return playback.until === steps.present ? steps.present || null : null;
  const touchedAt = run?.input.actions.findLast(({ at }) => at <= instant.at)?.at;
  if (touchedAt === undefined) return instant.at;
  const told = findShownCaption(state, (caption) => isCaptionStop(caption) || !!caption.outcomes);
  return Math.max(touchedAt, told?.at ?? 0);
}

/** A key that changes whenever the URL should; null while the run is playing or opening. */
export function getMomentKey(state: State): string | null {
  const { place, run, instant, selection, view, playback, branches, comparison, marks } =
    getStateToWrite(state);
  // While a lesson loads, the store has its route and step, but still the run before it.
  if (place.page === 'lesson' && playback.state === 'loading') return null;
  if (place.page === 'lesson' && run !== null)
    return JSON.stringify([place.step, run.input.seed, view.lang, view.theme, findTrial(place)]);
  const isPaused = playback.state === 'paused' || playback.state === 'atEnd';
  // A story that has not begun keeps the address with which it plays.
  if (state.story.isWaiting) return null;
  if (!('route' in place) || run === null || !isPaused) return null;
  const userBranches = branches.list.map(({ name, label, actions }) => [name, label, actions]);
  return JSON.stringify([
    [
      // A picture that plays by itself keeps its short address.
      isUntouched({ ...state, run }) ? null : [instant.at, instant.eventCount],
      formatSelection(selection),
      view.rate,
      view.lang,
      view.theme,
      view.free,
      view.tab,
      view.request,
      view.option,
      view.dock === 'failures' && view.failures,
      getPinnedWorkload(state),
      toLinkStory(state),
    ],
    [getWhatIf(state)?.step, getWhatIf(state)?.trial],
    [branches.current, userBranches, comparison?.target, marks.bookmarks, getListedPanels(state)],
  ]);
}
