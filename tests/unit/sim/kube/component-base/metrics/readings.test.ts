/** The metrics of hand-built processes. */

import { expect, test } from 'vitest';
import { collectEtcdMetrics } from '../../../../../../src/sim/control-plane/etcd/etcdMetrics';
import type { MemberState } from '../../../../../../src/sim/control-plane/etcd/types';
import { countAttempt } from '../../../../../../src/sim/control-plane/scheduler/framework/attemptDurations';
import type { SchedulerContext } from '../../../../../../src/sim/control-plane/scheduler/framework/schedulerContext';
import type { SchedulerState } from '../../../../../../src/sim/control-plane/scheduler/types';
import {
  EMPTY_DISTRIBUTION,
  estimateQuantile,
  observe,
} from '../../../../../../src/sim/kube/component-base/metrics/distribution';
import {
  addToCounter,
  NO_SERIES,
  type SeriesList,
  withValue,
} from '../../../../../../src/sim/kube/component-base/metrics/series';
import { formatMetrics } from '../../../../../../src/sim/kube/component-base/metrics/textFormat';
import type { ControllersState } from '../../../../../../src/sim/kube/controller-runtime/types';
import {
  collectSchedulerMetrics,
  listQueueDepths,
} from '../../../../../../src/sim/machines/programs/clientMetrics';
import { pod } from '../../../../../support/kubeObjects';
import { partial } from '../../../../../support/partial';

test('a counter keeps one series for each set of labels, the latest first', () => {
  let counter: SeriesList<number> = NO_SERIES;
  for (const code of ['200', '404', '500', '404'])
    counter = addToCounter(counter, { verb: 'GET', code });
  expect(counter.map(({ labels, value }) => `${labels.code}=${value}`)).toEqual([
    '404=2',
    '500=1',
    '200=1',
  ]);
});

test('a histogram prints cumulative buckets, and its quantiles stop at the last bound', () => {
  const bounds = [1, 2];
  const durations = observe(observe(EMPTY_DISTRIBUTION, bounds, 1.5e6, 2), bounds, 9e6, 2);
  expect(
    formatMetrics('etcd', [
      withValue({ name: 'x', type: 'histogram', help: '', bounds }, durations),
    ]),
  ).toContain(
    'x_bucket{le="1"} 0\nx_bucket{le="2"} 2\nx_bucket{le="+Inf"} 4\nx_sum 21\nx_count 4\n',
  );
  expect([0.25, 0.99].map((quantile) => estimateQuantile(durations, bounds, quantile))).toEqual([
    1.5, 2,
  ]);
  expect(estimateQuantile(EMPTY_DISTRIBUTION, bounds, 0.5)).toBeNull();
});

test("a member's metrics show its state, and its idle usage since its start", () => {
  const state = partial<MemberState>({
    raft: { lead: null },
    counters: {
      startedAt: 5e6,
      leaderChanges: 2,
      proposalsFailed: 3,
      fsyncDurations: EMPTY_DISTRIBUTION,
    },
    store: { bytes: { allocated: 400 } },
    config: { kv: { quota: 500 } },
  });
  const families = collectEtcdMetrics({ self: 'etcd/a', state, now: 15.3e6 });
  expect(
    Object.fromEntries(families.map(({ name, series }) => [name, series[0]?.value])),
  ).toMatchObject({
    etcd_server_has_leader: 0,
    etcd_server_leader_changes_seen_total: 2,
    etcd_server_proposals_failed_total: 3,
    etcd_mvcc_db_total_size_in_bytes: 400,
    etcd_server_quota_backend_bytes: 500,
    process_cpu_seconds_total: 0.25,
    process_resident_memory_bytes: 50 * 2 ** 20,
  });
});

test.each([
  ['activeQ', null, 'active'],
  ['backoffQ', null, 'backoff'],
  ['unschedulablePods', null, 'unschedulable'],
  ['unschedulablePods', 'SchedulingGates', 'gated'],
])('a pod in %s with the gate %s is pending as %s', (subQueue, gate, queue) => {
  const state = {
    queue: { pods: new Map([['a', { subQueue, gate }]]) },
    configuration: { leaderElection: { leaderElect: false } },
    election: { chart: { value: 'leading' } },
    connection: {},
  } as unknown as SchedulerState;
  const [pendingPods] = collectSchedulerMetrics({ self: 'scheduler/a', state, now: 0 });
  expect(pendingPods?.series.filter(({ value }) => value !== 0)).toEqual([
    { labels: { queue }, value: 1 },
  ]);
});

test("a scheduling attempt is counted under its pod's profile, with its duration", () => {
  const ctx = partial<SchedulerContext>({ now: 5_000, state: { attemptDurations: NO_SERIES } });
  countAttempt(ctx, pod('a', { spec: { schedulerName: 'batch' } }), 'scheduled', 2_000);
  expect(ctx.state.attemptDurations).toEqual([
    {
      labels: { profile: 'batch', result: 'scheduled' },
      value: { count: 1, sumMicros: 3_000, buckets: [0, 0, 1] },
    },
  ]);
});

test("a work queue's depth includes the keys that were added again during their sync", () => {
  const queue = { waiting: ['a', 'b'], again: ['c'], processing: ['c', 'd'] };
  const state = {
    controllers: new Map([['endpointslice-controller', { queue }]]),
  } as unknown as ControllersState;
  expect(listQueueDepths(state)).toEqual([{ labels: { name: 'endpoint_slice' }, value: 3 }]);
});
