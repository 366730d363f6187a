/**
 * The types of the DNS, TCP and HTTP requests that a simulated program, such as curl, can make, and
 * of their replies.
 */

/** Certificates and keys are PEM text; '' = none. */
export interface HttpClient
  extends Readonly<Record<'authority' | 'certificate' | 'key' | 'token', string>> {
  readonly isInsecure: boolean;
  /** By lowercase name. */
  readonly headers: Readonly<Record<string, string>>;
  /** Text, or kubectl's JSON. */
  readonly body?: unknown;
  /** The API server's response is to be kubectl's own result, as JSON. */
  readonly isKubectl?: boolean;
  /** How long the client waits before it sends, in microseconds. */
  readonly delay?: number;
}

/** Timeouts are in microseconds. `host` is an IP address that a `resolve` returned, or a literal. */
export type NetworkRequest =
  | { readonly kind: 'resolve'; readonly name: string; readonly server?: string }
  | {
      readonly kind: 'connect';
      readonly host: string;
      readonly port: number;
      readonly timeout: number;
    }
  | {
      readonly kind: 'http';
      readonly host: string;
      readonly port: number;
      readonly timeout: number;
      readonly method: string;
      readonly path: string;
      /** The host as the URL names it. */
      readonly hostHeader: string;
      readonly userAgent: string;
      readonly isTls: boolean;
      /** Absent for a request without TLS, headers or a body. */
      readonly client?: HttpClient;
    };

export type NetworkReply =
  | {
      readonly kind: 'addresses';
      /** The full name that matched, after the search list and any CNAME. */
      readonly name: string;
      readonly addresses: readonly string[];
    }
  | {
      readonly kind: 'nxdomain';
      /** The server has answered with this error instead. */
      readonly code?: 'SERVFAIL' | 'REFUSED';
    }
  | { readonly kind: 'connected' }
  | {
      readonly kind: 'response';
      readonly status: number;
      readonly body: string;
      readonly headers?: Readonly<Record<string, string>>;
    }
  | {
      readonly kind: 'refused';
      /** Why the server's certificate was not accepted, in OpenSSL's words. */
      readonly certificateProblem?: string;
      /** The connection was made and then failed, with this exit code and message of curl. */
      readonly failure?: { readonly code: number; readonly message: string };
    }
  /** Also the reply to `resolve` when no DNS server answers. */
  | { readonly kind: 'timeout' }
  /** The simulation cannot know the answer. The tool prints `Orrery: ` and the reason. */
  | {
      readonly kind: 'unsimulated';
      readonly reason: string;
      /** A web server has the request, and only its answer is unknown. Users count as served. */
      readonly isWebServer?: true;
    };
