/**
 * Types of the Raft node: its state, its inputs and its outputs. The names follow etcd's Raft
 * library (etcd-io/raft).
 */

import type { AppendList } from '../../../base/kernel/appendList';

export type MemberId = string;
export type Term = number;
export type Index = number;
/**
 * Position of an event in the trace, used to explain what completed a majority; -1 outside a run.
 */
export type EventRef = number;

export type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

export interface Entry {
  /** The term of the leader that appended the entry. */
  readonly term: Term;
  /** Its position in the log, from 1. Two logs with the same index and term agree up to there. */
  readonly index: Index;
  /** `null` = empty entry (a new leader's, or a refused configuration change). */
  readonly data: unknown;
  /** Set if the entry changes the membership. */
  readonly change?: ConfChange;
  /** Bytes that count against maxSizePerMsg. */
  readonly size: number;
}

/** One proposed membership change (ConfChange, ConfChangeV2). */
export interface ConfChange {
  /** 1 changes one member. 2 may change several, through a joint configuration. */
  readonly version: 1 | 2;
  /** `auto` uses a joint configuration only if it must. `explicit` stays in it until told to leave. */
  readonly transition: 'auto' | 'implicit' | 'explicit';
  /** Empty = leave the joint configuration. */
  readonly changes: readonly SingleChange[];
  /** Opaque data returned to the host when the change is applied, such as a request ID. */
  readonly context?: unknown;
}
export interface SingleChange {
  /** Makes the member a voter or a learner, removes it, or changes only what the host keeps of it. */
  readonly type: 'voter' | 'learner' | 'remove' | 'update';
  /** The member that changes. */
  readonly id: MemberId;
}

/** Sorted id lists (see `compareIds`). `outgoing` is the second majority of a joint configuration. */
export interface Configuration {
  /** The members whose majority elects a leader and commits an entry. */
  readonly voters: readonly MemberId[];
  /** The earlier voters, whose majority is needed too. Empty unless the configuration is joint. */
  readonly outgoing: readonly MemberId[];
  /** Members that receive the log, but neither vote nor count toward a majority. */
  readonly learners: readonly MemberId[];
  /** Outgoing voters that become learners when the joint configuration ends. */
  readonly learnersNext: readonly MemberId[];
  /** Whether the leader ends the joint configuration by itself once it is applied. */
  readonly autoLeave: boolean;
}

export interface Snapshot {
  /** The index of the last entry that the snapshot replaces. */
  readonly index: Index;
  /** The term of that entry. */
  readonly term: Term;
  /** The membership as of that entry. */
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
  /** The library's `Msg` type. `App` is the paper's AppendEntries, and `Vote` its RequestVote. */
  readonly type: MessageType;
  /** The sender. */
  readonly from: MemberId;
  /** The receiver. */
  readonly to: MemberId;
  /** The sender's term. A pre-vote carries the term that it would campaign in. */
  readonly term?: Term;
  /** App: the entry before `entries`. Vote: the candidate's last. AppResp: the one answered for. */
  readonly index?: Index;
  /** The term of the entry at `index`; in a rejection, of the one at `rejectHint`. */
  readonly logTerm?: Term;
  /** The leader's commit index. A heartbeat caps it at what the follower is known to have. */
  readonly commit?: Index;
  /** The entries to append, or those that are proposed. */
  readonly entries?: readonly Entry[];
  /** The vote is refused, or the follower's log does not match at `index`. */
  readonly reject?: boolean;
  /** In a rejected append, the highest index at which the two logs may still match. */
  readonly rejectHint?: Index;
  /** What a `Snap` carries to a follower that needs entries which are compacted away. */
  readonly snapshot?: Snapshot;
  /** On a Vote that a leadership transfer caused (CampaignTransfer). */
  readonly transfer?: boolean;
  /** Context of the read that a Heartbeat or its response confirms. */
  readonly context?: string;
}

/** What the leader knows of one peer. */
export interface Progress {
  /**
   * `probe`: one append at a time, to find where the logs match. `replicate`: appends stream.
   * `snapshot`: nothing is sent until a snapshot has arrived.
   */
  readonly state: 'probe' | 'replicate' | 'snapshot';
  /** The paper's `matchIndex`: the peer's log is known to equal the leader's up to here. */
  readonly match: Index;
  /** The paper's `nextIndex`: the first entry of the next append. Always above `match`. */
  readonly next: Index;
  /** MsgAppFlowPaused: a probe is out, or the in-flight window is full. */
  readonly paused: boolean;
  /** The index of the snapshot on its way; 0 if there is none. */
  readonly pendingSnapshot: Index;
  /** The peer has answered since the last quorum check. */
  readonly recentActive: boolean;
  /** The peer does not count toward a majority. */
  readonly learner: boolean;
  /** Highest commit index sent to the peer. It decides whether another empty append is needed. */
  readonly sentCommit: Index;
  /** Last index of each append in flight, oldest first. */
  readonly inflight: readonly Index[];
  /** The event that acknowledged each index, ascending. Committed indexes are dropped. */
  readonly acks: readonly { readonly index: Index; readonly event: EventRef }[];
}

