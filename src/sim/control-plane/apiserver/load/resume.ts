/**
 * Continues the requests whose CPU job has ended. A simulated request may represent many identical
 * real requests, called its copies. If there were too few Priority and Fairness seats to run all
 * copies at once, the remaining copies are queued again (see batches.ts).
 */

import type { ApiServerContext } from '../server/etcdClient';
import {
  getRemainingWait,
  rejectTooManyRequests,
  setInFlight,
  startWaiting,
} from '../server/fairness';
import { advanceRequest, sendReply } from '../server/pipeline';
import { updateRequest } from '../server/updates';
import { finishBatch } from './batches';
import { takeFinishedJobs } from './processor';

export function resumeAfterBatches(ctx: ApiServerContext): void {
  for (const job of takeFinishedJobs(ctx)) {
    const running = ctx.state.inFlight.find(({ request }) => request.id === job.id);
    // The server's own jobs, such as filling the cache, have no request.
    if (running?.cost === undefined) continue;
    const cost = finishBatch(running.cost, job);
    const inFlight = updateRequest(running, { cost });
    const { flow } = inFlight;
    const level = ctx.state.fairness.levels.find(({ name }) => name === flow?.level);
    if (cost.progress === 'paid' || flow === undefined || level === undefined) {
      // All copies have run, or the request has no priority level that could limit the remaining
      // copies.
      setInFlight(ctx, inFlight.request, inFlight);
      advanceRequest(ctx, inFlight);
    } else if (level.seats !== null && getRemainingWait(ctx, inFlight, level) <= 0) {
      // The remaining copies have waited as long as their priority level allows.
      const reason = level.queuing === null ? 'concurrency-limit' : 'time-out';
      sendReply(ctx, inFlight, rejectTooManyRequests(ctx, flow, reason, cost.copies));
    } else if (flow.ticket !== undefined) {
      // The remaining copies keep their place, and fair queuing decides who gets the released seats.
      const wantedSeats = cost.copies * (flow.seatsPerCopy ?? 1);
      const waiting = updateRequest(inFlight, {
        flow: { ...flow, wantedSeats },
        stage: 'fairness',
      });
      setInFlight(ctx, inFlight.request, waiting);
      startWaiting(ctx, level, waiting);
    } else {
      // The remaining copies have no place in a queue, so they ask for seats like a new request.
      const unseated = updateRequest(inFlight, { flow: undefined, stage: 'fairness' });
      setInFlight(ctx, inFlight.request, unseated);
      advanceRequest(ctx, unseated);
    }
  }
}
