/**
 * Finds the API request that resulted from a student's decision in a level, and its response code.
 */

import type { SimEvent, Turn } from '../../../sim/base/kernel/types';
import type { ApiRequest, ApiResponse } from '../../../sim/kube/api/api';

/**
 * Returns a one-item list that summarizes the first matching request from the turn's process, as in
 * `POST …/pods/web/binding 201`, or [] if there is none. The status code is left out if the
 * response has not arrived.
 */
export function findApiRequest(
  { entity }: Turn,
  later: readonly SimEvent[],
  matches: (request: ApiRequest) => boolean,
): string[] {
  const request = later
    .filter(({ from, body }) => from === entity && body.type === 'ApiRequest')
    .map(({ body }) => body as ApiRequest)
    .find(matches);
  if (request === undefined) return [];
  const response = later
    .filter(({ body }) => body.type === 'ApiResponse')
    .map(({ body }) => body as ApiResponse)
    .find(({ id }) => id === request.id);
  const summary = `${request.method} ${shortenPath(request.path)}`;
  return [response === undefined ? summary : `${summary} ${response.code}`];
}

/** Leaves out the group, the version, the namespace and the query. */
function shortenPath(path: string): string {
  // `/api/v1` or `/apis/GROUP/VERSION`, and `/namespaces/NAME` if more follows it.
  const prefix = /^\/(?:api\/v1|apis\/[^/]+\/[^/]+)(?:\/namespaces\/[^/]+(?=\/))?/;
  return path.replace(prefix, '…').replace(/\?.*/, '');
}
