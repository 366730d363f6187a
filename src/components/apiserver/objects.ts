import { keyOf } from '../../kube/api';
import type { Autoscaler } from '../../kube/autoscalers';
import type { BatchJob, CronJob } from '../../kube/jobs';
import type {
  CSIDriver,
  CSINode,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  VolumeAttachment,
} from '../../kube/storage';
import type {
  DaemonSet,
  Deployment,
  KubeObject,
  Namespace,
  Node,
  Pod,
  PodDisruptionBudget,
  PriorityClass,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
} from '../../kube/types';
import type { ClusterWorld } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { keysAt, type Mvcc, prefixInterval } from '../etcd/mvcc/keys';
import { requestsOf } from '../scheduler/sim/podRequests';
import { kindOfKey } from './kinds';
import { podStatusOf } from './kinds/podColumns';
import { decode, MASTER_LEASES, REGISTRY } from './sim/etcd';

/**
 * Objects as a bystander sees them: as they stand in etcd, at the member that has applied most. Nobody in the cluster
 * knows this much.
 */

export interface PodView {
  readonly kind: 'pod';
  /** `pod/default/web-x`. */
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  /** '' = it has none yet. */
  readonly node: string;
  readonly phase: string;
  /** As `kubectl get pods` says it: `ContainerCreating`. Not `status`: whatever has that is offered the verbs of processes. */
  readonly printedStatus: string;
  /** What the scheduler counts for it: its request, and nothing once it is over. */
  readonly milliCpu: number;
  readonly isReady: boolean;
  /** It has been deleted, and ends. */
  readonly isEnding: boolean;
  /** Id of the view of its controller, `replicaset/default/web-5d…`; '' = it has none. */
  readonly owner: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Of its first container. */
  readonly image: string;
  readonly createdAt: string;
}

/** A Deployment or a ReplicaSet. */
export interface WorkloadView {
  readonly kind: 'workload';
  /** `deployment/default/web`. */
  readonly id: string;
  readonly type: 'Deployment' | 'ReplicaSet';
  readonly name: string;
  readonly namespace: string;
  readonly wanted: number;
  /** Labels of the pods that it counts. */
  readonly selector: Readonly<Record<string, string>>;
  /** How many pods more, and how many ready ones fewer, an update may have; numbers or percentages. */
  readonly update: { readonly surge: number | string; readonly unavailable: number | string };
  readonly ready: number;
  readonly owner: string;
  readonly image: string;
  /** Only of what rolls a new template out: its first container. */
  readonly rolls?: { readonly container: string; readonly image: string };
  /** Verbatim reason of the condition Progressing; '' = none. */
  readonly progressing: string;
  readonly createdAt: string;
}

export interface NodeView {
  readonly kind: 'node';
  /** `node/node-a`. */
  readonly id: string;
  readonly name: string;
  /** `Ready`, `NotReady`, as kubectl says it. */
  readonly isReady: boolean;
  readonly isCordoned: boolean;
  /** It keeps off pods that do not tolerate it. */
  readonly isTainted: boolean;
  /** Quantities, `{cpu: '4', memory: '8Gi'}`. */
  readonly allocatable: Readonly<Record<string, string>>;
}

type Listed =
  | PersistentVolumeClaim
  | PersistentVolume
  | DaemonSet
  | StorageClass
  | (BatchJob & { readonly kind: 'Job' })
  | (CronJob & { readonly kind: 'CronJob' })
  | StatefulSet
  | ReplicationController
  | Autoscaler
  | Service
  | Namespace
  | CSINode
  | CSIDriver
  | VolumeAttachment
  | PodDisruptionBudget
  | PriorityClass;

/** What is listed and has a card, but no mark on the map. */
export interface ListedView {
  readonly kind: 'listed';
  /** `persistentvolumeclaim/default/data`. */
  readonly id: string;
  readonly type: Listed['kind'] | 'withoutEffect';
  readonly name: string;
  /** '' = it lies in none. */
  readonly namespace: string;
  /** What one wants to know of it first: a phase, a priority, how many disruptions it allows. */
  readonly gist: string;
  /** Somebody may be waiting because of it. */
  readonly isInTheWay: boolean;
  /** Only of what makes pods; '' = nobody controls it. */
  readonly owner?: string;
  readonly rolls?: NonNullable<WorkloadView['rolls']>;
  /** Only of what can be scaled. */
  readonly wanted?: number;
  readonly selector?: WorkloadView['selector'];
  /** Of an autoscaler: the id of its target. */
  readonly scales?: string;
}

export type ObjectView = PodView | WorkloadView | NodeView | ListedView;

