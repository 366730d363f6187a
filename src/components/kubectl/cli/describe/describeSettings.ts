import { sumOf, unitsOf } from '../../../../kube/quantity';
import type { ResourceQuota } from '../../../../kube/quotas';
import type { PolicyRule, Role, RoleBinding } from '../../../../kube/rbac';
import type { ConfigMap, KubeObject, Namespace, PriorityClass } from '../../../../kube/types';
import { labelsText } from '../../../apiserver/kinds/columns';
import type { LimitRange } from '../../../apiserver/kinds/quotaKinds';
import type { Program } from '../program';
import {
  bracketed,
  core,
  type Describer,
  dated,
  entriesOf,
  field,
  ifSet,
  indented,
  itemsIn,
  type Lines,
  labelled,
  lookUpAll,
  named,
  needed,
  section,
  sortedBy,
  stacked,
  table,
} from './describeLayout';

/** Configuration, accounts and their rights, namespaces and their bounds. */

type Secret = Pick<ConfigMap, 'apiVersion' | 'metadata' | 'data'> & {
  readonly kind: 'Secret';
  readonly type?: string;
};
type Account = KubeObject &
  Partial<Record<'secrets' | 'imagePullSecrets', readonly { readonly name?: string }[]>>;

const TOKEN = 'kubernetes.io/service-account-token';

function sizeText(base64: string | null): string {
  return `${Math.floor(((base64 ?? '').replace(/[=\s]/g, '').length * 3) / 4)} bytes`;
}

function configLines({ metadata, data, binaryData }: ConfigMap): Lines[] {
  return [
    named(metadata),
    labelled(metadata),
    '\nData\n====',
    entriesOf(data).map(([key, value]) => `${key}:\n----\n${value}\n`),
    '\nBinaryData\n====',
    entriesOf(binaryData).map(([key, value]) => `${key}: ${sizeText(value)}`),
    '',
  ];
}

function secretLines({ metadata, type, data }: Secret): Lines[] {
  return [
    named(metadata),
    labelled(metadata),
    '',
    field('Type', type),
    '\nData\n====',
    // The token of an account is the one secret that kubectl shows.
    entriesOf(data).map(([key, value]) =>
      field(key, key === 'token' && type === TOKEN ? atob(value ?? '') : sizeText(value)),
    ),
  ];
}

function* accountLines({ metadata, secrets, imagePullSecrets }: Account): Program<Lines> {
  const heard = yield* lookUpAll(core('secrets'), metadata.namespace);
  const all = itemsIn<Secret>(heard);
  const isMissing = (name: string) =>
    heard.error === '' && !all.some((one) => one.metadata.name === name);
  const listed = (some: Account['secrets'] = []) =>
    some.map(({ name = '' }) => (isMissing(name) ? `${name} (not found)` : name));
  const tokens = all.filter(
    ({ type, metadata: { annotations } }) =>
      type === TOKEN &&
      annotations?.['kubernetes.io/service-account.name'] === metadata.name &&
      annotations['kubernetes.io/service-account.uid'] === metadata.uid,
  );
  return [
    named(metadata),
    labelled(metadata),
    stacked('Image pull secrets', listed(imagePullSecrets)),
    stacked('Mountable secrets', listed(secrets)),
    stacked('Tokens', listed(tokens.map((one) => one.metadata))),
  ];
}

/** One for each resource and name, with all its verbs, and one for each URL and verb; ordered by their verbs first. */
function ruleRows(rules: readonly PolicyRule[]): string[][] {
  const verbsOf = new Map<string, Set<string>>();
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
          verbsOf.set(key, new Set([...(verbsOf.get(key) ?? []), ...verbs]));
        }
  }
  for (const [key, verbs] of verbsOf) {
    const [group, resource, name] = JSON.parse(key) as [string, string, string];
    rows.push({ verbs: [...verbs], group, resource, name, url: '' });
  }
  return sortedBy(rows, (one) =>
    [one.verbs.join(' '), one.group, one.resource, one.name, one.url, ''].join(']'),
  ).map(({ verbs, group, resource, name, url }) => [
    resource.replace(/^[^/]*/, (whole) => (group === '' ? whole : `${whole}.${group}`)),
    `[${url}]`,
    `[${name}]`,
    bracketed(verbs),
  ]);
}

function roleLines({ metadata, rules }: Role): Lines[] {
  const heads = 'Resources\tNon-Resource URLs\tResource Names\tVerbs';
  return [
    field('Name', metadata.name),
    labelled(metadata),
    section('PolicyRule', table(heads, ruleRows(rules ?? []))),
  ];
}

