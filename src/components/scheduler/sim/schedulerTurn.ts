import type { Turn } from '../../../kube/daemon';
import type { Pod } from '../../../kube/types';
import type { ClusterEvent, SchedulerState } from '../types';
import { type QueueClock, wakePods } from './schedulingQueue';

/** What all parts of the scheduler do to its state; events reach the queue here. */

export type SchedulerTurn = Turn<SchedulerState>;

export function set(turn: SchedulerTurn, change: Partial<SchedulerState>): void {
  turn.state = { ...turn.state, ...change };
}

export function clockOf({
  now,
  event,
  state: { epoch, release, configuration },
}: SchedulerTurn): QueueClock {
  return { now, epoch, release, configuration, event: event.id };
}

export function nodeOf({ spec }: Pod): string {
  return spec.nodeName ?? '';
}

/** Things that may help those who wait, and the pod that is being dealt with, should it find no node. */
export function happen(turn: SchedulerTurn, events: readonly ClusterEvent[]): void {
  if (events.length === 0) return;
  const { cycle } = turn.state;
  if (cycle !== null) set(turn, { cycle: { ...cycle, events: [...cycle.events, ...events] } });
  for (const event of events)
    set(turn, { queue: wakePods(turn.state.queue, event, clockOf(turn)) });
}
