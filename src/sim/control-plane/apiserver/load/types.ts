/**
 * Types of the optional load model, in which requests consume an API server's CPU and memory. A
 * scenario enables it with `requestCosts`.
 */

import type { Micros } from '../../../base/kernel/types';
import type { CostSettings, StandsFor } from '../../../kube/config/apiServerSpec';

export interface LoadSettings extends CostSettings {
  readonly standsFor: StandsFor;
  /** Names of the worker nodes. */
  readonly workers: readonly string[];
}

/**
 * The cost of a request. One simulated request represents a number of identical real requests,
 * called its copies, which run on the CPU in batches (see batches.ts).
 */
export interface RequestCost {
  /** The number of copies that have yet to finish. Once `progress` is `paid`, the total. */
  readonly copies: number;
  /** The number of copies that finished in earlier batches. They are not included in `copies`. */
  readonly served: number;
  /** The seats, CPU time and memory of one copy. The priority level may cap the seats. */
  readonly seats: number;
  readonly cpuMicros: number;
  readonly bytes: number;
  /** The copies arrive one by one, so only one needs seats (see heartbeats.ts). */
  readonly isSpread?: true;
  /** Where a list is read from. */
  readonly source?: 'cache' | 'etcd';
  /**
   * `waiting` for the CPU, `running` on it, or `paid`: it has had all the CPU time that it needs.
   */
  readonly progress: 'waiting' | 'running' | 'paid';
}

/** A unit of work on the CPU. The threads of all jobs get equal shares of the CPU. */
export interface CpuJob {
  /** ID of the request, or the name of the server's own work. */
  readonly id: string;
  readonly threads: number;
  /** How many copies of the request it serves. */
  readonly copies: number;
  /** The job's start and end, as values of `ServerLoad.threadClock`. */
  readonly startsAt: number;
  readonly endsAt: number;
  /** The job's memory at its end. It grows linearly from zero. */
  readonly bytes: number;
}

/** The CPU time that one user's requests have recently cost (see demands.ts). */
export interface ClientDemand {
  readonly user: string;
  /** Key of the pod that the user's token is bound to; '' = none. */
  readonly pod: string;
  readonly client: string;
  /** The user's latest recorded request, such as `list pods`. */
  readonly request: string;
  readonly cpuMicros: number;
  /** The memory that `request` needs. */
  readonly bytes: number;
  readonly at: Micros;
}

export interface ServerLoad {
  readonly settings: LoadSettings;
  /** The CPU that is available to the server. */
  readonly milliCpu: number;
  readonly jobs: readonly CpuJob[];
  /** The time up to which the totals below have been computed. */
  readonly updatedAt: Micros;
  /** The CPU time that a thread would have got if it had run all along. */
  readonly threadClock: number;
  /** CPU time used, and the time that threads spent running or waiting to run. */
  readonly cpuMicros: number;
  readonly runnableMicros: number;
  /** The most memory that the jobs have held since the last sample. */
  readonly peakBytes: number;
  /** `cpuMicros` and `runnableMicros` at the last sample. */
  readonly sample: { readonly cpuMicros: number; readonly runnableMicros: number };
  /** The usage in the last sample, not including the usage of an idle server. */
  readonly usage: { readonly milliCpu: number; readonly bytes: number };
  /**
   * The factor by which waiting for the CPU slowed work down in the last sample; 1 = not at all.
   */
  readonly slowdown: number;
  /** The time since which the CPU has been saturated in every sample, or null if it is not. */
  readonly saturatedSince: Micros | null;
  /**
   * The time of the last out-of-memory kill of a managed cluster's server. For a static pod, the
   * kubelet records the kill instead. This field, `cacheBytes` and `demands` survive a restart, so
   * that the kill can be explained afterwards.
   */
  readonly killedAt?: Micros | undefined;
  readonly cacheBytes: number;
  readonly demands: readonly ClientDemand[];
}
