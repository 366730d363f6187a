/** Creates and addresses the statechart actors inside lab entities. */

import type { EntityStatechart } from '../../cluster/contract';
import type { EntityId } from '../../kernel/types';

type ActorFields = Pick<EntityStatechart, 'machine' | 'value'> & Partial<EntityStatechart>;

/** Creates an actor whose statechart has no guards. */
export function createLabActor(fields: ActorFields): EntityStatechart {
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
  machine,
  request,
}: Pick<EntityStatechart, 'machine' | 'request'>): string {
  return request === null ? '' : `${machine.id}/${request.slice(request.lastIndexOf('/') + 1)}`;
}

/** An actor's address. Machine and request are null for the entity itself. */
export interface ActorAddress {
  readonly entity: EntityId;
  readonly machine: string | null;
  readonly request: string | null;
}

/** Parses an address such as `lab/etcd/n1/operation/c1#4`. Returns null if it is not in a lane. */
export function parseActorAddress(id: string): ActorAddress | null {
  const [lab, lane, name, machine, request] = id.split('/');
  if (lab !== 'lab' || lane === undefined || name === undefined) return null;
  const entity = `lab/${lane}/${name}`;
  if (machine === undefined || request === undefined)
    return { entity, machine: null, request: null };
  return { entity, machine, request: `lab/${lane}/${request}` };
}
