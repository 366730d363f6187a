/** State, messages and views of cluster DNS, kube-proxy and the clients of Services. */

import type { LinkedMap } from '../../base/kernel/linkedMap';
import type { Body, EntityId, EventId, Micros } from '../../base/kernel/types';
import type { EndpointSlice } from '../../kube/api/endpoints';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { Service } from '../../kube/api/types';
import type { ApiConnection } from '../../kube/client/apiClient';
import type { ConnectionFailure, Destination } from '../../kube/component-base/connection';
import type { NetworkReply, NetworkRequest } from '../../kube/component-base/networkRequests';
import type { WorkloadCalls } from '../../kube/config/kubeletSpec';
import type { FailedCall, Flow } from '../../kube/contract/podMessages';

export const PROXY_ID_PREFIX = 'kube-proxy/';
/** On a kubeadm cluster, each node has an entity for the CoreDNS processes that run there. */
export const DNS_ID_PREFIX = 'coredns/';
/** The entity that sends steady loads and keeps the record of all requests. */
export const TRAFFIC_ID = 'traffic/clients';

/** The Services and EndpointSlices that one node knows. */
export interface ServiceCache {
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
}

/** A pod's /etc/resolv.conf. The client program itself reads /etc/hosts. */
export interface ResolverConfig {
  readonly nameservers: readonly string[];
  readonly searches: readonly string[];
  readonly ndots: number;
  /** All options as the file has them, such as `timeout:2`. Absent if the pod sets none. */
  readonly options?: readonly string[] | undefined;
}

export type RequestSource =
  | {
      readonly kind: 'pod';
      /** For example `default/web-1`. */
      readonly pod: string;
      readonly address: string;
      readonly resolver: ResolverConfig;
    }
  /** The console, in `minikube ssh`. */
  | { readonly kind: 'node'; readonly node: string; readonly resolver: ResolverConfig }
  /** A steady load on the Service with this key. */
  | {
      readonly kind: 'load';
      readonly service: string;
      readonly weight: number;
      readonly flow: Flow;
      /** A load balancer has sent it to a node port. */
      readonly isPublic?: true;
    }
  /** The console's machine, which is outside the cluster. */
  | { readonly kind: 'outside' }
  /** The console, through the API server: `kubectl proxy` and `kubectl port-forward`. */
  | {
      readonly kind: 'tunnel';
      /** The runtime connects from inside the pod's own network, as for `port-forward`. */
      readonly isFromLoopback?: true;
    };

/** Hands a request to a node's network, or to `TRAFFIC_ID` if it comes from the console. */
export interface SendRequestBody {
  readonly type: 'SEND_REQUEST';
  readonly source: RequestSource;
  /**
   * The last two get a response whose body is the output of `iptables-save`, or the JSON of every
   * `HostStatus`. Only `TRAFFIC_ID` answers `hosts`.
   */
  readonly request: NetworkRequest | { readonly kind: 'rules' } | { readonly kind: 'hosts' };
  /** The entity gets exactly one `NetworkResult` with this token. */
  readonly callback?: { readonly to: EntityId; readonly token: Body };
}

/** What the owner of the machines sees without asking the API server. */
export interface HostStatus {
  readonly name: string;
  readonly isOn: boolean;
  readonly hasKubelet: boolean;
}

export interface NetworkResult<Token extends Body = Body> {
  readonly type: 'NetworkResult';
  readonly token: Token;
  readonly reply: NetworkReply;
}

/** Why a request ended as it did. */
export type RequestReason =
  | 'answered'
  | 'serverError'
  | 'callFailed'
  | 'noResponse'
  | ConnectionFailure['reason'];

export interface RequestRecord {
  readonly id: string;
  readonly source: RequestSource['kind'];
  /** The sending pod's key, or ''. */
  readonly client: string;
  /** The node whose rules routed the request. */
  readonly node: string;
  /** The Service's key, or '' for a request to another address. */
  readonly service: string;
  /** The address as the client dialed it, such as `10.96.0.7:80`. */
  readonly address: string;
  readonly destination: Destination | null;
  readonly sentAt: Micros;
  /** The number of requests that it stands for, if that is more than one. */
  readonly weight?: number;
  /** A load balancer sent it to `node`, which was off. */
  readonly isMisdirected?: true;
  /** The event in which the request ended, or was sent if it is still open. */
  readonly event: EventId;
  readonly result: RequestResult | null;
}

