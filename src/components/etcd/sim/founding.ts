import { AppendList } from '../../../kernel/appendList';
import type { Founded } from '../../contract';
import type { ClusterSpec } from '../../spec';
import { applyCommand } from '../kv/apply';
import type { KvLimits, Membership } from '../kv/types';
import { memberId, releaseOf } from '../members';
import type { Entry, RaftOptions } from '../raft/types';
import type { Command, Disk, EtcdSpec, MemberConfig } from '../types';
import { emptyDisk, fromDisk } from './lifecycle';
import { identityIn, newMembership } from './membership';

/** etcd server/etcdserver/raft.go: maxInflightMsgs. */
const MAX_INFLIGHT = 512;

/** The members of a cluster before it starts, those who join later behind the others. */
export function founding({ etcd }: ClusterSpec, seed: number, later: readonly string[]): Founded[] {
  const founded = [...etcd.members, ...etcd.learners];
  const names = [...new Set([...founded, ...later])];
  const founders = newMembership(etcd.members, etcd.learners);
  const past = pastDisk(etcd, founders);
  return names.map((name) => {
    const config = { ...memberConfig(etcd, name, seed, founders), peers: names };
    const starts = founded.includes(name);
    const disk = starts ? { ...past, identity: identityIn(founders, name) } : emptyDisk(founders);
    return { id: memberId(name), state: fromDisk(config, disk, 0), starts };
  });
}

/** A voting member of a laboratory's cluster before it starts: Raft and a store, without the server's joining. */
export function foundMember(spec: EtcdSpec, name: string, seed: number, peersUnder: string) {
  const founders = newMembership(spec.members, spec.learners);
  const config = { ...memberConfig(spec, name, seed, founders), peersUnder, joins: false };
  return fromDisk(config, { ...emptyDisk(founders), identity: identityIn(founders, name) }, 0);
}

function memberConfig(
  spec: EtcdSpec,
  name: string,
  seed: number,
  founders: Membership,
): MemberConfig {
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
    release: releaseOf(spec),
    joins: spec.preset !== 'paper',
    isStrict: spec.strictReconfigCheck,
    autoCompaction: spec.autoCompaction,
    founders,
    peers: [],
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
function pastDisk(spec: EtcdSpec, founders: Membership): Disk {
  const { config, store: empty } = emptyDisk(founders).backend;
  const entries = past(spec);
  const compacted = Math.min(spec.compacted, entries.length);
  let store = empty;
  for (const entry of entries.slice(0, compacted))
    store = applyCommand(store, entry.data as Command, limitsOf(spec)).store;
  const term = entries[compacted - 1]?.term ?? 0;
  const last = entries.at(-1);
  return {
    identity: null,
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

/**
 * The shortest time to live: one and a half elections in whole seconds (etcdserver server.go, minTTL;
 * lessor.go). `election` in microseconds; 1 s gives the 2 s of the defaults.
 */
function minLeaseTtl(election: number): number {
  return Math.ceil((1.5 * election) / 1_000_000);
}
