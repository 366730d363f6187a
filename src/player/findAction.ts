/**
 * Finds the action behind an event. "Why?" in the feed, an object's life and `orrery why` all use it.
 * It consults the same traces from which a command's steps are built, so that they all agree.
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

/** Each command that is considered costs a pass over the events after it. */
const MAX_ASKED_COMMANDS = 20;
/** An older command is not considered. This leaves room for two of the longest waits that are followed. */
const MAX_COMMAND_AGE_MICROS = 2 * WAIT_MICROS;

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
  // Null means that the event is part of the scenario's start, and so has no action.
  if (direct === null) return undefined;
  if (direct !== undefined) return history.event(direct);
  history.activity.scan(history);
  const activity = entry ?? history.activity.entries.findLast((other) => other.event === event);
  if (activity === undefined) {
    // Most of a component's writes, such as those of a status, are no activity.
    const request = history.event(event);
    if (request?.body.type !== 'ApiRequest') return undefined;
    const sent = { event, at: request.at };
    const command = findOwningCommand(history, sent, ({ scope }) => scope.has(event));
    return command && history.event(command.event);
  }
  // Steps leave out some work, such as replication, which belongs to what it follows from.
  for (const link of [activity, ...new CauseFinder(history).findChain(activity)]) {
    const action = isActionEntry(link)
      ? link
      : findOwningCommand(history, link, ({ claimed }) => claimed.has(link));
    if (action !== undefined) return history.event(action.event);
  }
  return undefined;
}

/** A run's recent traces, by command. Each can go on from where the last question left it. */
const getTraces = memoizeByIdentity((_: History) => new Map<ActivityEntry, CommandTrace>());

/** Returns the latest command whose work includes an activity or a request. */
function findOwningCommand(
  history: History,
  entry: Pick<ActivityEntry, 'event' | 'at'>,
  ownsWork: (trace: CommandTrace) => boolean,
): ActivityEntry | undefined {
  const traces = getTraces(history);
  let asked = 0;
  for (const command of iterateCommands(history, entry.event)) {
    const isTooOld = entry.at - command.at > MAX_COMMAND_AGE_MICROS;
    if (asked === MAX_ASKED_COMMANDS || isTooOld) break;
    asked += 1;
    const start = history.event(command.event) as SimEvent;
    const trace = traces.get(command) ?? new CommandTrace(history, start, command);
    if (traces.size > MAX_ASKED_COMMANDS) traces.clear();
    traces.set(command, trace);
    // Reads on until the trace has seen the entry's event.
    trace.advance(entry.event + 1 - trace.next);
    if (ownsWork(trace)) return command;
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
