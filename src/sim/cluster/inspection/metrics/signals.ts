/**
 * Reads the few metrics that the UI's charts plot. The values equal those that a scrape of
 * `/metrics` would return at the same time.
 */

import { sumBy } from '../../../base/kernel/lists';
import type { Micros, World } from '../../../base/kernel/types';
import { countWaitingCopies } from '../../../control-plane/apiserver/load/seating';
import {
  listResponseCounts,
  readServerUsage,
} from '../../../control-plane/apiserver/metrics/serverReadings';
import type { ApiServerState } from '../../../control-plane/apiserver/types';
import { type EtcdReadings, readEtcd } from '../../../control-plane/etcd/etcdMetrics';
import type { MemberState } from '../../../control-plane/etcd/types';
import type { SchedulerState } from '../../../control-plane/scheduler/types';
import {
  type Distribution,
  EMPTY_DISTRIBUTION,
  mergeDistributions,
} from '../../../kube/component-base/metrics/distribution';
import type { ProcessUsage, ScrapeTarget } from '../../../kube/component-base/metrics/processUsage';
import { toScrapeTarget } from '../../../nodes/kubelet/programUsage';

export interface Signals {
  readonly apiServers: readonly ApiServerSignals[];
  readonly etcd: readonly EtcdSignals[];
  /**
   * The highest `scheduler_pending_pods` of any scheduler. The values are not summed, because a
   * standby scheduler queues the same pods.
   */
  readonly pendingPods: number;
}

/** `starts` is how often the process has started. Its counters are reset to zero at each start. */
interface ProcessSignals {
  readonly name: string;
  readonly isRunning: boolean;
  readonly starts: number;
}

export interface ApiServerSignals extends ProcessSignals, ProcessUsage {
  /** `apiserver_request_duration_seconds`, without watches and streams. */
  readonly requestDurations: Distribution;
  /** These two are `apiserver_request_total` for all status codes, and for 429. */
  readonly responses: number;
  readonly tooManyRequests: number;
  /** `apiserver_flowcontrol_rejected_requests_total`. */
  readonly rejected: number;
  /** `apiserver_flowcontrol_current_inqueue_requests`. */
  readonly inQueue: number;
}

export interface EtcdSignals extends ProcessSignals, EtcdReadings {}

/**
 * Returns the signals at the time `at`. API servers and etcd members that have never started are
 * left out.
 */
export function readSignals({ entities }: Pick<World, 'entities'>, at: Micros): Signals {
  const apiServers: ApiServerSignals[] = [];
  const etcd: EtcdSignals[] = [];
  let pendingPods = 0;
  // An entity's ID starts with its kind, which determines the type of its state.
  for (const [self, { state }] of entities) {
    if (self.startsWith('apiserver/'))
      apiServers.push(
        readServer(toScrapeTarget({ self, state: state as ApiServerState, entities, now: at })),
      );
    else if (self.startsWith('etcd/')) etcd.push(readMember(state as MemberState));
    else if (self.startsWith('scheduler/'))
      pendingPods = Math.max(pendingPods, (state as SchedulerState).queue.pods.size);
  }
  const hasStarted = ({ starts }: ProcessSignals) => starts > 0;
  return {
    apiServers: apiServers.filter(hasStarted),
    etcd: etcd.filter(hasStarted),
    pendingPods,
  };
}

function readMember(state: MemberState): EtcdSignals {
  const { config, status, starts } = state;
  return { name: config.name, isRunning: status !== 'stopped', starts, ...readEtcd(state) };
}

function readServer(target: ScrapeTarget<ApiServerState>): ApiServerSignals {
  const { name, status, starts, counters, inFlight } = target.state;
  const isRunning = status !== 'stopped';
  const responses = listResponseCounts(target.state);
  const countCodes = (min: number, max: number) =>
    sumBy(responses, ({ labels, value }) => {
      const code = Number(labels.code);
      return code >= min && code <= max ? value : 0;
    });
  let requestDurations = EMPTY_DISTRIBUTION;
  for (const { labels, value } of counters.responses)
    if (labels.verb !== 'WATCH' && labels.verb !== 'CONNECT')
      requestDurations = mergeDistributions(requestDurations, value);
  return {
    name,
    isRunning,
    starts,
    requestDurations,
    responses: countCodes(100, 599),
    tooManyRequests: countCodes(429, 429),
    rejected: sumBy(counters.rejected, ({ value }) => value),
    inQueue: sumBy(inFlight, countWaitingCopies),
    ...(isRunning ? readServerUsage(target) : { cpuSeconds: 0, memoryBytes: 0 }),
  };
}
