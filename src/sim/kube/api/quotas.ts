/**
 * The quota usage of objects, which admission charges and the controller counts
 * (pkg/quota/v1/evaluator/core).
 */

import { isRequirementMet } from './labelSelectors';
import { addQuantities, compareQuantities } from './quantity';
import { getStorageClassName, type PersistentVolumeClaim } from './storage';
import { toRunMicros } from './time';
import type {
  KubeObject,
  Pod,
  PodSpec,
  Requirement,
  ResourceList,
  Resources,
  Service,
} from './types';

export interface ResourceQuota extends KubeObject {
  readonly spec: {
    readonly hard?: ResourceList;
    readonly scopes?: readonly string[];
    readonly scopeSelector?: { readonly matchExpressions?: readonly ScopeRequirement[] };
  };
  readonly status?: { readonly hard?: ResourceList; readonly used?: ResourceList };
}
interface ScopeRequirement extends Omit<Requirement, 'key'> {
  readonly scopeName: string;
}

const STORAGE_CLASS_INFIX = '.storageclass.storage.k8s.io/';

/**
 * Returns the resource that a quota name applies to: `requests.cpu` → `pods`, `count/jobs.batch` →
 * `jobs.batch`; '' = none.
 */
export function getQuotaResource(name: string): string {
  if (name.startsWith('count/'))
    return /^count\/events(\.events\.k8s\.io)?$/.test(name) ? '' : name.slice(6);
  if (/^(pods|configmaps|secrets|replicationcontrollers|resourcequotas)$/.test(name)) return name;
  if (/^services(\.nodeports|\.loadbalancers)?$/.test(name)) return 'services';
  if (
    /^(persistentvolumeclaims|requests\.storage)$/.test(
      name.split(STORAGE_CLASS_INFIX).at(-1) ?? '',
    )
  )
    return 'persistentvolumeclaims';
  if (/^(requests\.|limits\.)?(cpu|memory|ephemeral-storage)$|^(requests\.)?hugepages-/.test(name))
    return 'pods';
  return name.startsWith('requests.') && isExtendedResource(name.slice(9)) ? 'pods' : '';
}

/** For example `nvidia.com/gpu` (IsExtendedResourceName). */
export function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.');
}

/** Returns the sorted names in `hard` that apply to a resource. */
export function getQuotaNamesForResource(resource: string, hard: ResourceList = {}): string[] {
  return Object.keys(hard)
    .filter((name) => getQuotaResource(name) === resource)
    .sort();
}

/**
 * Returns an object's usage under every name that a quota could use. `time` is the current
 * timestamp.
 */
export function getQuotaUsage(resource: string, object: KubeObject, time: string): ResourceList {
  const objectCount = { [`count/${resource}`]: '1' };
  if (resource === 'pods' && !isPodChargedToQuota(object as Pod, time)) return objectCount;
  const counts = { ...objectCount, [resource]: '1' };
  if (resource === 'pods') return { ...counts, ...getPodUsage((object as Pod).spec) };
  if (resource === 'services') return { ...counts, ...getServiceUsage(object as Service) };
  if (resource !== 'persistentvolumeclaims') return counts;
  const claim = object as PersistentVolumeClaim;
  const size = claim.spec.resources?.requests?.storage ?? '0';
  const classPrefix = getStorageClassName(claim) + STORAGE_CLASS_INFIX;
  return {
    ...counts,
    'requests.storage': size,
    [classPrefix + resource]: '1',
    [`${classPrefix}requests.storage`]: size,
  };
}

/**
 * Finished pods are not charged, nor are deleted pods that are stuck on a lost node (QuotaV1Pod).
 */
export function isPodChargedToQuota({ metadata, status }: Pod, time: string): boolean {
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return false;
  const { deletionTimestamp: due, deletionGracePeriodSeconds: grace = 0 } = metadata;
  return due === undefined || toRunMicros(0, time) < toRunMicros(0, due) + grace * 1_000_000;
}

