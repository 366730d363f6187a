/**
 * Types of the Raft node: its state, its inputs and its outputs. The names follow etcd's Raft
 * library (etcd-io/raft).
 */

import type { AppendList } from '../../kernel/appendList';

export type MemberId = string;
export type Term = number;
export type Index = number;
/**
 * Position of an event in the trace, used to explain what completed a majority; -1 outside a run.
 */
export type EventRef = number;

export type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

export interface Entry {
  readonly term: Term;
  readonly index: Index;
  /** `null` = empty entry (a new leader's, or a refused configuration change). */
  readonly data: unknown;
  readonly change?: ConfChange;
  /** Bytes that count against maxSizePerMsg. */
  readonly size: number;
}

/** One proposed membership change (ConfChange, ConfChangeV2). */
export interface ConfChange {
  readonly version: 1 | 2;
  readonly transition: 'auto' | 'implicit' | 'explicit';
  /** Empty = leave the joint configuration. */
  readonly changes: readonly SingleChange[];
  /** Opaque data returned to the host when the change is applied, such as a request ID. */
  readonly context?: unknown;
}
export interface SingleChange {
  readonly type: 'voter' | 'learner' | 'remove' | 'update';
  readonly id: MemberId;
}

/** Sorted id lists (see `compareIds`). `outgoing` is the second majority of a joint configuration. */
export interface Configuration {
  readonly voters: readonly MemberId[];
  readonly outgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  readonly learnersNext: readonly MemberId[];
  readonly autoLeave: boolean;
}

export interface Snapshot {
  readonly index: Index;
  readonly term: Term;
  readonly config: Configuration;
  /** The host's state at that index (opaque to Raft). */
  readonly data: unknown;
}

export interface RaftLog {
  /** Everything up to `snapshot.index` is compacted away. */
  readonly snapshot: Snapshot;
  /** Entries from snapshot.index + 1 on. */
  readonly entries: AppendList<Entry>;
  /** Highest index that this node's disk has confirmed. */
  readonly stable: Index;
}

export type MessageType =
  | 'App'
  | 'AppResp'
  | 'Vote'
  | 'VoteResp'
  | 'PreVote'
  | 'PreVoteResp'
  | 'Snap'
  | 'Heartbeat'
  | 'HeartbeatResp'
  | 'TimeoutNow'
  | 'Prop'
  | 'ReadIndex'
  | 'ReadIndexResp'
  | 'TransferLeader';

/** A Raft message. Absent fields are zero, false or empty. Field meaning as in raftpb.Message. */
export interface Message {
  readonly type: MessageType;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term?: Term;
  readonly index?: Index;
  readonly logTerm?: Term;
  readonly commit?: Index;
  readonly entries?: readonly Entry[];
  readonly reject?: boolean;
  readonly rejectHint?: Index;
  readonly snapshot?: Snapshot;
  /** On a Vote that a leadership transfer caused (CampaignTransfer). */
  readonly transfer?: boolean;
  /** Context of the read that a Heartbeat or its response confirms. */
  readonly context?: string;
}

export interface Progress {
  readonly state: 'probe' | 'replicate' | 'snapshot';
  readonly match: Index;
  readonly next: Index;
  /** MsgAppFlowPaused: a probe is out, or the in-flight window is full. */
  readonly paused: boolean;
  readonly pendingSnapshot: Index;
  readonly recentActive: boolean;
  readonly learner: boolean;
  /** Highest commit index sent to the peer. It decides whether another empty append is needed. */
  readonly sentCommit: Index;
  /** Last index of each append in flight, oldest first. */
  readonly inflight: readonly Index[];
  /** The event that acknowledged each index, ascending. Committed indexes are dropped. */
  readonly acks: readonly { readonly index: Index; readonly event: EventRef }[];
}

export interface Vote {
  readonly granted: boolean;
  readonly event: EventRef;
}

