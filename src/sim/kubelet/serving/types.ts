/** Types for the CPU and memory that a container uses for requests, beyond its idle usage. */

import type { Micros } from '../../kernel/types';

/** What serving one request takes. */
export interface RequestCost {
  /** The time on one core. */
  readonly cpu: Micros;
  /** Memory that stays in use for a second. */
  readonly bytes: number;
  readonly calls: readonly DependencyCall[];
}

/** A name that a program looks up and connects to for each request. */
export interface DependencyCall {
  readonly host: string;
  readonly port: number;
  /** Further attempts after a failure, each with a new lookup. */
  readonly retries: number;
  /** The request is served even if the call fails. */
  readonly isOptional: boolean;
}

/** The steady stream of requests of which a simulated one is a sample. */
export interface Flow {
  /** Tells it apart from the other flows to the same container. */
  readonly key: string;
  readonly perSecond: number;
}

export interface Demand {
  readonly milliCpu: number;
  readonly bytes: number;
}

export interface ContainerWork {
  /** The instant for which `backlog` and `spentCpu` hold. */
  readonly at: Micros;
  /**
   * The usage that a control plane process in this container last reported; null for a workload.
   */
  readonly reported: Demand | null;
  /** By key. */
  readonly flows: Readonly<Record<string, { readonly perSecond: number; readonly until: Micros }>>;
  /**
   * The requests outside flows: `count` in the time window numbered `window`, and `before` in the
   * previous one.
   */
  readonly singles: { readonly window: number; readonly count: number; readonly before: number };
  /** CPU time that accepted requests still need. */
  readonly backlog: Micros;
  /** The millicores that it could get at `at`. */
  readonly availableMilliCpu: number;
  /** CPU time since its start. */
  readonly spentCpu: Micros;
}

/**
 * Makes a container use CPU and memory for requests or DNS queries that are not simulated one by
 * one.
 */
export interface ChargeBody {
  readonly type: 'CHARGE';
  /** The pod's UID. */
  readonly uid: string;
  readonly containerId: string;
  /** The container's share of a flow, or a number of single requests. */
  readonly requests: Flow | number;
}
