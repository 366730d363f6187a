/**
 * Gives free API Priority and Fairness seats to requests that are already running. A simulated
 * request may stand for many real ones (copies), which run in batches (turns, see turns.ts). When
 * seats become free, waiting copies join the running batch instead of waiting for the next.
 */

import { getOccupancy } from '../fairness/occupancy';
import type { ApiServerContext } from '../server/etcdClient';
import { setInFlight } from '../server/fairness';
import { updateRequest } from '../server/updates';
import type { InFlightRequest } from '../types';
import { addThreads } from './processor';
import { countWaitingCopies, takeSeats } from './seating';

export function widenTurns(ctx: ApiServerContext): void {
  if (ctx.state.load === undefined) return;
  for (const inFlight of ctx.state.inFlight)
    if (inFlight.flow?.ticket && countWaitingCopies(inFlight) > 0) widenTurn(ctx, inFlight);
}

function widenTurn(ctx: ApiServerContext, inFlight: InFlightRequest): void {
  const { state, now } = ctx;
  const { flow, cost, request } = inFlight;
  const level = state.fairness.levels.find(({ name }) => name === flow?.level);
  const job = state.load?.jobs.find(({ id }) => id === request.id);
  if (!flow?.seats || !cost || !level?.seats || !job) return;
  const { taken, queues } = getOccupancy(state.occupancyByLevel, level.name);
  const hasSpareSeats = taken < level.seats && Object.keys(queues).length === 0;
  // A turn in which each thread serves several cheap copies is about to end anyway.
  if (!hasSpareSeats || job.copies > job.threads) return;
  const widened = takeSeats(state, level, taken - flow.seats, inFlight);
  const addedCopies = (widened.flow?.seatedCopies ?? 0) - job.threads;
  if (addedCopies < 0) return;
  setInFlight(ctx, request, updateRequest(widened, { dispatchedAt: now }));
  addThreads(ctx, job, addedCopies, cost);
}
