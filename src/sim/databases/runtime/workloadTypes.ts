/**
 * Types of a consistency cluster client: its workload and its history. Times are in microseconds.
 */

import type { AppendList } from '../../base/kernel/appendList';
import type { EntityId, Micros } from '../../base/kernel/types';
import type { UnreachableBody } from '../../base/network/types';
import type { FireBody, LaneOperation, LaneResponse } from './protocol';

export interface LaneClientSpec {
  /**
   * `c1` reads and writes registers, and `s1` adds to a set. Each runs next to the node with its
   * number.
   */
  readonly name: string;
  readonly node: EntityId;
  readonly seed: number;
  /** Name of the random stream that picks its operations; the same in every lane. */
  readonly stream: string;
  /** The route of a roaming client; absent if it stays at `node`. */
  readonly roam?: { readonly path: readonly EntityId[]; readonly stay: Micros };
  /** Index among the clients of its kind, and their number, so that their values never collide. */
  readonly position: number;
  readonly of: number;
  readonly kind: 'register' | 'set';
  /** No request is scheduled before this time. */
  readonly start: Micros;
  /** The request rates in order. Each pace ends where the next one begins. */
  readonly paces: readonly Pace[];
  readonly stop: Micros | null;
  readonly reads: number;
  readonly keys: readonly string[];
  readonly timeout: Micros;
}

/** From request number `from`, which is scheduled at `at`, one request is scheduled per `every`. */
export interface Pace {
  readonly from: number;
  readonly at: Micros;
  readonly every: Micros;
}

/**
 * `fail` certainly had no effect. `info` is unknown: a write may have happened or may still happen.
 */
export type RecordOutcome = 'ok' | 'fail' | 'info';

/** One operation from call to response. */
export interface OperationRecord {
  /** Zero-based number of the request among all scheduled ones. */
  readonly number: number;
  /** Unique among the lane's clients of its kind. */
  readonly id: number;
  /** The kind of operation, named as in Jepsen histories. */
  readonly f: 'read' | 'write';
  readonly operation: LaneOperation;
  readonly call: Micros;
  /** Time at which the client received the response or gave up. */
  readonly ret: Micros;
  readonly outcome: RecordOutcome;
  /** What a read returned. */
  readonly value: string | null;
  /** Exact error text; '' on success. */
  readonly error: string;
  /** The trace events in which the operation was called and ended. */
  readonly called: number;
  readonly ended: number;
}

/** An operation in progress. */
export type OpenOperation = Pick<
  OperationRecord,
  'number' | 'id' | 'f' | 'operation' | 'call' | 'called'
>;

export interface LaneClientState {
  readonly spec: LaneClientSpec;
  /** Number of requests scheduled so far, sent or not. */
  readonly due: number;
  readonly open: OpenOperation | null;
  readonly done: AppendList<OperationRecord>;
  /** The highest version in any response. */
  readonly seen: number;
  /** State of the client's statechart. */
  readonly value: 'idle' | 'waiting';
}

/** Changes the interval between requests from now on. */
interface PaceBody {
  readonly type: 'PACE';
  readonly every: Micros;
}

export type LaneClientBody =
  | { readonly type: 'START' }
  | { readonly type: 'DUE' }
  | { readonly type: 'GIVE_UP' }
  | FireBody
  | PaceBody
  | UnreachableBody
  | LaneResponse;
