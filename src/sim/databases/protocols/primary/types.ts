/**
 * State and messages of a primary with asynchronous replicas. Times are in microseconds, and nodes
 * are identified by short name.
 */

import type { AppendList } from '../../../base/kernel/appendList';
import type { Micros } from '../../../base/kernel/types';
import type { PrimarySpec } from '../../../kube/config/consistencySpec';
import type { AcceptedRequests, LaneRequest } from '../../runtime/protocol';

export type ReplicaRole = 'primary' | 'secondary' | 'candidate' | 'rollback';

/**
 * One period of one process as primary, such as `2/n3#0`. Fields call it `turn`. All entries of a
 * tenure come from that process.
 */
export type Tenure = string;

export interface OplogEntry {
  readonly turn: Tenure;
  readonly term: number;
  readonly op: 'put' | 'add' | 'noop';
  readonly key: string;
  readonly value: string;
}

/**
 * The index at which a tenure's entries end. Two logs agree as far as their tenures and ends do.
 */
export interface TenureEnd {
  readonly turn: Tenure;
  readonly end: number;
}

export interface Oplog {
  /** The entry with index i is at position i − 1. */
  readonly entries: AppendList<OplogEntry>;
  readonly turns: readonly TenureEnd[];
}

/** What a primary knows about one replica. */
export interface ReplicaProgress {
  /** Index of the next entry to ship. */
  readonly next: number;
  /** Highest index that the replica is known to hold. */
  readonly match: number;
  readonly lastContactAt: Micros;
  /** Sequence number of the last append, and of the first one since the last rewind. */
  readonly shipment: number;
  readonly firstSeqSinceRewind: number;
}

/** A client request that waits until enough nodes hold an entry. */
export interface PendingAck {
  readonly request: LaneRequest;
  readonly index: number;
  /** Number of nodes that must hold the entry, including the primary. */
  readonly requiredResponses: number;
  /** The value that a linearizable read will return. */
  readonly value: string | null;
}

export interface PrimaryNode {
  readonly what: 'node';
  readonly spec: PrimarySpec;
  readonly lane: string;
  readonly name: string;
  readonly nodes: readonly string[];
  readonly seed: number;
  readonly fsync: Micros;
  /** Number of times that the process has restarted. */
  readonly starts: number;
  readonly role: ReplicaRole;
  /** The election term, or the sentinels' epoch. */
  readonly term: number;
  readonly votedFor: string | null;
  /** The node that this one follows; its own name if it is the primary. */
  readonly primary: string | null;
  readonly log: Oplog;
  /** Entries up to this index are on disk. With `inMemory`, they are only ready to be acknowledged. */
  readonly durable: number;
  /** With `inMemory`: how many entries the disk has, and since when. */
  readonly snapshot: { readonly length: number; readonly at: Micros };
  readonly flushing: boolean;
  /** Entries up to this index are on the disks of a majority, as far as this node knows. */
  readonly commit: number;
  /**
   * Tenure of the primary that the node follows, and the index up to which their logs are known to
   * agree.
   */
  readonly followedTenure: Tenure;
  readonly verifiedLogIndex: number;
  readonly lastContactAt: Micros;
  /** Number of random election timeouts drawn so far. `electionTimeout` is the current one. */
  readonly randomCounter: number;
  readonly electionTimeout: Micros;
  /** As a candidate: whether this is a dry-run election, and the nodes that granted their vote. */
  readonly dry: boolean;
  readonly votes: readonly string[];
  /** As primary: one record per other node, in node order. */
  readonly progress: Readonly<Record<string, ReplicaProgress>>;
  readonly waiting: readonly PendingAck[];
  /** The last write accepted from each client, so that duplicate messages have no effect. */
  readonly accepted: AcceptedRequests;
  /**
   * As an owner with a session: the latest time at which each sentinel is known to have seen it
   * alive.
   */
  readonly sessions: Readonly<Record<string, Micros>>;
}

export type SentinelPhase = 'watching' | 'suspecting' | 'electing' | 'promoting';

/** A sentinel's latest information about a node. */
export interface NodeReport {
  readonly lastContactAt: Micros;
  readonly role: ReplicaRole;
  /** Time since which the node has reported this role. */
  readonly since: Micros;
  /** Epoch of the node's configuration. */
  readonly epoch: number;
  /** Whether the node is replicating from its primary (Redis: master_link_status). */
  readonly linked: boolean;
  /** Length of the node's log. */
  readonly length: number;
  /** The node's own clock when it responded. */
  readonly stamp: Micros;
}

