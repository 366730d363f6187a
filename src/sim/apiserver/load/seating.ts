/**
 * How many seats of its priority level a request gets. A simulated request may stand for several
 * identical real ones, its copies, and each copy needs seats of its own.
 */

import { updateRequest } from '../server/updates';
import type { ApiServerState, InFlightRequest, PriorityLevelState } from '../types';
import { capSeats } from './seats';

/** Without Priority and Fairness, the limits count requests. */
export function getSeatsPerCopy(
  { options }: ApiServerState,
  level: PriorityLevelState,
  { cost }: InFlightRequest,
): number {
  return cost && options['enable-priority-and-fairness'] ? capSeats(cost.seats, level) : 1;
}

/** The seats that all copies would need to run at once. */
export function getSeatDemand({ cost }: InFlightRequest): number {
  return cost === undefined ? 1 : cost.copies * cost.seats;
}

/**
 * An exempt level (`seats` is null) or an empty one takes a request however many seats it needs
 * (queueset.go, canAccommodateSeatsLocked).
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
 * Seats as many copies as fit. If one does not fit, the request also holds the leftover seats,
 * because that copy is first in line and nothing may pass it.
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
  const seats = Math.min(cost.copies * perCopy, free);
  return updateRequest(inFlight, {
    flow: { ...flow, seats, seatedCopies: Math.floor(seats / perCopy), seatsPerCopy: perCopy },
  });
}

/** How many real requests wait for a seat. Some copies may wait while others run. */
export function countWaitingCopies({ stage, flow, cost }: InFlightRequest): number {
  // In this stage the whole request is queued.
  if (stage === 'fairness') return cost?.copies ?? 1;
  return cost?.progress === 'running' ? cost.copies - (flow?.seatedCopies ?? cost.copies) : 0;
}
