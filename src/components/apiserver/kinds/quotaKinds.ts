import { compareQuantities, milliValueOf } from '../../../kube/quantity';
import { isExtended, type ResourceQuota } from '../../../kube/quotas';
import type { KubeObject, ResourceList } from '../../../kube/types';
import { type Causes, duplicate, FINE, forbiddenField, invalidValue, required } from './causes';
import { AGE, CREATED_AT, column, NAME } from './columns';
import { kind, withEmptyStatus, withField } from './kind';
import { judged, qualifiedName } from './metadataRules';
import { filled, mapped } from './podDefaults';

/** What a namespace may use: each of its objects, and all of them together (pkg/apis/core/validation). */

export interface LimitRange extends KubeObject {
  readonly spec: { readonly limits?: readonly Limit[] };
}
export interface Limit {
  readonly type: string;
  readonly max?: ResourceList;
  readonly min?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

export const limitRangeKind = kind({
  apiVersion: 'v1',
  kind: 'LimitRange',
  resource: 'limitranges',
  isNamespaced: true,
  shortNames: ['limits'],
  subresources: [],
  isCreatedByUpdate: true,
  defaulted: (given) => {
    const range = filled(given, { spec: {} }) as LimitRange;
    const limits = range.spec.limits && mapped(range.spec.limits, limitDefaults);
    return limits === range.spec.limits ? range : withField(range, 'spec', { limits });
  },
  refused: (object) =>
    ((object as LimitRange).spec.limits ?? []).flatMap((limit, i, all) => {
      const { type = '' } = limit;
      const field = `spec.limits[${i}]`;
      return [
        ...nameCauses(`${field}.type`, type, /^(Pod|Container|PersistentVolumeClaim)$/, 'limit'),
        ...(all.findIndex((one) => one.type === limit.type) < i
          ? [duplicate(`${field}.type`, type)]
          : FINE),
        ...limitCauses(limit, field),
      ];
    }),
  columns: [NAME, CREATED_AT],
});

/** A maximum alone becomes every container's limit, and that its request (SetDefaults_LimitRangeItem). */
function limitDefaults(limit: Limit): Limit {
  if (limit.type !== 'Container') return limit;
  const limits = { ...limit.max, ...limit.default };
  const requests = { ...limit.min, ...limits, ...limit.defaultRequest };
  return {
    ...limit,
    ...(Object.keys(limits).length > 0 && { default: limits }),
    ...(Object.keys(requests).length > 0 && { defaultRequest: requests }),
  };
}

const COUNTS =
  /^(pods|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims)$/;
const OF_CONTAINERS = /^(cpu|memory|ephemeral-storage)$|^hugepages-/;
const OF_QUOTAS = new RegExp(
  `${COUNTS.source}|^(requests\\.|limits\\.)?(cpu|memory|ephemeral-storage)$|^requests\\.storage$|^(requests\\.)?hugepages-`,
);
const STANDARD = new RegExp(`${OF_QUOTAS.source}|^storage$`);

/** Names without a domain are Kubernetes' own. */
function nameCauses(field: string, name: string, known = STANDARD, what = 'resource'): Causes {
  const causes = judged(field, name, qualifiedName);
  return causes.length > 0
    ? causes
    : standardCauses(field, name, known, `${what} type or fully qualified`);
}

function standardCauses(field: string, name: string, known: RegExp, what: string): Causes {
  return name.includes('/') || known.test(name)
    ? FINE
    : [invalidValue(field, name, `must be a standard ${what}`)];
}

const BOUNDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

function limitCauses(limit: Limit, field: string): Causes {
  const { type } = limit;
  const names = new Set<string>();
  const causes = BOUNDS.flatMap((bound) => {
    const given = Object.keys(limit[bound] ?? {});
    if (type === 'Pod' && bound.startsWith('default') && given.length > 0)
      return [forbiddenField(`${field}.${bound}`, "may not be specified when `type` is 'Pod'")];
    return given.flatMap((name) => {
      const at = `${field}.${bound}[${name}]`;
      names.add(name);
      return [
        ...nameCauses(at, name),
        ...(type === 'Pod' || type === 'Container'
          ? standardCauses(at, name, OF_CONTAINERS, 'resource for containers')
          : FINE),
      ];
    });
  });
  if (type === 'PersistentVolumeClaim' && !limit.min?.storage && !limit.max?.storage)
    causes.push(
      required(
        `${field}.limits`,
        'either minimum or maximum storage value is required, but neither was provided',
      ),
    );
  const counted = type === 'Pod' ? { ...limit, default: {}, defaultRequest: {} } : limit;
  return [...causes, ...[...names].flatMap((name) => orderCauses(counted, name, field))];
}

/** The lower and the higher bound with their words, the field that is blamed, and the value that is shown. */
const ORDER = [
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

function orderCauses(limit: Limit, name: string, field: string): Causes {
  type Bound = (typeof BOUNDS)[number];
  const at = (bound: Bound) => limit[bound]?.[name];
  const wrong = (blamed: Bound, why: string, shown = blamed) =>
    invalidValue(`${field}.${blamed}[${name}]`, at(shown), why);
  const causes = ORDER.flatMap(([low, lowWords, high, highWords, blamed, shown]) => {
    const [a, b] = [at(low), at(high)];
    return a && b && compareQuantities(a, b) > 0
      ? [wrong(blamed, `${lowWords} value ${a} is greater than ${highWords} value ${b}`, shown)]
      : [];
  });
  const [max, min, usual, request, ratio] = BOUNDS.map(at);
  if (ratio && milliValueOf(ratio) < 1000)
    causes.push(wrong('maxLimitRequestRatio', `ratio ${ratio} is less than 1`));
  const widest = milliValueOf(max) / milliValueOf(min);
  if (ratio && min && max && milliValueOf(ratio) / 1000 > widest)
    causes.push(
      wrong(
        'maxLimitRequestRatio',
        `ratio ${ratio} is greater than max/min = ${widest.toFixed(6)}`,
      ),
    );
  const isExact = isExtended(name) || name.startsWith('hugepages-');
  if (isExact && usual && request && compareQuantities(usual, request) !== 0)
    causes.push(
      wrong(
        'defaultRequest',
        `default value ${usual} must equal to defaultRequest value ${request} in ${name}`,
      ),
    );
  return causes;
}

export const resourceQuotaKind = kind({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  resource: 'resourcequotas',
  isNamespaced: true,
  shortNames: ['quota'],
  returnsDeleted: true,
  defaulted: (object) => filled(object, { spec: {} }),
  created: withEmptyStatus,
  refused: (object, before) => {
    const { spec } = object as ResourceQuota;
    const scopesOf = (one: KubeObject) =>
      [...new Set((one as ResourceQuota).spec.scopes)].sort().join();
    return [
      ...Object.entries(spec.hard ?? {}).flatMap(([name, amount]) => hardCauses(name, amount)),
      ...scopeCauses(spec),
      ...(before === null || scopesOf(before) === scopesOf(object)
        ? FINE
        : [invalidValue('spec.scopes', spec.scopes, 'field is immutable')]),
    ];
  },
  columns: [
    NAME,
    column<ResourceQuota>('Request', (quota) => shares(quota, false)),
    column<ResourceQuota>('Limit', (quota) => shares(quota, true)),
    AGE,
  ],
});

function shares(
  { status: { hard = {}, used = {} } = {} }: ResourceQuota,
  ofLimits: boolean,
): string {
  return Object.keys(hard)
    .filter((name) => name.startsWith('limits.') === ofLimits)
    .sort()
    .map((name) => `${name}: ${used[name] ?? 0}/${hard[name]}`)
    .join(', ');
}

function hardCauses(name: string, amount: string): Causes {
  const field = `spec.hard[${name}]`;
  const isBroken = (COUNTS.test(name) || isExtended(name)) && milliValueOf(amount) % 1000 !== 0;
  return [
    ...nameCauses(field, name),
    ...standardCauses(field, name, OF_QUOTAS, 'resource for quota'),
    ...(compareQuantities(amount, '0') < 0
      ? [invalidValue(field, amount, 'must be greater than or equal to 0')]
      : FINE),
    ...(isBroken ? [invalidValue(field, amount, 'must be an integer')] : FINE),
  ];
}

const COMPUTE = /^pods$|^(requests\.|limits\.)?(cpu|memory)$/;
/** Which of the standard names each scope can limit. */
const SCOPES = new Map([
  ['Terminating', COMPUTE],
  ['NotTerminating', COMPUTE],
  ['BestEffort', /^pods$/],
  ['NotBestEffort', COMPUTE],
  ['PriorityClass', COMPUTE],
  ['CrossNamespacePodAffinity', COMPUTE],
  ['VolumeAttributesClass', /^(persistentvolumeclaims|requests\.storage)$/],
]);

function scopeCauses({ hard = {}, scopes, scopeSelector }: ResourceQuota['spec']): Causes {
  const terms = scopeSelector?.matchExpressions ?? [];
  const field = 'spec.scopeSelector.matchExpressions';
  const unfit = (scope: string, at: string, shown: unknown) =>
    Object.keys(hard)
      .filter((name) => OF_QUOTAS.test(name) && SCOPES.get(scope)?.test(name) === false)
      .map(() => invalidValue(at, shown, 'unsupported scope applied to resource'));
  const opposed = (all: readonly string[], at: string) =>
    ['BestEffort', 'Terminating']
      .filter((one) => all.includes(one) && all.includes(`Not${one}`))
      .map(() => invalidValue(at, scopes, 'conflicting scopes'));
  // The server shows its own struct.
  const shown = {
    MatchExpressions: terms.map((one) => ({
      ScopeName: one.scopeName,
      Operator: one.operator,
      Values: one.values ?? null,
    })),
  };
  return [
    ...(scopes ?? []).flatMap((scope) =>
      SCOPES.has(scope)
        ? unfit(scope, 'spec.scopes', scopes)
        : [invalidValue('spec.scopes', scopes, 'unsupported scope')],
    ),
    ...opposed(scopes ?? [], 'spec.scopes'),
    ...terms.flatMap(({ scopeName, operator, values }) => [
      ...(SCOPES.has(scopeName)
        ? unfit(scopeName, field, shown)
        : [invalidValue(`${field}.scopeName`, scopeName, 'unsupported scope')]),
      ...(SCOPES.has(scopeName) && !scopeName.endsWith('Class') && operator !== 'Exists'
        ? [invalidValue(`${field}.operator`, operator, ONLY_EXISTS)]
        : FINE),
      ...operandCauses(field, operator, values),
    ]),
    ...opposed(
      terms.map(({ scopeName }) => scopeName),
      field,
    ),
  ];
}

const ONLY_EXISTS =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

function operandCauses(field: string, operator: string, values: readonly string[] = []): Causes {
  if (operator === 'In' || operator === 'NotIn')
    return values.length > 0
      ? FINE
      : [
          required(
            `${field}.values`,
            "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
          ),
        ];
  if (operator !== 'Exists' && operator !== 'DoesNotExist')
    return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
  return values.length === 0
    ? FINE
    : [
        invalidValue(
          `${field}.values`,
          values,
          "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
        ),
      ];
}
