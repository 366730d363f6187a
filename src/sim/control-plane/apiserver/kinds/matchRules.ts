/**
 * Types and validation shared by webhooks, admission policies and APIServices: match rules and
 * client configuration.
 */

import { checkDnsSubdomain, checkPathSegment } from '../../../kube/api/nameRules';
import { splitUrl } from '../../../kube/api/schemaFormats';
import type { Condition, KubeObject, LabelSelector } from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';

export interface MatchRule {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly scope?: string;
}
export interface MatchResources {
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly resourceRules?: readonly MatchRule[];
  readonly excludeResourceRules?: readonly MatchRule[];
}
export interface NamedExpression {
  readonly name?: string;
  readonly expression?: string;
}
export interface ServiceReference {
  readonly namespace?: string;
  readonly name?: string;
  readonly path?: string;
  readonly port: number;
}

export interface Webhook extends MatchResources {
  readonly name: string;
  readonly clientConfig: {
    readonly url?: string;
    readonly caBundle?: string;
    readonly service?: ServiceReference;
  };
  readonly rules?: readonly MatchRule[];
  readonly matchConditions?: readonly NamedExpression[];
  readonly failurePolicy: string;
  readonly sideEffects?: string;
  readonly timeoutSeconds: number;
  readonly reinvocationPolicy?: string;
  readonly admissionReviewVersions?: readonly string[];
}
export interface WebhookConfiguration extends KubeObject {
  readonly webhooks?: readonly Webhook[];
}

