/** The scheduler's context for handling one event, and helpers that all of its modules share. */

import { defineUpdate } from '../../kernel/update';
import type { StepContext } from '../../kube/processLifecycle';
import type { Pod } from '../../kube/types';
import type { ClusterEvent, SchedulerState } from '../types';
import { type QueueClock, requeueOnEvent } from './schedulingQueue';

export type SchedulerContext = StepContext<SchedulerState>;

export const updateSchedulerFields = defineUpdate<SchedulerState>((state) => ({
  status: state.status,
  epoch: state.epoch,
  seed: state.seed,
  starts: state.starts,
  inbox: state.inbox,
  name: state.name,
  release: state.release,
  configuration: state.configuration,
  file: state.file,
  ending: state.ending,
  connection: state.connection,
  election: state.election,
  recorder: state.recorder,
  recentEventSeries: state.recentEventSeries,
  cache: state.cache,
  queue: state.queue,
  cycle: state.cycle,
  bindings: state.bindings,
  nextStart: state.nextStart,
  randomCounter: state.randomCounter,
  schedulingSince: state.schedulingSince,
  flushAt: state.flushAt,
}));

export function updateSchedulerState(ctx: SchedulerContext, change: Partial<SchedulerState>): void {
  ctx.state = updateSchedulerFields(ctx.state, change);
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
    updateSchedulerState(ctx, { cycle: { ...cycle, events: [...cycle.events, ...events] } });
  for (const event of events)
    updateSchedulerState(ctx, {
      queue: requeueOnEvent(ctx.state.queue, event, getQueueClock(ctx)),
    });
}
