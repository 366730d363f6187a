/**
 * Tracks which users have recently cost the API server the most CPU time, so that the explanation
 * of an overload can name the client that caused it.
 */

import type { Micros } from '../../../base/kernel/types';
import { updateState } from '../../../kube/api/processLifecycle';
import type { ApiServerContext } from '../server/etcdClient';
import type { ClientDemand, ServerLoad } from './types';

/**
 * A demand (a user's recent CPU time) decays linearly to zero over this time, which is longer than
 * the longest CrashLoopBackOff.
 */
const FADE_MICROS = 360_000_000;
/** Only this many users are remembered. */
const MAX_USERS = 8;
/** A request that costs less than this fraction of its user's demand is not recorded. */
const MINOR_SHARE = 1 / 1_000;

function getRemainingMicros({ cpuMicros, at }: ClientDemand, now: Micros): number {
  return cpuMicros * Math.max(0, 1 - (now - at) / FADE_MICROS);
}

/** Adds a request's work to its user's demand, and keeps only the largest demands. */
export function recordDemand(ctx: ApiServerContext, added: Omit<ClientDemand, 'at'>): void {
  const { now, state } = ctx;
  if (state.load === undefined) return;
  const { demands } = state.load;
  const earlier = demands.find(({ user }) => user === added.user);
  const remaining = earlier ? getRemainingMicros(earlier, now) : 0;
  // A demand describes only its latest request. Small requests are skipped so that they do not
  // replace the description of the expensive request that caused the demand.
  const isMinor = earlier !== undefined && added.cpuMicros < remaining * MINOR_SHARE;
  if (isMinor) return;
  const demand = { ...added, cpuMicros: remaining + added.cpuMicros, at: now };
  const sorted = [demand, ...demands.filter((other) => other !== earlier)].sort(
    (a, b) => getRemainingMicros(b, now) - getRemainingMicros(a, now),
  );
  updateState(ctx, { load: { ...state.load, demands: sorted.slice(0, MAX_USERS) } });
}

/** Returns the demand of a user who recently cost more than all others together, if any. */
export function findHeaviestClient({ demands }: ServerLoad, now: Micros): ClientDemand | undefined {
  const total = demands.reduce((sum, demand) => sum + getRemainingMicros(demand, now), 0);
  return demands.find((demand) => getRemainingMicros(demand, now) > total / 2);
}
