/** The arguments of `dial`, which computes the outcome of a TCP connection. */

import type { Effect, Entities, Micros } from '../../base/kernel/types';
import type { NetworkState } from '../../base/network/state';
import type { Flow } from '../../kube/contract/podMessages';
import type { ResolverConfig, ServiceCache } from '../host/serviceTypes';
import type { ServiceEndpoint, ServiceMatch } from './rules';

export interface DialWorld {
  readonly entities: Entities;
  /** The network's partitions. If undefined, there are assumed to be none. */
  readonly network?: NetworkState | undefined;
  readonly now: Micros;
}

/** The client's end of a connection. Omitted settings default to the settings of `host`. */
export interface Origin {
  /**
   * The name of a node, or of a managed control plane's host. Null for the workstation, which is
   * the user's computer outside the cluster.
   */
  readonly host: string | null;
  /** The address of a client that is not the host itself, such as a pod. */
  readonly address?: string;
  /** Whether the client is outside the cluster, and its connection enters at `host`. */
  readonly isOutside?: boolean;
  /** The text of the client's /etc/hosts. */
  readonly hostsFile?: string | undefined;
  readonly resolver?: ResolverConfig;
  /** The Services and EndpointSlices from which the host's kube-proxy has built its rules. */
  readonly rules?: ServiceCache;
  /** Chooses a name server or a DNS record from a list that is not empty. The default is the first. */
  pick?<T>(items: readonly T[]): T;
  /** Chooses one of a Service's endpoints. The default is to use `pick`. */
  pickEndpoint?(match: ServiceMatch, endpoints: readonly ServiceEndpoint[]): ServiceEndpoint;
  /** Collects the side effects of DNS queries. Omit it for a dry run without side effects. */
  readonly queries?: QueryAccount;
}

/** What CoreDNS needs in order to log a client's queries, and to use CPU and memory for them. */
interface QueryAccount {
  /** The request rate of which this lookup is a sample, or undefined for a single lookup. */
  readonly flow: Flow | undefined;
  readonly effects: Effect[];
  /** Returns a random number below 1. */
  draw(): number;
}
