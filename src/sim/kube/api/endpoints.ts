/**
 * Types for the pods behind a Service. Controllers list them, and the API server uses them to call
 * webhooks and APIServices.
 */

import type { KubeObject, ObjectReference } from './types';

/** The label that links an EndpointSlice to its Service. */
export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name';

export interface EndpointPort {
  readonly name?: string;
  readonly port?: number;
  readonly protocol?: string;
  readonly appProtocol?: string;
}

export interface EndpointSlice extends KubeObject {
  readonly addressType: string;
  readonly ports?: readonly EndpointPort[] | null;
  readonly endpoints?: readonly Endpoint[] | null;
}
export interface Endpoint {
  readonly addresses: readonly string[];
  /** A missing `ready` condition counts as ready. */
  readonly conditions?: Partial<Record<'ready' | 'serving' | 'terminating', boolean>>;
  readonly hostname?: string;
  readonly hints?: Partial<
    Record<'forZones' | 'forNodes', readonly { readonly name: string | undefined }[]>
  >;
  readonly nodeName?: string;
  readonly zone?: string;
  readonly targetRef?: ObjectReference;
}

/** The older format, with one object per Service. */
export interface Endpoints extends KubeObject {
  readonly subsets?: readonly {
    readonly addresses?: readonly { readonly ip: string }[];
    readonly notReadyAddresses?: readonly { readonly ip: string }[];
    readonly ports?: readonly EndpointPort[];
  }[];
}

/** A call from the API server to a pod, sent to the pod's node. The reply echoes the whole call. */
export interface PodCall {
  readonly type: 'PodCall' | 'PodReply';
  /** The name of the webhook or APIService. */
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  /** True if nothing listens on that port. */
  readonly isRefused?: boolean;
}
