/**
 * Lookups shared by the four volume plugins. The casts are safe because each cache holds one kind.
 */

import { getObjectKey } from '../../../kube/api/api';
import {
  getPodClaims,
  getStorageClassName,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../kube/api/storage';
import type { Pod } from '../../../kube/api/types';
import type { ClusterEvent, Refusal, Snapshot } from '../types';
import { unresolvable } from './framework';

export function findClaim({ objects }: Snapshot, key: string) {
  return objects.persistentvolumeclaims.get(key) as PersistentVolumeClaim | undefined;
}

export function findVolume({ objects }: Snapshot, name = '') {
  return objects.persistentvolumes.get(name) as PersistentVolume | undefined;
}

export function findStorageClass({ objects }: Snapshot, claim: PersistentVolumeClaim) {
  return objects.storageclasses.get(getStorageClassName(claim)) as StorageClass | undefined;
}

/** Whether the claim is bound only once its first pod has a node. */
export function isDelayedBinding(snapshot: Snapshot, claim: PersistentVolumeClaim): boolean {
  return (
    !claim.spec.volumeName &&
    findStorageClass(snapshot, claim)?.volumeBindingMode === 'WaitForFirstConsumer'
  );
}

export function getNonEphemeralClaims(pod: Pod) {
  return getPodClaims(pod).filter(({ template }) => template === undefined);
}

export function createMissingClaimRefusal(claim: string): Refusal {
  return unresolvable(`persistentvolumeclaim "${claim}" not found`, { why: 'noClaim', claim });
}

export function isEventForPodClaim(pod: Pod, { after }: ClusterEvent): boolean {
  return after !== null && getPodClaims(pod).some(({ key }) => key === getObjectKey(after));
}
