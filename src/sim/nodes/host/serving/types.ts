/** Types for the CPU and memory that a container uses for requests, beyond its idle usage. */

import type { Micros } from '../../../base/kernel/types';
import type { Demand } from '../../../kube/component-base/containerUsage';
import type { Flow } from '../../../kube/contract/podMessages';

export interface ContainerWork {
  /** The time at which `backlog` and `spentCpu` were computed. */
  readonly at: Micros;
  /**
   * The usage that a control plane process in this container last reported; null for a workload.
   */
  readonly reported: Demand | null;
  /** The active flows by `Flow.key`, each with its rate and its expiry time. */
  readonly flows: Readonly<Record<string, { readonly perSecond: number; readonly until: Micros }>>;
  /**
   * Counts the individual requests, which belong to no flow: `count` in the time window numbered
   * `window`, and `before` in the previous window.
   */
  readonly singles: { readonly window: number; readonly count: number; readonly before: number };
  /** CPU time that accepted requests still need. */
  readonly backlog: Micros;
  /** The millicores that were available to the container at the time `at`. */
  readonly availableMilliCpu: number;
  /** CPU time used since the container started. */
  readonly spentCpu: Micros;
}

/**
 * A message that makes a container use CPU and memory for requests or DNS queries that are not
 * simulated individually.
 */
export interface ChargeBody {
  readonly type: 'CHARGE';
  /** The pod's UID. */
  readonly uid: string;
  readonly containerId: string;
  /** The container's share of a flow, or a number of single requests. */
  readonly requests: Flow | number;
}

/** The CPU used until `at`, in millicore-seconds: by the whole node, and by container ID. */
export interface CpuReading {
  readonly at: Micros;
  readonly node: number;
  readonly byContainer: Readonly<Record<string, number>>;
}

export interface CpuMeter {
  readonly latest: CpuReading;
  /** The reading at each scraper's last visit, by its entity ID. */
  readonly byScraper: Readonly<Record<string, CpuReading>>;
}
