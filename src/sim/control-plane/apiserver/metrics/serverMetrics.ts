/**
 * The metrics of kube-apiserver. They differ from the real ones in these ways:
 *
 * - Gauges have the present value. A real `apiserver_current_inflight_requests` is the last
 *   second's highest, and `apiserver_storage_objects` can be a minute old.
 * - `etcd_requests_total` has only the calls that etcd has answered for a request.
 * - `apiserver_request_total` lacks the kubelet's probes and the reviews for ports 10257 and 10259,
 *   and counts logs and `exec` as they start.
 */

import { sumBy } from '../../../base/kernel/lists';
import {
  type Distribution,
  REQUEST_BOUNDS,
} from '../../../kube/component-base/metrics/distribution';
import {
  collectProcessMetrics,
  type ScrapeTarget,
} from '../../../kube/component-base/metrics/processUsage';
import {
  type MetricDefinition,
  type MetricFamily,
  type Series,
  withSeries,
} from '../../../kube/component-base/metrics/series';
import { KINDS } from '../kinds';
import type { ApiService } from '../kinds/matchRules';
import { apiServiceKind, getAvailableCondition } from '../kinds/webhookKinds';
import { getObjectWeight } from '../load/weights';
import { listConfiguration } from '../server/configuration';
import { listServedCustomKinds } from '../server/crdControllers';
import { formatGroupResource } from '../server/status';
import type { ApiServerState } from '../types';
import { collectSeatLimitMetrics } from './seatLimitMetrics';
import {
  listDispatched,
  listFlowGauges,
  listInFlightByKind,
  listResponseCounts,
  readServerUsage,
} from './serverReadings';

const TARGET_LABELS = ['group', 'resource', 'scope', 'subresource', 'verb', 'version'];
const FLOW_LABELS = ['flow_schema', 'priority_level'];
const ETCD_LABELS = ['group', 'operation', 'resource'];
/** The SLI duration histogram has the buckets of `REQUEST_BOUNDS`, except for the two lowest. */
const SLI_SKIPPED_BOUNDS = 2;

const METRICS = {
  requests: {
    name: 'apiserver_request_total',
    type: 'counter',
    help: '[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
    labelNames: ['code', 'component', 'dry_run', ...TARGET_LABELS],
  },
  durations: {
    name: 'apiserver_request_duration_seconds',
    type: 'histogram',
    help: '[STABLE] Response latency distribution in seconds for each verb, dry run value, group, version, resource, subresource, scope and component.',
    labelNames: ['component', 'dry_run', ...TARGET_LABELS],
    bounds: REQUEST_BOUNDS,
  },
  sliDurations: {
    name: 'apiserver_request_sli_duration_seconds',
    type: 'histogram',
    help: '[ALPHA] Response latency distribution (not counting webhook duration and priority & fairness queue wait times) in seconds for each verb, group, version, resource, subresource, scope and component.',
    labelNames: ['component', ...TARGET_LABELS],
    bounds: REQUEST_BOUNDS.slice(SLI_SKIPPED_BOUNDS),
  },
  terminations: {
    name: 'apiserver_request_terminations_total',
    type: 'counter',
    help: '[ALPHA] Number of requests which apiserver terminated in self-defense.',
    labelNames: ['code', 'component', ...TARGET_LABELS],
  },
  inFlight: {
    name: 'apiserver_current_inflight_requests',
    type: 'gauge',
    help: '[STABLE] Maximal number of currently used inflight request limit of this apiserver per request kind in last second.',
    labelNames: ['request_kind'],
  },
  objects: {
    name: 'apiserver_storage_objects',
    type: 'gauge',
    help: '[STABLE] [DEPRECATED, consider using apiserver_resource_objects instead] Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.',
    labelNames: ['resource'],
  },
  dispatched: {
    name: 'apiserver_flowcontrol_dispatched_requests_total',
    type: 'counter',
    help: '[BETA] Number of requests executed by API Priority and Fairness subsystem',
    labelNames: FLOW_LABELS,
  },
  rejected: {
    name: 'apiserver_flowcontrol_rejected_requests_total',
    type: 'counter',
    help: '[BETA] Number of requests rejected by API Priority and Fairness subsystem',
    labelNames: [...FLOW_LABELS, 'reason'],
  },
  inQueue: {
    name: 'apiserver_flowcontrol_current_inqueue_requests',
    type: 'gauge',
    help: '[BETA] Number of requests currently pending in queues of the API Priority and Fairness subsystem',
    labelNames: FLOW_LABELS,
  },
  seats: {
    name: 'apiserver_flowcontrol_current_executing_seats',
    type: 'gauge',
    help: '[BETA] Concurrency (number of seats) occupied by the currently executing (initial stage for a WATCH, any stage otherwise) requests in the API Priority and Fairness subsystem',
    labelNames: FLOW_LABELS,
  },
  etcdRequests: {
    name: 'etcd_requests_total',
    type: 'counter',
    help: '[ALPHA] Etcd request counts for each operation and object type.',
    labelNames: ETCD_LABELS,
  },
  etcdDurations: {
    name: 'etcd_request_duration_seconds',
    type: 'histogram',
    help: '[ALPHA] Etcd request latency in seconds for each operation and object type.',
    labelNames: ETCD_LABELS,
    bounds: REQUEST_BOUNDS,
  },
  unavailable: {
    name: 'aggregator_unavailable_apiservice',
    type: 'gauge',
    help: '[ALPHA] Gauge of APIServices which are marked as unavailable broken down by APIService name.',
    labelNames: ['name'],
  },
} satisfies Record<string, MetricDefinition>;

