/**
 * View models of the consistency cluster: one object per lane in a frame, under the key
 * `lab/<lane>`. Everything is measured from the clients' requests and responses. Times are virtual
 * microseconds.
 */

import type { ConsistencySpec, LaneSpec } from '../kube/config/consistencySpec';
import type { ReplicaView } from './runtime/protocol';
import type { OpenOperation, OperationRecord } from './runtime/workloadTypes';

export interface LaneView extends LaneSpec {
  readonly kind: 'lane';
  /** `lab/etcd`. */
  readonly id: string;
  /** Position among the lanes, in scenario order. */
  readonly order: number;
  /**
   * Current interval between each client's requests. `protocol` also reflects changes made during
   * the run.
   */
  readonly pace: number;
  readonly nodes: readonly LaneNodeView[];
  /** The time range that `rows` and `errors` cover, ending at the cursor. */
  readonly window: { readonly from: number; readonly to: number };
  /**
   * A write row and a read row for each side of a partition, in letter order; one pair if there is
   * no partition.
   */
  readonly rows: readonly TallyRow[];
  readonly errors: readonly LaneError[];
  readonly verdict: LaneCheckResult;
  /**
   * For the set workload: the acknowledged elements, and those missing from every running replica.
   * Null without that workload.
   */
  readonly durability: { readonly acknowledged: number; readonly lost: number } | null;
  /** Number of acknowledged elements that only the first running replica holds. */
  readonly alone: number;
  /** Number of distinct values of the key across running replicas; 1 means that they agree. */
  readonly divergence: number;
  readonly letters: LaneLetters;
  readonly point: PacelcPoint;
  /** Only frames and outcomes have the next eight. `key` is the one whose values `nodes` hold. */
  readonly key?: string;
  readonly witnesses?: readonly ReaderView[];
  readonly sent?: readonly SentRequest[];
  readonly showsSent?: boolean;
  readonly regions?: readonly (readonly string[])[];
  readonly sites?: readonly Site[];
  /** A key that the user may write, because the workload does not. */
  readonly userKey?: string;
  readonly clocks?: ConsistencySpec['clocks'];
  /** Each client's recent and open operations. The drawing covers `recent.from` to `recent.to`. */
  readonly recent: {
    readonly from: number;
    readonly to: number;
    readonly clients: readonly LaneClientView[];
  };
}

/** A region that the scenario names. */
export interface Site {
  readonly name: LaneSpec['title'];
  readonly nodes: readonly string[];
}

/** One of the user's own requests. */
export interface SentRequest extends ReaderView {
  /** The value of a write, also while it is open; null for a read. */
  readonly written: string | null;
  /** The store has answered with an error, before the client's timeout. */
  readonly hasError: boolean;
  /** Empty if the store's own setting applied. */
  readonly option: string;
  /** The event that ended it, or else the one that sent it. */
  readonly event: number;
  /** The side that its node was on; '' if there was no partition. */
  readonly side: string;
  /** Null unless it was sent during the current partition. */
  readonly group: 'majority' | 'minority' | null;
}

export interface LaneNodeView extends Omit<ReplicaView, 'conflicts'> {
  /** `lab/etcd/n1`. */
  readonly id: string;
  readonly name: string;
  /** Letter of the node's side of the partition; '' if there is no partition. */
  readonly side: string;
  readonly status: 'running' | 'stopped' | 'paused';
}

/** Statistics for one side and one kind of operation within the window. */
export interface TallyRow {
  readonly side: string;
  readonly f: 'write' | 'read';
  /** Number of requests that the open loop scheduled; the denominator of availability. */
  readonly offered: number;
  readonly sent: number;
  readonly ok: number;
  /** Requests answered with an error, counted separately from those not answered in time. */
  readonly refused: number;
  readonly timedOut: number;
  /** Nearest-rank latency percentiles of successful operations; null if there are none. */
  readonly p50: number | null;
  readonly p99: number | null;
  /** Number of stale reads; null for a write row. */
  readonly stale: number | null;
}

/** An exact error text that the clients on one side have received. */
export interface LaneError {
  readonly side: string;
  readonly text: string;
  readonly count: number;
  /** Median time from call to error. */
  readonly after: number;
}

