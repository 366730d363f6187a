/** Samples the API server's CPU and memory usage once a second, and reports it to the kubelet. */

import { SECOND } from '../../../base/kernel/time';
import type { Effect, Micros } from '../../../base/kernel/types';
import { exitProcess, setProcessTimer } from '../../../kube/api/processLifecycle';
import { reportUsage } from '../../../kube/component-base/containerUsage';
import { IDLE_USAGE } from '../../../kube/component-base/metrics/idleUsage';
import type { ApiServerContext } from '../server/etcdClient';
import type { ApiServerState } from '../types';
import { CACHE_MEMORY_RATIO, priceCacheFill } from './prices';
import { advanceLoad, createLoad, getActiveLoad, setLoad, startJob } from './processor';
import { DEFAULT_COSTS } from './schema';
import { measureObjects } from './weights';

const SAMPLE_MICROS = SECOND;
const SAMPLE_BODY = { type: 'SAMPLE_USAGE' };
const MEBIBYTE = 2 ** 20;
const IDLE_BYTES = IDLE_USAGE['kube-apiserver'].mebibytes * MEBIBYTE;
/** From this fraction of its available CPU on, the server is considered saturated. */
const SATURATED_SHARE = 0.95;
/** The lower bound of the available CPU, because even a starved container gets some. */
const MIN_MILLI_CPU = 10;

const CACHE_FILL_JOB = 'cache';
/** Assumed: the caches of different resources fill at the same time. */
const CACHE_FILL_THREADS = 4;

export function scheduleSample(ctx: ApiServerContext): void {
  if (ctx.state.load) setProcessTimer(ctx, 'usage', SAMPLE_MICROS, SAMPLE_BODY);
}

/** Makes requests cost CPU and memory from now on. A running server also starts sampling. */
export function withCosts(state: ApiServerState, now: Micros): readonly [ApiServerState, Effect[]] {
  const { load, status } = state;
  if (load !== undefined) {
    const settings = { ...load.settings, from: Math.min(load.settings.from, now) };
    return [{ ...state, load: { ...load, settings } }, []];
  }
  const standsFor = { worker: 1, objects: [] };
  const next = {
    ...state,
    load: createLoad({ ...DEFAULT_COSTS, from: now, standsFor, workers: [] }),
  };
  const sample: Effect = { kind: 'timer', key: 'usage', after: 0, body: SAMPLE_BODY };
  return [next, status === 'stopped' ? [] : [sample]];
}

/** Starts the CPU job with which a starting server fills its watch cache. */
export function startCacheFill(ctx: ApiServerContext): void {
  const load = getActiveLoad(ctx);
  if (load === undefined) return;
  const stored = measureObjects(load.settings, ctx.state.cache.objects.values());
  const job = { id: CACHE_FILL_JOB, threads: CACHE_FILL_THREADS, copies: 1 };
  startJob(ctx, job, priceCacheFill(stored));
}

export function isFillingCache({ load }: ApiServerState): boolean {
  return load?.jobs.some(({ id }) => id === CACHE_FILL_JOB) ?? false;
}

export function sampleUsage(ctx: ApiServerContext): void {
  const { state, now, self, entities } = ctx;
  if (state.load === undefined) return;
  const load = advanceLoad(state.load, now);
  const { settings, cpuMicros, runnableMicros, sample } = load;
  const usedMicros = cpuMicros - sample.cpuMicros;
  const stored = measureObjects(settings, state.cache.objects.values());
  const cacheBytes = state.cache.isReady ? stored.bytes * CACHE_MEMORY_RATIO : load.cacheBytes;
  // While the cache fills, its memory is already included in `peakBytes` through the fill job.
  const isCacheHeld = state.cache.isReady && !isFillingCache(state);
  const usedCores = usedMicros / SAMPLE_MICROS;
  const usage = {
    milliCpu: Math.round(usedCores * 1_000),
    bytes: roundToMebibytes(load.peakBytes + (isCacheHeld ? cacheBytes : 0)),
  };
  // `hosting` is set for a server in a static pod, and absent for a managed one.
  const container =
    state.hosting && entities ? ctx.environment.readUsage(entities, self, now) : null;
  const isSaturated = usage.milliCpu >= SATURATED_SHARE * load.milliCpu;
  // Only a managed server is killed here. For a static pod, the kubelet enforces the memory limit.
  const isKilled = !state.hosting && IDLE_BYTES + usage.bytes > settings.bytes;
  setLoad(ctx, {
    ...load,
    ...(isKilled && { killedAt: now }),
    milliCpu: Math.max(MIN_MILLI_CPU, container?.availableMilliCpu ?? settings.milliCpu),
    peakBytes: 0,
    sample: { cpuMicros, runnableMicros },
    usage,
    slowdown: isSaturated ? (runnableMicros - sample.runnableMicros) / usedMicros : 1,
    saturatedSince: isSaturated ? (load.saturatedSince ?? now) : null,
    cacheBytes,
  });
  scheduleSample(ctx);
  if (usage.milliCpu !== load.usage.milliCpu || usage.bytes !== load.usage.bytes)
    ctx.effects.push(...reportUsage(self, usage));
  if (isKilled) exitProcess(ctx, 'OOMKilled');
}

const roundToMebibytes = (bytes: number) => Math.round(bytes / MEBIBYTE) * MEBIBYTE;
