/**
 * An authorized request uses its CPU time before it is carried out. It may stand for many identical
 * real requests, its copies, which use the CPU in turns: as many run at once as have seats, and the
 * others return to the queue. The request is carried out once, after the last turn.
 */

import type { ApiServerContext } from '../server/etcdClient';
import { updateRequest } from '../server/updates';
import type { InFlightRequest } from '../types';
import { recordDemand } from './demands';
import { estimateCost } from './estimate';
import { countCores, startJob } from './processor';
import type { CpuJob, RequestCost } from './types';
import { getClientPod } from './weights';

/** A thread runs cheap copies one after another for this long, so that they need fewer timers. */
const TURN_MICROS = 250_000;

/** Returns the request as it waits for the CPU, or null if it needs no CPU time. */
export function startTurn(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): InFlightRequest | null {
  const { request, info, flow, user } = inFlight;
  // An administrator who is let past the max-in-flight limit has no cost yet.
  const cost = inFlight.cost ?? (flow ? undefined : estimateCost(ctx, inFlight));
  const { load } = ctx.state;
  if (cost === undefined || load === undefined || cost.progress === 'paid') return null;
  const threads = flow?.seatedCopies ?? cost.copies;
  const turnCpuMicros = TURN_MICROS * Math.min(threads, countCores(load));
  const copiesPerThread = Math.max(1, Math.floor(turnCpuMicros / (threads * cost.cpuMicros)));
  const copies = Math.min(cost.copies, threads * copiesPerThread);
  const price = { cpuMicros: copies * cost.cpuMicros, bytes: threads * cost.bytes };
  startJob(ctx, { id: request.id, threads, copies }, price);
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
 * Returns the request's cost after a turn. Once no copy is left it is `paid`, and `copies` is the
 * total again, since the one response answers all of them.
 */
export function finishTurn(cost: RequestCost, job: CpuJob): RequestCost {
  const { copies, served } = cost;
  return job.copies >= copies
    ? { ...cost, copies: copies + served, served: 0, progress: 'paid' }
    : { ...cost, copies: copies - job.copies, served: served + job.copies, progress: 'waiting' };
}
