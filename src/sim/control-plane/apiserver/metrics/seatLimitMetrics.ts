/**
 * The API Priority and Fairness gauges in kube-apiserver's /metrics that show how priority levels
 * lend and borrow seats (units of concurrency).
 */

import { type MetricFamily, withSeries } from '../../../kube/component-base/metrics/series';
import { getGuaranteedSeats } from '../fairness/allocation';
import { borrowsSeats } from '../fairness/borrowing';
import type { PriorityLevelState } from '../fairness/types';
import type { ApiServerState } from '../types';

interface LevelGauge {
  readonly name: string;
  readonly help: string;
  read(level: PriorityLevelState): number;
}

/** Names and help texts are those of apiserver pkg/util/flowcontrol/metrics. */
const GAUGES: readonly LevelGauge[] = [
  {
    name: 'apiserver_flowcontrol_nominal_limit_seats',
    help: '[BETA] Nominal number of execution seats configured for each priority level',
    read: ({ bounds }) => bounds.nominal,
  },
  {
    name: 'apiserver_flowcontrol_lower_limit_seats',
    help: '[ALPHA] Configured lower bound on number of execution seats available to each priority level',
    read: ({ bounds }) => bounds.lower,
  },
  {
    name: 'apiserver_flowcontrol_upper_limit_seats',
    help: '[ALPHA] Configured upper bound on number of execution seats available to each priority level',
    read: ({ bounds }) => bounds.upper,
  },
  {
    name: 'apiserver_flowcontrol_current_limit_seats',
    help: '[ALPHA] current derived number of execution seats available to each priority level',
    // An exempt level has no limit, and reports the seats that are set aside for it.
    read: (level) => level.seats ?? getGuaranteedSeats(level),
  },
  {
    name: 'apiserver_flowcontrol_demand_seats_high_watermark',
    help: '[ALPHA] High watermark, over last adjustment period, of demand_seats',
    read: ({ peakDemand }) => peakDemand,
  },
  {
    name: 'apiserver_flowcontrol_demand_seats_smoothed',
    help: '[ALPHA] Smoothed seat demands',
    read: ({ smoothedDemand }) => smoothedDemand,
  },
];

export function collectSeatLimitMetrics(state: ApiServerState): MetricFamily[] {
  const levels = borrowsSeats(state) ? state.fairness.levels : [];
  return GAUGES.map(({ name, help, read }) =>
    withSeries(
      { name, help, type: 'gauge', labelNames: ['priority_level'] },
      levels.map((level) => ({ labels: { priority_level: level.name }, value: read(level) })),
    ),
  );
}
