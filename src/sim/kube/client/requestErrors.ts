/** The errors that client-go words itself. */

import type { ApiRequest } from '../api/api';
import type { Status } from '../api/types';

/** Like Go's url.Error. */
export function formatRequestError({ method, path, endpoint }: ApiRequest, why: string): string {
  const verb = method.charAt(0) + method.slice(1).toLowerCase();
  if (endpoint === undefined) return `${verb} "${path}": ${why}`;
  const address = `${endpoint.host}:${endpoint.port}`;
  const cause = why.replace(
    /^dial tcp(?=: (connect|i\/o))/,
    `dial tcp ${endpoint.address}:${endpoint.port}`,
  );
  return `${verb} "${endpoint.isTls ? 'https' : 'http'}://${address}${path}": ${cause}`;
}

/**
 * The server sends these errors as plain text, and the client turns them into a Status
 * (NewGenericServerResponse).
 */
const GENERIC_STATUSES: Readonly<Record<number, Pick<Status, 'reason' | 'message'>>> = {
  429: {
    reason: 'TooManyRequests',
    message: 'the server has received too many requests and has asked us to try again later',
  },
  404: { reason: 'NotFound', message: 'the server could not find the requested resource' },
  503: {
    reason: 'ServiceUnavailable',
    message: 'the server is currently unable to handle the request',
  },
};

/** A plain HTTP request to the TLS port, and the timeout filter's Status, which has no content type. */
const UNDECODED_REPLIES = [
  [
    'Client sent an HTTP request to an HTTPS server.\n',
    'BadRequest',
    'the server rejected our request for an unknown reason',
  ],
  [
    'Timeout: request did not complete within the allotted timeout',
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be processing the request',
  ],
] as const;
const RESOURCE_PATH =
  /^\/(?:api|apis\/([^/]+))\/[^/]+\/(?:namespaces\/[^/?]+\/)?([^/?]+)(?:\/([^/?]+))?/;

/** Null if the client takes the body as it is. */
export function toGenericStatus(
  { method, path, endpoint }: ApiRequest,
  code: number,
  body: unknown,
) {
  if (typeof body === 'string' && code in GENERIC_STATUSES)
    return { kind: 'Status', ...GENERIC_STATUSES[code], code };
  const text = (body as Status | null)?.message ?? body;
  const [, reason, message] = (endpoint && UNDECODED_REPLIES.find(([sent]) => sent === text)) ?? [];
  if (message === undefined) return null;
  const [, group = '', resource = '', name = ''] = RESOURCE_PATH.exec(path) ?? [];
  const target =
    resource &&
    ` (${method.toLowerCase()} ${resource}${group && `.${group}`}${name && ` ${name}`})`;
  return { kind: 'Status', reason, message: message + target, code };
}
