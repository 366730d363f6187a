/**
 * Computes a run again without some of its actions. "Why?" uses such replays to test whether those
 * actions caused a fault.
 */

import type { Action } from '../../actions/registry';
import type { UserAction } from '../../scenario/types';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import { getAction } from '../directActions';
import type { History } from '../history';

/**
 * A no-op that replaces a removed action in the scenario's timeline. The entry must remain, because
 * other entries' conditions may refer to it.
 */
const NO_ACTION: Action = { do: 'openPart', part: 1 };

/**
 * Whether `event` executed this scheduled action. An entry with a `when` condition has no time, so
 * only its action is compared.
 */
const isEntryOf = ({ at, action }: { at: Micros | null; action: Action }, event: SimEvent) =>
  (at ?? event.at) === event.at && JSON.stringify(action) === JSON.stringify(getAction(event));

/**
 * Returns the replacement for a removed action, or null. Input to an editor is replaced by input
 * without edits, because the editor must still be closed.
 */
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

/** Returns the user's actions without `removed`, or null if a removed action is the scenario's. */
export function listOtherActions(
  history: History,
  removed: readonly SimEvent[],
): UserAction[] | null {
  const isScripted = history.input.scenario.timeline.some((entry) => isRemoved(entry, removed));
  return isScripted ? null : removeUserActions(history, removed);
}

/** Asks the caller to complete a replay, and then to ask its question again. */
export class ReplayNeededError extends Error {
  constructor(readonly replay: History) {
    super('a replay has yet to be computed');
  }
}

/**
 * Returns a fork of the run without `removed`, which the caller then computes up to `until`. It
 * shares the events from before the first removed action with the original.
 */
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
  // Actions after `now` are dropped, because a live run would not have them yet.
  const actions = removeUserActions(history, removed).filter(({ at }) => at <= now);
  const input = { scenario: { ...scenario, timeline }, seed, actions, now: until };
  // An action with a `when` condition is queued as soon as the condition holds, possibly long
  // before it runs. The fork must therefore start at the event that queued it.
  const triggers = removed.map(({ at, causes }) => history.event(causes[0] ?? -1)?.at ?? at);
  const replay = history.fork(input, Math.max(1, Math.min(...triggers)));
  replay.isReplay = true;
  return replay;
}
