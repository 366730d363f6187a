import type { Effect, EntityId, EventId, Micros, Occurrence } from '../../kernel/types';
import type { LatencyModel, ReachableBody, UnreachableBody } from '../network/types';
import type {
  KvLimits,
  KvRequest,
  KvResponse,
  Lessor,
  LocalRequest,
  LocalResponse,
  MemberRequest,
  Membership,
  Store,
  Watcher,
  WatchResponseBody,
} from './kv/types';
import type {
  Configuration,
  HardState,
  Message,
  Progress,
  RaftDraft,
  RaftLog,
  RaftOptions,
  RaftState,
  Role,
} from './raft/types';
import type { GrpcCode } from './sim/errors';

/** One etcd member: its Raft node, its disk, its key space and the requests that wait at it. */

export interface MemberConfig {
  readonly name: string;
  readonly seed: number;
  readonly tick: Micros;
  readonly raft: RaftOptions;
  readonly fsync: LatencyModel;
  readonly snapshotCount: number;
  readonly snapshotCatchUp: number;
  readonly initialElectionTickAdvance: boolean;
  readonly kv: KvLimits;
  readonly release: Release;
  /** etcd's server is around Raft: it joins before it serves, and knows who is connected. False = Raft and a store. */
  readonly joins: boolean;
  /** --strict-reconfig-check. */
  readonly isStrict: boolean;
  readonly autoCompaction: AutoCompaction | null;
  /** The cluster that its flags describe (--initial-cluster), and everybody whom it may ask for another one. */
  readonly founders: Membership;
  readonly peers: readonly string[];
  /** Ids of its peers begin with this; absent = `etcd/`. The laboratory has several clusters in one world. */
  readonly peersUnder?: string;
}

export type Release = '3.4' | '3.5';

/** --auto-compaction-mode with its retention: microseconds for `periodic`, else revisions. */
export interface AutoCompaction {
  readonly mode: 'periodic' | 'revision';
  readonly retention: number;
}

/** Whose data directory it is; ids are sixteen hexadecimal digits. */
export interface Identity {
  readonly cluster: string;
  readonly member: string;
  /** The history that its log is part of. A restore or a forced cluster begins another; only bystanders know of it. */
  readonly lineage: string;
  /** When an operator has begun it; 0 for the founders'. */
  readonly since: Micros;
}

/** What survives a crash: exactly what the last finished sync has written. */
export interface Disk {
  /** null = the data directory is empty. */
  readonly identity: Identity | null;
  readonly hardState: HardState;
  readonly log: RaftLog;
  /** The newest snapshot file. */
  readonly snapshot: StoredSnapshot;
  /** The applied key space as the backend has it; what the log holds beyond is applied again at a start. */
  readonly backend: Backend;
}
export interface StoredSnapshot {
  readonly index: number;
  readonly term: number;
  readonly config: Configuration;
  readonly store: Store;
}

/** Applied state with the index that it stands for (etcd's consistent index). */
export interface Backend {
  readonly index: number;
  readonly config: Configuration;
  readonly store: Store;
}

/** A write to the disk that is under way, and what waits for it. */
export interface Sync {
  readonly doneAt: Micros;
  /** It lasts longer than a tick. etcd's loop waits for the disk and takes no ticks meanwhile (etcdserver raft.go, start). */
  readonly isStalling: boolean;
  /** What the server knew of Raft when it began; it learns nothing new until it takes the next Ready. */
  readonly known: Pick<RaftState, 'lead' | 'term' | 'commit'>;
  readonly disk: Disk;
  /** Messages to others that may leave afterwards, and to itself. */
  readonly messages: readonly Message[];
}

/** A message, and the event to which it is due. */
export interface Delayed {
  readonly message: Message;
  readonly event: EventId;
}

/** Entries of the log, and the event that has brought them. */
export interface Appended {
  readonly first: number;
  readonly last: number;
  readonly event: EventId;
}

/** What an entry of the log asks the store to do: a plain put, or anything else that etcd can be asked for. */
export type Command = (
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'kv'; readonly kv: KvRequest; readonly token: string | null }
) & {
  /** The member that answers the client, and the request's id there; '' = nobody waits. */
  readonly origin: string;
  readonly request: string;
};