export function collectServerMetrics(target: ScrapeTarget<ApiServerState>): MetricFamily[] {
  const { state } = target;
  const { responses, terminations, rejected, etcdCalls } = state.counters;
  const { inQueue, seats } = listFlowGauges(state);
  const etcdRequests = etcdCalls.map(({ labels, value }) => ({
    labels,
    value: value.count,
  }));
  return [
    withSeries(METRICS.requests, listResponseCounts(state)),
    withSeries(METRICS.durations, responses),
    withSeries(METRICS.sliDurations, listSliDurations(state)),
    withSeries(METRICS.terminations, terminations),
    withSeries(METRICS.inFlight, listInFlightByKind(state)),
    withSeries(METRICS.objects, listObjectCounts(state)),
    withSeries(METRICS.dispatched, listDispatched(state)),
    withSeries(METRICS.rejected, rejected),
    withSeries(METRICS.inQueue, inQueue),
    withSeries(METRICS.seats, seats),
    ...collectSeatLimitMetrics(state),
    withSeries(METRICS.etcdRequests, etcdRequests),
    withSeries(METRICS.etcdDurations, etcdCalls),
    withSeries(METRICS.unavailable, listUnavailableServices(state)),
    ...collectProcessMetrics(readServerUsage(target)),
  ];
}

function listSliDurations({ counters }: ApiServerState): Series<Distribution>[] {
  return [...counters.responses, ...counters.sliCorrections]
    .filter(({ labels }) => labels.dry_run === '')
    .map(({ labels, value }) => {
      // The skipped buckets merge into the first one that is kept.
      const lowest = value.buckets.slice(0, SLI_SKIPPED_BOUNDS + 1).reduce((a, b) => a + b, 0);
      const buckets = [lowest, ...value.buckets.slice(SLI_SKIPPED_BOUNDS + 1)];
      return { labels, value: { ...value, buckets } };
    });
}

function listObjectCounts(state: ApiServerState): Series<number>[] {
  const kinds = [...KINDS.filter((kind) => !kind.isQuestion), ...listServedCustomKinds({ state })];
  // All versions of a custom resource share the same stored objects, so count each resource once.
  const byResource = new Map(kinds.map((kind) => [formatGroupResource(kind), kind.prefix]));
  const settings = state.load?.settings;
  return [...byResource].map(([resource, prefix]) => {
    // Select all keys under the prefix. It ends with `/`, and `0` is the next character in ASCII.
    const objects = state.cache.objects.valuesInRange(prefix, `${prefix.slice(0, -1)}0`);
    const value = sumBy(objects, (object) => (settings ? getObjectWeight(settings, object) : 1));
    return { labels: { resource }, value };
  });
}

function listUnavailableServices({ cache }: ApiServerState): Series<number>[] {
  const services = listConfiguration(cache, apiServiceKind.prefix) as readonly ApiService[];
  return services.map((service) => ({
    labels: { name: service.metadata.name },
    value: Number(getAvailableCondition(service)?.status !== 'True'),
  }));
}