const views = new WeakMap<KubeObject, ObjectView | null>();

export function* viewObjects(world: ClusterWorld): Iterable<readonly [string, ObjectView]> {
  for (const stored of entriesOf(newestStore(membersIn(world)))) {
    const object = decode(stored);
    let view = views.get(object);
    if (view === undefined) {
      view =
        kindOfKey(stored.key) === null
          ? viewIdle(object, stored.key.replace(REGISTRY, 'custom/'))
          : viewOf(object);
      views.set(object, view);
    }
    if (view !== null) yield [view.id, view];
  }
}

/** In the order of their keys; no custom ones, whose kinds may have any name. */
export function storedObjects(store: Mvcc | null): KubeObject[] {
  return entriesOf(store)
    .filter(({ key }) => kindOfKey(key) !== null)
    .map(decode);
}

export function entriesOf(store: Mvcc | null) {
  return store === null
    ? []
    : keysAt(store, prefixInterval(REGISTRY), store.revision).filter(
        ({ key }) => !key.startsWith(MASTER_LEASES),
      );
}

function viewIdle(
  { kind, metadata: { name, namespace = '' } }: KubeObject,
  id: string,
): ListedView {
  return {
    kind: 'listed',
    id,
    type: 'withoutEffect',
    name,
    namespace,
    gist: kind,
    isInTheWay: false,
  };
}

function viewOf(object: KubeObject): ObjectView | null {
  switch (object.kind) {
    case 'Pod':
      return viewPod(object as Pod);
    case 'Deployment':
    case 'ReplicaSet':
      return viewWorkload(object as Deployment | ReplicaSet);
    case 'Node':
      return viewNode(object as Node);
    default:
      return viewListed(object as Listed); // or of a kind without a gist
  }
}

/** Namespaces. */
export const OF_EVERY_CLUSTER = /^(default|kube-(system|public|node-lease))$/;

const MAKERS = ['StatefulSet', 'DaemonSet', 'ReplicationController', 'Job', 'CronJob'];

function rolling({ spec }: Deployment['spec']['template']) {
  const { name = '', image = '' } = spec.containers[0] ?? {};
  return { rolls: { container: name, image } };
}

function viewListed(object: Listed): ListedView | null {
  if (isIdle(object.kind)) return viewIdle(object, `${object.kind.toLowerCase()}/${keyOf(object)}`);
  const found = gistOf(object);
  if (found === null) return null;
  const {
    kind: type,
    metadata: { name, namespace = '' },
  } = object;
  const [gist, isInTheWay = false] = found;
  return {
    kind: 'listed',
    id: `${type.toLowerCase()}/${keyOf(object)}`,
    type,
    name,
    namespace,
    gist,
    isInTheWay,
    ...(MAKERS.includes(type) && { owner: ownerOf(object.metadata) }),
    ...((object.kind === 'StatefulSet' || object.kind === 'DaemonSet') &&
      rolling(object.spec.template)),
    ...((object.kind === 'StatefulSet' || object.kind === 'ReplicationController') && {
      wanted: object.spec.replicas,
      selector:
        (object.kind === 'StatefulSet' ? object.spec.selector.matchLabels : object.spec.selector) ??
        {},
    }),
    ...(object.kind === 'HorizontalPodAutoscaler' && {
      scales: `${object.spec.scaleTargetRef.kind.toLowerCase()}/${namespace}/${object.spec.scaleTargetRef.name}`,
    }),
  };
}

