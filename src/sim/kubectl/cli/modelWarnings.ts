import { parseRequestInfo } from '../../apiserver/server/requestInfo';
import type { RequestInfo } from '../../apiserver/types';
import type { ApiRequest, ApiResponse } from '../../kube/api';
import type { KubeObject, Status } from '../../kube/types';
import type { KubeSpec } from '../../spec';
import { findUnmodeledFields } from '../../unmodeled';

/**
 * Adds Orrery's own warnings to a response for kubectl (the real one or the console's) where the
 * model's behavior could be mistaken for a real cluster's. They are added on the way out, so the
 * simulation never sees them.
 */
export function addModelWarnings(
  request: Pick<ApiRequest, 'method' | 'path'>,
  response: ApiResponse,
  kube: KubeSpec | null,
): ApiResponse {
  const info = parseRequestInfo(request);
  const { code, body } = response;
  if (code === 404) return explainNotFound(info, response);
  // kubectl sends this request when it cannot find a kind's group; `get` would add paging
  // parameters.
  if (info.verb === 'list' && request.path.endsWith('/customresourcedefinitions'))
    return withWarnings(
      response,
      `A few built-in kinds are not modelled yet; ${API_RESOURCES_HINT}`,
    );
  if (code === 200 && info.verb === 'list' && info.resource === 'pods' && info.group === '') {
    const { items, rows } = body as { items?: unknown[]; rows?: unknown[] };
    if (info.namespace === 'kube-system' && (items ?? rows)?.length === 0)
      return withWarnings(response, formatNoSystemPodsWarning(kube));
  }
  if (code >= 300 || !['create', 'update', 'patch'].includes(info.verb)) return response;
  const unmodeledFields = findUnmodeledFields(body as KubeObject, kube); // The response to a write is the object.
  const texts = unmodeledFields.map(({ message, remedy }) => `${message}; ${remedy}`);
  if (code === 201 && info.resource === 'horizontalpodautoscalers') texts.push(LOAD_HINT);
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
  return `${components.slice(0, -1).join(', ')} and ${components.at(-1)} are part of this cluster, but have no mirror pods here; CoreDNS and kube-proxy are not modelled`;
}

const LOAD_HINT =
  'No program really runs, so requests cause no load; set it with kubectl annotate pods -l KEY=VALUE --overwrite orrery/load=600m, or in their template: the ready pods with that annotation share so much CPU';

function withWarnings(response: ApiResponse, ...texts: readonly string[]): ApiResponse {
  return {
    ...response,
    warnings: [...(response.warnings ?? []), ...texts.map((text) => `Orrery: ${text}`)],
  };
}

/**
 * Resources that a real 1.34 server serves, as `group/resource/subresource`. A group prefix covers
 * the whole group.
 */
const UPSTREAM_RESOURCES = [
  /^\/pods\/(log|exec|attach|portforward|ephemeralcontainers|resize)$/,
  /^\/(pods|nodes|services)\/proxy/,
  /^\/(componentstatuses|podtemplates)\//,
  /^(certificates|events|resource|storage)\.k8s\.io\//,
  /^networking\.k8s\.io\/(ipaddresses|servicecidrs)\//,
];
const UPSTREAM_PATHS =
  /^\/(\.well-known\/openid-configuration$|openid\/v1\/jwks$|metrics\/slis$|debug\/(api_priority_and_fairness|pprof|flags)\b)/;
const API_RESOURCES_HINT = 'kubectl api-resources lists the kinds that are';

/** The kinds in `UPSTREAM_RESOURCES` that discovery omits: group, resource, and aliases. */
const UNMODELED_KINDS = [
  ['', 'componentstatuses', 'componentstatus', 'cs'],
  ['', 'podtemplates', 'podtemplate'],
  ['certificates.k8s.io', 'certificatesigningrequests', 'certificatesigningrequest', 'csr'],
  ['events.k8s.io', 'events', 'event', 'ev'],
  ['networking.k8s.io', 'ipaddresses', 'ipaddress', 'ip'],
  ['networking.k8s.io', 'servicecidrs', 'servicecidr'],
  ['resource.k8s.io', 'deviceclasses', 'deviceclass'],
  ['resource.k8s.io', 'resourceclaims', 'resourceclaim'],
  ['resource.k8s.io', 'resourceclaimtemplates', 'resourceclaimtemplate'],
  ['resource.k8s.io', 'resourceslices', 'resourceslice'],
  ['storage.k8s.io', 'csistoragecapacities', 'csistoragecapacity'],
  ['storage.k8s.io', 'volumeattributesclasses', 'volumeattributesclass', 'vac'],
] as const;

/**
 * Returns the message for a type that discovery did not find (`cs`, `csr.v1.certificates.k8s.io`),
 * or undefined if a real server lacks it too.
 */
export function getUnmodeledTypeMessage(typeArg: string): string | undefined {
  const [type = '', ...rest] = typeArg.toLowerCase().split('.');
  const requestedGroup = rest.join('.').replace(/^v1\./, '');
  const match = UNMODELED_KINDS.find(
    ([group, ...names]) =>
      names.some((name) => name === type) && [group, ''].includes(requestedGroup),
  );
  return (
    match &&
    formatNotModeled(
      requestedGroup === '' ? match[1] : `${match[1]}.${requestedGroup}`,
      API_RESOURCES_HINT,
    )
  );
}

function formatNotModeled(resource: string, reason: string): string {
  return `Orrery: the resource "${resource}" is not modelled yet; ${reason}`;
}

function explainNotFound(info: RequestInfo, response: ApiResponse): ApiResponse {
  const { group, resource, subresource, verb } = info;
  if (UPSTREAM_PATHS.test(info.path))
    return withFailureStatus(
      response,
      501,
      `Orrery: a real server answers at ${info.path}, which is not modelled yet`,
    );
  // If the status names an object, the resource is served and only that object is missing.
  const isServed = (response.body as Status | null)?.details?.name !== undefined;
  if (
    resource === '' ||
    isServed ||
    !UPSTREAM_RESOURCES.some((pattern) => pattern.test(`${group}/${resource}/${subresource}`))
  )
    return response;
  const resourcePath = subresource === '' ? resource : `${resource}/${subresource}`;
  const reason = resource === 'pods' ? 'no program really runs in a container' : API_RESOURCES_HINT;
  // `describe` and `drain` also read other kinds, and continue only if those return 404.
  const isRead = subresource === '' && ['get', 'list', 'watch'].includes(verb);
  return withFailureStatus(response, isRead ? 404 : 501, formatNotModeled(resourcePath, reason));
}

function withFailureStatus(response: ApiResponse, code: 404 | 501, message: string): ApiResponse {
  const body: Status = {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: code === 404 ? 'NotFound' : 'NotImplemented',
    code,
  };
  return { ...response, code, body };
}
