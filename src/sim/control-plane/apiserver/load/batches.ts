/**
 * Makes an authorized request consume its CPU time before it is executed. A simulated request may
 * represent many identical real requests, called its copies. The copies use the CPU in batches:
 * the copies that have Priority and Fairness seats run, and the others return to the queue. The
 * request itself is executed once, after the last batch.
 */

import type { ApiServerContext } from '../server/etcdClient';
import { updateRequest } from '../server/updates';
import type { InFlightRequest } from '../types';
import { recordDemand } from './demands';
import { estimateCost } from './estimate';
import { startHeartbeatJobs } from './heartbeats';
import { countCores, startJob } from './processor';
import type { CpuJob, RequestCost } from './types';
import { getClientPod } from './weights';

/**
 * The target duration of a batch. Each thread runs as many cheap copies in sequence as fit into this
 * time, so that the simulation needs fewer timers.
 */
const BATCH_MICROS = 250_000;

/**
 * Starts a CPU job for the request's next batch. Returns the request marked as `running`, or null if
 * it needs no more CPU time.
 */
export function startBatch(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): InFlightRequest | null {
  const { request, info, flow, user } = inFlight;
  // An administrator's request that bypassed the max-in-flight limit has no `flow` and no cost yet,
  // so the cost is estimated here.
  const cost = inFlight.cost ?? (flow ? undefined : estimateCost(ctx, inFlight));
  const { load } = ctx.state;
  if (cost === undefined || load === undefined || cost.progress === 'paid') return null;
  const threads = flow?.seatedCopies ?? cost.copies;
  const batchCpuMicros = BATCH_MICROS * Math.min(threads, countCores(load));
  const copiesPerThread = Math.max(1, Math.floor(batchCpuMicros / (threads * cost.cpuMicros)));
  const copies = cost.isSpread ? cost.copies : Math.min(cost.copies, threads * copiesPerThread);
  const price = { cpuMicros: copies * cost.cpuMicros, bytes: threads * cost.bytes };
  if (cost.isSpread) startHeartbeatJobs(ctx, inFlight, cost);
  else startJob(ctx, { id: request.id, threads, copies }, price);
  recordDemand(ctx, {
    user: user?.name ?? '',
    pod: getClientPod(inFlight),
    client: request.client,
    request: `${info.verb} ${info.isResource ? info.resource : info.path}`,
    ...price,
  });
  return updateRequest(inFlight, { cost: { ...cost, progress: 'running' } });
}

/**
 * Returns the request's cost after a batch. When no copies remain, `progress` becomes `paid` and
 * `copies` is reset to the total, because a single response answers all copies.
 */
export function finishBatch(cost: RequestCost, job: CpuJob): RequestCost {
  const { copies, served } = cost;
  return job.copies >= copies
    ? { ...cost, copies: copies + served, served: 0, progress: 'paid' }
    : { ...cost, copies: copies - job.copies, served: served + job.copies, progress: 'waiting' };
}
