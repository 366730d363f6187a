/** The state of API Priority and Fairness: its priority levels, and a request's place in them. */

import type { Micros } from '../../../base/kernel/types';
import type { FlowSchema, Queuing } from '../kinds/flowObjects';

export interface FairnessState {
  /** Flow schemas whose priority level exists, in matching order. */
  readonly schemas: readonly (Pick<FlowSchema, 'spec'> & {
    readonly name: string;
    readonly headers: Readonly<Record<string, string>>;
  })[];
  /** Priority levels. With priority and fairness off, these are `readOnly` and `mutating`. */
  readonly levels: readonly PriorityLevelState[];
  /** True if a request may be waiting for a seat. */
  readonly isQueuing: boolean;
  /** When the levels last got new limits. */
  readonly adjustedAt: Micros;
}

export interface PriorityLevelState {
  readonly name: string;
  /** The current concurrency limit, after lending or borrowing; null = unlimited. */
  readonly seats: number | null;
  readonly bounds: SeatBounds;
  /** The most seats wanted in the period before the last adjustment, and the long-term demand. */
  readonly peakDemand: number;
  readonly smoothedDemand: number;
  /** Queue settings; null = a request that finds no seat is rejected. */
  readonly queuing: Queuing | null;
  /** Index of the queue that was served last. */
  readonly lastServedQueue: number;
  readonly rejected: number;
  /**
   * The Retry-After value for rejected requests, when it was last raised, and recent rejection
   * counts. Times are in seconds.
   */
  readonly retryAfter: number;
  readonly raisedAt: number;
  readonly recentRejections: readonly { readonly second: number; readonly count: number }[];
}

export interface RequestFlow {
  /** Name of the flow schema; '' = priority and fairness is off. */
  readonly schema: string;
  readonly level: string;
  /** The user or namespace that identifies the flow. */
  readonly distinguisher: string;
  /** Queue index; -1 = the request was not queued. */
  readonly queue: number;
  /** The seats held, and how many real requests (copies) they are for; absent = one. */
  readonly seats?: number;
  readonly seatedCopies?: number;
  readonly seatsPerCopy?: number;
  /** The seats that it holds or waits for; absent = one. */
  readonly wantedSeats?: number;
  /** Absent if it never had to wait. */
  readonly ticket?: QueueTicket;
}

/** The seats that a PriorityLevelConfiguration gives its priority level. */
export interface SeatBounds {
  /** The level's own seats, from `nominalConcurrencyShares`. */
  readonly nominal: number;
  /** What is left when it lends all that `lendablePercent` allows. */
  readonly lower: number;
  /** What it has when it borrows all that `borrowingLimitPercent` allows. */
  readonly upper: number;
}

/** Measures the seats that a level's requests hold or wait for, since the last adjustment. */
export interface DemandMeter {
  readonly seats: number;
  readonly peak: number;
  /** The integrals of `seats` and of its square over the microseconds until `at`. */
  readonly integral: number;
  readonly squareIntegral: number;
  readonly at: Micros;
}

/** The record of how much service a level's queues have had. All amounts are in seat-seconds. */
export interface QueueLedger {
  /** The service that a queue was due until `at`, had it always been busy (R in queueset.go). */
  readonly virtualTime: number;
  readonly at: Micros;
  /** The seats of the running requests that came through a queue. */
  readonly heldSeats: number;
  /** The queues that have been used, by index. */
  readonly accounts: Readonly<Record<number, QueueAccount>>;
}

export interface QueueAccount {
  /** The virtual time at which the queue's next request is due. Service moves it later. */
  readonly nextDispatch: number;
  /** How many simulated requests wait in the queue, or came from it and still run. */
  readonly requests: number;
}

/** A request's place in its level's queues. It keeps the ticket until it ends. */
interface QueueTicket {
  /** One queue's index, or several if the request stands for many real ones. */
  readonly queues: readonly number[];
  /** The level's virtual time when the request arrived. */
  readonly arrival: number;
}
