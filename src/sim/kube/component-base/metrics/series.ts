/**
 * Types and helpers for labeled Prometheus metrics: the series that a process stores and updates,
 * and the metric families that a scrape returns.
 */

import type { Micros } from '../../../base/kernel/types';
import { type Distribution, EMPTY_DISTRIBUTION, observe } from './distribution';

export type Labels = Readonly<Record<string, string>>;

export interface Series<Value = number | Distribution> {
  readonly labels: Labels;
  readonly value: Value;
}

export interface MetricDefinition {
  readonly name: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  /**
   * The real help text. For a Kubernetes metric, it starts with the stability, such as `[ALPHA]`.
   */
  readonly help: string;
  /** In alphabetical order, which is how they are printed. */
  readonly labelNames?: readonly string[];
  /** A histogram's upper bounds, in seconds. */
  readonly bounds?: readonly number[];
}

/** A metric with its series. Series with equal values for all `labelNames` are summed on output. */
export interface MetricFamily extends MetricDefinition {
  readonly series: readonly Series[];
}

/**
 * The series of one metric since the process started, most recently updated first. An idle cluster
 * keeps updating the same few series, so a linear search ends early. A map would need a key built
 * from the labels, which was measured to double the cost of an update.
 */
export type SeriesList<Value> = readonly Series<Value>[];

export const NO_SERIES: SeriesList<never> = [];

export function addToCounter(
  counter: SeriesList<number>,
  labels: Labels,
  amount = 1,
): SeriesList<number> {
  const index = findSeries(counter, labels);
  return withLatest(counter, index, labels, (counter[index]?.value ?? 0) + amount);
}

export function addToHistogram(
  histogram: SeriesList<Distribution>,
  labels: Labels,
  { bounds, duration, weight }: { bounds: readonly number[]; duration: Micros; weight?: number },
): SeriesList<Distribution> {
  const index = findSeries(histogram, labels);
  const before = histogram[index]?.value ?? EMPTY_DISTRIBUTION;
  return withLatest(histogram, index, labels, observe(before, bounds, duration, weight));
}

/**
 * Returns the index of the series with these labels, or `list.length` if there is none. All series
 * in a list must have the same label names.
 */
function findSeries(list: SeriesList<unknown>, labels: Labels): number {
  let index = 0;
  while (index < list.length && !hasLabels(list[index] as Series<unknown>, labels)) index += 1;
  return index;
}

function hasLabels({ labels }: Series<unknown>, wanted: Labels): boolean {
  for (const name in wanted) if (labels[name] !== wanted[name]) return false;
  return true;
}

/** Replaces the series at `index`, and moves it to the front. */
function withLatest<Value>(
  list: SeriesList<Value>,
  index: number,
  labels: Labels,
  value: Value,
): SeriesList<Value> {
  const next = list.slice();
  for (let i = index; i > 0; i -= 1) next[i] = list[i - 1] as Series<Value>;
  next[0] = { labels, value };
  return next;
}

export function withSeries(definition: MetricDefinition, series: readonly Series[]): MetricFamily {
  return { ...definition, series };
}

/** Returns the family of a metric that has no labels, and therefore a single value. */
export function withValue(definition: MetricDefinition, value: Series['value']): MetricFamily {
  return withSeries(definition, [{ labels: {}, value }]);
}
