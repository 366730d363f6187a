/**
 * Extracts pods, ReplicaSets and Nodes from the simulation, for the game levels in which the
 * student makes the decisions of a controller.
 */

import { buildPodView, type PodView } from '../../../sim/apiserver/objectViews';
import type { InstanceReply, NodeKnowledge } from '../../../sim/cloud-controller-manager/takenOver';
import {
  type CloudMachine,
  type CloudReply,
  PROVIDER_ID,
  type ProviderState,
} from '../../../sim/cloud-controller-manager/types';
import type { ClusterWorld } from '../../../sim/cluster/contract';
import { compareByCreationTime } from '../../../sim/controller-manager/controllers/deployment/rollout';
import type {
  RolloutKnowledge,
  RolloutReason,
} from '../../../sim/controller-manager/controllers/deployment/takenOver';
import type {
  PodCountKnowledge,
  PodCountReason,
} from '../../../sim/controller-manager/controllers/takenOver';
import { toCountChange } from '../../../sim/controller-manager/moves';
import { getControllerRef } from '../../../sim/controller-manager/runtime/caches';
import { isPodActive } from '../../../sim/controller-manager/runtime/pods';
import type { DelayedWatch } from '../../../sim/controller-manager/runtime/watchDelay';
import type { ControllersState } from '../../../sim/controller-manager/types';
import type { SimEvent, Turn } from '../../../sim/kernel/types';
import type { ApiRequest, ApiWatch } from '../../../sim/kube/api';
import { isReady } from '../../../sim/kube/conditions';
import type { Deployment, Node, Pod, ReplicaSet } from '../../../sim/kube/types';
import { getOutcome } from '../../outcome';
import type { Scenario } from '../../types';
import type { ObserverContext, RoleObserver } from '../types';
import { findApiRequest } from './apiRequests';

/**
 * A picture is the true state, shown afterwards. A board is what the student sees at a decision.
 */
export type ControllerPicture = CountPicture | RolloutPicture | CloudPicture;
export type ControllerBoard = CountBoard | RolloutBoard | CloudBoard;
export type ControllerReason = PodCountReason | RolloutReason | null;

export type ShownPod = Pick<
  PodView,
  'name' | 'node' | 'phase' | 'printedStatus' | 'isReady' | 'isEnding'
>;

export interface CountPicture {
  readonly type: 'count';
  readonly wanted: number;
  /** The active pods, oldest first. */
  readonly pods: readonly ShownPod[];
  /** The pods in the controller's cache; null while its process is down. */
  readonly cached: readonly ShownPod[] | null;
}

export interface CountBoard {
  readonly type: 'count';
  readonly name: string;
  readonly wanted: number;
  readonly pods: readonly ShownPod[];
  /**
   * The newest watch event for a ReplicaSet or a pod; null if none has arrived since the last
   * start.
   */
  readonly event: {
    readonly type: string;
    readonly kind: string;
    readonly name: string;
    readonly isDeletion: boolean;
  } | null;
}

export interface ShownReplicaSet {
  readonly name: string;
  readonly image: string;
  readonly size: number;
  readonly available: number;
}

export interface RolloutBoard {
  readonly type: 'rollout';
  readonly wanted: number;
  /** Oldest first, so the new ReplicaSet is last. Old ReplicaSets without pods are left out. */
  readonly sets: readonly ShownReplicaSet[];
}

export interface RolloutPicture extends RolloutBoard {
  readonly sets: readonly (ShownReplicaSet & { readonly pods: readonly ShownPod[] })[];
}

export interface CloudPicture {
  readonly type: 'cloud';
  readonly machines: readonly {
    readonly name: string;
    readonly state: CloudMachine['state'];
    readonly node: 'Ready' | 'NotReady' | 'missing';
  }[];
}

export interface CloudBoard {
  readonly type: 'cloud';
  readonly name: string;
  /** The Node's Ready condition. */
  readonly status: string;
  readonly message: string;
  readonly reply: InstanceReply | null;
}

