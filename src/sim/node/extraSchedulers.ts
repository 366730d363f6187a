/**
 * The simulation cannot create an actor (an entity) during a run, so each machine has idle ones for
 * the schedulers that a user may add.
 */

import type { EntityId } from '../kernel/types';
import type { ControlPlaneSpec } from './types';

/** Three are enough for a rolling update of two replicas on one node. */
const SCHEDULER_NUMBERS = [2, 3, 4];
/** Later machines get none, so that a large cluster does not pay for idle entities. */
const MAX_MACHINES = 20;

export const listExtraSchedulers = (node: string): EntityId[] =>
  SCHEDULER_NUMBERS.map((number) => `scheduler/scheduler-${number}@${node}`);

export function listAllExtraSchedulers(spec: ControlPlaneSpec | undefined): EntityId[] {
  return (spec?.machines ?? [])
    .slice(0, MAX_MACHINES)
    .flatMap(({ name }) => listExtraSchedulers(name));
}

/** The node of an extra scheduler, from its ID or name. Undefined for any other entity. */
export const getExtraSchedulerNode = (id: string): string | undefined =>
  /scheduler-\d@(.+)$/.exec(id)?.[1];
