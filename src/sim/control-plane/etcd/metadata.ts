/** Entity, event and lane names of etcd, for validation and search. */

import type { ClusterSpec } from '../../kube/config/spec';
import type { ComponentMetadata } from '../../kube/contract/contract';
import type { AnyAction } from '../../kube/contract/dispatch';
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

/** Lease requests forwarded to the leader, and the connection handshake between peers. */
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

/** Notes emitted by the etcd server rather than by Raft. */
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

export const etcdMetadata: ComponentMetadata = {
  entities: { etcd: getMemberNames },
  processes: { etcd: getMemberNames },
  hosts: getMemberNames,
  eventTypes: [
    ...Object.keys({ ...RAFT_MESSAGES, ...OTHER_MESSAGES, ...RAFT_NOTES }),
    ...SERVER_NOTES,
  ],
  laneIds: ['client', 'raft', 'log', 'net'],
};

function getMemberNames({ etcd }: ClusterSpec, actions: readonly AnyAction[]): string[] {
  return [...new Set([...etcd.members, ...etcd.learners, ...getAddedMembers(actions)])];
}

/**
 * Matches etcdctl's `member add`. The etcdctl parser is loaded lazily, so it cannot be used here.
 */
const MEMBER_ADD_PATTERN = /(?:^|\s)member\s+add\s+(?:--learner\s+)?([a-z][a-z0-9-]*)/;

/**
 * Returns the members that the actions add. It is separate from the action schemas, which a run
 * does not load.
 */
export function getAddedMembers(actions: readonly AnyAction[]): string[] {
  return actions.flatMap((action) => {
    if (action.do === 'addMember') return [String(action.member)];
    const [, name] =
      action.do === 'etcdctl' || action.do === 'kubectl'
        ? (MEMBER_ADD_PATTERN.exec(String(action.command)) ?? [])
        : [];
    return name === undefined ? [] : [name];
  });
}