/** The checker's result for everything up to `until`. */
export interface LaneCheckResult {
  readonly linearizable: boolean;
  /** Time of the latest check. The checker runs every 250 ms of simulated time. */
  readonly until: number;
  /** Number of calls that are unanswered or whose outcome is unknown. */
  readonly open: number;
  readonly stale: number;
  readonly inversion: number;
  readonly phantom: number;
  readonly readYourWrites: number;
  readonly monotonicReads: number;
  /** Staleness statistics of stale reads; null if there are none. */
  readonly staleForMax: number | null;
  readonly staleForP99: number | null;
  readonly versionsBehindMax: number | null;
  /** Number of reads checked. */
  readonly reads: number;
  /**
   * The latest violation at the cursor: a read, and the write or earlier read that it contradicts.
   * `gap` is the time from that operation's end to the read's call.
   */
  readonly proof: {
    readonly read: LaneOperationView;
    readonly against: LaneOperationView;
    readonly gap: number;
  } | null;
}

/** The lane's PACELC classification and the numbers behind it. Null parts have no data yet. */
export interface LaneLetters {
  /** Measured over the latest partition, up to its end or the cursor. */
  readonly partition: {
    readonly consistent: boolean | 'unknown';
    readonly available: boolean;
    readonly violations: number;
    readonly reads: number;
    /** Successful and scheduled requests, by side. */
    readonly sides: readonly {
      readonly side: string;
      readonly ok: number;
      readonly offered: number;
    }[];
  } | null;
  /** Measured before the first partition. */
  readonly healthy: {
    readonly consistent: boolean | 'unknown';
    readonly quick: boolean;
    readonly violations: number;
    readonly reads: number;
    /** Median latency of the clients at nodes other than the first; null if none succeeded. */
    readonly p50: number | null;
    /** Smallest round trip that reaches a majority. Half of it is the threshold for `quick`. */
    readonly majorityRoundTrip: number;
  } | null;
}

/** The lane's position on the PACELC plane. Null fields are not measured yet. */
export interface PacelcPoint {
  /** Median latency of successful operations before the first partition. */
  readonly latency: number | null;
  /**
   * Fraction of scheduled requests that succeeded during the latest partition, over both kinds and
   * all sides.
   */
  readonly answered: number | null;
  /** Fraction of reads that were stale, over the whole run. */
  readonly stale: number | null;
  /** Up to 24 earlier positions, oldest first. */
  readonly trail: readonly { readonly latency: number; readonly answered: number }[];
}

export interface LaneClientView {
  /** `c1`. */
  readonly name: string;
  readonly side: string;
  /** Ascending by call. */
  readonly operations: readonly LaneOperationView[];
}

/** One bar in a client's lane. */
export interface LaneOperationView {
  /** `c1#431`: client and number. */
  readonly id: string;
  readonly client: string;
  readonly f: 'read' | 'write' | 'add';
  /** The value written or read; null if it is absent or there was no response. */
  readonly value: string | null;
  readonly call: number;
  /** Null if the operation is still open or its outcome is permanently unknown. */
  readonly ret: number | null;
  readonly outcome: OperationRecord['outcome'] | 'open';
  readonly mark: 'stale' | 'inversion' | 'phantom' | null;
  /** The trace event that the inspector explains for this operation. */
  readonly event: number;
}

/**
 * The latest result of a client that only reads or only writes, for lesson figures. Stored under
 * the client's ID.
 */
export interface ReaderView {
  readonly kind: 'reader';
  /** `lab/etcd/c5`. */
  readonly id: string;
  /** Names of the client's lane, of its node, and of its key. */
  readonly lane: string;
  readonly node: string;
  readonly key: string;
  readonly writes: boolean;
  /** Offset by which its host's wall clock is ahead. */
  readonly ahead: number;
  /** Send time of its open request; null if there is none. */
  readonly askedAt: number | null;
  /** Its latest finished request; null if there is none since the network last changed. */
  readonly heard: {
    readonly outcome: OperationRecord['outcome'];
    /** The value read or written. */
    readonly value: string | null;
    readonly sentAt: number;
    /** Microseconds from the request to its response or timeout. */
    readonly took: number;
    /** A newer value that was acknowledged before this read was sent; null if there is none. */
    readonly missed: string | null;
  } | null;
}

/**
 * A store's median latency during the latest period without a partition. The lane's `point` keeps
 * the one before the first partition.
 */
export interface LatencyView {
  readonly kind: 'latency';
  /** `latency/etcd`. */
  readonly id: string;
  readonly median: number | null;
}

/** Up to three elements whose addition was acknowledged during the latest partition. */
export interface AdditionsView {
  readonly kind: 'additions';
  /** `additions/etcd`. */
  readonly id: string;
  readonly samples: readonly {
    readonly node: string;
    readonly value: string;
    /** True if no running replica holds the element. */
    readonly isLost: boolean;
  }[];
}

export type { OpenOperation, OperationRecord };
