/** Metrics with labels: what a process keeps of them, and what a scrape reads. */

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
 * What a process has counted since its start, with the latest series first. A cluster at rest
 * updates the same few again and again, so a search ends early. A map would need a key made of the
 * labels, and building that doubled the cost of counting.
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

/** Returns the list's length if the series is new. All series of a list have the same label names. */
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

/** For a metric without labels. */
export function withValue(definition: MetricDefinition, value: Series['value']): MetricFamily {
  return withSeries(definition, [{ labels: {}, value }]);
}
