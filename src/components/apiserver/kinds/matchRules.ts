import type { Condition, KubeObject, LabelSelector } from '../../../kube/types';
import { type Causes, duplicate, each, invalidValue, oneOf, required, when } from './causes';
import { judged, pathSegment, subdomain } from './metadataRules';
import { labelSelectorCauses } from './placementRules';

/** What webhooks, policies and APIServices are made of: which requests they want, and whom the server calls. */

export interface Rule {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly scope?: string;
}
export interface Matching {
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly resourceRules?: readonly Rule[];
  readonly excludeResourceRules?: readonly Rule[];
}
export interface Named {
  readonly name?: string;
  readonly expression?: string;
}
export interface ServiceReference {
  readonly namespace?: string;
  readonly name?: string;
  readonly path?: string;
  readonly port: number;
}

export interface Webhook extends Matching {
  readonly name: string;
  readonly clientConfig: {
    readonly url?: string;
    readonly caBundle?: string;
    readonly service?: ServiceReference;
  };
  readonly rules?: readonly Rule[];
  readonly matchConditions?: readonly Named[];
  readonly failurePolicy: string;
  readonly sideEffects?: string;
  readonly timeoutSeconds: number;
  readonly reinvocationPolicy?: string;
  readonly admissionReviewVersions?: readonly string[];
}
export interface WebhookConfiguration extends KubeObject {
  readonly webhooks?: readonly Webhook[];
}

export interface Policy extends KubeObject {
  readonly spec: {
    readonly failurePolicy: string;
    readonly paramKind?: { readonly apiVersion?: string; readonly kind?: string };
    readonly matchConstraints?: Matching;
    readonly matchConditions?: readonly Named[];
    readonly variables?: readonly Named[];
    readonly validations?: readonly Partial<
      Record<'expression' | 'message' | 'messageExpression' | 'reason', string>
    >[];
    readonly auditAnnotations?: readonly Partial<Record<'key' | 'valueExpression', string>>[];
  };
}
export interface PolicyBinding extends KubeObject {
  readonly spec: {
    readonly policyName?: string;
    readonly matchResources?: Matching;
    readonly validationActions?: readonly string[];
    readonly paramRef?: {
      readonly name?: string;
      readonly namespace?: string;
      readonly selector?: LabelSelector;
      readonly parameterNotFoundAction?: string;
    };
  };
}