/** A client's request at the member that received it. */
export interface Waiting {
  /** Unique in the run: `client/c1#4`. */
  readonly id: string;
  readonly client: EntityId;
  readonly operation: Operation;
  readonly since: Micros;
  /** In which it has come. */
  readonly event: EventId;
  readonly dueAt: Micros;
  /** When its client will have gone. */
  readonly deadline: Micros | undefined;
  /** blocked: no leader to propose to · proposed: waits for apply · reading: waits for its index · applying: waits until that index is applied. */
  readonly stage: 'blocked' | 'proposed' | 'reading' | 'applying';
  /** Index that must be applied before the read is answered. */
  readonly readIndex: number;
}
export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string; readonly consistency: Consistency }
  | {
      readonly op: 'kv';
      readonly kv: KvRequest | LocalRequest;
      /** What a login has handed out; absent without one. */
      readonly token?: string;
    };

export interface MemberState {
  readonly config: MemberConfig;
  readonly status: 'running' | 'stopped' | 'paused';
  /** Has received SIGTERM and hands its leadership over before it stops. */
  readonly leaving: boolean;
  /** How far a process has come that serves no client yet; null = it serves, or is stopped. */
  readonly joining: Joining | null;
  /** Why the process has ended by itself, as its log says it; '' = it has not. */
  readonly exit: string;
  /** --initial-cluster-state: what it does with an empty data directory. */
  readonly clusterState: ClusterState;
  /** Since when each peer has been connected; absent = it is not. */
  readonly connected: Readonly<Record<string, Micros>>;
  /** A restored data directory beside the one in use: a start takes it only if its flags name it. */
  readonly restored: { readonly directory: string; readonly disk: Disk } | null;
  /** What the automatic compaction remembers: revisions of the past, and when it is due next. */
  readonly compactor: { readonly revisions: readonly number[]; readonly dueAt: Micros } | null;
  readonly raft: RaftState;
  readonly disk: Disk;
  readonly sync: Sync | null;
  /** To whom the entries are due that are not applied yet: they may leave long after they have come. */
  readonly appended: readonly Appended[];
  /** The events in which it has learned of commits that it has yet to apply. */
  readonly committedBy: readonly EventId[];
  /** The same for messages that wait for the disk. */
  readonly delayed: readonly Delayed[];
  /** How long each write to the disk takes; null = as its configuration draws it. */
  readonly slowDisk: Micros | null;
  /** Number of syncs begun: the draw counter of their durations. */
  readonly syncs: number;
  readonly store: Store;
  /** Where between two whole ticks this member's ticker fires. */
  readonly phase: Micros;
  /** Ticks since time 0 that this process has seen or slept through. */
  readonly ticks: number;
  /** When the armed tick is due; -1 = none. */
  readonly tickDueAt: Micros;
  readonly starts: number;
  readonly roleSince: Micros;
  /** When this member became leader last; decides the text of timed-out writes. */
  readonly leadElectedAt: Micros | null;
  /** When each peer was heard last. */
  readonly heard: Readonly<Record<string, Micros>>;
  readonly waiting: readonly Waiting[];
  /** Streams of changes that clients have opened here. */
  readonly watchers: readonly Watcher[];
  /** Every watch has heard of everything up to this revision. */
  readonly toldRevision: number;
  readonly lessor: Lessor;
  /** The database file is being rewritten: until then nothing is applied and no client is served. */
  readonly defrag: Defrag | null;
  /** What arrived while the process was paused, oldest first. */
  readonly inbox: readonly Occurrence[];
}

/** `added` is `existing` for an operator who has waited for `member add`, and checks that the id is the new one. */
export type ClusterState = 'new' | 'existing' | 'added';

export interface Joining {
  /**
   * discovering: its directory is empty, it asks its peers · founding: waits for the first leader · blocked: has no
   * leader to tell that it is there · published: has told one, and waits until that is applied here · joined: it is.
   */
  readonly stage: 'discovering' | 'founding' | 'blocked' | 'published' | 'joined';
  /** While it discovers: the cluster that a peer has described, which has no place for it. */
  readonly refusedBy?: string;
  /** Clients that wait to be let in, oldest first. */
  readonly held: readonly RequestBody[];
}

