/**
 * A summary of the cluster's state after one event (outages, nodes, pods, user traffic), from which
 * captions are chosen.
 */

import type { History } from '../player/history';
import { parseStoredValue } from '../player/writeIndex';
import { sumBy } from '../sim/base/kernel/lists';
import { memoizeByIdentity } from '../sim/base/kernel/memoize';
import type { Micros, SimEvent } from '../sim/base/kernel/types';
import type { KubectlCommand, KubectlState } from '../sim/clients/kubectl/types';
import { listWaits, type Wait } from '../sim/cluster/inspection/controller-manager/waits';
import type { ApiServerState } from '../sim/control-plane/apiserver/types';
import {
  type CloudReply,
  PROVIDER_ID,
  type ProviderState,
} from '../sim/control-plane/cloud-controller-manager/types';
import { getNewestStore, listMembers } from '../sim/control-plane/etcd/members';
import { getObjectKey } from '../sim/kube/api/api';
import { isReady } from '../sim/kube/api/conditions';
import type { ResourceQuota } from '../sim/kube/api/quotas';
import type { Deployment, KubeObject, Node, Pod, Service } from '../sim/kube/api/types';
import type { Destination } from '../sim/kube/component-base/connection';
import type { ClusterWorld, RunHistory } from '../sim/kube/contract/contract';
import { listStates } from '../sim/kube/contract/entities';
import { getKeysAt, toPrefixInterval } from '../sim/kube/etcd-api/keys';
import type { KeyValue } from '../sim/kube/etcd-api/types';
import { findHost } from '../sim/nodes/host/hostLookup';
import type { UsersStatus } from '../sim/nodes/host/serviceTypes';
import { readTraffic } from '../sim/nodes/kube-proxy/users';
import { listStoredRoutes, readUsersStatus } from '../sim/nodes/kube-proxy/usersStatus';
import { ClusterMoment } from './clusterMoment';
import { diagnoseComponent, diagnoseServerFlags } from './components/availability';
import { readEtcdStatus } from './etcd/etcdStatus';
import { diagnoseQuorum } from './etcd/quorum';
import {
  type Component,
  type ComponentInstance,
  getInstanceState,
  isWorking,
  listInstances,
} from './instances';
import { hasNote } from './notes';

export type Outage =
  | 'etcdOff'
  | 'noQuorum'
  | 'apiServerOff'
  | 'etcdCut'
  | 'etcdSlow'
  | 'etcdUnlisted'
  | 'apiLoopback'
  | 'apiUntrusted';

export interface Status {
  readonly world: ClusterWorld;
  readonly now: Micros;
  /** The wall-clock time at which the run starts. */
  readonly epoch: Micros;
  readonly instances: readonly ComponentInstance[];
  readonly hasQuorum: boolean;
  /** Why no object can change, if that is so. */
  readonly outage: Outage | null;
  /** etcd and the API server can each have a reason. */
  readonly outages: readonly Outage[];
  readonly nodes: readonly Node[];
  /** Excludes pods that have finished or are being deleted. */
  readonly pods: readonly Pod[];
  readonly terminatingPods: readonly Pod[];
  readonly deployments: readonly Deployment[];
  readonly balancers: readonly Service[];
  readonly waits: readonly Wait[];
  readonly commands: readonly KubectlCommand[];
  /** Of each Service that has a load. */
  readonly users: readonly UsersStatus[];
  /** For a diagnosis that needs the latest failed requests too. */
  getMoment(): ClusterMoment;
}

