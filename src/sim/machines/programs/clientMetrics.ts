/** The metrics of the scheduler and the controller manager, which are clients of the API server. */

import { ATTEMPT_BOUNDS } from '../../control-plane/scheduler/framework/attemptDurations';
import type { QueuedPod, SchedulerState } from '../../control-plane/scheduler/types';
import { isLeading } from '../../kube/client/leaderElection';
import {
  collectProcessMetrics,
  readProcessUsage,
  type ScrapeTarget,
} from '../../kube/component-base/metrics/processUsage';
import {
  type MetricDefinition,
  type MetricFamily,
  type Series,
  withSeries,
} from '../../kube/component-base/metrics/series';
import type { ControllersState } from '../../kube/controller-runtime/types';

const PENDING_PODS: MetricDefinition = {
  name: 'scheduler_pending_pods',
  type: 'gauge',
  help: "[STABLE] Number of pending pods, by the queue type. 'active' means number of pods in activeQ; 'backoff' means number of pods in backoffQ; 'unschedulable' means number of pods in unschedulablePods that the scheduler attempted to schedule and failed; 'gated' is the number of unschedulable pods that the scheduler never attempted to schedule because they are gated.",
  labelNames: ['queue'],
};

const ATTEMPT_DURATION: MetricDefinition = {
  name: 'scheduler_scheduling_attempt_duration_seconds',
  type: 'histogram',
  help: '[STABLE] Scheduling attempt latency in seconds (scheduling algorithm + binding)',
  labelNames: ['profile', 'result'],
  bounds: ATTEMPT_BOUNDS,
};

const QUEUE_DEPTH: MetricDefinition = {
  name: 'workqueue_depth',
  type: 'gauge',
  help: '[ALPHA] Current depth of workqueue',
  labelNames: ['name'],
};

const CLIENT_REQUESTS: MetricDefinition = {
  name: 'rest_client_requests_total',
  type: 'counter',
  help: '[ALPHA] Number of HTTP requests, partitioned by status code, method, and host.',
  labelNames: ['code', 'host', 'method'],
};

const LEADER_STATUS: MetricDefinition = {
  name: 'leader_election_master_status',
  type: 'gauge',
  help: "[ALPHA] Gauge of if the reporting system is master of the relevant lease, 0 indicates backup, 1 indicates master. 'name' is the string used to identify the lease. Please make sure to group by name.",
  labelNames: ['name'],
};

export function collectSchedulerMetrics(target: ScrapeTarget<SchedulerState>): MetricFamily[] {
  const { queue, attemptDurations, configuration, startedAt } = target.state;
  const queueNames = [...queue.pods.values()].map(getQueueLabel);
  const pending = ['active', 'backoff', 'gated', 'unschedulable'].map((name) => ({
    labels: { queue: name },
    value: queueNames.filter((other) => other === name).length,
  }));
  return [
    withSeries(PENDING_PODS, pending),
    withSeries(ATTEMPT_DURATION, attemptDurations),
    ...collectClientMetrics(target.state, configuration.leaderElection.leaderElect),
    ...collectProcessMetrics(readProcessUsage('kube-scheduler', target, startedAt)),
  ];
}

function getQueueLabel({ subQueue, gate }: QueuedPod): string {
  if (subQueue === 'activeQ') return 'active';
  // The remaining sub-queues hold pods in backoff.
  if (subQueue !== 'unschedulablePods') return 'backoff';
  return gate === null ? 'unschedulable' : 'gated';
}

export function collectManagerMetrics(target: ScrapeTarget<ControllersState>): MetricFamily[] {
  const { state } = target;
  return [
    withSeries(QUEUE_DEPTH, listQueueDepths(state)),
    ...collectClientMetrics(state, state.flags['leader-elect']),
    ...collectProcessMetrics(readProcessUsage('kube-controller-manager', target, state.startedAt)),
  ];
}

function collectClientMetrics(
  state: SchedulerState | ControllersState,
  hasElection: boolean,
): MetricFamily[] {
  const status = { labels: { name: state.election.name }, value: Number(isLeading(state)) };
  return [
    withSeries(CLIENT_REQUESTS, state.connection.resultCounts ?? []),
    withSeries(LEADER_STATUS, hasElection ? [status] : []),
  ];
}

/** The name of each controller's main queue, by the controller's name without `-controller`. */
const QUEUE_NAMES: ReadonlyMap<string, string> = new Map([
  ...'cronjob daemonset deployment disruption job namespace replicaset serviceaccount statefulset'
    .split(' ')
    .map((name) => [name, name] as const),
  ['bootstrap-signer', 'bootstrap_signer_queue'],
  ['certificatesigningrequest-approving', 'certificate'],
  ['certificatesigningrequest-signing', 'certificate'],
  ['clusterrole-aggregation', 'ClusterRoleAggregator'],
  ['endpoints', 'endpoint'],
  ['endpointslice', 'endpoint_slice'],
  ['endpointslice-mirroring', 'endpoint_slice_mirroring'],
  ['ephemeral-volume', 'ephemeral_volume'],
  ['garbage-collector', 'garbage_collector_attempt_to_delete'],
  ['node-lifecycle', 'node_lifecycle_controller'],
  ['persistentvolume-expander', 'volume_expand'],
  ['persistentvolume-protection', 'pvprotection'],
  ['persistentvolumeclaim-protection', 'pvcprotection'],
  ['replicationcontroller', 'replicationmanager'],
  ['resourcequota', 'resource_quota_primary'],
  ['root-ca-certificate-publisher', 'root_ca_cert_publisher'],
  ['token-cleaner', 'token_cleaner'],
  ['ttl', 'ttlcontroller'],
  ['ttl-after-finished', 'ttl_jobs_to_delete'],
]);

/**
 * Returns `workqueue_depth` for each controller. The depth includes keys that were added again
 * while a worker was processing them (client-go workqueue, Add).
 */
export function listQueueDepths({ controllers }: ControllersState): Series<number>[] {
  return [...controllers].flatMap(([controller, { queue }]) => {
    const name = QUEUE_NAMES.get(controller.replace(/-controller$/, ''));
    return name ? { labels: { name }, value: queue.waiting.length + queue.again.length } : [];
  });
}
