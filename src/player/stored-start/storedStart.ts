/**
 * A cluster's first seconds, computed by the build so that a visitor's run can continue from
 * there. This file decides which runs may do so. See docs/design/player.md.
 */

import { listRunActions } from '../../scenario/compile';
import { getRunCluster } from '../../scenario/runCluster';
import type { RunInput } from '../../scenario/types';
import { getLateJoinersKey } from '../../sim/cluster/cluster';
import type { ClusterWorld, ComponentModules } from '../../sim/cluster/contract';
import type { Micros, SimEvent } from '../../sim/kernel/types';

export interface StoredStart {
  /** See `getStartKey`. */
  readonly key: string;
  /** See `getLateJoinersKey`. It is separate from the key because it needs the components' code. */
  readonly lateJoiners: string;
  /** The events end just before this time, so an action may be due at it. */
  readonly until: Micros;
  readonly events: readonly SimEvent[];
  /** The world before each page of events, and then the world after the last event. */
  readonly worlds: readonly ClusterWorld[];
  /** The trace's digest before each page, because every link's fingerprint covers these events. */
  readonly digests: readonly number[];
}

/**
 * Returns what determines a run before `until`: its cluster and seed. Returns null if the run's
 * script takes part by then, or if the run may end earlier.
 */
export function getStartKey(
  { scenario, seed, actions, now }: RunInput,
  until: Micros,
): string | null {
  const actsEarly = [...scenario.timeline, ...actions].some(({ at }) => at !== null && at < until);
  // Conditions and a level's takeover look at every event, from the first one on.
  const watchesEvents =
    scenario.timeline.some(({ when }) => when !== null) ||
    Object.keys(scenario.moments).length > 0 ||
    scenario.lab?.takeover !== undefined;
  const isLive = now !== undefined;
  if (actsEarly || watchesEvents || isLive || scenario.until < until) return null;
  return JSON.stringify([getRunCluster(scenario, actions), seed]);
}

/** Even an action that comes much later may add an entity to the first world. */
export function getRunLateJoiners(input: RunInput, modules: ComponentModules): string {
  const cluster = getRunCluster(input.scenario, input.actions);
  return getLateJoinersKey(cluster, modules, listRunActions(input));
}

/** Whether computing the run would give exactly the stored events and worlds. */
export function canContinueFrom(
  input: RunInput,
  modules: ComponentModules,
  start: StoredStart,
): boolean {
  return (
    getStartKey(input, start.until) === start.key &&
    getRunLateJoiners(input, modules) === start.lateJoiners
  );
}
