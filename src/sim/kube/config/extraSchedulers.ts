/**
 * The simulation cannot create an actor (an entity) during a run. So each host is given idle
 * scheduler entities in advance, for additional schedulers that a user may start.
 */

import type { EntityId } from '../../base/kernel/types';
import type { ControlPlaneSpec } from './machineSpec';

/**
 * The numbers in the extra schedulers' names. Three entities per host are enough for a rolling
 * update of two replicas on one node.
 */
const SCHEDULER_NUMBERS = [2, 3, 4];
/**
 * Only this many hosts get extra schedulers, to limit the cost of idle entities in large clusters.
 */
const MAX_MACHINES = 20;

export const listExtraSchedulers = (node: string): EntityId[] =>
  SCHEDULER_NUMBERS.map((number) => `scheduler/scheduler-${number}@${node}`);

export function listAllExtraSchedulers(spec: ControlPlaneSpec | undefined): EntityId[] {
  return (spec?.machines ?? [])
    .slice(0, MAX_MACHINES)
    .flatMap(({ name }) => listExtraSchedulers(name));
}

/** Returns the node of an extra scheduler, given its ID or name. Undefined for any other entity. */
export const getExtraSchedulerNode = (id: string): string | undefined =>
  /scheduler-\d@(.+)$/.exec(id)?.[1];
