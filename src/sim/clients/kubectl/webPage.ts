/** The browser around the sample web page (Fetch Standard, "CORS-preflight fetch"). */

import type { ApiResponse } from '../../kube/api/api';
import type { RequestOptions } from '../../kube/client/apiClient';

/** A request with any other `Origin` is sent as it is written, as curl would send it. */
export const PAGE_ORIGIN = 'https://shop.example';

/** Returns what the browser asks before it sends a token or JSON, or null if it need not ask. */
export function createPreflight({
  method,
  path,
  headers,
  credentials,
}: RequestOptions): RequestOptions | null {
  const isSimple = method === 'GET' && !(credentials && 'token' in credentials);
  if (headers?.origin !== PAGE_ORIGIN || method === 'OPTIONS' || isSimple) return null;
  return {
    method: 'OPTIONS',
    path,
    credentials: null,
    headers: { origin: PAGE_ORIGIN, 'access-control-request-method': method },
  };
}

export function allowsPage({ headers }: Pick<ApiResponse, 'headers'>): boolean {
  return headers?.['access-control-allow-origin'] === PAGE_ORIGIN;
}