/** A member opens its connection to a peer (rafthttp stream.go, dial); without an identity it asks who is a member. */
export interface DialBody {
  readonly type: 'Dial';
  readonly peer: string;
  readonly identity: Identity | null;
}
export interface DialAnswerBody {
  readonly type: 'DialAnswer';
  readonly peer: string;
  /** 410 Gone for a member that was removed, 412 for one of another cluster. */
  readonly status: 'OK' | 'Gone' | 'cluster ID mismatch';
  /** The member that is meant: its name may be another one's by now. '' = one without an identity. */
  readonly member: string;
  /** For a member without an identity. */
  readonly found?: { readonly membership: Membership; readonly identity: Identity };
}

/** A message of Raft with the ids that etcd's transport checks; absent among the founders of an unchanged cluster. */
export type Stamped = Message & {
  readonly ids?: { readonly cluster: string; readonly from: string; readonly to: string };
};

/** `etcdctl snapshot restore`, on the member's machine. */
export interface RestoreBody {
  readonly type: 'RESTORE';
  readonly id: string;
  readonly client: EntityId;
  readonly store: Store;
  /** --initial-cluster and its token. */
  readonly members: readonly string[];
  readonly token: string;
  /** What --data-dir names; '' = the directory in use. */
  readonly beside: string;
  /** --bump-revision with --mark-compacted. */
  readonly bump: number;
}

/** What a member hears in the matter of leases and its database file. */
export type KvOwnBody =
  | { readonly type: 'LEASE_CHECK' }
  | { readonly type: 'DEFRAGMENTED' }
  | LeaseForwardBody
  | LeaseAnswerBody;

export interface Defrag {
  /** The request that asked for it. */
  readonly id: string;
  readonly client: EntityId;
  readonly until: Micros;
  /** What clients have asked for meanwhile, oldest first. */
  readonly held: readonly RequestBody[];
}

export type MemberBody =
  | Stamped
  | RequestBody
  | ResponseBody
  | DialBody
  | DialAnswerBody
  | RestoreBody
  | ReachableBody
  | UnreachableBody
  | { readonly type: 'TICK' }
  | { readonly type: 'DISK' }
  | { readonly type: 'ADVANCE' }
  | { readonly type: 'REQUEST_TIMEOUT'; readonly id: string }
  | { readonly type: 'READ_RETRY'; readonly id: string }
  | KvOwnBody
  | { readonly type: 'SNAPSHOT_TIMEOUT'; readonly peer: string }
  | { readonly type: 'REMOVED' }
  | { readonly type: 'LEAVE_TIMEOUT' }
  | { readonly type: 'CLOSED'; readonly peer: string }
  | { readonly type: 'DISCOVER'; readonly left: number }
  | { readonly type: 'PUBLISH' }
  | { readonly type: 'LEADERLESS' }
  | { readonly type: 'COMPACTOR' }
  | { readonly type: 'WIPE' }
  | {
      readonly type: 'START';
      readonly clusterState?: ClusterState;
      readonly force?: boolean;
      readonly dataDir?: string;
    }
  | { readonly type: 'STOP'; readonly signal: 'KILL' | 'TERM' }
  | { readonly type: 'PAUSE' }
  | { readonly type: 'RESUME' }
  | { readonly type: 'MOVE_LEADER'; readonly to: string }
  | { readonly type: 'RECONFIGURE'; readonly request: MemberRequest }
  | { readonly type: 'COMPACT'; readonly index: number | null }
  | { readonly type: 'SET'; readonly rule: RuleName; readonly to: boolean }
  | { readonly type: 'SLOW'; readonly disk: Micros | null }
  | { readonly type: 'FIRE'; readonly event: FireableEvent };

/** What a client asks a member for. */
export interface RequestBody {
  readonly type: 'Request';
  readonly id: string;
  readonly client: EntityId;
  readonly operation: Operation;
  /** When the client gives up (grpc-timeout): what has not been proposed by then never is. */
  readonly deadline?: Micros;
}

