import type { MemberView } from '../../src/sim/control-plane/etcd/viewTypes';

/** Builds a fixed etcd member view. This is the only test code that lists all of its fields. */
export function createMemberView(name: string, changes: Partial<MemberView> = {}): MemberView {
  return {
    kind: 'member',
    id: `etcd/${name}`,
    name,
    status: 'running',
    role: 'follower',
    isJoining: false,
    isEmpty: false,
    exit: '',
    membership: 'voter',
    term: 4,
    vote: 'e3',
    lead: 'e3',
    commit: 105,
    applied: 105,
    first: 97,
    last: 106,
    lastTerm: 4,
    snapshot: { index: 96, term: 2 },
    log: [
      { index: 104, term: 3, kind: 'write', label: 'y=1' },
      { index: 105, term: 4, kind: 'empty', label: '' },
      { index: 106, term: 4, kind: 'write', label: 'x=2' },
    ],
    durable: 106,
    syncingUntil: null,
    slowDisk: null,
    electionTimeout: 1_000_000,
    timer: null,
    heartbeatDueAt: null,
    quorumCheck: null,
    transferee: null,
    leaderSince: null,
    ballots: [],
    progress: [],
    waiting: [],
    ...changes,
  };
}
