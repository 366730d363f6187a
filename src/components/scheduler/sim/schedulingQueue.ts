import { SortedMap } from '../../../kernel/sortedMap';
import type { EventId, Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { isEnabled, isSince } from '../../../kube/release';
import type { Pod } from '../../../kube/types';
import type { Attempt, ClusterEvent, QueuedPod, QueuePart, SchedulingQueue } from '../types';
import { gateOf } from './algorithm';
import { ALL_EVENTS } from './framework';
import { type Configured, type Enabled, profileFor } from './profile';

/**
 * Pods without a node: who is next, who waits for its time, and who for something to happen (scheduler
 * backend/queue). Functions of plain data; whoever has the queue sets the timers.
 */

/** What every rule of the queue needs to know. `epoch`: the run's beginning; whole seconds are those of the calendar. */
export interface QueueClock extends Configured {
  readonly now: Micros;
  readonly epoch: Micros;
  /** What happens now. */
  readonly event: EventId;
}

const SECOND = 1_000_000;
/** Pods that have waited for so long in vain are tried again; it is looked every 30 s (scheduling_queue.go). */
const LONGEST_WAIT = 300 * SECOND;
const FLUSH_PERIOD = 30 * SECOND;

export const NO_PODS: SchedulingQueue = {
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

/** A pod that has no node yet. */
export function addPod(queue: SchedulingQueue, pod: Pod, clock: QueueClock): SchedulingQueue {
  const queued: QueuedPod = {
    pod,
    part: 'activeQ',
    rank: '',
    since: clock.now,
    entry: queue.entries,
    attempts: 0,
    refusals: 0,
    errors: 0,
    refusedBy: [],
    gate: null,
    backoffEnd: 0,
    last: null,
    because: clock.event,
  };
  return activate(nominate(queue, pod, pod.status?.nominatedNodeName ?? ''), queued, clock);
}

/** The waiting pod itself has changed, and with it perhaps its chances. */
export function updatePod(
  queue: SchedulingQueue,
  pod: Pod,
  events: readonly ClusterEvent[],
  clock: QueueClock,
): SchedulingQueue {
  const known = queue.pods.get(keyOf(pod));
  if (known === undefined) return addPod(queue, pod, clock);
  // Its own nomination may not be written yet: only a change of the field overrules what is remembered.
  const { nominatedNodeName: written = '' } = pod.status ?? {};
  const remembered = queue.nominated.find((one) => keyOf(one.pod) === keyOf(pod))?.node ?? '';
  const node = written === (known.pod.status?.nominatedNodeName ?? '') ? remembered : written;
  const changed = put(removed(nominate(queue, pod, node), known), { ...known, pod }, clock);
  if (known.part !== 'unschedulablePods') return changed;
  return events.reduce((next, event) => wakeOne(next, keyOf(pod), event, clock), changed);
}

export function removePod(queue: SchedulingQueue, pod: Pod): SchedulingQueue {
  const known = queue.pods.get(keyOf(pod));
  const rest = nominate(queue, pod, '');
  return known === undefined ? rest : removed(rest, known);
}

/** Remembers which node others leave for a pod; '' = none. */
export function nominate(queue: SchedulingQueue, pod: Pod, node: string): SchedulingQueue {
  const others = queue.nominated.filter((one) => keyOf(one.pod) !== keyOf(pod));
  if (node === '' && others.length === queue.nominated.length) return queue;
  return { ...queue, nominated: node === '' ? others : [...others, { pod, node }] };
}

/** Takes the pod whose turn it is; null = nobody can be tried now. */
export function popPod(
  queue: SchedulingQueue,
  { release }: Pick<QueueClock, 'release'>,
): readonly [SchedulingQueue, QueuedPod] | null {
  // Who would be idle does not wait for the end of a back-off (KEP 5142).
  const parts: readonly QueuePart[] = isEnabled(release, 'SchedulerPopFromBackoffQ')
    ? ['activeQ', 'backoffQ']
    : ['activeQ'];
  for (const part of parts)
    for (const key of queue.order[part].values()) {
      const queued = queue.pods.get(key) as QueuedPod; // the order names nobody else
      return [removed(queue, queued), { ...queued, attempts: queued.attempts + 1 }];
    }
  return null;
}

/** How an attempt has ended without a node: `refusedBy` empty = something has gone wrong. */
export interface Ending {
  readonly refusedBy: readonly string[];
  /** What has happened since it began. */
  readonly events: readonly ClusterEvent[];
  readonly last: Attempt | null;
}

/** A pod comes back. It waits for something to happen, unless that has happened meanwhile. */
export function returnPod(
  queue: SchedulingQueue,
  before: QueuedPod,
  { refusedBy, events, last }: Ending,
  clock: QueueClock,
): SchedulingQueue {
  const isError = refusedBy.length === 0;
  const counted = {
    ...before,
    refusals: before.refusals + (isError ? 0 : 1),
    errors: isError ? before.errors + 1 : 0,
  };
  const queued: QueuedPod = {
    ...counted,
    refusedBy,
    last,
    since: clock.now,
    entry: queue.entries,
    backoffEnd: backoffEnd(counted, clock),
  };
  const profile = profileFor(clock, queued.pod);
  const isWorthIt = isError || events.some((event) => helps(profile, queued, event));
  return isWorthIt
    ? tryAgain(queue, queued, clock)
    : put(queue, { ...queued, part: 'unschedulablePods' }, clock);
}

/** Wakes those whom an event may help. */
export function wakePods(
  queue: SchedulingQueue,
  event: ClusterEvent,
  clock: QueueClock,
): SchedulingQueue {
  let next = queue;
  for (const key of queue.order.unschedulablePods.values()) next = wakeOne(next, key, event, clock);
  return next;
}

/** Moves those on whose time has come. */
export function flushQueue(
  queue: SchedulingQueue,
  since: Micros,
  clock: QueueClock,
): SchedulingQueue {
  let next = queue;
  for (const part of ['backoffQ', 'errorBackoffQ'] as const)
    for (const key of queue.order[part].values()) {
      const queued = queue.pods.get(key) as QueuedPod; // the order names nobody else
      if (queued.backoffEnd > clock.now) break;
      next = activate(removed(next, queued), queued, clock);
    }
  for (const key of queue.order.unschedulablePods.values()) {
    const queued = queue.pods.get(key) as QueuedPod;
    if (flushedAt(queued, since) > clock.now) break;
    next = tryAgain(removed(next, queued), queued, clock);
  }
  return next;
}

/** When somebody's time comes next; null = nobody waits for a time. `since`: when the scheduler began to work. */
export function nextFlush(
  { order, pods }: SchedulingQueue,
  since: Micros,
  clock: QueueClock,
): Micros | null {
  const due: Micros[] = [];
  for (const part of ['backoffQ', 'errorBackoffQ', 'unschedulablePods'] as const)
    for (const key of order[part].values()) {
      const queued = pods.get(key) as QueuedPod; // the order names nobody else
      due.push(part === 'unschedulablePods' ? flushedAt(queued, since) : queued.backoffEnd);
      break;
    }
  const next = Math.min(...due);
  return Number.isFinite(next) ? Math.max(clock.now, next) : null;
}

/** The first look at the unschedulable pods that finds it waiting for too long. */
export function flushedAt({ since: waiting, gate }: QueuedPod, since: Micros): Micros {
  if (gate !== null) return Number.POSITIVE_INFINITY;
  const periods = Math.floor((waiting + LONGEST_WAIT - since) / FLUSH_PERIOD) + 1;
  return since + Math.max(0, periods) * FLUSH_PERIOD;
}

function wakeOne(
  queue: SchedulingQueue,
  key: string,
  event: ClusterEvent,
  clock: QueueClock,
): SchedulingQueue {
  const queued = queue.pods.get(key);
  if (queued?.part !== 'unschedulablePods') return queue;
  if (!helps(profileFor(clock, queued.pod), queued, event)) return queue;
  return tryAgain(removed(queue, queued), queued, clock);
}

/** Only those plugins are asked that have refused the pod (isPodWorthRequeuing). */
function helps(
  profile: readonly Enabled[],
  { pod, refusedBy, gate }: QueuedPod,
  event: ClusterEvent,
): boolean {
  const asked = gate === null ? refusedBy : [gate.plugin];
  return profile.some(
    ({ plugin: { name, wokenBy = ALL_EVENTS } }) =>
      asked.includes(name) &&
      wokenBy.some(
        ({ resource, actions, hint }) =>
          resource === event.resource &&
          actions.includes(event.action) &&
          (hint?.(pod, event) ?? true),
      ),
  );
}

function tryAgain(queue: SchedulingQueue, queued: QueuedPod, clock: QueueClock): SchedulingQueue {
  if (queued.backoffEnd <= clock.now) return activate(queue, queued, clock);
  const part = queued.refusedBy.length === 0 ? 'errorBackoffQ' : 'backoffQ';
  return put(queue, { ...queued, part, because: clock.event }, clock);
}

function activate(queue: SchedulingQueue, queued: QueuedPod, clock: QueueClock): SchedulingQueue {
  const gate = gateOf(profileFor(clock, queued.pod), queued.pod);
  const part = gate === null ? 'activeQ' : 'unschedulablePods';
  return put(queue, { ...queued, gate, part, because: clock.event }, clock);
}

/** How long a pod is not tried again; by default 1 s, 2 s, 4 s, 8 s, then 10 s. */
function backoffOf(
  { attempts, refusals, errors }: QueuedPod,
  { release, configuration }: Configured,
): Micros {
  const count = !isSince(release, 34) ? attempts : errors > 0 ? errors : refusals;
  return (
    SECOND *
    Math.min(
      configuration.podMaxBackoffSeconds,
      configuration.podInitialBackoffSeconds * 2 ** (count - 1),
    )
  );
}

/**
 * Whole seconds are flushed together, so that within one the more important pods come first: what ends within a
 * second is over with the next one.
 */
function backoffEnd(queued: QueuedPod, clock: QueueClock): Micros {
  const { now, epoch } = clock;
  const end = now + backoffOf(queued, clock);
  return Math.floor((epoch + end) / SECOND) * SECOND - epoch + SECOND;
}

function put(queue: SchedulingQueue, queued: QueuedPod, clock: QueueClock): SchedulingQueue {
  const key = keyOf(queued.pod);
  const { part } = queued;
  const rank = rankOf(queued, profileFor(clock, queued.pod));
  return {
    ...queue,
    pods: queue.pods.with(key, { ...queued, rank }),
    order: { ...queue.order, [part]: queue.order[part].with(rank, key) },
    entries: Math.max(queue.entries, queued.entry + 1),
  };
}

function removed(queue: SchedulingQueue, { pod, part, rank }: QueuedPod): SchedulingQueue {
  return {
    ...queue,
    pods: queue.pods.without(keyOf(pod)),
    order: { ...queue.order, [part]: queue.order[part].without(rank) },
  };
}

/** Texts that sort as the pods do. */
function rankOf(
  { part, pod, since, entry, gate, backoffEnd }: QueuedPod,
  profile: readonly Enabled[],
): string {
  const come = `${digits(since)} ${digits(entry)}`;
  const sorted =
    profile.find(({ plugin }) => plugin.queueSort)?.plugin.queueSort?.({ pod, since }) ?? [];
  const order = [...sorted, entry].map(digits).join(' ');
  switch (part) {
    case 'activeQ':
      return order;
    case 'backoffQ':
      return `${digits(backoffEnd)} ${order}`;
    case 'errorBackoffQ':
      return `${digits(backoffEnd)} ${come}`;
    case 'unschedulablePods':
      // Time does not open a gate: they stand behind those that it helps.
      return gate === null ? come : `gated ${come}`;
  }
}

function digits(number: number): string {
  return String(number).padStart(16, '0');
}
