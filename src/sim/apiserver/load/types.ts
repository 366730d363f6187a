/** What requests cost an API server, in a cluster that has turned this on. */

import type { Micros } from '../../kernel/types';

/** How many real things a simulated one stands for. */
export interface StandsFor {
  /** For each worker node, with its kubelet and its pods. */
  readonly worker: number;
  /** The first rule that matches an object overrides `worker`. */
  readonly objects: readonly ObjectRule[];
}

export interface ObjectRule {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  /** For example `app=web`. */
  readonly label?: string | undefined;
  readonly count: number;
}

export interface CostSettings {
  /** Earlier requests are free, so that a large cluster is set up quickly. */
  readonly from: Micros;
  /** The limits of a managed server. One on a machine has those of its container. */
  readonly milliCpu: number;
  readonly bytes: number;
}

export interface LoadSettings extends CostSettings {
  readonly standsFor: StandsFor;
  /** Names of the worker nodes. */
  readonly workers: readonly string[];
}

/** One simulated request represents a number of identical real ones: its copies. */
export interface RequestCost {
  /** The copies that the response will answer. */
  readonly copies: number;
  /** Further copies, which earlier turns have served. */
  readonly served: number;
  /** What one copy takes. Its priority level may grant it fewer seats. */
  readonly seats: number;
  readonly cpuMicros: number;
  readonly bytes: number;
  /** Where a list is read from. */
  readonly source?: 'cache' | 'etcd';
  /**
   * `waiting` for the CPU, `running` on it, or `paid`: it has had all the CPU time that it needs.
   */
  readonly progress: 'waiting' | 'running' | 'paid';
}

/** Work that shares the CPU with all other jobs, thread by thread. */
export interface CpuJob {
  /** ID of the request, or the name of the server's own work. */
  readonly id: string;
  readonly threads: number;
  /** How many copies of the request it serves. */
  readonly copies: number;
  /** Values of `ServerLoad.threadClock`. */
  readonly startsAt: number;
  readonly endsAt: number;
  /** Its memory grows evenly to this. */
  readonly bytes: number;
}

/** The work that one user has recently asked for. */
export interface ClientDemand {
  readonly user: string;
  /** Key of the pod that the user's token is bound to; '' = none. */
  readonly pod: string;
  readonly client: string;
  /** Its latest request, such as `list pods`. */
  readonly request: string;
  readonly cpuMicros: number;
  /** The memory that this request needs. */
  readonly bytes: number;
  readonly at: Micros;
}

export interface ServerLoad {
  readonly settings: LoadSettings;
  /** The CPU that the server can get. */
  readonly milliCpu: number;
  readonly jobs: readonly CpuJob[];
  /** The following totals are up to date at this time. */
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
  /** The last sample, above the figures of an idle server. */
  readonly usage: { readonly milliCpu: number; readonly bytes: number };
  /**
   * The factor by which waiting for the CPU slowed work down in the last sample; 1 = not at all.
   */
  readonly slowdown: number;
  /** Since when every sample has found the CPU fully used; null = the last one did not. */
  readonly saturatedSince: Micros | null;
  /**
   * The last three fields explain an out-of-memory kill, so they survive the restart. Only a
   * managed server records its time here; on a machine the kubelet does.
   */
  readonly killedAt?: Micros | undefined;
  readonly cacheBytes: number;
  readonly demands: readonly ClientDemand[];
}
