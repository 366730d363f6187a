import type { ApiRequest, ApiResponse } from '../../../kube/api';
import type { KubeObject, Status } from '../../../kube/types';
import { infoOf } from '../../apiserver/sim/requestInfo';
import type { RequestInfo } from '../../apiserver/types';
import type { KubeSpec } from '../../spec';
import { unmodelledOf } from '../../unmodelled';

/**
 * What Orrery says in its own name to kubectl, be it the real one or the console's, where the model's answer would pass for a real cluster's. It is
 * added on the way out: the cluster knows nothing of it.
 */
export function remarked(
  request: Pick<ApiRequest, 'method' | 'path'>,
  answer: ApiResponse,
  kube: KubeSpec | null,
): ApiResponse {
  const info = infoOf(request);
  const { code, body } = answer;
  if (code === 404) return unserved(info, answer);
  // So kubectl looks for a kind whose group it does not find; `get` would ask for pages.
  if (info.verb === 'list' && request.path.endsWith('/customresourcedefinitions'))
    return warning(answer, `A few built-in kinds are not modelled yet; ${LISTED}`);
  if (code === 200 && info.verb === 'list' && info.resource === 'pods' && info.group === '') {
    const { items, rows } = body as { items?: unknown[]; rows?: unknown[] };
    if (info.namespace === 'kube-system' && (items ?? rows)?.length === 0)
      return warning(answer, withoutPods(kube));
  }
  if (code >= 300 || !['create', 'update', 'patch'].includes(info.verb)) return answer;
  const gaps = unmodelledOf(body as KubeObject, kube); // a write is answered with its object
  const texts = gaps.map(({ message, remedy }) => `${message}; ${remedy}`);
  if (code === 201 && info.resource === 'horizontalpodautoscalers') texts.push(LOAD);
  return warning(answer, ...texts);
}

/** Not "they run": one may be stopped just now. */
function withoutPods(kube: KubeSpec | null): string {
  const { names = [], mirrorOn = [] } = kube?.controllers ?? {};
  const parts = [
    'etcd',
    'kube-apiserver',
    ...(kube?.scheduler.names.length ? ['kube-scheduler'] : []),
    ...(names.length > 0 && mirrorOn.length === 0 ? ['kube-controller-manager'] : []),
  ];
  return `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)} are part of this cluster, but have no mirror pods here; CoreDNS and kube-proxy are not modelled`;
}

const LOAD =
  'No program really runs, so requests cause no load; set it with kubectl annotate pods -l KEY=VALUE --overwrite orrery/load=600m, or in their template: the ready pods with that annotation share so much CPU';

function warning(answer: ApiResponse, ...texts: readonly string[]): ApiResponse {
  return {
    ...answer,
    warnings: [...(answer.warnings ?? []), ...texts.map((text) => `Orrery: ${text}`)],
  };
}

/** What a real 1.34 serves, as `group/resource/subresource`; whole groups where it is all of them. */
const REAL = [
  /^\/pods\/(log|exec|attach|portforward|ephemeralcontainers|resize)$/,
  /^\/(pods|nodes|services)\/proxy/,
  /^\/(componentstatuses|podtemplates)\//,
  /^(certificates|events|resource|storage)\.k8s\.io\//,
  /^networking\.k8s\.io\/(ipaddresses|servicecidrs)\//,
];
const REAL_PATHS =
  /^\/(\.well-known\/openid-configuration$|openid\/v1\/jwks$|metrics\/slis$|debug\/(api_priority_and_fairness|pprof|flags)\b)/;
const LISTED = 'kubectl api-resources lists the kinds that are';

/** The kinds among `REAL` that discovery leaves out: group, resource, its other names. */
const UNLISTED = [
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

/** For a type that discovery has not found (`cs`, `csr.v1.certificates.k8s.io`); undefined = a real server lacks it too. */
export function unmodelledType(written: string): string | undefined {
  const [type = '', ...rest] = written.toLowerCase().split('.');
  const within = rest.join('.').replace(/^v1\./, '');
  const found = UNLISTED.find(
    ([group, ...names]) => names.some((name) => name === type) && [group, ''].includes(within),
  );
  return found && notYet(within === '' ? found[1] : `${found[1]}.${within}`, LISTED);
}

function notYet(resource: string, why: string): string {
  return `Orrery: the resource "${resource}" is not modelled yet; ${why}`;
}

function unserved(info: RequestInfo, answer: ApiResponse): ApiResponse {
  const { group, resource, subresource, verb } = info;
  if (REAL_PATHS.test(info.path))
    return failed(
      answer,
      501,
      `Orrery: a real server answers at ${info.path}, which is not modelled yet`,
    );
  // Then it is only the object that is missing.
  const isServed = (answer.body as Status | null)?.details?.name !== undefined;
  if (
    resource === '' ||
    isServed ||
    !REAL.some((form) => form.test(`${group}/${resource}/${subresource}`))
  )
    return answer;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const why = resource === 'pods' ? 'no program really runs in a container' : LISTED;
  // `describe` and `drain` read other kinds on the side, and go on only if these are not found.
  const isRead = subresource === '' && ['get', 'list', 'watch'].includes(verb);
  return failed(answer, isRead ? 404 : 501, notYet(what, why));
}

function failed(answer: ApiResponse, code: 404 | 501, message: string): ApiResponse {
  const body: Status = {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: code === 404 ? 'NotFound' : 'NotImplemented',
    code,
  };
  return { ...answer, code, body };
}
