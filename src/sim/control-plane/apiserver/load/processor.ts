/**
 * Models the API server's CPU by processor sharing: every runnable thread gets an equal share, and
 * at most one core. Since all threads advance at the same rate, a single counter, `threadClock`,
 * tracks the CPU time per thread. The value of `threadClock` at which a job ends is known when the
 * job starts, so only one timer is needed, for the job that ends first.
 */

import { sumBy } from '../../../base/kernel/lists';
import type { Micros } from '../../../base/kernel/types';
import { setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import type { ApiServerContext } from '../server/etcdClient';
import type { Price } from './prices';
import type { CpuJob, LoadSettings, ServerLoad } from './types';

/**
 * Returns the load state of a server that has just started. `before` is the state before a restart,
 * from which the available CPU and the details of an out-of-memory kill are carried over.
 */
export function createLoad(settings: LoadSettings, before?: ServerLoad): ServerLoad {
  return {
    settings,
    milliCpu: before?.milliCpu ?? settings.milliCpu,
    jobs: [],
    updatedAt: 0,
    threadClock: 0,
    cpuMicros: 0,
    runnableMicros: 0,
    peakBytes: 0,
    sample: { cpuMicros: 0, runnableMicros: 0 },
    usage: { milliCpu: 0, bytes: 0 },
    slowdown: 1,
    saturatedSince: null,
    killedAt: before?.killedAt,
    cacheBytes: before?.cacheBytes ?? 0,
    demands: before?.demands ?? [],
  };
}

/**
 * Returns the server's load state, or undefined if load is not modeled or `settings.from` has not
 * been reached. Requests then cost no CPU or memory.
 */
export function getActiveLoad({ state: { load }, now }: ApiServerContext): ServerLoad | undefined {
  return load !== undefined && now >= load.settings.from ? load : undefined;
}

const countThreads = ({ jobs }: ServerLoad) => sumBy(jobs, ({ threads }) => threads);

/** The cores that the server can use, converted from millicores. */
export const countCores = ({ milliCpu }: ServerLoad) => milliCpu / 1_000;

/** The fraction of a core that each thread gets. */
const getThreadShare = (load: ServerLoad) => Math.min(1, countCores(load) / countThreads(load));

/**
 * Returns `load` with its totals advanced to `now`. Each job's memory grows linearly from the job's
 * start to its end.
 */
export function advanceLoad(load: ServerLoad, now: Micros): ServerLoad {
  const elapsed = now - load.updatedAt;
  if (elapsed <= 0) return load;
  if (load.jobs.length === 0) return { ...load, updatedAt: now };
  const threads = countThreads(load);
  const progress = elapsed * getThreadShare(load);
  const threadClock = load.threadClock + progress;
  const heldBytes = sumBy(
    load.jobs,
    ({ bytes, startsAt, endsAt }) =>
      bytes * Math.min(1, (threadClock - startsAt) / (endsAt - startsAt)),
  );
  return {
    ...load,
    updatedAt: now,
    threadClock,
    cpuMicros: load.cpuMicros + progress * threads,
    runnableMicros: load.runnableMicros + elapsed * threads,
    peakBytes: Math.max(load.peakBytes, heldBytes),
  };
}

/**
 * Stores `load`, which must already be advanced to the current time, and sets the timer for the job
 * that ends next.
 */
export function setLoad(ctx: ApiServerContext, load: ServerLoad): void {
  updateState(ctx, { load });
  if (load.jobs.length === 0) return;
  const nextEnd = load.jobs.reduce((min, { endsAt }) => Math.min(min, endsAt), Infinity);
  const after = Math.ceil((nextEnd - load.threadClock) / getThreadShare(load));
  setProcessTimer(ctx, 'cpu', Math.max(0, after), { type: 'CPU_DONE' });
}

/** Starts a CPU job. The price covers the whole job, and is split evenly among its threads. */
export function startJob(
  ctx: ApiServerContext,
  job: Pick<CpuJob, 'id' | 'threads' | 'copies'>,
  { cpuMicros, bytes }: Price,
): void {
  if (ctx.state.load === undefined) return;
  const load = advanceLoad(ctx.state.load, ctx.now);
  const startsAt = load.threadClock;
  const endsAt = startsAt + Math.max(1, cpuMicros / job.threads);
  setLoad(ctx, { ...load, jobs: [...load.jobs, { ...job, startsAt, endsAt, bytes }] });
}

/**
 * Adds threads to a running job, each of which serves one more copy at `price`. The remaining work
 * is divided anew, so that all threads still end together.
 */
export function addThreads(ctx: ApiServerContext, job: CpuJob, added: number, price: Price): void {
  if (ctx.state.load === undefined) return;
  const load = advanceLoad(ctx.state.load, ctx.now);
  const threads = job.threads + added;
  const doneMicros = (load.threadClock - job.startsAt) * job.threads;
  const remainingMicros = (job.endsAt - load.threadClock) * job.threads + added * price.cpuMicros;
  const widened: CpuJob = {
    id: job.id,
    threads,
    copies: job.copies + added,
    startsAt: load.threadClock - doneMicros / threads,
    endsAt: load.threadClock + remainingMicros / threads,
    bytes: job.bytes + added * price.bytes,
  };
  setLoad(ctx, { ...load, jobs: load.jobs.map((other) => (other === job ? widened : other)) });
}

/** Frees the CPU and memory of a request that has timed out, or whose client has gone. */
export function cancelJob(ctx: ApiServerContext, id: string): void {
  if (ctx.state.load === undefined) return;
  const load = advanceLoad(ctx.state.load, ctx.now);
  setLoad(ctx, { ...load, jobs: load.jobs.filter((job) => job.id !== id) });
}

/** A job with less CPU time than this left is considered done, to absorb rounding errors. */
const DONE_TOLERANCE_MICROS = 0.001;

/** Removes the jobs that have ended from the load state, and returns them. */
export function takeFinishedJobs(ctx: ApiServerContext): readonly CpuJob[] {
  if (ctx.state.load === undefined) return [];
  const load = advanceLoad(ctx.state.load, ctx.now);
  const isDone = ({ endsAt }: CpuJob) => endsAt - load.threadClock < DONE_TOLERANCE_MICROS;
  setLoad(ctx, { ...load, jobs: load.jobs.filter((job) => !isDone(job)) });
  return load.jobs.filter(isDone);
}
