/**
 * Turns the requests that a container serves into CPU, memory and waiting time. They come as flows,
 * which are steady rates, or as single requests. CPU time that it cannot get at once queues up as
 * its backlog.
 */

import { sumBy } from '../../kernel/lists';
import { SECOND } from '../../kernel/time';
import type { Micros } from '../../kernel/types';
import type { RuntimeContainer } from '../types';
import type { ContainerWork, Demand, Flow } from './types';

/** A flow ends this long after its last sample. A load sends one at least every second. */
export const FLOW_LIFETIME_MICROS: Micros = 3 * SECOND;
/** Single requests become a rate over this time. */
const WINDOW_MICROS: Micros = 10 * SECOND;
/** Flows fill a server's queue up to this waiting time, and lose the rest (an assumption). */
const MAX_QUEUE_MICROS: Micros = SECOND / 2;
/**
 * The kernel enforces a CPU limit per 100 ms (--cpu-cfs-quota-period). A burst that spans two such
 * periods has the quota of both, and runs at full speed.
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

/** The previous window counts with the part of it that is still recent. */
function getSingleRate(work: ContainerWork, now: Micros): number {
  const { count, before } = moveWindow(work, now);
  const overlap = 1 - (now % WINDOW_MICROS) / WINDOW_MICROS;
  return ((count + before * overlap) * SECOND) / WINDOW_MICROS;
}

/** What a container wants on top of its image's idle usage. */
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

/** The cores that are left for requests. */
function getCores({ program }: RuntimeContainer, { availableMilliCpu }: ContainerWork): number {
  return Math.max(1, availableMilliCpu - program.uses.milliCpu) / MILLI_CPU_PER_CORE;
}

/** The CPU time since the container's start, assuming the demand at `work.at` for as long as it lasts. */
function getSpentCpu(container: RuntimeContainer, work: ContainerWork, now: Micros): Micros {
  const { at, availableMilliCpu, reported, flows } = work;
  const idleMilliCpu = Math.min(container.program.uses.milliCpu, availableMilliCpu);
  const busyMilliCpu = Math.min(
    getWorkDemand(container, at).milliCpu,
    availableMilliCpu - idleMilliCpu,
  );
  const flowEnds = Object.values(flows).map(({ until }) => until);
  const requestsEnd = flowEnds.length > 0 ? Math.max(...flowEnds) : at + WINDOW_MICROS;
  // Requests stop arriving at some time, but the usage that a component has reported goes on.
  const busyUntil = reported === null ? Math.min(now, requestsEnd) : now;
  const idleWork = idleMilliCpu * (now - at);
  const busyWork = busyMilliCpu * (busyUntil - at);
  return work.spentCpu + (idleWork + busyWork) / MILLI_CPU_PER_CORE;
}

/** Brings a container's work up to the present. */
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
  // Flows fill the queue only up to its limit, but what single requests have added stays.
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

/** `work` is up to date. `requests` is a flow, or a number of single requests. */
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

/** The share of requests that a container loses because its queue is full. */
export function getLostShare(container: RuntimeContainer, now: Micros): number {
  if (container.work === undefined) return 0;
  const work = advanceWork(container, container.work.availableMilliCpu, now);
  const cores = getCores(container, work);
  const wantedCores =
    (getFlowRate(work, now) * (container.program.uses.perRequest?.cpu ?? 0)) / SECOND;
  const isQueueFull = work.backlog >= cores * MAX_QUEUE_MICROS;
  return isQueueFull && wantedCores > cores ? 1 - cores / wantedCores : 0;
}

/** How long a request that arrives now takes. `work` is up to date. */
export function getResponseTime(container: RuntimeContainer, work: ContainerWork): Micros {
  const cpu = container.program.uses.perRequest?.cpu ?? 0;
  const throttled = (work.backlog + cpu) / getCores(container, work) - BURST_MICROS;
  return Math.ceil(Math.max(cpu, throttled));
}
