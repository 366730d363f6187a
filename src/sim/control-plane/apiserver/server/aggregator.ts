/**
 * kube-aggregator. An APIService declares whether a group version is served by the server itself or
 * by pods behind a Service.
 *
 * Simplified: The pods of an APIService serve no resources, and its group is listed last.
 */

import { isSameJson } from '../../../base/kernel/json';
import type { Micros } from '../../../base/kernel/types';
import { type ApiRequest, buildApiPath } from '../../../kube/api/api';
import { METRICS_API_VERSION } from '../../../kube/api/autoscalers';
import { SERVICE_NAME_LABEL } from '../../../kube/api/endpoints';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import { formatTimestamp } from '../../../kube/api/time';
import type { Condition, KubeObject } from '../../../kube/api/types';
import { findProxyRejection } from '../auth/frontProxy';
import { crdKind } from '../kinds/crdKind';
import type { ApiService, ServiceReference } from '../kinds/matchRules';
import {
  apiServiceKind,
  getAvailableCondition,
  LOCAL_AVAILABLE_CONDITION,
} from '../kinds/webhookKinds';
import type { CacheChange, InFlightRequest, Reply, StageResult } from '../types';
import {
  type CallEnded,
  callPods,
  ENDPOINT_SLICES_PREFIX,
  formatUnknownHostError,
  getScriptedBehavior,
  resolveBackend,
  SERVICES_PREFIX,
} from './backends';
import { findConfiguration, listConfiguration } from './configuration';
import type { ApiServerContext } from './etcdClient';
import { createLoopbackRequest, type LoopbackRequest } from './loopback';
import { followMetricsAddon, serveMetrics } from './metrics';
import { createFailureStatus, toErrorReply } from './status';
import { listCachedByPrefix } from './watchCache';

const { prefix: API_SERVICE_PREFIX } = apiServiceKind;
const AUTOMANAGED_LABEL = 'kube-aggregator.kubernetes.io/automanaged';

/** groupPriorityMinimum and, if it is not 15, versionPriority, as in 1.34.3. */
const GROUP_PRIORITIES: Readonly<Record<string, readonly number[]>> = {
  v1: [18000, 1],
  'apps/v1': [17800],
  'events.k8s.io/v1': [17750],
  'authentication.k8s.io/v1': [17700],
  'authorization.k8s.io/v1': [17600],
  'autoscaling/v2': [17500, 30],
  'autoscaling/v1': [17500],
  'batch/v1': [17400],
  'certificates.k8s.io/v1': [17300],
  'networking.k8s.io/v1': [17200],
  'policy/v1': [17100],
  'rbac.authorization.k8s.io/v1': [17000],
  'storage.k8s.io/v1': [16800],
  'admissionregistration.k8s.io/v1': [16700],
  'apiextensions.k8s.io/v1': [16700],
  'scheduling.k8s.io/v1': [16600],
  'coordination.k8s.io/v1': [16500],
  'node.k8s.io/v1': [16300],
  'discovery.k8s.io/v1': [16200],
  'resource.k8s.io/v1': [16200, 21],
  'flowcontrol.apiserver.k8s.io/v1': [16100, 21],
};

function createLocalApiService(apiVersion: string, managed: 'onstart' | 'true') {
  const [version, group = ''] = apiVersion.split('/').reverse();
  const [groupPriorityMinimum, versionPriority = 15] = GROUP_PRIORITIES[apiVersion] ?? [1000, 100];
  return {
    apiVersion: apiServiceKind.apiVersion,
    kind: apiServiceKind.kind,
    metadata: { name: `${version}.${group}`, labels: { [AUTOMANAGED_LABEL]: managed } },
    spec: { ...(group !== '' && { group }), version, groupPriorityMinimum, versionPriority },
  };
}

/** The APIServices of built-in groups are ensured only at startup. */
export function createBuiltInApiServices(epoch: Micros) {
  const status = {
    conditions: [{ ...LOCAL_AVAILABLE_CONDITION, lastTransitionTime: formatTimestamp(epoch, 0) }],
  };
  return Object.keys(GROUP_PRIORITIES).map((groupVersion) => ({
    ...createLocalApiService(groupVersion, 'onstart'),
    status,
  }));
}

function listRemoteApiServices(ctx: ApiServerContext): ApiService[] {
  return (listConfiguration(ctx.state.cache, API_SERVICE_PREFIX) as readonly ApiService[]).filter(
    ({ spec }) => spec.service,
  );
}

