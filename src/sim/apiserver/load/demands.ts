/** Remembers which users ask for the most work, so that an overload can be explained. */

import type { Micros } from '../../kernel/types';
import { updateState } from '../../kube/processLifecycle';
import type { ApiServerContext } from '../server/etcdClient';
import type { ClientDemand, ServerLoad } from './types';

/**
 * A demand (a user's recent CPU time) decays to zero over this time. It outlasts the longest
 * CrashLoopBackOff.
 */
const FADE_MICROS = 360_000_000;
/** Only this many users are remembered. */
const MAX_USERS = 8;
/** A request below this share of its user's demand is not recorded. */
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
  // A user's small requests do not hide the large one that makes up its demand.
  const isMinor = earlier !== undefined && added.cpuMicros < remaining * MINOR_SHARE;
  if (isMinor) return;
  const demand = { ...added, cpuMicros: remaining + added.cpuMicros, at: now };
  const sorted = [demand, ...demands.filter((other) => other !== earlier)].sort(
    (a, b) => getRemainingMicros(b, now) - getRemainingMicros(a, now),
  );
  updateState(ctx, { load: { ...state.load, demands: sorted.slice(0, MAX_USERS) } });
}

/** Returns the user that has recently asked for more work than all others together. */
export function findHeaviestClient({ demands }: ServerLoad, now: Micros): ClientDemand | undefined {
  const total = demands.reduce((sum, demand) => sum + getRemainingMicros(demand, now), 0);
  return demands.find((demand) => getRemainingMicros(demand, now) > total / 2);
}
