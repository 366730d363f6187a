import type { Micros, SimEvent } from '../../../base/kernel/types';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import type { SchedulingReview } from '../../../control-plane/scheduler/types';
import type { ApiRequest } from '../../../kube/api/api';
import { getObjectKey } from '../../../kube/api/api';
import type { ResourceAmounts } from '../../../kube/api/helpers/podRequests';
import { getPodRequests } from '../../../kube/api/helpers/podRequests';
import { toWholeUnits } from '../../../kube/api/quantity';
import { toRunMicros } from '../../../kube/api/time';
import type { Container, Deployment, KubeEvent, Node, Pod } from '../../../kube/api/types';
import type { QueryContext } from '../../../kube/contract/contract';
import { createEventFilter, createRunIndex } from '../../../kube/contract/eventIndex';
import type { KubeletState, RuntimePod } from '../../../nodes/host/kubeletTypes';
import { getContainerBytes, getPodMemoryBytes } from '../../../nodes/kubelet/usage';
import { listRegistryEntries, listStoredObjects } from '../apiserver/objectViews';
import { buildSnapshotFromObjects } from './review';

/**
 * View model of the placement figure: the nodes and pods in etcd, and the scheduler's decisions
 * about them.
 */
export interface PlacementView {
  readonly kind: 'placement';
  readonly id: 'placement';
  /** Sorted by name. */
  readonly nodes: readonly PlacementNode[];
  /** In the order in which they were scheduled, followed by unscheduled pods, oldest first. */
  readonly pods: readonly PlacementPod[];
  readonly deployments: readonly Deployment[];
  /** The lesson's first attempt that found no node, even if its pod is gone, or null. */
  readonly firstRefusal: SchedulingReview | null;
  /** By taints, since the lesson began. */
  readonly evictions: readonly Eviction[];
  /** The last pod that kubectl has sent to the API server, whether or not it was accepted. */
  readonly submitted?: PodManifest | undefined;
}
interface PodManifest {
  readonly id: string;
  readonly name: string;
  readonly containers: readonly Container[];
  readonly annotations: Pod['metadata']['annotations'];
}
interface Eviction {
  readonly event: number;
  /** For example `default/web`. */
  readonly pod: string;
  readonly node: string;
}
export interface PlacementNode {
  /** For example `node/node-1`. */
  readonly id: string;
  readonly name: string;
  readonly node: Node;
  readonly allocatable: ResourceAmounts;
  readonly requested: ResourceAmounts;
  /** Absent if the Node has no machine. */
  readonly memory?: NodeMemory | undefined;
  /** The labels with which its kubelet registers it. */
  readonly initialLabels?: Readonly<Record<string, string>> | undefined;
}
/** What a node's kubelet measures. */
interface NodeMemory {
  readonly capacityBytes: number;
  /** It evicts if less than this is available. */
  readonly thresholdBytes: number;
  /** Bytes by the pod's UID. */
  readonly usedByPod: Readonly<Record<string, number>>;
  /** The bytes that a pod's latest OOM-killed container needed, or 0. */
  readonly killedAtByPod: Readonly<Record<string, number>>;
}
export interface PlacementPod {
  /** For example `pod/default/web`. */
  readonly id: string;
  readonly pod: Pod;
  readonly requests: ResourceAmounts;
  /** Has the whole-second precision of object timestamps. */
  readonly createdAt: Micros;
  /** The etcd revision that created the pod, which orders the pods of one second. */
  readonly createRevision: number;
  /** The pod had no node when the lesson began. */
  readonly isNew: boolean;
  /** The pod's latest attempt and the event in which it ended, or null and -1. */
  readonly review: SchedulingReview | null;
  readonly decisionEvent: number;
  /** Time that the pod has left on its node, or null if no timer is running. */
  readonly countdown: Countdown | null;
  /** Reasons of the pod's Events. */
  readonly events: readonly string[];
}
interface Countdown {
  readonly kind: 'grace' | 'toleration';
  readonly seconds: number;
  readonly until: Micros;
}

interface IndexedNote {
  readonly event: number;
  readonly at: Micros;
  /** Delay of a scheduled eviction. */
  readonly seconds: unknown;
}

const NOTE_TOPICS: Readonly<Record<string, string>> = {
  scheduled: 'search',
  unschedulable: 'search',
  evictionPlanned: 'eviction',
  evictionCancelled: 'eviction',
};

/** Notes by topic and pod, from any process. */
const getNoteIndex = createRunIndex(
  () => new Map<string, IndexedNote[]>(),
  (index, { id, at, notes }) => {
    for (const { reason, data } of notes) {
      if (NOTE_TOPICS[reason] === undefined) continue;
      const key = `${NOTE_TOPICS[reason]} ${data.pod}`;
      index.set(key, [...(index.get(key) ?? []), { event: id, at, seconds: data.seconds }]);
    }
  },
);

const getUnschedulableEvents = createRunIndex(
  (): number[] => [],
  (events, { id, notes }) => {
    if (notes.some(({ reason }) => reason === 'unschedulable')) events.push(id);
  },
);

const getEvictions = createRunIndex(
  (): Eviction[] => [],
  (evictions, { id, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'evicted')
        evictions.push({ event: id, pod: String(data.pod), node: String(data.node) });
  },
);

const listPodCreations = createEventFilter(({ kind, from, body }) => {
  if (kind !== 'message' || body.type !== 'ApiRequest' || !from.startsWith('kubectl/'))
    return false;
  const { method, path } = body as ApiRequest;
  return method === 'POST' && /\/pods(\?|$)/.test(path);
});

