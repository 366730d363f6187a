/** Applies a client's identity to its API requests. */

import type { RequestOptions } from '../../kube/client/apiClient';
import type { ClientIdentity } from './types';

/**
 * Adds an identity's credentials and impersonation headers to a request. A repeated header is
 * joined with commas.
 */
export function withIdentity(apiRequest: RequestOptions, identity: ClientIdentity): RequestOptions {
  if (identity === undefined) return apiRequest;
  const { token, user, groups = [], anonymous, as, asGroups = [] } = identity;
  return {
    ...apiRequest,
    ...(anonymous && { credentials: null }),
    ...(token !== undefined && { credentials: { token } }),
    ...(user !== undefined && {
      credentials: { certificate: { commonName: user, organizations: groups } },
    }),
    headers: {
      ...apiRequest.headers,
      ...lowercaseHeaders(identity.headers),
      ...(as !== undefined && { 'impersonate-user': as }),
      ...(asGroups.length > 0 && { 'impersonate-group': asGroups.join(', ') }),
    },
  };
}

export function lowercaseHeaders(headers: RequestOptions['headers'] = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
}
