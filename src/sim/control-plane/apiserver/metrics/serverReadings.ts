/**
 * Computes an API server's resource usage and request counts, for `/metrics`, the debug endpoints of
 * Priority and Fairness, and the charts.
 */

import { sumBy } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import { isReadMethod } from '../../../kube/api/api';
import {
  type ProcessUsage,
  readProcessUsage,
  type ScrapeTarget,
} from '../../../kube/component-base/metrics/processUsage';
import type { Series } from '../../../kube/component-base/metrics/series';
import { advanceLoad } from '../load/processor';
import { countWaitingCopies } from '../load/seating';
import { getSeatedWeight } from '../server/counters';
import type { ApiServerState, InFlightRequest } from '../types';

export function readServerUsage(target: ScrapeTarget<ApiServerState>): ProcessUsage {
  const { counters, load, hosting } = target.state;
  const usage = readProcessUsage('kube-apiserver', target, counters.startedAt);
  // On a control plane node, `usage` comes from the kubelet and already includes the load.
  if (load === undefined || hosting) return usage;
  return {
    cpuSeconds: usage.cpuSeconds + advanceLoad(load, target.now).cpuMicros / SECOND,
    memoryBytes: usage.memoryBytes + load.usage.bytes,
  };
}

/**
 * Whether the request is waiting for a seat. `flow` is set once a request has a priority level, and
 * `fairness` is the stage in which it is queued.
 */
export const isQueued = ({ flow, stage }: InFlightRequest) =>
  flow !== undefined && stage === 'fairness';

export const isExecuting = ({ flow, stage }: InFlightRequest) =>
  flow !== undefined && stage !== 'fairness';

/**
 * Returns the series of `apiserver_request_total`, including the requests that were rejected with
 * 429 before they reached a handler.
 */
export function listResponseCounts({ counters }: ApiServerState): Series<number>[] {
  return [
    ...counters.responses.map(({ labels, value }) => ({
      labels,
      value: value.count,
    })),
    ...counters.terminations
      .filter(({ labels }) => labels.code === '429')
      // In this metric, a request for a non-resource URL has an empty `subresource` label.
      .map((series) =>
        series.labels.resource === ''
          ? { ...series, labels: { ...series.labels, subresource: '' } }
          : series,
      ),
  ];
}

/**
 * Returns one series per request, labeled with its flow schema and priority level. Requests without
 * a schema, as when Priority and Fairness is disabled, are left out.
 */
function toFlowSeries(
  requests: readonly InFlightRequest[],
  getValue: (inFlight: InFlightRequest) => number,
): Series<number>[] {
  return requests.flatMap((inFlight) => {
    const { schema = '', level = '' } = inFlight.flow ?? {};
    const labels = { flow_schema: schema, priority_level: level };
    return schema === '' ? [] : { labels, value: getValue(inFlight) };
  });
}

/** `counters.dispatched` counts only finished requests, so the executing ones are added. */
export function listDispatched({ counters, inFlight }: ApiServerState): Series<number>[] {
  return [...counters.dispatched, ...toFlowSeries(inFlight.filter(isExecuting), getSeatedWeight)];
}

const isWaiting = (inFlight: InFlightRequest) => countWaitingCopies(inFlight) > 0;

const getHeldSeats = ({ flow }: InFlightRequest) => flow?.seats ?? 1;

/** A flow schema that has ever had a request keeps its series, with 0 while it is idle. */
export function listFlowGauges(
  state: ApiServerState,
): Record<'inQueue' | 'seats', Series<number>[]> {
  const zeros = listDispatched(state).map(({ labels }) => ({ labels, value: 0 }));
  return {
    inQueue: [...zeros, ...toFlowSeries(state.inFlight.filter(isWaiting), countWaitingCopies)],
    seats: [...zeros, ...toFlowSeries(state.inFlight.filter(isExecuting), getHeldSeats)],
  };
}

export function listInFlightByKind({ inFlight }: ApiServerState): Series<number>[] {
  const executing = inFlight.filter((entry) => isExecuting(entry) && entry.info.verb !== 'watch');
  const reads = sumBy(executing, (entry) =>
    isReadMethod(entry.request.method) ? getSeatedWeight(entry) : 0,
  );
  return [
    { labels: { request_kind: 'mutating' }, value: sumBy(executing, getSeatedWeight) - reads },
    { labels: { request_kind: 'readOnly' }, value: reads },
  ];
}
