/**
 * Formats metrics in Prometheus's text format, as the Go client does (prometheus/common expfmt).
 */

import { compareStrings } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import { type Distribution, mergeDistributions } from './distribution';
import type { Labels, MetricFamily, Series } from './series';

export const METRICS_CONTENT_TYPE =
  'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';

export const SCRAPE_HEADERS = { 'Content-Type': METRICS_CONTENT_TYPE };

/** One line of a scrape. */
export interface Sample {
  readonly name: string;
  readonly labels: Labels;
  readonly value: number;
}

/** Returns the body of a `/metrics` response. Families that have no series yet are omitted. */
export function formatMetrics(program: string, families: readonly MetricFamily[]): string {
  const lines = families
    .filter(({ series }) => series.length > 0)
    .sort((a, b) => compareStrings(a.name, b.name))
    .flatMap((family) => [
      `# HELP ${family.name} ${family.help}`,
      `# TYPE ${family.name} ${family.type}`,
      ...listSamples(family).map(formatSample),
    ]);
  const notice = `# Orrery: a real ${program} has many more metrics, which are not simulated.`;
  return `${[notice, ...lines].join('\n')}\n`;
}

export function listSamples(family: MetricFamily): Sample[] {
  const { name, bounds = [] } = family;
  return mergeSeries(family).flatMap(({ labels, value }) =>
    typeof value === 'number'
      ? [{ name, labels, value }]
      : listHistogramSamples(name, labels, value, bounds),
  );
}

/** Returns one series for each combination of the family's labels, sorted by their values. */
function mergeSeries({ series, labelNames = [] }: MetricFamily): Series[] {
  const merged = new Map<string, Series>();
  for (const { labels: allLabels, value } of series) {
    const labels = Object.fromEntries(labelNames.map((name) => [name, allLabels[name] ?? '']));
    const key = Object.values(labels).join('\0');
    const earlier = merged.get(key)?.value;
    merged.set(key, { labels, value: earlier === undefined ? value : addValues(earlier, value) });
  }
  return [...merged].sort(([a], [b]) => compareStrings(a, b)).map(([, sum]) => sum);
}

/** Adds two values. They come from the same family, so both are numbers or both are histograms. */
function addValues(a: Series['value'], b: Series['value']): Series['value'] {
  return typeof a === 'number' ? a + (b as number) : mergeDistributions(a, b as Distribution);
}

function listHistogramSamples(
  name: string,
  labels: Labels,
  { count, sumMicros, buckets }: Distribution,
  bounds: readonly number[],
): Sample[] {
  let total = 0;
  const cumulative = [...bounds.map(formatGoFloat), '+Inf'].map((le, i) => {
    total += buckets[i] ?? 0;
    return { name: `${name}_bucket`, labels: { ...labels, le }, value: total };
  });
  return [
    ...cumulative,
    { name: `${name}_sum`, labels, value: sumMicros / SECOND },
    { name: `${name}_count`, labels, value: count },
  ];
}

function formatSample({ name, labels, value }: Sample): string {
  const pairs = Object.entries(labels).map(
    ([label, text]) => `${label}="${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`,
  );
  return `${name}${pairs.length > 0 ? `{${pairs.join()}}` : ''} ${formatGoFloat(value)}`;
}

/** Like strconv.FormatFloat(value, 'g', -1, 64), which writes a million as 1e+06. */
function formatGoFloat(value: number): string {
  const [digits, exponent = '+0'] = value.toExponential().split('e');
  const isWrittenInFull = Number(exponent) >= -4 && Number(exponent) < 6;
  if (isWrittenInFull) return String(value);
  return `${digits}e${exponent.charAt(0)}${exponent.slice(1).padStart(2, '0')}`;
}
