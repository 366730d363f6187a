/**
 * A summary of the cluster's state after one event (outages, nodes, pods, user traffic), from which
 * captions are chosen.
 */

import type { ApiServerState } from '../../../sim/apiserver/types';
import type { ClusterWorld, RunHistory } from '../../../sim/cluster/contract';
import { listWaits, type Wait } from '../../../sim/controller-manager/view-models/waits';
import { getNewestStore, listMembers } from '../../../sim/etcd/members';
import { getKeysAt, toPrefixInterval } from '../../../sim/etcd/mvcc/keys';
import { sumBy } from '../../../sim/kernel/lists';
import { SECOND } from '../../../sim/kernel/time';
import type { Micros, SimEvent } from '../../../sim/kernel/types';
import { getObjectKey } from '../../../sim/kube/api';
import { isReady } from '../../../sim/kube/conditions';
import type { Deployment, KubeObject, Node, Pod, Service } from '../../../sim/kube/types';
import { readTraffic } from '../../../sim/kube-proxy/users';
import { countMembers } from '../../command-steps/stalls';
import { parseStoredValue } from '../../writeIndex';
import { hasNote } from '../notes';
import { type Component, getPartState, isWorking, listParts, type Part } from './parts';

export interface Status {
  readonly world: ClusterWorld;
  readonly parts: readonly Part[];
  readonly hasQuorum: boolean;
  /** Why no object can change, if that is so. */
  readonly outage: 'etcdOff' | 'noQuorum' | 'apiServerOff' | 'etcdCut' | null;
  readonly nodes: readonly Node[];
  /** Excludes pods that have finished or are being deleted. */
  readonly pods: readonly Pod[];
  readonly terminatingPods: readonly Pod[];
  readonly deployments: readonly Deployment[];
  readonly balancers: readonly Service[];
  readonly waits: readonly Wait[];
}

/** Whether users are served is decided from the requests of this recent period. */
export const USERS_WINDOW_MICROS = 3 * SECOND;

