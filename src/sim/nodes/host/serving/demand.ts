/**
 * Computes a container's CPU usage, memory usage and response time from the requests that it
 * serves. Requests arrive individually ("singles") or as flows, which are steady rates of which
 * only samples are simulated. CPU time that is not available at once accumulates in a backlog.
 */

import { sumBy } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import type { Micros } from '../../../base/kernel/types';
import type { Demand } from '../../../kube/component-base/containerUsage';
import type { Flow } from '../../../kube/contract/podMessages';
import type { RuntimeContainer } from '../kubeletTypes';
import type { ContainerWork } from './types';

/** A flow expires this long after its last sample. Load generators send at least one per second. */
export const FLOW_LIFETIME_MICROS: Micros = 3 * SECOND;
/** The length of the sliding window over which individual requests are averaged into a rate. */
const WINDOW_MICROS: Micros = 10 * SECOND;
/** The longest queueing delay that flows can cause (an assumption). Excess requests are dropped. */
const MAX_QUEUE_MICROS: Micros = SECOND / 2;
/**
 * How long a container can run without being throttled. The kernel enforces a CPU limit per 100 ms
 * (--cpu-cfs-quota-period), and a burst that spans two periods can use the quota of both.
 */
const BURST_MICROS: Micros = 200_000;
const MILLI_CPU_PER_CORE = 1_000;
const NO_DEMAND: Demand = { milliCpu: 0, bytes: 0 };

function getFlowRate({ flows }: ContainerWork, now: Micros): number {
  return sumBy(Object.values(flows), ({ perSecond, until }) => (until > now ? perSecond : 0));
}

/** Starts a new window for counting single requests if the last one has ended. */
function moveWindow({ singles }: ContainerWork, now: Micros): ContainerWork['singles'] {
  const window = Math.floor(now / WINDOW_MICROS);
  if (window <= singles.window) return singles;
  return { window, count: 0, before: window === singles.window + 1 ? singles.count : 0 };
}

/**
 * Returns the individual requests per second over the sliding window. The previous window's count
 * is weighted by how much of it the sliding window still covers.
 */
function getSingleRate(work: ContainerWork, now: Micros): number {
  const { count, before } = moveWindow(work, now);
  const overlap = 1 - (now % WINDOW_MICROS) / WINDOW_MICROS;
  return ((count + before * overlap) * SECOND) / WINDOW_MICROS;
}

/** Returns the CPU and memory that a container needs in addition to its image's idle usage. */
export function getWorkDemand({ work, program }: RuntimeContainer, now: Micros): Demand {
  if (work === undefined) return NO_DEMAND;
  const { cpu = 0, bytes = 0 } = program.uses.perRequest ?? {};
  const perSecond = getFlowRate(work, now) + getSingleRate(work, now);
  const reported = work.reported ?? NO_DEMAND;
  return {
    // Microseconds of CPU per second, divided by 1,000, are millicores.
    milliCpu: Math.round(reported.milliCpu + (perSecond * cpu) / 1_000),
    bytes: Math.round(reported.bytes + perSecond * bytes),
  };
}

/** Returns the cores available for serving requests, after subtracting the idle usage. */
function getCores({ program }: RuntimeContainer, { availableMilliCpu }: ContainerWork): number {
  return Math.max(1, availableMilliCpu - program.uses.milliCpu) / MILLI_CPU_PER_CORE;
}

/**
 * Returns the CPU time used since the container started. The demand at `work.at` is assumed to have
 * stayed constant until `now`, or until the requests stopped.
 */
function getSpentCpu(container: RuntimeContainer, work: ContainerWork, now: Micros): Micros {
  const { at, availableMilliCpu, reported, flows } = work;
  const idleMilliCpu = Math.min(container.program.uses.milliCpu, availableMilliCpu);
  const busyMilliCpu = Math.min(
    getWorkDemand(container, at).milliCpu,
    availableMilliCpu - idleMilliCpu,
  );
  const flowEnds = Object.values(flows).map(({ until }) => until);
  const requestsEnd = flowEnds.length > 0 ? Math.max(...flowEnds) : at + WINDOW_MICROS;
  // Demand from requests ends at `requestsEnd`. Demand that a control plane process has reported
  // does not expire.
  const busyUntil = reported === null ? Math.min(now, requestsEnd) : now;
  const idleWork = idleMilliCpu * (now - at);
  const busyWork = busyMilliCpu * (busyUntil - at);
  return work.spentCpu + (idleWork + busyWork) / MILLI_CPU_PER_CORE;
}

