/** The failure table's seven checks: what each does to a cluster, and when it has worked. */

import { getPowerAction } from '../../actions/powerButtons';
import type { Action } from '../../actions/registry';
import type { Micros } from '../../sim/base/kernel/types';
import type { KubectlState } from '../../sim/clients/kubectl/types';
import { getObjectKey } from '../../sim/kube/api/api';
import type { Pod, Service } from '../../sim/kube/api/types';
import { CONTROL_PLANE_ROLE } from '../../sim/kube/config/topology';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { listStates } from '../../sim/kube/contract/entities';
import { findHost, isPoweredOn } from '../../sim/nodes/host/hostLookup';
import { readUserCounts } from '../../sim/nodes/kube-proxy/users';
import { listStoredRoutes } from '../../sim/nodes/kube-proxy/usersStatus';
import {
  getProvider,
  hasAddress,
  listStored,
  listStoredValues,
  listUsedServices,
} from '../clusterStatus';
import { getName } from '../instances';
import { listRunningContainers, listRunningPods } from './runningPods';
import type { Down, Survey } from './survey';
import type { Check, MissingCheck, PlannedCheck } from './types';
import {
  formatNamespace,
  hasAnyPod,
  isSameWorkload,
  listWorkloads,
  type Workload,
} from './workloads';

export interface RunnableCheck extends PlannedCheck {
  /** How long it may take with nothing down. */
  readonly limitSeconds: number;
  /** `start` is the world in which the check began. Returns null while the result is open. */
  judge(world: ClusterWorld, start: ClusterWorld, seconds: number): boolean | null;
}

type Planner = (survey: Survey, at: Micros, down: Down) => RunnableCheck | MissingCheck;

const LIMIT_SECONDS = 120;
/** The node's grace period is 50 s, and its pods tolerate the taint for 300 s. */
export const LOST_NODE_LIMIT_SECONDS = 350 + LIMIT_SECONDS;
/** Longer than a node's grace period, after which its pods would leave the endpoints. */
export const USERS_SECONDS = 60;
const USERS_PER_SECOND = 3;

export const PLANNERS: Readonly<Record<Check, Planner>> = {
  users: planUsers,
  restart: planRestart,
  write: planWrite,
  'new-pod': planNewPod,
  scale: planScale,
  'lost-node': planLostNode,
  'public-ip': planPublicIp,
};

/** Watches the users, or sends some if there are none. */
function planUsers({ status: { world } }: Survey): ReturnType<Planner> {
  const key = findUsersService(world);
  if (key === undefined) return { missing: 'service' };
  const [namespace = '', service = ''] = key.split('/');
  const traffic = { do: 'traffic', service, namespace, rate: USERS_PER_SECOND, path: '/' } as const;
  const count = ({ entities }: ClusterWorld) =>
    readUserCounts(entities)[key] ?? { served: 0, failed: 0 };
  return {
    actions: listUsedServices(world).includes(key) ? [] : [traffic],
    subject: service,
    limitSeconds: USERS_SECONDS,
    judge(later, start, seconds) {
      if (count(later).failed > count(start).failed) return false;
      return seconds < USERS_SECONDS ? null : count(later).served > count(start).served;
    },
  };
}

/** Returns the key of the Service that has users, or else of the first that selects a running pod. */
export function findUsersService(world: ClusterWorld): string | undefined {
  const [used] = listUsedServices(world);
  if (used !== undefined) return used;
  const keys = listStored<Service>(world, 'services/specs')
    .filter(({ spec }) => spec.selector !== undefined)
    .map(getObjectKey);
  return keys.find((key) => listStoredRoutes(world.entities, key).length > 0);
}

function planRestart({ runningPods }: Survey, at: Micros, down: Down): ReturnType<Planner> {
  const pods = runningPods.filter(({ spec }) => spec.restartPolicy === 'Always');
  if (pods.length === 0) return { missing: 'pod' };
  const stopped = new Set(down.workload?.pods.map(getObjectKey));
  const pod = pods.find((it) => !stopped.has(getObjectKey(it)) && !isOnAny(down.nodes, it));
  const container = pod?.spec.containers[0]?.name;
  if (pod === undefined || container === undefined) return { missing: 'other' };
  const { name, namespace = 'default' } = pod.metadata;
  return {
    actions: [{ do: 'kill', target: `pod/${name}`, namespace, container }],
    subject: name,
    shownBy: `pod ${name}${formatNamespace(namespace)}`,
    limitSeconds: LIMIT_SECONDS,
    judge: (later) =>
      listRunningContainers(later, pod).some((it) => it.name === container && it.startedAt >= at) ||
      null,
  };
}

function planWrite({ status: { world } }: Survey, at: Micros): RunnableCheck {
  const name = findFreeName(world, 'configmaps', 'note');
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { a: '1' } };
  return {
    actions: [{ do: 'apply', objects: [configMap] }],
    subject: name,
    limitSeconds: LIMIT_SECONDS,
    judge(later) {
      const commands = listStates<KubectlState>(later, 'kubectl')[0]?.commands ?? [];
      const command = commands.find(({ since }) => since >= at);
      return command?.endedAt == null ? null : !command.failed;
    },
  };
}

