/** Decides whether a StatefulSet's or a DaemonSet's own `updateStrategy` keeps its old pods. */

import {
  getPartition,
  type WorkloadObject,
} from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getOrdinal } from '../../sim/control-plane/controller-manager/controllers/statefulset/podControl';
import type { Pod } from '../../sim/kube/api/types';

export type UpdateHold = 'onDelete' | 'partition';

export function findUpdateHold(set: WorkloadObject): UpdateHold | null {
  if (set.spec?.updateStrategy?.type === 'OnDelete') return 'onDelete';
  return getPartition(set) > 0 ? 'partition' : null;
}

/** Whether the controller replaces this pod when the template changes. */
export function followsTemplate(set: WorkloadObject, pod: Pod): boolean {
  const hold = findUpdateHold(set);
  if (hold !== 'partition') return hold === null;
  return getOrdinal(pod) - (set.spec?.ordinals?.start ?? 0) >= getPartition(set);
}
