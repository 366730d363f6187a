import { isMet } from './labelSelectors';
import { compareQuantities, sumOf } from './quantity';
import { classOf, type PersistentVolumeClaim } from './storage';
import { sinceStart } from './time';
import type {
  KubeObject,
  Pod,
  PodSpec,
  Requirement,
  ResourceList,
  Resources,
  Service,
} from './types';

/** What objects use of a quota: admission charges it, the controller counts it (pkg/quota/v1/evaluator/core). */

export interface ResourceQuota extends KubeObject {
  readonly spec: {
    readonly hard?: ResourceList;
    readonly scopes?: readonly string[];
    readonly scopeSelector?: { readonly matchExpressions?: readonly Scope[] };
  };
  readonly status?: { readonly hard?: ResourceList; readonly used?: ResourceList };
}
interface Scope extends Omit<Requirement, 'key'> {
  readonly scopeName: string;
}

const OF_CLASS = '.storageclass.storage.k8s.io/';

/** Whose objects a name in a quota is about: `requests.cpu` → `pods`, `count/jobs.batch` → `jobs.batch`; '' = nobody's. */
export function resourceBehind(name: string): string {
  if (name.startsWith('count/'))
    return /^count\/events(\.events\.k8s\.io)?$/.test(name) ? '' : name.slice(6);
  if (/^(pods|configmaps|secrets|replicationcontrollers|resourcequotas)$/.test(name)) return name;
  if (/^services(\.nodeports|\.loadbalancers)?$/.test(name)) return 'services';
  if (/^(persistentvolumeclaims|requests\.storage)$/.test(name.split(OF_CLASS).at(-1) ?? ''))
    return 'persistentvolumeclaims';
  if (/^(requests\.|limits\.)?(cpu|memory|ephemeral-storage)$|^(requests\.)?hugepages-/.test(name))
    return 'pods';
  return name.startsWith('requests.') && isExtended(name.slice(9)) ? 'pods' : '';
}

/** Such as `nvidia.com/gpu` (IsExtendedResourceName). */
export function isExtended(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.');
}

/** The names among `hard` that are about a resource, sorted. */
export function namesAbout(resource: string, hard: ResourceList = {}): string[] {
  return Object.keys(hard)
    .filter((name) => resourceBehind(name) === resource)
    .sort();
}

/** Under every name that a quota could have for it. `time` = now, as a timestamp. */
export function usageOf(resource: string, object: KubeObject, time: string): ResourceList {
  const stored = { [`count/${resource}`]: '1' };
  if (resource === 'pods' && !isCharged(object as Pod, time)) return stored;
  const one = { ...stored, [resource]: '1' };
  if (resource === 'pods') return { ...one, ...podUsage((object as Pod).spec) };
  if (resource === 'services') return { ...one, ...serviceUsage(object as Service) };
  if (resource !== 'persistentvolumeclaims') return one;
  const claim = object as PersistentVolumeClaim;
  const size = claim.spec.resources?.requests?.storage ?? '0';
  const own = classOf(claim) + OF_CLASS;
  return {
    ...one,
    'requests.storage': size,
    [own + resource]: '1',
    [`${own}requests.storage`]: size,
  };
}

/** Not one that has ended, nor one that a lost node keeps from going (QuotaV1Pod). */
export function isCharged({ metadata, status }: Pod, time: string): boolean {
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return false;
  const { deletionTimestamp: due, deletionGracePeriodSeconds: grace = 0 } = metadata;
  return due === undefined || sinceStart(0, time) < sinceStart(0, due) + grace * 1_000_000;
}

function podUsage(spec: PodSpec): ResourceList {
  const usage: Record<string, string> = {};
  const { overhead = {} } = spec;
  for (const [name, amount] of Object.entries(added(totalOf(spec, 'requests'), overhead))) {
    usage[name] = amount;
    usage[`requests.${name}`] = amount;
  }
  for (const [name, amount] of Object.entries(totalOf(spec, 'limits')))
    usage[`limits.${name}`] = amount === '0' ? amount : sumOf(amount, overhead[name] ?? '0');
  return usage;
}

/** The most that a pod's containers have at one time: sidecars stay, other init containers run alone. */
export function totalOf(spec: PodSpec, what: keyof Resources): ResourceList {
  let sidecars: ResourceList = {};
  let starting: ResourceList = {};
  for (const { resources, restartPolicy } of spec.initContainers ?? []) {
    const now = added(resources?.[what] ?? {}, sidecars);
    if (restartPolicy === 'Always') sidecars = now;
    starting = joined(starting, now, larger);
  }
  const running = spec.containers.reduce((sum, one) => added(sum, one.resources?.[what] ?? {}), {});
  return { ...joined(added(running, sidecars), starting, larger), ...spec.resources?.[what] };
}

const larger = (a: string, b: string) => (compareQuantities(b, a) > 0 ? b : a);
const added = (a: ResourceList, b: ResourceList) => joined(a, b, sumOf);

function joined(a: ResourceList, b: ResourceList, join: typeof larger): ResourceList {
  const all = new Map(Object.entries(a));
  for (const [name, amount] of Object.entries(b)) all.set(name, join(all.get(name) ?? '0', amount));
  return Object.fromEntries(all);
}

function serviceUsage({ spec }: Service): ResourceList {
  const { type, ports = [] } = spec;
  if (type !== 'NodePort' && type !== 'LoadBalancer') return {};
  const { allocateLoadBalancerNodePorts: gets = true } = spec as {
    readonly allocateLoadBalancerNodePorts?: boolean;
  };
  return {
    'services.nodeports': String(ports.filter(({ nodePort }) => gets || nodePort).length),
    'services.loadbalancers': type === 'LoadBalancer' ? '1' : '0',
  };
}

/** A quota with scopes counts only what lies in all of them. */
export function isInScope({ spec }: ResourceQuota, object: KubeObject): boolean {
  const { scopes = [], scopeSelector } = spec;
  return (
    scopes.every((scopeName) => liesIn({ scopeName, operator: 'Exists' }, object)) &&
    (scopeSelector?.matchExpressions ?? []).every((scope) => liesIn(scope, object))
  );
}

function liesIn({ scopeName: key, ...wanted }: Scope, object: KubeObject): boolean {
  const fits = (name: string | undefined) => isMet({ key, ...wanted }, name || undefined);
  if (object.kind === 'PersistentVolumeClaim')
    return (
      key === 'VolumeAttributesClass' &&
      fits((object as PersistentVolumeClaim).spec.volumeAttributesClassName)
    );
  if (object.kind !== 'Pod') return false;
  const { spec, status } = object as Pod;
  const isWanted = !key.startsWith('Not');
  if (key.endsWith('Terminating')) return (spec.activeDeadlineSeconds !== undefined) === isWanted;
  if (key.endsWith('BestEffort')) return (status.qosClass === 'BestEffort') === isWanted;
  if (key === 'PriorityClass') return fits(spec.priorityClassName);
  const terms = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].flatMap((one = {}) => [
    ...(one.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(one.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      (term) => term.podAffinityTerm,
    ),
  ]);
  return (
    key === 'CrossNamespacePodAffinity' &&
    terms.some((term) => term.namespaces?.length || term.namespaceSelector)
  );
}
