import { SYSTEM_CLASSES } from '../../components/apiserver/kinds/priorityClassKind';
import { DEFAULT_SCHEDULER, schedulerNameOf } from '../../components/scheduler/schedulerConfig';
import { UNSCHEDULABLE } from '../../components/scheduler/sim/plugins/nodeUnschedulable';
import { keyOf } from '../../kube/api';
import { unitsOf } from '../../kube/quantity';
import { type Release, versionOf } from '../../kube/release';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../kube/storage';
import type {
  Container,
  KubeObject,
  Node,
  Pod,
  PodDisruptionBudget,
  Taint,
} from '../../kube/types';
import { checkable } from './diagnosis';
import { allOf, type Dump } from './dump';
import { claimNameOf } from './menders';

/**
 * A dump as a scenario: its nodes, the pods on them, and then the one pod that was picked. A scenario travels in an
 * address, so it gets what the scheduler reads and nothing else: no variable, command, image or annotation.
 */
export type Runnable =
  | { readonly document: object; readonly renamed: number }
  | { readonly tooLarge: Size; readonly most: Size };
type Size = Readonly<Record<'nodes' | 'objects', number>>;

/** Each node is a kubelet that talks to an API server, which writes to an etcd; a document takes no more objects. */
export const RUN_MOST = { nodes: 100, objects: 500 } as const;
/** Seconds: the nodes have joined by then, and their pods are there. */
export const POD_COMES = 20;

export function scenarioOf(dump: Dump, picked: Pod, release: Release): Runnable {
  const nodes = allOf<Node>(dump.objects, 'Node');
  const names = new Map(nodes.map(({ metadata: { name } }, i) => [name, machineName(name, i)]));
  const placed = allOf<Pod>(dump.objects, 'Pod').filter(
    (one) =>
      one !== picked &&
      names.has(one.spec.nodeName ?? '') &&
      !/Succeeded|Failed/.test(one.status.phase ?? ''),
  );
  const pod = checkable(dump, picked);
  const claims = (pod.spec.volumes ?? []).flatMap((one) => claimNameOf(pod, one) ?? []);
  const classes = new Map(
    [pod, ...placed].flatMap(classFor).map((one) => [one.metadata.name, one]),
  );
  const objects = [
    ...allOf(dump.objects, 'Namespace').map(headOf),
    ...[...classes.values()].filter(({ metadata }) => !metadata.name.startsWith('system-')),
    ...storageFor(
      dump,
      claims.map((name) => `${pod.metadata.namespace}/${name}`),
    ),
    ...allOf<PodDisruptionBudget>(dump.objects, 'PodDisruptionBudget').map((one) => ({
      ...headOf(one),
      spec: one.spec,
    })),
    ...placed.map((one) => {
      const { nodeAffinity: _, ...affinity } = one.spec.affinity ?? {};
      // It is there, whatever has become of the node's labels and taints since.
      return manifestOf(one, {
        nodeName: names.get(one.spec.nodeName ?? ''),
        affinity,
        tolerations: [{ operator: 'Exists' }],
      });
    }),
  ];
  if (nodes.length > RUN_MOST.nodes || objects.length > RUN_MOST.objects)
    return { tooLarge: { nodes: nodes.length, objects: objects.length }, most: RUN_MOST };
  const {
    nodeSelector,
    affinity,
    tolerations,
    topologySpreadConstraints,
    schedulerName,
    schedulingGates,
  } = pod.spec;
  const newcomer = manifestOf(pod, {
    ...{ nodeSelector, affinity, topologySpreadConstraints, schedulerName, schedulingGates },
    tolerations: tolerations?.map((one) => ({ ...one, key: one.key && lastingKey(one.key) })),
    volumes: claims.map((claimName, i) => ({
      name: `claim-${i}`,
      persistentVolumeClaim: { claimName },
    })),
  });
  const profiles = new Map(
    [{ schedulerName: DEFAULT_SCHEDULER }, ...dump.profiles.toReversed()].map((one) => [
      schedulerNameOf(one),
      one,
    ]),
  );
  const { name } = newcomer.metadata;
  const scenario = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: {
      name: 'why-pending',
      title: { en: `A node for ${name}`, ko: `${name}의 노드 찾기` },
    },
    kubeVersion: versionOf({ ...release, minor: Math.min(35, Math.max(18, release.minor)) }),
    until: `${POD_COMES + 40}s`,
    poster: `${POD_COMES + 1}s`,
    panels: ['scheduler'],
    cluster: {
      nodes: nodes.map((node) => machineOf(node, names.get(node.metadata.name))),
      // Namespaces keep their labels, but pods come without their security contexts.
      apiserver: { flags: { 'disable-admission-plugins': 'PodSecurity' } },
      scheduler: { profiles: [...profiles.values()] },
    },
    objects,
    timeline: [
      ...nodes
        .filter(({ spec }) => spec.unschedulable)
        .map(({ metadata }) => ({
          at: `${POD_COMES - 3}s`,
          do: 'cordon',
          node: names.get(metadata.name),
        })),
      { at: `${POD_COMES}s`, do: 'apply', objects: [newcomer] },
    ],
  };
  // Selectors that name nodes follow their new names, and what is undefined goes.
  const written = JSON.stringify(scenario, (_key, value) =>
    value?.key === 'metadata.name'
      ? { ...value, values: value.values?.map((one: string) => names.get(one) ?? one) }
      : value,
  );
  return {
    document: JSON.parse(written),
    renamed: [...names].filter(([from, to]) => from !== to).length,
  };
}

