/** Declares the storage driver's entity names and event types. */

import type { ClusterSpec } from '../../kube/config/spec';
import type { ComponentMetadata } from '../../kube/contract/contract';

const SIDECARS_BY_DRIVER = {
  local: ['provisioner'],
  'local-path': ['provisioner'],
  csi: ['provisioner', 'attacher'],
  'in-tree': [],
};

export function getSidecarNames({ kube }: ClusterSpec): readonly string[] {
  return kube?.storage ? SIDECARS_BY_DRIVER[kube.storage.driver] : [];
}

export const storageMetadata: ComponentMetadata = {
  entities: { storage: getSidecarNames },
  processes: { storage: getSidecarNames },
  hosts: getSidecarNames,
  eventTypes: [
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