function getApiService({ state }: ApiServerContext, name: string) {
  return (findConfiguration(state.cache, API_SERVICE_PREFIX, name) ?? undefined) as
    | ApiService
    | undefined;
}

function isAvailable(apiService: ApiService): boolean {
  return getAvailableCondition(apiService)?.status === 'True';
}

const UNAVAILABLE_REPLY: Reply = { code: 503, body: 'service unavailable\n' };

/** A backend that does not trust this server may still count as available, thanks to another one. */
function rejectProxiedRequest(ctx: ApiServerContext, path: string): Reply | null {
  const code = findProxyRejection(ctx);
  if (code === null) return null;
  const anonymous = `forbidden: User "system:anonymous" cannot get path "${path}"`;
  return toErrorReply(
    code === 401
      ? createFailureStatus(code, 'Unauthorized', 'Unauthorized')
      : createFailureStatus(code, 'Forbidden', anonymous),
  );
}

/**
 * Wraps the server's own routing (handler_proxy.go, handler_apis.go). The simulated backend pods
 * serve no resources, except for metrics.
 */
export function withAggregation(
  route: (ctx: ApiServerContext, inFlight: InFlightRequest) => StageResult,
) {
  return (ctx: ApiServerContext, inFlight: InFlightRequest): StageResult => {
    const { path, group, version, isResource } = inFlight.info;
    const apiService = group === '' ? undefined : getApiService(ctx, `${version}.${group}`);
    if (apiService?.spec.service !== undefined && path.startsWith('/apis/')) {
      const body = {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: `${group}/${version}`,
        resources: [],
      };
      const reply = isResource ? { code: 404, body: '404 page not found\n' } : { code: 200, body };
      return {
        event: 'ANSWERED',
        reply: isAvailable(apiService)
          ? (rejectProxiedRequest(ctx, path) ?? serveMetrics(ctx, inFlight.info) ?? reply)
          : UNAVAILABLE_REPLY,
      };
    }
    const metricsReply = serveMetrics(ctx, inFlight.info);
    if (metricsReply !== null)
      return {
        event: 'ANSWERED',
        reply: findProxyRejection(ctx) ? UNAVAILABLE_REPLY : metricsReply,
      };
    const result = route(ctx, inFlight);
    if (result.event !== 'ANSWERED' || !/^\/apis(\/[^/]*)?\/?$/.test(path)) return result;
    const metricsServices = ctx.state.metrics
      ? [
          {
            ...createLocalApiService(METRICS_API_VERSION, 'onstart'),
            status: { conditions: [LOCAL_AVAILABLE_CONDITION] },
          } as unknown as ApiService,
        ]
      : [];
    const apiServices = [...metricsServices, ...listRemoteApiServices(ctx)].filter(
      ({ spec }) => group === '' || spec.group === group,
    );
    const getRank = ({ spec }: ApiService) =>
      (spec.groupPriorityMinimum ?? 0) * 1001 + (spec.versionPriority ?? 0);
    return {
      ...result,
      reply: apiServices
        .sort((a, b) => getRank(b) - getRank(a))
        .reduce(addToDiscovery, result.reply),
    };
  };
}

interface DiscoveryGroup {
  readonly name?: string;
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly { readonly version: string }[];
}

/** Appends a version to any of the three kinds of group discovery response. */
function addToDiscovery(reply: Reply, apiService: ApiService): Reply {
  const { group: name = '', version = '' } = apiService.spec;
  const body: DiscoveryGroup & Partial<Record<'items' | 'groups', DiscoveryGroup[]>> =
    reply.code === 200 ? (reply.body as object) : {};
  const withVersion = (group: DiscoveryGroup = {}) => {
    const others = group.versions?.filter((other) => other.version !== version) ?? [];
    const freshness = isAvailable(apiService) ? 'Current' : 'Stale';
    if (body.items) return { metadata: { name }, versions: [...others, { version, freshness }] };
    const versions = [...others, { groupVersion: `${name}/${version}`, version }];
    return { name, versions, preferredVersion: versions[0] };
  };
  const existingGroups = body.items ?? body.groups;
  if (existingGroups === undefined)
    return { code: 200, body: { kind: 'APIGroup', apiVersion: 'v1', ...withVersion(body) } };
  const at = existingGroups.findIndex((group) => (group.metadata ?? group).name === name);
  const groups =
    at < 0
      ? [...existingGroups, withVersion()]
      : existingGroups.with(at, withVersion(existingGroups[at]));
  return { ...reply, body: { ...body, [body.items ? 'items' : 'groups']: groups } };
}

