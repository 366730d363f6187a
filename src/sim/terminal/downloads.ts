/** Answers the terminal's requests for the URLs of `cluster.urls`. Nothing leaves the simulation. */

import type { NetworkReply, NetworkRequest } from '../shell/types';

/** An address that is reserved for documentation (RFC 5737). */
const SERVER_ADDRESS = '192.0.2.80';

const getHostName = (url: string) => url.split(/[/:?]+/)[1];

/** Returns null for a request to any other host. */
export function answerDownload(
  request: NetworkRequest,
  urls: Readonly<Record<string, string>>,
): NetworkReply | null {
  if (request.kind === 'resolve')
    return Object.keys(urls).some((url) => getHostName(url) === request.name)
      ? { kind: 'addresses', name: request.name, addresses: [SERVER_ADDRESS] }
      : null;
  if (request.host !== SERVER_ADDRESS) return null;
  if (request.kind === 'connect') return { kind: 'connected' };
  const url = `${request.isTls ? 'https' : 'http'}://${request.hostHeader}${request.path}`;
  const body = urls[url] ?? urls[url.replace(/\/$/, '')];
  if (body === undefined || !/^(GET|HEAD)$/.test(request.method))
    return {
      kind: 'unsimulated',
      reason: `${request.method} ${url} is outside the cluster, and the internet is not simulated`,
    };
  return { kind: 'response', status: 200, body, headers: { 'Content-Type': 'text/plain' } };
}
