/** Types for borrowing and fair queuing in API Priority and Fairness. */

import type { Micros } from '../../kernel/types';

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
export interface QueueTicket {
  /** One queue's index, or several if the request stands for many real ones. */
  readonly queues: readonly number[];
  /** The level's virtual time when the request arrived. */
  readonly arrival: number;
}
