/** The metrics of an etcd member (server/etcdserver/metrics.go, wal and mvcc). */

import { type Distribution, FSYNC_BOUNDS } from '../../kube/component-base/metrics/distribution';
import {
  collectProcessMetrics,
  readProcessUsage,
  type ScrapeTarget,
} from '../../kube/component-base/metrics/processUsage';
import { type MetricFamily, withValue } from '../../kube/component-base/metrics/series';
import type { MemberState } from './types';

export interface EtcdReadings {
  readonly hasLeader: boolean;
  readonly leaderChanges: number;
  readonly proposalsFailed: number;
  readonly fsyncDurations: Distribution;
  readonly dbBytes: number;
  readonly quotaBytes: number;
}

export function readEtcd({ raft, counters, store, config }: MemberState): EtcdReadings {
  const { leaderChanges, proposalsFailed, fsyncDurations } = counters;
  return {
    hasLeader: raft.lead !== null,
    leaderChanges,
    proposalsFailed,
    fsyncDurations,
    dbBytes: store.bytes.allocated,
    quotaBytes: config.kv.quota,
  };
}

export function collectEtcdMetrics(target: ScrapeTarget<MemberState>): MetricFamily[] {
  const readings = readEtcd(target.state);
  return [
    withValue(
      {
        name: 'etcd_server_has_leader',
        type: 'gauge',
        help: 'Whether or not a leader exists. 1 is existence, 0 is not.',
      },
      Number(readings.hasLeader),
    ),
    withValue(
      {
        name: 'etcd_server_leader_changes_seen_total',
        type: 'counter',
        help: 'The number of leader changes seen.',
      },
      readings.leaderChanges,
    ),
    withValue(
      {
        name: 'etcd_server_proposals_failed_total',
        type: 'counter',
        help: 'The total number of failed proposals seen.',
      },
      readings.proposalsFailed,
    ),
    withValue(
      {
        name: 'etcd_disk_wal_fsync_duration_seconds',
        type: 'histogram',
        help: 'The latency distributions of fsync called by WAL.',
        bounds: FSYNC_BOUNDS,
      },
      readings.fsyncDurations,
    ),
    withValue(
      {
        name: 'etcd_mvcc_db_total_size_in_bytes',
        type: 'gauge',
        help: 'Total size of the underlying database physically allocated in bytes.',
      },
      readings.dbBytes,
    ),
    withValue(
      {
        name: 'etcd_server_quota_backend_bytes',
        type: 'gauge',
        help: 'Current backend storage quota size in bytes.',
      },
      readings.quotaBytes,
    ),
    ...collectProcessMetrics(readProcessUsage('etcd', target, target.state.counters.startedAt)),
  ];
}
