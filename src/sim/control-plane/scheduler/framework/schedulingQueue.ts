/**
 * The scheduling queue: active pods, pods in backoff, and unschedulable pods that wait for an event
 * (scheduler backend/queue). These are functions on plain data; the caller sets the timers.
 */

import { SortedMap } from '../../../base/kernel/sortedMap';
import { SECOND } from '../../../base/kernel/time';
import type { EventId, Micros } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { hasChange } from '../../../kube/api/release';
import type { Pod } from '../../../kube/api/types';
import type {
  ClusterEvent,
  QueuedPod,
  QueuePart,
  SchedulingAttempt,
  SchedulingQueue,
} from '../types';
import { runPreEnqueuePlugins } from './algorithm';
import { type ConfiguredScheduler, type EnabledPlugin, getProfileForPod } from './profile';
import { type QueueEvent, type QueueFacts, queueChart } from './queueChart';
import { copyQueue, copyQueuedPod } from './updates';

/**
 * Context for every queue operation. `epoch` is the run's start, used to align whole seconds with
 * the calendar.
 */
export interface QueueClock extends ConfiguredScheduler {
  readonly now: Micros;
  readonly epoch: Micros;
  /** The current event. */
  readonly event: EventId;
}

/**
 * Pods that have been unschedulable this long are retried. The check runs every 30 s
 * (scheduling_queue.go).
 */
const MAX_UNSCHEDULABLE_MICROS = 300 * SECOND;
const FLUSH_PERIOD_MICROS = 30 * SECOND;

export const EMPTY_QUEUE: SchedulingQueue = {
  pods: SortedMap.of(),
  order: {
    activeQ: SortedMap.of(),
    backoffQ: SortedMap.of(),
    errorBackoffQ: SortedMap.of(),
    unschedulablePods: SortedMap.of(),
  },
  entries: 0,
  nominated: [],
};

/** Adds an unscheduled pod. */
export function addPod(queue: SchedulingQueue, pod: Pod, clock: QueueClock): SchedulingQueue {
  const queued: QueuedPod = {
    pod,
    subQueue: 'activeQ',
    queueSortKey: '',
    since: clock.now,
    entry: queue.entries,
    attempts: 0,
    unschedulableCount: 0,
    errors: 0,
    refusedBy: [],
    gate: null,
    backoffEnd: 0,
    last: null,
    because: clock.event,
  };
  const withNomination = setNominatedNode(queue, pod, pod.status?.nominatedNodeName ?? '');
  return enterState(withNomination, 'PreEnqueue', queued, clock);
}

/** Updates a queued pod, which may make it schedulable. */
export function updatePod(
  queue: SchedulingQueue,
  pod: Pod,
  events: readonly ClusterEvent[],
  clock: QueueClock,
): SchedulingQueue {
  const existing = queue.pods.get(getObjectKey(pod));
  if (existing === undefined) return addPod(queue, pod, clock);
  // The scheduler's own nomination may not be written yet, so only a change of the field overrides
  // the remembered one.
  const { nominatedNodeName: reportedNode = '' } = pod.status ?? {};
  const remembered =
    queue.nominated.find((nomination) => getObjectKey(nomination.pod) === getObjectKey(pod))
      ?.node ?? '';
  const node =
    reportedNode === (existing.pod.status?.nominatedNodeName ?? '') ? remembered : reportedNode;
  const changed = insertPod(
    withoutQueuedPod(setNominatedNode(queue, pod, node), existing),
    copyQueuedPod(existing, { pod }),
    clock,
  );
  if (existing.subQueue !== 'unschedulablePods') return changed;
  return events.reduce(
    (next, event) => requeueIfHelped(next, getObjectKey(pod), event, clock),
    changed,
  );
}

export function removePod(queue: SchedulingQueue, pod: Pod): SchedulingQueue {
  const existing = queue.pods.get(getObjectKey(pod));
  const rest = setNominatedNode(queue, pod, '');
  return existing === undefined ? rest : withoutQueuedPod(rest, existing);
}

/** Sets a pod's nominated node, or clears it with ''. */
export function setNominatedNode(queue: SchedulingQueue, pod: Pod, node: string): SchedulingQueue {
  const others = queue.nominated.filter(
    (nomination) => getObjectKey(nomination.pod) !== getObjectKey(pod),
  );
  if (node === '' && others.length === queue.nominated.length) return queue;
  return { ...queue, nominated: node === '' ? others : [...others, { pod, node }] };
}