function gistOf(object: Listed): readonly [string, isInTheWay?: boolean] | null {
  switch (object.kind) {
    case 'PersistentVolume':
    case 'PersistentVolumeClaim': {
      const phase = object.metadata.deletionTimestamp
        ? 'Terminating'
        : (object.status?.phase ?? '');
      return [phase, phase !== 'Bound' && phase !== 'Available'];
    }
    case 'DaemonSet': {
      const { numberReady = 0, desiredNumberScheduled = 0 } = object.status ?? {};
      return [`${numberReady}/${desiredNumberScheduled}`, numberReady < desiredNumberScheduled];
    }
    case 'Job': {
      const { succeeded = 0, conditions } = object.status ?? {};
      return [`${succeeded}/${object.spec.completions ?? 1}`, !isTrue(conditions, 'Complete')];
    }
    case 'Service': {
      if (keyOf(object) === 'default/kubernetes') return null;
      const { type = '' } = object.spec;
      const isPending = type === 'LoadBalancer' && !object.status?.loadBalancer?.ingress?.length;
      return isPending ? ['<pending>', true] : [type];
    }
    case 'Namespace':
      if (object.metadata.deletionTimestamp) return ['Terminating', true];
      return OF_EVERY_CLUSTER.test(object.metadata.name) ? null : ['Active'];
    case 'CronJob':
      return object.spec.suspend ? ['Suspended', true] : [object.spec.schedule];
    case 'StorageClass':
      return [object.volumeBindingMode ?? ''];
    case 'StatefulSet':
    case 'ReplicationController': {
      const { readyReplicas = 0 } = object.status ?? {};
      return [`${readyReplicas}/${object.spec.replicas}`, readyReplicas < object.spec.replicas];
    }
    case 'HorizontalPodAutoscaler': {
      const { currentReplicas = 0, conditions } = object.status ?? {};
      const { minReplicas, maxReplicas } = object.spec;
      return [
        `${currentReplicas} (${minReplicas}–${maxReplicas})`,
        conditions !== undefined && !isTrue(conditions, 'ScalingActive'),
      ];
    }
    case 'CSIDriver':
      return [object.spec.attachRequired ? 'attachRequired' : ''];
    case 'VolumeAttachment':
      return [
        object.spec.nodeName,
        !object.status?.attached || !!object.metadata.deletionTimestamp,
      ];
    case 'CSINode':
      return [(object.spec.drivers ?? []).map(({ name }) => name).join(', ')];
    case 'PodDisruptionBudget': {
      const { disruptionsAllowed = 0 } = object.status ?? {};
      return [String(disruptionsAllowed), disruptionsAllowed === 0];
    }
    case 'PriorityClass':
      // Those that every cluster has tell nothing about this one.
      return object.metadata.name.startsWith('system-') ? null : [String(object.value)];
    default:
      return null;
  }
}

function viewPod(pod: Pod): PodView {
  const { metadata, spec, status } = pod;
  const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  const { name, namespace = '', labels = {} } = metadata;
  return {
    kind: 'pod',
    id: `pod/${namespace}/${name}`,
    name,
    namespace,
    node: spec.nodeName ?? '',
    phase: status?.phase ?? '',
    printedStatus: status === undefined ? '' : podStatusOf(pod),
    milliCpu: isOver ? 0 : (requestsOf(pod).requests.cpu ?? 0),
    isReady: isTrue(status?.conditions, 'Ready'),
    isEnding: metadata.deletionTimestamp !== undefined,
    owner: ownerOf(metadata),
    labels,
    image: spec.containers[0]?.image ?? '',
    createdAt: metadata.creationTimestamp,
  };
}

function viewWorkload({ kind, metadata, spec, status }: Deployment | ReplicaSet): WorkloadView {
  const { name, namespace = '' } = metadata;
  return {
    kind: 'workload',
    id: `${kind.toLowerCase()}/${namespace}/${name}`,
    type: kind,
    name,
    namespace,
    wanted: spec.replicas,
    selector: spec.selector.matchLabels ?? {},
    update: {
      surge: ('strategy' in spec && spec.strategy.rollingUpdate?.maxSurge) || 0,
      unavailable: ('strategy' in spec && spec.strategy.rollingUpdate?.maxUnavailable) || 0,
    },
    ready: status?.readyReplicas ?? 0,
    owner: ownerOf(metadata),
    image: spec.template.spec.containers[0]?.image ?? '',
    ...(kind === 'Deployment' && rolling(spec.template)),
    progressing: status?.conditions?.find(({ type }) => type === 'Progressing')?.reason ?? '',
    createdAt: metadata.creationTimestamp,
  };
}

function viewNode({ metadata: { name }, spec, status }: Node): NodeView {
  return {
    kind: 'node',
    id: `node/${name}`,
    name,
    isReady: isTrue(status?.conditions, 'Ready'),
    isCordoned: spec?.unschedulable === true,
    isTainted: spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') ?? false,
    allocatable: status?.allocatable ?? {},
  };
}

export function isTrue(
  conditions: readonly { readonly type: string; readonly status: string }[] = [],
  wanted: string,
): boolean {
  return conditions.some(({ type, status }) => type === wanted && status === 'True');
}

function ownerOf({ namespace = '', ownerReferences = [] }: KubeObject['metadata']): string {
  const owner = ownerReferences.find(({ controller }) => controller === true);
  return owner === undefined ? '' : `${owner.kind.toLowerCase()}/${namespace}/${owner.name}`;
}

/** Kinds that are stored, judged and printed, and no more; a real cluster, too, needs an add-on. */
const IDLE = ['Ingress', 'IngressClass', 'NetworkPolicy', 'CustomResourceDefinition'] as const;
export type IdleKind = (typeof IDLE)[number];

export function isIdle(kind: string): boolean {
  return IDLE.some((one) => one === kind);
}
