/**
 * Components write to the same paths again and again. The stages before decoding do not read the
 * body, so their decisions are reused while the user and the server's configuration stay the same.
 *
 * If one of those stages comes to read more state, add that state to the checks in this file.
 */

import { isSameJson } from '../../../base/kernel/json';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { RecentMap } from '../../../base/kernel/recentMap';
import type { ApiRequest } from '../../../kube/api/api';
import type { Lease } from '../../../kube/api/types';
import { identify } from '../auth/authentication';
import { getActiveLoad } from '../load/processor';
import type { ApiServerState, AuthenticationResult, InFlightRequest } from '../types';
import { getConfigurationVersion } from './configuration';
import type { ApiServerContext } from './etcdClient';
import { canSeat } from './fairness';
import { getRenewableLease, prepareRenewal } from './leaseRenewal';
import { isUserRequest } from './requestInfo';
import { copyRequest } from './updates';

interface KnownRoute
  extends Pick<InFlightRequest, 'info' | 'flow' | 'headers' | 'decisions' | 'kind'>,
    Pick<ApiServerState, 'options' | 'release'> {
  readonly requestHeaders: ApiRequest['headers'];
  readonly configuration: object;
  readonly schemas: ApiServerState['fairness']['schemas'];
  /** The Lease that was last admitted on this route, if it can be renewed. */
  lease: Lease | null;
}

/** A user's routes by path. */
const getRoutes = memoizeByIdentity(
  (_: AuthenticationResult) => new RecentMap<string, KnownRoute>(16),
);

/** Returns a new request at the first stage whose outcome is unknown; null = no route is known. */
export function followKnownRoute(
  ctx: ApiServerContext,
  incoming: InFlightRequest,
): InFlightRequest | null {
  const { state } = ctx;
  const { request } = incoming;
  // A request that has a cost pays it in the stages that a known route skips.
  if (!state.isServing || getActiveLoad(ctx) || !isComponentWrite(request)) return null;
  // Credentials expire, so they are checked every time.
  const identity = identify(ctx, request);
  const route = getRoutes(identity).get(request.path);
  if (
    route === undefined ||
    route.info.verb !== incoming.info.verb ||
    route.options !== state.options ||
    route.release !== state.release ||
    route.schemas !== state.fairness.schemas ||
    route.configuration !== getConfigurationVersion(state.cache) ||
    !isSameJson(route.requestHeaders, request.headers) ||
    !canSeat(ctx, route.flow)
  )
    return null;
  const routed = copyRequest(incoming);
  routed.stage = 'decoding';
  routed.identity = identity;
  routed.user = identity.user;
  routed.flow = route.flow;
  routed.headers = route.headers;
  routed.decisions = route.decisions;
  routed.kind = route.kind;
  if (route.lease !== null) route.lease = prepareRenewal(ctx, routed, route.lease);
  return routed;
}

/** Takes a request that reached storage in the event in which it arrived. */
export function rememberRoute({ state }: ApiServerContext, inFlight: InFlightRequest): void {
  const { request, info, identity, flow, headers, decisions, kind } = inFlight;
  if (
    !isComponentWrite(request) ||
    identity?.user !== inFlight.user ||
    flow === undefined ||
    kind?.custom ||
    inFlight.warnings.length > 0 ||
    state.options.audit !== null ||
    (info.subresource !== '' && info.subresource !== 'status') ||
    // A node's access to a claim depends on its pods.
    info.resource === 'persistentvolumeclaims'
  )
    return;
  getRoutes(identity).set(request.path, {
    info,
    flow,
    headers,
    decisions,
    kind,
    requestHeaders: request.headers,
    options: state.options,
    release: state.release,
    configuration: getConfigurationVersion(state.cache),
    schemas: state.fairness.schemas,
    lease: getRenewableLease(state.cache, inFlight),
  });
}

function isComponentWrite(request: ApiRequest): boolean {
  const { method } = request;
  return (method === 'PUT' || method === 'PATCH' || method === 'POST') && !isUserRequest(request);
}
