/** Chooses the instances that a column of the failure table stops. */

import { getPowerAction } from '../../actions/powerButtons';
import type { CandidateState } from '../../sim/kube/client/leaderElection';
import type { ClusterSpec } from '../../sim/kube/config/spec';
import { getReplicaTarget } from '../../sim/machines/os/managedNames';
import type { Status } from '../clusterStatus';
import { getInstances } from '../clusterStatus';
import { isLeader } from '../components/availability';
import { readEtcdStatus } from '../etcd/etcdStatus';
import type { ComponentInstance } from '../instances';
import { getInstanceState } from '../instances';
import type { ControlPlaneColumn, PlannedOutage } from './types';

/**
 * Stops `count` of a component's running instances, beginning with the leader. Returns undefined if
 * none runs.
 */
export function planOutage(
  status: Status,
  cluster: ClusterSpec,
  column: ControlPlaneColumn,
  count: number,
): PlannedOutage | undefined {
  if (column === 'nothing') return { instanceCount: 0, stop: [], restart: [] };
  const instances = getInstances(status, column);
  const targets = instances
    .filter(({ isRunning }) => isRunning)
    .sort((a, b) => Number(leads(status, b)) - Number(leads(status, a)))
    .slice(0, count)
    .map(({ id }) => getReplicaTarget(id, cluster.kube?.controlPlane));
  if (targets.length === 0) return undefined;
  return {
    instanceCount: instances.length,
    stop: targets.map((target) => getPowerAction(target, false)),
    restart: targets.map((target) => getPowerAction(target, true)),
  };
}

/** API servers have no leader. kubectl uses the first. */
function leads({ world }: Status, instance: ComponentInstance): boolean {
  if (instance.component === 'apiserver') return false;
  if (instance.component === 'etcd') return readEtcdStatus(world).leader?.name === instance.name;
  return isLeader(getInstanceState<CandidateState>(world, instance));
}
