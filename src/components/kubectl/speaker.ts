import type { Ask } from '../../kube/client/apiClient';
import type { Speaker } from './types';

/** A request as that speaker sends it. A header that is sent several times has its values behind commas. */
export function spoken(ask: Ask, by: Speaker): Ask {
  if (by === undefined) return ask;
  const { token, user, groups = [], anonymous, as, asGroups = [] } = by;
  return {
    ...ask,
    ...(anonymous && { credentials: null }),
    ...(token !== undefined && { credentials: { token } }),
    ...(user !== undefined && {
      credentials: { certificate: { commonName: user, organizations: groups } },
    }),
    headers: {
      ...ask.headers,
      ...lowered(by.headers),
      ...(as !== undefined && { 'impersonate-user': as }),
      ...(asGroups.length > 0 && { 'impersonate-group': asGroups.join(', ') }),
    },
  };
}

export function lowered(headers: Ask['headers'] = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
}
