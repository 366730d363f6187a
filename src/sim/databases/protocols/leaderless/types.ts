/** Types of a leaderless node: its replicas, its hints, and the operations that it coordinates. */

import type { LinkedMap } from '../../../base/kernel/linkedMap';
import type { EventId, Micros } from '../../../base/kernel/types';
import type { LaneRequest, NodeSetup } from '../../runtime/protocol';
import type { Elements } from './elements';

/**
 * For each coordinator, the number of its writes in a version's causal past, including the version
 * itself.
 */
export type VersionVector = Readonly<Record<string, number>>;

/** One written value, identified by `by` and `stamp`. */
export interface Version {
  /** The node that coordinated the write, with its incarnation after a crash: `n1`, `n1.2`. */
  readonly by: string;
  /**
   * With last write wins, the coordinator's wall clock in microseconds. With version vectors, its
   * write number.
   */
  readonly stamp: number;
  /** Empty with last write wins. */
  readonly clock: VersionVector;
  /** A register's value, or a set. */
  readonly content: string | Elements;
}

/** The versions of each key that are not superseded: one, or several siblings. */
export type VersionsByKey = Readonly<Record<string, readonly Version[]>>;

/**
 * The node that is contacted, and the replica that it represents. A fallback node (`at` ≠ `owner`)
 * keeps the write as a hint.
 */
export interface ReplicaTarget {
  readonly at: string;
  readonly owner: string;
}

/** A replica's response to a coordinator. */
export interface ReplicaResponse {
  readonly from: string;
  /** The versions read; empty for an acknowledgment. */
  readonly versions: readonly Version[];
  readonly event: EventId;
}

/**
 * An operation that a node coordinates. It outlives the client's response while late replicas still
 * matter.
 */
export interface CoordinatedOperation {
  /**
   * Identifies the operation between coordinator and replicas. It is unique on the node, even
   * across crashes.
   */
  readonly number: number;
  readonly kind: 'read' | 'write';
  readonly request: Pick<LaneRequest, 'id' | 'client'>;
  readonly key: string;
  readonly requiredResponses: number;
  /** The replicas that were contacted. */
  readonly targets: readonly ReplicaTarget[];
  readonly replicaResponses: readonly ReplicaResponse[];
  /** The versions being written, or the target of a read repair. */
  readonly versions: readonly Version[];
  /** Replicas whose repair is in progress. */
  readonly repairs: readonly string[];
  /** Time at which the operation times out. */
  readonly due: Micros;
  /** State of the operation's statechart. */
  readonly value: OperationState;
}

/** Versions that are being written to disk. */
export interface DiskWrite {
  readonly copies: VersionsByKey;
  /** The replica that they belong to: this node, or another one if they are hints. */
  readonly owner: string;
  /** Sent once they are on disk. A reply to the node itself is its own acknowledgment. */
  readonly reply: { readonly to: string; readonly body: LeaderlessBody } | null;
}

export interface LeaderlessNode {
  readonly setup: NodeSetup<'leaderless'>;
  readonly copies: VersionsByKey;
  /** Versions kept for other nodes, by owner. */
  readonly hints: Readonly<Record<string, VersionsByKey>>;
  /** Owners for which a hint replay is scheduled. */
  readonly scheduledHintReplays: readonly string[];
  /**
   * The version vector that reads through this node last returned, so that the next write
   * supersedes it.
   */
  readonly context: Readonly<Record<string, VersionVector>>;
  /** The last stamp assigned. */
  readonly stamp: number;
  /** Counter that numbers operations and disk writes; it holds the last number assigned. */
  readonly count: number;
  readonly operations: readonly CoordinatedOperation[];
  /** Disk writes in progress, by number. */
  readonly pendingDiskWrites: LinkedMap<DiskWrite>;
  /** Time of the last ping from each other node. */
  readonly lastMessageAt: Readonly<Record<string, Micros>>;
  /** Time at which the next operation times out; null if no timer is set. */
  readonly nextTimeoutAt: Micros | null;
  /** Number of times that the process has started. */
  readonly incarnationNumber: number;
  /** State of the node's statechart. */
  readonly value: NodeState;
}

/** Messages between nodes, and a node's own timers. */
export type LeaderlessBody =
  | TypedBody<'PING'>
  /**
   * A write forwarded to a replica of the key to coordinate, with the context that its client has
   * read.
   */
  | (TypedBody<'FORWARD'> & { readonly request: LaneRequest; readonly context: VersionVector })
  | (TypedBody<'PUT' | 'REPAIR'> & ReplicaWrite)
  /**
   * Acknowledges a write. In `ACK`, `GET` and `VAL`, `number` is that of the coordinator's
   * operation.
   */
  | (TypedBody<'ACK'> & { readonly number: number })
  | (TypedBody<'GET'> & { readonly number: number; readonly key: string })
  /** The response to `GET`. */
  | (TypedBody<'VAL'> & { readonly number: number; readonly versions: readonly Version[] })
  /** Hands hinted versions to their owner. */
  | (TypedBody<'HINT'> & { readonly copies: VersionsByKey })
  /** Acknowledges a `HINT` once its versions are on disk. */
  | (TypedBody<'HINTED'> & { readonly copies: VersionsByKey })
  /** Starts anti-entropy. `prints` holds a digest for each key that both nodes replicate. */
  | (TypedBody<'TREE'> & { readonly prints: Readonly<Record<string, string>> })
  /**
   * The versions that differ. If `back` is true, the receiver replies with those that the sender
   * lacks.
   */
  | (TypedBody<'TREE_SYNC'> & { readonly copies: VersionsByKey; readonly back: boolean })
  /** Timers for the next ping, an operation timeout and the next anti-entropy round. */
  | TypedBody<'PING_DUE' | 'OVERDUE' | 'ENTROPY_DUE'>
  /** Timer to deliver the hints kept for `owner`. */
  | (TypedBody<'REPLAY_DUE'> & { readonly owner: string })
  /** Timer: the disk write `number` has completed. */
  | (TypedBody<'SYNCED'> & { readonly number: number });

interface TypedBody<T extends string> {
  readonly type: T;
}
interface ReplicaWrite {
  /** Number of the operation that awaits the acknowledgment; 0 if none does. */
  readonly number: number;
  readonly key: string;
  readonly versions: readonly Version[];
  readonly owner: string;
}

export type OperationState =
  | 'fanout'
  | 'waitW'
  | 'waitR'
  | 'repairing'
  | 'ok'
  | 'unavailable'
  | 'timeout';

export type NodeState = 'replica' | 'keepingHints' | 'handingOff';
