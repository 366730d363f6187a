/**
 * Computes how many Priority and Fairness seats a request occupies in its priority level. A
 * simulated request may represent several identical real requests, called its copies, and each copy
 * needs separate seats.
 */

import type { PriorityLevelState } from '../fairness/types';
import { updateRequest } from '../server/updates';
import type { ApiServerState, InFlightRequest } from '../types';
import { capSeats } from './seats';

/**
 * Returns the seats that one copy needs. Without Priority and Fairness this is 1, because the
 * max-in-flight limits count requests.
 */
export function getSeatsPerCopy(
  { options }: ApiServerState,
  level: PriorityLevelState,
  { cost }: InFlightRequest,
): number {
  if (cost === undefined || !options['enable-priority-and-fairness']) return 1;
  // Borrowed seats do not raise the cap.
  return capSeats(cost.seats, { seats: level.bounds.nominal, queuing: level.queuing });
}

/** How many copies ask for seats at the same moment. */
export function countSimultaneousCopies({ cost }: InFlightRequest): number {
  return cost === undefined || cost.isSpread ? 1 : cost.copies;
}

/**
 * Whether the priority level has room for one copy of the request. An exempt level (`seats` is
 * null) or an idle level admits a request however many seats it needs (queueset.go,
 * canAccommodateSeatsLocked).
 */
export function canTakeSeats(
  state: ApiServerState,
  level: PriorityLevelState,
  takenSeats: number,
  inFlight: InFlightRequest,
): boolean {
  if (level.seats === null || takenSeats === 0) return true;
  return takenSeats + getSeatsPerCopy(state, level, inFlight) <= level.seats;
}

/**
 * Returns the request with seats assigned to as many copies as fit. If some copies do not fit, the
 * request also holds the leftover seats, because its next copy is first in the queue and no other
 * request may overtake it.
 */
export function takeSeats(
  state: ApiServerState,
  level: PriorityLevelState,
  takenSeats: number,
  inFlight: InFlightRequest,
): InFlightRequest {
  const { flow, cost } = inFlight;
  if (flow === undefined || cost === undefined) return inFlight;
  const perCopy = getSeatsPerCopy(state, level, inFlight);
  const free = level.seats === null ? Infinity : Math.max(perCopy, level.seats - takenSeats);
  const neededSeats = countSimultaneousCopies(inFlight) * perCopy;
  const seats = Math.min(neededSeats, free);
  // Without queues, nothing waits, so the level does not learn how much more was needed.
  const wantedSeats = level.queuing === null ? seats : neededSeats;
  return updateRequest(inFlight, {
    flow: {
      ...flow,
      seats,
      seatedCopies: Math.floor(seats / perCopy),
      seatsPerCopy: perCopy,
      wantedSeats,
    },
  });
}

/** How many real requests wait for a seat. Some copies may wait while others run. */
export function countWaitingCopies(inFlight: InFlightRequest): number {
  const { stage, flow, cost } = inFlight;
  const copies = countSimultaneousCopies(inFlight);
  // In the stage `fairness`, all copies of the request are queued.
  if (stage === 'fairness') return copies;
  return cost?.progress === 'running' ? copies - (flow?.seatedCopies ?? copies) : 0;
}
