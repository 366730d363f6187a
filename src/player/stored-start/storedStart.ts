/**
 * A stored start is the first seconds of a cluster's simulation, computed at build time so that the
 * browser can continue from there instead of computing them. This file decides whether a run (a
 * scenario, a seed and the user's actions) can use a stored start. See ../README.md.
 *
 * A start holds all of its events, because the timeline, the transcript and "Why?" read a run from
 * its first one.
 */

import type { RunInput } from '../../scenario/format/types';
import { listRunActions } from '../../scenario/run/compile';
import { getRunCluster } from '../../scenario/run/runCluster';
import { sha256Hex } from '../../sim/base/kernel/sha256';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import { getLateJoinersKey } from '../../sim/cluster/assembly/cluster';
import type { ClusterWorld, ComponentModules } from '../../sim/kube/contract/contract';
import type { Sample } from '../samples/sample';

export interface StoredStart {
  /** Identifies the cluster, the seed and the scripted actions. See `getStartKey`. */
  readonly key: string;
  /**
   * Lists the processes that only a later action starts; see `getLateJoinersKey`. It is not part of
   * `key`, because computing it requires the components' code to be loaded.
   */
  readonly lateJoiners: string;
  /** The exclusive end time of `events`. A run's first action may be at exactly this time. */
  readonly until: Micros;
  readonly events: readonly SimEvent[];
  /** The simulation's state before each page (batch) of `events`, and after the last event. */
  readonly worlds: readonly ClusterWorld[];
  /**
   * The hash of all earlier events, before each page. It is needed because the fingerprint in a
   * shared link also covers the stored events.
   */
  readonly digests: readonly number[];
  /**
   * The charts' samples, if the scenario shows them from its start. Reading them from the worlds
   * would compute every event again.
   */
  readonly samples: readonly Sample[];
}

/**
 * Returns a key made of the run's cluster, seed and early timeline, which determine all events before
 * `until`. Returns null if the run cannot use a stored start: the user acts before `until`, or the
 * run must observe every event, is live, or ends before `until`.
 */
export function getStartKey(
  { scenario, seed, actions, now }: RunInput,
  until: Micros,
): string | null {
  const actsEarly = actions.some(({ at }) => at < until);
  // These test every event from the first one on: `when` conditions, named moments, and a takeover
  // (in which the student makes a component's decisions).
  const watchesEvents =
    scenario.timeline.some(({ when }) => when !== null) ||
    Object.keys(scenario.moments).length > 0 ||
    scenario.lab?.takeover !== undefined;
  const isLive = now !== undefined;
  if (actsEarly || watchesEvents || isLive || scenario.until < until) return null;
  const earlyTimeline = scenario.timeline.filter(({ at }) => at !== null && at < until);
  // Hashed, because the worker's script lists the keys, and a cluster takes kilobytes.
  return sha256Hex(JSON.stringify([getRunCluster(scenario, actions), seed, earlyTimeline]));
}

/**
 * Returns the key of the processes that the run's actions add, such as a new etcd member. They
 * exist idle from time 0, so even an action after the stored start changes the initial state.
 */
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
