/**
 * Checks linearizability incrementally, while a lane's history grows. A lane's clients only read and
 * write, and never write a value twice, so the zone test is exact.
 */

import { SortedMap } from '../../base/kernel/sortedMap';
import type { CheckedHistory } from './checkHistory';
import { getEndTime, toValueKey } from './encoding';
import type { HistoryProblem } from './parseHistory';
import type { HistoryOperation, RegisterValue } from './types';

/**
 * A cluster without its list of reads. The zone test needs only its first end and its last call.
 */
interface ZoneCluster {
  readonly value: RegisterValue;
  readonly write: HistoryOperation | null;
  readonly end: number;
  readonly call: number;
}

/**
 * The zone test on a growing history. Two clusters cross if each one's first end precedes the
 * other's last call, which covers all three cases of Gibbons & Korach. A changed cluster is
 * compared with the clusters whose first end is since the horizon, and with the two latest calls
 * among all older ones. Anything that ends later was called after all of those had ended, so a
 * third cannot matter. The state covers one key. It is immutable, so checking can continue from an
 * older one.
 */
export interface Zones {
  /** Keyed by `toValueKey`. */
  readonly clusters: SortedMap<ZoneCluster>;
  /** Clusters whose first end is at or after the horizon. */
  readonly recent: readonly ZoneCluster[];
  /** The two older clusters with the latest calls, latest first. */
  readonly latest: readonly ZoneCluster[];
  readonly horizon: number;
}

export function createZones(initial: RegisterValue): Zones {
  const start = Number.NEGATIVE_INFINITY;
  const cluster = { value: initial, write: null, end: start, call: start };
  return {
    clusters: SortedMap.of([[toValueKey(initial), cluster]]),
    recent: [],
    latest: [cluster],
    horizon: start,
  };
}

/**
 * Continues with the key's operations that ended since the last observation (answered, failed, or
 * given up as `info`) and all those open at `now` (with outcome `info` and a null `ret`). Both
 * lists must be complete up to and including `now`, which never decreases. Any later call must be
 * after `now`. Returns null if the history is not linearizable, which is final.
 */
export function observeOperations(
  zones: Zones,
  newlyEnded: readonly HistoryOperation[],
  open: readonly HistoryOperation[],
  now: number,
): Zones | null {
  let next: Zones | null = withWrites(zones, [...newlyEnded, ...open]);
  for (const op of [...newlyEnded].sort((a, b) => getEndTime(a) - getEndTime(b))) {
    if (op.outcome === 'info') continue;
    next = op.outcome === 'fail' ? handleFailedOp(next, op) : handleEndedOp(next, op);
    if (next === null) return null;
  }
  // No operation that ends from now on was called before the horizon.
  const horizon = open.reduce((earliest, { call }) => Math.min(earliest, call), now);
  return advanceHorizon(next, horizon);
}

/** Adds a cluster for each new write. */
function withWrites(zones: Zones, ops: readonly HistoryOperation[]): Zones {
  let { clusters } = zones;
  for (const op of ops) {
    if (op.f !== 'write' || op.outcome === 'fail') continue;
    const value = op.value ?? null;
    const key = toValueKey(value);
    if (clusters.has(key)) continue;
    const cluster = { value, write: op, end: Number.POSITIVE_INFINITY, call: op.call };
    clusters = clusters.with(key, cluster);
  }
  return { ...zones, clusters };
}

/** A failed write had no effect, so it is a violation if its value was read. */
function handleFailedOp(zones: Zones, op: HistoryOperation): Zones | null {
  const key = toValueKey(op.value ?? null);
  const cluster = zones.clusters.get(key);
  if (op.f !== 'write' || cluster?.write?.id !== op.id) return zones;
  const wasRead = cluster.end < Number.POSITIVE_INFINITY;
  return wasRead ? null : { ...zones, clusters: zones.clusters.without(key) };
}

function handleEndedOp(zones: Zones, op: HistoryOperation): Zones | null {
  const key = toValueKey(op.value ?? null);
  const before = zones.clusters.get(key);
  // Nobody has written the value, or its write was called only after this read had ended.
  if (before === undefined) return null;
  if (op.f === 'read' && before.write !== null && getEndTime(op) < before.write.call) return null;
  const cluster = {
    ...before,
    end: Math.min(before.end, getEndTime(op)),
    call: Math.max(before.call, op.call),
  };
  const crosses = (other: ZoneCluster) =>
    other.value !== cluster.value && other.end < cluster.call && cluster.end < other.call;
  if (zones.latest.some(crosses) || zones.recent.some(crosses)) return null;
  const next = { ...zones, clusters: zones.clusters.with(key, cluster) };
  if (cluster.end < zones.horizon) return withLatest(next, [cluster]);
  const others = zones.recent.filter(({ value }) => value !== cluster.value);
  return { ...next, recent: [...others, cluster] };
}

/**
 * Of the clusters whose first end precedes the new horizon, keeps the two with the latest calls.
 */
function advanceHorizon(zones: Zones, horizon: number): Zones {
  const old = zones.recent.filter(({ end }) => end < horizon);
  const recent = zones.recent.filter(({ end }) => end >= horizon);
  return withLatest({ ...zones, recent, horizon }, old);
}

function withLatest(zones: Zones, changed: readonly ZoneCluster[]): Zones {
  if (changed.length === 0) return zones;
  const values = new Set(changed.map(({ value }) => value));
  const all = [...zones.latest.filter(({ value }) => !values.has(value)), ...changed];
  // The initial value's call may be −∞, and −∞ − −∞ is NaN.
  all.sort((a, b) => (a.call === b.call ? 0 : b.call - a.call));
  return { ...zones, latest: all.slice(0, 2) };
}

/** A request to check a file of histories in the background. */
export interface CheckRequest {
  readonly text: string;
  /** Maximum number of configurations that the search may visit per key. */
  readonly budget: number;
}

/** Progress messages of a check. `problems`, `done` and `failed` are final. */
export type CheckProgress =
  | { readonly kind: 'problems'; readonly problems: readonly HistoryProblem[] }
  | { readonly kind: 'started'; readonly count: number }
  | { readonly kind: 'judged'; readonly history: CheckedHistory }
  | { readonly kind: 'done' }
  /** The checker crashed, for example by running out of memory. */
  | { readonly kind: 'failed'; readonly message: string };