function getPodUsage(spec: PodSpec): ResourceList {
  const usage: Record<string, string> = {};
  const { overhead = {} } = spec;
  for (const [name, amount] of Object.entries(
    addResources(getPodResourceTotal(spec, 'requests'), overhead),
  )) {
    usage[name] = amount;
    usage[`requests.${name}`] = amount;
  }
  for (const [name, amount] of Object.entries(getPodResourceTotal(spec, 'limits')))
    usage[`limits.${name}`] =
      amount === '0' ? amount : addQuantities(amount, overhead[name] ?? '0');
  return usage;
}

/**
 * Returns the peak total of a pod's containers. Sidecars keep running, while other init containers
 * run one at a time.
 */
export function getPodResourceTotal(spec: PodSpec, amountType: keyof Resources): ResourceList {
  let sidecars: ResourceList = {};
  let initPeak: ResourceList = {};
  for (const { resources, restartPolicy } of spec.initContainers ?? []) {
    const current = addResources(resources?.[amountType] ?? {}, sidecars);
    if (restartPolicy === 'Always') sidecars = current;
    initPeak = combineResources(initPeak, current, maxQuantity);
  }
  const running = spec.containers.reduce(
    (sum, container) => addResources(sum, container.resources?.[amountType] ?? {}),
    {},
  );
  return {
    ...combineResources(addResources(running, sidecars), initPeak, maxQuantity),
    ...spec.resources?.[amountType],
  };
}

const maxQuantity = (a: string, b: string) => (compareQuantities(b, a) > 0 ? b : a);
const addResources = (a: ResourceList, b: ResourceList) => combineResources(a, b, addQuantities);

function combineResources(
  a: ResourceList,
  b: ResourceList,
  join: typeof maxQuantity,
): ResourceList {
  const combined = new Map(Object.entries(a));
  for (const [name, amount] of Object.entries(b))
    combined.set(name, join(combined.get(name) ?? '0', amount));
  return Object.fromEntries(combined);
}

function getServiceUsage({ spec }: Service): ResourceList {
  const { type, ports = [] } = spec;
  if (type !== 'NodePort' && type !== 'LoadBalancer') return {};
  const { allocateLoadBalancerNodePorts: allocatesNodePorts = true } = spec as {
    readonly allocateLoadBalancerNodePorts?: boolean;
  };
  return {
    'services.nodeports': String(
      ports.filter(({ nodePort }) => allocatesNodePorts || nodePort).length,
    ),
    'services.loadbalancers': type === 'LoadBalancer' ? '1' : '0',
  };
}

/** A quota with scopes counts only the objects that match all of them. */
export function isInScope({ spec }: ResourceQuota, object: KubeObject): boolean {
  const { scopes = [], scopeSelector } = spec;
  return (
    scopes.every((scopeName) => matchesScope({ scopeName, operator: 'Exists' }, object)) &&
    (scopeSelector?.matchExpressions ?? []).every((scope) => matchesScope(scope, object))
  );
}

function matchesScope(
  { scopeName: key, ...requirement }: ScopeRequirement,
  object: KubeObject,
): boolean {
  const matchesName = (name: string | undefined) =>
    isRequirementMet({ key, ...requirement }, name || undefined);
  if (object.kind === 'PersistentVolumeClaim')
    return (
      key === 'VolumeAttributesClass' &&
      matchesName((object as PersistentVolumeClaim).spec.volumeAttributesClassName)
    );
  if (object.kind !== 'Pod') return false;
  const { spec, status } = object as Pod;
  const expected = !key.startsWith('Not');
  if (key.endsWith('Terminating')) return (spec.activeDeadlineSeconds !== undefined) === expected;
  if (key.endsWith('BestEffort')) return (status.qosClass === 'BestEffort') === expected;
  if (key === 'PriorityClass') return matchesName(spec.priorityClassName);
  const terms = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].flatMap(
    (affinity = {}) => [
      ...(affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        (term) => term.podAffinityTerm,
      ),
    ],
  );
  return (
    key === 'CrossNamespacePodAffinity' &&
    terms.some((term) => term.namespaces?.length || term.namespaceSelector)
  );
}
