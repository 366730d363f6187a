/**
 * Converts a dump to a scenario: its nodes, the pods on them, and then the selected pod. A scenario
 * is shared in a URL, so it gets only what the scheduler reads: no environment variable, command,
 * image or annotation.
 */

import { SYSTEM_PRIORITY_CLASSES } from '../../sim/control-plane/apiserver/kinds/priorityClassKind';
import { UNSCHEDULABLE_TAINT } from '../../sim/control-plane/scheduler/plugins/nodeUnschedulable';
import {
  DEFAULT_SCHEDULER,
  getSchedulerName,
} from '../../sim/control-plane/scheduler/schedulerConfig';
import { getObjectKey } from '../../sim/kube/api/api';
import { toWholeUnits } from '../../sim/kube/api/quantity';
import { formatReleaseVersion, OLDEST_MINOR, type Release } from '../../sim/kube/api/release';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../sim/kube/api/storage';
import type {
  Container,
  KubeObject,
  Node,
  Pod,
  PodDisruptionBudget,
  Taint,
} from '../../sim/kube/api/types';
import { getVolumeClaimName } from './capacityFixes';
import { type Dump, filterByKind } from './dump';
import { withoutUncheckableVolumes } from './dumpGaps';

/** The scenario document, or the sizes if the dump is too large to run. */
export type DumpScenarioResult =
  | { readonly document: object; readonly renamedCount: number }
  | { readonly tooLarge: DumpSize; readonly maxSize: DumpSize };
type DumpSize = Readonly<Record<'nodes' | 'objects', number>>;

/**
 * Each node is a simulated kubelet with API server and etcd traffic, and a document allows no more
 * objects than this.
 */
export const SCENARIO_LIMITS = { nodes: 100, objects: 500 } as const;
/** By this time the nodes have joined and their pods exist. */
export const POD_ARRIVAL_SECONDS = 20;

