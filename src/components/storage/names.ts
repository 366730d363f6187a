import type { Names } from '../contract';
import type { ClusterSpec } from '../spec';

const SIDECARS = { local: ['provisioner'], csi: ['provisioner', 'attacher'], 'in-tree': [] };

export function sidecarsOf({ kube }: ClusterSpec): readonly string[] {
  return kube?.storage ? SIDECARS[kube.storage.driver] : [];
}

export const storageNames: Names = {
  entities: { storage: sidecarsOf },
  processes: { storage: sidecarsOf },
  machines: sidecarsOf,
  happenings: [
    'provisioned',
    'reclaimed',
    'attaching',
    'attached',
    'multiAttach',
    'forceDetach',
    'detaching',
    'detached',
  ],
};
