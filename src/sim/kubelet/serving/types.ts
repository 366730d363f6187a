/** What a running program takes beyond its idle usage. */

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
  /** What a simulated component has last said that it needs. */
  readonly reported: Demand | null;
  /** By key. */
  readonly flows: Readonly<Record<string, { readonly perSecond: number; readonly until: Micros }>>;
  /** The requests that belong to no flow, in the window with this number and in the one before. */
  readonly singles: { readonly window: number; readonly count: number; readonly before: number };
  /** CPU time that accepted requests still need. */
  readonly backlog: Micros;
  /** The millicores that it could get at `at`. */
  readonly availableMilliCpu: number;
  /** CPU time since its start. */
  readonly spentCpu: Micros;
}

/** Makes a container pay for requests or queries that are not sent to it as messages. */
export interface ChargeBody {
  readonly type: 'CHARGE';
  /** The pod's UID. */
  readonly uid: string;
  readonly containerId: string;
  /** The container's share of a flow, or a number of single requests. */
  readonly requests: Flow | number;
}
