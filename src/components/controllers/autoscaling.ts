import type { SortedMap } from '../../kernel/sortedMap';
import type { EventId, Micros } from '../../kernel/types';

/** What the autoscaler has reckoned, step by step, for whoever wants to follow it. Amounts are in thousandths. */

/** Its name among the controllers; its `memory` there is `Autoscalers`. */
export const AUTOSCALER = 'horizontal-pod-autoscaler-controller';

/** By `default/web`. */
export type Autoscalers = SortedMap<Autoscaling>;

export interface Autoscaling {
  /** Sizes that the metrics have asked for lately; the size at first sight counts as one. */
  readonly recommended: readonly Sized[];
  /** Pods that it has added (or taken away, below 0) lately. */
  readonly changes: readonly Sized[];
  /** Of its target's pods, `app=web`; '' = not read yet. */
  readonly selector: string;
  readonly last: Reckoning;
}
export interface Sized {
  readonly at: Micros;
  readonly replicas: number;
}

/** One look at one HorizontalPodAutoscaler: `current` → `proposed` → `stabilized` → `desired`. */
export interface Reckoning {
  readonly at: Micros;
  readonly event: EventId;
  /** `Deployment/web`. */
  readonly target: string;
  readonly min: number;
  readonly max: number;
  readonly current: number;
  /** One for each metric; none where the size alone has decided (0, or outside min and max). */
  readonly averages: readonly Average[];
  /** The largest that a metric asks for; null = they have not decided. */
  readonly proposed: number | null;
  /** After a look at the recent recommendations. */
  readonly stabilized: number | null;
  /** What has cut that: `TooManyReplicas`, `TooFewReplicas`, `ScaleUpLimit`, `ScaleDownLimit`; '' = nothing. */
  readonly limit: string;
  readonly desired: number;
}

export interface Average {
  /** `cpu`, `memory`, or the name of another metric. */
  readonly resource: string;
  /** Whether `target` and the `value` of a mean are percent of the requests, or amounts for each pod. */
  readonly isPercent: boolean;
  readonly target: number;
  readonly pods: readonly Sample[];
  /** Over the pods that are `counted`; null = it did not get so far. */
  readonly first: Mean | null;
  /** Over those and the ones with an `assumed` amount; null = there were none. */
  readonly second: Mean | null;
  /** `scaled`: ⌈ratio · pods⌉ of the last mean. `tolerated`, `reversed` (by what was assumed): the size stays. */
  readonly verdict: 'scaled' | 'tolerated' | 'reversed' | 'failed';
  readonly replicas: number;
  /** The controller's words, if it has `failed`. */
  readonly error: string;
}

export interface Mean {
  readonly pods: number;
  readonly used: number;
  readonly requested: number;
  /** ⌊100 · used / requested⌋, or ⌊used / pods⌋. */
  readonly value: number;
  /** value / target. */
  readonly ratio: number;
}

export interface Sample {
  readonly name: string;
  /** `warming`: ready, but not yet when its sample began. `missing`: it has no sample. */
  readonly standing:
    | 'counted'
    | 'terminating'
    | 'failed'
    | 'pending'
    | 'unready'
    | 'warming'
    | 'missing';
  readonly used: number | null;
  readonly requested: number;
  /** What stands for it in the second mean; null = nothing does. */
  readonly assumed: number | null;
}
