/** Finds the long waits in a cluster, from the timers and records of the components that wait. */

import { SECOND } from '../../../base/kernel/time';
import type { Micros } from '../../../base/kernel/types';
import { getLinkKey, toHostId } from '../../../base/network/links';
import { getTimeUntilDeadline } from '../../../control-plane/controller-manager/controllers/deployment/progress';
import {
  getReadyCondition,
  type NodeLifecycleMemory,
} from '../../../control-plane/controller-manager/controllers/nodeLifecycle/sync';
import type { ScheduledEvictions } from '../../../control-plane/controller-manager/controllers/taintEviction';
import { getObjectKey } from '../../../kube/api/api';
import { type CandidateState, isLeading } from '../../../kube/client/leaderElection';
import type { ClusterWorld, QueryContext } from '../../../kube/contract/contract';
import { listStates } from '../../../kube/contract/entities';
import { getCached, listCached } from '../../../kube/controller-runtime/caches';
import { PERIODIC_KEY } from '../../../kube/controller-runtime/controller';
import type { Caches, ControllersState } from '../../../kube/controller-runtime/types';
import type { KubeletState } from '../../../nodes/host/kubeletTypes';

export type WaitKind =
  | 'nodeGrace'
  | 'eviction'
  | 'lease'
  | 'crashBackoff'
  | 'pullBackoff'
  | 'progressDeadline'
  | 'cronJob';

export interface Wait {
  readonly kind: WaitKind;
  /** The name of the node, lease or object that the wait is about. */
  readonly subject: string;
  /** When the wait ends, unless something changes first. */
  readonly until: Micros;
}

/** A kubelet renews its Lease every 10 s, and a monitor pass sees that up to one period later. */
const HEARTBEAT_OVERDUE_MICROS = 12 * SECOND;
/** A rollout that has progressed within this time is not waiting for its deadline. */
const STALLED_ROLLOUT_MICROS = 15 * SECOND;

/** Returns the wait of each kind that ends first, in the order in which they end. */
export function listWaits({ world, at }: QueryContext): readonly Wait[] {
  const leader = listStates<ControllersState>(world, 'controllers').find(
    (manager) => manager.status === 'running' && isLeading(manager),
  );
  const waits = [
    ...listLeaseWaits(world),
    ...listBackoffs(world),
    ...(leader === undefined
      ? []
      : [
          ...listGracePeriods(world, leader, at),
          ...listEvictions(leader),
          ...listProgressDeadlines(leader, at),
          ...listCronJobRuns(leader),
        ]),
  ]
    .filter(({ until }) => until > at)
    .sort((a, b) => a.until - b.until);
  const kinds = new Set(waits.map(({ kind }) => kind));
  return waits.filter(({ kind }) => kinds.delete(kind));
}

function getCaches({ connection, controlled }: ControllersState): Caches {
  return { informers: connection.informers, controlled };
}

function getName(key: string): string {
  return key.slice(key.indexOf('/') + 1);
}

/** A standby takes over once the lease of a leader that is gone has expired. */
function listLeaseWaits(world: ClusterWorld): Wait[] {
  return ['controllers', 'scheduler', 'cloud'].flatMap((kind) => {
    const running = listStates<CandidateState>(world, kind).filter(
      ({ status }) => status === 'running',
    );
    if (running.some(isLeading)) return [];
    return running.flatMap(({ election: { seen, name, leaseObservedAt } }): Wait[] => {
      if (!seen?.spec.holderIdentity) return [];
      const until = leaseObservedAt + (seen.spec.leaseDurationSeconds ?? 0) * SECOND;
      return [{ kind: 'lease', subject: name, until }];
    });
  });
}

function listBackoffs(world: ClusterWorld): Wait[] {
  const kubelets = listStates<KubeletState>(world, 'kubelet');
  return kubelets.filter(({ status }) => status === 'running').flatMap(listKubeletBackoffs);
}

