/**
 * The one way from an event to the action behind it. "Why?" in the feed, an object's life and the
 * chains of `orrery why` all ask it, and it asks the traces from which a command's steps are built.
 */

import type { ActivityEntry, FeedRow } from '../explain/activity/types';
import { memoizeByIdentity } from '../sim/kernel/memoize';
import type { EventId, SimEvent } from '../sim/kernel/types';
import { CauseFinder, isActionEntry } from './activityCauses';
import { CommandTrace } from './command-steps/commandTrace';
import { iterateCommands } from './command-steps/findCommand';
import { WAIT_MICROS } from './command-steps/traceLimits';
import { findDirectAction } from './directActions';
import type { History } from './history';

/** Each command that is asked costs a pass over the events after it. */
const MAX_ASKED_COMMANDS = 20;

/**
 * Returns the event of the action, or undefined if no action is known to be behind it. An event may
 * hold the work of several commands, among which `entry` chooses.
 */
export function findAction(
  history: History,
  event: EventId,
  entry?: ActivityEntry,
): SimEvent | undefined {
  const direct = findDirectAction(history, event);
  if (direct !== undefined) return history.event(direct ?? -1);
  history.activity.scan(history);
  const own = entry ?? history.activity.entries.findLast((other) => other.event === event);
  if (own === undefined) {
    // Most of a component's writes, such as those of a status, are no activity.
    const request = history.event(event);
    if (request?.body.type !== 'ApiRequest') return undefined;
    const sent = { event, at: request.at };
    return history.event(findClaimant(history, sent, ({ scope }) => scope.has(event))?.event ?? -1);
  }
  // Steps leave out some work, such as replication, which belongs to what it follows from.
  for (const link of [own, ...new CauseFinder(history).findChain(own)]) {
    const action = isActionEntry(link)
      ? link
      : findClaimant(history, link, ({ claimed }) => claimed.has(link));
    if (action !== undefined) return history.event(action.event);
  }
  return undefined;
}

const getTraces = memoizeByIdentity((_: History) => new Map<ActivityEntry, CommandTrace>());

/** Returns the latest command whose work includes an activity or a request. */
function findClaimant(
  history: History,
  entry: Pick<ActivityEntry, 'event' | 'at'>,
  claims: (trace: CommandTrace) => boolean,
): ActivityEntry | undefined {
  const traces = getTraces(history);
  let asked = 0;
  for (const command of iterateCommands(history, entry.event)) {
    if (asked++ === MAX_ASKED_COMMANDS || entry.at - command.at > 2 * WAIT_MICROS) break;
    const start = history.event(command.event) as SimEvent;
    const trace = traces.get(command) ?? new CommandTrace(history, start, command);
    if (traces.size > MAX_ASKED_COMMANDS) traces.clear();
    traces.set(command, trace);
    trace.advance(entry.event + 1 - trace.next);
    if (claims(trace)) return command;
  }
  return undefined;
}

/** Like `findAction`, but returns the action as the feed lists it. */
export function findActionEntry(
  history: History,
  event: EventId,
  entry?: ActivityEntry,
): ActivityEntry | undefined {
  const id = findAction(history, event, entry)?.id;
  history.activity.scan(history);
  return history.activity.actions.findLast((action) => action.event === id);
}

/** Returns the activities that led to one, the direct cause first and the action last. */
export function listActivityCauses(history: History, entry: ActivityEntry): ActivityEntry[] {
  if (isActionEntry(entry)) return [];
  const action = findActionEntry(history, entry.event, entry);
  const between = new CauseFinder(history)
    .findChain(entry)
    .filter((cause) => !isActionEntry(cause) && cause.event > (action?.event ?? -1));
  return action === undefined ? between : [...between, action];
}

/** Answers the feed's "Why?" with rows of the feed. */
export function explainActivity(
  history: History,
  { event, kind }: Pick<FeedRow, 'event' | 'kind'>,
): FeedRow[] {
  history.activity.scan(history);
  const entry = history.activity.entries.findLast(
    (candidate) => candidate.event === event && candidate.activity.kind === kind,
  );
  const causes = entry === undefined ? [] : listActivityCauses(history, entry);
  return causes.map((cause) => history.activity.getRow(cause, event + 1));
}
