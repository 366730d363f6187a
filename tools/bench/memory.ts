/** Benchmark of heap growth in long runs. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { nextTask } from '../../src/player/nextTask';
import { createLimitsUpTo } from '../../src/player/runLimits';
import type { RunInput } from '../../src/scenario/format/types';
import { readDocument } from '../../src/scenario/read/readDocument';
import { compileRun } from '../../src/scenario/run/compile';
import { runUntil } from '../../src/sim/base/kernel/run';
import { loadComponents } from '../../src/sim/cluster/assembly/registry';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import type { RunView } from '../../src/worker/protocol/types';
import { RunViewDecoder, RunViewEncoder } from '../../src/worker/protocol/wire';
import { type BenchResults, BenchUsageError, roundTo } from './measure';

const HOUR = 3_600_000_000;
/** Simulated time per frame at 100× and 60 frames per second. */
const FRAME_MICROS = Math.round((100 * 1_000_000) / 60);

/** At that speed, the charts ask about once in 300 ms. */
const CHARTS_POLL_MICROS = 30_000_000;

const CLUSTERS: Readonly<Record<string, object>> = {
  etcd: { etcd: { members: 3 } },
  kubernetes: { nodes: 3, etcd: { members: 1 } },
  // The same cluster with its charts open.
  charts: { nodes: 3, etcd: { members: 1 } },
};

/**
 * Heap size in megabytes after garbage collection, at the start and at each full simulated hour.
 */
export interface HeapMeasurements {
  readonly events: number;
  readonly failure: string | null;
  /**
   * Sampled by the hours computed. The run is computed ahead of the cursor, so sampling by the
   * cursor alone would hide growth.
   */
  readonly computed: readonly number[];
  readonly played: readonly number[];
  /**
   * The simulation with only its latest world, which shows what the modeled cluster itself retains,
   * such as etcd's log.
   */
  readonly bare: readonly number[];
}

/**
 * Plays an idle cluster at 100× without run limits, with the worker's and the page's sides in one
 * process.
 */
export async function measureHeap(name: string, hours: number): Promise<HeapMeasurements | null> {
  const parsed = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name, title: name },
    until: `${hours}h`,
    cluster: CLUSTERS[name] ?? name,
  });
  if (!('scenario' in parsed)) return null;
  const input = { scenario: parsed.scenario, seed: parsed.scenario.seed, actions: [] };
  const bounds = createLimitsUpTo(Number.MAX_SAFE_INTEGER);
  const getHeapMb = createHeapMeter();
  const bare = await measureBareHeap(input, hours, getHeapMb);
  const [encoder, decoder] = [new RunViewEncoder(), new RunViewDecoder()];
  const onProgress = (run: RunView) => decoder.unpack(structuredClone(encoder.pack(run)));
  const player = new InProcessPlayer(bounds);
  let { frame } = await player.open(
    input,
    { at: 'start', branch: 'A', otherBranches: {}, breaks: [] },
    { onProgress, onRestarted: () => {} },
  );
  const [computed, played] = [[getHeapMb()], [getHeapMb()]];
  while (frame.at < frame.end.at) {
    await nextTask();
    frame = await player.seek({ at: frame.at + FRAME_MICROS });
    if (name === 'charts' && frame.at % CHARTS_POLL_MICROS < FRAME_MICROS)
      await player.query('charts', { until: frame.end.at, at: frame.at });
    const newest = await player.query('event', { id: frame.end.eventCount - 1 });
    if ((newest?.event.at ?? 0) + FRAME_MICROS >= computed.length * HOUR)
      computed.push(getHeapMb());
    if (frame.at >= played.length * HOUR) played.push(getHeapMb());
  }
  player.close();
  return {
    events: frame.end.eventCount,
    failure: frame.failure?.message ?? null,
    computed,
    played,
    bare,
  };
}

async function measureBareHeap(
  input: RunInput,
  hours: number,
  getHeapMb: () => number,
): Promise<number[]> {
  const compiled = compileRun(input, await loadComponents(input.scenario.cluster, input));
  const system = { ...compiled.system, bounds: createLimitsUpTo(Number.MAX_SAFE_INTEGER) };
  let { world } = compiled;
  const heapSizes = [getHeapMb()];
  while (heapSizes.length <= hours) {
    world = runUntil(system, world, { at: heapSizes.length * HOUR });
    heapSizes.push(getHeapMb());
  }
  // Read `world` again, so that it is still alive at the last measurement.
  return world.eventCount > 0 ? heapSizes : [];
}

/**
 * Megabytes per hour after the second hour, by which a long run should have reached its steady
 * size.
 */
export function getGrowthPerHour(heapSizes: readonly number[]): number {
  return roundTo(((heapSizes.at(-1) ?? 0) - (heapSizes[2] ?? 0)) / (heapSizes.length - 3), 1);
}

/** `memory [etcd|kubernetes|charts] [HOURS]` */
export async function benchMemory({ names }: { names: readonly string[] }): Promise<BenchResults> {
  const [name = 'etcd', hours = '8'] = names;
  const measurements = Number(hours) >= 3 ? await measureHeap(name, Number(hours)) : null;
  if (measurements === null)
    throw new BenchUsageError('usage: memory [etcd|kubernetes|charts] [HOURS, 3 or more]');
  const { events, failure, computed, played, bare } = measurements;
  return {
    events,
    ...(failure !== null && { failure }),
    heapMbByHourComputed: computed.join(' '),
    heapMbByHourPlayed: played.join(' '),
    heapMbByHourOfBareSimulation: bare.join(' '),
    mbPerHourComputed: getGrowthPerHour(computed),
    mbPerHourPlayed: getGrowthPerHour(played),
    mbPerHourOfBareSimulation: getGrowthPerHour(bare),
  };
}

export function createHeapMeter(): () => number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  return () => {
    collect();
    return roundTo(process.memoryUsage().heapUsed / 1e6, 1);
  };
}