export const controllerRoleObserver: RoleObserver<ControllerPicture> = {
  observe,
  // The picture is read from etcd, the controller and the cloud provider, so events delivered to a
  // kubelet, the scheduler or the API server cannot change it.
  mayChangePicture: ({ to }) => !/^(kubelet|scheduler|apiserver)\//.test(to),
  toPageData: (turn, _, earlier) => ({ known: toBoard(turn, earlier), reason: turn.reason }),
  listRequests,
};

function observe(world: ClusterWorld, { runContext, scenario }: ObserverContext) {
  const { objects = {} } = getOutcome(world, runContext);
  const { kinds, entities } = getLevel(scenario);
  // The casts below are safe: each resource holds only objects of one kind, and each entity's ID
  // determines the type of its state.
  if (kinds.includes('node')) {
    const provider = world.entities.get(PROVIDER_ID)?.state as ProviderState | undefined;
    return observeCloud(provider?.machines ?? [], (objects.nodes ?? {}) as Record<string, Node>);
  }
  const pods = Object.values(objects.pods ?? {}) as Pod[];
  const sets = (Object.values(objects.replicasets ?? {}) as ReplicaSet[]).filter(isInDefault);
  if (kinds.includes('rollout')) {
    const [deployment] = (Object.values(objects.deployments ?? {}) as Deployment[]).filter(
      isInDefault,
    );
    return observeRollout(deployment?.spec.replicas ?? 0, sets, pods);
  }
  const manager = world.entities.get(entities[0] ?? '')?.state as ControllersState | undefined;
  const informer = manager?.connection.informers.get('pods');
  const cached = informer?.hasSynced ? ([...informer.objects.values()] as Pod[]) : null;
  const [set] = sets;
  return {
    type: 'count',
    wanted: set?.spec.replicas ?? 0,
    pods: listPods(set, pods),
    cached: cached && listPods(set, cached),
  } satisfies CountPicture;
}

function getLevel({ lab }: Scenario) {
  return lab?.takeover ?? { kinds: [] as string[], entities: [] };
}

function observeCloud(
  machines: readonly CloudMachine[],
  nodes: Readonly<Record<string, Node>>,
): CloudPicture {
  const getStatus = (node: Node | undefined) => {
    if (node === undefined) return 'missing';
    return isReady(node) ? 'Ready' : 'NotReady';
  };
  return {
    type: 'cloud',
    machines: machines
      .filter(({ state }) => state !== 'unborn')
      .map(({ name, state }) => ({ name, state, node: getStatus(nodes[name]) })),
  };
}

function observeRollout(wanted: number, sets: ReplicaSet[], pods: readonly Pod[]): RolloutPicture {
  const shown = sets
    .toSorted(compareByCreationTime)
    .map((set) => ({ ...toShownSet(set), pods: listPods(set, pods) }));
  return {
    type: 'rollout',
    wanted,
    sets: shown.filter((set) => set.size + set.pods.length > 0 || set === shown.at(-1)),
  };
}

function isInDefault({ metadata }: ReplicaSet | Deployment): boolean {
  return metadata.namespace === 'default';
}

function listPods(set: ReplicaSet | undefined, pods: readonly Pod[]): ShownPod[] {
  return toShownPods(
    pods.filter((pod) => isPodActive(pod) && getControllerRef(pod)?.uid === set?.metadata.uid),
  );
}

function toShownPods(pods: readonly Pod[]): ShownPod[] {
  const getSortKey = ({ metadata }: Pod) => `${metadata.creationTimestamp} ${metadata.name}`;
  return pods
    .toSorted((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1))
    .map((pod) => {
      const { name, node, phase, printedStatus, isReady, isEnding } = buildPodView(pod);
      return { name, node, phase, printedStatus, isReady, isEnding };
    });
}

function toShownSet({ metadata, spec, status }: ReplicaSet): ShownReplicaSet {
  return {
    name: metadata.name,
    image: spec.template.spec.containers[0]?.image ?? '',
    size: spec.replicas,
    available: Math.min(status?.availableReplicas ?? 0, spec.replicas),
  };
}