function bindingLines({ metadata, roleRef, subjects }: RoleBinding): Lines[] {
  const rows = (subjects ?? []).map(({ kind, name, namespace }) => [kind, name, namespace]);
  return [
    field('Name', metadata.name),
    labelled(metadata),
    section('Role', field('Kind', roleRef.kind), field('Name', roleRef.name)),
    section('Subjects', table('Kind\tName\tNamespace', rows)),
  ];
}

const SCOPES: Readonly<Record<string, string>> = {
  Terminating:
    'have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

function scopeLines({ spec }: ResourceQuota, bullet: string): Lines {
  const scopes = spec?.scopes?.toSorted() ?? [];
  return [
    ifSet('Scopes', scopes.join(', ')),
    scopes.map((one) => one in SCOPES && `${bullet} Matches all pods that ${SCOPES[one]}`),
  ];
}

function usageRows({ status }: ResourceQuota): [name: string, used: string, hard: string][] {
  return entriesOf(status?.hard).map(([name, hard]) => [name, status?.used?.[name] ?? '0', hard]);
}

function quotaLines(quota: ResourceQuota): Lines[] {
  // What is used is written as its bound is: in powers of two, or of ten.
  const rows = usageRows(quota).map(([name, used, hard]) => {
    if (used.endsWith('i') === hard.endsWith('i')) return [name, used, hard];
    return [name, sumOf(sumOf(hard, String(unitsOf(used))), `-${hard}`), hard];
  });
  return [named(quota.metadata), scopeLines(quota, ' *'), table('Resource\tUsed\tHard', rows)];
}

function limitTable(ranges: readonly LimitRange[]): Lines {
  const rows = ranges
    .flatMap(({ spec }) => spec?.limits ?? [])
    .flatMap((one) => {
      const bounds = [one.min, one.max, one.defaultRequest, one.default, one.maxLimitRequestRatio];
      const names = [...new Set(bounds.flatMap((list) => Object.keys(list ?? {})))].sort();
      return names.map((name) => [one.type, name, ...bounds.map((list) => list?.[name] ?? '-')]);
    });
  return table(
    'Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio',
    rows,
  );
}

function* namespaceLines({ metadata, status }: Namespace): Program<Lines> {
  const quotas = itemsIn<ResourceQuota>(
    needed(yield* lookUpAll(core('resourcequotas'), metadata.name)),
  ).map((quota) => [
    field('Name', quota.metadata.name),
    scopeLines(quota, '*'),
    'Resource\tUsed\tHard',
    '--------\t---\t---',
    usageRows(quota).map((row) => row.join('\t')),
  ]);
  const ranges = itemsIn<LimitRange>(needed(yield* lookUpAll(core('limitranges'), metadata.name)));
  const rows = (status?.conditions ?? []).map((one) => [
    ...[one.type, one.status, dated(one.lastTransitionTime)],
    ...[one.reason, one.message],
  ]);
  return [
    named(metadata),
    labelled(metadata),
    field('Status', status?.phase),
    rows.length > 0 &&
      section('Conditions', table('Type\tStatus\tLastTransitionTime\tReason\tMessage', rows)),
    '',
    quotas.length > 0 ? ['Resource Quotas', indented(quotas)] : 'No resource quota.',
    '',
    ranges.length > 0
      ? ['Resource Limits', indented(limitTable(ranges), ' ')]
      : 'No LimitRange resource.',
  ];
}

function priorityLines(one: PriorityClass & { readonly description?: string }): Lines[] {
  return [
    named(one.metadata),
    field('Value', one.value ?? 0),
    field('GlobalDefault', one.globalDefault ?? false),
    field('PreemptionPolicy', one.preemptionPolicy),
    field('Description', one.description),
    field('Annotations', labelsText(one.metadata.annotations)),
  ];
}

export const SETTING_DESCRIBERS: Readonly<Record<string, Describer>> = {
  ConfigMap: configLines,
  Secret: secretLines,
  ServiceAccount: accountLines,
  Role: roleLines,
  ClusterRole: roleLines,
  RoleBinding: bindingLines,
  ClusterRoleBinding: bindingLines,
  ResourceQuota: quotaLines,
  LimitRange: (range: LimitRange) => [named(range.metadata), limitTable([range])],
  Namespace: namespaceLines,
  PriorityClass: priorityLines,
};
