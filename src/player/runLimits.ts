/**
 * Limits on the size of a run, and a report of what exceeded them. A scenario of a few lines can
 * ask for billions of events, and its author needs to know which line is responsible.
 */

import type { Scenario } from '../scenario/format/types';
import type { SimEvent } from '../sim/base/kernel/types';
import { RUN_LIMITS } from '../sim/cluster/assembly/cluster';
import { parseRequestInfo } from '../sim/control-plane/apiserver/server/requestInfo';
import type { ApiRequest } from '../sim/kube/api/api';
import type { ClusterWorld } from '../sim/kube/contract/contract';
import type { RequestBody } from '../sim/kube/etcd-api/messages';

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
  /**
   * The run is never shown, so it builds no timeline, and may discard events in its first hour.
   */
  readonly isHeadless: boolean;
  /** Nothing but the end of this headless run is read, so it keeps no world of its middle. */
  readonly readsOnlyEnd?: boolean;
  /** The run keeps close checkpoints among this many first events, so that reading them is faster. */
  readonly closeCheckpointEvents?: number;
}

export const DEFAULT_RUN_LIMITS: RunLimits = {
  ...RUN_LIMITS,
  bytesPerRun: 500_000_000,
  longRunBytes: 250_000_000,
  retainedBytes: 50_000_000,
  denseRunEvents: 50_000,
  timersPerEntity: 6_000,
  isHeadless: false,
};

/** Limits for callers with enough time and memory: only the event count is bounded. */
export function createLimitsUpTo(events: number): RunLimits {
  return {
    ...DEFAULT_RUN_LIMITS,
    eventsPerInstant: Math.max(events, DEFAULT_RUN_LIMITS.eventsPerInstant),
    eventsPerRun: events,
    bytesPerRun: Number.POSITIVE_INFINITY,
    denseRunEvents: events,
    timersPerEntity: Math.max(events, DEFAULT_RUN_LIMITS.timersPerEntity),
  };
}

/** Limits for the command line, which watches its real memory. `events` is the value of `--events`. */
export function createHeadlessLimits(events: number | null): RunLimits {
  const limits = events === null ? DEFAULT_RUN_LIMITS : createLimitsUpTo(events);
  return { ...limits, bytesPerRun: Number.POSITIVE_INFINITY, isHeadless: true };
}

/** The limit that ended a run, with its value. */
export interface ExceededLimit {
  readonly name:
    | 'eventsPerRun'
    | 'eventsPerInstant'
    | 'bytesPerRun'
    | 'denseRun'
    | 'timersPerEntity';
  /** For `denseRun`, the limit of events that the run would pass. */
  readonly value: number;
}

/** A run is dense if it has this many events within a tenth of a virtual second. */
const DENSE_RUN = { events: 40_000, within: 100_000 };

/**
 * Estimates the memory of an event and its associated data. Fitted to runs of etcd, of clusters
 * with 10 to 100 nodes, and of consistency clusters, to within 25%. Objects written to etcd cost
 * more because many components keep copies.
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
  readonly limit: ExceededLimit;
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
  getPageStartTime(id: number): number;
}

const HOUR_MICROS = 3_600_000_000;
/** A long run retains less than this fraction: etcd's log and what queries have indexed. */
const RETAINED_FRACTION = 1 / 4;
/**
 * A headless run whose past may be read is kept whole up to this multiple of `retainedBytes`,
 * because a transcript, a fingerprint and `orrery why` would each simulate all of it again.
 */
const READ_BACK_FACTOR = 5;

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
  const wholeBytes = limits.retainedBytes * (limits.readsOnlyEnd ? 1 : READ_BACK_FACTOR);
  if (limits.isHeadless && bytes >= wholeBytes) return true;
  return at >= HOUR_MICROS && bytes * Math.max(1, until / at) >= limits.longRunBytes;
}

/** What a run keeps once it discards events. */
export interface Retention {
  /** Memory for the most recently used pages. */
  readonly bytes: number;
  /** Pages that are never evicted: this many on each side of the cursor, and at the end. */
  readonly pinnedPages: number;
  /** Number of pages that keep their starting world when evicted. */
  readonly anchors: number;
  /** Whether those pages are the first and the latest ones, instead of being spread over the run. */
  readonly anchorsAtEnd?: boolean;
  /** Whether new pages get checkpoints besides their starting world. */
  readonly hasCheckpoints: boolean;
}

/**
 * A far seek replays from the nearest anchor, so more anchors make it faster. An anchor's memory grows
 * with the number of entities, so a large cluster gets fewer.
 */