/**
 * A timer to check the APIService named `waiter`, whose pods have failed `index` times in a row.
 */
type AvailabilityCheck = Omit<CallEnded, 'type'> & {
  readonly type: 'CHECK_API' | CallEnded['type'];
};

/**
 * From controllers/status/remote: the informer's resync period, the client's timeout and the first
 * backoff after a failure.
 */
const [RESYNC_MICROS, PROBE_TIMEOUT_MICROS, BASE_BACKOFF_MICROS] = [30_000_000, 5_000_000, 5_000];

/**
 * A server that its backend rejects and one that it admits overwrite each other's condition for as
 * long as both run. This delay of the rejection bounds their writes.
 */
const REJECTION_DELAY_MICROS = 4_000_000;

function scheduleCheck(ctx: ApiServerContext, waiter: string, after = 0, index = 0): void {
  const check: AvailabilityCheck = { type: 'CHECK_API', waiter, index, error: '' };
  setProcessTimer(ctx, `available/${waiter}`, after, check);
}

/** Returns the APIService names of a CRD's served versions. */
function getCrdApiServiceNames(definition: KubeObject | null): string[] {
  const { spec } = (definition ?? {}) as {
    readonly spec?: {
      readonly group: string;
      readonly versions: readonly { readonly name: string; readonly served: boolean }[];
    };
  };
  return (
    spec?.versions.flatMap(({ name, served }) => (served ? `${name}.${spec.group}` : [])) ?? []
  );
}

/** Called when the watch cache has been filled. */
export function enqueueAllApiServices(ctx: ApiServerContext): void {
  for (const key of [API_SERVICE_PREFIX, crdKind.prefix])
    enqueueChangedApiServices(
      ctx,
      listCachedByPrefix(ctx, key).map((object) => ({ key, object, before: null })),
    );
}

export function enqueueChangedApiServices(
  ctx: ApiServerContext,
  changes: readonly Omit<CacheChange, 'revision'>[],
): void {
  for (const { key, object, before } of changes) {
    const changed = object ?? before;
    if (changed === null) continue;
    if (key.startsWith(API_SERVICE_PREFIX)) {
      const { metadata, spec } = changed as ApiService;
      if (metadata.labels?.['k8s-app'] === 'metrics-server')
        followMetricsAddon(ctx, object !== null && isAvailable(object as ApiService));
      if (metadata.labels?.[AUTOMANAGED_LABEL] !== 'onstart' || before !== null || spec.service)
        scheduleCheck(ctx, metadata.name);
    } else if (key.startsWith(crdKind.prefix))
      for (const name of [object, before].flatMap(getCrdApiServiceNames)) scheduleCheck(ctx, name);
    else if (key.startsWith(SERVICES_PREFIX) || key.startsWith(ENDPOINT_SLICES_PREFIX)) {
      const { namespace, name, labels } = changed.metadata;
      const serviceName = key.startsWith(ENDPOINT_SLICES_PREFIX)
        ? labels?.[SERVICE_NAME_LABEL]
        : name;
      for (const { metadata, spec } of listRemoteApiServices(ctx))
        if (spec.service?.namespace === namespace && spec.service?.name === serviceName)
          scheduleCheck(ctx, metadata.name);
    }
  }
}

/**
 * Handles an APIService timer and returns the loopback requests to send. If one fails, the next
 * resync makes up for it.
 */
export function syncApiService(ctx: ApiServerContext): ApiRequest[] {
  const pendingCheck = ctx.event.body as AvailabilityCheck;
  const request = ctx.state.cache.isReady
    ? (syncAutoRegistration(ctx, pendingCheck.waiter) ?? syncAvailability(ctx, pendingCheck))
    : null;
  if (request === null) return [];
  scheduleCheck(ctx, pendingCheck.waiter, RESYNC_MICROS);
  return [
    createLoopbackRequest(ctx, `${ctx.self}#${pendingCheck.waiter}@${ctx.event.id}`, request),
  ];
}

/**
 * Keeps a local APIService for each version that a CRD serves, for as long as it does
 * (controllers/autoregister).
 */
