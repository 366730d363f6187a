/**
 * Lets a scenario's checks and texts read any metric, by the path `metrics.NAME{LABEL="VALUE"}`.
 */

import { failInvariant } from '../../base/kernel/assert';
import { sumBy } from '../../base/kernel/lists';
import { createLookup } from '../../base/kernel/lookup';
import type { Entities, Micros } from '../../base/kernel/types';
import { collectServerMetrics } from '../../control-plane/apiserver/metrics/serverMetrics';
import { collectEtcdMetrics } from '../../control-plane/etcd/etcdMetrics';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { ScrapeTarget } from '../../kube/component-base/metrics/processUsage';
import type { Labels, MetricFamily } from '../../kube/component-base/metrics/series';
import { listSamples } from '../../kube/component-base/metrics/textFormat';
import type { ComponentModule } from '../../kube/contract/contract';
import {
  collectManagerMetrics,
  collectSchedulerMetrics,
} from '../../machines/programs/clientMetrics';
import { toScrapeTarget } from '../../nodes/kubelet/programUsage';

/**
 * The component module for metrics. It only provides `outcome`, the values that a scenario can
 * read. It simulates no process, because every process keeps its own counters.
 */
export const metrics: ComponentModule = {
  kinds: ['metrics'],
  createResolver: () => (id) => failInvariant(`there is an entity ${id}`),
  bootstrap: () => [],
  view: () => [],
  outcome: ({ world, at }) =>
    // Any selector is a valid key of `metrics`, and its value is computed on access. The keys
    // cannot be listed, so the property is not enumerable.
    Object.defineProperty({}, 'metrics', {
      value: createLookup((selector) => sumSelected(selector, world.entities, at)),
    }),
};

/** For each kind of simulated process (entity), its `job` label and its collector function. */
const JOBS = new Map<string, readonly [string, (target: ScrapeTarget<never>) => MetricFamily[]]>([
  ['apiserver', ['kube-apiserver', collectServerMetrics]],
  ['etcd', ['etcd', collectEtcdMetrics]],
  ['scheduler', ['kube-scheduler', collectSchedulerMetrics]],
  ['controllers', ['kube-controller-manager', collectManagerMetrics]],
]);

/** `NAME{MATCHER,…}`, where a matcher is `LABEL=VALUE` or `LABEL!=VALUE` with optional quotes. */
const SELECTOR = /^(\w+)(?:\{(.*)\})?$/;
const MATCHER = /^\s*(\w+)\s*(!?=)\s*(?:"([^"]*)"|([^\s"~]*))\s*$/;

interface Matcher {
  readonly label: string;
  readonly isEqual: boolean;
  readonly value: string | undefined;
}

/** A malformed matcher gets the label '', which no metric has. */
function parseMatcher(text: string): Matcher {
  const [, label = '', operator, quoted, bare] = MATCHER.exec(text) ?? [];
  return { label, isEqual: operator === '=', value: quoted ?? bare };
}

/**
 * Adds up the matching series of all running processes. Returns undefined for a metric or label
 * that does not exist, so that a typo is not mistaken for zero.
 */
function sumSelected(selector: string, entities: Entities, now: Micros): number | undefined {
  const [, name = '', filter = ''] = SELECTOR.exec(selector) ?? [];
  const matchers = filter === '' ? [] : filter.split(',').map(parseMatcher);
  const sources = name === '' ? [] : listSources(name, entities, now);
  const knownLabels = ['job', 'instance', ...(sources[0]?.family.labelNames ?? [])];
  if (name.endsWith('_bucket')) knownLabels.push('le');
  if (sources.length === 0 || matchers.some(({ label }) => !knownLabels.includes(label)))
    return undefined;
  const isSelected = (labels: Labels) =>
    matchers.every(({ label, isEqual, value }) => (labels[label] === value) === isEqual);
  return sumBy(
    sources.filter(({ isRunning }) => isRunning),
    ({ family, target }) =>
      sumBy(listSamples(family), (sample) =>
        sample.name === name && isSelected({ ...sample.labels, ...target }) ? sample.value : 0,
      ),
  );
}

interface Source {
  readonly family: MetricFamily;
  readonly isRunning: boolean;
  /** The labels that Prometheus adds to each scraped series. */
  readonly target: Labels;
}

/**
 * Returns the metric family that produces samples named `name`, once for each process that has it.
 */
function listSources(name: string, entities: Entities, now: Micros): Source[] {
  return [...entities].flatMap(([self, { state }]) => {
    const [kind = '', instance = ''] = self.split('/');
    const [job = '', collect] = JOBS.get(kind) ?? [];
    const families =
      collect?.(toScrapeTarget({ self, state: state as never, entities, now })) ?? [];
    const isRunning = (state as ProcessState).status !== 'stopped';
    return families
      .filter((family) => listSampleNames(family).includes(name))
      .map((family) => ({ family, isRunning, target: { job, instance } }));
  });
}

function listSampleNames({ name, type }: MetricFamily): string[] {
  return type === 'histogram' ? [`${name}_bucket`, `${name}_sum`, `${name}_count`] : [name];
}
