/** Messages between an API server and its clients: the parts of HTTP that the simulation needs. */

import type { EntityId } from '../../base/kernel/types';
import type { Certificate } from './pki/certificates';
import type { KubeObject } from './types';

export const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'] as const;
export type Method = (typeof METHODS)[number];

export function isReadMethod(method: Method): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS';
}

/** The client's credentials: a certificate or a bearer token; null = neither. */
export type Credentials =
  | {
      /** A subject alone stands for a valid certificate from the cluster's CA. */
      readonly certificate:
        | Certificate
        | { readonly commonName: string; readonly organizations: readonly string[] };
      /** Counts if the server does not accept the certificate. */
      readonly token?: string;
    }
  | { readonly token: string }
  /** Shorthand for a controller's valid token for this service account in kube-system. */
  | { readonly account: string }
  | null;

/** The server that a kubeconfig names, and how the client verifies it. */
export interface ServerAddress {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly serverName: string;
  /** Null = the server's certificate is not verified. */
  readonly authorities: readonly Certificate[] | null;
}

/** A server's address, and where `dial` has found that it leads. */
export interface ApiEndpoint extends ServerAddress {
  /** The IP address of `host`; '' if it has none. */
  readonly address: string;
  /** The port after a Service has replaced it. */
  readonly targetPort: number;
  /** The API servers at that address: several behind a load balancer. */
  readonly servers: readonly EntityId[];
  /** If there are none: how every dial fails, and after how many microseconds. */
  readonly dialFailure?: { readonly error: string; readonly after: number };
}

export interface ApiRequest {
  readonly type: 'ApiRequest';
  /** Unique in the run, such as `scheduler/s1#4`. */
  readonly id: string;
  readonly client: EntityId;
  readonly credentials: Credentials;
  /** Absent = the cluster's usual address and CA. */
  readonly endpoint?: ApiEndpoint;
  /**
   * The start of the client's User-Agent, such as `kubelet`. A `user-agent` header overrides it.
   */
  readonly agent?: string;
  readonly method: Method;
  /** Includes the query: `/api/v1/pods?watch=true&resourceVersion=7`. */
  readonly path: string;
  /** Names are lowercase; absent = JSON in both directions. */
  readonly headers?: Readonly<Record<string, string>>;
  /** JSON, which the receiver never mutates. */
  readonly body?: unknown;
  /** How many real requests it stands for; absent = as many as its client. Not available over HTTP. */
  readonly copies?: number;
  /**
   * An Orrery-only extension that is not available over HTTP. This list or watch of namespaces
   * stands in for the garbage collector's idle watches of all kinds except those listed. The client
   * is notified when one of them is needed, so a run that needs none pays for none.
   */
  readonly standsIn?: readonly (Resource & { readonly namespace?: string })[];
}

/** Extra data for a list or watch with `standsIn`. */
export interface UnwatchedResources {
  /** Resources with an object that has owners or is held by a finalizer. */
  readonly needed?: readonly Resource[];
}

/** A complete response, or the start of a watch. */
export interface ApiResponse {
  readonly type: 'ApiResponse';
  readonly id: string;
  /** HTTP status. */
  readonly code: number;
  /** An object, a list, a Table, a Status, or text. */
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** The texts of the `Warning` headers. */
  readonly warnings?: readonly string[];
  /** Set if the request stands for many, and only these have failed. */
  readonly unservedCopies?: number;
}

export interface WatchedChange {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  /** The object after the change, its last state for DELETED, or a Status for ERROR. */
  readonly object: KubeObject;
}

/** Events on a watch stream. */
export interface ApiWatch extends UnwatchedResources {
  readonly type: 'ApiWatch';
  /** ID of the request that opened the watch. */
  readonly id: string;
  readonly events: readonly WatchedChange[];
  /** Set if the server closes the stream after these events. */
  readonly ends?: true;
}

/** The client closes the stream of its request. */
export interface ApiHangUp {
  readonly type: 'ApiHangUp';
  readonly id: string;
}

/**
 * A refused or reset connection. The server's host sends it immediately for a request that nothing
 * listens to, and to all connected clients when the process exits.
 */
export interface ApiRefused {
  readonly type: 'ApiRefused';
  /** The refused request; '' = all open requests. */
  readonly id: string;
  /** The client's error message if the server is listening but the handshake failed. */
  readonly why?: string;
}

/** A client reconnects after a broken connection. Its requests wait until the server accepts. */
export interface ApiDial {
  readonly type: 'ApiDial';
}
export interface ApiAccepted {
  readonly type: 'ApiAccepted';
}

export type ApiServerMessage = ApiRequest | ApiHangUp | ApiDial;
export type ApiClientMessage = ApiResponse | ApiWatch | ApiRefused | ApiAccepted;

/** Identifies a resource in the API. */
export interface Resource {
  /** For example `v1` or `apps/v1`. */
  readonly apiVersion: string;
  /** For example `pods`. */
  readonly resource: string;
}

/**
 * Builds a path such as `/apis/apps/v1/namespaces/default/deployments/web/scale`. Without a
 * namespace, it covers all namespaces or a cluster-scoped resource.
 */
export function buildApiPath(
  { apiVersion, resource }: Resource,
  target: {
    readonly namespace?: string | undefined;
    readonly name?: string;
    readonly sub?: string;
  } = {},
): string {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const namespacePath = target.namespace === undefined ? '' : `/namespaces/${target.namespace}`;
  const namePath = target.name === undefined ? '' : `/${target.name}`;
  return `${root}${namespacePath}/${resource}${namePath}${target.sub === undefined ? '' : `/${target.sub}`}`;
}

/**
 * Returns the key that caches and queues use: `default/web`, or `node-a` for a cluster-scoped
 * object.
 */
export function getObjectKey({ metadata }: Pick<KubeObject, 'metadata'>): string {
  const { namespace, name } = metadata;
  if (namespace === undefined) return name;
  if (name !== lastKey.name || namespace !== lastKey.namespace)
    lastKey = { namespace, name, text: `${namespace}/${name}` };
  return lastKey.text;
}

/** Every handler of a change asks for the same key, and a new string is copied when first compared. */
let lastKey = { namespace: '', name: '', text: '/' };

/** An object that is installed with a cluster. Nothing brings it back once it is deleted. */
export interface Addon {
  /** It needs no defaults, so it is written in one batch with the server's default objects. */
  readonly isComplete?: boolean;
  readonly resource: string;
  readonly object: {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: object;
  };
}

export interface DiscoveryList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    /** The preferred version comes first. */
    readonly versions: readonly {
      readonly version: string;
      readonly freshness: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly singularResource: string;
        readonly scope: string;
        readonly responseKind: Readonly<Record<'group' | 'version' | 'kind', string>>;
        readonly verbs: readonly string[];
        readonly shortNames?: readonly string[];
        readonly categories?: readonly string[];
      }[];
    }[];
  }[];
}

/** Ends the warning about an invalid object that someone wrote directly to etcd. */
export const INVALID_OBJECT_NOTE = 'only getting it and deleting it by name are simulated';

export function getApiGroup(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
}

/** One version of a kind that the API server serves by itself. */
export interface BuiltInKind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly resource: string;
  /** Its key in `API_TYPES`. */
  readonly type: string;
}
