/** Creates a member's disk, and rebuilds the member's state from it. */

import { AppendList } from '../../../base/kernel/appendList';
import { LinkedMap } from '../../../base/kernel/linkedMap';
import { EMPTY_DISTRIBUTION } from '../../../kube/component-base/metrics/distribution';
import type { KvStore, Membership } from '../../../kube/etcd-api/requests';
import { INACTIVE_LESSOR } from '../kv/leases';
import { EMPTY_CONFIGURATION } from '../raft/configuration';
import { createRaft } from '../raft/raft';
import type { Configuration, RaftLog } from '../raft/types';
import type { Disk, MemberConfig, MemberContext, MemberState } from '../types';
import { EMPTY_STORE } from './database';
import { findMemberRecord } from './membership';

/**
 * Creates a stopped member from its disk: a follower with no leader, applied up to its backend's
 * index.
 */
export function createMemberFromDisk(
  config: MemberConfig,
  disk: Disk,
  starts: number,
): MemberState {
  const { snapshot, backend } = disk;
  const raft = createRaft({
    id: config.name,
    options: config.raft,
    hardState: disk.hardState,
    log: getLogAfterSnapshot(disk.log, snapshot),
    config: backend.config,
    applied: backend.index,
    randomCounter: starts * 1_000_000,
  });
  return {
    config,
    status: 'stopped',
    leaving: false,
    joining: null,
    exit: '',
    clusterState: findMemberRecord(config.founders, config.name) === undefined ? 'existing' : 'new',
    connected: {},
    restored: null,
    archive: {},
    compactor: null,
    raft,
    disk,
    sync: null,
    appended: [],
    committedBy: [],
    delayed: [],
    slowDisk: null,
    syncs: 0,
    counters: {
      startedAt: 0,
      leaderChanges: 0,
      proposalsFailed: 0,
      fsyncDurations: EMPTY_DISTRIBUTION,
    },
    store: backend.store,
    phase: 0,
    ticks: 0,
    tickDueAt: -1,
    starts,
    roleSince: 0,
    leadElectedAt: null,
    lastMessageAt: LinkedMap.empty(),
    waiting: [],
    watchers: [],
    notifiedRevision: backend.store.revision,
    lessor: INACTIVE_LESSOR,
    defrag: null,
    inbox: [],
  };
}

function getLogAfterSnapshot(log: RaftLog, snapshot: Disk['snapshot']): RaftLog {
  const dropCount = snapshot.index - log.snapshot.index;
  const entries = log.entries.drop(dropCount);
  const last = entries.last?.index ?? snapshot.index;
  return {
    snapshot: { index: snapshot.index, term: snapshot.term, config: snapshot.config, data: null },
    entries,
    stable: last,
  };
}

/** Creates a data directory that holds a snapshot and no later entries. */
export function createSnapshotDisk(store: KvStore, index: number, term: number): Disk {
  const names = Object.keys(store.cluster.members);
  const learners = names.filter((name) => store.cluster.members[name]?.isLearner);
  const voters = names.filter((name) => !learners.includes(name));
  const config: Configuration = { ...EMPTY_CONFIGURATION, voters, learners };
  return {
    identity: null,
    hardState: { term, vote: null, commit: index },
    log: { snapshot: { index, term, config, data: null }, entries: AppendList.of(), stable: index },
    snapshot: { index, term, config, store },
    backend: { index, config, store },
  };
}

/**
 * Creates an empty data directory. etcd's log starts with one entry per initial member, which later
 * members apply first. The simulated log starts after those entries, so every member starts from
 * the initial membership.
 */
export function createEmptyDisk(initialCluster: Membership): Disk {
  return createSnapshotDisk({ ...EMPTY_STORE, cluster: initialCluster }, 0, 0);
}

/**
 * Replaces the data directory and leaves the process stopped. Host properties, such as a slow disk
 * and the flags, are kept.
 */
export function mountDisk(ctx: MemberContext, disk: Disk): void {
  const { starts, syncs, slowDisk, config, clusterState, restored, archive } = ctx.member;
  const hostState = { syncs, slowDisk, clusterState, restored, archive, roleSince: ctx.now };
  ctx.member = { ...createMemberFromDisk(config, disk, starts), ...hostState };
}
