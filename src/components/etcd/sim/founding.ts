import { AppendList } from '../../../kernel/appendList';
import type { Founded } from '../../contract';
import type { ClusterSpec } from '../../spec';
import { applyCommand } from '../kv/apply';
import type { KvLimits, Store } from '../kv/types';
import type { Configuration, Entry, RaftOptions } from '../raft/types';
import type { Command, Disk, EtcdSpec, MemberConfig } from '../types';
import { EMPTY_STORE } from './database';
import { fromDisk } from './member';

/** etcd server/etcdserver/raft.go: maxInflightMsgs. */
const MAX_INFLIGHT = 512;

/** The members of a cluster before it starts, those who join later behind the others. */
export function founding({ etcd }: ClusterSpec, seed: number, later: readonly string[]): Founded[] {
  const founded = [...etcd.members, ...etcd.learners];
  const disk = pastDisk(etcd);
  const blank = emptyDisk(foundingConfiguration(etcd));
  const one = (name: string, held: Disk, starts: boolean) => ({
    id: `etcd/${name}`,
    state: fromDisk(memberConfig(etcd, name, seed), held, 0),
    starts,
  });
  return [
    ...founded.map((name) => one(name, disk, true)),
    ...later.filter((name) => !founded.includes(name)).map((name) => one(name, blank, false)),
  ];
}

/** A voting member of a cluster without a past, before it starts. */
export function foundMember(spec: EtcdSpec, name: string, seed: number, peersUnder: string) {
  const config = { ...memberConfig(spec, name, seed), peersUnder };
  return fromDisk(config, emptyDisk(foundingConfiguration(spec)), 0);
}

function memberConfig(spec: EtcdSpec, name: string, seed: number): MemberConfig {
  return {
    name,
    seed,
    tick: spec.tick,
    raft: raftOptions(spec, name, seed),
    fsync: spec.fsync,
    snapshotCount: spec.snapshotCount,
    snapshotCatchUp: spec.snapshotCatchUp,
    initialElectionTickAdvance: spec.initialElectionTickAdvance,
    kv: limitsOf(spec),
    retriesReads: spec.preset !== 'etcd-3.4',
  };
}

function limitsOf({ quota, tick, electionTicks, preset }: EtcdSpec): KvLimits {
  return {
    quota,
    minLeaseTtl: minLeaseTtl(tick * electionTicks),
    ...(preset === 'etcd-3.4' && { losesDeletion: true }),
  };
}

function raftOptions(spec: EtcdSpec, name: string, seed: number): RaftOptions {
  return {
    electionTick: spec.electionTicks,
    heartbeatTick: spec.heartbeatTicks,
    preVote: spec.preVote,
    checkQuorum: spec.checkQuorum,
    stepDownOnRemoval: false,
    disableProposalForwarding: false,
    readOnly: spec.readOnly,
    maxInflight: MAX_INFLIGHT,
    maxSizePerMsg: spec.maxSizePerMessage,
    timeout: { kind: 'drawn', ...spec.timeoutTicks, seed, stream: `etcd/${name}/timeout` },
    rules: spec.rules,
  };
}

/** The disk of a member of a cluster that has a past: `history` committed, `compacted` of it in a snapshot. */
function pastDisk(spec: EtcdSpec): Disk {
  const config = foundingConfiguration(spec);
  const entries = past(spec);
  const compacted = Math.min(spec.compacted, entries.length);
  let store: Store = EMPTY_STORE;
  for (const entry of entries.slice(0, compacted))
    store = applyCommand(store, entry.data as Command, limitsOf(spec)).store;
  const term = entries[compacted - 1]?.term ?? 0;
  const last = entries.at(-1);
  return {
    hardState: { term: last?.term ?? 0, vote: null, commit: last?.index ?? 0 },
    log: {
      snapshot: { index: compacted, term, config, data: null },
      entries: AppendList.of(entries.slice(compacted)),
      stable: last?.index ?? 0,
    },
    snapshot: { index: compacted, term, config, store },
    backend: { index: compacted, config, store },
  };
}

function past(spec: EtcdSpec): Entry[] {
  const entries: Entry[] = [];
  for (const { term, entries: count } of spec.history) {
    for (let i = 0; i < count; i += 1) {
      const index = entries.length + 1;
      const data: Command = {
        op: 'put',
        key: 'past',
        value: String(index),
        origin: '',
        request: '',
      };
      entries.push({ term, index, data, size: 8 });
    }
  }
  return entries;
}

function foundingConfiguration(spec: EtcdSpec): Configuration {
  return {
    voters: spec.members,
    outgoing: [],
    learners: spec.learners,
    learnersNext: [],
    autoLeave: false,
  };
}

/**
 * A member that joins later. etcd's log begins with an entry for each founding member, which it will apply
 * first; ours begins behind them, so it starts with their configuration, of which it is no part.
 */
function emptyDisk(config: Configuration): Disk {
  return {
    hardState: { term: 0, vote: null, commit: 0 },
    log: {
      snapshot: { index: 0, term: 0, config, data: null },
      entries: AppendList.of(),
      stable: 0,
    },
    snapshot: { index: 0, term: 0, config, store: EMPTY_STORE },
    backend: { index: 0, config, store: EMPTY_STORE },
  };
}

/**
 * The shortest time to live: one and a half elections in whole seconds (etcdserver server.go, minTTL;
 * lessor.go). `election` in microseconds; 1 s gives the 2 s of the defaults.
 */
function minLeaseTtl(election: number): number {
  return Math.ceil((1.5 * election) / 1_000_000);
}
