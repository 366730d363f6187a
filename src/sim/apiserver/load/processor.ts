/**
 * Models the API server's CPU by processor sharing: every runnable thread gets the same share, and
 * at most one core. `threadClock` counts the CPU time that each thread has got. A job's end on that
 * clock is known when it starts, so one timer serves all jobs.
 */

import { sumBy } from '../../kernel/lists';
import type { Micros } from '../../kernel/types';
import { setProcessTimer, updateState } from '../../kube/processLifecycle';
import type { ApiServerContext } from '../server/etcdClient';
import type { Price } from './prices';
import type { CpuJob, LoadSettings, ServerLoad } from './types';

/** Returns the load of a server that has just started. It keeps the crash details of `before`. */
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

/** Returns undefined if load is not modeled, or not yet: requests then cost no CPU or memory. */
export function getActiveLoad({ state: { load }, now }: ApiServerContext): ServerLoad | undefined {
  return load !== undefined && now >= load.settings.from ? load : undefined;
}

const countThreads = ({ jobs }: ServerLoad) => sumBy(jobs, ({ threads }) => threads);

/** The cores that the server can use, converted from millicores. */
export const countCores = ({ milliCpu }: ServerLoad) => milliCpu / 1_000;

/** The part of a core that each thread gets. */
const getThreadShare = (load: ServerLoad) => Math.min(1, countCores(load) / countThreads(load));

/** Brings the totals up to `now`. Each job's memory grows evenly from its start to its end. */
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

/** Stores a load that is up to date, and sets the timer for the next job to end. */
export function setLoad(ctx: ApiServerContext, load: ServerLoad): void {
  updateState(ctx, { load });
  if (load.jobs.length === 0) return;
  const nextEnd = load.jobs.reduce((min, { endsAt }) => Math.min(min, endsAt), Infinity);
  const after = Math.ceil((nextEnd - load.threadClock) / getThreadShare(load));
  setProcessTimer(ctx, 'cpu', Math.max(0, after), { type: 'CPU_DONE' });
}

/** The price is that of the whole job, and its threads share the CPU time evenly. */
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

/** Frees the CPU and memory of a request that has timed out, or whose client has gone. */
export function cancelJob(ctx: ApiServerContext, id: string): void {
  if (ctx.state.load === undefined) return;
  const load = advanceLoad(ctx.state.load, ctx.now);
  setLoad(ctx, { ...load, jobs: load.jobs.filter((job) => job.id !== id) });
}

/** A job is done if less than this remains, which absorbs rounding errors. */
const DONE_TOLERANCE_MICROS = 0.001;

export function takeFinishedJobs(ctx: ApiServerContext): readonly CpuJob[] {
  if (ctx.state.load === undefined) return [];
  const load = advanceLoad(ctx.state.load, ctx.now);
  const isDone = ({ endsAt }: CpuJob) => endsAt - load.threadClock < DONE_TOLERANCE_MICROS;
  setLoad(ctx, { ...load, jobs: load.jobs.filter((job) => !isDone(job)) });
  return load.jobs.filter(isDone);
}
