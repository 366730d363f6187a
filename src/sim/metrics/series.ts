/** Metrics with labels: what a process keeps of them, and what a scrape reads. */

import { SortedMap } from '../kernel/sortedMap';
import type { Micros } from '../kernel/types';
import { type Distribution, EMPTY_DISTRIBUTION, observe } from './distribution';

export type Labels = Readonly<Record<string, string>>;

export interface Series<Value = number | Distribution> {
  readonly labels: Labels;
  readonly value: Value;
}

export interface MetricDefinition {
  readonly name: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  /** Verbatim, with a Kubernetes metric's stability in front. */
  readonly help: string;
  /** In alphabetical order, which is how they are printed. */
  readonly labelNames?: readonly string[];
  /** A histogram's upper bounds, in seconds. */
  readonly bounds?: readonly number[];
}

/** Series that agree in all of the definition's labels count as one, with their sum. */
export interface MetricFamily extends MetricDefinition {
  readonly series: readonly Series[];
}

/**
 * What a process has counted since its start. The caller chooses a key that stands for the labels.
 * An update shares all other series with earlier worlds.
 */
export type SeriesMap<Value> = SortedMap<Series<Value>>;

export const NO_SERIES: SeriesMap<never> = SortedMap.of();

export function addToCounter(
  counter: SeriesMap<number>,
  key: string,
  labels: Labels,
  amount = 1,
): SeriesMap<number> {
  const before = counter.get(key);
  return counter.with(key, {
    labels: before?.labels ?? labels,
    value: (before?.value ?? 0) + amount,
  });
}

export function addToHistogram(
  histogram: SeriesMap<Distribution>,
  key: string,
  labels: Labels,
  observation: { bounds: readonly number[]; duration: Micros; weight?: number },
): SeriesMap<Distribution> {
  const { bounds, duration, weight } = observation;
  const before = histogram.get(key);
  return histogram.with(key, {
    labels: before?.labels ?? labels,
    value: observe(before?.value ?? EMPTY_DISTRIBUTION, bounds, duration, weight),
  });
}

export function withSeries(definition: MetricDefinition, series: Iterable<Series>): MetricFamily {
  return { ...definition, series: [...series] };
}

/** For a metric without labels. */
export function withValue(definition: MetricDefinition, value: Series['value']): MetricFamily {
  return withSeries(definition, [{ labels: {}, value }]);
}