export interface Sentinel {
  /** Distinguishes a sentinel from a data node. */
  readonly what: 'watcher';
  readonly spec: PrimarySpec;
  readonly lane: string;
  readonly name: string;
  readonly sentinelNames: readonly string[];
  readonly nodes: readonly string[];
  readonly seed: number;
  readonly randomCounter: number;
  readonly sentinelPhase: SentinelPhase;
  /** The highest epoch seen, and the sentinel that got this one's vote in it. */
  readonly epoch: number;
  readonly votedFor: string | null;
  /** The believed configuration: the primary, its epoch, and the time at which it became known. */
  readonly primary: string;
  readonly since: number;
  readonly configuredAt: Micros;
  /** The latest report from each node. */
  readonly seen: Readonly<Record<string, NodeReport>>;
  /**
   * The sentinels that also consider the primary down, and those that authorized this one's
   * failover.
   */
  readonly agreeingSentinels: readonly string[];
  readonly votes: readonly string[];
  /** Earliest time at which this sentinel may attempt a failover. */
  readonly failoverAllowedAt: Micros;
}

export type PrimaryState = PrimaryNode | Sentinel;

/** Messages between nodes; `from` is the sender's short name. */
export type NodeMessage =
  | {
      readonly type: 'Append';
      readonly from: string;
      readonly term: number;
      readonly turn: Tenure;
      readonly prev: number;
      readonly prevTurn: Tenure;
      readonly entries: readonly OplogEntry[];
      readonly commit: number;
      readonly shipment: number;
    }
  | {
      readonly type: 'Appended';
      readonly from: string;
      readonly term: number;
      readonly turn: Tenure;
      readonly length: number;
    }
  /** The replica's log has a gap or has diverged. */
  | {
      readonly type: 'Behind';
      readonly from: string;
      readonly term: number;
      readonly turn: Tenure;
      readonly turns: readonly TenureEnd[];
      readonly shipment: number;
    }
  | {
      readonly type: 'VoteRequest';
      readonly from: string;
      readonly dry: boolean;
      /** The term of the election, real or dry run. */
      readonly ballot: number;
      readonly lastTerm: number;
      readonly length: number;
    }
  | {
      readonly type: 'Vote';
      readonly from: string;
      readonly dry: boolean;
      readonly ballot: number;
      readonly granted: boolean;
      readonly term: number;
    };

/** Messages between sentinels and nodes, and among sentinels. */
export type SentinelMessage =
  | {
      readonly type: 'Ping';
      readonly from: string;
      /**
       * The node's own stamp from its last response, or null if its session must not be extended.
       */
      readonly echo: Micros | null;
    }
  | {
      readonly type: 'Pong';
      readonly from: string;
      readonly role: ReplicaRole;
      readonly epoch: number;
      readonly primary: string | null;
      readonly linked: boolean;
      readonly length: number;
      readonly stamp: Micros;
    }
  | { readonly type: 'Promote'; readonly epoch: number }
  | { readonly type: 'Follow'; readonly epoch: number; readonly primary: string }
  /** Asks whether another sentinel considers the primary down; `SayDown` is the response. */
  | { readonly type: 'AskDown'; readonly from: string; readonly primary: string }
  | {
      readonly type: 'SayDown';
      readonly from: string;
      readonly primary: string;
      readonly down: boolean;
    }
  /** Asks another sentinel to authorize a failover; `SayVote` is the response. */
  | { readonly type: 'AskVote'; readonly from: string; readonly epoch: number }
  | {
      readonly type: 'SayVote';
      readonly from: string;
      readonly epoch: number;
      readonly granted: boolean;
    };

export type NodeTimer =
  /** The primary's heartbeat is due. */
  | { readonly type: 'BEAT' }
  | { readonly type: 'ELECTION' }
  /** The primary checks its contact with a majority, and steps down without it. */
  | { readonly type: 'LIVENESS' }
  /** The first `length` log entries have reached the disk. */
  | { readonly type: 'FLUSHED'; readonly length: number };

export type SentinelTimer =
  | { readonly type: 'TICK' }
  /** The primary may have been silent for `downAfter`. */
  | { readonly type: 'DOWN_DUE' }
  /** Starts a failover after a random delay. */
  | { readonly type: 'ATTEMPT' }
  /** The failover has timed out. */
  | { readonly type: 'ATTEMPT_OVER' };
