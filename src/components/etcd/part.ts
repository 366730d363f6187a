import type { Component } from '../../kernel/types';
import type { ClusterWorld, SimPart } from '../contract';
import { hex } from './kv/words';
import { foremost, memberId, memberName, membersIn } from './members';
import { keysAt, prefixInterval } from './mvcc/keys';
import { addedMembers } from './names';
import { viewLamp, viewMember } from './observe';
import { majority } from './raft/commit';
import { isMember } from './raft/configuration';
import type { RaftWitness } from './raft/invariants';
import { lastIndex } from './raft/log';
import { founding } from './sim/founding';
import { member } from './sim/member';
import type { MemberState } from './types';

/** An etcd cluster, as the simulation knows it. */
export const etcd: SimPart = {
  kinds: ['etcd'],
  // Whoever is founded here has a member's state.
  reacting: () => () => member as unknown as Component,
  found: founding,
  joining: (_cluster, done) => [...new Set(addedMembers(done))],
  machineOf: memberName,
  machines(world) {
    const members = membersOf(world);
    return { names: members.map(({ config }) => config.name), voters: voterNames(members) };
  },
  *view({ world, recall }) {
    const members = membersOf(world);
    const cluster = foremost(members);
    for (const state of members)
      yield [memberId(state.config.name), viewMember(state, recall, cluster ?? state)];
    yield ['lamp', viewLamp(world.witness as RaftWitness, members, recall)];
  },
  outcome: ({ world, at }) => outcomeOfEtcd(world, at),
};

/** Members that take part, have ever run, or have been added and wait to be started. */
function membersOf(world: ClusterWorld): MemberState[] {
  const all = membersIn(world);
  const known = foremost(all)?.raft.config;
  return all.filter(
    ({ starts, config }) => starts > 0 || (known !== undefined && isMember(known, config.name)),
  );
}

/** Voters in the newest configuration that any member has applied. */
function voterNames(members: readonly MemberState[]): readonly string[] {
  return foremost(members)?.raft.config.voters ?? [];
}

/** What has become of a cluster, as plain data that expectations and facts look into. */
export interface EtcdOutcome {
  readonly etcd: {
    readonly leaderCount: number;
    /** The leader of the newest term; '' when nobody leads. */
    readonly leader: string;
    readonly term: number;
    /** How many have a vote, and how many of them make a majority, at the member that has applied most. */
    readonly voters: number;
    readonly quorum: number;
    readonly members: Readonly<Record<string, MemberOutcome>>;
  };
  readonly raft: { readonly violations: number; readonly broken: readonly string[] };
}

/** `at` = the instant, in microseconds. */
function outcomeOfEtcd(world: ClusterWorld, at: number): EtcdOutcome {
  const members = Object.fromEntries(
    membersIn(world).map((state) => [state.config.name, outcomeOfMember(state, at)]),
  );
  const leaders = Object.entries(members)
    .filter(([, { role, status }]) => role === 'leader' && status !== 'stopped')
    .sort(([, a], [, b]) => b.term - a.term);
  const { violations } = world.witness as RaftWitness;
  const voters = voterNames(membersIn(world)).length;
  return {
    etcd: {
      leaderCount: leaders.length,
      leader: leaders[0]?.[0] ?? '',
      term: Math.max(0, ...Object.values(members).map(({ term }) => term)),
      voters,
      quorum: majority(voters),
      members,
    },
    raft: {
      violations: violations.length,
      broken: [...new Set(violations.map(({ invariant }) => invariant))],
    },
  };
}

/** What expectations and facts find of a member. */
interface MemberOutcome {
  readonly status: string;
  /** Whether it lets clients in. */
  readonly serving: boolean;
  /** Why its process has ended by itself, verbatim; '' = it has not. */
  readonly exit: string;
  readonly role: string;
  readonly term: number;
  readonly lead: string;
  /** Whom it voted for in its term; '' = nobody. */
  readonly vote: string;
  readonly commit: number;
  readonly applied: number;
  readonly last: number;
  readonly revision: number;
  readonly keys: Readonly<Record<string, string>>;
  /** What lies before this revision cannot be read any more; 0 = nothing is compacted. */
  readonly compacted: number;
  readonly records: Readonly<Record<string, RecordOutcome>>;
  /** By their ids as etcdctl writes them. */
  readonly leases: Readonly<Record<string, LeaseOutcome>>;
  readonly alarms: number;
  /** Bytes of the database file. */
  readonly size: number;
}
interface RecordOutcome {
  readonly create: number;
  readonly mod: number;
  readonly version: number;
}
interface LeaseOutcome {
  /** Seconds that were granted. */
  readonly ttl: number;
  /** Milliseconds that are left; -1 where nobody counts them: only the leader does. */
  readonly remaining: number;
  readonly keys: number;
}
function outcomeOfMember(state: MemberState, at: number): MemberOutcome {
  const { raft, status, store, lessor } = state;
  const found = () => keysAt(store, prefixInterval(''), store.revision);
  return {
    status,
    serving: status === 'running' && state.joining === null,
    exit: state.exit,
    role: raft.role,
    term: raft.term,
    lead: raft.lead ?? '',
    vote: raft.vote ?? '',
    commit: raft.commit,
    applied: raft.applied,
    last: lastIndex(raft.log),
    revision: store.revision,
    // A store may hold thousands of keys, and who asks for a term wants none of them.
    get keys() {
      return Object.fromEntries(found().map(({ key, value }) => [key, value]));
    },
    compacted: store.compacted,
    get records() {
      return Object.fromEntries(
        found().map(({ key, create, mod, version }) => [key, { create, mod, version }]),
      );
    },
    get leases() {
      const leases = [...store.leases.values()].map(({ id, ttl, keys }) => {
        const ends = lessor.expiry[id];
        const remaining = ends === undefined ? -1 : Math.max(0, Math.round((ends - at) / 1_000));
        return [hex(id), { ttl, remaining, keys: keys.size }] as const;
      });
      return Object.fromEntries(leases);
    },
    alarms: store.alarms.length,
    size: store.bytes.allocated,
  };
}
