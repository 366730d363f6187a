/**
 * The LimitRange and ResourceQuota kinds, which limit a namespace's objects individually and in
 * total (pkg/apis/core/validation).
 */

import { checkQualifiedName, type NameRule } from '../../../kube/api/nameRules';
import { compareQuantities, toMilliValue } from '../../../kube/api/quantity';
import { isExtendedResource, type ResourceQuota } from '../../../kube/api/quotas';
import type { KubeObject, ResourceList } from '../../../kube/api/types';
import { AGE_COLUMN, CREATED_AT_COLUMN, column, NAME_COLUMN } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEntries,
} from './fieldErrors';
import { getCollection } from './goValues';
import { defineKind, withEmptyStatus, withField } from './kind';
import { validateWith } from './metadataRules';
import { fillMissing, mapIfChanged } from './podDefaults';
import {
  checkContainerResourceName,
  checkResourceName,
  getAmount,
  QUOTA_RESOURCE_PATTERN,
  validateQuantity,
} from './resourceRules';

export interface LimitRange extends KubeObject {
  readonly spec: { readonly limits?: readonly LimitRangeItem[] };
}
export interface LimitRangeItem {
  readonly type: string;
  readonly max?: ResourceList;
  readonly min?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

export const limitRangeKind = defineKind({
  apiVersion: 'v1',
  kind: 'LimitRange',
  resource: 'limitranges',
  isNamespaced: true,
  shortNames: ['limits'],
  subresources: [],
  isCreatedByUpdate: true,
  applyDefaults: (input) => {
    const range = fillMissing(input, { spec: {} }) as LimitRange;
    const limits = range.spec.limits && mapIfChanged(range.spec.limits, applyLimitDefaults);
    return limits === range.spec.limits ? range : withField(range, 'spec', { limits });
  },
  // A LimitRange without a name gets a UUID (limitrange/strategy.go).
  prepareForCreate: (object) => {
    const { metadata } = object;
    return metadata.name ? object : { ...object, metadata: { ...metadata, name: metadata.uid } };
  },
  validate: (object) =>
    ((object as LimitRange).spec.limits ?? []).flatMap((limit, i, all) => {
      const { type = '' } = limit;
      const field = `spec.limits[${i}]`;
      return [
        ...validateWith(`${field}.type`, type, checkLimitType),
        ...(all.findIndex((other) => other.type === limit.type) < i
          ? [duplicate(`${field}.type`, type)]
          : NO_ERRORS),
        ...validateLimitRangeItem(limit, field),
      ];
    }),
  columns: [NAME_COLUMN, CREATED_AT_COLUMN],
});

/**
 * The default limit falls back to the maximum, and the default request to the default limit
 * (SetDefaults_LimitRangeItem).
 */
function applyLimitDefaults(limit: LimitRangeItem): LimitRangeItem {
  if (limit.type !== 'Container') return limit;
  const limits = { ...limit.max, ...limit.default };
  const requests = { ...limit.min, ...limits, ...limit.defaultRequest };
  return {
    ...limit,
    ...(Object.keys(limits).length > 0 && { default: limits }),
    ...(Object.keys(requests).length > 0 && { defaultRequest: requests }),
  };
}

const checkLimitType: NameRule = (type) => {
  const problems = checkQualifiedName(type);
  return problems.length > 0 || /^(Pod|Container|PersistentVolumeClaim)$|\//.test(type)
    ? problems
    : ['must be a standard limit type or fully qualified'];
};

const BOUNDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

function validateLimitRangeItem(limit: LimitRangeItem, field: string): FieldErrors {
  const { type } = limit;
  const names = new Set<string>();
  const causes = BOUNDS.flatMap((bound) => {
    const resourceNames = Object.keys(limit[bound] ?? {});
    if (type === 'Pod' && bound.startsWith('default') && resourceNames.length > 0)
      return [forbiddenField(`${field}.${bound}`, "may not be specified when `type` is 'Pod'")];
    return resourceNames.flatMap((name) => {
      const at = `${field}.${bound}[${name}]`;
      names.add(name);
      return validateWith(
        at,
        name,
        type === 'Pod' || type === 'Container' ? checkContainerResourceName : checkResourceName,
      );
    });
  });
  if (type === 'PersistentVolumeClaim' && !limit.min?.storage && !limit.max?.storage)
    causes.push(
      required(
        `${field}.limits`,
        'either minimum or maximum storage value is required, but neither was provided',
      ),
    );
  const effective = type === 'Pod' ? { ...limit, default: {}, defaultRequest: {} } : limit;
  return [...causes, ...[...names].flatMap((name) => validateBoundOrder(effective, name, field))];
}

/**
 * Each rule lists the lower bound and its label, the upper bound and its label, the field to report
 * and the value to show.
 */
const BOUND_ORDER_RULES = [
  ['min', 'min', 'max', 'max', 'min', 'min'],
  ['min', 'min', 'defaultRequest', 'default request', 'defaultRequest', 'defaultRequest'],
  ['defaultRequest', 'default request', 'max', 'max', 'defaultRequest', 'defaultRequest'],
  [
    'defaultRequest',
    'default request',
    'default',
    'default limit',
    'defaultRequest',
    'defaultRequest',
  ],
  ['min', 'min', 'default', 'default', 'default', 'min'],
  ['default', 'default', 'max', 'max', 'default', 'max'],
] as const;

function validateBoundOrder(limit: LimitRangeItem, name: string, field: string): FieldErrors {
  type Bound = (typeof BOUNDS)[number];
  const getBound = (bound: Bound) => getAmount(limit[bound], name);
  const boundError = (reportedBound: Bound, detail: string, shownBound = reportedBound) =>
    invalidValue(`${field}.${reportedBound}[${name}]`, getBound(shownBound), detail);
  const causes = BOUND_ORDER_RULES.flatMap(
    ([low, lowLabel, high, highLabel, reportedBound, shownBound]) => {
      const [a, b] = [getBound(low), getBound(high)];
      return a && b && compareQuantities(a, b) > 0
        ? [
            boundError(
              reportedBound,
              `${lowLabel} value ${a} is greater than ${highLabel} value ${b}`,
              shownBound,
            ),
          ]
        : [];
    },
  );
  const [max, min, defaultLimit, request, ratio] = BOUNDS.map(getBound);
  if (ratio && toMilliValue(ratio) < 1000)
    causes.push(boundError('maxLimitRequestRatio', `ratio ${ratio} is less than 1`));
  const maxRatio = toMilliValue(max) / toMilliValue(min);
  if (ratio && min && max && toMilliValue(ratio) / 1000 > maxRatio)
    causes.push(
      boundError(
        'maxLimitRequestRatio',
        `ratio ${ratio} is greater than max/min = ${maxRatio.toFixed(6)}`,
      ),
    );
  const isExact = isExtendedResource(name) || name.startsWith('hugepages-');
  if (isExact && defaultLimit && request && compareQuantities(defaultLimit, request) !== 0)
    causes.push(
      boundError(
        'defaultRequest',
        `default value ${defaultLimit} must equal to defaultRequest value ${request} in ${name}`,
      ),
    );
  return causes;
}

export const resourceQuotaKind = defineKind({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  resource: 'resourcequotas',
  isNamespaced: true,
  shortNames: ['quota'],
  returnsDeleted: true,
  applyDefaults: (object) => fillMissing(object, { spec: {} }),
  prepareForCreate: withEmptyStatus,
  validate: (object, before) => {
    const { spec } = object as ResourceQuota;
    const getScopeKey = (quotaObject: KubeObject) =>
      JSON.stringify([...new Set((quotaObject as ResourceQuota).spec.scopes)].sort());
    return [
      ...validateEntries(spec.hard, 'spec.hard', validateQuotaAmount),
      ...validateScopes(spec),
      ...(before === null || getScopeKey(before) === getScopeKey(object)
        ? NO_ERRORS
        : [invalidValue('spec.scopes', getCollection(spec, 'scopes'), 'field is immutable')]),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<ResourceQuota>('Request', (quota) => formatQuotaUsage(quota, false)),
    column<ResourceQuota>('Limit', (quota) => formatQuotaUsage(quota, true)),
    AGE_COLUMN,
  ],
});

function formatQuotaUsage(
  { status: { hard = {}, used = {} } = {} }: ResourceQuota,
  showLimits: boolean,
): string {
  return Object.keys(hard)
    .filter((name) => name.startsWith('limits.') === showLimits)
    .sort()
    .map((name) => `${name}: ${used[name] ?? 0}/${hard[name]}`)
    .join(', ');
}

export function validateQuotaAmount(name: string, amount: string, field: string): FieldErrors {
  return [
    ...validateWith(field, name, checkResourceName),
    ...errorsIf(
      !name.includes('/') && !QUOTA_RESOURCE_PATTERN.test(name),
      invalidValue(field, name, 'must be a standard resource for quota'),
    ),
    ...validateQuantity(field, name, amount),
  ];
}

const COMPUTE_RESOURCE_PATTERN = /^pods$|^(requests\.|limits\.)?(cpu|memory)$/;
/** The standard resource names that each scope can limit. */
const SCOPE_RESOURCE_PATTERNS = new Map([
  ['Terminating', COMPUTE_RESOURCE_PATTERN],
  ['NotTerminating', COMPUTE_RESOURCE_PATTERN],
  ['BestEffort', /^pods$/],
  ['NotBestEffort', COMPUTE_RESOURCE_PATTERN],
  ['PriorityClass', COMPUTE_RESOURCE_PATTERN],
  ['CrossNamespacePodAffinity', COMPUTE_RESOURCE_PATTERN],
  ['VolumeAttributesClass', /^(persistentvolumeclaims|requests\.storage)$/],
]);

function validateScopes({ hard = {}, scopes, scopeSelector }: ResourceQuota['spec']): FieldErrors {
  const terms = scopeSelector?.matchExpressions ?? [];
  const field = 'spec.scopeSelector.matchExpressions';
  const validateScopeResources = (scope: string, at: string, shownValue: unknown) =>
    Object.keys(hard)
      .filter(
        (name) =>
          QUOTA_RESOURCE_PATTERN.test(name) &&
          SCOPE_RESOURCE_PATTERNS.get(scope)?.test(name) === false,
      )
      .map(() => invalidValue(at, shownValue, 'unsupported scope applied to resource'));
  const validateNoConflicts = (scopeNames: readonly string[], at: string) =>
    ['BestEffort', 'Terminating']
      .filter((entry) => scopeNames.includes(entry) && scopeNames.includes(`Not${entry}`))
      .map(() => invalidValue(at, scopes, 'conflicting scopes'));
  // The real server prints its internal struct.
  const shownValue = {
    MatchExpressions: terms.map((entry) => ({
      ScopeName: entry.scopeName,
      Operator: entry.operator,
      Values: entry.values ?? null,
    })),
  };
  return [
    ...(scopes ?? []).flatMap((scope) =>
      SCOPE_RESOURCE_PATTERNS.has(scope)
        ? validateScopeResources(scope, 'spec.scopes', scopes)
        : [invalidValue('spec.scopes', scopes, 'unsupported scope')],
    ),
    ...validateNoConflicts(scopes ?? [], 'spec.scopes'),
    ...terms.flatMap(({ scopeName, operator, values }) => [
      ...(SCOPE_RESOURCE_PATTERNS.has(scopeName)
        ? validateScopeResources(scopeName, field, shownValue)
        : [invalidValue(`${field}.scopeName`, scopeName, 'unsupported scope')]),
      ...(SCOPE_RESOURCE_PATTERNS.has(scopeName) &&
      !scopeName.endsWith('Class') &&
      operator !== 'Exists'
        ? [invalidValue(`${field}.operator`, operator, ONLY_EXISTS_ERROR)]
        : NO_ERRORS),
      ...validateScopeOperator(field, operator, values),
    ]),
    ...validateNoConflicts(
      terms.map(({ scopeName }) => scopeName),
      field,
    ),
  ];
}

const ONLY_EXISTS_ERROR =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

function validateScopeOperator(
  field: string,
  operator: string,
  values: readonly string[] = [],
): FieldErrors {
  if (operator === 'In' || operator === 'NotIn')
    return values.length > 0
      ? NO_ERRORS
      : [
          required(
            `${field}.values`,
            "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
          ),
        ];
  if (operator !== 'Exists' && operator !== 'DoesNotExist')
    return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
  return values.length === 0
    ? NO_ERRORS
    : [
        invalidValue(
          `${field}.values`,
          values,
          "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
        ),
      ];
}
