/** Plays a run again without some of its actions. */

import type { Action } from '../../actions/registry';
import type { UserAction } from '../../scenario/types';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import { getAction } from '../directActions';
import type { History } from '../history';

/** An action without effect. It keeps a timeline's entry in place, since conditions may wait for it. */
const NO_ACTION: Action = { do: 'openPart', part: 1 };

/** Whether an event ran an entry. A conditional entry has no time, so only its action is compared. */
const isEntryOf = ({ at, action }: { at: Micros | null; action: Action }, event: SimEvent) =>
  (at ?? event.at) === event.at && JSON.stringify(action) === JSON.stringify(getAction(event));

/** What replaces a removed action, if anything. An editor must still be closed, without its edits. */
const getStandIn = ({ do: name }: Action): Action | null =>
  name === 'input' ? { do: 'input', edits: [] } : null;

const isRemoved = (entry: { at: Micros | null; action: Action }, removed: readonly SimEvent[]) =>
  removed.some((event) => isEntryOf(entry, event));

function removeUserActions({ input }: History, removed: readonly SimEvent[]): UserAction[] {
  return input.actions.flatMap((entry) => {
    const action = isRemoved(entry, removed) ? getStandIn(entry.action) : entry.action;
    return action === null ? [] : { ...entry, action };
  });
}

/** The user's actions without the removed ones, or null if one of those is the scenario's own. */
export function listOtherActions(
  history: History,
  removed: readonly SimEvent[],
): UserAction[] | null {
  const isScripted = history.input.scenario.timeline.some((entry) => isRemoved(entry, removed));
  return isScripted ? null : removeUserActions(history, removed);
}

/** Returns a run that has yet to be computed up to `until`. It shares the past before the first action. */
export function startReplay(
  history: History,
  removed: readonly SimEvent[],
  now: Micros,
  until = now,
): History {
  const { scenario, seed } = history.input;
  const timeline = scenario.timeline.map((entry) =>
    isRemoved(entry, removed) ? { ...entry, action: getStandIn(entry.action) ?? NO_ACTION } : entry,
  );
  // What the user does after `now` is not known yet in a live run.
  const actions = removeUserActions(history, removed).filter(({ at }) => at <= now);
  const input = { scenario: { ...scenario, timeline }, seed, actions, now: until };
  // A conditional entry is queued when its condition holds, which may be long before it runs.
  const triggers = removed.map(({ at, causes }) => history.event(causes[0] ?? -1)?.at ?? at);
  const replay = history.fork(input, Math.max(1, Math.min(...triggers)));
  replay.isReplay = true;
  return replay;
}
