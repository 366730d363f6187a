/** Reads pods from manifests that the API server has not checked yet. */

import { asFields, type Fields } from '../../sim/base/kernel/json';
import { groupByKey } from '../../sim/base/kernel/lists';
import { isExtendedResource } from '../../sim/kube/api/helpers/podRequests';
import { checkQualifiedName } from '../../sim/kube/api/nameRules';
import { toMilliValue, toWholeUnits } from '../../sim/kube/api/quantity';
import type { Manifest } from '../../sim/kube/api/types';

export interface Resources {
  /** In thousandths of a CPU. */
  readonly cpu: number;
  /** In bytes. */
  readonly memory: number;
}

export interface Workload {
  readonly name: string;
  /** The labels of its pods, as written in the manifest. */
  readonly labels: Readonly<Record<string, unknown>>;
  readonly podSpec: Readonly<Record<string, unknown>>;
  readonly replicas: number;
  /** True for a DaemonSet, whose `replicas` is the number of pods on each node. */
  readonly isPerNode: boolean;
  /** Its pods are meant to become ready and stay so, unlike a Job's. */
  readonly staysReady: boolean;
  /** What one pod requests. */
  readonly requests: Resources;
  /** Its requests for GPUs, huge pages and the like, in whole units. */
  readonly extended: Readonly<Record<string, number>>;
  /** The node selector terms of each volume that its claims may get. */
  readonly volumeTerms: readonly (readonly unknown[])[];
}

export const REPLICATED_KINDS = [
  'Deployment',
  'StatefulSet',
  'ReplicaSet',
  'ReplicationController',
];
export const WORKLOAD_KINDS = [...REPLICATED_KINDS, 'DaemonSet', 'Job', 'CronJob', 'Pod'];
export const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];
const HUGE_PAGES = /^hugepages-\d+[KMG]i$/;
export const DNS_LABEL = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

export function getField(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent: unknown, key) => asFields(parent)[key], value);
}

export function getNamespace(manifest: Manifest): string {
  return String(getField(manifest, 'metadata', 'namespace') || 'default');
}

export function getName(object: unknown): string {
  return String(getField(object, 'metadata', 'name') ?? '');
}

/** Such as `Secret/default/login`. */
export function getObjectId(manifest: Manifest): string {
  return `${manifest.kind}/${getNamespace(manifest)}/${getName(manifest)}`;
}

/** Returns null for an object that makes no pods. */
export function getPodSpecPath({ kind }: Manifest): readonly string[] | null {
  if (!WORKLOAD_KINDS.includes(String(kind))) return null;
  if (kind === 'Pod') return ['spec'];
  return [...(kind === 'CronJob' ? ['spec', 'jobTemplate'] : []), 'spec', 'template', 'spec'];
}

export function listContainers({ containers, initContainers }: Workload['podSpec']): Fields[] {
  return [...toList(containers), ...toList(initContainers)].map(asFields);
}

/** The LimitRanges and PersistentVolumes among the manifests count too. */
export function listWorkloads(manifests: readonly Manifest[]): Workload[] {
  const limitRanges = groupByKey(
    manifests.filter(({ kind }) => kind === 'LimitRange'),
    getNamespace,
  );
  const listVolumeTerms = createVolumeLookup(manifests);
  return manifests.flatMap((manifest): Workload[] => {
    const kind = String(manifest.kind);
    const podPath = getPodSpecPath(manifest);
    if (podPath === null) return [];
    const spec = getField(manifest, 'spec', ...(kind === 'CronJob' ? ['jobTemplate', 'spec'] : []));
    const pod = asFields(getField(manifest, ...podPath));
    const ranges = limitRanges.get(getNamespace(manifest)) ?? [];
    const getTotal = (resource: string) =>
      sumRequests(pod, resource, findDefaultRequest(ranges, resource));
    const isJob = kind.endsWith('Job');
    const count = getField(spec, isJob ? 'parallelism' : 'replicas');
    const isPerNode = kind === 'DaemonSet';
    const ends = isJob || (pod.restartPolicy ?? 'Always') !== 'Always';
    const template = kind === 'Pod' ? manifest : getField(spec, 'template');
    return [
      {
        name: String(getField(manifest, 'metadata', 'name') ?? kind),
        labels: asFields(getField(template, 'metadata', 'labels')),
        podSpec: pod,
        replicas: typeof count === 'number' && count >= 0 ? Math.floor(count) : 1,
        isPerNode,
        staysReady: !ends,
        requests: { cpu: getTotal('cpu'), memory: getTotal('memory') },
        extended: Object.fromEntries(
          listExtendedResources(pod).map((name) => [name, getTotal(name)]),
        ),
        volumeTerms: listVolumeTerms(manifest, pod),
      },
    ];
  });
}