export interface ApiService extends KubeObject {
  readonly spec: {
    /** Absent = the API server serves the group itself. */
    readonly service?: ServiceReference;
    readonly group?: string;
    readonly version?: string;
    readonly groupPriorityMinimum?: number;
    readonly versionPriority?: number;
    readonly caBundle?: string;
    readonly insecureSkipTLSVerify?: boolean;
  };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

/** The causes of each item of a list, which also learns of those before it. */
export function inTurn<T>(
  field: string,
  list: readonly T[] | undefined,
  rule: (one: T, at: string, earlier: readonly T[]) => Causes,
): Causes {
  return each(list, field, (one, at, i) => rule(one, at, list?.slice(0, i) ?? []));
}

function starred(field: string, list: readonly string[] | undefined, what: string): Causes {
  if (!list?.length) return [required(field)];
  const words = `if '*' is present, must not specify other ${what}`;
  return when(list.length > 1 && list.includes('*'), invalidValue(field, list, words));
}

/** pkg/apis/admissionregistration/validation. */
export function ruleCauses(rule: Rule, field: string): Causes {
  return [
    ...inTurn(`${field}.resourceNames`, rule.resourceNames, (name, at, earlier) => [
      ...judged(at, name, pathSegment),
      ...when(earlier.includes(name), duplicate(at, name)),
    ]),
    ...starred(`${field}.operations`, rule.operations, 'operations'),
    ...inTurn(`${field}.operations`, rule.operations, (one, at) =>
      oneOf(at, one, ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']),
    ),
    ...starred(`${field}.apiGroups`, rule.apiGroups, 'API groups'),
    ...starred(`${field}.apiVersions`, rule.apiVersions, 'API versions'),
    ...inTurn(`${field}.apiVersions`, rule.apiVersions, (one, at) => when(!one, required(at))),
    ...resourceCauses(`${field}.resources`, rule.resources ?? []),
    ...oneOf(`${field}.scope`, rule.scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

function resourceCauses(field: string, all: readonly string[]): Causes {
  const beside = (star: string, what: string) =>
    `if '${star}' is present, must not specify ${what}`;
  return [
    ...when(all.length === 0, required(field)),
    ...inTurn(field, all, (one, at, earlier) => {
      if (!one) return [required(at)];
      const [resource, sub] = one.split('/');
      return (sub === undefined ? [] : [`${resource}/*`, `*/${sub}`])
        .filter((star) => earlier.includes(star))
        .map((star) => invalidValue(at, one, beside(star, one)));
    }),
    ...when(
      all.length > 1 && all.includes('*/*'),
      invalidValue(field, all, beside('*/*', 'other resources')),
    ),
    // The original looks at the last one alone.
    ...when(
      all.includes('*') && all.findLast((one) => one && !one.includes('/')) !== '*',
      invalidValue(field, all, beside('*', 'other resources without subresources')),
    ),
  ];
}

export function selectorsCauses(
  { namespaceSelector, objectSelector }: Matching,
  field: string,
): Causes {
  return [
    ...labelSelectorCauses(namespaceSelector, `${field}.namespaceSelector`),
    ...labelSelectorCauses(objectSelector, `${field}.objectSelector`),
  ];
}

export const MATCHING = { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} };

export function scoped(rules: readonly Rule[]): Rule[] {
  return rules.map((rule) => ({ scope: '*', ...rule }));
}

export function portCauses({ port }: ServiceReference, field: string): Causes {
  const words = 'port is not valid: must be between 1 and 65535, inclusive';
  return when(port < 1 || port > 65535, invalidValue(`${field}.port`, port, words));
}

/** As Go's net/url takes one apart; `URL` would mend and lower what it is given. */
export function urlParts(text: string) {
  const [, scheme = '', user, host = '', path = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)\??([^#]*)#?(.*)$/is.exec(
      text,
    ) ?? [];
  const port = /:(\d*)$/.exec(host)?.[1] ?? '';
  const hostname = host.replace(/:\d*$|[[\]]/g, '');
  return { scheme: scheme.toLowerCase(), user, host, hostname, port, path, query, fragment };
}

/** apiserver pkg/util/webhook/validation.go. */
export function clientCauses({ url, service }: Webhook['clientConfig'], field: string): Causes {
  if ((url === undefined) === (service === undefined))
    return [required(field, 'exactly one of url or service is required')];
  if (service !== undefined) return serviceCauses(service, `${field}.service`);
  const { scheme, user, host, query, fragment } = urlParts(url ?? '');
  const [at, form] = [`${field}.url`, '; desired format: https://host[/path]'];
  return [
    ...when(
      scheme !== 'https',
      invalidValue(at, scheme, `'https' is the only allowed URL scheme${form}`),
    ),
    ...when(!host, invalidValue(at, host, `host must be specified${form}`)),
    ...when(user, invalidValue(at, user, 'user information is not permitted in the URL')),
    ...when(fragment, invalidValue(at, fragment, 'fragments are not permitted in the URL')),
    ...when(query, invalidValue(at, query, 'query parameters are not permitted in the URL')),
  ];
}

function serviceCauses(service: ServiceReference, field: string): Causes {
  const { name, namespace, path = '' } = service;
  const segments = path === '' || path === '/' ? [] : path.slice(1).replace(/\/$/, '').split('/');
  return [
    // The original mixes the two up.
    ...when(!namespace, required(`${field}.name`)),
    ...when(!name, required(`${field}.namespace`)),
    ...portCauses(service, field),
    ...judged(`${field}.path`, path, () => [
      ...(/^[^/]/.test(path) ? ["must start with a '/'"] : []),
      ...segments.flatMap((one, i) =>
        one === ''
          ? `segment[${i}] may not be empty`
          : subdomain(one).map((why) => `segment[${i}]: ${why}`),
      ),
    ]),
  ];
}