/** The manifest has not been validated yet. */
function readSubmitted(event: SimEvent | undefined): PodManifest | undefined {
  const manifest = (event?.body as ApiRequest | undefined)?.body as Partial<Pod> | undefined;
  const [name, containers] = [manifest?.metadata?.name, manifest?.spec?.containers];
  if (typeof name !== 'string' || !Array.isArray(containers)) return undefined;
  const id = `pod/${manifest?.metadata?.namespace ?? 'default'}/${name}`;
  const annotations = manifest?.metadata?.annotations;
  return { id, name, containers: containers.filter(Boolean), annotations };
}

interface PlacementSources {
  /** Number of events delivered before the lesson began. */
  readonly since: number;
  readonly epoch: Micros;
  readonly reviewAt: (event: number) => SchedulingReview | null;
}

export function buildPlacementView(
  { history, world, eventCount }: QueryContext,
  { since, epoch, reviewAt }: PlacementSources,
): PlacementView {
  const store = getNewestStore(listMembers(world));
  const stored = listStoredObjects(store);
  const entries = new Map(listRegistryEntries(store).map((entry) => [entry.key, entry]));
  const findLatestNote = (topic: string, pod: Pod) =>
    getNoteIndex(history)
      .get(`${topic} ${getObjectKey(pod)}`)
      ?.findLast(({ event }) => event < eventCount);
  const events = stored.filter((object): object is KubeEvent => object.kind === 'Event');
  const firstRefusalEvent = getUnschedulableEvents(history).find(
    (event) => event >= since && event < eventCount,
  );
  const pods = stored
    .filter((object): object is Pod => object.kind === 'Pod')
    .map((pod): PlacementPod => {
      const event = findLatestNote('search', pod)?.event ?? -1;
      const latestReview = event < 0 ? null : reviewAt(event);
      // An earlier pod may have had the same name.
      const review = latestReview?.pod.metadata.uid === pod.metadata.uid ? latestReview : null;
      const decisionEvent = review === null ? -1 : event;
      return {
        id: `pod/${getObjectKey(pod)}`,
        pod,
        requests: getPodRequests(pod).requests,
        createdAt: toRunMicros(epoch, pod.metadata.creationTimestamp),
        createRevision: entries.get(`/registry/pods/${getObjectKey(pod)}`)?.create ?? 0,
        // A lesson may begin right after the decision, before the binding.
        isNew: !pod.spec.nodeName || decisionEvent >= Math.max(0, since - 1),
        review,
        decisionEvent,
        countdown: getCountdown(pod, epoch, findLatestNote('eviction', pod)),
        events: events
          .filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid)
          .map(({ reason }) => reason),
      };
    });
  const rank = ({ pod, decisionEvent }: PlacementPod) =>
    pod.spec.nodeName ? decisionEvent : eventCount;
  return {
    kind: 'placement',
    id: 'placement',
    nodes: [...buildSnapshotFromObjects(stored).nodes.values()].flatMap(
      ({ name, node, allocatable, requested }) =>
        node === null
          ? []
          : {
              id: `node/${name}`,
              name,
              node,
              allocatable,
              requested,
              memory: readMemory(world, name),
              initialLabels: findKubelet(world, name)?.spec.labels,
            },
    ),
    pods: pods.sort((a, b) => rank(a) - rank(b) || a.createdAt - b.createdAt),
    deployments: stored.filter((object): object is Deployment => object.kind === 'Deployment'),
    firstRefusal: firstRefusalEvent === undefined ? null : reviewAt(firstRefusalEvent),
    evictions: getEvictions(history).filter(({ event }) => event >= since && event < eventCount),
    submitted: readSubmitted(listPodCreations({ history, eventCount }).at(-1)),
  };
}

function findKubelet({ entities }: QueryContext['world'], node: string): KubeletState | undefined {
  return entities.get(`kubelet/${node}`)?.state as KubeletState | undefined;
}

function readMemory(world: QueryContext['world'], node: string): NodeMemory | undefined {
  const { at } = world;
  const kubelet = findKubelet(world, node);
  if (kubelet === undefined) return undefined;
  const { spec, machine } = kubelet;
  const thresholds = spec.eviction.thresholds.filter(({ resource }) => resource === 'memory');
  return {
    capacityBytes: toWholeUnits(spec.capacity.memory),
    thresholdBytes: Math.max(0, ...thresholds.map(({ bytes }) => bytes)),
    usedByPod: Object.fromEntries(
      [...machine.pods.values()].map((pod) => [pod.uid, getPodMemoryBytes(machine, pod, at)]),
    ),
    killedAtByPod: Object.fromEntries(
      [...machine.pods.values()].map((pod) => [pod.uid, getBytesAtKill(pod, at)]),
    ),
  };
}

function getBytesAtKill({ containers }: RuntimePod, now: Micros): number {
  const killed = containers.findLast(({ end }) => end?.reason === 'OOMKilled' && end.at <= now);
  return killed?.end ? getContainerBytes(killed, 'memory', killed.end.at) : 0;
}

function getCountdown(
  { metadata }: Pod,
  epoch: Micros,
  eviction: IndexedNote | undefined,
): Countdown | null {
  const { deletionTimestamp, deletionGracePeriodSeconds: seconds = 0 } = metadata;
  if (deletionTimestamp !== undefined)
    return { kind: 'grace', seconds, until: toRunMicros(epoch, deletionTimestamp) };
  if (typeof eviction?.seconds !== 'number') return null;
  return {
    kind: 'toleration',
    seconds: eviction.seconds,
    until: eviction.at + eviction.seconds * 1_000_000,
  };
}
