/**
 * Converts an HTTP request from curl, wget or a pod's kubectl to an API server call, and the call's
 * result to an HTTP reply.
 */

import { toGoJson } from '../../control-plane/apiserver/server/encoding';
import { type Credentials, METHODS } from '../../kube/api/api';
import { loadKeyPair } from '../../kube/api/pki/certificates';
import type { ApiResult, RequestOptions } from '../../kube/client/apiClient';
import type {
  HttpClient,
  NetworkReply,
  NetworkRequest,
} from '../../kube/component-base/networkRequests';

export type HttpRequest = Extract<NetworkRequest, { readonly kind: 'http' }>;

/** The `code` of a result if no response arrived. Its `error` says why. */
const NO_RESPONSE = 0;

type Result = Pick<ApiResult, 'code' | 'body' | 'rawBody' | 'error'> & {
  readonly headers?: Readonly<Record<string, string>> | undefined;
};

/** Watches, followed logs and the subresources that upgrade their connection. */
const STREAM_PATH =
  /[?&](watch|follow)=(true|1)|\/watch\/|\/pods\/[^/]+\/(log|exec|attach|portforward)\b/;

/** Returns the API call for an HTTP request, or an `unsimulated` reply if it is not supported. */
export function toApiCall({
  method: requestedMethod,
  path,
  timeout,
  client,
}: HttpRequest): RequestOptions | NetworkReply {
  const method = METHODS.find((known) => known === requestedMethod);
  if (method === undefined)
    return { kind: 'unsimulated', reason: `the method ${requestedMethod} is not simulated` };
  if (STREAM_PATH.test(path))
    return {
      kind: 'unsimulated',
      reason:
        "streams from the API server are not simulated here; try the terminal's kubectl get --watch, logs or exec",
    };
  return {
    method,
    path,
    timeout,
    retries: 0,
    ...(client && { headers: client.headers, body: client.body }),
  };
}

/**
 * Returns the client's credentials. If there are both a certificate and a token, the server tries
 * the certificate first. An invalid key pair is ignored here, since the client has already
 * validated it.
 */
export function toCredentials({ certificate, key, token }: HttpClient): Credentials {
  const pair = loadKeyPair(certificate, key);
  if (!(pair instanceof Error)) return { certificate: pair, ...(token && { token }) };
  return token === '' ? null : { token };
}

/** Returns a refusal with OpenSSL's wording of a Go x509 error. */
export function rejectCertificate(error: string, host: string): NetworkReply {
  const refuse = (certificateProblem: string): NetworkReply => ({
    kind: 'refused',
    certificateProblem,
  });
  if (error.includes('expired')) return refuse('certificate has expired');
  if (error.includes('unknown authority')) return refuse('unable to get local issuer certificate');
  return refuse(`no alternative certificate subject name matches target hostname '${host}'`);
}

/** The `Host` header without its port. */
export const getServerName = ({ hostHeader }: HttpRequest) => hostHeader.replace(/:\d*$/, '');

/** Like `toReply`, for a client that has dialed the server itself. */
export function toDirectReply(
  request: HttpRequest,
  result: Result & Partial<Pick<ApiResult, 'warnings'>>,
): NetworkReply {
  const { code, body, error, warnings = [] } = result;
  // A pod's kubectl needs the whole result, which travels as the body of the reply.
  if (request.client?.isKubectl)
    return {
      kind: 'response',
      status: code,
      body: JSON.stringify({ code, body, error, warnings }),
    };
  if (code !== NO_RESPONSE) return toReply(result);
  if (error.includes('x509')) return rejectCertificate(error, getServerName(request));
  return { kind: /timeout|deadline/i.test(error) ? 'timeout' : 'refused' };
}

/** Returns the HTTP response for a result. The API server indents JSON for curl and wget. */
export function toReply(result: Result): NetworkReply {
  const { code, rawBody: body = result.body, error, headers } = result;
  if (code === NO_RESPONSE) return { kind: 'response', status: 500, body: `${error}\n` };
  const capitalizedHeaders = Object.entries(headers ?? {}).map(([name, value]) => [
    name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase()),
    value,
  ]);
  const isText = typeof body === 'string';
  return {
    kind: 'response',
    status: code,
    body: isText ? body : JSON.stringify(toGoJson(body), null, 2),
    headers: {
      'Content-Type': isText ? 'text/plain; charset=utf-8' : 'application/json',
      ...Object.fromEntries(capitalizedHeaders),
    },
  };
}
