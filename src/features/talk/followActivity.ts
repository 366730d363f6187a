/** What a running talk does with the open activity: it leaves it on request, and keeps its work. */

import type { Orrery } from '../../hooks/useOrrery';
import { formatLink } from '../../protocols/link/link';
import { getPartKey, type RunningTalk, type TalkPart } from '../../protocols/talk';
import { takeActivityExit } from '../../store/actions/activity';
import type { Activity } from '../../store/activity';
import type { State } from '../../store/store';
import { recordAnswer, updatePlayedTalk } from './playedTalks';
import { leftLabLinks, moveInTalk } from './talkNavigation';

/**
 * Starts with the store as it is, so nothing is lost that happened while this code was loading.
 * Returns a function that stops.
 */
export function followActivity(orrery: Orrery, talk: RunningTalk): () => void {
  const { store } = orrery;
  const part = talk.parts[talk.index];
  const soloName = talk.alone?.name;

  /**
   * The work is kept as a link, so that the student's own saved work in this lab stays. It is kept
   * at once, because the tab may close, and again with its fingerprint.
   */
  async function keepWork(activity: Activity, talkPart: TalkPart, isUrgent = true): Promise<void> {
    const saved = await activity.save({ isUrgent });
    if (saved === null) return;
    const link = await formatLink(saved);
    const current = store.getState();
    const isLatest =
      current.view.talk === talk && current.activity?.changeCount === activity.changeCount;
    // The address names the next page before the store does.
    if (!isLatest || !location.hash.startsWith('#/lab/')) return;
    leftLabLinks.set(talkPart, link);
    if (soloName !== undefined) {
      updatePlayedTalk(soloName, { part: getPartKey(talkPart), link });
      // The link also goes into the address bar, so that the work survives a reload.
      history.replaceState(history.state, '', link);
    }
    if (isUrgent) await keepWork(activity, talkPart, false);
  }

  function onChange({ activity, view }: State, before?: State): void {
    if (view.talk !== talk || part === undefined) return;
    if (activity !== null && activity !== before?.activity && isActivityOf(part, activity)) {
      if (soloName !== undefined)
        for (const answer of activity.answers)
          recordAnswer(soloName, { ...answer, part: getPartKey(part) });
      const { changeCount, rules } = activity;
      const hasNewWork = changeCount > 0 && changeCount !== before?.activity?.changeCount;
      if (hasNewWork && part.kind === 'lab' && rules.isInTalk) void keepWork(activity, part);
    }
    const direction = takeActivityExit(store);
    if (direction !== null) moveInTalk(orrery, direction);
  }

  onChange(store.getState());
  return store.subscribe(onChange);
}

/** The lesson before this part stays open until this part's run has loaded. */
function isActivityOf({ kind, target }: TalkPart, activity: Activity): boolean {
  // A moment is a link to an arbitrary run, so it has no id to compare.
  return kind === 'moment' ? activity.kind !== 'lesson' : activity.id === target;
}