export function readStatus(history: RunHistory, eventCount: number, at: Micros): Status {
  const world = history.worldAt(eventCount);
  const instances = listInstances(world);
  const hasQuorum = diagnoseQuorum(world).kind === 'connected';
  const pods = listStored<Pod>(world, 'pods').filter(
    ({ status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed',
  );
  const outages = listOutages(history, world, instances, hasQuorum);
  let moment: ClusterMoment | undefined;
  return {
    getMoment() {
      moment ??= new ClusterMoment(history as History, eventCount, at);
      return moment;
    },
    world,
    now: at,
    epoch: history.runContext.cluster.kube?.epoch ?? 0,
    instances,
    hasQuorum,
    outage: outages[0] ?? null,
    outages,
    nodes: listStored<Node>(world, 'minions'),
    pods: pods.filter(({ metadata }) => !metadata.deletionTimestamp),
    terminatingPods: pods.filter(({ metadata }) => metadata.deletionTimestamp),
    deployments: listStored<Deployment>(world, 'deployments'),
    balancers: listStored<Service>(world, 'services/specs').filter(
      ({ spec }) => spec.type === 'LoadBalancer',
    ),
    waits: listWaits({ history, world, at, eventCount }),
    commands: listStates<KubectlState>(world, 'kubectl')[0]?.commands ?? [],
    users: listUsedServices(world).map((key) => readUsersStatus(world.entities, key)),
  };
}

export function listOutages(
  history: RunHistory,
  world: ClusterWorld,
  instances: readonly ComponentInstance[],
  hasQuorum: boolean,
): Outage[] {
  return [
    findEtcdOutage(history, world, instances, hasQuorum),
    findServerOutage(world, instances),
  ].filter((outage) => outage !== null);
}

function findServerOutage(
  world: ClusterWorld,
  instances: readonly ComponentInstance[],
): Outage | null {
  if (!isAvailable({ instances }, 'apiserver')) return 'apiServerOff';
  const faults = listStates<ApiServerState>(world, 'apiserver').map(diagnoseServerFlags);
  return faults.includes(null) ? null : (faults[0] ?? null);
}

function findEtcdOutage(
  { runContext: { cluster } }: RunHistory,
  world: ClusterWorld,
  instances: readonly ComponentInstance[],
  hasQuorum: boolean,
): Outage | null {
  const { kind, instances: members } = diagnoseComponent(instances, 'etcd');
  if (kind === 'absent' || kind === 'off') return 'etcdOff';
  if (!hasQuorum) return 'noQuorum';
  if (kind === 'cutOff') return 'etcdCut';
  const { delay, electionTimeout, voterCount } = readEtcdStatus(world);
  if (voterCount > 1 && delay >= electionTimeout) return 'etcdSlow';
  // On machines, the user can change the API server's --etcd-servers.
  if (cluster.kube?.controlPlane) return null;
  const working = members.filter(isWorking);
  return working.some(({ name }) => cluster.etcd.members.includes(name)) ? null : 'etcdUnlisted';
}

/** A request that cannot reach the API server fails there, whatever the state of etcd. */
export function findFailureCause(status: Status): Status['outage'] {
  return status.outages.at(-1) ?? null;
}

export function listStoredValues(world: ClusterWorld, resource: string) {
  const store = getNewestStore(listMembers(world));
  return store ? getKeysAt(store, toPrefixInterval(`/registry/${resource}/`), store.revision) : [];
}

/** A narrator lists the same versions of objects many times. Parsing took 4 % of a story's time. */
const parseVersion = memoizeByIdentity(({ value }: KeyValue) => parseStoredValue(value));

/** Lists a resource's objects in etcd, without those of kube-system and malformed values. */
export function listStored<T extends KubeObject>(world: ClusterWorld, resource: string): T[] {
  return listStoredValues(world, resource)
    .filter(({ key }) => !key.includes('/kube-system/'))
    .map(parseVersion)
    .filter(({ metadata, spec, status }) => metadata && spec && status) as unknown as T[];
}

export function getInstances(
  { instances }: Pick<Status, 'instances'>,
  component: Component,
): ComponentInstance[] {
  return instances.filter((instance) => instance.component === component);
}

export function isAvailable(status: Pick<Status, 'instances'>, component: Component): boolean {
  const { kind } = diagnoseComponent(status.instances, component);
  return kind === 'running' || kind === 'restarting';
}

export function findNodeInstance(
  status: Pick<Status, 'instances'>,
  name: string | undefined,
): ComponentInstance | undefined {
  return getInstances(status, 'node').find((instance) => instance.name === name);
}

export function isOnWorkingNode(status: Status, { spec }: Pod): boolean {
  const node = findNodeInstance(status, spec.nodeName);
  return node !== undefined && isWorking(node);
}

/** The registered nodes that are off or cut off. */
export function listLostNodes(status: Status): ComponentInstance[] {
  const registered = new Set(status.nodes.map(({ metadata }) => metadata.name));
  return getInstances(status, 'node').filter(
    (instance) => !isWorking(instance) && registered.has(instance.name),
  );
}

/** The lost nodes that the control plane still considers Ready. */
export function listUnnoticedLostNodes(status: Status): string[] {
  return listLostNodes(status)
    .map(({ name }) => name)
    .filter((name) => isNodeReady(status, name));
}

/** Lists the unreachable nodes that still run deleted pods, which only their kubelet can stop. */
export function listNodesWithDeletedPods(status: Status): string[] {
  const running = status.terminatingPods.filter(({ metadata: { uid = '' }, spec }) => {
    const host = findHost(status.world.entities, spec.nodeName ?? '');
    return host?.machine.pods.get(uid)?.containers.some(({ end }) => !end);
  });
  return listLostNodes(status)
    .filter(({ name, isOn }) => isOn && running.some(({ spec }) => spec.nodeName === name))
    .map(({ name }) => name);
}

export function isNodeReady({ nodes }: Status, name: string): boolean {
  return nodes.some((node) => node.metadata.name === name && isReady(node));
}

export function hasPods({ pods }: Status, node: string): boolean {
  return pods.some(({ spec }) => spec.nodeName === node);
}

export function getPodId(pod: Pod): string {
  return `pod/${getObjectKey(pod)}`;
}

/** A pod on a node that is off stays Ready in the API until the node's grace period ends. */
export function countReadyPods(status: Pick<Status, 'instances' | 'pods'>): number {
  return status.pods.filter(
    (pod) => isReady(pod) && findNodeInstance(status, pod.spec.nodeName)?.isOn,
  ).length;
}

/** The pods that the Deployments want, and those that exist for them. */
export function countReplicas({ world, deployments, pods }: Status) {
  const listOwnedBy = (owners: readonly KubeObject[], objects: readonly KubeObject[]) => {
    const uids = new Set(owners.map(({ metadata }) => metadata.uid));
    return objects.filter(({ metadata }) => uids.has(metadata.ownerReferences?.[0]?.uid ?? ''));
  };
  const owned = listOwnedBy(listOwnedBy(deployments, listStored(world, 'replicasets')), pods);
  return { wants: sumBy(deployments, ({ spec }) => spec.replicas ?? 1), has: owned.length };
}

/** Finds a quota that counts fewer pods than exist, and so admits too many. */
export function findStaleQuotaCount({
  world,
  pods,
}: Status): { used: number; count: number } | null {
  for (const { metadata, spec, status } of listStored<ResourceQuota>(world, 'resourcequotas')) {
    // A quota with scopes may not count these pods.
    if (spec.scopes || spec.scopeSelector) continue;
    const used = Number(status?.used?.pods);
    const count = pods.filter((pod) => pod.metadata.namespace === metadata.namespace).length;
    if (used < count) return { used, count };
  }
  return null;
}

export function getProvider({ world }: Status): ProviderState | undefined {
  return world.entities.get(PROVIDER_ID)?.state as ProviderState | undefined;
}

export function isMachineDeleted(status: Status, node: string): boolean {
  const machines = getProvider(status)?.machines ?? [];
  return machines.some(({ name, state }) => name === node && state === 'deleted');
}

export function hasDeletedMachine(status: Status): boolean {
  return getProvider(status)?.machines.some(({ state }) => state === 'deleted') ?? false;
}

export function isUninitialized({ spec }: Node): boolean {
  return spec.taints?.some(({ key }) => key.endsWith('/uninitialized')) ?? false;
}

/** Whether the scheduler has tried the pod, and found no node for it. */
export function isUnschedulable({ spec, status }: Pod): boolean {
  const conditions = status.conditions ?? [];
  return !spec.nodeName && conditions.some(({ reason }) => reason === 'Unschedulable');
}

export function hasAddress({ status }: Service): boolean {
  return (status?.loadBalancer?.ingress?.length ?? 0) > 0;
}

export function isApiServing(status: Status): boolean {
  return getInstances(status, 'apiserver').some((server) => {
    const { cache, etcd } = getInstanceState<ApiServerState>(status.world, server);
    return server.isOn && cache.isReady && etcd.isOpen;
  });
}

export function listUsedServices({ entities }: ClusterWorld): string[] {
  return Object.keys(readTraffic(entities)?.loads ?? {});
}

export function hasUsers({ users }: Status): boolean {
  return users.length > 0;
}

/** The endpoints of the Services that have users. */
export function listRoutes({ world }: Status): Destination[] {
  return listUsedServices(world).flatMap((key) => listStoredRoutes(world.entities, key));
}

export type UsersVerdict = 'served' | 'someFail' | 'allFail' | null;

/** Sums up the verdicts that the map shows; null if no request has ended. */
export function judgeUsers({ users }: Status): UsersVerdict {
  const verdicts = users.map(({ verdict }) => verdict).filter((verdict) => verdict !== 'waiting');
  if (verdicts.length === 0) return null;
  if (verdicts.every((verdict) => verdict === 'allServed')) return 'served';
  return verdicts.every((verdict) => verdict === 'noneServed') ? 'allFail' : 'someFail';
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

const STATUS_KEY =
  /^\/registry\/(pods|minions|deployments|services|replicasets|endpointslices|resourcequotas|namespaces|ingress|horizontalpodautoscalers|persistentvolume\w+)\//;
const CHANGING_CALL = /^(Create|Update|Delete)/;

/** Whether an event may change the instances or objects of a `Status`. */
export function mayChangeStatus(event: SimEvent): boolean {
  return (
    event.kind === 'action' ||
    (event.body.type === 'CloudReply' && CHANGING_CALL.test((event.body as CloudReply).call)) ||
    hasNote(
      event,
      ({ reason, data }) =>
        reason === 'elected' ||
        reason === 'leaseLost' ||
        (reason === 'stored' && STATUS_KEY.test(data.key)),
    )
  );
}
