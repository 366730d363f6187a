/** Copies of the scheduler's state objects that change most often. */

import { defineUpdate } from '../../../base/kernel/update';
import type {
  Binding,
  NodeCache,
  QueuedPod,
  SchedulerState,
  SchedulingCycle,
  SchedulingQueue,
} from '../types';

export const copyScheduler = defineUpdate<SchedulerState>((state) => ({
  status: state.status,
  epoch: state.epoch,
  seed: state.seed,
  starts: state.starts,
  inbox: state.inbox,
  name: state.name,
  release: state.release,
  hosting: state.hosting,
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
  startedAt: state.startedAt,
  attemptDurations: state.attemptDurations,
}));

export const copyCache = defineUpdate<NodeCache>((cache) => ({
  nodes: cache.nodes,
  assumed: cache.assumed,
  zones: cache.zones,
  placed: cache.placed,
  withAffinity: cache.withAffinity,
}));

export const copyQueue = defineUpdate<SchedulingQueue>((queue) => ({
  pods: queue.pods,
  order: queue.order,
  entries: queue.entries,
  nominated: queue.nominated,
}));

export const copyQueuedPod = defineUpdate<QueuedPod>((queued) => ({
  pod: queued.pod,
  subQueue: queued.subQueue,
  queueSortKey: queued.queueSortKey,
  since: queued.since,
  entry: queued.entry,
  attempts: queued.attempts,
  unschedulableCount: queued.unschedulableCount,
  errors: queued.errors,
  refusedBy: queued.refusedBy,
  gate: queued.gate,
  backoffEnd: queued.backoffEnd,
  last: queued.last,
  because: queued.because,
}));

export const copyCycle = defineUpdate<SchedulingCycle>((cycle) => ({
  queued: cycle.queued,
  chart: cycle.chart,
  startedAt: cycle.startedAt,
  snapshot: cycle.snapshot,
  found: cycle.found,
  events: cycle.events,
}));

export const copyBinding = defineUpdate<Binding>((binding) => ({
  queued: binding.queued,
  node: binding.node,
  phase: binding.phase,
  since: binding.since,
  reserved: binding.reserved,
  written: binding.written,
  waited: binding.waited,
}));
