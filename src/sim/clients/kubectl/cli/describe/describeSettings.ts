/**
 * Describers for ConfigMaps, Secrets, service accounts, RBAC, namespaces, quotas, limit ranges and
 * priority classes.
 */

import { formatLabels } from '../../../../control-plane/apiserver/kinds/columns';
import type { LimitRange } from '../../../../control-plane/apiserver/kinds/quotaKinds';
import { addQuantities, toWholeUnits } from '../../../../kube/api/quantity';
import type { ResourceQuota } from '../../../../kube/api/quotas';
import type { PolicyRule, Role, RoleBinding } from '../../../../kube/api/rbac';
import type { ConfigMap, KubeObject, Namespace, PriorityClass } from '../../../../kube/api/types';
import type { Program, Shell } from '../program';
import {
  coreResource,
  type Describer,
  describeLabelsAndAnnotations,
  describeName,
  field,
  formatGoList,
  formatTimestamp,
  getListItems,
  getSortedMapEntries,
  indentLines,
  type Lines,
  listRelated,
  multilineField,
  optionalField,
  requireSuccess,
  section,
  sortByKey,
  table,
} from './describeLayout';

type Secret = Pick<ConfigMap, 'apiVersion' | 'metadata' | 'data'> & {
  readonly kind: 'Secret';
  readonly type?: string;
};
type ServiceAccount = KubeObject &
  Partial<Record<'secrets' | 'imagePullSecrets', readonly { readonly name?: string }[]>>;

const SERVICE_ACCOUNT_TOKEN_TYPE = 'kubernetes.io/service-account-token';

function formatByteSize(base64: string | null): string {
  return `${Math.floor(((base64 ?? '').replace(/[=\s]/g, '').length * 3) / 4)} bytes`;
}

function describeConfigMap({ metadata, data, binaryData }: ConfigMap): Lines[] {
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    '\nData\n====',
    getSortedMapEntries(data).map(([key, value]) => `${key}:\n----\n${value}\n`),
    '\nBinaryData\n====',
    getSortedMapEntries(binaryData).map(([key, value]) => `${key}: ${formatByteSize(value)}`),
    '',
  ];
}

function describeSecret({ metadata, type, data }: Secret): Lines[] {
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    '',
    field('Type', type),
    '\nData\n====',
    // A service account token is the only secret value that kubectl prints.
    getSortedMapEntries(data).map(([key, value]) =>
      field(
        key,
        key === 'token' && type === SERVICE_ACCOUNT_TOKEN_TYPE
          ? atob(value ?? '')
          : formatByteSize(value),
      ),
    ),
  ];
}

function* describeServiceAccount(
  { metadata, secrets, imagePullSecrets }: ServiceAccount,
  shell: Shell,
): Program<Lines> {
  if (shell.hasChange('kubectlShortServiceAccount'))
    return [
      describeName(metadata),
      describeLabelsAndAnnotations(metadata),
      multilineField('Image pull secrets', imagePullSecrets?.map(({ name = '' }) => name) ?? []),
    ];
  const response = yield* listRelated(coreResource('secrets'), metadata.namespace);
  const namespaceSecrets = getListItems<Secret>(response);
  const isMissing = (name: string) =>
    response.error === '' && !namespaceSecrets.some((secret) => secret.metadata.name === name);
  const formatSecretNames = (refs: ServiceAccount['secrets'] = []) =>
    refs.map(({ name = '' }) => (isMissing(name) ? `${name} (not found)` : name));
  const tokens = namespaceSecrets.filter(
    ({ type, metadata: { annotations } }) =>
      type === SERVICE_ACCOUNT_TOKEN_TYPE &&
      annotations?.['kubernetes.io/service-account.name'] === metadata.name &&
      annotations['kubernetes.io/service-account.uid'] === metadata.uid,
  );
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    multilineField('Image pull secrets', formatSecretNames(imagePullSecrets)),
    multilineField('Mountable secrets', formatSecretNames(secrets)),
    multilineField('Tokens', formatSecretNames(tokens.map((secret) => secret.metadata))),
  ];
}

/**
 * Builds one row per resource and name (with all its verbs) and one per URL and verb, sorted by
 * verbs first.
 */
export function buildRuleRows(rules: readonly PolicyRule[]): string[][] {
  const verbsByResource = new Map<string, Set<string>>();
  const rows: { verbs: string[]; group: string; resource: string; name: string; url: string }[] =
    [];
  for (const { verbs = [], apiGroups = [], resources = [], ...rule } of rules) {
    for (const url of rule.nonResourceURLs ?? [])
      rows.push(
        ...verbs.map((verb) => ({ verbs: [verb], group: '', resource: '', name: '', url })),
      );
    for (const group of apiGroups)
      for (const resource of resources)
        for (const name of rule.resourceNames?.length ? rule.resourceNames : ['']) {
          const key = JSON.stringify([group, resource, name]);
          verbsByResource.set(key, new Set([...(verbsByResource.get(key) ?? []), ...verbs]));
        }
  }
  for (const [key, verbs] of verbsByResource) {
    const [group, resource, name] = JSON.parse(key) as [string, string, string];
    rows.push({ verbs: [...verbs], group, resource, name, url: '' });
  }
  return sortByKey(rows, (row) =>
    [row.verbs.join(' '), row.group, row.resource, row.name, row.url, ''].join(']'),
  ).map(({ verbs, group, resource, name, url }) => [
    resource.replace(/^[^/]*/, (baseName) => (group === '' ? baseName : `${baseName}.${group}`)),
    `[${url}]`,
    `[${name}]`,
    formatGoList(verbs),
  ]);
}

