/**
 * Limits on the size of a run, and a report of what exceeded them. A scenario of a few lines can
 * ask for billions of events, and its author needs to know which line is responsible.
 */

import type { Scenario } from '../scenario/types';
import { parseRequestInfo } from '../sim/apiserver/server/requestInfo';
import type { ClusterWorld } from '../sim/contract';
import type { RequestBody } from '../sim/etcd/types';
import type { SimEvent } from '../sim/kernel/types';
import type { ApiRequest } from '../sim/kube/api';

export interface RunLimits {
  readonly eventsPerInstant: number;
  readonly eventsPerRun: number;
  /**
   * Memory limit, as measured by `estimateEventBytes`. The estimate is deterministic, so a run ends
   * at the same event on every machine.
   */
  readonly bytesPerRun: number;
  /**
   * A run of more than an hour that would need more memory than this is "long": it discards events
   * far from the cursor.
   */
  readonly longRunBytes: number;
  /** The memory that a long run keeps. */
  readonly retainedBytes: number;
  /** Event limit for a run so dense that it would never reach its end. */
  readonly denseRunEvents: number;
  /** An entity with more timers than this is only falling further behind. */
  readonly timersPerEntity: number;
}

export const DEFAULT_RUN_LIMITS: RunLimits = {
  eventsPerInstant: 10_000,
  eventsPerRun: 2_000_000,
  bytesPerRun: 500_000_000,
  longRunBytes: 250_000_000,
  retainedBytes: 50_000_000,
  denseRunEvents: 50_000,
  timersPerEntity: 6_000,
};

/** Limits for callers with enough time and memory: only the event count is bounded. */
export function createLimitsUpTo(events: number): RunLimits {
  return {
    ...DEFAULT_RUN_LIMITS,
    eventsPerInstant: events,
    eventsPerRun: events,
    bytesPerRun: Number.POSITIVE_INFINITY,
    denseRunEvents: events,
    timersPerEntity: events,
  };
}

/** A run is dense if it has this many events within a tenth of a virtual second. */
const DENSE_RUN = { events: 40_000, within: 100_000 };

/**
 * Estimates the memory of an event and its associated data. Fitted to runs of etcd, of clusters
 * with 10 to 100 nodes, and of consistency labs, to within 25%. Objects written to etcd cost more
 * because many components keep copies.
 */
export function estimateEventBytes({ body, notes }: SimEvent): number {
  const operation = (body as Partial<RequestBody>).operation;
  const kv = operation?.op === 'kv' ? operation.kv : null;
  const put = kv?.op === 'txn' ? kv.success[0] : kv;
  const valueLength = put?.op === 'put' ? put.value.length : 0;
  return 350 + 800 * notes.length + 10 * valueLength;
}

/** What made a run too large. */
export interface LimitReport {
  readonly events: number;
  /** Virtual microseconds in which the events happened. */
  readonly within: number;
  /** The most frequent event type and its entity, such as `MsgHeartbeat` at `etcd/e1`. */
  readonly most: { readonly type: string; readonly entity: string };
  /**
   * The most frequent API request and its sender, such as `PATCH pods/status` by a `kubelet`; null
   * if there is none.
   */
  readonly asked: { readonly request: string; readonly by: string } | null;
  /** The setting with the shortest interval; null if the load is not periodic. */
  readonly setting: PeriodicSetting | null;
}

export interface PeriodicSetting {
  readonly kind: 'heartbeat' | 'election' | 'client' | 'laboratory';
  /** The setting's path in the scenario. */
  readonly path: string;
  /** Virtual microseconds. */
  readonly every: number;
}

/** A run's event count, and their memory if none were discarded. */
interface RunSize {
  readonly length: number;
  readonly bytes: number;
  event(id: number): SimEvent | undefined;
  isInMemory(id: number): boolean;
}

const HOUR_MICROS = 3_600_000_000;
/** A long run retains less than this fraction: etcd's log and what queries have indexed. */
const RETAINED_FRACTION = 1 / 4;

/**
 * Whether a run must discard events. A run that fits in memory is kept whole, because its queries
 * are faster.
 */
export function isLongRun(
  { at }: ClusterWorld,
  { bytes }: RunSize,
  until: number,
  limits: RunLimits,
) {
  return at >= HOUR_MICROS && bytes * Math.max(1, until / at) >= limits.longRunBytes;
}

/**
 * Whether a run has exceeded a limit. Called after every event, so the costly checks run only
 * periodically.
 */
