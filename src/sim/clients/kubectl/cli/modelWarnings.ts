import { listComponentHosts } from '../../../control-plane/apiserver/component-logs/componentHosts';
import { parseRequestInfo } from '../../../control-plane/apiserver/server/requestInfo';
import { createFailureStatus } from '../../../control-plane/apiserver/server/status';
import type { RequestInfo } from '../../../control-plane/apiserver/types';
import type { ApiRequest, ApiResponse } from '../../../kube/api/api';
import type { KubeObject, Status } from '../../../kube/api/types';
import type { KubeSpec } from '../../../kube/config/spec';
import { findUnmodeledFields } from '../../unmodeled/unmodeled';
import { describeUnservedKind } from '../../unmodeled/unmodeledRelease';
import { describeRemovedApi, findRemovedApisAt } from './removedApis';

/**
 * Adds Orrery's own warnings to a response for kubectl (the real one or the console's) where the
 * model's behavior could be mistaken for a real cluster's.
 */
export function addModelWarnings(
  request: Pick<ApiRequest, 'method' | 'path'>,
  response: ApiResponse,
  kube: KubeSpec | null,
): ApiResponse {
  const info = parseRequestInfo(request);
  const { code, body } = response;
  if (code === 404) return explainNotFound(info, response, kube);
  if (code === 200 && info.verb === 'list' && info.resource === 'pods' && info.group === '') {
    const { items, rows } = body as { items?: unknown[]; rows?: unknown[] };
    if (!kube?.controlPlane && info.namespace === 'kube-system' && (items ?? rows)?.length === 0)
      return withWarnings(response, formatNoSystemPodsWarning(kube), formatLogsHint(kube));
  }
  if (
    code === 200 &&
    kube?.controlPlane &&
    info.verb === 'list' &&
    info.resource === 'leases' &&
    info.namespace === 'kube-system' &&
    !info.query.fieldSelector
  )
    return withWarnings(response, IDENTITY_LEASES_HINT);
  if (
    code === 200 &&
    kube?.controlPlane &&
    info.verb === 'list' &&
    info.resource === 'serviceaccounts' &&
    info.namespace === 'kube-system'
  )
    return withWarnings(response, CONTROLLER_ACCOUNTS_HINT);
  if (code === 200 && kube?.controlPlane && info.verb === 'list' && info.resource === 'csinodes')
    return withWarnings(response, CSI_NODES_HINT);
  if (code >= 300 || !['create', 'update', 'patch'].includes(info.verb)) return response;
  const unmodeledFields = findUnmodeledFields(body as KubeObject, kube); // The response to a write is the object.
  const texts = unmodeledFields.map(({ message, fix }) => `${message}; ${fix}`);
  if (code === 201 && info.resource === 'horizontalpodautoscalers' && !hasRequestCosts(kube))
    texts.push(LOAD_HINT);
  if (info.subresource === 'ephemeralcontainers') texts.push(EPHEMERAL_CONTAINERS_HINT);
  return withWarnings(response, ...texts);
}

/** The text does not say that the components are running, because one may be stopped. */
function formatNoSystemPodsWarning(kube: KubeSpec | null): string {
  const { names = [], mirrorOn = [] } = kube?.controllers ?? {};
  const components = [
    'etcd',
    'kube-apiserver',
    ...(kube?.scheduler.names.length ? ['kube-scheduler'] : []),
    ...(names.length > 0 && mirrorOn.length === 0 ? ['kube-controller-manager'] : []),
  ];
  return `${components.slice(0, -1).join(', ')} and ${components.at(-1)} are part of this cluster, but have no mirror pods here; DNS and kube-proxy also work without pods`;
}

/** Where the scenario says what a request costs, an autoscaler has a load to follow. */
function hasRequestCosts(kube: KubeSpec | null): boolean {
  const images = Object.values(kube?.kubelets[0]?.images ?? {});
  return images.some(({ uses }) => uses?.perRequest !== undefined);
}

function formatLogsHint(kube: KubeSpec | null): string {
  const names = kube === null ? [] : listComponentHosts(kube, ['MEMBER']).map(({ pod }) => pod);
  return `kubectl logs -n kube-system NAME summarizes the decisions of ${names.join(', ')}`;
}

