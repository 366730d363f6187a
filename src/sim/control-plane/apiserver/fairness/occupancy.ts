/**
 * API Priority and Fairness: tracks each priority level's taken seats (units of concurrency),
 * queues and demand. All are derived from changes to in-flight requests, so no way of ending a
 * request can leak a seat.
 */

import type { Micros } from '../../../base/kernel/types';
import type { ApiServerState, InFlightRequest, LevelOccupancy } from '../types';
import { advanceLedger, countHeldSeats, recordInLedger } from './fairQueuing';
import type { DemandMeter } from './types';

type OccupancyByLevel = ApiServerState['occupancyByLevel'];

const EMPTY_OCCUPANCY: LevelOccupancy = {
  taken: 0,
  queues: {},
  demand: { seats: 0, peak: 0, integral: 0, squareIntegral: 0, at: 0 },
  ledger: null,
};

/** Uses hasOwn, because a level can be named `constructor`. */
export function getOccupancy(byLevel: OccupancyByLevel, level: string): LevelOccupancy {
  return (Object.hasOwn(byLevel, level) && byLevel[level]) || EMPTY_OCCUPANCY;
}

/** Advances the meter to `now`, and then changes the demand by `addedSeats`. */
export function addDemand(meter: DemandMeter, addedSeats: number, now: Micros): DemandMeter {
  const { seats, peak, integral, squareIntegral, at } = meter;
  return {
    seats: seats + addedSeats,
    peak: Math.max(peak, seats + addedSeats),
    integral: integral + seats * (now - at),
    squareIntegral: squareIntegral + seats * seats * (now - at),
    at: now,
  };
}

function countWantedSeats(request: InFlightRequest | null): number {
  return request?.flow ? (request.flow.wantedSeats ?? 1) : 0;
}

/** Returns the occupancy after a request has changed from `before` to `after`; null = it ended. */
export function updateOccupancy(
  { occupancyByLevel, fairness }: ApiServerState,
  before: InFlightRequest,
  after: InFlightRequest | null,
  now: Micros,
): OccupancyByLevel {
  const flow = after?.flow ?? before.flow;
  if (flow === undefined) return occupancyByLevel;
  const occupancy = getOccupancy(occupancyByLevel, flow.level);
  let { ledger } = occupancy;
  if (ledger !== null || flow.ticket !== undefined) {
    const level = fairness.levels.find(({ name }) => name === flow.level);
    ledger = recordInLedger(advanceLedger(occupancy, level, now), before, after);
  }
  const byLevel = { ...occupancyByLevel };
  byLevel[flow.level] = {
    taken: occupancy.taken + countHeldSeats(after) - countHeldSeats(before),
    queues: addIfWaiting(removeIfWaiting(occupancy.queues, before), after),
    demand: addDemand(occupancy.demand, countWantedSeats(after) - countWantedSeats(before), now),
    ledger,
  };
  return byLevel;
}

type Queues = LevelOccupancy['queues'];

function removeIfWaiting(queues: Queues, request: InFlightRequest): Queues {
  if (request.flow === undefined || request.stage !== 'fairness') return queues;
  const { [request.flow.queue]: waiting = [], ...otherQueues } = queues;
  const remaining = waiting.filter((other) => other !== request);
  return remaining.length === 0 ? otherQueues : { ...queues, [request.flow.queue]: remaining };
}

function addIfWaiting(queues: Queues, request: InFlightRequest | null): Queues {
  if (request?.flow === undefined || request.stage !== 'fairness') return queues;
  const { queue, ticket } = request.flow;
  const waiting = queues[queue] ?? [];
  // If some of the real requests that this one stands for are done, the rest are next in line.
  const keepsPlace = ticket !== undefined && Boolean(request.cost?.served);
  return { ...queues, [queue]: keepsPlace ? [request, ...waiting] : [...waiting, request] };
}