/** A request about a lease that only the leader can answer, passed on to it (etcdserver v3_server.go, LeaseRenew). */
export interface LeaseForwardBody {
  readonly type: 'LeaseForward';
  readonly id: string;
  /** Who asks. */
  readonly peer: string;
  readonly kv: Extract<LocalRequest, { op: 'leaseKeepAlive' | 'leaseTTL' }>;
}
export interface LeaseAnswerBody {
  readonly type: 'LeaseAnswer';
  readonly id: string;
  readonly response: LocalResponse;
}

/** The answer to a client. */
export interface ResponseBody {
  readonly type: 'Response';
  readonly id: string;
  readonly ok: boolean;
  /** The value read (null = no such key), or null for a put. */
  readonly value: string | null;
  readonly revision: number;
  /** The rest of its header: who has answered, in which term. Absent where the connection itself has failed. */
  readonly by?: Identity | null;
  readonly term?: number;
  /** Verbatim error; '' when ok. */
  readonly error: string;
  /** The whole answer to anything but a plain put or get. */
  readonly response?: KvResponse | LocalResponse | undefined;
  /** The error's code, where it has one. */
  readonly grpc?: GrpcCode | undefined;
}
export type { Store } from './kv/types';
export type { WatchResponseBody };

/** The working copy of one reaction: the state's fields may be replaced until it is over. */
export interface MemberTurn {
  readonly now: Micros;
  readonly event: EventId;
  member: MutableMember;
  readonly effects: Effect[];
}
export type MutableMember = {
  -readonly [K in Exclude<keyof MemberState, 'raft'>]: MemberState[K];
} & {
  raft: RaftDraft;
};

export interface EtcdSpec {
  readonly preset: 'etcd-3.5' | 'etcd-3.4' | 'paper';
  /** Voting members e1 … en, in ring order. */
  readonly members: readonly string[];
  /** Members that start as learners; they stand after the voters. */
  readonly learners: readonly string[];
  /** One tick; a heartbeat each `heartbeatTicks`. */
  readonly tick: Micros;
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
  /** Range of the drawn election timeout in ticks, both included. */
  readonly timeoutTicks: { readonly min: number; readonly max: number };
  readonly fsync: LatencyModel;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** How linearizable reads are confirmed: a heartbeat round, or trust in the leader's lease. */
  readonly readOnly: 'safe' | 'lease';
  /** etcd's --initial-election-tick-advance: a member in contact with its peers skips most of its first wait. */
  readonly initialElectionTickAdvance: boolean;
  readonly rules: {
    readonly ownTermCommit: boolean;
    readonly oneVotePerTerm: boolean;
    readonly persistBeforeAnswer: boolean;
  };
  /** Bytes of entries in one append; 0 = one entry at a time. */
  readonly maxSizePerMessage: number;
  /** Entries applied before a snapshot is taken, and kept behind it. */
  readonly snapshotCount: number;
  readonly snapshotCatchUp: number;
  /** --quota-backend-bytes. */
  readonly quota: number;
  readonly strictReconfigCheck: boolean;
  readonly autoCompaction: AutoCompaction | null;
  /** A history that all members hold, committed, when the run starts: [{term, count}]. */
  readonly history: readonly {
    readonly term: number;
    readonly entries: number;
  }[];
  /** How much of the history is already compacted into a snapshot (index). */
  readonly compacted: number;
}
export type Consistency = 'linearizable' | 'serializable' | 'leader-local';
/** Events of the role chart that a member can meet without a message of somebody else. */
export const FIREABLE_EVENTS = [
  'TIMER_FIRED',
  'TIMEOUT_NOW',
  'QUORUM_CHECKED',
  'HIGHER_TERM',
] as const;
export type FireableEvent = (typeof FIREABLE_EVENTS)[number];
export type RuleName =
  | 'ownTermCommit'
  | 'preVote'
  | 'checkQuorum'
  | 'persistBeforeAnswer'
  | 'oneVotePerTerm';

/** One entry of a log as a bystander sees it. */
export interface LogCell {
  readonly index: number;
  readonly term: number;
  readonly kind: 'empty' | 'write' | 'config';
  /** What the entry says, e.g. `x=1`, `add e4`; empty for an empty entry. */
  readonly label: string;
}

