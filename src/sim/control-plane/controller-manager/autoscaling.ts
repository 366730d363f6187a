/**
 * Types that record each step of the HorizontalPodAutoscaler's calculation, so that it can be
 * displayed. Amounts are in milli-units.
 */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { EventId, Micros } from '../../base/kernel/types';

/** Name of the HPA controller. Its `memory` holds `AutoscalerStates`. */
export const HPA_CONTROLLER_NAME = 'horizontal-pod-autoscaler-controller';

/** Autoscaler states by key, such as `default/web`. */
export type AutoscalerStates = SortedMap<AutoscalerState>;

export interface AutoscalerState {
  /** Recent replica recommendations. The replica count at the first sync counts as one. */
  readonly recommended: readonly TimedReplicaCount[];
  /** Recent scale events: pods added, or removed if negative. */
  readonly changes: readonly TimedReplicaCount[];
  /** Label selector of the target's pods, such as `app=web`, or '' if not read yet. */
  readonly selector: string;
  readonly last: ScaleCalculation;
}
export interface TimedReplicaCount {
  readonly at: Micros;
  readonly replicas: number;
}

/**
 * One reconcile of one HorizontalPodAutoscaler: `current` → `proposed` → `stabilized` → `desired`.
 */
export interface ScaleCalculation {
  readonly at: Micros;
  readonly event: EventId;
  /** Scale target, such as `Deployment/web`. */
  readonly target: string;
  readonly min: number;
  readonly max: number;
  readonly current: number;
  /**
   * One calculation per metric. Empty if the current size alone decided (0, or outside min and
   * max).
   */
  readonly averages: readonly MetricCalculation[];
  /** Largest replica count that any metric proposes, or null if the metrics did not decide. */
  readonly proposed: number | null;
  /** Replica count after the stabilization window is applied. */
  readonly stabilized: number | null;
  /**
   * The limit that was applied: `TooManyReplicas`, `TooFewReplicas`, `ScaleUpLimit`,
   * `ScaleDownLimit`, or '' for none.
   */
  readonly limit: string;
  readonly desired: number;
}

export interface MetricCalculation {
  /** `cpu`, `memory`, or the name of another metric. */
  readonly resource: string;
  /**
   * Whether `target` and a mean's `value` are percentages of the requests rather than amounts per
   * pod.
   */
  readonly isPercent: boolean;
  readonly target: number;
  readonly pods: readonly PodMetricSample[];
  /** Mean over the `counted` pods, or null if the calculation failed earlier. */
  readonly first: MetricMean | null;
  /** Mean that also includes pods with an `assumed` amount, or null if there are none. */
  readonly second: MetricMean | null;
  /**
   * `scaled`: replicas = ⌈ratio · pods⌉ of the last mean. `tolerated` and `reversed` (the assumed
   * amounts flip the direction) keep the current size.
   */
  readonly verdict: 'scaled' | 'tolerated' | 'reversed' | 'failed';
  readonly replicas: number;
  /** The controller's error message if the verdict is `failed`. */
  readonly error: string;
}

export interface MetricMean {
  readonly pods: number;
  readonly used: number;
  readonly requested: number;
  /** ⌊100 · used / requested⌋, or ⌊used / pods⌋. */
  readonly value: number;
  /** value / target. */
  readonly ratio: number;
}

export interface PodMetricSample {
  readonly name: string;
  /**
   * How the pod is classified. `warming`: ready now, but not when its sample began. `missing`: it
   * has no sample.
   */
  readonly sampleCategory:
    | 'counted'
    | 'terminating'
    | 'failed'
    | 'pending'
    | 'unready'
    | 'warming'
    | 'missing';
  readonly used: number | null;
  readonly requested: number;
  /** Usage assumed for the pod in the second mean, or null if none is assumed. */
  readonly assumed: number | null;
}
