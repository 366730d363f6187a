/** What `dial` takes and returns. */

import type { Effect, Entities, EntityId, Micros } from '../kernel/types';
import type { ServiceEndpoint, ServiceMatch } from '../kube-proxy/rules';
import type {
  ConnectionFailure,
  Destination,
  ResolverConfig,
  ServiceCache,
} from '../kube-proxy/types';
import type { Flow } from '../kubelet/serving/types';
import type { NetworkState } from '../network/state';

export interface DialWorld {
  readonly entities: Entities;
  /** Without it, no link counts as cut. */
  readonly network?: NetworkState | undefined;
  readonly now: Micros;
}

/** The client's end of a connection. Only `host` is required; the rest defaults to that host's. */
export interface Origin {
  /** A machine, or a host of a managed control plane. Null for the workstation. */
  readonly host: string | null;
  /** The address of a client that is not the host itself, such as a pod. */
  readonly address?: string;
  /** The connection has entered the cluster at `host`. */
  readonly isOutside?: boolean;
  /** The text of the client's /etc/hosts. */
  readonly hostsFile?: string | undefined;
  readonly resolver?: ResolverConfig;
  /** The Services that the host's kube-proxy knows. */
  readonly rules?: ServiceCache;
  /** Chooses a name server or a DNS record from a list that is not empty. The default is the first. */
  pick?<T>(items: readonly T[]): T;
  /** Likewise for the endpoints of a Service. */
  pickEndpoint?(match: ServiceMatch, endpoints: readonly ServiceEndpoint[]): ServiceEndpoint;
  /** Absent if the caller only asks what would happen, so that its lookups have no effect. */
  readonly queries?: QueryAccount;
}

/** What CoreDNS needs in order to log a client's queries, and to use CPU and memory for them. */
interface QueryAccount {
  /** The steady rate of lookups that this one represents; undefined for a single lookup. */
  readonly flow: Flow | undefined;
  readonly effects: Effect[];
  /** Returns a random number below 1. */
  draw(): number;
}

/** How far a connection got. A field is empty if the connection failed before that stage. */
export interface Connection {
  /** The IP address to which the name resolved. */
  readonly address: string;
  /** The port that the client dialed. */
  readonly port: number;
  /** The key of the Service that has the address. */
  readonly service: string;
  /** The other node whose node port the client dialed. */
  readonly entry: string;
  /** The address is the control plane's load balancer. */
  readonly isBalanced: boolean;
  /**
   * The API servers behind the address, running or not. If a cut separates the client from some of
   * them, only the one at `destination`.
   */
  readonly servers: readonly EntityId[];
  readonly destination: Destination | null;
  /** The entity that accepts the connection; '' for a workload or sshd. */
  readonly entity: EntityId;
  /** Null if the connection opens. */
  readonly failure: ConnectionFailure | null;
}