/**
 * Returns the container's `work` advanced to `now`, with a new backlog and without expired flows.
 */
export function advanceWork(
  container: RuntimeContainer,
  availableMilliCpu: number,
  now: Micros,
): ContainerWork {
  const work = container.work ?? {
    at: container.startedAt,
    reported: null,
    flows: {},
    singles: { window: 0, count: 0, before: 0 },
    backlog: 0,
    availableMilliCpu,
    spentCpu: 0,
  };
  const { at, flows, backlog } = work;
  const cores = getCores(container, work);
  const arrivals = sumBy(
    Object.values(flows),
    ({ perSecond, until }) => (perSecond * (Math.min(until, now) - at)) / SECOND,
  );
  const unfinished =
    backlog + arrivals * (container.program.uses.perRequest?.cpu ?? 0) - cores * (now - at);
  // Flows can grow the backlog only up to the queue limit. A larger backlog, caused by individual
  // requests, is not truncated.
  const maxBacklog = Math.max(backlog, cores * MAX_QUEUE_MICROS);
  return {
    at: now,
    reported: work.reported,
    flows: Object.fromEntries(Object.entries(flows).filter(([, { until }]) => until > now)),
    singles: moveWindow(work, now),
    backlog: Math.max(0, Math.min(unfinished, maxBacklog)),
    availableMilliCpu,
    spentCpu: getSpentCpu(container, work, now),
  };
}

/**
 * Returns `work` with `requests` added: either a flow, or a number of individual requests. `work`
 * must already be advanced to the current time.
 */
export function withRequests(
  { program }: RuntimeContainer,
  work: ContainerWork,
  requests: Flow | number,
): ContainerWork {
  if (typeof requests !== 'number') {
    const flow = { perSecond: requests.perSecond, until: work.at + FLOW_LIFETIME_MICROS };
    return { ...work, flows: { ...work.flows, [requests.key]: flow } };
  }
  return {
    ...work,
    singles: { ...work.singles, count: work.singles.count + requests },
    backlog: work.backlog + requests * (program.uses.perRequest?.cpu ?? 0),
  };
}

/** Returns the fraction of requests that a container drops because its queue is full. */
export function getLostShare(container: RuntimeContainer, now: Micros): number {
  if (container.work === undefined) return 0;
  const work = advanceWork(container, container.work.availableMilliCpu, now);
  const cores = getCores(container, work);
  const wantedCores =
    (getFlowRate(work, now) * (container.program.uses.perRequest?.cpu ?? 0)) / SECOND;
  const isQueueFull = work.backlog >= cores * MAX_QUEUE_MICROS;
  return isQueueFull && wantedCores > cores ? 1 - cores / wantedCores : 0;
}

/**
 * Returns the response time of a new request. `work` must already be advanced to the current time.
 */
export function getResponseTime(container: RuntimeContainer, work: ContainerWork): Micros {
  const cpu = container.program.uses.perRequest?.cpu ?? 0;
  const throttled = (work.backlog + cpu) / getCores(container, work) - BURST_MICROS;
  return Math.ceil(Math.max(cpu, throttled));
}

/** Whether requests arrive faster than a container serves them, or its queue is still full. */
export function isCongested(container: RuntimeContainer, now: Micros): boolean {
  if (container.work === undefined) return false;
  const work = advanceWork(container, container.work.availableMilliCpu, now);
  const wantedCores =
    (getFlowRate(work, now) * (container.program.uses.perRequest?.cpu ?? 0)) / SECOND;
  return (
    wantedCores > getCores(container, work) || getResponseTime(container, work) >= MAX_QUEUE_MICROS
  );
}
