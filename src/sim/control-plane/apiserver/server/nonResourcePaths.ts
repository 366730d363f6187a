/** Routes the paths that name no resource: the version, discovery, OpenAPI and metrics. */

import { getApiGroup } from '../../../kube/api/api';
import type { Status } from '../../../kube/api/types';
import {
  formatMetrics,
  METRICS_CONTENT_TYPE,
} from '../../../kube/component-base/metrics/textFormat';
import { KIND_VERSIONS } from '../kinds';
import type { Kind } from '../kinds/kind';
import { collectServerMetrics } from '../metrics/serverMetrics';
import type { InFlightRequest, Reply, RequestInfo } from '../types';
import { listServedCustomKinds } from './crdControllers';
import { serveDiscovery } from './discovery';
import type { ApiServerContext } from './etcdClient';
import { formatFairnessDump } from './fairnessDumps';
import { listHealthPaths } from './health';
import { JSON_TYPE, negotiateOutput, OBJECT_TYPES } from './mediaTypes';
import { checkRouteAccept, notAcceptableStatus } from './negotiation';
import { serveOpenApi } from './openapi';
import { serveOpenApiV2 } from './openapiV2';
import { METHOD_NOT_ALLOWED_STATUS, NOT_SERVED_STATUS, toErrorReply } from './status';
import { formatZPage, listZPagePaths } from './zPages';

/** The response for a path that no handler claims (pkg/server/mux). */
const PAGE_NOT_FOUND: Reply = { code: 404, body: '404 page not found\n' };

export function serveNonResourcePath(ctx: ApiServerContext, inFlight: InFlightRequest): Reply {
  const { info, request } = inFlight;
  const report = serveReport(ctx, inFlight);
  if (report !== null) return report;
  const zPage = formatZPage(ctx, info.path);
  if (zPage !== null) return { code: 200, body: zPage };
  const accept = request.headers?.accept;
  const kinds = [
    ...KIND_VERSIONS.filter((kind) => isApiEnabled(ctx, kind)),
    ...listServedCustomKinds(ctx),
  ];
  if (/^\/(index\.html)?$/.test(info.path))
    return { code: 200, body: { paths: listPaths(ctx, kinds) } };
  if (info.path === '/openapi/v2') return serveOpenApiV2(kinds, accept, ctx.state.release);
  const reply = serveDiscovery(ctx, kinds, info.path, accept);
  if (reply === null) return serveOpenApi(kinds, info.path, accept) ?? getNotServedReply(info);
  const rejection = checkDiscoveryRequest(inFlight, reply);
  return rejection === null ? reply : toErrorReply(rejection);
}

/** Serves the metrics and the fairness dumps, both of which include the request for them. */
function serveReport(ctx: ApiServerContext, inFlight: InFlightRequest): Reply | null {
  const { path } = inFlight.info;
  if (path !== '/metrics' && !path.startsWith('/debug/')) return null;
  const others = ctx.state.inFlight.filter(({ request }) => request !== inFlight.request);
  const state = { ...ctx.state, inFlight: [...others, inFlight] };
  if (path === '/metrics') {
    const { entities, self, now } = ctx;
    const container = entities ? ctx.environment.readUsage(entities, self, now) : null;
    const body = formatMetrics(
      'kube-apiserver',
      collectServerMetrics({ self, state, now, container }),
    );
    return { code: 200, body, headers: { 'content-type': METRICS_CONTENT_TYPE } };
  }
  const dump = formatFairnessDump(state, inFlight.info);
  return dump === null ? null : { code: 200, body: dump };
}

const FIXED_PATHS = `/.well-known/openid-configuration /api /apis /apis/ /metrics /metrics/slis
  /openapi/v2 /openapi/v3 /openapi/v3/ /openid/v1/jwks /version`.split(/\s+/);

/** The server's index (pkg/server/routes/index.go). */
function listPaths({ state }: ApiServerContext, kinds: readonly Kind[]): string[] {
  const apis = kinds.flatMap(({ apiVersion }) =>
    apiVersion === 'v1' ? '/api/v1' : [`/apis/${getApiGroup(apiVersion)}`, `/apis/${apiVersion}`],
  );
  const reports = [...listHealthPaths(state), ...listZPagePaths(state.release)];
  return [...new Set([...apis, ...FIXED_PATHS, ...reports])].sort();
}

/** The most specific key of --runtime-config decides (apiserver pkg/server/resourceconfig). */
export function isApiEnabled(
  { state }: ApiServerContext,
  { apiVersion, resource, custom }: Kind,
): boolean {
  const config = state.options.runtimeConfig;
  if (config === undefined || custom) return true;
  return (
    config[`${apiVersion}/${resource}`] ??
    config[apiVersion] ??
    config['api/ga'] ??
    config['api/all'] ??
    true
  );
}

/** Only the paths below a built-in group get a Status. */
export function getNotServedReply(info: RequestInfo): Reply {
  return hasRouter(info) ? toErrorReply(NOT_SERVED_STATUS) : PAGE_NOT_FOUND;
}

/**
 * True for the paths that go-restful routes. It checks the method and answers with a Status. Plain
 * handlers serve the others, whatever the method is.
 */
function hasRouter({ path, group, version }: RequestInfo): boolean {
  if (/^\/(version|api)(\/|$)/.test(path)) return true;
  return (
    path.startsWith('/apis/') &&
    version !== '' &&
    KIND_VERSIONS.some(({ apiVersion }) => getApiGroup(apiVersion) === group)
  );
}

function checkDiscoveryRequest({ info, request }: InFlightRequest, reply: Reply): Status | null {
  const accept = request.headers?.accept;
  if (hasRouter(info)) {
    if (request.method !== 'GET') return METHOD_NOT_ALLOWED_STATUS;
    const produced = info.path.startsWith('/version') ? [JSON_TYPE] : OBJECT_TYPES;
    const rejection = checkRouteAccept(accept, produced);
    if (rejection !== null) return rejection;
  }
  const isNegotiated = reply.headers?.['content-type'] !== undefined;
  return isNegotiated || negotiateOutput(accept) !== null ? null : notAcceptableStatus();
}
