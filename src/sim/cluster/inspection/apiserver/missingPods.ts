import { sumBy } from '../../../base/kernel/lists';
import { isReady } from '../../../kube/api/conditions';
import type { Pod } from '../../../kube/api/types';
import { getReplicaCounts, type WorkloadObject } from '../controller-manager/ownerChain';

export const POD_KEEPERS = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'replicationcontrollers',
  'pods',
];

/** Counts the pods that are meant to stay Ready, and are not. A pod without an owner wants itself. */
export function countMissingPods(objects: readonly (Pod | WorkloadObject)[]): number {
  const roots = objects.filter(({ metadata }) => !metadata.ownerReferences?.length);
  return sumBy(roots, (root) => {
    if (isPod(root)) return root.spec.restartPolicy === 'Always' && !isReady(root) ? 1 : 0;
    // Only its controller knows how many pods a DaemonSet wants.
    if (root.kind === 'DaemonSet' && !root.status?.observedGeneration) return 1;
    const { have, wanted } = getReplicaCounts(root);
    return Math.max(0, wanted - have);
  });
}

function isPod(object: Pod | WorkloadObject): object is Pod {
  return object.kind === 'Pod';
}