/** The pod has no controller and asks for little, so that only the outage decides. */
function planNewPod({ status: { world } }: Survey, _at: Micros, down: Down): ReturnType<Planner> {
  if (down.nodes.length > 0) return { missing: 'chance' };
  const name = findFreeName(world, 'pods', 'solo');
  const resources = { requests: { cpu: '10m', memory: '16Mi' } };
  const spec = { containers: [{ name: 'nginx', image: 'nginx', resources }] };
  return {
    actions: [
      { do: 'apply', objects: [{ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }] },
    ],
    subject: name,
    shownBy: `pod ${name} -o wide`,
    limitSeconds: LIMIT_SECONDS,
    judge: (later) =>
      listRunningPods(later).some((pod) => getObjectKey(pod) === `default/${name}`) || null,
  };
}

/** Prefers a workload that has all its pods, and among those the one that users call. */
function planScale(
  { workloads, calledPods }: Survey,
  _at: Micros,
  down: Down,
): ReturnType<Planner> {
  const scalable = workloads.filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet');
  if (scalable.length === 0) return { missing: 'workload' };
  if (down.nodes.length > 0) return { missing: 'chance' };
  const others = scalable.filter((it) => it !== down.workload);
  const complete = others.filter(({ pods, replicas }) => pods.length === replicas);
  const workload = complete.find((it) => hasAnyPod(it, calledPods)) ?? complete[0] ?? others[0];
  if (workload === undefined) return { missing: 'other' };
  const { name, namespace, object } = workload;
  const replicas = workload.replicas + 1;
  return {
    actions: [{ do: 'scale', object, namespace, selector: '', first: null, replicas }],
    subject: name,
    shownBy: `${object}${formatNamespace(namespace)}`,
    limitSeconds: LIMIT_SECONDS,
    judge: (later) => countPods(listWorkloads(later), workload) >= replicas || null,
  };
}

/**
 * Only a Deployment's pods count: a StatefulSet waits until its lost pod is known to be gone. If
 * the column itself switches nodes off, those are the lost ones.
 */
function planLostNode({ status, workloads }: Survey, _at: Micros, down: Down): ReturnType<Planner> {
  const deployments = workloads.filter((it) => it.kind === 'Deployment' && it !== down.workload);
  const listAffected = (nodes: readonly string[]) =>
    deployments.filter(({ pods }) => pods.some((pod) => isOnAny(nodes, pod)));
  function awaitReplacement(nodes: readonly string[], actions: readonly Action[]): RunnableCheck {
    return {
      actions,
      subject: nodes.join(', '),
      shownBy: `node ${nodes.join(' ')}`,
      limitSeconds: LOST_NODE_LIMIT_SECONDS,
      judge(later) {
        const now = listWorkloads(later);
        return listAffected(nodes).every((it) => countPods(now, it) >= it.pods.length) || null;
      },
    };
  }
  if (down.nodes.length > 0)
    return listAffected(down.nodes).length > 0
      ? awaitReplacement(down.nodes, [])
      : { missing: 'deployment' };
  const workers = status.nodes
    .filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE_ROLE] === undefined)
    .map(({ metadata }) => metadata.name)
    .filter((name) => isPoweredOn(findHost(status.world.entities, name)));
  const node = workers.find((name) => listAffected([name]).length > 0);
  if (node === undefined)
    return { missing: down.workload?.kind === 'Deployment' ? 'other' : 'deployment' };
  if (workers.length < 2) return { missing: 'secondNode' };
  return awaitReplacement([node], [getPowerAction(node, false)]);
}

function planPublicIp({ status }: Survey): ReturnType<Planner> {
  if (getProvider(status) === undefined) return { missing: 'cloud' };
  const name = findFreeName(status.world, 'services/specs', 'new-lb');
  const inDefault = status.deployments.find(({ metadata }) => metadata.namespace === 'default');
  const [port] = inDefault?.spec.template.spec.containers.flatMap(({ ports = [] }) => ports) ?? [];
  const spec = {
    type: 'LoadBalancer',
    selector: inDefault?.spec.template.metadata?.labels ?? { app: name },
    ports: [{ port: 80, targetPort: port?.containerPort ?? 80 }],
  };
  return {
    actions: [
      { do: 'apply', objects: [{ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }] },
    ],
    subject: name,
    shownBy: `service ${name}`,
    limitSeconds: LIMIT_SECONDS,
    judge: (later) =>
      listStored<Service>(later, 'services/specs').some(
        (service) => getObjectKey(service) === `default/${name}` && hasAddress(service),
      ) || null,
  };
}

function isOnAny(nodes: readonly string[], { spec }: Pod): boolean {
  return nodes.includes(spec.nodeName ?? '');
}

function countPods(later: readonly Workload[], workload: Workload): number {
  return later.find((it) => isSameWorkload(it, workload))?.pods.length ?? 0;
}

/** Returns `name`, or `name-2` and so on if the default namespace has such an object. */
function findFreeName(world: ClusterWorld, resource: string, name: string): string {
  const taken = new Set(
    listStoredValues(world, `${resource}/default`).map(({ key }) => getName(key)),
  );
  let free = name;
  for (let number = 2; taken.has(free); number += 1) free = `${name}-${number}`;
  return free;
}
