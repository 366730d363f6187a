/**
 * Extracts pods, ReplicaSets and Nodes from the simulation, for the levels in which the student
 * makes the decisions of a controller.
 */

import type { SimEvent, Turn } from '../../../sim/base/kernel/types';
import { buildPodView, type PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type {
  InstanceReply,
  NodeKnowledge,
} from '../../../sim/control-plane/cloud-controller-manager/takenOver';
import {
  type CloudMachine,
  type CloudReply,
  PROVIDER_ID,
  type ProviderState,
} from '../../../sim/control-plane/cloud-controller-manager/types';
import { compareByCreationTime } from '../../../sim/control-plane/controller-manager/controllers/deployment/rollout';
import type {
  RolloutKnowledge,
  RolloutReason,
} from '../../../sim/control-plane/controller-manager/controllers/deployment/takenOver';
import type {
  PodCountKnowledge,
  PodCountReason,
} from '../../../sim/control-plane/controller-manager/controllers/takenOver';
import { toCountChange } from '../../../sim/control-plane/controller-manager/moves';
import type { ApiRequest } from '../../../sim/kube/api/api';
import { isReady } from '../../../sim/kube/api/conditions';
import type { Deployment, Node, Pod, ReplicaSet } from '../../../sim/kube/api/types';
import { REVISION_ANNOTATION } from '../../../sim/kube/api/wellKnownNames';
import type { ClusterWorld } from '../../../sim/kube/contract/contract';
import { getControllerRef } from '../../../sim/kube/controller-runtime/caches';
import { isPodActive } from '../../../sim/kube/controller-runtime/pods';
import type { ControllersState } from '../../../sim/kube/controller-runtime/types';
import type { KubeletState } from '../../../sim/nodes/host/kubeletTypes';
import type { Scenario } from '../../format/types';
import { getOutcome } from '../../run/outcome';
import type { ObserverContext, RoleObserver } from '../types';
import { findApiRequest } from './apiRequests';
import { type CountNews, findCountNews } from './countNews';
import { readUsersState, type UsersState } from './users';

/** How long it takes until too few pods have queued so much work that requests time out. */
const OVERLOAD_MICROS = 3_500_000;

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

export interface ReplicaSetName {
  readonly name: string;
  /** Its Deployment's revision, or 0 if it has none. */
  readonly revision: number;
}

/** What the ReplicaSet controller's cache holds. */
interface CountCache extends ReplicaSetName {
  readonly wanted: number;
  /** The active pods, oldest first. */
  readonly pods: readonly ShownPod[];
  readonly news: CountNews | null;
}

export interface CountPicture extends ReplicaSetName {
  readonly type: 'count';
  readonly wanted: number;
  readonly pods: readonly ShownPod[];
  /** Null while the controller's process is down. */
  readonly cache: CountCache | null;
  readonly users: UsersState | null;
}

export interface CountBoard extends CountCache {
  readonly type: 'count';
}

export interface ShownReplicaSet extends ReplicaSetName {
  readonly image: string;
  readonly size: number;
  readonly available: number;
}

export interface RolloutBoard {
  readonly type: 'rollout';
  /** The Deployment's name. */
  readonly name: string;
  readonly wanted: number;
  /** Oldest first, so the new ReplicaSet is last. Old ReplicaSets without pods are left out. */
  readonly sets: readonly ShownReplicaSet[];
}

export interface RolloutPicture extends RolloutBoard {
  readonly sets: readonly (ShownReplicaSet & { readonly pods: readonly ShownPod[] })[];
  readonly users: UsersState | null;
}

export interface ShownMachine {
  readonly name: string;
  readonly state: CloudMachine['state'];
  /** The names of the pods that really run on the machine. */
  readonly running: readonly string[];
  readonly node: 'Ready' | 'NotReady' | 'missing';
  /** The pods that the API server lists for the Node. */
  readonly pods: readonly ShownPod[];
}

export interface CloudPicture {
  readonly type: 'cloud';
  readonly machines: readonly ShownMachine[];
  /** Gives each move a frame, although keeping a Node changes nothing. */
  readonly moveCount: number;
}

export interface CloudBoard {
  readonly type: 'cloud';
  readonly name: string;
  readonly reply: InstanceReply | null;
}

export const controllerRoleObserver: RoleObserver<ControllerPicture> = {
  observe,
  // What a kubelet does shows in the picture once it has reported it.
  mayChangePicture: ({ to }) => !/^(kubelet|scheduler|apiserver)\//.test(to),
  toPageData: (turn, scenario, earlier) => ({
    known: toBoard(turn, scenario, earlier),
    reason: turn.reason,
  }),
  listRequests,
  findDelayedHarm({ move }) {
    if (move === 'shrink-old') return { duration: OVERLOAD_MICROS, idleMove: 'wait' };
    return move?.startsWith('delete-') ? { duration: OVERLOAD_MICROS, idleMove: 'nothing' } : null;
  },
};

function observe(world: ClusterWorld, context: ObserverContext): ControllerPicture {
  const { objects = {} } = getOutcome(world, context.runContext);
  const { kinds } = getLevel(context.scenario);
  // The casts below are safe: each resource holds only objects of one kind, and each entity's ID
  // determines the type of its state.
  const nodes = (objects.nodes ?? {}) as Record<string, Node>;
  const pods = (Object.values(objects.pods ?? {}) as Pod[]).filter(isInDefault);
  if (kinds.includes('node')) return observeCloud(world, nodes, pods);
  const sets = (Object.values(objects.replicasets ?? {}) as ReplicaSet[]).filter(isInDefault);
  const users = readUsersState(world);
  if (kinds.includes('rollout')) {
    const deployment = (Object.values(objects.deployments ?? {}) as Deployment[]).find(isInDefault);
    const wanted = deployment?.spec.replicas ?? 0;
    const name = deployment?.metadata.name ?? '';
    return { type: 'rollout', name, wanted, sets: listShownSets(sets, pods), users };
  }
  const [set] = sets;
  return {
    type: 'count',
    ...readName(set),
    wanted: set?.spec.replicas ?? 0,
    pods: listPods(set, pods),
    cache: observeCache(world, context),
    users,
  };
}

function observeCache(
  world: ClusterWorld,
  { scenario, events }: ObserverContext,
): CountCache | null {
  const [entity = ''] = getLevel(scenario).entities;
  const manager = world.entities.get(entity)?.state as ControllersState | undefined;
  const pods = manager?.connection.informers.get('pods');
  const sets = manager?.connection.informers.get('replicasets');
  if (!pods?.hasSynced || !sets?.hasSynced) return null;
  const set = ([...sets.objects.values()] as ReplicaSet[]).find(isInDefault);
  const lastMove = world.script.turns?.at(-1)?.event ?? 0;
  const sinceLastMove = events.slice(events.findLastIndex(({ id }) => id <= lastMove) + 1);
  return {
    ...readName(set),
    wanted: set?.spec.replicas ?? 0,
    pods: listPods(set, [...pods.objects.values()] as Pod[]),
    news: findCountNews(entity, scenario, sinceLastMove),
  };
}

function getLevel({ lab }: Scenario) {
  return lab?.takeover ?? { kinds: [] as string[], entities: [] };
}

function observeCloud(
  world: ClusterWorld,
  nodes: Readonly<Record<string, Node>>,
  pods: readonly Pod[],
): CloudPicture {
  const provider = world.entities.get(PROVIDER_ID)?.state as ProviderState | undefined;
  const getStatus = (node: Node | undefined) => {
    if (node === undefined) return 'missing';
    return isReady(node) ? 'Ready' : 'NotReady';
  };
  const machines = (provider?.machines ?? []).filter(({ state }) => state !== 'unborn');
  return {
    type: 'cloud',
    moveCount: world.script.turns?.length ?? 0,
    machines: machines.map(({ name, state }) => ({
      name,
      state,
      running: state === 'running' ? listRunningPods(world, name) : [],
      node: getStatus(nodes[name]),
      pods: toShownPods(pods.filter(({ spec }) => spec.nodeName === name)),
    })),
  };
}

function listRunningPods({ entities, at }: ClusterWorld, node: string): string[] {
  const kubelet = entities.get(`kubelet/${node}`)?.state as KubeletState | undefined;
  return [...(kubelet?.machine.pods.values() ?? [])]
    .filter(({ containers }) => containers.some(({ end }) => !end || end.at > at))
    .flatMap(({ uid }) => kubelet?.workers.get(uid)?.pod ?? [])
    .filter(isInDefault)
    .map(({ metadata }) => metadata.name);
}

function listShownSets(sets: readonly ReplicaSet[], pods: readonly Pod[]): RolloutPicture['sets'] {
  const shown = sets
    .toSorted(compareByCreationTime)
    .map((set) => ({ ...toShownSet(set), pods: listPods(set, pods) }));
  // The newest two keep their places even without pods.
  return shown.filter((set, i) => set.size + set.pods.length > 0 || i >= shown.length - 2);
}

function isInDefault({ metadata }: ReplicaSet | Deployment | Pod): boolean {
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

function readName(set: Pick<ReplicaSet, 'metadata'> | undefined): ReplicaSetName {
  const revision = Number(set?.metadata.annotations?.[REVISION_ANNOTATION] ?? 0);
  return { name: set?.metadata.name ?? '', revision };
}

function toShownSet(set: ReplicaSet): ShownReplicaSet {
  const { spec, status } = set;
  return {
    ...readName(set),
    image: spec.template.spec.containers[0]?.image ?? '',
    size: spec.replicas,
    available: Math.min(status?.availableReplicas ?? 0, spec.replicas),
  };
}

/**
 * Builds the board from `known`, the controller's data at the decision, whose type depends on
 * `kind`.
 */
function toBoard(
  { kind, known, entity }: Turn,
  scenario: Scenario,
  earlier: readonly SimEvent[],
): ControllerBoard {
  if (kind === 'node') {
    const { node, reply } = known as NodeKnowledge;
    return { type: 'cloud', name: node.metadata.name, reply };
  }
  if (kind === 'rollout') {
    const { deployment, old, newest } = known as RolloutKnowledge;
    const active = old.filter(({ spec }) => spec.replicas > 0).sort(compareByCreationTime);
    const sets = [...active, newest].map(toShownSet);
    return {
      type: 'rollout',
      name: deployment.metadata.name,
      wanted: deployment.spec.replicas,
      sets,
    };
  }
  const { replicaSet, pods } = known as PodCountKnowledge;
  return {
    type: 'count',
    ...readName(replicaSet),
    wanted: replicaSet.spec.replicas,
    pods: toShownPods(pods),
    news: findCountNews(entity, scenario, earlier),
  };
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
