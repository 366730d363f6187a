/** The scheduler's context for handling one event, and helpers that all of its modules share. */

import type { EventContext } from '../../../kube/api/processLifecycle';
import type { Pod } from '../../../kube/api/types';
import type { ClusterEvent, SchedulerState } from '../types';
import { type QueueClock, requeueOnEvent } from './schedulingQueue';
import { copyCycle, copyScheduler } from './updates';

export type SchedulerContext = EventContext<SchedulerState>;

export function updateSchedulerState(ctx: SchedulerContext, change: Partial<SchedulerState>): void {
  ctx.state = copyScheduler(ctx.state, change);
}

export function getQueueClock({
  now,
  event,
  state: { epoch, release, configuration },
}: SchedulerContext): QueueClock {
  return { now, epoch, release, configuration, event: event.id };
}

export function getNodeName({ spec }: Pod): string {
  return spec.nodeName ?? '';
}

/**
 * Passes events to the queued pods, and records them for the pod in the current cycle in case it
 * finds no node.
 */
export function dispatchClusterEvents(
  ctx: SchedulerContext,
  events: readonly ClusterEvent[],
): void {
  if (events.length === 0) return;
  const { cycle } = ctx.state;
  if (cycle !== null)
    updateSchedulerState(ctx, {
      cycle: copyCycle(cycle, { events: [...cycle.events, ...events] }),
    });
  if (ctx.state.queue.order.unschedulablePods.size === 0) return;
  for (const event of events)
    updateSchedulerState(ctx, {
      queue: requeueOnEvent(ctx.state.queue, event, getQueueClock(ctx)),
    });
}
