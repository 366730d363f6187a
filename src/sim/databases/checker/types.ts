/**
 * Types of client histories and of the checker's results. The format is that of the consistency
 * test vectors.
 */

/** A JSON scalar; values are compared by `===`. `null` = absent. */
export type RegisterValue = string | number | null;

/** One client call. Times are plain numbers in any single unit. */
export interface HistoryOperation {
  /** Unique within the history. Anomaly lists and certificates refer to it. */
  readonly id: number;
  readonly client: string;
  readonly key: string;
  readonly f: 'read' | 'write' | 'cas';
  /** The value written, or the value that an answered read returned. */
  readonly value?: RegisterValue;
  /** Arguments of `cas`. */
  readonly from?: RegisterValue;
  readonly to?: RegisterValue;
  /** The result of a `cas`. False is an observation that the value was not `from`. */
  readonly swapped?: boolean;
  readonly call: number;
  /** null = never answered. */
  readonly ret: number | null;
  /** `fail` certainly had no effect. `info` is unknown: a write or cas may take effect at any time from its call on, or never. */
  readonly outcome: 'ok' | 'fail' | 'info';
}

export interface OperationHistory {
  readonly id?: string;
  /** Initial value of every register. */
  readonly initial: RegisterValue;
  readonly ops: readonly HistoryOperation[];
  /** Set if the file's format determines it. `entries` counts the entries of a Jepsen history. */
  readonly timeUnit?: 'ms' | 'entries';
  /** What the reader had to decide because the file does not say it. */
  readonly assumptions?: readonly ('initialValue' | 'nilIsAbsent')[];
}

/** `unknown` means that the search budget ran out; it never means "yes". */
export type Linearizability = boolean | 'unknown';

/** An operation and the instant at which it may have taken effect. */
export interface LinearizationPoint {
  readonly op: number;
  readonly at: number;
}

/** The operations of one value's cluster: its write and the reads that returned it. */
export interface ClusterEvidence {
  readonly value: RegisterValue;
  /** Null for the initial value, which has no write. */
  readonly write: number | null;
  /** The operation that ended first; null for the start of the history. */
  readonly endsFirst: number | null;
  /** The operation that was called last. */
  readonly calledLast: number | null;
}

/** Why a key is or is not linearizable, or how far the search got. */
export type Certificate =
  | { readonly kind: 'witness'; readonly order: readonly LinearizationPoint[] }
  /** A read of a value that no operation can have written. */
  | { readonly kind: 'unwritten'; readonly op: number }
  /** A read that ended before the write of its value was called. */
  | { readonly kind: 'early'; readonly read: number; readonly write: number }
  /** Each cluster has an operation that ended before one of the other cluster was called. */
  | {
      readonly kind: 'crossing';
      readonly first: ClusterEvidence;
      readonly second: ClusterEvidence;
    }
  /**
   * The longest order found, the operation that cannot come next, and the register's value at that
   * point.
   */
  | {
      readonly kind: 'stuck' | 'exhausted';
      readonly order: readonly LinearizationPoint[];
      readonly blocked: number | null;
      readonly holds: RegisterValue;
    };

export interface KeyCheckResult {
  readonly key: string;
  readonly linearizable: Linearizability;
  readonly engine: 'zones' | 'search';
  readonly certificate: Certificate;
  /** Number of configurations that the search visited; 0 for the zone test. */
  readonly configurations: number;
}
