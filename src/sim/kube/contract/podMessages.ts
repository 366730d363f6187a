/**
 * The types of the simulated messages that kubelets exchange for their pods: network requests,
 * their responses, and the status of static pods.
 */

import type { EntityId, Micros } from '../../base/kernel/types';
import type { ContainerStatus } from '../api/types';
import type { ConnectionFailure, Destination } from '../component-base/connection';
import type { NetworkReply, NetworkRequest } from '../component-base/networkRequests';

export type ConnectionRequest = Exclude<NetworkRequest, { readonly kind: 'resolve' }>;

/** The two pods of a request that an image's `asks` makes, by key. The response repeats them. */
export interface PeerCall {
  readonly pod: string;
  readonly peer: string;
  readonly askedAt: Micros;
}

/** A request on its way to the host of its destination, after any Service address was replaced. */
export interface PodRequest extends Partial<PeerCall> {
  readonly type: 'PodRequest';
  readonly id: string;
  readonly clientAddress: string;
  /** The client dialed a loopback address. */
  readonly isLoopback?: true;
  /** The client's kube-proxy, if the node of a node port has passed the request on. */
  readonly relayedFor?: EntityId;
  readonly request: ConnectionRequest;
  /** The load of which it is a sample. The Service's endpoints have been charged for all of it. */
  readonly flow?: Flow;
}

export interface PodResponse extends Partial<PeerCall> {
  readonly type: 'PodResponse';
  readonly id: string;
  readonly relayedFor?: EntityId;
  readonly reply: NetworkReply;
  /** The time that the server takes. The client's node holds the response back for that long. */
  readonly delay?: Micros;
  /** Why the reply is a timeout. */
  readonly failure?: ConnectionFailure;
  /** Why the reply is an error. */
  readonly failedCall?: FailedCall;
}

/** Where a request went, and what stopped it. */
export interface Attempt {
  /** The node whose rules routed it. */
  readonly node: string;
  readonly service: string;
  readonly destination: Destination | null;
  readonly failure?: ConnectionFailure | undefined;
  readonly failedCall?: FailedCall | undefined;
}

/** The last attempt of a call that a program needed to serve a request. */
export interface FailedCall extends Attempt {
  /** The calling pod's key. */
  readonly pod: string;
  readonly host: string;
  /** The key of the pod's workload, if the call is one of the scenario's `cluster.calls`. */
  readonly workload?: string;
  /** Set with `workload`. */
  readonly port?: number;
}

/** A steady stream of requests. Only samples are simulated, and each sample carries this rate. */
export interface Flow {
  /** Distinguishes this flow from the other flows to the same container. */
  readonly key: string;
  readonly perSecond: number;
}

/** A manifest in /etc/kubernetes/manifests, and the status of its single container. */
export interface StaticPod {
  readonly type: 'StaticPod';
  readonly manifest: {
    readonly metadata: {
      readonly name: string;
      readonly namespace: string;
      readonly labels: object;
    };
    readonly spec: object;
  };
  readonly container: ContainerStatus;
}
