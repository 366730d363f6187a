import type { Names } from '../contract';
import type { Deed } from '../dispatch';
import type { ClusterSpec } from '../spec';
import type { MessageType, RaftNote } from './raft/types';
import type { DialAnswerBody, DialBody, LeaseAnswerBody, LeaseForwardBody } from './types';

/** Messages between members, by their names in raftpb. */
export const RAFT_MESSAGES: Readonly<Record<MessageType, true>> = {
  App: true,
  AppResp: true,
  Vote: true,
  VoteResp: true,
  PreVote: true,
  PreVoteResp: true,
  Snap: true,
  Heartbeat: true,
  HeartbeatResp: true,
  TimeoutNow: true,
  Prop: true,
  ReadIndex: true,
  ReadIndexResp: true,
  TransferLeader: true,
};

/** What a member asks the leader about leases, and its peers when it starts. */
const OTHER_MESSAGES: Readonly<
  Record<(LeaseForwardBody | LeaseAnswerBody | DialBody | DialAnswerBody)['type'], true>
> = {
  Dial: true,
  DialAnswer: true,
  LeaseForward: true,
  LeaseAnswer: true,
};

const RAFT_NOTES: Readonly<Record<RaftNote['kind'], true>> = {
  role: true,
  transition: true,
  term: true,
  lead: true,
  vote: true,
  ballot: true,
  append: true,
  truncate: true,
  commit: true,
  progress: true,
  config: true,
  snapshot: true,
  read: true,
  quorumCheck: true,
  ignored: true,
  transfer: true,
};

/** Notes of the server around Raft. */
const SERVER_NOTES = [
  'answered',
  'refused',
  'dropped',
  'stored',
  'txn',
  'compacted',
  'leaseGranted',
  'renewed',
  'leaseExpired',
  'leaseEnded',
  'leasesExtended',
  'alarm',
  'defrag',
  'autoCompaction',
  'joined',
  'exited',
  'wiped',
  'restored',
  'forced',
];

export const etcdNames: Names = {
  entities: { etcd: membersOf },
  processes: { etcd: membersOf },
  machines: membersOf,
  happenings: [
    ...Object.keys({ ...RAFT_MESSAGES, ...OTHER_MESSAGES, ...RAFT_NOTES }),
    ...SERVER_NOTES,
  ],
  laneIds: ['client', 'raft', 'log', 'net'],
};

function membersOf({ etcd }: ClusterSpec, done: readonly Deed[]): string[] {
  return [...new Set([...etcd.members, ...etcd.learners, ...addedMembers(done)])];
}

/** Of etcdctl; read here, since its parser is not there for every run. */
const MEMBER_ADD = /(?:^|\s)member\s+add\s+(?:--learner\s+)?([a-z][a-z0-9-]*)/;

/** Members that come to exist through what is done. Apart from the verbs' schemas, which no run needs. */
export function addedMembers(done: readonly Deed[]): string[] {
  return done.flatMap((deed) => {
    if (deed.do === 'addMember') return [String(deed.member)];
    const [, name] = deed.do === 'etcdctl' ? (MEMBER_ADD.exec(String(deed.command)) ?? []) : [];
    return name === undefined ? [] : [name];
  });
}
