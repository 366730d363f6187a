import type { RequestOptions } from '../kube/client/apiClient';
import type { ClientIdentity } from './types';

/**
 * Adds an identity's credentials and impersonation headers to a request. A repeated header is
 * joined with commas.
 */
export function withIdentity(apiRequest: RequestOptions, by: ClientIdentity): RequestOptions {
  if (by === undefined) return apiRequest;
  const { token, user, groups = [], anonymous, as, asGroups = [] } = by;
  return {
    ...apiRequest,
    ...(anonymous && { credentials: null }),
    ...(token !== undefined && { credentials: { token } }),
    ...(user !== undefined && {
      credentials: { certificate: { commonName: user, organizations: groups } },
    }),
    headers: {
      ...apiRequest.headers,
      ...lowercaseHeaders(by.headers),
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
