/**
 * The view model of one pass through a statechart: a controller's reconcile, a scheduling attempt,
 * or a pod's stay in the scheduling queue.
 */

import type { ChartShape } from '../../base/kernel/chartShape';
import type { Micros } from '../../base/kernel/types';
import type { StateVisit } from '../../kube/controller-runtime/reconcileRecord';

/** Empty fields let the query choose. */
export interface ChartPathRequest {
  /** A controller's name, or the ID of one of the scheduler's statecharts. */
  readonly chart: string;
  /** The object's key, such as `default/web`. */
  readonly key: string;
}

export interface ChartPathView extends ChartPathRequest {
  /** The charts and the keys to choose from. */
  readonly charts: readonly string[];
  readonly keys: readonly string[];
  /** Null for a controller without a statechart. */
  readonly shape: ChartShape | null;
  /** False if no process is running this chart, so that there are no caches and queues. */
  readonly isRunning: boolean;
  /** `behind` counts the objects that are newer in etcd. */
  readonly caches: readonly {
    readonly name: string;
    readonly size: number;
    readonly behind: number;
  }[];
  readonly queues: readonly QueueSummary[];
  /** The latest pass that has begun, or null. */
  readonly pass: ChartPass | null;
  /** Where to seek for the neighboring passes of the same object, or null. */
  readonly previousEventCount: number | null;
  readonly nextEventCount: number | null;
}

export interface QueueSummary {
  readonly name: string;
  /** The first few keys, in the order in which they leave. */
  readonly keys: readonly string[];
  readonly size: number;
}

export interface ChartPass {
  /** Counts this object's passes from 1. */
  readonly number: number;
  readonly startedAt: Micros;
  readonly visits: readonly StateVisit[];
  /** `abandoned`: the pod was removed, or the process ended, before the last state was left. */
  readonly status: 'waiting' | 'done' | 'failed' | 'abandoned';
  readonly error: string;
}

/** The paths that the `reconcile` and `attempts` figures can show, by the name of their layer. */
export interface ChartPathsView {
  readonly kind: 'chartPaths';
  readonly paths: Readonly<Record<string, ChartPathView>>;
}

export const MAX_QUEUED_KEYS = 4;
const MAX_LISTED_KEYS = 200;

/** Lists the newest keys and the chosen one, by name. */
export function listKeys(keys: readonly string[], chosen: string): string[] {
  const listed = new Set([...keys.slice(-MAX_LISTED_KEYS), chosen]);
  return [...listed].filter((key) => key !== '').sort();
}
