import type { ObjectIndex } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { KubeObject } from '../../sim/kube/api/types';
import { getControllerRef } from '../../sim/kube/controller-runtime/caches';

/**
 * Returns an object followed by its controlling owners, such as [Pod, ReplicaSet, Deployment]. The
 * Node that owns a mirror pod is left out.
 */
export function listOwnerChain(index: ObjectIndex, object: KubeObject): KubeObject[] {
  const owners = new Set([object]);
  // The loop also visits the owners that it adds.
  for (const owned of owners) {
    // `kind` defaults to `Node` for an object without a controller, because both cases end the
    // list.
    const { kind = 'Node', name } = getControllerRef(owned) ?? {};
    const id = `${kind.toLowerCase()}/${owned.metadata.namespace}/${name}`;
    const owner = kind === 'Node' ? undefined : index.get(id);
    if (owner) owners.add(owner);
  }
  return [...owners];
}
