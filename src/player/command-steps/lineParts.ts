/** Tells the commands of one line apart, as in `a; b`. */

import type { ActivityEntry } from '../../explain/activity/types';
import { getComponent, type Work } from '../../explain/command-steps/work';
import type { EventId } from '../../sim/kernel/types';
import type { KubectlState } from '../../sim/kubectl/types';
import { getAction } from '../directActions';
import type { History } from '../history';

/** Each request that is looked at costs a short replay. */
const MAX_REQUESTS = 50;

const isRequest = (work: Work) =>
  work.activity.kind.startsWith('sent') ||
  (getComponent(work) === 'client' && work.activity.kind !== 'commandFailed');

/** Returns the first request of each command after the line's first. */
export function findLaterCommands(
  history: History,
  line: ActivityEntry,
  work: readonly Work[],
): EventId[] {
  const start = history.event(line.event);
  const { command }: Readonly<Record<string, unknown>> = { ...(start && getAction(start)) };
  if (typeof command !== 'string' || !/[;&|\n]/.test(command)) return [];
  const requests = work
    .filter(isRequest)
    .map((item) => item.start.id)
    .sort((a, b) => a - b)
    .slice(0, MAX_REQUESTS);
  const firstRequests = new Map<unknown, EventId>();
  for (const event of requests) {
    const terminal = history.worldAt(event).entities.get('kubectl/kubectl');
    const { commands = [] } = (terminal?.state ?? {}) as Partial<KubectlState>;
    const { job } = commands.find((other) => other.job && other.since === line.at) ?? {};
    const call = job?.calls.at(-1)?.request.id;
    if (call !== undefined && !firstRequests.has(call)) firstRequests.set(call, event);
  }
  return [...firstRequests.values()].slice(1);
}
