import type { EntityId } from '../kernel/types';
import type { KubeObject } from './types';

/** What travels between an API server and whoever talks to it: HTTP, as far as somebody here can see it. */

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'OPTIONS';

/** Who asks, as the connection shows it: a client certificate or a bearer token; null = neither. */
export type Credentials =
  | {
      readonly certificate: {
        readonly commonName: string;
        readonly organizations: readonly string[];
      };
    }
  | { readonly token: string }
  /** A controller's token, as a fact: it is that of this service account of kube-system. */
  | { readonly account: string }
  | null;

export interface ApiRequest {
  readonly type: 'ApiRequest';
  /** Unique in the run: `scheduler/s1#4`. */
  readonly id: string;
  readonly client: EntityId;
  readonly credentials: Credentials;
  /** The program that asks, as its User-Agent begins: `kubelet`. A header of that name says otherwise. */
  readonly agent?: string;
  readonly method: Method;
  /** With its query: `/api/v1/pods?watch=true&resourceVersion=7`. */
  readonly path: string;
  /** Lower-case names; absent = JSON both ways. */
  readonly headers?: Readonly<Record<string, string>>;
  /** JSON, never changed by whoever gets it. */
  readonly body?: unknown;
  /**
   * Not of Kubernetes, and not to be had by HTTP: this list or watch of namespaces stands in for the garbage collector's
   * idle ones of all kinds but these. It is told when one of them is needed, so a run that needs none pays for none.
   */
  readonly standsIn?: readonly (Resource & { readonly namespace?: string })[];
}

/** What a list or a watch that `standsIn` hears beside its own. */
export interface Needed {
  /** Kinds with an object that has owners, or is kept by a finalizer. */
  readonly needed?: readonly Resource[];
}

/** The whole answer; of a watch, that it has begun. */
export interface ApiResponse {
  readonly type: 'ApiResponse';
  readonly id: string;
  /** HTTP status. */
  readonly code: number;
  /** An object, a list, a Table, a Status, or text. */
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** Texts of `Warning` headers. */
  readonly warnings?: readonly string[];
}

export interface WatchedChange {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  /** The object afterwards, before it went if DELETED, a Status if ERROR. */
  readonly object: KubeObject;
}

/** Lines of a watch's stream. */
export interface ApiWatch extends Needed {
  readonly type: 'ApiWatch';
  /** Of the request that has opened it. */
  readonly id: string;
  readonly events: readonly WatchedChange[];
  /** The server closes the stream behind them. */
  readonly ends?: true;
}

/** The client closes the stream of its request. */
export interface ApiHangUp {
  readonly type: 'ApiHangUp';
  readonly id: string;
}

/**
 * The server's machine says that nobody listens there: to a request at once, to all others when the process ends.
 * Which connections it had, the machine knows by whom.
 */
export interface ApiRefused {
  readonly type: 'ApiRefused';
  /** The request that was refused; '' = everything that was open. */
  readonly id: string;
  /** Somebody does listen, but the handshake has failed, in these words of the client. */
  readonly why?: string;
}

/** A client whose connection has broken opens another; until the server has accepted it, its requests wait. */
export interface ApiDial {
  readonly type: 'ApiDial';
}
export interface ApiAccepted {
  readonly type: 'ApiAccepted';
}

export type ApiServerHears = ApiRequest | ApiHangUp | ApiDial;
export type ApiClientHears = ApiResponse | ApiWatch | ApiRefused | ApiAccepted;

/** Names and places of what a kind of object is served under. */
export interface Resource {
  /** `v1`, `apps/v1`. */
  readonly apiVersion: string;
  /** `pods`. */
  readonly resource: string;
}

/** `/apis/apps/v1/namespaces/default/deployments/web/scale`. Without a namespace: of all, or of the cluster. */
export function pathOf(
  { apiVersion, resource }: Resource,
  to: {
    readonly namespace?: string | undefined;
    readonly name?: string;
    readonly sub?: string;
  } = {},
): string {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const within = to.namespace === undefined ? '' : `/namespaces/${to.namespace}`;
  const one = to.name === undefined ? '' : `/${to.name}`;
  return `${root}${within}/${resource}${one}${to.sub === undefined ? '' : `/${to.sub}`}`;
}

/** `default/web`, or `node-a` without a namespace: the key under which caches and queues know an object. */
export function keyOf({ metadata }: Pick<KubeObject, 'metadata'>): string {
  const { namespace, name } = metadata;
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** An object that a cluster is installed with. */
export interface Addon {
  readonly resource: string;
  readonly object: {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: object;
  };
}