/** Pops the next pod, or returns null if none can be attempted now. */
export function popPod(
  queue: SchedulingQueue,
  clock: QueueFacts['clock'],
): readonly [SchedulingQueue, QueuedPod] | null {
  for (const part of ['activeQ', 'backoffQ'] as const)
    for (const key of queue.order[part].values()) {
      const queued = queue.pods.get(key) as QueuedPod; // the order contains only queued pods
      if (queueChart.select(part, 'POP', { queued, clock }) === null) break;
      return [
        withoutQueuedPod(queue, queued),
        copyQueuedPod(queued, { attempts: queued.attempts + 1 }),
      ];
    }
  return null;
}

/** Outcome of an attempt that found no node. `refusedBy` is empty after an error. */
export interface AttemptOutcome {
  readonly refusedBy: readonly string[];
  /** Cluster events since the attempt began. */
  readonly events: readonly ClusterEvent[];
  readonly last: SchedulingAttempt | null;
}

/**
 * Returns a pod to the queue. It waits for an event, unless a helpful one occurred during its
 * attempt.
 */
export function requeuePod(
  queue: SchedulingQueue,
  before: QueuedPod,
  { refusedBy, events, last }: AttemptOutcome,
  clock: QueueClock,
): SchedulingQueue {
  const isError = refusedBy.length === 0;
  const withCounts = {
    ...before,
    unschedulableCount: before.unschedulableCount + (isError ? 0 : 1),
    errors: isError ? before.errors + 1 : 0,
  };
  const queued: QueuedPod = {
    ...withCounts,
    refusedBy,
    last,
    since: clock.now,
    entry: queue.entries,
    backoffEnd: getBackoffEnd(withCounts, clock),
  };
  return enterState(
    queue,
    getNextState('inFlight', 'FAILED', { queued, clock, events }),
    queued,
    clock,
  );
}

/** Requeues the unschedulable pods that an event may help. */
export function requeueOnEvent(
  queue: SchedulingQueue,
  event: ClusterEvent,
  clock: QueueClock,
): SchedulingQueue {
  let next = queue;
  for (const key of queue.order.unschedulablePods.values())
    next = requeueIfHelped(next, key, event, clock);
  return next;
}

/** Moves pods whose backoff or maximum unschedulable time has ended. */
export function flushQueue(
  queue: SchedulingQueue,
  since: Micros,
  clock: QueueClock,
): SchedulingQueue {
  let next = queue;
  for (const part of ['backoffQ', 'errorBackoffQ'] as const)
    for (const key of queue.order[part].values()) {
      const queued = queue.pods.get(key) as QueuedPod; // the order contains only queued pods
      const moved = movePod(next, 'FLUSH', { queued, clock }, clock);
      if (moved === next) break;
      next = moved;
    }
  for (const key of queue.order.unschedulablePods.values()) {
    const queued = queue.pods.get(key) as QueuedPod;
    const flushAt = getUnschedulableFlushTime(queued, since);
    const moved = movePod(next, 'FLUSH', { queued, clock, flushAt }, clock);
    if (moved === next) break;
    next = moved;
  }
  return next;
}

/**
 * Returns the next time at which a flush moves a pod, or null. `since` is when the scheduler began
 * scheduling.
 */
export function getNextFlushTime(
  { order, pods }: SchedulingQueue,
  since: Micros,
  clock: QueueClock,
): Micros | null {
  if (pods.size === order.activeQ.size) return null;
  const due: Micros[] = [];
  for (const part of ['backoffQ', 'errorBackoffQ', 'unschedulablePods'] as const)
    for (const key of order[part].values()) {
      const queued = pods.get(key) as QueuedPod; // the order contains only queued pods
      due.push(
        part === 'unschedulablePods' ? getUnschedulableFlushTime(queued, since) : queued.backoffEnd,
      );
      break;
    }
  const next = Math.min(...due);
  return Number.isFinite(next) ? Math.max(clock.now, next) : null;
}

/** Returns the first periodic check at which the pod has been unschedulable for too long. */
export function getUnschedulableFlushTime(
  { since: queuedAt, gate }: QueuedPod,
  since: Micros,
): Micros {
  if (gate !== null) return Number.POSITIVE_INFINITY;
  const periods =
    Math.floor((queuedAt + MAX_UNSCHEDULABLE_MICROS - since) / FLUSH_PERIOD_MICROS) + 1;
  return since + Math.max(0, periods) * FLUSH_PERIOD_MICROS;
}

