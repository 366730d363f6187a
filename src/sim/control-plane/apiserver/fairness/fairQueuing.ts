/**
 * Fair queuing within a priority level (apiserver pkg/util/flowcontrol/fairqueuing/queueset). Each
 * queue is charged for the seat-seconds that its requests use, and a free seat goes to the request
 * that would finish first if all busy queues were served equally. So a user with light requests
 * overtakes one with heavy requests, however many either of them sends.
 *
 * A real server sends every request through a queue. Here, to keep ordinary runs fast, one that
 * gets all its seats at once has no ticket, and is left out of the ledger.
 */

import { sumBy } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import type { Micros } from '../../../base/kernel/types';
import type { InFlightRequest, LevelOccupancy } from '../types';
import type { PriorityLevelState, QueueAccount, QueueLedger } from './types';

/** How long a request is assumed to run, until it has ended (estimatedServiceDuration). */
export const ESTIMATED_SERVICE_SECONDS = 0.003;

const UNUSED_ACCOUNT: QueueAccount = { nextDispatch: 0, requests: 0 };

/**
 * Returns the level's ledger as of `now`. Each second, virtual time grows by one busy queue's fair
 * share of the seats. `level` is undefined once it has been deleted.
 */
export function advanceLedger(
  { ledger, taken, demand }: LevelOccupancy,
  level: PriorityLevelState | undefined,
  now: Micros,
): QueueLedger {
  if (ledger === null) return { virtualTime: 0, at: now, heldSeats: 0, accounts: {} };
  const busyQueues = sumBy(Object.values(ledger.accounts), ({ requests }) => Number(requests > 0));
  if (busyQueues === 0) return { ...ledger, at: now };
  const seatsWithoutTicket = taken - ledger.heldSeats;
  const usableSeats = Math.min(demand.seats, level?.seats ?? Infinity) - seatsWithoutTicket;
  const fairShare = Math.max(0, usableSeats) / busyQueues;
  const virtualTime = ledger.virtualTime + (fairShare * (now - ledger.at)) / SECOND;
  return { ...ledger, virtualTime, at: now };
}

/** Returns the virtual time at which the first request of a queue is expected to finish. */
export function getVirtualFinish({ accounts }: QueueLedger, { flow }: InFlightRequest): number {
  const { queue = 0, ticket, seatsPerCopy = 1 } = flow ?? {};
  const start = Math.max(accounts[queue]?.nextDispatch ?? 0, ticket?.arrival ?? 0);
  return start + seatsPerCopy * ESTIMATED_SERVICE_SECONDS;
}

/** A request has a `flow` once it has a priority level, and waits while its stage is `fairness`. */
export function countHeldSeats(request: InFlightRequest | null): number {
  return request?.flow && request.stage !== 'fairness' ? (request.flow.seats ?? 1) : 0;
}

/**
 * Records that a request has changed from `before` to `after`: it has arrived, taken seats, released
 * them, or ended (null). `ledger` must already be advanced to the current time.
 */
export function recordInLedger(
  ledger: QueueLedger,
  before: InFlightRequest,
  after: InFlightRequest | null,
): QueueLedger {
  const ticket = after?.flow?.ticket ?? before.flow?.ticket;
  if (ticket === undefined) return ledger;
  const arrives = before.flow?.ticket === undefined;
  const leaves = after?.flow?.ticket === undefined;
  const releasedSeats = countHeldSeats(before);
  const takenSeats = countHeldSeats(after);
  const heldSeconds = (ledger.at - (before.dispatchedAt ?? before.since)) / SECOND;
  // Taking seats is charged with the estimate, and releasing them corrects it.
  const charge =
    takenSeats * ESTIMATED_SERVICE_SECONDS +
    releasedSeats * (heldSeconds - ESTIMATED_SERVICE_SECONDS);
  const accounts = { ...ledger.accounts };
  for (const queue of ticket.queues) {
    let { nextDispatch, requests } = accounts[queue] ?? UNUSED_ACCOUNT;
    // An idle queue starts afresh, and a busy one cannot save up service that it did not ask for.
    if (requests === 0) nextDispatch = ledger.virtualTime;
    else if (takenSeats > 0) nextDispatch = Math.max(nextDispatch, ticket.arrival);
    if (arrives) requests += 1;
    if (leaves) requests -= 1;
    accounts[queue] = { nextDispatch: nextDispatch + charge / ticket.queues.length, requests };
  }
  return { ...ledger, accounts, heldSeats: ledger.heldSeats + takenSeats - releasedSeats };
}