export function exceedsLimits(
  world: ClusterWorld,
  size: RunSize,
  until: number,
  limits: RunLimits,
): boolean {
  const { step, at, crowd } = world;
  if (crowd >= limits.eventsPerInstant || step >= limits.eventsPerRun) return true;
  if (size.bytes * (at < HOUR_MICROS ? 1 : RETAINED_FRACTION) >= limits.bytesPerRun) return true;
  if (step % 100 !== 0) return false;
  if (countTimers(world, size.event(step - 1)?.to ?? '') > limits.timersPerEntity) return true;
  if (step % 10_000 !== 0 || step < limits.denseRunEvents) return false;
  // If that event was discarded, it is too long ago for the run to be dense.
  if (!size.isInMemory(step - DENSE_RUN.events)) return false;
  const elapsed = at - (size.event(step - DENSE_RUN.events)?.at ?? 0);
  const expected = step + ((until - at) / Math.max(1, elapsed)) * DENSE_RUN.events;
  return elapsed < DENSE_RUN.within && expected > limits.eventsPerRun;
}

function countTimers(world: ClusterWorld, entity: string): number {
  return world.entities.get(entity)?.timers.size ?? 0;
}

/** Formats the report in one line for the CLI and for reports. The page has its own texts. */
export function formatLimitReport({ events, within, most, asked, setting }: LimitReport): string {
  const requestNote =
    asked === null ? '' : `; what is asked for most is ${asked.request} by a ${asked.by}`;
  const summary = `${events} events in ${within / 1_000_000} s, most of them ${most.type} at ${most.entity}${requestNote}`;
  return setting === null ? summary : `${setting.path} is ${setting.every} µs: ${summary}`;
}

/** How many of the latest events are sampled to find the most frequent ones. */
const SAMPLE_EVENTS = 10_000;

export function createLimitReport(events: RunSize, scenario: Scenario): LimitReport {
  const ids = Array.from({ length: SAMPLE_EVENTS }, (_, i) => events.length - SAMPLE_EVENTS + i);
  const newest = ids.flatMap((id) => events.event(id) ?? []);
  const busiestSource = findMostCommon(
    newest.map(({ kind, to, body }) => ({
      type: kind === 'message' && to.startsWith('etcd/') ? `Msg${body.type}` : body.type,
      entity: to,
    })),
  ) ?? { type: '', entity: '' };
  const busiestRequest = findMostCommon(
    newest.flatMap(({ body }) =>
      body.type === 'ApiRequest' ? summarizeRequest(body as ApiRequest) : [],
    ),
  );
  return {
    events: events.length,
    within: newest.at(-1)?.at ?? 0,
    most: busiestSource,
    asked: busiestRequest,
    // API traffic is driven by the cluster's objects, not by a periodic setting.
    setting:
      busiestRequest === null || busiestSource.type.includes('Heartbeat')
        ? findFastestSetting(scenario)
        : null,
  };
}

function summarizeRequest(request: ApiRequest): NonNullable<LimitReport['asked']> {
  const { resource, subresource } = parseRequestInfo(request);
  const resourcePath = [resource, subresource].filter((part) => part !== '').join('/');
  const by = request.client.slice(0, request.client.indexOf('/'));
  return { request: `${request.method} ${resourcePath}`, by };
}

/** Returns null for an empty list. */
function findMostCommon<T extends object>(items: readonly T[]): T | null {
  const counts = new Map<string, number>();
  let best: { readonly item: T; readonly count: number } | null = null;
  for (const item of items) {
    const key = Object.values(item).join(' ');
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    if (count > (best?.count ?? 0)) best = { item, count };
  }
  return best?.item ?? null;
}

/** Returns the periodic setting with the shortest interval. */
function findFastestSetting({ cluster: { etcd, clients, lab } }: Scenario): PeriodicSetting | null {
  const settings: PeriodicSetting[] = [];
  if (lab === null) {
    const heartbeat = etcd.tick * etcd.heartbeatTicks;
    settings.push({ kind: 'heartbeat', path: 'cluster.etcd.heartbeat', every: heartbeat });
    const election = etcd.tick * etcd.electionTicks;
    settings.push({ kind: 'election', path: 'cluster.etcd.election', every: election });
  } else {
    const path = 'cluster.lab.workload.every';
    settings.push({ kind: 'laboratory', path, every: lab.workload.every });
  }
  for (const { name, loop, every } of clients)
    if (loop !== 'none')
      settings.push({ kind: 'client', path: `cluster.clients.${name}.every`, every });
  settings.sort((a, b) => a.every - b.every);
  return settings[0] ?? null;
}
