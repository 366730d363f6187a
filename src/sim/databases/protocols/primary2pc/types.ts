/**
 * State and messages of two-phase commit over all replicas. Times are in microseconds, and nodes
 * are identified by short name.
 */

import type { AppendList } from '../../../base/kernel/appendList';
import type { Micros } from '../../../base/kernel/types';
import type { Primary2pcSpec } from '../../../kube/config/consistencySpec';
import type { AcceptedRequests, LaneOperation, LaneRequest } from '../../runtime/protocol';

export type ParticipantState = 'idle' | 'prepared' | 'committed' | 'aborted';
export type CoordinatorState = 'init' | 'waiting' | 'committing' | 'aborting' | 'done';

export type TwoPhaseWrite = Exclude<LaneOperation, { readonly op: 'get' }>;

/** The unit of locking: a register, or one element of a set. */
export type RowId = string;

/** A transaction that this node has prepared and whose decision it does not know. */
export interface PreparedTxn {
  /** ID of the client's request. */
  readonly tx: string;
  readonly write: TwoPhaseWrite;
  readonly coordinator: string;
  readonly state: ParticipantState;
  readonly at: Micros;
  /** True once the prepare record is on disk. Only then is the vote sent. */
  readonly logged: boolean;
}

export interface HeuristicAbort extends Pick<PreparedTxn, 'tx' | 'coordinator'> {
  readonly row: RowId;
}

/** A transaction that this node coordinates. */
export interface Transaction {
  readonly request: LaneRequest;
  readonly write: TwoPhaseWrite;
  readonly row: RowId;
  readonly state: CoordinatorState;
  /** The nodes that have voted to commit. */
  readonly yes: readonly string[];
  /** True once the commit decision is on disk. */
  readonly logged: boolean;
  readonly acks: readonly string[];
}

/** A write that waits for a row at the coordinator. */
export interface QueuedWrite {
  readonly request: LaneRequest;
  readonly write: TwoPhaseWrite;
  readonly since: Micros;
}

/**
 * The nodes that a write must reach. Views are numbered, because a partition may shrink the set.
 */
export interface MembershipView {
  readonly number: number;
  readonly members: readonly string[];
}

/** What a node knows about transactions when a view changes. */
export interface TxnReport {
  readonly prepared: readonly Pick<PreparedTxn, 'tx' | 'coordinator'>[];
  readonly committed: readonly string[];
}

/** A view that this node proposes, with the report of each node that has agreed. */
export interface ViewProposal extends MembershipView {
  readonly reports: Readonly<Record<string, TxnReport>>;
}

export interface TwoPhaseNode {
  readonly spec: Primary2pcSpec;
  readonly lane: string;
  readonly name: string;
  readonly fsync: Micros;
  /** `halted` means that the node was on the losing side of a partition and has stopped itself. */
  readonly servingStatus: 'serving' | 'halted';
  readonly registers: Readonly<Record<string, string>>;
  readonly added: AppendList<Extract<TwoPhaseWrite, { op: 'add' }>>;
  /** IDs of the transactions that this node has applied, oldest first. */
  readonly committed: AppendList<string>;
  readonly locks: Readonly<Record<RowId, PreparedTxn>>;
  readonly open: Readonly<Record<string, Transaction>>;
  readonly queue: readonly QueuedWrite[];
  /** The last write accepted from each client, so that duplicate messages have no effect. */
  readonly accepted: AcceptedRequests;
  /** Reads that wait for a lock or for the next view. */
  readonly reads: readonly LaneRequest[];
  /**
   * Transactions that this node aborted heuristically and whose real decision it has not learned.
   */
  readonly heuristicAborts: readonly HeuristicAbort[];
  /** True if the timer for in-doubt transactions is set. */
  readonly isInDoubtTimerSet: boolean;
  readonly view: MembershipView;
  /** The highest view number that this node has proposed or agreed to. */
  readonly promisedViewNumber: number;
  readonly proposal: ViewProposal | null;
  readonly lastMessageAt: Readonly<Record<string, Micros>>;
}

/** Messages between nodes; `from` is the sender's short name. */
export type TwoPhaseMessage =
  | {
      readonly type: 'Prepare';
      readonly tx: string;
      readonly from: string;
      readonly view: number;
      readonly write: TwoPhaseWrite;
    }
  | { readonly type: 'Vote'; readonly tx: string; readonly from: string; readonly yes: boolean }
  | {
      readonly type: 'Decision';
      readonly tx: string;
      readonly from: string;
      readonly row: RowId;
      readonly commit: boolean;
    }
  | { readonly type: 'Ack'; readonly tx: string; readonly from: string }
  /** An in-doubt participant asks the coordinator for its decision. */
  | { readonly type: 'Inquire'; readonly tx: string; readonly from: string; readonly row: RowId }
  | ({ readonly type: 'Alive'; readonly from: string } & MembershipView)
  | ({ readonly type: 'Propose'; readonly from: string } & MembershipView)
  | ({ readonly type: 'Agree'; readonly from: string; readonly number: number } & TxnReport)
  | ({
      readonly type: 'Install';
      readonly from: string;
      /**
       * Orphaned transactions of removed coordinators are committed if listed here, and aborted
       * otherwise.
       */
      readonly commit: readonly string[];
    } & MembershipView);

export type TwoPhaseTimer =
  | { readonly type: 'TIMED_OUT'; readonly tx: string }
  | { readonly type: 'PREPARE_LOGGED'; readonly tx: string; readonly row: RowId }
  | { readonly type: 'DECISION_LOGGED'; readonly tx: string }
  /** Checks the in-doubt transactions: those that are prepared but have no decision. */
  | { readonly type: 'DOUBT' }
  | { readonly type: 'ALIVE_DUE' };

export type TwoPhaseBody = TwoPhaseMessage | TwoPhaseTimer | LaneRequest;