const ANCHORS = { min: 32, max: 192, entities: 6_400 };

/** A headless run without a lesson reads back only its last events, and a moment for each expectation. */
export function getRetention(
  { entities }: ClusterWorld,
  { lesson, expect }: Scenario,
  limits: RunLimits,
): Retention {
  const { retainedBytes, isHeadless } = limits;
  // The anchors cover the events that the report of an exceeded limit samples.
  if (limits.readsOnlyEnd)
    return { bytes: 0, pinnedPages: 2, anchors: 12, anchorsAtEnd: true, hasCheckpoints: false };
  if (isHeadless && lesson.length === 0) {
    const anchors = Math.min(16, 4 + expect.length);
    return { bytes: retainedBytes / 5, pinnedPages: 2, anchors, hasCheckpoints: false };
  }
  const affordable = Math.floor(ANCHORS.entities / entities.size);
  const anchors = Math.min(ANCHORS.max, Math.max(ANCHORS.min, affordable));
  return { bytes: retainedBytes, pinnedPages: 10, anchors, hasCheckpoints: true };
}

/**
 * Returns the limit that a run has exceeded, or null. Called after every event, so the costly checks
 * run only periodically.
 */
export function findExceededLimit(
  world: ClusterWorld,
  size: RunSize,
  until: number,
  limits: RunLimits,
): ExceededLimit | null {
  const { eventCount, at, eventsAtInstant } = world;
  if (eventCount >= limits.eventsPerRun)
    return { name: 'eventsPerRun', value: limits.eventsPerRun };
  if (eventsAtInstant >= limits.eventsPerInstant)
    return { name: 'eventsPerInstant', value: limits.eventsPerInstant };
  if (exceedsMemoryLimit(world, size, limits))
    return { name: 'bytesPerRun', value: limits.bytesPerRun };
  if (eventCount % 100 !== 0) return null;
  if (countTimers(world, size.event(eventCount - 1)?.to ?? '') > limits.timersPerEntity)
    return { name: 'timersPerEntity', value: limits.timersPerEntity };
  if (eventCount % 10_000 !== 0 || eventCount < limits.denseRunEvents) return null;
  const elapsed = at - size.getPageStartTime(eventCount - DENSE_RUN.events);
  const expected = eventCount + ((until - at) / Math.max(1, elapsed)) * DENSE_RUN.events;
  return elapsed < DENSE_RUN.within && expected > limits.eventsPerRun
    ? { name: 'denseRun', value: limits.eventsPerRun }
    : null;
}

export function exceedsMemoryLimit(
  { at }: ClusterWorld,
  { bytes }: Pick<RunSize, 'bytes'>,
  limits: RunLimits,
): boolean {
  return bytes * (at < HOUR_MICROS ? 1 : RETAINED_FRACTION) >= limits.bytesPerRun;
}

function countTimers(world: ClusterWorld, entity: string): number {
  return world.entities.get(entity)?.timers.size ?? 0;
}

/** Formats the report in one line for the CLI and for reports. The page has its own texts. */
export function formatLimitReport({
  limit,
  events,
  within,
  most,
  asked,
  setting,
}: LimitReport): string {
  const requestNote =
    asked === null ? '' : `; the most frequent request is ${asked.request} by a ${asked.by}`;
  const summary = `${events} events in ${within / 1_000_000} s, most of them ${most.type} at ${most.entity}${requestNote}`;
  const cause = setting === null ? summary : `${setting.path} is ${setting.every} µs: ${summary}`;
  return `${describeLimit(limit)}; ${cause}`;
}

/** The page's English notice uses this sentence too. */
export function describeLimit({ name, value }: ExceededLimit): string {
  const count = value.toLocaleString('en-US');
  switch (name) {
    case 'eventsPerRun':
      return `it reached the limit of ${count} events in a run`;
    case 'eventsPerInstant':
      return `it reached the limit of ${count} events at one instant`;
    case 'bytesPerRun':
      return `it reached the limit of ${value / 1_000_000} MB of memory for a run`;
    case 'denseRun':
      return `at this rate it would pass the limit of ${count} events in a run`;
    case 'timersPerEntity':
      return `it passed the limit of ${count} timers of one process`;
  }
}

/** How many of the latest events are sampled to find the most frequent ones. */
const SAMPLE_EVENTS = 10_000;

export function createLimitReport(
  limit: ExceededLimit,
  events: RunSize,
  scenario: Scenario,
): LimitReport {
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
    limit,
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
