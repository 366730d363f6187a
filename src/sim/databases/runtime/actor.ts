/** Creates and addresses the statechart actors inside lab entities. */

import type { EntityId } from '../../base/kernel/types';
import type { EntityStatechart } from '../../kube/contract/contract';

type ActorFields = Pick<EntityStatechart, 'definition' | 'value'> & Partial<EntityStatechart>;

/** Creates an actor whose statechart has no guards. */
export function createLaneActor(fields: ActorFields): EntityStatechart {
  return {
    request: null,
    context: null,
    evaluateGuard: () => true,
    fields: [],
    triggers: {},
    ...fields,
  };
}

/**
 * Returns an actor's name within its entity: '' for the entity itself, otherwise statechart and
 * request, as in `operation/c1#4`.
 */
export function getActorName({
  definition,
  request,
}: Pick<EntityStatechart, 'definition' | 'request'>): string {
  return request === null ? '' : `${definition.id}/${request.slice(request.lastIndexOf('/') + 1)}`;
}

/** An actor's address. Machine and request are null for the entity itself. */
export interface ActorAddress {
  readonly entity: EntityId;
  readonly chartId: string | null;
  readonly request: string | null;
}

/** Parses an address such as `lab/etcd/n1/operation/c1#4`. Returns null if it is not in a lane. */
export function parseActorAddress(id: string): ActorAddress | null {
  const [lab, lane, name, chartId, request] = id.split('/');
  if (lab !== 'lab' || lane === undefined || name === undefined) return null;
  const entity = `lab/${lane}/${name}`;
  if (chartId === undefined || request === undefined)
    return { entity, chartId: null, request: null };
  return { entity, chartId, request: `lab/${lane}/${request}` };
}
