/** How many of a priority level's seats a request with a cost gets. */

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

export function getSeatDemand({ cost }: InFlightRequest): number {
  return cost === undefined ? 1 : cost.copies * cost.seats;
}

/** An empty level takes a request of any width (queueset.go, canAccommodateSeatsLocked). */
export function canTakeSeats(
  state: ApiServerState,
  level: PriorityLevelState,
  taken: number,
  inFlight: InFlightRequest,
): boolean {
  if (level.seats === null || taken === 0) return true;
  return taken + getSeatsPerCopy(state, level, inFlight) <= level.seats;
}

/** The first copy that does not fit keeps others from the seats that are left, so it holds them too. */
export function takeSeats(
  state: ApiServerState,
  level: PriorityLevelState,
  taken: number,
  inFlight: InFlightRequest,
): InFlightRequest {
  const { flow, cost } = inFlight;
  if (flow === undefined || cost === undefined) return inFlight;
  const perCopy = getSeatsPerCopy(state, level, inFlight);
  const free = level.seats === null ? Infinity : Math.max(perCopy, level.seats - taken);
  const seats = Math.min(cost.copies * perCopy, free);
  return updateRequest(inFlight, {
    flow: { ...flow, seats, seatedCopies: Math.floor(seats / perCopy), seatsPerCopy: perCopy },
  });
}

/** How many real requests wait for a seat. Some copies may wait while others run. */
export function countWaitingCopies({ stage, flow, cost }: InFlightRequest): number {
  if (stage === 'fairness') return cost?.copies ?? 1;
  return cost?.progress === 'running' ? cost.copies - (flow?.seatedCopies ?? cost.copies) : 0;
}