export interface Vote {
  /** False for a refusal. */
  readonly granted: boolean;
  /** The event that delivered the answer. */
  readonly event: EventRef;
}

/** A decision on a vote, with its reason. */
export interface VoteDecision {
  readonly granted: boolean;
  readonly because: string;
}

export interface RaftOptions {
  /** Ticks without a leader's message before a follower may campaign. */
  readonly electionTick: number;
  /** Ticks between a leader's heartbeats. Less than `electionTick`. */
  readonly heartbeatTick: number;
  /** A member first asks whether it could win, so that it raises no term in vain. */
  readonly preVote: boolean;
  /** A leader steps down after an election timeout without hearing from a majority. */
  readonly checkQuorum: boolean;
  /** A leader steps down once it is removed or made a learner. */
  readonly stepDownOnRemoval: boolean;
  /** A follower drops a proposal instead of passing it to the leader. */
  readonly disableProposalForwarding: boolean;
  /** `safe` confirms a read with a round of heartbeats. `lease` trusts the leader's clock. */
  readonly readOnly: 'safe' | 'lease';
  /** The most appends that a peer may have unanswered. */
  readonly maxInflight: number;
  /** Bytes; Infinity = unlimited; 0 = one entry per append. */
  readonly maxSizePerMsg: number;
  /** How each election timeout is chosen. */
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
  /** Identifies the read in heartbeats and their responses. */
  readonly context: string;
  /** The commit index when the read arrived. It is served once that is applied. */
  readonly index: Index;
  /** The requesting node; this node's own ID for a local client. */
  readonly from: MemberId;
  /** The members that have confirmed the leader since. A majority releases the read. */
  readonly acks: readonly { readonly id: MemberId; readonly event: EventRef }[];
}

export interface RaftState {
  /** This member. */
  readonly id: MemberId;
  /** The settings, which may change while it runs. */
  readonly options: RaftOptions;
  /** Changes only through the role statechart. */
  readonly role: Role;
  /** The paper's `currentTerm`: the highest term seen. It never decreases. */
  readonly term: Term;
  /** The paper's `votedFor`: the candidate that got this member's vote in `term`. */
  readonly vote: MemberId | null;
  /** The leader of `term`, if this member knows it. */
  readonly lead: MemberId | null;
  /** The reads that a student has answered before a majority confirmed the leadership. */
  readonly unconfirmedReads: number;
  /** The member to which the leadership is being handed. Proposals are dropped meanwhile. */
  readonly transferee: MemberId | null;
  /** The snapshot and the entries after it, on disk or not. */
  readonly log: RaftLog;
  /** Last index that a Ready has handed to the disk. */
  readonly offered: Index;
  /** The hard state of the last Ready. */
  readonly saved: HardState;
  /** The paper's `commitIndex`: the highest entry known to be committed. */
  readonly commit: Index;
  /** The paper's `lastApplied`: the highest entry that the host has applied. At most `commit`. */
  readonly applied: Index;
  /** The membership as of the last applied change. */
  readonly config: Configuration;
  /** What a leader knows of each member's log, its own included. */
  readonly progress: Readonly<Record<MemberId, Progress>>;
  /** The answers to this member's current campaign. */
  readonly votes: Readonly<Record<MemberId, Vote>>;
  /** Ticks since the election timer was reset. */
  readonly electionElapsed: number;
  /** Ticks since the last heartbeat was due. */
  readonly heartbeatElapsed: number;
  /** The value of `electionElapsed` at which this member campaigns. Drawn again on each reset. */
  readonly randomizedTimeout: number;
  /** Number of random timeouts drawn so far; the random number counter. */
  readonly draws: number;
  /** No membership change is accepted until this index is applied. */
  readonly pendingConfIndex: Index;
  /** Reads that wait for a majority's confirmation, oldest first. */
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
  /** Confirmed reads, each of which may be served once its index is applied. */
  readonly readStates: readonly {
    readonly context: string;
    readonly index: Index;
    readonly causes: readonly EventRef[];
  }[];
  /** A snapshot received from the leader that the host must store and load. */
  readonly snapshot: Snapshot | null;
}

export interface HardState {
  /** The current term. It must be on disk before the member answers in it. */
  readonly term: Term;
  /** The vote in that term. It must be on disk before it is sent. */
  readonly vote: MemberId | null;
  /** The commit index. It may lag on disk, because the leader sends it again. */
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
  /**
   * The host has applied everything up to `to`; configuration changes in it take effect now.
   * `rejected` lists those that the host found invalid; they have no effect.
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