export interface RaftOptions {
  readonly electionTick: number;
  readonly heartbeatTick: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly stepDownOnRemoval: boolean;
  readonly disableProposalForwarding: boolean;
  readonly readOnly: 'safe' | 'lease';
  readonly maxInflight: number;
  /** Bytes; Infinity = unlimited; 0 = one entry per append. */
  readonly maxSizePerMsg: number;
  readonly timeout: TimeoutRule;
  /** Rules that lessons and tests may switch off. All are true in a real system. */
  readonly rules: SafetyRules;
}
export interface SafetyRules {
  /** A leader counts replicas only for entries of its own term (figure 8). */
  readonly ownTermCommit: boolean;
  /** A node votes at most once per term. */
  readonly oneVotePerTerm: boolean;
  /** Term, vote and entries are on disk before the node responds (enforced by the host). */
  readonly persistBeforeAnswer: boolean;
}
/**
 * How the randomized election timeout is chosen, in ticks: fixed, or drawn at random from a range.
 */
export type TimeoutRule =
  | { readonly kind: 'fixed'; readonly ticks: number }
  | {
      readonly kind: 'drawn';
      readonly min: number;
      readonly max: number;
      readonly seed: number;
      readonly stream: string;
    };

/** A read that waits for its heartbeat round (readOnly queue). */
export interface PendingRead {
  readonly context: string;
  readonly index: Index;
  /** The requesting node; this node's own ID for a local client. */
  readonly from: MemberId;
  readonly acks: readonly { readonly id: MemberId; readonly event: EventRef }[];
}

export interface RaftState {
  readonly id: MemberId;
  readonly options: RaftOptions;
  /** Changes only through the role statechart. */
  readonly role: Role;
  readonly term: Term;
  readonly vote: MemberId | null;
  readonly lead: MemberId | null;
  readonly transferee: MemberId | null;
  readonly log: RaftLog;
  /** Last index that a Ready has handed to the disk. */
  readonly offered: Index;
  /** The hard state of the last Ready. */
  readonly saved: HardState;
  readonly commit: Index;
  readonly applied: Index;
  readonly config: Configuration;
  readonly progress: Readonly<Record<MemberId, Progress>>;
  readonly votes: Readonly<Record<MemberId, Vote>>;
  /** Ticks since the election timer was reset, and since the last heartbeat was due. */
  readonly electionElapsed: number;
  readonly heartbeatElapsed: number;
  readonly randomizedTimeout: number;
  /** Number of random timeouts drawn so far; the random number counter. */
  readonly draws: number;
  readonly pendingConfIndex: Index;
  readonly reads: readonly PendingRead[];
  /** ReadIndex requests that wait for the leader's first commit of its term. */
  readonly waitingReads: readonly Message[];
  /** Output that the host has not taken yet. */
  readonly ready: PendingReady;
}

/** Output accumulated since the host's last `takeReady`. */
export interface PendingReady {
  /** May go out at once when the node is leader (the leader writes to its disk in parallel). */
  readonly messages: readonly Message[];
  /**
   * AppResp, VoteResp, PreVoteResp and the node's acknowledgments to itself. They are sent only
   * after the disk write.
   */
  readonly afterAppend: readonly Message[];
  readonly readStates: readonly {
    readonly context: string;
    readonly index: Index;
    readonly causes: readonly EventRef[];
  }[];
  /** A snapshot received from the leader that the host must store and load. */
  readonly snapshot: Snapshot | null;
}

export interface HardState {
  readonly term: Term;
  readonly vote: MemberId | null;
  readonly commit: Index;
}

/** A private copy of the state, whose fields may be replaced. */
export type RaftDraft = { -readonly [K in keyof RaftState]: RaftState[K] };

/** All inputs to a Raft node. */
export type RaftInput =
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'tick' }
  | { readonly type: 'campaign' }
  /** A transition of the role statechart that the user fires manually. */
  | {
      readonly type: 'fire';
      readonly event: 'TIMER_FIRED' | 'TIMEOUT_NOW' | 'QUORUM_CHECKED' | 'HIGHER_TERM';
    }
  | { readonly type: 'propose'; readonly data: unknown; readonly size: number }
  | { readonly type: 'proposeConfChange'; readonly change: ConfChange }
  | { readonly type: 'readIndex'; readonly context: string }
  | { readonly type: 'transferLeader'; readonly to: MemberId }
  | { readonly type: 'forgetLeader' }
  | { readonly type: 'reportUnreachable'; readonly peer: MemberId }
  | {
      readonly type: 'reportSnapshot';
      readonly peer: MemberId;
      readonly ok: boolean;
    }
  /**
   * The node's disk has stored everything up to this index and term. Its acknowledgments to itself
   * follow as `message` inputs.
   */
  | { readonly type: 'stored'; readonly index: Index; readonly term: Term }
  /** The host has applied everything up to `to`; configuration changes in it take effect now. */
  /**
   * `rejected` lists the configuration changes that the host found invalid; they have no effect.
   */
  | { readonly type: 'applied'; readonly to: Index; readonly rejected?: readonly Index[] }
  | { readonly type: 'compact'; readonly index: Index; readonly data: unknown }
  | { readonly type: 'setOptions'; readonly options: Partial<RaftOptions> };