const IDENTITY_LEASES_HINT =
  'a real API server also renews a Lease of its own, apiserver-…; it elects nobody, and is left out here';

const CONTROLLER_ACCOUNTS_HINT =
  'with --use-service-account-credentials, a real cluster has a ServiceAccount for each controller; those are left out here';

const CSI_NODES_HINT =
  'a real kubelet creates a CSINode even without a storage driver; those are left out here';

const LOAD_HINT =
  'requests cause load in registry.k8s.io/hpa-example, and in an image that the scenario gives a cost; for any other, set it with kubectl annotate pods -l KEY=VALUE --overwrite orrery/load=600m, or in their template: the ready pods with that annotation share so much CPU';

const EPHEMERAL_CONTAINERS_HINT =
  'ephemeral containers are stored, but no kubelet starts them; use kubectl exec instead';

function withWarnings(response: ApiResponse, ...texts: readonly string[]): ApiResponse {
  return {
    ...response,
    warnings: [...(response.warnings ?? []), ...texts.map((text) => `Orrery: ${text}`)],
  };
}

/** What a real 1.34 server serves and this one does not, as `group/version/resource/subresource`. */
const UNSERVED_RESOURCES: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [
    /^\/v1\/(pods\/portforward|(pods|services)\/proxy(\/.*)?)$/,
    "in the page's console, curl works after kubectl port-forward or kubectl proxy",
  ],
  [/^\/v1\/nodes\/proxy(\/.*)?$/, 'no program really runs in a container'],
];
const UPSTREAM_PATHS =
  /^\/(\.well-known\/openid-configuration$|openid\/v1\/jwks$|metrics\/slis$|debug\/(pprof|flags)\b)/;

function findUnservedReason({ group, version, resource, subresource }: RequestInfo) {
  const path = `${group}/${version}/${resource}/${subresource}`;
  return UNSERVED_RESOURCES.find(([pattern]) => pattern.test(path))?.[1];
}

/** Whether a real server serves a path for which this one has answered 404 with `status`. */
export function isUnmodeledPath(
  info: RequestInfo,
  status: Partial<Status>,
  kube: KubeSpec | null,
): boolean {
  if (UPSTREAM_PATHS.test(info.path)) return true;
  const isUnservedKind = Boolean(kube && describeUnservedKind(info.resource, kube.release));
  return (
    status.details?.name === undefined && (isUnservedKind || findUnservedReason(info) !== undefined)
  );
}

function explainNotFound(
  info: RequestInfo,
  response: ApiResponse,
  kube: KubeSpec | null,
): ApiResponse {
  const { resource, subresource, verb } = info;
  if (UPSTREAM_PATHS.test(info.path))
    return withFailureStatus(
      response,
      501,
      `Orrery: a real server answers at ${info.path}, which is not modeled`,
    );
  // If the status names an object, the resource is served and only that object is missing.
  if ((response.body as Status | null)?.details?.name !== undefined) return response;
  const unservedKindText = kube && describeUnservedKind(resource, kube.release);
  if (unservedKindText) return withWarnings(response, unservedKindText);
  const reason = findUnservedReason(info);
  if (reason === undefined) {
    const minor = kube?.release.minor ?? Number.NaN;
    const texts = findRemovedApisAt(info.path, resource).map((api) =>
      describeRemovedApi(api, minor),
    );
    return texts.length === 0 ? response : withWarnings(response, ...texts);
  }
  const resourcePath = subresource === '' ? resource : `${resource}/${subresource}`;
  // `apply` reads an object first, and continues only if that returns 404.
  const isRead = subresource === '' && ['get', 'list', 'watch'].includes(verb);
  const message = `Orrery: the resource "${resourcePath}" is not modeled; ${reason}`;
  return withFailureStatus(response, isRead ? 404 : 501, message);
}

function withFailureStatus(response: ApiResponse, code: 404 | 501, message: string): ApiResponse {
  const body = createFailureStatus(code, code === 404 ? 'NotFound' : 'NotImplemented', message);
  return { ...response, code, body };
}
