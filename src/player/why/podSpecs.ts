/** Leads from a field of a pod to the write that put it into the pod or into its template. */

import { getControllerRef } from '../../sim/controller-manager/runtime/caches';
import { getObjectId } from '../../sim/controller-manager/view-models/ownerChain';
import type { KubeObject } from '../../sim/kube/types';
import { type Suspects, sortLatestFirst } from './finding';
import { isCreation, suspectFields } from './objectChanges';
import type { Scope } from './scope';

/** Returns an object and its controllers, from the inside out. A mirror pod's Node does not count. */
export function listOwners(scope: Scope, object: KubeObject): KubeObject[] {
  const owners = new Set([object]);
  // The loop also visits the owners that it adds.
  for (const owned of owners) {
    // No controller is treated like a Node: either ends the list.
    const { kind = 'Node', name } = getControllerRef(owned) ?? {};
    const id = `${kind.toLowerCase()}/${owned.metadata.namespace}/${name}`;
    const owner = kind === 'Node' ? undefined : scope.run.get(id);
    if (owner) owners.add(owner);
  }
  return [...owners];
}

/** A replay may name a workload's pods differently, so their findings are named after it. */
export function getPodFindingId(scope: Scope, pod: KubeObject): string {
  return `pods:${getObjectId(listOwners(scope, pod).at(-1) ?? pod)}`;
}

/** Suspects for fields that are wrong in themselves: the edit of them, or else their creation. */
export function suspectSpec(scope: Scope, owners: readonly KubeObject[], fields: RegExp): Suspects {
  const changes = suspectFields(scope, owners, fields);
  const [edits, creations] = [
    changes.filter(({ verb }) => verb === 'changed'),
    changes.filter(isCreation),
  ];
  if (edits.length === 0) return { certain: creations };
  const isOnlySuspect = edits.length === 1 && creations.length === 0;
  return isOnlySuspect
    ? { certain: edits }
    : { possible: sortLatestFirst(edits), initial: creations };
}

/** Escapes a text for use in a regular expression. */
export const escapePattern = (text: string): string => text.replace(/[^\w-]/g, '\\$&');