function describeRole({ metadata, rules }: Role): Lines[] {
  const header = 'Resources\tNon-Resource URLs\tResource Names\tVerbs';
  return [
    field('Name', metadata.name),
    describeLabelsAndAnnotations(metadata),
    section('PolicyRule', table(header, buildRuleRows(rules ?? []))),
  ];
}

function describeRoleBinding({ metadata, roleRef, subjects }: RoleBinding): Lines[] {
  const rows = (subjects ?? []).map(({ kind, name, namespace }) => [kind, name, namespace]);
  return [
    field('Name', metadata.name),
    describeLabelsAndAnnotations(metadata),
    section('Role', field('Kind', roleRef.kind), field('Name', roleRef.name)),
    section('Subjects', table('Kind\tName\tNamespace', rows)),
  ];
}

const SCOPE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  Terminating:
    'have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

function describeQuotaScopes({ spec }: ResourceQuota, bullet: string): Lines {
  const scopes = spec?.scopes?.toSorted() ?? [];
  return [
    optionalField('Scopes', scopes.join(', ')),
    scopes.map(
      (scope) =>
        scope in SCOPE_DESCRIPTIONS &&
        `${bullet} Matches all pods that ${SCOPE_DESCRIPTIONS[scope]}`,
    ),
  ];
}

function getQuotaUsageRows({
  status,
}: ResourceQuota): [name: string, used: string, hard: string][] {
  return getSortedMapEntries(status?.hard).map(([name, hard]) => [
    name,
    status?.used?.[name] ?? '0',
    hard,
  ]);
}

function describeResourceQuota(quota: ResourceQuota): Lines[] {
  // Usage is printed in the same unit system as its limit: binary or decimal.
  const rows = getQuotaUsageRows(quota).map(([name, used, hard]) => {
    if (used.endsWith('i') === hard.endsWith('i')) return [name, used, hard];
    return [name, addQuantities(addQuantities(hard, String(toWholeUnits(used))), `-${hard}`), hard];
  });
  return [
    describeName(quota.metadata),
    describeQuotaScopes(quota, ' *'),
    table('Resource\tUsed\tHard', rows),
  ];
}

function describeLimits(ranges: readonly LimitRange[]): Lines {
  const rows = ranges
    .flatMap(({ spec }) => spec?.limits ?? [])
    .flatMap((limit) => {
      const bounds = [
        limit.min,
        limit.max,
        limit.defaultRequest,
        limit.default,
        limit.maxLimitRequestRatio,
      ];
      const names = [...new Set(bounds.flatMap((list) => Object.keys(list ?? {})))].sort();
      return names.map((name) => [limit.type, name, ...bounds.map((list) => list?.[name] ?? '-')]);
    });
  return table(
    'Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio',
    rows,
  );
}

function* describeNamespace({ metadata, status }: Namespace): Program<Lines> {
  const quotas = getListItems<ResourceQuota>(
    requireSuccess(yield* listRelated(coreResource('resourcequotas'), metadata.name)),
  ).map((quota) => [
    field('Name', quota.metadata.name),
    describeQuotaScopes(quota, '*'),
    'Resource\tUsed\tHard',
    '--------\t---\t---',
    getQuotaUsageRows(quota).map((row) => row.join('\t')),
  ]);
  const ranges = getListItems<LimitRange>(
    requireSuccess(yield* listRelated(coreResource('limitranges'), metadata.name)),
  );
  const rows = (status?.conditions ?? []).map((condition) => [
    ...[condition.type, condition.status, formatTimestamp(condition.lastTransitionTime)],
    ...[condition.reason, condition.message],
  ]);
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Status', status?.phase),
    rows.length > 0 &&
      section('Conditions', table('Type\tStatus\tLastTransitionTime\tReason\tMessage', rows)),
    '',
    quotas.length > 0 ? ['Resource Quotas', indentLines(quotas)] : 'No resource quota.',
    '',
    ranges.length > 0
      ? ['Resource Limits', indentLines(describeLimits(ranges), ' ')]
      : 'No LimitRange resource.',
  ];
}

function describePriorityClass(
  priorityClass: PriorityClass & { readonly description?: string },
): Lines[] {
  return [
    describeName(priorityClass.metadata),
    field('Value', priorityClass.value ?? 0),
    field('GlobalDefault', priorityClass.globalDefault ?? false),
    field('PreemptionPolicy', priorityClass.preemptionPolicy),
    field('Description', priorityClass.description),
    field('Annotations', formatLabels(priorityClass.metadata.annotations)),
  ];
}

export const SETTING_DESCRIBERS: Readonly<Record<string, Describer>> = {
  ConfigMap: describeConfigMap,
  Secret: describeSecret,
  ServiceAccount: describeServiceAccount,
  Role: describeRole,
  ClusterRole: describeRole,
  RoleBinding: describeRoleBinding,
  ClusterRoleBinding: describeRoleBinding,
  ResourceQuota: describeResourceQuota,
  LimitRange: (range: LimitRange) => [describeName(range.metadata), describeLimits([range])],
  Namespace: describeNamespace,
  PriorityClass: describePriorityClass,
};