/**
 * Lists a pod's extended resources and huge pages. Reads only the limits, because the API server
 * rejects such a resource without one.
 */
function listExtendedResources(pod: Workload['podSpec']): string[] {
  return listContainers(pod)
    .flatMap((container) => Object.keys(asFields(getField(container, 'resources', 'limits'))))
    .filter((name) => isExtendedResource(name) || HUGE_PAGES.test(name))
    .filter((name) => checkQualifiedName(name).length === 0);
}

/** Returns a function that finds a workload's `volumeTerms`. */
function createVolumeLookup(manifests: readonly Manifest[]) {
  const getClass = (object: unknown) => String(getField(object, 'spec', 'storageClassName') ?? '');
  const getTerms = (volume: Manifest) =>
    toList(getField(volume, 'spec', 'nodeAffinity', 'required', 'nodeSelectorTerms'));
  const pinned = manifests.filter(
    (it) => it.kind === 'PersistentVolume' && getTerms(it).length > 0,
  );
  const volumesByClass = groupByKey(pinned, getClass);
  const byId = new Map(manifests.map((manifest) => [getObjectId(manifest), manifest]));
  return (workload: Manifest, pod: Fields): Workload['volumeTerms'] => {
    const named = toList(pod.volumes)
      .map((volume) => getField(volume, 'persistentVolumeClaim', 'claimName'))
      .map((name) => byId.get(`PersistentVolumeClaim/${getNamespace(workload)}/${name}`))
      .filter((claim) => claim !== undefined);
    const claims = [...named, ...toList(getField(workload, 'spec', 'volumeClaimTemplates'))];
    const classes = [...new Set(claims.map(getClass))];
    return classes.flatMap((name) => [
      ...(volumesByClass.get(name) ?? []).map(getTerms),
      ...listTopologyTerms(byId.get(`StorageClass/default/${name}`)),
    ]);
  };
}

/** Returns the terms of a volume in each place that the class allows. */
function listTopologyTerms(storageClass: Manifest | undefined): Workload['volumeTerms'] {
  return toList(storageClass?.allowedTopologies)
    .flatMap((topology) => toList(getField(topology, 'matchLabelExpressions')))
    .map(asFields)
    .flatMap(({ key, values }) =>
      toList(values).map((value) => [
        { matchExpressions: [{ key, operator: 'In', values: [value] }] },
      ]),
    );
}

/**
 * Returns what a LimitRange makes a container request. The API server fills in a missing
 * `defaultRequest` from `default`, `max` or `min` (SetDefaults_LimitRangeItem).
 */
function findDefaultRequest(limitRanges: readonly Manifest[], resource: string): unknown {
  return limitRanges
    .flatMap((range) => toList(getField(range, 'spec', 'limits')))
    .filter((item) => getField(item, 'type') === 'Container')
    .flatMap((item) =>
      ['defaultRequest', 'default', 'max', 'min'].map((field) => getField(item, field, resource)),
    )
    .find((amount) => amount !== undefined);
}

/**
 * Returns a pod's total request. A missing request defaults to the limit, and else to that of the
 * namespace. Init containers other than sidecars run one at a time, so they are not added up.
 */
function sumRequests(pod: unknown, resource: string, defaultRequest: unknown): number {
  function getRequest(owner: unknown): number {
    const read = (field: string) => getField(owner, 'resources', field, resource);
    const amount = read('requests') ?? read('limits') ?? (owner === pod ? 0 : defaultRequest);
    if (typeof amount !== 'string' && typeof amount !== 'number') return 0;
    return Math.max(0, (resource === 'cpu' ? toMilliValue : toWholeUnits)(String(amount)));
  }
  const initContainers = toList(getField(pod, 'initContainers'));
  const sidecars = initContainers.filter((item) => getField(item, 'restartPolicy') === 'Always');
  const running = [...toList(getField(pod, 'containers')), ...sidecars];
  const sum = running.reduce((total: number, item) => total + getRequest(item), 0);
  return [pod, ...initContainers].reduce(
    (most: number, item) => Math.max(most, getRequest(item)),
    sum,
  );
}

export function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