export function readStatus(history: RunHistory, eventCount: number, at: Micros): Status {
  const world = history.worldAt(eventCount);
  const parts = listParts(world);
  const { connected, total } = countMembers(world);
  const hasQuorum = connected * 2 > total;
  const pods = listStored<Pod>(world, 'pods').filter(
    ({ status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed',
  );
  return {
    world,
    parts,
    hasQuorum,
    outage: findOutage(parts, hasQuorum),
    nodes: listStored<Node>(world, 'minions'),
    pods: pods.filter(({ metadata }) => !metadata.deletionTimestamp),
    terminatingPods: pods.filter(({ metadata }) => metadata.deletionTimestamp),
    deployments: listStored<Deployment>(world, 'deployments'),
    balancers: listStored<Service>(world, 'services/specs').filter(
      ({ spec }) => spec.type === 'LoadBalancer',
    ),
    waits: listWaits({ history, world, at, eventCount }),
  };
}

function findOutage(parts: readonly Part[], hasQuorum: boolean): Status['outage'] {
  const members = getParts({ parts }, 'etcd');
  if (!members.some(({ isOn }) => isOn)) return 'etcdOff';
  if (!hasQuorum) return 'noQuorum';
  if (!isAvailable({ parts }, 'apiserver')) return 'apiServerOff';
  return members.some(isWorking) ? null : 'etcdCut';
}

export function listStoredValues(world: ClusterWorld, resource: string) {
  const store = getNewestStore(listMembers(world));
  return store ? getKeysAt(store, toPrefixInterval(`/registry/${resource}/`), store.revision) : [];
}

/** Lists a resource's objects in etcd, without those of kube-system and malformed values. */
function listStored<T extends KubeObject>(world: ClusterWorld, resource: string): T[] {
  return listStoredValues(world, resource)
    .filter(({ key }) => !key.includes('/kube-system/'))
    .map(({ value }) => parseStoredValue(value))
    .filter(({ metadata, spec, status }) => metadata && spec && status) as unknown as T[];
}

export function getParts({ parts }: Pick<Status, 'parts'>, component: Component): Part[] {
  return parts.filter((part) => part.component === component);
}

export function isAvailable(status: Pick<Status, 'parts'>, component: Component): boolean {
  return getParts(status, component).some(isWorking);
}

export function findNodePart(status: Status, name: string | undefined): Part | undefined {
  return getParts(status, 'node').find((part) => part.name === name);
}

export function isOnWorkingNode(status: Status, { spec }: Pod): boolean {
  const node = findNodePart(status, spec.nodeName);
  return node !== undefined && isWorking(node);
}

export function getPodId(pod: Pod): string {
  return `pod/${getObjectKey(pod)}`;
}

/** A pod on a node that is off stays Ready in the API until the node's grace period ends. */
export function countReadyPods(status: Status): number {
  return status.pods.filter((pod) => isReady(pod) && findNodePart(status, pod.spec.nodeName)?.isOn)
    .length;
}

/** The pods that the Deployments want, and those that exist for them. */
export function countReplicas({ deployments, pods }: Status) {
  const keys = new Set(deployments.map(getObjectKey));
  const owned = pods.filter(({ metadata }) => {
    const replicaSet = metadata.ownerReferences?.[0]?.name ?? '';
    return keys.has(`${metadata.namespace}/${replicaSet.replace(/-[^-]+$/, '')}`);
  });
  return { wants: sumBy(deployments, ({ spec }) => spec.replicas ?? 1), has: owned.length };
}

export function isUninitialized({ spec }: Node): boolean {
  return spec.taints?.some(({ key }) => key.endsWith('/uninitialized')) ?? false;
}

export function hasAddress({ status }: Service): boolean {
  return (status?.loadBalancer?.ingress?.length ?? 0) > 0;
}

export function isApiServing(status: Status): boolean {
  return getParts(status, 'apiserver').some((server) => {
    const { cache, etcd } = getPartState<ApiServerState>(status.world, server);
    return server.isOn && cache.isReady && etcd.isOpen;
  });
}

export function hasUsers({ world }: Status): boolean {
  return Object.keys(readTraffic(world.entities)?.loads ?? {}).length > 0;
}

export type UsersVerdict = 'served' | 'someFail' | 'allFail' | null;

/** How the users' latest requests have ended; null if none has. */
export function judgeUsers({ world }: Status): UsersVerdict {
  const since: Micros = world.at - USERS_WINDOW_MICROS;
  const outcomes = Object.values(readTraffic(world.entities)?.services ?? {})
    .flatMap(({ requests }) => requests)
    .filter(({ source, sentAt }) => source === 'load' && sentAt >= since)
    .flatMap(({ result }) => result?.outcome ?? []);
  if (outcomes.length === 0) return null;
  if (outcomes.every((outcome) => outcome === 'served')) return 'served';
  return outcomes.includes('served') ? 'someFail' : 'allFail';
}

/**
 * Lists the milestones of a working cluster that hold now, such as `podsReady`. A milestone that a
 * user's action newly reaches can check off an item of the scenario's `tries`.
 */
export function listStages(status: Status): string[] {
  const { pods, nodes, deployments, balancers } = status;
  const stages = {
    etcdServing: status.hasQuorum,
    apiServing: status.outage === null && isApiServing(status),
    deploymentStored: deployments.length > 0,
    podsCreated: pods.length > 0,
    podsBound: pods.length > 0 && pods.every(({ spec }) => spec.nodeName),
    podsReady: pods.length > 0 && countReadyPods(status) === pods.length,
    nodesInitialized: nodes.length > 0 && !nodes.some(isUninitialized),
    loadBalancerReady: balancers.some(hasAddress),
    usersServed: judgeUsers(status) === 'served',
  };
  return Object.entries(stages).flatMap(([stage, holds]) => (holds ? [stage] : []));
}

const STATUS_KEY = /^\/registry\/(pods|minions|deployments|services)\//;

/** Whether an event may change the parts or objects of a `Status`. */
export function mayChangeStatus(event: SimEvent): boolean {
  return (
    event.kind === 'action' ||
    hasNote(
      event,
      ({ reason, data }) =>
        reason === 'elected' ||
        reason === 'leaseLost' ||
        (reason === 'stored' && STATUS_KEY.test(data.key)),
    )
  );
}