/** What the shape of a member shows; a stopped one shows that before anything else. */
export type Appearance =
  | 'leader'
  | 'follower'
  | 'precandidate'
  | 'candidate'
  | 'learner'
  | 'stopped'
  | 'paused';

export interface MemberView {
  readonly kind: 'member';
  /** Entity id `etcd/e1` and its short name `e1`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** Active state of the member's statechart. */
  readonly role: Role;
  /** Has started after the founding, and lets no client in yet. */
  readonly isJoining: boolean;
  /** Its data directory is empty. */
  readonly isEmpty: boolean;
  /** A restored directory that waits beside the one in use. */
  readonly restoredTo?: string;
  /** Why its process has ended by itself, verbatim; '' = it has not. */
  readonly exit: string;
  readonly membership: 'voter' | 'learner' | 'outgoing' | 'none';
  readonly term: number;
  /** Short names of members. */
  readonly vote: string | null;
  readonly lead: string | null;
  readonly commit: number;
  readonly applied: number;
  /** First and last index held; first = snapshot index + 1. */
  readonly first: number;
  readonly last: number;
  readonly lastTerm: number;
  readonly snapshot: { readonly index: number; readonly term: number };
  /** The newest 64 entries at the most, ascending. */
  readonly log: readonly LogCell[];
  /** Highest index on the member's own disk, and when a write under way will be done. */
  readonly durable: number;
  readonly syncingUntil: number | null;
  /** How long each write takes by the hand of somebody, in microseconds; null = as usual. */
  readonly slowDisk: number | null;
  /** Election timer, absent for a leader or a member that may not campaign. */
  readonly timer: {
    readonly startedAt: number;
    readonly dueAt: number;
    /** The drawn timeout and the longest possible one, in microseconds. */
    readonly timeout: number;
    readonly timeoutMax: number;
  } | null;
  /** Leader only. */
  readonly heartbeatDueAt: number | null;
  readonly quorumCheck: {
    readonly startedAt: number;
    readonly dueAt: number;
    /** Who answered since the last check, the leader included. */
    readonly active: readonly string[];
    readonly needed: number;
    /** False when the check would fail if it happened now. */
    readonly passing: boolean;
  } | null;
  readonly transferee: string | null;
  /** Since when it has led, resp. null. */
  readonly leaderSince: number | null;
  /** Ballots that a (pre-)candidate has received, itself included. */
  readonly ballots: readonly {
    readonly from: string;
    readonly granted: boolean;
    readonly because: string;
  }[];
  /** Leader's view of the others. */
  readonly progress: readonly {
    readonly name: string;
    readonly state: Progress['state'];
    readonly match: number;
    readonly next: number;
    readonly paused: boolean;
    readonly inflight: number;
    readonly recentActive: boolean;
  }[];
  /** Client requests that wait at this member. */
  readonly waiting: readonly {
    readonly label: string;
    readonly since: number;
    readonly dueAt: number;
  }[];
}

/** An election as a lesson's picture needs it; it is in no frame, since it is known only from what was. */
export interface ElectionView {
  readonly kind: 'election';
  readonly id: string;
  readonly term: number;
  /** How many have a vote, and how many votes make a leader. */
  readonly places: number;
  readonly needed: number;
  /** In the order in which they stood. */
  readonly candidates: readonly {
    /** Short names: its own, and of those who have voted for it, in the order in which it heard them. */
    readonly name: string;
    readonly votes: readonly string[];
    readonly isWon: boolean;
  }[];
}

/** The invariant lamp: dark while `violations` is empty. */
export interface LampView {
  readonly kind: 'lamp';
  readonly violations: readonly {
    readonly invariant: string;
    readonly message: string;
    readonly events: readonly number[];
    readonly at: number;
  }[];
  /** Rules that are switched off now, e.g. `ownTermCommit`. */
  readonly switchedOff: readonly string[];
  /** Every rule that can be switched, and whether it is on at all members. */
  readonly rules: Readonly<Record<RuleName, boolean>>;
}
