/**
 * Gives free API Priority and Fairness seats to requests that are already running. A simulated
 * request may stand for many real ones (copies), which run in batches (see batches.ts). When
 * seats become free, waiting copies join the running batch instead of waiting for the next.
 */

import { getOccupancy } from '../fairness/occupancy';
import type { ApiServerContext } from '../server/etcdClient';
import { setInFlight } from '../server/fairness';
import { updateRequest } from '../server/updates';
import type { InFlightRequest } from '../types';
import { addThreads } from './processor';
import { countWaitingCopies, takeSeats } from './seating';

export function widenBatches(ctx: ApiServerContext): void {
  if (ctx.state.load === undefined) return;
  for (const inFlight of ctx.state.inFlight)
    if (inFlight.flow?.ticket && countWaitingCopies(inFlight) > 0) widenBatch(ctx, inFlight);
}

function widenBatch(ctx: ApiServerContext, inFlight: InFlightRequest): void {
  const { state, now } = ctx;
  const { flow, cost, request } = inFlight;
  const level = state.fairness.levels.find(({ name }) => name === flow?.level);
  const job = state.load?.jobs.find(({ id }) => id === request.id);
  if (!flow?.seats || !cost || !level?.seats || !job) return;
  const { taken, queues } = getOccupancy(state.occupancyByLevel, level.name);
  const hasSpareSeats = taken < level.seats && Object.keys(queues).length === 0;
  // A thread gets several copies only if they are cheap, so such a batch is about to end anyway.
  const endsSoon = job.copies > job.threads;
  if (!hasSpareSeats || endsSoon) return;
  const widened = takeSeats(state, level, taken - flow.seats, inFlight);
  const addedCopies = (widened.flow?.seatedCopies ?? 0) - job.threads;
  if (addedCopies < 0) return;
  setInFlight(ctx, request, updateRequest(widened, { dispatchedAt: now }));
  addThreads(ctx, job, addedCopies, cost);
}