function listKubeletBackoffs({ workers, backoffs, machine }: KubeletState): Wait[] {
  const waits: Wait[] = [];
  for (const { pod, reasons } of workers.values()) {
    const { uid, name: subject, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp) continue;
    for (const { name, image } of [...(pod.spec.initContainers ?? []), ...pod.spec.containers]) {
      const [crash, pull] = [backoffs.get(`${uid}/${name}`), backoffs.get(`${uid}_${image}`)];
      const exit = machine.pods.get(uid)?.containers.findLast((item) => item.name === name)?.end;
      const reason = reasons[name]?.reason ?? '';
      if (crash && exit && reason === 'CrashLoopBackOff')
        waits.push({ kind: 'crashBackoff', subject, until: exit.at + crash.wait });
      if (pull && reason.includes('ImagePull'))
        waits.push({ kind: 'pullBackoff', subject, until: pull.at + pull.wait });
    }
  }
  return waits;
}

/** A silent node is marked Unknown by the first monitor pass after its grace period. */
function listGracePeriods(world: ClusterWorld, leader: ControllersState, now: Micros): Wait[] {
  const controller = leader.controllers.get('node-lifecycle-controller');
  if (controller === undefined) return [];
  const { health, heartbeatEvents } = controller.memory as NodeLifecycleMemory;
  const period = leader.flags['node-monitor-period'];
  const nextPass = controller.queue.delayed.find(({ key }) => key === PERIODIC_KEY)?.at ?? now;
  const servers = listStates<{ readonly name: string }>(world, 'apiserver');
  return listCached(getCaches(leader), 'nodes').flatMap((node): Wait[] => {
    const { name } = node.metadata;
    const [seen, ready] = [health.get(name), getReadyCondition(node)?.status];
    if (ready === 'Unknown') return [];
    // The next pass will see a heartbeat that arrived since the last one.
    const isSeen = seen !== undefined && seen.lastHeartbeatEvent === heartbeatEvents.get(name);
    const since = isSeen ? seen.at : nextPass;
    const kubelet = world.entities.get(`kubelet/${name}`)?.state as KubeletState | undefined;
    const isSilent =
      (kubelet !== undefined && kubelet.status !== 'running') ||
      now > since + HEARTBEAT_OVERDUE_MICROS + period ||
      servers.every(
        (server) => getLinkKey(toHostId(name), toHostId(server.name)) in world.network.cuts,
      );
    if (!isSilent) return [];
    const grace = leader.flags[`node-${ready ? 'monitor' : 'startup'}-grace-period`];
    // Each pass takes a moment, so the one that is due exactly at the end comes just after it.
    const passes = Math.ceil((since + grace - nextPass) / period);
    return [{ kind: 'nodeGrace', subject: name, until: nextPass + Math.max(0, passes) * period }];
  });
}

function listEvictions({ controllers }: ControllersState): Wait[] {
  const memory = controllers.get('taint-eviction-controller')?.memory as
    | ScheduledEvictions
    | undefined;
  return [...(memory ?? [])].map(([key, { at }]) => ({
    kind: 'eviction',
    subject: getName(key),
    until: at,
  }));
}

function listProgressDeadlines(leader: ControllersState, now: Micros): Wait[] {
  if (leader.controllers.get('deployment-controller') === undefined) return [];
  return listCached(getCaches(leader), 'deployments').flatMap((deployment): Wait[] => {
    const { spec, status = {} } = deployment;
    const { reason } = status.conditions?.find(({ type }) => type === 'Progressing') ?? {};
    // The deadline applies only during a rollout.
    if (spec.paused || reason === 'NewReplicaSetAvailable') return [];
    const remaining = getTimeUntilDeadline(deployment, status, { epoch: leader.epoch, now });
    const allowed = (spec.progressDeadlineSeconds ?? 0) * SECOND;
    if (remaining === null || allowed - remaining < STALLED_ROLLOUT_MICROS) return [];
    const subject = getName(getObjectKey(deployment));
    // The controller checks one second after the deadline.
    return [{ kind: 'progressDeadline', subject, until: now + remaining + SECOND }];
  });
}

function listCronJobRuns(leader: ControllersState): Wait[] {
  return (leader.controllers.get('cronjob-controller')?.queue.delayed ?? [])
    .filter(({ key }) => getCached(getCaches(leader), 'cronjobs', key)?.spec.suspend === false)
    .map(({ key, at }) => ({ kind: 'cronJob', subject: getName(key), until: at }));
}