export function buildScenarioFromDump(
  dump: Dump,
  selectedPod: Pod,
  release: Release,
): DumpScenarioResult {
  const nodes = filterByKind<Node>(dump.objects, 'Node');
  const names = new Map(nodes.map(({ metadata: { name } }, i) => [name, toHostName(name, i)]));
  const placed = filterByKind<Pod>(dump.objects, 'Pod').filter(
    (item) =>
      item !== selectedPod &&
      names.has(item.spec.nodeName ?? '') &&
      !/Succeeded|Failed/.test(item.status.phase ?? ''),
  );
  const pod = withoutUncheckableVolumes(dump, selectedPod);
  const claims = (pod.spec.volumes ?? []).flatMap(
    (candidate) => getVolumeClaimName(pod, candidate) ?? [],
  );
  const classes = new Map(
    [pod, ...placed].flatMap(getPriorityClasses).map((item) => [item.metadata.name, item]),
  );
  const objects = [
    ...filterByKind(dump.objects, 'Namespace').map(toObjectHeader),
    ...[...classes.values()].filter(({ metadata }) => !metadata.name.startsWith('system-')),
    ...getStorageObjects(
      dump,
      claims.map((name) => `${pod.metadata.namespace}/${name}`),
    ),
    ...filterByKind<PodDisruptionBudget>(dump.objects, 'PodDisruptionBudget').map((item) => ({
      ...toObjectHeader(item),
      spec: item.spec,
    })),
    ...placed.map((item) => {
      const { nodeAffinity: _, ...affinity } = item.spec.affinity ?? {};
      // The pod stays on its node, however the node's labels and taints have changed since.
      return toPodManifest(item, {
        nodeName: names.get(item.spec.nodeName ?? ''),
        affinity,
        tolerations: [{ operator: 'Exists' }],
      });
    }),
  ];
  if (nodes.length > SCENARIO_LIMITS.nodes || objects.length > SCENARIO_LIMITS.objects)
    return { tooLarge: { nodes: nodes.length, objects: objects.length }, maxSize: SCENARIO_LIMITS };
  const {
    nodeSelector,
    affinity,
    tolerations,
    topologySpreadConstraints,
    schedulerName,
    schedulingGates,
  } = pod.spec;
  const pendingManifest = toPodManifest(pod, {
    ...{ nodeSelector, affinity, topologySpreadConstraints, schedulerName, schedulingGates },
    tolerations: tolerations?.map((toleration) => ({
      ...toleration,
      key: toleration.key && toPersistentTaintKey(toleration.key),
    })),
    volumes: claims.map((claimName, i) => ({
      name: `claim-${i}`,
      persistentVolumeClaim: { claimName },
    })),
  });
  const profiles = new Map(
    [{ schedulerName: DEFAULT_SCHEDULER }, ...dump.profiles.toReversed()].map((item) => [
      getSchedulerName(item),
      item,
    ]),
  );
  const { name } = pendingManifest.metadata;
  const scenario = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: {
      name: 'why-pending',
      title: { en: `A node for ${name}`, ko: `${name}의 노드 찾기` },
    },
    kubeVersion: formatReleaseVersion({
      ...release,
      minor: Math.max(OLDEST_MINOR, release.minor),
    }),
    ...(/"operator":"[GL]t"/.test(JSON.stringify(pod.spec.tolerations ?? [])) && {
      featureGates: { TaintTolerationComparisonOperators: true },
    }),
    until: `${POD_ARRIVAL_SECONDS + 40}s`,
    poster: `${POD_ARRIVAL_SECONDS + 1}s`,
    panels: ['scheduler'],
    cluster: {
      nodes: nodes.map((node) => toScenarioNode(node, names.get(node.metadata.name))),
      // Namespaces keep their labels, but pods lose their security contexts.
      apiserver: { flags: { 'disable-admission-plugins': 'PodSecurity' } },
      scheduler: { profiles: [...profiles.values()] },
    },
    objects,
    timeline: [
      ...nodes
        .filter(({ spec }) => spec.unschedulable)
        .map(({ metadata }) => ({
          at: `${POD_ARRIVAL_SECONDS - 3}s`,
          do: 'cordon',
          node: names.get(metadata.name),
        })),
      { at: `${POD_ARRIVAL_SECONDS}s`, do: 'apply', objects: [pendingManifest] },
    ],
  };
  // Rewrites selectors that name nodes to the new names, and drops undefined fields.
  const serialized = JSON.stringify(scenario, (_key, value) =>
    value?.key === 'metadata.name'
      ? { ...value, values: value.values?.map((item: string) => names.get(item) ?? item) }
      : value,
  );
  return {
    document: JSON.parse(serialized),
    renamedCount: [...names].filter(([from, to]) => from !== to).length,
  };
}

/** Simulated hosts need short names, and some names are reserved. */
function toHostName(name: string, i: number): string {
  const isTaken =
    /^(e\d|c\d|you|leader|kubectl|(apiserver|scheduler|controller-manager)(-\d)?)$/.test(name);
  if (/^[a-z][a-z0-9-]{0,31}$/.test(name) && !isTaken) return name;
  return `n${i + 1}-${name
    .toLowerCase()
    .replace(/\..*|[^a-z0-9-]/g, '')
    .slice(-26)}`.replace(/-+$/, '');
}

/**
 * The simulated nodes are healthy, so a controller would remove these taints under their real keys.
 */
