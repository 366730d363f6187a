import { KINDS } from '../../components/apiserver/kinds';
import { infoOf } from '../../components/apiserver/sim/requestInfo';
import type { RequestInfo } from '../../components/apiserver/types';
import type { KubeSpec } from '../../components/spec';
import { unmodelledOf } from '../../components/unmodelled';
import type { ApiRequest, ApiResponse } from '../../kube/api';
import type { KubeObject, Status } from '../../kube/types';

/**
 * What Orrery says in its own name to a real client, where the model's answer would pass for a real cluster's. It is
 * added on the way out: the run knows nothing of it.
 */
export function remarked(
  request: Pick<ApiRequest, 'method' | 'path'>,
  answer: ApiResponse,
  kube: KubeSpec | null,
): ApiResponse {
  const info = infoOf(request);
  const { code, body } = answer;
  if (code === 404) return unserved(info, answer);
  if (code >= 300 || !['create', 'update', 'patch'].includes(info.verb)) return answer;
  const gaps = unmodelledOf(body as KubeObject, kube); // a write is answered with its object
  return warning(answer, ...gaps.map(({ message, remedy }) => `${message}; ${remedy}`));
}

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
  /^\/(componentstatuses|endpoints|limitranges|podtemplates|replicationcontrollers|resourcequotas|secrets|serviceaccounts)\//,
  /^apps\/(controllerrevisions|daemonsets|statefulsets)\//,
  /^(autoscaling|batch|[\w.]+\.k8s\.io)\//,
];
export const MODELLED = KINDS.map(({ kind }) => kind).join(', ');

function unserved(info: RequestInfo, answer: ApiResponse): ApiResponse {
  const { path, group, resource, subresource, verb } = info;
  // Of a kind that it does not find, kubectl asks these two. If either fails, it blames validation and advises to
  // turn that off; if both are empty, it names the kind.
  if (path === '/openapi/v2') return { ...answer, code: 200, body: '' };
  if (resource === 'customresourcedefinitions' && verb === 'list') {
    const body = {
      apiVersion: `${group}/v1`,
      kind: 'CustomResourceDefinitionList',
      metadata: { resourceVersion: '' },
      items: [],
    };
    return warning(
      { ...answer, code: 200, body },
      `Kinds other than ${MODELLED} are not modelled yet, nor are CRDs`,
    );
  }
  const isServed = subresource === '' && KINDS.some((one) => one.resource === resource);
  if (
    resource === '' ||
    isServed ||
    !REAL.some((form) => form.test(`${group}/${resource}/${subresource}`))
  )
    return answer;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const why = group.endsWith('authorization.k8s.io')
    ? 'everybody may do everything'
    : resource === 'pods'
      ? 'no program really runs in a container'
      : `there are ${MODELLED}`;
  // `describe` and `drain` read other kinds on the side, and go on only if these are not found.
  const isRead = subresource === '' && ['get', 'list', 'watch'].includes(verb);
  const [code, reason] = isRead ? [404, 'NotFound'] : [501, 'NotImplemented'];
  const message = `Orrery: the resource "${what}" is not modelled yet; ${why}`;
  const body: Status = {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason,
    code,
  };
  return { ...answer, code, body };
}
