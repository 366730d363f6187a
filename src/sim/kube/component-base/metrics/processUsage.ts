/**
 * Computes the CPU time and memory metrics of a control plane process, from the same data that
 * `kubectl top` shows.
 */

import { SECOND } from '../../../base/kernel/time';
import type { EntityId, Micros } from '../../../base/kernel/types';
import type { ComponentName } from '../../config/machineSpec';
import type { ProgramUsage } from '../containerUsage';
import { IDLE_USAGE } from './idleUsage';
import { type MetricDefinition, type MetricFamily, withValue } from './series';

const MEBIBYTE = 2 ** 20;
/** Linux counts CPU time in hundredths of a second. */
const CLOCK_TICKS_PER_SECOND = 100;

/** The process whose metrics are collected, with its state at the time of the scrape. */
export interface ScrapeTarget<State> {
  readonly self: EntityId;
  readonly state: State;
  /** What the process's container uses; null if it runs in none. */
  readonly container: ProgramUsage | null;
  readonly now: Micros;
}

export interface ProcessUsage {
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/**
 * Returns the usage of the process's container. For a process that runs in no container, as in a
 * managed control plane, the usage is estimated from `IDLE_USAGE`.
 */
export function readProcessUsage(
  program: ComponentName,
  target: ScrapeTarget<unknown>,
  startedAt: Micros,
): ProcessUsage {
  const { container, now } = target;
  if (container) return { cpuSeconds: container.cpuSeconds, memoryBytes: container.bytes };
  const { milliCpu, mebibytes } = IDLE_USAGE[program];
  const cpuSeconds = (milliCpu * (now - startedAt)) / (1_000 * SECOND);
  return { cpuSeconds, memoryBytes: mebibytes * MEBIBYTE };
}

const CPU_SECONDS: MetricDefinition = {
  name: 'process_cpu_seconds_total',
  type: 'counter',
  help: 'Total user and system CPU time spent in seconds.',
};

const RESIDENT_MEMORY: MetricDefinition = {
  name: 'process_resident_memory_bytes',
  type: 'gauge',
  help: 'Resident memory size in bytes.',
};

export function collectProcessMetrics({ cpuSeconds, memoryBytes }: ProcessUsage): MetricFamily[] {
  const ticks = Math.floor(cpuSeconds * CLOCK_TICKS_PER_SECOND);
  return [
    withValue(CPU_SECONDS, ticks / CLOCK_TICKS_PER_SECOND),
    withValue(RESIDENT_MEMORY, memoryBytes),
  ];
}