function toPersistentTaintKey(key: string): string {
  return key === UNSCHEDULABLE_TAINT.key
    ? key
    : key.replace(/^node\.kubernetes\.io\//, 'as-dumped/');
}

function toScenarioNode({ metadata, spec, status }: Node, name: string | undefined) {
  const { cpu = 0, memory = 0, pods, ...resources } = status.allocatable ?? {};
  const taints = (spec.taints ?? [])
    .filter(({ key }) => key !== UNSCHEDULABLE_TAINT.key)
    .map(({ key, value, effect }: Taint) => ({ key: toPersistentTaintKey(key), value, effect }));
  const otherResources = { 'ephemeral-storage': 0, ...resources };
  return {
    name,
    cpu,
    memory,
    pods: Math.min(250, toWholeUnits(pods)),
    resources: otherResources,
    // A dump's allocatable already has the eviction threshold subtracted.
    ...(toWholeUnits(`${memory}`) < toWholeUnits('100Mi') && { eviction: { hard: {} } }),
    labels: metadata.labels,
    taints,
  };
}

function toObjectHeader({ apiVersion, kind, metadata: { name, namespace, labels } }: KubeObject) {
  return { apiVersion, kind, metadata: { name: name.replace(/.*\/|-$/g, ''), namespace, labels } };
}

function toPodManifest(pod: Pod, extraSpec: object) {
  const { containers, initContainers, resources, overhead } = pod.spec;
  const stripContainer = ({ name, resources, ports, restartPolicy }: Container, i: number) => ({
    name: name || `c${i}`,
    image: 'registry.k8s.io/pause:3.10',
    ...{ resources: { requests: resources?.requests, limits: resources?.limits }, restartPolicy },
    ports: ports?.filter(({ hostPort }) => hostPort),
  });
  // Only a RuntimeClass may set an overhead. A sidecar that starts first adds the same request.
  const overheadSidecar = overhead
    ? [{ name: 'pod-overhead', restartPolicy: 'Always', resources: { requests: overhead } }]
    : [];
  const spec = {
    containers: containers.map(stripContainer),
    initContainers: [...overheadSidecar, ...(initContainers ?? [])].map(
      (container: Container, i) => ({
        ...stripContainer(container, containers.length + i),
        ...(container.restartPolicy === undefined && { image: 'busybox', command: ['true'] }),
      }),
    ),
    resources,
    priorityClassName: getPriorityClasses(pod)[0]?.metadata.name,
    ...extraSpec,
  };
  return { ...toObjectHeader(pod), spec };
}

/** A pod's priority can be set only through a PriorityClass. */
function getPriorityClasses({ spec: { priority: value = 0, preemptionPolicy } }: Pod) {
  const neverPreempts = preemptionPolicy === 'Never';
  if (value === 0 && !neverPreempts) return [];
  const name =
    SYSTEM_PRIORITY_CLASSES.find((item) => item.value === value)?.name ??
    `priority-${value}${neverPreempts ? '-never' : ''}`;
  return [
    {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value,
      preemptionPolicy,
    },
  ];
}

/**
 * Returns these claims with the volumes that they have or could get. The real storage locations are
 * omitted for privacy.
 */
function getStorageObjects({ objects }: Dump, keys: readonly string[]): object[] {
  const claims = filterByKind<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').filter(
    (candidate) => keys.includes(getObjectKey(candidate)),
  );
  if (claims.length === 0) return [];
  const volumes = filterByKind<PersistentVolume>(objects, 'PersistentVolume').filter(
    ({ metadata, spec }) =>
      claims.some(({ spec: { volumeName } }) =>
        volumeName ? volumeName === metadata.name : spec.claimRef === undefined,
      ),
  );
  return [
    ...filterByKind<StorageClass>(objects, 'StorageClass').map((item) => {
      const { provisioner, volumeBindingMode, allowedTopologies } = item;
      return { ...toObjectHeader(item), provisioner, volumeBindingMode, allowedTopologies };
    }),
    ...volumes.map((item) => {
      const { accessModes, capacity, storageClassName, volumeMode, nodeAffinity } = item.spec;
      return {
        ...toObjectHeader(item),
        spec: {
          accessModes,
          capacity,
          storageClassName,
          volumeMode,
          nodeAffinity,
          hostPath: { path: '/data' },
        },
      };
    }),
    ...claims.map((item) => ({ ...toObjectHeader(item), spec: item.spec })),
  ];
}