/**
 * Builds the board from `known`, the controller's data at the decision, whose type depends on
 * `kind`.
 */
function toBoard({ kind, known, entity }: Turn, earlier: readonly SimEvent[]): ControllerBoard {
  if (kind === 'node') {
    const { node, reply } = known as NodeKnowledge;
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
    const { status = 'Unknown', message = '' } = ready ?? {};
    return { type: 'cloud', name: node.metadata.name, status, message, reply };
  }
  if (kind === 'rollout') {
    const { deployment, old, newest } = known as RolloutKnowledge;
    const active = old.filter(({ spec }) => spec.replicas > 0).sort(compareByCreationTime);
    const sets = [...active, newest].map(toShownSet);
    return { type: 'rollout', wanted: deployment.spec.replicas, sets };
  }
  const { replicaSet, pods } = known as PodCountKnowledge;
  return {
    type: 'count',
    name: replicaSet.metadata.name,
    wanted: replicaSet.spec.replicas,
    pods: toShownPods(pods),
    event: findNewestEvent(earlier.filter(({ to }) => to === entity)),
  };
}

function findNewestEvent(received: readonly SimEvent[]): CountBoard['event'] {
  const sinceStart = received.slice(
    received.findLastIndex(({ body }) => body.type === 'START') + 1,
  );
  // A delayed informer receives each message twice: as `ApiWatch` from the network, and later as
  // `DELAYED_WATCH` from a timer. For pods, only the second delivery is used then.
  const isDelayed = received.some(({ body }) => body.type === 'DELAYED_WATCH');
  const newest = sinceStart
    .flatMap(({ body }) => {
      if (body.type === 'DELAYED_WATCH') return (body as DelayedWatch).watch.events;
      if (body.type !== 'ApiWatch') return [];
      return (body as ApiWatch).events.filter(({ object }) => !isDelayed || object.kind !== 'Pod');
    })
    .findLast(({ type, object }) => type !== 'BOOKMARK' && /^(Pod|ReplicaSet)$/.test(object.kind));
  if (newest === undefined) return null;
  const { type, object } = newest;
  const isDeletion = type === 'DELETED' || object.metadata.deletionTimestamp !== undefined;
  return { type, kind: object.kind, name: object.metadata.name, isDeletion };
}

function listRequests(turn: Turn, later: readonly SimEvent[]): string[] {
  const choice = turn.move ?? turn.componentChoice;
  const find = (method: string, path: RegExp) =>
    findApiRequest(turn, later, (request) => request.method === method && path.test(request.path));
  if (turn.kind === 'rollout') return choice === 'wait' ? [] : find('PUT', /\/replicasets\/[^/]+$/);
  if (turn.kind === 'node') {
    if (choice === 'ask') return [describeCloudCall(turn.subject, later)];
    return choice === 'delete' ? find('DELETE', /\/nodes\//) : [];
  }
  // The other decisions are the ReplicaSet controller's. Their moves create or delete some pods.
  const change = toCountChange(choice);
  const method = change > 0 ? 'POST' : 'DELETE';
  return later
    .filter(({ from, body }) => from === turn.entity && body.type === 'ApiRequest')
    .map(({ body }) => body as ApiRequest)
    .filter((request) => request.method === method && /\/pods(\/|$)/.test(request.path))
    .slice(0, Math.abs(change))
    .flatMap(({ id }) => findApiRequest(turn, later, (request) => request.id === id));
}

/** Formats the `InstanceExists` call for `node`, followed by its reply if that has arrived. */
function describeCloudCall(node: string, later: readonly SimEvent[]): string {
  // Skips the event in which the decision was made, since it may be the reply to an earlier call.
  const reply = later
    .slice(1)
    .map(({ body }) => body as CloudReply)
    .find(
      ({ type, call, about }) =>
        type === 'CloudReply' && call === 'InstanceExists' && about === node,
    );
  const call = `InstanceExists(${node})`;
  return reply ? `${call} ${reply.error === '' ? reply.said : reply.code}` : call;
}
