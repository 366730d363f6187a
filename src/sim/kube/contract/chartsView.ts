/**
 * The view model of the metric charts, and of the strip labeled Users, which shows served and
 * failed requests over time. Each series has one value per entry of `times`.
 */

import type { EventId, Micros } from '../../base/kernel/types';
import type { ChartName } from './chartNames';

export interface ChartsView {
  readonly kind: 'charts';
  readonly id: string;
  readonly name: string;
  /** When the samples were taken, ascending. */
  readonly times: readonly Micros[];
  /** The end of the run, which may lie after the last sample. */
  readonly end: Micros;
  /** The time at which each chart's `current` value was read. */
  readonly at: Micros;
  readonly users: UsersSeries;
  readonly charts: readonly ChartSeries[];
  readonly commands: readonly ChartCommand[];
}

/** For each sample, the requests that ended since the previous sample. */
export interface UsersSeries {
  readonly served: readonly number[];
  readonly failed: readonly number[];
  /** For each sample, the last request that failed, or null if none did. */
  readonly failures: readonly (FailedRequest | null)[];
}

export interface FailedRequest {
  /** The ID that is passed to the explanation panel (`Why?`) when the failure is clicked. */
  readonly subject: string;
  readonly event: EventId;
  readonly at: Micros;
}

export interface ChartSeries {
  readonly name: ChartName;
  /** The ID of the Service, process or workload that the panel `Why?` explains. */
  readonly subject: string;
  /** The names of the Services or the workload; '' for a component. */
  readonly about: string;
  /** A command that prints the numbers behind the current value. */
  readonly command?: string;
  /** Null where there is nothing to measure, as while a process is down. */
  readonly values: readonly (number | null)[];
  readonly current: number | null;
  /** The time of the first sample after each restart. */
  readonly restarts: readonly Micros[];
}

/** A command that is marked on the time axis. */
export interface ChartCommand {
  readonly at: Micros;
  readonly event: EventId;
  readonly label: { readonly en: string; readonly ko: string };
  /** Whether the label is a command line rather than prose. */
  readonly isCode: boolean;
}