export interface AdmissionPolicy extends KubeObject {
  readonly spec: {
    readonly failurePolicy: string;
    readonly paramKind?: { readonly apiVersion?: string; readonly kind?: string };
    readonly matchConstraints?: MatchResources;
    readonly matchConditions?: readonly NamedExpression[];
    readonly variables?: readonly NamedExpression[];
    readonly validations?: readonly Partial<
      Record<'expression' | 'message' | 'messageExpression' | 'reason', string>
    >[];
    readonly auditAnnotations?: readonly Partial<Record<'key' | 'valueExpression', string>>[];
  };
}
export interface AdmissionPolicyBinding extends KubeObject {
  readonly spec: {
    readonly policyName?: string;
    readonly matchResources?: MatchResources;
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

/** Validates each item of a list, passing the preceding items too. */
export function validateEachWithEarlier<T>(
  field: string,
  list: readonly T[] | undefined,
  rule: (item: T, at: string, earlier: readonly T[]) => FieldErrors,
): FieldErrors {
  return validateEach(list, field, (item, at, i) => rule(item, at, list?.slice(0, i) ?? []));
}

function validateWildcardList(
  field: string,
  list: readonly string[] | undefined,
  noun: string,
): FieldErrors {
  if (!list?.length) return [required(field)];
  const detail = `if '*' is present, must not specify other ${noun}`;
  return errorsIf(list.length > 1 && list.includes('*'), invalidValue(field, list, detail));
}

/** pkg/apis/admissionregistration/validation. */
export function validateMatchRule(rule: MatchRule, field: string): FieldErrors {
  return [
    ...validateEachWithEarlier(
      `${field}.resourceNames`,
      rule.resourceNames,
      (name, at, earlier) => [
        ...validateWith(at, name, checkPathSegment),
        ...errorsIf(earlier.includes(name), duplicate(at, name)),
      ],
    ),
    ...validateWildcardList(`${field}.operations`, rule.operations, 'operations'),
    ...validateEachWithEarlier(`${field}.operations`, rule.operations, (item, at) =>
      validateEnum(at, item, ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']),
    ),
    ...validateWildcardList(`${field}.apiGroups`, rule.apiGroups, 'API groups'),
    ...validateWildcardList(`${field}.apiVersions`, rule.apiVersions, 'API versions'),
    ...validateEachWithEarlier(`${field}.apiVersions`, rule.apiVersions, (item, at) =>
      errorsIf(!item, required(at)),
    ),
    ...validateResourceList(`${field}.resources`, rule.resources ?? []),
    ...validateEnum(`${field}.scope`, rule.scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

function validateResourceList(field: string, resources: readonly string[]): FieldErrors {
  const formatWildcardError = (wildcard: string, conflict: string) =>
    `if '${wildcard}' is present, must not specify ${conflict}`;
  return [
    ...errorsIf(resources.length === 0, required(field)),
    ...validateEachWithEarlier(field, resources, (item, at, earlier) => {
      if (!item) return [required(at)];
      const [resource, sub] = item.split('/');
      return (sub === undefined ? [] : [`${resource}/*`, `*/${sub}`])
        .filter((wildcard) => earlier.includes(wildcard))
        .map((wildcard) => invalidValue(at, item, formatWildcardError(wildcard, item)));
    }),
    ...errorsIf(
      resources.length > 1 && resources.includes('*/*'),
      invalidValue(field, resources, formatWildcardError('*/*', 'other resources')),
    ),
    // Upstream checks only the last one.
    ...errorsIf(
      resources.includes('*') && resources.findLast((item) => item && !item.includes('/')) !== '*',
      invalidValue(
        field,
        resources,
        formatWildcardError('*', 'other resources without subresources'),
      ),
    ),
  ];
}

export function validateMatchSelectors(
  { namespaceSelector, objectSelector }: MatchResources,
  field: string,
): FieldErrors {
  return [
    ...validateLabelSelector(namespaceSelector, `${field}.namespaceSelector`),
    ...validateLabelSelector(objectSelector, `${field}.objectSelector`),
  ];
}

export const MATCH_DEFAULTS = {
  matchPolicy: 'Equivalent',
  namespaceSelector: {},
  objectSelector: {},
};

export function applyScopeDefault(rules: readonly MatchRule[]): MatchRule[] {
  return rules.map((rule) => ({ scope: '*', ...rule }));
}

export function validateServiceRefPort({ port }: ServiceReference, field: string): FieldErrors {
  const detail = 'port is not valid: must be between 1 and 65535, inclusive';
  return errorsIf(port < 1 || port > 65535, invalidValue(`${field}.port`, port, detail));
}

/** apiserver pkg/util/webhook/validation.go. */
export function validateClientConfig(
  { url, service }: Webhook['clientConfig'],
  field: string,
): FieldErrors {
  if ((url === undefined) === (service === undefined))
    return [required(field, 'exactly one of url or service is required')];
  if (service !== undefined) return validateServiceReference(service, `${field}.service`);
  const { scheme, user, host, query, fragment } = splitUrl(url ?? '');
  const [at, hint] = [`${field}.url`, '; desired format: https://host[/path]'];
  return [
    ...errorsIf(
      scheme !== 'https',
      invalidValue(at, scheme, `'https' is the only allowed URL scheme${hint}`),
    ),
    ...errorsIf(!host, invalidValue(at, host, `host must be specified${hint}`)),
    ...errorsIf(user, invalidValue(at, user, 'user information is not permitted in the URL')),
    ...errorsIf(fragment, invalidValue(at, fragment, 'fragments are not permitted in the URL')),
    ...errorsIf(query, invalidValue(at, query, 'query parameters are not permitted in the URL')),
  ];
}

function validateServiceReference(service: ServiceReference, field: string): FieldErrors {
  const { name, namespace, path = '' } = service;
  const segments = path === '' || path === '/' ? [] : path.slice(1).replace(/\/$/, '').split('/');
  return [
    // Upstream swaps these two field names.
    ...errorsIf(!namespace, required(`${field}.name`)),
    ...errorsIf(!name, required(`${field}.namespace`)),
    ...validateServiceRefPort(service, field),
    ...validateWith(`${field}.path`, path, () => [
      ...(/^[^/]/.test(path) ? ["must start with a '/'"] : []),
      ...segments.flatMap((segment, i) =>
        segment === ''
          ? `segment[${i}] may not be empty`
          : checkDnsSubdomain(segment).map((problem) => `segment[${i}]: ${problem}`),
      ),
    ]),
  ];
}
