/** The observations of a Prometheus histogram, as an immutable value. */

import { SECOND } from '../../../base/kernel/time';
import type { Micros } from '../../../base/kernel/types';

export interface Distribution {
  readonly count: number;
  readonly sumMicros: Micros;
  /**
   * The number of observations in each bucket, not cumulative. The bucket after the last bound is
   * +Inf. Trailing empty buckets are omitted, so that recording a typical short duration copies
   * only one or two numbers.
   */
  readonly buckets: readonly number[];
}

export const EMPTY_DISTRIBUTION: Distribution = { count: 0, sumMicros: 0, buckets: [] };

/** Upper bounds in seconds (apiserver pkg/endpoints/metrics, requestLatencies). */
export const REQUEST_BOUNDS: readonly number[] = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45,
  60,
];

/** Like Prometheus's ExponentialBuckets(0.001, 2, count). */
export function listDoublingBounds(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => 2 ** i / 1_000);
}

/** Upper bounds in seconds (etcd server/storage/wal/metrics.go). */
export const FSYNC_BOUNDS = listDoublingBounds(14);

/** Adds `weight` observations of one duration. */
export function observe(
  { count, sumMicros, buckets: before }: Distribution,
  bounds: readonly number[],
  duration: Micros,
  weight = 1,
): Distribution {
  const seconds = duration / SECOND;
  let index = 0;
  while (index < bounds.length && seconds > (bounds[index] as number)) index += 1;
  const buckets = before.slice();
  while (buckets.length <= index) buckets.push(0);
  buckets[index] = (buckets[index] as number) + weight;
  return { count: count + weight, sumMicros: sumMicros + duration * weight, buckets };
}

export function mergeDistributions(a: Distribution, b: Distribution): Distribution {
  return addScaled(a, b, 1);
}

/** Returns the observations that were added between two snapshots of the same histogram. */
export function subtractDistribution(later: Distribution, earlier: Distribution): Distribution {
  return addScaled(later, earlier, -1);
}

function addScaled(a: Distribution, b: Distribution, factor: 1 | -1): Distribution {
  const buckets = a.buckets.slice();
  for (const [i, count] of b.buckets.entries()) buckets[i] = (buckets[i] ?? 0) + factor * count;
  return {
    count: a.count + factor * b.count,
    sumMicros: a.sumMicros + factor * b.sumMicros,
    buckets,
  };
}

/**
 * Estimates a quantile in seconds, or returns null if there are no observations. Like PromQL's
 * histogram_quantile, it interpolates within a bucket and never exceeds the last bound.
 */
export function estimateQuantile(
  { count, buckets }: Distribution,
  bounds: readonly number[],
  quantile: number,
): number | null {
  if (count <= 0) return null;
  let remaining = quantile * count;
  for (const [i, upper] of bounds.entries()) {
    const inBucket = buckets[i] ?? 0;
    const lower = bounds[i - 1] ?? 0;
    if (inBucket > 0 && remaining <= inBucket)
      return lower + ((upper - lower) * remaining) / inBucket;
    remaining -= inBucket;
  }
  return bounds.at(-1) ?? null;
}