function syncAutoRegistration(ctx: ApiServerContext, name: string): LoopbackRequest | null {
  const existing = getApiService(ctx, name);
  const isDefined = listCachedByPrefix(ctx, crdKind.prefix)
    .flatMap(getCrdApiServiceNames)
    .includes(name);
  if (isDefined && existing === undefined) {
    const body = createLocalApiService(name.replace(/^([^.]*)\.(.*)/, '$2/$1'), 'true');
    return { method: 'POST', path: buildApiPath(apiServiceKind, {}), body };
  }
  const isOrphaned = !isDefined && existing?.metadata.labels?.[AUTOMANAGED_LABEL] === 'true';
  return isOrphaned ? { method: 'DELETE', path: buildApiPath(apiServiceKind, { name }) } : null;
}

function syncAvailability(
  ctx: ApiServerContext,
  pendingCheck: AvailabilityCheck,
): LoopbackRequest | null {
  const apiService = getApiService(ctx, pendingCheck.waiter);
  if (apiService === undefined) return null;
  const condition =
    apiService.spec.service === undefined
      ? LOCAL_AVAILABLE_CONDITION
      : probeAvailability(ctx, apiService, apiService.spec.service, pendingCheck);
  const { lastTransitionTime: since, ...old } = getAvailableCondition(apiService) ?? { status: '' };
  if (condition === null || isSameJson(condition, old)) return null;
  const lastTransitionTime =
    old.status === condition.status ? since : formatTimestamp(ctx.state.epoch, ctx.now);
  const body = { ...apiService, status: { conditions: [{ ...condition, lastTransitionTime }] } };
  return {
    method: 'PUT',
    path: buildApiPath(apiServiceKind, { name: pendingCheck.waiter, sub: 'status' }),
    body,
  };
}

/** Returns null if the pods have just been called. One response is enough. */
function probeAvailability(
  ctx: ApiServerContext,
  { spec }: ApiService,
  reference: ServiceReference,
  pendingCheck: AvailabilityCheck,
): Condition | null {
  const { service, portName, slices, addresses } = resolveBackend(ctx, reference);
  const serviceLabel = `service/${reference.name} in "${reference.namespace}"`;
  const unavailable = (reason: string, message: string) =>
    ({ type: 'Available', status: 'False', reason, message }) as const;
  const discoveryFailure = (host: string, error: string, status: number | null = null) => {
    const url = `https://${host}/apis/${spec.group}/${spec.version}`;
    return unavailable(
      'FailedDiscoveryCheck',
      `failing or missing response from ${url}: ${error ? `Get "${url}": ${error}` : `bad status from ${url}: ${status}`}`,
    );
  };
  const [first] = addresses;
  if (service === undefined)
    return unavailable('ServiceNotFound', `${serviceLabel} is not present`);
  const { externalName } = service.spec;
  if (externalName)
    return discoveryFailure(
      `${externalName}:${reference.port}`,
      formatUnknownHostError(externalName),
    );
  if (portName === undefined)
    return unavailable(
      'ServicePortError',
      `${serviceLabel} is not listening on port ${reference.port}`,
    );
  if (slices.length === 0)
    return unavailable('EndpointsNotFound', `cannot find endpointslices for ${serviceLabel}`);
  if (first === undefined)
    return unavailable(
      'MissingEndpoints',
      `endpointslices for ${serviceLabel} have no addresses with port name "${portName}"`,
    );
  const { type, waiter, index, error } = pendingCheck;
  const rejection = findProxyRejection(ctx);
  if (type === 'CHECK_API') {
    const callEnded = { type: 'PROBE_OVER', waiter, index } as const;
    const { delay } = getScriptedBehavior(service);
    callPods(ctx, addresses.slice(0, 5), {
      name: waiter,
      over: callEnded,
      until: ctx.now + PROBE_TIMEOUT_MICROS,
      delay: rejection && delay !== null ? Math.max(delay, REJECTION_DELAY_MICROS) : delay,
    });
    return null;
  }
  if (error === '' && rejection === null) {
    scheduleCheck(ctx, waiter, RESYNC_MICROS);
    return { type: 'Available', status: 'True', reason: 'Passed', message: 'all checks passed' };
  }
  scheduleCheck(ctx, waiter, Math.min(BASE_BACKOFF_MICROS * 2 ** index, RESYNC_MICROS), index + 1);
  return discoveryFailure(`${first.ip}:${first.port}`, error, rejection);
}
