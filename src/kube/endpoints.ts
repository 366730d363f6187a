import type { KubeObject, ObjectReference } from './types';

/** The pods behind a Service: controllers list them, and the API server looks there for whom it has to call. */

export const SERVICE_NAME = 'kubernetes.io/service-name';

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
  /** One that is not said counts as ready. */
  readonly conditions?: Partial<Record<'ready' | 'serving' | 'terminating', boolean>>;
  readonly nodeName?: string;
  readonly zone?: string;
  readonly targetRef?: ObjectReference;
}

/** The older form: one object for all. */
export interface Endpoints extends KubeObject {
  readonly subsets?: readonly {
    readonly addresses?: readonly { readonly ip: string }[];
    readonly notReadyAddresses?: readonly { readonly ip: string }[];
    readonly ports?: readonly EndpointPort[];
  }[];
}

/** The API server calls a pod, at the machine that it runs on; the answer brings all of it back. */
export interface PodCall {
  readonly type: 'PodCall' | 'PodReply';
  /** The webhook or APIService. */
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  /** Nobody listens there. */
  readonly isRefused?: boolean;
}
