import type { Names, Told } from '../contract';
import type { ClusterSpec } from '../spec';
import type { Deed } from '../verb';
import { roleSentence } from './memberWords';
import type { MessageType, RaftNote } from './raft/types';
import type {
  DialAnswerBody,
  DialBody,
  FireableEvent,
  LeaseAnswerBody,
  LeaseForwardBody,
  MemberView,
} from './types';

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

const FIRED: Readonly<Record<FireableEvent, Told>> = {
  TIMER_FIRED: {
    en: (whom) => `force the timeout of ${whom}`,
    ko: (whom) => `${whom} 타임아웃 강제`,
  },
  TIMEOUT_NOW: {
    en: (whom) => `let ${whom} campaign at once`,
    ko: (whom) => `${whom} 즉시 출마`,
  },
  QUORUM_CHECKED: {
    en: (whom) => `force the quorum check of ${whom}`,
    ko: (whom) => `${whom} 쿼럼 확인 강제`,
  },
  HIGHER_TERM: {
    en: (whom) => `show ${whom} a higher term`,
    ko: (whom) => `${whom}에 더 높은 임기`,
  },
};

export const etcdNames: Names = {
  entities: { etcd: membersOf },
  processes: { etcd: membersOf },
  fired: FIRED,
  machines: membersOf,
  happenings: [
    ...Object.keys({ ...RAFT_MESSAGES, ...OTHER_MESSAGES, ...RAFT_NOTES }),
    ...SERVER_NOTES,
  ],
  lanes: {
    client: { en: 'client', ko: '클라이언트' },
    raft: { en: 'raft', ko: 'raft' },
    log: { en: 'log', ko: '로그' },
    net: { en: 'net', ko: '네트워크' },
  },
  found: {
    member: (member: MemberView, { network }) => ({
      id: member.id,
      title: { en: member.name, ko: member.name },
      detail: roleSentence(member, network),
      words: `${member.id} member 멤버`,
    }),
  },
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