/** Machines of a run have short names, and some names are those of others. */
function machineName(name: string, i: number): string {
  const isTaken =
    /^(e\d|c\d|you|leader|kubectl|(apiserver|scheduler|controller-manager)(-\d)?)$/.test(name);
  if (/^[a-z][a-z0-9-]{0,31}$/.test(name) && !isTaken) return name;
  return `n${i + 1}-${name
    .toLowerCase()
    .replace(/\..*|[^a-z0-9-]/g, '')
    .slice(-26)}`.replace(/-+$/, '');
}

/** The run's nodes are well, and a controller would take these taints away. */
function lastingKey(key: string): string {
  return key === UNSCHEDULABLE.key ? key : key.replace(/^node\.kubernetes\.io\//, 'as-dumped/');
}

function machineOf({ metadata, spec, status }: Node, name: string | undefined) {
  const { cpu = 0, memory = 0, pods, ...resources } = status.allocatable ?? {};
  const taints = (spec.taints ?? [])
    .filter(({ key }) => key !== UNSCHEDULABLE.key)
    .map(({ key, value, effect }: Taint) => ({ key: lastingKey(key), value, effect }));
  const others = { 'ephemeral-storage': 0, ...resources };
  return {
    name,
    cpu,
    memory,
    pods: Math.min(250, unitsOf(pods)),
    resources: others,
    // What a dump calls allocatable has the threshold taken off already.
    ...(unitsOf(`${memory}`) < unitsOf('100Mi') && { eviction: { hard: {} } }),
    labels: metadata.labels,
    taints,
  };
}

function headOf({ apiVersion, kind, metadata: { name, namespace, labels } }: KubeObject) {
  return { apiVersion, kind, metadata: { name: name.replace(/.*\/|-$/g, ''), namespace, labels } };
}

function manifestOf(pod: Pod, more: object) {
  const { containers, initContainers, resources, overhead } = pod.spec;
  const slim = ({ name, resources, ports, restartPolicy }: Container, i: number) => ({
    name: name || `c${i}`,
    image: 'registry.k8s.io/pause:3.10',
    ...{ resources: { requests: resources?.requests, limits: resources?.limits }, restartPolicy },
    ports: ports?.filter(({ hostPort }) => hostPort),
  });
  // Only a RuntimeClass may write an overhead. A sidecar that starts first weighs the same.
  const extra = overhead
    ? [{ name: 'pod-overhead', restartPolicy: 'Always', resources: { requests: overhead } }]
    : [];
  const spec = {
    containers: containers.map(slim),
    initContainers: [...extra, ...(initContainers ?? [])].map((one: Container, i) => ({
      ...slim(one, containers.length + i),
      ...(one.restartPolicy === undefined && { image: 'busybox', command: ['true'] }),
    })),
    resources,
    priorityClassName: classFor(pod)[0]?.metadata.name,
    ...more,
  };
  return { ...headOf(pod), spec };
}

/** A pod cannot be given a number, only a class. */
function classFor({ spec: { priority: value = 0, preemptionPolicy } }: Pod) {
  const isMeek = preemptionPolicy === 'Never';
  if (value === 0 && !isMeek) return [];
  const name =
    SYSTEM_CLASSES.find((one) => one.value === value)?.name ??
    `priority-${value}${isMeek ? '-never' : ''}`;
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

/** These claims, with the volumes that they have or may get. Where the data lies is nobody's business. */
function storageFor({ objects }: Dump, keys: readonly string[]): object[] {
  const claims = allOf<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').filter((one) =>
    keys.includes(keyOf(one)),
  );
  if (claims.length === 0) return [];
  const volumes = allOf<PersistentVolume>(objects, 'PersistentVolume').filter(
    ({ metadata, spec }) =>
      claims.some(({ spec: { volumeName } }) =>
        volumeName ? volumeName === metadata.name : spec.claimRef === undefined,
      ),
  );
  return [
    ...allOf<StorageClass>(objects, 'StorageClass').map((one) => {
      const { provisioner, volumeBindingMode, allowedTopologies } = one;
      return { ...headOf(one), provisioner, volumeBindingMode, allowedTopologies };
    }),
    ...volumes.map((one) => {
      const { accessModes, capacity, storageClassName, volumeMode, nodeAffinity } = one.spec;
      return {
        ...headOf(one),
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
    ...claims.map((one) => ({ ...headOf(one), spec: one.spec })),
  ];
}
