/**
 * Helpers for benchmarks. They measure process CPU time rather than wall time, so other load on the
 * machine matters less.
 */

import { quantile as d3Quantile } from 'd3-array';

export function measureCpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000_000;
}

/** Returns NaN for an empty list. */
export function quantile(values: readonly number[], fraction: number): number {
  return d3Quantile(values, fraction) ?? Number.NaN;
}

export function roundTo(value: number, digits = 2): number {
  return Number(value.toFixed(digits));
}

/** A benchmark's results, by name. */
export type BenchResults = Readonly<Record<string, number | string>>;

/** An invalid call of a benchmark. The command prints the message and exits with 2. */
export class BenchUsageError extends Error {}