export interface RequestResult {
  readonly outcome: 'served' | 'refused' | 'timeout' | 'error';
  readonly reason: RequestReason;
  /** Present if the connection did not open. */
  readonly failure?: ConnectionFailure;
  readonly failedCall?: FailedCall;
  /** The HTTP status, or 0 if there is none. */
  readonly status: number;
  readonly at: Micros;
}

export interface OpenRequest extends Pick<SendRequestBody, 'callback'> {
  readonly record: RequestRecord;
  /** What stood in its way when it was sent. */
  readonly failure: ConnectionFailure | null;
}

export interface ProxyState extends ProcessState {
  readonly connection: ApiConnection;
  /** The boot of its host in which it started; 0 while the node has seen no request. */
  readonly boot: number;
  /** What the node knew at its first request. Each part is used until its informer has listed. */
  readonly initialCache: ServiceCache;
  /** Its pod does not run, so `initialCache` has the rules. */
  readonly isFrozen?: boolean;

  /** The port of `/metrics` and `/proxyMode`. */
  readonly metricsPort?: number;
  /** The API server's host and port, for the log. */
  readonly serverAddress?: string;
  readonly sentCount: number;
  readonly openRequests: LinkedMap<OpenRequest>;
  /** For `sessionAffinity: ClientIP`, the last endpoint by Service port and client address. */
  readonly affinities: Readonly<Record<string, { readonly ip: string; readonly at: Micros }>>;
}

/** Starts, changes or stops the steady load on a Service. */
export interface LoadBody {
  readonly type: 'SET_TRAFFIC';
  readonly service: string;
  /** Simulated requests per second; 0 stops the load. */
  readonly rate: number;
  /** The number of requests that each stands for, if that is more than one. */
  readonly weight?: number;
  /** 0 means the Service's first port. */
  readonly port: number;
  readonly path: string;
  /** The node that the clients run on; '' means every node in turn. */
  readonly from: string;
}

export interface RequestCounts {
  readonly served: number;
  readonly refused: number;
  readonly timeout: number;
  readonly error: number;
}

export interface UserCounts {
  readonly served: number;
  readonly failed: number;
}

/** The requests of steady loads, which stand for a Service's users. They count as they end. */
export interface UserTraffic extends UserCounts {
  /** The counts of the latest seconds in which a request ended, oldest first. */
  readonly recent: readonly (UserCounts & { readonly second: number })[];
  readonly lastEndedAt: Micros;
  /** Since when requests have kept ending without a failure; null if the last one failed. */
  readonly servedSince: Micros | null;
  readonly lastFailure: RequestRecord | null;
}

export interface ServiceTraffic {
  /** Of all clients. A request counts with its weight. */
  readonly counts: RequestCounts;
  /** Absent until a request of a steady load has ended. */
  readonly users?: UserTraffic | undefined;
  /** The latest requests, oldest first. */
  readonly requests: readonly RequestRecord[];
}

export interface TrafficState {
  /** By Service key. */
  readonly loads: Readonly<Record<string, LoadBody>>;
  /** By Service key; '' holds the requests to other addresses. */
  readonly services: Readonly<Record<string, ServiceTraffic>>;
}

export type UsersVerdict = 'allServed' | 'someFail' | 'noneServed' | 'waiting';

/** An endpoint that the Service has dropped, and that the kube-proxy on the node `from` still uses. */
export interface OldRoute extends Destination {
  readonly from: string;
  readonly isRunning: boolean;
}

export interface UsersStatus {
  readonly verdict: UsersVerdict;
  readonly oldRoutes: readonly OldRoute[];
  /** Endpoints that the Service still lists, although nothing runs there. Known after a failure. */
  readonly deadRoutes?: readonly Destination[];
}

/** In a frame only after the run's first request. */
export interface TrafficView extends TrafficState {
  readonly kind: 'traffic';
  /** By the key of each Service that has a load. */
  readonly statuses: Readonly<Record<string, UsersStatus>>;
  /** The scenario's `cluster.calls`, as the newest pods make them. */
  readonly calls?: WorkloadCalls;
  readonly id: string;
  readonly name: string;
}