function requeueIfHelped(
  queue: SchedulingQueue,
  key: string,
  event: ClusterEvent,
  clock: QueueClock,
): SchedulingQueue {
  const queued = queue.pods.get(key);
  if (queued?.subQueue !== 'unschedulablePods') return queue;
  return movePod(queue, 'CLUSTER_EVENT', { queued, clock, events: [event] }, clock);
}

/** Sends an event to a queued pod's statechart. Returns the same queue if the pod stays. */
function movePod(
  queue: SchedulingQueue,
  event: QueueEvent,
  facts: QueueFacts,
  clock: QueueClock,
): SchedulingQueue {
  const { queued } = facts;
  const taken = queueChart.select(queued.subQueue, event, facts);
  if (taken === null) return queue;
  return enterState(withoutQueuedPod(queue, queued), taken.target, queued, clock);
}

function getNextState(state: string, event: QueueEvent, facts: QueueFacts): string {
  return queueChart.select(state, event, facts)?.target ?? state;
}

/** Passes through the states that take no time, and inserts the pod where the statechart stops. */
function enterState(
  queue: SchedulingQueue,
  state: string,
  before: QueuedPod,
  clock: QueueClock,
): SchedulingQueue {
  if (state !== 'PreEnqueue' && state !== 'checkBackoff')
    return insertPod(queue, copyQueuedPod(before, { subQueue: state as QueuePart }), clock); // the others are sub-queues
  const gate =
    state === 'PreEnqueue'
      ? runPreEnqueuePlugins(getProfileForPod(clock, before.pod), before.pod)
      : before.gate;
  const queued = copyQueuedPod(before, { gate, because: clock.event });
  return enterState(queue, getNextState(state, 'DONE', { queued, clock }), queued, clock);
}

/** By default 1 s, 2 s, 4 s, 8 s, then 10 s. */
function getBackoffDuration(
  { attempts, unschedulableCount, errors }: QueuedPod,
  { release, configuration }: ConfiguredScheduler,
): Micros {
  const count = !hasChange(release, 'separateErrorBackoff')
    ? attempts
    : errors > 0
      ? errors
      : unschedulableCount;
  return (
    SECOND *
    Math.min(
      configuration.podMaxBackoffSeconds,
      configuration.podInitialBackoffSeconds * 2 ** (count - 1),
    )
  );
}

/**
 * Rounds the backoff's end up to the next whole second. Each second is flushed at once, so
 * higher-priority pods go first within it.
 */
function getBackoffEnd(queued: QueuedPod, clock: QueueClock): Micros {
  const { now, epoch } = clock;
  const end = now + getBackoffDuration(queued, clock);
  return Math.floor((epoch + end) / SECOND) * SECOND - epoch + SECOND;
}

function insertPod(queue: SchedulingQueue, queued: QueuedPod, clock: QueueClock): SchedulingQueue {
  const key = getObjectKey(queued.pod);
  const { subQueue } = queued;
  const rank = getSortKey(queued, getProfileForPod(clock, queued.pod));
  return copyQueue(queue, {
    pods: queue.pods.with(key, copyQueuedPod(queued, { queueSortKey: rank })),
    order: { ...queue.order, [subQueue]: queue.order[subQueue].with(rank, key) },
    entries: Math.max(queue.entries, queued.entry + 1),
  });
}

function withoutQueuedPod(
  queue: SchedulingQueue,
  { pod, subQueue, queueSortKey }: QueuedPod,
): SchedulingQueue {
  return copyQueue(queue, {
    pods: queue.pods.without(getObjectKey(pod)),
    order: { ...queue.order, [subQueue]: queue.order[subQueue].without(queueSortKey) },
  });
}

/** Returns a string that sorts in the pod's queue order. */
function getSortKey(
  { subQueue, pod, since, entry, gate, backoffEnd }: QueuedPod,
  profile: readonly EnabledPlugin[],
): string {
  const arrivalKey = `${padNumber(since)} ${padNumber(entry)}`;
  const sortValues =
    profile.find(({ plugin }) => plugin.queueSort)?.plugin.queueSort?.({ pod, since }) ?? [];
  const order = [...sortValues, entry].map(padNumber).join(' ');
  switch (subQueue) {
    case 'activeQ':
      return order;
    case 'backoffQ':
      return `${padNumber(backoffEnd)} ${order}`;
    case 'errorBackoffQ':
      return `${padNumber(backoffEnd)} ${arrivalKey}`;
    case 'unschedulablePods':
      // Time does not remove a gate, so gated pods sort after those that time can help.
      return gate === null ? arrivalKey : `gated ${arrivalKey}`;
  }
}

function padNumber(number: number): string {
  return String(number).padStart(16, '0');
}