/** Why a call was refused. `dropped` is the library's ErrProposalDropped. */
export interface RaftRefusal {
  readonly error: 'dropped';
  readonly because: string;
}

export interface RaftOutcome {
  readonly state: RaftState;
  readonly notes: readonly RaftNote[];
  readonly refusal: RaftRefusal | null;
}

/** The work that the host must do now; the library's Ready. */
export interface Ready {
  /** Entries above `log.stable` that are not on disk yet. */
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
  readonly snapshot: Snapshot | null;
  /** Entries, term or vote changed: the host must sync before `afterAppend` goes out. */
  readonly mustSync: boolean;
  readonly messages: readonly Message[];
  readonly afterAppend: readonly Message[];
  readonly readStates: PendingReady['readStates'];
}

/** Shorter names first, then byte order: e2 before e10. Broadcasts go out in this order. */
export function compareIds(a: MemberId, b: MemberId): number {
  if (a.length !== b.length) return a.length - b.length;
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Sorts IDs and removes duplicates. */
export function toSortedIds(ids: Iterable<MemberId>): readonly MemberId[] {
  return [...new Set(ids)].sort(compareIds);
}

/**
 * A decision and its reason, for explanations. `causes` lists the events that were all required for
 * it.
 */
export type RaftNote =
  | {
      readonly kind: 'role';
      readonly from: Role;
      readonly to: Role;
      readonly term: Term;
      readonly because: string;
      readonly causes: readonly EventRef[];
    }
  /** A transition of the role statechart, by its ID in the chart (`follower:TIMER_FIRED:0`). */
  | { readonly kind: 'transition'; readonly taken: string; readonly because: string }
  | {
      readonly kind: 'term';
      readonly from: Term;
      readonly to: Term;
      readonly because: string;
    }
  | {
      readonly kind: 'lead';
      readonly from: MemberId | null;
      readonly to: MemberId | null;
      readonly term: Term;
    }
  | {
      readonly kind: 'vote';
      readonly to: MemberId;
      readonly granted: boolean;
      readonly pre: boolean;
      readonly term: Term;
      readonly because: string;
    }
  | {
      readonly kind: 'ballot';
      readonly from: MemberId;
      readonly granted: boolean;
      readonly pre: boolean;
      readonly term: Term;
    }
  | {
      readonly kind: 'append';
      readonly first: Index;
      readonly last: Index;
      readonly term: Term;
    }
  | {
      readonly kind: 'truncate';
      readonly from: Index;
      readonly to: Index;
      readonly because: string;
    }
  | {
      readonly kind: 'commit';
      readonly from: Index;
      readonly to: Index;
      readonly causes: readonly EventRef[];
    }
  | {
      readonly kind: 'progress';
      readonly peer: MemberId;
      readonly from: Progress['state'];
      readonly to: Progress['state'];
      readonly because: string;
    }
  | {
      readonly kind: 'config';
      readonly config: Configuration;
      readonly index: Index;
    }
  | {
      readonly kind: 'snapshot';
      readonly index: Index;
      readonly because: string;
    }
  | {
      readonly kind: 'read';
      readonly context: string;
      readonly index: Index;
      readonly causes: readonly EventRef[];
    }
  | {
      readonly kind: 'quorumCheck';
      readonly active: readonly MemberId[];
      readonly passed: boolean;
    }
  | {
      readonly kind: 'ignored';
      readonly message: MessageType;
      readonly from: MemberId;
      readonly because: string;
    }
  | {
      readonly kind: 'transfer';
      readonly to: MemberId;
      readonly outcome: 'begun' | 'aborted' | 'ignored';
      readonly because: string;
    };
